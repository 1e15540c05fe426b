import { useState } from 'preact/hooks';
import { ErrorNote } from '../parts/error-note';
import type { Recommendation, Result } from '../program/result';
import { appliedTo, applyChanges } from '../state/changes';
import type { Scenario } from '../state/scenario';

interface Props {
    readonly result: Result;
    readonly isComplete: boolean;
    /** The one that the result is about. */
    readonly scenario: Scenario;
    /** False while the result of a newer scenario is on its way. */
    readonly isCurrent: boolean;
    readonly change: (next: Scenario) => void;
}

/** Recommendations of the program, and those that were applied. */
export function Advice({ result, isComplete, scenario, isCurrent, change }: Props) {
    const [error, setError] = useState<{ readonly of: Scenario; readonly text: string }>();
    const recommendations = result.recommendations ?? [];
    const applied = appliedTo(scenario);
    if (isComplete && !recommendations.length && !applied.length) {
        return null;
    }
    const apply = ({ title, changes }: Recommendation) => {
        try {
            change(applyChanges(scenario, title, changes));
        } catch (reason) {
            setError({ of: scenario, text: String(reason) });
        }
    };
    return (
        <section class="advice" aria-label="Recommendations">
            <h2>Recommendations</h2>
            {error?.of === scenario && <ErrorNote title="Nothing was changed." text={error.text} />}
            <ul>
                {applied.map(({ title, before }, index) => (
                    <li key={index}>
                        <div>
                            <b>{title}</b>
                            <span>Applied</span>
                        </div>
                        {index === applied.length - 1 && (
                            <button
                                type="button"
                                class="button on"
                                disabled={!isCurrent}
                                onClick={() => {
                                    change(before);
                                }}
                            >
                                Take back
                            </button>
                        )}
                    </li>
                ))}
                {recommendations.map((one) => (
                    <li key={one.title}>
                        <div>
                            <b>{one.title}</b>
                            <span>{[one.effect, one.drawback].filter(Boolean).join('. ')}</span>
                            {one.sideEffects && <span>{one.sideEffects.text}</span>}
                        </div>
                        {one.changes.length > 0 && (
                            <button
                                type="button"
                                class="button"
                                disabled={!isCurrent}
                                aria-label={`Apply: ${one.title}`}
                                onClick={() => {
                                    apply(one);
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
