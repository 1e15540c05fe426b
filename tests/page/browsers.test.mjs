// The page says what to do in a browser that lacks something, and has the notices of its libraries.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { button, fail, opening } from './page.mjs';

async function restart(page, script) {
    await page.addInitScript(script);
    await page.reload();
}

test('without a clipboard, the text is selected for copying', () => opening(async page => {
    await restart(page, () => delete Navigator.prototype.clipboard);
    await fail(page, 'Cluster1', 'Power loss');
    await button(page, 'Share').click();
    await button(page, 'Copy text').click();
    await page.getByRole('status').filter({ hasText: 'Copy the selected text' }).waitFor();
    const field = page.getByRole('textbox', { name: 'Text', exact: true });
    assert.ok(await field.evaluate(one => one.selectionEnd - one.selectionStart === one.value.length));
}));

test('without WebAssembly, the page says what to do', () => opening(async page => {
    await restart(page, () => delete globalThis.WebAssembly);
    await page.getByText('or use another browser').first().waitFor();
}));

test('a command ends when its program gets no memory', () => opening(async page => {
    await restart(page, () => { // a module whose import is missing can't start either
        const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 2, 8, 1, 1, 120, 1, 121, 2, 0, 1];
        WebAssembly.compile = async () => new WebAssembly.Module(new Uint8Array(bytes));
    });
    await page.getByText('The simulator stopped').first().waitFor();
}));

test('the page has the notices of its libraries', () => opening(async page => {
    const notices = await page.locator('#notices').textContent();
    for (const owner of ['Jason Miller', 'Dave Gamble', 'The Emscripten Authors', 'Rich Felker']) {
        assert.ok(notices.includes(owner), owner);
    }
}));
