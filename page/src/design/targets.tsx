/** The longest acceptable outage of each service: "Targets" of the design. */
import { useState } from 'preact/hooks';
import { duration, seconds } from '../failures/duration';
import { NumberField } from '../parts/field';
import type { Cluster } from '../program/cluster';
import type { Design, Json, JsonObject } from '../state/scenario';
import type { View } from '../view';
import { Row } from './fields';

const FIRST_ROWS = 5;
const MINUTES_OF_A_YEAR = 365 * 24 * 60;

/** A target is a duration, or an object with several limits. */
function limitsOf(target: Json | undefined): JsonObject {
    return typeof target === 'string'
        ? { LongestOutage: target }
        : ((target ?? {}) as JsonObject);
}

function targetsOf(design: Design): JsonObject {
    return (design.Targets ?? {}) as JsonObject;
}

function minutesOf(target: Json | undefined): number | '' {
    const { LongestOutage: text } = limitsOf(target);
    return typeof text === 'string' ? Number((seconds(text) / 60).toFixed(2)) : '';
}

function withTarget(design: Design, service: string, minutes: string): Design {
    const { [service]: old, ...others } = targetsOf(design);
    const { LongestOutage: removed, ...rest } = limitsOf(old);
    const time = minutes && { LongestOutage: duration(Math.round(Number(minutes) * 60)) };
    const limits = { ...rest, ...(time || {}) };
    const targets = Object.keys(limits).length ? { ...others, [service]: limits } : others;
    const { Targets: before, ...without } = design;
    return Object.keys(targets).length ? { ...without, Targets: targets } : without;
}

/** "Recording (REC1)" and "Recording (REC2)" have the same target. */
function namesOf({ services }: Cluster): readonly string[] {
    return [...new Set(services.map(({ name }) => name.replace(/ \(.*\)$/, '')))];
}

interface Props extends View {
    readonly cluster: Cluster;
}

export function Targets({ scenario, change, cluster }: Props) {
    const { design } = scenario;
    const [showsAll, setShowsAll] = useState(false);
    const names = namesOf(cluster);
    const targets = targetsOf(design);
    const shown = names.filter((name, index) => showsAll || index < FIRST_ROWS || targets[name]);
    if (!names.length) {
        return null;
    }
    return (
        <fieldset class="targets">
            <legend>Targets: longest outage</legend>
            {shown.map((name) => (
                <Row key={name} label={name} unit="min">
                    {(attributes) => (
                        <NumberField
                            {...attributes}
                            min={0}
                            max={MINUTES_OF_A_YEAR}
                            step="any"
                            placeholder="–"
                            value={minutesOf(targets[name])}
                            onChange={(field) => {
                                if (field.reportValidity()) {
                                    change({
                                        ...scenario,
                                        design: withTarget(design, name, field.value),
                                    });
                                }
                            }}
                        />
                    )}
                </Row>
            ))}
            {shown.length < names.length && (
                <button
                    type="button"
                    class="more"
                    onClick={() => {
                        setShowsAll(true);
                    }}
                >
                    Show {names.length - shown.length} more services
                </button>
            )}
        </fieldset>
    );
}
