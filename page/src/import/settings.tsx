/** The options of `import` about zones and nodes. */
import { Row } from '../design/fields';
import { TextField } from '../parts/field';
import type { Job } from './job';

/** The offsets of the time zone database, in minutes: whole hours, and these. */
const HOURS = Array.from({ length: 27 }, (_, index) => (index - 12) * 60);
const OTHERS = [-570, -210, -150, 210, 270, 330, 345, 390, 525, 570, 630, 765, 825];
const ZONES = [...HOURS, ...OTHERS].sort((a, b) => a - b).map(offsetOf);

function offsetOf(minutes: number): string {
    const parts = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
    return (minutes < 0 ? '-' : '+') + parts.map((one) => String(one).padStart(2, '0')).join(':');
}

interface ZoneProps {
    readonly label: string;
    readonly value: string;
    /** The words for no zone, if that is a choice. */
    readonly none?: string;
    readonly onChange: (zone: string) => void;
}

function Zone({ label, value, none, onChange }: ZoneProps) {
    return (
        <Row label={label}>
            {(attributes) => (
                <select
                    {...attributes}
                    value={value}
                    onChange={({ currentTarget }) => {
                        onChange(currentTarget.value);
                    }}
                >
                    {none && <option value="">{none}</option>}
                    {ZONES.map((zone) => (
                        <option key={zone} value={zone}>
                            {zone === offsetOf(0) ? 'UTC' : `UTC${zone}`}
                        </option>
                    ))}
                </select>
            )}
        </Row>
    );
}

export function ShownZone({ job }: { readonly job: Job }) {
    return (
        <Zone
            label="Show times in"
            value={job.settings.zone || offsetOf(0)}
            onChange={(zone) => {
                job.change({ zone });
            }}
        />
    );
}

/** They can change the incidents and their numbers. */
export function LogSettings({ job }: { readonly job: Job }) {
    return (
        <>
            <Zone
                label="The logs are in"
                none="Automatic"
                value={job.settings['log-zone']}
                onChange={(zone) => {
                    job.change({ 'log-zone': zone, incident: '' });
                }}
            />
            <Zone
                label="SQL Server's clock is in"
                none="Automatic"
                value={job.settings['errorlog-zone']}
                onChange={(zone) => {
                    job.change({ 'errorlog-zone': zone, incident: '' });
                }}
            />
            <Zone
                label="Saved events are in"
                none="Automatic"
                value={job.settings['event-zone']}
                onChange={(zone) => {
                    job.change({ 'event-zone': zone, incident: '' });
                }}
            />
            <Row label="Node of logs that name none">
                {(attributes) => (
                    <TextField
                        {...attributes}
                        value={job.settings.node}
                        onChange={({ value }) => {
                            job.change({ node: value.trim(), incident: '' });
                        }}
                    />
                )}
            </Row>
        </>
    );
}
