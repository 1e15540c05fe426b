/**
 * One run of `assess`: for the answer alone, or with snapshots for its documents, which need more
 * simulations. It belongs to no component: it goes on while another tab is shown.
 */
import { Cancelled } from '../program/lane';
import type { Files, Output, Progress, Snapshot } from '../program/messages';
import { DEFERRED } from '../program/messages';
import type { Program } from '../program/program';
import { stemOf } from '../share/download';
import {
    type Design,
    DESIGN_FILE,
    fileOf,
    isEqual,
    nameOf,
    type Scenario,
    SCENARIO_FILE,
} from '../state/scenario';
import type { Result } from './result';

export const DOCUMENT_FILE = `assessment${DEFERRED}`;
export const PLAN_FILE = `test-plan${DEFERRED}`;
export const IMPROVED_FILE = 'improved.json';
const FOR_ANSWER = ['--no-test-plan', '--save', IMPROVED_FILE];
const FOR_DOCUMENTS = ['--report', DOCUMENT_FILE, '--test-plan', PLAN_FILE];
const LANE = 'assessment';
/** So many keep their results, for "Undo". */
const KEPT = 8;

/** What decides the result. */
export interface Question {
    readonly design: Design;
    readonly forbidden: readonly string[];
}

export interface Documents {
    /** They have its summary. */
    readonly scenario: Scenario | undefined;
}

export function forbiddingArgs({ forbidden }: Question): readonly string[] {
    return forbidden.flatMap((id) => ['--forbid', id]);
}

/** The documents name this file, so it is the one that "Save" writes. */
function fileNameOf(design: Design): string {
    const name = `${stemOf(nameOf(design))}.json`;
    return ['.json', IMPROVED_FILE, SCENARIO_FILE].includes(name) ? DESIGN_FILE : name;
}

export class Job {
    isRunning = false;
    /** By the user: it doesn't start again by itself. */
    isCancelled = false;
    /** The stage, and the present round of simulations in it. */
    progress: Progress | undefined;
    result: Result | undefined;
    files: Files = {};
    /** What the program says instead of a result. */
    error: string | undefined;
    readonly listeners = new Set<() => void>();

    /** Stands for the present start; an earlier one must not go on. */
    #attempt: object | undefined;
    #snapshots: Output['snapshots'];

    constructor(
        private readonly program: Program,
        readonly question: Question,
        readonly documents: Documents | undefined,
    ) {}

    start(): void {
        if (this.isRunning || this.result) {
            return;
        }
        for (const other of jobs) {
            other.stop(); // they share the lane
        }
        const attempt = {};
        this.#attempt = attempt;
        this.isRunning = true;
        this.isCancelled = false;
        this.error = this.progress = undefined;
        this.#changed();
        const end = (reason?: unknown) => {
            if (this.#attempt === attempt) {
                const isError = reason instanceof Error && !(reason instanceof Cancelled);
                this.error = isError ? reason.message : undefined;
                this.stop();
            }
        };
        this.#run().then(end, end);
    }

    cancel(): void {
        this.isCancelled = true;
        this.stop();
    }

    stop(): void {
        if (this.isRunning) {
            this.#attempt = undefined;
            this.isRunning = false;
            this.program.cancel(LANE);
            this.#changed();
        }
    }

    /** Of a document, once the job has ended. It waits through "Cancel" and "Start again". */
    snapshot(file: string): Promise<Snapshot> {
        this.start();
        return new Promise((resolve, reject) => {
            const look = () => {
                const snapshot = this.#snapshots?.[file];
                if (snapshot) {
                    resolve(snapshot);
                } else if (this.error !== undefined) {
                    reject(new Error(this.error));
                } else {
                    return;
                }
                this.listeners.delete(look);
            };
            this.listeners.add(look);
            look();
        });
    }

    async #run(): Promise<void> {
        const { question, documents } = this;
        const { design } = question;
        const scenario = documents?.scenario;
        const args = [
            ...['assess', fileNameOf(design), '--json'],
            ...(documents ? FOR_DOCUMENTS : FOR_ANSWER),
            ...forbiddingArgs(question),
            ...(scenario ? ['--scenario', SCENARIO_FILE] : []),
        ];
        const input = {
            ...(scenario && { [SCENARIO_FILE]: fileOf(scenario) }),
            [fileNameOf(design)]: fileOf(design),
        };
        const onProgress = (progress: Progress) => {
            this.progress = progress;
            this.#changed();
        };
        const output = await this.program.run(args, input, { kind: LANE, onProgress });
        const { out, err, files, snapshots } = output;
        if (!out.startsWith('{') || (documents && !snapshots?.[DOCUMENT_FILE])) {
            throw new Error(err);
        }
        this.result = JSON.parse(out) as Result;
        this.files = files;
        this.#snapshots = snapshots;
    }

    #changed(): void {
        for (const listener of this.listeners) {
            listener();
        }
    }
}

/** The last used last. */
let jobs: readonly Job[] = [];

/** The job that answers a question, as far as it has come. */
export function jobOf(program: Program, question: Question, documents?: Documents): Job {
    const key = JSON.stringify([question, documents]);
    const job =
        jobs.find((one) => JSON.stringify([one.question, one.documents]) === key) ??
        new Job(program, question, documents);
    const others = jobs.filter((one) => one !== job);
    const useful = others.filter(({ result, isRunning }) => isRunning || result);
    jobs = [...useful.slice(1 - KEPT), job];
    return job;
}

/** Nobody waits for the assessment of a design that was changed. */
export function stopOtherJobs(design: Design): void {
    for (const job of jobs) {
        if (!isEqual(job.question.design, design)) {
            job.stop();
        }
    }
}
