import type { Cluster, Component } from '../program/cluster';
import { Part } from './part';
import { childrenOf, isNamedAfter, ofType } from './parts';
import { classOf, type Scene } from './scene';
import { Wires } from './wires';

interface Props {
    readonly cluster: Cluster;
    readonly scene: Scene;
    readonly node: Component;
    /** In a room, the room has them. */
    readonly hasWires?: boolean;
}

/** A node with the roles that it runs or can run. */
export function Node({ cluster, scene, node, hasWires = true }: Props) {
    const roles = ofType(cluster, 'group').filter(({ nodes }) => nodes.includes(node.name));
    return (
        <section class={`box node ${classOf(scene.statuses.get(node.id))}`} aria-label={node.name}>
            {hasWires && <Wires cluster={cluster} node={node.name} />}
            <Part component={node} scene={scene} class="cover" />
            {roles.map((role) => {
                const owner = scene.statuses.get(role.id)?.on ?? role.on;
                return owner === node.name ? (
                    <Role key={role.id} cluster={cluster} scene={scene} role={role} />
                ) : (
                    <p key={role.id} class="role idle">
                        <span class="name">{role.name}</span>
                        {role.on === node.name && owner && (
                            <span class="state">→ {owner}</span>
                        )}
                    </p>
                );
            })}
        </section>
    );
}

function Role({ cluster, scene, role }: Omit<Props, 'node'> & { readonly role: Component }) {
    const status = scene.statuses.get(role.id);
    const moved = status?.on && status.on !== role.on;
    const resources = childrenOf(cluster, role).filter(({ type }) => type === 'resource');
    const first = resources.find((one) => isNamedAfter(one, role));
    const others = resources.filter((one) => one !== first);
    return (
        <div class={`role ${classOf(status)} ${moved ? 'here' : ''}`}>
            <Part component={first ?? role} scene={scene} class="service" />
            {others.map((one) => (
                <Part
                    key={one.id}
                    component={one}
                    scene={scene}
                    class="service minor"
                    icon={false}
                />
            ))}
        </div>
    );
}
