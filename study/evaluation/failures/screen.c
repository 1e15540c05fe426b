/* Fills a table with as few runs as a search needs to rank designs. */
#include "study/evaluation/failures/screen.h"

#include "campaign/sizing.h"
#include "models/actions/hazards.h"

enum {
    REPLICATIONS = 100, /* those of the full table */
    FEW_RUNS = 4,
    RESTLESS = 20000 /* events of one run; assumed: a failover has a few hundred */
};

/* One failure in one placement. Arrays are by asked service. */
struct row {
    const struct cs_weak_search *table;
    struct cs_simulator *simulator;
    size_t *asked; /* places among the table's services */
    size_t n_asked;
    cs_time until; /* the end of a run without a repair */
    const struct cs_failure *failure;
    uint32_t first; /* replication: failures differ in it, so that their luck evens out */
    double share;   /* of the placement */
    struct cs_weak_outage *outages;
};

static struct cs_downtime downtime_of(const struct row *row, size_t i)
{
    return row->table->services[row->asked[i]].is_always_out
               ? (struct cs_downtime){0}
               : cs_simulator_downtime(row->simulator, row->table->measured[row->asked[i]]);
}

/* ---- Downtime a year ---- */

/* Downtime grows in step with the repair time, so the mean repair will do. Only a failure whose
 * takeovers cost more than a minute a year is repeated. */
static void add_downtime(const struct row *row, double per_year)
{
    const struct cs_design *design = row->table->scenario->design;
    const struct cs_response response = cs_usual_response(
        design, cs_waits_for_repair(row->failure) ? cs_mean_repair(design, row->failure) : 0);
    uint32_t runs = 1;
    for (uint32_t run = 0; run < runs; run++) {
        cs_run_with_repair(row->simulator, row->failure, row->first + run, response);
        for (size_t i = 0; run == 0 && i < row->n_asked; i++) {
            const cs_time total = downtime_of(row, i).total;
            const cs_time own = total < response.repair ? total : total - response.repair;
            runs = (double)own * per_year * row->share > (double)CS_MINUTE ? FEW_RUNS : runs;
        }
        for (size_t i = 0; i < row->n_asked; i++) {
            row->outages[i].downtime_per_year += per_year * row->share *
                                                 (double)downtime_of(row, i).total / runs;
        }
    }
}

/* ---- Limits ---- */

static cs_time slowest(const struct cs_dist *dist)
{
    enum { TAIL = 7 }; /* means: one exponential time in a thousand is longer */
    const cs_time mean = cs_dist_mean(dist) < CS_YEAR ? cs_dist_mean(dist) : CS_YEAR;
    return cs_dist_most(dist) < TAIL * mean ? cs_dist_most(dist) : TAIL * mean;
}

/* An outage that lasts misses its limit, unless even the slowest people end it in time. */
static void judge_lasting(const struct row *row)
{
    const struct cs_design *design = row->table->scenario->design;
    const struct cs_failure *failure = row->failure;
    struct cs_response response = {0, slowest(&design->reaction.dist)};
    if (failure->repaired_as != NULL && cs_waits_for_repair(failure)) {
        response.repair = slowest(&failure->repaired_as->repair.dist);
    }
    bool has_run = false;
    for (size_t i = 0; i < row->n_asked; i++) {
        struct cs_weak_outage *it = &row->outages[i];
        if (!it->lasts || it->missed || it->limit == 0) {
            continue;
        }
        it->missed = failure->repaired_as == NULL ||
                     (response.repair > it->limit && response.reaction > it->limit);
        if (!it->missed && !has_run) {
            cs_run_with_repair(row->simulator, failure, row->first, response);
            has_run = true;
        }
        it->at_most = it->missed ? 0 : downtime_of(row, i).longest;
        it->missed = it->missed || downtime_of(row, i).lasts || it->at_most > it->limit;
    }
}

/* Runs go on while a slower one could still miss a limit. Both margins are assumed: the slowest
 * of all runs is within twice any one of them, and within a third above the slowest of a few. */
static void add_outages(const struct row *row)
{
    bool is_open = true;
    for (uint32_t run = 0; is_open && run < REPLICATIONS; run++) {
        cs_run_alone(row->simulator, row->failure, (row->first + run) % REPLICATIONS, row->until);
        is_open = false;
        for (size_t i = 0; i < row->n_asked; i++) {
            struct cs_weak_outage *it = &row->outages[i];
            const struct cs_downtime down = downtime_of(row, i);
            it->lasts = it->lasts || down.lasts;
            it->longest = down.longest > it->longest ? down.longest : it->longest;
            it->downtime = it->longest;
            if (!down.lasts && it->limit > 0 && down.longest > it->limit) {
                it->missed = true;
            }
            const cs_time feared = it->longest +
                                   (run + 1 < FEW_RUNS ? it->longest : it->longest / 3);
            is_open = is_open || (!it->missed && !it->lasts && it->limit > 0 && feared > it->limit);
        }
    }
    judge_lasting(row);
}

