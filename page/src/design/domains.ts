/** The fault domains of a design, and what else the form and the diagram read from it. */
import { type Design, type JsonObject, listOf, objectOf, textOf } from '../state/scenario';

export const HOST = 'Host';
export const RECORDER = 'Recording Server';
export const FAILOVER_RECORDER = 'Failover Recording Server';

export function hostsOf(design: Design): readonly JsonObject[] {
    return listOf(design.FaultDomains).filter(({ Type }) => Type === HOST);
}

/** Sites, rooms and racks. */
export function placesOf(design: Design): readonly JsonObject[] {
    return listOf(design.FaultDomains).filter(({ Type }) => Type !== HOST);
}

/** A design with more has them from a table, such as one of shops. */
export const MOST_MAIN_PLACES = 3;

/** The names of the outermost places. The first two have the servers, the third the witnesses. */
export function mainPlacesOf(design: Design): readonly string[] {
    return placesOf(design).flatMap(({ Name, Parent }) => (Parent ? [] : [textOf(Name)]));
}

/** The outermost fault domain around the one of this name. */
export function outermost(design: Design, name: string): string {
    const parent = listOf(design.FaultDomains).find(({ Name }) => Name === name)?.Parent;
    return parent ? outermost(design, textOf(parent)) : name;
}

/** The node or computer of the design that has the file share of the witness. */
export function shareServerOf(design: Design): JsonObject | undefined {
    const [, server] = /^\\\\([^\\.]+)/.exec(textOf(objectOf(design.Quorum).SharePath)) ?? [];
    const machines = [...listOf(design.Nodes), ...listOf(design.Computers)];
    return machines.find(({ Name }) => textOf(Name).toLowerCase() === server?.toLowerCase());
}

export function componentsOf(design: Design): readonly JsonObject[] {
    return listOf(objectOf(design.XProtect).Components);
}

/** The computers of Management Server Failover, the primary first; else none. */
export function pairOf(design: Design): readonly string[] {
    const { Primary, Secondary } = objectOf(design.ManagementServerFailover);
    const names = listOf(design.Computers).map(({ Name }) => textOf(Name));
    return [Primary, Secondary].flatMap((node) =>
        names.filter((name) => name.toLowerCase() === textOf(node).toLowerCase()),
    );
}

/** The computers that run XProtect in a design without a cluster, or with a placeholder for one. */
export function serversOf(design: Design): readonly string[] {
    if (design.ManagementServerFailover) {
        return pairOf(design);
    }
    const server = componentsOf(design).find(({ Component }) => Component === 'Management Server');
    const isUnused = listOf(design.Nodes).length <= 1 && !listOf(design.Groups).length;
    return isUnused && server?.Computer ? [textOf(server.Computer)] : [];
}

/** What states the design's version of Windows and its domain. */
export function mainOf(design: Design): JsonObject {
    const [server] = serversOf(design);
    return objectOf(design.Cluster ?? listOf(design.Computers).find(({ Name }) => Name === server));
}

/** The computers of the recording servers and the failover recording servers. */
export function recordersOf(design: Design): readonly JsonObject[] {
    const names = componentsOf(design)
        .filter(({ Component }) => Component === RECORDER || Component === FAILOVER_RECORDER)
        .map(({ Computer }) => Computer);
    return listOf(design.Computers).filter(({ Name }) => names.includes(Name));
}
