/* What the remedy of a review's finding costs in downtime. The design is simulated with and without
 * it: the node with the roles loses power, and the resource that it concerns crashes. */
#include <string.h>

#include "language/english/review.h"
#include "models/actions/hazards.h"
#include "models/sql/hosting.h"
#include "study/advice/advice.h"
#include "study/advice/candidates.h"
#include "study/evaluation/failures/difference.h"

/* A failure, and the designs that have it: without the remedy and with it. */
struct comparison {
    struct cs_arena *arena;
    const struct cs_candidate *remedy;
    struct cs_bench benches[2];
    struct cs_action_spec steps[2];
    size_t n_steps;
    const char *failure; /* "Cluster1 loses power" */
};

/* ---- Remedies ---- */

/* The role of the Management Server; CS_NONE. */
static int manager_role(const struct cs_design *design)
{
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *component = &design->components[i];
        if (component->type == CS_C_MANAGEMENT_SERVER && component->resource != CS_NONE) {
            return design->resources[component->resource].group;
        }
    }
    return CS_NONE;
}

/* SQL Server starts first. This is no recommendation of a run: it helps only a cold start. */
static const struct cs_candidate *higher_priority(struct cs_arena *arena,
                                                  const struct cs_design *design)
{
    int manager = manager_role(design);
    if (manager == CS_NONE || cs_sql_role(design) == CS_NONE) {
        return nullptr;
    }
    struct cs_candidate *remedy = CS_NEW(arena, struct cs_candidate);
    cs_candidate_set(arena, remedy, "3000", "Groups[%d].Priority", cs_sql_role(design));
    cs_candidate_set(arena, remedy, "2000", "Groups[%d].Priority", manager);
    return remedy;
}

/* "Priority 3000" */
static const char *setting_of(struct cs_arena *arena, struct cs_change change)
{
    return cs_arena_printf(arena, "%s %s", strrchr(change.path, '.') + 1, change.value);
}

/* ---- Simulations ---- */

/* A role also counts as unavailable while only one of its services is. */
static const char *name_of(const struct cs_story *words, const char *service)
{
    const char *name = cs_service_name(words->arena, words->language, service);
    return !cs_is_part(service, CS_PT_GROUP)
               ? name
               : CS_FILLED(words->arena, words->language, CS_T_REVIEW_COST_ROLE, {"name", name});
}

/* NULL: the remedy harms no service. The result is of `arena`. A setting moves no part, so both
 * designs have the same steps. */
static const struct cs_remedy_cost *measure(struct comparison *c, struct cs_arena *arena)
{
    const struct cs_operation operation = {"", c->steps, c->n_steps};
    const struct cs_injection fault = {&operation, CS_FIRST_FAULT};
    const struct cs_variant variant = {.faults = &fault, .n_faults = 1, .until = 3 * CS_HOUR};
    struct cs_runs without = {.arena = c->arena, .bench = &c->benches[0], .variant = variant};
    struct cs_runs with = {.arena = c->arena, .bench = &c->benches[1], .variant = variant};
    const char *service = cs_harmed_service(&without, &with);
    if (service == nullptr) {
        return nullptr;
    }
    const struct cs_story words = {.arena = arena, .language = cs_advice_language()};
    const struct cs_downtime before = cs_median_outcome(&without, service);
    const struct cs_downtime after = cs_median_outcome(&with, service);
    const struct cs_remedy_cost cost = {
        cs_arena_text(arena, service, strlen(service)), before.total, after.total,
        CS_FILLED(arena, words.language, CS_T_REVIEW_COST,
                  {"change", setting_of(arena, c->remedy->changes.list[0])},
                  {"failure", c->failure}, {"name", name_of(&words, service)},
                  {"before", cs_advice_span(&words, before.total)},
                  {"after", cs_advice_downtime(&words, after.total, after.lasts)})};
    return after.total > before.total ? CS_COPY_ARRAY(arena, &cost, 1) : nullptr;
}

/* ---- Failures ---- */

static struct cs_action_spec step_of(enum cs_verb_id verb, cs_time delay)
{
    struct cs_action_spec action = cs_no_action();
    action.verb = verb;
    action.delay = delay;
    return action;
}

/* The owner of the Management Server's role, else of the first role. */
static void lose_power(struct comparison *c)
{
    const struct cs_design *design = c->benches[0].scenario.design;
    int role = manager_role(design);
    for (int i = 0; role == CS_NONE && i < design->n_groups; i++) {
        role = design->groups[i].is_core ? CS_NONE : i;
    }
    int node = role == CS_NONE || design->groups[role].initial_owner == CS_NONE
                   ? 0
                   : design->groups[role].initial_owner;
    c->steps[0] = step_of(CS_V_POWER_LOSS, 0);
    c->steps[0].node = node;
    c->n_steps = 1;
    c->failure = CS_FILLED(c->arena, cs_advice_language(), CS_T_REVIEW_COST_POWER,
                           {"name", design->nodes[node].name});
}

/* False when the remedy concerns no service. */
static bool crash_twice(struct comparison *c)
{
    const struct cs_design *design = c->benches[0].scenario.design;
    const struct cs_advice_words *words = &c->remedy->words;
    for (int i = 0; words->resource != nullptr && i < design->n_resources; i++) {
        if (strcmp(design->resources[i].name, words->resource) == 0 &&
            cs_types[design->resources[i].type].class == CS_CLASS_SERVICE) {
            c->steps[0] = step_of(CS_V_KILL_SERVICE, 0);
            c->steps[1] = step_of(CS_V_KILL_SERVICE, 5 * CS_MINUTE);
            c->steps[0].resource = c->steps[1].resource = i;
            c->n_steps = 2;
            c->failure = cs_advice_text(c->arena, CS_T_REVIEW_COST_CRASHES, words);
            return true;
        }
    }
    return false;
}

bool cs_remedy_cost_find(struct cs_arena *arena, const struct cs_source *source,
                         const struct cs_design *design, const char *check, const char *path,
                         const struct cs_remedy_cost **cost)
{
    const struct cs_scenario scenario = {
        .design = design, .name = "", .file = design->file, .seed = 1};
    const struct cs_evidence evidence = {.arena = arena, .scenario = &scenario};
    struct comparison c = {.remedy = strcmp(check, cs_checks[CS_K_POLICY_ORDER].id) == 0
                                         ? higher_priority(arena, design)
                                         : cs_candidate_for_finding(&evidence, check, path)};
    *cost = nullptr;
    if (c.remedy == nullptr) {
        return false;
    }
    c.arena = cs_arena_new(CS_MEMORY_MOST);
    c.benches[0] = c.benches[1] = (struct cs_bench){
        .arena = c.arena, .scenario = scenario, .room = CS_LEN(c.steps)};
    c.benches[1].scenario.design = cs_source_design(c.arena, source, c.remedy->changes, nullptr);
    if (c.benches[1].scenario.design != nullptr) {
        lose_power(&c);
        *cost = measure(&c, arena);
        *cost = *cost == nullptr && crash_twice(&c) ? measure(&c, arena) : *cost;
    }
    cs_bench_close(&c.benches[0]);
    cs_bench_close(&c.benches[1]);
    cs_arena_free(c.arena);
    return true;
}
