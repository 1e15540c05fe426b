/* Reads the options of the report, the plan and the comparison, and finds the suite's design. */
#include <string.h>

#include "cli/assess/request.h"
#include "cli/input.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/patterns.h"
#include "cli/system/os.h"
#include "cli/test/report.h"
#include "cli/workers.h"
#include "language/folders.h"

bool cs_report_is_ordered(const struct cs_args *args)
{
    return cs_args_has(args, "report") || cs_args_has(args, "against") || cs_args_has(args, "save");
}

static bool loads(const struct cs_planned *planned, const struct cs_case_rules *rules)
{
    struct cs_arena *arena = cs_arena_new(CS_ARENA_LIMIT);
    const struct cs_load_options options = cs_case_load_options(planned, rules);
    const bool does = cs_source_scenario(
                          arena, cs_source_open(arena, planned->file, CS_SOURCE_SCENARIO, &options),
                          CS_NO_CHANGES, nullptr) != nullptr;
    cs_arena_free(arena);
    return does;
}

/* The file of the design that all test cases name; NULL. One that can't be read names none. */
static const char *common_design(const struct cs_plan *plan, const struct cs_case_rules *rules)
{
    const char *design = nullptr;
    for (const struct cs_planned *it = plan->cases; it < plan->cases + plan->count; it++) {
        if (it->is_story || it->mistakes != nullptr ||
            (it->design == nullptr && !loads(it, rules))) {
            continue;
        }
        if (it->design == nullptr || (design != nullptr && !cs_os_is_same(design, it->design))) {
            return nullptr;
        }
        design = it->design;
    }
    return design == nullptr ? nullptr : cs_path_settle(plan->arena, design);
}

static int check_options(const struct cs_report_order *order)
{
    static const char *const of_plan[] = {"save", "price", "budget", "forbid", "try"};
    const struct cs_args *args = order->args;
    const char *save = cs_args_value(args, "save");
    for (size_t i = 0; i < CS_LEN(of_plan); i++) {
        if (!cs_args_has(args, of_plan[i])) {
            continue;
        }
        if (cs_args_has(args, "against")) {
            return cs_usage_error(args, "--against recommends no changes: remove --%s", of_plan[i]);
        }
        if (!cs_report_is_ordered(args)) {
            return cs_usage_error(
                args, "--%s is for the plan of changes: add --report FILE or --save FILE",
                of_plan[i]);
        }
        if (order->design == nullptr) {
            return cs_usage_error(args, "--%s needs tests that all name the same valid design file",
                                  of_plan[i]);
        }
    }
    if (cs_args_has(args, "against") && order->design == nullptr) {
        return cs_usage_error(args,
                              "--against needs tests that all name the same valid design file");
    }
    if (cs_args_has(args, "remark") && !cs_args_has(args, "report")) {
        return cs_usage_error(args, "--remark is for the report: add --report FILE");
    }
    if (save != nullptr && !cs_is_json_name(save)) {
        return cs_usage_error(args, "--save \"%s\": expected a file name ending in .json", save);
    }
    return save != nullptr && cs_plan_reads(order->plan, save) != nullptr
               ? cs_outputs_refuse("save", save)
               : CS_EXIT_HELD;
}

/* A test is named as for --only, or by its file. */
static int read_remark(const struct cs_report_order *order, const char *given)
{
    const struct cs_plan *plan = order->plan;
    const size_t length = strcspn(given, "=");
    const char *name = cs_arena_text(plan->arena, given, length);
    const char **names = CS_NEW_ARRAY(plan->arena, const char *, plan->count + 1);
    size_t count = 0;
    bool is_found = false;
    for (size_t i = 0; i < plan->count; i++) {
        const struct cs_planned *it = &plan->cases[i];
        if (it->is_review || it->is_story) {
            continue;
        }
        names[count++] = cs_file_name(it->name);
        if (given[length] == '=' &&
            (cs_same_name(name, it->name) || cs_same_name(name, cs_file_name(it->name)) ||
             cs_same_name(name, cs_file_name(it->file)))) {
            order->remarks[i] = order->remarks[i] == nullptr
                                    ? given + length + 1
                                    : cs_arena_printf(plan->arena, "%s\n\n%s", order->remarks[i],
                                                      given + length + 1);
            is_found = true;
        }
    }
    const char *nearest = is_found ? nullptr : cs_nearest(name, names, count);
    return is_found ? CS_EXIT_HELD
                    : cs_usage_error(order->args,
                                     "--remark \"%s\": expected the name of a test and a text, "
                                     "such as \"%s=Our remark\"",
                                     name,
                                     nearest != nullptr ? nearest
                                     : count > 0        ? names[0]
                                                        : "disk-loss");
}

static int read_earlier(struct cs_report_order *order, const char *file)
{
    struct cs_arena *arena = order->args->arena;
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    order->earlier = cs_source_open(arena, file, CS_SOURCE_DESIGN, nullptr);
    return cs_source_design(arena, order->earlier, CS_NO_CHANGES, &diags) == nullptr
               ? cs_say_diags(&diags)
           : cs_outputs_spare(file) ? CS_EXIT_HELD
                                    : CS_EXIT_USAGE;
}

int cs_report_order_read(struct cs_report_order *order)
{
    const struct cs_args *args = order->args;
    struct cs_arena *arena = args->arena;
    const char *file = cs_report_is_ordered(args) ? common_design(order->plan, order->rules)
                                                  : nullptr;
    const struct cs_source *source = file == nullptr ? nullptr
                                                     : cs_source_open(arena, file, CS_SOURCE_DESIGN,
                                                                      &(struct cs_load_options){
                                                                          .regular = true});
    if (source != nullptr && cs_source_design(arena, source, CS_NO_CHANGES, nullptr) != nullptr) {
        order->design = source;
    }
    int status = check_options(order);
    size_t count = 0;
    const char *const *remarks = cs_args_values(args, "remark", &count);
    order->remarks = CS_NEW_ARRAY(arena, const char *, order->plan->count + 1);
    for (size_t i = 0; i < count && status == CS_EXIT_HELD; i++) {
        status = read_remark(order, remarks[i]);
    }
    if (status != CS_EXIT_HELD || order->design == nullptr) {
        return status;
    }
    if (cs_args_has(args, "against")) {
        return read_earlier(order, cs_args_value(args, "against"));
    }
    order->search = (struct cs_assess_request){
        .plan = cs_plan_for_years(CS_FIRST_YEARS, 1, cs_pool_workers(order->threads)),
        .may_add_years = true,
        .wants_plan_only = true};
    return cs_assess_changes_read(args, order->design, &order->search);
}
