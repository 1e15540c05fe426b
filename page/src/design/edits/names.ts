/** Renames a fault domain or a computer, wherever a scenario names it. */
import {
    type Design,
    isObject,
    type Json,
    listOf,
    objectOf,
    type Scenario,
    textOf,
} from '../../state/scenario';
import { componentsOf } from '../domains';
import { hasName } from '../standbys';
import { NAMES_DOMAIN } from './places';
import { mapTree, put } from './values';

export type Named = 'FaultDomains' | 'Computers';

const OF_PAIR = ['Primary', 'Secondary', 'SplitBrainChecker'];
const REFERENCES = {
    FaultDomains: NAMES_DOMAIN,
    Computers: ['Computer', 'StandsInFor', 'HotStandby', 'Servers', ...OF_PAIR],
};
/** The names of their members hold names of parts: "HostFailure of HOST1", "link:A-B". */
const KEYED = ['Failures', 'Targets', 'Costs'];
/** Members of actions that never name a domain, a computer or a component. */
const OTHER_OPERANDS = /^(do|id|after|at|delay|network|disk|group|resource|database|array)$/;

export function isTaken(design: Design, name: string, old: string): boolean {
    const all = [design.FaultDomains, design.Nodes, design.Computers].flatMap(listOf);
    const others = all.map(({ Name }) => textOf(Name)).filter((one) => one !== old);
    return others.some((one) => one.toLowerCase() === name.toLowerCase());
}

function withWord(text: string, old: string, name: string): string {
    const escaped = old.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
    return text.replace(new RegExp(`(?<![\\p{L}\\d])${escaped}(?![\\p{L}\\d])`, 'gu'), () => name);
}

/** Only what follows the kind of failure, the service or the change is a name. */
function withKeys(design: Design, old: string, name: string): Design {
    const keyOf = (key: string) =>
        key.replace(/( of |, |:).*/, (rest) => withWord(rest, old, name));
    const renamed = KEYED.filter((member) => design[member]).map((member) => {
        const entries = Object.entries(objectOf(design[member]));
        const after = entries.map(([key, one]) => [keyOf(key), one] as const);
        return [member, Object.fromEntries(after)] as const;
    });
    return { ...design, ...Object.fromEntries(renamed) };
}

export function withName(scenario: Scenario, list: Named, old: string, name: string): Scenario {
    const { design, actions, title } = scenario;
    // "Recording Server REC1" is named after its computer, also if the design doesn't name it.
    const components = componentsOf(design)
        .filter(({ Computer }) => list === 'Computers' && Computer === old)
        .map(({ Component, Name }) => textOf(Name, `${textOf(Component)} ${old}`))
        .filter((one) => one.endsWith(` ${old}`));
    const names = new Map(components.map((one) => [one, one.slice(0, -old.length) + name]));
    names.set(old, name);
    const anew = (value: Json) => (typeof value === 'string' ? (names.get(value) ?? value) : value);
    const inActions = (tree: Json) =>
        mapTree(tree, (value, member) => (OTHER_OPERANDS.test(member) ? value : anew(value)));
    const inDesign = (value: Json, member: string): Json => {
        if (isObject(value) && (member === list || (member === 'Components' && names.size > 1))) {
            return put(value, { Name: value.Name && anew(value.Name) });
        }
        if (isObject(value)) {
            return member === 'Do' || member === 'Undo' ? inActions(value) : value;
        }
        if (typeof value === 'string' && member === 'Purpose') {
            return value.replace(/ for .*/, (rest) => withWord(rest, old, name));
        }
        const isReference = typeof value === 'string' && REFERENCES[list].includes(member);
        const meant = isReference ? [...names].find(([one]) => hasName(value, one)) : undefined;
        return meant?.[1] ?? value;
    };
    return {
        ...scenario,
        title: withWord(title, old, name),
        design: withKeys(mapTree(design, inDesign) as Design, old, name),
        actions: inActions(actions as Json) as unknown as Scenario['actions'],
    };
}
