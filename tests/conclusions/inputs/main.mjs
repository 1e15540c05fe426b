// The property "input-counts": each rate and duration of the schema, in each architecture, can change
// a result or gets a warning, and never both. See USAGE.
import { createHash } from 'node:crypto';
import { accessSync, constants, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CommandError, Program } from '../program.mjs';
import { ARCHITECTURES, calmScenario, OCCASIONS, stormScenario } from './scenarios.mjs';
import { durationsOf, ratesOf } from './values.mjs';

/** @import { Json } from '../program.mjs' */
/** @import { Value } from './values.mjs' */

const USAGE = `Usage: node tests/conclusions/inputs/main.mjs [options]
  --program FILE   the program to test (default: build/clustersim)
  --every N        test only every Nth value (default: 1)
  --seed N         the first of them (default: 1)
  --only PATTERN   test only values whose architecture and path match it
Architectures: ${Object.keys(ARCHITECTURES).join(', ')}
After a violation, the files are kept in a temporary folder.
Exit status: 0 all hold, 1 a violation, 2 invalid options`;

/** Throws an Error if the command line is invalid. */
function readOptions() {
    const { values } = parseArgs({
        options: {
            program: { type: 'string', default: 'build/clustersim' },
            every: { type: 'string', default: '1' },
            seed: { type: 'string', default: '1' },
            only: { type: 'string', default: '' },
            help: { type: 'boolean' },
        },
    });
    if (values.help) {
        console.log(USAGE);
        process.exit(0);
    }
    for (const name of /** @type {const} */ (['every', 'seed'])) {
        if (!/^[1-9]\d{0,8}$/.test(values[name])) {
            throw new Error(`--${name}: expected a whole number above 0, found "${values[name]}"`);
        }
    }
    accessSync(values.program, constants.X_OK);
    return { ...values, every: Number(values.every), seed: Number(values.seed) };
}

/**
 * What happens with these changes; undefined if the program refuses one. For a storm, `test` is the
 * quickest way to a digest of the story.
 * @param {Program} program
 * @param {Json} scenario
 * @param {string[]} changes
 */
function outcome(program, scenario, changes) {
    const entries = changes.map(it => [it.replace(/=.*/, ''), it.replace(/.*?=/, '')])
        .map(([path, value = '']) => [path, /^(\d+|false)$/.test(value) ? JSON.parse(value) : value]);
    const changed = { ...scenario, changes: Object.fromEntries(entries) };
    const file = `${createHash('sha256').update(JSON.stringify(changed)).digest('hex').slice(0, 12)}.json`;
    program.write(file, changed);
    try {
        const isStorm = scenario.title === 'Storm';
        const result = program.json(isStorm ? ['test', file] : ['run', file, '--failures', '--runs', '1']);
        const { digestStory, harms, losses, warnings = [] } = isStorm ? result.cases[0] : result;
        return { story: JSON.stringify([digestStory, harms, losses]), warnings, command: result.command };
    } catch (error) {
        if (error instanceof CommandError && error.message.includes('exit status 2')) {
            return undefined;
        }
        throw error;
    }
}

/**
 * "used", "warned" or "refused"; else the violation.
 * @param {Program} program
 * @param {Json} storm
 * @param {Value} value
 */
function verdictOn(program, storm, { path, name, trials, base }) {
    const occasion = OCCASIONS[name]?.(storm.design, path.slice(0, path.lastIndexOf('.')));
    const scenario = base || occasion ? { ...calmScenario(storm.design), actions: occasion?.actions } : storm;
    const others = base ?? occasion?.changes ?? [];
    const without = outcome(program, scenario, others);
    if (!without) {
        return base ? 'refused' : 'has a scenario that does not load';
    }
    const warning = new RegExp(String.raw`:\d+:\d+: \S*${name}.* has no effect`);
    let verdict = 'refused';
    for (const trial of trials) {
        const given = outcome(program, scenario, [...others, `${path}=${trial}`]);
        if (given) {
            const isUsed = given.story !== without.story;
            const isWarned = given.warnings.some((/** @type {string} */ it) => warning.test(it));
            if (isUsed || isWarned) {
                return isUsed === isWarned ? `has an effect, but a warning says it has none: ${given.command}`
                    : isUsed ? 'used' : 'warned';
            }
            verdict = `is ignored without a warning: ${given.command}`;
        }
    }
    return verdict;
}

/**
 * Returns whether all is well.
 * @param {ReturnType<typeof readOptions>} settings
 */
function testAll(settings) {
    const folder = mkdtempSync(join(tmpdir(), 'inputs-'));
    const program = new Program(resolve(settings.program), folder);
    const schema = JSON.parse(program.text(['schema', 'design']).text);
    /** @type {Record<string, number>} */
    const counts = { used: 0, warned: 0, refused: 0, violated: 0 };
    let place = 0;
    for (const [architecture, options] of Object.entries(ARCHITECTURES)) {
        const design = JSON.parse(program.text(['init', 'design', ...options.split(' ')]).text);
        program.write(`${architecture}.json`, design);
        const storm = stormScenario(program, `${architecture}.json`, design);
        for (const value of [...ratesOf(schema), ...durationsOf(schema, design)]) {
            const title = `${architecture} ${value.path}`;
            if (++place % settings.every !== settings.seed % settings.every ||
                !new RegExp(settings.only).test(title)) {
                continue;
            }
            const verdict = verdictOn(program, storm, value);
            const count = Object.hasOwn(counts, verdict) ? verdict : 'violated';
            counts[count] = (counts[count] ?? 0) + 1;
            if (count === 'violated') {
                console.log(`VIOLATED input-counts: ${title} ${verdict}`);
            }
        }
    }
    console.log(Object.entries(counts).map(([name, count]) => `${name}: ${count}`).join(', '));
    if (counts.violated) {
        console.log(`Files: ${folder}`);
    } else {
        rmSync(folder, { recursive: true });
    }
    return !counts.violated;
}

let settings;
try {
    settings = readOptions();
} catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
    process.exit(2);
}
process.exitCode = testAll(settings) ? 0 : 1;
