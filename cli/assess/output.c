/* Hands an assessment to the terminal, JSON and reports, and saves its design and test plan. */
#include "cli/assess/output.h"

#include <string.h>

#include "cli/check/review.h"
#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/warnings.h"
#include "language/folders.h"
#include "reports/acceptance/report.h"
#include "reports/assessment/report.h"
#include "scenarios/src/reader/save.h"
#include "sim/base/json_writer.h"
#include "study/search/purchases.h"
#include "study/weak_points/result.h"

/* ---- --list ---- */

/* Changes that differ only in a number of servers share the price of one. */
static const char *price_key(struct cs_arena *arena, const struct cs_upgrade *upgrade)
{
    size_t length = strcspn(upgrade->id, ":");
    const char *detail = upgrade->id + length + (upgrade->id[length] != '\0');
    bool is_counted = !upgrade->is_users && detail[strspn(detail, "0123456789")] == '\0';
    return is_counted ? cs_arena_text(arena, upgrade->id, length) : upgrade->id;
}

static void put_upgrade(struct cs_arena *arena, struct cs_text *out,
                        const struct cs_upgrade *upgrade)
{
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "id", upgrade->id);
    cs_json_text(out, "title", upgrade->title);
    cs_json_text(out, "drawback", upgrade->drawback);
    cs_json_texts(out, "set", upgrade->changes, upgrade->n_changes);
    cs_json_integer(out, "purchases", upgrade->price.purchases);
    cs_json_text(out, "price", upgrade->price.text);
    cs_json_text(out, "excluded", upgrade->excluded);
    cs_json_text(out, "priceKey", price_key(arena, upgrade));
    cs_json_text(out, "removes", upgrade->removes);
    cs_json_flag(out, "correction", upgrade->is_correction);
    cs_json_text(out, "needs", upgrade->needs);
    cs_json_texts(out, "announces", upgrade->announces, upgrade->n_announces);
    cs_text_puts(out, "}");
}

/* Each of "changes" can be set in the design as it is. */
static void put_upgrades(struct cs_arena *arena, struct cs_text *out,
                         const struct cs_upgrades *upgrades, bool need_others)
{
    cs_json_begin(out, need_others ? "laterChanges" : "changes", "[");
    for (size_t i = 0; i < upgrades->count; i++) {
        if ((upgrades->list[i].needs != nullptr) == need_others) {
            put_upgrade(arena, out, &upgrades->list[i]);
        }
    }
    cs_text_puts(out, "]");
}

