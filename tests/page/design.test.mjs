// Clusters of one's own: from templates and a form, as JSON, or in a file.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { hold, idle } from './commands.mjs';
import {
    button, changing, click, component, drop, enter, fail, headline, open, opening, paste, pick, REPEATED,
    scenarioOf, services, stateOf, tab, told,
} from './page.mjs';

const FORM = { fragment: '#design' };
const text = page => page.getByRole('textbox', { name: 'Design as JSON' });
const radio = (page, group, name) =>
    page.getByRole('group', { name: group }).getByRole('radio', { name, exact: true });

test('the form changes the cluster, which then fails as the command line says', () =>
    opening(async page => {
        await enter(page.getByLabel('Nodes', { exact: true }), '3');
        await component(page, 'Cluster3').waitFor();
        assert.ok(await radio(page, 'Template', 'Three nodes').isChecked());
        await radio(page, 'Witness', 'File share').check();
        await component(page, 'Quorum').waitFor({ state: 'detached' });
        await enter(page.getByLabel('Recording servers', { exact: true }), '3');
        await component(page, 'REC3').waitFor();
        // Whoever leaves a field for another control wants both changes.
        const target = page.getByRole('group', { name: /^Targets/ }).getByLabel('Log in', { exact: true });
        await hold(page, /./);
        await target.fill('1');
        await page.getByLabel('Windows Server').selectOption('2016');
        await target.blur();
        await hold(page, REPEATED);
        const { design } = await stateOf(page);
        assert.ok(design.Targets);
        assert.equal(design.Cluster.WindowsServer, '2016');

        await tab(page, 'Failures');
        await fail(page, 'Cluster1', 'Power loss');
        await services(page).getByRole('row', { name: /^Log in 1 min .*✕ Missed/ }).waitFor();
        const { summary } = await told('run', await scenarioOf(page), '--runs', '1');
        assert.equal(await headline(page).textContent(), summary.headline);
        await services(page).getByRole('heading', { name: summary.targets }).waitFor();
    }, FORM));

// Where two designs differ: "Cluster.Name", "Nodes.Cluster3".
function differences(one, other, path = []) {
    if (JSON.stringify(one) === JSON.stringify(other)) {
        return [];
    }
    if (typeof one !== 'object' || typeof other !== 'object') {
        return [path.join('.')];
    }
    const byName = value => (Array.isArray(value)
        ? Object.fromEntries(value.map(each => [each.Name ?? each.Node ?? each.Component ?? each, each]))
        : value);
    const [a, b] = [byName(one), byName(other)];
    return Object.keys({ ...a, ...b }).flatMap(name => differences(a[name], b[name], [...path, name]));
}

// A field, its new value, and all that may differ then.
const CHANGES = [
    ['Recording servers', '3', /^(Computers.REC3|XProtect.Components.Recording Server REC3)$/],
    ['Recording servers', '1', /REC2$/],
    ['Failover recording servers', '2', /FOREC2$/],
    ['Failover recording servers', '0', /FOREC1$/],
    ['Nodes', '3', /Cluster3$/],
    ['Node names', 'Cluster1, Berlin', /(Cluster2|Berlin)$/],
    ['Witness', 'File share', /^Quorum|Disks.Quorum$|Cluster Disk 1$/],
    ['Witness', 'Cloud', /^Quorum|Disks.Quorum$|Cluster Disk 1$/],
    ['Heartbeat network', 'Shared with clients', /^Networks.Heartbeat$/],
    ['Storage paths', 'Direct', /^(Networks.iSCSI|Storage.Networks)$/],
    ['Storage paths', '2 iSCSI (MPIO)', /Networks.iSCSI 2$/],
    ['Storage controllers', '2', /^Storage.Controllers$/],
    ['SQL Server', 'Outside', /SQL|^SqlServer|Disks.Data$|^ClusterServices$/],
    ['SQL Server', 'Availability group', /SQL|^SqlServer|Disks.Data$|^ClusterServices$/],
    ['Standbys in a pool', '1', /FOREC2$/],
    ['Places', '2 rooms', /FaultDomains?$/],
    ['Virtualisation hosts', '2', /FaultDomains?$/],
    ['Storage arrays', 'Two, mirrored', /^Storage.Mirror$/],
    ['Switches of each network', '2, teamed', /^Networks.(Public|Heartbeat).Switches$/],
    ['Camera network', 'Separate', /^(Networks.Cameras|XProtect.CameraNetwork)$/],
    ['Monitoring of hung services', 'Alert', /^Monitoring$/],
    ['Template', 'Two sites',
        new RegExp('^Quorum|Disks.Quorum$|Cluster Disk 1$|Public|Heartbeat$|^Groups.*Resources|FaultDomains?$|'
            + 'Mirror$|^Computers.(REC2|FOREC1|OPS1|ADM1).(Network|Address)$')],
];

