// `campaign` and `run` on the saved designs confirm each figure of a comparison of architectures.
import { Design, SHORT_YEARS } from '../design.mjs';
import { downtimeOf, noise, outagesOf, range, subjectOf, time } from '../figures.mjs';
import { isXProtect } from '../options.mjs';
import { argumentsOf } from '../program.mjs';
import { assessed } from '../variants.mjs';

/** @import { Check, Expect } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Sample } from '../generator.mjs' */

const YEARS = 100;
const CONVERSIONS = ['virtual-machine', 'hypervisor-ha', 'node']; // they can need another way or edition

/** @param {Sample} sample */
const compared = ({ design }) =>
    design.ask('compare', '--architectures', '--years', `${YEARS}`, '--save-designs', 'ways', '--jobs', '1');

/**
 * @param {Sample} sample
 * @returns {Json[]}
 */
const waysOf = sample => (isXProtect(sample.options) ? compared(sample).architectures.ways : []);

/**
 * The result of a command that was printed.
 * @param {Sample} sample
 * @param {string} command
 */
const repeated = ({ design }, command) => design.program.json(
    [...argumentsOf(command), ...command.includes(' run ') ? ['--runs', '1'] : [], '--jobs', '1']);

/** Log-in at each workstation. @param {Json} run */
const logIns = run => /** @type {Json[]} */ (run.services).filter(({ id }) => subjectOf(id) === 'Log in');

/** @param {Json} service of a run */
const lasts = service => Boolean(service.outages.at(-1)?.lasts);

/** @param {Json} check */
const errorsOf = check => /** @type {Json[]} */ (check.findings)
    .filter(({ severity }) => severity === 'error').map(finding => finding.check);

/** @type {Check} */
function waysPassTheReview(sample, expect) {
    const ways = waysOf(sample);
    for (const way of ways) {
        const check = sample.design.program.json(['check', way.file]);
        const added = errorsOf(check).filter(id => !errorsOf(sample.design.check()).includes(id));
        expect(added.length === 0, `${way.id} has the new errors ${added}`, compared(sample), check);
    }
    for (const { id, reason } of ways.length > 0 ? compared(sample).architectures.notCompared : []) {
        expect(false, `${id} was left out, because ${reason}`, compared(sample));
    }
}

/** @type {Check} */
function downtimeOfWays(sample, expect) {
    for (const way of waysOf(sample)) {
        const campaign = repeated(sample, way.campaign);
        const own = /** @type {Json[]} */ (campaign.services).filter(({ id }) => subjectOf(id) === 'Log in');
        const most = Math.max(...own.map(service => service.downtimeYear_us.value)); // of the control rooms
        expect(Math.abs(most - way.downtimeYear_us) <= most / 1000,
            `${way.id} has ${time(way.downtimeYear_us)}, its campaign ${time(most)}`,
            compared(sample), campaign);
    }
}

/** @type {Check} */
function outagesOfWays(sample, expect) {
    for (const way of waysOf(sample)) {
        for (const outage of [way.serverFailure, way.patching]) {
            const run = repeated(sample, outage.command);
            const longest = Math.max(...logIns(run).map(service => service.total_us));
            expect(outage.lasts ? logIns(run).some(lasts) : longest === outage.outage_us, `${way.id} has ` +
                `${time(outage.outage_us)} after ${outage.fault}, the run ${time(longest)}`,
            compared(sample), run);
        }
    }
}

/** @type {Check} */
function singlePointsOfWays(sample, expect) {
    for (const way of waysOf(sample)) {
        for (const point of way.singlePoints) {
            const run = repeated(sample, point.command);
            expect(logIns(run).every(lasts), `${way.id} survives ${point.fault}`, compared(sample), run);
        }
    }
}

/** A machine that is only off loses nothing yet: the run warns of its destruction. @type {Check} */
function dataAtRiskOfWays(sample, expect) {
    /** @param {Json} run */
    const loses = run =>
        sample.design.program.says(`${run.warnings ?? ''}`, 'is destroyed') ||
        /** @type {Json[]} */ (run.targets).some(it => it.kind === 'dataLoss' && it.verdict === 'fail');
    for (const { id, dataAtRisk: { command, loss_us: loss }, serverFailure } of waysOf(sample)) {
        const run = repeated(sample,
            command ?? `${serverFailure.command} --target "Configuration=data loss 0s"`);
        expect(loses(run) === (loss !== 0), `${id} has ${time(loss)} at risk`, compared(sample), run);
        if (loss > 0) {
            const allowed = repeated(sample, command.replace('loss 0s', `loss ${Math.ceil(loss / 1e6)}s`));
            expect(!loses(allowed), `${id} loses more than ${time(loss)}`, compared(sample), allowed);
        }
    }
}

/**
 * @param {Json} way
 * @param {Design} design of the way
 * @param {Json} result that has the way
 * @param {Expect} expect
 */
