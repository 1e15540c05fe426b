/**
 * Scenarios as short text: how they differ from a design with the same essentials. That is the one
 * that `init` makes, or the guide's cluster as the form changes it.
 */
import { open } from '../design/open';
import { GUIDE, type Options, optionsOf, PAIR } from '../design/options';
import { type Answer, edited, make, ofOptions } from '../design/plan';
import type { Program } from '../program/program';
import { withChangesMade } from '../state/changes';
import { FIRST, type Json, type Scenario, fileOf } from '../state/scenario';
import { apply, type Difference, difference } from './difference';
import {
    asOfVersion10,
    asOfVersion11,
    withListedFailures,
    withOneNameServer,
    withPlaceholder,
    withSubnetsOnly,
} from './earlier';
import { pack, unpack } from './packed';

/** Chat programs cut longer texts. */
export const LONGEST = 1000;
const START = '#share=';

const DAMAGED = 'The text is incomplete or damaged. Copy all of it, from "#share=" to its end.';
const OTHER_VERSION =
    'The text is from another version of clustersim. Ask for the saved scenario instead.';

/** Tells whether another program makes the same design of the same options. */
function checksum(value: Json): number {
    let sum = 0;
    for (const char of JSON.stringify(value)) {
        sum = (Math.imul(sum, 31) + (char.codePointAt(0) ?? 0)) | 0;
    }
    return sum;
}

/** Marks a text that is based on the guide's cluster. */
const EDITED = 1;
/** The same without the values of the guide's lab. */
const OWN = 2;
/** Also without its products, as the form makes a design of one's own. */
const PLAIN = 3;
type Base = typeof EDITED | typeof OWN | typeof PLAIN | undefined;

async function templateOf(program: Program, options: Options, base: Base) {
    const made = await make(program, options);
    if ('error' in made) {
        return undefined;
    }
    if (base === OWN || base === PLAIN || (base === EDITED && options.template === PAIR)) {
        const design = await ofOptions(program, options, base === PLAIN ? 'none' : 'products');
        return { ...FIRST, design } as unknown as Json;
    }
    const hasSubnetsOnly = options.sites === '2' && options.places === 'none';
    const ofInit = hasSubnetsOnly ? withSubnetsOnly(made.design) : made.design;
    const design = base === EDITED ? await edited(program, FIRST.design, options) : ofInit;
    return { ...FIRST, design } as unknown as Json;
}

/** The template, and what it was in earlier versions. */
function formsOf(template: Json): readonly Json[] {
    const scenario = template as unknown as Scenario;
    return [scenario.design, withOneNameServer(scenario.design)]
        .flatMap((design) => [design, ...withListedFailures(design)])
        .flatMap((design) => {
            const earlier = withPlaceholder(design);
            const ofVersion11 = asOfVersion11(earlier);
            return [design, earlier, ofVersion11, asOfVersion10(ofVersion11)];
        })
        .map((design) => ({ ...scenario, design }) as unknown as Json);
}

async function encodeOn(program: Program, scenario: Scenario, base: Base): Promise<string> {
    const options = optionsOf(scenario.design);
    const own = await templateOf(program, options, base);
    const template = own ?? (FIRST as unknown as Json);
    const changed = own ? difference(GUIDE, options) : undefined;
    const change = difference(template, scenario as unknown as Json);
    const content = [changed ?? {}, checksum(template), change ?? {}, ...(base ? [base] : [])];
    return pack(JSON.stringify(content));
}

/** The text behind "#share=". */
async function encode(program: Program, scenario: Scenario): Promise<string> {
    let best = await encodeOn(program, scenario, undefined);
    for (const base of [EDITED, OWN, PLAIN] as const) {
        const text = await encodeOn(program, scenario, base);
        best = text.length < best.length ? text : best;
    }
    return best;
}

export interface Shared {
    readonly text: string;
    /** The same as an address of this page. */
    readonly link: string;
}

export async function share(program: Program, scenario: Scenario): Promise<Shared> {
    const code = START + (await encode(program, scenario));
    return {
        text: `${scenario.title}\nOpen clustersim.html and paste this text:\n${code}`,
        link: location.href.replace(/#.*/, '') + code,
    };
}

export function isShared(text: string): boolean {
    return text.includes(START);
}

type Content = readonly [changed: Difference, checksum: number, change: Difference, base?: Base];

/** Mail programs break long lines, so the text may go on behind a line end. */
async function contentOf(text: string): Promise<Content | undefined> {
    const rest = text.slice(text.indexOf(START) + START.length);
    for (const candidate of [rest, rest.replaceAll(/\s/g, '')]) {
        try {
            const [code = ''] = /^[\w-]*/.exec(candidate) ?? [];
            return JSON.parse(await unpack(code)) as Content;
        } catch {
            // the next candidate, or none
        }
    }
    return undefined;
}

/** The scenario of a shared text or link, if the program accepts it. */
export async function openShared(
    program: Program,
    scenario: Scenario,
    text: string,
): Promise<Answer> {
    const content = await contentOf(text);
    if (!content) {
        return { error: DAMAGED };
    }
    const [changed, sum, change, base] = content;
    const options = apply(GUIDE, changed) as Options;
    const present = await templateOf(program, options, base);
    const template = present && formsOf(present).find((one) => checksum(one) === sum);
    if (!template) {
        return { error: OTHER_VERSION };
    }
    const shared = apply(template, change) as unknown as Scenario;
    return open(program, scenario, { 'scenario.json': fileOf(withChangesMade(shared)) });
}
