// Counts how often each check applied, and how often it was violated.

/** @import { Check } from './property.mjs' */

export class Tally {
    #rows;

    /** @param {[string, Check[]][]} properties */
    constructor(properties) {
        this.#rows = properties.flatMap(([property, checks]) =>
            checks.map(check => ({ property, check, designs: 0, comparisons: 0, violated: 0 })));
    }

    /**
     * The result of a check for one design.
     * @param {Check} check
     * @param {number} comparisons
     * @param {number} violations
     */
    add(check, comparisons, violations) {
        for (const row of this.#rows.filter(other => other.check === check)) {
            row.designs += Number(comparisons + violations > 0);
            row.comparisons += comparisons;
            row.violated += Number(violations > 0);
        }
    }

    violated() {
        return this.#rows.some(row => row.violated > 0);
    }

    neverApplied() {
        return this.#rows.filter(row => row.designs === 0).map(row => row.check.name);
    }

    table() {
        /** @type {(property: string, check: string, ...counts: (string | number)[]) => string} */
        const line = (property, check, ...counts) =>
            property.padEnd(16) + check.padEnd(32) + counts.map(n => `${n}`.padStart(13)).join('');
        return [
            line('property', 'check', 'designs', 'comparisons', 'violated in'),
            ...this.#rows.map(row =>
                line(row.property, row.check.name, row.designs, row.comparisons, row.violated)),
        ].join('\n');
    }
}
