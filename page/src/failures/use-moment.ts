import { useEffect, useState } from 'preact/hooks';
import type { Scenario } from '../state/scenario';

const REPLAY_MS = 1400;

/**
 * The second on the clock that the diagram shows; undefined for the moment that the summary names.
 * After a change, the diagram replays the run up to that moment, `end`, until the user does
 * something.
 */
export function useMoment(
    scenario: Scenario | undefined,
    end: number,
): [number | undefined, (moment: number | undefined) => void] {
    const [moment, setMoment] = useState<number>();
    const key = scenario && JSON.stringify(scenario.actions);
    useEffect(() => {
        setMoment(undefined);
        if (key === undefined || matchMedia('(prefers-reduced-motion: reduce)').matches) {
            return undefined;
        }
        const start = performance.now();
        let frame = 0;
        const stop = () => {
            cancelAnimationFrame(frame);
            removeEventListener('pointerdown', finish);
            removeEventListener('keydown', finish);
        };
        const finish = () => {
            stop();
            setMoment(undefined);
        };
        const step = (now: number) => {
            const part = (now - start) / REPLAY_MS;
            if (part >= 1) {
                finish();
            } else {
                setMoment(Math.max(0, part) * end);
                frame = requestAnimationFrame(step);
            }
        };
        frame = requestAnimationFrame(step);
        addEventListener('pointerdown', finish);
        addEventListener('keydown', finish);
        return stop;
        // The end follows from the scenario.
    }, [key]);
    return [moment, setMoment];
}