/* Each placement that misses a limit adds its share, once. */
static void add_placement(struct row row, struct cs_arena *arena)
{
    struct cs_weak_outage *all = row.outages;
    row.outages = CS_NEW_ARRAY(arena, struct cs_weak_outage, row.n_asked + 1);
    for (size_t i = 0; i < row.n_asked; i++) {
        row.outages[i].limit = all[i].limit;
    }
    add_outages(&row);
    for (size_t i = 0; i < row.n_asked; i++) {
        const struct cs_weak_outage *own = &row.outages[i];
        all[i].lasts |= own->lasts;
        all[i].missed |= own->missed;
        all[i].missed_share += own->missed ? row.share : 0.0;
        all[i].downtime = all[i].longest = own->longest > all[i].longest ? own->longest
                                                                         : all[i].longest;
        all[i].at_most = own->at_most > all[i].at_most ? own->at_most : all[i].at_most;
    }
}

/* ---- The table ---- */

/* Operators keep their video until their token expires. */
static cs_time end_of_runs(const struct row *row)
{
    const struct cs_design *design = row->table->scenario->design;
    cs_time until = CS_FIRST_FAULT + CS_HOUR;
    for (size_t i = 0; i < row->n_asked; i++) {
        const enum cs_service_class rank = row->table->services[row->asked[i]].rank;
        if (design->xprotect.present && rank != CS_SERVICE_LOG_IN && rank != CS_SERVICE_RECORDING) {
            return until + design->xprotect.props[CS_P_TOKEN_LIFETIME].value;
        }
    }
    return until;
}

static void fill(struct row row, struct cs_arena *arena, const struct cs_single *single,
                 struct cs_screening wanted, struct cs_weak_failure *failure)
{
    const enum cs_failure_type type = failure->planned ? CS_AFTER_MAINTENANCE : failure->after;
    const bool has_limit = (wanted.types >> type & 1) != 0;
    const bool has_downtime = wanted.has_downtime && failure->per_year > 0.0;
    if (!has_limit && !has_downtime) {
        return;
    }
    row.failure = single->failure;
    row.first = (uint32_t)(cs_hash_text(failure->name) % REPLICATIONS);
    row.outages = CS_NEW_ARRAY(arena, struct cs_weak_outage, row.n_asked + 1);
    for (size_t i = 0; i < row.n_asked; i++) {
        row.outages[i].service = &row.table->services[row.asked[i]];
        row.outages[i].limit = cs_limit_after(row.table, row.outages[i].service, failure);
    }
    /* Software fails alike wherever it runs, unless the failure names the node. */
    const bool is_alike = type == CS_AFTER_SOFTWARE && single->node == CS_NONE;
    for (size_t p = 0; p < (is_alike ? 1 : single->placements->count); p++) {
        cs_simulator_place(row.simulator, single->placements->list[p].placement);
        row.share = is_alike ? 1.0 : single->placements->list[p].share;
        if (has_downtime && row.share > 0.0) {
            add_downtime(&row, failure->per_year);
        }
        if (has_limit) {
            add_placement(row, arena);
        }
    }
    for (size_t i = 0; i < row.n_asked; i++) {
        if (row.outages[i].longest > 0 || row.outages[i].downtime_per_year > 0.0) {
            row.outages[failure->n_outages++] = row.outages[i];
        }
    }
    failure->outages = row.outages;
}

struct cs_weak_search *cs_table_screen(struct cs_arena *arena, const struct cs_scenario *scenario,
                                       struct cs_screening wanted)
{
    struct cs_weak_search *table = cs_weak_search_begin(arena, scenario, REPLICATIONS);
    struct row row = {.table = table,
                      .simulator = cs_weak_simulator(arena, table),
                      .asked = CS_NEW_ARRAY(arena, size_t, table->n_services + 1)};
    for (size_t s = 0; s < table->n_services; s++) {
        row.asked[row.n_asked] = s;
        row.n_asked += table->services[s].subject->is_asked;
    }
    row.until = end_of_runs(&row);
    for (size_t i = 0; table != NULL && i < table->count; i++) {
        if (table->failures[i].stands_for > 0) {
            fill(row, arena, &table->singles[i], wanted, &table->failures[i]);
        }
        const uint64_t events = cs_simulator_world(row.simulator)->kernel.state->events;
        table = wanted.may_give_up && events >= RESTLESS ? NULL : table;
    }
    cs_simulator_free(row.simulator);
    return table;
}
