/** Whether the design meets its targets, and the cheapest way to meet them. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Causes } from '../availability/causes';
import { Applied } from '../parts/applied';
import { Blocks } from '../parts/blocks';
import { ErrorNote } from '../parts/error-note';
import { OpenDesign } from '../parts/open-design';
import { Unbroken } from '../parts/unbroken';
import { useFollowed } from '../parts/use-followed';
import { download } from '../share/download';
import { applyDesign } from '../state/changes';
import { type Design, objectOf, textOf } from '../state/scenario';
import type { View } from '../view';
import './assessment.css';
import { IMPROVED_FILE, type Job, jobOf } from './job';
import { Progress } from './progress';
import type { Result } from './result';
import { SaveDialog } from './save-dialog';
import { useUpgrades } from './use-upgrades';
import { Wishes } from './wishes';

/** The last job that had a result. It is shown, and marked, until a newer one has its own. */
let lastShown: Job | undefined;

const NO_TARGET = 'Enter a target to start the assessment.';
const PURPOSE = 'It finds the cheapest changes with which your design meets its targets.';

export function Assessment(view: View) {
    const wishes = useUpgrades(view);
    const { question, error: refusal } = wishes;
    const [isForced, setIsForced] = useState(false);
    const needsTarget = !isForced && !Object.keys(objectOf(view.scenario.design.Targets)).length;
    const job = useMemo(
        () => (question && !needsTarget ? jobOf(view.program, question) : undefined),
        [view.program, question, needsTarget],
    );
    const headline = useRef<HTMLHeadingElement>(null);
    useFollowed(job);
    useLayoutEffect(() => {
        if (job && !job.isCancelled && job.error === undefined) {
            job.start();
        }
    }, [job]);
    lastShown = job?.result ? job : lastShown;
    const shown = needsTarget ? undefined : lastShown;
    const summary = shown?.result?.summary;
    const error = refusal ?? job?.error;
    const isBusy = !needsTarget && error === undefined && !job?.result && !job?.isCancelled;
    const isStale = summary !== undefined && shown !== job;
    const waiting = isBusy ? 'Trying combinations of changes …' : 'No result.';
    return (
        <div class={isStale ? 'assessment stale' : 'assessment'} aria-busy={isBusy}>
            {error !== undefined && <ErrorNote title="The assessment failed." text={error} />}
            <div class="headline" aria-live="polite">
                <h1 ref={headline} tabIndex={-1}>
                    <Unbroken text={needsTarget ? NO_TARGET : (summary?.headline ?? waiting)} />
                </h1>
                <p>
                    <Unbroken text={needsTarget ? PURPOSE : (summary?.sentence ?? '')} />
                </p>
            </div>
            <Progress job={job} />
            {isStale && <p class="warning">This result is from before your last change.</p>}
            <Applied {...view} />
            <div class="sides">
                {shown?.result && (
                    <Answer result={shown.result}>
                        <Actions
                            {...view}
                            job={shown}
                            isStale={isStale}
                            onApplied={() => headline.current?.focus()}
                        />
                    </Answer>
                )}
                {needsTarget && <Start onStart={setIsForced.bind(null, true)} />}
                <Wishes {...view} wishes={wishes} />
            </div>
        </div>
    );
}

function Start({ onStart }: { readonly onStart: () => void }) {
    return (
        <div class="answer">
            <p>
                A target says what a service must achieve: an availability such as 99.98 %, a
                longest outage, or how much data may be lost. A longest outage can apply to one type
                of failure, such as that of a server or a room. Prices and a budget are optional.
            </p>
            <div class="buttons">
                <button type="button" class="button" onClick={onStart}>
                    Assess without targets
                </button>
            </div>
        </div>
    );
}

function Answer({ result, children }: { readonly result: Result; children: ComponentChildren }) {
    const { blocks, subjects } = result.summary;
    return (
        <div class="answer">
            {children}
            <Blocks blocks={blocks} />
            {subjects.map(
                ({ name, causes }) =>
                    causes.length > 0 && <Causes key={name} screen={{ causes }} of={name} />,
            )}
        </div>
    );
}

interface ActionsProps extends View {
    readonly job: Job;
    readonly isStale: boolean;
    /** The button is disabled then, and the focus needs another place. */
    readonly onApplied: () => void;
}

function Actions({ job, isStale, onApplied, ...view }: ActionsProps) {
    const [isSaving, setIsSaving] = useState(false);
    const titles = job.result?.summary.steps.map(({ title }) => title) ?? [];
    const improved = titles.length ? job.files[IMPROVED_FILE] : undefined;
    const other = job.result?.architecture;
    const button = (words: string, onClick: () => void) => (
        <button type="button" class="button" disabled={isStale} onClick={onClick}>
            {words}
        </button>
    );
    return (
        <div class="buttons">
            {improved &&
                button('Apply the steps', () => {
                    const design = JSON.parse(improved) as Design;
                    view.change(applyDesign(view.scenario, titles.join('; '), design));
                    onApplied();
                })}
            {improved &&
                button('Save improved design', () => {
                    download(`Improved ${textOf(job.question.design.Title)}`, 'json', improved);
                })}
            {button('Documents', () => {
                setIsSaving(true);
            })}
            {other && !isStale && <OpenDesign {...view} {...other} />}
            {isSaving && (
                <SaveDialog
                    {...view}
                    question={job.question}
                    onClose={() => {
                        setIsSaving(false);
                    }}
                />
            )}
        </div>
    );
}
