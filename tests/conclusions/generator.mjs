// Makes a design from a seed: options of init, targets, a flaw, a risky part, and prices.
// A new feature joins with a row in one of the tables here, in flaws.mjs or in risky-parts.mjs.
import { Design, each } from './design.mjs';
import { familyOf } from './figures.mjs';
import { FLAWS } from './flaws.mjs';
import { hasDisks, isCluster, isSpread, isXProtect } from './options.mjs';
import { Random } from './random.mjs';
import { RISKY_PARTS } from './risky-parts.mjs';

/** @import { Json, Program } from './program.mjs' */
/** @import { Options } from './options.mjs' */
/** @import { Flaw } from './flaws.mjs' */
/** @import { RiskyPart } from './risky-parts.mjs' */

/**
 * @typedef {object} Target
 * @property {string} subject
 * @property {string} kind as assess calls it
 * @property {string} limit as for --target
 * @property {string} looser
 *
 * @typedef {object} Sample
 * @property {Random} random
 * @property {Options} options
 * @property {Target[]} targets
 * @property {Flaw | undefined} flaw
 * @property {RiskyPart | undefined} riskyPart
 * @property {string[]} forbidden ids of changes
 * @property {Design} design
 * @property {(options?: string[], design?: Design) => Json} assess without the forbidden changes
 * @property {(name: string, options: Options, targets: Target[]) => Design} init a flawless design
 */

/** Consecutive seeds take these in turn. @type {Options[]} */
const SHAPES = [
    { template: 'xprotect', rooms: 2 },
    { template: 'sql' },
    { template: 'xprotect', nodes: 'SERVER' },
    { template: 'generic', hosts: 2 },
    { template: 'xprotect', sql: 'outside' },
    { template: 'sql', rooms: 2 },
    { template: 'xprotect', nodes: 'SERVER', hosts: 2 },
    { template: 'xprotect', sites: 2 },
    { template: 'generic', racks: 2 },
    { template: 'xprotect' },
    { template: 'sql', sites: 2 },
    { template: 'xprotect', hosts: 2 },
    { template: 'sql', hosts: 2, rooms: 2 },
    // Here the serving array alone decides whether a cut link stops log-in.
    { 'template': 'xprotect', 'hosts': 2, 'rooms': 2, 'control-room': 'A' },
    { template: 'xprotect', sql: 'availability-group' },
    { template: 'xprotect', sql: 'availability-group', rooms: 2 },
    { template: 'failover-pair' },
    { template: 'failover-pair', rooms: 2 },
    { 'template': 'sql', 'sql': 'availability-group', 'sites': 2, 'recovery-site': true },
];

/**
 * Further options: [name, values, probability, the designs that can have it].
 * @type {[string, Options[string][], number, (options: Options) => boolean][]}
 */
const FEATURES = [
    ['nodes', ['N1,N2,N3'], 0.2, o => isCluster(o) && !isXProtect(o) && !isSpread(o)],
    ['witness', ['file-share', 'cloud'], 0.3, isCluster],
    ['heartbeat', ['shared'], 0.2, o => isCluster(o) && !o.sites],
    ['mirror', [true], 0.25, o => hasDisks(o) && !isSpread(o)],
    ['no-mirror', [true], 0.2, o => hasDisks(o) && isSpread(o)],
    ['storage', ['iscsi', 'mpio'], 0.25, o => hasDisks(o) && !o.sites],
    ['controllers', [1, 2], 0.3, hasDisks],
    ['switches', [2], 0.3, () => true],
    ['routes', [2], 0.25, o => Boolean(o.rooms ?? o.sites)],
    ['monitoring', ['restart', 'alert'], 0.3, () => true],
    ['hypervisor-ha', [true], 0.5, o => Boolean(o.hosts)],
    ['control-room', ['A', 'B', 'A,B'], 0.5, o => isXProtect(o) && isSpread(o)],
    ['recording-servers', [2, 3], 0.7, isXProtect],
    ['standby-pool', [1], 0.3, isXProtect],
    ['failover-recording-servers', [1], 0.15, o => isXProtect(o) && !o['standby-pool']],
    ['hot-standbys', [1], 0.2, o => isXProtect(o) && Number(o['recording-servers']) > 1],
    ['failover-groups', [true], 0.5, o => Boolean(o['standby-pool'])],
    ['cameras', [100, 1200], 0.3, isXProtect],
    ['edge-storage', ['24h'], 0.2, isXProtect],
    ['local-cameras', [true], 0.5, o => isXProtect(o) && Boolean(o.sites)],
];

/** @type {Target} */
const DATA_LOSS = {
    subject: 'SQL Server', kind: 'data loss', limit: 'data loss 1h', looser: 'data loss 24h',
};

/**
 * Targets: [kind, limit, a looser one, the subjects and designs that can have it].
 * @type {[string, string, string, (subject: string, options: Options) => boolean][]}
 */
