/** The time axis of a result, and the moment on it that the diagram shows. */
import { onClock } from '../program/result';
import type { Event } from './events';
import { axisOf, stopsOf } from './timeline/axis';
import { usePlayback } from './timeline/use-playback';
import { useMoment } from './use-moment';
import type { Shown } from './use-results';

export type Time = ReturnType<typeof useTime>;

export function useTime(shown: Shown | undefined, events: readonly Event[]) {
    const result = shown?.result;
    const axis = result ? axisOf(result, events) : { start: 0, end: 0, ticks: [] };
    const zero_us = result?.summary.zero_us ?? 0;
    const named = result ? onClock(result.summary, result.summary.moment_us) : 0;
    const [chosen, choose] = useMoment(shown?.scenario, named);
    const stops = result ? stopsOf(result, events, axis) : [];
    const [isPlaying, setIsPlaying] = usePlayback(stops, chosen, choose);
    const moment = chosen ?? named;
    return {
        ...{ axis, moment, isPlaying, setIsPlaying },
        /** False while the moment is the one that the summary names. */
        isChosen: chosen !== undefined,
        /** The moment, since the start of the run. */
        time_us: Math.round(zero_us + moment * 1e6),
        setMoment: (next: number) => {
            setIsPlaying(false);
            choose(next);
        },
    };
}
