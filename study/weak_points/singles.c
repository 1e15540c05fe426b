/* Simulates each failure alone: its phases, its outages, its targets and its cost a year. */
#include <string.h>

#include "campaign/single_costs.h"
#include "models/actions/hazards.h"
#include "models/cluster/nodes.h"
#include "study/faults/duration.h"
#include "study/weak_points/search.h"

enum { REPAIR_TIMES = 8 };

struct alone {
    struct cs_arena *arena;
    const struct cs_weak_search *search;
    struct cs_simulator *simulator;
    struct cs_single single;
    struct cs_weak_failure failure;
    struct cs_weak_outage *outages; /* the failure's */
    cs_time *mean, *longest;        /* by service, with repair times; NULL: it has no rate */
};

static void run_alone(const struct alone *alone, uint32_t replication, cs_time until)
{
    cs_simulator_begin(alone->simulator, replication);
    cs_simulator_inject(alone->simulator,
                        (struct cs_injection){&alone->single.failure->fault, CS_FIRST_FAULT});
    (void)cs_simulator_advance(alone->simulator, until);
}

static struct cs_downtime downtime_of(const struct alone *alone, size_t service)
{
    return cs_simulator_downtime(alone->simulator, alone->search->measured[service]);
}

/* ---- Targets ---- */

/* The longest outage that the service's target allows after this failure; 0: any. */
static cs_time limit_of(const struct alone *alone, size_t service)
{
    const struct cs_weak_search *search = alone->search;
    if (!search->services[service].has_target || alone->failure.planned) {
        return 0;
    }
    const struct cs_service_target *target =
        cs_simulator_measures(alone->simulator)->targets[search->measured[service]];
    return cs_outage_limit(target, alone->single.failure->after);
}

/* An outage that lasts, and is still within its limit, is judged by its known repair times. */
static bool misses(const struct alone *alone, size_t service)
{
    const struct cs_downtime downtime = downtime_of(alone, service);
    cs_time limit = limit_of(alone, service);
    if (limit == 0 || alone->search->services[service].is_always_out) {
        return false;
    }
    return downtime.longest > limit ||
           (downtime.lasts && (alone->longest == NULL || alone->longest[service] > limit));
}

/* The first replication that misses a target; 0 if none does. The present run is number 0. */
static uint32_t first_miss(const struct alone *alone)
{
    const struct cs_weak_search *search = alone->search;
    for (uint32_t replication = 0; replication < search->target_runs; replication++) {
        bool matters = replication > 0;
        if (replication > 0) {
            run_alone(alone, replication, alone->single.until);
        }
        for (size_t s = 0; s < search->n_services; s++) {
            if (misses(alone, s)) {
                return replication;
            }
            matters = matters || (limit_of(alone, s) > 0 && downtime_of(alone, s).total > 0);
        }
        if (!matters) {
            return 0;
        }
    }
    return 0;
}

/* ---- With repairs ---- */

static void find_costs(struct alone *alone)
{
    const struct cs_weak_search *search = alone->search;
    const struct cs_failure *failure = alone->single.failure;
    cs_time times[REPAIR_TIMES] = {0};
    size_t count = cs_waits_for_repair(failure) ? REPAIR_TIMES : 1;
    if (count > 1) {
        cs_repair_times(search->scenario->design, failure->hazard, times, count);
    }
    alone->mean = CS_NEW_ARRAY(alone->arena, cs_time, search->n_services + 1);
    alone->longest = CS_NEW_ARRAY(alone->arena, cs_time, search->n_services + 1);
    for (size_t k = 0; k < count; k++) {
        cs_run_with_repair(alone->arena, alone->simulator, failure, times[k]);
        for (size_t s = 0; s < search->n_services; s++) {
            const struct cs_downtime downtime = downtime_of(alone, s);
            cs_time longest = downtime.lasts ? CS_TIME_MAX : downtime.longest;
            alone->mean[s] += downtime.total / (cs_time)count;
            alone->longest[s] = longest > alone->longest[s] ? longest : alone->longest[s];
        }
    }
}

/* ---- One failure ---- */

static cs_time end_of_replay(const struct alone *alone)
{
    const struct cs_injection fault = {&alone->single.failure->fault, CS_FIRST_FAULT};
    const struct cs_variant variant = {.scenario = alone->search->scenario,
                                       .faults = &fault,
                                       .n_faults = 1,
                                       .until = CS_FIRST_FAULT + CS_HOUR};
    return cs_what_if_until(alone->arena, cs_variant_scenario(alone->arena, &variant),
                            CS_FIRST_FAULT);
}

