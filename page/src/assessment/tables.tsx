/** The tables of an assessment. Phones show each row as a block, with a label for each cell. */
import { MARKS } from '../failures/services';
import { Unbroken } from '../parts/unbroken';
import type { Tone } from '../program/result';
import type { ChangeRow, Result, Results, Standing, TargetRow } from './result';

function Headings({ names }: { readonly names: readonly string[] }) {
    return (
        <thead>
            <tr>
                {names.map((name) => (
                    <th key={name} scope="col">
                        {name}
                    </th>
                ))}
            </tr>
        </thead>
    );
}

interface CellProps {
    readonly label: string;
    readonly text: string;
    readonly tone?: Tone;
}

function Cell({ label, text, tone = 'plain' }: CellProps) {
    return (
        <td class={tone} data-label={text ? label : undefined}>
            {text && <Unbroken text={MARKS[tone] + text} />}
        </td>
    );
}

const CELLS = [
    ['cost', 'Cost'],
    ['targetsMet', 'Targets met'],
] as const;

/** Each row includes the steps above it. */
export function Steps({ result: { summary } }: { readonly result: Result }) {
    const { subjects, start, steps, total } = summary;
    const cells = CELLS.filter(([member]) => total[member]);
    const names = subjects.map(({ name }) => name);
    const figures = subjects.map(({ allowed }) => allowed);
    const allowed = { ...start, title: 'Allowed', figures, cost: '', targetsMet: '' };
    const line = (row: ChangeRow) => (
        <tr key={row.title} class={row === total ? 'total' : undefined}>
            <th scope="row">
                {row.number ? <b>{`${row.number}. ${row.title}`}</b> : row.title}
                {row.reason && <small>{row.reason}</small>}
                {row.effect && <small>{row.effect}</small>}
            </th>
            {names.map((name, at) => (
                <Cell key={name} label={name} text={row.figures[at] ?? ''} />
            ))}
            {cells.map(([member, label]) => (
                <Cell key={member} label={label} text={row[member]} />
            ))}
        </tr>
    );
    return (
        <section class="steps" aria-label="Steps">
            <h2>Steps: downtime a year</h2>
            <table>
                <Headings names={['Change', ...names, ...cells.map(([, label]) => label)]} />
                <tbody>
                    {[start, ...steps].map(line)}
                    {steps.length > 1 && line(total)}
                    {figures.some(Boolean) && line(allowed)}
                </tbody>
            </table>
            {summary.choice && <p class="rest">{summary.choice}</p>}
        </section>
    );
}

function toneOf(standing: Standing): Tone {
    return standing === 'met' ? 'good' : standing === 'missed' ? 'bad' : 'plain';
}

/** A target for one type of failure has that verdict in its own row. */
function typesOf({ types }: TargetRow) {
    return types.length > 1 ? types : [];
}

export function Standings({ result: { summary } }: { readonly result: Result }) {
    const [now, then] = [summary.start.title, summary.total.title];
    const hasSteps = summary.steps.length > 0;
    const line = (title: string, results: Results, of?: TargetRow) => (
        <tr key={[of?.name, of?.target, title].join()} class={of && 'type'}>
            <th scope="row">
                <Unbroken text={title} />
            </th>
            <Cell label={now} text={results.before} tone={toneOf(results.beforeResult)} />
            {hasSteps && (
                <Cell label={then} text={results.after} tone={toneOf(results.afterResult)} />
            )}
        </tr>
    );
    return (
        <section aria-label="Targets">
            <h2>Targets</h2>
            <table>
                <Headings names={['Target', now, ...(hasSteps ? [then] : [])]} />
                <tbody>
                    {summary.targets.flatMap((row) => [
                        line(`${row.name}: ${row.target}`, row),
                        ...typesOf(row).map((one) => line(one.label, one, row)),
                    ])}
                </tbody>
            </table>
            {summary.targetsLeftOut && <p class="rest">{summary.targetsLeftOut}</p>}
        </section>
    );
}
