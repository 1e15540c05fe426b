// Copies of a sample's design that several properties use.

/** @import { Sample } from './generator.mjs' */

/** The design with a looser limit for each target. @param {Sample} sample */
export function looser({ design, init, options, targets }) {
    const loosened = targets.map(target => ({ ...target, limit: target.looser }));
    const { Targets } = init('looser-init', options, loosened).content();
    return design.edited('looser', content => { content.Targets = Targets; });
}

/**
 * The assessment of the design, which also writes saved.json and plan.json.
 * @param {Sample} sample
 */
export const assessed = sample => sample.assess(['--save', 'saved.json', '--test-plan', 'plan.json']);

/**
 * A further assessment is the dearest question, so each design gets one kind of it.
 * @param {Sample} sample
 */
export const variationOf = sample =>
    sample.random.inTurn(/** @type {const} */ (['limit', 'price', 'budget']));
