/* Fills a table with as few runs as a search needs to rank designs. */
#include "study/evaluation/failures/screen.h"

#include "study/evaluation/failures/probes.h"

enum {
    FEW_RUNS = 4,
    RESTLESS = 20000 /* events of one run; assumed: a failover has a few hundred */
};

/* Outages of the present failure, by service: in all placements so far, and in the present one. */
struct row {
    struct cs_probes probes;
    struct cs_weak_outage *all, *own;
};

/* ---- Downtime a year ---- */

/* Downtime grows in step with the repair time, so the mean repair will do. Only a failure whose
 * takeovers cost more than a minute a year is repeated. */
static void add_runs(const struct row *row, size_t place, struct cs_tried_placement from,
                     enum cs_data_fate fate)
{
    const struct cs_weak_search *table = row->probes.whole;
    const struct cs_design *design = table->scenario->design;
    const struct cs_failure fated = cs_with_fate(table->singles[place].failure, fate);
    const struct cs_failure *failure = &fated;
    const struct cs_response response = cs_usual_response(
        design, cs_waits_for_repair(failure) ? cs_mean_repair(design, failure) : 0);
    const double per_year = table->failures[place].per_year * from.share;
    const uint32_t first = cs_first_replication(&table->failures[place]);
    cs_simulator_place(row->probes.simulator, from.placement);
    for (uint32_t run = 0, runs = from.share > 0.0; run < runs; run++) {
        cs_run_with_repair(row->probes.simulator, failure, first + run, response);
        for (size_t s = 0; run == 0 && s < table->n_services; s++) {
            const cs_time total = cs_screened_downtime(&row->probes, s).total;
            const cs_time own = total < response.repair ? total : total - response.repair;
            runs = (double)own * per_year > (double)CS_MINUTE ? FEW_RUNS : runs;
        }
        for (size_t s = 0; s < table->n_services; s++) {
            const cs_time total = cs_screened_downtime(&row->probes, s).total;
            row->all[s].downtime_per_year += per_year * (double)total / runs;
        }
    }
}

static void add_downtime(const struct row *row, size_t place, struct cs_tried_placement from)
{
    const struct cs_weak_search *table = row->probes.whole;
    const double destroys = cs_share_of_fate(table->scenario->design, table->singles[place].failure,
                                             CS_DATA_RESTORED);
    struct cs_tried_placement intact = from, restored = from;
    intact.share *= 1.0 - destroys;
    restored.share *= destroys;
    add_runs(row, place, intact, CS_DATA_INTACT);
    add_runs(row, place, restored, CS_DATA_RESTORED);
}

/* ---- Limits ---- */

/* A persistent outage misses its limit, unless even the slowest repair and reaction end it in
 * time. */
static void judge_lasting(struct row *row, struct cs_failure_probe *probe)
{
    bool is_open = false;
    for (struct cs_weak_outage *it = row->own; it < row->own + row->probes.table->n_services;
         it++) {
        if (it->lasts && it->limit > 0) {
            it->missed |= !probe->has_repair || (probe->slowest.repair > it->limit &&
                                                 probe->slowest.reaction > it->limit);
            is_open |= !it->missed;
        }
    }
    if (!is_open) {
        return;
    }
    const struct cs_probe_run run = cs_probe_run_of(&row->probes, probe, CS_REPAIRED_RUN);
    for (const struct cs_probe_outage *down = run.list; down < run.list + run.count; down++) {
        struct cs_weak_outage *it = &row->own[down->service];
        if (it->lasts && it->limit > 0 && !it->missed) {
            it->at_most = down->longest;
            it->missed = down->lasts || down->longest > it->limit;
        }
    }
}

/* Whether a slower run could still miss a limit. Both margins are assumed: the slowest of all runs
 * is within twice any one of them, and within a third above the slowest of a few. */
static bool needs_more(const struct row *row, uint32_t runs)
{
    bool needs = runs == 0;
    for (size_t s = 0; runs < CS_PROBE_RUNS && s < row->probes.table->n_services; s++) {
        const struct cs_weak_outage *it = &row->own[s];
        const cs_time feared = it->longest + (runs < FEW_RUNS ? it->longest : it->longest / 3);
        needs = needs || (!it->missed && !it->lasts && it->limit > 0 && feared > it->limit);
    }
    return needs;
}

