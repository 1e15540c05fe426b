// For each check, a falsified result that it must notice. That proves that the check can fail.
import { anyRecorder } from './figures.mjs';

/** @import { Json } from './program.mjs' */
/** @typedef {(result: Json) => void} Doctor */

const SECOND_US = 1e6;

/**
 * Edits the results of the commands that match.
 * @param {RegExp} command
 * @param {Doctor} edit
 * @returns {Doctor}
 */
const of = (command, edit) => result => command.test(result.command) && edit(result);

/**
 * The same for each element of one of their lists.
 * @param {RegExp} command
 * @param {string} list
 * @param {Doctor} edit
 */
const ofEach = (command, list, edit) => of(command, result => result[list]?.forEach(edit));

/** Half as much downtime again. @param {RegExp} command */
const moreDowntime = command => of(command, ({ services, subjects }) => {
    for (const { downtimeYear_us: downtime } of [...services, ...subjects]) {
        const more = downtime.value / 2;
        Object.keys(downtime).forEach(name => { downtime[name] += more; });
    }
});

/** @param {RegExp} command */
const shorterOutages = command => ofEach(command, 'failures', failure => {
    for (const outage of failure.outages) {
        outage.longest_us *= 0.9;
        outage.downtime_us *= 0.9;
    }
});

/** @param {number} factor */
const moreMisses = factor => of(/ assess /, ({ before }) => {
    before?.givenTargets.forEach((/** @type {Json} */ target) => { target.missesPerYear *= factor; });
});

const longerRows = ofEach(/ weak-points /, 'findings', row => { row.outages[0].longest_us += SECOND_US; });

/** @param {RegExp} command */
const dearer = command => of(command, ({ after }) => { after.price.cents += 1e8; });

/** @param {string} command */
const inPlan = command => of(/ assess /, ({ testPlan }) => testPlan?.tests.push({ steps: [{ command }] }));

/** @param {Doctor} edit */
const ofWays = edit => of(/ --architectures /, ({ architectures }) => architectures.ways.forEach(edit));

/** @type {Doctor} */
const otherStatus = result => { result.exitStatus = Number(result.exitStatus === 0); };

