// What a property consists of, and the list of all.
import adviceWorks from './properties/advice-works.mjs';
import anyStart from './properties/any-start.mjs';
import architectures from './properties/architectures.mjs';
import commandsAgree from './properties/commands-agree.mjs';
import flawsFound from './properties/flaws-found.mjs';
import freeFirst from './properties/free-first.mjs';
import invariant from './properties/invariant.mjs';
import likely from './properties/likely.mjs';
import monotonic from './properties/monotonic.mjs';
import oneFigure from './properties/one-figure.mjs';
import oneMeaning from './properties/one-meaning.mjs';
import oneVerdict from './properties/one-verdict.mjs';
import outOfReach from './properties/out-of-reach.mjs';
import planSafe from './properties/plan-safe.mjs';
import reproducible from './properties/reproducible.mjs';
import rescaled from './properties/rescaled.mjs';
import sameHardware from './properties/same-hardware.mjs';
import statusFollows from './properties/status-follows.mjs';
import worst from './properties/worst.mjs';

/**
 * Records one comparison. `otherwise` says what is wrong if it doesn't hold; `evidence` are the
 * results that show it.
 * @typedef {(holds: boolean, otherwise: string, ...evidence: {command: string}[]) => void} Expect
 *
 * A check applies to a design if it calls `expect`.
 * @typedef {(sample: import('./generator.mjs').Sample, expect: Expect) => void} Check
 */

/** The checks of each property. @type {Record<string, Check[]>} */
export const PROPERTIES = {
    'reproducible': reproducible,
    'rescaled': rescaled,
    'advice-works': adviceWorks,
    'commands-agree': commandsAgree,
    'flaws-found': flawsFound,
    'out-of-reach': outOfReach,
    'invariant': invariant,
    'monotonic': monotonic,
    'plan-safe': planSafe,
    'worst': worst,
    'one-figure': oneFigure,
    'same-hardware': sameHardware,
    'architectures': architectures,
    'any-start': anyStart,
    'one-meaning': oneMeaning,
    'free-first': freeFirst,
    'likely': likely,
    'one-verdict': oneVerdict,
    'status-follows': statusFollows, // last, because it also checks the commands of the others
};
