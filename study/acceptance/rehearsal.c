/* Simulates tests again and again, and reads in each trace what a tester would see, how long it
 * takes, what counts towards a limit, and whether data or quorum was at risk. */
#include <string.h>

#include "language/english/acceptance.h"
#include "models/events.h"
#include "study/acceptance/planner.h"
#include "study/replications.h"
#include "study/simulator.h"

/* Assumed: a change after so long a silence is a periodic retry, and no part of the recovery. */
#define SILENCE (5 * CS_MINUTE)

struct rehearsal {
    const struct cs_planner *planner;
    struct cs_planned_test *tests;
    size_t count;
    uint32_t repetitions;
    struct cs_replications replications;

    /* Of the repetition that is being read. */
    size_t repetition;
    const struct cs_outages *outages;
    size_t place;        /* of the next record */
    const char **states; /* by watch, as are the next two */
    int *owners;
    int64_t *counted;
    bool *logged; /* by place in cs_windows_events */
};

/* Keeps the first trouble, but any other says more than that there is no recovery. */
static void note_trouble(struct cs_planned_test *test, enum cs_fixed_text trouble)
{
    if (test->trouble == CS_FIXED_TEXTS || test->trouble == CS_T_PLAN_OUT_NO_RECOVERY) {
        test->trouble = trouble;
    }
}

static void keep_longer(cs_time *longest, cs_time time)
{
    *longest = time > *longest ? time : *longest;
}

/* ---- Records ---- */

enum cs_fixed_text cs_trouble_in(const struct cs_planner *planner, const struct cs_record *record,
                                 const struct cs_watch *watch)
{
    const bool is_state = record->kind == CS_KIND_STATE;
    const bool ends_abruptly = (is_state && cs_same_text(record->to, "Failed")) ||
                               (record->kind == CS_KIND_CALL &&
                                cs_same_text(record->what, "Terminate"));
    if (record->kind == CS_KIND_LOSS || (watch != nullptr && watch->holds_data && ends_abruptly)) {
        return CS_T_PLAN_OUT_DATA;
    }
    if (is_state && cs_is_part(record->subject, CS_PT_CLUSTER) &&
        cs_same_text(record->to, "Down") && planner->design->n_nodes > 1) {
        return CS_T_PLAN_OUT_QUORUM;
    }
    if (record->kind == CS_KIND_COUNT && cs_same_text(record->to, "refused") && watch != nullptr &&
        watch->kind != CS_WATCH_RESOURCE) { /* a resource fails over instead */
        return CS_T_PLAN_OUT_LIMIT;
    }
    return record->kind == CS_KIND_NO_EFFECT && !cs_same_text(record->from, "success") &&
                   strstr(record->subject, "-start") == nullptr
               ? CS_T_PLAN_OUT_REFUSED
               : CS_FIXED_TEXTS;
}

/* The core group has no service, and always uses up its failovers when no node reaches the witness.
 */
static bool may_exceed(const struct cs_planner *planner, const struct cs_planned_test *test,
                       const struct cs_watch *watch)
{
    if (test->kind != CS_PLANNED_WITNESS) {
        return false;
    }
    const int core = planner->design->resources[planner->design->witness].group;
    return watch == &planner->watches[cs_watch_of_group(planner, core)];
}

static void look_for_trouble(const struct rehearsal *it, struct cs_planned_test *test,
                             const struct cs_record *record, const struct cs_watch *watch)
{
    const enum cs_fixed_text trouble = cs_trouble_in(it->planner, record, watch);
    if (trouble != CS_FIXED_TEXTS &&
        (trouble != CS_T_PLAN_OUT_LIMIT || !may_exceed(it->planner, test, watch))) {
        note_trouble(test, trouble);
    }
}

static void read_record(struct rehearsal *it, struct cs_planned_test *test,
                        const struct cs_record *record)
{
    const struct cs_planner *planner = it->planner;
    const int watch = cs_watch_find(planner, record->subject);
    look_for_trouble(it, test, record, watch == CS_NONE ? nullptr : &planner->watches[watch]);
    if (record->kind == CS_KIND_EVENT) {
        const struct cs_windows_event *event = cs_windows_event((int)record->value);
        it->logged[event - cs_windows_events] = true;
    } else if (watch != CS_NONE && record->kind == CS_KIND_STATE) {
        it->states[watch] = record->to;
    } else if (watch != CS_NONE && record->kind == CS_KIND_OWNER) {
        it->owners[watch] = cs_watch_find(planner, record->to);
        if (record->t_us > 0 && planner->watches[watch].kind == CS_WATCH_GROUP &&
            planner->tolerances[watch - planner->design->n_nodes] < CS_TOLERATES_MOVING &&
            (test->kind != CS_PLANNED_FAILOVER || test->subject != watch)) {
            note_trouble(test, CS_T_PLAN_OUT_MOVES);
        }
    } else if (watch != CS_NONE && record->kind == CS_KIND_COUNT) {
        it->counted[watch]++;
    }
}

