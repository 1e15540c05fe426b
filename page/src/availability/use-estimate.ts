/** Simulates few years first, then more. Each result replaces the one before. */
import { useEffect, useState } from 'preact/hooks';
import { useLast } from '../parts/use-last';
import { Cancelled } from '../program/lane';
import type { Files, Output, Progress } from '../program/messages';
import type { Program } from '../program/program';
import type { Inputs } from './screen';

interface Result<Screen> {
    readonly screen: Screen | undefined;
    /** What the program says instead. */
    readonly error: string | undefined;
}

export interface EstimateState<Screen> extends Result<Screen> {
    /** What `screen` is based on; 0 while it is still that of the files before. */
    readonly shownYears: number;
    readonly isPreliminary: boolean;
    readonly isRunning: boolean;
    /** Years that are simulated now, and the part of them that is done. */
    readonly years: number;
    readonly part: number;
    readonly cancel: () => void;
    /** Undefined if nothing is left to simulate. */
    readonly resume: (() => void) | undefined;
}

/** Results by command, files and years: all tabs share them, and "Undo" finds them again. */
const known = new Map<string, Result<unknown>>();

/** Smaller steps of the progress bar are left out. */
const VISIBLE = 0.01;

function read({ out, err }: Output): Result<unknown> {
    if (!out.startsWith('{')) {
        return { screen: undefined, error: err };
    }
    const all = JSON.parse(out) as Partial<Inputs> & { screen?: object; architectures?: object };
    const { screen, architectures, failures = [], guesses = [] } = all;
    const inputs = { failures, guesses };
    return { screen: screen && { ...screen, architectures, inputs }, error: undefined };
}

/** A step in which the command chooses its years, and adds more while a verdict is open. */
export const OWN_YEARS = Infinity;

/** Commands of one `kind` replace each other. The `steps` are years, the fewest first. */
export function useEstimate<Screen>(
    program: Program,
    kind: string,
    args: readonly string[],
    files: Files,
    steps: readonly number[],
): EstimateState<Screen> {
    const subject = JSON.stringify([args, files]);
    const keyOf = (years: number) => `${years} ${subject}`;
    const shownYears = steps.filter((years) => known.has(keyOf(years))).at(-1) ?? 0;
    const result = known.get(keyOf(shownYears)) as Result<Screen> | undefined;
    const [stop, setStop] = useState<{ readonly subject: string; readonly error?: string }>();
    const [progress, setProgress] = useState({ key: '', part: 0 });
    const stopped = stop?.subject === subject ? stop : undefined;
    const error = result?.error ?? stopped?.error;
    const years = error === undefined ? steps.find((one) => one > shownYears) : undefined;
    const key = years === undefined || stopped ? undefined : keyOf(years);
    useEffect(() => {
        if (key === undefined) {
            return undefined;
        }
        let shown = 0;
        const onProgress = ({ taken, jobs }: Progress) => {
            const part = taken / Math.max(jobs, 1);
            if (part >= shown + VISIBLE) {
                shown = part;
                setProgress({ key, part });
            }
        };
        const length = years === OWN_YEARS ? [] : ['--years', String(years)];
        const command = [...args, ...length, '--json'];
        program.run(command, files, { kind, onProgress }).then(
            (output) => {
                known.set(key, read(output));
                setProgress({ key, part: 1 });
            },
            (reason: unknown) => {
                if (!(reason instanceof Cancelled)) {
                    setStop({ subject, error: String(reason) });
                }
            },
        );
        return () => {
            program.cancel(kind);
        };
        // The key stands for the command and its files.
    }, [program, kind, key]);
    const resume = () => {
        setStop(undefined);
    };
    return {
        screen: useLast(result?.screen),
        error,
        shownYears: result?.screen ? shownYears : 0,
        isPreliminary: years !== undefined,
        isRunning: key !== undefined,
        years: years ?? shownYears,
        part: progress.key === key ? progress.part : 0,
        cancel: () => {
            setStop({ subject });
        },
        resume: stopped && resume,
    };
}
