#include "study/drill/measure.h"

#include <stdlib.h>
#include <string.h>

#include "oracle/polled/judge.h"
#include "oracle/polled/periods.h"
#include "outcome/index.h"
#include "outcome/outages.h"
#include "study/repeat.h"
#include "study/replications.h"
#include "study/simulator.h"
#include "study/variant.h"

const struct cs_polled_step *cs_foreign_step(const struct cs_polls *polls,
                                             const struct cs_scenario *scenario)
{
    size_t known = 0;
    for (int i = 0; i < scenario->n_actions; i++) {
        known += cs_polls_step(polls, scenario->actions[i].id) != nullptr;
    }
    for (size_t s = 0; known < polls->n_steps && s < polls->n_steps; s++) {
        bool is_known = false;
        for (int i = 0; i < scenario->n_actions && !is_known; i++) {
            is_known = strcmp(scenario->actions[i].id, polls->steps[s].id) == 0;
        }
        if (!is_known) {
            return &polls->steps[s];
        }
    }
    return nullptr;
}

/* ---- Services ---- */

static const struct cs_polled_verdict *target_of(const struct cs_polled_judgement *judgement,
                                                 const char *subject)
{
    static const int badness[CS_VERDICTS] = {
        [CS_VERDICT_PASS] = 1, [CS_VERDICT_UNDECIDED] = 2, [CS_VERDICT_FAIL] = 3};
    const struct cs_polled_verdict *worst = nullptr;
    for (const struct cs_polled_verdict *it = judgement->list;
         it < judgement->list + judgement->count; it++) {
        if (it->is_target && strcmp(it->expect->subject, subject) == 0 &&
            badness[it->verdict] > (worst == nullptr ? 0 : badness[worst->verdict])) {
            worst = it;
        }
    }
    return worst;
}

static bool add_service(struct cs_arena *arena, struct cs_measurement *measurement,
                        const struct cs_told *told, enum cs_polled_aspect aspect)
{
    const struct cs_poll_series *series = cs_polls_series(measurement->polls, told->id, aspect);
    if (series != nullptr) {
        CS_APPEND(arena, measurement->services,
                  measurement->n_services) = (struct cs_measured_service){
            .series = series,
            .downtime = cs_polled_downtime_of(measurement->polls, series, (struct cs_moment){0}),
            .target = target_of(measurement->judgement, told->id)};
    }
    return series != nullptr;
}

const struct cs_measured_service *cs_measured_service_of(const struct cs_measurement *measurement,
                                                         enum cs_client_id type)
{
    for (size_t i = 0; i < measurement->n_services; i++) {
        if (cs_client_of(measurement->services[i].series->subject) == type) {
            return &measurement->services[i];
        }
    }
    return nullptr;
}

/* A role with SQL Server stands for its databases. */
static void list_services(struct cs_arena *arena, struct cs_measurement *measurement)
{
    const struct cs_told *first = measurement->simulated->told;
    const struct cs_told *end = first + measurement->simulated->n_told;
    bool has_role = false;
    for (const struct cs_told *it = first; it < end; it++) {
        if (cs_is_part(it->id, CS_PT_CLIENT) &&
            !add_service(arena, measurement, it, CS_POLLED_WORKS)) {
            CS_APPEND(arena, measurement->unwatched, measurement->n_unwatched) = it->id;
        }
    }
    for (const struct cs_told *it = first; it < end; it++) {
        if (cs_is_part(it->id, CS_PT_GROUP)) {
            has_role |= add_service(arena, measurement, it, CS_POLLED_SERVES);
        }
    }
    for (const struct cs_told *it = first; it < end && !has_role; it++) {
        if (cs_is_part(it->id, CS_PT_DATABASE)) {
            (void)add_service(arena, measurement, it, CS_POLLED_WORKS);
        }
    }
}

/* ---- The simulation for comparison ---- */

static cs_time middle(const struct cs_polled_step *step)
{
    return (step->at.earliest + step->at.latest) / 2;
}