/* Reads the records before `to`. Returns when the changes that began at `from` have ended. */
static cs_time read_until(struct rehearsal *it, struct cs_planned_test *test, cs_time from,
                          cs_time to)
{
    const struct cs_trace *trace = it->outages->story->trace;
    cs_time last = from;
    for (; it->place < trace->count && trace->records[it->place].t_us < to; it->place++) {
        const struct cs_record *record = &trace->records[it->place];
        if (record->t_us > 0 || record->kind == CS_KIND_STATE || record->kind == CS_KIND_OWNER) {
            read_record(it, test, record);
        }
        /* A node of a pair may copy its data for longer. */
        if (record->kind == CS_KIND_STATE &&
            (record->t_us - last <= SILENCE || cs_is_part(record->subject, CS_PT_PAIR_NODE))) {
            keep_longer(&last, record->t_us);
        }
    }
    return last;
}

/* ---- Services ---- */

/* When the last outage of the service between the two times ends; `from` if there is none. Adds
 * the downtime in between. */
static cs_time recovery_of(const struct rehearsal *it, size_t service, cs_time from, cs_time to,
                           cs_time *downtime)
{
    const struct cs_served *served = cs_served_find(it->outages, it->planner->services[service]);
    cs_time end = from;
    for (size_t i = 0; i < served->n_outages; i++) {
        const struct cs_outage *one = &served->outages[i];
        if (one->from < to) {
            keep_longer(&end, one->lasts ? CS_TIME_MAX : one->to);
            *downtime += one->to > from ? one->to - (one->from > from ? one->from : from) : 0;
        }
    }
    return end;
}

/* Reads a phase, or with CS_PLANNED_MOVES also the moves before the first test. */
static void read_phase(struct rehearsal *it, struct cs_planned_test *test,
                       enum cs_planned_phase phase, cs_time from, cs_time to)
{
    const struct cs_planner *planner = it->planner;
    cs_time settled = read_until(it, test, from, to);
    for (size_t i = 0; i < planner->n_services; i++) {
        cs_time downtime = 0;
        const cs_time end = recovery_of(it, i, from, to, &downtime);
        if (end > from && cs_service_class_of(planner->services[i]) == CS_SERVICE_RECORDING &&
            !cs_planned_stops_recording(planner, test, planner->services[i])) {
            note_trouble(test, CS_T_PLAN_OUT_FOOTAGE);
        }
        if (end >= to && end > from) {
            note_trouble(test, CS_T_PLAN_OUT_NO_RECOVERY);
        }
        if (phase == CS_PLANNED_STEP) {
            test->recoveries[i * it->repetitions + it->repetition] = downtime;
            keep_longer(&test->onsets[i], end - from - downtime);
        }
        keep_longer(&settled, end < to ? end : to);
    }
    keep_longer(&test->settles[phase], settled - from);
}

/* ---- States ---- */

static int common_owner(const struct rehearsal *it, int so_far, int watch)
{
    return it->repetition == 0 || so_far == it->owners[watch] ? it->owners[watch] : CS_OWNER_VARIES;
}

static void see_result(struct rehearsal *it, struct cs_planned_test *test)
{
    const struct cs_planner *planner = it->planner;
    for (int i = 0; i < planner->n_watches; i++) {
        struct cs_sighting *seen = &test->sightings[i];
        if (it->repetition == 0) {
            seen->state = it->states[i] == nullptr
                              ? nullptr
                              : cs_arena_text(planner->arena, it->states[i], strlen(it->states[i]));
            seen->has_left = true;
        }
        seen->state = cs_same_text(seen->state, it->states[i]) ? seen->state : nullptr;
        seen->owner = common_owner(it, seen->owner, i);
        seen->has_left = seen->has_left && planner->watches[i].kind == CS_WATCH_GROUP &&
                         it->owners[i] != test->start[i - planner->design->n_nodes];
    }
    for (size_t i = 0; i < cs_windows_event_count; i++) {
        test->logged[i] += it->logged[i] ? 1 : 0;
    }
}

static void see_end(const struct rehearsal *it, struct cs_planned_test *test)
{
    const struct cs_planner *planner = it->planner;
    for (int i = 0; i < planner->n_watches; i++) {
        const struct cs_watch *watch = &planner->watches[i];
        const int owner = watch->kind == CS_WATCH_GROUP ? test->end[i - planner->design->n_nodes]
                                                        : CS_NONE;
        /* Which addresses of a role are online depends on its node. */
        const bool matters = watch->kind != CS_WATCH_RESOURCE || i == test->subject;
        if ((matters && !cs_same_text(it->states[i], watch->normal)) ||
            (owner != CS_NONE && owner != it->owners[i])) {
            note_trouble(test, CS_T_PLAN_OUT_NO_RECOVERY);
        }
        keep_longer(&test->sightings[i].counted, it->counted[i]);
    }
}

/* A move that failed, or that the cluster has undone, leaves a role elsewhere. */
static void see_start(const struct rehearsal *it, struct cs_planned_test *test)
{
    const struct cs_planner *planner = it->planner;
    for (int i = 0; i < planner->design->n_groups; i++) {
        const int watch = cs_watch_of_group(planner, i);
        if (test->start[i] != CS_NONE &&
            (it->owners[watch] != test->start[i] ||
             !cs_same_text(it->states[watch], planner->watches[watch].normal))) {
            note_trouble(test, CS_T_PLAN_OUT_NO_RECOVERY);
        }
    }
}

