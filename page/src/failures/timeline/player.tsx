/** The slim timeline that stays at the bottom of the window while the diagram is in view. */
import { Icon } from '../../parts/icon';
import { onClock, type Result } from '../../program/result';
import { clock } from '../duration';
import type { Event } from '../events';
import { type Axis, place } from './axis';
import './player.css';

interface Props {
    readonly result: Result;
    readonly events: readonly Event[];
    readonly axis: Axis;
    /** The second on the clock that the diagram shows. */
    readonly moment: number;
    /** False while that is the moment that the summary names. */
    readonly isChosen: boolean;
    readonly setMoment: (moment: number) => void;
    readonly isPlaying: boolean;
    readonly setIsPlaying: (isPlaying: boolean) => void;
}

/** The moment, and the last thing that has happened by then. */
function captionOf({ summary }: Result, moment: number): string {
    const time_us = summary.zero_us + Math.round(moment * 1e6);
    const last = summary.events.filter(({ t_us }) => t_us <= time_us).at(-1);
    return `At ${clock(moment)}${last ? `. Last key event (${last.time}): ${last.text}` : ''}`;
}

export function Player(props: Props) {
    const { result, events, axis, moment, isChosen, setMoment, isPlaying, setIsPlaying } = props;
    const { summary, services } = result;
    const outages = services.find(({ id }) => id === summary.service)?.outages ?? [];
    const at = (time_us: number) => place(axis, onClock(summary, time_us));
    return (
        <section class="player" aria-label="Playback">
            <button
                type="button"
                class="button primary"
                onClick={setIsPlaying.bind(null, !isPlaying)}
            >
                <Icon name={isPlaying ? 'pause' : 'play'} />
                {isPlaying ? 'Pause' : 'Play'}
            </button>
            <p>{isChosen ? captionOf(result, moment) : summary.moment}</p>
            <div class="track">
                {outages.map(({ from_us, to_us, lasts }) => (
                    <i
                        key={from_us}
                        class="outage"
                        style={{
                            left: at(from_us),
                            right: lasts ? 0 : `calc(100% - ${at(to_us)})`,
                        }}
                    />
                ))}
                {events.map(({ index, kind, at: time }) => (
                    <i key={index} class={`pin ${kind}`} style={{ left: place(axis, time) }} />
                ))}
                <input
                    type="range"
                    min={axis.start}
                    max={axis.end}
                    value={Math.min(moment, axis.end)}
                    aria-label="Position of the playback"
                    aria-valuetext={clock(moment)}
                    onInput={({ currentTarget }) => {
                        setMoment(currentTarget.valueAsNumber);
                    }}
                />
                <i class="now" style={{ left: place(axis, moment) }} />
            </div>
            <span class="end">{clock(axis.end)}</span>
        </section>
    );
}
