/** Each design's downtime as a bar with its plausible range, against the line of the target. */
import { Unbroken } from '../parts/unbroken';
import './ranges.css';
import type { Ranges as Picture } from './screen';

const percent = (share: number) => `${100 * share}%`;

export function Ranges({ ranges }: { readonly ranges: Picture | undefined }) {
    if (!ranges?.rows.some(({ range }) => range !== null)) {
        return null;
    }
    const hasTarget = ranges.rows.some(({ met }) => met !== null);
    return (
        <table class="ranges" aria-label="Plausible downtime a year">
            <caption>{ranges.legend}</caption>
            <thead>
                <tr>
                    <td />
                    <th scope="col">Downtime a year</th>
                    <th scope="col" colSpan={2}>
                        Plausible range
                    </th>
                    {hasTarget && <th scope="col">Target met in</th>}
                </tr>
            </thead>
            <tbody>
                {ranges.rows.map(({ title, downtime, range, met, at, low, high, target }) => (
                    <tr key={title}>
                        <th scope="row">{title}</th>
                        <td>
                            <Unbroken text={downtime} />
                        </td>
                        <td>
                            <Unbroken text={range ?? ''} />
                        </td>
                        <td class="bars" aria-hidden="true">
                            <i style={{ left: percent(low), width: percent(high - low) }} />
                            <b style={{ left: percent(at) }} />
                            {target !== null && <u style={{ left: percent(target) }} />}
                        </td>
                        {hasTarget && <td>{met}</td>}
                    </tr>
                ))}
            </tbody>
        </table>
    );
}