/* What is counted before the step, as by the moves of the preparation, counts for the test. */
static void read_test(struct rehearsal *it, struct cs_planned_test *test)
{
    const size_t watches = (size_t)it->planner->n_watches;
    const cs_time back = cs_planned_begins(test, CS_PLANNED_BACK);
    const cs_time moves = cs_planned_begins(test, CS_PLANNED_MOVES);
    if (it->outages->story->horizon < cs_planned_ends(test)) {
        note_trouble(test, CS_T_PLAN_OUT_RESTLESS);
    }
    (void)read_until(it, test, 0, test->at);
    see_start(it, test);
    memset(it->logged, 0, cs_windows_event_count * sizeof *it->logged);
    read_phase(it, test, CS_PLANNED_STEP, test->at, back);
    see_result(it, test);
    read_phase(it, test, CS_PLANNED_BACK, back, moves);
    for (int i = 0; i < (int)watches; i++) {
        test->sightings[i].last_owner = common_owner(it, test->sightings[i].last_owner, i);
    }
    read_phase(it, test, CS_PLANNED_MOVES, moves, cs_planned_ends(test));
    see_end(it, test);
    memset(it->counted, 0, watches * sizeof *it->counted);
}

/* ---- Repetitions ---- */

static const void *simulate(void *context, size_t job, struct cs_arena *arena)
{
    const struct rehearsal *it = context;
    return cs_outages_find(
        cs_story_new(arena, cs_replication_trace(arena, &it->replications, (uint32_t)job)));
}

static bool read_repetition(void *context, size_t job, const void *result)
{
    struct rehearsal *it = context;
    it->repetition = job;
    it->outages = result;
    it->place = 0;
    for (int i = 0; i < it->planner->n_watches; i++) {
        it->states[i] = nullptr;
        it->owners[i] = CS_NONE;
    }
    read_phase(it, it->tests, CS_PLANNED_MOVES, CS_MINUTE, it->tests[0].at);
    for (size_t i = 0; i < it->count; i++) {
        read_test(it, &it->tests[i]);
    }
    return true;
}

static void forget(const struct cs_planner *planner, struct cs_planned_test *test,
                   uint32_t repetitions)
{
    struct cs_arena *arena = planner->arena;
    test->trouble = CS_FIXED_TEXTS;
    memset(test->settles, 0, sizeof test->settles);
    test->sightings = CS_NEW_ARRAY(arena, struct cs_sighting, (size_t)planner->n_watches);
    if ((test->kind == CS_PLANNED_RESTART || test->kind == CS_PLANNED_STOP) &&
        test->subject != CS_NONE) {
        /* That an orderly stop doesn't count towards quarantine is only inferred (facts 2.4.d). */
        test->sightings[test->subject].counted = 1;
    }
    for (int i = 0; i < planner->design->n_nodes; i++) {
        test->sightings[i].counted += (int64_t)(test->nodes >> i & 1);
    }
    test->logged = CS_NEW_ARRAY(arena, uint32_t, cs_windows_event_count);
    test->onsets = CS_NEW_ARRAY(arena, cs_time, planner->n_services + 1);
    test->recoveries = CS_NEW_ARRAY(arena, cs_time, planner->n_services * repetitions + 1);
}

bool cs_rehearse(const struct cs_planner *planner, struct cs_planned_test *tests, size_t count,
                 uint32_t repetitions)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const size_t watches = (size_t)planner->n_watches;
    const struct cs_what_if what_if = {.until = cs_planned_ends(&tests[count - 1]) + CS_MINUTE,
                                       .actions = cs_planned_tests_actions(planner, tests, count)};
    const struct cs_scenario *scenario = cs_source_scenario(
        arena, cs_source_what_if(arena, planner->source, &what_if), planner->changes, nullptr);
    for (size_t i = 0; i < count; i++) {
        forget(planner, &tests[i], repetitions);
    }
    bool is_complete = true;
    if (scenario == nullptr) {
        tests[0].trouble = CS_T_PLAN_OUT_REFUSED;
    } else {
        const struct cs_run_options options = {.seed = planner->seed,
                                               .event_limit = CS_SIMULATOR_EVENTS};
        struct rehearsal it = {.planner = planner,
                               .tests = tests,
                               .count = count,
                               .repetitions = repetitions,
                               .replications = cs_replications_of(arena, scenario, options),
                               .states = CS_NEW_ARRAY(arena, const char *, watches),
                               .owners = CS_NEW_ARRAY(arena, int, watches),
                               .counted = CS_NEW_ARRAY(arena, int64_t, watches),
                               .logged = CS_NEW_ARRAY(arena, bool, cs_windows_event_count)};
        const struct cs_batch batch = {repetitions, nullptr, simulate, read_repetition, &it};
        is_complete = !cs_batch_run(planner->workers, &batch).interrupted;
    }
    cs_arena_free(arena);
    return is_complete;
}
