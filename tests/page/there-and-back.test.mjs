// An option of the form that is tried and taken back leaves the design as it was. The page's code
// runs in Node, with the program of the command line.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { runnerImport } from '../../page/node_modules/vite/dist/node/index.js';

const ENTRY = join(process.env.CS_SAVED, 'there-and-back.js');
const MODULES = ['plan', 'options', 'details', 'recording', 'recorders/apply'];
writeFileSync(ENTRY, MODULES.map(name => `export * from '${process.cwd()}/page/src/design/${name}.ts';`).join('\n'));
const { applyTable, changeOptions, detailsOf, endedBy, firstOwnScenario, ofOptions, optionsOf, GUIDE, TEMPLATES } =
    (await runnerImport(ENTRY)).module;

const program = {
    run(args, input) {
        const cwd = mkdtempSync(join(process.env.CS_SAVED, 'command-'));
        for (const [name, content] of Object.entries(input)) {
            writeFileSync(join(cwd, name), content);
        }
        const { status, stdout, stderr } = spawnSync(process.env.CS_PROGRAM, args, { cwd, encoding: 'utf8' });
        const result = join(cwd, 'result.json');
        const files = existsSync(result) ? { 'result.json': readFileSync(result, 'utf8') } : {};
        return { status, out: stdout, err: stderr, files };
    },
};

const CHOICES = {
    'places': ['none', 'Rack', 'Room', 'Site'],
    'witness': ['disk', 'file-share', 'cloud', 'none'],
    'heartbeat': ['separate', 'shared'],
    'storage': ['direct', 'iscsi', 'mpio'],
    'controllers': ['0', '1', '2'],
    'sql': ['cluster', 'availability-group', 'outside', 'pair'],
    'hosts': ['0', '2', '4'],
    'hypervisor-ha': ['none', 'vsphere', 'hyper-v'],
    'mirror': [false, true],
    'switches': ['0', '1', '2'],
    'camera-network': [false, true],
    'monitoring': ['none', 'alert', 'restart'],
    'recording-servers': ['1', '3', '12'],
    'hot-standbys': ['0', '1'],
    'standby-pool': ['0', '2'],
    'failover-groups': [false, true],
    'cameras': ['0', '900'],
    'edge-storage': ['none', '24h'],
    'mobile': ['false', 'true'],
    'witness-in': ['0', '1', '2'],
    'control-room': ['0', '1'],
    'routes': ['1', '2'],
    'virtual-recorders': ['false', 'true'],
};
const TABLE = 'Recorder,Room,Cameras,Hot standby\nA,North,30,S\nB,North,70,\nC,South,9,\nS,South,,\n';
const WALKS = 24;
const STEPS = 8;

const valuesOf = ({ design }) => ({ ...optionsOf(design), ...detailsOf(design) });

// Park and Miller's generator.
function pickerOf(seed) {
    let state = (seed + 1) * 7919;
    return list => list[(state = (state * 48271) % 2147483647) % list.length];
}

async function startOf(seed) {
    const own = await firstOwnScenario(program);
    const templates = Object.values(TEMPLATES);
    const options = { ...GUIDE, 'standby-pool': '2', ...templates[seed % templates.length] };
    return seed % 3 === 0
        ? (await applyTable(program, own, TABLE)).scenario
        : { ...own, design: await ofOptions(program, options) };
}

// As the form asks for it. Adds to `history`, unless the program refuses.
async function choose(history, option, value) {
    const endsHa = option === 'hosts' && value === '0' && { 'hypervisor-ha': 'none' };
    const changed = { ...endsHa, ...endedBy(option, Number(value)), [option]: value };
    const { scenario } = await changeOptions(program, history.at(-1), changed, history.slice(0, -1));
    return scenario !== undefined && history.push(scenario) > 0;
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
