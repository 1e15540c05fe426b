/* Runs the tests of a suite on its design and on another one, for its report. */
#include "cli/test/report.h"

#include "cli/assess/output.h"
#include "cli/outputs.h"
#include "cli/run/repetitions.h"
#include "cli/workers.h"
#include "language/folders.h"
#include "scenarios/src/edit/placeholders.h"
#include "study/control_room.h"
#include "study/suite/earlier.h"
#include "study/years/settings.h"

struct maker {
    const struct cs_report_order *order;
    struct cs_progress *progress;
    struct cs_made_report *made;
    const struct cs_source **sources; /* by test case; NULL: it has no run */
};

static void show(const struct maker *maker, const char *what, size_t place)
{
    struct cs_text line = {};
    cs_text_printf(&line, "%s: test %zu of %zu", what, place + 1, maker->order->plan->count);
    cs_progress_show(maker->progress, line.bytes);
    cs_text_free(&line);
}

/* ---- Runs ---- */

/* The first run of a test; with --seeds, that of the scenario's own seed. Its scenario is NULL if
 * the file can no longer be read. */
static struct cs_first_run first_run(struct cs_arena *arena, const struct maker *maker,
                                     size_t place, const struct cs_source *source, cs_time longer)
{
    const struct cs_planned *planned = &maker->order->plan->cases[place];
    struct cs_first_run run = {
        .threads = maker->order->threads,
        .source = source,
        .scenario = cs_source_scenario(arena, source, CS_NO_CHANGES, nullptr),
        .trace = cs_trace_new(arena),
        .replay = "",
        .command = ""};
    if (run.scenario != nullptr) {
        run.options = (struct cs_run_options){.seed = planned->has_seed ? planned->seed
                                                                        : run.scenario->seed,
                                              .until = run.scenario->until + longer,
                                              .sink = cs_trace_add,
                                              .sink_argument = run.trace,
                                              .event_limit = maker->order->rules->max_events};
        (void)cs_run(arena, run.scenario, &run.options, nullptr);
    }
    return run;
}

static bool ends_in_outage(const struct cs_trace *trace)
{
    const struct cs_outages *outages = cs_outages_of_users(cs_story_new(trace->arena, trace));
    bool does = false;
    for (size_t i = 0; i < outages->count; i++) {
        does |= cs_served_is_down(&outages->served[i]);
    }
    return does;
}

/* A test may end while a design waits for a retry or a failback. It then goes on, unless it would
 * end in an outage. */
static struct cs_first_run whole_run(struct cs_arena *arena, const struct maker *maker,
                                     size_t place, const struct cs_source *source)
{
    const struct cs_first_run run = first_run(arena, maker, place, source, 0);
    if (run.scenario == nullptr ||
        !(cs_same_text(run.trace->records[run.trace->count - 2].what, CS_NOTE_PENDING) ||
          ends_in_outage(run.trace))) {
        return run;
    }
    const struct cs_first_run longer = first_run(arena, maker, place, source, CS_DAY);
    return ends_in_outage(longer.trace) ? run : longer;
}

/* Its typical run, without folders. It is the arena's, and needs nothing of `run`. NULL after
 * Ctrl-C. */
static struct cs_report *typical_run(struct cs_arena *arena, const struct maker *maker,
                                     struct cs_first_run *run)
{
    const struct cs_repeated_run repeated = cs_run_repeat(run, CS_JUDGE_SERVICES);
    if (repeated.end.interrupted) {
        return nullptr;
    }
    const struct cs_trace *trace = cs_trace_without_folders(arena, run->trace);
    struct cs_report *sent = CS_NEW(arena, struct cs_report);
    *sent = cs_report_of_run(trace, &maker->order->wish->cover,
                             cs_judgement_copy(arena, repeated.judgement, trace), "");
    sent->spread = repeated.spread == nullptr ? nullptr : cs_spread_copy(arena, repeated.spread);
    return sent;
}

/* False after Ctrl-C. */
static bool add_test(const struct maker *maker, size_t place, const struct cs_suite_case *result)
{
    const struct cs_planned *planned = &maker->order->plan->cases[place];
    struct cs_reported_test *test = &maker->made->report.tests[place];
    *test = (struct cs_reported_test){.result = result,
                                      .remark = maker->order->remarks[place],
                                      .is_review = planned->is_review,
                                      .design = maker->order->design != nullptr ? ""
                                                : planned->design != nullptr    ? planned->design
                                                                                : planned->file};
    if (planned->is_review || planned->is_story || !result->has_run || result->stopped_early) {
        return true;
    }
    struct cs_arena *arena = maker->made->arenas[place] = cs_arena_new(CS_ARENA_LIMIT);
    const struct cs_load_options options = cs_case_load_options(planned, maker->order->rules);
    struct cs_arena *scratch = cs_arena_new(CS_ARENA_LIMIT);
    struct cs_first_run run = whole_run(
        scratch, maker, place, cs_source_open(arena, planned->file, CS_SOURCE_SCENARIO, &options));
    struct cs_report *report = run.scenario == nullptr ? nullptr : typical_run(arena, maker, &run);
    if (report != nullptr) {
        report->control_rooms = cs_control_rooms_try(arena, run.scenario, run.options, run.trace);
        maker->sources[place] = run.source;
        test->design_title = cs_arena_strdup(arena, run.scenario->design->title);
        test->run = report;
    }
    cs_arena_free(scratch);
    return report != nullptr || run.scenario == nullptr;
}

