/** What the page and its workers tell each other. */

/** Text files by name. */
export type Files = Readonly<Record<string, string>>;

/** Where a command finds its `files`, and writes its own. */
export const FOLDER = '/files';

/** A file on the user's disk, with its path below what the user chose. */
export interface DiskFile {
    readonly name: string;
    readonly data: File;
}

/** A report whose name ends so is not written: the command leaves a snapshot in its place. */
export const DEFERRED = '.deferred.html';

/** A command at the moment when it has its result: see cli/deferred.h. */
export interface Snapshot {
    /** Compressed: an assessment has 70 MB and more, of which most is no longer used. */
    readonly memory: ArrayBuffer;
    readonly stack: number;
}

export type Memo = Map<string, Uint8Array>;

export interface Command {
    readonly args: readonly string[];
    /** Texts, or the bytes of pictures. */
    readonly files: Readonly<Record<string, string | Uint8Array>>;
    /**
     * They are read from the disk piece by piece, and the progress counts their bytes. The command
     * runs in a read-only folder of them, and not in `FOLDER`.
     */
    readonly mounted?: readonly DiskFile[] | undefined;
    /** It goes on from there, and `args` are the options of a report. */
    readonly snapshot?: Snapshot | undefined;
    readonly memo?: Memo | undefined;
}

/** What a command leaves behind: `files` has those that it wrote. */
export interface Output {
    readonly status: number;
    readonly out: string;
    readonly err: string;
    readonly files: Files;
    /** The Word files that it wrote. */
    readonly bytes?: Readonly<Record<string, Uint8Array<ArrayBuffer>>>;
    /** By the names of their reports, without the folder. */
    readonly snapshots?: Readonly<Record<string, Snapshot>>;
    /** What it added to the memo. */
    readonly memo?: Memo;
}

export interface Progress {
    readonly taken: number;
    readonly jobs: number;
    /** Of a command that has stages, from 1. The jobs are those of one round in it. */
    readonly stage?: number;
}

export type ToWorker = { readonly module: WebAssembly.Module } | Command;
export type FromWorker =
    | { readonly progress: Progress }
    | { readonly output: Output }
    | { readonly failure: string };
