/* Judges the limits that a campaign rarely exceeds by the single failures of weak-points. */
#include "study/years/rare_misses.h"

#include "campaign/measure.h"
#include "study/evaluation/failures/classes.h"
#include "study/evaluation/failures/table.h"

/* Assumed: overlapping failures hit a service less often than once in 50 years. */
#define RARE_PER_YEAR 0.02

/* Bits of the types that the limits were given for. */
static unsigned rarely_exceeded(const struct cs_sizing_service *service)
{
    const struct cs_sizing_target *target = &service->target;
    unsigned limits = 0;
    for (int type = 0; type < CS_AFTER_MAINTENANCE; type++) {
        double share = target->is_split         ? target->longer_after[type]
                       : type == CS_AFTER_OTHER ? target->longer
                                                : 0.0;
        limits |= share > 0.0 && share * service->outages.value < RARE_PER_YEAR ? 1U << type : 0;
    }
    return limits;
}

/* Bits of the types of failure after which these limits apply. */
static unsigned types_of(const struct cs_service_target *target, unsigned limits)
{
    unsigned types = 0;
    for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
        types |= (limits >> type & 1) != 0 ? cs_types_limited_by(target, type) : 0;
    }
    return types;
}

/* The service itself, or the server at `place` of a pool. */
static const char *member_of(const struct cs_sizing *sizing,
                             const struct cs_sizing_service *service, size_t place)
{
    return service->n_members > 0 ? sizing->services[service->members[place]].subject
                                  : service->subject;
}

/* Of the limits that are rarely exceeded, those that no single failure exceeds on any server. */
static unsigned met_alone(const struct cs_weak_search *search,
                          const struct cs_class_member *classes, const struct cs_sizing *sizing,
                          const struct cs_sizing_service *service)
{
    const struct cs_design *design = search->scenario->design;
    const struct cs_service_target *target = cs_target_of(design, member_of(sizing, service, 0));
    size_t count = service->n_members > 0 ? service->n_members : 1;
    const char **ids = CS_NEW_ARRAY(search->arena, const char *, 2 * count);
    for (size_t i = 0; i < count; i++) {
        ids[i] = member_of(sizing, service, i);
        ids[count + i] = cs_simulated_service(search->arena, design, classes, ids[i]);
    }
    unsigned limits = rarely_exceeded(service);
    unsigned types = types_of(target, limits);
    for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
        if ((types >> type & 1) != 0) {
            const struct cs_outage_verdict verdict = cs_weak_verdict(search, ids, 2 * count, type);
            bool is_missed = verdict.n_missed > 0 || verdict.is_always_out;
            limits &= ~((unsigned)is_missed << cs_outage_limit_type(target, type));
        }
    }
    return limits;
}

bool cs_rare_misses_explain(const struct cs_source *source, const struct cs_years *years,
                            struct cs_sizing *sizing)
{
    size_t count = sizing->n_services + sizing->n_pools;
    unsigned types = 0;
    for (size_t i = 0; i < count; i++) {
        const struct cs_sizing_service *service = &sizing->services[i];
        unsigned limits = rarely_exceeded(service);
        if (limits != 0) {
            types |= types_of(cs_target_of(years->scenario->design, member_of(sizing, service, 0)),
                              limits);
        }
    }
    if (types == 0) {
        return true;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_scenario *loaded = cs_source_scenario(arena, source, CS_NO_CHANGES, NULL);
    CS_ASSERT(loaded != NULL);
    struct cs_scenario scenario = *loaded;
    scenario.seed = years->scenario->seed;
    const struct cs_weak_search *search = cs_weak_search_some(arena, &scenario,
                                                              &years->plan->workers, types);
    const struct cs_class_member *classes = cs_classes_of(arena, scenario.design);
    for (size_t i = 0; search != NULL && i < count; i++) {
        struct cs_sizing_service *service = &sizing->services[i];
        if (rarely_exceeded(service) != 0) {
            service->target.met_alone = met_alone(search, classes, sizing, service);
        }
    }
    cs_arena_free(arena);
    return search != NULL;
}
