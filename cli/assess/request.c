/* Reads the options and files of `assess`, and runs the scenarios that the user has chosen. */
#include "cli/assess/request.h"

#include <string.h>

#include "cli/campaign/options.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/patterns.h"
#include "cli/ranks.h"
#include "cli/run/repetitions.h"
#include "cli/system/os.h"
#include "cli/system/pool.h"
#include "cli/warnings.h"
#include "cli/workers.h"

/* ---- Options ---- */

static int check_combinations(const struct cs_args *args)
{
    static const char *const not_with_list[] = {"save",          "report",   "test-plan",
                                                "test-plan-for", "scenario", "save-architecture"};
    for (size_t i = 0; i < CS_LEN(not_with_list); i++) {
        if (cs_args_has(args, "list") && cs_args_has(args, not_with_list[i])) {
            return cs_usage_error(args, "--%s cannot be used with --list", not_with_list[i]);
        }
    }
    size_t count = 0;
    static const char *const designs[] = {"save", "save-architecture"};
    for (size_t i = 0; i < CS_LEN(designs); i++) {
        const char *const *saved = cs_args_values(args, designs[i], &count);
        if (count > 1) {
            return cs_usage_error(args, "--%s: expected one file, found %zu", designs[i], count);
        }
        if (count == 1 && !cs_is_json_name(saved[0])) {
            return cs_usage_error(args, "--%s \"%s\": expected a file name ending in .json",
                                  designs[i], saved[0]);
        }
    }
    const char *const *scenarios = cs_args_values(args, "scenario", &count);
    for (size_t i = 0; i < count; i++) {
        if (scenarios[i][0] == '\0' || strcmp(scenarios[i], "-") == 0) {
            return cs_usage_error(args, "--scenario \"%s\": expected the name of a file",
                                  scenarios[i]);
        }
    }
    return CS_EXIT_HELD;
}

static bool read_numbers(const struct cs_args *args, struct cs_assess_request *request)
{
    uint64_t years = CS_FIRST_YEARS, seed = 1, threads = 0;
    bool is_valid = cs_args_number(args, "years", 1, CS_YEARS_MOST, &years) &&
                    cs_args_number(args, "seed", 0, CS_YEARS_SEED_MOST, &seed) &&
                    cs_args_number(args, "jobs", 1, CS_POOL_THREADS_MAX, &threads);
    request->plan = cs_plan_for_years(years, seed, cs_pool_workers((unsigned)threads));
    request->may_add_years = !cs_args_has(args, "years");
    return is_valid;
}

static int read_outputs(struct cs_assess_order *order)
{
    const struct cs_args *args = order->args;
    int status = CS_EXIT_HELD;
    if (!cs_campaign_wish_read(args, "report", CS_OF_ASSESSMENT, &order->reports, &status) ||
        (cs_args_has(args, "test-plan") &&
         !cs_campaign_wish_read(args, "test-plan", CS_OF_TEST_PLAN, &order->test_plans, &status))) {
        return status;
    }
    if (order->reports.n_files > 0) { /* it is the assessment's conclusion, then */
        order->test_plans.cover.conclusion = nullptr;
    }
    const char *design = cs_args_value(args, "test-plan-for");
    order->plan_tests_changes = cs_same_text(design, "recommended");
    order->document_tests_changes = !cs_same_text(design, "present");
    if (design != nullptr && order->document_tests_changes && !order->plan_tests_changes) {
        return cs_usage_error(args, "--test-plan-for \"%s\": expected present or recommended",
                              design);
    }
    order->request.wants_weak_points = order->reports.n_files > 0 ||
                                       cs_detail_of(args) >= CS_DETAIL_FULL;
    order->save = cs_args_value(args, "save");
    return CS_EXIT_HELD;
}

/* ---- The design and its changes ---- */

/* What a scenario does and expects is no part of its design. */
static const struct cs_source *without_actions(struct cs_arena *arena,
                                               const struct cs_source *source)
{
    struct cs_load_options options = *cs_source_options(source);
    const char **sets = CS_NEW_ARRAY(arena, const char *, options.n_sets + 2);
    for (size_t i = 0; i < options.n_sets; i++) {
        sets[i] = options.sets[i];
    }
    sets[options.n_sets++] = "actions=[]";
    sets[options.n_sets++] = "expect=[]";
    options.sets = sets;
    options.set_places = nullptr; /* the user's have loaded already */
    return cs_source_with_options(arena, source, &options);
}

int cs_assess_changes_read(const struct cs_args *args, const struct cs_source *source,
                           struct cs_assess_request *request)
{
    struct cs_upgrade_wishes wishes = {.budget = cs_args_value(args, "budget")};
    wishes.tried = cs_args_values(args, "try", &wishes.n_tried);
    wishes.forbidden = cs_args_values(args, "forbid", &wishes.n_forbidden);
    wishes.prices = cs_args_values(args, "price", &wishes.n_prices);
    request->source = cs_source_kind(source) == CS_FILE_SCENARIO
                          ? without_actions(args->arena, source)
                          : source;
    struct cs_diags diags;
    cs_diags_init(&diags, args->arena);
    return cs_upgrades_find(args->arena, request->source, &wishes, &request->upgrades, &diags)
               ? CS_EXIT_HELD
               : cs_say_diags(&diags);
}

