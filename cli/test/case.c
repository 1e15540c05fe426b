#include "cli/test/case.h"

#include <inttypes.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/paths.h"
#include "cli/system/os.h"
#include "cli/test/review.h"
#include "cli/warnings.h"
#include "models/run.h"
#include "reports/document/document.h"
#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/json.h"
#include "sim/kernel/kernel.h"

enum { LINE = 4096 };

/* ---- Loading ---- */

static void tell_mistakes(struct cs_running *run, const struct cs_diags *diags)
{
    size_t more = 0;
    size_t kept = cs_diags_shown(diags, &more);
    if (diags->environment != nullptr) {
        (void)cs_case_add_problem(run, "file", diags->environment);
    }
    for (size_t i = 0; i < kept; i++) {
        struct cs_text text = {0};
        cs_diag_text(&diags->kept[i], &text);
        struct cs_problem *problem = cs_case_add_problem(
            run, diags->file_failed ? "file" : "mistake",
            cs_arena_text(run->arena, text.bytes, text.length));
        problem->file = diags->kept[i].file;
        problem->line = diags->kept[i].line;
        cs_text_free(&text);
    }
    if (more > 0) {
        (void)cs_case_add_problem(run, "mistake",
                                  cs_arena_printf(run->arena, "and %zu more errors", more));
    }
    cs_case_fail(run, CS_OUTCOME_ERROR, cs_diags_exit_status(diags));
}

struct cs_load_options cs_case_load_options(const struct cs_planned *planned,
                                            const struct cs_case_rules *rules)
{
    return (struct cs_load_options){.sets = planned->sets,
                                    .n_sets = planned->n_sets,
                                    .rules = rules->rules,
                                    .n_rules = rules->n_rules,
                                    .regular = true,
                                    .is_as_found = true};
}

static const struct cs_scenario *load(struct cs_running *run, struct cs_arena *arena,
                                      struct cs_diags *diags)
{
    const struct cs_load_options options = cs_case_load_options(run->planned, run->rules);
    cs_diags_init(diags, arena);
    return cs_scenario_load(arena, run->planned->file, &options, diags);
}

/* ---- Running ---- */

/* Another seed has no particular repetition. */
static uint32_t replication_of(const struct cs_running *run)
{
    return run->planned->has_seed || run->scenario == nullptr ? 0 : run->scenario->replication;
}

static struct cs_trace *execute(struct cs_running *run, struct cs_arena *arena,
                                const struct cs_scenario *scenario, struct cs_run_summary *summary)
{
    struct cs_trace *trace = cs_trace_new(arena);
    struct cs_text changes = {0};
    for (size_t i = 0; i < run->planned->n_sets; i++) {
        cs_add_change(&changes, "set", run->planned->sets[i]);
    }
    struct cs_run_options options = {
        .seed = run->planned->has_seed ? run->planned->seed : scenario->seed,
        .replication = replication_of(run),
        .until = scenario->until,
        .sink = cs_trace_add,
        .sink_argument = trace,
        .event_limit = run->rules->max_events,
        .changes = changes.bytes,
    };
    (void)cs_run(arena, scenario, &options, summary);
    cs_text_free(&changes);
    return trace;
}

static const char *line_of(struct cs_arena *arena, const struct cs_record *record, char *buffer)
{
    size_t length = cs_record_line(record, buffer, LINE);
    if (length < LINE) {
        return buffer;
    }
    char *longer = cs_arena_take(arena, length + 1);
    (void)cs_record_line(record, longer, length + 1);
    return longer;
}

const char *cs_case_compare(struct cs_arena *arena, const struct cs_trace *a,
                            const struct cs_trace *b)
{
    char first[LINE];
    char second[LINE];
    size_t both = a->count < b->count ? a->count : b->count;
    for (size_t i = 0; i < both; i++) {
        const char *x = line_of(arena, &a->records[i], first);
        const char *y = line_of(arena, &b->records[i], second);
        if (strcmp(x, y) != 0) {
            return cs_arena_printf(arena, "line %zu of the trace was %.*s, now %.*s", i + 1,
                                   (int)strcspn(x, "\n"), x, (int)strcspn(y, "\n"), y);
        }
    }
    if (a->count != b->count) {
        return cs_arena_printf(arena, "the trace had %zu lines, now %zu", a->count, b->count);
    }
    return nullptr;
}

/* Loads and runs the test case again: a run must not depend on the runs before it. */
static void repeat(struct cs_running *run)
{
    for (uint64_t i = 1; i < run->rules->repeat && !cs_kernel_is_halted(); i++) {
        struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
        struct cs_diags diags;
        struct cs_run_summary summary;
        const struct cs_scenario *scenario = load(run, arena, &diags);
        const char *difference = "the file cannot be loaded again";
        if (scenario != nullptr) {
            const struct cs_trace *again = execute(run, arena, scenario, &summary);
            difference = cs_case_compare(run->arena, run->trace, again);
        }
        cs_arena_free(arena);
        if (difference != nullptr) {
            (void)cs_case_add_problem(run, "repeat",
                                      cs_arena_printf(run->arena,
                                                      "Run %" PRIu64 " of %" PRIu64
                                                      " with the same random seed differs: %s",
                                                      i + 1, run->rules->repeat, difference));
            cs_case_fail(run, CS_OUTCOME_FAILED, CS_EXIT_FAILED);
            return;
        }
    }
}

