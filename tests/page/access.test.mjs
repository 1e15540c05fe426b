// Everybody can use the page, and it asks nobody.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { look, PATIENCE_MS } from '../browser/browser.mjs';
import { ADDRESS, browser, button, component, fail, headline, MORE_YEARS, opening, services, tab }
    from './page.mjs';

const parts = page => page.locator('[data-component]');
const focused = page => page.evaluate(() => {
    const { dataset, tagName, textContent } = document.activeElement;
    return dataset.component ?? (tagName === 'BODY' ? 'nothing' : textContent);
});

test('keys alone reach every component and each of its failures', () =>
    opening(async page => {
        await parts(page).first().waitFor();
        const all = await parts(page).evaluateAll(list => list.map(one => one.dataset.component));
        const reached = new Set();
        for (let i = 0; i < all.length + 30; i++) {
            await page.keyboard.press('Tab');
            const at = await focused(page);
            if (!all.includes(at) || reached.has(at)) {
                continue;
            }
            reached.add(at);
            await page.keyboard.press('Enter');
            const more = page.getByRole('menuitem', { name: /^More failures/ });
            if (await more.count()) {
                await page.keyboard.press('m');
                await page.keyboard.press('Enter');
                await more.waitFor({ state: 'detached' });
            }
            const items = await page.getByRole('menuitem').allTextContents();
            assert.ok(items.length > 0);
            await page.keyboard.press('Home');
            for (const [index, item] of items.entries()) {
                assert.equal(await focused(page), item, `failure ${index + 1} of ${at}`);
                await page.keyboard.press('ArrowDown');
            }
            await page.keyboard.press('Escape');
            assert.equal(await focused(page), at, 'the focus returns');
        }
        assert.deepEqual([...reached].sort(), [...all].sort());
        await component(page, 'Cluster1').focus();
        await page.keyboard.press('Enter');
        await page.keyboard.press('Enter');
        await services(page).waitFor();
    }));

for (const [name, options] of Object.entries({
    light: { colorScheme: 'light' },
    dark: { colorScheme: 'dark' },
    phone: { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true },
})) {
    test(`axe finds nothing: ${name}`, () => opening(async page => {
        const seen = async () => {
            await look(page);
            const [wide, width] = await page.evaluate(() =>
                [document.documentElement.scrollWidth, document.documentElement.clientWidth]);
            assert.ok(wide <= width, `${wide} px in a window of ${width} px`);
        };
        await component(page, 'Cluster1').click();
        await seen();
        await page.keyboard.press('Escape');
        await fail(page, 'Cluster1', 'Power loss');
        await services(page).waitFor();
        await seen();
        for (const [one, ready] of [['Design', 'Template'], ['Availability', 'Services']]) {
            await tab(page, one);
            await page.getByRole('group', { name: ready }).or(page.getByRole('region', { name: ready }))
                .waitFor();
            await seen();
        }
    }, { ...options, held: MORE_YEARS }));
}

test('the page is printed without its controls', () => opening(async page => {
    await fail(page, 'Cluster1', 'Power loss');
    await services(page).waitFor();
    await page.emulateMedia({ media: 'print' });
    assert.ok(await headline(page).isVisible() && await services(page).isVisible());
    assert.ok(!(await button(page, 'Undo').isVisible()));
}));

// Every way to ask another computer for something. None may reach the server.
const ask = address => {
    const added = (name, attributes) => document.body.append(
        Object.assign(document.createElement(name), attributes));
    added('img', { src: `${address}image` });
    added('script', { src: `${address}script` });
    added('link', { rel: 'stylesheet', href: `${address}style` });
    added('iframe', { src: `${address}frame` });
    navigator.sendBeacon(`${address}beacon`, '');
    return fetch(`${address}fetch`, { mode: 'no-cors' }).then(() => 'answered', () => 'blocked');
};

test('the page can\'t ask anybody for anything', async () => {
    const asked = new Set();
    const server = createServer((request, response) => {
        asked.add(request.url);
        response.end();
    });
    await new Promise(done => server.listen(0, '127.0.0.1', done));
    const address = `http://127.0.0.1:${server.address().port}/`;
    try {
        for (const bypassCSP of [true, false]) {
            asked.clear();
            const page = await browser.newPage({ bypassCSP });
            page.setDefaultTimeout(PATIENCE_MS);
            await page.goto(ADDRESS);
            assert.equal(await page.evaluate(ask, address), bypassCSP ? 'answered' : 'blocked');
            await page.waitForLoadState('networkidle');
            await page.close();
            assert.equal(asked.size > 0, bypassCSP, [...asked].join());
        }
    } finally {
        server.close();
    }
});
