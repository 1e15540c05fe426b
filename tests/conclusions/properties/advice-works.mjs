// Applied, advice has the printed effect, helps a subject, adds no finding to `check` that it didn't
// announce, and buys nothing that exists.
import { adviceOf, campaignAdviceOf, ofDesign, recommendationsOf } from '../advice.mjs';
import { SHORT_YEARS, each } from '../design.mjs';
import {
    downtimeOf, familyOf, noise, outagesOf, range, serviceIn, subjectOf, time, valuesOf,
} from '../figures.mjs';
import { argumentsOf } from '../program.mjs';
import { assessed } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Design } from '../design.mjs' */

/**
 * Whether a design already has what a change buys.
 * @type {Record<string, (content: Json, part: string | undefined) => boolean>}
 */
const EXISTS = {
    'controller': content => content.Storage?.Controllers?.length > 1,
    'mirror': content => Boolean(content.Storage?.Mirror),
    'mirror-witness': content => Boolean(content.Storage?.Mirror?.Witness),
    'monitoring': content => content.Monitoring?.Action === 'Restart',
    'hypervisor-ha': content => Boolean(content.Hypervisor?.HighAvailability),
    'switch': (content, name) => content.Networks.some((/** @type {Json} */ network) =>
        network.Name === name && network.Switches?.length > 1),
};

/** What fails in place of a part that advice has doubled. @type {Record<string, RegExp>} */
const HALVES = {
    FailNetwork: /^FailSwitch /,
    CutLink: /^CutRoute /,
    PullCable: /^FailAdapter /,
    FailStorage: /^Fail(Array|Controller) /,
};

/**
 * The replay of a row with its advice. If that doubles the part that fails, one of the two fails.
 * If it says that the node that runs SQL Server fails instead, the first node does.
 * @param {Design} design
 * @param {Json} advice
 */
function replaysWith(design, advice) {
    // Roles that fail back, or that operators move back, are no longer found on the other node.
    const failsBack = advice.changes.some((/** @type {string} */ value) =>
        /(AutoFailbackType=1|KeepRolesTogether=true)$/.test(value));
    const replay = advice.row.replay.replace(/ --set "[^"]*\.OwnerNode=[^"]*"/g,
        (/** @type {string} */ placement) => (failsBack ? '' : placement));
    const changes = advice.id === 'runbook' ? advice.changes : ofDesign(advice.changes);
    const args = [...argumentsOf(replay), ...each('--set', changes)];
    const failure = advice.row.faults.at(-1);
    if (design.program.says(advice.effect, 'the node that runs SQL Server')) {
        const { Nodes, SqlServer } = design.content();
        const moved = failure.replace(` ${SqlServer.Computer}`, ` ${Nodes[0].Name}`);
        return [design.program.json(args.map(arg => (arg === failure ? moved : arg)))];
    }
    const halves = HALVES[failure.split(' ')[0]];
    /** @type {(which: Design) => string[]} */
    const names = which => which.ask('faults').failures.map((/** @type {Json} */ { name }) => name);
    const known = names(design);
    const added = names(design.changed(ofDesign(advice.changes)))
        .filter(name => halves?.test(name) && !known.includes(name));
    const timing = failure.match(/ (at|after) \d\w*$/)?.[0] ?? '';
    const lines = added.map(name => args.map(arg => (arg === failure ? name + timing : arg)));
    return (lines.length > 0 ? lines : [args]).map(line => design.program.json(line));
}

/** @type {Check} */
function printedEffect({ design }, expect) {
    for (const advice of recommendationsOf(design).filter(({ service }) => service)) {
        const runs = replaysWith(design, advice);
        if (advice.id === 'measure') { // it changes nothing: its figures are the ends of a range
            const longest = serviceIn(runs[0], advice.service)?.longest_us ?? 0;
            expect(advice.before_us <= longest && longest <= advice.after_us,
                `${time(longest)} is outside the range of "${advice.title}"`, advice, ...runs);
            continue;
        }
        const found = runs.map(run => serviceIn(run, advice.service)?.total_us ?? 0);
        expect(found.includes(advice.after_us), `"${advice.title}" promises ${time(advice.after_us)} for ` +
            `${advice.service}, and gives ${found.map(time)}`, advice, ...runs);
    }
}

/** @type {Check} */
function printedEffectInYears(sample, expect) {
    for (const advice of campaignAdviceOf(sample)) {
        const campaign = sample.design.changed(advice.changes).campaign(SHORT_YEARS);
        const found = downtimeOf(campaign, advice.service);
        expect(Math.abs(found.value - advice.after_us) <= noise(found), `"${advice.title}" promises ` +
            `${time(advice.after_us)} a year for ${advice.service}, and gives ${range(found)}`,
        advice, campaign);
    }
}

