// For each kind of recommendation in study/advice/advice.def, a scenario that gets it.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const read = path => JSON.parse(readFileSync(path, 'utf8'));

function library(name) {
    const path = `scenarios/${name}.json`;
    const { expect, ...scenario } = read(path);
    const { design } = scenario;
    return { ...scenario, design: typeof design === 'string' ? read(join(dirname(path), design)) : design };
}

const made = (design, changes, ...actions) =>
    ({ title: 'Case', design: read(`scenarios/designs/${design}.json`), changes, until: '3h', actions });
const small = (...rest) => made('quorum-2-witness', ...rest);

const APP = 'Groups[App].Resources[App Service].';
const SQL_ROLE = 'Groups[SQL Server (SQLCLUSTER)].';
const SQL = `${SQL_ROLE}Resources[SQL Server].`;
const XPROTECT = 'Groups[Milestone XProtect Management Server].Resources[Milestone XProtect ';
const GROUP = 'SqlServer.AvailabilityGroups[0].';
const AG1 = 'Groups[SQL Server].Resources[AG1].';
const replicated = (...rest) => made('availability-group', ...rest);
const on = (at, verb, operands) => ({ id: `${verb} at ${at}`, at, do: verb, ...operands });
const app = (at, verb, more) => on(at, verb, { resource: 'App Service', ...more });
const LOSE_N1 = on('10m', 'PowerLoss', { node: 'N1' });
const KILL = app('11m', 'KillService');
const BREAK_N1 = app('10m', 'BreakService', { node: 'N1' });
const HANG_SQL = on('10m', 'HangService', { resource: 'SQL Server' });
const lose = domain => on('10m', 'FailDomain', { domain });
const network = (name, repair) =>
    [on('10m', 'FailNetwork', { network: name }), on(repair, 'RepairNetwork', { network: name })];

const paired = (...rest) => made('failover-pair', ...rest);
const PAIR = 'ManagementServerFailover.';
const LOSE_MS1 = on('1h', 'PowerLoss', { computer: 'MS1' });

const cutAfterFailover = {
    ...made('airport', {}, on('10m', 'Crash', { node: 'N1' }),
        on('24h', 'CutLink', { domain: 'Room A', toDomain: 'Room B' })),
    until: '26h',
};

