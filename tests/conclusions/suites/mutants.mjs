// Plants regressions: each member of a design is changed or removed in turn.

/** @import { Json } from '../program.mjs' */

/**
 * @typedef {(string | number)[]} Path
 * @typedef {{path: Path, value?: Json}} Mutation without a value, the member is removed
 */

/** Properties that designs seldom state, by the list whose elements can have them. */
const UNSTATED = {
    Cluster: { SameSubnetDelay: 2000, SameSubnetThreshold: 120, DynamicQuorum: 0, DrainOnShutdown: 0 },
    Nodes: { NodeWeight: 0 },
    Groups: { FailoverThreshold: 0, AutoFailbackType: 1, Priority: 0 },
    Resources: {
        RestartAction: 0, RestartThreshold: 0, RestartDelay: 300000, PendingTimeout: 1000,
        PersistentState: 0, PossibleOwners: ['N1'], IsAlivePollInterval: 600000,
    },
    ManagementServerFailover: { MaxLoop: 0 },
};
const MOST_TEXTS = 3; // other texts that are tried for a member

/**
 * Every value in the design, with its path.
 * @param {Json} value
 * @param {Path} path
 * @returns {Generator<[Path, Json]>}
 */
function* valuesIn(value, path = []) {
    yield [path, value];
    if (typeof value === 'object' && value !== null) {
        for (const [key, member] of Object.entries(value)) {
            yield* valuesIn(member, [...path, Array.isArray(value) ? Number(key) : key]);
        }
    }
}

/** @param {Path} path */
const keyOf = path => `${path.findLast(step => typeof step === 'string')}`;

/**
 * What somebody might write instead.
 * @param {Json} value
 * @param {string[]} alike the texts that members of the same name have
 * @returns {Json[]}
 */
function othersFor(value, alike) {
    if (typeof value === 'number') {
        return [0, 1, value + 1, value * 10];
    }
    if (typeof value !== 'string') {
        return typeof value === 'boolean' ? [!value] : [];
    }
    const slips = [
        value.replace(/\/\/\w+/, '//N1'), value.replace(/^\\\\\w+.*/, 'S:\\Backup'),
        value.replace(' and ', ' or '), value.replace(/^(\d+\.\d+\.)\d+/, '$199'),
        value.replace(/^never$/, '30m'), value.replace(/^(\d+)([smh])$/, '$10$2'),
        value.replace(/^Automatic$/, 'Manual'), value.replace(/^Synchronous/, 'Asynchronous'),
    ];
    return [...slips, ...alike.filter(text => text !== value).slice(0, MOST_TEXTS)];
}

/**
 * @param {Json} design
 * @returns {Mutation[]}
 */
export function mutationsOf(design) {
    const values = [...valuesIn(design)].slice(1);
    return values.flatMap(([path, value]) => {
        const alike = values
            .filter(([other, text]) => typeof text === 'string' && keyOf(other) === keyOf(path));
        const others = new Set(othersFor(value, [...new Set(alike.map(([, text]) => text))]));
        others.delete(value);
        const isHolder = typeof value === 'object' && !Array.isArray(value);
        const [, unstated] = Object.entries(UNSTATED).find(([key]) => isHolder && key === keyOf(path)) ?? [];
        return [
            { path },
            ...[...others].map(other => ({ path, value: other })),
            ...Object.entries(unstated ?? {}).map(([key, other]) => ({ path: [...path, key], value: other })),
        ];
    });
}

/**
 * Returns a changed copy.
 * @param {Json} design
 * @param {Mutation} mutation
 */
export function mutated(design, { path, value }) {
    const copy = JSON.parse(JSON.stringify(design));
    const holder = path.slice(0, -1).reduce((at, step) => at[step], copy);
    const last = path.at(-1) ?? '';
    if (value !== undefined) {
        holder[last] = value;
    } else if (Array.isArray(holder)) {
        holder.splice(Number(last), 1);
    } else {
        Reflect.deleteProperty(holder, last);
    }
    return copy;
}

/** @param {Mutation} mutation */
export const nameOf = ({ path, value }) =>
    `${path.join('.')} ${value === undefined ? 'removed' : `= ${JSON.stringify(value)}`}`;
