#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/assess/request.h"
#include "cli/cli.h"
#include "cli/input.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/progress.h"
#include "cli/system/os.h"
#include "cli/system/pool.h"
#include "cli/target_status.h"
#include "cli/test/case.h"
#include "cli/test/failed.h"
#include "cli/test/output.h"
#include "cli/test/report.h"
#include "cli/test/required.h"
#include "cli/test/review.h"
#include "cli/test/watch.h"
#include "cli/warnings.h"
#include "language/screen.h"
#include "models/run.h"
#include "reports/suite/findings.h"
#include "reports/suite/fold.h"

/* The command while it runs. */
struct session {
    const struct cs_args *args;
    struct cs_plan plan;
    struct cs_case_rules rules;
    struct cs_pool pool;
    struct cs_suite_case *results;
    struct cs_suite_case *latest; /* of runs that are not collected yet: a ring */
    struct cs_fold fold;          /* of the test case whose runs are being collected */
    struct cs_suite_findings findings;
    struct cs_suite suite;
    struct cs_arena **arenas; /* of the results that are not collected yet: a ring */
    const char **goldens;     /* a ring, too: the golden file's new text, or NULL */
    size_t window;
    size_t runs;             /* of each test case */
    const char *junit, *tap; /* files, or "-"; NULL: not wanted */
    struct cs_report_wish wish;
    struct cs_report_order order;
    const struct cs_failover_report *overview; /* that is printed below the verdict; NULL */
    enum cs_detail detail;
    unsigned name_width; /* columns of the longest name of a test case */
    bool json, fail_fast;
    bool to_stdout; /* one of those files is standard output: nothing else is printed */
    struct cs_paper paper;
    struct cs_text out; /* what the paper is of; empty between cases */
    int status;         /* of printing: after an error, nothing more is printed */
    int files;          /* of writing files */
    size_t bad;         /* test cases so far that did not pass */
    struct cs_progress progress;
};

/* ---- The display on a terminal ---- */

static void tick(void *context, size_t taken)
{
    struct session *session = context;
    struct cs_text line = {0};
    size_t count = session->plan.count * session->runs;
    if (taken < count) {
        cs_text_printf(&line, "%zu of %zu %s, %zu not passed", taken, count,
                       session->runs > 1 ? "runs" : "test cases", session->bad);
        cs_progress_show(&session->progress, line.bytes);
    }
    cs_text_free(&line);
}

/* ---- Running ---- */

static void run_job(void *context, size_t job)
{
    struct session *session = context;
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    session->arenas[job % session->window] = arena;
    cs_time began = session->suite.timed ? cs_os_real_time() : 0;
    struct cs_suite_case *result = &session->latest[job % session->window];
    struct cs_planned planned = session->plan.cases[job / session->runs];
    size_t run = job % session->runs;
    if (session->rules.seeds > 0) {
        planned.has_seed = true;
        planned.seed = run + 1;
    }
    if (run > 0 && (planned.is_story || planned.is_review ||
                    planned.mistakes != nullptr)) { /* once is enough */
        *result = cs_case_skipped(&planned, "");
        session->goldens[job % session->window] = nullptr;
        return;
    }
    cs_case_run(arena, &planned, &session->rules, result, &session->goldens[job % session->window]);
    if (run == 0 && session->rules.seeds > 0 && session->rules.require_golden) {
        cs_case_add_golden(arena, &session->plan.cases[job / session->runs], &session->rules,
                           result);
    }
    result->took = session->suite.timed ? cs_os_real_time() - began : 0;
}

static void put_case(struct session *session, const struct cs_suite_case *result)
{
    session->out.length = 0;
    if (session->to_stdout || session->status != CS_EXIT_HELD) { /* the error was printed */
        return;
    }
    if (session->json) {
        cs_suite_case_json(&session->out, result);
    } else if (session->detail >= CS_DETAIL_FULL) {
        struct cs_suite_case shown = *result;
        shown.problems = cs_findings_add(&session->findings, result);
        cs_suite_case_text(&session->paper, &shown, session->name_width);
    }
    if (session->out.length > 0) {
        cs_progress_clear(&session->progress);
        session->status = cs_put(&session->out, session->status);
    }
}