static void put_parts_of_ways(struct cs_arena *arena, struct cs_text *out,
                              const struct cs_source *source)
{
    const struct cs_candidates all = cs_architectures_catalogue(arena);
    const bool has_ways = cs_architecture_of(cs_source_design(arena, source, CS_NO_CHANGES,
                                                              nullptr)) != CS_ARCHITECTURES;
    cs_json_begin(out, "architectureParts", "[");
    for (size_t i = 0; has_ways && i < all.count; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "priceKey", all.list[i].id);
        cs_json_text(out, "title", cs_candidate_title(arena, &all.list[i]));
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

int cs_assess_list(const struct cs_assess_order *order)
{
    const struct cs_upgrades *upgrades = &order->request.upgrades;
    struct cs_text out = {0};
    struct cs_paper paper;
    if (!cs_paper_for(order->args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    if (cs_args_has(order->args, "json")) {
        cs_json_begin(&out, nullptr, "{");
        put_upgrades(order->args->arena, &out, upgrades, false);
        put_upgrades(order->args->arena, &out, upgrades, true);
        put_parts_of_ways(order->args->arena, &out, upgrades->source);
        cs_text_puts(&out, "}\n");
    } else {
        cs_assessment_print_upgrades(&paper, upgrades->list, upgrades->count,
                                     upgrades->unused_prices);
    }
    cs_warnings_print(order->args, &paper);
    int status = cs_put(&out, CS_EXIT_HELD);
    cs_text_free(&out);
    return status;
}

/* ---- The report ---- */

/* Adds the options that the result depends on: all, or those that a run or campaign needs. */
static void add_options(const struct cs_assess_order *order, struct cs_text *text, bool is_for_run)
{
    const struct cs_args *args = order->args;
    static const char *const names[] = {"set", "target", "seed",  "encoding", "years",
                                        "try", "forbid", "price", "budget"};
    enum { OF_RUNS = 4 };
    cs_text_puts(text, "");
    for (size_t i = 0; i < args->n_given; i++) {
        for (size_t j = 0; j < (is_for_run ? OF_RUNS : CS_LEN(names)); j++) {
            if (strcmp(args->given[i].option->name, names[j]) == 0) {
                cs_add_option(text, names[j], args->given[i].value);
            }
        }
    }
    if (is_for_run && cs_is_degraded(cs_source_design(args->arena, order->request.source,
                                                      CS_NO_CHANGES, nullptr))) {
        cs_add_option(text, "repaired", nullptr);
    }
    if (is_for_run && cs_source_kind(order->request.source) == CS_FILE_SCENARIO) {
        cs_add_option(text, "set", "actions=[]");
        cs_add_option(text, "set", "expect=[]");
    }
}

/* Gives its campaign result the command that repeats it. */
static void name_campaign(const struct cs_assess_order *order, struct cs_examined *examined)
{
    struct cs_arena *arena = order->args->arena;
    const struct cs_changes changes = cs_assess_changes(order, examined);
    struct cs_text command = {0};
    cs_text_puts(&command, "clustersim campaign");
    cs_add_path(&command, order->args->operands[0]);
    add_options(order, &command, true);
    for (size_t i = 0; i < changes.count; i++) {
        cs_add_option(&command, "set", cs_change_text(arena, changes.list[i]));
    }
    if (examined->method != nullptr) {
        cs_add_option(&command, "method", examined->method);
    }
    cs_text_printf(&command, " --years %.0f", examined->campaign_result->years);
    struct cs_campaign_result *campaign_result = CS_NEW(arena, struct cs_campaign_result);
    *campaign_result = *examined->campaign_result;
    campaign_result->command = cs_text_keep(arena, &command);
    examined->campaign_result = campaign_result;
}

static const struct cs_design_review *review_of(struct cs_arena *arena,
                                                const struct cs_examined *examined)
{
    return examined->review == nullptr ? nullptr
                                       : cs_design_review_of(arena, examined->review, nullptr);
}

static struct cs_assessment_report report_of(const struct cs_assess_order *order,
                                             const struct cs_assessment *found,
                                             const struct cs_acceptance_plan *plan)
{
    const struct cs_args *args = order->args;
    struct cs_assessment *assessment = CS_NEW(args->arena, struct cs_assessment);
    *assessment = *found;
    name_campaign(order, &assessment->before);
    name_campaign(order, &assessment->after);
    struct cs_text command = {0};
    struct cs_text options = {0};
    cs_text_puts(&command, "clustersim assess");
    cs_add_path(&command, args->operands[0]);
    add_options(order, &command, false);
    add_options(order, &options, true);
    return (struct cs_assessment_report){
        .assessment = assessment,
        .cover = &order->reports.cover,
        .command = cs_text_keep(args->arena, &command),
        .options = cs_text_keep(args->arena, &options),
        .saved = order->save,
        .saved_architecture = cs_args_value(args, "save-architecture"),
        .review = review_of(args->arena, &assessment->before),
        .review_after = review_of(args->arena, &assessment->after),
        .plan = plan,
        .scenarios = order->runs,
        .n_scenarios = order->n_runs};
}

/* ---- The same for people who don't know our folders ---- */

static void drop_folders(struct cs_arena *arena, struct cs_examined *examined)
{
    const struct cs_campaign_printable result = {.campaign_result = examined->campaign_result};
    examined->campaign_result = cs_campaign_without_folders(arena, &result).campaign_result;
    if (examined->points != nullptr) {
        struct cs_weak_points *points = CS_NEW(arena, struct cs_weak_points);
        *points = *examined->points;
        points->file = cs_file_name(points->file);
        examined->points = points;
    }
}

static const struct cs_acceptance_plan *plan_to_send(struct cs_arena *arena,
                                                     const struct cs_acceptance_plan *plan)
{
    if (plan == nullptr) {
        return nullptr;
    }
    struct cs_acceptance_plan *sent = CS_NEW(arena, struct cs_acceptance_plan);
    *sent = *plan;
    sent->file = cs_file_name(plan->file);
    return sent;
}

static struct cs_assessment_report report_to_send(const struct cs_assess_order *order,
                                                  const struct cs_assessment_report *report,
                                                  const struct cs_acceptance_plan *plan)
{
    struct cs_arena *arena = order->args->arena;
    struct cs_assessment *assessment = CS_NEW(arena, struct cs_assessment);
    *assessment = *report->assessment;
    if (cs_same_text(assessment->title, assessment->file)) {
        assessment->title = cs_file_name(assessment->title);
    }
    assessment->file = cs_file_name(assessment->file);
    drop_folders(arena, &assessment->before);
    drop_folders(arena, &assessment->after);
    struct cs_assessment_report sent = *report;
    sent.assessment = assessment;
    sent.command = cs_command_without_folders(arena, report->command);
    sent.saved = cs_file_name(report->saved);
    sent.plan = plan_to_send(arena, plan);
    sent.is_plan_wanted = cs_args_has(order->args, "test-plan-for") &&
                          order->test_plans.n_files == 0;
    sent.scenarios = order->sent_runs;
    return sent;
}

/* ---- Files ---- */

void cs_assess_save(struct cs_arena *arena, const struct cs_upgrades *upgrades,
                    struct cs_changes changes, const char *file)
{
    const char *schema = cs_design_schema(arena, upgrades->source);
    if (schema != nullptr) {
        schema = cs_path_moved(arena, schema, upgrades->review->design->file, file);
    }
    struct cs_text bytes = {0};
    cs_design_save(upgrades->source, changes, schema, &bytes);
    cs_output_add(nullptr, file, &bytes);
}

static void collect_architecture(const struct cs_assess_order *order, const char *file,
                                 const struct cs_other_architecture *other)
{
    if (other == nullptr) {
        cs_warnings_add(cs_arena_printf(
            order->args->arena, "%s was not written: no other architecture is recommended.", file));
        return;
    }
    struct cs_text bytes = {0};
    cs_text_puts(&bytes, other->architecture.design);
    cs_output_add(nullptr, file, &bytes);
}

struct plan_scenario {
    const struct cs_source *source;
    const char *members;
};

static void write_scenario(const struct cs_result *result, const struct cs_format *format,
                           struct cs_text *out)
{
    (void)format;
    const struct plan_scenario *scenario = result->of;
    cs_scenario_save(scenario->source, scenario->members, out);
}

/* As data, a test plan is a scenario. */
static int collect_test_plans(const struct cs_assess_order *order,
                              const struct cs_assess_plans *plans, int status)
{
    struct cs_arena *arena = order->args->arena;
    const struct cs_acceptance_plan *plan = plans->alone;
    const struct plan_scenario scenario = {plans->source, plan->scenario};
    const struct cs_result data = {.of = &scenario, .write = write_scenario};
    const struct cs_acceptance_report sent = {.plan = plan_to_send(arena, plan),
                                              .cover = &order->test_plans.cover};
    return cs_results_collect(&order->test_plans, arena, data, cs_acceptance_result(&sent), status);
}

static int write_files(const struct cs_assess_order *order,
                       const struct cs_assessment_report *report,
                       const struct cs_assess_plans *plans, int status)
{
    if (order->save != nullptr) {
        cs_assess_save(order->args->arena, &order->request.upgrades,
                       cs_assess_changes(order, &report->assessment->after), order->save);
    }
    if (report->saved_architecture != nullptr) {
        collect_architecture(order, report->saved_architecture, report->assessment->architecture);
    }
    if (order->test_plans.n_files > 0) {
        status = collect_test_plans(order, plans, status);
    }
    if (order->reports.n_files > 0) {
        const struct cs_assessment_report sent = report_to_send(order, report, plans->of_document);
        status = cs_results_collect(&order->reports, order->args->arena,
                                    cs_assessment_result(report), cs_assessment_result(&sent),
                                    status);
    }
    return cs_outputs_write(status);
}

/* ---- The terminal ---- */

static void name_test_plans(struct cs_text *out, const struct cs_assess_order *order,
                            const struct cs_assessment *assessment)
{
    const struct cs_report_wish *plans = &order->test_plans;
    size_t named = 0;
    for (size_t i = 0; i < plans->n_files; i++) {
        if (cs_output_is_written(plans->files[i])) {
            cs_text_puts(out, named++ == 0 ? "Test plan: " : ", ");
            cs_paper_clean(out, plans->files[i]);
        }
    }
    cs_text_puts(out, named > 0 ? "\n" : "");
    if (named > 0 && assessment->n_steps > 0) {
        cs_text_puts(
            out,
            order->plan_tests_changes
                ? "It tests the design with the changes. Run it only once they are in place.\n"
                : "It tests the present design. With the changes: --test-plan-for recommended.\n");
    }
}

int cs_assess_output(const struct cs_assess_order *order, const struct cs_assessment *assessment,
                     const struct cs_assess_plans *plans, int status)
{
    const struct cs_args *args = order->args;
    struct cs_assessment_report report = report_of(order, assessment, plans->alone);
    struct cs_text out = {0};
    struct cs_paper paper;
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    status = write_files(order, &report, plans, status);
    if (report.saved != nullptr && !cs_output_is_written(report.saved)) {
        report.saved = nullptr;
    }
    if (report.saved_architecture != nullptr && !cs_output_is_written(report.saved_architecture)) {
        report.saved_architecture = nullptr;
    }
    bool is_json = cs_args_has(args, "json"), is_quiet = cs_detail_of(args) == CS_DETAIL_QUIET;
    if (is_json) {
        cs_assessment_json(&out, &report);
    } else if (is_quiet) {
        cs_assessment_print_answer(&paper, &report);
    } else if (cs_detail_of(args) >= CS_DETAIL_FULL) {
        cs_assessment_print_details(&paper, &report);
    } else {
        cs_assessment_print_summary(&paper, &report);
    }
    cs_warnings_print(args, &paper);
    if (!is_json && !is_quiet) {
        name_test_plans(&out, order, assessment);
    }
    status = cs_put(&out, status);
    cs_text_free(&out);
    return status;
}