/**
 * Whether a target's subject has less downtime, or an outage that is shorter or at most half as frequent.
 * @param {Json} target of assess
 * @param {Design} before
 * @param {Design} after
 */
function gains(target, before, after) {
    if (target.kind === 'availability') {
        const downtime = (/** @type {Design} */ design) =>
            downtimeOf(design.campaign(SHORT_YEARS), target.service).value;
        return downtime(after) < downtime(before);
    }
    const outages = (/** @type {Design} */ design) =>
        outagesOf(design.weakPoints(), subjectOf(target.service));
    const left = outages(after);
    return outages(before).some(old => !left.some(outage => outage.service === old.service &&
        outage.failure.name === old.failure.name && outage.longest_us >= old.longest_us &&
        !(outage.failure.perYear < old.failure.perYear / 2)));
}

/** The number of errors and warnings. @param {Design} design */
const problemsOf = design =>
    design.check().findings.filter((/** @type {Json} */ { severity }) => severity !== 'advice').length;

/** @type {Check} */
function stepsHelp(sample, expect) {
    const assessment = assessed(sample);
    /** @type {Json[]} */
    const targets = assessment.givenTargets;
    let before = sample.design;
    for (const step of assessment.steps) {
        const values = valuesOf(assessment, step.changes);
        const after = before.changed(values);
        // Data loss is the time since the last backup, which no outage shows.
        const helps = targets.some(({ kind }) => kind === 'data loss') &&
            values.some(value => value.includes('Backup'));
        // A correction may show in no single failure, but then it must remove a finding.
        const corrects = () => assessment.changes.some((/** @type {Json} */ { id, correction }) =>
            correction && step.changes.includes(id)) && problemsOf(after) < problemsOf(before);
        // The property "the plan holds" runs the main tests with the steps.
        expect(helps || typeof step.curesTest === 'string' || corrects() ||
            targets.some(target => gains(target, before, after)),
            `the step [${step.changes}] helps no target`, assessment);
        before = after;
    }
}

/** @type {Check} */
function noNewFindings(sample, expect) {
    /** @type {(check: Json) => string[]} */
    const problems = check => check.findings
        .filter((/** @type {Json} */ finding) => finding.severity !== 'advice')
        .map((/** @type {Json} */ finding) => finding.check);
    const known = problems(sample.design.check());
    for (const advice of adviceOf(sample)) {
        const check = sample.design.changed(ofDesign(advice.changes)).check();
        const added = problems(check).filter(id => !known.includes(id) && !advice.announces?.includes(id));
        expect(added.length === 0, `"${advice.title}" adds ${[...new Set(added)]}`, advice, check);
    }
}

/** @type {Check} */
function nothingThatExists({ design }, expect) {
    const catalogue = design.catalogue();
    for (const { id } of catalogue.changes) {
        const exists = EXISTS[familyOf(id)];
        if (exists) {
            expect(!exists(design.content(), id.split(':')[1]), `the design has ${id} already`, catalogue);
        }
    }
}

/** A new computer is on a network that others in its place are on. @type {Check} */
function wiredLikeNeighbours(sample, expect) {
    /** @type {{Computers?: Json[], Networks: Json[]}} */
    const { Computers: computers = [], Networks: networks } = sample.design.content();
    const usual = networks.find(network => network.Role === 3).Name;
    const catalogue = sample.design.catalogue();
    const offers = catalogue.changes.map((/** @type {Json} */ change) =>
        ({ ...change, changes: change.set, command: catalogue.command }));
    for (const advice of [...offers, ...recommendationsOf(sample.design)]) {
        for (const value of advice.changes) {
            const added = JSON.parse(value.match(/^Computers\[\+\]=(.*)/s)?.[1] ?? 'null');
            const neighbours = computers.filter(other => added && other.FaultDomain === added.FaultDomain);
            if (neighbours.length > 0) {
                const network = added.Network ?? usual;
                expect(neighbours.some(other => other.Network === network),
                    `"${advice.title}" puts ${added.Name} on network ${network}`, advice);
            }
        }
    }
}

/** The steps name the place of each standby that the simulated design has. @type {Check} */
function stepsNamePlaces(sample, expect) {
    const assessment = assessed(sample);
    const titles = assessment.summary.steps.map((/** @type {Json} */ step) => step.title).join('; ');
    const unnamed = argumentsOf(assessment.after.campaign)
        .flatMap(value => value.match(/^Computers\[\+\]=.*FOREC.*FaultDomain"?:"?([^,"}]+)/)?.[1] ?? [])
        .filter(place => !['spread over', `in ${place}`, `on ${place}`].some(it => titles.includes(it)));
    expect(unnamed.length === 0, `no step puts a standby in ${unnamed}`, assessment);
}

export default [
    printedEffect, printedEffectInYears, stepsHelp, noNewFindings, nothingThatExists, wiredLikeNeighbours,
    stepsNamePlaces,
];
