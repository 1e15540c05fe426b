/**
 * Fits the parts that an edit has added or moved into the design around them, as `init` builds
 * them. This is a step of its own because shared texts have a checksum of the edits without it.
 */
import {
    type Design,
    isList,
    type Json,
    type JsonObject,
    listOf,
    objectOf,
    textOf,
} from '../../state/scenario';
import { mainPlacesOf, outermost, shareServerOf } from '../domains';
import { CLUSTER_AND_CLIENT, roleOf } from '../network-roles';
import { optionsOf } from '../options';
import { networkOf, unusedSubnet, withTwinAddresses } from './networks';
import { withComputerPlaced } from './places';
import { withSwitches } from './redundancy';
import { sqlRole } from './sql';
import { addressAfter, publicNetwork, put, unusedName } from './values';
import { NOWHERE } from './whereabouts';

const HIGH_PRIORITY = 3000;

const named = (list: Json | undefined, name: Json | undefined) =>
    listOf(list).find(({ Name }) => Name === name);

/** An index of the main places, or NOWHERE. */
const placeOf = (design: Design, part: JsonObject | undefined) =>
    mainPlacesOf(design).indexOf(outermost(design, textOf(part?.FaultDomain)));

const routedOf = (design: Design) =>
    listOf(design.Networks).filter((one) => one.RoutedTo && roleOf(one) === CLUSTER_AND_CLIENT);

const firstAddressOf = ({ Interfaces, Address }: JsonObject) =>
    listOf(Interfaces)[0]?.Address ?? textOf(Address).replace(/\.0$/, '.1');

/** The place that has all nodes of a network, or NOWHERE. */
function siteOf(design: Design, { Interfaces }: JsonObject): number {
    const places = listOf(Interfaces).map(({ Node }) => placeOf(design, named(design.Nodes, Node)));
    return new Set(places).size === 1 ? (places[0] ?? NOWHERE) : NOWHERE;
}

/** That of the place's nodes, else one that neither nodes nor other places use. */
function subnetFor(design: Design, place: number): JsonObject | undefined {
    const isFree = ({ Name, Interfaces }: JsonObject) =>
        isList(Interfaces) &&
        Interfaces.length === 0 &&
        listOf(design.Computers).every(
            (one) => one.Network !== Name || [place, NOWHERE].includes(placeOf(design, one)),
        );
    const own = routedOf(design).find((one) => place !== NOWHERE && siteOf(design, one) === place);
    return own ?? routedOf(design).find(isFree);
}

function withFreeSubnet(design: Design): Design {
    const routed = routedOf(design).map(({ Name }) => textOf(Name));
    const [name, subnet] = [unusedName(design, 'Public C'), unusedSubnet(design)];
    const own = networkOf(subnet, name, CLUSTER_AND_CLIENT, []);
    const others = listOf(design.Networks).map((one) =>
        routed.includes(textOf(one.Name))
            ? { ...one, RoutedTo: [one.RoutedTo ?? [], name].flat() }
            : one,
    );
    const added = { ...own, Gateway: `${subnet}.1`, RoutedTo: routed };
    return { ...design, Networks: [...others, added] };
}

/**
 * Connects a new or moved computer or witness to the subnet of its place. `was` is its earlier
 * place, undefined if it is new. One that had no place, or another site's subnet, stays as it is.
 */
function reconnected(
    design: Design,
    part: JsonObject,
    was: number | undefined,
): readonly [Design, JsonObject] {
    const network = named(routedOf(design), part.Network);
    const site = siteOf(design, network ?? {});
    const sites = new Set(routedOf(design).map((one) => siteOf(design, one))).add(NOWHERE).size - 1;
    const place = placeOf(design, part);
    const from = was ?? site;
    const hasMoved = from !== NOWHERE && from !== place && [from, NOWHERE].includes(site);
    if (!network || sites < 2 || !hasMoved) {
        return [design, part];
    }
    const next = subnetFor(design, place) ? design : withFreeSubnet(design);
    const subnet = subnetFor(next, place) ?? {};
    const Address = part.Address && addressAfter(next, firstAddressOf(subnet));
    return [next, put(part, { Network: subnet.Name, Address })];
}

function withSqlComputerPlaced(before: Design, after: Design): Design {
    const name = textOf(objectOf(after.SqlServer).Computer);
    return name && !named(before.Computers, name) ? withComputerPlaced(after, name) : after;
}

function withComputersConnected(before: Design, after: Design): Design {
    return listOf(after.Computers).reduce((design: Design, computer) => {
        const old = named(before.Computers, computer.Name);
        const [next, moved] = reconnected(design, computer, old && placeOf(before, old));
        if (moved === computer) {
            return design;
        }
        const Computers = listOf(next.Computers).map((one) => (one === computer ? moved : one));
        return { ...next, Computers };
    }, after);
}

function withWitnessConnected(before: Design, after: Design): Design {
    const [old, quorum] = [objectOf(before.Quorum), objectOf(after.Quorum)];
    const server = shareServerOf(after);
    if (server) {
        const follows = old.Network !== undefined && old.Network === shareServerOf(before)?.Network;
        return follows ? { ...after, Quorum: put(quorum, { Network: server.Network }) } : after;
    }
    const was = old.QuorumType === quorum.QuorumType ? placeOf(before, old) : undefined;
    const [next, Quorum] = reconnected(after, quorum, was);
    return Quorum === quorum ? after : { ...next, Quorum };
}

/** A new role of SQL Server starts first, and has an address in each subnet with nodes. */
function withSqlRoleFitted(before: Design, after: Design): Design {
    const role = sqlRole(after);
    if (!role || !before.SqlServer || optionsOf(before).sql === optionsOf(after).sql) {
        return after;
    }
    const { Name = '', Interfaces } = publicNetwork(after);
    const hasOtherNodes = (network: JsonObject) =>
        listOf(network.Interfaces).some(({ Node }) =>
            listOf(Interfaces).every((one) => one.Node !== Node),
        );
    const others = isList(Interfaces) ? routedOf(after).filter(hasOtherNodes) : [];
    const alone = others.reduce<Design>(
        (design, network, at) =>
            withTwinAddresses(design, Name, at, () => ({
                Network: network.Name,
                Address: addressAfter(after, firstAddressOf(network)),
            })),
        { Groups: [{ ...role, Priority: HIGH_PRIORITY }] },
    );
    const Groups = listOf(after.Groups).flatMap((one) =>
        one === role ? listOf(alone.Groups) : [one],
    );
    return { ...after, Groups };
}

function withNewNetworksSwitched(before: Design, after: Design): Design {
    const { Networks: switched } = withSwitches(after, Number(optionsOf(after).switches));
    const Networks = listOf(after.Networks).map((one) =>
        named(before.Networks, one.Name) ? one : (named(switched, one.Name) ?? one),
    );
    return after.Networks ? { ...after, Networks } : after;
}

/** `after` is `before` with other options. All parts of a template are new: `before` is empty. */
export function fitted(before: Design, after: Design): Design {
    return [
        withSqlRoleFitted,
        withSqlComputerPlaced,
        withComputersConnected,
        withWitnessConnected,
        withNewNetworksSwitched,
    ].reduce((design, fit) => fit(before, design), after);
}
