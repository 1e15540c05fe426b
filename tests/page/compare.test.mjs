// For every template, the page offers every failure, and the program in it has the result of the command
// line for each. One failure of each type is also chosen in the browser: the page then shows what the
// command line prints for the scenario that the page saves.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { choose, newFolder, opening, tab, tableOf, templates, told } from './page.mjs';
import { offersOf, walked } from './walk.mjs';

const FIRST = { fragment: '#design' };
const names = await opening(async page => {
    await templates(page).first().waitFor();
    return templates(page).evaluateAll(all => all.map(one => one.labels[0].textContent));
}, FIRST);

// Typical ranges need many runs and come later.
const withoutRanges = table => table.map(({ 'Typical (90 %)': range, ...row }) => row);

const PLANNED = 'Planned work';
const ONCE = ['--json', '--runs', '1'];

// What only the catalogue has: failures of several steps, and remedies such as switching a mirror. Each
// comes with its component; a remedy and a failure of the whole site have none. The page's events have
// fixed times, which a procedure whose steps wait for each other doesn't have.
const unlistedOf = ({ components, failures }) => failures
    .filter(({ steps }) => steps.every(({ afterStep }) => afterStep === undefined))
    .filter(({ steps, planned, component }) => steps.length > 1 || (planned && component === null))
    .map(({ title, kind, steps, component }) => ({
        component: components.find(({ id }) => id === component),
        fault: { title: component === null ? title : kind, action: steps[0].action, steps },
    }));

// The page makes this failure of a disk's own and those of its databases.
const dataLossesOf = ({ components }) => components.filter(({ databases }) => databases?.length).map(disk => {
    const damages = disk.databases.map(database => ({ do: 'DamageDatabase', database }));
    const steps = [disk.faults[0].action, ...damages].map(action => ({ action }));
    return { component: disk,
        fault: { title: 'Disk failure with data loss', action: steps[0].action, steps } };
});

const labelOf = ({ type, name, detail }) => (type === 'mirror-witness' ? detail : name);

// The failure that an item of a menu names: one of the menu's component, of the role that has the same
// name, of a part of the component, or of a process on it.
function failureOf({ id, group, title }, components, failures) {
    const withId = wanted => components.find(one => one.id === wanted);
    const owner = withId(id);
    const isInside = one => one !== undefined && (one === owner || isInside(withId(one.parent)));
    const found = failures.filter(({ component, fault }) => !component ? fault.title === title :
        (group === PLANNED ? component.operations.includes(fault) : labelOf(component) === group) &&
        fault.title === title && (isInside(component) ||
            component.id === owner.parent ||
            (component.parent === null && (fault.action.node ?? owner.name) === owner.name)));
    // The resource that stands for a role offers the role's work; the role is listed first.
    assert.ok(found.length === 1 || (group === PLANNED && found.length > 1),
        `the menu of ${id} has "${group}: ${title}"`);
    return found[0];
}

// The first item of each type that no template has had yet.
const types = new Set();
const newTypes = offers => offers.filter(({ failure: { component, fault } }) => {
    const type = `${component?.type} ${fault.action.do} ${Object.keys(fault.action)} ${!fault.steps}`;
    const isNew = !types.has(type);
    types.add(type);
    return isNew;
});

// The scenario that the page makes for a failure, from one that it saved for another.
function scenarioFor({ component, fault }, saved) {
    const [{ id, at }] = saved.actions;
    const actions = (fault.steps ?? [fault]).map(({ action, delay_us }, index) =>
        ({ id: index ? `${id}-${index + 1}` : id, ...action, mayHaveNoEffect: true,
            at: delay_us ? `${at}${delay_us / 1e6}s` : at }));
    return { ...saved, title: component ? `${component.name}: ${fault.title}` : fault.title, actions };
}

async function compareInBrowser(page, chosen, saved) {
    const seen = await walked(page, chosen.map(({ component, item }) => ({ component, item })));
    for (const [index, { scenario, ...shown }] of seen.entries()) {
        assert.deepEqual(scenario, { ...scenarioFor(chosen[index].failure, saved), until: scenario.until });
        const result = await told('run', scenario, '--runs', '1');
        const { headline, sentence, targets } = result.summary;
        assert.deepEqual(
            { ...shown, table: withoutRanges(shown.table) },
            { headline, sentence, title: targets || 'Services', table: tableOf(result) },
            scenario.title);
    }
}

async function compareInNode(scenarios) {
    const cwd = await newFolder();
    const files = scenarios.map((_, index) => `scenarios/${index}.json`);
    await mkdir(join(cwd, 'scenarios'));
    await Promise.all(files.map((file, index) => writeFile(join(cwd, file),
        JSON.stringify(scenarios[index]))));
    const linesOf = (program, ...first) => {
        const { stdout, stderr } = spawnSync(program, [...first, 'run', ...files, ...ONCE],
            { cwd, encoding: 'utf8', maxBuffer: 1e9 });
        const lines = stdout.split('\n').filter(line => line.startsWith('{'));
        assert.equal(lines.length, scenarios.length, stderr);
        return lines;
    };
    const wasm = fileURLToPath(new URL('wasm.cjs', import.meta.url));
    const compiled = linesOf(process.execPath, wasm, process.env.CS_COMPILED);
    for (const [index, line] of linesOf(process.env.CS_PROGRAM).entries()) {
        assert.equal(compiled[index], line, scenarios[index].title);
    }
}

// These only add to the first template, so only the failures of what they add are simulated twice.
const ADDITIONS = ['Two hosts', 'Two rooms'];
const isAdded = ({ fault: { action } }) =>
    ['domain', 'switch', 'array'].some(member => member in action) || action.do.includes('Mirror');

describe('each failure has the result of the command line', () => {
    for (const name of names) {
        test(name, async context => {
            const scenarios = [];
            await opening(async page => {
                await choose(page, name);
                await tab(page, 'Failures');
                const [{ scenario: saved }] = await walked(page, [{ component: 0, item: 0 }]);
                const catalogue = await told('faults', saved);
                const { components } = catalogue;
                const listed = components.flatMap(component =>
                    [...component.faults, ...component.operations].map(fault => ({ component, fault })))
                    .concat(unlistedOf(catalogue), dataLossesOf(catalogue));
                const failures =
                    listed.filter(({ component, fault }) => !component?.operations.includes(fault));
                const offers = (await offersOf(page))
                    .map(offer => ({ ...offer, failure: failureOf(offer, components, listed) }));
                const missing = failures.filter(one => !offers.some(({ failure }) => failure === one));
                assert.deepEqual(missing.map(({ fault }) => fault.action), [], 'all are offered');
                const chosen = [offers[0], ...newTypes(offers.slice(1))];
                await compareInBrowser(page, chosen, saved);
                const simulated = ADDITIONS.includes(name) ? failures.filter(isAdded) : failures;
                scenarios.push(...simulated.map(failure => scenarioFor(failure, saved)));
                context.diagnostic(`${failures.length} failures, ${chosen.length} chosen in the browser`);
            }, FIRST);
            await compareInNode(scenarios);
        });
    }
});
