/* timeline.js: the timeline of a report, to be zoomed, moved and asked why. It draws from the data
 * that the page holds (data.c says what each key means), asks nobody outside, and needs no library.
 * Without it the page shows the same timeline as a still picture. One file, as every part works on
 * the same view: scripts without a library share nothing but globals. */
(() => {
'use strict';

const SECOND = 1e6;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const GOOD = 0;
const PENDING = 1;
const BAD = 2;
const OFF = 3;
const CALM = 4;
const AXIS_HEIGHT = 30;
const QUIET = 5 * MINUTE; /* a longer gap can be folded … */
const MARGIN = 10 * SECOND; /* … up to so near to what happens */
const SMALLEST = 200; /* microseconds across the whole width */
const PAGE_OF_EFFECTS = 30;

const place = document.getElementById('timeline-live');
const source = document.getElementById('timeline-data');
if (!place || !source) {
    return;
}
const data = JSON.parse(source.textContent);
const words = data.words;

/* ---- Small helpers ---- */

const fill = (text, holes) => text.replace(/\{(\w+)\}/g, (whole, name) => holes[name]);

/* An element with attributes and children; a child that is a string is text. */
function element(name, attributes, ...children) {
    const made = document.createElement(name);
    for (const [key, value] of Object.entries(attributes || {})) {
        if (value === true) {
            made.setAttribute(key, '');
        } else if (value !== false && value !== null && value !== undefined) {
            made.setAttribute(key, value);
        }
    }
    made.append(...children.filter(child => child !== null));
    return made;
}

const two = number => String(number).padStart(2, '0');

/* On the report's clock: "2:48.250", "5:00.000 before". */
function clock(time, digits = 3) {
    const length = Math.abs(time - data.fault);
    const hours = Math.floor(length / HOUR);
    const minutes = Math.floor(length / MINUTE) % 60;
    const fraction = String(Math.floor(length % SECOND)).padStart(6, '0').slice(0, digits);
    const text = (hours > 0 ? hours + ':' + two(minutes) : minutes) + ':' +
        two(Math.floor(length / SECOND) % 60) + (digits > 0 ? '.' + fraction : '');
    return time < data.fault ? fill(words.before, { time: text }) : text;
}

/* "1 min 52.3 s", exact to the microsecond. */
function span(length) {
    const hours = Math.floor(length / HOUR);
    const minutes = Math.floor(length / MINUTE) % 60;
    const rest = length % MINUTE;
    let fraction = String(Math.floor(rest % SECOND)).padStart(6, '0').replace(/0+$/, '');
    fraction = fraction === '' ? '' : '.' + fraction;
    const before = (hours > 0 ? hours + ' h ' : '') +
        (length >= MINUTE ? minutes + ' min ' : '');
    return before + Math.floor(rest / SECOND) + fraction + ' s';
}

/* Rounded as in the report: "8.3 s", "1 min 52 s", "2 min", "1 h 5 min". */
function shortSpan(length) {
    const unit = length >= HOUR ? MINUTE : length >= 10 * SECOND ? SECOND : SECOND / 10;
    if (length < unit) {
        return span(length < 1000 ? length : length - length % 1000);
    }
    return span(Math.round(length / unit) * unit).replace(/ min 0 s$/, ' min')
        .replace(/ h 0 min$/, ' h');
}

/* The number of entries of the sorted `list` that are at most `value`. */
function countUpTo(list, value, length = list.length) {
    let low = 0;
    let high = length;
    while (low < high) {
        const middle = (low + high) >> 1;
        if (list[middle] <= value) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* ---- The records: an index counts those that the page has, from 0 ---- */

const N = data.records.tale.length;
const tales = data.records.tale;
const timeOf = new Float64Array(N);
const causeOf = new Int32Array(N);
for (let i = 0, time = 0; i < N; i++) {
    time += data.records.time[i];
    timeOf[i] = time;
    causeOf[i] = data.records.back[i] === 0 ? -1 : i - data.records.back[i];
}
const runs = { seq: [], index: [] };
for (let i = 0, index = 0; i < data.records.runs.length; i += 2) {
    runs.seq.push(data.records.runs[i]);
    runs.index.push(index);
    index += data.records.runs[i + 1];
}

function seqOf(index) {
    const run = countUpTo(runs.index, index) - 1;
    return runs.seq[run] + index - runs.index[run];
}

/* The index of the record numbered `seq`; -1 when the page does not have it. */
function indexOf(seq) {
    const run = countUpTo(runs.seq, seq) - 1;
    const index = run < 0 ? -1 : runs.index[run] + seq - runs.seq[run];
    return index >= 0 && index < N && seqOf(index) === seq ? index : -1;
}

const whoOf = index => data.texts[data.tales.who[tales[index]]];
const basisOf = index => data.texts[data.tales.basis[tales[index]]];
const kindOf = index => data.kinds[data.tales.kind[tales[index]]];
const laneOf = index => data.subjects[data.tales.subject[tales[index]]] - 1;

/* Where the numbers of a record's sentence begin among all holes: counted when first asked. */
let holeAt = null;
let holes = null;

function whatOf(index) {
    const text = data.texts[data.tales.what[tales[index]]];
    if (!text.includes('\u0001')) {
        return text;
    }
    if (holeAt === null) {
        const inText = data.texts.map(one => one.split('\u0001').length - 1);
        const inTale = data.tales.what.map(what => inText[what]);
        holes = data.holes.split(' ');
        holeAt = new Uint32Array(N);
        for (let i = 1; i < N; i++) {
            holeAt[i] = holeAt[i - 1] + inTale[tales[i - 1]];
        }
    }
    let next = holeAt[index];
    return text.replace(/\u0001/g, () => holes[next++]);
}

/* Rows of [record, count, records …] as a map from index to indices. */
function rowsOf(list) {
    const rows = new Map();
    for (let i = 0; i < list.length; i += 2 + list[i + 1]) {
        rows.set(indexOf(list[i]), list.slice(i + 2, i + 2 + list[i + 1]).map(indexOf));
    }
    return rows;
}
const usesOf = rowsOf(data.uses);
const refusalsOf = rowsOf(data.refusals);

/* The records that explain one, oldest first, as "clustersim explain" has them: its causes back to
 * the root; where a budget was refused, what had spent it; and what left a thing Failed. */
function chainOf(index) {
    const inChain = new Set();
    const mark = begin => {
        for (let at = begin; at >= 0 && !inChain.has(at); at = causeOf[at]) {
            inChain.add(at);
            (usesOf.get(at) || []).forEach(mark);
        }
    };
    mark(index);
    for (const refused of refusalsOf.get(index) || []) {
        if (inChain.has(causeOf[refused])) {
            mark(refused);
        }
    }
    return [...inChain].sort((a, b) => a - b);
}

/* All that the causes lead back from to this record, oldest first. */
function effectsOf(index) {
    const from = new Uint8Array(N);
    const effects = [];
    from[index] = 1;
    for (let i = index + 1; i < N; i++) {
        if (causeOf[i] >= 0 && from[causeOf[i]] === 1) {
            from[i] = 1;
            effects.push(i);
        }
    }
    return effects;
}

/* ---- Lanes and marks ---- */

const looks = data.looks.tone.map((tone, i) => ({
    tone,
    state: data.texts[data.looks.state[i]],
    holder: data.texts[data.looks.holder[i]],
}));
for (const look of looks) {
    look.text = look.holder === '' ? look.state : fill(words.held, look);
}

const lanes = data.lanes.bars.map((bars, i) => {
    const count = bars.length / 2;
    const lane = {
        label: data.texts[data.lanes.label[i]],
        kind: data.lanes.kind[i],
        count,
        record: new Int32Array(count),
        look: new Int32Array(count),
        at: new Float64Array(count), /* where each bar begins on the axis: see placeAll */
        marks: [],
        idle: count < 2,
    };
    for (let j = 0, record = 0; j < count; j++) {
        record += bars[2 * j];
        lane.record[j] = record;
        lane.look[j] = bars[2 * j + 1];
    }
    return lane;
});

const marks = { record: [], lane: [], sign: [], number: [], at: null };
for (let i = 0, record = 0; i < data.marks.length; i += 3) {
    record += data.marks[i];
    const lane = data.marks[i + 1] - 1;
    if (lane >= 0) {
        lanes[lane].marks.push(marks.record.length);
        lanes[lane].idle = false;
    }
    marks.record.push(record);
    marks.lane.push(lane);
    marks.sign.push(kindOf(record));
    marks.number.push(data.marks[i + 2] === 0 ? '' : String(data.marks[i + 2]));
}
marks.at = new Float64Array(marks.record.length);

const barFrom = (lane, bar) => timeOf[lane.record[bar]];
const barTo = (lane, bar) => bar + 1 < lane.count ? timeOf[lane.record[bar + 1]] : data.horizon;

/* ---- The axis: time as it passes, but quiet stretches can be folded to short ones ---- */

/* Whether a service that people use (without any: a role) is unavailable after the record. */
const peopleKind = lanes.reduce((least, lane) => Math.min(least, lane.kind), Infinity);
const people = lanes.filter(lane => lane.kind === peopleKind);
const isOut = record => people.some(lane => {
    const bar = countUpTo(lane.record, record) - 1;
    return bar >= 0 && looks[lane.look[bar]].tone === BAD;
});

/* Stretches in which nothing happens, as [from, to]; never a part of an outage. */
const quiet = [];
for (let i = 0; i <= N; i++) {
    const from = i === 0 ? 0 : timeOf[i - 1];
    const to = i === N ? data.horizon : timeOf[i];
    if (to - from > QUIET && !isOut(i - 1)) {
        quiet.push([from === 0 ? 0 : from + MARGIN, to === data.horizon ? to : to - MARGIN]);
    }
}
/* What lies between them: where to look. */
const busy = [];
for (let i = 0; i <= quiet.length; i++) {
    const from = i === 0 ? 0 : quiet[i - 1][1];
    const to = i === quiet.length ? data.horizon : quiet[i][0];
    if (to > from) {
        busy.push([from, to]);
    }
}
const busyTime = busy.reduce((sum, [from, to]) => sum + to - from, 0);

/* Breakpoints: at times `time` the axis is at `at`; the piece after breakpoint i is folded when
 * folded[i] is. */
const axis = { time: [], at: [], folded: [], length: 0 };

function makeAxis(fold) {
    axis.time = [];
    axis.at = [];
    axis.folded = [];
    let at = 0;
    let time = 0;
    const add = (until, length, folded) => {
        if (until > time) {
            axis.time.push(time);
            axis.at.push(at);
            axis.folded.push(folded);
            at += length;
            time = until;
        }
    };
    const length = busyTime / 4 / Math.max(quiet.length, 1);
    for (const [from, to] of fold ? quiet : []) {
        add(from, from - time, false);
        add(to, Math.min(Math.max(length, SECOND), to - from), true);
    }
    add(data.horizon, data.horizon - time, false);
    if (at === 0) { /* a run that ends when it begins */
        axis.time.push(0);
        axis.at.push(0);
        axis.folded.push(false);
        at = 1000;
    }
    axis.length = at;
    axis.end = Math.max(data.horizon, time);
}

function atOf(time) {
    const piece = Math.max(countUpTo(axis.time, time) - 1, 0);
    const last = piece + 1 === axis.time.length;
    const length = (last ? axis.length : axis.at[piece + 1]) - axis.at[piece];
    const takes = (last ? axis.end : axis.time[piece + 1]) - axis.time[piece];
    return axis.at[piece] + (takes === 0 ? 0 : (time - axis.time[piece]) * length / takes);
}

function timeAt(at) {
    const piece = Math.max(countUpTo(axis.at, at) - 1, 0);
    const last = piece + 1 === axis.time.length;
    const length = (last ? axis.length : axis.at[piece + 1]) - axis.at[piece];
    const takes = (last ? axis.end : axis.time[piece + 1]) - axis.time[piece];
    const time = axis.time[piece] + (length === 0 ? 0 : (at - axis.at[piece]) * takes / length);
    return Math.min(Math.max(Math.round(time), 0), data.horizon);
}

/* Puts every bar and mark where the axis has it. */
function placeAll() {
    for (const lane of lanes) {
        for (let i = 0; i < lane.count; i++) {
            lane.at[i] = atOf(barFrom(lane, i));
        }
    }
    marks.record.forEach((record, i) => {
        marks.at[i] = atOf(timeOf[record]);
    });
    summaries.clear();
}

/* Of the lanes of a kind together: what is worst at each time, as a lane of its own. */
const summaries = new Map();

function summaryOf(kind) {
    if (summaries.has(kind)) {
        return summaries.get(kind);
    }
    const changes = [];
    for (const lane of lanes) {
        for (let i = 0; lane.kind === kind && i < lane.count; i++) {
            changes.push([lane.at[i], i === 0 ? -1 : looks[lane.look[i - 1]].tone,
                looks[lane.look[i]].tone]);
        }
    }
    changes.sort((a, b) => a[0] - b[0]);
    const counts = [0, 0, 0, 0, 0];
    const summary = { at: [], tone: [], count: 0 };
    for (let i = 0; i < changes.length;) {
        const at = changes[i][0];
        for (; i < changes.length && changes[i][0] === at; i++) {
            counts[changes[i][2]]++;
            if (changes[i][1] >= 0) {
                counts[changes[i][1]]--;
            }
        }
        const tone = [BAD, PENDING, CALM, GOOD, OFF].find(one => counts[one] > 0);
        if (tone !== summary.tone[summary.count - 1]) {
            summary.at.push(at);
            summary.tone.push(tone);
            summary.count++;
        }
    }
    summaries.set(kind, summary);
    return summary;
}

/* ---- The page's elements ---- */

const tones = ['good', 'pending', 'bad', 'off', 'calm'];

/* `shown`: a sign, and beside it the words where there is room for them. */
function button(name, shown, act, attributes) {
    const made = element('button', {
        type: 'button', title: words[name], 'aria-label': words[name], ...attributes,
    }, ...shown);
    made.addEventListener('click', act);
    return made;
}

const wordsOf = name => element('span', { class: 'live-word' }, words[name]);

function checkbox(text, checked, act) {
    const box = element('input', { type: 'checkbox' });
    box.checked = checked;
    box.addEventListener('change', () => act(box.checked));
    return [element('label', {}, box, ' ' + text), box];
}

const helpText = element('p', { class: 'live-help', id: 'live-help', hidden: true },
    words.helpText);
const helpButton = button('help', ['?', wordsOf('help')], () => {
    helpText.hidden = !helpText.hidden;
    helpButton.setAttribute('aria-expanded', String(!helpText.hidden));
}, { 'aria-expanded': 'false', 'aria-controls': 'live-help' });
const overviewCanvas = element('canvas', { 'aria-hidden': 'true' });
const overview = element('div', {
    class: 'live-overview', role: 'slider', tabindex: '0', 'aria-label': words.overview,
    'aria-valuemin': '0', 'aria-valuemax': String(Math.round(data.horizon / SECOND)),
}, overviewCanvas);
/* The bars lie beneath the rows' elements and the head of the axis above them; both stay where they
 * are while the rows scroll. */
const canvas = element('canvas', { 'aria-hidden': 'true' });
const headCanvas = element('canvas', { 'aria-hidden': 'true' });
const grid = element('div', { class: 'live-rows', role: 'treegrid', 'aria-label': words.name });
const stretch = element('div', { class: 'live-drawn', hidden: true });
const chart = element('div', { class: 'live-chart' },
    element('div', { class: 'live-under' }, canvas),
    element('div', { class: 'live-head' }, headCanvas), grid, stretch);
const range = element('p', { class: 'live-range' });
const legend = element('ul', { class: 'live-legend' });
const story = element('section', { class: 'live-story', hidden: true });
const told = element('p', { class: 'live-told', role: 'status', 'aria-live': 'polite' });
const tip = element('div', { class: 'live-tip', role: 'tooltip', hidden: true });

/* ---- The view: which part of the axis is shown ---- */

const view = { from: 0, to: 1 };
let plot = { left: 0, width: 1, height: 1, row: 26, bar: 18, top: 4 };
let selected = -1;

const xOf = at => plot.left + (at - view.from) / (view.to - view.from) * plot.width;
const atX = x => view.from + (x - plot.left) / plot.width * (view.to - view.from);

function show(from, to) {
    const length = Math.min(Math.max(to - from, SMALLEST), axis.length);
    const begin = Math.min(Math.max(from, 0), axis.length - length);
    view.from = begin;
    view.to = begin + length;
    draw();
}

function zoom(factor, at = (view.from + view.to) / 2) {
    const length = Math.min(Math.max((view.to - view.from) * factor, SMALLEST), axis.length);
    const part = (at - view.from) / (view.to - view.from);
    show(at - part * length, at + (1 - part) * length);
}

function pan(part) {
    const by = part * (view.to - view.from);
    show(view.from + by, view.to + by);
}

/* Moves the view so that the time is in it, and no more than needed. */
function reveal(at) {
    const margin = (view.to - view.from) / 10;
    if (at < view.from || at > view.to) {
        show(at - 5 * margin, at + 5 * margin);
    } else if (at < view.from + margin / 2 || at > view.to - margin / 2) {
        show(view.from + (at < view.from + margin ? -3 : 3) * margin,
            view.to + (at < view.from + margin ? -3 : 3) * margin);
    }
}

/* Times at which something is seen to happen on the axis: bars that begin, and marks. */
let moments = null;

function momentsOf() {
    if (moments === null) {
        const all = new Map();
        for (const lane of lanes) {
            for (let i = 0; i < lane.count; i++) {
                const record = lane.record[i];
                if (record >= data.first && !(all.get(timeOf[record]) <= record)) {
                    all.set(timeOf[record], record);
                }
            }
        }
        for (const record of marks.record) {
            all.set(timeOf[record], record); /* what somebody did says more than what came of it */
        }
        const time = Float64Array.from(all.keys()).sort();
        moments = { time, record: Array.from(time, one => all.get(one)) };
    }
    return moments;
}

/* The time from which "next" and "previous" are counted. */
function present() {
    const chosen = selected >= 0 ? atOf(timeOf[selected]) : -1;
    return chosen >= view.from && chosen <= view.to ? timeOf[selected] : null;
}

function jumpToEvent(step) {
    const { time, record } = momentsOf();
    const now = present();
    const from = now === null ? timeAt(step > 0 ? view.from : view.to) : now;
    let next = countUpTo(time, from);
    if (step < 0) {
        next -= time[next - 1] === from && now !== null ? 2 : 1;
    } else if (now === null && time[next - 1] === from) {
        next--;
    }
    if (next >= 0 && next < time.length) {
        select(record[next], {});
    }
}

function jumpToBusy(step) {
    const middle = timeAt((view.from + view.to) / 2);
    const all = view.to - view.from > axis.length * 0.999;
    const ahead = busy.filter(([from, to]) => all || (step > 0 ? from > middle : to < middle));
    const [from, to] = (step > 0 ? ahead[0] : ahead[ahead.length - 1]) || [];
    if (from !== undefined) {
        const margin = Math.max((to - from) / 20, SECOND);
        show(atOf(Math.max(from - margin, 0)), atOf(Math.min(to + margin, data.horizon)));
        told.textContent = rangeText();
    }
}

const rangeText = () => {
    const from = timeAt(view.from);
    const to = timeAt(view.to);
    return fill(words.stretch, { from: clock(from), to: clock(to), span: span(to - from) });
};

/* ---- Rows: the marks, then each kind with its lanes ---- */

const folded = new Set();
let withIdle = false;
let rows = [];
let active = { row: 0, item: 0 };

function rowsNow() {
    const list = [];
    if (marks.record.length > 0) {
        list.push({ is: 'marks', label: words.marks, level: 1 });
    }
    for (let kind = 0; kind < words.lanes.length; kind++) {
        const inKind = lanes.filter(lane => lane.kind === kind && (withIdle || !lane.idle));
        if (inKind.length > 0) {
            const count = inKind.length;
            list.push({ is: 'group', kind, label: words.lanes[kind], count, level: 1 });
            for (const lane of folded.has(kind) ? [] : inKind) {
                list.push({ is: 'lane', lane, label: lane.label, level: 2 });
            }
        }
    }
    return list;
}

function rowElement(row, index) {
    const header = element('div', { role: 'rowheader', class: 'live-label' });
    const attributes = { role: 'row', class: 'live-row live-' + row.is, 'aria-level': row.level };
    row.element = element('div', attributes, header);
    row.header = header;
    if (row.is === 'group') {
        row.element.setAttribute('aria-expanded', String(!folded.has(row.kind)));
        header.append(element('span', { class: 'live-fold', 'aria-hidden': 'true' }),
            row.label, element('span', { class: 'live-count' }, String(row.count)));
        header.setAttribute('aria-label', fill(words.group, { name: row.label, count: row.count }));
        header.tabIndex = -1;
    } else {
        header.append(element('span', { title: row.label }, row.label));
        row.cell = element('div', { role: 'gridcell', class: 'live-cell', tabindex: '-1' });
        row.element.append(row.cell);
        row.item = -1;
    }
    row.element.style.top = AXIS_HEIGHT + index * plot.row + 'px';
    return row.element;
}

function layRows() {
    const was = rows[active.row];
    rows = rowsNow();
    grid.replaceChildren(...rows.map(rowElement));
    grid.style.height = AXIS_HEIGHT + rows.length * plot.row + 'px';
    grid.setAttribute('aria-rowcount', String(rows.length));
    const same = was === undefined ? -1 : rows.findIndex(row => row.is === was.is &&
        row.lane === was.lane && row.kind === was.kind);
    active = { row: Math.max(same, 0), item: same < 0 ? 0 : active.item };
    for (const row of rows) {
        if (row.cell) {
            setItem(row, itemNear(row, (view.from + view.to) / 2));
        }
    }
    setActive(active.row, active.item, false);
}

const itemsOf = row => row.is === 'marks' ? marks.record.length : row.lane.count;
const recordOf = (row, item) => row.is === 'marks' ? marks.record[item] : row.lane.record[item];
const itemAt = (row, item) => row.is === 'marks' ? marks.at[item] : row.lane.at[item];

/* The bar at a place of the axis, or the mark nearest to it. */
function itemNear(row, at) {
    if (row.is === 'lane') {
        return Math.max(countUpTo(row.lane.at, at) - 1, 0);
    }
    const after = countUpTo(marks.at, at);
    const before = after - 1;
    return before < 0 || (after < marks.at.length && marks.at[after] - at < at - marks.at[before])
        ? after
        : before;
}

/* What a bar or mark says: the same to the eye, to the pointer and to a screen reader. */
function sayItem(row, item) {
    const record = recordOf(row, item);
    if (row.is === 'marks') {
        const sign = (words[marks.sign[item]] + ' ' + marks.number[item]).trim();
        return [sign, clock(timeOf[record]), whoOf(record), whatOf(record)];
    }
    const from = barFrom(row.lane, item);
    const to = barTo(row.lane, item);
    const look = looks[row.lane.look[item]];
    const when = { from: clock(from), to: clock(to), span: shortSpan(to - from) };
    return [row.label, look.text + ' (' + words.tones[look.tone] + ')', fill(words.stretch, when),
        fill(words.since, { seq: seqOf(record) })];
}

function setItem(row, item) {
    if (row.item !== item) {
        row.item = item;
        row.said = false;
    }
}

/* Makes a row the one that Tab comes to; with `focus`, goes there. */
function setActive(index, item, focus) {
    const before = rows[active.row];
    if (before) {
        (before.cell || before.header).tabIndex = -1;
    }
    active = { row: index, item };
    const row = rows[index];
    if (row === undefined) {
        return;
    }
    if (!row.cell) {
        row.header.tabIndex = 0;
        if (focus) {
            row.header.focus({ preventScroll: true });
            revealRow(index);
        }
        return;
    }
    const moved = row.item !== item;
    setItem(row, item);
    if (focus && moved && document.activeElement === row.cell) {
        /* A new element: who listens is told only of what gets the focus. */
        const cell = row.cell.cloneNode(false);
        row.element.append(cell);
        placeCell(row, cell);
        const old = row.cell;
        row.cell = cell;
        cell.tabIndex = 0;
        cell.focus({ preventScroll: true });
        old.remove();
    } else {
        row.cell.tabIndex = 0;
        if (focus) {
            placeCell(row, row.cell);
            row.cell.focus({ preventScroll: true });
        }
    }
    if (focus) {
        revealRow(index);
        reveal(itemAt(row, item));
        draw();
    }
}

/* Lays a row's cell over its bar, so that the focus is seen there. */
function placeCell(row, cell) {
    if (!row.said) {
        row.said = true;
        cell.setAttribute('aria-label', sayItem(row, row.item).join(', '));
        cell.setAttribute('aria-colindex', String(row.item + 1));
    }
    const end = row.is === 'marks' ? xOf(itemAt(row, row.item)) + 7
        : row.item + 1 < row.lane.count ? xOf(row.lane.at[row.item + 1]) : xOf(axis.length);
    const begin = row.is === 'marks' ? end - 14 : xOf(itemAt(row, row.item));
    const left = Math.min(Math.max(begin, plot.left), plot.left + plot.width - 4);
    const right = Math.min(Math.max(end, left + 4), plot.left + plot.width);
    cell.style.left = left + 'px';
    cell.style.width = right - left + 'px';
}

function revealRow(index) {
    const top = index * plot.row;
    if (top < chart.scrollTop) {
        chart.scrollTop = top;
    } else if (top + plot.row + AXIS_HEIGHT > chart.scrollTop + chart.clientHeight) {
        chart.scrollTop = top + plot.row + AXIS_HEIGHT - chart.clientHeight;
    }
    uncoverRow(index);
}

/* Moves the row between the buttons and the open story, which covers the end of the window: in the
 * chart if there is more to scroll, else with the page. */
function uncoverRow(index) {
    if (story.hidden) {
        return;
    }
    const above = Math.max(place.querySelector('.live-tools').getBoundingClientRect().bottom,
        parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0);
    const rowTop = () => chart.getBoundingClientRect().top + chart.clientTop + AXIS_HEIGHT +
        index * plot.row - chart.scrollTop;
    const hidden = () => rowTop() + plot.row - story.getBoundingClientRect().top;
    const room = story.getBoundingClientRect().top - chart.getBoundingClientRect().top;
    if (hidden() > 0 && room > AXIS_HEIGHT + 3 * plot.row) {
        chart.scrollTop += hidden();
    }
    const by = hidden() > 0 ? Math.ceil(hidden()) : Math.min(Math.floor(rowTop() - above), 0);
    if (by !== 0) {
        window.scrollBy({ top: by, behavior: 'instant' });
    }
}

function toggleGroup(kind, close = !folded.has(kind)) {
    if (close) {
        folded.add(kind);
    } else {
        folded.delete(kind);
    }
    layRows();
    draw();
}

/* ---- Painting ---- */

let colours = {};
let pens = {};

function readColours() {
    const style = getComputedStyle(place);
    const read = name => style.getPropertyValue('--live-' + name).trim();
    colours = {};
    for (const name of ['paper', 'ink', 'faint', 'line', 'band', 'mark', 'chosen']) {
        colours[name] = read(name);
    }
    pens = {};
    for (const tone of tones) {
        pens[tone] = {
            fill: read(tone),
            line: read(tone + '-line'),
            ink: read(tone + '-ink'),
            plain: read(tone + '-plain'), /* where there is no room for a pattern */
            pattern: null,
        };
    }
}

/* Each tone has lines of its own, so that it is known without its colour. */
function patternOf(context, tone) {
    const pen = pens[tones[tone]];
    if (pen.pattern !== null) {
        return pen.pattern;
    }
    const size = 8;
    const tile = element('canvas', { width: size * 2, height: size * 2 });
    const on = tile.getContext('2d');
    on.scale(2, 2);
    on.fillStyle = pen.fill;
    on.fillRect(0, 0, size, size);
    on.strokeStyle = pen.line;
    on.lineWidth = 1.5;
    on.beginPath();
    if (tone === PENDING) {
        for (const shift of [-size, 0, size]) {
            on.moveTo(shift - 1, size + 1);
            on.lineTo(shift + size + 1, -1);
        }
    } else if (tone === BAD) {
        for (const shift of [-size, 0, size]) {
            on.moveTo(shift - 1, -1);
            on.lineTo(shift + size + 1, size + 1);
            on.moveTo(shift - 1, size + 1);
            on.lineTo(shift + size + 1, -1);
        }
    } else if (tone === CALM) {
        on.fillStyle = pen.line;
        on.fillRect(1, 1, 2, 2);
        on.fillRect(5, 5, 2, 2);
    }
    on.stroke();
    pen.pattern = context.createPattern(tile, 'repeat');
    pen.pattern.setTransform(new DOMMatrix().scale(0.5));
    return pen.pattern;
}

const widths = new Map();

function widthOf(context, text) {
    let width = widths.get(text);
    if (width === undefined) {
        width = context.measureText(text).width;
        widths.set(text, width);
    }
    return width;
}

/* The text, as much of it as has room; '' when hardly any has. */
function fitted(context, text, room) {
    const width = widthOf(context, text);
    if (width <= room) {
        return text;
    }
    const letters = Math.floor(text.length * (room - 8) / width);
    return letters < 3 ? '' : text.slice(0, letters) + '\u2026';
}

/* Bars too narrow to be drawn alone, one pixel of them after the other: each as what it was most of
 * the time, and from below, as high as their share and never too low to be seen, what was bad. */
function columnPainter(context, y, height) {
    const shares = [0, 0, 0, 0, 0];
    let pixel = -1;
    const flush = () => {
        if (pixel >= 0) {
            const all = shares.reduce((sum, one) => sum + one, 0) || 1;
            const most = shares.indexOf(Math.max(...shares));
            const worst = shares[BAD] > 0 ? BAD : shares[PENDING] > 0 ? PENDING : most;
            context.fillStyle = pens[tones[most]].plain;
            context.fillRect(pixel, y, 1, height);
            if (worst !== most) {
                const part = Math.max(shares[worst] / all, 0.4) * height;
                context.fillStyle = pens[tones[worst]].plain;
                context.fillRect(pixel, y + height - part, worst === BAD ? 1.5 : 1, part);
            }
        }
        pixel = -1;
        shares.fill(0);
    };
    const add = (x, width, tone) => {
        if (x !== pixel) {
            flush();
            pixel = x;
        }
        shares[tone] += Math.max(width, 1e-6);
    };
    return { add, flush };
}

/* `signs`: the marks that stand on the bars, beside which their words begin. */
function drawBars(context, bars, toneAt, textAt, y, height, signs = []) {
    const right = plot.left + plot.width;
    const scale = plot.width / (view.to - view.from);
    const shift = plot.left - view.from * scale;
    const { add, flush } = columnPainter(context, y, height);
    for (let i = Math.max(countUpTo(bars.at, view.from, bars.count) - 1, 0); i < bars.count; i++) {
        const begin = bars.at[i] * scale + shift;
        if (begin > right) {
            break;
        }
        const end = (i + 1 < bars.count ? bars.at[i + 1] : axis.length) * scale + shift;
        const tone = toneAt(i);
        if (end - begin < 1.5) {
            add(Math.max(Math.floor(begin), plot.left), end - begin, tone);
            continue;
        }
        flush();
        const left = Math.max(begin, plot.left);
        const width = Math.min(end, right) - left;
        if (width > 0) {
            drawBar(context, tone, left, y, width, height, begin >= plot.left);
            const covered = width >= 24 &&
                signs.some(sign => Math.abs(xOf(marks.at[sign]) - left) < 8);
            const indent = covered ? 11 : 5;
            const room = width - indent - 5;
            const text = width < 24 ? '' : fitted(context, textAt(i, room), room);
            if (text !== '') {
                drawText(context, tone, text, left + indent, y + height / 2);
            }
        }
    }
    flush();
}

function drawBar(context, tone, x, y, width, height, begins) {
    const pen = pens[tones[tone]];
    if (tone === OFF) { /* at rest: a thin line */
        context.fillStyle = pen.line;
        context.fillRect(x, y + height / 2 - 2, width, 4);
        return;
    }
    context.fillStyle = tone === GOOD ? pen.fill : patternOf(context, tone);
    context.fillRect(x, y, width, height);
    context.fillStyle = pen.line;
    if (tone === CALM || tone === PENDING) { /* light ones need a rim */
        context.fillRect(x, y, width, 1);
        context.fillRect(x, y + height - 1, width, 1);
    }
    if (begins) {
        context.fillRect(x, y, 1, height);
    }
}

/* A text on a plate of the bar's own colour: the pattern would make it hard to read. */
function drawText(context, tone, text, x, y) {
    const pen = pens[tones[tone]];
    if (tone !== GOOD) {
        context.fillStyle = pen.fill;
        context.fillRect(x - 2, y - 7, widthOf(context, text) + 4, 14);
    }
    context.fillStyle = pen.ink;
    context.fillText(text, x, y + 0.5);
}

/* A fault points down, a repair is round, an action is a diamond. */
function drawSign(context, sign, x, y, size) {
    context.beginPath();
    if (sign === 'fault') {
        context.moveTo(x - size, y - size);
        context.lineTo(x + size, y - size);
        context.lineTo(x, y + size);
    } else if (sign === 'repair') {
        context.arc(x, y, size * 0.9, 0, 2 * Math.PI);
    } else {
        context.moveTo(x, y - size);
        context.lineTo(x + size, y);
        context.lineTo(x, y + size);
        context.lineTo(x - size, y);
    }
    context.closePath();
    context.fillStyle = sign === 'fault' ? colours.mark : colours.paper;
    context.fill();
    context.strokeStyle = sign === 'fault' ? colours.paper : colours.ink;
    context.lineWidth = sign === 'fault' ? 1 : 2;
    context.stroke();
    if (sign === 'fault') {
        return;
    }
    context.beginPath();
    if (sign === 'repair') {
        context.moveTo(x - size / 2, y);
        context.lineTo(x + size / 2, y);
        context.moveTo(x, y - size / 2);
        context.lineTo(x, y + size / 2);
    }
    context.stroke();
}

const STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1e3, 2e3, 5e3, 1e4, 2e4, 5e4, 1e5, 2e5, 5e5,
    SECOND, 2 * SECOND, 5 * SECOND, 10 * SECOND, 30 * SECOND, MINUTE, 2 * MINUTE, 5 * MINUTE,
    10 * MINUTE, 30 * MINUTE, HOUR, 2 * HOUR, 6 * HOUR, 12 * HOUR, DAY, 2 * DAY, 7 * DAY, 14 * DAY,
    28 * DAY, 91 * DAY, 365 * DAY, 3650 * DAY];

/* The times to write on the axis, from left to right, none over another. */
function ticksOf(context) {
    const wanted = (view.to - view.from) / plot.width * 84;
    const step = STEPS.find(one => one >= wanted) || STEPS[STEPS.length - 1];
    const ticks = [];
    let last = plot.left - 1;
    const add = (time, exact) => {
        const x = xOf(atOf(time));
        const text = tickText(time, exact ? step : SECOND);
        if (x >= last && x <= plot.left + plot.width) {
            ticks.push({ x, text });
            last = x + widthOf(context, text) + 14;
        }
    };
    for (let i = Math.max(countUpTo(axis.at, view.from) - 1, 0);
        i < axis.at.length && axis.at[i] <= view.to; i++) {
        if (axis.folded[i]) {
            continue;
        }
        const end = Math.min(i + 1 < axis.time.length ? axis.time[i + 1] : axis.end,
            timeAt(view.to));
        const begin = Math.max(axis.time[i], timeAt(view.from));
        const first = data.fault + Math.ceil((begin - data.fault) / step) * step;
        if (first > end) {
            add(begin, false);
        }
        for (let time = first; time <= end; time += step) {
            add(time, true);
        }
    }
    return ticks;
}

/* "2:48"; "0:01.500" between seconds. */
function tickText(time, step) {
    const rounded = data.fault + Math.round((time - data.fault) / SECOND) * SECOND;
    return clock(step < SECOND ? time : rounded, step < 1000 ? 6 : step < SECOND ? 3 : 0);
}

function drawAxis(context) {
    const bottom = chart.clientHeight;
    context.fillStyle = colours.band;
    for (let i = 0; i < axis.at.length; i++) { /* what is folded looks folded */
        const end = i + 1 < axis.at.length ? axis.at[i + 1] : axis.length;
        if (axis.folded[i] && end > view.from && axis.at[i] < view.to) {
            const left = Math.max(xOf(axis.at[i]), plot.left);
            const right = Math.min(xOf(end), plot.left + plot.width);
            context.fillRect(left, 0, Math.max(right - left, 1), bottom);
        }
    }
    const ticks = ticksOf(context);
    context.strokeStyle = colours.line;
    context.lineWidth = 1;
    context.beginPath();
    for (const { x } of ticks) {
        context.moveTo(Math.round(x) + 0.5, AXIS_HEIGHT - 6);
        context.lineTo(Math.round(x) + 0.5, bottom);
    }
    context.stroke();
    return ticks;
}

function drawAxisHead(context, ticks) {
    context.fillStyle = colours.ink;
    context.strokeStyle = colours.faint;
    context.beginPath();
    for (const { x, text } of ticks) {
        const most = plot.left + plot.width - widthOf(context, text) - 2;
        context.fillText(text, Math.min(x + 3, most), AXIS_HEIGHT / 2 - 2);
        context.moveTo(Math.round(x) + 0.5, AXIS_HEIGHT - 8);
        context.lineTo(Math.round(x) + 0.5, AXIS_HEIGHT);
    }
    context.moveTo(0, AXIS_HEIGHT - 0.5);
    context.lineTo(plot.left + plot.width, AXIS_HEIGHT - 0.5);
    let last = plot.left - 8;
    for (let i = 0; i < axis.at.length; i++) { /* a fold is a wave in the axis */
        const middle = xOf((axis.at[i] + (axis.at[i + 1] || axis.length)) / 2);
        if (axis.folded[i] && middle > last + 14 && middle < plot.left + plot.width - 6) {
            last = middle;
            context.moveTo(middle - 4, AXIS_HEIGHT - 1);
            context.lineTo(middle - 2, AXIS_HEIGHT - 8);
            context.lineTo(middle + 2, AXIS_HEIGHT - 2);
            context.lineTo(middle + 4, AXIS_HEIGHT - 9);
        }
    }
    context.stroke();
}

/* The first and last mark that are in view, as places in the list. */
const marksInView = () => [countUpTo(marks.at, view.from - 1), countUpTo(marks.at, view.to)];

function drawMarkLines(context) {
    const [first, last] = marksInView();
    if (last - first > plot.width / 20) {
        return; /* so many would hide what is beneath them */
    }
    context.strokeStyle = colours.mark;
    context.lineWidth = 1;
    context.setLineDash([2, 3]);
    context.beginPath();
    let before = -9;
    for (let i = first; i < last; i++) {
        const x = Math.round(xOf(marks.at[i])) + 0.5;
        if (x > before) {
            context.moveTo(x, AXIS_HEIGHT);
            context.lineTo(x, chart.clientHeight);
            before = x;
        }
    }
    context.stroke();
    context.setLineDash([]);
}

/* Signs in a row; those that would hide another are left out until there is room. */
function drawSigns(context, list, y) {
    let before = -9;
    for (const i of list) {
        const x = xOf(marks.at[i]);
        if (x >= plot.left - 6 && x <= plot.left + plot.width + 6 && x - before >= 8) {
            drawSign(context, marks.sign[i], x, y, 5);
            before = x;
        }
    }
}

/* Beside each sign the number by which the report calls what was done, where there is room. */
function drawNumbers(context, first, last, y) {
    const font = context.font;
    context.font = '600 ' + font;
    context.fillStyle = colours.ink;
    for (let i = first; i < last; i++) {
        const x = xOf(marks.at[i]) + 8;
        const next = i + 1 < marks.at.length ? xOf(marks.at[i + 1]) - 6 : Infinity;
        if (x >= plot.left && x + context.measureText(marks.number[i]).width < next) {
            context.fillText(marks.number[i], x, y + 0.5);
        }
    }
    context.font = font;
}

function drawRow(context, row, y) {
    const middle = y + plot.top + plot.bar / 2;
    if (row.is === 'marks') {
        const [first, last] = marksInView();
        drawSigns(context, Array.from({ length: last - first }, (_, i) => first + i), middle);
        drawNumbers(context, first, last, middle);
    } else if (row.is === 'lane') {
        const lane = row.lane;
        drawBars(context, lane, i => looks[lane.look[i]].tone, (i, room) => {
            const look = looks[lane.look[i]];
            const long = look.tone !== BAD ? look.text
                : look.text + ', ' + shortSpan(barTo(lane, i) - barFrom(lane, i));
            return widthOf(context, long) <= room ? long : look.text;
        }, y + plot.top, plot.bar, lane.marks);
        drawSigns(context, lane.marks, middle);
    } else if (folded.has(row.kind)) {
        const summary = summaryOf(row.kind);
        drawBars(context, summary, i => summary.tone[i], i => words.tones[summary.tone[i]],
            y + plot.top, plot.bar);
    }
}

function drawSelected(context) {
    if (selected < 0) {
        return;
    }
    const x = Math.round(xOf(atOf(timeOf[selected]))) + 0.5;
    if (x >= plot.left && x <= plot.left + plot.width + 1) {
        context.strokeStyle = colours.chosen;
        context.lineWidth = 2;
        context.beginPath();
        context.moveTo(x, AXIS_HEIGHT - 10);
        context.lineTo(x, chart.clientHeight);
        context.stroke();
    }
    const lane = lanes[laneOf(selected)];
    const index = lane === undefined ? -1 : rows.findIndex(row => row.lane === lane);
    const bar = index < 0 ? -1 : countUpTo(lane.record, selected) - 1;
    if (bar >= 0 && lane.record[bar] === selected) {
        const left = Math.max(xOf(lane.at[bar]), plot.left) + 1;
        const end = bar + 1 < lane.count ? lane.at[bar + 1] : axis.length;
        const right = Math.min(xOf(end), plot.left + plot.width) - 1;
        const y = AXIS_HEIGHT + index * plot.row - chart.scrollTop + plot.top;
        if (right > plot.left && left < plot.left + plot.width) {
            context.strokeStyle = colours.chosen;
            context.lineWidth = 2;
            context.strokeRect(left, y - 1, Math.max(right - left, 2), plot.bar + 2);
        }
    }
}

/* Makes the canvas as large as its box, in the pixels of the screen; returns its context. */
function prepared(target, width, height) {
    const ratio = window.devicePixelRatio || 1;
    const across = Math.round(width * ratio);
    const down = Math.round(height * ratio);
    if (target.width !== across || target.height !== down) {
        target.width = across;
        target.height = down;
        target.style.width = width + 'px';
        target.style.height = height + 'px';
    }
    const context = target.getContext('2d');
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    context.font = '12px ' + getComputedStyle(place).fontFamily;
    context.textBaseline = 'middle';
    return context;
}

function paintChart() {
    const context = prepared(canvas, chart.clientWidth, chart.clientHeight);
    const ticks = drawAxis(context);
    const first = Math.max(Math.floor(chart.scrollTop / plot.row), 0);
    const bottom = chart.scrollTop + chart.clientHeight;
    const last = Math.min(Math.ceil(bottom / plot.row), rows.length);
    for (let i = first; i < last; i++) {
        drawRow(context, rows[i], AXIS_HEIGHT + i * plot.row - chart.scrollTop);
        if (rows[i].cell) {
            placeCell(rows[i], rows[i].cell);
        }
    }
    drawMarkLines(context);
    drawSelected(context);
    drawAxisHead(prepared(headCanvas, chart.clientWidth, AXIS_HEIGHT), ticks);
}

/* Everything at once: what people lived through, the marks, and where the view is. */
let overviewKind = null;

function paintOverview() {
    const width = overview.clientWidth;
    const height = overview.clientHeight;
    const context = prepared(overviewCanvas, width, height);
    const now = { ...view };
    const was = plot;
    plot = { ...plot, left: 0, width };
    view.from = 0;
    view.to = axis.length;
    if (overviewKind !== null) {
        const summary = summaryOf(overviewKind);
        drawBars(context, summary, i => summary.tone[i], () => '', 4, height - 8);
    }
    const left = xOf(now.from);
    const right = Math.max(xOf(now.to), left + 3);
    context.fillStyle = colours.mark;
    let before = -9;
    for (const at of marks.at) {
        if (xOf(at) - before >= 2) {
            before = xOf(at);
            context.fillRect(before, 0, 1, height);
        }
    }
    plot = was;
    view.from = now.from;
    view.to = now.to;
    context.fillStyle = colours.faint;
    context.globalAlpha = 0.35;
    context.fillRect(0, 0, left, height);
    context.fillRect(right, 0, width - right, height);
    context.globalAlpha = 1;
    context.strokeStyle = colours.chosen;
    context.lineWidth = 2;
    context.strokeRect(left + 1, 1, Math.max(right - left - 2, 1), height - 2);
}

let isDue = false;

function draw() {
    if (!isDue) {
        isDue = true;
        requestAnimationFrame(() => {
            isDue = false;
            paintChart();
            paintOverview();
            const text = rangeText();
            if (range.textContent !== text) {
                range.textContent = text;
                const now = Math.round(timeAt(view.from) / SECOND);
                overview.setAttribute('aria-valuenow', String(now));
                overview.setAttribute('aria-valuetext', text);
            }
        });
    }
}

/* Fits everything to the width that there is. */
function measure() {
    const narrow = place.clientWidth < 560;
    place.classList.toggle('is-narrow', narrow);
    const left = narrow ? 0 : Math.min(Math.round(place.clientWidth * 0.3), 250);
    place.style.setProperty('--live-left', left + 'px');
    const row = narrow ? 42 : 26;
    const changed = row !== plot.row;
    plot = { left, row, width: Math.max(chart.clientWidth - left - 1, 10), bar: 18,
        top: narrow ? 20 : 4 };
    place.style.setProperty('--live-row', row + 'px');
    place.style.setProperty('--live-top', plot.top + 'px');
    chart.style.maxHeight = ''; /* as the sheet has it, but no row is cut in two */
    const border = chart.offsetHeight - chart.clientHeight;
    const most = parseFloat(getComputedStyle(chart).maxHeight) - border - AXIS_HEIGHT;
    if (most > row) {
        chart.style.maxHeight = border + AXIS_HEIGHT + Math.floor(most / row) * row + 'px';
    }
    if (changed || rows.length === 0) {
        layRows();
    }
    draw();
}

/* ---- Why it happened: the story of a record ---- */

function storyLine(index, isIt) {
    const kind = kindOf(index);
    const sign = words[kind] ? element('b', { class: 'live-kind live-kind-' + kind }, words[kind])
        : null;
    const basis = basisOf(index);
    const parts = [element('span', { class: 'live-time' }, clock(timeOf[index])), ' ',
        element('span', { class: 'live-who' }, whoOf(index)), ' ', sign, sign ? ' ' : null,
        element('span', { class: 'live-what' }, whatOf(index)),
        basis === '' ? null : element('span', { class: 'live-basis' }, ' [' + basis + ']')];
    const link = element('a', { href: '#r' + seqOf(index), 'aria-current': isIt ? 'true' : null },
        ...parts);
    return element('li', isIt ? { class: 'is-it' } : {}, link);
}

/* A list that shows its first lines, and more when asked. */
function longList(name, indices, isIt) {
    const list = element('ol', { class: name });
    const more = element('button', { type: 'button', class: 'live-more' });
    let shown = 0;
    const add = focus => {
        const part = indices.slice(shown, shown + PAGE_OF_EFFECTS)
            .map(i => storyLine(i, i === isIt));
        list.append(...part);
        shown += part.length;
        more.textContent = fill(words.more, { count: indices.length - shown });
        more.hidden = shown >= indices.length;
        if (focus && part.length > 0) {
            part[0].firstChild.focus();
        }
    };
    more.addEventListener('click', () => add(true));
    add(false);
    return [list, more];
}

function chainList(chain, index) {
    if (chain.length <= 2 * PAGE_OF_EFFECTS) {
        const list = element('ol', { class: 'live-causes' });
        list.append(...chain.map(i => storyLine(i, i === index)));
        return [list];
    }
    return longList('live-causes', chain, index);
}

/* Of a record that began a bar: how long that was, and the record that ended it. */
function lastedOf(index) {
    const lane = lanes[laneOf(index)];
    const bar = lane === undefined ? -1 : countUpTo(lane.record, index) - 1;
    if (bar < 0 || lane.record[bar] !== index) {
        return [];
    }
    const length = shortSpan(barTo(lane, bar) - barFrom(lane, bar));
    if (bar + 1 === lane.count) {
        return [element('p', {}, fill(words.lastedToEnd, { span: length }))];
    }
    const list = element('ol', { class: 'live-ended' }, storyLine(lane.record[bar + 1], false));
    return [element('p', {}, fill(words.lasted, { span: length })), list];
}

function tellStory(index) {
    const chain = chainOf(index);
    const effects = effectsOf(index);
    const heading = element('h3', { id: 'live-story-title', tabindex: '-1' },
        fill(words.story, { seq: seqOf(index) }), ': ', clock(timeOf[index]), ' ', whoOf(index));
    const close = button('close', ['\u00d7'], () => unselect(true), { class: 'live-close' });
    const sentence = element('p', { class: 'live-sentence' }, whatOf(index));
    if (basisOf(index) !== '') {
        sentence.append(element('span', { class: 'live-basis' }, ' [' + basisOf(index) + ']'));
    }
    story.setAttribute('aria-labelledby', 'live-story-title');
    story.replaceChildren(element('header', {}, heading, close), sentence, ...lastedOf(index),
        element('h4', {}, words.causes),
        ...(chain.length === 1 ? [element('p', {}, words.noCause)] : chainList(chain, index)),
        element('h4', {}, words.effects),
        ...(effects.length === 0 ? [element('p', {}, words.noEffect)]
            : longList('live-effects', effects, -1)));
    story.hidden = false;
    story.scrollTop = 0;
}

/* Shows the lane and the time of a record. */
function revealRecord(index) {
    const mark = marks.record.indexOf(index);
    const lane = mark >= 0 && marks.lane[mark] >= 0 ? marks.lane[mark] : laneOf(index);
    if (lane >= 0 && folded.has(lanes[lane].kind)) {
        toggleGroup(lanes[lane].kind, false);
    }
    if (lane >= 0 && lanes[lane].idle && !withIdle && idleBox) {
        idleBox.checked = true;
        withIdle = true;
        layRows();
    }
    const row = rows.findIndex(one => mark >= 0 ? one.is === 'marks'
        : lane >= 0 && one.lane === lanes[lane]);
    if (row >= 0) {
        setActive(row, mark >= 0 ? mark : Math.max(countUpTo(lanes[lane].record, index) - 1, 0),
            false);
        revealRow(row);
    }
    reveal(atOf(timeOf[index]));
    draw();
}

/* Selects a record: tells its story, and shows where it is. `how.focus`: goes to the story;
 * `how.quiet`: the address says so already. */
function select(index, how) {
    selected = index;
    if (!how.quiet && location.hash !== '#r' + seqOf(index)) {
        history.pushState(null, '', '#r' + seqOf(index));
    }
    tellStory(index);
    revealRecord(index);
    told.textContent = fill(words.selected, {
        seq: seqOf(index), time: clock(timeOf[index]), who: whoOf(index), what: whatOf(index),
    });
    if (how.focus) {
        place.scrollIntoView({ block: 'nearest' });
        story.scrollIntoView({ block: 'nearest' });
        document.getElementById('live-story-title').focus({ preventScroll: true });
    }
}

function unselect(focus) {
    const was = story.contains(document.activeElement);
    selected = -1;
    story.hidden = true;
    if (/^#r\d+$/.test(location.hash)) {
        history.pushState(null, '', '#timeline');
    }
    if (focus && was) {
        setActive(active.row, active.item, true);
    }
    draw();
}

/* Does what the address says. */
function follow() {
    const wanted = /^#r(\d{1,15})$/.exec(location.hash);
    const index = wanted === null ? -1 : indexOf(Number(wanted[1]));
    if (index >= 0 && index !== selected) {
        select(index, { focus: true, quiet: true });
    } else if (wanted !== null && index < 0) {
        told.textContent = fill(words.unknown, { seq: wanted[1] });
    } else if (wanted === null && selected >= 0) {
        selected = -1;
        story.hidden = true;
        draw();
    }
}

/* ---- What the pointer and the keys do ---- */

/* The row and item under a point of the chart; a sign wins over the bar beneath it. */
function hit(x, y) {
    const index = Math.floor((y + chart.scrollTop - AXIS_HEIGHT) / plot.row);
    const row = y < AXIS_HEIGHT ? undefined : rows[index];
    if (row === undefined || x < plot.left) {
        return { row, index, item: -1 };
    }
    const at = atX(x);
    const near = 8 * (view.to - view.from) / plot.width;
    if (row.is === 'group') {
        return { row, index, item: -1 };
    }
    if (row.is === 'lane') {
        const mark = row.lane.marks.find(i => Math.abs(marks.at[i] - at) < near);
        if (mark !== undefined) {
            const marksRow = rows.findIndex(one => one.is === 'marks');
            return { row: rows[marksRow], index: marksRow, item: mark };
        }
        return { row, index, item: row.lane.count === 0 ? -1 : itemNear(row, at) };
    }
    const item = itemNear(row, at);
    return { row, index, item: Math.abs(marks.at[item] - at) < near ? item : -1 };
}

const offset = event => {
    const box = chart.getBoundingClientRect();
    return { x: event.clientX - box.left - chart.clientLeft, y: event.clientY - box.top -
        chart.clientTop };
};

function showTip([head, ...rest], x, y) {
    tip.replaceChildren(element('b', {}, head), ...rest.flatMap(text => [element('br'), text]));
    tip.hidden = false;
    const box = place.getBoundingClientRect();
    const left = Math.min(Math.max(x - box.left + 14, 0), box.width - tip.offsetWidth);
    tip.style.left = Math.max(left, 0) + 'px';
    const below = y - box.top + 18;
    const hasRoom = y + 18 + tip.offsetHeight < window.innerHeight;
    tip.style.top = (hasRoom ? below : y - box.top - tip.offsetHeight - 12) + 'px';
}

const pointers = new Map();
let gesture = null;

function beginGesture(event) {
    if (event.pointerType === 'mouse' && event.button !== 0) {
        return;
    }
    const { x, y } = offset(event);
    if (x > chart.clientWidth) {
        return; /* the scroll bar */
    }
    pointers.set(event.pointerId, { x, y });
    if (pointers.size === 2) {
        const [a, b] = [...pointers.values()];
        gesture = { is: 'pinch', a: atX(a.x), b: atX(b.x) };
    } else if (pointers.size === 1) {
        const draws = event.shiftKey || (y < AXIS_HEIGHT && event.pointerType === 'mouse');
        gesture = { is: draws ? 'stretch' : 'pan', x, y, at: atX(x), moved: false };
    }
}

function moveGesture(event) {
    if (!pointers.has(event.pointerId) || gesture === null) {
        return;
    }
    const { x, y } = offset(event);
    pointers.set(event.pointerId, { x, y });
    if (gesture.is === 'pinch') {
        const [a, b] = [...pointers.values()].map(pointer => pointer.x);
        if (Math.abs(a - b) > 8) {
            const length = Math.abs((gesture.a - gesture.b) / (a - b)) * plot.width;
            const middle = (gesture.a + gesture.b) / 2;
            const from = middle - ((a + b) / 2 - plot.left) / plot.width * length;
            show(from, from + length);
        }
        gesture.moved = true;
        return;
    }
    if (!gesture.moved && Math.hypot(x - gesture.x, y - gesture.y) < 5) {
        return;
    }
    if (!gesture.moved) {
        gesture.moved = true;
        chart.setPointerCapture(event.pointerId);
        tip.hidden = true;
    }
    if (gesture.is === 'pan') {
        const by = gesture.at - atX(x);
        show(view.from + by, view.to + by);
    } else {
        stretch.hidden = false;
        stretch.style.left = Math.max(Math.min(x, gesture.x), plot.left) + 'px';
        stretch.style.width = Math.abs(x - Math.max(gesture.x, plot.left)) + 'px';
        stretch.style.top = chart.scrollTop + 'px';
        stretch.style.height = chart.clientHeight + 'px';
    }
}

function endGesture(event) {
    const pointer = pointers.get(event.pointerId);
    pointers.delete(event.pointerId);
    if (pointer === undefined || gesture === null) {
        return;
    }
    stretch.hidden = true;
    const done = gesture;
    gesture = pointers.size > 0 ? { is: 'over', moved: true } : null;
    if (event.type === 'pointercancel') {
        return;
    }
    if (done.is === 'stretch' && done.moved) {
        const at = atX(pointer.x);
        if (Math.abs(pointer.x - done.x) > 4) {
            show(Math.min(at, done.at), Math.max(at, done.at));
        }
    } else if (!done.moved && done.is !== 'pinch') {
        press(pointer.x, pointer.y);
    }
}

/* A click or tap. */
function press(x, y) {
    const { row, index, item } = hit(x, y);
    if (row === undefined) {
        return;
    }
    if (row.is === 'group') {
        setActive(index, 0, false);
        toggleGroup(row.kind);
        setActive(active.row, 0, true);
    } else if (item >= 0) {
        setActive(index, item, true);
        select(recordOf(row, item), {});
    }
}

function hover(event) {
    if (event.pointerType !== 'mouse' || pointers.size > 0) {
        return;
    }
    const { x, y } = offset(event);
    const { row, item } = hit(x, y);
    if (row !== undefined && item >= 0) {
        showTip(sayItem(row, item), event.clientX, event.clientY);
        return;
    }
    const piece = countUpTo(axis.at, atX(x)) - 1;
    if (x > plot.left && axis.folded[piece]) {
        const from = axis.time[piece];
        const to = piece + 1 < axis.time.length ? axis.time[piece + 1] : axis.end;
        const length = shortSpan(to - from);
        showTip([fill(words.quiet, { span: length }),
            fill(words.stretch, { from: clock(from), to: clock(to), span: length })],
        event.clientX, event.clientY);
    } else {
        tip.hidden = true;
    }
}

function wheel(event) {
    if (event.ctrlKey || event.metaKey) {
        event.preventDefault();
        zoom(Math.exp(Math.max(Math.min(event.deltaY, 100), -100) / 200), atX(offset(event).x));
    } else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
        event.preventDefault();
        pan((event.shiftKey && event.deltaX === 0 ? event.deltaY : event.deltaX) / plot.width);
    }
    tip.hidden = true;
}

/* Keys that mean the same wherever the focus is in the timeline. */
function commonKey(event) {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step !== undefined && event.shiftKey) {
        pan(step / 8);
    } else if (event.key === '+' || event.key === '=') {
        zoom(0.5, focusedAt());
    } else if (event.key === '-' || event.key === '_') {
        zoom(2, focusedAt());
    } else if (event.key === '0') {
        show(0, axis.length);
    } else if (event.key === 'n' || event.key === 'p') {
        jumpToEvent(event.key === 'n' ? 1 : -1);
    } else if (event.key === 'PageDown' || event.key === 'PageUp') {
        jumpToBusy(event.key === 'PageDown' ? 1 : -1);
    } else if (event.key === 'Escape' && !tip.hidden) {
        tip.hidden = true;
    } else if (event.key === 'Escape' && !story.hidden) {
        unselect(true);
    } else {
        return false;
    }
    return true;
}

/* Zooming by key keeps what has the focus where it is. */
function focusedAt() {
    const row = rows[active.row];
    if (row && row.cell && document.activeElement === row.cell) {
        const begin = itemAt(row, row.item);
        if (begin >= view.from && begin <= view.to) {
            return begin;
        }
    }
    return undefined;
}

function gridKey(event) {
    const row = rows[active.row];
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const up = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    const enter = event.key === 'Enter' || event.key === ' ';
    if (up !== undefined) {
        const next = active.row + up;
        if (next >= 0 && next < rows.length) {
            const at = row.cell ? Math.min(Math.max(itemAt(row, row.item), view.from), view.to)
                : (view.from + view.to) / 2;
            setActive(next, rows[next].cell ? itemNear(rows[next], at) : 0, true);
            tell();
        }
    } else if (row.is === 'group' && (step !== undefined || enter)) {
        toggleGroup(row.kind, enter ? undefined : step < 0);
        setActive(active.row, 0, true);
    } else if (row.cell && (step !== undefined || event.key === 'Home' || event.key === 'End')) {
        const last = itemsOf(row) - 1;
        const item = event.key === 'Home' ? 0 : event.key === 'End' ? last : row.item + step;
        setActive(active.row, Math.min(Math.max(item, 0), last), true);
        tell();
    } else if (row.cell && enter) {
        select(recordOf(row, row.item), { focus: true });
    } else {
        return false;
    }
    return true;
}

/* Shows what has the focus as the pointer would. */
function tell() {
    const row = rows[active.row];
    if (row.cell && row.item >= 0) {
        const box = row.cell.getBoundingClientRect();
        showTip(sayItem(row, row.item), box.left - 14, box.bottom - 10);
    } else {
        tip.hidden = true;
    }
}

function overviewKey(event) {
    const step = { ArrowLeft: -1, ArrowRight: 1, ArrowDown: -1, ArrowUp: 1 }[event.key];
    if (step !== undefined) {
        pan(step / 8);
    } else if (event.key === 'Home') {
        show(0, view.to - view.from);
    } else if (event.key === 'End') {
        show(axis.length - (view.to - view.from), axis.length);
    } else {
        return false;
    }
    return true;
}

function key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) {
        return;
    }
    const inGrid = grid.contains(event.target);
    const isField = event.target instanceof HTMLInputElement;
    const inStory = story.contains(event.target);
    if ((!isField && !(inStory && /^Page|^Arrow/.test(event.key)) && commonKey(event)) ||
        (inGrid && gridKey(event)) || (event.target === overview && overviewKey(event))) {
        event.preventDefault();
        event.stopPropagation();
    }
}