/** By the name of the check. @type {Record<string, Doctor>} */
export const DOCTORS = {
    downtimeAsDesigned: moreDowntime(/ campaign /),
    downtimeOfSavedDesign: moreDowntime(/ campaign /),
    downtimeOfSteps: moreDowntime(/ campaign /),
    tripledRates: moreDowntime(/ campaign /),
    frequencyOfLongOutages: moreMisses(1.5),
    frequencyOfDataLoss: moreMisses(4), // a campaign has about ten losses
    replayOfRows: longerRows,
    replayOfPairs: longerRows,
    printedEffect: of(/ run /, run => {
        run.harms = [];
        run.services.forEach((/** @type {Json} */ service) => { service.total_us += SECOND_US; });
    }),
    printedEffectInYears: moreDowntime(/ campaign .* --json/),
    stepsHelp: ofEach(/ assess /, 'changes', change => { change.set = []; }),
    noNewFindings: of(/ check .*--set/, ({ findings }) => findings.push({ severity: 'warning', check: 'X' })),
    nothingThatExists: of(/ --list/, ({ changes }) => changes.push({ id: 'mirror' }, { id: 'monitoring' })),
    wiredLikeNeighbours: ofEach(/ --list/, 'changes', change => {
        change.set = ['Computers[+]={"Name": "NEW", "Network": "Elsewhere"}'];
    }),
    stepsNamePlaces: of(/ assess /, ({ after }) => {
        after.campaign += ' --set "Computers[+]={Name:FOREC9,FaultDomain:Elsewhere}"';
    }),
    causesHaveRows: of(/ weak-points /, ({ findings }) => findings.shift()),
    rowsHaveTheirDowntime: ofEach(/ weak-points /, 'findings', row => { row.downtimePerYear_us *= 2; }),
    causesHaveTheirDowntime: ofEach(/ weak-points /, 'failures', ({ name, outages }) => {
        for (const outage of name.startsWith('CutLink ') ? outages : []) {
            outage.downtimePerYear_us /= 100;
        }
    }),
    limitsExceededAsOften: ofEach(/ weak-points /, 'verdicts', verdict => { verdict.missedPerYear *= 1.5; }),
    compareHasTheirDowntime: ofEach(/ compare /, 'differences', ({ designs }) => {
        const { value, low, high } = designs[1].downtimeYearChange_us;
        designs[1].downtimeYearChange_us = { value: -value, low: -high, high: -low };
    }),
    namedByCheck: ofEach(/ check /, 'findings', finding => { finding.number *= -1; }),
    namedByWeakPoints: of(/ weak-points /, result => { result.text = ''; }),
    remedyRemovesIt: of(/ --list/, result => { result.changes = []; }),
    noOptionMeetsIt: of(/ assess /, result => {
        result.architecture = null;
        result.after?.givenTargets.forEach((/** @type {Json} */ target) => { target.result = 'missed'; });
    }),
    remediesAreSearched: of(/ assess /, result => { result.changes = []; }),
    namesAndOrder: moreDowntime(/ campaign renamed/),
    defaultsAndLimits: moreDowntime(/ campaign defaults/),
    lengthOfReplication: moreDowntime(/ --replication /),
    looserTarget: dearer(/ assess looser/),
    lowerPrice: dearer(/ --price /),
    largerBudget: dearer(/ --budget /),
    commandsSpareData: inPlan("Test-ClusterResourceFailure -Name 'Cluster Disk 1'"),
    failoversSpareData: inPlan("Invoke-Sqlcmd -ServerInstance N2 'ALTER AVAILABILITY GROUP G FAILOVER'"),
    commandsSpareRiskyParts: inPlan("Move-ClusterGroup -Name 'AG1'; Restart-Computer 'ASSUMED-VMS'"),
    unknownPartsAreSpared: inPlan("Restart-Computer -ComputerName 'N1'"),
    shutdownsSpareData: inPlan("Stop-Computer -ComputerName 'BACKUP1'"),
    scenarioSparesData: ofEach(/ run /, 'services', ({ outages }) =>
        outages.push({ cause: 'PowerLoss of N1', phases: [{ phase: 'detection' }] })),
    runNeverExceedsIt: shorterOutages(/ weak-points /),
    weakPointsIgnoresLimit: shorterOutages(/ weak-points looser/),
    assessIgnoresLimit: of(/ assess looser/, ({ before }) => {
        before.givenTargets.forEach((/** @type {Json} */ target) => { target.value_us.value *= 0.9; });
    }),
    targetsCountAsGiven: of(/ assess /, ({ givenTargets }) => givenTargets.push(givenTargets[0])),
    targetsHaveEachService: of(/ assess /, ({ targets }) => {
        targets.forEach((/** @type {Json} */ target) => { target.service = anyRecorder(target.service); });
    }),
    servicesAgreeWithGiven: of(/ assess /, ({ before, after }) => { after.targets = before.targets; }),
    downtimeInAssess: moreDowntime(/ campaign /),
    outageInAssess: shorterOutages(/ weak-points /),
    frequencyInAssess: moreMisses(1.01),
    pricesInAdvice: ofEach(/ --list/, 'changes', change => { change.price = 'EUR 1'; }),
    noNegativeGain: of(/ assess /, ({ summary }) => { summary.steps[0].gain = '-4 s'; }),
    waysPassTheReview: ofEach(/ check ways/, 'findings', finding => { finding.severity = 'error'; }),
    downtimeOfWays: ofWays(way => { way.downtimeYear_us *= 1.01; }),
    outagesOfWays: ofWays(({ patching }) => { patching.outage_us += SECOND_US; }),
    singlePointsOfWays: ofWays(({ singlePoints, patching }) => singlePoints.push(patching)),
    dataAtRiskOfWays: ofWays(({ dataAtRisk }) => { dataAtRisk.loss_us /= 2; }),
    targetsOfChoice: ofWays(({ targets }) => {
        targets.forEach((/** @type {Json} */ target) => { target.value_us *= 2; });
    }),
    assessHasTheSameAnswer: of(/ assess /, result => { result.after?.changes.push('mirror'); }),
    choiceIsTheBest: of(/ --architectures /, ({ architectures }) => {
        architectures.choice = 'single-server';
    }),
    everyDraftHasTheSameWays: ofWays(({ present, purchases }) => {
        purchases.push(...present ? [] : [{ id: 'controller' }]);
    }),
    restoreCountsInYears: ofEach(/ weak-points slow-restore/, 'failures', ({ outages }) => {
        outages.forEach((/** @type {Json} */ outage) => { outage.downtimePerYear_us = 0; });
    }),
    restoreCountsInLimits: ofEach(/ weak-points slow-restore/, 'failures',
        failure => { failure.missed = false; }),
    runAdvisesSetting: of(/ run hiccup/, ({ recommendations }) => recommendations?.unshift({ purchases: 1 })),
    assessBuysNothing: of(/ assess hiccup/, ({ after }) => { after.price.purchases++; }),
    headlineHasTheChance: of(/ assess /, ({ summary }) => {
        summary.headline = /plausible cases/.test(summary.headline) ? '' : 'plausible cases';
    }),
    greenMeansMet: result => { result.exitStatus = 0; },
    designHasOneVerdict: of(/ assess near/, ({ before }) => {
        before.givenTargets.forEach((/** @type {Json} */ target) => {
            target.result = target.result === 'met' ? 'missed' : 'met';
        });
    }),
    runHasOneVerdict: of(/ test /, otherStatus),
    suiteIsGreenIfAllIsWell: of(/ test /, otherStatus),
    splitRolesAreJudged: ofEach(/^(?!.*OwnerNode)/, 'verdicts', verdict => { verdict.missedBy = 0; }),
    statusOfAllOthers: otherStatus,
    statusOfGates: otherStatus,
    describingChangesNothing: ofEach(/ compare /, 'differences', ({ designs }) => {
        const change = designs[1].downtimeYearChange_us;
        Object.keys(change).forEach(name => { change[name] += 1200 * SECOND_US; });
    }),
};
