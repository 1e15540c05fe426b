/** The current design against another one, under the same failures. */
import { useMemo, useState } from 'preact/hooks';
import { Blocks } from '../parts/blocks';
import { ErrorNote } from '../parts/error-note';
import { Unbroken } from '../parts/unbroken';
import type { Design } from '../state/scenario';
import type { View } from '../view';
import { Limits } from './limits';
import { Progress } from './progress';
import { rivalsOf } from './rivals';
import type { ComparisonScreen } from './screen';
import { useComparison } from './years';

interface Named {
    readonly name: string;
    readonly plan: Design;
}

export function Comparison({ program, scenario, past }: View) {
    const [rival, setRival] = useState<Named>();
    const rivals = useMemo(() => rivalsOf(scenario, past), [scenario, past]);
    const names = [...new Set([...Object.keys(rivals), ...(rival ? [rival.name] : [])])];
    return names.length ? (
        <section class="comparison" aria-label="Comparison">
            <label>
                Compare with
                <select
                    value={rival?.name ?? ''}
                    onChange={({ currentTarget: { value: name } }) => {
                        const plan = rivals[name];
                        setRival(plan && { name, plan });
                    }}
                >
                    <option value="">Choose a design</option>
                    {names.map((name) => (
                        <option key={name}>{name}</option>
                    ))}
                </select>
            </label>
            {rival && <Pair program={program} scenario={scenario} rival={rival} />}
        </section>
    ) : null;
}

interface Props extends Pick<View, 'program' | 'scenario'> {
    readonly rival: Named;
}

function Pair({ program, scenario: { design }, rival }: Props) {
    const { name, plan } = rival;
    const estimate = useComparison(program, design, plan, name);
    const { screen, error, isRunning } = estimate;
    if (error !== undefined) {
        return <ErrorNote title="These designs can't be compared." text={error} />;
    }
    return (
        <div aria-busy={isRunning}>
            <div aria-live="polite">
                <h2>{screen?.headline ?? 'Simulating both designs …'}</h2>
                <p>
                    <Unbroken text={screen?.sentence ?? ''} />
                </p>
            </div>
            <Progress estimate={estimate} basis={screen?.basis?.join(' ')} />
            {screen?.warnings?.map((text) => (
                <p key={text} class="warning">
                    {text}
                </p>
            ))}
            {screen?.table && (
                <div class="columns">
                    <div>
                        <Services screen={screen} name={name} />
                        {screen.notCompared && <p class="rest">{screen.notCompared}</p>}
                        <Limits limits={screen.targets} headings={['A', 'B']} />
                        <Blocks blocks={screen.blocks} />
                        <Conclusions screen={screen} />
                    </div>
                    <Causes screen={screen} name={name} />
                </div>
            )}
        </div>
    );
}

interface PartProps {
    readonly screen: ComparisonScreen;
    readonly name: string;
}

function Services({ screen, name }: PartProps) {
    return (
        <table>
            <caption>{screen.unit}</caption>
            <thead>
                <tr>
                    <th scope="col">Service</th>
                    <th scope="col">A: This design</th>
                    <th scope="col">B: {name}</th>
                    <th scope="col">B against A</th>
                </tr>
            </thead>
            <tbody>
                {screen.table?.map((row) => (
                    <tr key={row.name}>
                        <th scope="row">{row.name}</th>
                        <td>
                            <Unbroken text={row.first} />
                        </td>
                        <td>
                            <Unbroken text={row.other} />
                        </td>
                        <td class={row.tone === 'plain' ? '' : 'now'}>
                            <Unbroken text={row.difference} />
                        </td>
                    </tr>
                ))}
            </tbody>
        </table>
    );
}

function Conclusions({ screen: { recommendations } }: Pick<PartProps, 'screen'>) {
    return recommendations?.length ? (
        <section class="advice" aria-label="Recommendations">
            <h2>Recommendations</h2>
            <ul>
                {recommendations.map(({ title, effect, note }) => (
                    <li key={title}>
                        <div>
                            <b>{title}</b>
                            <span>
                                <Unbroken text={`${effect} ${note}`} />
                            </span>
                        </div>
                    </li>
                ))}
            </ul>
        </section>
    ) : null;
}

/** Two bars for each cause. */
function Causes({ screen, name }: PartProps) {
    return (
        <section class="causes pairs" aria-label="Downtime of both designs by cause">
            <h2>Downtime by cause: {screen.name}</h2>
            <dl>
                {screen.causes?.map(({ title, first, firstPart, other, otherPart }) => (
                    <div key={title}>
                        <dt>{title}</dt>
                        <dd title="This design">
                            <i style={{ width: `${firstPart * 100}%` }} />
                            {first}
                        </dd>
                        <dd title={name} class="second">
                            <i style={{ width: `${otherPart * 100}%` }} />
                            {other}
                        </dd>
                    </div>
                ))}
            </dl>
            <p class="key">
                <i /> A: This design <i class="second" /> B: {name}
            </p>
        </section>
    );
}
