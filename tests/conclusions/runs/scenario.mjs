// Makes a scenario from a seed: an architecture, targets, and one to three overlapping faults.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { initArguments } from '../generator.mjs';
import { isXProtect } from '../options.mjs';
import { Random } from '../random.mjs';

/** @import { Json, Program } from '../program.mjs' */
/** @import { Options } from '../options.mjs' */

/**
 * @typedef {object} Fault
 * @property {Json} action with its time
 * @property {Json} repair without a time; null: there is none
 * @property {number | undefined} repairedAt seconds; undefined: the scenario doesn't repair it
 *
 * @typedef {object} Run
 * @property {string} file the scenario
 * @property {Json} result of run --json
 * @property {Json[]} trace its records
 *
 * @typedef {object} Sample
 * @property {Program} program
 * @property {Random} random
 * @property {Options} options
 * @property {Fault[]} faults
 * @property {Json} scenario
 * @property {Run} run
 */

/** Consecutive seeds take these in turn. @type {Options[]} */
const ARCHITECTURES = [
    { template: 'xprotect', nodes: 'SERVER' },
    { 'template': 'xprotect', 'nodes': 'SERVER', 'hosts': 2, 'hypervisor-ha': true },
    { template: 'failover-pair' },
    { template: 'xprotect' },
    { template: 'xprotect', sql: 'availability-group' },
    { template: 'sql' },
    { template: 'sql', sql: 'availability-group' },
];

/**
 * Further options: [name, values, probability, the designs that can have it].
 * @type {[string, Options[string][], number, (options: Options) => boolean][]}
 */
const FEATURES = [
    ['rooms', [2], 0.5, o => !o.nodes],
    ['control-room', ['A', 'A,B'], 0.7, o => isXProtect(o) && Boolean(o.rooms)],
    ['monitoring', ['restart', 'alert'], 0.25, () => true],
    ['recording-servers', [2, 4], 0.7, isXProtect],
    ['standby-pool', [1, 2], 0.5, isXProtect],
    ['cameras', [180], 0.5, isXProtect],
    ['edge-storage', ['10m', '24h'], 0.2, isXProtect],
];

const LIMITS = ['1m', '5m', '1h', 'server 5m', 'network 5m', 'software 10m'];
// Some scenarios lose only these parts, which then block the same services at once.
const CENTRAL_PART = /^((node|computer) (N\d|SERVER)|network Public|storage .*)$/;
const FIRST_FAULT_S = 600;
const GAPS_S = [5, 60, 200]; // between faults
const REPAIRS_S = [undefined, undefined, 420, 1200, 2400]; // after its fault, and after all others

/**
 * First a type of part, so that the many services don't crowd out the few links.
 * @param {Random} random
 * @param {Json[]} components as faults --json lists them
 */
function chooseFaults(random, components) {
    const isCentral = random.share('central') < 0.3;
    const parts = components
        .filter(({ type, name, faults }) => faults.length > 0 &&
            (!isCentral || CENTRAL_PART.test(`${type} ${name}`)));
    const types = [...new Set(parts.map(part => part.type))];
    /** @type {Map<Json, Fault>} */
    const faults = new Map();
    let at = FIRST_FAULT_S;
    for (let i = isCentral ? 3 : random.pick('faults', [1, 2, 2, 3]); i > 0; i--) {
        const type = random.pick(`type ${i}`, types);
        const part = random.pick(`part ${i}`, parts.filter(other => other.type === type));
        const fault = /** @type {Json} */ (isCentral ? part.faults[0]
            : random.pick(`fault ${i}`, part.faults));
        const delay = fault.repair ? random.pick(`repair ${i}`, REPAIRS_S) : undefined;
        const action = { at: `${at}s`, ...fault.action };
        faults.set(fault, { action, repair: fault.repair, repairedAt: delay && at + delay });
        at += random.pick(`gap ${i}`, GAPS_S);
    }
    return [...faults.values()];
}

/**
 * Writes NAME.json, and runs it once. A name can be used only once in a sample.
 * @param {Program} program
 * @param {string} name
 * @param {Json} scenario
 * @returns {Run}
 */
export function simulate(program, name, scenario) {
    const file = `${name}.json`;
    program.write(file, scenario);
    const result = program.json(['run', file, '--runs', '1', '--trace', `${name}.jsonl`]);
    const lines = readFileSync(join(program.folder, `${name}.jsonl`), 'utf8').trim().split('\n');
    return { file, result, trace: lines.map(line => JSON.parse(line)).filter(record => record.kind) };
}

/**
 * Writes design.json and scenario.json into the program's folder.
 * @param {Program} program
 * @param {number} seed
 * @returns {Sample}
 */
export function generate(program, seed) {
    const random = new Random(seed);
    const options = { ...random.inTurn(ARCHITECTURES) };
    for (const [name, values, probability, fits] of FEATURES) {
        if (fits(options) && random.share(`has ${name}`) < probability) {
            options[name] = random.pick(name, values);
        }
    }
    const targets = (isXProtect(options) ? ['Log in', 'Recording'] : ['SQL Server'])
        .filter(subject => random.share(`has target ${subject}`) < 0.7)
        .flatMap(subject => ['--target', `${subject}=${random.pick(`target ${subject}`, LIMITS)}`]);
    const { text } = program.text(['init', 'design', ...initArguments(options, []), ...targets]);
    program.write('design.json', JSON.parse(text));
    const faults = chooseFaults(random, program.json(['faults', 'design.json']).components);
    const actions = faults
        .flatMap(({ action, repair, repairedAt }) =>
            (repairedAt ? [action, { at: `${repairedAt}s`, ...repair }] : [action]))
        .sort((a, b) => parseInt(a.at) - parseInt(b.at))
        .map(action => ({ ...action, mayHaveNoEffect: true }));
    const scenario = { design: 'design.json', until: random.pick('until', ['2h', '6h']), actions };
    return { program, random, options, faults, scenario, run: simulate(program, 'scenario', scenario) };
}
