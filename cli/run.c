/* clustersim run: simulates a scenario, or a design with faults, and prints the result. */
#include <string.h>

#include "cli/check/review.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/report.h"
#include "cli/run/first_run.h"
#include "cli/run/pace.h"
#include "cli/run/repetitions.h"
#include "cli/target_status.h"
#include "cli/warnings.h"
#include "cli/workers.h"
#include "oracle/repetitions.h"
#include "reports/run/spread.h"
#include "study/advice/advice.h"
#include "study/control_room.h"
#include "study/repeat.h"

/* ---- Repetitions ---- */

/* Whether what is printed has the range of the results although nobody asked for it. */
static bool prints_range(const struct cs_args *args)
{
    const char *trace = cs_args_value(args, "trace");
    bool to_stdout = trace != nullptr && strcmp(trace, "-") == 0;
    return !to_stdout && (!cs_args_has(args, "quiet") || cs_args_has(args, "json"));
}

/* With a message when Ctrl-C came. */
static struct cs_repeated_run repeat(struct cs_first_run *run)
{
    const struct cs_repeated_run repeated = cs_run_repeat(run, CS_JUDGE_ALL);
    if (repeated.end.interrupted && run->runs == 0) {
        cs_say("interrupted");
    } else if (repeated.end.interrupted) {
        cs_say("interrupted: %zu of %zu runs were made", repeated.end.taken, repeated.count);
    }
    return repeated;
}

/* False after a message when Ctrl-C came. */
static bool advise(const struct cs_first_run *run, const struct cs_judgement *judgement,
                   const struct cs_advice_list **advice)
{
    const struct cs_workers workers = cs_pool_workers((unsigned)run->threads);
    const struct cs_advised_run advised = {run->source, run->scenario, run->options,
                                           run->trace,  judgement,     judgement->worst_run};
    bool whole = cs_advise_run(&advised, &workers, advice);
    if (!whole) {
        cs_say("interrupted: the recommendations are missing");
    }
    return whole;
}

/* ---- The command ---- */

static int keep_trace(const struct cs_args *args, struct cs_arena *arena,
                      const struct cs_trace *trace, const struct cs_judgement *judgement)
{
    const char *file = cs_args_value(args, "trace");
    if (file == nullptr) {
        return CS_EXIT_HELD;
    }
    struct cs_text bytes = {0};
    int status = CS_EXIT_HELD;
    cs_trace_text(cs_oracle_note_repetitions(arena, trace, judgement), &bytes);
    if (strcmp(file, "-") == 0) {
        status = cs_put(&bytes, CS_EXIT_HELD);
    } else {
        cs_output_add(nullptr, file, &bytes);
    }
    cs_text_free(&bytes);
    return status;
}

static int run_one(const struct cs_args *args, struct cs_arena *arena, const char *path,
                   const struct cs_report_wish *wish, uint64_t factor_ppm, bool first)
{
    struct cs_report_options options = cs_report_options_of(args);
    struct cs_first_run run;
    int status = cs_first_run_make(args, arena, path, nullptr, &run);
    if (status != CS_EXIT_HELD) {
        return status;
    }
    const struct cs_repeated_run repeated = repeat(&run);
    const struct cs_trace *trace = run.trace;
    struct cs_judgement *judgement = repeated.judgement;
    bool whole = !repeated.end.interrupted;
    options.replay = run.replay;
    status = factor_ppm > 0 && whole ? cs_pace_print(args, trace, factor_ppm) : CS_EXIT_HELD;
    if (status != CS_EXIT_HELD) {
        return status;
    }
    cs_warnings_note_verdicts(arena, run.scenario, judgement);
    const char *file = cs_args_value(args, "trace");
    status = keep_trace(args, arena, trace, judgement);
    if (status != CS_EXIT_HELD) {
        return status;
    }
    if (whole && run.runs != 1 && (prints_range(args) || cs_args_has(args, "report")) &&
        strcmp(path, "-") != 0) {
        whole = advise(&run, judgement, &options.advice);
    }
    if (whole && (prints_range(args) || cs_args_has(args, "report"))) {
        options.control_rooms = cs_control_rooms_try(arena, run.scenario, run.options, trace);
    }
    if (cs_args_has(args, "require-targets")) {
        cs_oracle_require_targets(judgement);
    }
    options.spread = cs_args_has(args, "runs") || prints_range(args) || cs_has_target(judgement)
                         ? repeated.spread
                         : nullptr;
    int done = whole ? judgement->exit_status : CS_EXIT_INTERRUPTED;
    const struct cs_design_review *review = wish->n_files == 0
                                                ? nullptr
                                                : cs_review_for_run(arena, run.source);
    done = cs_report_write(wish, trace, judgement, repeated.spread, &options, review, done);
    bool unwritten = done == CS_EXIT_ENVIRONMENT && wish->n_files == 0;
    if (unwritten || cs_same_text(file, "-")) {
        return done;
    }
    struct cs_text out = {0};
    struct cs_paper paper;
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    bool json = cs_args_has(args, "json");
    if ((!first || factor_ppm > 0) && !json) {
        cs_paper_gap(&paper);
    }
    if (args->n_operands > 1 && !json && options.detail == CS_DETAIL_QUIET) {
        cs_paper_text(&paper, 0, CS_INK_BOLD, path);
    }
    cs_report_to(args, &paper, trace, judgement, &options);
    cs_warnings_print(args, &paper);
    status = cs_put(&out, done);
    cs_text_free(&out);
    return status;
}