/* ---- The review of a design ---- */

static void review(struct cs_running *run)
{
    struct cs_diags diags;
    cs_diags_init(&diags, run->arena);
    if (run->planned->judged != nullptr) {
        *run->result = *run->planned->judged;
    } else if (run->planned->is_target) {
        (void)cs_case_add_problem(run, "file", "The design was changed while it was tested");
        cs_case_fail(run, CS_OUTCOME_ERROR, CS_EXIT_ENVIRONMENT);
    } else if (!cs_review_run(run, &diags)) {
        tell_mistakes(run, &diags);
    }
}

/* ---- The command that repeats the test case alone ---- */

/* Whether only `clustersim test` checks it, not `clustersim run`. */
static bool is_of_suites(const struct cs_running *run)
{
    static const char *const kinds[] = {"limit",           "golden", "repeat",
                                        "nothing-checked", "file",   "warning"};
    bool found = run->planned->is_suite || run->planned->is_story;
    for (size_t i = 0; i < run->result->n_problems; i++) {
        const char *kind = run->result->problems[i].kind;
        for (size_t k = 0; k < CS_LEN(kinds); k++) {
            found = found || strcmp(kind, kinds[k]) == 0;
        }
    }
    return found;
}

static void add_test(const struct cs_running *run, struct cs_text *command)
{
    const struct cs_planned *planned = run->planned;
    const char *path = planned->is_story           ? cs_path_folder(run->arena, planned->file)
                       : planned->suite != nullptr ? planned->suite
                                                   : planned->file;
    cs_text_puts(command, "clustersim test");
    cs_add_path(command, path);
    if (planned->is_story || (planned->suite != nullptr && !planned->is_suite)) {
        cs_text_puts(command, " --only");
        cs_add_word(command, planned->name);
    }
    cs_text_puts(command, run->rules->options);
}

/* With the random seed, if the scenario could be loaded. */
static void add_run(const struct cs_running *run, struct cs_text *command)
{
    const struct cs_planned *planned = run->planned;
    cs_text_puts(command, "clustersim run");
    cs_add_path(command, planned->file);
    if (run->scenario != nullptr) {
        cs_text_printf(command, " --seed 0x%" PRIx64, run->result->seed);
    }
    for (size_t i = 0; i < planned->n_sets; i++) {
        cs_add_option(command, "set", planned->sets[i]);
    }
    if (run->is_regular || replication_of(run) > 0) {
        cs_text_printf(command, " --replication %" PRIu32, replication_of(run));
    }
}

static const char *replay_of(const struct cs_running *run)
{
    struct cs_text command = {0};
    (is_of_suites(run) ? add_test : add_run)(run, &command);
    return cs_text_keep(run->arena, &command);
}

static void run_scenario(struct cs_running *run)
{
    struct cs_run_summary summary;
    struct cs_suite_case *result = run->result;
    struct cs_trace *trace = execute(run, run->arena, run->scenario, &summary);
    run->trace = trace;
    run->story = cs_story_new(run->arena, trace);
    result->has_run = true;
    result->simulated = summary.ended_at;
    result->events = summary.events;
    result->bytes_digest = trace->digests.bytes;
    result->story_digest = trace->digests.story;
    const char *design = run->scenario->design->file;
    cs_case_judge(run, &summary,
                  cs_path_settle(run->arena, design != nullptr ? design : run->planned->file));
    repeat(run);
}

/* Loads the scenario, unless its errors are known already; false when it cannot run. */
static bool can_run(struct cs_running *run)
{
    struct cs_diags diags;
    const struct cs_diags *wrong = run->planned->mistakes;
    if (wrong == nullptr) {
        run->scenario = load(run, run->arena, &diags);
        wrong = run->scenario == nullptr ? &diags : nullptr;
    }
    if (wrong != nullptr) {
        tell_mistakes(run, wrong);
        return false;
    }
    const struct cs_warnings warnings = cs_warnings_of(run->arena, &diags);
    for (size_t i = 0; i < warnings.count; i++) {
        cs_case_warn(run, warnings.list[i]);
    }
    run->result->title = run->scenario->title;
    run->result->seed = run->planned->has_seed ? run->planned->seed : run->scenario->seed;
    return true;
}

void cs_case_run(struct cs_arena *arena, const struct cs_planned *planned,
                 const struct cs_case_rules *rules, struct cs_suite_case *result,
                 const char **golden)
{
    *golden = nullptr;
    struct cs_running run = {.arena = arena, .planned = planned, .rules = rules, .result = result};
    *result = cs_case_skipped(planned, nullptr);
    result->outcome = CS_OUTCOME_PASSED;
    if (planned->is_story) {
        *golden = cs_golden_orphan(&run);
    } else if (planned->is_review) {
        review(&run);
    } else if (can_run(&run) && !cs_case_is_too_long(&run)) {
        run_scenario(&run);
        if (rules->strict && result->n_warnings > 0) {
            cs_case_fail(&run, CS_OUTCOME_FAILED, CS_EXIT_FAILED);
        }
        *golden = cs_golden_compare(&run);
    }
    result->replay = planned->is_review ? result->replay : replay_of(&run);
}

