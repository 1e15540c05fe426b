// Flaws that the generator plants, and how to see that a command has found them.
import { hasDisks, hasReplicas, isCluster, isSpread, isXProtect } from './options.mjs';

/** @import { Options } from './options.mjs' */
/** @import { Json } from './program.mjs' */

/**
 * @typedef {object} Flaw
 * @property {string} name
 * @property {(options: Options) => boolean} fits the designs in which it does harm
 * @property {Options} [options] of init that make it
 * @property {(content: Json) => void} [plant] or the setting that does
 * @property {string[]} checks one of these reports it
 * @property {RegExp} words one of these names it on a screen
 */

/**
 * The role that users depend on most, and the service in it.
 * @param {Json} content
 */
function mainOf(content) {
    const role = content.Groups.find((/** @type {Json} */ group) =>
        ['Management Server', 'App'].includes(group.Name)) ?? content.Groups[0];
    const service = role.Resources.find((/** @type {Json} */ resource) =>
        ['Generic Service', 'SQL Server', 'SQL Server Availability Group'].includes(resource.ResourceType));
    return { role, service };
}

/** @param {Json} content */
const sqlServerOf = content => content.Groups.flatMap((/** @type {Json} */ group) => group.Resources)
    .find((/** @type {Json} */ resource) => resource.ResourceType === 'SQL Server');

/** @type {Flaw[]} */
export const FLAWS = [
    {
        name: 'a long delay before a restart',
        fits: isCluster,
        plant: content => { mainOf(content).service.RestartDelay = 600000; },
        checks: ['CHK-POLICY-UNIT'],
        words: /RestartDelay/,
    },
    {
        name: 'a low heartbeat threshold on virtual machines',
        fits: options => isCluster(options) && Boolean(options.hosts),
        plant: content => { content.Cluster.SameSubnetThreshold = 3; },
        checks: ['CHK-VIRTUAL-HEARTBEAT'],
        words: /SameSubnetThreshold/,
    },
    {
        name: 'a long health check timeout',
        fits: options => hasDisks(options) && options.monitoring !== 'restart',
        plant: content => { sqlServerOf(content).HealthCheckTimeout = 900000; },
        checks: ['CHK-SQL-HEALTH-TIMEOUT'],
        words: /HealthCheckTimeout/,
    },
    {
        name: 'no failover',
        fits: isCluster,
        plant: content => { mainOf(content).role.FailoverThreshold = 0; },
        checks: ['CHK-POLICY-THRESHOLD-ZERO'],
        words: /FailoverThreshold|failover\s+limit/,
    },
    {
        name: 'no restart',
        fits: isCluster,
        plant: content => { mainOf(content).service.RestartAction = 0; },
        checks: ['CHK-POLICY-MAIN-STAYS', 'CHK-POLICY-RESTART-NONE'],
        words: /RestartAction|Let\s+the\s+cluster\s+restart/,
    },
    {
        name: 'a login that is missing on the secondary',
        fits: hasReplicas,
        plant: content => { content.SqlServer.AvailabilityGroups[0].Replicas[1].HasLogins = false; },
        checks: ['CHK-AG-LOGINS'],
        words: /login/,
    },
    {
        name: 'a suspended secondary',
        fits: hasReplicas,
        plant: content => { content.SqlServer.AvailabilityGroups[0].Replicas[1].SuspendedFor = '2h'; },
        checks: ['CHK-AG-SUSPENDED'],
        words: /not\s+synchronized|Resume\s+data\s+movement/,
    },
    {
        name: 'databases outside the availability group',
        fits: options => hasReplicas(options) && isXProtect(options),
        plant: content => { content.SqlServer.AvailabilityGroups[0].Databases = ['Surveillance']; },
        checks: ['CHK-AG-DATABASE'],
        words: /in\s+no\s+availability|remaining\s+databases/,
    },
    {
        name: 'no witness',
        fits: options => isCluster(options) && options.nodes === undefined,
        options: { witness: 'none' },
        checks: ['CHK-QUORUM-WITNESS'],
        words: /(Add|Use)\s+a\s+(file\s+share\s+)?witness/,
    },
    {
        name: 'the witness beside a node',
        // Beside a recovery site, the witness belongs in the main site (A66).
        fits: options => isCluster(options) && isSpread(options) && !options['recovery-site'],
        // With the only array in that place, too, moving the witness would not help.
        options: { 'witness': 'file-share', 'witness-in': 'A', 'no-mirror': false },
        checks: ['CHK-DOMAIN-WITNESS'],
        words: /witness/i,
    },
];
