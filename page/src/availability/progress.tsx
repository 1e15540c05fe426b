import type { EstimateState } from './use-estimate';

interface Props {
    readonly estimate: EstimateState<unknown>;
    /** What the shown result is based on. */
    readonly basis: string | undefined;
}

/** How far the simulation is. The line keeps its height, so that nothing moves at the end. */
export function Progress({ estimate, basis }: Props) {
    const { isRunning, isPreliminary, shownYears, years, part, cancel, resume } = estimate;
    return (
        <div class="progress">
            {isRunning ? (
                <>
                    <progress value={part} aria-label="Simulation" />
                    <span>
                        {shownYears > 0 && 'Preliminary result. '}
                        Simulating {years.toLocaleString('en')} years …
                    </span>
                    <button type="button" class="button" onClick={cancel}>
                        Cancel
                    </button>
                </>
            ) : (
                <>
                    <span>
                        {isPreliminary && 'Preliminary result. '}
                        {shownYears > 0 ? basis : isPreliminary && 'It is of the design before.'}
                    </span>
                    {resume && (
                        <button type="button" class="button" onClick={resume}>
                            Continue
                        </button>
                    )}
                </>
            )}
        </div>
    );
}
