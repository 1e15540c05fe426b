/** Changes what needs shared disks: the witness and SQL Server. */
import {
    type Design,
    isList,
    type Json,
    type JsonObject,
    listOf,
    objectOf,
    textOf,
} from '../../state/scenario';
import { withStoragePaths } from './networks';
import { withStoragePlaced } from './places';
import {
    mapResources,
    publicAddress,
    publicNetwork,
    put,
    unused,
    unusedName,
    withComputer,
    withoutComputer,
} from './values';

const QUORUM_TYPES: Readonly<Record<string, string>> = {
    disk: 'NodeAndDiskMajority',
    'file-share': 'NodeAndFileShareMajority',
    cloud: 'NodeAndCloudMajority',
    none: 'NodeMajority',
};

/** `disk.Volume` is a proposal: the disk gets the next drive letter that is free. */
function withDisk(design: Design, disk: JsonObject): Design {
    const { Name = 'Shared storage', Disks } = objectOf(design.Storage);
    const letter = textOf(disk.Volume).charCodeAt(0) - 1;
    const Volume = unused(design, (number) => `${String.fromCharCode(letter + number)}:\\`);
    const disks = [...listOf(Disks), { ...disk, Volume }];
    const next = { ...design, Storage: put(design.Storage, { Name, Disks: disks }) };
    return design.Storage ? next : withStoragePlaced(next);
}

/** With its last disk, the storage and its networks go too, unless it is a datastore. */
function withoutDisks(design: Design, names: readonly (Json | undefined)[]): Design {
    const Disks = listOf(objectOf(design.Storage).Disks).filter((one) => !names.includes(one.Name));
    const rest = mapResources(design, (all) =>
        all.filter(({ Disk }) => Disk === undefined || !names.includes(Disk)),
    );
    const { Datastore, HighAvailability } = objectOf(design.Hypervisor);
    return Disks.length || Datastore === 'Shared' || HighAvailability === true
        ? { ...rest, Storage: put(design.Storage, { Disks: Disks.length ? Disks : undefined }) }
        : put(withStoragePaths(rest, 'direct'), { Storage: undefined });
}

export function withControllers(design: Design, count: number): Design {
    const { Controllers } = objectOf(design.Storage);
    const all = isList(Controllers) ? Controllers.slice(0, count) : [];
    const added = ['A', 'B'].filter((name) => !all.includes(name)).slice(0, count - all.length);
    const next = count ? [...all, ...added] : undefined;
    return { ...design, Storage: put(design.Storage, { Controllers: next }) };
}

function withoutWitness(design: Design): Design {
    const { QuorumResource, Disk } = objectOf(design.Quorum);
    const resources = listOf(design.Groups).flatMap(({ Resources }) => listOf(Resources));
    const resource = resources.find(({ Name }) => Name === QuorumResource);
    const disk = Disk ?? resource?.Disk;
    const rest = mapResources(design, (all) => all.filter((one) => one !== resource));
    return disk === undefined ? rest : withoutDisks(rest, [disk]);
}

export function withWitness(design: Design, kind: string): Design {
    const rest = withoutWitness(design);
    const QuorumType = QUORUM_TYPES[kind];
    if (kind === 'disk') {
        const Name = unusedName({ Storage: rest.Storage ?? {} }, 'Quorum');
        const disk = { Name, Volume: 'Q:\\', Size: '1 GB', Purpose: 'Cluster Witness Disk' };
        return { ...withDisk(rest, disk), Quorum: put(undefined, { QuorumType, Disk: Name }) };
    }
    const Network = kind === 'none' ? undefined : publicNetwork(design).Name;
    return { ...rest, Quorum: put(undefined, { QuorumType, Network }) };
}

export function sqlRole(design: Design): JsonObject | undefined {
    const { Resource } = objectOf(design.SqlServer);
    return listOf(design.Groups).find(({ Resources }) =>
        listOf(Resources).some(({ Name }) => Name === Resource),
    );
}

/** `model` is a design of `init` with SQL Server outside: it says how that computer fails. */
export function withSqlOutside(design: Design, model: Design): Design {
    const role = sqlRole(design);
    const disks = listOf(role?.Resources).flatMap(({ Disk }) => (Disk === undefined ? [] : [Disk]));
    const sql = objectOf(design.SqlServer);
    const name = unused(design, (number) => `SQL${number}`);
    const failures = JSON.stringify(model.Failures ?? {}).replaceAll('SQL1', name);
    const services = listOf(design.ClusterServices).filter(
        ({ Application }) => Application !== 'SQL Server',
    );
    const next = put(withComputer(design, name, 'SQL Server'), {
        Groups: listOf(design.Groups).filter((one) => one !== role),
        SqlServer: put(sql, {
            Resource: undefined,
            Directories: undefined,
            Computer: name,
            Databases: listOf(sql.Databases).map((one) => put(one, { Disk: undefined })),
        }),
        ClusterServices: services.length ? services : undefined,
        Failures: { ...(JSON.parse(failures) as JsonObject), ...objectOf(design.Failures) },
    });
    return disks.length ? withoutDisks(next, disks) : next;
}

/** `model` is a design of `init` with SQL Server in the cluster: its role is copied. */
export function withSqlInCluster(design: Design, model: Design): Design {
    const { Computer, ...sql } = objectOf(design.SqlServer);
    const { Priority, Resources, ...role } = sqlRole(model) ?? {};
    const Name = unusedName({ Storage: design.Storage ?? {} }, 'Data');
    const disk = { Name, Volume: 'S:\\', Size: '20 GB', Purpose: 'SQL Server Disk' };
    const address = { Network: publicNetwork(design).Name, Address: publicAddress(design) };
    const resources = listOf(Resources).map((one) =>
        put(one, one.Disk ? { Disk: Name } : one.Network ? address : {}),
    );
    const groups = listOf(design.Groups);
    const core = groups.filter((one) => one.Name === 'Cluster Group');
    const others = groups.filter((one) => !core.includes(one));
    const next = put(withDisk(design, disk), {
        Groups: [...core, { ...role, Resources: resources }, ...others],
        SqlServer: put(sql, { Resource: objectOf(model.SqlServer).Resource }),
    });
    return withoutComputer(next, Computer);
}
