// Renaming, reordering, writing down a default, or changing a target's limit or the length of a
// replication changes no figure beyond its interval.
import { LONG_YEARS, SHORT_YEARS } from '../design.mjs';
import { agree, anyRecorder, downtimeOf, range } from '../figures.mjs';
import { looser } from '../variants.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Design } from '../design.mjs' */
/** @import { Expect } from '../property.mjs' */

// In the opposite alphabetical order.
const NAMES = { N1: 'Zeus', N2: 'Hera', REC1: 'REC-WEST', REC2: 'REC-EAST', HOST1: 'ESX9', HOST2: 'ESX8',
    Heartbeat: 'Private' };

/** @param {string} text */
const renamed = text => Object.entries(NAMES)
    .reduce((result, [old, name]) => result.replace(new RegExp(`\\b${old}\\b`, 'g'), name), text);

/**
 * The order of nodes, arrays and standbys has a meaning, so they keep it.
 * @param {Json} content
 */
function reorder(content) {
    const roles = content.Groups ?? [];
    for (const list of [content.Computers, content.Networks, content.Storage?.Disks, roles,
        content.SqlServer?.Databases, ...roles.map((/** @type {Json} */ role) => role.Resources)]) {
        list?.reverse();
    }
}

/** Those of Windows Server 2019. @param {Json} content */
function writeDefaults(content) {
    content.Cluster = { SameSubnetDelay: 1000, SameSubnetThreshold: 20, ...content.Cluster };
    for (const role of content.Groups ?? []) {
        role.FailoverPeriod ??= 6;
        role.AutoFailbackType ??= 0;
        role.Resources = role.Resources.map((/** @type {Json} */ resource) =>
            ({ ...resource, RestartDelay: resource.RestartDelay ?? 500, PendingTimeout: 180000 }));
    }
}

/**
 * @param {Design} design
 * @param {Design} variant
 * @param {(name: string) => string} nameIn the variant
 * @param {Expect} expect
 */
function sameFigures(design, variant, nameIn, expect) {
    const [first, second] = [design.campaign(LONG_YEARS), variant.campaign(SHORT_YEARS)];
    for (const { id, downtimeYear_us: before } of first.services) {
        const after = downtimeOf(second, nameIn(id));
        expect(agree(before, after), `${id} has ${range(before)}, then ${range(after)}`, first, second);
    }
    /** @type {(check: Json) => string} */
    const findings = check => check.findings.map((/** @type {Json} */ f) => f.check).sort().join(' ');
    expect(findings(design.check()) === findings(variant.check()), 'check has other findings',
        design.check(), variant.check());
}

/** @type {Check} */
function namesAndOrder({ design }, expect) {
    const variant = design.edited('renamed', content => {
        Object.assign(content, JSON.parse(renamed(JSON.stringify(content))));
        reorder(content);
    });
    sameFigures(design, variant, renamed, expect);
    // Names seed the random durations, so only what lasts can be compared.
    /** @type {(weakPoints: Json, least: number) => string[]} */
    const lasting = (weakPoints, least) => weakPoints.failures.flatMap((/** @type {Json} */ failure) =>
        failure.outages.filter((/** @type {Json} */ it) => it.ongoing || it.longest_us > least * it.until_us)
            .map((/** @type {Json} */ outage) => `${failure.name} stops ${outage.service}`));
    const results = [design.weakPoints(), variant.weakPoints()];
    // The order decides which recording servers stand for the others.
    const before = (least = 1) => lasting(results[0], least).map(renamed).map(anyRecorder);
    const after = (least = 1) => lasting(results[1], least).map(anyRecorder);
    // An operator's answer to an alert can come shortly before the end of a run, or after it.
    const long = [before(0.6), after(0.6)];
    const odd = [...before(), ...after()].filter(text => !long.every(list => list.includes(text)));
    expect(odd.length === 0, `only in one of them: ${odd.slice(0, 3).join('; ')}`, ...results);
}

/** @type {Check} */
function defaultsAndLimits(sample, expect) {
    sameFigures(sample.design, looser(sample).edited('defaults', writeDefaults), name => name, expect);
}

/** @type {Check} */
function lengthOfReplication({ design }, expect) {
    const long = design.campaign(LONG_YEARS);
    const short = design.ask('campaign', '--replication', '1y', '--years', `${LONG_YEARS}`, '--jobs', '1');
    for (const { id, downtimeYear_us: before } of long.services) {
        const after = downtimeOf(short, id);
        expect(agree(before, after), `${id} has ${range(before)}, then ${range(after)}`, long, short);
    }
}

export default [namesAndOrder, defaultsAndLimits, lengthOfReplication];