static void write_golden(struct session *session, struct cs_suite_case *result, const char *story)
{
    struct cs_text why = {0};
    if (!cs_golden_write(session->args->arena, result, story, &why)) {
        cs_progress_clear(&session->progress);
        cs_say("%s", why.bytes);
        session->files = CS_EXIT_ENVIRONMENT;
    }
    cs_text_free(&why);
}

/* All runs of the test case are collected. */
static void end_case(struct session *session)
{
    struct cs_suite_case *result = &session->results[session->suite.count++];
    *result = cs_fold_end(session->args->arena, &session->fold);
    session->fold = (struct cs_fold){0};
    session->bad += result->exit_status != CS_EXIT_HELD;
    session->suite.exit_status = cs_worse(session->suite.exit_status, result->exit_status);
    put_case(session, result);
}

static bool take_result(void *context, size_t job)
{
    struct session *session = context;
    struct cs_suite_case *result = &session->latest[job % session->window];
    struct cs_arena **arena = &session->arenas[job % session->window];
    const char *golden = session->goldens[job % session->window];
    if (golden != nullptr) {
        write_golden(session, result, golden);
    }
    if (result->skipped_because == nullptr || result->is_target) {
        cs_case_keep(session->args->arena, result);
        cs_fold_add(session->args->arena, &session->fold, result);
        for (size_t i = 0; i < result->n_warnings && !session->rules.strict; i++) {
            cs_warnings_add(result->warnings[i]);
        }
    }
    cs_arena_free(*arena);
    *arena = nullptr;
    if ((job + 1) % session->runs > 0) {
        return cs_worse(session->status, session->files) == CS_EXIT_HELD;
    }
    end_case(session);
    enum cs_outcome outcome = session->results[session->suite.count - 1].outcome;
    bool failed = outcome == CS_OUTCOME_FAILED || outcome == CS_OUTCOME_ERROR;
    return cs_worse(session->status, session->files) == CS_EXIT_HELD &&
           !(session->fail_fast && failed);
}

/* Results that were not collected are skipped, even if another thread has computed them. */
static void skip_rest(struct session *session, const char *why)
{
    for (size_t i = 0; i < session->window; i++) {
        cs_arena_free(session->arenas[i]);
    }
    if (session->fold.whole.runs > 0) {
        end_case(session);
    }
    for (size_t i = session->suite.count; i < session->plan.count; i++) {
        session->results[i] = cs_case_skipped(&session->plan.cases[i], why);
        put_case(session, &session->results[i]);
    }
}

static void add_required_targets(struct session *session)
{
    struct cs_suite *suite = &session->suite;
    struct cs_suite_case *result = &session->results[suite->count];
    *result = cs_required_targets(session->args->arena, session->results, suite->count);
    suite->count++;
    suite->found++;
    suite->exit_status = cs_worse(suite->exit_status, result->exit_status);
    put_case(session, result);
}

static void run_all(struct session *session)
{
    size_t count = session->plan.count * session->runs;
    struct cs_arena *arena = session->args->arena;
    session->pool.job = run_job;
    session->pool.done = take_result;
    session->pool.tick = session->progress.shows ? tick : nullptr;
    session->pool.context = session;
    session->window = cs_pool_window(&session->pool, count);
    session->arenas = CS_NEW_ARRAY(arena, struct cs_arena *, session->window);
    session->goldens = CS_NEW_ARRAY(arena, const char *, session->window);
    session->latest = CS_NEW_ARRAY(arena, struct cs_suite_case, session->window);
    session->findings.arena = arena;
    session->results = CS_NEW_ARRAY(arena, struct cs_suite_case, session->plan.count + 1);
    session->suite.cases = session->results;
    cs_models_prepare();
    session->suite.interrupted = !cs_review_judge_targets(&session->plan, session->pool.threads) ||
                                 cs_pool_run(&session->pool, count) == CS_POOL_INTERRUPTED;
    cs_progress_clear(&session->progress);
    if (session->suite.interrupted) {
        session->suite.exit_status = CS_EXIT_INTERRUPTED;
    }
    skip_rest(session, session->suite.interrupted ? "interrupted before it ran"
                       : cs_worse(session->status, session->files) != CS_EXIT_HELD
                           ? "not run: a file could not be written"
                           : "not run: an earlier test case failed (--fail-fast)");
    const bool is_complete = session->suite.count == session->plan.count;
    session->suite.count = session->plan.count;
    if (session->rules.require_targets && is_complete) {
        add_required_targets(session);
    }
    cs_suite_count(&session->suite);
}

