// The property "needs-count": after each fault of the catalogue, in each architecture, nothing works
// while something that it needs does not serve. See USAGE.
import { accessSync, constants, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ARCHITECTURES } from '../inputs/scenarios.mjs';
import { Program } from '../program.mjs';
import { violationsIn } from './needs.mjs';

/** @import { Json } from '../program.mjs' */

const USAGE = `Usage: node tests/conclusions/needs/main.mjs [options]
  --program FILE   the program to test (default: build/clustersim)
  --every N        test only every Nth fault (default: 1)
  --seed N         the first of them, and the seed of the runs (default: 1)
After a violation, the files are kept in a temporary folder.
Exit status: 0 all hold, 1 a violation, 2 invalid options`;

/** Changes for which the cluster is tested again: a long hold, and a database on a disk of its own. */
const CLUSTER_VARIANTS = [
    { 'Cluster.MaxRequestHoldTime': 240 },
    { 'Groups[SQL Server].Resources[SQL Server].DependencyExpression': '[SQL]' },
];

/** Throws an Error if the command line is invalid. */
function readOptions() {
    const { values } = parseArgs({
        options: {
            program: { type: 'string', default: 'build/clustersim' },
            every: { type: 'string', default: '1' },
            seed: { type: 'string', default: '1' },
        },
    });
    for (const name of /** @type {const} */ (['every', 'seed'])) {
        if (!/^[1-9]\d{0,8}$/.test(values[name])) {
            throw new Error(`--${name}: expected a whole number above 0, found "${values[name]}"`);
        }
    }
    accessSync(values.program, constants.X_OK);
    return { ...values, every: Number(values.every), seed: Number(values.seed) };
}

/**
 * A scenario for each fault of each design.
 * @param {Program} program
 * @param {number} seed
 * @returns {Json[]}
 */
function scenariosOf(program, seed) {
    return Object.entries(ARCHITECTURES).flatMap(([name, options]) => {
        const design = `${name}.json`;
        program.write(design, JSON.parse(program.text(['init', 'design', '-', ...options.split(' ')]).text));
        /** @type {Json[]} */
        const faults = program.json(['faults', design]).components
            .flatMap((/** @type {Json} */ it) => it.faults);
        return [{}, ...name === 'cluster' ? CLUSTER_VARIANTS : []].flatMap(changes =>
            faults.map(({ action }) =>
                ({ design, changes, seed, until: '30m', actions: [{ at: '5m', ...action }] })));
    });
}

/**
 * Returns whether all is well.
 * @param {ReturnType<typeof readOptions>} settings
 */
function testAll({ program: path, every, seed }) {
    const folder = mkdtempSync(join(tmpdir(), 'needs-'));
    const program = new Program(resolve(path), folder);
    const scenarios = scenariosOf(program, seed).filter((_, i) => i % every === (seed - 1) % every);
    const violated = scenarios.filter((scenario, i) => {
        program.write(`${i}.json`, scenario);
        const { text } = program.text(['run', `${i}.json`, '--runs', '1', '--trace', '-']);
        const [first] = violationsIn(text.trim().split('\n').map(line => JSON.parse(line)));
        if (first !== undefined) {
            console.log(`${join(folder, `${i}.json`)}: ${JSON.stringify(scenario.actions[0])}\n  ${first}`);
        }
        return first !== undefined;
    });
    console.log(`${violated.length} of ${scenarios.length} faults have a violation`);
    if (violated.length === 0) {
        rmSync(folder, { recursive: true });
    }
    return violated.length === 0 && scenarios.length > 0;
}

let settings;
try {
    settings = readOptions();
} catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
    process.exit(2);
}
process.exitCode = testAll(settings) ? 0 : 1;
