/** "Targets" of a design: for each service one limit as a text, or an object with several. */
import { type Design, type Json, type JsonObject, objectOf } from '../state/scenario';

export function limitsOf(design: Design, service: string): JsonObject {
    const target = objectOf(design.Targets)[service];
    if (typeof target === 'string') {
        return target.includes('%') ? { Availability: target } : { LongestOutage: target };
    }
    return objectOf(target);
}

/** Without a value, or with an empty object, the member is removed. */
export function withMember(object: JsonObject, name: string, value: Json | undefined): JsonObject {
    const { [name]: old, ...others } = object;
    const isEmpty = value === undefined || JSON.stringify(value) === '{}';
    return isEmpty ? others : { ...object, [name]: value };
}

/** "quarter" of "99.9% per quarter"; empty for the long run. */
export function periodOf(availability: Json | undefined): string {
    const text = typeof availability === 'string' ? availability.toLowerCase() : '';
    return /month|quarter|year/.exec(text)?.[0] ?? '';
}

/** A percentage alone keeps the period that the target has. */
function withPeriodKept(limits: JsonObject, limit: string, value: Json | undefined): JsonObject {
    if (limit !== 'Availability') {
        return withMember(limits, limit, value);
    }
    const period = periodOf(limits[limit]);
    const own = typeof value === 'number' && period ? `${value}% per ${period}` : value;
    const all = withMember(limits, limit, own);
    return periodOf(own) ? all : withMember(all, 'MissedPeriods', undefined);
}

export function withLimit(design: Design, service: string, limit: string, value: Json | undefined) {
    const all = withPeriodKept(limitsOf(design, service), limit, value);
    // The types of failure are only valid beside their limit.
    const limits = 'DataLoss' in all ? all : withMember(all, 'DataLossAfter', undefined);
    return withMember(design, 'Targets', withMember(objectOf(design.Targets), service, limits));
}
