// Counts how often each check applied, and how often it was violated.
import assert from 'node:assert';

/** @import { Check } from './property.mjs' */

export class Tally {
    #rows;

    /** @param {[string, Check[]][]} properties */
    constructor(properties) {
        this.#rows = properties.flatMap(([property, checks]) => checks.map(check =>
            ({ property, check, designs: 0, comparisons: 0, violated: 0, canFail: false })));
    }

    /**
     * Adds the result of a check for one design, and returns the check's counts.
     * @param {Check} check
     * @param {number} comparisons
     * @param {number} violations
     */
    add(check, comparisons, violations) {
        const row = this.#rows.find(other => other.check === check);
        assert(row);
        row.designs += Number(comparisons + violations > 0);
        row.comparisons += comparisons;
        row.violated += Number(violations > 0);
        return row;
    }

    violated() {
        return this.#rows.some(row => row.violated > 0);
    }

    /** The checks that never applied, or accept a falsified result. */
    unproven() {
        return this.#rows.filter(row => !row.canFail).map(row => row.check.name);
    }

    table() {
        /** @type {(property: string, check: string, ...counts: (string | number)[]) => string} */
        const line = (property, check, ...counts) =>
            property.padEnd(16) + check.padEnd(26) + counts.map(n => `${n}`.padStart(13)).join('');
        return [
            line('property', 'check', 'designs', 'comparisons', 'violated in', 'can fail'),
            ...this.#rows.map(row => line(row.property, row.check.name, row.designs, row.comparisons,
                row.violated, row.canFail ? 'seen' : 'not seen')),
        ].join('\n');
    }
}
