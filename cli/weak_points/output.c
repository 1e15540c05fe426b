/* Turns a finished search into findings, and hands them to the terminal, JSON and reports. */
#include "cli/weak_points/output.h"

#include <string.h>

#include "cli/outputs.h"
#include "cli/paths.h"
#include "cli/target_status.h"
#include "cli/warnings.h"
#include "cli/workers.h"
#include "language/folders.h"
#include "reports/weak_points/summary.h"
#include "study/advice/advice.h"
#include "study/weak_points/remedied.h"

int cs_weak_output_read(struct cs_weak_output *output, const struct cs_args *args)
{
    struct cs_text out = {0};
    struct cs_paper paper;
    int status = CS_EXIT_HELD;
    *output = (struct cs_weak_output){.args = args};
    if (!cs_paper_for(args, &out, &paper) || !cs_detail_check(args) ||
        !cs_args_number(args, "show", 1, UINT32_MAX, &output->row)) {
        return CS_EXIT_USAGE;
    }
    enum cs_result_kind of = output->row > 0 ? CS_OF_RUN : CS_OF_WEAK_POINTS;
    return cs_campaign_wish_read(args, "report", of, &output->reports, &status) ? CS_EXIT_HELD
                                                                                : status;
}

/* " --set … --target … --seed …" */
static const char *replay_options(const struct cs_analysis *analysis)
{
    struct cs_text text = {0};
    size_t count = 0;
    const struct cs_replay_option *options = cs_analysis_replay_options(analysis, &count);
    cs_text_puts(&text, "");
    for (size_t i = 0; i < count; i++) {
        cs_add_option(&text, options[i].name, options[i].value);
    }
    return cs_text_keep(analysis->asked->arena, &text);
}

static const char *command_of(const struct cs_args *asked)
{
    struct cs_text text = {0};
    cs_text_printf(&text, "clustersim %s", asked->command->name);
    cs_add_path(&text, asked->operands[0]);
    for (size_t i = 0; i < asked->n_given; i++) {
        const char *name = asked->given[i].option->name;
        if (cs_analysis_depends_on(name) || strcmp(name, "single-only") == 0 ||
            strcmp(name, "against") == 0) {
            cs_add_option(&text, name, asked->given[i].value);
        }
    }
    return cs_text_keep(asked->arena, &text);
}

static struct cs_weak_points *findings_of(const struct cs_analysis *analysis)
{
    struct cs_weak_points *points = cs_weak_search_result(analysis->search, &analysis->workers);
    points->file = analysis->asked->operands[0]; /* of a scenario: its changes count */
    if (analysis->is_single_only) {
        points->is_partial = false;
        points->is_single_only = true;
    }
    return points;
}

/* Whether the output has this recommendation of a row. Files and JSON have all. */
static bool is_shown(const struct cs_weak_output *output, const struct cs_weak_summary *summary,
                     size_t row, const struct cs_advice *advice)
{
    if (output->row == 0 && (cs_args_has(output->args, "json") || output->reports.n_files > 0)) {
        return true;
    }
    if (output->row > 0 || cs_detail_of(output->args) >= CS_DETAIL_FULL) {
        return summary->rows[row].advice == advice;
    }
    bool is = false;
    for (size_t i = 0; i < summary->n_changes; i++) {
        is = is || summary->changes[i].advice == advice;
    }
    return is;
}

/* Takes the recommendations back, and returns false, when the user interrupted it. */
static bool find_worst_effects(const struct cs_weak_output *output,
                               const struct cs_analysis *analysis,
                               const struct cs_weak_report *report)
{
    struct cs_arena *arena = output->args->arena;
    const struct cs_weak_points *points = report->points;
    const struct cs_weak_summary *summary = cs_weak_summary_make(arena, report);
    struct cs_row_advice *shown = CS_NEW_ARRAY(arena, struct cs_row_advice,
                                               points->n_findings * CS_ADVICE_SHOWN + 1);
    size_t count = 0;
    for (size_t i = 0; i < points->in_list[CS_WEAK_SINGLE]; i++) {
        const struct cs_advice_list *list = points->findings[i].advice;
        for (size_t k = 0; list != nullptr && k < list->count; k++) {
            if (list->list[k].n_changes > 0 && !list->list[k].has_own_replay &&
                is_shown(output, summary, i, &list->list[k])) {
                shown[count++] = (struct cs_row_advice){&points->findings[i], &list->list[k]};
            }
        }
    }
    bool whole = cs_worst_effects_find(arena, analysis->source, analysis->search, shown, count,
                                       &analysis->workers);
    for (size_t i = 0; !whole && i < points->n_findings; i++) {
        points->findings[i].advice = nullptr;
        points->findings[i].forbidden = nullptr;
    }
    return whole;
}

/* Adds the operator's steps, and recommendations for the rows that are shown. False when the user
 * interrupted it. */
