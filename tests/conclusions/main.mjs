// Tests the program's verdicts, rankings and advice on generated designs. See USAGE.
import { accessSync, constants, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { DOCTORS } from './doctored.mjs';
import { generate, initArguments } from './generator.mjs';
import { CommandError, Program } from './program.mjs';
import { PROPERTIES } from './property.mjs';
import { Tally } from './tally.mjs';

/** @import { Sample } from './generator.mjs' */
/** @import { Check, Expect } from './property.mjs' */
/** @typedef {ReturnType<typeof readOptions>} Settings */

const USAGE = `Usage: node tests/conclusions/main.mjs [options]
  --program FILE   the program to test (default: build/clustersim)
  --seed N         the first design; the next have the following seeds (default: 1)
  --designs N      the number of designs (default: 1)
  --only PROPERTY  test only this one; may be repeated
  --keep FOLDER    keep the files of each design in FOLDER/SEED
  --require-all    fail unless each check has applied, and has noticed a falsified result
Properties: ${Object.keys(PROPERTIES).join(', ')}
Exit status: 0 all hold, 1 a violation, 2 invalid options`;

const MOST_SHOWN = 3; // violations of one check in one design

/**
 * @param {string} name
 * @param {string} text
 */
function positive(name, text) {
    if (!/^[1-9]\d{0,8}$/.test(text)) {
        throw new Error(`--${name}: expected a whole number above 0, found "${text}"`);
    }
    return Number(text);
}

/** Throws an Error if the command line is invalid. */
function readOptions() {
    const { values } = parseArgs({
        options: {
            'program': { type: 'string', default: 'build/clustersim' },
            'seed': { type: 'string', default: '1' },
            'designs': { type: 'string', default: '1' },
            'only': { type: 'string', multiple: true, default: Object.keys(PROPERTIES) },
            'keep': { type: 'string' },
            'require-all': { type: 'boolean' },
            'help': { type: 'boolean' },
        },
    });
    if (values.help) {
        console.log(USAGE);
        process.exit(0);
    }
    const unknown = values.only.find(name => !Object.hasOwn(PROPERTIES, name));
    if (unknown !== undefined) {
        throw new Error(`--only: "${unknown}" is no property`);
    }
    accessSync(values.program, constants.X_OK);
    const first = positive('seed', values.seed);
    const seeds = Array.from({ length: positive('designs', values.designs) }, (_, i) => first + i);
    const taken = values.keep && seeds.map(seed => join(`${values.keep}`, `${seed}`)).find(existsSync);
    if (taken) {
        throw new Error(`--keep: ${taken} exists. Remove it, or choose another folder`);
    }
    const properties = Object.entries(PROPERTIES).filter(([name]) => values.only.includes(name));
    return { ...values, seeds, properties };
}

/** A command without an answer, or a result that a check can't read. @param {unknown} error */
const violationOf = error => (error instanceof CommandError
    ? [error.message, error.command] : [`${error instanceof Error ? error.stack : error}`]);

/**
 * Each violation is a sentence, followed by commands.
 * @param {Check} check
 * @param {Sample} sample
 */
function apply(check, sample) {
    /** @type {string[][]} */
    const violations = [];
    let comparisons = 0;
    /** @type {Expect} */
    const expect = (holds, otherwise, ...evidence) => {
        comparisons++;
        if (!holds) {
            violations.push([otherwise, ...evidence.map(result => result.command)]);
        }
    };
    try {
        check(sample, expect);
    } catch (error) {
        violations.push(violationOf(error));
    }
    return { comparisons, violations };
}

/**
 * Whether a check fails if the results are falsified for it. An exception doesn't count.
 * @param {Check} check
 * @param {Sample} sample
 */
function noticesFalsehood(check, sample) {
    const { program } = sample.design;
    let noticed = false;
    program.doctor = DOCTORS[check.name];
    try {
        check(sample, holds => { noticed ||= !holds; });
    } catch {
        // Falsified results needn't fit together.
    }
    program.doctor = undefined;
    return noticed;
}

/**
 * @param {Settings} settings
 * @param {number} seed
 * @param {string} folder
 * @param {Tally} tally
 */
function testDesign(settings, seed, folder, tally) {
    const sample = generate(new Program(resolve(settings.program), folder), seed);
    const planted = [sample.flaw, sample.riskyPart].flatMap(row => (row ? [`; ${row.name}`] : []));
    console.log(`${seed}: ${initArguments(sample.options, sample.targets).join(' ')}${planted.join('')}`);
    for (const [property, checks] of settings.properties) {
        for (const check of checks) {
            const { comparisons, violations } = apply(check, sample);
            const row = tally.add(check, comparisons, violations.length);
            row.canFail ||= violations.length > 0 || (comparisons > 0 && noticesFalsehood(check, sample));
            for (const lines of violations.slice(0, MOST_SHOWN)) {
                console.log(`  VIOLATED ${property} (${check.name}): ${lines.join('\n      ')}`);
            }
            if (violations.length > 0) {
                console.log(settings.keep ? `    ${violations.length} in all. Files: ${folder}`
                    : `    ${violations.length} in all. For the files: node tests/conclusions/main.mjs ` +
                    `--program ${settings.program} --seed ${seed} --only ${property} --keep FOLDER`);
            }
        }
    }
}

/**
 * Returns whether all is well.
 * @param {Settings} settings
 */
function testAll(settings) {
    const tally = new Tally(settings.properties);
    const root = settings.keep ?? mkdtempSync(join(tmpdir(), 'conclusions-'));
    let generated = true;
    for (const seed of settings.seeds) {
        const folder = join(root, `${seed}`);
        mkdirSync(folder, { recursive: true });
        try {
            testDesign(settings, seed, folder, tally);
        } catch (error) {
            console.log(`${seed}: NOT GENERATED: ${violationOf(error).join('\n      ')}`);
            generated = false;
        }
    }
    if (!settings.keep) {
        rmSync(root, { recursive: true });
    }
    console.log(`\n${tally.table()}`);
    const idle = settings['require-all'] ? tally.unproven() : [];
    if (idle.length > 0) {
        console.log(`NOT SEEN TO APPLY AND FAIL: ${idle.join(', ')}`);
    }
    return generated && idle.length === 0 && !tally.violated();
}

let settings;
try {
    settings = readOptions();
} catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
    process.exit(2);
}
process.exitCode = testAll(settings) ? 0 : 1;