/* ---- The command line ---- */

/* --list goes with no option that is about results. */
static bool refuse_with_list(const struct cs_args *args)
{
    static const char *const names[] = {"junit",  "tap",     "github", "update", "fail-fast",
                                        "repeat", "verbose", "quiet",  "watch",  "times",
                                        "report", "against", "save"};
    for (size_t i = 0; i < CS_LEN(names) && cs_args_has(args, "list"); i++) {
        if (cs_args_has(args, names[i])) {
            (void)cs_usage_error(args, "--list runs no tests: remove --%s", names[i]);
            return true;
        }
    }
    return false;
}

/* --watch prints one result after the other, and is for people. */
static bool refuse_with_watch(const struct cs_args *args)
{
    static const char *const names[] = {"update", "github", "json", "report", "save"};
    static const char *const files[] = {"junit", "tap"};
    bool watches = cs_args_has(args, "watch");
    for (size_t i = 0; i < CS_LEN(names) && watches; i++) {
        if (cs_args_has(args, names[i])) {
            (void)cs_usage_error(args, "--watch and --%s cannot be combined", names[i]);
            return true;
        }
    }
    for (size_t i = 0; i < CS_LEN(files) && watches; i++) {
        const char *file = cs_args_value(args, files[i]);
        if (file != nullptr && strcmp(file, "-") == 0) {
            (void)cs_usage_error(args, "--watch and --%s - cannot be combined", files[i]);
            return true;
        }
    }
    return false;
}

/* The options that decide what fails: the command that repeats a failure needs them. */
static const char *deciding_options(const struct cs_args *args)
{
    static const char *const names[] = {"max-time", "max-events",     "repeat",
                                        "seeds",    "require-golden", "strict"};
    struct cs_text text = {0};
    cs_text_puts(&text, "");
    for (size_t i = 0; i < CS_LEN(names); i++) {
        const char *value = cs_args_value(args, names[i]);
        if (cs_args_has(args, names[i])) {
            cs_text_printf(&text, " --%s", names[i]);
        }
        if (value != nullptr) {
            cs_add_word(&text, value);
        }
    }
    const char *result = cs_arena_text(args->arena, text.length == 0 ? "" : text.bytes,
                                       text.length);
    cs_text_free(&text);
    return result;
}

