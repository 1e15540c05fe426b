/** Break components of the cluster, and see who is affected and for how long. */
import { useMemo, useState } from 'preact/hooks';
import { Diagram } from '../diagram/diagram';
import { ErrorNote } from '../parts/error-note';
import type { Cluster, Component } from '../program/cluster';
import { Cancelled } from '../program/lane';
import { placedDesignOf } from '../state/changes';
import type { Scenario } from '../state/scenario';
import type { View } from '../view';
import { clock } from './duration';
import { addEvent, eventsOf, moveEvent, removeEvent } from './events';
import { Examples } from './examples';
import './failures.css';
import { FaultMenu } from './fault-menu';
import { Headline } from './headline';
import { ReplayNotice } from './replay-notice';
import { Results, rowsOf } from './results';
import { movedAt, outagesOf, statusesAt } from './statuses';
import { Notices, Story } from './story';
import { axisOf } from './timeline/axis';
import { Timeline } from './timeline/timeline';
import { Unrepaired, unrepairedOf } from './unrepaired';
import { useMoment } from './use-moment';
import { type Shown, useCluster, useResult, useWarmUp, withConsequences } from './use-results';

interface Opened {
    readonly component: Component;
    readonly button: HTMLElement;
}

export function Failures({ program, scenario, change }: View) {
    const design = useMemo(() => placedDesignOf(scenario), [scenario.design, scenario.changes]);
    const { cluster, error } = useCluster(program, design);
    const answer = useResult(program, scenario);
    useWarmUp(program, scenario, cluster);
    const message = error ?? answer.error;
    const instead = answer.shown ? ' The page shows the last result.' : '';
    return (
        <>
            {message && (
                <ErrorNote
                    title={`This can't be simulated.${instead} Undo takes the change back.`}
                    text={message}
                />
            )}
            {cluster && (
                <Broken
                    {...{ program, cluster, change }}
                    scenario={(message ? answer.shown?.scenario : undefined) ?? scenario}
                    shown={answer.shown}
                />
            )}
        </>
    );
}

interface Props extends Pick<View, 'program' | 'scenario' | 'change'> {
    readonly cluster: Cluster;
    readonly shown: Shown | undefined;
}

function Broken({ program, scenario, change, cluster, shown }: Props) {
    const [opened, setOpened] = useState<Opened>();
    const [isPicking, setIsPicking] = useState(false);
    const [showsAll, setShowsAll] = useState(false);
    const result = shown?.result;
    const events = shown ? eventsOf(shown.scenario, cluster, result) : [];
    const unrepaired = result && unrepairedOf(result, events);
    const axis = result ? axisOf(result, events) : { start: 0, end: 0, ticks: [] };
    const named = result ? (result.summary.moment_us - result.fault_us) / 1e6 : 0;
    const [chosen, setMoment] = useMoment(shown?.scenario, named);
    const moment = chosen ?? named;
    const rows = result ? rowsOf(result, showsAll) : [];
    const apply = (next: Scenario) => {
        setOpened(undefined);
        setIsPicking(false);
        // If the program can't run at all, the next command says so.
        withConsequences(program, next).then(change, (error: unknown) => {
            if (!(error instanceof Cancelled)) {
                change(next);
            }
        });
    };
    const time_us = Math.round((result?.fault_us ?? 0) + moment * 1e6);
    const scene = {
        statuses: statusesAt(cluster, result, time_us),
        moved: movedAt(result, time_us),
        outages: outagesOf(result),
        selected: opened?.component.id,
        choose: (component: Component, button: HTMLElement) => {
            setOpened({ component, button });
        },
    };
    return (
        <div class={`failures ${result ? 'broken' : 'calm'}`}>
            <Headline summary={result?.summary} isPicking={isPicking} />
            {!scenario.actions.length && <Examples {...{ program, scenario, change }} />}
            {result && <Notices summary={result.summary} />}
            {shown && <ReplayNotice scenario={shown.scenario} />}
            {unrepaired && (
                <Unrepaired
                    event={unrepaired}
                    repair={(steps, at) => {
                        apply(addEvent(scenario, steps, cluster, at));
                    }}
                />
            )}
            <div class="stage">
                <figure>
                    <Diagram cluster={cluster} scene={scene} />
                    {result && (
                        <figcaption>
                            {chosen === undefined ? result.summary.moment : `At ${clock(chosen)}`}
                        </figcaption>
                    )}
                </figure>
                {shown && (
                    <Results
                        {...{ ...shown, rows, showsAll, setShowsAll, change }}
                        isCurrent={shown.scenario === scenario}
                    />
                )}
            </div>
            {result && (
                <Timeline
                    {...{ result, rows, events, unrepaired, axis, moment, setMoment }}
                    onMove={(event, at) => {
                        apply(moveEvent(scenario, event, at, cluster));
                    }}
                    onRemove={(event) => {
                        apply(removeEvent(scenario, event, cluster));
                    }}
                    onAdd={() => {
                        setIsPicking(true);
                        scrollTo({ top: 0 });
                        document.querySelector<HTMLElement>('.diagram .cover')?.focus();
                    }}
                />
            )}
            {result && <Story result={result} setMoment={setMoment} />}
            {opened && (
                <FaultMenu
                    {...{ cluster, events }}
                    component={opened.component}
                    owner={opened.button}
                    onAdd={(steps) => {
                        apply(addEvent(scenario, steps, cluster));
                        scrollTo({ top: 0 });
                    }}
                    onRemove={(event) => {
                        apply(removeEvent(scenario, event, cluster));
                    }}
                    onClose={() => {
                        setOpened(undefined);
                    }}
                />
            )}
        </div>
    );
}
