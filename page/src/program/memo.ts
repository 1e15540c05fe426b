/**
 * What assessments have simulated (study/memo.h), so that another price, budget or limit repeats
 * little. The browser keeps it for a reload. Only the program that wrote it can read it.
 */
import { keep, kept } from '../state/kept-files';
import type { Memo } from './messages';

const KEY = 'memo';
/** The oldest results go beyond it. An assessment leaves about 5 MB. */
const MOST_BYTES = 48 << 20;

interface Kept {
    readonly program: number;
    readonly memo: Memo;
}

let memo: Memo = new Map();
let checksum: number | undefined;

function programChecksum(): number {
    if (checksum === undefined) {
        const text = document.getElementById('program')?.textContent ?? '';
        checksum = text.length;
        for (let at = 0; at < text.length; at++) {
            checksum = (Math.imul(checksum, 31) + text.charCodeAt(at)) | 0;
        }
    }
    return checksum;
}

export async function restoreMemo(): Promise<void> {
    const earlier = (await kept(KEY)) as Partial<Kept> | undefined;
    if (earlier?.memo && earlier.program === programChecksum()) {
        memo = new Map([...earlier.memo, ...memo]);
    }
}

/** Undefined for a command that doesn't search. */
export function memoFor(args: readonly string[]): Memo | undefined {
    const assesses = args[0] === 'assess' && !args.includes('--list');
    return assesses || args.includes('--architectures') ? memo : undefined;
}

export function addToMemo(more: Memo): void {
    const all = new Map([...memo, ...more]);
    let bytes = [...all.values()].reduce((sum, { length }) => sum + length, 0);
    for (const [key, { length }] of all) {
        if (bytes > MOST_BYTES) {
            all.delete(key);
            bytes -= length;
        }
    }
    memo = all;
    void keep(KEY, () => Promise.resolve({ program: programChecksum(), memo } satisfies Kept));
}
