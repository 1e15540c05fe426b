// A target that most plausible cases miss is never called met, and its chance is in the headline.
import { assessed } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */

/** @type {Check} */
function headlineHasTheChance(sample, expect) {
    const result = assessed(sample);
    const isUnlikely = (/** @type {Json} */ target, /** @type {number} */ i) =>
        result.givenTargets[i].kind === 'availability' && target.result === 'met' && target.chance < 0.5;
    const hasOne = result.before.givenTargets.some(isUnlikely) || result.after.givenTargets.some(isUnlikely);
    expect(hasOne === sample.design.program.says(result.summary.headline, 'plausible cases'),
        `the headline ${hasOne ? 'lacks' : 'has'} the chance of an unlikely target`, result);
}

export default [headlineHasTheChance];
