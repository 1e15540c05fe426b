// Uses the reports that tests/browser/run made, as their readers do. Nothing here is timed.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { launch, limited, look, opened as openedIn, settled } from './browser.mjs';

const reports = process.env.CS_REPORTS;
const program = process.env.CS_PROGRAM;
let browser;

before(async () => {
    browser = await launch();
});
after(() => browser.close());

const addressOf = name => pathToFileURL(join(reports, `${name}.html`)).href;
const opened = (name, { fragment = '', ...options }, use) =>
    openedIn(browser, addressOf(name) + fragment, options, use);

// Of a time on the report's clock: "1:02:48.250", "5:00.000 before".
const seconds = text => {
    const [, hours, minutes, rest, before] = /^(?:(\d+):)?(\d+):(\d+\.\d+)( before)?$/.exec(text);
    return (before ? -1 : 1) * ((hours ?? 0) * 3600 + minutes * 60 + Number(rest));
};

// The stretch of time that is shown, in seconds.
async function shown(page) {
    await settled(page);
    const [from, to] = (await page.locator('.live-range').textContent()).split(/ to |, /);
    return { from: seconds(from), to: seconds(to), length: seconds(to) - seconds(from) };
}

const rowOf = (page, label) => page.locator('.live-row', {
    has: page.locator('.live-label', { hasText: new RegExp(`^${label}$`) }),
});

// The page hears of scrolling in the next frame, and then hides its tip.
async function scrollTo(part) {
    await part.scrollIntoViewIfNeeded();
    await settled(part.page());
}

const focused = page => page.evaluate(() => {
    const at = document.activeElement;
    return at.getAttribute('aria-label') || at.textContent;
});

