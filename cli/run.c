#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/advice/advice.h"
#include "cli/check/review.h"
#include "cli/cli.h"
#include "cli/faults/option.h"
#include "cli/input.h"
#include "cli/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/report.h"
#include "cli/require_targets.h"
#include "cli/run/repeat.h"
#include "cli/system/os.h"
#include "cli/system/pool.h"
#include "cli/warnings.h"
#include "models/actions/hazards.h"
#include "models/run.h"
#include "reports/document/targets.h"
#include "reports/story/timeline.h"
#include "scenarios/reader/load.h"
#include "scenarios/reader/override.h"
#include "scenarios/reader/scenario.h"

static bool run_options(const struct cs_args *args, struct cs_run_options *options)
{
    const char *seed = cs_args_value(args, "seed");
    if (seed != NULL && !cs_seed_read(seed, &options->seed)) {
        (void)cs_usage_error(
            args, "--seed \"%s\": expected a number from 0 to 2^64 - 1, decimal or 0x…", seed);
        return false;
    }
    if (!cs_args_duration(args, "until", 1, "90s, 20m or 1h30m", &options->until)) {
        return false;
    }
    const char *permute = cs_args_value(args, "permute");
    if (permute != NULL && !cs_seed_read(permute, &options->permute)) {
        (void)cs_usage_error(
            args, "--permute \"%s\": expected a number from 0 to 2^64 - 1, decimal or 0x…",
            permute);
        return false;
    }
    const char *replication = cs_args_value(args, "replication");
    uint64_t number = 0;
    if (replication != NULL && (!cs_seed_read(replication, &number) || number > UINT32_MAX)) {
        (void)cs_usage_error(args, "--replication \"%s\": expected a number from 0 to 2^32 - 1",
                             replication);
        return false;
    }
    options->replication = (uint32_t)number;
    options->eager = cs_args_has(args, "eager");
    return true;
}

/* What is to be run, but for the scenario, and how often more: 0 when nobody says it. */
static bool read_repetition(const struct cs_args *args, struct cs_repetition *repetition)
{
    return run_options(args, &repetition->options) &&
           cs_args_number(args, "runs", 1, CS_RUNS_MOST, &repetition->count) &&
           cs_args_number(args, "jobs", 1, CS_POOL_THREADS_MAX, &repetition->threads);
}

/* Whether what is printed has the range of the results although nobody asked for it. */
static bool prints_range(const struct cs_args *args)
{
    const char *trace = cs_args_value(args, "trace");
    bool to_stdout = trace != NULL && strcmp(trace, "-") == 0;
    return !to_stdout && (!cs_args_has(args, "quiet") || cs_args_has(args, "json"));
}

/* Repeats the run as often as was asked for, or as is usual. False when Ctrl-C came. */
static bool repeat(const struct cs_args *args, struct cs_repetition *made,
                   const struct cs_trace *trace, const struct cs_judgement *judgement,
                   const struct cs_spread **spread)
{
    bool is_needed = cs_args_has(args, "report") || cs_args_has(args, "require-targets");
    if (made->count == 0 && (prints_range(args) || is_needed)) {
        made->count = cs_runs_default(trace->count);
        made->is_default = true;
    }
    return made->count < CS_RUNS_LEAST || cs_repeat(made, trace, judgement, spread);
}

void cs_add_change(struct cs_text *lines, const char *option, const char *value)
{
    cs_text_printf(lines, "%s%s%s", lines->length == 0 ? "" : "\n", option,
                   value == NULL ? "" : "=");
    if (strcmp(option, "set") == 0) { /* one digest, with or without inner quotes */
        cs_override_quoted(lines, value);
    } else {
        cs_text_puts(lines, value == NULL ? "" : value);
    }
}

