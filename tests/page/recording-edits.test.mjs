// Edits of recording servers, standbys, failover groups and cameras. The page's code runs in Node.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { runnerImport } from '../../page/node_modules/vite/dist/node/index.js';

const load = async name => (await runnerImport(`./page/src/design/${name}.ts`)).module;
const { edit } = await load('edits/edit');
const { withName } = await load('edits/names');
const { withVirtualRecorders } = await load('edits/whereabouts');
const { withLimit } = await load('limits');
const { optionsOf } = await load('options');

const program = (args, input) => JSON.parse(execFileSync(process.env.CS_PROGRAM, args, { input }));
const made = line => program(['init', 'design', '--template', 'xprotect', ...line.split(' ')]);
const FULL = '--rooms 2 --recording-servers 5 --hot-standbys 1 --failover-recording-servers 1 '
    + '--standby-pool 3 --failover-groups --cameras 103 --edge-storage 24h';

// `check` ends with an error for a design that it can't read.
function checked(design) {
    const { findings } = program(['check', '-', '--json'], JSON.stringify(design));
    assert.deepEqual(findings.filter(({ check, severity }) =>
        severity === 'error' || /STANDBY-(UNUSED|DOMAIN)/.test(check)).map(({ found }) => found), []);
    return design;
}

function edited(design, options) {
    const after = checked(edit(design, options, design));
    assert.deepEqual({ ...optionsOf(after), ...options }, optionsOf(after));
    return after;
}

const on = (design, name) => design.XProtect.Components.find(({ Computer }) => Computer === name);
const computer = (design, name) => design.Computers.find(({ Name }) => Name === name);
const choices = (design, name) => [on(design, name).PrimaryFailoverGroup, on(design, name).SecondaryFailoverGroup];
const groups = ({ XProtect }) => Object.fromEntries((XProtect.FailoverGroups ?? [])
    .map(({ Name, Servers }) => [Name, [Servers].flat().map(one => one.split(' ').at(-1)).join()]));
const cameras = ({ XProtect }) => XProtect.Components.flatMap(({ Cameras }) => Cameras ?? []);

// Groups that the user has named: North has FOREC4, South FOREC3 and FOREC5.
const withOwnGroups = () => JSON.parse(JSON.stringify(made(FULL))
    .replaceAll('Group A', 'North').replaceAll('Group B', 'South'));

test('the form reads and makes what init makes', () => {
    const options = { 'recording-servers': '5', 'hot-standbys': '1', 'failover-recording-servers': '1',
        'standby-pool': '3', 'failover-groups': true, cameras: '103', 'edge-storage': '24h' };
    const full = made(FULL);
    assert.deepEqual({ ...optionsOf(full), ...options }, optionsOf(full));
    const design = edited(made('--rooms 2 --recording-servers 5 --hot-standbys 1'), options);
    for (const { Computer } of full.XProtect.Components.filter(({ Name }) => /REC/.test(Name))) {
        assert.deepEqual(on(design, Computer), on(full, Computer));
        assert.equal(computer(design, Computer).FaultDomain, computer(full, Computer).FaultDomain);
    }
    assert.deepEqual(groups(design), groups(full));
    const none = edited(full, { 'hot-standbys': '0', 'failover-groups': false, cameras: '0', 'edge-storage': 'none' });
    assert.doesNotMatch(JSON.stringify(none), /HotStandby|FailoverGroup|"Cameras"|EdgeStorage/);
});

test('the usual groups follow the pool and the places', () => {
    let design = edited(made('--recording-servers 4 --standby-pool 2 --failover-groups'), { places: 'Room' });
    assert.deepEqual(groups(design), { 'Group A': 'FOREC2', 'Group B': 'FOREC1' });
    design = edited(design, { 'standby-pool': '4' });
    assert.deepEqual(groups(design), { 'Group A': 'FOREC2,FOREC4', 'Group B': 'FOREC1,FOREC3' });
    assert.deepEqual(choices(design, 'REC1'), ['Group B', 'Group A']);
    assert.doesNotMatch(JSON.stringify(edited(design, { 'standby-pool': '0' })), /FailoverGroup/);
});

test('groups of the user stay, and new servers join them', () => {
    let design = edited(withOwnGroups(), { 'recording-servers': '6', 'standby-pool': '4' });
    assert.deepEqual(groups(design), { North: 'FOREC4,FOREC6', South: 'FOREC3,FOREC5' });
    assert.deepEqual([choices(design, 'REC6'), on(design, 'REC6').Cameras], [['North', 'South'], 17]);
    design = edited(design, { 'standby-pool': '1' });
    assert.deepEqual([groups(design), choices(design, 'REC6')], [{ South: 'FOREC3' }, ['South', undefined]]);
});

