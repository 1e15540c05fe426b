/** Which fault domain each machine, array, switch and witness is in. */
import {
    type Design,
    isList,
    isObject,
    type Json,
    type JsonObject,
    listOf,
    objectOf,
    textOf,
} from '../state/scenario';
import type { View } from '../view';
import { hostsOf, placesOf, serversOf } from './domains';
import { hasShareOfItsOwn } from './edits/places';
import { put } from './edits/values';
import { hasMirrorWitness } from './edits/whereabouts';
import { Row } from './fields';

interface Located {
    readonly label: string;
    /** The object in the design, and its member that names the fault domain. */
    readonly object: JsonObject;
    readonly member: string;
    readonly choices: readonly JsonObject[];
}

function locatedIn(design: Design): readonly Located[] {
    const places = placesOf(design);
    const one = (object: JsonObject, label = textOf(object.Name), member = 'FaultDomain') => ({
        ...{ label, object, member },
        choices: places,
    });
    const machine = (object: JsonObject) => ({
        ...one(object),
        choices: listOf(design.FaultDomains),
    });
    const storage = objectOf(design.Storage);
    const mirror = objectOf(storage.Mirror);
    const hasWitness = hasMirrorWitness(design);
    return [
        ...(serversOf(design).length ? [] : listOf(design.Nodes).map(machine)),
        ...hostsOf(design).map((host) => one(host, textOf(host.Name), 'Parent')),
        ...(hasShareOfItsOwn(design) ? [one(objectOf(design.Quorum), 'File share witness')] : []),
        ...(design.Storage && !storage.Mirror ? [one(storage, 'Storage')] : []),
        ...listOf(mirror.Arrays).map((array) => one(array)),
        ...(hasWitness ? [one(mirror, 'Mirror witness', 'WitnessFaultDomain')] : []),
        ...listOf(design.Networks).flatMap(({ Switches }) => listOf(Switches).map((it) => one(it))),
        ...listOf(design.Computers).map(machine),
    ].filter(({ label, choices }) => label && choices.length);
}

/** The tree with `after` in the place of the object `before`. */
function replaced(tree: Json, before: JsonObject, after: JsonObject): Json {
    if (tree === before) {
        return after;
    }
    if (isObject(tree)) {
        const all = Object.entries(tree).map(([name, one]) => [name, replaced(one, before, after)]);
        return Object.fromEntries(all) as JsonObject;
    }
    return isList(tree) ? tree.map((one) => replaced(one, before, after)) : tree;
}

/** Whether the reader of a table of recorders has guessed the part's present place. */
function isAssumed({ object, member, choices }: Located): boolean {
    const names = choices.find(({ Name }) => Name === object[member])?.Assumed;
    return isList(names) && names.includes(textOf(object.Name));
}

function withPlacesConfirmed(design: Design): Design {
    const FaultDomains = listOf(design.FaultDomains).map((one) => put(one, { Assumed: undefined }));
    return { ...design, FaultDomains };
}

export function Locations({ scenario, change }: View) {
    const all = locatedIn(scenario.design);
    const assumed = all.filter(isAssumed).map(({ label }) => label);
    const confirm = () => {
        change({ ...scenario, design: withPlacesConfirmed(scenario.design) });
    };
    const move = ({ object, member }: Located, domain: string) => {
        const after = put(object, { [member]: domain || undefined });
        change({ ...scenario, design: replaced(scenario.design, object, after) as Design });
    };
    return all.length ? (
        <details class="locations">
            <summary>Where each machine and witness is</summary>
            {all.map((one) => (
                <Row key={one.label} label={`Place of ${one.label}`}>
                    {(attributes) => (
                        <select
                            {...attributes}
                            value={textOf(one.object[one.member])}
                            onChange={({ currentTarget: { value } }) => {
                                move(one, value);
                            }}
                        >
                            <option value="">Elsewhere</option>
                            {one.choices.map(({ Name }) => (
                                <option key={textOf(Name)}>{textOf(Name)}</option>
                            ))}
                        </select>
                    )}
                </Row>
            ))}
            {assumed.length > 0 && (
                <>
                    <p class="hint">The place is assumed for: {assumed.join(', ')}.</p>
                    <button type="button" class="button" onClick={confirm}>
                        Confirm these places
                    </button>
                </>
            )}
        </details>
    ) : null;
}
