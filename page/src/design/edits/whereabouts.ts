/** Where the witnesses, the operators and the recording servers are, and the links between. */
import {
    type Design,
    isObject,
    type Json,
    type JsonObject,
    listOf,
    objectOf,
    textOf,
} from '../../state/scenario';
import {
    componentsOf,
    hostsOf,
    mainPlacesOf,
    outermost,
    pairOf,
    placesOf,
    recordersOf,
    shareServerOf,
} from '../domains';
import { protectedBy } from '../standbys';
import { hasShareOfItsOwn, placeOfComputer } from './places';
import { put, unused } from './values';

/** The index of the place that has no servers. */
export const THIRD = 2;
/** Instead of an index: in none of the main places, or not all in the same one. */
export const NOWHERE = -1;
const SEVERAL = -2;

function indexOf(design: Design, domains: readonly (Json | undefined)[]): number | undefined {
    const places = mainPlacesOf(design);
    const all = domains.map((name) => places.indexOf(outermost(design, textOf(name))));
    return new Set(all).size > 1 ? SEVERAL : all[0];
}

function mapComputers(design: Design, change: (computer: JsonObject) => JsonObject): Design {
    return put(design, { Computers: design.Computers && listOf(design.Computers).map(change) });
}

export function hasMirrorWitness(design: Design): boolean {
    const { Mirror } = objectOf(design.Storage);
    return isObject(Mirror) && Mirror.Witness !== false;
}

/** A share on a node moves with that node only. */
function shareComputerOf(design: Design): JsonObject | undefined {
    return listOf(design.Computers).find(({ Name }) => Name === shareServerOf(design)?.Name);
}

export function hasShareWitness(design: Design): boolean {
    return hasShareOfItsOwn(design) || shareComputerOf(design) !== undefined;
}

export interface Witnesses {
    readonly share: boolean;
    readonly mirror: boolean;
}
const BOTH = { share: true, mirror: true };

function witnessDomainsOf(design: Design): readonly (Json | undefined)[] {
    const share = shareComputerOf(design) ?? objectOf(design.Quorum);
    const mirror = objectOf(objectOf(design.Storage).Mirror);
    return [
        ...(hasShareWitness(design) ? [share.FaultDomain] : []),
        ...(hasMirrorWitness(design) ? [mirror.WitnessFaultDomain] : []),
    ];
}

/** An index of the main places; undefined if no witness has a place, such as one in the cloud. */
export function witnessPlaceOf(design: Design): number | undefined {
    return indexOf(design, witnessDomainsOf(design));
}

function withThirdPlace(design: Design): Design {
    const domains = listOf(design.FaultDomains);
    const [first, second] = mainPlacesOf(design);
    const Type = textOf(domains.find(({ Name }) => Name === first)?.Type);
    const Name = unused(design, (number) => `${Type} ${String.fromCharCode(66 + number)}`);
    const end = domains.findIndex((one) => one.Name === (second ?? first)) + 1;
    const FaultDomains = [...domains.slice(0, end), { Name, Type }, ...domains.slice(end)];
    return { ...design, FaultDomains };
}

export function withoutEmptyThirdPlace(design: Design): Design {
    const third = mainPlacesOf(design)[THIRD];
    const FaultDomains = listOf(design.FaultDomains).filter(({ Name }) => Name !== third);
    const rest = { ...design, FaultDomains };
    return third === undefined || JSON.stringify(rest).includes(JSON.stringify(third))
        ? design
        : rest;
}

/** The third place is added if it is missing. */
export function withWitnessesIn(design: Design, index: number, which: Witnesses = BOTH): Design {
    const movesShare = which.share && hasShareWitness(design);
    const movesMirror = which.mirror && hasMirrorWitness(design);
    const isMissing = (movesShare || movesMirror) && index >= mainPlacesOf(design).length;
    let next = isMissing ? withThirdPlace(design) : design;
    const place = mainPlacesOf(next)[index];
    const computer = shareComputerOf(next);
    if (movesShare) {
        const isNamed = !computer || objectOf(next.Quorum).FaultDomain !== undefined;
        next = isNamed ? { ...next, Quorum: put(next.Quorum, { FaultDomain: place }) } : next;
        next = mapComputers(next, (one) =>
            one.Name === computer?.Name ? put(one, { FaultDomain: place }) : one,
        );
    }
    const Mirror = put(objectOf(next.Storage).Mirror, { WitnessFaultDomain: place });
    return movesMirror ? { ...next, Storage: put(next.Storage, { Mirror }) } : next;
}

/** The nodes of a cluster or pair, unless they are virtual or their sites have subnets. */
function movableNodesOf(design: Design): readonly JsonObject[] {
    const names = pairOf(design);
    const pair = listOf(design.Computers).filter(({ Name }) => names.includes(textOf(Name)));
    const nodes = pair.length ? pair : listOf(design.Nodes);
    const isRouted = listOf(design.Networks).some(({ RoutedTo }) => RoutedTo);
    return nodes.length < 2 || isRouted || hostsOf(design).length ? [] : nodes;
}

