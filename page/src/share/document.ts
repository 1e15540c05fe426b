/**
 * Makes documents from a snapshot of the command that has their result, so another cover or format
 * needs no simulation.
 */
import type { Command, Output, Snapshot } from '../program/messages';
import { DEFERRED } from '../program/messages';
import type { Program } from '../program/program';
import { cover } from './cover';

/** As the value of `--report`, it leaves a snapshot. */
export const REPORT_FILE = `report${DEFERRED}`;
/** The kind of the commands that make such snapshots for a dialog. */
export const PREPARING = 'report';

export const FORMATS = { docx: 'Word', html: 'HTML' };
export type Format = keyof typeof FORMATS;

/** A document that the user can save. */
export interface Offer {
    /** "Test plan" */
    readonly label: string;
    /** For the name of the file, if the cover has no title: that of the design. */
    readonly subject: string;
    /** What follows it in that name, if not the label. */
    readonly suffix?: string;
    readonly hasConclusion: boolean;
    /** Stands for its result. */
    readonly key: string;
    readonly prepare: () => Promise<Snapshot>;
}

/** The program's message, without what only a command line has. */
function said({ err }: Output): Error {
    const text = err
        .replaceAll(/^clustersim: (see clustersim .*)?/gm, '')
        .replace('--logo "logo ', 'Logo "')
        .replace('--word-template "wordTemplate ', 'Word template "');
    return new Error(text.trim());
}

/** So many snapshots are kept. */
const KEPT = 8;
const snapshots = new Map<string, Snapshot>();

/** The snapshot that `run` leaves for `REPORT_FILE`. It runs only if `key` is new. */
export async function prepared(key: string, run: () => Promise<Output>): Promise<Snapshot> {
    let snapshot = snapshots.get(key);
    if (!snapshot) {
        const output = await run();
        snapshot = output.snapshots?.[REPORT_FILE];
        if (!snapshot) {
            throw said(output);
        }
    }
    snapshots.delete(key);
    snapshots.set(key, snapshot);
    for (const old of [...snapshots.keys()].slice(0, -KEPT)) {
        snapshots.delete(old);
    }
    return snapshot;
}

/** What an offer needs whose result comes from this command. */
export function resultOf(program: Program, { args, files }: Command) {
    const key = JSON.stringify([args, files]);
    const run = () => program.run([...args, '--report', REPORT_FILE], files, { kind: PREPARING });
    return { key, prepare: () => prepared(key, run) };
}

/** A result with the titles of the sections that the user can leave out. */
export interface Draft {
    readonly snapshot: Snapshot;
    readonly options: readonly string[];
    readonly sections: readonly string[];
}

export async function draftOf(program: Program, snapshot: Snapshot, isFull: boolean) {
    const options = isFull ? ['--full'] : [];
    const { out } = await program.run(options, {}, { kind: 'document', snapshot });
    return { snapshot, options, sections: [...new Set(out.split('\n').filter(Boolean))] };
}

function titlesOf(list = ''): readonly string[] {
    return list.split(',').flatMap((title) => title.trim().toLowerCase() || []);
}

export function isWanted(section: string): boolean {
    const [only, title] = [titlesOf(cover.texts.sections), section.toLowerCase()];
    return !titlesOf(cover.texts.without).includes(title) && (!only.length || only.includes(title));
}

/** What was left out of other documents stays left out. */
export function setWanted({ sections }: Draft, section: string, isNowWanted: boolean): void {
    const own = titlesOf(sections.join());
    const others = titlesOf(cover.texts.without).filter((title) => !own.includes(title));
    const unwanted = sections.filter((one) => !(one === section ? isNowWanted : isWanted(one)));
    cover.change({ sections: '', without: [...others, ...unwanted].join(', ') });
}

/** The document with the cover, and what it lacks, if anything. */
export async function make(program: Program, offer: Offer, draft: Draft, format: Format) {
    const { snapshot, options, sections } = draft;
    const { args, files } = await cover.command({
        sections: '',
        without: sections.filter((one) => !isWanted(one)).join(),
        ...(!offer.hasConclusion && { conclusion: '' }),
        ...(format !== 'docx' && { wordTemplate: '' }),
    });
    const name = `document.${format}`;
    const line = [...options, ...args, '--report', name];
    const output = await program.run(line, files, { kind: 'document', snapshot });
    const content = output.bytes?.[name] ?? output.files[name];
    if (content === undefined) {
        throw said(output);
    }
    return { content, lack: /was written (.*)/.exec(output.err)?.[1] };
}
