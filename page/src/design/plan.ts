/** Makes designs with the program, and puts them into the scenario. */
import { eventsOf, removeEvent } from '../failures/events';
import { type Cluster, clusterOf } from '../program/cluster';
import { Cancelled } from '../program/lane';
import type { Files } from '../program/messages';
import type { Program } from '../program/program';
import { withoutPlacement } from '../state/placement';
import { type Design, FIRST, fileOf, isEqual, type Scenario } from '../state/scenario';
import { split, withDetails, withDetailsKept } from './details';
import { edit } from './edits/edit';
import { asOwn, isLab, UNNAMED, wishesOf, withoutLab } from './edits/lab';
import { namesOf, renamed, renamings } from './edits/nodes';
import { put } from './edits/values';
import {
    argsOf,
    GUIDE,
    isSame,
    type Options,
    optionsOf,
    PAIR,
    PAIR_TEMPLATE,
    templateNameOf,
} from './options';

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

async function plainPair(program: Program): Promise<Design> {
    const made = await make(program, { ...GUIDE, ...PAIR_TEMPLATE });
    if ('error' in made) {
        throw new Error(made.error);
    }
    return put(made.design, { Title: UNNAMED, Description: undefined });
}

/** A pair or the guide's cluster with these options, as the user's own unless `keepsLab`. */
export async function ofOptions(
    program: Program,
    options: Options,
    keepsLab = false,
): Promise<Design> {
    const cluster = keepsLab ? FIRST.design : withoutLab(FIRST.design);
    const base = options.template === PAIR ? await plainPair(program) : cluster;
    return withDetailsKept(base, await edited(program, base, options));
}

/** Changes the options that are named, if the program accepts their values. */
export async function changeOptions(
    program: Program,
    scenario: Scenario,
    changed: Options,
): Promise<Answer> {
    const [options, details] = split(changed);
    const own = withDetails(asOwn(scenario), details);
    if ('error' in own) {
        return own;
    }
    return Object.keys(options).length
        ? changeInitOptions(program, own, options)
        : adopt(program, own, own.design);
}

async function changeInitOptions(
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
    const bare = await edited(program, scenario.design, changed);
    const design = withDetailsKept(scenario.design, bare);
    const names = renamings(namesOf(scenario.design), namesOf(design));
    const title = scenario.title.replace(/[\w-]+/g, (word) => names.get(word) ?? word);
    const { design: old, ...events } = scenario;
    return adopt(program, { ...scenario, ...renamed(events, names), title }, design);
}

/** Whether the design is a template, apart from what `chooseTemplate` keeps. */
export async function isTemplate(program: Program, design: Design): Promise<boolean> {
    const options = optionsOf(design);
    if (templateNameOf(options) === undefined) {
        return false;
    }
    const plain = await ofOptions(program, options, isLab(design));
    const wishes = wishesOf(design);
    return isEqual({ ...wishes, ...design }, { ...wishes, ...put(plain, wishes) });
}

/** Replaces the design by a template. Its name stays, and the targets and prices that fit. */
export async function chooseTemplate(
    program: Program,
    scenario: Scenario,
    options: Options,
): Promise<Answer> {
    const own = asOwn(scenario);
    const design = await ofOptions(program, options);
    const wishes = wishesOf(own.design);
    for (const unfit of [{}, { Costs: undefined }, { Targets: undefined }]) {
        const answer = await adopt(program, own, { ...design, ...put(wishes, unfit) });
        if ('scenario' in answer) {
            const [lost] = Object.keys(unfit);
            const what = lost === 'Costs' ? 'prices' : 'targets';
            const note = `Your ${what} do not fit this template. Undo restores them.`;
            return lost ? { ...answer, note } : answer;
        }
    }
    const note = 'Your targets and prices do not fit this template. Undo restores them.';
    const answer = await adopt(program, own, put(design, { Title: wishes.Title ?? design.Title }));
    return 'scenario' in answer ? { ...answer, note } : answer;
}

/** For promises of commands that a newer one can replace. */
export function ignoreCancelled(error: unknown): void {
    if (!(error instanceof Cancelled)) {
        throw error;
    }
}
