import { Unbroken } from '../parts/unbroken';
import { onClock, type Result, type Statement, type Summary } from '../program/result';

function Statements({ title, texts }: { readonly title: string; readonly texts: string[] }) {
    return texts.length ? (
        <section class="statements" aria-label={title}>
            <h2>{title}</h2>
            <ul>
                {texts.map((text) => (
                    <li key={text}>
                        <Unbroken text={text} />
                    </li>
                ))}
            </ul>
        </section>
    ) : null;
}

/** Those that the text below the headline doesn't have already. */
function untold(statements: readonly Statement[], { sentence }: Summary): string[] {
    return statements.map(({ text }) => text).filter((text) => !sentence.includes(text));
}

/** What the reader has to know before the figures. */
export function Notices({ summary }: { readonly summary: Summary }) {
    const pool = summary.pool?.text;
    const notices = [...(pool ? [{ text: pool }] : []), ...summary.notices];
    return (
        <>
            {[...new Set(untold(notices, summary))].map((text) => (
                <p key={text} class="note notice" role="note">
                    {text}
                </p>
            ))}
        </>
    );
}

export function Findings({ summary }: { readonly summary: Summary }) {
    return (
        <>
            <Statements title="What delayed recovery" texts={untold(summary.delays, summary)} />
            <Statements title="Remaining risk" texts={untold(summary.risks, summary)} />
        </>
    );
}

interface Props {
    readonly result: Result;
    /** Shows the cluster at a second on the clock. */
    readonly setMoment: (moment: number) => void;
}

/** The key events. Their times are buttons that take the diagram there. */
export function Story({ result: { summary }, setMoment }: Props) {
    return summary.events.length ? (
        <section class="story" aria-label="What happened">
            <h2>What happened</h2>
            <ol>
                {summary.events.map(({ t_us, time, text, detail, minor }, index) => (
                    <li key={index} class={minor ? 'minor' : ''}>
                        <button
                            type="button"
                            aria-label={`Show the cluster at ${time}`}
                            onClick={() => {
                                setMoment(onClock(summary, t_us));
                                document.querySelector('.diagram')?.scrollIntoView({
                                    block: 'nearest',
                                });
                            }}
                        >
                            {time}
                        </button>
                        <p>
                            <b>{text}</b> <Unbroken text={detail} />
                        </p>
                    </li>
                ))}
            </ol>
        </section>
    ) : null;
}
