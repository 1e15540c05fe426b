import { useEffect, useMemo, useState } from 'preact/hooks';
import { useFollowed } from '../parts/use-followed';
import type { Offer } from '../share/document';
import { Check, DocumentDialog } from '../share/document-dialog';
import { nameOf } from '../state/scenario';
import type { View } from '../view';
import { DOCUMENT_FILE, jobOf, PLAN_FILE, type Question } from './job';
import { Progress } from './progress';

interface Props extends View {
    readonly question: Question;
    readonly onClose: () => void;
}

/** The document for the customer and the acceptance test plan. */
export function SaveDialog({ program, scenario, question, onClose }: Props) {
    const [hasScenario, setHasScenario] = useState(false);
    const included = hasScenario ? scenario : undefined;
    const job = useMemo(
        () => jobOf(program, question, { scenario: included }),
        [program, question, included],
    );
    useFollowed(job);
    useEffect(
        () => () => {
            job.stop();
        },
        [job],
    );
    const offer = (label: string, file: string): Offer => ({
        label,
        subject: nameOf(question.design),
        hasConclusion: file === DOCUMENT_FILE,
        key: `${file} ${String(hasScenario)}`,
        prepare: () => job.snapshot(file),
    });
    const offers = [offer('Assessment', DOCUMENT_FILE), offer('Test plan', PLAN_FILE)] as const;
    return (
        <DocumentDialog title="Documents" {...{ program, offers, onClose }}>
            {scenario.actions.length > 0 && (
                <Check
                    label={`Include the scenario “${scenario.title}”`}
                    checked={hasScenario}
                    onChange={setHasScenario}
                />
            )}
            {!job.result && <Progress job={job} />}
        </DocumentDialog>
    );
}
