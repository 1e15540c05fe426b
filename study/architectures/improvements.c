/* Gives an architecture the remedies of the catalogue that cost nothing and help. */
#include "study/advice/candidates.h"
#include "study/advice/finders.h"
#include "study/architectures/purchases.h"
#include "study/assess/evaluation.h"

/* Enough for a failure that happens once in ten years. Both designs meet the same ones. */
enum { REPLICATIONS = 10, YEARS_EACH = 10 };

/* Of the plan's service in a year; negative when the user interrupted it. */
static double downtime_with(const struct cs_source *source, struct cs_changes changes,
                            const struct cs_plan_of_years *like)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_plan_of_years plan = {.options = like->options,
                                    .replications = REPLICATIONS,
                                    .workers = like->workers,
                                    .is_method_given = true};
    plan.options.replication = YEARS_EACH * CS_YEAR;
    plan.options.warm_up = CS_DAY;
    plan.options.seed = 1; /* the same designs with every seed */
    plan.options.method = CS_METHOD_PLAIN;
    struct cs_years years;
    cs_years_begin(&years, arena, cs_source_campaign(arena, source, changes, NULL), &plan);
    cs_years_run(&years);
    double downtime = years.interrupted ? -1.0
                                        : cs_campaign_downtime(years.campaign, years.tally,
                                                               cs_campaign_whole(years.campaign))
                                              .value;
    cs_arena_free(arena);
    return downtime;
}

/* Whether it is free and allowed, and leaves a design of the same architecture without new errors.
 */
static bool is_eligible(const struct cs_evidence *evidence, const struct cs_built_way *built,
                        const struct cs_candidate *candidate, const struct cs_upgrade *upgrade)
{
    if (upgrade->excluded != NULL || candidate->purchases > 0 || upgrade->price.cents > 0 ||
        candidate->remedy == CS_R_HYPERVISOR_HA) {
        return false;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_changes changes = candidate->changes;
    const struct cs_review *review = cs_source_review(arena, built->source, changes, NULL);
    bool is = review != NULL && cs_new_error(evidence->review, review) == NULL &&
              cs_source_design(arena, built->source, changes, NULL) != NULL;
    cs_arena_free(arena);
    return is;
}

/* Those of every command, and the setting that lets vSphere restart what has lost its datastore. */
static struct cs_candidates candidates_of(const struct cs_evidence *e)
{
    const struct cs_hypervisor *hypervisor = &e->scenario->design->infrastructure.hypervisor;
    const struct cs_candidates found = cs_candidates_find(e, CS_UPGRADES_MAX - 1);
    struct cs_candidate *list = CS_NEW_ARRAY(e->arena, struct cs_candidate, found.count + 1);
    for (size_t i = 0; i < found.count; i++) {
        list[i] = found.list[i];
    }
    list[found.count] = cs_candidate_of(CS_R_COMPONENT_PROTECTION);
    cs_candidate_set(e->arena, &list[found.count], "true", "Hypervisor.ComponentProtection");
    bool applies = hypervisor->restarts && hypervisor->shared_datastore &&
                   hypervisor->product == CS_HYPERVISOR_VSPHERE;
    return (struct cs_candidates){list, found.count + applies};
}

/* Whether it serves a data-loss target. A checker beside one node does, but an outage then lasts as
 * long as the failure of its room, which another target may limit. */
static bool protects_data(const struct cs_design *design, const struct cs_candidate *it)
{
    bool does = it->remedy == CS_R_PAIR_CHECKER && cs_checker_takes_side(design);
    for (int i = 0; i < design->n_targets; i++) {
        const struct cs_service_target *target = &design->targets[i];
        does = does && (cs_client_of(target->subject) == CS_CLIENT_RECORDING ||
                        (cs_outage_limit(target, CS_AFTER_ROOM) == 0 &&
                         cs_outage_limit(target, CS_AFTER_SITE) == 0));
    }
    return does || it->remedy == CS_R_BACKUPS || it->remedy == CS_R_BACKUPS_APART;
}

bool cs_way_improve(struct cs_arena *arena, struct cs_built_way *built,
                    const struct cs_upgrade_wishes *wishes, const struct cs_plan_of_years *plan)
{
    const struct cs_evidence evidence = {
        .arena = arena,
        .scenario = cs_source_campaign(arena, built->source, CS_NO_CHANGES, NULL),
        .source = built->source,
        .review = cs_source_review(arena, built->source, CS_NO_CHANGES, NULL)};
    const struct cs_candidates found = candidates_of(&evidence);
    struct cs_upgrades quoted;
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    if (!cs_upgrades_quote(built->source, built->design, wishes, &found, &quoted, &diags)) {
        return true; /* with prices in two currencies, nothing is known to be free */
    }
    struct cs_upgrade *made = CS_NEW_ARRAY(arena, struct cs_upgrade, found.count + 1);
    built->way.improvements = made;
    double before = -1.0; /* not simulated yet */
    for (size_t i = 0; i < found.count; i++) {
        const struct cs_candidate *it = &found.list[i];
        if (!is_eligible(&evidence, built, it, &quoted.list[i])) {
            continue;
        }
        double after = -1.0;
        if (!it->is_flaw && !protects_data(built->design, it)) {
            before = before < 0.0 ? downtime_with(built->source, CS_NO_CHANGES, plan) : before;
            after = downtime_with(built->source, it->changes, plan);
            if (before < 0.0 || after < 0.0) {
                return false;
            }
            if ((before - after) * CS_SIZING_HARDLY <= before) {
                continue;
            }
        }
        before = after;
        cs_way_change(arena, built, it->changes);
        made[built->way.n_improvements++] = quoted.list[i];
    }
    return true;
}
