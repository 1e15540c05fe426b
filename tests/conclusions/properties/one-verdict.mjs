// With targets near the design's own figures, no command prints a miss and exits with 0, and all
// commands that judge a target give the same verdict.
import { Design, each, LONG_YEARS } from '../design.mjs';
import { isXProtect } from '../options.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Sample } from '../generator.mjs' */

const FACTORS = [0.6, 0.85, 1.15, 1.6, 3]; // of the design's own figure
const NEAR = [0.97, 1, 1, 1.02, 1.5]; // the same, for a limit that single runs can exceed
const TYPES = ['Node', 'Host', 'Rack', 'Room', 'Site', 'Storage', 'Network', 'Software', 'Maintenance'];
const YEAR_US = 365 * 24 * 3600e6;
const LASTING_S = 20 * 3600; // stands for an outage until repair
const PRINTED_MISS = /\b(?<!probably )(miss|misses|missed)\b/i;
const YEARS = ['--years', `${LONG_YEARS}`];
/** A target without a period is judged by its mean. The share of years beyond it is no verdict. */
const SHARE_OF_YEARS = /% of (the )?years miss/g;
const WIDE = ['--width', '900']; // so that the cells of a table are not wrapped
const ONE_THREAD = ['--jobs', '1'];

/**
 * The sample's design with one target, whose limit is drawn for `kind`.
 * @param {Sample} sample
 * @param {'availability' | 'outage'} kind
 */
function withNearTarget({ design, options, targets, random }, kind) {
    const subject = isXProtect(options)
        ? random.pick('subject near its figure', ['Log in', 'Recording', 'Live and playback'])
        : `${targets[0]?.subject}`;
    const factor = random.pick(`factor of the ${kind}`, FACTORS);
    /** @type {(name: string, target: Json) => Design} */
    const withTarget = (name, target) =>
        design.edited(name, content => { content.Targets = { [subject]: target }; });
    const probe = withTarget('probe', { Node: '1s' });
    if (kind === 'availability') {
        const downtime = Math.max(.../** @type {Json[]} */ (probe.campaign(LONG_YEARS).subjects)
            .map(it => it.downtimeYear_us.value));
        return withTarget('near-year',
            { Availability: Number((100 - 100 * factor * downtime / YEAR_US).toFixed(4)) });
    }
    const worst = /** @type {Json[]} */ (probe.weakPoints().verdicts).find(it => it.type === 'node');
    const seconds = worst?.outage?.ongoing ? LASTING_S : (worst?.outage?.longest_us ?? 0) / 1e6;
    return withTarget('near-limit', { Node: `${Math.ceil(factor * seconds)}s` });
}

/** @param {Sample} sample */
const assessOptions = ({ forbidden }) =>
    [...YEARS, ...each('--forbid', ['architecture', ...forbidden]), ...ONE_THREAD];

/**
 * A scenario with the loss of a server, whose limit the run itself meets and some repetitions miss.
 * @param {Sample} sample
 */
function nearScenario(sample) {
    const design = withNearTarget(sample, 'outage');
    const { program } = design;
    const action = /** @type {Json[]} */ (design.ask('faults').failures)
        .map(it => it.steps[0].action).find(it => it.do === 'PowerLoss');
    const scenario = { design: design.file, until: '3h', actions: [{ ...action, at: '10m' }] };
    program.write('near-probe.json', scenario);
    const own = program.json(['run', 'near-probe.json', '--runs', '1']).targets;
    const limit = `${Math.ceil(Math.max(...own.map((/** @type {Json} */ it) => it.longest_us)) / 1e6) + 1}s`;
    const [subject] = Object.keys(design.content().Targets);
    program.write('near-test.json', { ...scenario, targets: { [`${subject}`]: { Node: limit } } });
    return 'near-test.json';
}

/** @type {Check} */
function greenMeansMet(sample, expect) {
    const { program } = sample.design;
    const [limited, yearly] = [withNearTarget(sample, 'outage'), withNearTarget(sample, 'availability')];
    const scenario = nearScenario(sample);
    const lines = [
        ['run', scenario, ...ONE_THREAD],
        ['run', scenario, '--quiet'],
        ['test', scenario, '--details'],
        ['init', 'suite', 'near-suite', '--design', limited.file],
        ['test', 'near-suite', '--strict'],
        ['weak-points', limited.file, '--single-only', ...ONE_THREAD],
        ...[limited, yearly].flatMap(({ file }) => [
            ['campaign', file, ...YEARS, ...WIDE, ...ONE_THREAD],
            ['assess', file, '--quiet', ...assessOptions(sample)],
            ['compare', file, '--with', 'Title=Other', '--years', '100', '--require-targets',
                ...WIDE, ...ONE_THREAD],
        ]),
    ];
    for (const result of lines.map(line => program.text(line))) {
        const verdicts = result.text.replace(/\s+/g, ' ').replace(SHARE_OF_YEARS, '');
        expect(result.exitStatus !== 0 || !PRINTED_MISS.test(verdicts),
            'the exit status is 0, but a miss is printed', result);
    }
}