/* Each placement that misses a limit adds its share, once. */
static void add_probe(struct row *row, struct cs_failure_probe *probe)
{
    const struct cs_weak_search *table = row->probes.table;
    for (size_t s = 0; s < table->n_services; s++) {
        row->own[s] = (struct cs_weak_outage){.limit = row->all[s].limit};
    }
    for (uint32_t runs = 0; needs_more(row, runs); runs++) {
        const struct cs_probe_run run = cs_probe_run_of(&row->probes, probe, runs);
        for (const struct cs_probe_outage *down = run.list; down < run.list + run.count; down++) {
            struct cs_weak_outage *it = &row->own[down->service];
            it->lasts |= down->lasts;
            it->longest = down->longest > it->longest ? down->longest : it->longest;
            it->missed |= !down->lasts && it->limit > 0 && down->longest > it->limit;
        }
    }
    judge_lasting(row, probe);
    for (size_t s = 0; s < table->n_services; s++) {
        const struct cs_weak_outage *own = &row->own[s];
        struct cs_weak_outage *all = &row->all[s];
        all->lasts |= own->lasts;
        all->missed |= own->missed;
        all->missed_share += own->missed ? probe->share : 0.0;
        all->downtime = all->longest = own->longest > all->longest ? own->longest : all->longest;
        all->at_most = own->at_most > all->at_most ? own->at_most : all->at_most;
    }
}

/* ---- The table ---- */

static bool is_probe_of(const struct row *row, size_t probe, size_t failure)
{
    return probe < row->probes.count && row->probes.list[probe].failure == failure;
}

/* `next` is the failure's first probe, if it has any. Returns the place after its last. */
static size_t fill(struct row *row, size_t place, bool has_downtime, size_t next)
{
    struct cs_weak_search *table = row->probes.table;
    struct cs_weak_failure *failure = &table->failures[place];
    for (size_t s = 0; s < table->n_services; s++) {
        const struct cs_weak_service *service = &table->services[s];
        row->all[s] = (struct cs_weak_outage){.service = service,
                                              .limit = cs_limit_after(table, service, failure)};
    }
    if (has_downtime) {
        const struct cs_placement_choice *choice = cs_screened_placements(table, place);
        for (size_t p = 0; p < choice->count; p++) {
            add_downtime(row, place, choice->list[p]);
        }
    }
    for (; is_probe_of(row, next, place); next++) {
        add_probe(row, &row->probes.list[next]);
    }
    for (size_t s = 0; s < table->n_services; s++) {
        if (row->all[s].longest > 0 || row->all[s].downtime_per_year > 0.0) {
            row->all[failure->n_outages++] = row->all[s];
        }
    }
    failure->outages = CS_COPY_ARRAY(table->arena, row->all, failure->n_outages);
    return next;
}

struct cs_weak_search *cs_table_screen(struct cs_arena *arena, const struct cs_scenario *scenario,
                                       struct cs_screening wanted)
{
    CS_ASSERT(wanted.has_downtime || !wanted.may_give_up);
    const struct cs_memo none = {0};
    const struct cs_memo memo = cs_memo_for(wanted.types == 0 ? none : wanted.memo, "probes %u",
                                            wanted.types);
    struct row row = {.probes = cs_probes_begin(arena, scenario, wanted.types,
                                                wanted.has_downtime ? none : memo)};
    struct cs_weak_search *table = row.probes.table;
    row.all = CS_NEW_ARRAY(arena, struct cs_weak_outage, table->n_services + 1);
    row.own = CS_NEW_ARRAY(arena, struct cs_weak_outage, table->n_services + 1);
    bool gives_up = false;
    for (size_t i = 0, next = 0; !gives_up && i < table->count; i++) {
        const struct cs_weak_failure *it = &table->failures[i];
        const bool has_downtime = wanted.has_downtime && it->stands_for > 0 && it->per_year > 0.0;
        if (has_downtime || is_probe_of(&row, next, i)) {
            next = fill(&row, i, has_downtime, next);
        }
        gives_up = wanted.may_give_up &&
                   cs_simulator_world(row.probes.simulator)->kernel.state->events >= RESTLESS;
    }
    cs_probes_end(&row.probes, memo);
    return gives_up ? nullptr : table;
}
