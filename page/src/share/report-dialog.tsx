import { useState } from 'preact/hooks';
import { withoutEvents, YEARS } from '../availability/years';
import { fileOf, type Scenario, SCENARIO_FILE } from '../state/scenario';
import type { View } from '../view';
import { commandOf, type Cover, CoverFields } from './cover';
import { Dialog } from './dialog';
import { download } from './download';

const REPORT_FILE = 'report.html';
const KIND = { kind: 'report' };

/** It is still there for the next report. */
let lastCover: Cover = { texts: {} };

interface Report {
    readonly scenario: Scenario;
    readonly args: readonly string[];
}

function aboutFailures(scenario: Scenario): Report {
    return { scenario, args: ['run', SCENARIO_FILE] };
}

function aboutYears({ design }: Scenario): Report {
    return {
        scenario: withoutEvents(design),
        args: ['campaign', SCENARIO_FILE, '--years', String(YEARS)],
    };
}

/** Reports of the program, and the page itself on paper. */
export function ReportDialog({ program, scenario, onClose }: View & { onClose: () => void }) {
    const [isBusy, setIsBusy] = useState(false);
    const [error, setError] = useState<string>();
    const [cover, setCover] = useState(lastCover);
    const save = async ({ scenario: subject, args }: Report) => {
        setIsBusy(true);
        setError(undefined);
        lastCover = cover;
        const front = await commandOf(cover);
        const command = [...args, ...front.args, '--report', REPORT_FILE];
        const { files, err } = await program.run(
            command,
            { ...front.files, [SCENARIO_FILE]: fileOf(subject) },
            KIND,
        );
        const report = files[REPORT_FILE];
        if (report === undefined) {
            setError(err);
        } else {
            download(subject.title, 'html', report);
        }
        setIsBusy(false);
    };
    const button = (words: string, report: Report) => (
        <button
            type="button"
            class="button"
            disabled={isBusy}
            onClick={() => {
                save(report).catch((reason: unknown) => {
                    setError(String(reason));
                    setIsBusy(false);
                });
            }}
        >
            {words}
        </button>
    );
    return (
        <Dialog title="Report" onClose={onClose}>
            <p>Reports are HTML files to read, print and send. They work offline.</p>
            <CoverFields cover={cover} onChange={setCover} />
            <p class="buttons">
                {scenario.actions.length > 0 &&
                    button('Save report on the failures', aboutFailures(scenario))}
                {button('Save report on availability', aboutYears(scenario))}
            </p>
            <p role="status">{isBusy && 'Creating the report …'}</p>
            {error && <pre role="alert">{error}</pre>}
            <button
                type="button"
                class="button"
                onClick={({ currentTarget }) => {
                    currentTarget.closest('dialog')?.close();
                    setTimeout(print);
                }}
            >
                Print this page
            </button>
        </Dialog>
    );
}
