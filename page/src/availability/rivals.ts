/** Designs that the current one can be compared with. Other architectures have their own table. */
import { appliedTo } from '../state/changes';
import { type Design, isEqual, type Scenario } from '../state/scenario';

/** Earlier states of the design, by name. */
export function rivalsOf(scenario: Scenario, past: readonly Scenario[]): Record<string, Design> {
    const isOther = ({ design }: Scenario) => !isEqual(design, scenario.design);
    const before = past.filter(isOther).at(-1);
    const unchanged = appliedTo(scenario)[0]?.before ?? scenario;
    return {
        ...(before && { 'Before the last change': before.design }),
        ...(isOther(unchanged) && { 'Without applied recommendations': unchanged.design }),
    };
}
