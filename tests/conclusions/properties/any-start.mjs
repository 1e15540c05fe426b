// The start doesn't matter: a comparison of architectures is the same for every first draft of an
// installation.
import { Design } from '../design.mjs';
import { agree, range, subjectOf } from '../figures.mjs';
import { initArguments } from '../generator.mjs';
import { isXProtect } from '../options.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Sample } from '../generator.mjs' */
/** @import { Options } from '../options.mjs' */

const YEARS = 100;

/** These options describe one architecture, and not the installation. */
const OF_DRAFT = [
    'template', 'nodes', 'sql', 'witness', 'witness-in', 'heartbeat', 'storage', 'controllers', 'mirror',
    'no-mirror', 'hypervisor-ha',
];

/**
 * Each architecture as init drafts it, and the installations that it can draft so. Hosts that only one
 * draft has are no part of the installation.
 * @type {[string, Options, (installation: Options) => boolean][]}
 */
const DRAFTS = [
    ['cluster', { template: 'xprotect' }, () => true],
    ['group', { template: 'xprotect', sql: 'availability-group' }, () => true],
    // N1 and N2 stay, as in the other drafts: random failures follow the names.
    ['four', { template: 'xprotect', nodes: 'N1,N3,N2,N4' }, o => Boolean(o.sites) && !o.hosts],
    ['pair', { template: 'failover-pair' }, o => !o.sites],
    ['single', { nodes: 'N1' }, o => !o.sites],
    ['virtual', { 'nodes': 'N1', 'hosts': 2, 'hypervisor-ha': true }, o => !o.sites && !o.hosts],
];

const PRICES = {
    'node': 8000, 'shared-storage': 10000, 'hypervisor-ha': 1000, 'heartbeat-network': 500, 'witness': 200,
    'failover-licence': 6000, 'sql-licence:Standard': 4000, 'sql-licence:Enterprise': 30000,
};

/** @param {Json[]} list */
const idsOf = list => list.map(({ id }) => id).sort();

/** What must be equal. @param {Json} way */
const factsOf = way => JSON.stringify({
    purchases: idsOf(way.purchases), changes: idsOf(way.improvements), edition: way.edition, cents: way.cents,
    unpriced: way.unpriced,
});

/**
 * @param {Json[]} ways
 * @returns {string[]}
 */
const verdictsOf = ways => ways.flatMap(way => way.targets).map(({ result }) => result);

/**
 * @param {Json} comparison
 * @param {Json} way
 */
const downtimeOf = (comparison, way) => /** @type {Json[]} */ (comparison.designs[way.index].services)
    .find(({ id }) => subjectOf(id) === 'Log in').downtimeYear_us;

/**
 * The comparison for each draft, without the sample's flaw and risky part.
 * @param {Sample} sample
 * @param {number} budget in euros; 0: none
 */
function comparisonsOf({ options, targets, design }, budget) {
    const { program } = design;
    const installation = Object.fromEntries(
        Object.entries(options).filter(([name]) => !OF_DRAFT.includes(name)));
    const prices = Object.entries(PRICES).map(([id, price]) => [id, `EUR ${price}`]);
    const Costs = { ...design.content().Costs, ...Object.fromEntries(prices) };
    return DRAFTS.filter(([, , fits]) => fits(installation)).map(([name, own]) => {
        const { text } = program.text(
            ['init', 'design', ...initArguments({ ...installation, ...own }, targets)]);
        program.write(`draft-${name}.json`, { ...JSON.parse(text), Costs });
        return new Design(program, `draft-${name}`)
            .ask('compare', '--architectures', '--years', `${YEARS}`, '--jobs', '1',
                ...(budget ? ['--budget', `EUR ${budget}`] : []));
    });
}

/** @type {Check} */
function everyDraftHasTheSameWays(sample, expect) {
    const budget = sample.random.inTurn([0, 0, 30000, 0, 30000]);
    const [first, ...others] = isXProtect(sample.options) ? comparisonsOf(sample, budget) : [];
    for (const other of others) {
        const [one, two] = [first.architectures, other.architectures];
        const [these, those] = [verdictsOf(one.ways), verdictsOf(two.ways)];
        // Noise can leave a target undecided, and the choice follows the verdicts.
        expect(these.every((it, i) => it === those[i] || [it, those[i]].includes('undecided')),
            `the verdicts are ${these} or ${those}`, first, other);
        expect(one.choice === two.choice || `${these}` !== `${those}`,
            `the choice is ${one.choice} or ${two.choice}`, first, other);
        expect(`${idsOf(one.ways)}` === `${idsOf(two.ways)}`, 'the ways differ', first, other);
        for (const way of one.ways) {
            const same = two.ways.find((/** @type {Json} */ { id }) => id === way.id);
            expect(factsOf(way) === factsOf(same),
                `${way.id} has ${factsOf(way)} or ${factsOf(same)}`, first, other);
            expect(same.overBudget === (budget > 0 && same.cents > budget * 100),
                `${way.id} costs ${same.price}, with a budget of ${budget}`, other);
            const [a, b] = [downtimeOf(first, way), downtimeOf(other, same)];
            expect(agree(a, b), `${way.id} has ${range(a)} or ${range(b)}`, first, other);
        }
    }
}

export default [everyDraftHasTheSameWays];
