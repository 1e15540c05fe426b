import type { Limits as Rows } from './screen';

/** Targets that have no place in the table of downtimes, each with its verdict. */
export function Limits({ limits }: { readonly limits: Rows | undefined }) {
    return limits?.rows.length ? (
        <section class="limits" aria-label="Targets">
            <table>
                <thead>
                    <tr>
                        <th scope="col">Target</th>
                        <th scope="col">Result</th>
                    </tr>
                </thead>
                <tbody>
                    {limits.rows.map(({ name, target, result, tone }) => (
                        <tr key={name + target}>
                            <th scope="row">
                                {name}: {target}
                            </th>
                            <td class={`result ${tone}`}>{result}</td>
                        </tr>
                    ))}
                </tbody>
            </table>
            {limits.leftOut && <p class="rest">{limits.leftOut}</p>}
        </section>
    ) : null;
}
