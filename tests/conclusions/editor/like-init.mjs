// A design of `init` that gets further options becomes the one that `init` makes of them all.
import { Random } from '../random.mjs';
import { argumentsOf, differences, OPTIONS, valuesOf } from './editor.mjs';

/** @typedef {import('./editor.mjs').Json} Json */
/** @typedef {import('./editor.mjs').Options} Options */
/** @typedef {import('./editor.mjs').Editor} Editor */

const PLACES = ['sites', 'rooms', 'racks'];
/** Machines keep their addresses, and no result depends on whether a version was stated. */
const UNRELATED = /^\/Description|\/Assumed\/WindowsServer|^\/Cluster\/Assumed|#[^/]*\/Address$/;
const STEPS = 10;

/** @type {Options[]} */
export const STARTS = [
    { template: 'xprotect' },
    { template: 'guide', rooms: '2', 'domain-controllers': '2', 'recording-servers': '4', hosts: '2' },
    { template: 'xprotect', sites: '2', 'recording-servers': '3', 'standby-pool': '2', switches: '2' },
    { template: 'failover-pair' },
    { template: 'sql', nodes: 'N1,N2,N3' },
    { nodes: 'N1' },
    {},
];

/**
 * The order of parts decides results, so it counts.
 * @param {Json} one
 * @param {Json} other
 */
function unlike(one, other) {
    /** @param {Json} design */
    const order = design => valuesOf(design).map(([path]) => path).filter(path => path.endsWith('/Name'))
        .toSorted((a, b) => a.replace(/#[^/]*/g, '').localeCompare(b.replace(/#[^/]*/g, ''))).join();
    const paths = differences(one, other).filter(path => !UNRELATED.test(path));
    return paths.length === 0 && order(one) !== order(other) ? ['the order of parts'] : paths;
}

/**
 * Whether two designs have a node in different places.
 * @param {Json} one
 * @param {Json} other
 */
function movesNodes(one, other) {
    /** @type {Json[][]} */
    const [nodes, others] = [one.Nodes ?? [], other.Nodes ?? []];
    // A node whose name is gone has been renamed to the next new name, or removed.
    const renamed = others.filter(it => !nodes.some(node => node.Name === it.Name));
    return nodes.some(node => {
        const same = others.find(it => it.Name === node.Name) ?? renamed.shift() ?? node;
        return same.FaultDomain !== node.FaultDomain;
    });
}

/**
 * A design doesn't say which of its usual values somebody has asked for.
 * @param {Editor} editor
 * @param {Options} options
 * @param {Json} design which they make
 */
function withoutUsual(editor, options, design) {
    let needed = options;
    for (const name of Object.keys(options).toReversed()) {
        const fewer = Object.fromEntries(Object.entries(needed).filter(([other]) => other !== name));
        const made = editor.make(fewer);
        const isStated = /^(sql-version|sql-edition|xprotect-product)$/.test(name);
        const isSame = made.design && unlike(made.design, design).length === 0;
        needed = isSame && (!isStated || made.options[name] === options[name]) ? fewer : needed;
    }
    return needed;
}

/**
 * Applies the steps in turn, and returns the first violation.
 * @param {Editor} editor
 * @param {Options} start
 * @param {[string, string][]} steps
 */
export function violationOf(editor, start, steps) {
    let said = start;
    let { design } = editor.make(start);
    for (const [name, value] of steps) {
        const replaces = PLACES.includes(name) && value !== '1';
        const kept = Object.entries(said).filter(([other]) => !replaces || !PLACES.includes(other));
        const changed = editor.change(design, argumentsOf({ [name]: value }));
        // The nodes of a design keep their order, and a note must say so.
        const keepsOrder = changed.notes?.join().includes('keep their order');
        const all = { ...Object.fromEntries(kept), [name]: keepsOrder ? changed.options.nodes : value };
        const fresh = editor.make(all);
        const what = `${argumentsOf(said).join(' ')}, then ${argumentsOf({ [name]: value }).join(' ')}`;
        if (fresh.design && changed.refusal) {
            return `${what}: ${changed.refusal}`;
        }
        if (changed.refusal) {
            continue;
        }
        // Where `init` refuses the options together, the change has given up some of the earlier ones.
        const stated = Object.entries(changed.options).filter(([other]) =>
            other in all || !/^(sql-version|sql-edition|xprotect-product)$/.test(other));
        const options = fresh.design ? all : Object.fromEntries(stated);
        const like = fresh.design ? fresh : editor.make(options);
        // Nodes may stay in their places where `init` would divide the new list differently.
        if (name === 'nodes' && like.design && movesNodes(design, like.design) &&
            !movesNodes(design, changed.design)) {
            changed.design = like.design;
        }
        const paths = like.refusal ? [like.refusal] : unlike(like.design, changed.design)
            .filter(path => fresh.design || !path.includes('Assumed'));
        if (paths.length > 0) {
            return `${what}: differs from init in ${paths.slice(0, 5).join(', ')}`;
        }
        design = changed.design;
        said = withoutUsual(editor, options, design);
    }
    return undefined;
}

/**
 * @param {number} seed
 * @returns {[string, string][]}
 */
export function walkOf(seed) {
    const random = new Random(seed);
    return Array.from({ length: STEPS }, (_, step) => {
        const [name, [values]] = random.pick(`option ${step}`, Object.entries(OPTIONS));
        return [name, random.pick(`value ${step}`, values)];
    });
}
