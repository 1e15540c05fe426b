/** The names of places, hosts and the nodes of a pair. */
import { TextField } from '../parts/field';
import { type Design, listOf, textOf } from '../state/scenario';
import { pairOf } from './domains';
import { Row } from './fields';
import type { OptionsState } from './use-options';

export function namedIn(design: Design): readonly (readonly [option: string, name: string])[] {
    const domains = listOf(design.FaultDomains).map(
        ({ Name }, at) => [`FaultDomains-${at}`, textOf(Name)] as const,
    );
    const computers = listOf(design.Computers)
        .map(({ Name }, at) => [`Computers-${at}`, textOf(Name)] as const)
        .filter(([, name]) => pairOf(design).includes(name));
    return [...domains, ...computers];
}

export function Names({ design, options, error, set }: OptionsState & { readonly design: Design }) {
    const all = namedIn(design);
    return all.length ? (
        <details class="locations">
            <summary>
                Names of {pairOf(design).length > 0 && 'nodes, '}places and hosts
            </summary>
            {all.map(([option, name]) => (
                <Row
                    key={option}
                    label={`Name of ${name}`}
                    error={error?.option === option ? error.text : undefined}
                >
                    {(attributes) => (
                        <TextField
                            {...attributes}
                            value={String(options[option] ?? name)}
                            onChange={({ value }) => {
                                set({ [option]: value.trim() });
                            }}
                        />
                    )}
                </Row>
            ))}
        </details>
    ) : null;
}
