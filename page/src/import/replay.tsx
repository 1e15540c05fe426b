/** An incident beside its simulation. */
import { Section, Statements, Table } from './parts';
import type { Replay } from './result';

export function ReplayView({ replay }: { readonly replay: Replay }) {
    const { readings, recommendations = [], remediesText } = replay;
    const milestones = replay.milestones.map((one) => [
        one.text,
        one.loggedText,
        one.simulatedText,
        one.verdictText,
    ]);
    const remedies = recommendations.map(({ title, effect, drawback, sideEffects }) => [
        title,
        effect,
        [drawback, sideEffects?.text].filter(Boolean).join(' '),
    ]);
    return (
        <>
            <Section heading="Replay in the simulator">
                <p role="status">
                    <strong>{replay.headline}</strong> {replay.sentence} {replay.stepsText}
                </p>
                <Table names={['Event', 'Logged', 'Simulated', 'Result']} rows={milestones} />
                <p class="rest">{replay.milestonesText}</p>
                {readings.length > 1 && (
                    <Table
                        names={['Cause that was tried', 'Fit']}
                        rows={readings.map(({ text, fitText }) => [text, fitText])}
                    />
                )}
                <p>
                    {replay.outagesText} {remediesText}
                </p>
            </Section>
            {remedies.length > 0 && (
                <Section heading="What would have shortened it">
                    <Table names={['Change', 'Simulated effect', 'Drawback']} rows={remedies} />
                </Section>
            )}
            <Statements heading="What the replay rests on" list={replay.assumptions} />
        </>
    );
}
