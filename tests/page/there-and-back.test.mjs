// An option of the form that is tried and taken back leaves the design as it was.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHOICES, choose, form, pickerOf, program, valuesOf } from './form.mjs';

const { applyTable, firstOwnScenario, ofOptions, GUIDE, TEMPLATES } = form;

const TABLE = 'Recorder,Room,Cameras,Hot standby\nA,North,30,S\nB,North,70,\nC,South,9,\nS,South,,\n';
const WALKS = 24;
const STEPS = 8;

async function startOf(seed) {
    const own = await firstOwnScenario(program);
    const templates = Object.values(TEMPLATES);
    const options = { ...GUIDE, 'standby-pool': '2', ...templates[seed % templates.length] };
    return seed % 3 === 0
        ? (await applyTable(program, own, TABLE)).scenario
        : { ...own, design: await ofOptions(program, options) };
}

test('an option that is switched there and back changes nothing', async () => {
    const tried = new Set();
    for (let seed = 0; seed < WALKS; seed++) {
        const pick = pickerOf(seed);
        const history = [await startOf(seed)];
        for (let step = 0; step < STEPS; step++) {
            const before = history.at(-1);
            const option = pick(Object.keys(CHOICES).filter(one => valuesOf(before)[one] !== ''));
            const old = valuesOf(before)[option];
            const value = pick(CHOICES[option].filter(one => one !== old));
            if (!(await choose(history, option, value)) || valuesOf(history.at(-1))[option] !== value) {
                continue;
            }
            const what = `seed ${seed}, step ${step}: ${option} from ${old} to ${value} and back`;
            assert.ok(await choose(history, option, old), what);
            assert.deepEqual(history.at(-1).design, before.design, what);
            tried.add(option);
            await choose(history, option, value);
        }
    }
    assert.deepEqual(Object.keys(CHOICES).filter(one => !tried.has(one)), []);
});

test('what is changed in between stays', async () => {
    const history = [await startOf(0)];
    await choose(history, 'mirror', true);
    const expected = [...history];
    await choose(expected, 'monitoring', 'restart');
    await choose(history, 'sql', 'availability-group');
    await choose(history, 'monitoring', 'restart');
    await choose(history, 'sql', 'cluster');
    assert.deepEqual(history.at(-1).design, expected.at(-1).design);
});
