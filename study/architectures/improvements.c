/* Gives an architecture the remedies of the catalogue that cost nothing and help. */
#include "campaign/split_brain.h"
#include "study/advice/candidates.h"
#include "study/advice/finders.h"
#include "study/architectures/purchases.h"
#include "study/assess/evaluation.h"
#include "study/assess/standings.h"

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

/* The limits for outages and data loss that a single failure misses; negative when the user
 * interrupted it. */
static int misses_with(const struct cs_source *source, struct cs_changes changes,
                       const struct cs_workers *workers)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_goals goals = cs_goals_of(arena,
                                              cs_source_campaign(arena, source, changes, NULL));
    const struct cs_single_trial trial = {cs_source_scenario(arena, source, changes, NULL), NULL,
                                          true, workers};
    const struct cs_judged judged = cs_judged_new(arena, &goals);
    int count = cs_stand_in_failures(arena, &goals, trial, judged) ? 0 : -1;
    for (size_t g = 0; count >= 0 && g < goals.count; g++) {
        count += judged.standings[g].result == CS_TARGET_MISSED;
    }
    cs_arena_free(arena);
    return count;
}

/* A split-brain checker protects data at the price of outages, so it must meet more limits than it
 * loses. */
static bool meets_more_limits(const struct cs_source *source, struct cs_changes changes,
                              const struct cs_workers *workers, bool *interrupted)
{
    int before = misses_with(source, CS_NO_CHANGES, workers);
    int after = before <= 0 ? before : misses_with(source, changes, workers);
    *interrupted = after < 0;
    return after < before;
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
    double before = -1.0;         /* not simulated yet */
    size_t checker = found.count; /* it comes last, because its target may need backups too */
    for (size_t i = 0; i < found.count; i++) {
        const struct cs_candidate *it = &found.list[i];
        if (!is_eligible(&evidence, built, it, &quoted.list[i])) {
            continue;
        }
        if (it->remedy == CS_R_PAIR_CHECKER && cs_limits_split_loss(built->design)) {
            checker = i;
            continue;
        }
        double after = -1.0;
        if (!it->is_flaw && it->remedy != CS_R_BACKUPS && it->remedy != CS_R_BACKUPS_APART) {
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
    bool interrupted = false;
    if (checker < found.count && meets_more_limits(built->source, found.list[checker].changes,
                                                   &plan->workers, &interrupted)) {
        cs_way_change(arena, built, found.list[checker].changes);
        made[built->way.n_improvements++] = quoted.list[checker];
    }
    return !interrupted;
}
