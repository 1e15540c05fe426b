/** What the page uses of `clustersim run SCENARIO --json`. Times are in microseconds. */

export type Tone = 'good' | 'bad' | 'plain';

export interface Phase {
    readonly from_us: number;
    readonly to_us: number;
    readonly phase: string;
    readonly text: string;
    readonly parallel: boolean;
}

export interface Outage {
    readonly from_us: number;
    readonly to_us: number;
    /** Until the end of the run. */
    readonly lasts: boolean;
    readonly phases: readonly Phase[];
}

export interface Row {
    readonly id: string;
    readonly name: string;
    readonly affected: boolean;
    readonly target: string | null;
    readonly thisRun: string;
    readonly range: string | null;
    readonly result: string | null;
    readonly tone: Tone;
}

export interface Change {
    readonly t_us: number;
    readonly tone: 'failed' | 'unavailable' | 'starting' | 'moved' | 'good';
    readonly text: string;
    /** It goes on without a part, such as a network cable. */
    readonly partial: boolean;
    /** The node that has the role now. */
    readonly on: string | null;
}

export interface Recommendation {
    readonly title: string;
    readonly effect: string;
    readonly drawback: string | null;
    /** `--set PATH=VALUE …`, or empty if people must carry it out. */
    /** PATH=VALUE, as `--set` takes them. */
    readonly changes: readonly string[];
}

export interface Result {
    readonly summary: {
        readonly headline: string;
        readonly sentence: string;
        readonly tone: Tone;
        readonly targets: string;
    };
    /** T+0 of the timeline. */
    readonly fault_us: number;
    readonly table: readonly Row[];
    readonly states: readonly { readonly id: string; readonly changes: readonly Change[] }[];
    readonly services: readonly { readonly id: string; readonly outages: readonly Outage[] }[];
    /** Only with repeated runs. */
    readonly recommendations?: readonly Recommendation[];
}
