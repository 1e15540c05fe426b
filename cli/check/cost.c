/* cli/check/cost.c: what the remedy of a finding costs in downtime. The design is simulated with
 * and without it: the node with the roles loses power, and the resource that it concerns crashes.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/advice/advising.h"
#include "cli/check/review.h"
#include "models/actions/hazards.h"

enum {
    RUNS = 5,         /* of which the median is taken; REVIEW_LIMIT_COST says so */
    MOST_REMEDIES = 8 /* that are simulated, so that a review stays fast */
};

/* A failure, and the designs that it strikes: without the remedy and with it. */
struct trial {
    struct cs_arena *arena;
    const struct cs_design *designs[2];
    struct cs_action_spec actions[2];
    int n_actions;
    const char *failure; /* "Cluster1 loses power" */
};

/* ---- Remedies ---- */

/* The role of the first resource that runs the component; CS_NONE. */
static int role_of(const struct cs_design *design, enum cs_component_id type)
{
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *component = &design->components[i];
        if (component->type == type && component->resource != CS_NONE) {
            return design->resources[component->resource].group;
        }
    }
    return CS_NONE;
}

/* SQL Server starts first. This is no recommendation of a run: it helps only a cold start. */
static const struct cs_idea *higher_priority(struct cs_arena *arena, const struct cs_design *design)
{
    int manager = role_of(design, CS_C_MANAGEMENT_SERVER);
    if (manager == CS_NONE || !design->sql.present || design->sql.resource == CS_NONE) {
        return NULL;
    }
    const char **sets = CS_NEW_ARRAY(arena, const char *, 2);
    struct cs_idea *idea = CS_NEW(arena, struct cs_idea);
    sets[0] = cs_arena_printf(arena, "Groups[%d].Priority=3000",
                              design->resources[design->sql.resource].group);
    sets[1] = cs_arena_printf(arena, "Groups[%d].Priority=2000", manager);
    *idea = (struct cs_idea){.sets = sets, .n_sets = 2};
    return idea;
}

/* NULL when it is no change of settings. */
static const struct cs_idea *remedy_of(struct cs_arena *arena, const struct cs_design *design,
                                       const struct cs_design_finding *finding)
{
    const struct cs_scenario scenario = {.design = design};
    struct cs_ideas ideas = {.arena = arena, .scenario = &scenario};
    if (strcmp(finding->check->id, cs_checks[CS_K_POLICY_ORDER].id) == 0) {
        return higher_priority(arena, design);
    }
    cs_ideas_find_remedy(&ideas, finding->check->id, finding->path);
    return ideas.count == 0 ? NULL : ideas.list;
}

/* "Priority 3000" of "Groups[1].Priority=3000". */
static const char *change_text(struct cs_arena *arena, const struct cs_idea *idea)
{
    const char *value = strrchr(idea->sets[0], '=');
    const char *property = value;
    while (property[-1] != '.') {
        property--;
    }
    return cs_arena_printf(arena, "%.*s %s", (int)(value - property), property, value + 1);
}

/* ---- Simulations ---- */

/* The services of one run, the most important first. */
static struct cs_search simulate(const struct trial *trial, const struct cs_design *design,
                                 uint32_t replication)
{
    static const struct cs_judgement unjudged = {0};
    const struct cs_scenario scenario = {.design = design,
                                         .name = "",
                                         .file = design->file,
                                         .until = 3 * CS_HOUR,
                                         .actions = trial->actions,
                                         .n_actions = trial->n_actions};
    const struct cs_first_run made = {.options = {.seed = 1}};
    struct cs_search search = {.made = &made, .judgement = &unjudged, .arena = trial->arena};
    search.story = cs_search_run(&search, trial->arena, &scenario, replication);
    search.made = NULL;
    cs_search_services(&search);
    return search;
}

static const struct cs_advised_service *find_service(const struct cs_search *run, const char *id)
{
    size_t i = 0;
    while (i + 1 < run->n_services && strcmp(run->services[i].id, id) != 0) {
        i++;
    }
    CS_ASSERT(strcmp(run->services[i].id, id) == 0); /* a setting adds and removes none */
    return &run->services[i];
}

static bool is_longer(cs_time after, cs_time before)
{
    return after - before >= 5 * CS_SECOND && after - before >= before / 10;
}

static int by_downtime(const void *a, const void *b)
{
    const struct cs_advised_service *left = a;
    const struct cs_advised_service *right = b;
    return (left->own > right->own) - (left->own < right->own);
}

/* The service in the run in which it has its median downtime. */
static struct cs_advised_service median_of(const struct trial *trial, size_t design,
                                           const struct cs_advised_service *first)
{
    struct cs_advised_service runs[RUNS] = {*first};
    for (uint32_t i = 1; i < RUNS; i++) {
        const struct cs_search run = simulate(trial, trial->designs[design], i);
        runs[i] = *find_service(&run, first->id);
    }
    qsort(runs, RUNS, sizeof *runs, by_downtime);
    return runs[RUNS / 2];
}

/* A role also counts as unavailable while only one of its services is. */
static const char *name_of(const struct cs_search *run, const struct cs_advised_service *service)
{
    return service->served->kind != CS_SERVED_ROLE
               ? service->name
               : CS_FILLED(run->arena, run->story->language, CS_T_REVIEW_COST_ROLE,
                           {"name", service->name});
}

