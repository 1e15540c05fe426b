/** Only the weak points of one service. */
import type { Finding, Result } from './result';

/** The rows that affect the subject, those that cost it most first. All rows for "". */
export function findingsOf({ findings, services }: Result, subject: string): readonly Finding[] {
    if (!subject) {
        return findings;
    }
    const own = services.filter((one) => one.subject === subject).map(({ id }) => id);
    const cost = ({ subjects }: Finding) =>
        subjects.find(({ id }) => id === subject)?.downtimePerYear_us ?? -1;
    return findings
        .filter(
            ({ outages, subjects }) =>
                subjects.some(({ id }) => id === subject) ||
                outages.some(({ service }) => own.includes(service)),
        )
        .sort((one, other) => cost(other) - cost(one));
}

interface Props {
    readonly result: Result;
    readonly subject: string;
    readonly onChange: (subject: string) => void;
}

export function Filter({ result: { findings, services }, subject, onChange }: Props) {
    const names = new Map([
        ...services.map((one) => [one.subject, one.name] as const),
        ...findings.flatMap(({ subjects }) => subjects.map(({ id, name }) => [id, name] as const)),
    ]);
    return names.size > 1 ? (
        <label class="filter">
            Service
            <select
                value={subject}
                onChange={({ currentTarget }) => {
                    onChange(currentTarget.value);
                }}
            >
                <option value="">All services</option>
                {[...names].map(([id, name]) => (
                    <option key={id} value={id}>
                        {name}
                    </option>
                ))}
            </select>
        </label>
    ) : null;
}
