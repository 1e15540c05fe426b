/** What the diagram takes from the design: where each component is, and what it is there for. */
import { serversOf, shareServerOf } from '../design/domains';
import { hotFor, usedAs } from '../design/standbys';
import type { Cluster, Component } from '../program/cluster';
import { type Design, isList, type Json, listOf, objectOf, textOf } from '../state/scenario';
import { STORAGE } from './parts';

/** The name of its fault domain in the design. */
function domainOf(design: Design, { type, name }: Component): Json | undefined {
    const named = (list: Json | undefined) => listOf(list).find(({ Name }) => Name === name);
    const storage = objectOf(design.Storage);
    const mirror = objectOf(storage.Mirror);
    const switches = listOf(design.Networks).flatMap(({ Switches }) => listOf(Switches));
    const domains: Partial<Record<Component['type'], Json | undefined>> = {
        node: named(design.Nodes)?.FaultDomain,
        computer: named(design.Computers)?.FaultDomain,
        domain: named(design.FaultDomains)?.Parent,
        switch: named(switches)?.FaultDomain,
        storage: storage.FaultDomain,
        array: named(mirror.Arrays)?.FaultDomain,
        'mirror-witness': mirror.WitnessFaultDomain,
        witness: objectOf(design.Quorum).FaultDomain ?? shareServerOf(design)?.FaultDomain,
    };
    return domains[type];
}

/** A single server or a pair stands where nodes do, instead of the placeholder. */
function withServers(
    components: readonly Component[],
    servers: readonly string[],
): readonly Component[] {
    return components
        .filter(({ type }) => type !== 'node')
        .map((one) => {
            const isServer = one.type === 'computer' && servers.includes(one.name);
            const nodes = one.nodes.flatMap(() => servers);
            return { ...one, type: isServer ? 'node' : one.type, nodes };
        });
}

export function withLayout(cluster: Cluster, design: Design): Cluster {
    const pool = new Set(usedAs(design, 'pool').map(({ Computer }) => Computer));
    const hot = new Map(usedAs(design, 'hot').map((one) => [one.Computer, hotFor(design, one)]));
    const recorders = new Set(usedAs(design, 'recorder').map(({ Computer }) => Computer));
    const domains = cluster.components.filter(({ type }) => type === 'domain');
    const { Networks: paths } = objectOf(design.Storage);
    const components = cluster.components.map((one) => {
        // Without disks, the program doesn't say what the networks of the storage are for.
        const isPath = one.type === 'network' && isList(paths) && paths.includes(one.name);
        const domain = textOf(domainOf(design, one)).toLowerCase();
        const computer = listOf(design.Computers).find(({ Name }) => Name === one.name);
        const isStandby = one.type === 'computer' && !recorders.has(one.name);
        const owner = isStandby ? hot.get(one.name) : undefined;
        const purpose = owner && `Hot standby for ${textOf(owner.Computer ?? owner.Name)}`;
        return {
            ...one,
            detail: purpose ?? one.detail ?? (isPath ? STORAGE : null),
            domain: domains.find(({ name }) => name.toLowerCase() === domain)?.id,
            network: one.type === 'computer' ? textOf(computer?.Network) : '',
            isInPool: one.type === 'computer' && pool.has(one.name),
            isHotStandby: owner !== undefined,
            isForCameras:
                one.type === 'network' &&
                one.name === objectOf(design.XProtect).CameraNetwork &&
                !one.nodes.length,
        };
    });
    const servers = serversOf(design);
    return {
        ...cluster,
        cluster: textOf(objectOf(design.ManagementServerFailover).VirtualName, cluster.cluster),
        components: servers.length ? withServers(components, servers) : components,
    };
}
