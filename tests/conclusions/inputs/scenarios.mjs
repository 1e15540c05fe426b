// Designs of each architecture, and scenarios in which their rates and durations can matter.

import { Random } from '../random.mjs';

/** @import { Json, Program } from '../program.mjs' */

const ROUNDS = 4;
const DAYS = 8;
const AROUND = '--failover-recording-servers 1 --mobile-server';

/** Options of `init design`. */
export const ARCHITECTURES = {
    'single-server': `--nodes SRV ${AROUND}`,
    'virtual-server': `--nodes SRV --hosts 2 --hypervisor-ha --monitoring restart ${AROUND}`,
    'failover-pair': `--template failover-pair ${AROUND}`,
    'cluster': `--template xprotect --monitoring alert ${AROUND}`,
    'availability-group': `--template xprotect --sql availability-group ${AROUND}`,
    'sql-server': '--template sql',
};

/**
 * Actions, each with its minute.
 * @param {[number, string, Json?][]} steps
 */
const timeline = (...steps) => steps.map(([minute, verb, members]) =>
    ({ at: `${minute * 60}s`, do: verb, ...members, mayHaveNoEffect: true }));

const N1 = { node: 'N1' };
const N2 = { node: 'N2' };

/**
 * What a value needs that no storm has. `path` is that of its object.
 * @type {Record<string, (design: Json, path: string) => {actions?: Json[], changes?: string[]}>}
 */
export const OCCASIONS = {
    ClusSvcRegroupStageTimeout: design =>
        ({ actions: design.Nodes && timeline([5, 'PowerLoss', N2], [5.2, 'HangClusterService', N1]) }),
    QuarantineDuration: design => ({
        actions: design.Nodes && [5, 10, 15, 20].flatMap(at => timeline([at, 'KillClusterService', N2])),
    }),
    UnflushedWrites: () => ({
        actions: timeline([5, 'PowerLoss', { computer: 'N1' }], [5, 'PowerLoss', { computer: 'N2' }],
            [9, 'PowerOn', { computer: 'N2' }],
            [20, 'Start-PairNode', { computer: 'N2', allowDataLoss: true }],
            [30, 'PowerOn', { computer: 'N1' }]),
    }),
    BackupTime: design => ({
        actions: timeline([5, 'Backup-SqlDatabase', { database: design.SqlServer.Databases[0].Name }],
            [7, 'DamageDatabase', { database: design.SqlServer.Databases[0].Name }]),
    }),
    TargetRecoveryTime: (design, path) => ({
        changes: [`${path}.LogRate=50000`],
        actions: [5.3, 25.6, 45.9].flatMap(at =>
            timeline([at, 'Crash', design.Nodes ? N1 : { computer: design.SqlServer.Computer }])),
    }),
    RevertTime: design => (design.SqlServer.AvailabilityGroups ? {
        changes: ['SqlServer.AvailabilityGroups[0].Replicas[1].SuspendedFor=10m'],
        actions: timeline([5, 'PowerLoss', N1],
            [9, 'Switch-SqlAvailabilityGroup', { group: 'SQL Server', to: 'N2', allowDataLoss: true }],
            [15, 'PowerOn', N1], [30, 'Resume-SqlAvailabilityDatabase', N1]),
    } : {}),
    EdgeStorage: () => ({ actions: timeline([5, 'Crash', { computer: 'REC1' }]) }),
    OperatorReaction: () => ({
        changes: ['StorageFailure', 'SitePower', 'BadUpdate', 'NetworkFailure', 'ServerHardware']
            .map(kind => `Failures.${kind}.Every=exponential(2d)`),
    }),
};

/** Only the design's random failures strike. @param {Json} design */
export const calmScenario = design => ({ design, until: '12d' });

/**
 * The catalogue has few failures of addresses, names and disks, and none twice in a row.
 * @param {Json} design
 */
function failuresOfResources(design) {
    /** @type {Json[]} */
    const resources = (design.Groups ?? []).flatMap((/** @type {Json} */ it) => it.Resources);
    const FAIL = 'Test-ClusterResourceFailure';
    /** @type {(minutes: number, verb: string, resource: string) => Json} */
    const step = (minutes, verb, resource) => ({ delay_us: minutes * 6e7, action: { do: verb, resource } });
    return resources.map(({ Name, ResourceType }) => ({
        name: Name,
        steps: [...[0, 2, 30].map(minutes => step(minutes, FAIL, Name)), step(40, 'HangMonitor', Name),
            ...(/SQL|Service/.test(ResourceType) ? [step(60, 'StallService', Name), step(61, FAIL, Name),
                step(90, 'RepairService', Name), step(100, 'StallStop', Name),
                step(101, 'Stop-ClusterResource', Name), step(120, 'RepairService', Name),
                step(121, 'Start-ClusterResource', Name)] : [])],
    }));
}

/**
 * Every failure and planned action strikes several times, and is undone if it can be. Some overlap.
 * @param {Program} program
 * @param {string} file of the design
 * @param {Json} design
 */
export function stormScenario(program, file, design) {
    const random = new Random(1);
    const stepsOf = (/** @type {Json} */ it, /** @type {number} */ seconds) => (it?.steps ?? []).map(
        (/** @type {Json} */ step) =>
            ({ ...step.action, at: `${Math.round(seconds + step.delay_us / 1e6)}s`, mayHaveNoEffect: true }));
    /** @type {Json[]} */
    const all = [...program.json(['faults', file]).failures, ...failuresOfResources(design)];
    const actions = all.flatMap(it => Array.from({ length: ROUNDS }, (_, round) => {
        const at = random.share(`${it.name} ${round}`) * DAYS * 86400;
        const lasts = 2 * 1000 ** random.share(`${it.name} ${round} lasts`); // 2 s to 33 min
        return [...stepsOf(it, at), ...stepsOf(it.repair, at + lasts)];
    }).flat());
    return { title: 'Storm', design, until: `${DAYS + 1}d`, actions };
}
