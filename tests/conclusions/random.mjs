// Seeded choices. Each is named, so that a new choice in the generator changes none of the others.
import { createHash } from 'node:crypto';

export class Random {
    /** @param {number} seed */
    constructor(seed) {
        this.seed = seed;
    }

    /**
     * A number from 0 to below 1; the same for the same seed and name.
     * @param {string} name
     */
    share(name) {
        return createHash('sha256').update(`${this.seed} ${name}`).digest().readUInt32BE() / 2 ** 32;
    }

    /**
     * @template T
     * @param {string} name
     * @param {readonly T[]} items not empty
     */
    pick(name, items) {
        return /** @type {T} */ (items[Math.floor(this.share(name) * items.length)]);
    }

    /**
     * The item whose turn it is: consecutive seeds take all of them.
     * @template T
     * @param {readonly T[]} items not empty
     */
    inTurn(items) {
        return /** @type {T} */ (items[this.seed % items.length]);
    }
}
