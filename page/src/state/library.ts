/** What the page knows of the library in scenarios/. It is read when the page is built. */
import paused from '../../../scenarios/xprotect-configuration/xp-configuration-paused.json';
import diskLost from '../../../scenarios/xprotect/xp-disk-lost.json';
import restart from '../../../scenarios/xprotect/xp-node-restart.json';
import crashes from '../../../scenarios/xprotect/xp-six-hour-threshold.json';
import { type Action, type Design, FIRST, isEqual, type Scenario } from './scenario';

const DESIGNS = import.meta.glob<Design>('../../../scenarios/designs/*.json', {
    eager: true,
    import: 'default',
});

/** The design that a scenario of the library means by a path such as "../designs/xprotect.json". */
export function libraryDesign(path: string): Design | undefined {
    const [, name = ''] = /(?:^|[\\/])designs[\\/]([^\\/]+)$/.exec(path) ?? [];
    return DESIGNS[`../../../scenarios/designs/${name}`];
}

/** Nothing is lost if such a design is replaced. */
export function isExample(design: Design): boolean {
    return Object.values(DESIGNS).some((one) => isEqual(one, design));
}

interface File {
    readonly title: string;
    readonly design: string;
    readonly until: string;
    readonly actions: readonly unknown[];
}

/** Without what the file expects and says of the outcome: users go on to change the scenario. */
function exampleOf({ title, design, until, actions }: File): Scenario {
    return {
        title: title.replace(/: .*/, ''),
        design: libraryDesign(design) ?? {},
        until,
        actions: actions as Action[],
    };
}

/** The main scenarios of Milestone's guide, by the words on their buttons. */
export const EXAMPLES: Readonly<Record<string, Scenario>> = {
    'Restart both nodes': exampleOf(restart),
    'Lose the database disk': exampleOf(diskLost),
    'Reach the failover limit': exampleOf(crashes),
    'Change the configuration': exampleOf(paused),
};

function startWith(name: string): Scenario {
    return { ...FIRST, design: libraryDesign(`designs/${name}.json`) ?? {} };
}

/** Designs of other kinds, without a failure. */
export const EXAMPLE_DESIGNS: Readonly<Record<string, Scenario>> = {
    'Hospital on two hosts': startWith('hospital'),
    'Airport with two rooms': startWith('airport'),
    'One virtual server': startWith('virtual-server'),
    'Management Server Failover': startWith('failover-pair'),
};
