// If a result says to simulate a longer time, some longer time decides it.

/** @import { Json, Program } from '../program.mjs' */

const LONGER = ['20h', '3d', '3d17m', '12d'];

/** @type {(program: Program, result: Json) => boolean} */
const asksForLonger = (program, result) => /** @type {Json[]} */ (result.expectations)
    .some(it => it.verdict === 'undecided' && program.says(JSON.stringify(it), 'longer time', 'too early'));

/** @type {import('./properties.mjs').Property} */
export function longerDecides({ program, scenario, run }, expect) {
    const subjects = run.trace.filter(it => it.kind === 'declare').map(it => `${it.subject}`.split('/'));
    const wanted = subjects.flatMap(/** @returns {Json[]} */ ([kind, name]) => {
        if (kind === 'group') {
            return [{ group: name, is: 'Online', atEnd: true }, { group: name, outage: { atMost: '30m' } }];
        }
        return kind === 'client' ? [{ client: name, is: 'working', atEnd: true }] : [];
    });
    // A role works without the Agent, so nothing ends its retries.
    const resources = subjects.filter(([kind]) => kind === 'resource').map(([, name]) => name);
    const broken = resources.length === 0 ? []
        : [...resources.filter(name => name === 'SQL Server Agent'), resources.at(-1)];
    const timelines = [scenario.actions, ...broken.map(resource => ['BreakService', 'KillService']
        .map(verb => ({ at: '5m', do: verb, resource, mayHaveNoEffect: true })))];
    for (const [place, actions] of timelines.entries()) {
        const name = `longer-${place}`;
        program.write(`${name}.json`, { ...scenario, actions, expect: wanted });
        const results = LONGER.map(until =>
            program.json(['run', `${name}.json`, '--runs', '1', '--until', until]));
        expect(!results.every(result => asksForLonger(program, result)),
            'no longer time decides it', ...results);
    }
}
