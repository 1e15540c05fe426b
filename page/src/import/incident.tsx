/** One incident, with the file and line of each event. */
import { useState } from 'preact/hooks';
import type { View } from '../view';
import type { Job, Shown } from './job';
import { OpenReplay } from './open-replay';
import { count, Files, Omitted, Records, Section, Statements, Table } from './parts';
import { ReplayView } from './replay';
import type { Incident } from './result';
import { SaveDialog } from './save-dialog';
import { ShownZone } from './settings';

interface Props {
    readonly incident: Incident;
}

function Interruptions({ incident }: Props) {
    const { interruptions, interruptionsOmitted, rolesText, zone } = incident;
    const rows = interruptions.map((one) => [
        one.label,
        one.lengthText,
        one.beginText,
        one.endText,
        one.ownersText,
    ]);
    const names = ['Interrupted', 'Duration', `From (${zone})`, 'Until', 'Owner'];
    return (
        <Section heading="Interruptions">
            <Table names={names} rows={rows} />
            <Omitted number={interruptionsOmitted} />
            {rolesText && <p>{rolesText}</p>}
        </Section>
    );
}

/** As an image, it can run no script and style nothing else. */
function Timeline({ svg, title }: { readonly svg: string; readonly title: string }) {
    return (
        <Section heading="Timeline">
            <div class="picture" role="group" aria-label="Picture" tabIndex={0}>
                <img
                    src={`data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`}
                    alt={`Timeline: ${title}. The tables have the same times.`}
                />
            </div>
        </Section>
    );
}

function Events({ incident }: Props) {
    const { steps, stepsText, records, recordsOmitted, zone } = incident;
    const [showsAll, setShowsAll] = useState(false);
    return (
        <Section heading="Events">
            <button
                type="button"
                class="more"
                onClick={() => {
                    setShowsAll(!showsAll);
                }}
            >
                {showsAll
                    ? 'Show only the main events'
                    : `Show all records with their original text (${count(records.length)})`}
            </button>
            <Records records={showsAll ? records : steps} zone={zone} hasOriginals={showsAll} />
            {showsAll ? (
                <Omitted number={recordsOmitted} />
            ) : (
                stepsText && <p class="rest">{stepsText}</p>
            )}
        </Section>
    );
}

interface ViewProps extends Props, View {
    readonly job: Job;
    readonly shown: Shown;
}

export function IncidentView({ job, shown, incident, ...view }: ViewProps) {
    const [isSaving, setIsSaving] = useState(false);
    const { causes, causeText, disagreements, rules, zone } = incident;
    return (
        <>
            <div class="controls">
                <button
                    type="button"
                    class="button"
                    onClick={() => {
                        job.change({ incident: '' });
                    }}
                >
                    All incidents
                </button>
                <button
                    type="button"
                    class="button"
                    onClick={() => {
                        setIsSaving(true);
                    }}
                >
                    Report and trace
                </button>
                <button
                    type="button"
                    class="button"
                    aria-pressed={shown.settings.replay}
                    onClick={() => {
                        job.change({ replay: !shown.settings.replay });
                    }}
                >
                    Replay
                </button>
                {incident.replay && <OpenReplay {...view} job={job} />}
                <ShownZone job={job} />
                <p class="hint">{incident.whenText}</p>
            </div>
            {incident.replay && <ReplayView replay={incident.replay} />}
            <Section heading="Cause">
                <Records records={causes} zone={zone} hasOriginals />
                {causeText && <p>{causeText}</p>}
            </Section>
            <Interruptions incident={incident} />
            {shown.picture && <Timeline svg={shown.picture} title={incident.title} />}
            {disagreements.length > 0 && (
                <Section heading="Where the nodes disagree">
                    {disagreements.map(({ text, one, other }, index) => (
                        <div key={index}>
                            <p>{text}</p>
                            <Records records={[one, other]} zone={zone} />
                        </div>
                    ))}
                </Section>
            )}
            <div class="abreast">
                <Statements heading="Seen" list={incident.seen} />
                <Statements heading="Derived" list={incident.derived} />
                <Statements heading="Unknown" list={incident.unknown} />
            </div>
            <Events incident={incident} />
            <Statements heading="Rules" list={rules ? [rules.text] : []} />
            <Files files={incident.files} />
            <Statements heading="Limitations" list={incident.limitations} />
            {isSaving && (
                <SaveDialog
                    {...{ job, incident }}
                    settings={shown.settings}
                    onClose={() => {
                        setIsSaving(false);
                    }}
                />
            )}
        </>
    );
}
