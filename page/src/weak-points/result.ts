/** What the page uses of `clustersim weak-points DESIGN --json`. Times are in microseconds. */
import type { Recommendation } from '../program/result';

export type Kind = 'single' | 'pair' | 'latent';

/** A row of a list. */
export interface Finding {
    readonly number: number;
    readonly kind: Kind;
    readonly title: string;
    readonly reason: string;
    /** A target. */
    readonly missed: boolean;
    readonly downtimePerYear_us: number | null;
    readonly text: {
        /** The title, and how many similar failures the row has. */
        readonly label: string;
        /** "Log in: until repair" */
        readonly brief: string;
        /** "after repair" */
        readonly ending: string;
        readonly frequency: string | null;
        readonly downtimePerYear: string | null;
        /** All that are affected, by their outage. */
        readonly services: readonly string[];
        /** Of two failures: when the second happens, and what one does alone. */
        readonly timing: string | null;
        readonly alone: string | null;
        readonly target: string | null;
        /** What else the row stands for. */
        readonly includes: string | null;
        /** The title of the best recommendation. */
        readonly recommendation: string | null;
        readonly sideEffects: string | null;
    };
    /** Missing if none was looked for. */
    readonly recommendations?: readonly Recommendation[];
    /** The replay: failures by their names in the catalogue, its end and its random numbers. */
    readonly steps: readonly { readonly failure: string; readonly at_us: number }[];
    readonly until_us: number;
    readonly replication: number;
}

export interface List {
    readonly kind: Kind;
    readonly title: string;
    readonly meaning: string;
    /** Of an empty list: "none", "not simulated". */
    readonly extent: string;
}

export interface Summary {
    readonly headline: string;
    readonly sentence: string;
    /** Services that never work. */
    readonly alwaysOut: string | null;
    readonly verdict: 'no targets' | 'met' | 'missed';
    readonly targets: string;
    readonly lists: readonly List[];
    readonly basis: string;
    readonly leftOut: string | null;
}

export interface Result {
    readonly title: string | null;
    readonly summary: Summary;
    readonly findings: readonly Finding[];
    /** All that were simulated alone. */
    readonly failures: readonly unknown[];
}
