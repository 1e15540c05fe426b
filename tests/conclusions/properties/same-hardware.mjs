// The same hardware has the same downtime, however fully it is described.
import { LONG_YEARS } from '../design.mjs';
import { noise, range } from '../figures.mjs';

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Random } from '../random.mjs' */

/**
 * Each writes down a part that a design has anyway, unless the design describes it already.
 * @type {((content: Json, random: Random) => void)[]}
 */
const DESCRIPTIONS = [
    function controller(content) {
        if (content.Storage) {
            content.Storage.Controllers ??= ['A'];
        }
    },
    function switches(content) {
        for (const network of content.Networks) {
            network.Switches ??= [`${network.Name} switch`];
        }
    },
    function place(content, random) {
        if (!content.FaultDomains) {
            content.FaultDomains = [{ Name: 'Main', Type: random.pick('place', ['Site', 'Room', 'Rack']) }];
            const arrays = content.Storage?.Mirror?.Arrays ?? (content.Storage ? [content.Storage] : []);
            for (const part of [...content.Nodes ?? [], ...content.Computers ?? [], ...arrays]) {
                part.FaultDomain = 'Main';
            }
        }
    },
];

/** @type {Check} */
function describingChangesNothing({ design, random }, expect) {
    const described = design.edited('described',
        content => DESCRIPTIONS.forEach(write => write(content, random)));
    if (JSON.stringify(described.content()) === JSON.stringify(design.content())) {
        return;
    }
    const comparison = design.compare(described, LONG_YEARS);
    for (const { id, designs } of comparison.differences) {
        const change = designs[1].downtimeYearChange_us;
        expect(Math.abs(change.value) <= noise(change), `${id} changes by ${range(change)}`, comparison);
    }
}

export default [describingChangesNothing];