/* Of the most important service whose downtime is longer; NULL when none is. Only what is longer
 * in the first run is repeated. The result is of `arena`. */
static const struct cs_remedy_cost *measure(const struct trial *trial, const struct cs_idea *idea,
                                            struct cs_arena *arena)
{
    const struct cs_search own = simulate(trial, trial->designs[0], 0);
    const struct cs_search changed = simulate(trial, trial->designs[1], 0);
    for (size_t i = 0; i < changed.n_services; i++) {
        struct cs_advised_service after = changed.services[i];
        struct cs_advised_service before = *find_service(&own, after.id);
        if (!is_longer(after.own, before.own)) {
            continue;
        }
        before = median_of(trial, 0, &before);
        after = median_of(trial, 1, &after);
        if (is_longer(after.own, before.own)) {
            struct cs_remedy_cost *cost = CS_NEW(arena, struct cs_remedy_cost);
            *cost = (struct cs_remedy_cost){
                cs_arena_printf(arena, "%s", after.id), before.own, after.own,
                CS_FILLED(arena, own.story->language, CS_T_REVIEW_COST,
                          {"change", change_text(arena, idea)}, {"failure", trial->failure},
                          {"name", name_of(&own, &after)},
                          {"before", cs_search_span(&own, before.own)},
                          {"after", cs_search_downtime(&own, after.own, after.lasts)})};
            return cost;
        }
    }
    return NULL;
}

/* ---- Failures ---- */

static struct cs_action_spec fault_at(const char *id, enum cs_verb_id verb, int minute)
{
    struct cs_action_spec action = cs_no_action();
    action.verb = verb;
    action.id = id;
    action.when = CS_WHEN_AT;
    action.delay = minute * CS_MINUTE;
    action.may_have_no_effect = true;
    return action;
}

/* The owner of the Management Server's role, else of the first role. */
static void lose_power(struct trial *trial)
{
    const struct cs_design *design = trial->designs[0];
    int role = role_of(design, CS_C_MANAGEMENT_SERVER);
    for (int i = 0; role == CS_NONE && i < design->n_groups; i++) {
        role = design->groups[i].is_core ? CS_NONE : i;
    }
    int node = role == CS_NONE || design->groups[role].initial_owner == CS_NONE
                   ? 0
                   : design->groups[role].initial_owner;
    trial->actions[0] = fault_at("loss", CS_V_POWER_LOSS, 10);
    trial->actions[0].node = node;
    trial->n_actions = 1;
    trial->failure = CS_FILLED(trial->arena, cs_language_find("en"), CS_T_REVIEW_COST_POWER,
                               {"name", design->nodes[node].name});
}

/* False when the remedy concerns no service. */
static bool crash_twice(struct trial *trial, const struct cs_idea *idea)
{
    const struct cs_design *design = trial->designs[0];
    for (int i = 0; idea->reason.resource != NULL && i < design->n_resources; i++) {
        if (strcmp(design->resources[i].name, idea->reason.resource) == 0 &&
            cs_types[design->resources[i].type].class == CS_CLASS_SERVICE) {
            trial->actions[0] = fault_at("first", CS_V_KILL_SERVICE, 10);
            trial->actions[1] = fault_at("second", CS_V_KILL_SERVICE, 15);
            trial->actions[0].resource = trial->actions[1].resource = i;
            trial->n_actions = 2;
            trial->failure = cs_idea_text(trial->arena, cs_language_find("en"), idea,
                                          CS_T_REVIEW_COST_CRASHES);
            return true;
        }
    }
    return false;
}

static const struct cs_remedy_cost *cost_of(struct trial *trial, const struct cs_idea *idea,
                                            struct cs_arena *arena)
{
    lose_power(trial);
    const struct cs_remedy_cost *cost = measure(trial, idea, arena);
    return cost == NULL && crash_twice(trial, idea) ? measure(trial, idea, arena) : cost;
}

void cs_review_add_costs(struct cs_arena *arena, const struct cs_source *source,
                         struct cs_design_review *review)
{
    const struct cs_design *design = cs_source_is_regular(source)
                                         ? cs_source_design(arena, source, CS_NO_CHANGES, NULL)
                                         : NULL;
    size_t tried = 0;
    for (size_t i = 0; design != NULL && i < review->n_findings && tried < MOST_REMEDIES; i++) {
        struct cs_design_finding *finding = &review->findings[i];
        const struct cs_idea *idea = remedy_of(arena, design, finding);
        if (idea == NULL) {
            continue;
        }
        struct trial trial = {.arena = cs_arena_new(CS_ARENA_LIMIT), .designs = {design}};
        struct cs_change *list = CS_NEW_ARRAY(trial.arena, struct cs_change, idea->n_sets + 1);
        for (size_t k = 0; k < idea->n_sets; k++) {
            list[k] = cs_change_of(trial.arena, idea->sets[k]);
        }
        trial.designs[1] = cs_source_design(trial.arena, source,
                                            (struct cs_changes){list, idea->n_sets}, NULL);
        finding->cost = trial.designs[1] == NULL ? NULL : cost_of(&trial, idea, arena);
        if (finding->cost != NULL) {
            finding->what_to_do = cs_arena_printf(arena, "%s. %s", finding->what_to_do,
                                                  finding->cost->text);
        }
        cs_arena_free(trial.arena);
        tried++;
    }
}
