// Collects what the commands recommend for a design.
import { SHORT_YEARS } from './design.mjs';
import { valuesOf } from './figures.mjs';
import { argumentsOf } from './program.mjs';
import { assessed, variationOf } from './variants.mjs';

/** @import { Design } from './design.mjs' */
/** @import { Sample } from './generator.mjs' */
/** @import { Json } from './program.mjs' */

/** The advice of `run` may also change its fault. @param {string[]} changes */
export const ofDesign = changes => changes.filter(value => !value.startsWith('actions['));

/**
 * The simulated recommendations of weak-points, each once and with its `row`, and those of `run` for
 * the first row.
 * @param {Design} design
 * @returns {Json[]}
 */
export function recommendationsOf(design) {
    const weakPoints = design.weakPoints();
    const all = new Map();
    for (const row of weakPoints.findings) {
        // With --runs 1, `run` gives no advice.
        const replay = argumentsOf(row.replay.replace('--runs 1', '--runs 2'));
        const results = row.number === 1 ? [design.program.json(replay)] : [];
        for (const { command, recommendations } of [{ ...weakPoints, ...row }, ...results]) {
            for (const advice of recommendations.filter((/** @type {Json} */ r) => r.simulated)) {
                const key = `${command} ${advice.changes}`;
                all.set(key, all.get(key) ?? { ...advice, row, command });
            }
        }
    }
    return [...all.values()];
}

/**
 * The simulated recommendations of a campaign. Only a report has them as data.
 * @param {Sample} sample
 * @returns {Json[]}
 */
export function campaignAdviceOf(sample) {
    if (variationOf(sample) === 'budget') {
        return []; // that variation takes two assessments, which is time enough
    }
    const { command } = sample.design.screen('campaign', '--years', `${SHORT_YEARS}`, '--jobs', '1',
        '--report', 'campaign.json');
    return /** @type {Json[]} */ (sample.design.program.read('campaign.json').recommendations)
        .filter(advice => advice.simulated).map(advice => ({ ...advice, command }));
}

/**
 * All changes that a command recommends, each with its `title`, `changes` and `command`.
 * @param {Sample} sample
 * @returns {Json[]}
 */
export function adviceOf(sample) {
    const assessment = assessed(sample);
    const check = sample.design.check();
    /** @type {Json[]} */
    const chosen = assessment.changes.filter((/** @type {Json} */ change) =>
        assessment.after.changes.includes(change.id));
    const answer = {
        title: `[${assessment.after.changes}]`,
        changes: valuesOf(assessment, assessment.after.changes),
        announces: chosen.flatMap(change => change.announces ?? []),
        command: assessment.command,
    };
    const remedies = check.findings.map((/** @type {Json} */ finding) =>
        ({ ...finding, title: finding.what_to_do, command: check.command }));
    return [answer, ...recommendationsOf(sample.design), ...campaignAdviceOf(sample), ...remedies]
        .filter(advice => advice.changes?.length > 0);
}
