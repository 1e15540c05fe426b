// The code of the page's form in Node, with the program of the command line.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runnerImport } from '../../page/node_modules/vite/dist/node/index.js';

const ENTRY = join(mkdtempSync(join(process.env.CS_SAVED, 'form-')), 'form.js');
const MODULES = ['plan', 'options', 'details', 'recording', 'recorders/apply', 'edits/nodes'];
writeFileSync(ENTRY, MODULES.map(name => `export * from '${process.cwd()}/page/src/design/${name}.ts';`).join('\n'));
export const form = (await runnerImport(ENTRY)).module;
const { changeOptions, detailsOf, endedBy, optionsOf } = form;

export const program = {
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

export const CHOICES = {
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

export const valuesOf = ({ design }) => ({ ...optionsOf(design), ...detailsOf(design) });

// Park and Miller's generator.
export function pickerOf(seed) {
    let state = (seed + 1) * 7919;
    return list => list[(state = (state * 48271) % 2147483647) % list.length];
}

// As the form asks for it. Adds to `history`, unless the program refuses.
export async function choose(history, option, value) {
    const endsHa = option === 'hosts' && value === '0' && { 'hypervisor-ha': 'none' };
    const changed = { ...endsHa, ...endedBy(option, Number(value)), [option]: value };
    const { scenario } = await changeOptions(program, history.at(-1), changed, history.slice(0, -1));
    return scenario !== undefined && history.push(scenario) > 0;
}
