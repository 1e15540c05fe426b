/**
 * Keeps the state when the page is reloaded or opened again. sessionStorage belongs to one tab and
 * survives a reload; localStorage is for the next visit. Browsers can refuse both.
 */
import { type Cause, causeOf, noteCause } from './causes';
import { withChangesMade } from './changes';
import { begin, type History } from './history';
import { FIRST, type Scenario } from './scenario';

interface Saved extends History<Scenario> {
    /** Of all its scenarios, from the first to the last. Earlier versions kept none. */
    readonly causes?: unknown;
}

const KEY = 'clustersim-1';
const FORBIDDEN_KEY = `${KEY}-forbidden`;
const COVER_KEY = `${KEY}-cover`;
const STORAGES = ['sessionStorage', 'localStorage'] as const;

function attempt<Result>(action: () => Result): Result | undefined {
    try {
        return action();
    } catch {
        return undefined;
    }
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
    return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isScenario(value: unknown): value is Scenario {
    return (
        isObject(value) &&
        typeof value.title === 'string' &&
        typeof value.until === 'string' &&
        isObject(value.design) &&
        (value.changes === undefined || isObject(value.changes)) &&
        Array.isArray(value.actions) &&
        value.actions.every((action) => isObject(action) && typeof action.do === 'string')
    );
}

/** Anything can be stored under the same name, by another version or by hand. */
function isSaved(value: unknown): value is Saved {
    const areScenarios = (list: unknown) => Array.isArray(list) && list.every(isScenario);
    return (
        isObject(value) &&
        isScenario(value.now) &&
        areScenarios(value.past) &&
        areScenarios(value.future)
    );
}

function stored(key: string): readonly unknown[] {
    return STORAGES.map((name) =>
        attempt(() => JSON.parse(window[name].getItem(key) ?? '') as unknown),
    );
}

function stepsOf({ past, now, future }: Saved): readonly Scenario[] {
    return [...past, now, ...future];
}

export function load(): Saved {
    const { past, now, future, causes }: Saved = stored(KEY).find(isSaved) ?? begin(FIRST);
    const history = {
        past: past.map(withChangesMade),
        now: withChangesMade(now),
        future: future.map(withChangesMade),
    };
    for (const [at, { design }] of stepsOf(history).entries()) {
        const cause: unknown = Array.isArray(causes) ? causes[at] : undefined;
        if (isObject(cause)) {
            noteCause(design, cause as Cause);
        }
    }
    return history;
}

/** If there is no room for all steps of "Undo", the scenario alone is kept. */
export function save(value: Saved): void {
    const causes = stepsOf(value).map(({ design }) => causeOf(design));
    for (const name of STORAGES) {
        const isStored = (one: Saved) =>
            attempt(() => {
                window[name].setItem(KEY, JSON.stringify(one));
                return true;
            }) ?? false;
        if (!isStored({ ...value, causes })) {
            isStored(begin(value.now));
        }
    }
}

/** The ids of the changes that assessments leave out. A scenario has no place for them. */
export function loadForbidden(): readonly string[] {
    const areIds = (list: unknown): list is string[] =>
        Array.isArray(list) && list.every((id) => typeof id === 'string');
    return stored(FORBIDDEN_KEY).find(areIds) ?? [];
}

function store(key: string, value: unknown): void {
    for (const name of STORAGES) {
        attempt(() => {
            window[name].setItem(key, JSON.stringify(value));
        });
    }
}

export function saveForbidden(ids: readonly string[]): void {
    store(FORBIDDEN_KEY, ids);
}

export type Texts = Readonly<Record<string, string>>;

export function isTexts(value: unknown): value is Texts {
    return isObject(value) && Object.values(value).every((text) => typeof text === 'string');
}

/** The members of the cover. Its files are in `kept-files.ts`. */
export function loadCover(): Texts {
    return stored(COVER_KEY).find(isTexts) ?? {};
}

export function saveCover(texts: Texts): void {
    store(COVER_KEY, texts);
}
