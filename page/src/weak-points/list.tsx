import { useState } from 'preact/hooks';
import type { Finding, List as Heading } from './result';
import { type Actions, linesOf, Row } from './row';

/** Further rows stand behind "Show all", unless the first screen of the command has them. */
const FIRST = 5;

interface Props extends Actions {
    readonly heading: Heading;
    /** Of all lists: their bars have one scale. */
    readonly all: readonly Finding[];
    /** The id of the only subject that is wanted; "" for all. */
    readonly subject: string;
    /** The row that the user comes back from: it is among those that are shown. */
    readonly visited: number | undefined;
    /** Its rows are still to come. */
    readonly isWaiting: boolean;
}

/** Single failures, pairs or latent failures. Paper has all rows. */
export function List({ heading, all, subject, visited, isWaiting, show, apply }: Props) {
    const { kind, title, meaning, extent, shown } = heading;
    const findings = all.filter((one) => one.kind === kind);
    const lines = all.flatMap((one) => linesOf(one, subject));
    const most_us = Math.max(1, ...lines.map((one) => one.downtimePerYear_us ?? 0));
    const folded = findings.slice(FIRST).filter(({ number }) => subject || !shown.includes(number));
    const [showsAll, setShowsAll] = useState(folded.some(({ number }) => number === visited));
    const empty = subject ? 'None affects this service.' : extent;
    return (
        <section class={kind} aria-label={title}>
            <h2>{title}</h2>
            <p>{meaning}</p>
            {findings.length ? (
                <ol>
                    {findings.map((finding) => (
                        <Row
                            key={`${finding.number} ${finding.title}`}
                            {...{ finding, subject, most_us, show, apply }}
                            isFolded={!showsAll && folded.includes(finding)}
                        />
                    ))}
                </ol>
            ) : (
                <p class="rest empty">{isWaiting ? 'Simulating …' : empty}</p>
            )}
            {folded.length > 0 && (
                <button
                    type="button"
                    class="more"
                    aria-expanded={showsAll}
                    onClick={() => {
                        setShowsAll(!showsAll);
                    }}
                >
                    {showsAll ? 'Show fewer' : `Show all ${findings.length}`}
                </button>
            )}
        </section>
    );
}
