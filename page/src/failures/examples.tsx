import { EXAMPLES } from '../state/library';
import type { Scenario } from '../state/scenario';

/** The main scenarios. Each comes with its design, the cluster of the guide. */
export function Examples({ change }: { readonly change: (next: Scenario) => void }) {
    return (
        <div class="examples" role="group" aria-label="Examples">
            <span>Or open a scenario of Milestone's guide:</span>
            {Object.entries(EXAMPLES).map(([words, example]) => (
                <button
                    key={words}
                    type="button"
                    class="button"
                    title={example.title}
                    onClick={() => {
                        change(example);
                    }}
                >
                    {words}
                </button>
            ))}
        </div>
    );
}
