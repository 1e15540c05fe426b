import type { Cluster, Service } from '../program/cluster';
import { Icon, type IconName } from '../parts/icon';
import { Unbroken } from '../parts/unbroken';
import type { Scene } from './scene';

const ICONS: Record<string, IconName> = {
    Administrators: 'controls',
    'Mobile users': 'phone',
};

function group(services: readonly Service[]): ReadonlyMap<string, readonly Service[]> {
    const groups = new Map<string, Service[]>();
    for (const service of services) {
        groups.set(service.users, [...(groups.get(service.users) ?? []), service]);
    }
    return groups;
}

interface Props {
    readonly cluster: Cluster;
    readonly scene: Scene;
}

/** The first names, and how many more there are. */
function list(names: readonly string[], most: number): string {
    const rest = names.length - most;
    return names.slice(0, most).join(', ') + (rest > 0 ? ` and ${rest} more` : '');
}

/** Who uses which services, or how long they can't. */
export function Users({ cluster, scene: { outages } }: Props) {
    return (
        <ul class="users">
            {[...group(cluster.services)].map(([users, services]) => {
                const missing = services.flatMap(({ id, name }) => {
                    const outage = outages.get(id);
                    return outage === undefined ? [] : [`${name}: ${outage}`];
                });
                const more = missing.length - 1;
                const names = services.map(({ name }) => name);
                return (
                    <li key={users} class={missing.length ? 'affected' : ''}>
                        <Icon name={ICONS[users] ?? 'screen'} />
                        <b>{users}</b>
                        <span class="state" title={(missing.length ? missing : names).join(', ')}>
                            <Unbroken text={missing[0] ? `✕ ${missing[0]}` : list(names, 2)} />
                            {more > 0 && <small>and {more} more service{more > 1 && 's'}</small>}
                        </span>
                    </li>
                );
            })}
        </ul>
    );
}
