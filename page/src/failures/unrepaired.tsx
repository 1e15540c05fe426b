/** Says which event keeps services down until the end, and offers to end it. */
import type { Step } from '../program/cluster';
import type { Result } from '../program/result';
import { type Event, openEvents } from './events';

/** Seconds after the failure. */
const LATER = 1800;

/** The first failure or planned work that nobody ends, if an outage lasts. */
export function unrepairedOf(result: Result, events: readonly Event[]): Event | undefined {
    const lasts = result.services.some(({ outages }) => outages.some((outage) => outage.lasts));
    return lasts ? openEvents(events).find(({ time }) => time !== undefined) : undefined;
}

interface Props {
    readonly event: Event;
    readonly repair: (steps: readonly Step[], time: number) => void;
}

export function Unrepaired({ event: { title, kind, fault, time = 0 }, repair }: Props) {
    return (
        <p class="unrepaired">
            <span>
                {kind === 'work' ? 'Not ended' : 'Not repaired'} in this run: {title}.
            </span>
            <button
                type="button"
                class="button"
                onClick={() => {
                    repair(fault?.repair ?? [], time + LATER);
                }}
            >
                {fault?.repairTitle ?? 'Repair it'} after 30 min
            </button>
        </p>
    );
}
