import { useEffect, useState } from 'preact/hooks';
import { Cancelled } from '../program/lane';
import { FOLDER, type Progress } from '../program/messages';
import { type Offer, prepared, PREPARING, REPORT_FILE } from '../share/document';
import { DocumentDialog } from '../share/document-dialog';
import { download } from '../share/download';
import type { Job, Settings } from './job';
import { Bar } from './progress';
import type { Incident } from './result';

const TRACING = 'trace';

interface Props {
    readonly job: Job;
    readonly settings: Settings;
    readonly incident: Incident;
    readonly onClose: () => void;
}

/** The report and the trace of an incident. Closing it stops the commands. */
export function SaveDialog({ job, settings, incident, onClose }: Props) {
    const { program } = job;
    const [progress, onProgress] = useState<Progress>();
    const [error, setError] = useState<string>();
    useEffect(
        () => () => {
            program.cancel(TRACING);
        },
        [program],
    );
    const write = (option: string, file: string, kind: string) => {
        const command = { args: [option, `${FOLDER}/${file}`], files: {} };
        return job.run(settings, command, { kind, onProgress }).finally(() => {
            onProgress(undefined);
        });
    };
    const name = `Incident ${incident.date} ${incident.time}`;
    const key = JSON.stringify([job.opened, settings]);
    const report: Offer = {
        ...{ label: name, subject: job.shown?.result.design?.cluster ?? '', hasConclusion: true },
        key,
        prepare: () => prepared(key, () => write('--report', REPORT_FILE, PREPARING)),
    };
    const save = async (option: string, extension: 'json' | 'jsonl') => {
        const file = `incident.${extension}`;
        setError(undefined);
        const { files, err } = await write(option, file, TRACING);
        if (files[file] === undefined) {
            throw new Error(err);
        }
        download(name, extension, files[file]);
    };
    const fail = (reason: unknown) => {
        if (!(reason instanceof Cancelled)) {
            setError(reason instanceof Error ? reason.message : String(reason));
        }
    };
    const button = (label: string, option: string, extension: 'json' | 'jsonl') => (
        <button
            type="button"
            class="button"
            onClick={() => void save(option, extension).catch(fail)}
        >
            {label}
        </button>
    );
    const more = (
        <>
            {button('Save trace', '--trace', 'jsonl')}
            {settings.replay && button('Save scenario', '--save', 'json')}
        </>
    );
    return (
        <DocumentDialog title="Report and trace" offers={[report]} {...{ program, more, onClose }}>
            <p>
                The trace is for the commands judge, report and explain. Report and trace contain
                names and texts from the logs.
            </p>
            {progress && <Bar progress={progress} />}
            {error && (
                <p class="problem" role="alert">
                    {error}
                </p>
            )}
        </DocumentDialog>
    );
}
