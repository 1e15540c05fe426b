import { CancelButton } from '../parts/cancel-button';
import { type EstimateState, OWN_YEARS } from './use-estimate';

interface Props {
    readonly estimate: EstimateState<unknown>;
    /** What the shown result is based on. */
    readonly basis: string | undefined;
}

/** How far the simulation is. The line keeps its height, so that nothing moves at the end. */
export function Progress({ estimate, basis }: Props) {
    const { isRunning, isPreliminary, shownYears, years, part, cancel, resume } = estimate;
    const stopped = shownYears > 0 ? basis : isPreliminary && 'It is of the design before.';
    const length = years === OWN_YEARS ? '' : ` ${years.toLocaleString('en')} years`;
    return (
        <div class="progress">
            {isRunning && <progress value={part} aria-label="Simulation" />}
            <span>
                {isPreliminary && (shownYears > 0 || !isRunning) && 'Preliminary result. '}
                {isRunning ? `Simulating${length} …` : stopped}
            </span>
            {(isRunning || resume) && (
                <CancelButton
                    isRunning={isRunning}
                    onCancel={cancel}
                    again="Continue"
                    onStart={resume}
                />
            )}
        </div>
    );
}
