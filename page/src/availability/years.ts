/** The one campaign behind each yearly figure of a design: on all tabs, and in its report. */
import { useMemo } from 'preact/hooks';
import type { Program } from '../program/program';
import { type Design, FIRST, fileOf, type Scenario, SCENARIO_FILE } from '../state/scenario';
import type { CampaignScreen, ComparisonScreen } from './screen';
import { type EstimateState, useEstimate } from './use-estimate';

/** What the figure of a design is based on. An assessment begins with as many. */
export const YEARS = 1000;
/** Preliminary results come first; the first takes a fraction of a second. */
export const STEPS = [200, YEARS];

/** What campaigns read of a scenario: failures happen at random, not as in its actions. */
export function withoutEvents(
    design: Design,
    title = typeof design.Title === 'string' ? design.Title : 'Design',
): Scenario {
    return { ...FIRST, title, design, until: '1h' };
}

export function useCampaign(program: Program, design: Design): EstimateState<CampaignScreen> {
    const files = useMemo(() => ({ [SCENARIO_FILE]: fileOf(withoutEvents(design)) }), [design]);
    return useEstimate(program, 'campaign', ['campaign', SCENARIO_FILE], files, STEPS);
}

const OWN = 'own.json';
const OTHER = 'other.json';

/** `other`, called `name`, against `own`. Comparisons of different `kind` run side by side. */
export function useComparison(
    program: Program,
    own: Design,
    other: Design,
    name: string,
    steps: readonly number[] = STEPS,
    kind = 'compare',
): EstimateState<ComparisonScreen> {
    const files = useMemo(
        () => ({
            [OWN]: fileOf(withoutEvents(own, 'this design')),
            [OTHER]: fileOf(withoutEvents(other, name)),
        }),
        [own, other, name],
    );
    return useEstimate(program, kind, ['compare', OWN, OTHER], files, steps);
}
