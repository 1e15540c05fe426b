// `run` or `campaign` on the design in question confirms each printed figure.
import { LONG_YEARS, SHORT_YEARS } from '../design.mjs';
import {
    agree, downtimeOf, fitsCount, fitsLongOutages, often, range, serviceIn, subjectOf, targetOf, time,
    valuesOf,
} from '../figures.mjs';
import { argumentsOf } from '../program.mjs';
import { assessed, improved } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Expect } from '../property.mjs' */
/** @import { Sample } from '../generator.mjs' */

const ROWS = 8;
const MOST_PAIRS = 5000; // more take too long

/**
 * An assessment gives the downtime of the machine that has most. A campaign's subject is the one
 * that exceeds a limit most often, which may be another.
 * @param {Json} campaign
 * @param {string} id
 */
function mostDowntimeOf(campaign, id) {
    return /** @type {Json[]} */ (campaign.services).filter(service => service.id.startsWith(`${id}, `))
        .map(service => service.downtimeYear_us)
        .reduce((most, own) => (own.value > most.value && !agree(own, most) ? own : most),
            downtimeOf(campaign, id));
}

/**
 * @param {Json} assessment
 * @param {Json} state its `before`, its `after` or a step
 * @param {Json} campaign
 * @param {Expect} expect
 */
function confirm(assessment, state, campaign, expect) {
    const figures = [[assessment.service, state.downtime_us]];
    for (const [i, target] of assessment.givenTargets.entries()) {
        if (target.kind === 'availability' && state.givenTargets) {
            figures.push([target.service, state.givenTargets[i].value_us]);
        }
    }
    for (const [id, printed] of figures) {
        const found = mostDowntimeOf(campaign, id);
        expect(agree(printed, found), `${id} with [${state.changes}]: assess has ${range(printed)}, ` +
            `campaign ${range(found)}`, assessment, campaign);
    }
}

/** @type {Check} */
function downtimeAsDesigned(sample, expect) {
    const assessment = assessed(sample);
    confirm(assessment, assessment.before, sample.design.campaign(LONG_YEARS), expect);
}

/** @type {Check} */
function downtimeOfSavedDesign(sample, expect) {
    const [assessment, saved] = [assessed(sample), improved(sample)];
    if (saved) {
        confirm(assessment, assessment.after, saved.campaign, expect);
    }
}

/** @type {Check} */
function downtimeOfSteps(sample, expect) {
    const assessment = assessed(sample);
    let design = sample.design;
    for (const step of assessment.steps) {
        design = design.changed(valuesOf(assessment, step.changes));
        confirm(assessment, step, design.campaign(SHORT_YEARS), expect);
    }
}

/**
 * Compares how often the targets of one kind are missed, without and with the steps.
 * @param {Sample} sample
 * @param {string} kind
 * @param {string} member the campaign's name for that frequency
 * @param {Expect} expect
 */
function confirmMisses(sample, kind, member, expect) {
    const [assessment, saved] = [assessed(sample), improved(sample)];
    const states = [[assessment.before, sample.design.campaign(LONG_YEARS), sample.design],
        ...saved ? [[assessment.after, saved.campaign, saved.design]] : []];
    for (const [state, campaign, design] of states) {
        for (const [i, target] of assessment.givenTargets.entries()) {
            if (target.kind === kind) {
                const printed = state.givenTargets[i].missesPerYear ?? 0;
                const subject = subjectOf(target.service);
                const found = targetOf(campaign, subject)[member];
                expect(kind === 'outage' ? fitsLongOutages(printed, found, campaign.years, design, subject)
                    : fitsCount(printed, found, campaign.years),
                    `${target.service} with [${state.changes}] exceeds ${target.text} ${often(printed)} ` +
                    `in assess, ${often(found)} in campaign`, assessment, campaign);
            }
        }
    }
}

/** @type {Check} */
function frequencyOfLongOutages(sample, expect) {
    confirmMisses(sample, 'outage', 'longerYear', expect);
}

/** @type {Check} */
function frequencyOfDataLoss(sample, expect) {
    confirmMisses(sample, 'data loss', 'largerLossesYear', expect);
}

/**
 * @param {Sample} sample
 * @param {Json} weakPoints
 * @param {Json[]} rows some of its findings
 * @param {Expect} expect
 */
function replay({ design }, weakPoints, rows, expect) {
    for (const row of rows) {
        const run = design.program.json(argumentsOf(row.replay));
        const { service, longest_us: printed } = row.outages[0];
        const found = serviceIn(run, service)?.longest_us ?? 0;
        expect(found === printed, `row ${row.number} has ${time(printed)} for ${service}, ` +
            `its replay ${time(found)}`, weakPoints, run);
    }
}

/** @type {Check} */
function replayOfRows(sample, expect) {
    const weakPoints = sample.design.weakPoints();
    replay(sample, weakPoints, weakPoints.findings.slice(0, ROWS), expect);
}

/** The row of a latent failure is a pair, too. @type {Check} */
function replayOfPairs(sample, expect) {
    if (sample.design.weakPoints().simulated.allPairs > MOST_PAIRS) {
        return;
    }
    const weakPoints = sample.design.weakPointsWithPairs();
    for (const kind of ['pair', 'latent']) {
        const rows = weakPoints.findings.filter((/** @type {Json} */ row) => row.kind === kind);
        replay(sample, weakPoints, rows.slice(0, ROWS), expect);
    }
}

export default [
    downtimeAsDesigned, downtimeOfSavedDesign, downtimeOfSteps, frequencyOfLongOutages, frequencyOfDataLoss,
    replayOfRows, replayOfPairs,
];
