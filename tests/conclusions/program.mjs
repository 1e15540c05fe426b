// Runs the program in the folder of one design. A command is run once, however often it is asked for.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * A design, or the output of --json. A result also has `command`, the line that made it, and
 * `exitStatus`. That of `test` is its last line, with the others as `cases`.
 * @typedef {any} Json
 */

const ANSWERS = [0, 1, 4]; // exit statuses: met, not met, undecided
const HANG_MS = 20 * 60 * 1000;

/** @param {string} word */
const quoted = word => (/^[\w.,:=%/-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * The arguments of a command that the program has printed.
 * @param {string} line
 */
export function argumentsOf(line) {
    const words = line.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|[^\s"'])+/g) ?? [];
    return words.slice(1).map(word => word.replace(/"((?:\\.|[^"\\])*)"|'([^']*)'/g,
        (_, double, single) => single ?? double.replace(/\\(["\\$`])/g, '$1')));
}

/** The program gave no answer: it refused its input, or crashed. */
export class CommandError extends Error {
    /**
     * @param {string} command
     * @param {string} message
     */
    constructor(command, message) {
        super(message);
        this.command = command;
    }
}

/** The phrases that were found in the program. @type {Set<string>} */
const PRINTABLE = new Set();

export class Program {
    /** @type {Map<string, {args: string[], command: string, text: string, exitStatus: number}>} */
    #outputs = new Map();

    /** Falsifies each result while it is set. @type {((result: Json) => void) | undefined} */
    doctor;

    /**
     * @param {string} path absolute
     * @param {string} folder exists, and is empty
     */
    constructor(path, folder) {
        this.path = path;
        this.folder = folder;
    }

    /**
     * @param {string[]} args
     */
    #output(args) {
        const command = ['clustersim', ...args].map(quoted).join(' ');
        const known = this.#outputs.get(command);
        if (known) {
            return known;
        }
        const run = spawnSync(this.path, args,
            { cwd: this.folder, encoding: 'utf8', maxBuffer: Infinity, timeout: HANG_MS });
        if (run.status === null || !ANSWERS.includes(run.status) || !run.stdout) {
            const end = run.error?.message ?? run.signal ?? `exit status ${run.status}`;
            throw new CommandError(command, `no answer (${end}): ${run.stderr?.trim()}`);
        }
        const output = { args, command, text: run.stdout, exitStatus: run.status };
        this.#outputs.set(command, output);
        return output;
    }

    /**
     * What the command prints. Throws a CommandError.
     * @param {string[]} args
     */
    text(args) {
        const result = { ...this.#output(args) };
        this.doctor?.(result);
        return result;
    }

    /**
     * The same with --json.
     * @param {string[]} args
     * @returns {Json}
     */
    json(args) {
        const { command, text, exitStatus } = this.#output([...args, '--json']);
        const parts = (args[0] === 'test' ? text.trim().split('\n') : [text]).map(it => JSON.parse(it));
        const result = { cases: parts.slice(0, -1), ...parts.at(-1), command, exitStatus };
        this.doctor?.(result);
        return result;
    }

    /**
     * Whether the text has one of the phrases. Throws an Error if the program can't print one of them
     * any more, because the check would then pass without looking.
     * @param {string} text
     * @param {...string} phrases each is a part of one text of the program, without placeholders
     */
    says(text, ...phrases) {
        for (const phrase of phrases.filter(one => !PRINTABLE.has(one))) {
            if (!readFileSync(this.path).includes(phrase)) {
                throw new Error(`The program no longer says "${phrase}". Update the check.`);
            }
            PRINTABLE.add(phrase);
        }
        return phrases.some(phrase => text.includes(phrase));
    }

    /** Each result that `json` has given so far. */
    * results() {
        for (const { args } of this.#outputs.values()) {
            if (args.at(-1) === '--json') {
                yield this.json(args.slice(0, -1));
            }
        }
    }

    /**
     * @param {string} file
     * @returns {Json}
     */
    read(file) {
        return JSON.parse(readFileSync(join(this.folder, file), 'utf8'));
    }

    /**
     * @param {string} file
     * @param {Json} content
     */
    write(file, content) {
        writeFileSync(join(this.folder, file), `${JSON.stringify(content, null, 2)}\n`);
    }
}
