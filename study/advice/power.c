/* The candidate that gives servers backup power. */
#include "language/english/guidance.h"
#include "models/actions/hazards.h"
#include "study/advice/finders.h"

/* The default rates are those behind a UPS. A utility fails about once a year (see SitePower), so
 * nothing bridges failures that are more frequent. */
static bool is_unbridged(const struct cs_hazard *hazard)
{
    return (hazard->kind == CS_HZ_SITE_POWER || hazard->kind == CS_HZ_ROOM_FAILURE ||
            hazard->kind == CS_HZ_RACK_FAILURE) &&
           !hazard->never && cs_dist_mean(&hazard->every.dist) < CS_YEAR;
}

/* Returns such failures to their default rates, with one purchase for each place. A run's script
 * fails the power regardless. */
bool cs_propose_backup_power(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_hazard *end = design->hazards + design->n_hazards;
    if (place > 0 || e->story != nullptr) {
        return false;
    }
    c->purchases = 0;
    for (const struct cs_hazard *it = design->hazards; it < end; it++) {
        c->purchases += is_unbridged(it);
    }
    if (c->purchases == 0) {
        return false;
    }
    struct cs_edit edit;
    cs_edit_open(&edit, e->arena, e->source, e->made, design);
    for (const struct cs_hazard *it = design->hazards; it < end; it++) {
        if (!is_unbridged(it)) {
            continue;
        }
        const cJSON *given = cs_json_member(edit.given, "Failures");
        const cJSON *own = it->entry == nullptr ? nullptr : cs_json_member(given, it->entry);
        const bool has_rate = cs_json_member(own, "Every") != nullptr ||
                              cs_json_member(own, "Observed") != nullptr;
        cs_edit_remove(cs_json_member(cs_json_member(edit.root, "Failures"),
                                      has_rate ? it->entry : cs_hazard_kinds[it->kind].name),
                       "Every Observed");
    }
    c->detail = c->purchases > 1 ? cs_arena_printf(e->arena, "%d", c->purchases) : nullptr;
    c->drawback = CS_T_ADVICE_POWER_BRIDGED_BUT;
    return cs_end_edit(&edit, c);
}
