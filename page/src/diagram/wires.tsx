/**
 * Wires between boxes and networks. Each network is a row of the grid, so the length of a wire
 * follows from the number of rows that it crosses.
 */
import type { Cluster, Component } from '../program/cluster';
import { arrange, isForStorage, ofType } from './parts';

interface WireProps {
    /** `through`: down to what stands below all networks. */
    readonly to: 'up' | 'down' | 'through';
    /** How many networks it reaches or crosses: 1 for the nearest. */
    readonly rows: number;
    readonly left: string;
}

export function Wire({ to, rows, left }: WireProps) {
    return <i class={`wire ${to}`} style={{ '--rows': rows, left }} />;
}

/**
 * The nearest network has its wires in the middle of the boxes. Those of others pass outside: on
 * the left of the first node, on the right of the rest.
 */
function place(index: number, isFirst: boolean): string {
    return `${index === 0 ? 50 : isFirst ? 10 * index : 100 - 10 * index}%`;
}

interface Props {
    readonly cluster: Cluster;
    /** Without a node: of all nodes together. */
    readonly node?: string;
}

export function Wires({ cluster, node }: Props) {
    const { above, below } = arrange(cluster);
    const hasStorage = cluster.components.some(({ type }) => type === 'disk' || type === 'storage');
    const isDirect = hasStorage && !below.some(isForStorage);
    const isFirst = node === undefined || node === ofType(cluster, 'node')[0]?.name;
    const isConnected = (network: Component) =>
        node === undefined || network.nodes.includes(node);
    return (
        <span class="wires" aria-hidden="true">
            {above.map(
                (network, index) =>
                    isConnected(network) && (
                        <Wire
                            key={network.id}
                            to="up"
                            rows={above.length - index}
                            left={place(above.length - 1 - index, isFirst)}
                        />
                    ),
            )}
            {below.map(
                (network, index) =>
                    isConnected(network) && (
                        <Wire
                            key={network.id}
                            to="down"
                            rows={index + 1}
                            left={place(index, isFirst)}
                        />
                    ),
            )}
            {isDirect && (
                <Wire to="through" rows={below.length} left={place(below.length, isFirst)} />
            )}
        </span>
    );
}

interface WiresUpProps {
    readonly rows: readonly number[];
    /** Where the first one starts, in percent of the width. */
    readonly from: number;
}

/** From the storage up to its networks, or from the other computers to those of the users. */
export function WiresUp({ rows, from }: WiresUpProps) {
    return (
        <span class="wires" aria-hidden="true">
            {rows.map((row, index) => (
                <Wire key={row} to="up" rows={row} left={`${from + 5 * index}%`} />
            ))}
        </span>
    );
}