/* The window in the overview goes where the pointer is. */
function dragOverview(event) {
    if (event.type === 'pointerdown' || (event.buttons & 1) === 1) {
        overview.setPointerCapture(event.pointerId);
        const box = overview.getBoundingClientRect();
        const at = (event.clientX - box.left) / box.width * axis.length;
        const half = (view.to - view.from) / 2;
        show(at - half, at + half);
    }
}

/* ---- Links: what tells of a record leads to its story ---- */

function linkPage() {
    for (const one of document.querySelectorAll('[data-seq]')) {
        const seq = Number(one.dataset.seq);
        const before = one.previousElementSibling;
        if (one.closest('svg, #timeline') || indexOf(seq) < 0) {
            continue;
        }
        if (one.tagName === 'A') {
            one.href = '#r' + seq;
            continue;
        }
        const isSaid = before !== null && before.dataset.seq === one.dataset.seq;
        if (isSaid || one.textContent.trim() === '' || one.querySelector('a, button, input')) {
            continue;
        }
        const link = element('a', { class: 'live-link', href: '#r' + seq });
        link.append(...one.childNodes);
        one.append(link);
    }
    document.addEventListener('click', event => {
        const link = event.target.closest ? event.target.closest('a[href^="#r"]') : null;
        const seq = link === null ? null : /^#r(\d{1,15})$/.exec(link.getAttribute('href'));
        const plain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey;
        if (seq !== null && plain && indexOf(Number(seq[1])) >= 0) {
            event.preventDefault();
            select(indexOf(Number(seq[1])), { focus: true });
        }
    });
}

