/** All that was read: the incidents, the design, the durations and the files. */
import type { View } from '../view';
import { Pickers, PRIVACY } from './choose';
import { DesignSection } from './design';
import type { Job } from './job';
import { count, Files, Omitted, Records, Section, Statements, Table } from './parts';
import type { Result } from './result';
import { LogSettings, ShownZone } from './settings';

interface Props {
    readonly job: Job;
    readonly result: Result;
}

function Incidents({ job, result }: Props) {
    const { incidents, mostSevere, zone } = result;
    const rows = incidents.map(({ number, date, time, title, interruptionText }) => [
        <>
            <button
                type="button"
                id={`incident-${number}`}
                class="more"
                onClick={() => {
                    job.change({ incident: String(number) });
                }}
            >
                {number}. {title}
            </button>
            {number === mostSevere && incidents.length > 1 && <small>Most severe</small>}
        </>,
        <span class="unbroken">{`${date} ${time}`}</span>,
        interruptionText,
    ]);
    const names = ['Incident', `Time (${zone})`, 'Interruption'];
    return (
        <Section heading="Incidents">
            <Table class="list" names={names} rows={rows} />
            <Omitted number={result.incidentsOmitted} />
        </Section>
    );
}

function Durations({ result }: Pick<Props, 'result'>) {
    const rows = result.durations.map((one) => [
        one.text,
        one.medianText,
        one.rangeText,
        count(one.count),
    ]);
    return (
        <Section heading="Measured durations">
            <Table names={['Step', 'Median', 'Range', 'Observations']} rows={rows} />
            <Omitted number={result.durationsOmitted} />
        </Section>
    );
}

function Problems({ result }: Pick<Props, 'result'>) {
    return (
        <Section heading="Files not read, or only in part">
            <dl>
                {result.problems.map(({ files, text }, index) => (
                    <div key={index}>
                        <dt>{files.join(', ')}</dt>
                        <dd>{text}</dd>
                    </div>
                ))}
            </dl>
        </Section>
    );
}

export function Overview({ job, result, ...view }: Props & View) {
    const { incidents, design, noDesign, durations, problems, undated, notes } = result;
    return (
        <>
            <div class="controls">
                <ShownZone job={job} />
                <LogSettings job={job} />
            </div>
            <div class="abreast">
                <div class="column">
                    {incidents.length > 0 && <Incidents job={job} result={result} />}
                    {problems.length > 0 && <Problems result={result} />}
                    <Statements heading="Notes" list={notes} />
                </div>
                {design && <DesignSection {...view} design={design} />}
                {noDesign && <Statements heading="No design" list={[noDesign]} />}
            </div>
            {durations.length > 0 && <Durations result={result} />}
            {undated.length > 0 && (
                <Section heading="Records without a date">
                    <Records records={undated} zone={result.zone} hasOriginals />
                </Section>
            )}
            <Files files={result.files} />
            <div class="reopen">
                <Pickers program={view.program} />
                <button
                    type="button"
                    class="button"
                    onClick={() => {
                        job.close();
                    }}
                >
                    Close these files
                </button>
                <p>
                    {PRIVACY} {job.keeping}
                </p>
            </div>
        </>
    );
}