/* Reads and checks the options before any file is read. */
static bool read_options(struct session *session, struct cs_choice *choice)
{
    const struct cs_args *args = session->args;
    uint64_t jobs = 0;
    session->junit = cs_args_value(args, "junit");
    session->tap = cs_args_value(args, "tap");
    session->json = cs_args_has(args, "json");
    session->detail = cs_detail_of(args);
    session->fail_fast = cs_args_has(args, "fail-fast");
    session->rules.max_events = CS_TEST_EVENTS;
    session->rules.repeat = 1;
    session->rules.update = cs_args_has(args, "update");
    session->rules.require_golden = cs_args_has(args, "require-golden");
    session->rules.require_targets = cs_args_has(args, "require-targets");
    session->rules.strict = cs_args_has(args, "strict");
    session->rules.options = deciding_options(args);
    choice->only = cs_args_values(args, "only", &choice->n_only);
    choice->skip = cs_args_values(args, "skip", &choice->n_skip);
    choice->tags = cs_args_values(args, "tag", &choice->n_tags);
    choice->skip_tags = cs_args_values(args, "skip-tag", &choice->n_skip_tags);
    session->rules.today = cs_review_date(args);
    session->rules.rules = cs_rule_ids(args->arena, &session->rules.n_rules);
    session->suite.timed = cs_args_has(args, "times");
    if (refuse_with_list(args) || refuse_with_watch(args)) {
        return false;
    }
    if (session->suite.timed && session->junit == nullptr) {
        (void)cs_usage_error(args, "--times requires --junit");
        return false;
    }
    if (cs_args_value(args, "seeds") != nullptr && session->rules.update) {
        (void)cs_usage_error(args, "--seeds and --update cannot be combined: a golden file is of "
                                   "the scenario's own random seed");
        return false;
    }
    if (cs_args_has(args, "quiet") && cs_args_has(args, "verbose")) {
        (void)cs_usage_error(args, "--quiet and --verbose cannot be combined");
        return false;
    }
    bool good = cs_args_duration(args, "max-time", 1, "90s or 2h", &session->rules.max_time) &&
                cs_args_shard(args, &choice->shard, &choice->shards) &&
                cs_test_outputs_check(args, &session->to_stdout) &&
                cs_args_number(args, "jobs", 0, CS_POOL_THREADS_MAX, &jobs) &&
                cs_args_number(args, "repeat", 1, 1000, &session->rules.repeat) &&
                cs_args_number(args, "seeds", 1, 10000, &session->rules.seeds) &&
                cs_args_number(args, "max-events", 1, (uint64_t)1 << 40,
                               &session->rules.max_events) &&
                cs_paper_for(args, &session->out, &session->paper);
    session->runs = session->rules.seeds > 0 ? (size_t)session->rules.seeds : 1;
    session->pool.threads = (unsigned)jobs;
    return good;
}

/* Prints each line as a message. */
static void say_lines(struct cs_text *lines)
{
    for (char *at = lines->bytes; at != nullptr && *at != '\0';) {
        size_t length = strcspn(at, "\n");
        cs_say("%.*s", (int)length, at);
        at += length + (at[length] == '\n' ? 1 : 0);
    }
}

/* Finds the test cases. When a path has none, nothing runs, and all such paths are reported. */
static int find(struct session *session)
{
    const struct cs_args *args = session->args;
    struct cs_plan *found = &session->plan;
    int status = CS_EXIT_HELD;
    *found = (struct cs_plan){.arena = args->arena,
                              .rules = session->rules.rules,
                              .n_rules = session->rules.n_rules,
                              .with_stories = session->rules.require_golden ||
                                              session->rules.update || session->rules.strict,
                              .guards_renames = session->rules.strict && !session->rules.update};
    for (size_t i = 0; i < args->n_operands; i++) {
        struct cs_text why = {0};
        int one = cs_plan_add(found, args->operands[i], &why);
        if (one != CS_EXIT_HELD) {
            cs_say("%s%s", why.bytes, args->n_operands > 1 ? "; no tests were run" : "");
        }
        status = cs_worse(status, one);
        cs_text_free(&why);
    }
    if (found->guards_renames) {
        cs_plan_add_orphans(found);
    }
    cs_plan_sort(found);
    return status;
}

/* An output must not overwrite an input. */
static bool would_destroy(const struct session *session)
{
    const struct {
        const char *option, *file;
    } outputs[] = {{"junit", session->junit}, {"tap", session->tap}};
    for (size_t i = 0; i < CS_LEN(outputs); i++) {
        const char *file = outputs[i].file;
        if (file != nullptr && strcmp(file, "-") != 0 &&
            cs_plan_reads(&session->plan, file) != nullptr) {
            (void)cs_outputs_refuse(outputs[i].option, file);
            return true;
        }
    }
    for (size_t i = 0; i < session->wish.n_files; i++) {
        if (cs_plan_reads(&session->plan, session->wish.files[i]) != nullptr) {
            (void)cs_outputs_refuse("report", session->wish.files[i]);
            return true;
        }
    }
    return false;
}

