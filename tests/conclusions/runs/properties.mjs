// The properties of single runs.
import nothingHidden from './nothing-hidden.mjs';
import { blameIsCurrent } from './blame.mjs';
import { longerDecides } from './longer-decides.mjs';
import { statusFollows } from './status-follows.mjs';

/** @import { Expect } from '../property.mjs' */
/** @typedef {(sample: import('./scenario.mjs').Sample, expect: Expect) => void} Property */

/** @type {Record<string, Property>} */
export const PROPERTIES = {
    'nothing-hidden': nothingHidden,
    'blame-is-current': blameIsCurrent,
    'longer-decides': longerDecides,
    'status-follows': statusFollows,
};
