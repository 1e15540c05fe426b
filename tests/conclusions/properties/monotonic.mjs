// A looser target, a lower price or a larger budget never gives a dearer answer or a worse verdict.
import { familyOf } from '../figures.mjs';
import { assessed, looser, variationOf } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Expect } from '../property.mjs' */

/** @param {Json} assessment */
const targetsMet = assessment =>
    assessment.after.givenTargets.filter((/** @type {Json} */ { result }) => result === 'met').length;

/**
 * Without prices, the answer with more purchases is the dearer one.
 * @param {Json} a
 * @param {Json} b
 */
const isDearer = (a, b) => (a.unpriced - b.unpriced || a.cents - b.cents) > 0;

/** @param {Json} assessment */
const answerOf = assessment => `[${assessment.after.changes}] for ` +
    `${assessment.after.price.text ?? `${assessment.after.price.purchases} purchases`}`;

/**
 * An answer may cost more if it meets more targets.
 * @param {Json} harder
 * @param {Json} easier
 * @param {Expect} expect
 */
function noWorse(harder, easier, expect) {
    expect(targetsMet(easier) >= targetsMet(harder), `the easier task meets ${targetsMet(easier)} ` +
        `targets, the harder ${targetsMet(harder)}`, easier, harder);
    if (targetsMet(easier) === targetsMet(harder)) {
        expect(!isDearer(easier.after.price, harder.after.price),
            `the easier task needs ${answerOf(easier)}, the harder ${answerOf(harder)}`, easier, harder);
    }
}

/** @type {Check} */
function looserTarget(sample, expect) {
    if (variationOf(sample) === 'limit') {
        noWorse(assessed(sample), sample.assess([], looser(sample)), expect);
    }
}

/** @type {Check} */
function lowerPrice(sample, expect) {
    if (variationOf(sample) !== 'price') {
        return;
    }
    const assessment = assessed(sample);
    const priced = /** @type {Json[]} */ (assessment.changes)
        .filter(change => change.price.cents > 0 && !change.excluded);
    if (priced.length > 0) {
        const id = familyOf(sample.random.pick('cheaper', priced).id);
        noWorse(assessment, sample.assess(['--price', `${id}=EUR 100`]), expect);
    }
}

/** Half of what the answer costs, and then all of it or no limit. @type {Check} */
function largerBudget(sample, expect) {
    const unlimited = variationOf(sample) === 'budget' && assessed(sample);
    if (!unlimited || unlimited.after.price.cents === 0) {
        return;
    }
    const [half, whole] = [200, 100].map(divisor => {
        const euros = Math.ceil(unlimited.after.price.cents / divisor);
        const assessment = sample.assess(['--budget', `EUR ${euros}`]);
        expect(assessment.after.price.cents <= euros * 100,
            `${answerOf(assessment)} exceeds the budget`, assessment);
        return assessment;
    });
    if (half.after.meetsAll) {
        noWorse(half, whole, expect);
    } else {
        // More money may buy progress towards a target that stays missed.
        expect(targetsMet(whole) >= targetsMet(half), 'the larger budget meets fewer targets', whole, half);
    }
    expect(targetsMet(unlimited) >= targetsMet(whole), 'a budget meets more than none', whole, unlimited);
    // No budget is known to pay for a purchase without a price.
    expect(unlimited.after.price.unpriced > 0 || targetsMet(whole) >= targetsMet(unlimited),
        `the budget pays for ${answerOf(unlimited)}, which meets more targets`, whole, unlimited);
}

export default [looserTarget, lowerPrice, largerBudget];