/* Finds the test cases and selects among them. */
static int plan(struct session *session, const struct cs_choice *choice)
{
    struct cs_plan *found = &session->plan;
    struct cs_text why = {0};
    struct cs_text doubts = {0};
    int status = find(session);
    if (session->rules.seeds > 0) {
        cs_plan_drop_seeds(found);
    }
    session->suite.found = found->count;
    if (status != CS_EXIT_HELD || would_destroy(session)) {
        return status != CS_EXIT_HELD ? status : CS_EXIT_USAGE;
    }
    if (!cs_plan_choose(found, choice, &why, &doubts)) {
        status = CS_EXIT_USAGE;
    }
    if (status == CS_EXIT_HELD && cs_args_has(session->args, "last-failed")) {
        cs_failed_choose(session->args, found, &session->rules, &doubts);
        session->runs = session->rules.seeds > 0 ? (size_t)session->rules.seeds : 1;
    }
    say_lines(&doubts);
    say_lines(&why);
    cs_text_free(&why);
    cs_text_free(&doubts);
    session->suite.designs = found->of[CS_MET_DESIGN];
    session->suite.others = found->of[CS_MET_OTHER];
    session->suite.links = found->of[CS_MET_LINK];
    session->suite.shard = cs_args_value(session->args, "shard");
    session->name_width = cs_args_has(session->args, "require-targets")
                              ? cs_paper_columns(CS_REQUIRED_CASE)
                              : 0;
    for (size_t i = 0; i < found->count; i++) {
        unsigned columns = cs_paper_columns(found->cases[i].name);
        session->name_width = columns > session->name_width ? columns : session->name_width;
    }
    return status;
}

/* A test case that cannot run gives --list the exit status that it would give the run. */
static int list(struct session *session)
{
    struct cs_text wrong = {0};
    int status = CS_EXIT_HELD;
    for (size_t i = 0; i < session->plan.count; i++) {
        const struct cs_planned *planned = &session->plan.cases[i];
        struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
        struct cs_suite_case listed;
        (void)cs_case_check(arena, planned, &session->rules, &listed);
        if (session->json) {
            cs_suite_listed_json(&session->out, &listed);
        } else {
            cs_paper_clean(&session->out, planned->name);
            cs_text_puts(&session->out, "\n");
        }
        for (size_t k = 0; k < listed.n_problems && !session->json; k++) {
            cs_text_printf(&wrong, "%s\n", listed.problems[k].sentence);
        }
        status = cs_worse(status, listed.exit_status);
        cs_arena_free(arena);
    }
    status = cs_worse(status, cs_put(&session->out, CS_EXIT_HELD));
    say_lines(&wrong);
    cs_text_free(&wrong);
    return status;
}

/* Names the ignored JSON files, each once. */
static void name_others(struct session *session)
{
    const struct cs_plan *plan = &session->plan;
    for (size_t i = 0; i < plan->n_met; i++) {
        const char *file = plan->met[i].file;
        if (plan->met[i].kind == CS_MET_OTHER &&
            (i == 0 || strcmp(file, plan->met[i - 1].file) != 0)) {
            cs_paper_text(&session->paper, 0, CS_INK_FAINT,
                          cs_arena_printf(plan->arena, "ignored: %s", file));
        }
    }
}

/* With the commands of the second round, once the recommended design is saved. */
static void put_overview(struct session *session)
{
    const struct cs_args *args = session->args;
    const char *saved = cs_args_value(args, "save");
    cs_paper_gap(&session->paper);
    cs_failover_print(&session->paper, session->overview);
    if (saved == nullptr || !cs_output_is_written(saved)) {
        return;
    }
    const bool has_steps = session->overview->plan->assessment->n_steps > 0;
    cs_paper_gap(&session->paper);
    cs_paper_text(&session->paper, 0, CS_INK_PLAIN,
                  cs_arena_printf(args->arena,
                                  has_steps
                                      ? "The design with the changes is saved as %s. To prove them:"
                                      : "No change is recommended, so %s has the design as it is.",
                                  saved));
    const char *const commands[][3] = {
        {"clustersim init suite after", "design", saved},
        {"clustersim test after", "against", cs_source_path(session->order.design)}};
    for (size_t i = 0; has_steps && i < CS_LEN(commands); i++) {
        struct cs_text command = {};
        cs_text_puts(&command, commands[i][0]);
        cs_add_option(&command, commands[i][1], commands[i][2]);
        cs_screen_command(&session->paper, cs_text_keep(args->arena, &command), "");
    }
}

