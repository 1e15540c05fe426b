import { useState } from 'preact/hooks';
import type { Finding, List as Heading } from './result';
import { type Actions, Row } from './row';

/** More rows than this stand behind "Show all". */
const FIRST = 5;

interface Props extends Actions {
    readonly heading: Heading;
    /** Of all lists: their bars have one scale. */
    readonly all: readonly Finding[];
    /** The row that the user comes back from: it is among those that are shown. */
    readonly visited: number | undefined;
    /** Its rows are still to come. */
    readonly isWaiting: boolean;
}

/** Single failures, pairs or latent failures. Paper has all rows. */
export function List({ heading, all, visited, isWaiting, show, apply }: Props) {
    const { kind, title, meaning, extent } = heading;
    const findings = all.filter((one) => one.kind === kind);
    const most_us = Math.max(1, ...all.map((one) => one.downtimePerYear_us ?? 0));
    const [showsAll, setShowsAll] = useState(
        findings.findIndex(({ number }) => number === visited) >= FIRST,
    );
    return (
        <section class={kind} aria-label={title}>
            <h2>{title}</h2>
            <p>{meaning}</p>
            {findings.length ? (
                <ol>
                    {findings.map((finding, index) => (
                        <Row
                            key={`${finding.number} ${finding.title}`}
                            {...{ finding, most_us, show, apply }}
                            isFolded={!showsAll && index >= FIRST}
                        />
                    ))}
                </ol>
            ) : (
                <p class="rest empty">{isWaiting ? 'Simulating …' : extent}</p>
            )}
            {findings.length > FIRST && (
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
