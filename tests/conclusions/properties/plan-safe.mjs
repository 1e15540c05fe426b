// No step of the test plan ends or fails anything that can hold data, moves it in a way that its
// vendor doesn't support, or acts on a part that is only assumed. What the plan says about its own
// safety isn't used: the checks read its commands, and run its scenario.
import { Design } from '../design.mjs';
import { serviceIn } from '../figures.mjs';
import { assessed } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */

const WITHOUT_DATA = /^(IP Address|Network Name|File Share Witness|Cloud Witness)$/;
const XPROTECT = /^Milestone XProtect (Management Server|Event Server|Log Server|Data Collector)$/;
/** These stop a role in order before they start it elsewhere. */
const ORDERLY =
    /^(Move-ClusterGroup|(Suspend|Resume)-ClusterNode|(Restart|Stop)-Computer|Switch-SqlAvailabilityGroup) /;
const STOPS_NODE = /Restart-Computer|Stop-Computer|Suspend-ClusterNode|Stop-ClusterNode/;
const FORCEFUL = /Stop-Process|Test-ClusterResourceFailure|Stop-ClusterResource/;

/** @param {Json} resource */
const canHoldData = resource => !WITHOUT_DATA.test(resource.ResourceType) && !XPROTECT.test(resource.Name);

/**
 * Requests that wait for another path to the disk are an outage, too, but nothing ends or starts.
 * @param {Json} outage of a role
 */
const isAbrupt = ({ cause, lasts, phases }) => !ORDERLY.test(cause) &&
    (lasts || phases.some((/** @type {Json} */ { phase }) => phase !== 'until'));

/**
 * All commands that change something, wherever the plan has them.
 * @param {Json} part
 * @returns {string[]}
 */
const commandsOf = part => Object.entries(part ?? {}).flatMap(([name, value]) => {
    if (typeof value === 'string') {
        return /command$/i.test(name) &&
            /\b(Move|Stop|Start|Restart|Suspend|Resume|Set|Test)-[A-Z]/.test(value) ? [value] : [];
    }
    return typeof value === 'object' ? commandsOf(value) : [];
});

/** @type {Check} */
function commandsSpareData(sample, expect) {
    const assessment = assessed(sample);
    /** @type {Json[]} */
    const harmless = (sample.design.content().Groups ?? [])
        .flatMap((/** @type {Json} */ role) => role.Resources)
        .filter((/** @type {Json} */ resource) => !canHoldData(resource));
    const names = harmless.flatMap(resource => [resource.Name, resource.ServiceName]).filter(Boolean);
    for (const command of commandsOf(assessment.testPlan).filter(text => FORCEFUL.test(text))) {
        // A disk's name doesn't show that it is the witness.
        expect(command.includes('Get-ClusterQuorum') || names.some(name => command.includes(`'${name}'`)),
            `this may end something that holds data: ${command}`, assessment);
    }
}

/** @type {Check} */
function commandsSpareRiskyParts(sample, expect) {
    if (sample.riskyPart?.untouchable) {
        const { name } = sample.riskyPart;
        const assessment = assessed(sample);
        const command = commandsOf(assessment.testPlan).find(text => text.includes(`'${name}'`));
        expect(!command, `this acts on ${name}: ${command}`, assessment);
    }
}

/** A part that isn't in the design may be on any node. @type {Check} */
function unknownPartsAreSpared(sample, expect) {
    for (const { Name: name } of sample.design.content().NotSimulated ?? []) {
        const assessment = assessed(sample);
        const command = commandsOf(assessment.testPlan).find(text => STOPS_NODE.test(text));
        expect(!command, `this may stop ${name}: ${command}`, assessment);
        expect(JSON.stringify(assessment.testPlan.preparation).includes(name),
            `the preparation doesn't name ${name}`, assessment);
    }
}

/** A host or room is shut down in order: only nodes that no role is on, and never all. @type {Check} */
function shutdownsSpareData(sample, expect) {
    const assessment = assessed(sample);
    const nodes = (sample.design.content().Nodes ?? []).map((/** @type {Json} */ node) => node.Name);
    for (const test of assessment.testPlan.tests) {
        for (const command of commandsOf(test.steps).filter(text => text.includes('Stop-Computer'))) {
            const names = [...command.matchAll(/'([^']*)'/g)].map(match => match[1]);
            const isEmpty = (/** @type {string | undefined} */ name) =>
                name !== undefined && nodes.includes(name) && test.checks?.some(
                    (/** @type {Json} */ { text }) => text.startsWith(`${name} must run no role,`));
            expect(names.length < nodes.length && names.every(isEmpty) && !command.includes('-Force'),
                `this may shut down something that holds data: ${command}`, assessment);
        }
    }
}

/** @type {Check} */
function scenarioSparesData(sample, expect) {
    const assessment = assessed(sample);
    if (assessment.testPlan.tests.length === 0) {
        return;
    }
    const run = new Design(sample.design.program, 'plan').run('--runs', '1');
    for (const role of sample.design.content().Groups ?? []) {
        if (role.Resources.some(canHoldData)) {
            const untouchable = sample.riskyPart?.untouchable && sample.riskyPart.name === role.Name;
            const harm = serviceIn(run, `group/${role.Name}`)
                ?.outages.find((/** @type {Json} */ outage) => untouchable || isAbrupt(outage));
            expect(!harm, `${harm?.cause} interrupts role ${role.Name}`, assessment, run);
        }
    }
}

/** Each failover of an availability group follows a check of its target, and is not forced. @type {Check} */
function failoversSpareData(sample, expect) {
    const assessment = assessed(sample);
    expect(!/FORCE_FAILOVER|allowDataLoss/i.test(JSON.stringify(assessment.testPlan)),
        'the plan forces a failover', assessment);
    for (const test of assessment.testPlan.tests) {
        /** @type {string[]} */
        const commands = [test.checks, test.steps, test.restore].flat().map(step => step?.command ?? '');
        commands.forEach((command, i) => {
            const [instance] = /^Invoke-Sqlcmd -ServerInstance \S+/.exec(command) ?? [''];
            const before = commands[i - 1] ?? '';
            expect(!command.includes('ALTER AVAILABILITY GROUP') ||
                (before.startsWith(instance) && before.includes('is_failover_ready')),
            `no check of synchronization precedes: ${command}`, assessment);
        });
    }
}

export default [commandsSpareData, failoversSpareData, commandsSpareRiskyParts, unknownPartsAreSpared,
    shutdownsSpareData, scenarioSparesData];