static void put_summary(struct session *session)
{
    session->out.length = 0;
    if (session->to_stdout || session->status != CS_EXIT_HELD) {
        return;
    }
    if (session->json) {
        cs_suite_summary_json(&session->out, &session->suite);
    } else if (session->detail == CS_DETAIL_NORMAL) {
        struct cs_arena *arena = session->args->arena;
        cs_suite_screen(&session->paper, arena, &session->suite,
                        cs_command_with(session->args, arena, "--details"));
    } else {
        if (session->detail >= CS_DETAIL_FULL) {
            cs_suite_seeds_text(&session->paper, session->args->arena, &session->suite);
        }
        if (session->detail == CS_DETAIL_ALL) {
            name_others(session);
        }
        cs_suite_summary_text(&session->paper, &session->suite, session->detail == CS_DETAIL_QUIET);
    }
    if (session->overview != nullptr && !session->json && session->detail != CS_DETAIL_QUIET) {
        put_overview(session);
    }
    cs_warnings_print(session->args, &session->paper);
    session->status = cs_put(&session->out, session->status);
}

/* The golden files without a scenario that are still there. */
static void find_orphans(struct session *session)
{
    const struct cs_plan *plan = &session->plan;
    struct cs_suite *suite = &session->suite;
    const char **files = CS_NEW_ARRAY(plan->arena, const char *, plan->n_met + 1);
    suite->orphans = files;
    for (size_t i = 0; i < plan->n_met; i++) {
        const char *file = plan->met[i].file;
        bool again = suite->n_orphans > 0 && strcmp(file, files[suite->n_orphans - 1]) == 0;
        if (plan->met[i].kind == CS_MET_STORY && !again && cs_os_type(file) != CS_OS_NOTHING) {
            files[suite->n_orphans++] = file;
        }
    }
}

/* The files first: the printed verdict includes whether they could be written. */
static void put_all(struct session *session)
{
    struct cs_suite *suite = &session->suite;
    session->files = cs_worse(session->files,
                              cs_output_write(session->junit, cs_suite_junit, suite));
    session->files = cs_worse(session->files, cs_output_write(session->tap, cs_suite_tap, suite));
    if (cs_args_has(session->args, "github")) {
        session->files = cs_worse(session->files, cs_output_summary(suite));
    }
    struct cs_made_report made = {};
    if (cs_report_is_ordered(session->args) && !suite->interrupted) {
        const int status = cs_report_make_all(&session->order, suite, &session->progress, &made);
        const bool is_whole = status != CS_EXIT_INTERRUPTED;
        session->files = cs_worse(session->files, status);
        suite->overview = is_whole && session->json
                              ? cs_failover_json(session->args->arena, &made.report)
                              : nullptr;
        session->overview = is_whole && (session->order.earlier != nullptr ||
                                         cs_args_has(session->args, "save"))
                                ? &made.report
                                : nullptr;
    }
    suite->unwritten = session->files != CS_EXIT_HELD && session->files != CS_EXIT_INTERRUPTED;
    suite->exit_status = cs_worse(suite->exit_status, session->files);
    put_summary(session);
    cs_made_report_free(&made);
    const char *github = cs_args_has(session->args, "github") ? "-" : nullptr;
    session->status = cs_output_print(session->junit, cs_suite_junit, suite, session->status);
    session->status = cs_output_print(session->tap, cs_suite_tap, suite, session->status);
    session->status = cs_output_print(github, cs_suite_github, suite, session->status);
}

/* The wall-clock time, on a terminal only: files must not depend on it. */
static void say_real_time(const struct session *session, cs_time began)
{
    struct cs_text text = {0};
    unsigned threads = cs_pool_threads(&session->pool, session->plan.count);
    if (session->progress.shows && session->detail >= CS_DETAIL_FULL) {
        cs_text_span(&text, (cs_os_real_time() - began) / CS_MS * CS_MS);
        cs_say("%zu test cases in %s on %u thread%s", session->plan.count, text.bytes, threads,
               threads == 1 ? "" : "s");
    }
    cs_text_free(&text);
}

