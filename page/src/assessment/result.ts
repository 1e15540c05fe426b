/** What the page reads of `assess --json` and `assess --list --json`. */
import type { Cause, Ranges } from '../availability/screen';
import type { Design } from '../state/scenario';

/** A change that the assessment can make. */
export interface Upgrade {
    readonly id: string;
    readonly title: string;
    /** Of all that it buys. */
    readonly price: string | null;
    /** The member of "Costs" with its price. Changes that differ in a number share that of one. */
    readonly priceKey: string;
    /** 0 for a setting. */
    readonly purchases: number;
    /** Why it takes no part, whatever the page allows. */
    readonly excluded: string | null;
}

/** What another architecture may have to buy. */
export type Part = Pick<Upgrade, 'priceKey' | 'title'>;

export interface Catalogue {
    /** With those that another change makes possible. */
    readonly upgrades: readonly Upgrade[];
    readonly parts: readonly Part[];
}

/** A line of the table of changes. What doesn't apply is empty. */
export interface ChangeRow {
    readonly number: string;
    readonly title: string;
    /** The downtime of each subject, or "the same". */
    readonly figures: readonly string[];
    readonly cost: string;
    readonly targetsMet: string;
    /** The cause that it removes, and what it does for single failures. */
    readonly reason: string;
    /** The targets that it meets, and its drawbacks. */
    readonly effect: string;
}

/** Null if nothing tests the target. */
export type Standing = 'met' | 'missed' | 'undecided' | 'uncertain' | null;

export interface Results {
    readonly before: string;
    readonly after: string;
    readonly beforeResult: Standing;
    readonly afterResult: Standing;
}

export interface TargetRow extends Results {
    readonly name: string;
    readonly target: string;
    /** Of a limit for outages: after each type of failure. */
    readonly types: readonly (Results & { readonly label: string })[];
}

/** A service with a target, or all servers that provide it. */
export interface Subject {
    readonly name: string;
    /** The downtime that its availability allows; empty without one. */
    readonly allowed: string;
    /** With the steps. */
    readonly causes: readonly Cause[];
}

/** The first screen of the command. */
export interface Summary {
    readonly headline: string;
    readonly sentence: string;
    readonly warnings: readonly string[];
    readonly subjects: readonly Subject[];
    readonly start: ChangeRow;
    readonly steps: readonly ChangeRow[];
    readonly total: ChangeRow;
    readonly targets: readonly TargetRow[];
    readonly targetsLeftOut: string | null;
    readonly remaining: string | null;
    /** What more money would buy. */
    readonly budget: string | null;
    /** That their place decides the answer. */
    readonly operators: string | null;
    readonly notTried: string | null;
    readonly robustness: string | null;
    readonly ranges: Ranges;
    readonly choice: string | null;
    readonly excluded: string | null;
    readonly basis: string;
}

export interface Result {
    readonly summary: Summary;
    /** Another one that does better, or may once it has a price. */
    readonly architecture?: {
        readonly title: string;
        readonly headline: string;
        readonly sentence: string;
        readonly design: Design;
    } | null;
}