/* False after Ctrl-C. */
static bool add_others(const struct maker *maker, const struct cs_source *source,
                       struct cs_changes changes)
{
    struct cs_made_report *made = maker->made;
    struct cs_suite_design *own = cs_suite_design_new(made->arena, maker->order->design,
                                                      CS_NO_CHANGES);
    struct cs_suite_design *other = cs_suite_design_new(made->arena, source, changes);
    bool is_whole = true;
    for (size_t i = 0; is_whole && i < made->report.count; i++) {
        struct cs_reported_test *test = &made->report.tests[i];
        if (test->run == nullptr) {
            continue;
        }
        struct cs_arena *scratch = cs_arena_new(CS_ARENA_LIMIT);
        const struct cs_source *same = cs_counterpart_of(scratch, maker->sources[i], own, other);
        if (same != nullptr) {
            show(maker, "the other design", i);
            struct cs_first_run run = whole_run(scratch, maker, i, same);
            test->other = typical_run(made->arenas[i], maker, &run);
            is_whole = test->other != nullptr;
        }
        cs_arena_free(scratch);
    }
    return is_whole;
}

/* ---- The other design ---- */

static bool add_plan(const struct maker *maker)
{
    struct cs_arena *arena = maker->made->arena;
    struct cs_failover_report *report = &maker->made->report;
    struct cs_test_sources main = {};
    for (size_t i = 0; i < report->n_runs && report->runs[i]->is_main; i++) {
        CS_APPEND(arena, main.list, main.count) = maker->sources[report->runs[i] - report->tests];
    }
    struct cs_assess_request request = maker->order->search;
    request.tests = &main;
    cs_progress_clear(maker->progress);
    const struct cs_assessment *assessment = cs_assess(arena, CS_COPY_ARRAY(arena, &request, 1));
    if (assessment == nullptr || cs_workers_were_interrupted()) {
        return false;
    }
    const struct cs_assessment_report plan = {.assessment = assessment, .cover = report->cover};
    const struct cs_judged_designs judged = cs_judged_designs_of(assessment);
    report->plan = CS_COPY_ARRAY(arena, &plan, 1);
    report->judged = CS_COPY_ARRAY(arena, &judged, 1);
    struct cs_changes changes;
    const bool is_possible = cs_upgrades_changes(
        &request.upgrades, cs_upgrades_of(&request.upgrades, assessment->after.combination),
        &changes);
    CS_ASSERT(is_possible);
    const char *file = cs_args_value(maker->order->args, "save");
    if (file != nullptr) {
        cs_assess_save(arena, &request.upgrades, changes, file);
    }
    return assessment->n_steps == 0 || add_others(maker, request.source, changes);
}

static bool add_earlier(const struct maker *maker)
{
    const struct cs_report_order *order = maker->order;
    struct cs_arena *arena = maker->made->arena;
    struct cs_failover_report *report = &maker->made->report;
    const struct cs_changes targets = cs_with_targets_of(arena, order->earlier, order->design);
    const struct cs_workers workers = cs_pool_workers(order->threads);
    const struct cs_campaign_settings differences = cs_settings_that_differ(arena, order->earlier,
                                                                            order->design, true);
    report->differences = CS_COPY_ARRAY(arena, &differences, 1);
    cs_progress_clear(maker->progress);
    report->judged = cs_judge_both(arena, order->earlier, targets, order->design, &workers);
    return report->judged != nullptr && add_others(maker, order->earlier, targets);
}

/* ---- The whole ---- */

int cs_report_make_all(const struct cs_report_order *order, const struct cs_suite *suite,
                       struct cs_progress *progress, struct cs_made_report *made)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const size_t count = order->plan->count;
    *made = (struct cs_made_report){
        {.cover = &order->wish->cover,
         .tests = CS_NEW_ARRAY(arena, struct cs_reported_test, count + 1),
         .count = count},
        arena,
        CS_NEW_ARRAY(arena, struct cs_arena *, count + 1)};
    const struct maker maker = {order, progress, made,
                                CS_NEW_ARRAY(arena, const struct cs_source *, count + 1)};
    bool is_whole = true;
    for (size_t i = 0; is_whole && i < count; i++) {
        show(&maker, "typical runs", i);
        is_whole = add_test(&maker, i, &suite->cases[i]);
    }
    if (is_whole) {
        cs_failover_report_order(arena, &made->report);
    }
    if (is_whole && order->design != nullptr) {
        const struct cs_placeholders placeholders = cs_placeholders_of(arena, order->design);
        made->report.placeholders = placeholders.names;
        made->report.n_placeholders = placeholders.count;
        is_whole = order->earlier != nullptr ? add_earlier(&maker) : add_plan(&maker);
    }
    cs_progress_clear(progress);
    if (!is_whole) {
        cs_say("interrupted: no report was written");
        return CS_EXIT_INTERRUPTED;
    }
    const struct cs_result result = cs_failover_result(&made->report);
    return cs_outputs_write(cs_results_collect(order->wish, arena, result, result, CS_EXIT_HELD));
}

void cs_made_report_free(struct cs_made_report *made)
{
    for (size_t i = 0; i < made->report.count; i++) {
        cs_arena_free(made->arenas[i]);
    }
    cs_arena_free(made->arena);
}