const LIMITS = [
    ['availability', '99.9%', '99.5%', () => true],
    ['availability', '99.95%', '99.9%', () => true],
    ['availability', '99.97%', '99.94%', () => true],
    ['availability', '99.99%', '99.96%', () => true],
    ['outage', 'node 70s', 'node 5m', () => true],
    ['outage', 'node 5m', 'node 20m', () => true],
    ['outage', '10m', '30m', () => true],
    ['outage', 'storage 10m', 'storage 30m', (subject, o) => hasDisks(o) && subject !== 'Recording'],
    ['outage', 'site 10m', 'site 30m', (_, o) => Boolean(o.sites)],
    ['outage', 'room 5m', 'room 20m', (_, o) => Boolean(o.rooms)],
    ['outage', 'rack 5m', 'rack 20m', (_, o) => Boolean(o.racks)],
    ['outage', 'host 5m', 'host 20m', (_, o) => Boolean(o.hosts)],
    ['outage', 'network 5m', 'network 20m', () => true],
    ['outage', 'software 10m', 'software 30m', () => true],
    [DATA_LOSS.kind, DATA_LOSS.limit, DATA_LOSS.looser, subject => subject === DATA_LOSS.subject],
];

/** @type {Record<string, string[]>} */
const SUBJECTS = { xprotect: ['Log in', 'Recording'], sql: ['SQL Server'], generic: ['App'] };

const PRICES_EUR = [400, 1500, 2500, 6000, 7000, 18000, 45000];
const PROBABILITY = { secondTarget: 0.5, dataLoss: 0.4, flaw: 0.6, riskyPart: 0.4, prices: 0.7 };
// The time of assess grows quickly with the number of changes, so purchases beyond this are forbidden.
const MOST_PURCHASES = 4;

/** @param {Random} random */
export function chooseOptions(random) {
    const options = { ...random.inTurn(SHAPES) };
    for (const [name, values, probability, fits] of FEATURES) {
        if (fits(options) && random.share(`has ${name}`) < probability) {
            options[name] ??= random.pick(name, values);
        }
    }
    return options;
}

/**
 * Up to three targets for each subject, of different kinds.
 * @param {Random} random
 * @param {Options} options
 */
function chooseTargets(random, options) {
    /** @type {Target[]} */
    const targets = [];
    for (const subject of SUBJECTS[isXProtect(options) ? 'xprotect' : `${options.template}`] ?? []) {
        let limits = LIMITS.filter(([, , , fits]) => fits(subject, options));
        const count = random.share(`targets of ${subject}`) < PROBABILITY.secondTarget ? 2 : 1;
        for (let i = 0; i < count; i++) {
            const [kind, limit, looser] = random.pick(`target ${i} of ${subject}`, limits);
            targets.push({ subject, kind, limit, looser });
            limits = limits.filter(([other]) => other !== kind);
        }
        // Few subjects can have this one, so it gets a further chance.
        if (limits.some(([kind]) => kind === DATA_LOSS.kind) &&
            random.share('has data loss') < PROBABILITY.dataLoss) {
            targets.push(DATA_LOSS);
        }
    }
    return targets;
}

/**
 * @template {{fits: (options: Options) => boolean}} T
 * @param {Random} random
 * @param {'flaw' | 'riskyPart'} name
 * @param {T[]} table
 * @param {Options} options
 */
function chooseRow(random, name, table, options) {
    const rows = table.filter(row => row.fits(options));
    const wanted = rows.length > 0 && random.share(`has ${name}`) < PROBABILITY[name];
    return wanted ? random.pick(name, rows) : undefined;
}

/**
 * @param {Options} options
 * @param {Target[]} targets
 */
export const initArguments = (options, targets) => [
    ...Object.entries(options).filter(([, value]) => value !== false)
        .flatMap(([name, value]) => (value === true ? [`--${name}`] : [`--${name}`, `${value}`])),
    ...each('--target', targets.map(({ subject, limit }) => `${subject}=${limit}`)),
];

/**
 * The ids of all purchases that the program knows for a design.
 * @param {Design} design
 * @returns {string[]}
 */
const purchasesOf = design => [...new Set(/** @type {Json[]} */ (design.catalogue().changes)
    .filter(change => change.purchases > 0).map(change => familyOf(change.id)))];

/**
 * Writes design.json into the program's folder.
 * @param {Program} program
 * @param {number} seed
 * @returns {Sample}
 */
export function generate(program, seed) {
    const random = new Random(seed);
    const flawless = chooseOptions(random);
    const flaw = chooseRow(random, 'flaw', FLAWS, flawless);
    const riskyPart = chooseRow(random, 'riskyPart', RISKY_PARTS, flawless);
    const options = { ...flawless, ...flaw?.options, ...riskyPart?.options };
    const targets = chooseTargets(random, options);

    /** @type {Sample['init']} */
    const init = (name, ...choices) => {
        const { text } = program.text(['init', 'design', ...initArguments(...choices)]);
        const content = JSON.parse(text);
        riskyPart?.plant?.(content);
        program.write(`${name}.json`, content);
        return new Design(program, name);
    };
    const unpriced = init('init', options, targets).edited('unpriced', content => flaw?.plant?.(content));
    const purchases = purchasesOf(unpriced);
    const design = unpriced.edited('design', content => {
        if (random.share('has prices') < PROBABILITY.prices) {
            content.Costs = Object.fromEntries(
                purchases.map(id => [id, `EUR ${random.pick(`price of ${id}`, PRICES_EUR)}`]));
        }
    });
    const forbidden = purchases
        .sort((a, b) => random.share(`allow ${a}`) - random.share(`allow ${b}`)).slice(MOST_PURCHASES);
    /** @type {Sample['assess']} */
    const assess = (more = [], which = design) => which.assess(...each('--forbid', forbidden), ...more);
    return { random, options, targets, flaw, riskyPart, forbidden, design, assess, init };
}
