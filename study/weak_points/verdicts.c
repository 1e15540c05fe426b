/* Judges services against the single failures of one type. */
#include <string.h>

#include "study/weak_points/search.h"

static bool is_worse(const struct cs_weak_outage *a, const struct cs_weak_outage *b)
{
    if (a->missed != b->missed || a->lasts != b->lasts) {
        return a->missed != b->missed ? a->missed : a->lasts;
    }
    if (!a->lasts) {
        return a->longest > b->longest;
    }
    /* Of those that last, what costs most a year is the best example. */
    return a->downtime_per_year != b->downtime_per_year
               ? a->downtime_per_year > b->downtime_per_year
               : a->recovery > b->recovery;
}

static void judge(const struct cs_weak_search *search, const struct cs_weak_failure *failure,
                  const bool *is_judged, struct cs_outage_verdict *verdict)
{
    bool missed = false;
    double share = 0.0;
    for (size_t i = 0; i < failure->n_outages; i++) {
        const struct cs_weak_outage *outage = &failure->outages[i];
        if (!is_judged[outage->service - search->services]) {
            continue;
        }
        if (verdict->outage == NULL || is_worse(outage, verdict->outage)) {
            verdict->outage = outage;
            verdict->failure = failure;
        }
        missed = missed || outage->missed;
        share = outage->missed_share > share ? outage->missed_share : share;
    }
    verdict->n_failures += failure->stands_for;
    verdict->n_missed += missed ? failure->stands_for : 0;
    verdict->missed_per_year += failure->per_year * (double)failure->stands_for * share;
}

struct cs_outage_verdict cs_weak_verdict(const struct cs_weak_search *search,
                                         const char *const *services, size_t count,
                                         enum cs_failure_type type)
{
    CS_ASSERT(type != CS_AFTER_MAINTENANCE);
    struct cs_outage_verdict verdict = {.type = type};
    bool *is_judged = CS_NEW_ARRAY(search->arena, bool, search->n_services + 1);
    for (size_t s = 0; s < search->n_services; s++) {
        const struct cs_weak_service *service = &search->services[s];
        is_judged[s] = cs_is_one_of(service->id, services, count);
        if (is_judged[s]) {
            verdict.limit = service->limits[type];
            verdict.is_always_out = verdict.is_always_out || service->is_always_out;
        }
    }
    for (size_t i = 0; i < search->count; i++) {
        const struct cs_weak_failure *failure = &search->failures[i];
        if (failure->after == type && cs_can_be_second(failure)) {
            judge(search, failure, is_judged, &verdict);
        }
    }
    return verdict;
}
