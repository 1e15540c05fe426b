// Tests the suites that `init suite` writes: they catch regressions, raise no false alarm, and never
// pass a design that has outgrown them. See USAGE.
import { spawnSync } from 'node:child_process';
import { accessSync, constants, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chooseOptions, initArguments } from '../generator.mjs';
import { isXProtect } from '../options.mjs';
import { Program } from '../program.mjs';
import { Random } from '../random.mjs';
import {
    reworded, withNearTarget, withOtherParts, withRenamedServer, withUnprotectedRecorders,
} from './edits.mjs';
import { mutated, mutationsOf, nameOf } from './mutants.mjs';

/** @import { Json } from '../program.mjs' */
/** @import { Options } from '../options.mjs' */

const USAGE = `Usage: node tests/conclusions/suites/main.mjs [options]
  --program FILE   the program to test (default: build/clustersim)
  --seed N         chooses the changes, and the first generated design (default: 1)
  --changes N      changes to try on each of four sound designs (default: 40; 9999 tries all)
  --designs N      generated designs without warnings, which must pass, and are then edited (default: 5)
The files of a design with a violation are kept in a temporary folder.
Exit status: 0 all hold, 1 a violation, 2 invalid options`;

/** @type {Record<string, Options>} */
const SOUND = {
    'guide': { template: 'guide' },
    'SQL Server': { template: 'sql' },
    'availability group': { template: 'sql', sql: 'availability-group' },
    'pair': { template: 'failover-pair' },
};
const FILE = 'design.json';

/** Throws an Error if the command line is invalid. */
function readOptions() {
    const { values } = parseArgs({
        options: {
            program: { type: 'string', default: 'build/clustersim' },
            seed: { type: 'string', default: '1' },
            changes: { type: 'string', default: '40' },
            designs: { type: 'string', default: '5' },
        },
    });
    for (const name of /** @type {const} */ (['seed', 'changes', 'designs'])) {
        if (!/^\d{1,9}$/.test(values[name])) {
            throw new Error(`--${name}: expected a whole number, found "${values[name]}"`);
        }
    }
    accessSync(values.program, constants.X_OK);
    const [seed, changes, designs] = [Number(values.seed), Number(values.changes), Number(values.designs)];
    return { path: resolve(values.program), seed, changes, designs };
}

/**
 * Unlike the methods of Program, this runs a command again, since its files change.
 * @param {Program} program
 * @param {string[]} args
 */
function run({ path, folder }, ...args) {
    const { status, stdout, stderr } = spawnSync(path, args,
        { cwd: folder, encoding: 'utf8', maxBuffer: Infinity });
    if (status === null || status > 4) {
        throw new Error(`clustersim ${args.join(' ')} crashed in ${folder}: ${stderr}`);
    }
    return { status, stdout, stderr };
}

/**
 * The ids of the errors and warnings; undefined if the design is refused.
 * @param {Program} program
 */
function findingsOf(program) {
    const { status, stdout } = run(program, 'check', FILE, '--json');
    /** @type {Json[] | undefined} */
    const findings = status === 2 ? undefined : JSON.parse(stdout).findings;
    return findings?.filter(it => it.severity !== 'advice').map(it => `${it.check}`);
}

/**
 * The outage of each service after a power loss of each server, in microseconds.
 * @param {Program} program
 */
function outagesOf(program) {
    const { Nodes = [], Computers = [] } = program.read(FILE);
    return new Map([...Nodes, ...Computers].flatMap(({ Name }) => {
        const { stdout } = run(program, 'run', FILE, '--fault', `PowerLoss ${Name}`, '--until', '40m',
            '--runs', '1', '--json');
        /** @type {Json[]} */
        const services = stdout === '' ? [] : JSON.parse(stdout).services;
        return services.filter(it => !it.id.startsWith('resource/'))
            .map(it => /** @type {const} */ ([`${it.id} after the loss of ${Name}`, Number(it.total_us)]));
    }));
}

/**
 * Why the design in the file is worse than one with these outages; undefined if it isn't.
 * @param {Program} program
 * @param {Map<string, number>} before
 * @param {Json} value the new one. What is moved to a server fails with that, and is no worse for it.
 */
function regressionOf(program, before, value) {
    const findings = findingsOf(program);
    if (findings?.length !== 0) {
        return findings?.[0];
    }
    const [name, outage] = [...outagesOf(program)]
        .find(([id, us]) => us > 2 * (before.get(id) ?? Infinity) && !id.endsWith(`loss of ${value}`)) ?? [];
    return name && `${name}: ${Number(before.get(name)) / 1e6} s before, ${Number(outage) / 1e6} s now`;
}

/**
 * Writes a design into a new folder.
 * @param {string} path
 * @param {Options} options
 */
