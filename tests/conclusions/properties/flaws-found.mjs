// A planted flaw is named on the first screen of `check` and of `weak-points`, and its remedy removes it.

/** @import { Check } from '../property.mjs' */
/** @import { Json } from '../program.mjs' */
/** @import { Design } from '../design.mjs' */
/** @import { Flaw } from '../flaws.mjs' */

/**
 * @param {Design} design
 * @param {Flaw} flaw
 * @returns {Json}
 */
const findingOf = (design, flaw) =>
    design.check().findings.find((/** @type {Json} */ finding) => flaw.checks.includes(finding.check));

/**
 * @param {Design} design
 * @param {Flaw} flaw
 * @param {(string[] | null | undefined)[]} remedies values for --set
 */
const oneRemoves = (design, flaw, remedies) =>
    remedies.some(changes => changes && !findingOf(design.changed(changes), flaw));

/**
 * Pairs take long, so they are searched only for a flaw that no single failure shows.
 * @param {Design} design
 * @param {Flaw} flaw
 */
function searchOptions(design, flaw) {
    const singles = ['--single-only', '--jobs', '1'];
    return flaw.words.test(design.screen('weak-points', ...singles).text) ? singles : ['--jobs', '1'];
}

/** It comes before the recommendations that every design of its kind gets. @type {Check} */
function namedByCheck({ design, flaw }, expect) {
    if (!flaw) {
        return;
    }
    const check = design.check();
    const screen = design.screen('check');
    const finding = findingOf(design, flaw);
    // A third node is a third vote, too, but worth it only at a lower price than the witness.
    const price = (/** @type {string} */ id) => Number(`${design.content().Costs?.[id]}`.replace('EUR', ''));
    const takesNode = flaw.name === 'no witness' && price('node') < price('witness');
    const isNamed = flaw.words.test(screen.text) || (takesNode && /Add\s+another\s+node/.test(screen.text));
    expect(finding && isNamed, `${flaw.name} is not on the first screen`, screen);
    const above = check.findings.find((/** @type {Json} */ other) =>
        other.severity === 'advice' && other.number < finding?.number);
    expect(!above, `${flaw.name} comes after the recommendation ${above?.check}`, screen);
}

/** @type {Check} */
function namedByWeakPoints({ design, flaw }, expect) {
    if (flaw) {
        const screen = design.screen('weak-points', ...searchOptions(design, flaw));
        expect(flaw.words.test(screen.text), `${flaw.name} is not on the first screen`, screen);
    }
}

/** @type {Check} */
function remedyRemovesIt({ design, flaw }, expect) {
    if (!flaw) {
        return;
    }
    const weakPoints = design.ask('weak-points', ...searchOptions(design, flaw));
    const catalogue = design.catalogue();
    /** @type {[Json, string[][]][]} */
    const offers = [
        [design.check(), [findingOf(design, flaw)?.changes]],
        [weakPoints, weakPoints.summary.changes.map((/** @type {Json} */ advice) => advice.changes)],
        [catalogue, catalogue.changes.map((/** @type {Json} */ change) => change.set)],
    ];
    for (const [result, remedies] of offers) {
        expect(oneRemoves(design, flaw, remedies), `no remedy removes ${flaw.name}`, result);
    }
}

export default [namedByCheck, namedByWeakPoints, remedyRemovesIt];
