/* Gives each limit of a campaign's services the worst of the matching single-failure verdicts. */
#include "study/evaluation/limits.h"

#include <string.h>

#include "campaign/verdicts.h"
#include "study/evaluation/verdicts.h"

static bool has_service(const struct cs_subject *subject, const char *service)
{
    return subject->n_services == 1 ? strcmp(subject->id, service) == 0
                                    : cs_is_one_of(service, subject->services, subject->n_services);
}

/* Whether the subject has the service, or a server of the pool. */
static bool is_about(const struct cs_campaign_result *result, const struct cs_subject *subject,
                     const struct cs_campaign_service *service)
{
    bool is = service->n_members == 0 && has_service(subject, service->subject);
    for (size_t i = 0; !is && i < service->n_members; i++) {
        is = has_service(subject, result->services[service->members[i]].subject);
    }
    return is;
}

static bool is_worse(const struct cs_judged_limits *limits, const struct cs_limit_verdict *verdicts,
                     size_t one, size_t other)
{
    const struct cs_limit_verdict *a = &verdicts[one], *b = &verdicts[other];
    const int graver = cs_result_gravity(a->result, limits->list[one].accepted) -
                       cs_result_gravity(b->result, limits->list[other].accepted);
    return graver != 0
               ? graver > 0
               : a->all.misses + a->all.common.per_year > b->all.misses + b->all.common.per_year;
}

void cs_limits_enter(struct cs_arena *arena, const struct cs_judged_limits *limits,
                     const struct cs_limit_verdict *verdicts, struct cs_campaign_result *result)
{
    for (size_t s = 0; s < result->n_services + result->n_pools; s++) {
        struct cs_campaign_service *service = &result->services[s];
        const struct cs_limit_verdict *worst[CS_CAMPAIGN_TARGET_KINDS] = {};
        for (size_t g = 0; cs_has_limits(&service->target) && g < limits->count; g++) {
            const struct cs_judged_limit *limit = &limits->list[g];
            const int kind = limit->kind == CS_LIMIT_DATA_LOSS
                                 ? CS_CAMPAIGN_DATA_LOSS
                                 : CS_CAMPAIGN_OUTAGES + (int)limit->given;
            if (limit->kind != CS_LIMIT_AVAILABILITY &&
                (worst[kind] == nullptr ||
                 is_worse(limits, verdicts, g, (size_t)(worst[kind] - verdicts))) &&
                is_about(result, &limits->subjects[limit->subject], service)) {
                worst[kind] = &verdicts[g];
            }
        }
        for (int kind = CS_CAMPAIGN_OUTAGES; kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
            const struct cs_limit_verdict *it = worst[kind];
            if (it != nullptr) {
                service->target.accepted[kind] = cs_arena_strdup(
                    arena, limits->list[it - verdicts].accepted);
                cs_limit_set(result, service, (enum cs_campaign_target_kind)kind,
                             (struct cs_campaign_limit){
                                 .result = it->result,
                                 .worst = cs_arena_strdup(arena, it->all.worst),
                                 .exceeded = it->all.misses + it->all.common.per_year});
            }
        }
    }
}

bool cs_limits_judge(struct cs_arena *arena, const struct cs_scenario *scenario,
                     const struct cs_workers *workers, struct cs_campaign_result *result)
{
    bool has_limits = false;
    for (size_t s = 0; s < result->n_services; s++) {
        has_limits = has_limits || cs_has_limits(&result->services[s].target);
    }
    if (!has_limits) {
        return true;
    }
    struct cs_arena *scratch = cs_arena_new(CS_MEMORY_MOST);
    struct cs_scenario seeded = *scenario;
    seeded.seed = result->seed;
    const struct cs_judged_limits given = cs_judged_limits_of(scratch, &seeded);
    const struct cs_judged_limits limits = cs_target_limits_by_service(scratch, seeded.design,
                                                                       &given, nullptr);
    const struct cs_judged judged = cs_judged_new(scratch, &limits);
    const unsigned types = cs_types_with_limits(&limits);
    const struct cs_single_trial trial = {
        &seeded, types == 0 ? nullptr : cs_weak_search_some(scratch, &seeded, workers, types),
        false, workers};
    const bool is_whole = (types == 0 || trial.search != nullptr) &&
                          cs_judge_by_failures(scratch, &limits, trial, judged);
    if (is_whole) {
        cs_limits_enter(arena, &limits, judged.limit_verdicts, result);
    }
    cs_arena_free(scratch);
    return is_whole;
}
