import { Unbroken } from '../parts/unbroken';
import type { Recommendation } from '../program/result';
import type { Effect, Finding } from './result';

export interface Actions {
    /** Both are undefined while the rows are those of an earlier design. */
    readonly show: ((finding: Finding) => void) | undefined;
    readonly apply: ((recommendation: Recommendation) => void) | undefined;
}

interface Props extends Actions {
    readonly finding: Finding;
    readonly subject: string;
    /** The largest downtime per year of all rows. */
    readonly most_us: number;
    /** It is only printed. */
    readonly isFolded: boolean;
}

/** The id of the button that replays a row. */
export function showId({ number }: Finding): string {
    return `show-${number}`;
}

type Line = Pick<Effect, 'text' | 'missed' | 'downtimePerYear' | 'downtimePerYear_us'>;

/** A line for each subject that the command names, or for the one that is wanted. */
export function linesOf(finding: Finding, subject: string): readonly Line[] {
    const { subjects, missed, text, downtimePerYear_us } = finding;
    const lines = subjects.filter(({ id, named }) => (subject ? id === subject : named));
    const { brief, downtimePerYear } = text;
    return lines.length ? lines : [{ text: brief, missed, downtimePerYear, downtimePerYear_us }];
}

function Outage({ line, most_us }: { readonly line: Line; readonly most_us: number }) {
    const part = (line.downtimePerYear_us ?? 0) / most_us;
    return (
        <>
            <p class={line.missed ? 'outage bad' : 'outage'}>
                <Unbroken text={line.text} />
            </p>
            {line.downtimePerYear !== null && (
                <p class="yearly">
                    <span aria-hidden="true">
                        <i style={{ width: `${100 * part}%` }} />
                    </span>
                    <Unbroken text={`${line.downtimePerYear} per year`} />
                </p>
            )}
        </>
    );
}

/** A weak point: what fails, what that does and why, and what to change. */
export function Row({ finding, subject, most_us, isFolded, show, apply }: Props) {
    const { number, title, reason, text } = finding;
    return (
        <li class={isFolded ? 'folded' : undefined}>
            <span class="number">{number}</span>
            <div>
                <h3>{text.label}</h3>
                {text.frequency !== null && <p class="often">{text.frequency}</p>}
                {linesOf(finding, subject).map((line) => (
                    <Outage key={line.text} {...{ line, most_us }} />
                ))}
            </div>
            <button
                type="button"
                class="button"
                id={showId(finding)}
                aria-label={`Show: ${title}`}
                disabled={!show}
                onClick={() => show?.(finding)}
            >
                Show
            </button>
            <div class="body">
                <p>
                    <Unbroken text={reason} />
                </p>
                {text.recommendation !== null && (
                    <p>
                        <b>Recommendation:</b> {text.recommendation}
                    </p>
                )}
                <Details finding={finding} apply={apply} />
            </div>
        </li>
    );
}

function Details({ finding, apply }: Pick<Props, 'finding' | 'apply'>) {
    const { title, text, recommendations } = finding;
    const best = recommendations?.find((one) => one.title === text.recommendation);
    const facts = {
        'Second failure': [text.timing],
        Outage: text.services,
        'For comparison': [text.alone],
        Recovery: [text.ending],
        Target: [text.target],
        Includes: [text.includes],
        'With the change': [best?.effect],
        'Side effects': [text.sideEffects],
        Drawback: [best?.drawback],
    };
    return (
        <details>
            <summary aria-label={`Details: ${title}`}>Details</summary>
            <dl>
                {Object.entries(facts).map(
                    ([name, values]) =>
                        values.some(Boolean) && (
                            <div key={name}>
                                <dt>{name}</dt>
                                {values.map((value) => (
                                    <dd key={value}>
                                        <Unbroken text={value ?? ''} />
                                    </dd>
                                ))}
                            </div>
                        ),
                )}
            </dl>
            {best && best.changes.length > 0 && (
                <button
                    type="button"
                    class="button"
                    aria-label={`Apply the recommendation: ${best.title}`}
                    disabled={!apply}
                    onClick={() => apply?.(best)}
                >
                    Apply the recommendation
                </button>
            )}
        </details>
    );
}
