import type { Result } from '../program/result';
import type { Scenario } from '../state/scenario';
import { applyChanges, withoutChange } from './changes';

interface Props {
    readonly result: Result;
    readonly isComplete: boolean;
    readonly scenario: Scenario;
    readonly change: (next: Scenario) => void;
}

/** Recommendations of the program, and those that were applied. */
export function Advice({ result, isComplete, scenario, change }: Props) {
    const recommendations = result.recommendations ?? [];
    const applied = Object.entries(scenario.changes ?? {});
    if (isComplete && !recommendations.length && !applied.length) {
        return null;
    }
    return (
        <section class="advice" aria-label="Recommendations">
            <h2>Recommendations</h2>
            <ul>
                {applied.map(([path, value]) => (
                    <li key={path}>
                        <div>
                            <b>
                                {path}: {typeof value === 'string' ? value : JSON.stringify(value)}
                            </b>
                            <span>Applied</span>
                        </div>
                        <button
                            type="button"
                            class="button on"
                            onClick={() => {
                                change(withoutChange(scenario, path));
                            }}
                        >
                            Take back
                        </button>
                    </li>
                ))}
                {recommendations.map(({ title, effect, drawback, changes }) => (
                    <li key={title}>
                        <div>
                            <b>{title}</b>
                            <span>{[effect, drawback].filter(Boolean).join('. ')}</span>
                        </div>
                        {changes.length > 0 && (
                            <button
                                type="button"
                                class="button"
                                aria-label={`Apply: ${title}`}
                                onClick={() => {
                                    change(applyChanges(scenario, changes));
                                }}
                            >
                                Apply
                            </button>
                        )}
                    </li>
                ))}
            </ul>
            {!isComplete && <p>Comparing other settings …</p>}
        </section>
    );
}