static bool changes_the_run(const char *option)
{
    static const char *const names[] = {"until",  "set",         "permute", "failures",
                                        "target", "replication", "fault"};
    for (size_t i = 0; i < CS_LEN(names); i++) {
        if (strcmp(option, names[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* The options that change the run, for its trace. */
static const char *changes_of(const struct cs_args *args, struct cs_arena *arena)
{
    struct cs_text lines = {0};
    for (size_t i = 0; i < args->n_given; i++) {
        if (changes_the_run(args->given[i].option->name)) {
            cs_add_change(&lines, args->given[i].option->name, args->given[i].value);
        }
    }
    const char *result = lines.length == 0 ? NULL : cs_arena_text(arena, lines.bytes, lines.length);
    cs_text_free(&lines);
    return result;
}

/* Without the number of the run and how many there are to be when it is the `beginning` alone. */
static const char *replay_command(const struct cs_args *args, struct cs_arena *arena,
                                  const char *path, uint64_t seed, bool beginning)
{
    struct cs_text command = {0};
    cs_text_puts(&command, "clustersim run");
    cs_add_path(&command, path);
    cs_text_printf(&command, " --seed 0x%" PRIx64, seed);
    for (size_t i = 0; i < args->n_given; i++) {
        const char *name = args->given[i].option->name;
        bool counts = strcmp(name, "replication") == 0 || strcmp(name, "runs") == 0;
        if (counts ? !beginning : changes_the_run(name)) {
            cs_add_replay_option(&command, name, args->given[i].value);
        }
    }
    return cs_text_keep(arena, &command);
}

static const struct cs_scenario *load(const struct cs_args *args, struct cs_arena *arena,
                                      const char *path, const struct cs_text *bytes, int *status)
{
    struct cs_diags diags;
    struct cs_load_options options = cs_load_options_of(args);
    cs_diags_init(&diags, arena);
    const struct cs_scenario *scenario = bytes == NULL
                                             ? cs_scenario_load(arena, path, &options, &diags)
                                             : cs_scenario_read(
                                                   arena, strcmp(path, "-") == 0 ? "stdin" : path,
                                                   bytes->bytes == NULL ? "" : bytes->bytes,
                                                   bytes->length, &options, &diags);
    if (scenario == NULL) {
        *status = cs_say_diags(&diags);
    } else {
        cs_warnings_note(&diags);
    }
    return scenario;
}

/* Whether --until has ended the run before its first action. */
static bool ends_early(const struct cs_args *args, const struct cs_scenario *scenario,
                       const struct cs_trace *trace)
{
    bool early = cs_args_has(args, "until") && scenario->n_actions > 0 &&
                 !cs_args_has(args, "failures");
    for (size_t i = 0; i < trace->count && early; i++) {
        early = trace->records[i].kind != CS_KIND_ACTION;
    }
    return early;
}

static struct cs_trace *trace_of(struct cs_arena *arena, const struct cs_scenario *scenario,
                                 struct cs_run_options *options)
{
    struct cs_trace *trace = cs_trace_new(arena);
    struct cs_run_summary summary;
    options->sink = cs_trace_add;
    options->sink_argument = trace;
    (void)cs_run(arena, scenario, options, &summary);
    return trace;
}

static struct cs_trace *run_scenario(const struct cs_args *args, struct cs_arena *arena,
                                     const char *path, const struct cs_text *bytes,
                                     struct cs_repetition *made, const char **replay, int *status)
{
    struct cs_run_options *options = &made->options;
    if (!read_repetition(args, made)) {
        *status = CS_EXIT_USAGE;
        return NULL;
    }
    struct cs_text text = {0};
    if (cs_args_has(args, "fault")) {
        if (!cs_fault_scenario(args, arena, path, &text, status)) {
            return NULL;
        }
        made->text = cs_arena_text(arena, text.bytes, text.length);
        bytes = &text;
    }
    const struct cs_scenario *scenario = load(args, arena, path, bytes, status);
    cs_text_free(&text);
    if (scenario == NULL) {
        return NULL;
    }
    if (!cs_require_run_targets(args, scenario)) {
        *status = CS_EXIT_USAGE;
        return NULL;
    }
    if (cs_args_has(args, "failures")) {
        scenario = cs_scenario_with_hazards(arena, scenario);
    }
    if (cs_args_value(args, "seed") == NULL) {
        options->seed = scenario->seed;
    }
    if (cs_args_value(args, "until") == NULL) {
        options->until = scenario->until;
    }
    options->changes = changes_of(args, arena);
    options->notes_left_out = scenario->design->n_targets > 0 || cs_args_has(args, "fault");
    struct cs_trace *trace = trace_of(arena, scenario, options);
    if (ends_early(args, scenario, trace)) { /* it must not pass: the result names what it lacks */
        cs_say("warning: --until %s ends the run before its first action, so nothing was tested",
               cs_args_value(args, "until"));
        options->notes_left_out = true;
        trace = trace_of(arena, scenario, options);
    }
    made->scenario = scenario;
    made->command = replay_command(args, arena, path, options->seed, true);
    *replay = replay_command(args, arena, path, options->seed, false);
    return trace;
}

struct cs_trace *cs_run_scenario(const struct cs_args *args, struct cs_arena *arena,
                                 const char *path, const struct cs_text *bytes, const char **replay,
                                 int *status)
{
    struct cs_repetition made = {0};
    return run_scenario(args, arena, path, bytes, &made, replay, status);
}

/* ---- Watching it happen ---- */

struct watch {
    const struct cs_timeline *timeline;
    struct cs_paper paper;
    struct cs_text text;
    size_t next;
    uint64_t factor_ppm; /* simulated microseconds in a million of real ones */
    int status;
};

/* Prints the lines of the present instant; says how long to wait for the next ones. */
static cs_time watch_step(void *argument)
{
    struct watch *watch = argument;
    const struct cs_timeline *timeline = watch->timeline;
    if (watch->next >= timeline->count) {
        return -1;
    }
    cs_time now = timeline->lines[watch->next].record->t_us;
    size_t first = watch->next;
    while (watch->next < timeline->count && timeline->lines[watch->next].record->t_us == now) {
        watch->next++;
    }
    watch->text.length = 0;
    cs_timeline_print(&watch->paper, timeline, first, watch->next);
    watch->status = cs_put(&watch->text, watch->status);
    if (watch->status != CS_EXIT_HELD || watch->next >= timeline->count) {
        return -1;
    }
    cs_time wait = timeline->lines[watch->next].record->t_us - now;
    __extension__ typedef unsigned __int128 wide;
    return (cs_time)((wide)(uint64_t)wait * 1000000U / watch->factor_ppm);
}

/* "60", "0.5": at most six decimals, from 0.001 to a million. */
static bool read_factor(const char *text, uint64_t *ppm)
{
    uint64_t scale = 1000000;
    bool fraction = false;
    bool any = false;
    *ppm = 0;
    for (; *text != '\0'; text++) {
        if (*text == '.' && !fraction) {
            fraction = true;
            continue;
        }
        if (*text < '0' || *text > '9' || *ppm > 1000000000000U || (fraction && scale == 1)) {
            return false;
        }
        any = true;
        if (fraction) {
            scale /= 10;
            *ppm += (uint64_t)(*text - '0') * scale;
        } else {
            *ppm = *ppm * 10 + (uint64_t)(*text - '0') * scale;
        }
    }
    return any && *ppm >= 1000 && *ppm <= 1000000000000U;
}

static int watch(const struct cs_args *args, const struct cs_trace *trace, uint64_t factor_ppm)
{
    struct watch watch = {.factor_ppm = factor_ppm};
    if (!cs_paper_for(args, &watch.text, &watch.paper)) {
        return CS_EXIT_USAGE;
    }
    const struct cs_story *story = cs_story_new(trace->arena, trace);
    watch.timeline = cs_timeline_make(story, cs_detail_of(args) == CS_DETAIL_ALL);
    if (!cs_os_pace(watch_step, &watch)) {
        watch.text.length = 0;
        cs_text_puts(&watch.text, "(interrupted: the timeline is incomplete)\n");
        (void)cs_put(&watch.text, CS_EXIT_HELD);
        watch.status = CS_EXIT_INTERRUPTED;
    }
    cs_text_free(&watch.text);
    return watch.status;
}

/* ---- The command ---- */

static int keep_trace(const struct cs_args *args, const struct cs_trace *trace)
{
    const char *file = cs_args_value(args, "trace");
    if (file == NULL) {
        return CS_EXIT_HELD;
    }
    struct cs_text bytes = {0};
    int status = CS_EXIT_HELD;
    cs_trace_text(trace, &bytes);
    if (strcmp(file, "-") == 0) {
        status = cs_put(&bytes, CS_EXIT_HELD);
    } else {
        cs_output_add(NULL, file, &bytes);
    }
    cs_text_free(&bytes);
    return status;
}

/* With --require-targets, a target that any repetition misses fails the run, as the summary says.
 */
static void require_targets(struct cs_judgement *judgement, const struct cs_spread *spread)
{
    cs_oracle_require_targets(judgement);
    if (cs_targets_are_missed_in(spread, judgement)) {
        judgement->exit_status = 1;
    }
}

static int run_one(const struct cs_args *args, struct cs_arena *arena, const char *path,
                   const struct cs_report_wish *wish, uint64_t factor_ppm, bool first)
{
    int status = CS_EXIT_HELD;
    struct cs_report_options options = cs_report_options_of(args);
    struct cs_repetition made = {0};
    struct cs_trace *trace = run_scenario(args, arena, path, NULL, &made, &options.replay, &status);
    if (trace == NULL) {
        return status;
    }
    status = keep_trace(args, trace);
    if (status == CS_EXIT_HELD && factor_ppm > 0) {
        status = watch(args, trace, factor_ppm);
    }
    if (status != CS_EXIT_HELD) {
        return status;
    }
    struct cs_judgement *judgement = cs_oracle_judge(arena, trace);
    cs_warnings_note_verdicts(arena, made.scenario, judgement);
    const char *file = cs_args_value(args, "trace");
    const struct cs_spread *spread = NULL;
    bool whole = repeat(args, &made, trace, judgement, &spread);
    if (whole && made.count != 1 && (prints_range(args) || cs_args_has(args, "report"))) {
        whole = cs_advise(args, path, &made, trace, judgement, &options.advice);
    }
    bool requires = cs_args_has(args, "require-targets");
    if (requires) {
        require_targets(judgement, spread);
    }
    options.spread = cs_args_has(args, "runs") || prints_range(args) || requires ? spread : NULL;
    int done = whole ? judgement->exit_status : CS_EXIT_INTERRUPTED;
    const struct cs_design_review *review = wish->n_files == 0 ? NULL
                                                               : cs_review_again(args, arena, path);
    done = cs_report_write(wish, trace, judgement, spread, options.advice, review, options.replay,
                           done);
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
    struct cs_repetition more = {0};
    struct cs_text out = {0};
    struct cs_paper paper;
    const char *file = cs_args_value(args, "trace");
    const char *pace = cs_args_value(args, "pace");
    bool to_stdout = file != NULL && strcmp(file, "-") == 0;
    bool json = cs_args_has(args, "json");
    if (!read_repetition(args, &more) || !cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    if (pace != NULL && !read_factor(pace, factor_ppm)) {
        return cs_usage_error(args, "--pace \"%s\": expected a factor from 0.001 to 1000000", pace);
    }
    if (file != NULL && file[0] == '\0') {
        return cs_usage_error(args, "--trace requires a file name, or -");
    }
    if (file != NULL && args->n_operands > 1) {
        return cs_usage_error(args, "--trace accepts a single scenario");
    }
    if (to_stdout && (json || pace != NULL || (more.count > 1 && !cs_args_has(args, "report")))) {
        return cs_usage_error(args, "--trace - and --%s cannot be combined",
                              json           ? "json"
                              : pace != NULL ? "pace"
                                             : "runs");
    }
    if (json && pace != NULL) {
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
    {"runs", "N", "runs for the typical range (default: 100; 1: off)"},
    CS_SEED_OPTION,
    {"until", "DURATION", "end time, such as 90s or 1h30m (default: scenario's)"},
    {"failures", NULL, "add random failures (\"Failures\" in the design)"},
    {"pace", "FACTOR", "show events live: 1 real time, 60 a minute per second"},
    {"jobs", "N", "threads for --runs (default: one per processor)"},
    CS_HEADING("Reports"),
    CS_REPORT_OPTION,
    CS_SHORT_OPTION,
    {"trace", "FILE", "save the trace for later analysis; - prints it"},
    CS_COVER_OPTIONS,
    CS_HEADING("Diagnostics"),
    {"replication", "N",
     "use the Nth set of random numbers (default: 0); in campaign, this is a duration"},
    {"permute", "N", "reorder simultaneous events (default: 0, usual order)"},
    {"eager", NULL, "simulate every heartbeat and poll: slow, same trace"},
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
    NULL,
};

const struct cs_command cs_command_run = {
    .name = "run",
    .operands = "SCENARIO...",
    .summary = "simulate a scenario: services affected, for how long, and why",
    .text = "Durations such as the start of a service vary at random, so one run is one of many "
            "possible results. By default, the scenario is run 100 times with different random "
            "numbers, and the result shows the typical range beside the first run. Scenarios with "
            "very many events are repeated less often. --runs 1 turns this off.\n"
            "With --fault, the file is a design. `clustersim faults FILE --details` lists the "
            "failures. They happen after 10 minutes, or when the option says so: \"PowerLoss Node1 "
            "at 20m\", or \"PowerLoss Node2 after 5m\" (after the failure before it).\n"
            "Use - to read a scenario from standard input. The exit status is that of the first "
            "run, not of its repetitions; with several scenarios, it is the worst of theirs. "
            "--require-targets also counts the repetitions.\n",
    .examples = examples,
    .options = options,
    .least = 1,
    .most = CS_ARGUMENTS_MAX,
    .run = command,
};
