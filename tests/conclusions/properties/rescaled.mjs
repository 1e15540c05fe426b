// A new campaign with another value of an input confirms what the plausible cases say about it.
import { LONG_YEARS } from '../design.mjs';
import { agree, downtimeOf, range, time } from '../figures.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */

const ERROR = 0.1;

/**
 * Each failure happens so many times as often.
 * @param {Json} campaign
 * @param {number} factor
 */
const withRates = (campaign, factor) => campaign.failures.flatMap((/** @type {Json} */ failure) => {
    const [, count, unit] = /^exponential\((\d+)([ydh])\)$/.exec(failure.every) ?? [];
    const hours = Number(count) * (unit === 'y' ? 365 : 1) * (unit === 'h' ? 1 : 24);
    return count && failure.provenance === 'assumed'
        ? [`Failures.${failure.name}.Every=exponential(${Math.round(hours / factor)}h)`]
        : [];
});

/** Failures that overlap grow faster than the others. @type {Check} */
function tripledRates({ design }, expect) {
    const assessment = design.ask('assess', '--years', `${LONG_YEARS}`, '--budget', '0', '--jobs', '1');
    const variation = assessment.sensitivity.find(
        (/** @type {Json} */ one) => one.failure === null && one.factor === 3);
    if (variation) {
        const changed = design.changed(withRates(design.campaign(LONG_YEARS), 3));
        const campaign = changed.campaign(LONG_YEARS);
        const found = downtimeOf(campaign, assessment.service);
        const value = variation.before_us;
        const printed = { value, low: value * (1 - ERROR), high: value * (1 + ERROR) };
        expect(agree(printed, found), `with tripled rates, assess has ${time(value)}, ` +
            `campaign ${range(found)}`, assessment, campaign);
    }
}

export default [tripledRates];
