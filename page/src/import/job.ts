/**
 * Runs `import` on the files that the user chose. It goes on while another tab is shown. The files
 * are kept for a reload, but are no part of the scenario, which is saved and shared.
 */
import { Cancelled } from '../program/lane';
import type { Command, DiskFile, Output, Progress } from '../program/messages';
import { FOLDER } from '../program/messages';
import type { Options, Program } from '../program/program';
import { copyOf, keep, kept } from '../state/kept-files';
import { operandsOf } from './chosen';
import { inPageWords } from './messages';
import type { Result } from './result';

const KIND = 'import';
const PICTURE_FILE = 'timeline.svg';
/** Larger files are not copied into the browser's storage. */
const MOST_KEPT_MB = 100;
const SETTINGS_KEY = `${KIND} settings`;

/** The options of the command, by their names. An empty one isn't given. */
export type Settings = Readonly<
    Record<'zone' | 'log-zone' | 'errorlog-zone' | 'event-zone' | 'node' | 'incident', string> & {
        replay: boolean;
    }
>;

const USUAL: Settings = {
    ...{ zone: '', 'log-zone': '', 'errorlog-zone': '', 'event-zone': '' },
    ...{ node: '', incident: '', replay: false },
};

export interface Shown {
    readonly settings: Settings;
    readonly result: Result;
    /** The timeline of the chosen incident, as SVG. */
    readonly picture: string | undefined;
}

export class Job {
    readonly listeners = new Set<() => void>();
    files: readonly DiskFile[] = [];
    /** Counts how often the files were replaced. */
    opened = 0;
    /** Whether a reload keeps the files; undefined until that is known. */
    keeping: string | undefined;
    settings = USUAL;
    /** It stays while the files are read with other settings. */
    shown: Shown | undefined;
    isRunning = false;
    progress: Progress | undefined;
    error: string | undefined;
    /** Each command reads all files again, which takes seconds for large logs. */
    readonly #known = new Map<string, Shown>();
    /** What was last read with success. */
    #last: { files: readonly DiskFile[]; settings: Settings; isKept: Promise<boolean> } | undefined;

    constructor(readonly program: Program) {}

    /** Replaces the files. False: nothing in them can be used. */
    async open(files: readonly DiskFile[], settings = USUAL): Promise<boolean> {
        this.#take(files);
        return this.#read({ ...settings, incident: '', replay: false });
    }

    /** Shows the files that were last read, also before a reload; none after `close`. */
    async restore(): Promise<void> {
        this.#take([]);
        const { opened } = this;
        const last = this.#last ?? {
            files: (await kept(KIND)) as readonly DiskFile[] | undefined,
            settings: (await kept(SETTINGS_KEY)) as Settings | undefined,
        };
        if (opened === this.opened && last.files?.length) {
            this.#take(last.files);
            this.#last ??= { files: last.files, settings: USUAL, isKept: Promise.resolve(true) };
            await this.#read({ ...USUAL, ...last.settings });
        }
    }

    /** The browser forgets the files, too. */
    close(): void {
        this.#take([]);
        this.#last = undefined;
        void keep(KIND);
        void keep(SETTINGS_KEY);
    }

    #take(files: readonly DiskFile[]): void {
        this.cancel();
        this.#known.clear();
        this.opened++;
        [this.files, this.settings] = [files, USUAL];
        this.shown = this.error = this.keeping = undefined;
        this.#changed();
    }

    async #keep(settings: Settings, { files: read }: Result): Promise<void> {
        const { files, opened } = this;
        // A file that is no log may hold passwords, as a camera report does.
        const others = read.filter(({ format }) => format === 'other').map(({ name }) => name);
        const used = files.filter(
            ({ name }) =>
                name.endsWith('configuration.json') ||
                !others.some((other) => `/${name}`.endsWith(`/${other.replace(/^\.\//, '')}`)),
        );
        const isSmall = used.reduce((sum, { data }) => sum + data.size, 0) <= MOST_KEPT_MB * 1e6;
        const copies = () =>
            Promise.all(used.map(async ({ name, data }) => ({ name, data: await copyOf(data) })));
        const isKept =
            this.#last?.files === files
                ? this.#last.isKept
                : keep(KIND, isSmall ? copies : undefined);
        this.#last = { files, settings, isKept };
        await keep(SETTINGS_KEY, () => Promise.resolve(settings));
        const refusal = isSmall ? 'the browser refuses them' : `they exceed ${MOST_KEPT_MB} MB`;
        const keeping = (await isKept)
            ? 'This browser keeps a copy of the files until you close them.'
            : `The files are gone after a reload: ${refusal}.`;
        if (opened === this.opened) {
            this.keeping = keeping;
            this.#changed();
        }
    }

    /** Shows the same files with other settings. A replay belongs to its incident. */
    change(settings: Partial<Settings> = {}): void {
        const replay = this.settings.replay && settings.incident === undefined;
        void this.#read({ ...this.settings, replay, ...settings });
    }

    /** Returns to what is shown. */
    cancel(): void {
        this.program.cancel(KIND);
        this.isRunning = false;
        this.settings = this.shown?.settings ?? this.settings;
        this.#changed();
    }

    /** `import` of the files with these settings. `args` name their own files below `FOLDER`. */
    run(settings: Settings, { args, files }: Command, options: Options): Promise<Output> {
        const given = Object.entries(settings).filter(([, value]) => value);
        const line = [
            ...['import', '--json'],
            ...given.map(([name, value]) => (value === true ? `--${name}` : `--${name}=${value}`)),
            ...args,
            ...['--', ...operandsOf(this.files)],
        ];
        return this.program.run(line, files, { ...options, mounted: this.files });
    }

    async #read(settings: Settings): Promise<boolean> {
        const key = JSON.stringify(settings);
        this.program.cancel(KIND);
        [this.settings, this.error, this.progress] = [settings, undefined, undefined];
        this.isRunning = !this.#known.has(key);
        try {
            const shown = this.#known.get(key) ?? (await this.#ask(settings));
            this.#known.set(key, shown);
            this.shown = shown;
            void this.#keep(settings, shown.result);
        } catch (error) {
            if (error instanceof Cancelled) {
                return true;
            }
            this.error = error instanceof Error ? error.message : String(error);
            this.settings = this.shown?.settings ?? settings;
        }
        this.isRunning = false;
        this.#changed();
        return this.error === undefined;
    }

    async #ask(settings: Settings): Promise<Shown> {
        const args = settings.incident ? ['--report', `${FOLDER}/${PICTURE_FILE}`] : [];
        const onProgress = (progress: Progress) => {
            this.progress = progress;
            this.#changed();
        };
        this.#changed();
        const output = await this.run(settings, { args, files: {} }, { kind: KIND, onProgress });
        if (output.status !== 0) {
            throw new Error(inPageWords(output.err));
        }
        const result = JSON.parse(output.out) as Result;
        return { settings, result, picture: output.files[PICTURE_FILE] };
    }

    #changed(): void {
        for (const listener of this.listeners) {
            listener();
        }
    }
}

let job: Job | undefined;

/** The page has one import at a time. It begins with the files from before a reload. */
export function importOf(program: Program): Job {
    if (!job) {
        job = new Job(program);
        void job.restore();
    }
    return job;
}
