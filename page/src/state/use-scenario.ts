import { useEffect, useState } from 'preact/hooks';
import { change, redo, undo } from './history';
import { load, save } from './saved';
import type { Scenario } from './scenario';

export interface ScenarioState {
    readonly scenario: Scenario;
    readonly past: readonly Scenario[];
    readonly change: (next: Scenario | ((now: Scenario) => Scenario)) => void;
    /** Undefined if there is nothing to undo or redo. */
    readonly undo: (() => void) | undefined;
    readonly redo: (() => void) | undefined;
}

export function useScenario(): ScenarioState {
    const [history, setHistory] = useState(load);
    useEffect(() => {
        save(history);
    }, [history]);
    const step = (next: typeof undo) => () => {
        setHistory(next);
    };
    return {
        scenario: history.now,
        past: history.past,
        change: (next) => {
            setHistory((before) =>
                change(before, typeof next === 'function' ? next(before.now) : next),
            );
        },
        undo: history.past.length ? step(undo) : undefined,
        redo: history.future.length ? step(redo) : undefined,
    };
}