test('each field changes only what it names, and the design has no errors then', () =>
    opening(async page => {
        await enter(page.getByLabel('Name of the design'), 'Harbour');
        const { design: guide } = await stateOf(page);
        const set = async (field, value) => {
            if (/(servers|pool|hosts)$|^Node/.test(field)) {
                await enter(page.getByLabel(field, { exact: true }), value);
            } else {
                await radio(page, field, value).check();
            }
            const { design } = await stateOf(page);
            const { findings } = await told('check', design);
            const errors = findings.filter(({ severity }) => severity === 'error');
            assert.deepEqual(errors.map(({ found }) => found), [], `${field}: ${value}`);
            return design;
        };
        for (const [field, value, allowed] of CHANGES) {
            const all = differences(guide, await set(field, value));
            assert.ok(all.length > 0, field);
            assert.deepEqual(all.filter(path => !allowed.test(path)), [], `${field}: ${value}`);
            await button(page, 'Undo').click();
            assert.deepEqual(differences(guide, (await stateOf(page)).design), []);
        }
        // Without any shared disk, and back.
        let before = guide;
        for (const [field, value] of [['Nodes', '3'], ['Witness', 'None'], ['SQL Server', 'Outside'],
            ['SQL Server', 'Availability group'],
            ['SQL Server', 'In the cluster'], ['Witness', 'Disk'], ['Nodes', '2'],
            // Each on top of the others, and back.
            ['Virtualisation hosts', '3'], ['Hypervisor HA', 'Hyper-V'], ['Places', '2 sites'],
            ['Storage arrays', 'Two, mirrored'], ['Witness', 'File share'], ['SQL Server', 'Outside'],
            ['Standbys in a pool', '2'], ['Places', '2 rooms'], ['Virtualisation hosts', '0'],
            ['Places', 'One']]) {
            const design = await set(field, value);
            assert.notDeepEqual(design, before, `${field}: ${value}`);
            before = design;
        }
    }, FORM));

test('the witness moves into a room, and the review names the flaw', () =>
    opening(async page => {
        await radio(page, 'Template', 'Two rooms').check();
        await idle(page);
        await page.getByText('Where each machine and witness is').click();
        await page.getByLabel('Place of File share witness').selectOption('Room B');
        const { design } = await stateOf(page);
        assert.equal(design.Quorum.FaultDomain, 'Room B');
        const { findings } = await told('check', design);
        const flaw = findings.find(({ found }) => /witness and a node are in Room B/.test(found));
        await page.getByText(flaw.found).waitFor();
    }, FORM));

