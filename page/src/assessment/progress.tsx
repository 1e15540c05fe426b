import { CancelButton } from '../parts/cancel-button';
import type { Job } from './job';

/** The stages of `cs_assess`. The bar is that of one round of simulations: their number varies. */
const STAGES = [
    'Simulating the design as it is',
    'Searching for the best changes',
    'Examining the weak points',
    'Checking how sure the result is',
];

/** How far the assessment is. The line keeps its height, so that nothing moves at the end. */
export function Progress({ job }: { readonly job: Job | undefined }) {
    const { isRunning, progress, result } = job ?? {};
    const stage = progress?.stage ?? 1;
    const doing = `Step ${stage} of ${STAGES.length}: ${STAGES[stage - 1] ?? ''} …`;
    const stopped = job?.isCancelled ? 'Stopped.' : '';
    return (
        <div class="progress">
            {isRunning && (
                <progress
                    key={progress === undefined}
                    value={progress && progress.taken / progress.jobs}
                    aria-label="Simulation"
                />
            )}
            <span role="status">{isRunning ? doing : (result?.summary.basis ?? stopped)}</span>
            {job && !result && (
                <CancelButton
                    isRunning={job.isRunning}
                    onCancel={() => {
                        job.cancel();
                    }}
                    again="Start again"
                    onStart={() => {
                        job.start();
                    }}
                />
            )}
        </div>
    );
}
