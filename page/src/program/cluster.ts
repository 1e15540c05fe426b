/** The parts of a cluster and how each can fail, from `clustersim faults DESIGN --json`. */
import type { JsonObject } from '../state/scenario';
import { dataLossOf } from './data-loss';
import type { ComponentType } from './vocabulary';

export interface Step {
    /** Since the first step. */
    readonly delay_us: number;
    /** The delay counts from the end of this step. */
    readonly afterStep?: number;
    /** It goes into a scenario as it is, with an `id` and a time. */
    readonly action: JsonObject;
}

export interface Fault {
    readonly title: string;
    readonly steps: readonly Step[];
    /** Undefined if none is needed or possible. */
    readonly repair: readonly Step[] | undefined;
    /** What its end is called, if not "Repair": "Resume". */
    readonly repairTitle?: string | undefined;
    /** Several components have it, as a power failure of the site. */
    readonly isShared?: boolean;
}

export interface Component {
    readonly id: string;
    readonly type: ComponentType;
    readonly name: string;
    readonly detail: string | null;
    /** A resource's role, a disk's or controller's storage, a component's computer. */
    readonly parent: string | null;
    /** The node that owns a role at the start. */
    readonly on: string | null;
    /** Who is connected to a network or disk, or can own a role. */
    readonly nodes: readonly string[];
    /** Of a disk: the names of the databases that are lost with it. */
    readonly databases?: readonly string[];
    readonly faults: readonly Fault[];
    /** Planned work. */
    readonly operations: readonly Fault[];
    /** From the design, for the diagram. The id of the fault domain that it is in. */
    readonly domain?: string | undefined;
    /** The name of a computer's network. */
    readonly network?: string;
    readonly isInPool?: boolean;
    readonly isHotStandby?: boolean;
    readonly isForCameras?: boolean;
}

export interface Service {
    readonly id: string;
    readonly name: string;
    readonly users: string;
    /** It can have a target for data loss. */
    readonly storesData: boolean;
}

export interface Cluster {
    readonly title: string;
    readonly cluster: string;
    readonly windowsServer: string;
    /** Of a scenario: how long it has to run to show all consequences of its actions. */
    readonly consequencesUntil_us?: number;
    readonly components: readonly Component[];
    readonly services: readonly Service[];
    /** The catalogue: all failures and planned work. */
    readonly failures: readonly Failure[];
}

interface Failure {
    /** As `--fault` takes it. */
    readonly name: string;
    /** With and without what it affects. */
    readonly title: string;
    readonly kind: string;
    readonly steps: readonly Step[];
    readonly repair: { readonly steps: readonly Step[] } | null;
    readonly component: string | null;
    readonly planned: boolean;
}

/** The program lists only faults of one step with their components. */
interface ListedFault extends Pick<Fault, 'title' | 'repairTitle'> {
    readonly action: JsonObject;
    readonly repair: JsonObject | null;
}

interface ListedComponent extends Omit<Component, 'faults' | 'operations'> {
    readonly faults: readonly ListedFault[];
    readonly operations: readonly ListedFault[];
}

function faultOf({ title, repairTitle, action, repair }: ListedFault): Fault {
    const once = (one: JsonObject) => [{ delay_us: 0, action: one }];
    return { title, repairTitle, steps: once(action), repair: repair ? once(repair) : undefined };
}

/** Reads the program's JSON. The catalogue's other failures go to the components they affect. */
export function clusterOf(json: string): Cluster {
    const listed = JSON.parse(json) as Omit<Cluster, 'components'> & {
        readonly components: readonly ListedComponent[];
    };
    const components = listed.components.map((one) => ({
        ...one,
        faults: one.faults.map(faultOf),
        operations: one.operations.map(faultOf),
    }));
    for (const disk of components) {
        disk.faults.splice(1, 0, ...dataLossOf(disk, components));
    }
    const keyOf = (step: Step | undefined) => JSON.stringify(step?.action);
    const owners = new Map(
        components.flatMap((one) =>
            [...one.faults, ...one.operations].map(({ steps }) => [keyOf(steps[0]), one] as const),
        ),
    );
    for (const { title, kind, steps, repair, component, planned } of listed.failures) {
        // An event of the timeline has a fixed time, and can't wait for another one.
        const waits = steps.some(({ afterStep }) => afterStep !== undefined);
        if (waits || (steps.length === 1 && owners.has(keyOf(steps[0])))) {
            continue;
        }
        const isShared = component === null;
        const fault = { title: isShared ? title : kind, steps, repair: repair?.steps, isShared };
        const affected = isShared
            ? steps.flatMap((step) => owners.get(keyOf(step)) ?? [])
            : components.filter(({ id }) => id === component);
        for (const one of new Set(affected.length ? affected : components.slice(0, 1))) {
            (planned ? one.operations : one.faults).push(fault);
        }
    }
    return { ...listed, components };
}