/* ---- The beginning ---- */

function makeLegend() {
    tones.forEach((tone, i) => {
        const swatch = element('canvas', { class: 'live-swatch', 'aria-hidden': 'true' });
        legend.append(element('li', {}, swatch, ' ', words.tones[i]));
    });
    for (const sign of ['fault', 'repair', 'action']) {
        const swatch = element('canvas', { class: 'live-swatch', 'aria-hidden': 'true' });
        legend.append(element('li', {}, swatch, ' ', words[sign]));
    }
}

function paintLegend() {
    legend.querySelectorAll('canvas').forEach((swatch, i) => {
        const context = prepared(swatch, 22, 14);
        if (i < tones.length) {
            drawBar(context, i, 0, 0, 22, 14, true);
        } else {
            drawSign(context, ['fault', 'repair', 'action'][i - tones.length], 11, 7, 5);
        }
    });
}

let idleBox = null;

function makeTools(foldFirst) {
    const group = (...inside) => element('span', { class: 'live-set' }, ...inside);
    const tools = element('div', { class: 'live-tools', role: 'group', 'aria-label': words.tools },
        group(button('zoomOut', ['\u2212'], () => zoom(2)),
            button('zoomIn', ['+'], () => zoom(0.5)),
            button('fit', [words.fit], () => show(0, axis.length))),
        group(button('eventBefore', ['\u2039', wordsOf('eventBefore')], () => jumpToEvent(-1)),
            button('eventAfter', [wordsOf('eventAfter'), '\u203a'], () => jumpToEvent(1))));
    if (quiet.length > 0) {
        if (busy.length > 1) {
            tools.append(group(
                button('busyBefore', ['\u00ab', wordsOf('busyBefore')], () => jumpToBusy(-1)),
                button('busyAfter', [wordsOf('busyAfter'), '\u00bb'], () => jumpToBusy(1))));
        }
        const [label] = checkbox(words.fold, foldFirst, fold => {
            const from = timeAt(view.from);
            const to = timeAt(view.to);
            makeAxis(fold);
            placeAll();
            show(atOf(from), atOf(to));
        });
        tools.append(label);
    }
    const idle = lanes.filter(lane => lane.idle).length;
    if (idle > 0 && idle < lanes.length) {
        const [label, box] = checkbox(fill(words.idle, { count: idle }), false, on => {
            withIdle = on;
            layRows();
            draw();
        });
        idleBox = box;
        tools.append(label);
    } else {
        withIdle = true;
    }
    tools.append(helpButton);
    return tools;
}

