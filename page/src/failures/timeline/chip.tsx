import { useRef, useState } from 'preact/hooks';
import type { Event } from '../events';
import { clock } from '../duration';
import { type Axis, place } from './axis';

interface Props {
    readonly event: Event;
    readonly axis: Axis;
    /** Without it, the event stays where it is. */
    readonly onMove: ((at: number) => void) | undefined;
    readonly onRemove: () => void;
}

/** Arrow keys move by a step, with Shift by a larger one. */
const STEP = 10;
const LARGE_STEP = 60;

/** An event on the timeline. It can be dragged, or moved with the arrow keys. */
export function Chip({ event, axis, onMove, onRemove }: Props) {
    const [dragged, setDragged] = useState<number>();
    const at = dragged ?? event.at;
    const isLate = at > (axis.start + axis.end) / 2;
    const position = isLate
        ? { right: `calc(100% - ${place(axis, at)})` }
        : { left: place(axis, at) };
    return (
        <div
            class={`chip ${event.kind} ${isLate ? 'late' : ''}`}
            style={position}
        >
            {onMove ? (
                <Handle {...{ event, axis, onMove, dragged, setDragged }} />
            ) : (
                <span class="handle">{event.title}</span>
            )}
            <button type="button" aria-label={`Remove: ${event.title}`} onClick={onRemove}>
                ✕
            </button>
        </div>
    );
}

interface HandleProps extends Omit<Props, 'onRemove' | 'onMove'> {
    readonly onMove: (at: number) => void;
    readonly dragged: number | undefined;
    readonly setDragged: (at: number | undefined) => void;
}

function Handle({ event, axis, onMove, dragged, setDragged }: HandleProps) {
    const start = useRef({ x: 0, at: 0, width: 1 });
    const at = dragged ?? event.at;
    const timeAt = (x: number) => {
        const moved = ((x - start.current.x) / start.current.width) * (axis.end - axis.start);
        return Math.max(axis.start, Math.round((start.current.at + moved) / STEP) * STEP);
    };
    return (
        <button
            type="button"
            class="handle"
            aria-label={`${event.title}, at ${clock(at)}. Move with the arrow keys.`}
            onPointerDown={({ clientX, currentTarget, pointerId }) => {
                const plot = currentTarget.closest('.plot');
                const width = plot?.getBoundingClientRect().width ?? 1;
                start.current = { x: clientX, at: event.at, width };
                currentTarget.setPointerCapture(pointerId);
                setDragged(event.at);
            }}
            onPointerMove={({ clientX }) => {
                if (dragged !== undefined) {
                    setDragged(timeAt(clientX));
                }
            }}
            onPointerUp={() => {
                setDragged(undefined);
                if (dragged !== undefined && dragged !== event.at) {
                    onMove(dragged);
                }
            }}
            onPointerCancel={() => {
                setDragged(undefined);
            }}
            onKeyDown={({ key, shiftKey }) => {
                const step = shiftKey ? LARGE_STEP : STEP;
                if (key === 'ArrowLeft' || key === 'ArrowRight') {
                    onMove(Math.max(axis.start, event.at + (key === 'ArrowLeft' ? -step : step)));
                }
            }}
        >
            {event.title}
            {dragged !== undefined && ` ${clock(at)}`}
        </button>
    );
}