/* Whether the failure takes some nodes away, but not all: the cluster is spread to survive that. */
static bool is_between_nodes(const struct cs_design *design, const struct cs_failure *failure)
{
    int domain = failure->fault.steps->domain;
    cs_nodes inside = domain == CS_NONE ? 0 : cs_nodes_in_domain(design, domain);
    return inside != 0 && inside != cs_first_nodes(design->n_nodes);
}

/* If such a failure stops the cluster's work for good, that outage leads: recorders that are lost
 * with their room are no news. */
static void find_flaw(struct alone *alone)
{
    if (!is_between_nodes(alone->search->scenario->design, alone->single.failure)) {
        return;
    }
    for (size_t i = 0; i < alone->failure.n_outages; i++) {
        const struct cs_weak_outage outage = alone->outages[i];
        if (outage.lasts && (outage.service->rank == CS_SERVICE_LOG_IN ||
                             cs_story_is(outage.service->id, "group"))) {
            memmove(&alone->outages[1], &alone->outages[0], i * sizeof outage);
            alone->outages[0] = outage;
            alone->single.defeats_domains = true;
            return;
        }
    }
}

static void find_outages(struct alone *alone)
{
    const struct cs_weak_search *search = alone->search;
    struct cs_weak_failure *failure = &alone->failure;
    run_alone(alone, alone->single.replication, alone->single.until);
    alone->outages = cs_weak_outages(alone->arena, search, alone->simulator, &failure->n_outages);
    for (size_t i = 0; i < failure->n_outages; i++) {
        struct cs_weak_outage *outage = &alone->outages[i];
        size_t service = (size_t)(outage->service - search->services);
        outage->limit = limit_of(alone, service);
        outage->missed = misses(alone, service);
        failure->missed = failure->missed || outage->missed;
    }
    cs_weak_outages_sort(alone->outages, failure->n_outages);
    find_flaw(alone);
    if (failure->n_outages > 0) {
        size_t lead = (size_t)(alone->outages[0].service - search->services);
        failure->recovery = cs_recovery_of(alone->arena, alone->simulator, &alone->single.failure,
                                           1, search->measured[lead]);
        bool is_known = alone->mean != NULL && alone->longest[lead] != CS_TIME_MAX;
        failure->downtime_per_year = is_known ? failure->per_year * (double)alone->mean[lead] : 0.0;
    }
}

static const void *simulate(void *context, size_t job, struct cs_arena *arena)
{
    const struct cs_weak_search *search = context;
    if (search->failures[job].stands_for == 0) {
        return NULL;
    }
    struct alone *alone = CS_NEW(arena, struct alone);
    *alone = (struct alone){.arena = arena,
                            .search = search,
                            .simulator = cs_weak_simulator(arena, search),
                            .single = search->singles[job],
                            .failure = search->failures[job]};
    struct cs_single *single = &alone->single;
    single->phases = cs_failure_phases_of(alone->simulator, &single->failure->fault);
    single->watched = CS_NEW_ARRAY(arena, struct cs_downtime, search->n_services + 1);
    (void)cs_simulator_advance(alone->simulator, CS_FIRST_FAULT + CS_PAIR_WATCH);
    for (size_t s = 0; s < search->n_services; s++) {
        single->watched[s] = downtime_of(alone, s);
    }
    if (alone->failure.per_year > 0.0 && !alone->failure.planned) {
        find_costs(alone);
    }
    single->until = end_of_replay(alone);
    run_alone(alone, 0, single->until);
    for (size_t s = 0; s < search->n_services; s++) {
        single->watched[s].lasts = single->watched[s].lasts || downtime_of(alone, s).lasts;
    }
    single->replication = first_miss(alone);
    find_outages(alone);
    cs_simulator_free(alone->simulator);
    return alone;
}

static bool take(void *context, size_t job, const void *result)
{
    struct cs_weak_search *search = context;
    const struct alone *alone = result;
    if (alone != NULL) {
        search->singles[job] = alone->single;
        search->singles[job].watched = CS_COPY_ARRAY(search->arena, alone->single.watched,
                                                     search->n_services);
        search->failures[job] = alone->failure;
        search->failures[job].outages = CS_COPY_ARRAY(search->arena, alone->outages,
                                                      alone->failure.n_outages);
    }
    return true;
}

bool cs_singles_simulate(struct cs_weak_search *search, const struct cs_workers *workers)
{
    const struct cs_batch batch = {search->count, "single failures", simulate, take, search};
    return !cs_batch_run(workers, &batch).interrupted;
}
