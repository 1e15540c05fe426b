/** Carries a change of one design over to another. */
import { isEqual, isList, isObject, type Json, type JsonObject, textOf } from './scenario';

const CONFLICT = Symbol('conflict');
type Merged = Json | undefined | typeof CONFLICT;

/** A list of parts as an object, by their names; undefined for any other value. */
function byName(value: Json | undefined): JsonObject | undefined {
    if (!isList(value) || !value.every(isObject)) {
        return undefined;
    }
    const entries = value.map((one) => [`#${textOf(one.Name ?? one.Component)}`, one] as const);
    const named = Object.fromEntries(entries);
    return Object.keys(named).length === value.length ? named : undefined;
}

function mergedMembers(before: JsonObject, after: JsonObject, other: JsonObject) {
    const entries = Object.keys({ ...other, ...after })
        .map((name) => [name, merge(before[name], after[name], other[name])] as const)
        .filter(([, value]) => value !== undefined);
    return entries.some(([, value]) => value === CONFLICT)
        ? CONFLICT
        : (Object.fromEntries(entries) as JsonObject);
}

function merge(before: Json | undefined, after: Json | undefined, other: Json | undefined): Merged {
    if (isEqual(before, after) || isEqual(other, after)) {
        return other;
    }
    if (isEqual(before, other)) {
        return after;
    }
    if (isObject(before) && isObject(after) && isObject(other)) {
        return mergedMembers(before, after, other);
    }
    const [a, b, c] = [before, after, other].map(byName);
    const members = a && b && c ? mergedMembers(a, b, c) : CONFLICT;
    return members === CONFLICT ? members : Object.values(members);
}

/** `other` with what has changed from `before` to `after`; undefined if both changed one value. */
export function merged(before: JsonObject, after: JsonObject, other: JsonObject) {
    const result = merge(before, after, other);
    return result === CONFLICT ? undefined : (result as JsonObject);
}
