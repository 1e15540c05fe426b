import { onClock, type Result, type Row } from '../../program/result';
import { type Axis, place } from './axis';

interface Props {
    readonly result: Result;
    readonly row: Row;
    readonly axis: Axis;
    /** What would end an outage that lasts: "until Data is repaired". */
    readonly until: string | undefined;
}

/** The outages of a service as bars, the last with its duration in words. */
export function Outages({ result, row, axis, until }: Props) {
    const harm =
        row.harm === undefined
            ? result.harms.find(({ subject, kind }) => subject === row.id && kind === 'unavailable')
            : result.harms[row.harm];
    if (!harm) {
        return null;
    }
    const outages = harm.intervals;
    const after = (time_us: number) => onClock(result.summary, time_us);
    const last = outages.at(-1);
    return (
        <div class="lane">
            <span>{row.name}</span>
            <div class="plot">
                {outages.map(({ from_us, to_us, lasts }) => {
                    const left = place(axis, after(from_us));
                    const right = place(axis, lasts ? axis.end : after(to_us));
                    return (
                        <i
                            key={from_us}
                            class={`bar ${row.tone} ${lasts ? 'lasts' : ''}`}
                            style={{ left, width: `calc(${right} - ${left})` }}
                        />
                    );
                })}
                {last && (
                    <span
                        class={`length ${row.tone} ${last.lasts ? 'lasts' : ''}`}
                        style={{ left: place(axis, last.lasts ? axis.end : after(last.to_us)) }}
                    >
                        {(last.lasts ? until : undefined) ?? row.thisRun}
                        {last.lasts && ' →'}
                    </span>
                )}
            </div>
        </div>
    );
}
