/* Judges the limits that a campaign rarely exceeds by the single failures of weak-points. */
#include "study/years/rare_misses.h"

#include <math.h>

#include "campaign/measure.h"
#include "campaign/verdicts.h"
#include "study/evaluation/failures/classes.h"
#include "study/evaluation/failures/table.h"
#include "study/evaluation/standings.h"

/* Assumed: overlapping failures hit a service less often than once in 50 years. */
#define RARE_PER_YEAR 0.02
#define FEW_TIMES     50.0 /* fewer outages don't tell their frequency within a quarter */

static double exceeded(const struct cs_sizing_service *service, int type)
{
    return cs_exceeded(service, (enum cs_sizing_target_kind)(CS_SIZING_OUTAGES + type));
}

/* Bits of the types that the limits were given for. */
static unsigned rarely_exceeded(const struct cs_sizing *sizing,
                                const struct cs_sizing_service *service)
{
    unsigned limits = 0;
    for (int type = 0; type < CS_AFTER_MAINTENANCE; type++) {
        const double often = exceeded(service, type);
        limits |= often > 0.0 && often < fmax(RARE_PER_YEAR, FEW_TIMES / sizing->years) ? 1U << type
                                                                                        : 0;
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

/* Replaces a frequency by that of the single failures, unless chance can't explain the difference:
 * three standard deviations. */
static void set_frequency(const struct cs_sizing *sizing, struct cs_sizing_service *service,
                          int type, double alone)
{
    struct cs_sizing_target *target = &service->target;
    const double more = alone - exceeded(service, type);
    if (alone > 0.0 && more * more <= 9.0 * alone / sizing->years) {
        target->longer += more / service->outages.value;
        target->longer_after[type] += target->is_split ? more / service->outages.value : 0.0;
    }
}

static void explain(const struct cs_weak_search *search, const struct cs_class_member *classes,
                    const struct cs_sizing *sizing, struct cs_sizing_service *service)
{
    const struct cs_design *design = search->scenario->design;
    const struct cs_service_target *target = cs_target_of(design, member_of(sizing, service, 0));
    size_t count = service->n_members > 0 ? service->n_members : 1;
    const char **ids = CS_NEW_ARRAY(search->arena, const char *, 2 * count);
    for (size_t i = 0; i < count; i++) {
        ids[i] = member_of(sizing, service, i);
        ids[count + i] = cs_simulated_service(search->arena, design, classes, ids[i]);
    }
    const struct cs_subject subject = {.id = ids[0], .services = ids, .n_services = 2 * count};
    const unsigned limits = rarely_exceeded(sizing, service);
    for (int given = 0; given < CS_AFTER_MAINTENANCE; given++) {
        const unsigned types = types_of(target, limits & 1U << given);
        bool is_met = types != 0;
        double misses = 0.0, common = 0.0;
        for (enum cs_failure_type type = 0; type < CS_AFTER_MAINTENANCE; type++) {
            if ((types >> type & 1) != 0) {
                const struct cs_single_standing it = cs_stand_after(
                    search->arena, search, &subject, type, cs_outage_limit(target, type));
                is_met = is_met && it.result != CS_TARGET_MISSED && !it.is_narrow;
                misses += it.misses;
                common += it.common.per_year;
            }
        }
        set_frequency(sizing, service, given, misses + common);
        is_met = is_met && exceeded(service, given) - common < RARE_PER_YEAR;
        service->target.met_alone |= (unsigned)is_met << given;
    }
}

static bool rarely_loses(const struct cs_sizing_service *service)
{
    return service->target.losses > 0.0 && service->target.losses < RARE_PER_YEAR;
}

static bool has_service(const struct cs_subject *subject, const char *service)
{
    bool has = false;
    for (size_t i = 0; i < subject->n_services; i++) {
        has = has || cs_same_text(subject->services[i], service);
    }
    return has;
}

/* False when the user interrupted it. */
static bool explain_losses(struct cs_arena *arena, struct cs_single_trial trial,
                           struct cs_sizing *sizing)
{
    const struct cs_goals goals = cs_goals_of(arena, trial.scenario);
    const struct cs_judged judged = cs_judged_new(arena, &goals);
    if (!cs_stand_in_failures(arena, &goals, trial, judged)) {
        return false;
    }
    for (size_t g = 0; g < goals.count; g++) {
        const bool is_met = goals.list[g].kind == CS_GOAL_DATA_LOSS &&
                            judged.standings[g].result == CS_TARGET_MET &&
                            !judged.standings[g].all.is_narrow;
        for (size_t i = 0; is_met && i < sizing->n_services + sizing->n_pools; i++) {
            struct cs_sizing_service *it = &sizing->services[i];
            if (rarely_loses(it) &&
                has_service(&goals.subjects[goals.list[g].subject], member_of(sizing, it, 0))) {
                it->target.met_alone |= 1U << CS_AFTER_TYPES;
            }
        }
    }
    return true;
}

bool cs_rare_misses_explain(const struct cs_source *source, struct cs_changes changes,
                            const struct cs_scenario *simulated, const struct cs_workers *workers,
                            struct cs_sizing *sizing)
{
    size_t count = sizing->n_services + sizing->n_pools;
    unsigned types = 0;
    bool has_losses = false;
    for (size_t i = 0; i < count; i++) {
        const struct cs_sizing_service *service = &sizing->services[i];
        has_losses = has_losses || rarely_loses(service);
        unsigned limits = rarely_exceeded(sizing, service);
        if (limits != 0) {
            types |= types_of(cs_target_of(simulated->design, member_of(sizing, service, 0)),
                              limits);
        }
    }
    if (types == 0 && !has_losses) {
        return true;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_scenario *loaded = cs_source_scenario(arena, source, changes, NULL);
    CS_ASSERT(loaded != NULL);
    struct cs_scenario scenario = *cs_targets_take_over(arena, loaded, simulated->design);
    scenario.seed = simulated->seed;
    const struct cs_weak_search *search = types == 0 ? NULL
                                                     : cs_weak_search_some(arena, &scenario,
                                                                           workers, types);
    const struct cs_class_member *classes = cs_classes_of(arena, scenario.design);
    for (size_t i = 0; search != NULL && i < count; i++) {
        struct cs_sizing_service *service = &sizing->services[i];
        if (rarely_exceeded(sizing, service) != 0) {
            explain(search, classes, sizing, service);
        }
    }
    const struct cs_single_trial trial = {&scenario, NULL, false, workers};
    const bool is_whole = (types == 0 || search != NULL) &&
                          (!has_losses || explain_losses(arena, trial, sizing));
    cs_arena_free(arena);
    return is_whole;
}
