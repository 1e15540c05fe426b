/** Headings, paragraphs and tables as the program's documents have them. */
import { forThePage } from '../design/hints';
import './blocks.css';
import { Unbroken } from './unbroken';

/** A dot in its range, and the line of a target, in thousandths of the column. */
interface Gauge {
    readonly at: number;
    readonly low: number;
    readonly high: number;
    readonly target?: number;
}

interface Words {
    readonly text: string;
    readonly tone: 'plain' | 'bold' | 'good' | 'bad' | 'doubt' | 'faint';
    readonly gauge?: Gauge;
}

interface TableBlock {
    readonly kind: 'table';
    readonly columns: readonly string[];
    readonly rows: readonly (readonly Words[])[];
}

export type Block = TableBlock | (Words & { readonly kind: 'heading' | 'text' });

const CLASSES: Partial<Record<Words['tone'], string>> = {
    bad: 'warning',
    doubt: 'warning',
    faint: 'rest',
};

const percent = (thousandths: number) => `${thousandths / 10}%`;

function Bar({ at, low, high, target }: Gauge) {
    return (
        <span class="spread" aria-hidden="true">
            <i style={{ left: percent(low), width: percent(high - low) }} />
            <b style={{ left: percent(at) }} />
            {target !== undefined && <u style={{ left: percent(target) }} />}
        </span>
    );
}

/** Phones show each row as a block, with a label for each cell. */
function Table({ columns, rows }: TableBlock) {
    return (
        <table>
            <thead>
                <tr>
                    {columns.map((title, at) =>
                        title ? (
                            <th key={at} scope="col">
                                {title}
                            </th>
                        ) : (
                            <td key={at} />
                        ),
                    )}
                </tr>
            </thead>
            <tbody>
                {rows.map((cells, row) => (
                    <tr key={row}>
                        {cells.map(({ text, tone, gauge }, at) =>
                            at === 0 ? (
                                <th key={at} scope="row" class={tone}>
                                    <Unbroken text={text} />
                                </th>
                            ) : (
                                <td key={at} class={tone} data-label={text && columns[at]}>
                                    <Unbroken text={text} />
                                    {gauge && <Bar {...gauge} />}
                                </td>
                            ),
                        )}
                    </tr>
                ))}
            </tbody>
        </table>
    );
}

export function Blocks({ blocks }: { readonly blocks: readonly Block[] | undefined }) {
    return blocks ? (
        <div class="blocks">
            {blocks.map((block, at) => {
                if (block.kind === 'table') {
                    return <Table key={at} {...block} />;
                }
                return block.kind === 'heading' ? (
                    <h2 key={at}>{block.text}</h2>
                ) : (
                    <p key={at} class={CLASSES[block.tone]}>
                        <Unbroken text={forThePage(block.text)} />
                    </p>
                );
            })}
        </div>
    ) : null;
}