test('the airport loses a room as the command line says', () => opening(async page => {
    await click(page, 'Airport with two rooms');
    const room = page.getByRole('region', { name: 'Room A' });
    const pool = room.getByRole('group', { name: 'Pool of failover recording servers' });
    await pool.waitFor();
    assert.equal(await pool.getByRole('button').count(), 4);
    await component(page, 'Room A').locator('.name').click();
    await page.getByRole('menuitem').first().click();
    await services(page).waitFor();
    const scenario = await scenarioOf(page);
    assert.equal(scenario.actions[0].do, 'FailDomain');
    const { summary } = await told('run', scenario, '--runs', '1');
    assert.equal(await headline(page).textContent(), summary.headline);
    await page.getByText(summary.pool.text).first().waitFor();
    await component(page, 'Array A').filter({ hasText: '✕' }).waitFor();
    for (const name of ['N1', 'Array A']) { // once, and in its room
        assert.equal(await page.locator('.diagram .name, .members').filter({ hasText: name }).count(), 1);
        assert.equal(await room.locator('.name').filter({ hasText: name }).count(), 1);
    }
}));

test('a standby says why it cannot take over', () => opening(async page => {
    await fail(page, 'Cluster1', 'Power loss');
    await component(page, 'FOREC1').filter({ hasText: 'waits for Management Server' }).waitFor();
}));

test('a virtual server is shown on the host that restarted it', () => opening(async page => {
    await click(page, 'One virtual server');
    const host = name => page.getByRole('region', { name, exact: true });
    await host('HOST1').getByText('SERVER', { exact: true }).waitFor();
    assert.equal(await component(page, 'Spare').count(), 0);
    await component(page, 'HOST1').click();
    await page.getByRole('menuitem').first().click();
    await idle(page);
    await page.getByRole('button', { name: /^Show the cluster at/ }).last().click();
    await host('HOST2').getByText('SERVER', { exact: true }).waitFor();
}));

test('errors in the JSON are those of the command line', () =>
    opening(async page => {
        await radio(page, 'Edit as', 'JSON').check();
        const good = await text(page).inputValue();
        for (const wrong of [good.replace('"Nodes"', '"Nodez"'), good.replace('{', '{{')]) {
            await paste(text(page), wrong);
            const error = page.getByRole('status').getByRole('listitem').first();
            await error.waitFor();
            const [first] = (await told('faults', wrong)).split('\n');
            const [, line, column, message] = /^.*?:(\d+):(\d+): (.*)/.exec(first);
            assert.equal(await error.textContent(), `Line ${line}, column ${column} ${message}`);
            await paste(text(page), good);
            await page.getByText('No errors.').waitFor();
        }
        await paste(text(page), good.replaceAll('Cluster2', 'Berlin'));
        await component(page, 'Berlin').waitFor();
    }, FORM));

test('files are chosen or dropped onto the page: a design, or a scenario with its design', () =>
    opening(async page => {
        const design = readFileSync('scenarios/designs/three-nodes.json', 'utf8');
        await changing(page, () => pick(page, 'Open file', 'scenarios/designs/three-nodes.json'));
        await component(page, JSON.parse(design).Nodes[2].Name).waitFor();
        assert.deepEqual((await scenarioOf(page)).design, JSON.parse(design));

        const scenario = readFileSync('scenarios/xprotect/xp-owner-power-loss.json', 'utf8');
        await open(page, {
            'xp-owner-power-loss.json': scenario,
            'xprotect.json': readFileSync('scenarios/designs/xprotect.json', 'utf8'),
        });
        await services(page).waitFor();
        assert.deepEqual((await scenarioOf(page)).actions, JSON.parse(scenario).actions);

        await drop(page, { 'broken.json': '{"Nodes": 1}' });
        const alert = page.getByRole('alert').filter({ hasText: 'The file was not opened' });
        const message = await told("faults", '{"Nodes": 1}');
        const [, first] = /^.*?\.json(:.*)/.exec(message);
        assert.ok((await alert.textContent()).includes(`broken.json${first}`));
        await alert.getByRole('button', { name: 'Close' }).click();
        await services(page).waitFor();
        await button(page, 'Undo').click();
        await component(page, JSON.parse(design).Nodes[2].Name).waitFor();
    }, FORM));
