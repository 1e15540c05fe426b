/** Times of a scenario, such as "1h30m" or "90s", in seconds. */
const UNITS = { d: 86400, h: 3600, m: 60, s: 1, ms: 0.001, us: 0.000001 } as const;

export function seconds(text: string): number {
    let sum = 0;
    for (const [, value, unit] of text.matchAll(/([\d.]+) ?(ms|us|d|h|m|s)/g)) {
        sum += Number(value) * UNITS[unit as keyof typeof UNITS];
    }
    return sum;
}

/** Exact to the microsecond: a replayed failure can follow another within a second. */
export function duration(value: number): string {
    let rest_us = Math.round(value * 1e6);
    const parts = (['h', 'm', 's', 'ms', 'us'] as const).map((unit) => {
        const size_us = Math.round(UNITS[unit] * 1e6);
        const count = Math.floor(rest_us / size_us);
        rest_us -= count * size_us;
        return count ? `${count}${unit}` : '';
    });
    return parts.join('') || '0s';
}

/** For the timeline: "2:05", "1:00:00", "-1:00". */
export function clock(value: number): string {
    const rounded = Math.round(value);
    if (rounded < 0) {
        return `-${clock(-rounded)}`;
    }
    const hours = Math.floor(rounded / 3600);
    const minutes = Math.floor((rounded % 3600) / 60);
    const rest = String(rounded % 60).padStart(2, '0');
    return hours ? `${hours}:${String(minutes).padStart(2, '0')}:${rest}` : `${minutes}:${rest}`;
}

/** Reads what `clock` writes; a number alone is minutes. Undefined for anything else. */
export function fromClock(text: string): number | undefined {
    const [, sign, time] = /^(-?)(\d{1,4}(?::[0-5]\d){0,2})$/.exec(text.trim()) ?? [];
    const parts = time?.split(':').map(Number) ?? [];
    const sum = parts.reduce((before, part) => before * 60 + part, 0);
    return time === undefined ? undefined : (sign ? -sum : sum) * (parts.length === 1 ? 60 : 1);
}