/** @param {string[]} verdicts */
const worstOf = verdicts => ['missed', 'undecided', 'met'].find(it => verdicts.includes(it)) ?? 'not tested';

/** @type {Check} */
function designHasOneVerdict(sample, expect) {
    for (const kind of /** @type {const} */ (['outage', 'availability'])) {
        const design = withNearTarget(sample, kind);
        const campaign = design.campaign(LONG_YEARS);
        const assessment = design.ask('assess', ...assessOptions(sample));
        const inYears = worstOf(/** @type {Json[]} */ (campaign.subjects)
            .map(({ target }) => (kind === 'outage' ? target.outageResult : target.result)));
        const assessed = worstOf(/** @type {Json[]} */ (assessment.before.givenTargets).map(it => it.result));
        expect(inYears === assessed, `campaign says ${inYears}, and assess ${assessed}`,
            campaign, assessment);
        sample.design.program.write(`review-${kind}.json`, { review: design.file });
        const review = sample.design.program.text(
            ['test', `review-${kind}.json`, '--only', '*:*', '--tap', '-', ...ONE_THREAD]);
        const reviewed = ['met', 'missed', '', '', 'undecided'][review.exitStatus];
        // The review adds years while a verdict is open, and this assessment has a fixed number.
        const isComparable = kind === 'outage' ? assessed !== 'not tested' : assessed !== 'undecided';
        expect(!isComparable || reviewed === assessed, `the review says ${reviewed}, and assess ${assessed}`,
            review, assessment);
        if (kind === 'outage') {
            const weakPoints = design.weakPoints();
            const alone = worstOf([weakPoints.summary.verdict]);
            expect(alone === assessed, `weak-points says ${alone}, and assess ${assessed}`,
                weakPoints, assessment);
        }
    }
}

/** @type {Check} */
function runHasOneVerdict(sample, expect) {
    const scenario = new Design(sample.design.program, nearScenario(sample).replace('.json', ''));
    const [run, test] = [scenario.run(), scenario.ask('test')];
    const isMissed = /** @type {Json[]} */ (run.targets).some(it => it.verdictOfAllRuns === 'fail');
    expect(!isMissed || test.exitStatus === 1, 'run misses a target, but test does not fail', run, test);
    expect((run.exitStatus === 1) === (test.exitStatus === 1), 'only one of run and test fails', run, test);
}

/**
 * The sample's design with one limit, near its longest outage after one type of failure.
 * @param {Sample} sample
 */
function withTypedLimit({ design, options, targets, random }) {
    const subject = isXProtect(options)
        ? random.pick('subject of the typed limit', ['Log in', 'Log in', 'Recording'])
        : `${targets[0]?.subject}`;
    const probe = design.edited('typed-probe', content => {
        content.Targets = { [subject]: Object.fromEntries(TYPES.map(type => [type, '1s'])) };
    });
    const judged = /** @type {Json[]} */ (probe.weakPoints().verdicts)
        .filter(it => it.outage?.longest_us > 0);
    const bounded = judged.filter(it => !it.outage.ongoing);
    const worst = random.pick('type of failure', bounded.length > 0 ? bounded : judged);
    const seconds = random.pick('factor of the typed limit', NEAR) * worst.outage.longest_us / 1e6;
    const type = TYPES.find(it => it.toLowerCase() === worst.type);
    return design.edited('typed', content => {
        content.Targets = { [subject]: { [`${type}`]: `${Math.ceil(seconds)}s` } };
    });
}

/** @type {Check} */
function suiteIsGreenIfAllIsWell(sample, expect) {
    const design = withTypedLimit(sample);
    const { program } = design;
    program.text(['init', 'suite', 'typed-suite', '--design', design.file]);
    const suite = program.text(['test', 'typed-suite', '--strict']);
    const assessment = design.screen('assess', '--quiet', ...assessOptions(sample));
    const review = design.screen('check', '--strict');
    const isWell = assessment.exitStatus === 0 && review.exitStatus === 0;
    expect((suite.exitStatus === 0) === isWell,
        isWell ? 'the suite is red, but assess and check pass'
            : 'the suite is green, but assess or check fails',
        suite, assessment, review);
}

/** @type {Check} */
function splitRolesAreJudged(sample, expect) {
    const design = sample.design.edited('split', content => {
        content.Targets = { 'Log in': { Network: '1h' } };
    });
    const { Groups: roles = [], Nodes: nodes = [] } = design.content();
    if (!isXProtect(sample.options) || roles.length < 2) {
        return;
    }
    const together = design.weakPoints();
    const apart = design.changed([`Groups[${roles.at(-1).Name}].OwnerNode=${nodes.at(-1).Name}`])
        .weakPoints();
    /** @type {(result: Json) => number} */
    const misses = result => Math.max(.../** @type {Json[]} */ (result.verdicts).map(it => it.missedBy));
    expect(misses(together) >= misses(apart),
        'more failures miss a limit once a role has failed over alone', together, apart);
}

export default [
    greenMeansMet, designHasOneVerdict, runHasOneVerdict, suiteIsGreenIfAllIsWell, splitRolesAreJudged,
];
