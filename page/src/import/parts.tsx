/** The sections, lists and tables that the views of an import are made of. */
import type { ComponentChildren } from 'preact';
import { forThePage } from '../design/hints';
import { Unbroken } from '../parts/unbroken';
import type { LogFile, LogRecord } from './result';

export function count(number: number): string {
    return number.toLocaleString('en');
}

interface SectionProps {
    readonly heading: string;
    readonly children: ComponentChildren;
}

export function Section({ heading, children }: SectionProps) {
    return (
        <section aria-label={heading}>
            <h2>{heading}</h2>
            {children}
        </section>
    );
}

export function Sentences({ list }: { readonly list: readonly string[] }) {
    return (
        <ul>
            {list.map((text, index) => (
                <li key={index}>{forThePage(text)}</li>
            ))}
        </ul>
    );
}

export function Statements({ heading, list }: { heading: string; list: readonly string[] }) {
    return list.length ? (
        <Section heading={heading}>
            <Sentences list={list} />
        </Section>
    ) : null;
}

/** The program shortens very long lists. */
export function Omitted({ number }: { readonly number: number }) {
    return number ? <p class="rest">Not listed: {count(number)} more.</p> : null;
}

interface TableProps {
    readonly names: readonly string[];
    /** The first cell of each is its heading. A column without content is left out. */
    readonly rows: readonly (readonly ComponentChildren[])[];
    readonly class?: string;
}

/** Phones show each row as a block, with a label for each cell. */
export function Table({ names, rows, class: kind }: TableProps) {
    const columns = [...names.entries()].filter(([at]) => rows.some((row) => row[at]));
    const cell = (row: readonly ComponentChildren[], at: number, name: string) =>
        at === columns[0]?.[0] ? (
            <th key={at} scope="row">
                {row[at]}
            </th>
        ) : (
            <td key={at} data-label={row[at] ? name : undefined}>
                {typeof row[at] === 'string' ? <Unbroken text={row[at]} /> : row[at]}
            </td>
        );
    return rows.length ? (
        <table class={kind}>
            <thead>
                <tr>
                    {columns.map(([at, name]) => (
                        <th key={at} scope="col">
                            {name}
                        </th>
                    ))}
                </tr>
            </thead>
            <tbody>
                {rows.map((row, index) => (
                    <tr key={index}>{columns.map(([at, name]) => cell(row, at, name))}</tr>
                ))}
            </tbody>
        </table>
    ) : null;
}

interface RecordsProps {
    readonly records: readonly LogRecord[];
    readonly zone: string;
    readonly hasOriginals?: boolean;
}

function writerOf({ node, nodeBasis }: LogRecord): string {
    return `${node ?? 'unknown'}${nodeBasis === 'derived' ? ' (derived)' : ''}`;
}

/** A date is shown where it changes. */
export function Records({ records, zone, hasOriginals }: RecordsProps) {
    const rows = records.map((one, index) => [
        one.time && (
            <>
                {one.date !== records[index - 1]?.date && <small>{one.date}</small>}
                {one.time}
            </>
        ),
        writerOf(one),
        <>
            {one.text}
            {one.repeatsText && <small>{one.repeatsText}</small>}
            {hasOriginals && one.original && <samp>{one.original}</samp>}
        </>,
        `${one.file}:${one.line}`,
    ]);
    const names = [`Time (${zone})`, 'Logged by', 'Event', 'File and line'];
    return <Table class={records[0]?.time ? 'records' : 'undated'} names={names} rows={rows} />;
}

/** Those that were read. */
export function Files({ files }: { readonly files: readonly LogFile[] }) {
    const rows = files
        .filter(({ format }) => format !== 'other')
        .map(({ name, node, periodText, offsetText, records, recognised }) => [
            name,
            node,
            periodText,
            offsetText,
            records ? `${count(recognised)} of ${count(records)}` : null,
        ]);
    const names = ['File', 'Node', 'Period', 'Zone of its times', 'Records recognised'];
    return rows.length ? (
        <Section heading="Files read">
            <Table names={names} rows={rows} />
        </Section>
    ) : null;
}