static bool advise(const struct cs_weak_output *output, const struct cs_analysis *analysis,
                   const struct cs_weak_report *report, struct cs_weak_points *points)
{
    const struct cs_args *args = output->args;
    struct cs_weak_points shown = *points;
    bool is_json = cs_args_has(args, "json"), is_quiet = cs_args_has(args, "quiet");
    if (output->row > 0 ? output->row > points->n_findings
                        : is_quiet && !is_json && output->reports.n_files == 0) {
        return true;
    }
    if (output->row > 0) {
        shown.findings += output->row - 1;
        shown.n_findings = 1;
    }
    /* The steps are actions, and --fault refuses a scenario that has any. */
    if (cs_source_kind(analysis->source) != CS_FILE_SCENARIO) {
        cs_weak_add_rescues(analysis->search, &shown);
    }
    if (output->row > 0 && (is_json || is_quiet)) {
        return true; /* only the run is printed */
    }
    const bool whole = cs_advise_weak_points(args->arena, analysis->source, analysis->search,
                                             &shown, &analysis->workers);
    points->backups = shown.backups;
    return whole && find_worst_effects(output, analysis, report);
}

static int exit_status(const struct cs_args *args, const struct cs_weak_points *points)
{
    bool fails = false;
    for (size_t i = 0; cs_args_has(args, "fail-on-new") && i < points->n_findings; i++) {
        fails = fails || points->findings[i].is_new || points->findings[i].is_worse;
    }
    if (cs_args_has(args, "strict") && cs_warnings_count() > 0) {
        cs_say("--strict: there are warnings");
        fails = true;
    }
    int status = fails ? CS_EXIT_FAILED : CS_EXIT_HELD;
    if (points->verdict != CS_TARGET_NONE) {
        status = cs_worse(status,
                          cs_status_of_target(args, "target", points->verdict, points->accepted));
    }
    status = cs_worse(status, points->n_undecided > 0 ? CS_EXIT_UNDECIDED : CS_EXIT_HELD);
    for (size_t i = 0; i < points->n_untested; i++) {
        const char *target = cs_arena_printf(args->arena, "target for %s", points->untested[i]);
        status = cs_worse(status, cs_status_of_target(args, target, CS_TARGET_NONE, nullptr));
    }
    return status;
}

/* Documents and pictures go to people who don't know our folders. */
static int write_reports(const struct cs_weak_output *output, const struct cs_weak_report *report,
                         int status)
{
    struct cs_arena *arena = output->args->arena;
    struct cs_weak_points points = *report->points;
    struct cs_weak_points against;
    struct cs_weak_report sent = *report;
    points.file = cs_path_base(points.file);
    if (points.against != nullptr) {
        against = *points.against;
        against.file = cs_path_base(against.file);
        points.against = &against;
    }
    sent.points = &points;
    sent.command = cs_command_without_folders(arena, report->command);
    return cs_outputs_write(cs_results_collect(&output->reports, arena, cs_weak_result(report),
                                               cs_weak_result(&sent), status));
}

static int print(const struct cs_weak_output *output, const struct cs_weak_report *report,
                 int status)
{
    const struct cs_args *args = output->args;
    struct cs_text out = {0};
    struct cs_paper paper;
    if (!cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    if (cs_args_has(args, "json")) {
        cs_weak_json(&out, report);
    } else if (cs_detail_of(args) >= CS_DETAIL_FULL) {
        cs_weak_print_details(&paper, report);
    } else if (cs_detail_of(args) == CS_DETAIL_QUIET) {
        cs_weak_print_answer(&paper, report);
    } else {
        cs_weak_print_summary(&paper, report);
    }
    cs_warnings_print(args, &paper);
    status = cs_put(&out, write_reports(output, report, status));
    cs_text_free(&out);
    return status;
}

int cs_weak_output_write(const struct cs_weak_output *output, const struct cs_analysis *analysis,
                         const struct cs_analysis *earlier, int status)
{
    struct cs_weak_points *points = findings_of(analysis);
    if (earlier != nullptr && status == CS_EXIT_HELD) {
        cs_weak_points_compare(points, findings_of(earlier));
    } else if (earlier != nullptr) {
        cs_say("interrupted: the result is not compared with %s", earlier->scenario->file);
    }
    const struct cs_weak_report report = {
        .points = points,
        .cover = &output->reports.cover,
        .command = command_of(analysis->asked),
        .options = replay_options(analysis),
        .against_options = earlier == nullptr ? nullptr : replay_options(earlier),
        .fails_on_new = cs_args_has(output->args, "fail-on-new"),
        .n_errors = analysis->n_errors,
        .first_error = analysis->first_error};
    if (status == CS_EXIT_HELD &&
        (cs_workers_were_interrupted() || !advise(output, analysis, &report, points))) {
        cs_say("interrupted: the findings are complete, but they have no recommendations");
        status = CS_EXIT_INTERRUPTED;
    }
    if (output->row > 0) {
        return status == CS_EXIT_HELD ? cs_weak_show(output, analysis, &report) : status;
    }
    return print(output, &report, cs_worse(status, exit_status(output->args, points)));
}
