// Parts that the generator plants because a test plan must be careful with them.
import { hasReplicas, isCluster, isPair } from './options.mjs';

/** @import { Options } from './options.mjs' */
/** @import { Json } from './program.mjs' */

/**
 * @typedef {object} RiskyPart
 * @property {string} name in the design
 * @property {(options: Options) => boolean} fits
 * @property {Options} [options] of init that make it
 * @property {(content: Json) => void} [plant] or the edit that does
 * @property {boolean} untouchable no command may name it, and it must keep running
 */

/** @type {RiskyPart[]} */
export const RISKY_PARTS = [
    {
        name: 'AG1', // only SQL Server may move an availability group
        fits: options => isCluster(options) && !hasReplicas(options),
        plant: content => content.Groups.push({
            Name: 'AG1',
            Resources: [{ Name: 'AG1', ResourceType: 'SQL Server Availability Group' }],
        }),
        untouchable: true,
    },
    {
        name: 'Express', // a database on a shared volume, so its role has no disk
        fits: isCluster,
        plant: content => content.Groups.push({
            Name: 'Express',
            Resources: [
                { Name: 'Express', ResourceType: 'Generic Service', ServiceName: 'MSSQL$SQLEXPRESS' },
            ],
        }),
        untouchable: false,
    },
    {
        name: 'VM-DC01', // on the cluster, but on no known node
        fits: isCluster,
        plant: content => { content.NotSimulated = [{ Name: 'VM-DC01', Type: 'Virtual Machine' }]; },
        untouchable: true,
    },
    {
        name: 'ASSUMED-VMS', // what import calls a server that it hasn't seen
        fits: options => !isCluster(options) && !isPair(options),
        options: { nodes: 'ASSUMED-VMS' },
        untouchable: true,
    },
];
