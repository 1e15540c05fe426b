/** What the page reads of `assess --json` and `assess --list --json`. */
import type { Cause } from '../availability/screen';
import type { Block } from '../parts/blocks';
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

/** A service with a target, or all servers that provide it. */
export interface Subject {
    readonly name: string;
    /** With the steps. */
    readonly causes: readonly Cause[];
}

/** The first screen of the command. */
export interface Summary {
    readonly headline: string;
    readonly sentence: string;
    readonly blocks: readonly Block[];
    readonly subjects: readonly Subject[];
    readonly steps: readonly { readonly title: string }[];
    readonly basis: string;
}

export interface Result {
    readonly summary: Summary;
    /** Another one that does better, or may once it has a price. */
    readonly architecture?: { readonly title: string; readonly design: Design } | null;
}
