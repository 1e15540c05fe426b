import { MARKS } from '../failures/services';
import { Unbroken } from '../parts/unbroken';
import type { Verdict } from './result';

const TONES = { met: 'good', missed: 'bad', 'no targets': 'plain' } as const;

/** The longest outage of each target after each type of failure. */
export function Verdicts({ verdicts }: { readonly verdicts: readonly Verdict[] }) {
    const names = [...new Set(verdicts.map(({ name }) => name))];
    const labels = [...new Set(verdicts.map(({ label }) => label))];
    const cell = (name: string, label: string) => {
        const one = verdicts.find((it) => it.name === name && it.label === label);
        const tone = TONES[one?.verdict ?? 'no targets'];
        return (
            <td key={name} class={tone}>
                <Unbroken text={one ? MARKS[tone] + one.text : '–'} />
                {one?.finding && (
                    <small>
                        No. {one.finding}
                        {one.frequency !== null && `; missed ${one.frequency}`}
                    </small>
                )}
            </td>
        );
    };
    return verdicts.length ? (
        <section class="verdicts" aria-label="Longest outage by type of failure">
            <table>
                <thead>
                    <tr>
                        {['Type of failure', ...names].map((name) => (
                            <th key={name} scope="col">
                                {name}
                            </th>
                        ))}
                    </tr>
                </thead>
                <tbody>
                    {labels.map((label) => (
                        <tr key={label}>
                            <th scope="row">{label}</th>
                            {names.map((name) => cell(name, label))}
                        </tr>
                    ))}
                </tbody>
            </table>
        </section>
    ) : null;
}
