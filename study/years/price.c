/* study/years/price.c: see price.h. */
#include "study/years/price.h"

#include <string.h>

#include "scenarios/reader/override.h"
#include "study/advice/prices.h"

enum { REMEDIES_MOST = 256 };

static bool is_exactly(struct cs_arena *arena, struct cs_changes changes, const char *const *sets,
                       size_t count)
{
    bool same = changes.count == count;
    for (size_t i = 0; same && i < count; i++) {
        const char *wanted = cs_override_for_shell(arena, cs_change_text(arena, changes.list[i]));
        same = false;
        for (size_t k = 0; !same && k < count; k++) {
            same = strcmp(wanted, cs_override_for_shell(arena, sets[k])) == 0;
        }
    }
    return same;
}

static const char *price_by_names(struct cs_arena *arena, const struct cs_design *design,
                                  const char *const *sets, size_t count)
{
    const struct cs_change_cost *cost = NULL;
    int64_t cents = 0;
    for (size_t i = 0; i < count; i++) {
        const struct cs_change change = cs_change_of(arena, sets[i]);
        const struct cs_candidate one = {.id = "", .changes = {&change, 1}};
        cost = strcmp(change.value, "null") == 0 ? NULL : cs_cost_of(design, &one);
        if (cost == NULL || cost->cents > INT64_MAX - cents) {
            return NULL;
        }
        cents += cost->cents;
    }
    return cost == NULL ? NULL : cs_design_price_text(arena, design, cost, cents);
}

const char *cs_price_of_changes(struct cs_arena *arena, const struct cs_source *source,
                                const struct cs_scenario *scenario, const char *const *sets,
                                size_t count)
{
    const struct cs_design *design = scenario->design;
    if (design->n_costs == 0 || count == 0) {
        return NULL;
    }
    const struct cs_evidence evidence = {
        .arena = arena,
        .scenario = scenario,
        .source = source,
        .review = cs_source_review(arena, source, CS_NO_CHANGES, NULL),
        .with_forbidden = true,
        .is_search = true};
    const struct cs_candidates found = cs_candidates_find(&evidence, REMEDIES_MOST);
    for (const struct cs_candidate *it = found.list; it < found.list + found.count; it++) {
        const struct cs_quote quote = cs_quote_of(design, NULL, 0, it);
        const struct cs_change_cost *cost = cs_quote_currency(quote, it);
        if (cost != NULL && is_exactly(arena, it->changes, sets, count)) {
            return cs_design_price_text(arena, design, cost, quote.cents);
        }
    }
    return price_by_names(arena, design, sets, count);
}