/* What can be said of the command line before anything runs. */
static int check(const struct cs_args *args, struct cs_report_wish *wish, uint64_t *factor_ppm)
{
    struct cs_first_run run;
    struct cs_text out = {0};
    struct cs_paper paper;
    const char *file = cs_args_value(args, "trace");
    const char *pace = cs_args_value(args, "pace");
    bool to_stdout = file != nullptr && strcmp(file, "-") == 0;
    bool json = cs_args_has(args, "json");
    if (!cs_first_run_read(args, &run) || !cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    if (pace != nullptr && !cs_pace_read(pace, factor_ppm)) {
        return cs_usage_error(args, "--pace \"%s\": expected a factor from 0.001 to 1000000", pace);
    }
    if (file != nullptr && file[0] == '\0') {
        return cs_usage_error(args, "--trace requires a file name, or -");
    }
    if (file != nullptr && args->n_operands > 1) {
        return cs_usage_error(args, "--trace accepts a single scenario");
    }
    if (to_stdout && (json || pace != nullptr || (run.runs > 1 && !cs_args_has(args, "report")))) {
        return cs_usage_error(args, "--trace - and --%s cannot be combined",
                              json              ? "json"
                              : pace != nullptr ? "pace"
                                                : "runs");
    }
    if (json && pace != nullptr) {
        return cs_usage_error(args, "--pace and --json cannot be combined");
    }
    if (!cs_detail_check(args) || !cs_targets_check(args)) {
        return CS_EXIT_USAGE;
    }
    int status = CS_EXIT_HELD;
    if (!cs_report_wish_read(args, "report", wish, &status)) {
        return status;
    }
    if (wish->n_files > 0 && args->n_operands > 1) {
        return cs_usage_error(args, "--report accepts a single scenario");
    }
    return CS_EXIT_HELD;
}

static int command(const struct cs_args *args)
{
    uint64_t factor_ppm = 0;
    struct cs_report_wish wish;
    int status = check(args, &wish, &factor_ppm);
    bool checked = status == CS_EXIT_HELD;
    for (size_t i = 0; checked && i < args->n_operands; i++) {
        struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
        int one = run_one(args, arena, args->operands[i], &wish, factor_ppm, i == 0);
        cs_arena_free(arena);
        status = cs_worse(status, one);
        if (one == CS_EXIT_INTERRUPTED || one == CS_EXIT_ENVIRONMENT) {
            break;
        }
    }
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_RUN_RESULT_OPTIONS,
    CS_HEADING("Simulation"),
    {"fault", "FAULT", "run a design with a failure: \"PowerLoss Node1\"; may be repeated"},
    {"set", "PATH=VALUE", "change a scenario or design value; may be repeated"},
    {"target", "SERVICE=TARGET",
     "a target, such as \"Log in=5m\" or \"Log in=storage 1h\"; may be repeated"},
    CS_REQUIRE_TARGETS_OPTION,
    {"runs", "N", "runs for targets and the typical range (default: 100)"},
    CS_SEED_OPTION,
    {"until", "DURATION", "end time, such as 90s or 1h30m (default: scenario's)"},
    {"failures", nullptr, "add random failures (\"Failures\" in the design)"},
    {"repaired", nullptr, "ignore each \"State\" in which an imported cluster was found"},
    {"pace", "FACTOR", "show events live: 1 real time, 60 a minute per second"},
    {"jobs", "N", "threads for --runs (default: one per processor)"},
    CS_HEADING("Reports"),
    CS_REPORT_OPTION,
    CS_SHORT_OPTION,
    {"trace", "FILE", "save the trace for later analysis; - prints it"},
    CS_COVER_OPTIONS,
    CS_HEADING("Diagnostics"),
    {"replication", "N",
     "tell the run with the Nth set of random numbers (default: a typical one); in campaign, this "
     "is a duration"},
    {"permute", "N", "reorder simultaneous events (default: 0, usual order)"},
    {"eager", nullptr, "simulate every heartbeat and poll: slow, same result"},
    CS_END,
};

static const char *const examples[] = {
    "clustersim run scenarios/xprotect/xp-owner-power-loss.json",
    "Simulate a power loss of the node that runs all roles",
    "clustersim run plan.json --fault \"PowerLoss Node1\"",
    "Simulate a failure of a design without writing a scenario",
    "clustersim run a.json --details",
    "Show everything: outages and their causes, timeline, rules, assumptions",
    "clustersim run a.json --report a.html --report a.pdf",
    "Write a report for a customer",
    "clustersim run a.json --set Cluster.SameSubnetThreshold=10",
    "Try another setting without editing the file",
    "clustersim run a.json --runs 1 --trace a.jsonl",
    "Run once, and save the trace for judge, explain and report",
    nullptr,
};

const struct cs_command cs_command_run = {
    .name = "run",
    .operands = "SCENARIO...",
    .summary = "simulate a scenario: services affected, for how long, and why",
    .text =
        "Durations such as the start of a service vary at random, so one run is one of many "
        "possible results. By default, the scenario is run 100 times with different random "
        "numbers. The result tells a run with the most frequent outcome and its median outage, and "
        "shows the typical "
        "range. If the first run fails an expectation or rule, it is told instead. Scenarios with "
        "very many events and no target are repeated less often. --runs 1 turns this off.\n"
        "With --fault, the file is a design. `clustersim faults FILE --details` lists the "
        "failures. They happen after 10 minutes, or when the option says so: \"PowerLoss Node1 "
        "at 20m\", or \"PowerLoss Node2 after 5m\" (after the failure before it).\n"
        "A target is met only if all runs meet it. Expectations are about the first run.\n"
        "Use - to read a scenario from standard input. With several scenarios, the exit status "
        "is the worst of theirs.\n",
    .examples = examples,
    .options = options,
    .least = 1,
    .most = CS_ARGUMENTS_MAX,
    .run = command,
};