/* Options of --random alone. */
static bool has_random_option(const struct cs_args *args)
{
    static const char *const names[] = {"seed", "lazy", "keep", "no-shrink"};
    for (size_t i = 0; i < CS_LEN(names); i++) {
        if (cs_args_has(args, names[i])) {
            (void)cs_usage_error(args, "--%s requires --random", names[i]);
            return true;
        }
    }
    return false;
}

static int test_files(const struct cs_args *args, bool *ran)
{
    struct session session = {.args = args, .progress = cs_progress_new()};
    struct cs_choice choice = {0};
    cs_time began = cs_os_real_time();
    int status = CS_EXIT_USAGE;
    if (read_options(&session, &choice) &&
        cs_campaign_wish_read(args, "report", CS_OF_SUITE, &session.wish, &status)) {
        status = plan(&session, &choice);
    }
    if (status == CS_EXIT_HELD) {
        session.order = (struct cs_report_order){.args = args,
                                                 .wish = &session.wish,
                                                 .plan = &session.plan,
                                                 .rules = &session.rules,
                                                 .threads = session.pool.threads};
        status = cs_report_order_read(&session.order);
    }
    if (status == CS_EXIT_HELD && cs_args_has(args, "list")) {
        status = list(&session);
    } else if (status == CS_EXIT_HELD) {
        *ran = true;
        run_all(&session);
        find_orphans(&session);
        cs_failed_keep(args->arena, &session.suite, &session.rules);
        put_all(&session);
        cs_warnings_end(true); /* of this round of --watch */
        say_real_time(&session, began);
        status = cs_worse(session.status, session.suite.exit_status);
    }
    cs_text_free(&session.out);
    return status;
}

static int command(const struct cs_args *args)
{
    bool ran = false;
    if (cs_args_value(args, "random") != nullptr) {
        return cs_test_random(args);
    }
    if (has_random_option(args)) {
        return CS_EXIT_USAGE;
    }
    if (args->n_operands == 0) {
        return cs_usage_error(args, "test needs PATH..., or --random N");
    }
    return cs_args_has(args, "watch") ? cs_watch(args, test_files) : test_files(args, &ran);
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_HEADING("Selection"),
    {"only", "PATTERN", "run only cases of this name (* and ?); may be repeated"},
    {"skip", "PATTERN", "skip cases of this name; may be repeated"},
    {"tag", "TAG", "run only cases with this tag; may be repeated"},
    {"skip-tag", "TAG", "skip cases with this tag; may be repeated"},
    {"last-failed", nullptr, "run only cases that failed last time; if none did, all"},
    {"shard", "K/N", "run the Kth of N parts, for example on N machines"},
    {"list", nullptr, "list the selected cases without running them"},
    CS_HEADING("Result"),
    CS_DETAILS_OPTION,
    {"quiet", nullptr, "show only the summary line"},
    {"verbose", nullptr, "like --details; also name ignored JSON files"},
    {"junit", "FILE", "write JUnit XML for Jenkins, GitLab ...; - prints it"},
    {"times", nullptr, "add the duration of each case to --junit"},
    {"tap", "FILE", "write TAP version 13; - prints it"},
    {"github", nullptr, "also print annotations for GitHub Actions, and write the job summary"},
    {"json", nullptr, "print one JSON object per case, then one for the summary"},
    CS_WIDTH_OPTION,
    CS_ENCODING_OPTION,
    CS_HELP_OPTION,
    CS_HEADING("Changes"),
    {"against", "DESIGN",
     "run the same faults on this earlier design, and show what is better, worse or new"},
    {"save", "FILE", "write the design with the recommended changes: .json"},
    CS_PLAN_OPTIONS,
    CS_HEADING("Reports"),
    {"report", "FILE",
     "write the failover test report: .pdf, .docx, .html or .md; may be repeated"},
    CS_SHORT_OPTION,
    CS_SENDER_OPTIONS,
    {"remark", "TEST=TEXT", "your remark on the page of a test; may be repeated"},
    {"full", nullptr, "give each test a page, with its expectations"},
    CS_HEADING("Execution"),
    {"jobs", "N", "parallel cases (default: 0, one per processor)"},
    {"watch", nullptr, "run again after each change of a file, until Ctrl-C"},
    {"fail-fast", nullptr, "stop after the first case that fails"},
    {"strict", nullptr,
     "fail on warnings and on golden files without a scenario; with --random, on violations that "
     "docs/reference/exceptions.md allows"},
    CS_REQUIRE_TARGETS_OPTION,
    {"seeds", "N", "run each case with N random seeds; report each expectation once"},
    {"repeat", "N", "run each case N times; fail if the traces differ"},
    {"max-time", "DURATION", "limit of the simulated time of a case (default: none)"},
    {"max-events", "N", "limit of the events of a run (default: 1000000)"},
    CS_HEADING("Golden files"),
    {"update", nullptr,
     "update golden files, except for cases that fail; delete those without a scenario"},
    {"require-golden", nullptr, "fail if a case or its golden file is missing"},
    CS_HEADING("Random scenarios"),
    {"random", "N", "generate and test N random scenarios instead of files"},
    {"seed", "N", "number of the first random scenario (default: 1)"},
    {"keep", "FOLDER", "save one minimised scenario for each kind of failure"},
    {"no-shrink", nullptr, "save the scenarios of --keep without minimising them"},
    {"lazy", nullptr, "skip the comparison with an --eager run: faster"},
    CS_END,
};

