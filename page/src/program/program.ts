/** The simulator in the browser: command lines in, output and files out. */
import { Lane } from './lane';
import { addToMemo, memoFor } from './memo';
import type { Command, Progress } from './messages';
import { unpack } from './unpack';

export interface Options {
    /** Commands of one kind replace each other; those of different kinds run side by side. */
    readonly kind?: string;
    readonly onProgress?: (progress: Progress) => void;
    readonly mounted?: Command['mounted'];
    readonly snapshot?: Command['snapshot'];
}

export class Program {
    readonly #module: ReturnType<typeof unpack>;
    readonly #lanes = new Map<string, Lane>();
    #background: Program | undefined;

    constructor(module = unpack()) {
        this.#module = module;
        this.#module.catch(() => undefined); // each command reports it
    }

    /** The same program, whose commands never replace those that the user has started. */
    get background(): Program {
        return (this.#background ??= new Program(this.#module));
    }

    /**
     * Runs `clustersim ARGS` in a folder that has only `files`. Rejects with `Cancelled` if a newer
     * command of the same kind starts first, or after `cancel`.
     */
    async run(args: Command['args'], files: Command['files'] = {}, options: Options = {}) {
        const { kind = args[0] ?? '', onProgress = () => undefined, mounted, snapshot } = options;
        const command = { args, files, mounted, snapshot, memo: memoFor(args) };
        const output = await this.#lane(kind).run(command, onProgress);
        if (output.memo?.size) {
            addToMemo(output.memo);
        }
        return output;
    }

    cancel(kind: string): void {
        this.#lanes.get(kind)?.cancel();
    }

    #lane(kind: string): Lane {
        const lane = this.#lanes.get(kind) ?? new Lane(this.#module);
        this.#lanes.set(kind, lane);
        return lane;
    }
}
