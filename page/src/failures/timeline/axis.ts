/** The time axis: seconds on the clock of the result. */
import { onClock, type Result } from '../../program/result';
import type { Event } from '../events';

export interface Axis {
    /** Negative if events come before the clock's zero. */
    readonly start: number;
    readonly end: number;
    readonly ticks: readonly number[];
}

const STEPS = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200];
const MOST_TICKS = 8;

export function axisOf(result: Result, events: readonly Event[]): Axis {
    const outages = result.harms
        .filter(({ kind }) => kind !== 'unprotected')
        .flatMap(({ intervals }) => intervals);
    const after = (time_us: number) => onClock(result.summary, time_us);
    const ends = outages.filter(({ lasts }) => !lasts).map(({ to_us }) => after(to_us));
    const starts = outages.filter(({ lasts }) => lasts).map(({ from_us }) => after(from_us));
    const moment = after(result.summary.moment_us);
    const last = Math.max(...events.map(({ at }) => at));
    // An event or a lasting outage needs some space after it.
    const spaced = [...starts.map((start) => 1.3 * start + 60), 1.15 * last];
    const least = Math.max(60, moment, ...ends, ...spaced);
    const first = Math.min(0, ...events.map(({ at }) => at));
    const span = least - first;
    const step =
        STEPS.find((one) => span / one <= MOST_TICKS) ?? Math.ceil(span / MOST_TICKS / 7200) * 7200;
    const [from, to] = [Math.floor(first / step), Math.ceil(least / step)];
    return {
        start: from * step,
        end: to * step,
        ticks: Array.from({ length: to - from + 1 }, (_, index) => (from + index) * step),
    };
}

/** The seconds on the clock at which something happens, from the first event to the axis' end. */
export function stopsOf({ summary }: Result, events: readonly Event[], axis: Axis): number[] {
    const told = summary.events.map(({ t_us }) => onClock(summary, t_us));
    const times = [0, ...told, ...events.map(({ at }) => at)].filter((time) => time < axis.end);
    return [...new Set([...times, axis.end])].sort((one, other) => one - other);
}

/** Where a time stands, in CSS. */
export function place({ start, end }: Axis, time: number): string {
    return `${(100 * Math.min(Math.max((time - start) / (end - start), 0), 1)).toFixed(3)}%`;
}
