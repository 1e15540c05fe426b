/** The design and the incidents of a real cluster, from its files. */
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { ErrorNote } from '../parts/error-note';
import { Unbroken } from '../parts/unbroken';
import { useFollowed } from '../parts/use-followed';
import type { View } from '../view';
import { Steps } from './choose';
import './import.css';
import { IncidentView } from './incident';
import { importOf, type Job } from './job';
import { Overview } from './overview';
import { Progress } from './progress';

const PURPOSE = 'Get its design, its measured durations and the incidents in its logs.';

/** The browser prints the title, and the usual one speaks of simulation. */
function useTitle(): void {
    useEffect(() => {
        const before = document.title;
        document.title = 'clustersim: import';
        return () => {
            document.title = before;
        };
    }, []);
}

/** When the view changes, the focus goes to its headline, or back to the incident's row. */
function useFocus({ shown }: Job) {
    const headline = useRef<HTMLHeadingElement>(null);
    const view = shown?.settings.incident;
    const last = useRef(view);
    useLayoutEffect(() => {
        if (view !== last.current) {
            const row = document.getElementById(`incident-${last.current ?? ''}`);
            scrollTo(0, 0);
            (row ?? headline.current)?.focus();
        }
        last.current = view;
    }, [view]);
    return headline;
}

export function Import(view: View) {
    const job = importOf(view.program);
    useFollowed(job);
    useTitle();
    const headline = useFocus(job);
    const { shown, error } = job;
    const incident = shown?.result.incident;
    const title = incident?.headline ?? shown?.result.headline ?? 'Import a real cluster';
    const sentence = incident ? incident.sentence : shown ? shown.result.design?.text : PURPOSE;
    return (
        <div class="import">
            {error !== undefined && (
                <ErrorNote
                    title={shown ? 'The page shows the last result.' : 'Nothing was imported.'}
                    text={error}
                />
            )}
            <div class="headline" aria-live="polite">
                <h1 ref={headline} tabIndex={-1}>
                    <Unbroken text={title} />
                </h1>
                <p>
                    <Unbroken text={sentence ?? ''} />
                </p>
            </div>
            <Progress job={job} />
            {!shown ? (
                <Steps program={view.program} />
            ) : incident ? (
                <IncidentView {...view} job={job} shown={shown} incident={incident} />
            ) : (
                <Overview {...view} job={job} result={shown.result} />
            )}
        </div>
    );
}
