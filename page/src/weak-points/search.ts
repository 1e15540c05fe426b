/**
 * The search for the weak points of a design: single failures first, then the pairs in shards on
 * several workers. It belongs to no component, so it goes on while a row is replayed.
 */
import { Cancelled } from '../program/lane';
import type { Command, Output, Progress } from '../program/messages';
import type { Program } from '../program/program';
import { type Design, DESIGN_FILE, fileOf } from '../state/scenario';
import type { Result } from './result';

/** One processor is left for the page and for replays. Each worker needs up to 300 MB. */
const WORKERS = Math.min(Math.max(navigator.hardwareConcurrency - 1, 1), 8);
/** Each shard simulates the single failures again. "Cancel" loses only unfinished shards. */
const SHARDS = Math.max(WORKERS, 4);
const LANES = Array.from({ length: WORKERS }, (_, index) => `weak points ${index}`);
/** So many designs keep their results, for "Undo". */
const KEPT = 8;

export type Stage = 'singles' | 'pairs' | 'merge' | 'done';

export class Search {
    stage: Stage = 'singles';
    isRunning = false;
    /** By the user: it doesn't go on by itself. */
    isCancelled = false;
    /** Of single failures only, until the stage is "done". */
    result: Result | undefined;
    /** What the program says instead of the next result. */
    error: string | undefined;
    readonly listeners = new Set<() => void>();

    readonly #parts: Record<string, string> = {};
    /** The part of each shard that is done, from 0 to 1. */
    readonly #progress = new Array<number>(SHARDS).fill(0);
    /** Stands for the present start; the commands of an earlier one must not go on. */
    #attempt: object | undefined;

    constructor(
        private readonly program: Program,
        readonly design: Design,
    ) {}

    /** Of the pairs, from 0 to 1; undefined in the other stages. */
    get progress(): number | undefined {
        const sum = this.#progress.reduce((before, part) => before + part);
        return this.stage === 'pairs' ? sum / SHARDS : undefined;
    }

    /** The command that gives `result` again, without simulating the pairs again. */
    get command(): Command {
        return this.stage === 'done' ? this.#merge() : this.#search('--single-only');
    }

    /** Goes on where it has stopped. */
    start(): void {
        if (this.isRunning || this.stage === 'done') {
            return;
        }
        stopOtherSearches(this.design); // they share the lanes
        const attempt = {};
        this.#attempt = attempt;
        this.isRunning = true;
        this.isCancelled = false;
        this.error = undefined;
        this.#changed();
        const end = (reason?: unknown) => {
            if (this.#attempt === attempt) {
                const isError = reason instanceof Error && !(reason instanceof Cancelled);
                this.error = isError ? reason.message : undefined;
                this.stop();
            }
        };
        this.#stages().then(end, end);
    }

    cancel(): void {
        this.isCancelled = true;
        this.stop();
    }

    stop(): void {
        if (this.isRunning) {
            this.#attempt = undefined;
            this.isRunning = false;
            for (const lane of LANES) {
                this.program.cancel(lane);
            }
            this.#changed();
        }
    }

    async #stages(): Promise<void> {
        if (this.stage === 'singles') {
            await this.#show(this.#search('--single-only'), 'pairs');
        }
        const waiting = [...this.#progress.keys()].filter((one) => !(partOf(one) in this.#parts));
        for (const shard of waiting) {
            this.#progress[shard] = 0;
        }
        const work = async (lane: string) => {
            for (let shard; (shard = waiting.shift()) !== undefined; ) {
                await this.#simulate(shard, lane);
            }
        };
        await Promise.all(LANES.map(work));
        this.stage = 'merge';
        this.#changed();
        await this.#show(this.#merge(), 'done');
    }

    async #show({ args, files }: Command, next: Stage): Promise<void> {
        const { out, err } = await this.#run({ args: [...args, '--json'], files });
        if (!out.startsWith('{')) {
            throw new Error(err);
        }
        this.result = JSON.parse(out) as Result;
        this.stage = next;
        this.#changed();
    }

    async #simulate(shard: number, lane: string): Promise<void> {
        const name = partOf(shard);
        const command = this.#search('--shard', `${shard + 1}/${SHARDS}`, '--part', name);
        // A job is a failure: first all of them alone, then the shard's with each other one.
        const { files, err } = await this.#run(command, lane, ({ taken, jobs }) => {
            if (jobs < (this.result?.failures.length ?? 0)) {
                this.#progress[shard] = Math.max(taken / jobs, this.#progress[shard] ?? 0);
                this.#changed();
            }
        });
        if (files[name] === undefined) {
            throw new Error(err);
        }
        this.#parts[name] = files[name];
        this.#progress[shard] = 1;
        this.#changed();
    }

    #run(
        { args, files }: Command,
        kind = LANES[0] ?? '',
        onProgress: (progress: Progress) => void = () => undefined,
    ): Promise<Output> {
        return this.program.run(args, files, { kind, onProgress });
    }

    #changed(): void {
        for (const listener of this.listeners) {
            listener();
        }
    }

    #search(...options: readonly string[]): Command {
        const files = { [DESIGN_FILE]: fileOf(this.design) };
        return { args: ['weak-points', DESIGN_FILE, ...options], files };
    }

    #merge(): Command {
        const files = { ...this.#search().files, ...this.#parts };
        return { args: ['merge', ...Object.keys(this.#parts)], files };
    }
}

function partOf(shard: number): string {
    return `part-${shard + 1}`;
}

/** By the text of the design, the last used last. */
const searches = new Map<string, Search>();

/** The search of a design, as far as it has come. */
export function searchOf(program: Program, design: Design): Search {
    const key = JSON.stringify(design);
    const search = searches.get(key) ?? new Search(program, design);
    searches.delete(key);
    searches.set(key, search);
    for (const old of [...searches.keys()].slice(0, -KEPT)) {
        searches.delete(old);
    }
    return search;
}

/** Nobody waits for the weak points of a design that was changed. */
export function stopOtherSearches(design: Design): void {
    const own = searches.get(JSON.stringify(design));
    for (const search of searches.values()) {
        if (search !== own) {
            search.stop();
        }
    }
}