// The record whose story is told, and the records of a list in it.
const told = async page => Number(/#(\d+)/.exec(await page.locator('.live-story h3').textContent())[1]);
const listed = (page, list) => page.locator(`.live-story .${list} a`).evaluateAll(links =>
    links.map(link => Number(link.getAttribute('href').slice(2))));

// What the page tells about each record when the address names it.
const storiesOf = (page, seqs) => limited(page.evaluate(async all => {
    const within = selector => [...document.querySelectorAll(`.live-story ${selector}`)];
    const texts = selector => within(selector).map(one => one.textContent);
    const stories = [];
    for (const seq of new Set(all)) {
        await new Promise(done => {
            addEventListener('hashchange', done, { once: true });
            location.hash = `#r${seq}`;
        });
        stories.push({
            seq,
            heading: texts('h3')[0],
            causes: within('.live-causes a').map(link => Number(link.getAttribute('href').slice(2))),
            whats: texts('.live-causes .live-what'),
            sentence: texts('.live-sentence')[0],
        });
    }
    return stories;
}, seqs));

// Playwright's goBack and goForward can end before the page has followed the address.
async function go(page, way) {
    await page[way]();
    await settled(page);
}

const explained = (trace, seq) => JSON.parse(execFileSync(program,
    ['explain', join(reports, `${trace}.jsonl`), String(seq), '--json'], { encoding: 'utf8' })).chain;

test('a click on a bar tells why, and each cause leads on to the fault', () =>
    opened('xp-owner-power-loss', {}, async page => {
        const row = rowOf(page, 'Log in');
        await scrollTo(row);
        const bar = await row.locator('.live-cell').boundingBox();
        assert.equal(await page.locator('.live-story').isVisible(), false);
        await page.mouse.click(bar.x + bar.width / 2, bar.y + bar.height / 2);
        assert.match(await page.locator('.live-story h3').textContent(), /Log in$/);
        const chain = await listed(page, 'live-causes');
        assert.ok(chain.length > 2);
        assert.equal(chain[chain.length - 1], await told(page));
        for (let at = chain.length - 2; at >= 0; at--) { // from cause to cause
            assert.deepEqual(await listed(page, 'live-causes'), chain.slice(0, at + 2));
            const kinds = await page.locator('.live-causes .live-kind').allTextContents();
            assert.deepEqual(kinds, ['action', 'fault'].slice(0, at + 2));
            await page.locator(`.live-causes a[href="#r${chain[at]}"]`).click();
            assert.equal(await told(page), chain[at]);
        }
        assert.equal(await page.locator('.live-causes').count(), 0);
        assert.match(await page.locator('.live-sentence').textContent(), /PowerLoss/);
        assert.match(await page.locator('.live-story').textContent(), /initial event/);
        assert.ok((await listed(page, 'live-effects')).includes(chain[1]), 'and back again');
        const more = page.locator('.live-more:visible');
        const before = await page.locator('.live-effects li').count();
        await more.click();
        assert.ok(await page.locator('.live-effects li').count() > before);
    }));

// The records that rows of [record, count, records …] begin with.
function rows(list) {
    const begins = [];
    for (let i = 0; i < list.length; i += 2 + list[i + 1]) {
        begins.push(list[i]);
    }
    return begins;
}

// A report counts from the failure, `explain` from the start of the run.
const withoutClock = text => text.replace(/until \d[\d:.]*/, 'until TIME');

for (const name of ['threshold-guide', 'xp-owner-power-loss']) {
    test(`the stories of ${name} are those of "clustersim explain"`, () =>
        opened(name, {}, async page => {
            const data = JSON.parse(await page.locator('#timeline-data').textContent());
            const records = [];
            for (let i = 0; i < data.records.runs.length; i += 2) {
                for (let j = 0; j < data.records.runs[i + 1]; j++) {
                    records.push(data.records.runs[i] + j);
                }
            }
            // What is explained by more than its causes, and some of all others.
            const special = [...rows(data.uses), ...rows(data.refusals)];
            const some = records.slice(data.first).filter((_, i) => i % 13 === 0);
            assert.ok(some.length > 10);
            const wanted = [...special, ...some, records.at(-1)];
            for (const { seq, heading, causes, whats, sentence } of await storiesOf(page, wanted)) {
                assert.ok(heading.startsWith(`Record #${seq}:`), heading);
                const chain = explained(name, seq);
                const seqs = chain.map(one => one.seq);
                assert.deepEqual(causes.length === 0 ? [seq] : causes, seqs, `causes of ${seq}`);
                assert.deepEqual(whats.map(withoutClock),
                    causes.length === 0 ? [] : chain.map(one => withoutClock(one.text)));
                const text = withoutClock(chain.at(seqs.indexOf(seq)).text);
                assert.ok(withoutClock(sentence).startsWith(text), `${sentence} is not ${text}`);
            }
        }));
}

test('what is told anywhere leads to its story; the address says which, and back leads back', () =>
    opened('threshold-guide', {}, async page => {
        const said = page.locator('#answer a.live-link').first();
        const record = await said.getAttribute('href');
        await said.click();
        assert.equal(`#r${await told(page)}`, record);
        await go(page, 'goBack');
        assert.equal(await page.locator('.live-story').isVisible(), false);
        const link = page.locator('#happened a.live-link');
        const seq = await link.first().getAttribute('href');
        await link.first().click();
        assert.equal(`#r${await told(page)}`, seq);
        assert.equal(new URL(page.url()).hash, seq);
        assert.ok(await page.locator('.live-story').isVisible());
        assert.equal(await focused(page), await page.locator('.live-story h3').textContent());
        const effects = await listed(page, 'live-effects');
        await page.locator('.live-effects a').first().click();
        assert.equal(await told(page), effects[0]);
        await go(page, 'goBack');
        assert.equal(`#r${await told(page)}`, seq);
        await go(page, 'goForward');
        assert.equal(await told(page), effects[0]);
        await go(page, 'goBack');
        await go(page, 'goBack');
        assert.equal(await page.locator('.live-story').isVisible(), false);
    }));

test('an address with a record opens its story; one that is not there says so', async () => {
    await opened('threshold-guide', { fragment: '#r691' }, async page => {
        assert.equal(await told(page), 691);
        const { from, to } = await shown(page);
        assert.ok(from <= 2581.9 && to >= 2581.8, 'and its time is shown');
    });
    await opened('threshold-guide', { fragment: '#r999999' }, async page => {
        assert.equal(await page.locator('.live-story').isVisible(), false);
        assert.match(await page.locator('.live-told').textContent(), /#999999 is not in this report/);
    });
});

test('it is zoomed by wheel, keys, buttons and a drawn stretch, and moved by dragging', () =>
    opened('xp-owner-power-loss', {}, async page => {
        await scrollTo(page.locator('.live-chart'));
        const all = await shown(page);
        const box = await page.locator('.live-chart').boundingBox();
        const middle = { x: box.x + box.width * 0.6, y: box.y + 90 };
        await page.mouse.move(middle.x, middle.y);
        await page.keyboard.down('Control');
        await page.mouse.wheel(0, -100);
        await page.keyboard.up('Control');
        const closer = await shown(page);
        assert.ok(closer.length < all.length && closer.from > all.from && closer.to < all.to);
        assert.equal(await page.evaluate(() => window.devicePixelRatio), 1, 'the page is not zoomed');

        await page.mouse.down();
        await page.mouse.move(middle.x - 40, middle.y + 1, { steps: 4 });
        await page.mouse.up();
        const moved = await shown(page);
        assert.ok(moved.from > closer.from && moved.to > closer.to, 'dragged to what comes later');
        assert.equal(await page.locator('.live-story').isVisible(), false, 'dragging is no click');

        await page.mouse.move(middle.x, middle.y);
        await page.mouse.down();
        await page.mouse.move(middle.x + 2, middle.y + 2);
        await page.mouse.up();
        assert.ok(await page.locator('.live-story').isVisible(), 'a hand that trembles clicks');
        await page.keyboard.press('Escape');

        await page.getByRole('button', { name: 'Show all' }).click();
        assert.deepEqual(await shown(page), all);
        await page.keyboard.down('Shift');
        await page.mouse.move(box.x + box.width * 0.5, middle.y);
        await page.mouse.down();
        await page.mouse.move(box.x + box.width * 0.7, middle.y, { steps: 4 });
        await page.mouse.up();
        await page.keyboard.up('Shift');
        const drawn = await shown(page);
        assert.ok(drawn.from > all.from && drawn.to < all.to && drawn.length < closer.length);

        await page.getByRole('button', { name: 'Zoom out' }).click();
        assert.ok((await shown(page)).length > drawn.length);
        await page.getByRole('button', { name: 'Zoom in' }).click();
        await page.keyboard.press('0');
        assert.deepEqual(await shown(page), all);
        await page.keyboard.press('+');
        assert.ok((await shown(page)).length < all.length);
        await page.keyboard.press('-');
        await page.keyboard.press('-');
        assert.deepEqual(await shown(page), all, 'there is nothing beyond the run');
        for (let i = 0; i < 40; i++) {
            await page.keyboard.press('+');
        }
        assert.ok((await shown(page)).length <= 0.001, 'as close as a millisecond');
    }));

test('the pointer is told what it is over', () =>
    opened('xp-owner-power-loss', {}, async page => {
        const row = rowOf(page, 'Events and alarms');
        await scrollTo(row);
        const bar = await row.locator('.live-cell').boundingBox();
        const tip = page.locator('.live-tip');
        await page.mouse.move(bar.x + bar.width / 2, bar.y + bar.height / 2);
        assert.ok(await tip.isVisible());
        const text = await tip.innerText();
        assert.match(text, /^Events and alarms\n.+\n\d+:\d\d\.\d{3} to .+\nsince record #\d+$/);
        await page.mouse.move(10, 10);
        assert.equal(await tip.isVisible(), false);
    }));

// The label of all that the arrow keys come to, from the first row to the last.
async function walked(page) {
    const rows = [];
    for (let before = null; ;) {
        const label = await focused(page);
        if (label === before) {
            return rows;
        }
        rows.push(label);
        before = label;
        await page.keyboard.press('ArrowDown');
    }
}

test('keys alone reach everything', () =>
    opened('threshold-guide', {}, async page => {
        await page.locator('.live-tools button').first().focus();
        const stops = [];
        for (let i = 0; i < 20; i++) {
            stops.push(await page.evaluate(() => document.activeElement.getAttribute('role') ||
                document.activeElement.tagName));
            if (stops.at(-1) === 'rowheader' || stops.at(-1) === 'gridcell') {
                break;
            }
            await page.keyboard.press('Tab');
        }
        assert.ok(stops.filter(stop => stop === 'BUTTON').length >= 6);
        assert.ok(stops.includes('slider') && stops.includes('INPUT'));

        const rows = await walked(page);
        assert.equal(rows.length, await page.locator('.live-row').count());
        assert.equal(await page.locator('.live-row [tabindex="0"]').count(), 1, 'one stop of Tab');

        // Each bar of the role, of which there are many.
        const label = 'role Milestone XProtect Management Server';
        while (!(await focused(page)).startsWith(label)) {
            await page.keyboard.press('ArrowUp');
        }
        await page.keyboard.press('Home');
        await settled(page);
        const bars = [await focused(page)];
        for (let next = ''; next !== bars.at(-1);) {
            bars.push(...(next === '' ? [] : [next]));
            await page.keyboard.press('ArrowRight');
            next = await focused(page);
        }
        const data = JSON.parse(await page.locator('#timeline-data').textContent());
        const lane = data.lanes.label.findIndex(text => data.texts[text] === label);
        assert.equal(bars.length, data.lanes.bars[lane].length / 2);
        assert.match(bars.at(-1), /^role .+, Failed .+, since record #\d+$/);
        const record = Number(bars.at(-1).match(/\d+$/)[0]);
        assert.ok(await page.locator('.live-tip').isVisible(), 'the focus shows what a pointer would');

        await page.keyboard.press('Enter');
        assert.equal(await told(page), record);
        assert.match(await page.locator('.live-told').textContent(), new RegExp(`^Selected: record #${record}, .*Failed`));
        assert.match(await focused(page), new RegExp(`^Record #${record}`));
        await page.keyboard.press('Tab'); // close
        await page.keyboard.press('Tab'); // what ended it, or the first cause
        await page.keyboard.press('Enter');
        assert.notEqual(await told(page), record);
        await page.keyboard.press('Escape');
        assert.equal(await page.locator('.live-story').isVisible(), false);
        assert.equal(await page.evaluate(() => document.activeElement.getAttribute('role')), 'gridcell');

        const before = await shown(page);
        await page.keyboard.press('+');
        await page.keyboard.press('+');
        await page.keyboard.press('Shift+ArrowLeft');
        assert.notDeepEqual(await shown(page), before);
        await page.keyboard.press('p');
        const previous = await told(page);
        await page.keyboard.press('p');
        assert.ok(await told(page) < previous);
        await page.keyboard.press('n');
        assert.equal(await told(page), previous);
    }));

test('groups fold and unfold; what never changed is shown on request', () =>
    opened('xp-owner-power-loss', {}, async page => {
        const group = rowOf(page, '.*User-facing services.*').getByRole('rowheader');
        const rows = page.locator('.live-row');
        const before = await rows.count();
        await group.click();
        assert.equal(await rows.count(), before - 9);
        assert.equal(await page.locator('[aria-expanded="false"][role="row"]').count(), 1);
        await page.keyboard.press('ArrowRight');
        assert.equal(await rows.count(), before);
        await page.keyboard.press('ArrowLeft');
        assert.equal(await rows.count(), before - 9);
        await page.keyboard.press('Enter');
        assert.equal(await rows.count(), before);
        const box = page.getByLabel(/Show unchanged rows/);
        const hidden = Number(/\((\d+)\)/.exec(await box.evaluate(one => one.parentNode.textContent))[1]);
        await box.check();
        assert.ok(await rows.count() >= before + hidden);
    }));

test('in a year the busy minutes are found', () => opened('year', {}, async page => {
    const year = await shown(page);
    assert.ok(year.length > 365 * 86400);
    const fold = page.getByLabel('Hide idle periods');
    assert.ok(await fold.isChecked());
    await page.getByRole('button', { name: 'Next active period' }).click();
    const first = await shown(page);
    assert.ok(first.from > -100 && first.from < 0 && first.to > 160 && first.to < 400,
        'the power is lost at 0:00');
    await page.keyboard.press('PageDown');
    await page.keyboard.press('PageDown');
    const third = await shown(page);
    assert.ok(third.from > 30 * 86400 - 600 && third.length < 600, 'a month later');
    await page.keyboard.press('PageUp');
    assert.ok((await shown(page)).from < 86400);
    await page.keyboard.press('0');

    // Folded, an outage of minutes can be seen in a year; unfolded it is less than a pixel.
    const width = async () => (await rowOf(page, 'Log in').locator('.live-cell').boundingBox()).width;
    await page.getByRole('button', { name: 'Next event' }).click();
    await scrollTo(rowOf(page, 'Log in'));
    await page.locator('.live-story .live-effects a', { hasText: 'Log in' }).first().click();
    await page.keyboard.press('0');
    await settled(page);
    const folded = await width();
    await fold.uncheck();
    await settled(page);
    assert.ok(folded > 10 && await width() < 5);
}));

test('200,000 records are less than 10 MB, and every one has its story', () =>
    opened('long', {}, async page => {
        assert.ok(statSync(join(reports, 'long.html')).size < 10e6);
        const data = JSON.parse(await page.locator('#timeline-data').textContent());
        assert.ok(data.records.tale.length > 190000);
        const lines = readFileSync(join(reports, 'long.jsonl'), 'utf8').split('\n');
        for (const { seq, causes } of await storiesOf(page, [100003, 199990])) {
            const record = JSON.parse(lines[seq - 1]);
            const chain = [];
            for (let at = record; at !== undefined; at = lines[at.cause - 1]
                && JSON.parse(lines[at.cause - 1])) {
                chain.unshift(at.seq);
            }
            assert.deepEqual(causes, chain);
        }
        const elements = await page.locator('#timeline-live *').count();
        assert.ok(elements < 2000, `the live timeline has ${elements} elements`);
    }));

test('the story never covers the row that it is about', () =>
    opened('xp-owner-power-loss', { viewport: { width: 1280, height: 720 } }, async page => {
        const covered = () => page.evaluate(() => {
            const row = document.querySelector('.live-row .live-cell[tabindex="0"]')
                .getBoundingClientRect();
            const story = document.querySelector('.live-story').getBoundingClientRect();
            const tools = document.querySelector('.live-tools').getBoundingClientRect();
            return row.bottom > story.top + 1 || row.top < tools.bottom - 1;
        });
        for (const name of ['Next event', 'Previous event']) {
            const button = await page.getByRole('button', { name }).elementHandle();
            for (let i = 0; i < 20; i++) {
                await button.click();
                await settled(page);
                assert.equal(await covered(), false, `${name} ${i}`);
            }
        }
    }));

test('long names push nothing off the page', async () => {
    for (const width of [1280, 800, 320]) {
        await opened('names', { viewport: { width, height: 900 } }, async page => {
            await page.evaluate(() => document.querySelectorAll('details')
                .forEach(one => { one.open = true; }));
            assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
        });
    }
});

test('on a phone it is moved by one finger and zoomed by two, and nothing is wider than it', () =>
    opened('xp-owner-power-loss', { viewport: { width: 320, height: 640 }, hasTouch: true },
        async (page, context) => {
            await scrollTo(page.locator('.live-chart'));
            assert.ok(await page.evaluate(() => document.documentElement.scrollWidth) <= 320);
            const box = await page.locator('.live-chart').boundingBox();
            const y = Math.min(box.y + 60, 600);
            const fingers = await context.newCDPSession(page);
            const touch = (type, ...xs) => fingers.send('Input.dispatchTouchEvent',
                { type, touchPoints: xs.map((x, id) => ({ x: box.x + x, y, id })) });
            const all = await shown(page);
            await touch('touchStart', 120, 160);
            await touch('touchMove', 90, 200);
            await touch('touchMove', 60, 240);
            await touch('touchEnd');
            const closer = await shown(page);
            assert.ok(closer.length < all.length / 2);
            await touch('touchStart', 200);
            await touch('touchMove', 150);
            await touch('touchMove', 120);
            await touch('touchEnd');
            assert.ok((await shown(page)).from > closer.from);
            await rowOf(page, 'Log in').locator('.live-cell').tap({ force: true });
            assert.match(await page.locator('.live-story h3').textContent(), /Log in$/);
            const story = await page.locator('.live-story').boundingBox();
            assert.ok(story.x >= 0 && story.x + story.width <= 320);
            assert.ok(story.y + story.height <= 641, 'the story is in sight');
        }));

test('without scripts everything is there, and still', () =>
    opened('xp-owner-power-loss', { javaScriptEnabled: false }, async page => {
        assert.ok(await page.locator('#timeline-static').isVisible());
        assert.equal(await page.locator('#timeline-live *').count(), 0);
        assert.ok(await page.locator('#timeline-static rect').count() > 50);
        for (const section of ['answer', 'timeline', 'happened', 'verdicts', 'assumptions',
            'design']) {
            assert.ok(await page.locator(`#${section} h2`).isVisible(), section);
        }
        assert.match(await page.locator('#happened').innerText(), /loses power/);
    }));

test('what is folded opens by a click and by keys, and tells as much as the rest', () =>
    opened('xp-owner-power-loss', {}, async page => {
        const folds = page.locator('details');
        const count = await folds.count();
        assert.ok(count > 5);
        for (let i = 0; i < count; i++) {
            const fold = folds.nth(i);
            const table = fold.locator('table');
            assert.equal(await table.isVisible(), false);
            if (i % 2 === 0) {
                await fold.locator('summary').click();
            } else {
                await fold.locator('summary').focus();
                await page.keyboard.press('Enter');
            }
            assert.ok(await table.isVisible());
            assert.ok(await table.locator('tbody tr').count() > 0);
            assert.equal(await table.getAttribute('aria-labelledby'),
                await fold.locator('summary').getAttribute('id'));
        }
        const steps = page.locator('details', {
            has: page.locator('summary', { hasText: /^All records/ }),
        });
        const link = steps.locator('a[href^="#r"]').last();
        const seq = Number((await link.getAttribute('href')).slice(2));
        await link.click();
        assert.equal(await told(page), seq);
        await page.keyboard.press('Escape');
        await steps.locator('summary').click();
        assert.equal(await steps.locator('table').isVisible(), false);
    }));

test('on paper stands what is folded for want of room, and not what is only looked up', () =>
    opened('xp-owner-power-loss', {}, async page => {
        await page.emulateMedia({ media: 'print' });
        const height = async one => (await one.boundingBox())?.height || 0;
        assert.ok(await page.locator('details.more').count() > 2);
        for (const one of await page.locator('details.more').all()) {
            assert.ok(await height(one) > await height(one.locator('summary')) + 20);
        }
        for (const one of await page.locator('details:not(.more)').all()) {
            assert.equal(await height(one), 0);
        }
    }));

test('on paper it is the still picture', () => opened('node-restart', {}, async page => {
    assert.equal(await page.locator('#timeline-static').isVisible(), false);
    assert.ok(await page.locator('.live-chart').isVisible());
    await page.emulateMedia({ media: 'print' });
    assert.ok(await page.locator('#timeline-static').isVisible());
    assert.equal(await page.locator('.live-chart').isVisible(), false);
}));

const pagesOf = async (page, format) =>
    (await page.pdf({ format })).toString('latin1').match(/\/Type\s*\/Page\b/g).length;

for (const name of ['xp-owner-power-loss', 'xp-disk-lost', 'threshold-guide', 'node-restart']) {
    test(`on paper ${name} has its verdict and what that rests on on two or three pages`,
        async () => {
            for (const report of [`${name}-short`, `${name}-paper`]) {
                await opened(report, {}, async page => {
                    await page.evaluate(() => document.querySelector('.appendix')?.remove());
                    assert.equal(await page.locator('.part').count(), 2);
                    for (const format of ['A4', 'Letter']) {
                        assert.ok([2, 3].includes(await pagesOf(page, format)), format);
                    }
                });
            }
        });
}

test('a time of more than an hour stands clear of what happened then', () =>
    opened('threshold-guide', {}, async page => {
        const last = page.locator('#steps .steps li').last();
        assert.match(await last.locator('.when').textContent(), /^\d+:\d\d:\d\d$/);
        assert.ok(await last.locator('.when').evaluate(one => one.scrollWidth <= one.clientWidth));
    }));

test('names made of markup are names', () => opened('markup', {}, async page => {
    const row = page.locator('.live-row', { hasText: 'onerror' }).first();
    await scrollTo(row);
    const bar = await row.locator('.live-cell').boundingBox();
    await page.mouse.click(bar.x + bar.width / 2, bar.y + bar.height / 2);
    assert.match(await page.locator('.live-story h3').textContent(), /<img src=x onerror/);
    assert.equal(await page.locator('img').count(), 0);
    assert.equal(await page.evaluate(() => window.struck), undefined);
}));

test('nothing moves by itself', () =>
    opened('node-restart', { reducedMotion: 'reduce' }, async page => {
        await page.getByRole('button', { name: 'Zoom in' }).click();
        await page.getByRole('button', { name: 'Next event' }).click();
        assert.deepEqual(await page.evaluate(() => document.getAnimations().length), 0);
        assert.equal(await page.evaluate(() => [...document.querySelectorAll('*')].filter(one =>
            getComputedStyle(one).transitionDuration !== '0s').length), 0);
    }));

for (const [name, options] of Object.entries({
    light: { colorScheme: 'light' },
    dark: { colorScheme: 'dark' },
    phone: { viewport: { width: 320, height: 640 }, hasTouch: true },
})) {
    test(`axe finds nothing: ${name}`, () => opened('threshold-guide', options, async page => {
        await look(page);
        await page.evaluate(() => document.querySelectorAll('details').forEach(one => {
            one.open = true;
        }));
        assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
        await page.getByRole('button', { name: 'Shortcuts' }).click();
        await page.getByRole('button', { name: 'Next event' }).click();
        await look(page);
    }));
}
