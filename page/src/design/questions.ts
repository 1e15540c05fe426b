/** What the form asks about a design with places or hosts. */
import { type Design, textOf } from '../state/scenario';
import { hostsOf, mainPlacesOf, placesOf, recordersOf } from './domains';
import {
    controlRoomOf,
    hasMirrorWitness,
    hasShareWitness,
    nodePlacesOf,
    NOWHERE,
    THIRD,
} from './edits/whereabouts';
import type { Choices } from './fields';

/** Without choices, it is a number. The choices "false" and "true" are those of a flag. */
export type Field = readonly [
    option: string,
    label: string,
    choices?: Choices | undefined,
    help?: string,
];

const DECIDED = 'which side goes on without the other';

function witnessQuestion(design: Design, places: Choices, type: string): readonly Field[] {
    const witnesses = [
        ...(hasShareWitness(design) ? ['the file share witness'] : []),
        ...(hasMirrorWitness(design) ? ["the mirror's witness"] : []),
    ];
    const one = hasShareWitness(design) ? 'the witness' : "the mirror's witness";
    const label = witnesses.length > 1 ? 'Where are the witnesses?' : `Where is ${one}?`;
    const help = `The place of ${witnesses.join(' and ')} decides ${DECIDED}.`;
    const choices = { [THIRD]: `A third ${type}`, ...places };
    return witnesses.length ? [['witness-in', label, choices, help]] : [];
}

export function nodeQuestions(design: Design): readonly Field[] {
    const [first, second] = nodePlacesOf(design);
    const choices = first && second && { false: first, true: `${first} and ${second}` };
    return choices ? [['nodes-apart', 'Where are the nodes?', choices]] : [];
}

export function placeQuestions(design: Design): readonly Field[] {
    const names = mainPlacesOf(design);
    const type = textOf(placesOf(design).find(({ Name }) => Name === names[0])?.Type).toLowerCase();
    const places = Object.fromEntries(names.entries());
    const operators: Field = [
        'control-room',
        'Where is the control room?',
        { ...places, [NOWHERE]: 'Not described' },
    ];
    const routes: Field = ['routes', `Links between the ${type}s`, { 1: 'One', 2: 'Two routes' }];
    return names.length < 2
        ? []
        : [
              ...witnessQuestion(design, places, type),
              ...(controlRoomOf(design) === undefined ? [] : [operators]),
              ...(type === 'rack' ? [] : [routes]),
          ];
}

export function hostQuestions(design: Design): readonly Field[] {
    const choices = { false: 'Physical', true: 'Virtual, on the hosts' };
    return hostsOf(design).length && recordersOf(design).length
        ? [['virtual-recorders', 'Recording servers are', choices]]
        : [];
}
