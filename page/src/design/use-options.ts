import { useRef, useState } from 'preact/hooks';
import type { Design } from '../state/scenario';
import type { View } from '../view';
import { detailsOf } from './details';
import { type Options, optionsOf } from './options';
import { type Accepted, changeOptions, chooseTemplate, ignoreCancelled } from './plan';

/** An error in the program's words, and the option that it is about. */
export interface OptionError {
    readonly option: string;
    readonly text: string;
}

interface Draft {
    /** The design when the user chose the options. */
    readonly design: Design;
    readonly changed: Options;
    readonly error?: OptionError;
}

export interface OptionsState {
    readonly options: Options;
    readonly error: OptionError | undefined;
    /** What else the last change did. */
    readonly note: string | undefined;
    readonly set: (changed: Options) => void;
    readonly setTemplate: (options: Options) => void;
}

/** The message of an error in a file, for a field: without its line and its JSON path. */
export function withoutPlace(error: string): string {
    return error.replace(/^[^:]*:\d+:\d+: /, '').replace(/^\$.*?: (?=[A-Z])/, '');
}

/** "clustersim: --nodes: A is given twice", or an error of the design, which has its place. */
function errorOf(text: string, changed: string): OptionError {
    const [first = ''] = text.split('\n');
    const [, option = changed, words = first] = /^clustersim: --([\w-]+): (.*)/.exec(first) ?? [];
    return { option, text: withoutPlace(words) };
}

/** The options of the design. Those that the program refuses stay until they are corrected. */
export function useOptions({ program, scenario, past, change }: View): OptionsState {
    const [latest, setDraft] = useState<Draft>();
    const [accepted, setAccepted] = useState<Accepted>();
    const { design } = scenario;
    const draft = latest?.design === design ? latest : undefined;
    const now = useRef({ scenario, past });
    now.current = { scenario, past };
    // What was refused, or is still on its way, is asked for again with the next change.
    const ask = (action: typeof changeOptions, changed: Options) => {
        const from = now.current.scenario;
        const next = { design: from.design, changed };
        setDraft(next);
        action(program, from, changed, now.current.past).then((answer) => {
            if (now.current.scenario !== from) {
                // Another change came first, such as a target: this one goes on top of it.
                ask(action, changed);
            } else if ('scenario' in answer) {
                setDraft(undefined);
                setAccepted(answer);
                change(answer.scenario);
            } else {
                const error = errorOf(answer.error, Object.keys(changed).at(-1) ?? '');
                setDraft({ ...next, error });
            }
        }, ignoreCancelled);
    };
    return {
        options: { ...optionsOf(design), ...detailsOf(design), ...draft?.changed },
        error: draft?.error,
        note: accepted?.scenario === scenario ? accepted.note : undefined,
        set: (changed) => {
            ask(changeOptions, { ...draft?.changed, ...changed });
        },
        setTemplate: (options) => {
            ask(chooseTemplate, options);
        },
    };
}
