/** Makes rooms sites, and the like. They keep their names, and all that is in them. */
import { type Design, FIRST, isObject, listOf, textOf } from '../../state/scenario';
import { placesOf } from '../domains';
import { isTaken, withName } from './names';
import { NAMES_SITE, withoutDomains, withPlaces } from './places';
import { mapTree, put } from './values';

const LARGEST_FIRST = ['Site', 'Room', 'Rack'];

/** "Room A" becomes "Site A". */
function withLettersKept(design: Design, old: string, type: string): Design {
    return placesOf(design).reduce((before, { Name }) => {
        const name = textOf(Name).replace(new RegExp(`^${old}(?= [A-Z]$)`), type);
        return name === Name || isTaken(before, name, textOf(Name))
            ? before
            : withName({ ...FIRST, design: before }, 'FaultDomains', textOf(Name), name).design;
    }, design);
}

/** `type` is one of LARGEST_FIRST; undefined: no places. */
export function withPlaceType(design: Design, type: string | undefined): Design {
    const outer = placesOf(design).filter(({ Parent }) => !Parent);
    const old = textOf(outer[0]?.Type);
    if (type === undefined || !outer.length) {
        return withPlaces(design, type);
    }
    // A place that has such places in it gives way to them.
    const smaller = LARGEST_FIRST.slice(LARGEST_FIRST.indexOf(type) + 1);
    const dissolved = outer.filter(({ Name }) =>
        placesOf(design).some((one) => one.Parent === Name && !smaller.includes(textOf(one.Type))),
    );
    const rest = withoutDomains(design, dissolved);
    const FaultDomains = listOf(rest.FaultDomains).map((one) =>
        outer.some(({ Name }) => Name === one.Name)
            ? put(one, { Type: type, Routes: type === 'Rack' ? undefined : one.Routes })
            : one,
    );
    const siteless = Object.fromEntries(NAMES_SITE.map((member) => [member, undefined]));
    const next = mapTree({ ...rest, FaultDomains }, (value) =>
        isObject(value) && type !== 'Site' ? put(value, siteless) : value,
    );
    return withLettersKept(next as Design, old, type);
}