/* When the scenario has this step; CS_NEVER if its run doesn't come to it. */
static cs_time planned(const struct cs_measurement *measurement, const struct cs_polled_step *step)
{
    const struct cs_records actions = cs_records_of(measurement->simulated, CS_KIND_ACTION);
    for (size_t i = 0; i < actions.count; i++) {
        if (strcmp(cs_story_name(actions.list[i]->subject), step->id) == 0) {
            return actions.list[i]->t_us;
        }
    }
    return CS_NEVER;
}

static cs_time lateness_of(const struct cs_measurement *measurement)
{
    const struct cs_polls *polls = measurement->polls;
    if (polls->n_steps < 2) {
        return 0;
    }
    const struct cs_polled_step *first = polls->steps, *last = first + polls->n_steps - 1;
    const cs_time from = planned(measurement, first), to = planned(measurement, last);
    return from == CS_NEVER || to == CS_NEVER ? 0
                                              : last->at.earliest - first->at.latest - (to - from);
}

/* The scenario with its steps when the tester performed them, until the record ends. The first step
 * keeps its time, because the time of day can matter. A step that waits for the cluster waits for
 * the simulated one. */
static const struct cs_scenario *as_performed(struct cs_arena *arena,
                                              const struct cs_measurement *measurement,
                                              const struct cs_scenario *scenario)
{
    const struct cs_polls *polls = measurement->polls;
    const cs_time first = polls->n_steps == 0 ? CS_NEVER : planned(measurement, polls->steps);
    const cs_time zero = first == CS_NEVER || first < middle(polls->steps)
                             ? 0
                             : first - middle(polls->steps);
    struct cs_scenario *copy = CS_COPY_ARRAY(arena, scenario, 1);
    struct cs_action_spec *actions = CS_COPY_ARRAY(arena, scenario->actions,
                                                   (size_t)scenario->n_actions);
    copy->actions = actions;
    copy->n_expectations = 0;
    copy->until = zero + polls->end;
    for (int k = 0; k < scenario->n_actions; k++) {
        struct cs_action_spec *it = &actions[k];
        const struct cs_polled_step *step = cs_polls_step(polls, it->id);
        const struct cs_polled_step *before = it->when == CS_WHEN_AFTER
                                                  ? cs_polls_step(polls, actions[it->after].id)
                                                  : nullptr;
        if (step == nullptr || it->when == CS_WHEN_AT) {
            it->when = CS_WHEN_AT;
            it->delay = step == nullptr ? copy->until + CS_SECOND : zero + middle(step);
        } else if (before != nullptr && before < step) {
            it->delay = middle(step) - middle(before);
        }
    }
    return copy;
}

struct samples {
    const struct cs_measurement *measurement;
    cs_time *times;    /* [service][run] */
    unsigned *courses; /* [series][run] */
};

static void take_run(void *context, size_t run, const struct cs_trace *trace,
                     const struct cs_judgement *judgement)
{
    (void)judgement;
    const struct samples *samples = context;
    const struct cs_measurement *measurement = samples->measurement;
    const struct cs_outages *outages = cs_outages_find(cs_story_new(trace->arena, trace));
    for (size_t i = 0; i < measurement->n_services; i++) {
        const struct cs_served *served = cs_served_used(
            cs_served_find(outages, measurement->services[i].series->subject));
        samples->times[i * measurement->runs + run] = served == nullptr ? 0 : served->total;
    }
    const struct cs_polls *polls = measurement->polls;
    for (size_t i = 0; i < polls->n_series; i++) {
        samples->courses[i * measurement->runs + run] = cs_watched_course(
            outages, &polls->series[i], polls->interval);
    }
}

/* In how many runs the subject of the series lacks this flag. */
static size_t count_without(const struct samples *samples, const struct cs_poll_series *series,
                            unsigned flag)
{
    const size_t runs = samples->measurement->runs;
    const unsigned *courses = samples->courses +
                              (size_t)(series - samples->measurement->polls->series) * runs;
    size_t count = 0;
    for (size_t run = 0; run < runs; run++) {
        count += (courses[run] & flag) == 0;
    }
    return count;
}

