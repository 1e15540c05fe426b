import type { Cluster, Component } from '../program/cluster';
import { Part } from './part';
import { childrenOf, ofType } from './parts';
import { classOf, type Scene } from './scene';
import { WiresUp } from './wires';

export interface Stored {
    readonly storage?: Component;
    readonly disks: readonly Component[];
}

/** Each storage with its disks and its arrays that are in no room; then the other disks. */
export function storesOf(cluster: Cluster): readonly Stored[] {
    const loose = ofType(cluster, 'disk').filter(({ parent }) => parent === null);
    return [
        ...ofType(cluster, 'storage').map((storage) => ({
            storage,
            disks: childrenOf(cluster, storage).filter(({ domain }) => domain === undefined),
        })),
        ...(loose.length ? [{ disks: loose }] : []),
    ];
}

interface Props extends Stored {
    readonly scene: Scene;
    /** How far above it its networks are. */
    readonly rows?: readonly number[];
}

export function Store({ storage, disks, scene, rows = [] }: Props) {
    return (
        <section class={`box store ${classOf(scene.statuses.get(storage?.id ?? ''))}`}>
            <WiresUp rows={rows} from={75} />
            {storage && <Part component={storage} scene={scene} class="cover" />}
            {disks.map((disk) => (
                <Part key={disk.id} component={disk} scene={scene} class="box disk" />
            ))}
        </section>
    );
}
