/** The options of the form that led to a design from the one before it. */
import type { Design } from './scenario';

export type Cause = Readonly<Record<string, string | boolean>>;

const causes = new WeakMap<Design, Cause>();

export function noteCause(design: Design, cause: Cause): void {
    causes.set(design, cause);
}

/** Undefined if something else changed it. */
export function causeOf(design: Design): Cause | undefined {
    return causes.get(design);
}
