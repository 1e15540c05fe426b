// The exit status that the verdicts in a result call for, as the manual states it. No member that
// only repeats the status is read.

/** @import { Json } from './program.mjs' */
/** @typedef {(result: Json, required: boolean) => number[]} Judge */

const HELD = 0;
const FAILED = 1;
const UNDECIDED = 4;

/** @type {Record<string, number>} */
const STATUSES = {
    'met': HELD, 'pass': HELD, 'passed': HELD, 'skipped': HELD, 'no targets': HELD,
    'missed': FAILED, 'fail': FAILED, 'failed': FAILED,
    'undecided': UNDECIDED,
};

/**
 * @param {string | null} verdict null: not tested
 * @param {boolean} required by --require-targets
 */
function ofVerdict(verdict, required = false) {
    if (verdict === null || verdict === 'not tested' || verdict === 'not exercised') {
        return required ? UNDECIDED : HELD;
    }
    const status = STATUSES[verdict];
    if (status === undefined) {
        throw new Error(`unknown verdict "${verdict}"`);
    }
    return status;
}

/** @type {(list: Json[] | undefined) => Json[]} */
const all = list => list ?? [];
/** @type {(holds: boolean, status: number) => number} */
const when = (holds, status) => (holds ? status : HELD);

/** @type {Judge} */
const ofRun = (run, required) => [
    ...[...all(run.expectations), ...all(run.targets)]
        .map(({ verdict, failExpected }) => when(!failExpected, ofVerdict(verdict, required))),
    ...all(run.rules).map(rule => when(rule.verdict === 'fail' && !rule.failExpected, FAILED)),
    when(run.withoutEffect.length > 0, FAILED),
];

/** @type {Judge} */
const ofWeakPoints = ({ verdicts, targets }, required) => [
    when(required && all(targets.notTested).length > 0, UNDECIDED),
    when(all(targets.undecided).length > 0, UNDECIDED),
    ...all(verdicts).map(({ verdict }) => when(verdict === 'missed', FAILED)),
    ...all(targets.dataLoss).map(({ missed }) => when(missed, FAILED)),
];

/** @param {Json} campaign @returns {string[]} */
const verdictsOf = campaign => [...all(campaign.targets),
    ...all(campaign.subjects).flatMap(it => it.target ?? [])]
    .flatMap(it => [it.result, it.dataLossResult, ...all(it.limits).map(({ result }) => result)])
    .filter(it => it !== undefined);

/** Without its targets. @param {Json} campaign */
const ofYears = campaign => [
    ...all(campaign.services).map(service => when(service.disagrees, FAILED)),
    when(campaign.missedPrecision !== null, UNDECIDED),
    when(all(campaign.failures).every(({ every }) => every === 'never'), UNDECIDED),
];

/** @type {Judge} */
const ofCampaign = (campaign, required) => [
    ...ofYears(campaign), ...verdictsOf(campaign).map(verdict => ofVerdict(verdict, required)),
];

/** The verdicts on architectures are those of their table. @type {Judge} */
const ofComparison = ({ designs, differences, missedPrecision, architectures }, required) => [
    ...all(designs).flatMap(design =>
        (required && !architectures ? ofCampaign(design, true) : ofYears(design))),
    ...all(designs).map(design => when(design.replications < 2, UNDECIDED)),
    ...all(architectures?.ways).flatMap(way => all(way.targets))
        .map(({ result }) => when(required, ofVerdict(result, true))),
    when(missedPrecision !== null || differences.length === 0, UNDECIDED),
];

/** @type {Judge} */
const ofAssessment = ({ before, notTested }, required) => [
    when(before?.errors > 0, FAILED),
    ...all(before?.givenTargets).map(({ result }) => ofVerdict(result, required)),
    ...all(notTested).map(() => ofVerdict(null, required)),
];

/** @type {Record<string, Judge>} */
const JUDGES = {
    'run': ofRun,
    'test': ({ cases }) => all(cases).map(({ outcome }) => ofVerdict(outcome)),
    'check': ({ findings }) => all(findings).map(({ severity }) => when(severity === 'error', FAILED)),
    'weak-points': ofWeakPoints,
    'campaign': ofCampaign,
    'compare': ofComparison,
    'assess': ofAssessment,
};

/**
 * 0, 1 or 4. A command without verdicts has 0.
 * @param {Json} result of Program.json, without --strict, --fail-on-new and --show
 */
export function statusOf(result) {
    const words = result.command.split(' ');
    const statuses = JUDGES[words[1]]?.(result, words.includes('--require-targets')) ?? [];
    return [FAILED, UNDECIDED].find(status => statuses.includes(status)) ?? HELD;
}

/**
 * @param {Json} result of Program.json
 * @param {import('./property.mjs').Expect} expect
 */
export function expectStatus(result, expect) {
    const status = statusOf(result);
    expect(result.exitStatus === status,
        `the exit status is ${result.exitStatus}, but the verdicts call for ${status}`, result);
}
