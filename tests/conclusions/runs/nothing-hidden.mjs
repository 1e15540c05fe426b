// Nothing is hidden: each harm in the trace is in the outcome, the worst is in the headline of every
// format, and no all-clear contradicts one.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readHarms } from './trace-harms.mjs';

/** @import { Json } from '../program.mjs' */
/** @import { Expect } from '../property.mjs' */
/** @import { Sample } from './scenario.mjs' */
/** @import { Harm } from './trace-harms.mjs' */

const OUTAGES = ['service', 'database', 'cameras', 'earlier-recordings'];
const SERVICES = ['Recording', 'Live and playback', 'Log in', 'Events and alarms']; // by importance
const FORMATS = ['html', 'md', 'slide.svg'];
/** @type {Record<string, number>} */
const UNITS_US = { d: 864e8, h: 36e8, min: 6e7, s: 1e6, ms: 1e3 };
/** @type {Record<string, string>} */
const KEPT_IN = { 'database/Surveillance': 'Configuration', 'database/SurveillanceLogServerV2': 'Logging' };

/** "Log in" of "client/Log in, Smart Client OPS1". @param {string} id */
const familyOf = id => id.replace(/^\w+\/|,.*/g, '');

/**
 * Whether the text has the duration, rounded.
 * @param {string} text
 * @param {number} us
 */
const statesSpan = (text, us) => (text.match(/(?:[\d.]+ (?:d|h|min|ms|s)\b ?)+/g) ?? []).some(span => {
    const said = [...span.matchAll(/([\d.]+) (\w+)/g)]
        .reduce((sum, [, count, unit = '']) => sum + Number(count) * (UNITS_US[unit] ?? NaN), 0);
    return Math.abs(said - us) <= (us >= 36e8 ? 3e7 : 5e5);
});

/** @type {(harms: Harm[], result: Json, expect: Expect) => void} */
function checkList(harms, result, expect) {
    const listed = /** @type {Json[]} */ (result.harms ?? []).filter(harm => harm.kind !== 'unprotected');
    for (const { what, subject, intervals, amount } of harms) {
        const own = listed.find(harm => harm.what === what && harm.subject === subject);
        const said = own?.intervals.map((/** @type {Json} */ it) => [it.from_us, it.to_us]);
        expect(`${said}` === `${intervals}` && (own.kind !== 'lost' || own.extent.lost_us === amount),
            `list: ${what} of ${subject} is ${intervals}, not ${said}`);
    }
    expect(listed.length === harms.length, `list: ${listed.length} harms, not ${harms.length}`);
}

/**
 * The harms of the worst sort: lost data, a missed target, the most important service, a part of one.
 * @param {Harm[]} harms
 * @param {Json[]} targets
 */
function worstOf(harms, targets) {
    /** @type {((harm: Harm) => boolean)[]} */
    const sorts = [
        harm => harm.what === 'data',
        harm => harm.what === 'service' &&
            targets.some(target => target.service === harm.subject && target.verdict === 'fail'),
        ...SERVICES.map(name => (/** @type {Harm} */ harm) =>
            harm.what === 'service' && familyOf(harm.subject) === name),
        ...OUTAGES.map(what => (/** @type {Harm} */ harm) => harm.what === what),
    ];
    return sorts.map(sort => harms.filter(sort)).find(found => found.length > 0) ?? [];
}

/**
 * A headline is known by its names and figures. Only an outage without an end needs words.
 * @type {(harms: Harm[], sample: Sample, expect: Expect) => void}
 */
function checkHeadline(harms, { program, run }, expect) {
    const { summary: { headline }, targets = [] } = run.result;
    const worst = worstOf(harms, targets);
    const isSaid = worst.some(({ what, subject, amount, lasts }) => {
        if (what === 'data') {
            const isNamed = headline.includes(familyOf(subject)) || headline.includes(` ${worst.length} `);
            return isNamed && (amount < 0 || statesSpan(headline, amount));
        }
        return lasts ? program.says(headline, ' still ', ' until ', 'not return')
            : statesSpan(headline, amount);
    });
    expect(worst.length === 0 || isSaid, `headline: "${headline}" lacks ${JSON.stringify(worst[0])}`);
}

/** @type {(harms: Harm[], sample: Sample, expect: Expect) => void} */
function checkAllClears(harms, { program, run: { result: { summary, table }, trace } }, expect) {
    const text = `${summary.headline} ${summary.sentence}`;
    const backs = /** @type {Json[]} */ (summary.events).filter(event => event.kind === 'all-back');
    const repairs = trace.filter(record => record.kind === 'repair' && !record.from);
    for (const { what, subject, intervals, lasts } of harms) {
        /** @type {(isSaid: boolean, words: string) => void} */
        const deny = (isSaid, words) => expect(!isSaid, `all-clear: ${words}, despite ${what} of ${subject}`);
        const name = KEPT_IN[subject] ?? familyOf(subject);
        deny(summary.tone === 'good', 'a good tone');
        deny(summary.notAffected.split(', ').includes(name), `${name} is not affected`);
        deny(table.some((/** @type {Json} */ row) => row.id === subject && !row.affected), 'not affected');
        deny(what === 'data' && summary.tone !== 'bad', 'no bad tone');
        deny(what === 'video' && program.says(text, 'Recording continues', 'no video is lost'),
            'all is recorded');
        if (OUTAGES.includes(what)) {
            deny(summary.finalState === 'uninterrupted' ||
                program.says(text, 'No service is interrupted', 'No role is interrupted'),
            'no interruption');
            deny(lasts && (program.says(text, 'All services') || summary.finalState !== 'still-out'),
                'recovered');
            deny(backs.some(({ t_us }) => intervals.some(([from, to]) => from <= t_us && t_us < to)),
                'all are available');
            deny(summary.finalState === 'recovered' &&
                repairs.some(({ t_us }) => t_us === intervals.at(-1)?.[1]), 'recovered by itself');
        }
    }
}

/** @type {(sample: Sample, expect: Expect) => void} */
function checkFormats({ program, run }, expect) {
    /** @param {string} text */
    const letters = text => text.replace(/<[^<>]*>|&#?\w+;|[^a-z\d]/gi, '');
    const files = FORMATS.map(format => `report.${format}`);
    const reports = files.flatMap(file => ['--report', file]);
    const screen = program.text(['run', run.file, '--runs', '1', '--short', ...reports]);
    for (const file of ['', ...files]) {
        const text = file ? readFileSync(join(program.folder, file), 'utf8') : screen.text;
        expect(letters(text).includes(letters(run.result.summary.headline)),
            `format: ${file || 'the screen'} lacks the headline`, screen);
        expect(!/\b(Spare|Unused)\b/.test(text), `format: ${file || 'the screen'} has a placeholder`, screen);
    }
}

/** @type {import('./properties.mjs').Property} */
export default function nothingHidden(sample, expect) {
    const { result, trace } = sample.run;
    const { harms, spares } = readHarms(trace);
    checkHeadline(harms, sample, expect);
    checkAllClears(harms, sample, expect);
    checkFormats(sample, expect);
    checkList(harms, result, expect);
    expect(spares.length === 0 || harms.some(harm => harm.lasts) ||
        result.harms?.some((/** @type {Json} */ harm) => harm.kind === 'unprotected'),
    `list: nothing is unprotected without ${spares}`);
}