function begin(path, options) {
    const program = new Program(path, mkdtempSync(join(tmpdir(), 'suites-')));
    program.write(FILE, JSON.parse(program.text(['init', 'design', ...initArguments(options, [])]).text));
    return program;
}

/**
 * Prints the violations, and returns whether there are none.
 * @param {Program} program
 * @param {string} summary
 * @param {string[]} violations
 */
function end({ folder }, summary, violations) {
    const verdict = violations.length === 0 ? '' : `: VIOLATED in ${folder}`;
    console.log([summary + verdict, ...violations].join('\n  '));
    if (violations.length === 0) {
        rmSync(folder, { recursive: true });
    }
    return violations.length === 0;
}

/**
 * @param {Program} program with a sound design
 * @param {string} name
 * @param {ReturnType<typeof readOptions>} settings
 */
function catchesRegressions(program, name, { seed, changes }) {
    const [sound, before, random] = [program.read(FILE), outagesOf(program), new Random(seed)];
    const written = run(program, 'init', 'suite', 'tests', '--design', FILE);
    const violations = written.status === 0 ? [] : [written.stdout + written.stderr];
    const mutations = mutationsOf(sound)
        .sort((a, b) => random.share(nameOf(a)) - random.share(nameOf(b))).slice(0, changes);
    let regressions = 0;
    for (const mutation of mutations) {
        program.write(FILE, mutated(sound, mutation));
        const regression = regressionOf(program, before, mutation.value);
        regressions += Number(regression !== undefined);
        if (regression !== undefined && run(program, 'test', 'tests', '--strict').status === 0) {
            violations.push(`the suite passes with ${nameOf(mutation)} (${regression})`);
        }
    }
    program.write(FILE, sound);
    if (regressions === 0) {
        violations.push('no change was a regression, so nothing was tested');
    }
    return end(program, `${name}: ${regressions} of ${mutations.length} changes are regressions`, violations);
}

/**
 * Never stale: after an edit, the old suite passes only if a fresh one does. One verdict: it passes
 * only if assess finds the targets met. Returns the violations.
 * @param {Program} program with a design that passes its suite
 * @param {Options} options
 * @param {Random} random
 */
function violationsAfterEdits(program, options, random) {
    const sound = program.read(FILE);
    const passes = () => run(program, 'test', 'tests', '--strict').status === 0;
    const edits = {
        'other parts': withOtherParts(program, options, random),
        'a new recording server': isXProtect(options) && withUnprotectedRecorders(program, options),
        'a renamed server': withRenamedServer(sound, random),
        'a new target': withNearTarget(program, sound, options, random),
    };
    program.write(FILE, reworded(sound));
    const violations = passes() ? [] : ['harmless edits fail the suite'];
    for (const [name, design] of Object.entries(edits).filter(([, it]) => it)) {
        const folder = name.replaceAll(' ', '-');
        program.write(`${folder}.json`, design);
        program.write(FILE, design);
        const isGreen = passes();
        if (isGreen && run(program, 'init', 'suite', folder, '--design', FILE).status !== 0) {
            violations.push(`after ${name}, the old suite passes, but a fresh one fails`);
        }
        if (isGreen && name === 'a new target' &&
            run(program, 'assess', FILE, '--quiet', '--forbid', 'architecture').status !== 0) {
            violations.push('the suite passes, but assess does not find the target met');
        }
    }
    return violations;
}

/** @param {ReturnType<typeof readOptions>} settings */
function raisesNoFalseAlarm({ path, seed: first, designs }) {
    let holds = true;
    for (let seed = first, done = 0; done < designs; seed++) {
        const options = chooseOptions(new Random(seed));
        const program = begin(path, options);
        if (findingsOf(program)?.length !== 0) {
            rmSync(program.folder, { recursive: true });
            continue;
        }
        const results = [run(program, 'init', 'suite', 'tests', '--design', FILE),
            run(program, 'test', 'tests', '--strict', '--seeds', '100', '--quiet')];
        const alarm = results.find(result => result.status !== 0);
        const violations = alarm ? [alarm.stdout + alarm.stderr]
            : violationsAfterEdits(program, options, new Random(seed));
        holds = end(program, `${seed}: ${initArguments(options, []).join(' ')}`, violations) && holds;
        done++;
    }
    return holds;
}

/** @param {ReturnType<typeof readOptions>} settings */
const testAll = settings => [
    ...Object.entries(settings.changes > 0 ? SOUND : {})
        .map(([name, options]) => catchesRegressions(begin(settings.path, options), name, settings)),
    raisesNoFalseAlarm(settings),
].every(Boolean);

let settings;
try {
    settings = readOptions();
} catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
    process.exit(2);
}
process.exitCode = testAll(settings) ? 0 : 1;