export const CASES = {
    WITNESS: made('quorum-2', { 'Cluster.LowerQuorumPriorityNodeID': 2 }, LOSE_N1),
    WITNESS_OUTSIDE: library('quorum/witness-share-on-a-node'),
    START: small({}, app('10m', 'BreakService'), KILL, app('20m', 'RepairService')),
    RUNBOOK: { ...library('sql-replicas/ag-asynchronous'), actions: [LOSE_N1] },
    START_FAILED: library('xprotect/xp-six-hour-threshold'),
    RESTART: small({ [`${APP}RestartAction`]: 0 }, KILL),
    STAY: made('xprotect', { [`${SQL_ROLE}Resources[SQL Server Agent].RestartAction`]: 2 },
        ...['10m', '12m'].map(at => on(at, 'KillService', { resource: 'SQL Server Agent' }))),
    MOVE: small({ [`${APP}RestartAction`]: 1 }, BREAK_N1, KILL),
    FAILBACK: small({ 'Groups[App].AutoFailbackType': 1, 'Groups[App].PreferredOwners': ['N1'] },
        LOSE_N1, on('40m', 'PowerOn', { node: 'N1' })),
    ORDER: library('xprotect/xp-node-restart'),
    RESUME: small({}, on('1m', 'Suspend-ClusterNode', { node: 'N2' }), LOSE_N1),
    FAILOVERS: small({ 'Groups[App].FailoverThreshold': 0 }, BREAK_N1, KILL),
    RESTARTS: small({ [`${APP}RestartThreshold`]: 0, [`${APP}PossibleOwners`]: ['N1'] }, KILL),
    RESTART_PERIOD: { ...small({ [`${APP}RestartPeriod`]: 1000 }, BREAK_N1, KILL), until: '20m' },
    RETRY: small({ [`${APP}RetryPeriodOnFailure`]: 4294967295 },
        app('10m', 'BreakService'), KILL, app('20m', 'RepairService')),
    PENDING: small({ [`${APP}PendingTimeout`]: 1000 }, LOSE_N1),
    LOOKS_ALIVE: small({ [`${APP}LooksAlivePollInterval`]: 3600000, [`${APP}IsAlivePollInterval`]: 3600000 },
        KILL),
    IS_ALIVE: made('two-node', { [`${SQL_ROLE}Resources[Cluster Disk 2].IsAlivePollInterval`]: 3600000 },
        on('10m', 'CorruptVolume', { disk: 'Data' })),
    HEARTBEATS: small({ 'Cluster.SameSubnetThreshold': 90, 'Cluster.CrossSubnetThreshold': 90 }, LOSE_N1),
    TOLERANCE: made('xprotect', { 'Cluster.SameSubnetThreshold': 3 },
        on('10m', 'Freeze', { node: 'Cluster1' }), on('10m12s', 'Thaw', { node: 'Cluster1' })),
    IO_TIMEOUT: made('xprotect', {}, on('10m', 'FailStorage'), on('11m30s', 'RepairStorage')),
    VOTES: made('quorum-5', { 'Cluster.DynamicQuorum': 0 },
        ...[3, 4, 5].map(number => on(`${number}0m`, 'PowerLoss', { node: `N${number}` }))),
    AUTOMATIC: small({ 'Groups[App].Priority': 0 }, LOSE_N1),
    SQL_TIMEOUT: made('xprotect', { [`${SQL}HealthCheckTimeout`]: 600000 }, HANG_SQL),
    SQL_LEVEL: made('xprotect', { [`${SQL}FailureConditionLevel`]: 1 }, HANG_SQL),
    AG_DATABASE: replicated({ [`${GROUP}Databases`]: ['Surveillance'] }, LOSE_N1),
    AG_LISTENER: replicated({
        [`${GROUP}Databases`]: ['Surveillance', 'SurveillanceLogServerV2'],
        'Groups[+]': { Name: 'IDP',
            Resources: [{ Name: 'AG2', ResourceType: 'SQL Server Availability Group' }] },
        'SqlServer.AvailabilityGroups[+]': {
            Resource: 'AG2',
            Databases: ['Surveillance_IDP'],
            Replicas: ['N1', 'N2'].map(Node =>
                ({ Node, AvailabilityMode: 'SYNCHRONOUS_COMMIT', FailoverMode: 'AUTOMATIC' })),
        },
    }, on('10m', 'Switch-SqlAvailabilityGroup', { group: 'IDP' })),
    AG_LOGINS: replicated({ [`${GROUP}Replicas[1].HasLogins`]: false }, LOSE_N1),
    AG_RESUME: replicated({ [`${GROUP}Replicas[1].SuspendedFor`]: '2h' }, LOSE_N1),
    AG_AUTOMATIC: replicated({
        [`${GROUP}Replicas[1].AvailabilityMode`]: 'ASYNCHRONOUS_COMMIT',
        [`${GROUP}Replicas[1].FailoverMode`]: 'MANUAL',
    }, LOSE_N1),
    AG_REQUIRED: replicated({ [`${AG1}RequiredSynchronizedSecondariesToCommit`]: 1 },
        on('10m', 'PowerLoss', { node: 'N2' })),
    AG_FAST: replicated({ 'SqlServer.Version': '2025' }, on('10m', 'HangInstance', { node: 'N1' })),
    AG_DB_FAILOVER: replicated({ [`${AG1}DbFailover`]: 0 }, on('10m', 'FailReplicaDisk', { node: 'N1' })),
    PAIR_ADDRESS: paired({ 'XProtect.Components[Smart Client OPS1].ManagementServer': 'MS1' }, LOSE_MS1),
    PAIR_FAILOVER: paired({ [`${PAIR}AutomaticFailover`]: 0 }, LOSE_MS1),
    PAIR_BOOT: paired({ [`${PAIR}StartAtBoot`]: 0 }, on('10m', 'Restart-Computer', { computer: 'MS2' }),
        LOSE_MS1),
    PAIR_PROCESSES: paired({ [`${PAIR}ProcessPollInterval`]: '0s' },
        on('10m', 'KillService', { computer: 'MS1' })),
    FAILOVER_LICENCE: { ...paired({ [`${PAIR}Licensed`]: 0 }, LOSE_MS1), until: '4d' },
    PAIR_HEARTBEAT: paired({}, on('10m', 'SplitPair'), on('1h', 'MendPair')),
    PAIR_CHECKER: paired({
        FaultDomains: [{ Name: 'Left', Type: 'Rack' }],
        'Computers[MS1].FaultDomain': 'Left',
        'Computers[ADM1].FaultDomain': 'Left',
        [`${PAIR}SplitBrainChecker`]: 'ADM1',
    }, lose('Left')),
    STANDBY: made('xprotect', {}, on('10m', 'PowerLoss', { computer: 'REC2' })),
    FAILOVER_GROUP: made('xprotect', {
        'XProtect.Components[Failover Recording Server FOREC1].StandsInFor': null,
        'XProtect.FailoverGroups': [{ Name: 'Pool', Servers: ['Failover Recording Server FOREC1'] }],
        'XProtect.Components[Recording Server REC1].PrimaryFailoverGroup': 'Pool',
    }, on('10m', 'PowerLoss', { computer: 'REC2' })),
    STORAGE_SHUTDOWN: made('xprotect',
        { 'XProtect.Components[Failover Recording Server FOREC1].StandsInFor': null },
        on('10m', 'FailVideoStorage', { component: 'Recording Server REC1' })),
    XP_EDITION: made('xprotect', { 'XProtect.Product': 'XProtect Professional+' },
        on('10m', 'PowerLoss', { computer: 'REC1' })),
    CONTROLLER: made('three-nodes', { 'Storage.Controllers': ['A'] },
        on('10m', 'FailController', { controller: 'A' })),
    PATH: made('two-node', {}, ...network('iSCSI', '30m')),
    START_TIMEOUTS: library('services/deadlock-timeout-limits-start'),
    MIRROR: made('two-node', {}, on('10m', 'FailStorage'), on('2h', 'RepairStorage')),
    MIRROR_WITNESS: made('hospital', { 'Storage.Mirror': { Witness: false } },
        on('10m', 'FailArray', { array: 'Array 1' })),
    SWITCH: made('two-node', {}, ...network('Public', '1h')),
    WATCHDOG: made('xprotect', {},
        on('10m', 'HangService', { resource: 'Milestone XProtect Management Server' })),
    HYPERVISOR_HA: made('virtual-server', { 'Hypervisor.HighAvailability': false }, lose('HOST1')),
    NODES_APART: made('airport', { 'Nodes[N2].FaultDomain': 'Room A' }, lose('Room A')),
    WITNESS_APART: library('infrastructure/airport-witness-in-room'),
    MIRROR_WITNESS_APART: made('airport', { 'Storage.Mirror.WitnessFaultDomain': 'Room A' }, lose('Room A')),
    STANDBY_ELSEWHERE: made('xprotect', {
        FaultDomains: ['Left', 'Right'].map(Name => ({ Name, Type: 'Rack' })),
        'Computers[REC1].FaultDomain': 'Left',
        'Computers[FOREC1].FaultDomain': 'Left',
    }, lose('Left')),
    HEARTBEAT_NETWORK: made('two-node', { 'Networks[Heartbeat]': null, [`${SQL_ROLE}OwnerNode`]: 'Cluster2' },
        on('10m', 'SplitNetwork', { network: 'Public', sides: [['Cluster1'], ['Cluster2']] })),
    DEPENDENCY: made('xprotect', {
        [`${XPROTECT}Data Collector Server].RestartAction`]: 1,
        [`${XPROTECT}Management Server].DependencyExpression`]:
            '([MILESTONE] and [Milestone XProtect Data Collector Server])',
    }, on('10m', 'KillService', { resource: 'Milestone XProtect Data Collector Server' })),
    OWNERS: small({ [`${APP}PossibleOwners`]: ['N1'] }, LOSE_N1),
    STANDBY_APART: made('xprotect',
        { 'XProtect.Components[Failover Recording Server FOREC1].Computer': 'REC1' },
        on('10m', 'PowerLoss', { computer: 'REC1' })),
    MAJORITY: library('quorum/disk-only-disk-lost'),
    MPIO: library('storage/controller-lost-without-mpio'),
    SHARED_DISK: library('xprotect-sql/xp-database-on-own-disk'),
    ROLE_NAME: library('xprotect-configuration/xp-registered-node-name'),
    PROTECTION: library('xprotect-certificates/xp-dpapi-failover'),
    CERTIFICATE: library('xprotect-certificates/xp-certificate-missing'),
    DOMAIN: library('names/controller-down'),
    MONITOR: library('services/monitor-deadlock'),
    RECORD_TTL: library('names/old-address'),
    STRETCHED: made('two-subnets', {}, on('10m', 'PullCable', { node: 'N2', network: 'Public B' })),
    DEFAULT: small({ [`${APP}RestartDelay`]: 600000 }, KILL),
    HOT_STANDBY: { ...made('xprotect', {}, on('10m', 'PowerLoss', { computer: 'REC2' })),
        targets: { Recording: { LongestOutage: '21s' } } },
    SECOND_LINK: cutAfterFailover,
    FAILBACK_ON: cutAfterFailover,
};