static int read_design(struct cs_assess_order *order)
{
    const struct cs_args *args = order->args;
    int status = CS_EXIT_HELD;
    const struct cs_source *source = cs_open_for_faults(args, args->arena, args->operands[0]);
    const struct cs_scenario *scenario = cs_input_scenario(args->arena, source, &status);
    if (scenario == nullptr) {
        return status;
    }
    order->design = scenario->design;
    if (scenario->n_actions > 0 && cs_args_has(args, "test-plan")) {
        cs_warnings_add(cs_arena_printf(
            args->arena,
            "%s: The test plan is made from the design, and does not have the actions of this "
            "scenario. To perform those on a real cluster, use `clustersim drill`.",
            scenario->file));
    }
    return cs_assess_changes_read(args, source, &order->request);
}

/* ---- Scenarios ---- */

/* The command line of a run: the files of --scenario, and --set and --target if `has_changes`. */
static struct cs_args *run_args(const struct cs_args *args, bool has_changes)
{
    struct cs_args *run = CS_NEW(args->arena, struct cs_args);
    *run = (struct cs_args){.command = &cs_command_run, .arena = args->arena};
    run->operands = CS_NEW_ARRAY(args->arena, const char *, args->n_given + 1);
    run->given = cs_arena_take(args->arena, cs_array_bytes(args->n_given + 1, sizeof *args->given));
    for (size_t i = 0; i < args->n_given; i++) {
        const char *name = args->given[i].option->name;
        if (strcmp(name, "scenario") == 0) {
            run->operands[run->n_operands++] = args->given[i].value;
        } else if (has_changes && (strcmp(name, "set") == 0 || strcmp(name, "target") == 0)) {
            run->given[run->n_given++] = args->given[i];
        }
    }
    return run;
}

/* A scenario of the assessed design gets the same changes. Any other is run as it is. */
static int add_run(struct cs_assess_order *order, const char *path)
{
    const struct cs_args *args = order->args;
    struct cs_arena *arena = args->arena;
    struct cs_first_run run;
    if (!cs_outputs_spare(path)) {
        return CS_EXIT_USAGE;
    }
    int status = cs_first_run_make(run_args(args, false), arena, path, nullptr, &run);
    if (status != CS_EXIT_HELD) {
        return status;
    }
    const struct cs_args *changed = run_args(args, true);
    if (!cs_os_is_same(run.scenario->design->file, order->design->file)) {
        cs_warnings_add(cs_arena_printf(arena, "%s is simulated with its own design, not with %s.",
                                        path, order->design->file));
    } else if (changed->n_given > 0) {
        status = cs_first_run_make(changed, arena, path, nullptr, &run);
    }
    if (status == CS_EXIT_HELD) {
        struct cs_report *reports = CS_NEW_ARRAY(arena, struct cs_report, 2);
        const struct cs_repeated_run repeated = cs_run_repeat(&run, CS_JUDGE_ALL);
        reports[0] = cs_report_of_run(run.trace, &order->reports.cover, repeated.judgement,
                                      run.replay);
        reports[0].spread = repeated.spread;
        reports[1] = cs_report_to_send(&reports[0]);
        order->runs[order->n_runs] = &reports[0];
        order->sent_runs[order->n_runs++] = &reports[1];
    }
    return status;
}

static int add_runs(struct cs_assess_order *order)
{
    struct cs_args *files = run_args(order->args, false);
    cs_expand_patterns(files);
    order->runs = CS_NEW_ARRAY(files->arena, const struct cs_report *, files->n_operands + 1);
    order->sent_runs = CS_NEW_ARRAY(files->arena, const struct cs_report *, files->n_operands + 1);
    int status = CS_EXIT_HELD;
    for (size_t i = 0; i < files->n_operands && status == CS_EXIT_HELD; i++) {
        status = add_run(order, files->operands[i]);
    }
    return status;
}

/* ---- All of it ---- */

int cs_assess_order_read(struct cs_assess_order *order, const struct cs_args *args)
{
    struct cs_text out = {0};
    struct cs_paper paper;
    *order = (struct cs_assess_order){.args = args};
    if (!cs_ranks_is_alone(args) || !read_numbers(args, &order->request) ||
        check_combinations(args) != CS_EXIT_HELD || !cs_paper_for(args, &out, &paper) ||
        !cs_detail_check(args) || !cs_targets_check(args)) {
        return CS_EXIT_USAGE;
    }
    int status = read_outputs(order);
    status = status == CS_EXIT_HELD ? read_design(order) : status;
    status = status == CS_EXIT_HELD ? add_runs(order) : status;
    return status == CS_EXIT_HELD ? cs_outputs_check_folders() : status;
}
