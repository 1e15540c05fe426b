/** Gives a design the options of the form. All else in it stays as it is. */
import type { Design } from '../../state/scenario';
import { hasDisks, type Options, optionsOf } from '../options';
import { withHeartbeat, withSecondSite, withStoragePaths } from './networks';
import { withNodeNames } from './nodes';
import { FAILOVER_RECORDER, RECORDER, withRecorders } from './recorders';
import { withControllers, withSqlInCluster, withSqlOutside, withWitness } from './storage';
import { put } from './values';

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
    witness: withWitness,
    heartbeat: withHeartbeat,
    storage: ifDisks(withStoragePaths),
    controllers: ifDisks((design, count) => withControllers(design, Number(count))),
    sites: (design, count) => (count === '2' ? withSecondSite(design) : design),
    'recording-servers': (design, count) => withRecorders(design, RECORDER, Number(count)),
    'failover-recording-servers': (design, count) =>
        withRecorders(design, FAILOVER_RECORDER, Number(count)),
    windows: (design, WindowsServer) => ({
        ...design,
        Cluster: put(design.Cluster, { WindowsServer }),
    }),
};

export function edit(design: Design, options: Options, model: Design): Design {
    return Object.entries(EDITS).reduce((before, [option, make]) => {
        const value = options[option];
        const isAsked = value !== undefined && value !== optionsOf(before)[option];
        return isAsked ? make(before, String(value), model) : before;
    }, design);
}
