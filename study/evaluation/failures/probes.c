/* Lists the probes of a screening, simulates their runs on demand, and keeps them in a memo. */
#include "study/evaluation/failures/probes.h"

#include "campaign/result.h"
#include "models/actions/hazards.h"

const struct cs_placement_choice *cs_screened_placements(const struct cs_weak_search *table,
                                                         size_t failure)
{
    /* Software fails alike wherever it runs, unless the failure names the node. */
    static const struct cs_placement_choice designed = {{{.share = 1.0}}, 1};
    return cs_judged_type(&table->failures[failure]) == CS_AFTER_SOFTWARE &&
                   table->singles[failure].node == CS_NONE
               ? &designed
               : table->singles[failure].placements;
}

uint32_t cs_first_replication(const struct cs_weak_failure *failure)
{
    return (uint32_t)(cs_hash_text(failure->name) % CS_PROBE_RUNS);
}

struct cs_downtime cs_screened_downtime(const struct cs_probes *probes, size_t service)
{
    const struct cs_weak_service *it = &probes->whole->services[service];
    return it->subject->is_asked && !it->is_always_out
               ? cs_simulator_downtime(probes->simulator, probes->whole->measured[service])
               : (struct cs_downtime){0};
}

/* ---- Runs ---- */

/* Operators keep their video until their token expires. */
static cs_time end_of_runs(const struct cs_weak_search *table)
{
    const struct cs_design *design = table->scenario->design;
    const cs_time until = CS_FIRST_FAULT + CS_HOUR;
    for (size_t s = 0; design->xprotect.present && s < table->n_services; s++) {
        const struct cs_weak_service *it = &table->services[s];
        if (it->subject->is_asked && it->rank != CS_SERVICE_LOG_IN &&
            it->rank != CS_SERVICE_RECORDING) {
            return until + design->xprotect.props[CS_P_TOKEN_LIFETIME].value;
        }
    }
    return until;
}

static void prepare_runs(struct cs_probes *probes)
{
    struct cs_arena *arena = probes->table->arena;
    if (probes->whole == nullptr) {
        probes->whole = cs_weak_search_begin(arena, probes->table->scenario, CS_PROBE_RUNS);
        probes->simulator = cs_weak_simulator(arena, probes->whole);
        probes->until = end_of_runs(probes->whole);
    }
}

static struct cs_probe_run simulate(struct cs_probes *probes, const struct cs_failure_probe *probe,
                                    uint32_t number)
{
    prepare_runs(probes);
    const struct cs_weak_search *table = probes->whole;
    const struct cs_failure *failure = table->singles[probe->failure].failure;
    const uint32_t first = cs_first_replication(&table->failures[probe->failure]);
    const struct cs_placement_choice *choice = cs_screened_placements(table, probe->failure);
    cs_simulator_place(probes->simulator, choice->list[probe->placement].placement);
    if (number == CS_REPAIRED_RUN) {
        const struct cs_failure worst = cs_with_fate(failure, CS_DATA_WORST);
        cs_run_with_repair(probes->simulator, &worst, first, probe->slowest);
    } else {
        cs_run_alone(probes->simulator, failure, (first + number) % CS_PROBE_RUNS, probes->until);
    }
    size_t count = 0;
    for (size_t s = 0; s < table->n_services; s++) {
        count += cs_screened_downtime(probes, s).longest > 0;
    }
    struct cs_probe_run run = {CS_NEW_ARRAY(table->arena, struct cs_probe_outage, count + 1), 0,
                               number};
    for (uint32_t s = 0; run.count < count; s++) {
        const struct cs_downtime down = cs_screened_downtime(probes, s);
        run.list[run.count] = (struct cs_probe_outage){s, down.lasts, down.longest};
        run.count += down.longest > 0;
    }
    return run;
}

struct cs_probe_run cs_probe_run_of(struct cs_probes *probes, struct cs_failure_probe *probe,
                                    uint32_t number)
{
    for (size_t i = 0; i < probe->n_runs; i++) {
        if (probe->runs[i].number == number) {
            return probe->runs[i];
        }
    }
    if (probe->n_runs == probe->room) {
        probe->room = 2 * probe->room + 2;
        probe->runs = cs_arena_grow(probes->table->arena, probe->runs, probe->n_runs, probe->room,
                                    sizeof *probe->runs);
    }
    probe->runs[probe->n_runs] = simulate(probes, probe, number);
    return probe->runs[probe->n_runs++];
}

/* ---- What a memo keeps ---- */

