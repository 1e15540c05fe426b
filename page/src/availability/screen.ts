/** `screen` in the JSON of `campaign` and `compare`: the first page of their report. */
import type { Block } from '../parts/blocks';
import type { Tone } from '../program/result';
import type { Design } from '../state/scenario';

/** A share of the time, from 0 to 1, and in words. */
export interface Share {
    readonly share: number;
    readonly text: string;
}

interface Screen {
    readonly headline: string;
    readonly sentence: string;
}

export interface ServiceRow {
    readonly name: string;
    readonly downtime: string;
    readonly outages: string;
    readonly target: string | null;
    readonly result: string | null;
    readonly tone: Tone;
}

export interface Limits {
    readonly rows: readonly {
        readonly name: string;
        readonly target: string;
        readonly result: string;
        readonly tone: Tone;
        /** In a comparison: of the other design. */
        readonly otherTone?: Tone;
    }[];
    readonly leftOut: string | null;
}

export interface Cause {
    readonly title: string;
    readonly onceIn: string;
    readonly downtime: string;
    /** Of the largest one. */
    readonly part: number;
}

/** Beside `screen`: each random failure, and the assumed values, the most uncertain first. */
export interface Inputs {
    readonly failures: readonly {
        readonly name: string;
        readonly every: string;
        readonly repair: string | null;
    }[];
    readonly guesses: readonly { readonly name: string }[];
}

/** Only the verdict is there if nothing can fail. */
export interface CampaignScreen extends Screen {
    readonly inputs: Inputs;
    readonly service?: {
        readonly id: string;
        readonly name: string;
        readonly value: Share;
        readonly low: Share;
        readonly high: Share;
        readonly target?: Share;
        readonly tone: Tone;
    };
    readonly targets?: string;
    readonly unit?: string;
    readonly table?: readonly ServiceRow[];
    readonly limits?: Limits;
    readonly causes?: readonly Cause[];
    readonly measureFirst?: {
        readonly number: string;
        readonly text: string;
        readonly remedy: string;
    };
    readonly warnings?: readonly string[];
    readonly basis?: readonly string[];
}

export interface PairRow {
    readonly name: string;
    readonly first: string;
    readonly other: string;
    readonly difference: string;
    readonly tone: Tone;
}

/** Only the verdict is there if the designs have nothing in common. */
export interface ComparisonScreen extends Screen {
    /** The targets as they were given, the one that the verdict is about first. */
    readonly subjects?: readonly PairRow[];
    readonly targets?: Limits;
    readonly blocks?: readonly Block[];
    readonly warnings?: readonly string[];
}

export interface ArchitecturesResult {
    readonly headline: string;
    readonly sentence: string;
    readonly blocks: readonly Block[];
    readonly ways: readonly {
        readonly id: string;
        readonly title: string;
        readonly design: Design;
    }[];
}

export interface ArchitecturesScreen {
    readonly architectures?: ArchitecturesResult;
}
