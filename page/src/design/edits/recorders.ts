/** Adds and removes recording servers and failover recording servers, each with its computer. */
import { type Design, type JsonObject, listOf, objectOf, textOf } from '../../state/scenario';
import { put, unused, withComputer, withoutComputer } from './values';

export const RECORDER = 'Recording Server';
export const FAILOVER_RECORDER = 'Failover Recording Server';

function componentsOf(design: Design): readonly JsonObject[] {
    return listOf(objectOf(design.XProtect).Components);
}

function withComponents(design: Design, Components: readonly JsonObject[]): Design {
    return { ...design, XProtect: put(design.XProtect, { Components }) };
}

function nameOf({ Name, Component, Computer }: JsonObject): string {
    return textOf(Name, `${textOf(Component)} ${textOf(Computer)}`);
}

/** A failover recording server stands in for the first recording server that has none. */
function withOneMore(design: Design, kind: string): Design {
    const all = componentsOf(design);
    const isFailover = kind === FAILOVER_RECORDER;
    const Computer = unused(design, (number) => `${isFailover ? 'FOREC' : 'REC'}${number}`);
    const unprotected = all.find(
        (one) =>
            one.Component === RECORDER && !all.some((other) => other.StandsInFor === nameOf(one)),
    );
    const component = put(undefined, {
        Component: kind,
        Name: `${kind} ${Computer}`,
        Computer,
        StandsInFor: isFailover && unprotected ? nameOf(unprotected) : undefined,
        ManagementServer: (all.find((one) => one.Component === kind) ?? all[0])?.ManagementServer,
    });
    const purpose = isFailover ? 'Failover recording server' : 'Recording server';
    return withComponents(withComputer(design, Computer, purpose), [...all, component]);
}

/** What stood in for it then stands in for any recording server. */
function without(design: Design, component: JsonObject): Design {
    const name = nameOf(component);
    const rest = componentsOf(design)
        .filter((one) => nameOf(one) !== name)
        .map((one) => (one.StandsInFor === name ? put(one, { StandsInFor: undefined }) : one));
    return withoutComputer(withComponents(design, rest), component.Computer);
}

export function withRecorders(design: Design, kind: string, count: number): Design {
    const before = componentsOf(design).filter(({ Component }) => Component === kind);
    const missing = Array.from({ length: count - before.length }, () => kind);
    return before.slice(count).reduce(without, missing.reduce(withOneMore, design));
}
