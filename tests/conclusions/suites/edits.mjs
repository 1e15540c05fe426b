// Changes that a design goes through after its suite was written.
import { initArguments } from '../generator.mjs';
import { hasDisks, isCluster, isXProtect } from '../options.mjs';

/** @import { Json, Program } from '../program.mjs' */
/** @import { Options } from '../options.mjs' */
/** @import { Random } from '../random.mjs' */

/**
 * Options of init that add or remove parts, and the designs that can have them.
 * @type {[Options, (options: Options) => boolean][]}
 */
const PARTS = [
    [{ 'recording-servers': 4 }, isXProtect],
    [{ 'recording-servers': 5, 'standby-pool': 1, 'failover-recording-servers': false }, isXProtect],
    [{ 'standby-pool': false, 'hot-standbys': false, 'failover-groups': false }, isXProtect],
    [{ 'mobile-server': true }, isXProtect],
    [{ nodes: 'N1,N2,N3' }, o => isCluster(o) && !isXProtect(o) && !o.sites && !o.rooms],
    [{ switches: 2 }, o => !o.switches],
    [{ switches: false }, o => Boolean(o.switches)],
    [{ controllers: 2 }, hasDisks],
    [{ witness: 'cloud' }, isCluster],
    [{ monitoring: 'restart' }, () => true],
];

const FACTORS = [0.6, 0.85, 1.15, 1.6, 3]; // of the design's own figure
const YEAR_US = 365 * 24 * 3600e6;
const LASTING_S = 2 * 3600; // longer than the repairs of the tests, and shorter than the slowest

/**
 * @param {Program} program
 * @param {Options} options
 * @returns {Json | undefined} undefined if the options don't go together
 */
function designFor(program, options) {
    const { text, exitStatus } = program.text(['init', 'design', ...initArguments(options, [])]);
    return exitStatus === 0 ? JSON.parse(text) : undefined;
}

/**
 * @param {Program} program
 * @param {Options} options
 * @param {Random} random
 */
export function withOtherParts(program, options, random) {
    const [more] = random.pick('other parts', PARTS.filter(([, fits]) => fits(options)));
    return designFor(program, { ...options, ...more });
}

/**
 * More recording servers than standbys protect, and a limit that only a standby can meet.
 * @param {Program} program
 * @param {Options} options
 * @returns {Json}
 */
export function withUnprotectedRecorders(program, options) {
    const design = designFor(program, { ...options, 'recording-servers': 6 });
    return design && { ...design, Targets: { Recording: { Node: '10m' } } };
}

/**
 * @param {Json} design
 * @param {Random} random
 * @returns {Json}
 */
export function withRenamedServer(design, random) {
    const { Nodes = [], Computers = [] } = design;
    const { Name } = random.pick('renamed server', [...Nodes, ...Computers]);
    return JSON.parse(JSON.stringify(design).replaceAll(new RegExp(`\\b${Name}\\b`, 'g'), 'RENAMED'));
}

/**
 * Another title, another order of the lists whose order means nothing, and defaults written down.
 * @param {Json} design
 * @returns {Json}
 */
export function reworded(design) {
    const copy = JSON.parse(JSON.stringify(design));
    copy.Title = 'Another title';
    copy.Computers?.reverse();
    copy.SqlServer?.Databases?.reverse();
    for (const group of copy.Groups ?? []) {
        group.FailoverPeriod ??= 6;
    }
    return Object.fromEntries(Object.entries(copy).reverse());
}

/**
 * The design with one target near its own figure: an outage after one type of failure, lost data,
 * or an availability.
 * @param {Program} program
 * @param {Json} design
 * @param {Options} options
 * @param {Random} random
 * @returns {Json}
 */
export function withNearTarget(program, design, options, random) {
    const factor = random.pick('factor', FACTORS);
    const database = design.SqlServer?.Databases?.find((/** @type {Json} */ it) => it.BackupInterval);
    const kind = random.pick('kind of target', ['outage', 'outage', 'year', database ? 'loss' : 'outage']);
    const subject = isXProtect(options) ? random.pick('subject', ['Log in', 'Recording'])
        : design.Groups[0].Name;
    if (kind === 'loss') {
        return { ...design, Targets: { [database.Name]: { DataLoss: `${Math.round(24 * factor)}h` } } };
    }
    program.write('probe.json', { ...design, Targets: { [subject]: '1s' } });
    if (kind === 'year') {
        const { subjects } = program.json(['campaign', 'probe.json', '--years', '100']);
        const downtime = subjects[0].downtimeYear_us;
        const Availability = Number((100 - 100 * factor * downtime.value / YEAR_US).toFixed(4));
        return { ...design, Targets: { [subject]: { Availability } } };
    }
    /** @type {Json[]} */
    const verdicts = program.json(['weak-points', 'probe.json', '--single-only']).verdicts;
    const { type, outage } = random.pick('type of failure',
        verdicts.filter(it => it.outage && it.type && it.type !== 'other'));
    const seconds = outage.ongoing ? LASTING_S : outage.longest_us / 1e6;
    const member = type[0].toUpperCase() + type.slice(1);
    return { ...design, Targets: { [subject]: { [member]: `${Math.ceil(factor * seconds)}s` } } };
}
