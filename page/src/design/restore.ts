/**
 * Going back from an option that was tried. An option takes others with it, as an availability
 * group does the mirror. So the design is rebuilt from the last one that had the wanted value, with
 * all other changes since then.
 */
import { causeOf, noteCause } from '../state/causes';
import { merged } from '../state/merge';
import { type Design, isEqual } from '../state/scenario';
import { detailsOf } from './details';
import { type Options, optionsOf } from './options';

/** Gives a design these options in the usual way; undefined if that isn't possible. */
type Change = (design: Design, changed: Options) => Promise<Design | undefined>;

function valuesOf(design: Design): Options {
    return { ...optionsOf(design), ...detailsOf(design) };
}

function chosenOf(changed: Options | undefined): string | undefined {
    return Object.keys(changed ?? {}).at(-1);
}

/** The last design with this value, if only the form has changed the option since; else -1. */
function startOf(designs: readonly Design[], option: string, wanted: unknown): number {
    const values = designs.map((design) => valuesOf(design)[option]);
    for (let at = designs.length - 1; at > 0 && values[at] !== wanted; at--) {
        const design = designs[at];
        if (values[at] !== values[at - 1] && design && chosenOf(causeOf(design)) !== option) {
            return -1;
        }
        if (values[at - 1] === wanted) {
            return at - 1;
        }
    }
    return -1;
}

/** `designs` end with the present one. Undefined if the option doesn't go back, or can't. */
export async function restored(
    designs: readonly Design[],
    changed: Options,
    change: Change,
): Promise<Design | undefined> {
    const option = chosenOf(changed) ?? '';
    const start = startOf(designs, option, changed[option]);
    const rebuilt = designs.slice(0, start + 1);
    for (const [step, after] of designs.slice(start + 1).entries()) {
        const [before, last, cause] = [designs[start + step], rebuilt.at(-1), causeOf(after)];
        if (!before || !last) {
            return undefined;
        }
        if (isEqual(before, after) || chosenOf(cause) === option) {
            continue;
        }
        const next = cause
            ? ((await restored(rebuilt, cause, change)) ?? (await change(last, cause)))
            : merged(before, after, last);
        if (!next) {
            return undefined;
        }
        const own = { ...next };
        if (cause) {
            noteCause(own, cause);
        }
        rebuilt.push(own);
    }
    const design = rebuilt.at(-1);
    const values = design && valuesOf(design);
    const fits = Object.entries(changed).every(([name, value]) => values?.[name] === value);
    return design && fits ? { ...design } : undefined;
}
