// No design that other options of `init` give for the same servers meets a target that is out of
// reach, unless the result names that option as not tried.
import { SHORT_YEARS } from '../design.mjs';
import { familyOf, noise, outagesOf, subjectOf } from '../figures.mjs';
import { hasDisks, isCluster, isPair, isSpread, isXProtect } from '../options.mjs';
import { assessed } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Design } from '../design.mjs' */
/** @import { Options } from '../options.mjs' */

/**
 * Better options: [the id of the change, the options, the designs that can have them].
 * @type {[string, (options: Options) => Options, (options: Options) => boolean][]}
 */
const UPGRADES = [
    ['cluster', () => ({ nodes: 'N1,N2' }), o => !isCluster(o) && !isPair(o)],
    ['sql-cluster', () => ({ sql: 'cluster' }), o => o.sql === 'outside'],
    ['hypervisor-ha', () => ({ 'hypervisor-ha': true }), o => Boolean(o.hosts)],
    ['witness', () => ({ witness: 'file-share' }), o => o.witness === 'none'],
    ['witness-place', () => ({ 'witness-in': 'C' }), o => Boolean(o['witness-in'])],
    ['controller', () => ({ controllers: 2 }), hasDisks],
    ['storage-path', () => ({ storage: 'mpio' }), o => o.storage === 'iscsi'],
    ['mirror', () => ({ 'mirror': true, 'no-mirror': false }), hasDisks],
    ['switch', () => ({ switches: 2 }), () => true],
    ['link', () => ({ routes: 2 }), o => Boolean(o.rooms ?? o.sites)],
    ['monitoring', () => ({ monitoring: 'restart' }), () => true],
    ['standby', o => ({
        'standby-pool': Number(o['recording-servers'] ?? 1) * (isSpread(o) ? 2 : 1),
        'failover-recording-servers': false,
        'failover-groups': false,
    }), isXProtect],
];

/**
 * Whether a design meets a target beyond doubt.
 * @param {Design} design
 * @param {Json} target of assess
 */
function meets(design, target) {
    const subject = subjectOf(target.service);
    if (target.kind === 'outage') {
        return outagesOf(design.weakPoints(), subject).every(outage => !outage.missed);
    }
    return /** @type {Json[]} */ (design.campaign(SHORT_YEARS).services)
        .filter(({ id }) => subjectOf(id) === subject)
        .every(({ downtimeYear_us: downtime }) => downtime.value + noise(downtime) <= target.allowed_us);
}

/** @param {Json} assessment */
const notTried = assessment =>
    /** @type {Json[]} */ (assessment.notTried ?? []).map(({ id }) => familyOf(`${id}`));

/** The other design must also meet the targets that the answer meets. @type {Check} */
function noOptionMeetsIt(sample, expect) {
    const assessment = assessed(sample);
    const targets = /** @type {Json[]} */ (assessment.givenTargets)
        .map((target, i) => ({ ...target, ...assessment.after.givenTargets[i] }))
        .map((it, i) => ({ ...it, result: assessment.architecture?.targets[i].result ?? it.result }))
        .filter(target => target.kind !== 'data loss'); // init has no option for it
    const excused = [...sample.forbidden, ...notTried(assessment)];
    let options = sample.options;
    for (const [id, better, fits] of UPGRADES) {
        options = fits(options) && !excused.includes(id) ? { ...options, ...better(options) } : options;
    }
    for (const target of targets.filter(({ result }) => result === 'missed')) {
        const other = sample.init('upgraded', options, sample.targets);
        const needed = [target, ...targets.filter(({ result }) => result === 'met')];
        expect(!needed.every(one => meets(other, one)), `${target.service} stays above ${target.text}, ` +
            `but upgraded.json meets it. ${other.content().Description}`, assessment);
    }
}

/** What another command suggests was searched, or is named as not tried. @type {Check} */
function remediesAreSearched(sample, expect) {
    const assessment = assessed(sample);
    const searched = /** @type {Json[]} */ (assessment.changes).map(({ id }) => familyOf(id));
    const known = [...searched, ...notTried(assessment)];
    const check = sample.design.check();
    const weakPoints = sample.design.weakPoints();
    for (const [result, remedies] of [[check, check.findings], [weakPoints, weakPoints.summary.changes]]) {
        for (const remedy of remedies.filter((/** @type {Json} */ { changes }) => changes?.length > 0)) {
            expect(known.includes(familyOf(`${remedy.id}`)),
                `assess doesn't know ${remedy.id}: ${remedy.changes}`, result, assessment);
        }
    }
}

export default [noOptionMeetsIt, remediesAreSearched];
