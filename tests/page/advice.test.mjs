// "Apply" does what the command line does with the recommendation's options.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CASES, KINDS, titleOf } from './advice-cases.mjs';
import { button, drop, headline, opening, stateIs, stateOf, told } from './page.mjs';

test('each kind of recommendation has a case', () => {
    assert.deepEqual(Object.keys(CASES).sort(), [...KINDS].sort());
});

// Recommendations need repeated runs, but two are enough.
const withFewRuns = page => page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function post(message) {
        const { args = [] } = message;
        const isRepeated = args[0] === 'run' && !args.includes('--runs');
        postMessage.call(this, isRepeated ? { ...message, args: [...args, '--runs', '2'] } : message);
    };
});

test('each kind of recommendation can be applied, and taken back', context => opening(async page => {
    await withFewRuns(page);
    const advice = page.getByRole('region', { name: 'Recommendations' });
    for (const [kind, file] of Object.entries(CASES)) {
        await context.test(kind, async () => {
            const scenario = { ...file, title: kind };
            const before = await told('run', scenario, '--runs', '2');
            const { title, changes, sideEffects } =
                before.recommendations.find(one => titleOf(kind).test(one.title));
            const sets = changes.flatMap(change => ['--set', change]);
            const after = await told('run', scenario, '--runs', '1', ...sets);

            await drop(page, { 'case.json': JSON.stringify(scenario) });
            await stateIs(page, now => now.title === kind);
            const apply = page.getByRole('button', { name: `Apply: ${title}`, disabled: false });
            const text = await advice.getByRole('listitem').filter({ has: apply }).textContent();
            assert.ok(text.includes(sideEffects?.text ?? title), text);
            await apply.click();
            await advice.getByText('Applied').waitFor();
            await headline(page).filter({ hasText: after.summary.headline }).waitFor();
            assert.equal(await page.getByRole('alert').count(), 0);
            const applied = await told('run', await stateOf(page), '--runs', '1');
            assert.deepEqual(applied.table, after.table);
            assert.deepEqual(applied.states, after.states);

            await button(page, 'Take back').click();
            await advice.getByText('Applied').waitFor({ state: 'detached' });
            await headline(page).filter({ hasText: before.summary.headline }).waitFor();
        });
    }
}, { repeats: true }));
