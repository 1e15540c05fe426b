/** Makes designs with the program, and puts them into the scenario. */
import { eventsOf, removeEvent } from '../failures/events';
import { type Cluster, clusterOf } from '../program/cluster';
import { Cancelled } from '../program/lane';
import type { Files } from '../program/messages';
import type { Program } from '../program/program';
import { withoutPlacement } from '../state/placement';
import { type Design, FIRST, fileOf, isEqual, type Scenario } from '../state/scenario';
import { edit } from './edits/edit';
import { namesOf, renamed, renamings } from './edits/nodes';
import { put } from './edits/values';
import { argsOf, GUIDE, isSame, type Options, optionsOf } from './options';

/** What the program says if it refuses. */
export interface Refusal {
    readonly error: string;
}
export interface Accepted {
    readonly scenario: Scenario;
    /** What the user didn't ask for, and has to know. */
    readonly note?: string | undefined;
}
export type Answer = Accepted | Refusal;

const KIND = { kind: 'design' };
/** They allow any value of one other option. */
const USUAL = { template: 'guide', witness: 'disk', hosts: '2' };

/** The design that the program makes of these options. */
export async function make(
    program: Program,
    options: Options,
): Promise<{ design: Design } | Refusal> {
    const args = ['init', 'design', ...argsOf(options)];
    const { status, out, err } = await program.run(args, {}, KIND);
    if (status !== 0) {
        return { error: err };
    }
    const { windows = '' } = options;
    if (!isSame(options, { ...GUIDE, windows })) {
        return { design: JSON.parse(out) as Design };
    }
    const { design } = FIRST;
    const cluster = put(design.Cluster, { WindowsServer: windows });
    return { design: { ...design, Cluster: cluster } };
}

/** The components of a design or of a scenario's design, if there are no errors in the file. */
export async function read(
    program: Program,
    name: string,
    files: Files,
): Promise<{ cluster: Cluster } | Refusal> {
    const { status, out, err } = await program.run(['faults', name, '--json'], files, KIND);
    return status === 0 ? { cluster: clusterOf(out) } : { error: err };
}

/** Without the failures of components that the cluster doesn't have. */
function withKnownEvents(scenario: Scenario, cluster: Cluster): Scenario {
    return eventsOf(scenario, cluster)
        .filter(({ component }) => !component)
        .reduceRight((rest, event) => removeEvent(rest, event, cluster), scenario);
}

/** Gives the scenario another design, and leaves out what doesn't fit it. */
export async function adopt(
    program: Program,
    scenario: Scenario,
    design: Design,
): Promise<Answer> {
    const next = { ...withoutPlacement(scenario), design };
    if ('cluster' in (await read(program, 'scenario.json', { 'scenario.json': fileOf(next) }))) {
        return { scenario: next };
    }
    const alone = await read(program, 'design.json', { 'design.json': fileOf(design) });
    if ('error' in alone) {
        return alone;
    }
    const known = withKnownEvents(next, alone.cluster);
    const files = { 'scenario.json': fileOf(known) };
    const fits = 'cluster' in (await read(program, 'scenario.json', files));
    const note = 'Events that do not fit this design were removed. Undo restores them.';
    return { scenario: fits ? known : { ...FIRST, design }, note };
}

/** The design with these options, and otherwise as it is. */
export async function edited(program: Program, design: Design, options: Options): Promise<Design> {
    const { sql = 'none' } = options;
    const isMoved = sql !== 'none' && sql !== optionsOf(design).sql;
    const model = isMoved ? await make(program, { template: 'guide', sql }) : { design };
    return edit(design, options, 'design' in model ? model.design : design);
}

/** Changes the options that are named, if the program accepts their values. */
export async function changeOptions(
    program: Program,
    scenario: Scenario,
    changed: Options,
): Promise<Answer> {
    // Of one name, `init` makes a single server; the form only changes a cluster.
    if (typeof changed.nodes === 'string' && !changed.nodes.includes(',')) {
        return { error: 'clustersim: --nodes: a failover cluster needs at least two nodes' };
    }
    const before = optionsOf(scenario.design);
    const asked = await make(program, { ...before, ...changed });
    if ('error' in asked) {
        // A design of one's own may have other values that `init` refuses.
        const isUsual = 'design' in (await make(program, before));
        const alone = isUsual ? asked : await make(program, { ...USUAL, ...changed });
        if ('error' in alone) {
            return alone;
        }
    }
    const design = await edited(program, scenario.design, changed);
    const names = renamings(namesOf(scenario.design), namesOf(design));
    const title = scenario.title.replace(/[\w-]+/g, (word) => names.get(word) ?? word);
    const { design: old, ...events } = scenario;
    return adopt(program, { ...scenario, ...renamed(events, names), title }, design);
}

/** Replaces the design by the guide's cluster with these options. Only its targets stay. */
export async function chooseTemplate(
    program: Program,
    scenario: Scenario,
    options: Options,
): Promise<Answer> {
    const { Targets, ...own } = scenario.design;
    const isOwn = !isEqual(own, await edited(program, FIRST.design, optionsOf(own)));
    const design = await edited(program, FIRST.design, options);
    const withTargets = await adopt(program, scenario, put(design, { Targets }));
    const answer = 'error' in withTargets ? await adopt(program, scenario, design) : withTargets;
    const note = 'The template replaced your design. Undo restores it.';
    return isOwn && 'scenario' in answer ? { ...answer, note } : answer;
}

/** For promises of commands that a newer one can replace. */
export function ignoreCancelled(error: unknown): void {
    if (!(error instanceof Cancelled)) {
        throw error;
    }
}
