// A failure that destroys a database for the limit on data loss also needs a restore for the limit on
// outages: a longer RestoreTime lengthens its outage.

/** @import { Check } from '../property.mjs' */
/** @import { Design } from '../design.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Sample } from '../generator.mjs' */

const HOUR_US = 3600e6;
const BACKUP_HOURS = 24;
const LIMIT_HOURS = 2000; // longer than any repair, and shorter than the slow restore
const RESTORES = { quick: '10m', slow: `${2 * LIMIT_HOURS}h` };

/** @param {Sample} sample */
const subjectOf = ({ options }) => (options.template === 'sql' ? 'SQL Server' : 'Log in');

/**
 * The design with daily backups and this restore, and without its targets.
 * @param {Sample} sample
 * @param {keyof typeof RESTORES} restore
 */
const restoring = (sample, restore) => sample.design.edited(`${restore}-restore`, content => {
    delete content.Targets;
    for (const database of content.SqlServer.Databases) {
        database.BackupInterval = `${BACKUP_HOURS}h`;
        database.RestoreTime = RESTORES[restore];
    }
});

/**
 * @param {Sample} sample
 * @param {Design} design
 * @param {string} limit
 */
const assessedFor = (sample, design, limit) =>
    design.assess('--target', `${subjectOf(sample)}=${limit}`, '--budget', '0', '--forbid', 'architecture');

/**
 * The failures that lose more than half of the time between two backups, and take the service down.
 * Those that leave no backup, or that a replica survives, need no restore.
 * @param {Sample} sample
 * @returns {Json[]}
 */
function failuresThatNeedBackup(sample) {
    if (!sample.design.content().SqlServer?.Databases?.length) {
        return [];
    }
    const design = restoring(sample, 'quick');
    const missedBy = (/** @type {number} */ hours) =>
        assessedFor(sample, design, `data loss ${hours}h`).before.givenTargets[0].missedBy;
    const [some, all] = [missedBy(BACKUP_HOURS / 2), missedBy(2 * BACKUP_HOURS)];
    return /** @type {Json[]} */ (design.weakPoints().failures).filter(failure =>
        some.includes(failure.title) && !all.includes(failure.title) && failure.recovery === 'repair');
}

/** @param {Json} failure */
const yearly = failure =>
    Math.max(...failure.outages.map((/** @type {Json} */ outage) => outage.downtimePerYear_us ?? 0));

/** At least a thousandth of such failures must destroy the database. @type {Check} */
function restoreCountsInYears(sample, expect) {
    for (const before of failuresThatNeedBackup(sample).filter(failure => failure.perYear > 0)) {
        const result = restoring(sample, 'slow').weakPoints();
        const after = result.failures.find((/** @type {Json} */ it) => it.name === before.name);
        expect(yearly(after) - yearly(before) > before.perYear * LIMIT_HOURS * HOUR_US / 1000,
            `${before.title} needs a backup, but a slow restore adds no downtime`, result);
    }
}

/** @type {Check} */
function restoreCountsInLimits(sample, expect) {
    for (const { name, title } of failuresThatNeedBackup(sample)) {
        const result = restoring(sample, 'slow').ask('weak-points', '--single-only', '--jobs', '1',
            '--target', `${subjectOf(sample)}=${LIMIT_HOURS}h`);
        expect(result.failures.find((/** @type {Json} */ it) => it.name === name).missed,
            `${title} needs a backup, but meets a limit that is shorter than the restore`, result);
    }
}

export default [restoreCountsInYears, restoreCountsInLimits];