static const char *const examples[] = {
    "clustersim test scenarios/",
    "Run every scenario in a folder and its subfolders",
    "clustersim test scenarios/ --only \"quorum-*\" --details",
    "Run some of them, and list each with its result",
    "clustersim test scenarios/ --last-failed --watch",
    "Correct failed cases: run them again whenever you save a file",
    "clustersim test scenarios/ --junit junit.xml",
    "Write a report for a build server",
    "clustersim test scenarios/xprotect --report failover.pdf",
    "Write one document on all tests for a customer",
    "clustersim test scenarios/xprotect/xp-disk-lost.json --save better.json",
    "Recommend changes, and save the design with them",
    "clustersim test scenarios/xprotect/xp-disk-lost.json --against better.json",
    "Show what is better or worse than with another design",
    "clustersim test scenarios/ --update",
    "Update the golden files after an intended change",
    "clustersim test --random 10000",
    "Test randomly generated clusters, faults and operator actions",
    nullptr,
};

const struct cs_command cs_command_test = {
    .name = "test",
    .operands = "PATH...|--random N",
    .summary = "run a folder of scenarios as a regression suite",
    .text = "Runs each scenario and suite (*.json) in the given files and folders. Hidden files "
            "and links to folders are ignored. For each case that does not pass, the result shows "
            "the reason and the command that repeats it. It is the same on any number of "
            "processors. A case is one of:\n"
            "- passed: all expectations and documented outcomes were met, and each target in all "
            "of 100 runs\n"
            "- failed: one was not met, an action had no effect, the run differs from its golden "
            "file (golden/NAME.story) or from a repetition, a limit was exceeded, or --strict "
            "found a warning or a golden file without a scenario\n"
            "- undecided: the run ended too early, no expectation, rule or target was tested, or a "
            "generated suite lacks a test\n"
            "- error: the file is invalid or cannot be read\n"
            "- skipped: it was not run, because of --fail-fast or Ctrl-C\n"
            "The review of a design has a case for each target, judged as by assess.\n"
            "If all tests name one design, the report has one plan of changes from the search of "
            "assess, and each test is also run with them. With --against, it compares two designs "
            "instead.\n"
            "The exit status is that of the worst case, always on the design of the tests: 1 "
            "failed, 2 invalid file or nothing to "
            "test, 3 unreadable file, 4 undecided.\n"
            "--random N generates scenarios. Each must satisfy the rules and its expectations, and "
            "must give the same result when every heartbeat is simulated and when simultaneous "
            "events are reordered. Runs of 10000 or more must also reach every situation on a "
            "coverage list.\n",
    .examples = examples,
    .options = options,
    .least = 0,
    .most = CS_ARGUMENTS_MAX,
    .run = command,
    .after_error = cs_output_replace_stale,
};
