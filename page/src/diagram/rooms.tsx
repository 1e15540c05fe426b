/** A design with sites, rooms or racks: these first, around their machines; then the networks. */
import { usePhone } from '../parts/use-media';
import type { Cluster, Component } from '../program/cluster';
import { Contents, Domain, membersOf } from './domains';
import { Node } from './node';
import { Part } from './part';
import { arrange, isForStorage, isRecorder, isTile, ofType } from './parts';
import './rooms.css';
import type { Scene } from './scene';
import { Store, storesOf } from './store';
import { Users } from './users';
import { Wire } from './wires';

/** More rooms than this stand in a frame and share their wires. */
const MOST_COLUMNS = 3;
/** A room with no more than these small things, such as witnesses, is narrow. */
const FEW = 4;

interface Props {
    readonly cluster: Cluster;
    readonly scene: Scene;
}

/** All that is in it, also in its racks and hosts. */
function allIn({ cluster, scene }: Props, place: Component): readonly Component[] {
    const members = membersOf(cluster, scene, place.id);
    return [place, ...members.flatMap((one) => allIn({ cluster, scene }, one))];
}

function isConnected(network: Component, parts: readonly Component[]): boolean {
    return parts.some(
        (one) =>
            (one.type === 'node' && network.nodes.includes(one.name)) ||
            (one.type === 'switch' && one.parent === network.id) ||
            ((one.type === 'array' || one.type === 'storage') && isForStorage(network)) ||
            (isRecorder(one) && network.isForCameras === true) ||
            one.network === network.name,
    );
}

export function Rooms({ cluster, scene }: Props) {
    const { above, below } = arrange(cluster);
    const cameras = ofType(cluster, 'network').filter(({ isForCameras }) => isForCameras);
    // The users' wires end at the last one: that of the first workstation, if there is one.
    const client = ofType(cluster, 'computer').find(({ detail }) => detail?.includes('Client'));
    const ofUsers = above.find(({ name }) => name === client?.network) ?? above[0];
    const networks = [...cameras, ...below, ...above.filter((one) => one !== ofUsers)];
    networks.push(...(ofUsers ? [ofUsers] : []));
    const outside = membersOf(cluster, scene, undefined);
    const outer = (kind: string) => outside.filter(({ type }) => type === kind);
    const places = [...outer('domain'), ...outer('node')];
    const isFramed = usePhone() || places.length > MOST_COLUMNS;
    const wiresOf = (parts: readonly Component[]) => (
        <span class="wires" aria-hidden="true">
            {networks.map((network, row) => {
                const left = `${90 - (40 * row) / networks.length}%`;
                return (
                    isConnected(network, parts) && (
                        <Wire key={network.id} to="down" rows={row + 1} left={left} />
                    )
                );
            })}
        </span>
    );
    const widthOf = (place: Component) => {
        const parts = allIn({ cluster, scene }, place).filter((one) => one !== place);
        const isNarrow = place.type === 'domain' && parts.length <= FEW && parts.every(isTile);
        return isNarrow ? 'minmax(0, 2fr)' : 'minmax(0, 5fr)';
    };
    const loose = outside.filter(isTile);
    return (
        <div class="diagram with-rooms" role="group" aria-label={cluster.cluster || 'Cluster'}>
            <div
                class={isFramed ? 'rooms in-frame' : 'rooms'}
                style={{ '--columns': places.map(widthOf).join(' ') }}
            >
                {isFramed && wiresOf(cluster.components)}
                {places.map((place) => (
                    <div key={place.id} class="room">
                        {!isFramed && wiresOf(allIn({ cluster, scene }, place))}
                        {place.type === 'node' ? (
                            <Node {...{ cluster, scene }} node={place} hasWires={false} />
                        ) : (
                            <Domain {...{ cluster, scene }} domain={place} hasAll />
                        )}
                    </div>
                ))}
            </div>
            {networks.map((one) => (
                <Part key={one.id} component={one} scene={scene} class="network" icon={false} />
            ))}
            {cluster.services.length > 0 && <Users cluster={cluster} scene={scene} />}
            {storesOf(cluster)
                .filter(({ storage }) => storage?.domain === undefined)
                .map((stored) => (
                    <Store key={stored.storage?.id} {...stored} scene={scene} />
                ))}
            {loose.length > 0 && (
                <div class="loose">
                    <Contents scene={scene} parts={loose} title="In no particular place" />
                </div>
            )}
        </div>
    );
}
