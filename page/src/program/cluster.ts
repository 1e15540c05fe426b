/** What `clustersim faults DESIGN --json` prints: the parts of a cluster and how each can fail. */
import type { JsonObject } from '../state/scenario';

export interface Fault {
    readonly title: string;
    readonly meaning: string;
    /** Both go into a scenario as they are, with an `id` and a time. */
    readonly action: JsonObject;
    readonly repair: JsonObject | null;
    /** What the end of planned work is called: "Resume". */
    readonly repairTitle?: string;
}

export type ComponentType =
    | 'node'
    | 'computer'
    | 'network'
    | 'storage'
    | 'controller'
    | 'disk'
    | 'witness'
    | 'group'
    | 'resource'
    | 'component'
    | 'database';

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
    readonly faults: readonly Fault[];
    /** Planned work. */
    readonly operations: readonly Fault[];
}

export interface Service {
    readonly id: string;
    readonly name: string;
    readonly users: string;
}

export interface Cluster {
    readonly title: string;
    readonly cluster: string;
    readonly windowsServer: string;
    /** Of a scenario: how long it has to run to show all consequences of its actions. */
    readonly consequencesUntil_us?: number;
    readonly components: readonly Component[];
    readonly services: readonly Service[];
}
