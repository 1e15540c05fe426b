/** The kinds of random failure of a design, with the times that a campaign has used for them. */
import { seconds } from '../failures/duration';
import { type Design, isObject, type Json, objectOf, textOf } from '../state/scenario';
import type { Inputs } from './screen';

export const YEAR_S = seconds('1y');

export interface Kind {
    /** Its member of "Failures". */
    readonly id: string;
    readonly title: string;
    /** The parts that it applies to. */
    readonly parts: string;
    /** One that the design defines with "Do" has no defaults. */
    readonly isOwn: boolean;
    /** Of each part. Without repair times, it recovers by itself. */
    readonly times: Readonly<Record<'Every' | 'Repair', readonly string[]>>;
}

/** In seconds; undefined for "never", and for distributions that only the JSON shows. */
export function meanOf(time: Json | undefined): number | undefined {
    const text = textOf(isObject(time) ? time.value : time);
    const [, list] = /^(?:(?:exponential|triangular|uniform)\()?(\d[^()]*)\)?$/.exec(text) ?? [];
    const all = list?.split(',').map(seconds);
    return all && all.reduce((sum, one) => sum + one) / all.length;
}

function kindOf(process: string): string {
    return process.replace(/ of .*/, '');
}

/** `reference` is the output of `clustersim docs failures`. The most uncertain kinds come first. */
export function kindsOf(design: Design, inputs: Inputs, reference: string): readonly Kind[] {
    const rows = reference.split('\n').map((line) => line.split('|').map((cell) => cell.trim()));
    const given = objectOf(design.Failures);
    const names = [...inputs.guesses, ...inputs.failures].map(({ name }) => name);
    const idOf = (name: string) => (objectOf(given[name]).Do ? name : kindOf(name));
    return [...new Set(names.map(idOf))].flatMap((id) => {
        const [, , words = id, parts = ''] = rows.find((cells) => cells[1] === id) ?? [];
        const all = inputs.failures.filter(({ name }) => idOf(name) === id);
        // A process with values of its own says nothing about its kind.
        const usual = all.filter(({ name }) => name === id || !(name in given));
        const title = words.charAt(0).toUpperCase() + words.slice(1);
        const isOwn = objectOf(given[id]).Do !== undefined;
        const Every = usual.map(({ every }) => every);
        const Repair = usual.flatMap(({ repair }) => repair ?? []);
        return usual.length ? [{ id, title, parts, isOwn, times: { Every, Repair } }] : [];
    });
}
