import { onClock, type Phase, type Result } from '../../program/result';
import { clock } from '../duration';
import { type Axis, place } from './axis';

/** Readers' words for the phases that the program tells apart. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
    'Failure detection': ['detection', 'regroup', 'arbitration'],
    'Role start': ['disk online', 'address online', 'name online', 'coming online'],
    'Role stop': ['going offline'],
    'SQL Server start': ['SQL Server start'],
    'Database recovery': ['analysis', 'redo', 'undo', 'database recovery'],
    'Manual action': ['manual action'],
    'Not recovered': ['ongoing'],
    Takeover: ['takeover'],
};

function nameOf({ phase, text }: Phase): string {
    const known = Object.keys(NAMES).find((name) => NAMES[name]?.includes(phase));
    return known ?? (phase === 'start' ? `${text.replace(/ on \S+$/, '')} start` : phase);
}

interface Box {
    readonly name: string;
    readonly from_us: number;
    readonly to_us: number;
    readonly texts: readonly string[];
}

/** One after the other; several of the same name in a row are one. */
function boxesOf(phases: readonly Phase[]): readonly Box[] {
    return phases.reduce<readonly Box[]>((done, phase) => {
        const { from_us, to_us, text } = phase;
        const [name, last] = [nameOf(phase), done.at(-1)];
        return last?.name === name
            ? [...done.slice(0, -1), { ...last, to_us, texts: [...last.texts, text] }]
            : [...done, { name, from_us, to_us, texts: [text] }];
    }, []);
}

/** The style hides a text that has no room, rather than cutting it. */
function Whole({ text }: { readonly text: string }) {
    return <span style={{ '--letters': text.length }}>{text}</span>;
}

/** What the outage that the summary explains consists of. */
export function Phases({ result, axis }: { readonly result: Result; readonly axis: Axis }) {
    const { service, from_us: start } = result.summary;
    const outages = result.services.find(({ id }) => id === service)?.outages ?? [];
    const all = outages.find(({ from_us }) => from_us === start)?.phases ?? [];
    const phases = all.filter(({ parallel }) => !parallel);
    const boxes = boxesOf(phases);
    const assumed = phases
        .filter(({ basis }) => basis?.includes('(assumed'))
        .reduce((sum, { from_us, to_us }) => sum + (to_us - from_us) / 1e6, 0);
    const whole = boxes.reduce((sum, { from_us, to_us }) => sum + (to_us - from_us) / 1e6, 0);
    const name = result.table.find(({ id }) => id === service)?.name ?? '';
    if (boxes.length < 2) {
        return null;
    }
    return (
        <div class="lane phases">
            <span>
                Phases: {name}
                {assumed >= 1 && (
                    <small>
                        Assumed: {clock(assumed)} of {clock(whole)}
                    </small>
                )}
            </span>
            <ol class="plot">
                {boxes.map(({ from_us, to_us, name, texts }) => {
                    const from = onClock(result.summary, from_us);
                    const to = onClock(result.summary, to_us);
                    const left = place(axis, from);
                    return (
                        <li
                            key={from_us}
                            title={`${name}, ${clock(to - from)}: ${texts.join('; ')}`}
                            style={{ left, width: `calc(${place(axis, to)} - ${left})` }}
                        >
                            <Whole text={name} />
                            <Whole text={clock(to - from)} />
                        </li>
                    );
                })}
            </ol>
        </div>
    );
}
