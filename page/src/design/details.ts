/**
 * The form's options that edit a design without `init`. Shared texts have a checksum of what `init`
 * and `edit` make of the other options, so these stay apart from them.
 */
import { type Design, isObject, listOf, objectOf, type Scenario, textOf } from '../state/scenario';
import { hostsOf, mainPlacesOf } from './domains';
import { fitted } from './edits/fit';
import { MOBILE_SERVER, withMobileServer } from './edits/mobile';
import { isTaken, type Named, withName } from './edits/names';
import { put, withWindowsStated } from './edits/values';
import {
    areNodesApart,
    areRecordersVirtual,
    controlRoomOf,
    hasMirrorWitness,
    hasShareWitness,
    routesOf,
    THIRD,
    withControlRoomIn,
    withNodesApart,
    withoutEmptyThirdPlace,
    withPhysicalRecorders,
    withRoutes,
    withVirtualRecorders,
    withWitnessesIn,
    witnessPlaceOf,
} from './edits/whereabouts';
import type { Options } from './options';
import { ofKind } from './standbys';

/** A name is the option "Computers-3": that of this element of this list. */
const NAME = /^(FaultDomains|Computers)-(\d+)$/;

function withWitnessPlace(design: Design, index: number): Design {
    const next = withWitnessesIn(design, index);
    return witnessPlaceOf(design) === index ? next : withoutEmptyThirdPlace(next);
}

/** Sets a member of a part of the design; an empty text removes it. */
const stating = (part: string, member: string) => (design: Design, text: string) => ({
    ...design,
    [part]: put(design[part], { [member]: text || undefined }),
});

const EDITS: Readonly<Record<string, (design: Design, value: string) => Design>> = {
    title: (design, title) => put({ Title: '', ...design }, { Title: title || undefined }),
    product: stating('XProtect', 'Product'),
    'sql-edition': stating('SqlServer', 'Edition'),
    'sql-release': stating('SqlServer', 'Version'),
    'windows-stated': (design, is) => withWindowsStated(design, is === 'true'),
    mobile: (design, has) => withMobileServer(design, has === 'true'),
    'nodes-apart': (design, are) => withNodesApart(design, are === 'true'),
    'witness-in': (design, index) => withWitnessPlace(design, Number(index)),
    'control-room': (design, index) => withControlRoomIn(design, Number(index)),
    routes: (design, count) => withRoutes(design, Number(count)),
    'virtual-recorders': (design, are) =>
        (are === 'true' ? withVirtualRecorders : withPhysicalRecorders)(design),
};

export function detailsOf(design: Design): Options {
    return {
        title: textOf(design.Title),
        product: textOf(objectOf(design.XProtect).Product),
        'sql-edition': textOf(objectOf(design.SqlServer).Edition),
        'sql-release': textOf(objectOf(design.SqlServer).Version),
        'windows-stated': String(!isObject(objectOf(design.Cluster).WindowsServer)),
        mobile: String(ofKind(design, MOBILE_SERVER).length > 0),
        'nodes-apart': String(areNodesApart(design)),
        'witness-in': String(witnessPlaceOf(design) ?? ''),
        'control-room': String(controlRoomOf(design) ?? ''),
        routes: String(routesOf(design)),
        'virtual-recorders': String(areRecordersVirtual(design) ?? ''),
    };
}

/** The options of `init`, and the details. */
export function split(options: Options): readonly [Options, Options] {
    const isDetail = (key: string) => key in EDITS || NAME.test(key);
    const part = (wanted: boolean) =>
        Object.fromEntries(Object.entries(options).filter(([key]) => isDetail(key) === wanted));
    return [part(false), part(true)];
}

/** A refusal has the form of the program's, which names the option. */
export function withDetails(scenario: Scenario, details: Options): Scenario | { error: string } {
    let next = scenario;
    for (const [option, value] of Object.entries(details)) {
        const [, list, at] = NAME.exec(option) ?? [];
        const text = String(value);
        if (list === undefined) {
            const { design } = next;
            next = { ...next, design: fitted(design, EDITS[option]?.(design, text) ?? design) };
            continue;
        }
        const old = textOf(listOf(next.design[list])[Number(at)]?.Name);
        if (!text || isTaken(next.design, text, old)) {
            const words = text ? `Another part is already named ${text}.` : 'Enter a name.';
            return { error: `clustersim: --${option}: ${words}` };
        }
        next = withName(next, list as Named, old, text);
    }
    return next;
}

/** `edit` puts new witnesses into a third place. They belong where the user has the others. */
function withWitnessesKept(before: Design, after: Design, hasNewPlaces: boolean): Design {
    const earlier = mainPlacesOf(before).length ? witnessPlaceOf(before) : undefined;
    // A third place that the user has made for other things stays the one for witnesses.
    const otherwise = !hasNewPlaces && mainPlacesOf(before).length > THIRD ? THIRD : 0;
    const index = earlier === undefined || earlier < 0 ? otherwise : earlier;
    const next = withWitnessesIn(after, index, {
        share: hasNewPlaces || !hasShareWitness(before),
        mirror: hasNewPlaces || !hasMirrorWitness(before),
    });
    const isLeft = earlier === THIRD && witnessPlaceOf(next) === undefined;
    return hasNewPlaces || isLeft ? withoutEmptyThirdPlace(next) : next;
}

/** `after` is `before` with other options of `init`. The details then still hold. */
export function withDetailsKept(before: Design, after: Design): Design {
    const places = mainPlacesOf(after);
    const hasNewPlaces = mainPlacesOf(before).length === 0;
    let next = places.length ? withWitnessesKept(before, after, hasNewPlaces) : after;
    if (areRecordersVirtual(before) === true && hostsOf(next).length) {
        const hasNewHosts = hostsOf(next).length !== hostsOf(before).length;
        next = withVirtualRecorders(hasNewHosts ? withPhysicalRecorders(next) : next);
    }
    return next;
}
