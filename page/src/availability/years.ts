/** The one campaign behind each yearly figure of a design: on all tabs, and in its report. */
import { useMemo } from 'preact/hooks';
import type { Program } from '../program/program';
import { type Design, FIRST, fileOf, type Scenario, SCENARIO_FILE } from '../state/scenario';
import type { CampaignScreen } from './screen';
import { type EstimateState, useEstimate } from './use-estimate';

/** What the figure of a design is based on. */
export const YEARS = 5000;
/** Preliminary results come first; the first takes a fraction of a second. */
export const STEPS = [200, 1000, YEARS];

/** What campaigns read of a scenario: failures happen at random, not as in its actions. */
export function withoutEvents(
    design: Design,
    title = typeof design.Title === 'string' ? design.Title : 'Design',
): Scenario {
    return { ...FIRST, title, design, until: '1h' };
}

/** Campaigns of different `kind` run side by side. */
export function useCampaign(
    program: Program,
    design: Design,
    steps: readonly number[] = STEPS,
    kind = 'campaign',
): EstimateState<CampaignScreen> {
    const files = useMemo(() => ({ [SCENARIO_FILE]: fileOf(withoutEvents(design)) }), [design]);
    return useEstimate(program, kind, ['campaign', SCENARIO_FILE], files, steps);
}