void cs_case_add_golden(struct cs_arena *arena, const struct cs_planned *planned,
                        const struct cs_case_rules *rules, struct cs_suite_case *result)
{
    struct cs_suite_case own;
    const char *ignored = nullptr;
    if (planned->has_seed || planned->n_sets > 0 || !result->has_run) {
        return;
    }
    cs_case_run(arena, planned, rules, &own, &ignored);
    result->golden = own.golden;
    result->golden_file = own.golden_file;
    struct cs_problem *all = CS_NEW_ARRAY(arena, struct cs_problem,
                                          result->n_problems + own.n_problems + 1);
    size_t count = 0;
    for (; count < result->n_problems; count++) {
        all[count] = result->problems[count];
    }
    for (size_t i = 0; i < own.n_problems; i++) {
        const char *kind = own.problems[i].kind;
        if (strcmp(kind, "golden") == 0 || strcmp(kind, "file") == 0 ||
            (strcmp(kind, "limit") == 0 && !result->stopped_early)) {
            all[count++] = own.problems[i];
            result->outcome = own.outcome;
            result->exit_status = own.exit_status;
            result->replay = own.replay;
        }
    }
    result->problems = all;
    result->n_problems = count;
}

bool cs_case_check(struct cs_arena *arena, const struct cs_planned *planned,
                   const struct cs_case_rules *rules, struct cs_suite_case *result)
{
    struct cs_running run = {.arena = arena, .planned = planned, .rules = rules, .result = result};
    *result = cs_case_skipped(planned, "--list");
    if (planned->is_story || planned->is_review) {
        return true;
    }
    return can_run(&run);
}

struct cs_suite_case cs_case_skipped(const struct cs_planned *planned, const char *why)
{
    return (struct cs_suite_case){.name = planned->name,
                                  .file = planned->file,
                                  .title = planned->title,
                                  .group = planned->group,
                                  .tags = planned->tags,
                                  .n_tags = planned->n_tags,
                                  .outcome = CS_OUTCOME_SKIPPED,
                                  .skipped_because = why};
}

/* ---- Keeping ---- */

void cs_case_keep(struct cs_arena *arena, struct cs_suite_case *result)
{
    struct cs_problem *problems = CS_NEW_ARRAY(arena, struct cs_problem, result->n_problems + 1);
    for (size_t i = 0; i < result->n_problems; i++) {
        struct cs_problem *problem = &problems[i];
        *problem = result->problems[i];
        problem->id = cs_arena_strdup(arena, problem->id);
        problem->sentence = cs_arena_strdup(arena, problem->sentence);
        problem->file = cs_arena_strdup(arena, problem->file);
        problem->lines = cs_arena_strdup(arena, problem->lines);
        problem->cause = cs_arena_strdup(arena, problem->cause);
        const char **causes = CS_NEW_ARRAY(arena, const char *, problem->n_causes + 1);
        for (size_t k = 0; k < problem->n_causes; k++) {
            causes[k] = cs_arena_strdup(arena, problem->causes[k]);
        }
        problem->causes = causes;
    }
    result->problems = problems;
    struct cs_expected *expected = CS_NEW_ARRAY(arena, struct cs_expected, result->n_expected + 1);
    for (size_t i = 0; i < result->n_expected; i++) {
        expected[i] = result->expected[i];
        expected[i].id = cs_arena_strdup(arena, expected[i].id);
        expected[i].clause = cs_arena_strdup(arena, expected[i].clause);
    }
    result->expected = expected;
    const char **accepted = CS_NEW_ARRAY(arena, const char *, result->n_accepted + 1);
    for (size_t i = 0; i < result->n_accepted; i++) {
        accepted[i] = cs_arena_strdup(arena, result->accepted[i]);
    }
    result->accepted = accepted;
    const char **warnings = CS_NEW_ARRAY(arena, const char *, result->n_warnings + 1);
    for (size_t i = 0; i < result->n_warnings; i++) {
        warnings[i] = cs_arena_strdup(arena, result->warnings[i]);
    }
    result->warnings = warnings;
    struct cs_case_target *targets = CS_NEW_ARRAY(arena, struct cs_case_target,
                                                  result->n_targets + 1);
    for (size_t i = 0; i < result->n_targets; i++) {
        targets[i] = (struct cs_case_target){cs_arena_strdup(arena, result->targets[i].text),
                                             cs_arena_strdup(arena, result->targets[i].design),
                                             result->targets[i].is_tested};
    }
    result->targets = targets;
    result->golden_file = cs_arena_strdup(arena, result->golden_file);
    result->golden_diff = cs_arena_strdup(arena, result->golden_diff);
    result->finding = cs_arena_strdup(arena, result->finding);
    result->title = cs_arena_strdup(arena, result->title);
    result->replay = cs_arena_strdup(arena, result->replay);
}
