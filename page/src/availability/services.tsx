import type { CampaignScreen } from './screen';

/** The downtime of each service in a year. */
export function Services({ screen }: { readonly screen: CampaignScreen }) {
    const { table: rows = [], targets, unit } = screen;
    const hasTarget = rows.some(({ target }) => target !== null);
    return (
        <section class="services" aria-label="Services">
            <h2>{targets === '' ? 'Services' : targets}</h2>
            <table>
                <caption>{unit}</caption>
                <thead>
                    <tr>
                        <th scope="col">Service</th>
                        {hasTarget && <th scope="col">Target</th>}
                        <th scope="col">Downtime</th>
                        <th scope="col">{hasTarget ? 'Result' : 'Outages'}</th>
                    </tr>
                </thead>
                <tbody>
                    {rows.map(({ name, target, downtime, outages, result, tone }) => (
                        <tr key={name}>
                            <th scope="row">{name}</th>
                            {hasTarget && <td>{target ?? '–'}</td>}
                            <td class="now">{downtime}</td>
                            {hasTarget ? (
                                <td class={`result ${tone}`}>{result ?? '–'}</td>
                            ) : (
                                <td>{outages}</td>
                            )}
                        </tr>
                    ))}
                </tbody>
            </table>
        </section>
    );
}
