/* Simulates each failure alone: its phases, its outages, its targets and its cost a year. */
#include <string.h>

#include "models/actions/hazards.h"
#include "models/cluster/nodes.h"
#include "study/evaluation/failures/worst.h"

struct alone {
    struct cs_arena *arena;
    const struct cs_weak_search *search;
    struct cs_simulator *simulator;
    struct cs_single *single;
    struct cs_weak_failure failure;
    struct cs_weak_outage *outages; /* the failure's */
};

/* Whether the failure takes some nodes away, but not all: the cluster is spread to survive that. */
static bool is_between_nodes(const struct cs_design *design, const struct cs_failure *failure)
{
    int domain = failure->fault.steps->domain;
    cs_nodes inside = domain == CS_NONE ? 0 : cs_nodes_in_domain(design, domain);
    return inside != 0 && inside != cs_first_nodes(design->n_nodes);
}

static void move_up(struct cs_weak_outage *outages, size_t from, size_t to)
{
    const struct cs_weak_outage outage = outages[from];
    memmove(&outages[to + 1], &outages[to], (from - to) * sizeof outage);
    outages[to] = outage;
}

/* What the user asks about comes first. Of that, an outage leads that costs clearly more a year;
 * and of its subject the worst. */
static void find_lead(struct cs_weak_outage *outages, size_t count)
{
    const double clearly = 1.5;
    size_t asked = 0, lead = 0;
    for (size_t i = 0; i < count; i++) {
        if (outages[i].service->subject->is_asked) {
            move_up(outages, i, asked++);
        }
    }
    for (size_t i = 1; i < asked; i++) {
        bool has_figure = outages[lead].downtime_per_year > 0.0;
        if (has_figure &&
            outages[i].downtime_per_year > clearly * outages[lead].downtime_per_year) {
            lead = i;
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (outages[i].service->subject == outages[lead].service->subject &&
            cs_is_worse_alone(&outages[i], &outages[lead])) {
            lead = i;
        }
    }
    move_up(outages, lead, 0);
}

/* If such a failure stops the cluster's work for good, that outage leads: recorders and one of
 * several control rooms that are lost with their room are no news. A cut link that matters only
 * after a failover is not so grave. */
static void find_flaw(struct alone *alone)
{
    const struct cs_failure *failure = alone->single->failure;
    if (!is_between_nodes(alone->search->scenario->design, failure)) {
        return;
    }
    for (size_t i = 0; i < alone->failure.n_outages; i++) {
        const struct cs_weak_outage *outage = &alone->outages[i];
        bool stops_all = outage->service->rank == CS_SERVICE_LOG_IN
                             ? outage->servers >= outage->service->subject->n_services
                             : cs_is_part(outage->service->id, CS_PT_GROUP);
        if (outage->lasts && stops_all &&
            (!outage->needs_placement || failure->after != CS_AFTER_NETWORK)) {
            move_up(alone->outages, i, 0);
            alone->single->defeats_domains = true;
            return;
        }
    }
}

static void find_outages(struct alone *alone, cs_time until)
{
    const struct cs_weak_search *search = alone->search;
    struct cs_weak_failure *failure = &alone->failure;
    alone->outages = cs_worst_outages(alone->arena, search, alone->simulator, alone->single,
                                      failure, until);
    for (size_t s = 0; s < search->n_services; s++) {
        if (alone->outages[s].downtime > 0) {
            failure->missed = failure->missed || alone->outages[s].missed;
            alone->outages[failure->n_outages++] = alone->outages[s];
        }
    }
    cs_weak_outages_sort(alone->outages, failure->n_outages);
    if (failure->n_outages > 0) {
        find_lead(alone->outages, failure->n_outages);
        find_flaw(alone);
        failure->recovery = alone->outages->recovery;
        failure->downtime_per_year = alone->outages->downtime_per_year;
    }
}

/* What pairs are compared with: the first run, with the roles as designed. Returns the end of its
 * replay. */
static cs_time watch(const struct alone *alone)
{
    const struct cs_weak_search *search = alone->search;
    const struct cs_world *w = cs_simulator_world(alone->simulator);
    struct cs_single *single = alone->single;
    const struct cs_group_run *roles = CS_COPY_ARRAY(alone->arena, w->groups,
                                                     (size_t)w->design->n_groups);
    single->phases = cs_failure_phases_of(alone->simulator, &single->failure->fault);
    single->watched = CS_NEW_ARRAY(alone->arena, struct cs_downtime, search->n_services + 1);
    (void)cs_simulator_advance(alone->simulator, CS_FIRST_FAULT + CS_PAIR_WATCH);
    for (size_t s = 0; s < search->n_services; s++) {
        single->watched[s] = cs_simulator_downtime(alone->simulator, search->measured[s]);
    }
    for (int g = 0; g < w->design->n_groups; g++) {
        single->moves_roles = single->moves_roles || (w->groups[g].owner != roles[g].owner &&
                                                      w->groups[g].owner != CS_NONE);
    }
    single->owners = cs_simulator_owners(alone->simulator);
    cs_time until = cs_end_of_replay(alone->arena, search, single->failure, NULL);
    cs_run_alone(alone->simulator, single->failure, 0, until);
    for (size_t s = 0; s < search->n_services; s++) {
        single->watched[s].lasts =
            single->watched[s].lasts ||
            cs_simulator_downtime(alone->simulator, search->measured[s]).lasts;
    }
    return until;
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
                            .single = CS_COPY_ARRAY(arena, &search->singles[job], 1),
                            .failure = search->failures[job]};
    find_outages(alone, watch(alone));
    cs_simulator_free(alone->simulator);
    return alone;
}

static bool take(void *context, size_t job, const void *result)
{
    struct cs_weak_search *search = context;
    const struct alone *alone = result;
    if (alone != NULL) {
        search->singles[job] = *alone->single;
        search->singles[job].watched = CS_COPY_ARRAY(search->arena, alone->single->watched,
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
