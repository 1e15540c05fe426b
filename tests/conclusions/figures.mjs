// Finds the figures of a subject in results, and compares them.

/** @import { Json } from './program.mjs' */
/** @typedef {{value: number, low: number, high: number}} Estimate */

// Printed intervals have a level of 95 %, and a hundred designs make thousands of comparisons. At
// twice their width, one in 10,000 is a false alarm, or fewer: most intervals are cautious.
const WIDENED = 2;

/** How far an estimate may be from the truth. @param {Estimate} estimate */
export const noise = ({ value, low, high }) => WIDENED * Math.max(value - low, high - value);

/**
 * Whether two estimates can be of one quantity.
 * @param {Estimate} a
 * @param {Estimate} b
 */
export function agree(a, b) {
    const [lower, upper] = a.value < b.value ? [a, b] : [b, a];
    const reach = WIDENED * Math.hypot(lower.high - lower.value, upper.value - upper.low);
    return upper.value - lower.value <= reach + 1; // some results round to microseconds
}

// A calculated frequency rests on 100 runs, and leaves out failures that coincide.
const FREQUENCY_ERROR = 0.1;

/**
 * Whether a campaign's count of events fits their calculated frequency.
 * @param {number} calculated a year
 * @param {number} counted a year
 * @param {number} years of the campaign
 */
export function fitsCount(calculated, counted, years) {
    // The root of a Poisson count has a standard deviation of 1/2, so its 95 % interval is about ±1.
    const root = (/** @type {number} */ perYear) => Math.sqrt(perYear * years);
    return root(counted) >= root(calculated * (1 - FREQUENCY_ERROR)) - WIDENED &&
        root(counted) <= root(calculated * (1 + FREQUENCY_ERROR)) + WIDENED;
}

/**
 * The same for outages beyond a limit. A campaign also counts those of overlapping failures, so it
 * may exceed the frequency of single ones by that of the pairs in weak-points.
 * @param {number} calculated a year
 * @param {number} counted a year
 * @param {number} years of the campaign
 * @param {{ weakPointsWithPairs: () => Json }} design
 * @param {string} subject
 */
export function fitsLongOutages(calculated, counted, years, design, subject) {
    const overlaps = () => /** @type {Json[]} */ (design.weakPointsWithPairs().findings)
        .filter(row => row.kind === 'pair' &&
            row.outages.some((/** @type {Json} */ { service }) => subjectOf(service) === subject))
        .reduce((sum, row) => sum + (row.perYear ?? 0), 0);
    return fitsCount(calculated, counted, years) ||
        (counted > calculated && fitsCount(Math.min(counted, calculated + overlaps()), counted, years));
}

/** @param {number} perYear */
export const often = perYear => `${perYear.toPrecision(3)} times a year`;

/** @param {number} us */
export const time = us => (Math.abs(us) < 600e6 ? `${(us / 1e6).toFixed(1)} s`
    : `${(us / 60e6).toFixed(1)} min`);

/** @param {Estimate} estimate */
export const range = ({ value, low, high }) => `${time(value)} (${time(low)} to ${time(high)})`;

/**
 * The name under which a target is given: "Recording" for "client/Recording, Recording Server REC1".
 * @param {string} id
 */
export const subjectOf = id => id.replace(/^\w+\//, '').replace(/, .*/, '');

/** The same text for each recording server. @param {string} text */
export const anyRecorder = text => text.replace(/\bREC-?\w+/g, 'REC');

/**
 * The downtime a year of a service, or of identical recording servers.
 * @param {Json} campaign
 * @param {string} id
 * @returns {Estimate}
 */
export function downtimeOf(campaign, id) {
    const found = [...campaign.services, ...campaign.subjects ?? []].find(service => service.id === id);
    if (!found) {
        throw new Error(`${campaign.command} has no figure for ${id}`);
    }
    return found.downtimeYear_us;
}

/**
 * A campaign's verdicts on the targets of a subject.
 * @param {Json} campaign
 * @param {string} subject
 * @returns {Json}
 */
export const targetOf = (campaign, subject) =>
    campaign.subjects.find((/** @type {Json} */ { id }) => subjectOf(id) === subject).target;

/**
 * How often a year weak-points expects an outage of a subject beyond its limit.
 * @param {Json} weakPoints
 * @param {string} subject
 */
export const missesOf = (weakPoints, subject) => /** @type {Json[]} */ (weakPoints.verdicts)
    .filter(verdict => subjectOf(verdict.subject) === subject)
    .reduce((sum, verdict) => sum + (verdict.missedPerYear ?? 0), 0);

/**
 * The outages of a subject in weak-points, each with the `failure` that causes it.
 * @param {Json} weakPoints
 * @param {string} subject
 * @returns {Json[]}
 */
export const outagesOf = (weakPoints, subject) => weakPoints.failures
    .filter((/** @type {Json} */ failure) => !failure.planned)
    .flatMap((/** @type {Json} */ failure) => failure.outages
        .filter((/** @type {Json} */ outage) => subjectOf(outage.service) === subject)
        .map((/** @type {Json} */ outage) => ({ ...outage, failure })));

/**
 * The outages of a service or role in the first repetition of a run; undefined if it has none.
 * The total and the longest outage of a role include its databases.
 * @param {Json} run
 * @param {string} id
 * @returns {Json}
 */
export function serviceIn(run, id) {
    const own = /** @type {Json[]} */ (run.services).find(service => service.id === id);
    const harm = /** @type {Json[]} */ (run.harms).find(it => it.subject === id && it.what === 'service');
    if (!harm || !id.startsWith('group/')) {
        return own;
    }
    const spans = /** @type {Json[]} */ (harm.intervals).map(it => it.to_us - it.from_us);
    return { ...own, total_us: spans.reduce((a, b) => a + b), longest_us: Math.max(...spans) };
}

/**
 * The values for --set of these changes of an assessment.
 * @param {Json} assessment
 * @param {string[]} ids
 * @returns {string[]}
 */
export const valuesOf = (assessment, ids) => ids.flatMap(id =>
    assessment.changes.find((/** @type {Json} */ change) => change.id === id).set);

/** The id under which a change is priced or forbidden: "standby" for "standby:2". @param {string} id */
export const familyOf = id => id.replace(/:.*/, '');