function listen() {
    chart.addEventListener('pointerdown', beginGesture);
    chart.addEventListener('pointermove', moveGesture);
    chart.addEventListener('pointermove', hover);
    chart.addEventListener('pointerup', endGesture);
    chart.addEventListener('pointercancel', endGesture);
    chart.addEventListener('pointerleave', () => {
        tip.hidden = true;
    });
    chart.addEventListener('wheel', wheel, { passive: false });
    chart.addEventListener('scroll', () => {
        tip.hidden = true;
        draw();
    });
    grid.addEventListener('focusin', event => {
        const to = event.target;
        const index = rows.findIndex(row => row.cell === to || row.header === to);
        if (index >= 0 && index !== active.row) {
            setActive(index, Math.max(rows[index].item, 0), false);
        }
        if (event.target.matches(':focus-visible')) {
            revealRow(active.row);
            if (rows[active.row].cell) {
                reveal(itemAt(rows[active.row], rows[active.row].item));
            }
            tell();
        }
    });
    grid.addEventListener('focusout', () => {
        tip.hidden = true;
    });
    overview.addEventListener('pointerdown', dragOverview);
    overview.addEventListener('pointermove', dragOverview);
    place.addEventListener('keydown', key);
    window.addEventListener('popstate', follow);
    window.addEventListener('hashchange', follow);
    new ResizeObserver(measure).observe(chart);
    for (const query of ['(prefers-color-scheme: dark)', '(prefers-contrast: more)']) {
        matchMedia(query).addEventListener('change', () => {
            readColours();
            paintLegend();
            draw();
        });
    }
}

function begin() {
    const all = quiet.reduce((sum, [from, to]) => sum + to - from, 0);
    const foldFirst = all > 0.4 * data.horizon;
    makeAxis(foldFirst);
    placeAll();
    view.to = axis.length;
    overviewKind = [0, 1, 2, 3].find(kind => lanes.some(lane => lane.kind === kind));
    overviewKind = overviewKind === undefined ? null : overviewKind;
    document.documentElement.classList.add('is-live');
    place.parentElement.classList.add('has-live');
    makeLegend();
    place.append(makeTools(foldFirst), helpText, overview, chart, range, legend, story, tip, told);
    readColours();
    paintLegend();
    measure();
    listen();
    linkPage();
    follow();
}

begin();
})();