static void walk_services(struct cs_memo_walk *walk, struct cs_weak_search *table)
{
    for (struct cs_weak_service *it = table->services; it < table->services + table->n_services;
         it++) {
        it->id = cs_memo_text(walk, it->id);
        CS_MEMO_VALUE(walk, it->rank);
        CS_MEMO_VALUE(walk, it->is_always_out);
        cs_weak_set_target(it, cs_target_of(table->scenario->design, it->id));
    }
}

static void walk_failure(struct cs_memo_walk *walk, struct cs_weak_failure *it)
{
    it->title = cs_memo_text(walk, it->title);
    it->part = cs_memo_text(walk, it->part);
    CS_MEMO_VALUE(walk, it->planned);
    CS_MEMO_VALUE(walk, it->after);
    CS_MEMO_VALUE(walk, it->lost_domain);
    CS_MEMO_VALUE(walk, it->stands_for);
    CS_MEMO_VALUE(walk, it->per_year);
}

static void walk_probes(struct cs_memo_walk *walk, void *result)
{
    struct cs_probes *probes = result;
    struct cs_weak_search *table = probes->table;
    CS_MEMO_VALUE(walk, table->n_services);
    CS_MEMO_VALUE(walk, table->count);
    CS_MEMO_VALUE(walk, probes->count);
    if (cs_memo_is_read(walk)) {
        table->services = CS_NEW_ARRAY(table->arena, struct cs_weak_service, table->n_services + 1);
        table->failures = CS_NEW_ARRAY(table->arena, struct cs_weak_failure, table->count + 1);
    }
    walk_services(walk, table);
    probes->list = cs_memo_list(walk, probes->list, probes->count * sizeof *probes->list);
    for (struct cs_failure_probe *it = probes->list; it < probes->list + probes->count; it++) {
        if (it->placement == 0) {
            walk_failure(walk, &table->failures[it->failure]);
        }
        it->room = it->n_runs;
        it->runs = cs_memo_list(walk, it->runs, it->n_runs * sizeof *it->runs);
        for (size_t i = 0; i < it->n_runs; i++) {
            struct cs_probe_run *run = &it->runs[i];
            run->list = cs_memo_list(walk, run->list, run->count * sizeof *run->list);
        }
    }
}

/* ---- The list ---- */

static size_t count_probes(const struct cs_weak_search *table, size_t failure, unsigned types)
{
    const struct cs_weak_failure *it = &table->failures[failure];
    return it->stands_for > 0 && !it->is_common_cause && (types >> cs_judged_type(it) & 1) != 0
               ? cs_screened_placements(table, failure)->count
               : 0;
}

static void list_probes(struct cs_probes *probes, unsigned types)
{
    const struct cs_weak_search *table = probes->whole;
    size_t room = 1;
    for (size_t i = 0; i < table->count; i++) {
        room += count_probes(table, i, types);
    }
    probes->list = CS_NEW_ARRAY(table->arena, struct cs_failure_probe, room);
    for (size_t i = 0; i < table->count; i++) {
        const struct cs_failure *failure = table->singles[i].failure;
        struct cs_failure_probe probe = {.failure = i,
                                         .has_repair = failure->repaired_as != nullptr};
        for (; probe.placement < count_probes(table, i, types); probe.placement++) {
            probe.share = cs_screened_placements(table, i)->list[probe.placement].share;
            probe.slowest.reaction = cs_dist_slowest(&table->scenario->design->reaction.dist);
            if (probe.has_repair && cs_waits_for_repair(failure)) {
                probe.slowest.repair = cs_dist_slowest(&failure->repaired_as->repair.dist);
            }
            probes->list[probes->count++] = probe;
        }
    }
}

struct cs_probes cs_probes_begin(struct cs_arena *arena, const struct cs_scenario *scenario,
                                 unsigned types, struct cs_memo memo)
{
    struct cs_probes probes = {.table = CS_NEW(arena, struct cs_weak_search)};
    probes.table->arena = arena;
    probes.table->scenario = scenario;
    if (!cs_memo_recall(memo, arena, walk_probes, &probes)) {
        prepare_runs(&probes);
        probes.table = probes.whole;
        list_probes(&probes, types);
    }
    return probes;
}

void cs_probes_end(struct cs_probes *probes, struct cs_memo memo)
{
    if (probes->simulator != nullptr) {
        cs_simulator_free(probes->simulator);
        cs_memo_keep(memo, walk_probes, probes);
    }
}