test('a recording server has its own standby or groups', () => {
    let design = edited(withOwnGroups(), { 'hot-standbys': '2', 'failover-recording-servers': '2' });
    assert.deepEqual([choices(design, 'REC3'), choices(design, 'REC4')].flat().filter(Boolean), []);
    design = edited(design, { 'hot-standbys': '0', 'failover-recording-servers': '0' });
    assert.deepEqual([choices(design, 'REC1'), choices(design, 'REC2')], [['South', 'North'], ['North', 'South']]);
    design = edited(made('--recording-servers 2 --hot-standbys 2'),
        { 'hot-standbys': '1', 'failover-recording-servers': '1' });
    assert.equal(on(design, 'FOREC2').StandsInFor, 'Recording Server REC2');
});

test('the hot standby of a removed server joins a group', () => {
    const design = withOwnGroups();
    const { HotStandby } = on(design, 'REC1');
    delete on(design, 'REC1').HotStandby;
    on(design, 'REC1').PrimaryFailoverGroup = 'South';
    Object.assign(on(design, 'REC5'), { HotStandby, PrimaryFailoverGroup: undefined, SecondaryFailoverGroup: undefined });
    assert.equal(groups(edited(design, { 'recording-servers': '4' })).South, 'FOREC3,FOREC5,FOREC1');
});

test('a server with a hot standby leaves the lists of other standbys', () => {
    const design = made('--recording-servers 3 --standby-pool 1');
    on(design, 'FOREC1').StandsInFor = ['Recording Server REC1', 'Recording Server REC2'];
    assert.deepEqual(on(edited(design, { 'hot-standbys': '1' }), 'FOREC1').StandsInFor, ['Recording Server REC2']);
});

test('a hot standby is away from its server', () => {
    const moved = made('--rooms 2 --recording-servers 2');
    computer(moved, 'REC1').FaultDomain = 'Room B';
    assert.equal(computer(edited(moved, { 'hot-standbys': '1' }), 'FOREC1').FaultDomain, 'Room A');
    const virtual = withVirtualRecorders(made('--hosts 2 --recording-servers 2 --hot-standbys 2'));
    for (const number of [1, 2]) {
        assert.notEqual(computer(virtual, `FOREC${number}`).FaultDomain, computer(virtual, `REC${number}`).FaultDomain);
    }
});

test('references follow a new name, in any case of letters, and a default name that changes', () => {
    const design = made(FULL);
    on(design, 'REC1').HotStandby = on(design, 'REC1').HotStandby.toLowerCase();
    const after = ['FOREC1', 'FOREC3'].reduce((one, old) => withName(one, 'Computers', old, `S${old.at(-1)}`),
        { title: '', design, actions: [] });
    assert.doesNotMatch(JSON.stringify(checked(after.design)), /FOREC[13]/i);
    const unnamed = made('--recording-servers 2 --hot-standbys 1');
    delete on(unnamed, 'FOREC1').Name;
    on(unnamed, 'REC1').HotStandby = 'Failover Recording Server';
    assert.equal(optionsOf(edited(unnamed, { 'standby-pool': '1' }))['hot-standbys'], '1');
});

test('cameras keep their proportion, and servers their own Edge Storage', () => {
    const design = made('--recording-servers 3 --cameras 100 --edge-storage 24h');
    assert.deepEqual(cameras(edited(design, { cameras: '3002' })), [1001, 1001, 1000]);
    Object.assign(on(design, 'REC1'), { Cameras: 134, Area: 'Gates', EdgeStorage: '5d' });
    const after = edited(design, { cameras: '400', 'edge-storage': '2h' });
    assert.deepEqual(cameras(after), [268, 66, 66]);
    assert.deepEqual([on(after, 'REC1').Area, on(after, 'REC1').EdgeStorage], ['Gates', '5d']);
    // As an assessment leaves it.
    on(design, 'REC2').EdgeStorage = on(design, 'REC3').EdgeStorage = '5d';
    assert.equal(optionsOf(design)['edge-storage'], '5d');
    assert.doesNotMatch(JSON.stringify(edited(design, { 'edge-storage': 'none' })), /EdgeStorage/);
});

test('DataLossAfter stays as long as its limit', () => {
    const design = { ...made(FULL), Targets: { Recording: { DataLoss: '0s', DataLossAfter: ['Node'] } } };
    const longer = withLimit(withLimit(design, 'Recording', 'Node', '1m'), 'Recording', 'DataLoss', '5m');
    assert.deepEqual(checked(longer).Targets.Recording, { DataLoss: '5m', DataLossAfter: ['Node'], Node: '1m' });
    assert.deepEqual(withLimit(longer, 'Recording', 'DataLoss', undefined).Targets.Recording, { Node: '1m' });
});
