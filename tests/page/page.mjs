// What the tests of the page share: its parts by the names that people read.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { launch, opened } from '../browser/browser.mjs';

export const ADDRESS = pathToFileURL(process.env.CS_PAGE).href;
export const browser = await launch();
after(() => browser.close());

// Repeated runs and campaigns come later than what most tests look at, and would take most of the time.
const withoutRepeats = page => page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function post(message) {
        const { args = [] } = message;
        const isRepeated = args[0] === 'campaign' || (args[0] === 'run' && !args.includes('--runs'));
        if (!isRepeated || args.includes('--report')) {
            postMessage.call(this, message);
        }
    };
});

// Without motion, the diagram shows at once what it shows at the end. `repeats`: with repeated runs and
// campaigns.
export const opening = (use, { repeats, fragment = '', ...options } = {}) =>
    opened(browser, ADDRESS + fragment, { reducedMotion: 'reduce', ...options }, async (page, context) => {
        if (!repeats) {
            await withoutRepeats(page);
        }
        return use(page, context);
    });

export const headline = page => page.getByRole('heading', { level: 1 });
export const services = page => page.getByRole('region', { name: 'Services' });
export const timeline = page => page.getByRole('region', { name: 'Timeline' });
export const button = (page, name) => page.getByRole('button', { name, exact: true });
export const tab = (page, name) =>
    page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name }).click();

// A component of the diagram: its name comes first, then its state.
export const component = (page, name) => page.locator('[data-component]')
    .and(page.getByRole('button', { name: new RegExp(`^${name}\\b`) }));

export async function fail(page, name, failure) {
    await component(page, name).click();
    const item = page.getByRole('menuitem', { name: failure, exact: true });
    const more = page.getByRole('menuitem', { name: /^More failures/ });
    await item.or(more).first().waitFor();
    if (!(await item.count())) {
        await more.click();
    }
    await item.click();
}

export const templates = page => page.getByRole('group', { name: 'Template' }).getByRole('radio');

export async function choose(page, template) {
    const wanted = templates(page).and(page.getByLabel(template, { exact: true }));
    if (!(await wanted.isChecked())) {
        await wanted.check();
        await button(page, 'Undo').waitFor();
    }
}

// The file that a button of the page saves.
export async function saved(page, name) {
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
    return readFile(await download.path(), 'utf8');
}

export const scenarioOf = async page => JSON.parse(await saved(page, 'Save scenario'));

// The same as the page keeps it for a reload; no file is written.
export const stateOf = page =>
    page.evaluate(() => JSON.parse(sessionStorage.getItem('clustersim-1')).now);

export async function stateIs(page, isReady) {
    const end = Date.now() + 30000;
    while (!isReady(await stateOf(page))) {
        assert.ok(Date.now() < end, `the scenario doesn't come to ${isReady}`);
        await setTimeout(50);
    }
}

export const drop = (page, files) => page.evaluate(all => {
    const dataTransfer = new DataTransfer();
    for (const [name, content] of Object.entries(all)) {
        dataTransfer.items.add(new File([content], name, { type: 'application/json' }));
    }
    for (const type of ['dragover', 'drop']) {
        document.body.dispatchEvent(
            new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    }
}, files);

// What the command line does with a file, in a folder with nothing else.
let folders = 0;
export async function run(name, content, ...options) {
    const cwd = join(process.env.CS_SAVED, `${process.pid}-${++folders}`);
    await mkdir(cwd);
    const text = typeof content === 'string' ? content : JSON.stringify(content);
    await writeFile(join(cwd, 'scenario.json'), text);
    return new Promise(done => {
        const args = [name, 'scenario.json', ...options];
        execFile(process.env.CS_PROGRAM, args, { cwd, maxBuffer: 1e9 }, (_, out, err) => {
            done({ out, err, cwd });
        });
    });
}

// What it says: JSON, or a message.
export async function told(name, content, ...options) {
    const { out, err } = await run(name, content, '--json', ...options);
    return out.startsWith('{') ? JSON.parse(out) : err;
}

const MARKS = { good: '✓ ', bad: '✕ ', plain: '' };

// The services of a result as the page lists them: without targets, there are no columns for them.
export function tableOf({ table }) {
    const hasTarget = table.some(({ target }) => target !== null);
    const hasRange = table.some(({ range }) => range !== null && range !== undefined);
    return table.map(row => ({
        Service: row.name,
        ...(hasTarget && { Target: row.target ?? '–' }),
        'This run': row.thisRun,
        ...(hasRange && { 'Typical (90 %)': row.range ?? '–' }),
        ...(hasTarget && { Result: row.result === null ? '–' : MARKS[row.tone] + row.result }),
    }));
}

export const tableIn = region => region.getByRole('table').evaluate(table => {
    const names = [...table.querySelectorAll('th[scope=col]')].map(one => one.textContent);
    return [...table.querySelectorAll('tbody tr')].map(row => Object.fromEntries(
        [...row.children].map((cell, column) => [names[column], cell.textContent])));
});

