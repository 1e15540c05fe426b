// Short failures that a documented timeout outlasts, and values of that timeout.
import { hasDisks, isCluster } from './options.mjs';

/** @import { Options } from './options.mjs' */
/** @import { Json } from './program.mjs' */

/**
 * @typedef {object} Hiccup
 * @property {string} name
 * @property {(options: Options) => boolean} fits
 * @property {number[]} seconds its possible lengths
 * @property {(content: Json) => {fault: string, repair: string}} faults for --fault
 * @property {(length: string) => Json} failures its members of "Failures", once a week
 * @property {string[][]} settings values for --set, within the maker's range
 */

/**
 * @param {string[]} properties of the cluster
 * @param {number[]} values
 */
const settingsOf = (properties, values) =>
    values.map(value => properties.map(property => `Cluster.${property}=${value}`));

/** @type {Hiccup[]} */
export const HICCUPS = [
    {
        name: 'a stall of the storage',
        fits: options => hasDisks(options) && Boolean(options.storage ?? options.controllers === 2),
        seconds: [45, 70, 100, 200],
        faults: () => ({ fault: 'FailStorage', repair: 'RepairStorage' }),
        failures: length => ({
            Stall: {
                Do: [{ do: 'FailStorage' }], Undo: [{ do: 'RepairStorage' }], Every: '7d', Repair: length,
            },
        }),
        settings: settingsOf(['PDORemovePeriod', 'MaxRequestHoldTime'], [120, 300]),
    },
    {
        name: 'a pause of a node',
        fits: isCluster,
        seconds: [25, 35, 50, 90],
        faults: content =>
            ({ fault: `Freeze ${content.Nodes[0].Name}`, repair: `Thaw ${content.Nodes[0].Name}` }),
        failures: length => ({ MachinePause: { Every: '7d', Repair: length } }),
        settings: settingsOf(['SameSubnetThreshold', 'CrossSubnetThreshold', 'CrossSiteThreshold'],
            [40, 60, 120]),
    },
];
