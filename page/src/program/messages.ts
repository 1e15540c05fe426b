/** What the page and its workers tell each other. */

/** Text files by name. */
export type Files = Readonly<Record<string, string>>;

export interface Command {
    readonly args: readonly string[];
    /** Texts, or the bytes of pictures. */
    readonly files: Readonly<Record<string, string | Uint8Array>>;
}

/** What a command leaves behind: `files` has those that it wrote. */
export interface Output {
    readonly status: number;
    readonly out: string;
    readonly err: string;
    readonly files: Files;
}

export interface Progress {
    readonly taken: number;
    readonly jobs: number;
}

export type ToWorker = { readonly module: WebAssembly.Module } | Command;
export type FromWorker =
    | { readonly progress: Progress }
    | { readonly output: Output }
    | { readonly failure: string };
