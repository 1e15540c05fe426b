/* Ranks trials and services, and asks the design review about a change. */
#include "study/advice/trials.h"

#include <stdlib.h>
#include <string.h>

static int by_use(const void *a, const void *b)
{
    const struct cs_trial *left = a;
    const struct cs_trial *right = b;
    if (left->fixes != right->fixes) {
        return left->fixes < right->fixes ? 1 : -1;
    }
    if (left->gain != right->gain) {
        return left->gain < right->gain ? 1 : -1;
    }
    return (left->candidate > right->candidate) - (left->candidate < right->candidate);
}

void cs_trials_rank(struct cs_trials trials)
{
    qsort(trials.list, trials.count, sizeof *trials.list, by_use);
}

bool cs_is_notable(cs_time difference, cs_time downtime)
{
    enum { SHARE = 10, SECONDS = 20 };
    return difference >= downtime / SHARE && difference >= SECONDS * CS_SECOND;
}

/* ---- The review ---- */

static size_t count_objections(const struct cs_review *review)
{
    enum { MATTERS = 3 }; /* more or longer failovers, or worse */
    size_t count = 0;
    for (size_t i = 0; review != NULL && i < review->n_findings; i++) {
        const struct cs_check *check = &cs_checks[review->sorted[i]->check];
        /* A recommendation can't say where the new share is. */
        count += check->severity != CS_SEVERITY_ADVICE && check->impact >= MATTERS &&
                 review->sorted[i]->check != CS_K_QUORUM_SHARE;
    }
    return review == NULL ? SIZE_MAX : count;
}

bool cs_review_accepts(const struct cs_source *source, const struct cs_review *own,
                       struct cs_changes changes)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    changes = cs_design_changes(arena, changes);
    bool accepts = changes.count == 0 ||
                   count_objections(cs_source_review(arena, source, changes, NULL)) <=
                       count_objections(own);
    cs_arena_free(arena);
    return accepts;
}

/* ---- Runs with a trace ---- */

const struct cs_story *cs_trial_story(struct cs_arena *arena, const struct cs_scenario *scenario,
                                      struct cs_run_options options, uint32_t replication)
{
    struct cs_trace *trace = cs_trace_new(arena);
    trace->without_digests = true;
    options.replication = replication;
    options.sink = cs_trace_add;
    options.sink_argument = trace;
    (void)cs_run(arena, scenario, &options, NULL);
    return cs_story_new(arena, trace);
}

bool cs_is_outage_target(const struct cs_expect_verdict *verdict)
{
    return verdict->expect != NULL && strcmp(verdict->expect->what, "target-outage") == 0;
}

static struct cs_importance importance_of(const struct cs_served *served,
                                          const struct cs_judgement *judgement)
{
    struct cs_importance importance = {.served = served};
    for (size_t i = 0; judgement != NULL && i < judgement->expectation_count; i++) {
        const struct cs_expect_verdict *verdict = &judgement->expectations[i];
        if (cs_is_outage_target(verdict) &&
            strcmp(verdict->expect->subject, served->told->id) == 0) {
            importance.has_target = true;
            importance.misses_target = importance.misses_target ||
                                       (verdict->tested && verdict->verdict == CS_VERDICT_FAIL);
        }
    }
    return importance;
}

static int by_importance(const void *a, const void *b)
{
    return cs_importance_compare(*(const struct cs_importance *)a,
                                 *(const struct cs_importance *)b);
}

struct cs_ranked_services cs_services_rank(struct cs_arena *arena, const struct cs_outages *outages,
                                           const struct cs_judgement *judgement)
{
    static const enum cs_served_kind kinds[] = {CS_SERVED_CLIENT, CS_SERVED_ROLE};
    struct cs_ranked_services services = {
        CS_NEW_ARRAY(arena, struct cs_importance, outages->count + 1), 0};
    for (size_t k = 0; k < CS_LEN(kinds) && services.count == 0; k++) {
        for (size_t i = 0; i < outages->count; i++) {
            const struct cs_served *served = &outages->served[i];
            if (served->kind == kinds[k] && served->known && !served->told->is_core_group) {
                services.list[services.count++] = importance_of(served, judgement);
            }
        }
    }
    qsort(services.list, services.count, sizeof *services.list, by_importance);
    return services;
}
