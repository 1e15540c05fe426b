/** A worker that runs one command at a time. A newer command replaces the one that still runs. */
import type { Command, FromWorker, Output, Progress } from './messages';
import ProgramWorker from './worker?worker&inline';

/** Why a command has no result: a newer one of its kind replaced it, or somebody cancelled it. */
export class Cancelled extends Error {}

interface Job {
    readonly onProgress: (progress: Progress) => void;
    readonly resolve: (output: Output) => void;
    readonly reject: (reason: Error) => void;
}

function stopped(reason: string): string {
    return `The simulator stopped (${reason}). Close other tabs to free memory, then try again.`;
}

export class Lane {
    #worker: Worker;
    #job: Job | undefined;

    constructor(private readonly module: Promise<WebAssembly.Module>) {
        this.#worker = this.#start();
    }

    run(command: Command, onProgress: Job['onProgress']): Promise<Output> {
        this.cancel();
        return new Promise((resolve, reject) => {
            const job = { onProgress, resolve, reject };
            this.#job = job;
            this.module.then(() => {
                if (this.#job === job) {
                    this.#worker.postMessage(command);
                }
            }, reject);
        });
    }

    cancel(): void {
        if (this.#job) {
            this.#worker.terminate();
            this.#worker = this.#start();
            this.#take()?.reject(new Cancelled());
        }
    }

    #start(): Worker {
        const worker = new ProgramWorker();
        worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => {
            if ('progress' in data) {
                this.#job?.onProgress(data.progress);
            } else if ('failure' in data) {
                this.#take()?.reject(new Error(stopped(data.failure)));
            } else {
                this.#take()?.resolve(data.output);
            }
        });
        worker.addEventListener('error', (event) => {
            this.#take()?.reject(new Error(event.message));
        });
        this.module.then(
            (module) => {
                worker.postMessage({ module });
            },
            () => undefined, // `run` reports it
        );
        return worker;
    }

    #take(): Job | undefined {
        const job = this.#job;
        this.#job = undefined;
        return job;
    }
}
