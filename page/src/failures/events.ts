/** Failures, repairs and planned work on the timeline: the actions of the scenario. */
import type { Cluster, Component, Fault } from '../program/cluster';
import type { Result } from '../program/result';
import { type Action, isEqual, type JsonObject, type Scenario } from '../state/scenario';
import { duration, seconds } from './duration';

/** The first failure happens when everything has started. */
const START = 600;
/** A further event comes later by this. */
const GAP = 600;
/** How long the run goes on after the last event, unless consequences are still to come. */
const REST = 3600;

interface Timed {
    readonly action: Action;
    /** Seconds since the start of the run; undefined if the action waits for a condition. */
    readonly time: number | undefined;
}

interface Described {
    readonly title: string;
    /** A repair also ends planned work. */
    readonly kind: 'failure' | 'work' | 'repair';
    readonly component: Component | undefined;
    /** What the action is, or what it ends. */
    readonly fault: Fault | undefined;
}

export interface Event extends Described, Timed {
    readonly index: number;
    /** Seconds on the clock of the result. */
    readonly at: number;
}

function timeOf(actions: readonly Action[], action: Action): number | undefined {
    const before = actions.find(({ id }) => id !== undefined && id === action.after);
    if (!before) {
        return action.when ? undefined : seconds(action.at ?? '0s');
    }
    const time = timeOf(actions, before);
    return time === undefined || action.when ? undefined : time + seconds(action.delay ?? '0s');
}

function timed({ actions }: Scenario): readonly Timed[] {
    return actions.map((action) => ({ action, time: timeOf(actions, action) }));
}

function timesOf(all: readonly Timed[]): readonly number[] {
    return all.flatMap(({ time }) => (time === undefined ? [] : [time]));
}

/** True if the scenario's action is this one of the program's list. */
function isSame(action: Action, listed: JsonObject | null | undefined): boolean {
    const members = Object.entries(listed ?? {});
    return members.length > 0 && members.every(([name, value]) => isEqual(action[name], value));
}

/** An action that no menu offers is called as on the command line: "Stop-ClusterNode Cluster1". */
function spelling({ id, at, after, delay, ...action }: Action): string {
    const { do: verb, ...operands } = action;
    return [verb, ...Object.values(operands).filter((one) => typeof one === 'string')].join(' ');
}

function describe(action: Action, all: readonly Timed[], cluster: Cluster): Described {
    const listed = cluster.components.flatMap((component) => [
        ...component.operations.map((fault) => ({ component, fault, kind: 'work' as const })),
        ...component.faults.map((fault) => ({ component, fault, kind: 'failure' as const })),
    ]);
    const own = listed.find(({ fault }) => isSame(action, fault.action));
    if (own) {
        return { ...own, title: `${own.component.name}: ${own.fault.title}` };
    }
    const ended = listed.filter(({ fault }) => isSame(action, fault.repair));
    const { component, fault } =
        ended.find((one) => all.some((other) => isSame(other.action, one.fault.action))) ??
        ended[0] ??
        {};
    const title = component && `${component.name}: ${fault?.repairTitle ?? 'Repair'}`;
    return { component, fault, kind: fault ? 'repair' : 'work', title: title ?? spelling(action) };
}

/** With a result, the events are on its clock, and those with a condition have their time. */
export function eventsOf(scenario: Scenario, cluster: Cluster, result?: Result): readonly Event[] {
    const all = timed(scenario);
    const zero = (result?.fault_us ?? 0) / 1e6;
    return all.map(({ action, time }, index) => {
        const done = result?.timeline.find(({ who }) => who === `action ${action.id ?? ''}`);
        const at = (time ?? (done ? done.t_us / 1e6 : zero)) - zero;
        return { index, action, time, at, ...describe(action, all, cluster) };
    });
}

/** The failures and planned work that could be ended, but that no later event ends. */
export function openEvents(events: readonly Event[]): readonly Event[] {
    const isEnded = ({ fault, at, index }: Event) =>
        events.some(
            (one) => one.index !== index && one.at >= at && isSame(one.action, fault?.repair),
        );
    return events.filter((one) => one.kind !== 'repair' && one.fault?.repair && !isEnded(one));
}

/** "Cluster1: Power loss, then SQL Server: Process ends (3 times)" */
function titleOf(all: readonly Timed[], cluster: Cluster): string {
    const titles = all
        .map(({ action }) => describe(action, all, cluster))
        .flatMap(({ kind, title }) => (kind === 'repair' ? [] : [title]));
    const counted = [...new Set(titles)].map((title) => {
        const count = titles.filter((one) => one === title).length;
        return count > 1 ? `${title} (${count} times)` : title;
    });
    return counted.join(', then ') || 'No failure';
}

/** The scenario with these actions: the first at its usual time, the end late enough. */
function withEvents(scenario: Scenario, all: readonly Timed[], cluster: Cluster): Scenario {
    const times = timesOf(all);
    const shift = times.length ? START - Math.min(...times) : 0;
    const last = Math.max(START, ...times.map((time) => time + shift));
    // What the file said and expected of the old events isn't true of the new ones.
    const { description, expect, ...rest } = scenario;
    return {
        ...rest,
        title: titleOf(all, cluster),
        until: duration(last + REST),
        actions: all.map(({ action, time }) => {
            const { after, delay, ...plain } = action;
            return time === undefined ? action : { ...plain, at: duration(time + shift) };
        }),
    };
}

/** Adds one of the program's actions: `time` seconds into the run, or after the last event. */
export function addEvent(
    scenario: Scenario,
    listed: JsonObject,
    cluster: Cluster,
    time?: number,
): Scenario {
    const all = timed(scenario);
    const last = Math.max(START - GAP, ...timesOf(all));
    const numbers = all.map(({ action }) => Number(/^event(\d+)$/.exec(action.id ?? '')?.[1] ?? 0));
    const id = `event${Math.max(0, ...numbers) + 1}`;
    // As with `run --fault`: that an event changes nothing is an answer, not an error.
    const action = { id, do: '', ...listed, mayHaveNoEffect: true };
    return withEvents(scenario, [...all, { action, time: time ?? last + GAP }], cluster);
}

export function removeEvent(scenario: Scenario, index: number, cluster: Cluster): Scenario {
    const rest = timed(scenario).filter((_, other) => other !== index);
    return withEvents(scenario, rest, cluster);
}

/** Moves an event to `at` seconds on the clock of the result. */
export function moveEvent(scenario: Scenario, event: Event, at: number, cluster: Cluster) {
    const time = (event.time ?? 0) + at - event.at;
    const moved = timed(scenario).map((one, at) => (at === event.index ? { ...one, time } : one));
    return withEvents(scenario, moved, cluster);
}
