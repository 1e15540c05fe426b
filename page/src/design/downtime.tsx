import { useMemo } from 'preact/hooks';
import { useCampaign } from '../availability/years';
import { Unbroken } from '../parts/unbroken';
import { type Design, isEqual } from '../state/scenario';
import type { View } from '../view';
import { put } from './edits/values';

/** The design before its last change, with the present targets: both are then told alike. */
function designBefore({ scenario: { design }, past }: Pick<View, 'scenario' | 'past'>) {
    const before = past.filter((one) => !isEqual(one.design, design)).at(-1)?.design;
    return before && (put(before, { Targets: design.Targets }) satisfies Design);
}

/** What the design means for its users, and what it was before the last change. */
export function Downtime({ program, scenario, past }: View) {
    const { design } = scenario;
    const now = useCampaign(program, design);
    const earlier = useMemo(() => designBefore({ scenario, past }), [scenario, past]);
    // The same years have the same failures, so only the change makes the difference.
    const steps = earlier && now.shownYears ? [now.shownYears] : [];
    const before = useCampaign(program, earlier ?? design, steps, 'before');
    const headline = now.screen?.headline ?? 'Calculating the downtime …';
    const old = before.shownYears ? before.screen?.headline : undefined;
    const comparison = () => {
        if (!earlier) {
            return 'Change the design to compare.';
        }
        if (isEqual(put(earlier, { Targets: undefined }), put(design, { Targets: undefined }))) {
            return 'Targets do not change the downtime.';
        }
        if (old === undefined) {
            return before.error === undefined ? 'Comparing …' : 'The design before had errors.';
        }
        const name = now.screen?.service?.name ?? 'any service';
        return old === headline ? `No change for ${name}.` : `Before: ${old}`;
    };
    const isStale = !now.shownYears && now.error === undefined;
    return (
        <div
            class={`headline ${isStale ? 'running' : ''}`}
            aria-live="polite"
            aria-busy={now.isRunning || before.isRunning}
        >
            <h1>
                <Unbroken text={now.error === undefined ? headline : 'No downtime figure.'} />
            </h1>
            <p>
                <Unbroken text={now.error ?? comparison()} />
                {now.isPreliminary && ' Preliminary: more years are being simulated.'}
            </p>
        </div>
    );
}
