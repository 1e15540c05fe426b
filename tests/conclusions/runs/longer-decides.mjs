// If a result says to simulate a longer time, some longer time decides it.

/** @import { Json } from '../program.mjs' */

const LONGER = ['20h', '3d', '3d17m', '12d'];

/** @param {Json} result */
const asksForLonger = result => /** @type {Json[]} */ (result.expectations)
    .some(it => it.verdict === 'undecided' && /longer time|too early/.test(JSON.stringify(it)));

/** @type {import('./properties.mjs').Property} */
export function longerDecides({ program, scenario, run }, expect) {
    const subjects = run.trace.filter(it => it.kind === 'declare').map(it => `${it.subject}`.split('/'));
    const wanted = subjects.flatMap(/** @returns {Json[]} */ ([kind, name]) => {
        if (kind === 'group') {
            return [{ group: name, is: 'Online', atEnd: true }, { group: name, outage: { atMost: '30m' } }];
        }
        return kind === 'client' ? [{ client: name, is: 'working', atEnd: true }] : [];
    });
    const resource = subjects.findLast(([kind]) => kind === 'resource')?.[1];
    const retries = ['BreakService', 'KillService'].map(verb =>
        ({ at: '5m', do: verb, resource, mayHaveNoEffect: true }));
    for (const [name, actions] of Object.entries({ own: scenario.actions, retries: resource && retries })) {
        if (!actions) {
            continue;
        }
        program.write(`${name}.json`, { ...scenario, actions, expect: wanted });
        const results = LONGER.map(until =>
            program.json(['run', `${name}.json`, '--runs', '1', '--until', until]));
        expect(!results.every(asksForLonger), 'no longer time decides it', ...results);
    }
}