/* By series: it ends well in all runs, also in that of the scenario as it is written; it changes in
 * 90 % of them. A rare fast restart must not excuse a drill in which nothing happened. */
static const unsigned *usual_courses(struct cs_arena *arena, const struct samples *samples)
{
    const struct cs_measurement *measurement = samples->measurement;
    const struct cs_polls *polls = measurement->polls;
    const struct cs_outages *written = cs_outages_find(measurement->simulated);
    unsigned *usual = CS_NEW_ARRAY(arena, unsigned, polls->n_series + 1);
    for (size_t i = 0; i < polls->n_series; i++) {
        const struct cs_poll_series *it = &polls->series[i];
        if (count_without(samples, it, CS_WATCHED_ENDS_WELL) == 0) {
            usual[i] = cs_watched_course(written, it, polls->interval) & CS_WATCHED_ENDS_WELL;
        }
        for (unsigned flag = CS_WATCHED_CHANGES; flag <= CS_WATCHED_GOES_DOWN; flag *= 2) {
            usual[i] |= count_without(samples, it, flag) <= measurement->runs / 10 ? flag : 0;
        }
    }
    return usual;
}

static bool simulate(struct cs_arena *arena, struct cs_measurement *measurement,
                     const struct cs_scenario *scenario, const struct cs_workers *workers)
{
    enum { TAILS = 20 }; /* one run in so many is left out at each end */
    const size_t usual = (size_t)cs_runs_default(
        cs_replication_records(measurement->simulated->trace));
    const size_t runs = measurement->runs = usual < CS_RUNS_FEW ? CS_RUNS_FEW : usual;
    const size_t n_series = measurement->polls->n_series;
    struct samples samples = {measurement,
                              CS_NEW_ARRAY(arena, cs_time, measurement->n_services * runs + 1),
                              CS_NEW_ARRAY(arena, unsigned, n_series *runs + 1)};
    const struct cs_repetition repetition = {
        .scenario = as_performed(arena, measurement, scenario),
        .options = {.seed = scenario->seed, .event_limit = CS_SIMULATOR_EVENTS},
        .count = runs,
        .take = take_run,
        .context = &samples};
    if (cs_repeat(workers, &repetition).taken < runs) {
        return false;
    }
    for (size_t i = 0; i < measurement->n_services; i++) {
        cs_time *times = samples.times + i * runs;
        qsort(times, runs, sizeof *times, cs_compare_times);
        const size_t lasting = count_without(&samples, measurement->services[i].series,
                                             CS_WATCHED_ENDS_WELL);
        measurement->services[i].extremes = (struct cs_bounds){times[0], times[runs - 1]};
        measurement->services[i].simulated = (struct cs_bounds){
            times[runs / TAILS],
            lasting > runs / TAILS ? CS_NEVER : times[runs - 1 - runs / TAILS]};
    }
    cs_surprises_add(arena, measurement, scenario, usual_courses(arena, &samples));
    return true;
}

struct cs_measurement *cs_measure(struct cs_arena *arena, const struct cs_polls *polls,
                                  const struct cs_scenario *scenario, bool is_watched_only,
                                  const struct cs_workers *workers)
{
    CS_ASSERT(cs_foreign_step(polls, scenario) == nullptr);
    cs_models_prepare();
    const struct cs_design *design = scenario->design;
    struct cs_measurement *measurement = CS_NEW(arena, struct cs_measurement);
    *measurement = (struct cs_measurement){
        .title = scenario->title,
        .design_title = design->title != nullptr ? design->title : design->name,
        .description = scenario->description,
        .polls = polls,
        .simulated = cs_variant_story(arena, &(struct cs_variant){.scenario = scenario})};
    const struct cs_trace *trace = measurement->simulated->trace;
    const struct cs_polled_request request = {polls, trace, cs_oracle_judge(arena, trace),
                                              is_watched_only};
    measurement->judgement = cs_polled_judge(arena, &request);
    measurement->lateness = lateness_of(measurement);
    list_services(arena, measurement);
    cs_polled_durations_find(arena, design, measurement);
    return simulate(arena, measurement, scenario, workers) ? measurement : nullptr;
}
