// In whatever order the form gets its options, the design is as good as that of init.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHOICES, choose, form, pickerOf, program, valuesOf } from './form.mjs';

const { argsOf, chooseTemplate, firstOwnScenario, make, nodesFor, optionsOf, GUIDE, TEMPLATES } = form;

const WALKS = Number(process.env.CS_WALKS ?? 12);
const STEPS = 5;
// The form's "2 sites" share a subnet, which init has no option for.
const WALKED = { ...CHOICES, nodes: [2, 3, 4, 6], places: ['Room'] };
const OPTIONS = ['nodes', 'nodes', 'sql', 'witness', 'places', 'heartbeat', 'hosts', 'mirror', 'switches',
    'camera-network', 'recording-servers', 'standby-pool', 'witness-in', 'control-room'];
// The form doesn't invent a server for the witness share, and its review says so.
const OF_FORM = ['CHK-QUORUM-SHARE'];

const ask = (design, command, ...args) =>
    JSON.parse(program.run([command, 'd.json', '--json', ...args], { 'd.json': JSON.stringify(design) }).out);

const flawsOf = design => ask(design, 'check').findings
    .filter(({ check, severity }) => severity !== 'advice' || check === 'CHK-POLICY-ORDER').map(({ check }) => check);

function ofInit(scenario, template) {
    const options = argsOf({ ...optionsOf(scenario.design), template });
    const values = valuesOf(scenario);
    const places = ['witness-in', 'control-room'].filter(option => /^\d$/.test(values[option]))
        .flatMap(option => [`--${option}`, 'ABC'[values[option]]]);
    const { status, out, err } = program.run(['init', 'design', ...options, ...places], {});
    assert.equal(status, 0, err);
    return JSON.parse(out);
}

// Whether log-in stays away after the loss of each of two places, and of their subnets.
function lossesOf(design, withSubnets) {
    const places = (design.FaultDomains ?? []).filter(({ Type }) => Type !== 'Host').slice(0, 2);
    const subnets = design.Networks.filter(({ RoutedTo }) => withSubnets && RoutedTo).slice(0, 2);
    return [...places.map(({ Name }) => `FailDomain ${Name}`), ...subnets.map(({ Name }) => `FailNetwork ${Name}`)]
        .map(fault => ask(design, 'run', '--fault', fault, '--runs', '1').services
            .some(({ id, outages }) => id.startsWith('client/Log in') && outages.some(({ lasts }) => lasts)));
}

const withoutSwitches = ({ Networks }) => Networks.filter(({ Name, Switches }) => !Switches && !/iSCSI/.test(Name));

async function startOf(start) {
    const own = await firstOwnScenario(program);
    return typeof start === 'string'
        ? (await chooseTemplate(program, own, { ...GUIDE, ...TEMPLATES[start] })).scenario
        : { ...own, ...await make(program, { template: 'xprotect', ...start }) };
}

async function expectLikeInit(start, steps) {
    let scenario = await startOf(start);
    const known = [...OF_FORM, ...flawsOf(scenario.design)];
    for (const [option, value] of steps) {
        const history = [scenario];
        await choose(history, option, option === 'nodes' ? nodesFor(scenario.design, value) : value);
        scenario = history.at(-1);
    }
    const [design, model] = [scenario.design, ofInit(scenario, typeof start === 'string' ? 'guide' : 'xprotect')];
    const what = JSON.stringify([start, steps]);
    const allowed = [...known, ...flawsOf(model)];
    const added = flawsOf(design).filter(one => !allowed.includes(one));
    assert.deepEqual(added, [], `${what}: ${added}`);
    // Operators who move into a site keep their own subnet.
    const withSubnets = !steps.some(([option]) => option === 'control-room');
    const [own, usual] = [lossesOf(design, withSubnets), lossesOf(model, withSubnets)];
    assert.deepEqual(own, usual, `${what}: loses ${own}, and init ${usual}`);
    assert.equal(withoutSwitches(design).length > 0, withoutSwitches(model).length > 0, `${what}: switches`);
}

const SITES = { sites: '2', mirror: true };
const CASES = {
    'SQL Server gets an address in each site': [SITES, [['sql', 'availability-group']]],
    'SQL Server still starts first': [{}, [['sql', 'outside'], ['sql', 'cluster']]],
    'SQL Server outside the cluster is in a room': [{ places: 'Room' }, [['sql', 'outside']]],
    'new nodes take turns on the rooms': [{ places: 'Room', mirror: true }, [['nodes', 4]]],
    'a new node gets an empty host': [{ hosts: '3' }, [['nodes', 3]]],
    'each site keeps a node': [{ ...SITES, nodes: 'N1,N2,N3,N4' }, [['nodes', 2]]],
    'a new network has switches': [{ switches: '2' }, [['camera-network', true]]],
    'a new witness needs the subnet of neither site': [SITES, [['witness', 'cloud']]],
    'nor do the operators of the template': ['Two sites', []],
};
for (const [name, [start, steps]] of Object.entries(CASES)) {
    test(name, () => expectLikeInit(start, steps));
}

const STARTS = [{}, 'Two sites', 'Two rooms', SITES, 'Two hosts', { places: 'Room', nodes: 'N1,N2,N3,N4' }];
for (let seed = 0; seed < WALKS; seed++) {
    const pick = pickerOf(seed);
    const steps = Array.from({ length: STEPS }, () => pick(OPTIONS))
        .map(option => [option, pick(WALKED[option].filter(value => value !== 'pair'))]);
    test(`options in any order, seed ${seed}`, () => expectLikeInit(STARTS[seed % STARTS.length], steps));
}