/** The place of the first node, and another beside it; none if there is no such choice. */
export function nodePlacesOf(design: Design): readonly string[] {
    const domains = movableNodesOf(design).map(({ FaultDomain }) => FaultDomain);
    const first = placesOf(design).find(({ Name }) => Name === domains[0]);
    const others = placesOf(design).filter((one) => one !== first && one.Parent === first?.Parent);
    const second = others.find(({ Name }) => domains.includes(Name ?? '')) ?? others[0];
    return first && second ? [textOf(first.Name), textOf(second.Name)] : [];
}

export function areNodesApart(design: Design): boolean {
    return new Set(movableNodesOf(design).map(({ FaultDomain }) => FaultDomain)).size > 1;
}

export function withNodesApart(design: Design, areApart: boolean): Design {
    const nodes = movableNodesOf(design);
    const [first, second] = nodePlacesOf(design);
    const moved = (one: JsonObject) => {
        const at = nodes.findIndex(({ Name }) => Name === one.Name);
        const FaultDomain = areApart && at >= nodes.length / 2 ? second : first;
        return at < 0 || !first ? one : put(one, { FaultDomain });
    };
    const Nodes = design.Nodes && listOf(design.Nodes).map(moved);
    return put(mapComputers(design, moved), { Nodes });
}

/** The computers that only run clients. */
function workstationsOf(design: Design): readonly JsonObject[] {
    return listOf(design.Computers).filter(({ Name }) => {
        const own = componentsOf(design).filter(({ Computer }) => Computer === Name);
        return own.length > 0 && own.every(({ Component }) => textOf(Component).endsWith('Client'));
    });
}

/** An index of the main places; undefined without workstations. */
export function controlRoomOf(design: Design): number | undefined {
    const domains = workstationsOf(design).map(({ FaultDomain }) => FaultDomain);
    return indexOf(design, domains);
}

export function withControlRoomIn(design: Design, index: number): Design {
    const names = workstationsOf(design).map(({ Name }) => Name);
    const FaultDomain = mainPlacesOf(design)[index];
    return mapComputers(design, (one) =>
        names.includes(one.Name) ? put(one, { FaultDomain }) : one,
    );
}

function serverPlacesOf(design: Design): readonly JsonObject[] {
    const names = mainPlacesOf(design).slice(0, THIRD);
    return listOf(design.FaultDomains).filter(({ Name }) => names.includes(textOf(Name)));
}

/** Between the two places that have the servers. */
export function routesOf(design: Design): number {
    const places = serverPlacesOf(design);
    return places.length > 1 && places.every(({ Routes }) => Routes === 2) ? 2 : 1;
}

export function withRoutes(design: Design, count: number): Design {
    const places = serverPlacesOf(design).map(({ Name }) => Name);
    const FaultDomains = listOf(design.FaultDomains).map((one) =>
        places.includes(one.Name) ? put(one, { Routes: count > 1 ? count : undefined }) : one,
    );
    return { ...design, FaultDomains };
}

function hostOf(design: Design, machine: JsonObject): JsonObject | undefined {
    return hostsOf(design).find(({ Name }) => Name === machine.FaultDomain);
}

/** Undefined if only some of them are. */
export function areRecordersVirtual(design: Design): boolean | undefined {
    const all = recordersOf(design).map((one) => hostOf(design, one) !== undefined);
    return new Set(all).size > 1 ? undefined : (all[0] ?? false);
}

export function withPhysicalRecorders(design: Design): Design {
    const names = recordersOf(design).map(({ Name }) => Name);
    return mapComputers(design, (one) => {
        const host = names.includes(one.Name) ? hostOf(design, one) : undefined;
        return host ? put(one, { FaultDomain: host.Parent }) : one;
    });
}

/** The computer of the one recording server that the standby on `computer` protects. */
function protectedFrom(design: Design, computer: Json | undefined): Json | undefined {
    const standby = componentsOf(design).find(({ Computer }) => Computer === computer);
    return standby && protectedBy(design, standby)?.Computer;
}

/** Each goes to the emptiest host of its place, and a standby not to that of its server. */
export function withVirtualRecorders(design: Design): Design {
    const hosts = hostsOf(design).map(({ Name }) => textOf(Name));
    const machines = [...listOf(design.Nodes), ...listOf(design.Computers)];
    const domains = new Map(machines.map(({ Name, FaultDomain }) => [Name, FaultDomain]));
    for (const { Name, FaultDomain } of recordersOf(design).filter((one) => !hostOf(design, one))) {
        const place = outermost(design, textOf(FaultDomain ?? placeOfComputer(design, Name)));
        const near = hosts.filter((host) => outermost(design, host) === place);
        const avoided = domains.get(protectedFrom(design, Name));
        const taken = [...domains.values()];
        const load = (host: string) =>
            host === avoided ? taken.length : taken.filter((one) => one === host).length;
        const [host] = [...(near.length ? near : hosts)].sort((a, b) => load(a) - load(b));
        domains.set(Name, host ?? FaultDomain);
    }
    return mapComputers(design, (one) => put(one, { FaultDomain: domains.get(one.Name) }));
}
