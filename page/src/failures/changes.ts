/** Changes of settings, as `--set` takes them and as a scenario has them. */
import type { Json, Scenario } from '../state/scenario';

/** Each change is PATH=VALUE. */
export function applyChanges(scenario: Scenario, texts: readonly string[]): Scenario {
    const changes: Record<string, Json> = { ...scenario.changes };
    for (const text of texts) {
        const end = text.indexOf('=');
        changes[text.slice(0, end)] = valueOf(text.slice(end + 1));
    }
    return { ...scenario, changes };
}

function valueOf(text: string): Json {
    try {
        return JSON.parse(text) as Json;
    } catch {
        return text;
    }
}

export function withoutChange(scenario: Scenario, path: string): Scenario {
    const { [path]: removed, ...changes } = scenario.changes ?? {};
    return { ...scenario, changes };
}
