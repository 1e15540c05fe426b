/** The cluster's design: a form for the essentials, or all of it as JSON, beside the diagram. */
import { useState } from 'preact/hooks';
import { Diagram } from '../diagram/diagram';
import { useCluster } from '../failures/use-results';
import { ErrorNote } from '../parts/error-note';
import type { Component } from '../program/cluster';
import type { View } from '../view';
import './design.css';
import { Downtime } from './downtime';
import { Editor, type Wanted } from './editor';
import { Choice } from './fields';
import { Form } from './form';
import { rowsOf } from './recorders/rows';
import { Review } from './review';

const WAYS = { form: 'Essentials', json: 'JSON' };

export function Design(view: View) {
    const { program, scenario } = view;
    const [way, setWay] = useState('form');
    const [wanted, setWanted] = useState<Wanted>();
    const [recorder, setRecorder] = useState<{ name: string }>();
    const { cluster, error } = useCluster(program, scenario.design);
    const show = (next: Wanted) => {
        setWay('json');
        setWanted(next);
    };
    const scene = {
        statuses: new Map(),
        outages: new Map(),
        selected: undefined,
        hasMenus: false,
        choose: ({ name }: Component) => {
            if (way === 'form' && rowsOf(scenario.design).some((row) => row.Recorder === name)) {
                setRecorder({ name });
            } else {
                show({ name });
            }
        },
    };
    return (
        <div class={way === 'json' ? 'design json' : 'design'}>
            <Downtime {...view} />
            <div class="inputs">
                <Choice label="Edit as" class="ways" choices={WAYS} value={way} onChange={setWay} />
                {way === 'json' ? (
                    <Editor {...view} wanted={wanted} />
                ) : (
                    cluster && <Form {...view} cluster={cluster} wanted={recorder} />
                )}
            </div>
            <div class="outcome">
                {error && <ErrorNote title="The design has errors." text={error} />}
                {cluster && <Diagram cluster={cluster} scene={scene} />}
                <Review {...view} onShow={show} />
            </div>
        </div>
    );
}
