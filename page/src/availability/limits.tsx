import type { Limits as Rows } from './screen';

interface Props {
    readonly limits: Rows | undefined;
    /** Of the columns with results: one for a campaign, two for a comparison. */
    readonly headings: readonly string[];
}

/** Targets that have no place in the table of downtimes, each with its verdict. */
export function Limits({ limits, headings }: Props) {
    return limits?.rows.length ? (
        <section class="limits" aria-label="Targets">
            <table>
                <thead>
                    <tr>
                        {['Target', ...headings].map((heading) => (
                            <th key={heading} scope="col">
                                {heading}
                            </th>
                        ))}
                    </tr>
                </thead>
                <tbody>
                    {limits.rows.map(({ name, target, result, tone, otherResult, otherTone }) => (
                        <tr key={name + target}>
                            <th scope="row">
                                {name}: {target}
                            </th>
                            <td class={`result ${tone}`}>{result}</td>
                            {otherTone && <td class={`result ${otherTone}`}>{otherResult}</td>}
                        </tr>
                    ))}
                </tbody>
            </table>
            {limits.leftOut && <p class="rest">{limits.leftOut}</p>}
        </section>
    ) : null;
}
