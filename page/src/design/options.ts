/** What the form shows: the options of `clustersim init design`, and their values in a design. */
import { type Design, FIRST, listOf, objectOf, textOf } from '../state/scenario';

/** A flag is true or false. */
export type Options = Readonly<Record<string, string | boolean>>;

const WITNESSES: Readonly<Record<string, string>> = {
    DiskOnly: 'disk',
    NodeAndDiskMajority: 'disk',
    NodeAndFileShareMajority: 'file-share',
    NodeAndCloudMajority: 'cloud',
};
export const STORAGES = ['direct', 'iscsi', 'mpio'];
/** The "Role" of a heartbeat network. */
export const CLUSTER_ONLY = 1;

/** `guide` is `xprotect` with all components of the clustering guide. */
function templateOf({ XProtect, SqlServer }: Design): string {
    const xprotect = objectOf(XProtect).ExternalProvider ? 'guide' : 'xprotect';
    return XProtect ? xprotect : SqlServer ? 'sql' : 'generic';
}

export function optionsOf(design: Design): Options {
    const cluster = objectOf(design.Cluster);
    const sql = objectOf(design.SqlServer);
    const networks = listOf(design.Networks);
    const components = listOf(objectOf(design.XProtect).Components);
    const countOf = (kind: string) => components.filter((one) => one.Component === kind).length;
    const storage = objectOf(design.Storage);
    const paths = listOf(storage.Networks).length;
    const nodes = listOf(design.Nodes).map(({ Name }) => textOf(Name));
    return {
        template: templateOf(design),
        name: textOf(cluster.Name, 'CLUSTER'),
        nodes: nodes.join(','),
        sites: networks.some(({ RoutedTo }) => RoutedTo) ? '2' : '1',
        witness: WITNESSES[textOf(objectOf(design.Quorum).QuorumType)] ?? 'none',
        heartbeat: networks.some(({ Role }) => Role === CLUSTER_ONLY) ? 'separate' : 'shared',
        storage: STORAGES[Math.min(paths, 2)] ?? 'direct',
        controllers: String(listOf(storage.Controllers).length),
        sql: sql.Computer ? 'outside' : sql.Resource ? 'cluster' : 'none',
        'recording-servers': String(countOf('Recording Server')),
        'failover-recording-servers': String(countOf('Failover Recording Server')),
        'mobile-server': countOf('Mobile Server') > 0,
        windows: textOf(cluster.WindowsServer, '2019'),
    };
}

/** Without shared disks, there is no connection to choose. */
export function hasDisks({ witness, sql }: Options): boolean {
    return witness === 'disk' || sql === 'cluster';
}

export function argsOf(options: Options): readonly string[] {
    const shown = hasDisks(options) ? options : { ...options, storage: false, controllers: false };
    return Object.entries(shown).flatMap(([name, value]) =>
        value === false ? [] : value === true ? [`--${name}`] : [`--${name}`, value],
    );
}

export function isSame(one: Options, other: Options): boolean {
    return argsOf(one).join('\n') === argsOf(other).join('\n');
}

/** The cluster of the guide, from which all templates start. */
export const GUIDE = optionsOf(FIRST.design);

/** Further nodes continue the numbers of the others: Cluster1, Cluster2, Cluster3. */
export function withNodes(nodes: string, count: number): string {
    const names = nodes.split(',').filter(Boolean).slice(0, count);
    const stem = /^(.*?)\d*$/.exec(names.at(-1) ?? '')?.[1] ?? '';
    for (let number = names.length + 1; names.length < count; number++) {
        const name = `${stem || 'Node'}${number}`;
        if (!names.includes(name)) {
            names.push(name);
        }
    }
    return names.join(',');
}

/** Each differs from the guide's cluster in these options. */
export const TEMPLATES: Readonly<Record<string, Options>> = {
    'Two nodes': {},
    'SQL Server outside': { sql: 'outside' },
    'Three nodes': { nodes: withNodes(String(GUIDE.nodes), 3) },
    'Two sites': { sites: '2', witness: 'cloud' },
};