function confirmTargets(way, design, result, expect) {
    for (const target of way.targets) {
        const name = `${way.id}, ${target.service} ${target.target}`;
        if (target.kind === 'availability') {
            const campaign = design.campaign(SHORT_YEARS);
            const found = downtimeOf(campaign, target.service);
            // The printed figure has its own noise, from half as many years at least.
            expect(Math.abs(found.value - target.value_us) <= 2 * noise(found),
                `${name}: ${time(target.value_us)}, but ${range(found)}`, result, campaign);
        } else if (target.kind === 'outage') {
            const weakPoints = design.weakPoints();
            const missed = outagesOf(weakPoints, subjectOf(target.service)).some(outage => outage.missed);
            expect(missed === (target.result === 'missed'), `${name} is not ${target.result}`,
                result, weakPoints);
        }
    }
}

/** Also of the architecture that assess recommends. @type {Check} */
function targetsOfChoice(sample, expect) {
    const { program } = sample.design;
    const way = waysOf(sample).find(({ id }) => id === compared(sample).architectures.choice);
    if (!way) {
        return;
    }
    confirmTargets(way, new Design(program, `ways/${way.id}`), compared(sample), expect);
    const assessment = assessed(sample);
    if (assessment.architecture) {
        program.write('other.json', assessment.architecture.design);
        confirmTargets(assessment.architecture, new Design(program, 'other'), assessment, expect);
    }
}

/**
 * @param {Sample} sample
 * @param {Json} comparison
 * @param {Expect} expect
 */
function confirmChoice(sample, comparison, expect) {
    // A limit for hosts that isn't tested counts as undecided.
    /** @param {Json} target */
    const fault = ({ result, target }) => (result === 'missed'
        ? 2
        : Number(result === 'undecided' || (result !== 'met' && target.includes('host failure'))));
    /** @param {Json} way */
    const faults = way => /** @type {Json[]} */ (way.targets).reduce((sum, it) => sum + fault(it), 0);
    // A missing price counts as the median of the others.
    const prices = Object.values(sample.design.content().Costs ?? {})
        .map(price => 100 * Number(`${price}`.replace(/\D/g, ''))).sort((a, b) => a - b);
    /** @param {Json} way */
    const cost = way => way.cents + way.unpriced * (prices[prices.length >> 1] ?? 1);
    const { choice, reason, ways } = comparison.architectures;
    const chosen = ways.find((/** @type {Json} */ { id }) => id === choice);
    for (const way of /** @type {Json[]} */ (ways).filter(({ overBudget }) => !overBudget)) {
        const isCheaper = reason === 'price' && faults(way) === 0 && cost(way) < cost(chosen);
        const isBetter = faults(way) < faults(chosen) || isCheaper;
        expect(!isBetter, `${way.id} beats the choice, ${choice}`, comparison);
    }
}

/** Also with a budget, which only a known price can exceed. @type {Check} */
function choiceIsTheBest(sample, expect) {
    if (isXProtect(sample.options)) {
        confirmChoice(sample, compared(sample), expect);
        const options = ['--architectures', '--years', `${YEARS}`, '--budget', 'EUR 30000', '--jobs', '1'];
        confirmChoice(sample, sample.design.ask('compare', ...options), expect);
    }
}

/**
 * Only compare starts from the least edition, so a change may have to buy the plan's own.
 * @param {string[]} ids
 */
const withoutEdition = ids => ids.filter(id => !id.startsWith('sql-licence:'));

/** @type {Check} */
function assessHasTheSameAnswer(sample, expect) {
    const present = waysOf(sample).find(way => way.present);
    if (!present) {
        return;
    }
    const { asDesigned, choice, ways } = compared(sample).architectures;
    const assessment = sample.design.ask('assess', '--years', `${YEARS}`, '--jobs', '1');
    /** @type {(what: string, one: unknown, other: unknown) => void} */
    const same = (what, one, other) => expect(`${one}` === `${other}`,
        `${what}: compare has ${one}, assess ${other}`, compared(sample), assessment);
    /** @param {Json[]} list */
    const verdicts = list => list.map(({ result }) => result);
    same('as designed', verdicts((asDesigned ?? present).targets), verdicts(assessment.before.givenTargets));
    if (assessment.after.changes.some((/** @type {string} */ id) => CONVERSIONS.includes(id))) {
        return;
    }
    const other = assessment.architecture;
    if (!present.notes) { // else it does without optional parts of the plan
        const ids = present.improvements.map((/** @type {Json} */ { id }) => id);
        same('changes', withoutEdition(ids), withoutEdition(assessment.after.changes));
    }
    if (other) {
        const way = ways.find((/** @type {Json} */ { id }) => id === other.id);
        same('other design', JSON.stringify(way.design), JSON.stringify(other.design));
    }
    if (present.targets.some((/** @type {Json} */ { service }) => subjectOf(service) !== 'Recording')) {
        same('choice', choice, !other || other.reason === 'unpriced' ? present.id : other.id);
    }
}

export default [
    waysPassTheReview, downtimeOfWays, outagesOfWays, singlePointsOfWays, dataAtRiskOfWays, targetsOfChoice,
    choiceIsTheBest, assessHasTheSameAnswer,
];
