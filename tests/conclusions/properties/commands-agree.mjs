// A cause with more than 5 % of a service's downtime in `campaign` has a row in `weak-points` with a
// compatible figure. The two agree on how often a limit is exceeded, and `compare` agrees with `campaign`.
import { LONG_YEARS, SHORT_YEARS } from '../design.mjs';
import {
    agree, anyRecorder, downtimeOf, fitsLongOutages, missesOf, noise, often, range, subjectOf, targetOf,
    time,
} from '../figures.mjs';
import { improved } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Estimate } from '../figures.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Sample } from '../generator.mjs' */

const LARGE = 0.05;
// A row's figure has no interval. It rests on eight repair times, and leaves out coincident failures.
const ROW_ERROR = 0.1;

/**
 * For each cause of a campaign, the failure of weak-points that it brings about.
 * @param {Json} campaign
 * @param {Json[]} catalogue the failures that `faults` lists
 * @returns {Map<string, string | undefined>}
 */
const failuresOfCauses = (campaign, catalogue) => new Map(campaign.failures.map(
    (/** @type {Json} */ { name, what }) => [name, (catalogue.find(f => f.process === name) ??
        catalogue.find(f => f.name === `${what} ${name.replace(/^.*? of /, '')}`))?.name]));

/**
 * The large causes of the services that have targets, each with the rows that contain it.
 * @param {Sample} sample
 */
function largeCauses({ design, targets }) {
    const campaign = design.campaign(LONG_YEARS);
    const weakPoints = design.weakPoints();
    const failureOf = failuresOfCauses(campaign, design.ask('faults').failures);
    /** @type {Json[]} */
    const simulated = weakPoints.failures;
    // Of identical recording servers, weak-points lets two stand for all.
    const represented = (/** @type {string} */ failure) => !simulated.some(({ name }) => name === failure) &&
        simulated.some(({ name, standsFor }) => standsFor > 1 && anyRecorder(name) === anyRecorder(failure));
    /** @type {Json[]} */
    const services = campaign.services.filter((/** @type {Json} */ { id }) =>
        targets.some(({ subject }) => subject === subjectOf(id)));
    const causes = services.flatMap(service => {
        const { value, high } = service.downtimeYear_us;
        // A cause that is smaller than the interval may be one rare coincidence.
        return /** @type {Json[]} */ (service.causes)
            .filter(cause => !cause.planned && cause.downtimeYear_us > Math.max(LARGE * value, high - value))
            .map(cause => ({ service, cause, failure: failureOf.get(cause.name) }))
            .filter(({ failure }) => !failure || !represented(failure));
    });
    return { campaign, weakPoints, failureOf, causes };
}

/** @type {Check} */
function causesHaveRows(sample, expect) {
    const { campaign, weakPoints, causes } = largeCauses(sample);
    for (const { service, cause, failure } of causes) {
        /** @type {Json[]} */
        const rows = weakPoints.findings.filter((/** @type {Json} */ row) => row.failures.includes(failure));
        // The row may be that of another service. Then it says at least how the outage ends.
        const outage = weakPoints.failures.find((/** @type {Json} */ { name }) => name === failure)
            ?.outages.find((/** @type {Json} */ o) => subjectOf(o.service) === subjectOf(service.id));
        expect(rows.length > 0 && outage !== undefined, `"${cause.name}" costs ${service.id} ` +
            `${time(cause.downtimeYear_us)} a year, but no row has an outage for it`, campaign, weakPoints);
    }
}

/** @type {Check} */
function rowsHaveTheirDowntime(sample, expect) {
    const { campaign, weakPoints, failureOf, causes } = largeCauses(sample);
    for (const row of weakPoints.findings) {
        const service = causes.find(large => large.service.id === row.outages[0].service &&
            row.failures.includes(large.failure))?.service;
        if (!service) {
            continue;
        }
        const sum = /** @type {Json[]} */ (service.causes)
            .filter(cause => row.failures.includes(failureOf.get(cause.name)))
            .reduce((total, cause) => total + cause.downtimeYear_us, 0);
        expect(Math.abs(row.downtimePerYear_us - sum) <= noise(service.downtimeYear_us) + ROW_ERROR * sum,
            `row ${row.number} (${row.title}) has ${time(row.downtimePerYear_us)} a year for ` +
            `${service.id}, campaign ${time(sum)}`, weakPoints, campaign);
    }
}

/** A row's own figure is only that of its first service. @type {Check} */
function causesHaveTheirDowntime(sample, expect) {
    const { campaign, weakPoints, causes } = largeCauses(sample);
    for (const { service, cause, failure } of causes) {
        const outage = weakPoints.failures.find((/** @type {Json} */ { name }) => name === failure)
            ?.outages.find((/** @type {Json} */ o) => o.service === service.id);
        if (outage) {
            const [printed, found] = [outage.downtimePerYear_us, cause.downtimeYear_us];
            expect(Math.abs(printed - found) <= noise(service.downtimeYear_us) + ROW_ERROR * found,
                `${failure} costs ${service.id} ${time(printed)} a year, in campaign ${time(found)}`,
                weakPoints, campaign);
        }
    }
}

/** @type {Check} */
function limitsExceededAsOften({ design, targets }, expect) {
    for (const { subject, limit } of targets.filter(({ kind }) => kind === 'outage')) {
        const [weakPoints, campaign] = [design.weakPoints(), design.campaign(LONG_YEARS)];
        const [printed, found] = [missesOf(weakPoints, subject), targetOf(campaign, subject).longerYear];
        expect(fitsLongOutages(printed, found, campaign.years, design, subject),
            `${subject} exceeds ${limit} ${often(printed)} in weak-points, ${often(found)} in campaign`,
            weakPoints, campaign);
    }
}

/** The design without and with the steps of assess. @type {Check} */
function compareHasTheirDowntime(sample, expect) {
    const saved = improved(sample);
    if (!saved) {
        return;
    }
    const comparison = sample.design.compare(saved.design, SHORT_YEARS);
    const campaigns = [sample.design.campaign(LONG_YEARS), saved.campaign];
    for (const { id, designs } of comparison.differences) {
        if (!campaigns.every(({ services }) => services.some((/** @type {Json} */ s) => s.id === id))) {
            continue;
        }
        const found = campaigns.map(campaign => downtimeOf(campaign, id));
        for (const [i, estimate] of found.entries()) {
            const printed = downtimeOf(comparison.designs[i], id);
            expect(agree(printed, estimate), `${id} in ${comparison.labels[i]}: compare has ` +
                `${range(printed)}, campaign ${range(estimate)}`, comparison, campaigns[i]);
        }
        const [before, after] = /** @type {[Estimate, Estimate]} */ (found);
        const [printed, change] = [designs[1].downtimeYearChange_us, after.value - before.value];
        expect(Math.abs(printed.value - change) <= Math.hypot(...[printed, ...found].map(noise)),
            `${id} changes by ${range(printed)} in compare, by ${time(change)} between the campaigns`,
            comparison, ...campaigns);
    }
}

export default [
    causesHaveRows, rowsHaveTheirDowntime, causesHaveTheirDowntime, limitsExceededAsOften,
    compareHasTheirDowntime,
];
