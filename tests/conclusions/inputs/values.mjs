// The rates and durations that the schema allows in a design, each with the options that give it.

/** @import { Json } from '../program.mjs' */

/**
 * @typedef {object} Value
 * @property {string} path as for --set
 * @property {string} name of the member, or of the kind of failure
 * @property {string[]} trials what it is set to, one after the other
 * @property {string[]} [base] further changes, with and without it. Only a failure has them
 */

const UNITS = /Unit: (\w*seconds|minutes|hours|heartbeats|parts per million|kilobytes per second)\./;
const DURATIONS = ['7m', '1s', '150ms', '5h'];

/**
 * The path of the first element of each type.
 * @param {Json[] | undefined} list
 * @param {string} path
 * @param {string} [type] the member that tells it
 */
function firstOfEach(list = [], path = '', type = '') {
    return list.flatMap((it, at) =>
        (list.findIndex(other => other[type] === it[type]) === at ? [`${path}[${at}]`] : []));
}

/**
 * The objects of the design, by their definition in the schema. "Cluster" can always be given.
 * @param {Json} design
 * @returns {Record<string, string[]>}
 */
function objectsOf(design) {
    /** @type {Json[]} */
    const groups = design.Groups ?? [];
    const given = (/** @type {string} */ path, /** @type {Json} */ it = design[path]) => (it ? [path] : []);
    return {
        cluster: ['Cluster'],
        node: firstOfEach(design.Nodes, 'Nodes'),
        network: firstOfEach(design.Networks, 'Networks', 'Role'),
        group: firstOfEach(groups, 'Groups'),
        resource: groups.flatMap((it, at) =>
            firstOfEach(it.Resources, `Groups[${at}].Resources`, 'ResourceType')),
        computer: firstOfEach(design.Computers, 'Computers'),
        sqlServer: given('SqlServer'),
        database: firstOfEach(design.SqlServer?.Databases, 'SqlServer.Databases'),
        xprotect: given('XProtect'),
        component: firstOfEach(design.XProtect?.Components, 'XProtect.Components', 'Component'),
        pair: given('ManagementServerFailover'),
        hypervisor: given('Hypervisor'),
        mirror: given('Storage.Mirror', design.Storage?.Mirror ?? false),
        monitoring: given('Monitoring'),
    };
}

/**
 * Values far from the default; none if the member is no rate or duration.
 * @param {Json} member of the schema
 * @returns {string[]}
 */
function trialsOf(member) {
    const form = member.anyOf?.[0] ?? member;
    if (/\/(timing|duration|every)$/.test(form.$ref ?? '')) {
        return DURATIONS;
    }
    if (!UNITS.test(member.description ?? '')) {
        return [];
    }
    const usual = Math.max(1, Math.min(member.default ?? 10, 1e5));
    const { minimum = 0, maximum = Infinity } = form;
    const all = [usual * 20, minimum, Math.round(usual / 4), 1e6]
        .map(it => Math.min(maximum, Math.max(minimum, it)));
    return [...new Set(all)].filter(it => it !== member.default).map(String);
}

/**
 * @param {Json} schema
 * @param {Json} design
 * @returns {Value[]}
 */
export function durationsOf(schema, design) {
    const definitions = { ...schema.$defs, pair: schema.$defs.design.properties.ManagementServerFailover };
    const values = Object.entries(objectsOf(design)).flatMap(([definition, paths]) =>
        paths.flatMap(path => Object.entries(definitions[definition].properties).map(([name, member]) =>
            ({ path: `${path}.${name}`, name, trials: trialsOf(member) }))));
    return [{ path: 'OperatorReaction', name: 'OperatorReaction', trials: DURATIONS }, ...values]
        .filter(it => it.trials.length > 0);
}

/**
 * The rate of each kind of failure, with and without the defaults, and its repair time.
 * @param {Json} schema
 * @returns {Value[]}
 */
export function ratesOf(schema) {
    const often = 'exponential(2d)';
    return Object.keys(schema.$defs.failures.properties)
        .filter(it => !['Defaults', 'Description'].includes(it))
        .flatMap(name => [
            { path: `Failures.${name}.Every`, name, trials: [often], base: [] },
            { path: `Failures.${name}.Every`, name, trials: [often], base: ['Failures.Defaults=false'] },
            { path: `Failures.${name}.Repair`, name, trials: ['3h'],
                base: [`Failures.${name}.Every=${often}`] },
        ]);
}
