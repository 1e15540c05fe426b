#include "cli/test/report.h"

#include "cli/outputs.h"
#include "cli/run/repetitions.h"
#include "cli/workers.h"
#include "oracle/oracle.h"
#include "reports/suite/report/report.h"
#include "study/advice/advice.h"
#include "study/control_room.h"
#include "study/repeat.h"

struct maker {
    const struct cs_report_wish *wish;
    const struct cs_finished_suite *done;
    struct cs_progress *progress;
    /* By test case: the arena of its run, which may be NULL, and that run. */
    struct cs_arena **arenas;
    struct cs_first_run *runs;
    struct cs_reported_test *tests;
};

static void show(const struct maker *maker, const char *what, size_t place, size_t count)
{
    struct cs_text line = {0};
    cs_text_printf(&line, "report: %s %zu of %zu", what, place + 1, count);
    cs_progress_show(maker->progress, line.bytes);
    cs_text_free(&line);
}

/* The run that the suite has judged; with --seeds, that of the scenario's own seed. False if the
 * file can no longer be read. */
static bool run_again(const struct maker *maker, size_t place)
{
    const struct cs_planned *planned = &maker->done->plan->cases[place];
    struct cs_arena *arena = maker->arenas[place] = cs_arena_new(CS_ARENA_LIMIT);
    struct cs_first_run *run = &maker->runs[place];
    const struct cs_load_options options = cs_case_load_options(planned, maker->done->rules);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    run->source = cs_source_open(arena, planned->file, CS_SOURCE_SCENARIO, &options);
    run->scenario = cs_source_scenario(arena, run->source, CS_NO_CHANGES, &diags);
    if (run->scenario == NULL) {
        return false;
    }
    struct cs_run_summary summary;
    run->threads = maker->done->threads;
    run->replay = run->command = "";
    run->trace = cs_trace_new(arena);
    run->options = (struct cs_run_options){.seed = planned->has_seed ? planned->seed
                                                                     : run->scenario->seed,
                                           .until = run->scenario->until,
                                           .sink = cs_trace_add,
                                           .sink_argument = run->trace,
                                           .event_limit = maker->done->rules->max_events};
    (void)cs_run(arena, run->scenario, &run->options, &summary);
    return true;
}

/* False after Ctrl-C. */
static bool add_test(const struct maker *maker, size_t place)
{
    const struct cs_planned *planned = &maker->done->plan->cases[place];
    const struct cs_suite_case *result = &maker->done->suite->cases[place];
    struct cs_reported_test *test = &maker->tests[place];
    *test = (struct cs_reported_test){.result = result,
                                      .is_review = planned->is_review,
                                      .design = planned->design != NULL ? planned->design
                                                                        : planned->file};
    if (planned->is_review || planned->is_story || !result->has_run || result->stopped_early ||
        !run_again(maker, place)) {
        return true;
    }
    const struct cs_first_run *run = &maker->runs[place];
    struct cs_arena *arena = maker->arenas[place];
    test->design_title = run->scenario->design->title;
    for (int i = 0; i < run->scenario->design->n_targets; i++) {
        test->has_availability_target |= run->scenario->design->targets[i].availability > 0;
    }
    struct cs_judgement *judgement = cs_oracle_judge(arena, run->trace);
    const struct cs_report own = cs_report_of_run(run->trace, &maker->wish->cover, judgement, "");
    const size_t count = (size_t)cs_runs_usual(run->trace, judgement);
    test->run = CS_NEW(arena, struct cs_report);
    *test->run = cs_report_to_send(&own);
    return count < CS_RUNS_LEAST ||
           !cs_run_repeat(run, judgement, count, &test->run->spread).interrupted;
}

/* Only the first test of a page needs recommendations. False after Ctrl-C. */
static bool advise(const struct maker *maker, const struct cs_reported_test *test)
{
    const struct cs_first_run *run = &maker->runs[test - maker->tests];
    const struct cs_workers workers = cs_pool_workers(maker->done->threads);
    const struct cs_advised_run advised = {run->source,          run->scenario,
                                           run->options,         run->trace,
                                           test->run->judgement, test->run->judgement->worst_run};
    test->run->control_rooms = cs_control_rooms_try(run->trace->arena, run->scenario, run->options,
                                                    run->trace);
    return cs_advise_run(&advised, &workers, &test->run->advice);
}

int cs_suite_report_write(const struct cs_report_wish *wish, const struct cs_finished_suite *done,
                          struct cs_progress *progress)
{
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    const size_t count = done->plan->count;
    const struct maker maker = {wish,
                                done,
                                progress,
                                CS_NEW_ARRAY(arena, struct cs_arena *, count + 1),
                                CS_NEW_ARRAY(arena, struct cs_first_run, count + 1),
                                CS_NEW_ARRAY(arena, struct cs_reported_test, count + 1)};
    bool whole = true;
    for (size_t i = 0; whole && i < count; i++) {
        show(&maker, "test", i, count);
        whole = add_test(&maker, i);
    }
    const struct cs_suite_report *report = whole ? cs_suite_report_make(arena, maker.tests, count,
                                                                        &wish->cover)
                                                 : NULL;
    for (size_t i = 0; whole && i < report->n_pages; i++) {
        show(&maker, "recommendations for page", i, report->n_pages);
        whole = advise(&maker, report->pages[i].tests[0]);
    }
    cs_progress_clear(progress);
    int status = CS_EXIT_INTERRUPTED;
    if (whole) {
        const struct cs_result result = cs_suite_result(report);
        status = cs_outputs_write(cs_results_collect(wish, arena, result, result, CS_EXIT_HELD));
    } else {
        cs_say("interrupted: no report was written");
    }
    for (size_t i = 0; i < count; i++) {
        cs_arena_free(maker.arenas[i]);
    }
    cs_arena_free(arena);
    return status;
}
