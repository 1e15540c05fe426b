// Prints every distinct sentence of first pages, for somebody to read aloud. See USAGE.
import { spawnSync } from 'node:child_process';
import { accessSync, constants, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { chooseOptions, initArguments } from '../generator.mjs';
import { Random } from '../random.mjs';

const USAGE = `Usage: node tests/conclusions/sentences/main.mjs [options]
  --program FILE   the program (default: build/clustersim)
  --designs N      generated designs, whose suites are reported (default: 50)
  --every N        takes every Nth scenario of the library (default: 1)
Prints each sentence once, with the number of its uses. Names are NAME, and numbers are #.
Exit status: 0, or 1 if a page has a word of the product's own or an empty place; 2 invalid options`;

const LIBRARY = join(dirname(fileURLToPath(import.meta.url)), '../../../scenarios');
const TARGET = ['--target', 'Log in=5m'];

/** What a customer must never read on such a page. */
const FORBIDDEN = /\btrace\b|\bJSON\b|\.json\b|(^|\s)--[a-z]|[{}]|\(null\)| [,.]( |$)/;

/** Throws an Error if the command line is invalid. */
function readOptions() {
    const { values } = parseArgs({
        options: {
            program: { type: 'string', default: 'build/clustersim' },
            designs: { type: 'string', default: '50' },
            every: { type: 'string', default: '1' },
        },
    });
    if (!/^\d{1,6}$/.test(values.designs) || !/^[1-9]\d{0,5}$/.test(values.every)) {
        throw new Error('--designs and --every: expected a whole number');
    }
    accessSync(values.program, constants.X_OK);
    return { path: resolve(values.program), designs: Number(values.designs), every: Number(values.every) };
}

/**
 * @param {string} path
 * @param {string} folder
 * @param {string[]} args
 */
function run(path, folder, ...args) {
    const { status, stdout, stderr } = spawnSync(path, args,
        { cwd: folder, encoding: 'utf8', maxBuffer: Infinity });
    if (status === null || status > 4) {
        throw new Error(`clustersim ${args.join(' ')} crashed in ${folder}: ${stderr}`);
    }
    return stdout;
}

/**
 * The names of a trace's entities, the longest first. Those of services for users are words.
 * @param {string} trace
 */
function namesIn(trace) {
    const names = [...trace.matchAll(/"kind":"declare".*?"subject":"(?!client|action)[^/"]*\/([^"]+)"/g)]
        .flatMap(match => [match[1] ?? '', (match[1] ?? '').replace('Milestone XProtect ', '')]);
    return [...new Set(names)].sort((one, other) => other.length - one.length);
}

/**
 * @param {string} sentence
 * @param {string[]} names
 */
function masked(sentence, names) {
    const escaped = names.map(name => name.replace(/[^\p{L}\p{N} ]/gu, '\\$&'));
    return sentence
        .replace(new RegExp(`(?<![\\w])(?:[Tt]he )?(?:${escaped.join('|')})(?![\\w])`, 'g'), 'NAME')
        .replace(/"[^"]*"|^.*(?=: No (service|role) is interrupted)/g, 'NAME')
        .replace(/\d[\d.,]*\d|\d/g, '#')
        .replace(/# (d|h|min|s)\b( # (h|min|s)\b)?/g, '# min')
        .replace(/NAME((, | and | on | - )NAME)+( and # more)?/g, 'NAME')
        .replace(/#((, | and | to )#)+/g, '#');
}

/**
 * The sentences of paragraphs, lists and cells. Titles, figures and pictures are none.
 * @param {string} markdown
 */
function sentencesOf(markdown) {
    return markdown.replace(/```[^]*?```/g, '').replace(/\\(.)|\*\*?/g, '$1').split(/\n| \| /)
        .map(line => line.replace(/^([-|]|\d\.) | \|$/g, '').trim())
        .filter(line => line.endsWith('.') && !line.startsWith('#'))
        .flatMap(line => line.split(/(?<=\.) (?=\S)/));
}

class Sentences {
    /** @type {Map<string, number>} */
    uses = new Map();

    /**
     * @param {string} page
     * @param {string} trace of a run of the same design
     */
    add(page, trace) {
        const names = namesIn(trace);
        for (const sentence of sentencesOf(page)) {
            const text = masked(sentence, names);
            this.uses.set(text, (this.uses.get(text) ?? 0) + 1);
        }
    }
}

/**
 * @param {ReturnType<typeof readOptions>} options
 * @param {string} folder
 * @param {Sentences} sentences
 */
function addLibrary({ path, every }, folder, sentences) {
    const files = readdirSync(LIBRARY, { recursive: true, encoding: 'utf8' }).sort()
        .filter(file => file.endsWith('.json')).map(file => join(LIBRARY, file))
        .filter(file => readFileSync(file, 'utf8').includes('"until"'));
    for (const file of files.filter((_, place) => place % every === 0)) {
        run(path, folder, 'run', file, '--runs', '10', '--quiet', '--short', '--report', 'run.md',
            '--trace', 'run.jsonl');
        const [page = ''] = readFileSync(join(folder, 'run.md'), 'utf8').split(/^## (Design|What happened)/m);
        sentences.add(page, readFileSync(join(folder, 'run.jsonl'), 'utf8'));
    }
}

/**
 * Every other design with XProtect has a target.
 * @param {ReturnType<typeof readOptions>} options
 * @param {string} folder
 * @param {Sentences} sentences
 */
function addSuites({ path, designs }, folder, sentences) {
    for (let seed = 1; seed <= designs; seed++) {
        const options = chooseOptions(new Random(seed));
        const target = seed % 2 === 0 && !['sql', 'generic'].includes(`${options.template}`) ? TARGET : [];
        const [design, tests] = [`design-${seed}.json`, `tests-${seed}`];
        run(path, folder, 'init', 'design', design, ...initArguments(options, []), ...target);
        run(path, folder, 'init', 'suite', tests, '--design', design);
        run(path, folder, 'test', tests, '--quiet', '--report', `${tests}.md`);
        const [pages = ''] = readFileSync(join(folder, `${tests}.md`), 'utf8').split(/^# Design and/m);
        sentences.add(pages, run(path, folder, 'run', join(tests, 'node-restart.json'), '--trace', '-'));
    }
}

function main() {
    let options;
    try {
        options = readOptions();
    } catch (error) {
        console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
        return 2;
    }
    const folder = mkdtempSync(join(tmpdir(), 'sentences-'));
    const sentences = new Sentences();
    addLibrary(options, folder, sentences);
    addSuites(options, folder, sentences);
    rmSync(folder, { recursive: true });
    const texts = [...sentences.uses.keys()].sort();
    for (const text of texts) {
        console.log(`${String(sentences.uses.get(text)).padStart(5)} ${text}`);
    }
    const wrong = texts.filter(text => FORBIDDEN.test(text));
    console.log(`${texts.length} distinct sentences`);
    wrong.forEach(text => console.error(`not for a customer: ${text}`));
    return wrong.length > 0 || texts.length === 0 ? 1 : 0;
}

process.exitCode = main();
