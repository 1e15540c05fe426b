/** Gives a design the options of the form. All else in it stays as it is. */
import type { Design } from '../../state/scenario';
import { hasDisks, type Options, optionsOf } from '../options';
import { withCameraNetwork, withHeartbeat, withSecondSite, withStoragePaths } from './networks';
import { withNodeNames } from './nodes';
import { withHosts, withPlaces, withSharePlaced } from './places';
import { withRecorders } from './recorders';
import { withHypervisorHa, withMirror, withMonitoring, withSwitches } from './redundancy';
import { withControllers, withSqlInCluster, withSqlOutside, withWitness } from './storage';
import { withWindows } from './values';

/** `model` is a design of `init` that has SQL Server where the options want it. */
type Edit = (design: Design, value: string, model: Design) => Design;

const ifDisks =
    (edit: Edit): Edit =>
    (design, ...rest) =>
        hasDisks(optionsOf(design)) ? edit(design, ...rest) : design;

/** In the order in which they are made. */
const EDITS: Readonly<Record<string, Edit>> = {
    nodes: (design, names) => withNodeNames(design, names.split(',')),
    sql: (design, place, model) =>
        (place === 'outside' ? withSqlOutside : withSqlInCluster)(design, model),
    witness: (design, kind) => withSharePlaced(withWitness(design, kind)),
    places: (design, type) => withPlaces(design, type === 'none' ? undefined : type),
    'hypervisor-ha': withHypervisorHa,
    hosts: (design, count) => withHosts(design, Number(count)),
    heartbeat: withHeartbeat,
    storage: ifDisks(withStoragePaths),
    controllers: ifDisks((design, count) => withControllers(design, Number(count))),
    sites: (design, count) => (count === '2' ? withSecondSite(design) : design),
    'recording-servers': (design, count) => withRecorders(design, 'recorder', Number(count)),
    'failover-recording-servers': (design, count) =>
        withRecorders(design, 'reserved', Number(count)),
    'standby-pool': (design, count) => withRecorders(design, 'pool', Number(count)),
    'camera-network': (design, has) => withCameraNetwork(design, has === 'true'),
    mirror: ifDisks((design, has) => withMirror(design, has === 'true')),
    switches: (design, count) => withSwitches(design, Number(count)),
    monitoring: withMonitoring,
    windows: withWindows,
};

export function edit(design: Design, options: Options, model: Design): Design {
    return Object.entries(EDITS).reduce((before, [option, make]) => {
        const value = options[option];
        const isAsked = value !== undefined && value !== optionsOf(before)[option];
        return isAsked ? make(before, String(value), model) : before;
    }, design);
}
