/** Designs that the current one can be compared with. */
import { isLab } from '../design/edits/lab';
import { GUIDE, type Options, optionsOf, PAIR, TEMPLATES } from '../design/options';
import { make, ofOptions } from '../design/plan';
import type { Program } from '../program/program';
import { appliedTo } from '../state/changes';
import { type Design, isEqual, type Scenario } from '../state/scenario';

const SINGLE_SERVERS: Readonly<Record<string, Options>> = {
    'One server, no cluster': {},
    'One virtual server with HA': { hosts: '2', 'hypervisor-ha': 'vsphere' },
};

/** Another design for the same cameras has the user's recording servers. */
const RECORDING = [
    'recording-servers',
    'failover-recording-servers',
    'hot-standbys',
    'standby-pool',
    'failover-groups',
    'cameras',
    'edge-storage',
    'camera-network',
];
/** A single server also has what else surrounds the cluster. */
const SURROUNDINGS = ['template', 'windows', 'mobile-server', 'switches', 'monitoring'];

function keptOf(design: Design, names: readonly string[]): Options {
    const all = design.XProtect ? Object.entries(optionsOf(design)) : [];
    return Object.fromEntries(all.filter(([name]) => names.includes(name)));
}

/** It can't span sites: the recording servers are then in one place. */
async function singleServer(program: Program, design: Design, options: Options): Promise<Design> {
    const { places = 'none', template } = optionsOf(design);
    const made = await make(program, {
        ...keptOf(design, [...RECORDING, ...SURROUNDINGS]),
        ...(template === PAIR && { template: 'xprotect' }),
        ...options,
        nodes: 'SERVER',
        places: places === 'Site' ? 'none' : places,
    });
    if ('error' in made) {
        throw new Error(made.error);
    }
    return made.design;
}

/** Earlier states of the design, by name. */
function ownRivals(scenario: Scenario, past: readonly Scenario[]): Record<string, Design> {
    const isOther = ({ design }: Scenario) => !isEqual(design, scenario.design);
    const before = past.filter(isOther).at(-1);
    const unchanged = appliedTo(scenario)[0]?.before ?? scenario;
    return {
        ...(before && { 'Before the last change': before.design }),
        ...(isOther(unchanged) && { 'Without applied recommendations': unchanged.design }),
    };
}

export function namesOf(scenario: Scenario, past: readonly Scenario[]): readonly string[] {
    return Object.keys({ ...ownRivals(scenario, past), ...TEMPLATES, ...SINGLE_SERVERS });
}

export async function rivalOf(
    program: Program,
    name: string,
    scenario: Scenario,
    past: readonly Scenario[],
): Promise<Design | undefined> {
    const single = SINGLE_SERVERS[name];
    if (single) {
        return singleServer(program, scenario.design, single);
    }
    const template = TEMPLATES[name];
    const kept = keptOf(scenario.design, RECORDING);
    return template
        ? ofOptions(program, { ...GUIDE, ...template, ...kept }, isLab(scenario.design))
        : ownRivals(scenario, past)[name];
}
