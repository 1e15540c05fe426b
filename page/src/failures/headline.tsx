import { Unbroken } from '../parts/unbroken';
import { useMedia } from '../parts/use-media';
import type { Result } from '../program/result';

interface Props {
    readonly summary: Result['summary'] | undefined;
    /** The user adds a failure and has to choose the component. */
    readonly isPicking: boolean;
}

/** The element stays and its text changes, so screen readers read the new text. */
export function Headline({ summary, isPicking }: Props) {
    const click = useMedia('(pointer: coarse)') ? 'Tap' : 'Click';
    const invitation = isPicking
        ? `${click} the component of the next event.`
        : `${click} any component to break it.`;
    return (
        <div class="headline" aria-live="polite">
            <h1>
                <Unbroken text={summary?.headline ?? 'All services are available.'} />
            </h1>
            <p>
                <Unbroken text={isPicking ? invitation : (summary?.sentence ?? invitation)} />
            </p>
        </div>
    );
}
