import { NumberField } from '../parts/field';
import type { Design, JsonObject } from '../state/scenario';
import type { View } from '../view';

/** A target is a longest outage, or an object with several limits. */
function limitsOf(design: Design, service: string): JsonObject {
    const target = (design.Targets as JsonObject | undefined)?.[service];
    return typeof target === 'string'
        ? { LongestOutage: target }
        : ((target ?? {}) as JsonObject);
}

function withAvailability(design: Design, service: string, percent: number): Design {
    const { Availability: removed, ...others } = limitsOf(design, service);
    const limits = percent ? { ...others, Availability: percent } : others;
    const { [service]: old, ...targets } = (design.Targets ?? {}) as JsonObject;
    const isLimited = Object.keys(limits).length > 0;
    return { ...design, Targets: isLimited ? { ...targets, [service]: limits } : targets };
}

interface Props extends Pick<View, 'scenario' | 'change'> {
    readonly service: string;
}

/** The acceptable availability of a service. It is a part of the design. */
export function Target({ scenario, change, service }: Props) {
    const { Availability: percent } = limitsOf(scenario.design, service);
    return (
        <label class="wanted">
            Target
            <NumberField
                min={0}
                max={99.999999}
                step="any"
                placeholder="none"
                value={typeof percent === 'number' ? percent : ''}
                onChange={(field) => {
                    if (field.checkValidity()) {
                        const design = withAvailability(
                            scenario.design,
                            service,
                            field.valueAsNumber || 0,
                        );
                        change({ ...scenario, design });
                    } else {
                        field.reportValidity();
                    }
                }}
            />
            %
        </label>
    );
}
