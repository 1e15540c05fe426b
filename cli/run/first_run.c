/* Reads the options of a run, loads its scenario and simulates it once. */
#include "cli/run/first_run.h"

#include <inttypes.h>
#include <string.h>

#include "cli/paths.h"
#include "cli/run/faults.h"
#include "cli/system/pool.h"
#include "cli/target_status.h"
#include "models/actions/hazards.h"
#include "scenarios/src/reader/scenario.h"
#include "study/repeat.h"

static bool run_options(const struct cs_args *args, struct cs_run_options *options)
{
    const char *seed = cs_args_value(args, "seed");
    if (seed != nullptr && !cs_seed_read(seed, &options->seed)) {
        (void)cs_usage_error(
            args, "--seed \"%s\": expected a number from 0 to 2^64 - 1, decimal or 0x…", seed);
        return false;
    }
    if (!cs_args_duration(args, "until", 1, "90s, 20m or 1h30m", &options->until)) {
        return false;
    }
    const char *permute = cs_args_value(args, "permute");
    if (permute != nullptr && !cs_seed_read(permute, &options->permute)) {
        (void)cs_usage_error(
            args, "--permute \"%s\": expected a number from 0 to 2^64 - 1, decimal or 0x…",
            permute);
        return false;
    }
    const char *replication = cs_args_value(args, "replication");
    uint64_t number = 0;
    if (replication != nullptr && (!cs_seed_read(replication, &number) || number > UINT32_MAX)) {
        (void)cs_usage_error(args, "--replication \"%s\": expected a number from 0 to 2^32 - 1",
                             replication);
        return false;
    }
    options->replication = (uint32_t)number;
    options->eager = cs_args_has(args, "eager");
    return true;
}

bool cs_first_run_read(const struct cs_args *args, struct cs_first_run *run)
{
    *run = (struct cs_first_run){.is_chosen = cs_args_has(args, "replication")};
    return run_options(args, &run->options) &&
           cs_args_number(args, "runs", 1, CS_RUNS_MOST, &run->runs) &&
           cs_args_number(args, "jobs", 1, CS_POOL_THREADS_MAX, &run->threads);
}

static bool changes_the_run(const char *option)
{
    static const char *const names[] = {"until",  "set",         "permute", "failures",
                                        "target", "replication", "fault",   "repaired"};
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
        const char *name = args->given[i].option->name, *value = args->given[i].value;
        const bool is_own_run = strcmp(name, "replication") == 0 && strcmp(value, "0") == 0;
        if (changes_the_run(name) && !is_own_run) {
            cs_add_change(&lines, name, value);
        }
    }
    const char *result = lines.length == 0 ? nullptr
                                           : cs_arena_text(arena, lines.bytes, lines.length);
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

/* Sets the source and the scenario. Returns an exit status, after messages. */
static int load(const struct cs_args *args, struct cs_arena *arena, const char *path,
                const struct cs_text *bytes, struct cs_first_run *run)
{
    int status = CS_EXIT_HELD;
    if (cs_args_has(args, "fault")) {
        run->source = cs_open_with_faults(args, arena, path, &status);
    } else if (bytes == nullptr) {
        run->source = cs_open_input(args, arena, path, CS_SOURCE_SCENARIO);
    } else {
        const struct cs_load_options options = cs_load_options_of(args);
        run->source = cs_source_of_bytes(arena, path, CS_SOURCE_SCENARIO, bytes->bytes,
                                         bytes->length, &options);
    }
    run->scenario = run->source == nullptr ? nullptr
                                           : cs_input_scenario(arena, run->source, &status);
    if (run->scenario == nullptr) {
        return status;
    }
    if (!cs_require_run_targets(args, run->scenario)) {
        return CS_EXIT_USAGE;
    }
    if (cs_args_has(args, "failures")) {
        run->scenario = cs_scenario_with_hazards(arena, run->scenario);
    }
    return CS_EXIT_HELD;
}

int cs_first_run_make(const struct cs_args *args, struct cs_arena *arena, const char *path,
                      const struct cs_text *bytes, struct cs_first_run *run)
{
    int status = cs_first_run_read(args, run) ? load(args, arena, path, bytes, run) : CS_EXIT_USAGE;
    if (status != CS_EXIT_HELD) {
        return status;
    }
    const struct cs_scenario *scenario = run->scenario;
    struct cs_run_options *options = &run->options;
    if (cs_args_value(args, "seed") == nullptr) {
        options->seed = scenario->seed;
    }
    if (cs_args_value(args, "until") == nullptr) {
        options->until = scenario->until;
    }
    options->changes = changes_of(args, arena);
    options->notes_left_out = scenario->design->n_targets > 0 || cs_args_has(args, "fault");
    run->trace = trace_of(arena, scenario, options);
    if (ends_early(args, scenario, run->trace)) { /* the result has to name what it lacks */
        cs_say("warning: --until %s ends the run before its first action, so nothing was tested",
               cs_args_value(args, "until"));
        options->notes_left_out = true;
        run->trace = trace_of(arena, scenario, options);
    }
    run->command = replay_command(args, arena, path, options->seed, true);
    run->replay = replay_command(args, arena, path, options->seed, false);
    return CS_EXIT_HELD;
}

void cs_first_run_replace(struct cs_first_run *run, uint32_t replication)
{
    struct cs_arena *arena = run->trace->arena;
    const char *number = cs_arena_printf(arena, "%" PRIu32, replication);
    struct cs_text changes = {};
    cs_text_puts(&changes, run->options.changes == nullptr ? "" : run->options.changes);
    cs_add_change(&changes, "replication", number);
    run->options.changes = cs_text_keep(arena, &changes);
    run->options.replication = replication;
    run->trace = trace_of(arena, run->scenario, &run->options);
    run->replay = cs_arena_printf(arena, "%s --replication %s", run->replay, number);
}
