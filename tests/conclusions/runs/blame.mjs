// Blame is current. Experiments check it: repairs of the blamed faults help, and others don't.
import { simulate } from './scenario.mjs';

/** @import { Json } from '../program.mjs' */
/** @import { Expect } from '../property.mjs' */
/** @import { Fault, Run, Sample } from './scenario.mjs' */

const US = 1e6;
const LOG_IN = 'client/Log in';
const SETTLED_S = 300; // a fault has been noticed after half of this
const RECOVERY_S = 3 * 3600; // includes a retry of the cluster

/**
 * The outages of services for users, roles and databases.
 * @param {Run} run
 * @returns {Json[]}
 */
function outagesOf(run) {
    return /** @type {Json[]} */ (run.result.services)
        .filter(({ id }) => /^(client|group|database)\//.test(id))
        .flatMap(({ id, outages }) => outages.map((/** @type {Json} */ outage) => ({ id, ...outage })));
}

/**
 * Without a list of blockers, a result blames the cause of the outage.
 * @param {Json} outage
 * @returns {Json[]}
 */
const blockersOf = outage => outage.blockers ?? [{ ...outage, stands: outage.lasts }];

/** @param {Json} outage */
const lastBlockers = outage => blockersOf(outage).filter(({ to_us }) => to_us === outage.to_us);

/**
 * The fault behind a blocker. No two faults have the same time.
 * @param {Fault[]} faults
 * @param {Run} run
 * @param {Json} blocker
 */
function faultOf(faults, run, blocker) {
    const time = run.trace.find(({ seq }) => seq === blocker.cause_seq)?.t_us;
    return faults.find(({ action }) => parseInt(action.at) * US === time);
}

/**
 * @param {Run} run
 * @param {number | undefined} seconds of an action
 */
const hadEffect = (run, seconds) => seconds !== undefined &&
    !run.trace.some(({ kind, t_us }) => kind === 'no-effect' && t_us >= seconds * US);

/**
 * Continues the scenario with these repairs.
 * @param {Sample} sample
 * @param {string} name
 * @param {Fault[]} faults
 * @param {Json} outage that lasts
 */
function repair({ program, scenario }, name, faults, outage) {
    const at = outage.to_us / US;
    const repairs = faults.map(fault => ({ at: `${at}s`, ...fault.repair, mayHaveNoEffect: true }));
    const run = simulate(program, name,
        { ...scenario, until: `${at + RECOVERY_S}s`, actions: [...scenario.actions, ...repairs] });
    const rest = outagesOf(run).find(it => it.id === outage.id && it.lasts);
    return { run, worked: hadEffect(run, at), rest };
}

/**
 * @param {Sample} sample
 * @param {Expect} expect
 * @param {Json} outage that lasts
 */
function tryRepairs(sample, expect, outage) {
    const { faults, run } = sample;
    const blamed = new Set(lastBlockers(outage).filter(it => it.stands).map(it => faultOf(faults, run, it)));
    const standing = faults.filter(fault => fault.repair && !fault.repairedAt);
    const [guilty, others] = [standing.filter(it => blamed.has(it)), standing.filter(it => !blamed.has(it))];
    if (guilty.length > 0) {
        const after = repair(sample, 'blamed', guilty, outage);
        const known = (/** @type {Json} */ it) => it.reason === 'recovering' ||
            (it.stands && guilty.some(fault => fault === faultOf(faults, after.run, it)));
        expect(!after.worked || !after.rest || !lastBlockers(after.rest).every(known),
            `${outage.id} stays out after the repair of the blamed faults, for no new reason`,
            after.run.result);
    }
    if (guilty.length > 0 && others.length > 0) {
        const after = repair(sample, 'others', others, outage);
        expect(after.rest !== undefined || repair(sample, 'none', [], outage).rest === undefined,
            `${outage.id} returns after the repair of faults that aren't blamed`,
            run.result, after.run.result);
    }
}

/**
 * The spans in which a fault is blamed for the outages of a service.
 * @param {Sample} sample
 * @param {Run} run
 * @param {string} id of the service
 * @param {Fault} fault
 * @returns {Json[]}
 */
const blameOn = ({ faults }, run, id, fault) => outagesOf(run).filter(outage => outage.id === id)
    .flatMap(blockersOf).filter(blocker => faultOf(faults, run, blocker) === fault);

/**
 * What blocks a service alone, wherever it runs, also does so while other faults stand.
 * @param {Sample} sample
 * @param {Expect} expect
 * @param {Fault} fault
 */
function tryAlone(sample, expect, fault) {
    const { program, scenario, run, faults } = sample;
    const own = [fault.action, ...fault.repairedAt ? [{ at: `${fault.repairedAt}s`, ...fault.repair }] : []];
    const alone = simulate(program, `alone-${faults.indexOf(fault)}`,
        { ...scenario, actions: own.map(action => ({ ...action, mayHaveNoEffect: true })) });
    for (const { from_us, to_us } of blameOn(sample, alone, LOG_IN, fault).filter(it => it.stands)) {
        const middle = (from_us + to_us) / 2;
        const covers = (/** @type {Json} */ it) => it.from_us <= middle && middle <= it.to_us;
        expect(to_us - from_us < SETTLED_S * US || blameOn(sample, run, LOG_IN, fault).some(covers),
            `${fault.action.do} blocks log-in alone, but not beside other faults at ${middle / US} s`,
            run.result, alone.result);
    }
}

/**
 * If one repair ends an outage, the recovery counts for its fault, not for one that still stands.
 * @param {Sample} sample
 * @param {Expect} expect
 * @param {Json} outage that has ended
 */
function checkRecovery({ faults, run }, expect, outage) {
    const [repaired, ...others] = faults
        .filter(({ repairedAt = 0 }) => outage.from_us < repairedAt * US && repairedAt * US < outage.to_us);
    const at = Number(repaired?.repairedAt) * US;
    const blockers = blockersOf(outage);
    const rest = blockers.filter(it => it.from_us === at);
    const goesOn = rest.some(it => it.stands) ||
        blockers.some(it => it.to_us === at && !it.stands && faultOf(faults, run, it) !== repaired);
    if (others.length === 0 && !goesOn &&
        blockers.some(it => it.to_us === at && faultOf(faults, run, it) === repaired)) {
        expect(rest.some(it => faultOf(faults, run, it) === repaired),
            `${outage.id} returns after the repair of ${repaired?.action.do}, ` +
            `which gets none of the recovery`,
            run.result);
    }
}

/** @type {import('./properties.mjs').Property} */
export function blameIsCurrent(sample, expect) {
    const { faults, run, random } = sample;
    const outages = outagesOf(run).filter(({ from_us, to_us }) => to_us > from_us);
    for (const outage of outages) {
        let covered = outage.from_us;
        for (const blocker of blockersOf(outage)) {
            covered = blocker.from_us === covered ? blocker.to_us : covered;
            const { repairedAt, repair: action } = faultOf(faults, run, blocker) ?? {};
            const takesTime = action?.do === 'Restore-SqlDatabase';
            expect(!blocker.stands || !hadEffect(run, repairedAt) || takesTime ||
                blocker.to_us <= Number(repairedAt) * US,
            `${outage.id} blames ${blocker.cause} after its repair`, run.result);
        }
        expect(covered === outage.to_us, `${outage.id} has no blocker at ${covered / US} s`, run.result);
        expect(lastBlockers(outage)
            .some(it => it.reason !== 'recovering' || it.to_us - it.from_us < 3600 * US),
            `${outage.id} is said to recover for over an hour`, run.result);
    }
    if (faults.length > 1) {
        faults.filter(({ action }) => ['FailNetwork', 'FailStorage'].includes(action.do))
            .forEach(fault => tryAlone(sample, expect, fault));
        outages.filter(({ lasts }) => !lasts).forEach(outage => checkRecovery(sample, expect, outage));
    }
    const lasting = outages.filter(({ lasts }) => lasts);
    if (lasting.length > 0) {
        tryRepairs(sample, expect, random.pick('lasting outage', lasting));
    }
}