// Those of campaigns (YEARS) are only in reports, and no run can show the gain of these.
const NOT_FOR_RUNS = [
    'SQL_CLUSTER',
    'SQL_LICENCE',
    'PAIR_SQL',
    'VIRTUAL_MACHINE',
    'BACKUPS',
    'BACKUPS_APART',
    'NODE',
    'EDGE_STORAGE',
    'STANDBY_SIZE',
    'BANDWIDTH',
    'VIDEO_COPY',
    // It acts on the placements from which failures are tried.
    'ROLES_TOGETHER',
    'POWER',
];
export const KINDS = [...new Set([...readFileSync('study/advice/advice.def', 'utf8')
    .matchAll(/^(?!YEARS|NAMED)[A-Z]+\((\w+),/gm)].map(([, name]) => name))]
    .filter(name => !NOT_FOR_RUNS.includes(name));

// What the titles of a kind look like.
export function titleOf(kind) {
    const texts = ['remedies', 'guidance', 'architectures']
        .map(part => readFileSync(`language/english/${part}.def`, 'utf8')).join('');
    const name = kind === 'STANDBY' ? 'FURTHER_STANDBY' : kind; // the design of its case has one
    const [, title] = new RegExp(`^TEXT\\(ADVICE_${name}, "(.*)"\\)`, 'm').exec(texts);
    return new RegExp(`^${title.replaceAll(/[().]/g, '\\$&').replaceAll(/\{[~^]*\w+\}/g, '.+')}(, .+)?$`);
}
