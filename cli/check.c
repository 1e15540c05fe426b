/* clustersim check: reviews designs, and lists the checks. */
#include "cli/check/check.h"

#include <stdio.h>
#include <string.h>

#include "cli/check/review.h"
#include "cli/input.h"
#include "cli/options.h"
#include "cli/paths.h"
#include "cli/report.h"
#include "cli/warnings.h"
#include "language/english/review.h"

/* ---- Which checks ---- */

/* Marks the checks that --only names, or all. False after a message. */
static bool choose(const struct cs_args *args, bool chosen[CS_CHECKS])
{
    const char *ids[CS_CHECKS];
    bool any = cs_args_has(args, "only");
    for (int i = 0; i < CS_CHECKS; i++) {
        ids[i] = cs_checks[i].id;
        chosen[i] = !any;
    }
    for (size_t g = 0; g < args->n_given; g++) {
        const char *id = args->given[g].value;
        bool known = strcmp(args->given[g].option->name, "only") != 0;
        for (int i = 0; i < CS_CHECKS && !known; i++) {
            if (strcmp(ids[i], id) == 0) {
                chosen[i] = true;
                known = true;
            }
        }
        if (!known) {
            const char *nearest = cs_nearest(id, ids, CS_CHECKS);
            (void)cs_usage_error(args, "unknown check %s%s%s%s", id,
                                 nearest == nullptr ? "" : "; did you mean ",
                                 nearest == nullptr ? "" : nearest, nearest == nullptr ? "" : "?");
            return false;
        }
    }
    return true;
}

/* ---- Text ---- */

/* As text for people has it; data has cs_priority_name. */
static const char *priority_text(enum cs_priority priority)
{
    return priority == CS_PRIORITY_ADVICE ? "recommendation" : cs_priority_name(priority);
}

static enum cs_ink ink_of(enum cs_priority priority)
{
    static const enum cs_ink inks[CS_PRIORITIES] = {CS_INK_BAD, CS_INK_DOUBT, CS_INK_PLAIN};
    return inks[priority];
}

static void review_text(const struct cs_design_review *review, struct cs_arena *arena,
                        struct cs_paper *paper)
{
    struct cs_text line = {0};
    cs_text_printf(&line, "%s: ", cs_path_settle(arena, review->file));
    cs_check_counts(review->of, true, &line);
    cs_paper_text(paper, 0, CS_INK_BOLD, line.bytes);
    for (size_t i = 0; i < review->n_findings; i++) {
        const struct cs_design_finding *finding = &review->findings[i];
        const struct cs_design_check *check = finding->check;
        line.length = 0;
        cs_text_printf(&line, "%s:%u:%u: %s %s: %s. %s. [%s]", cs_path_settle(arena, finding->file),
                       (unsigned)finding->line, (unsigned)finding->column,
                       priority_text(check->priority), check->id, finding->found,
                       finding->what_to_do, check->source);
        cs_paper_text(paper, 0, ink_of(check->priority), line.bytes);
        const struct cs_advice *remedy = finding->remedy;
        if (remedy != nullptr && (remedy->n_changes > 0 || remedy->purchases > 0)) {
            cs_paper_text(
                paper, 2, CS_INK_FAINT,
                CS_FILLED(arena, cs_language_find("en"),
                          remedy->price == nullptr ? CS_T_REVIEW_REMEDY : CS_T_REVIEW_REMEDY_PRICED,
                          {"id", remedy->id}, {"price", remedy->price}, {"title", remedy->title}));
        }
    }
    cs_check_print_accepted(paper, arena, review);
    for (size_t i = 0; i < review->n_gaps; i++) {
        cs_paper_text(paper, 0, CS_INK_DOUBT,
                      cs_design_gap_text(arena, cs_language_find("en"), &review->gaps[i]));
    }
    line.length = 0;
    cs_text_printf(&line, "checks passed: %zu, not applicable: %zu; assumed values: %zu",
                   review->passed, review->not_applicable, review->n_assumed);
    cs_paper_text(paper, 0, CS_INK_FAINT, line.bytes);
    cs_text_free(&line);
}

/* ---- The list ---- */

static void list_text(const struct cs_design_check *checks, size_t count, struct cs_paper *paper)
{
    unsigned width = 0;
    for (size_t i = 0; i < count; i++) {
        unsigned columns = cs_paper_columns(checks[i].id);
        width = columns > width ? columns : width;
    }
    for (size_t i = 0; i < count; i++) {
        const struct cs_cell cells[] = {{checks[i].id, width, CS_INK_BOLD},
                                        {priority_text(checks[i].priority), 14, CS_INK_FAINT},
                                        {checks[i].title, 0, CS_INK_PLAIN}};
        cs_paper_row(paper, 0, cells, CS_LEN(cells));
    }
}

static void list(const struct cs_args *args, const bool chosen[CS_CHECKS], struct cs_paper *paper)
{
    const struct cs_review none = {.file = ""};
    const struct cs_design_review *review = cs_design_review_of(args->arena, &none, chosen);
    if (cs_args_has(args, "json")) {
        cs_checks_json(paper->out, review->checks, review->n_checks);
    } else {
        list_text(review->checks, review->n_checks, paper);
    }
}

/* ---- The command ---- */

/* The command that reviews one of the operands with the same changes and checks. */
static const char *command_for(const struct cs_args *args, size_t operand, const char *more)
{
    struct cs_text command = {0};
    cs_text_puts(&command, "clustersim check");
    cs_add_path(&command, args->operands[operand]);
    for (size_t i = 0; i < args->n_given; i++) {
        const char *name = args->given[i].option->name;
        if (strcmp(name, "set") == 0 || strcmp(name, "only") == 0) {
            cs_add_option(&command, name, args->given[i].value);
        }
    }
    cs_text_puts(&command, more);
    return cs_text_keep(args->arena, &command);
}

/* The files that were reviewed, in their order. */
struct reviews {
    const struct cs_design_review **list;
    const struct cs_source **sources;
    size_t *places;         /* among the operands */
    struct cs_diags *diags; /* of their loads */
    size_t count;
};

/* The first screen of several files only counts their findings. */
static bool shows_remedies(const struct cs_args *args)
{
    return args->n_operands == 1 || cs_args_has(args, "json") || cs_args_has(args, "details") ||
           cs_args_has(args, "report");
}

static int review_files(const struct cs_args *args, const bool chosen[CS_CHECKS],
                        struct reviews *reviews)
{
    int status = CS_EXIT_HELD;
    *reviews = (struct reviews){
        CS_NEW_ARRAY(args->arena, const struct cs_design_review *, args->n_operands),
        CS_NEW_ARRAY(args->arena, const struct cs_source *, args->n_operands),
        CS_NEW_ARRAY(args->arena, size_t, args->n_operands),
        CS_NEW_ARRAY(args->arena, struct cs_diags, args->n_operands), 0};
    for (size_t i = 0; i < args->n_operands; i++) {
        struct cs_diags *diags = &reviews->diags[reviews->count];
        const struct cs_source *source = cs_open_input(args, args->arena, args->operands[i],
                                                       CS_SOURCE_EITHER);
        cs_diags_init(diags, args->arena);
        const struct cs_review *review = cs_source_review(args->arena, source, CS_NO_CHANGES,
                                                          diags);
        if (review == nullptr) {
            status = cs_worse(status, cs_say_diags(diags));
            continue;
        }
        struct cs_design_review *result = cs_design_review_of(args->arena, review, chosen);
        if (shows_remedies(args)) {
            cs_review_add_remedies(args->arena, source, review, result);
            cs_review_add_costs(args->arena, source, result);
        }
        result->is_strict = cs_args_has(args, "strict");
        result->n_input_warnings = cs_warnings_of(args->arena, diags).count;
        status = cs_worse(status, cs_review_fails(result) ? CS_EXIT_FAILED : CS_EXIT_HELD);
        reviews->list[reviews->count] = result;
        reviews->sources[reviews->count] = source;
        reviews->places[reviews->count++] = i;
    }
    return status;
}

static void print(const struct cs_args *args, const struct reviews *reviews, struct cs_paper *paper)
{
    bool json = cs_args_has(args, "json");
    bool details = cs_args_has(args, "details");
    for (size_t i = 0; i < reviews->count; i++) {
        cs_warnings_note(&reviews->diags[i]);
        if (json) {
            cs_review_json(paper->out, reviews->list[i]);
            cs_warnings_json(paper->out, "input_warnings"); /* "warnings" counts findings */
        }
    }
    for (size_t i = 0; i < reviews->count && details && !json; i++) {
        if (i > 0) {
            cs_paper_gap(paper);
        }
        review_text(reviews->list[i], args->arena, paper);
    }
    if (!json && !details && reviews->count > 0) {
        size_t worst = cs_check_worst(reviews->list, reviews->count);
        cs_check_screen(paper, args->arena, reviews->list, reviews->count,
                        args->n_operands - reviews->count,
                        command_for(args, reviews->places[worst], " --details"));
    }
    cs_warnings_print(args, paper);
}

/* The reports of the files, if any is wished. A file that could not be read has none. */
static int write_reports(const struct cs_args *args, const struct cs_report_wish *wish,
                         const struct reviews *reviews, int status)
{
    struct cs_review_report *reports = CS_NEW_ARRAY(args->arena, struct cs_review_report,
                                                    reviews->count + 1);
    if (wish->n_files == 0 || reviews->count < args->n_operands) {
        return status;
    }
    for (size_t i = 0; i < reviews->count; i++) {
        struct cs_review_report *report = &reports[i];
        *report = (struct cs_review_report){.review = reviews->list[i],
                                            .cover = &wish->cover,
                                            .command = command_for(args, reviews->places[i], "")};
        report->plan = cs_plan_of_design(args->arena, reviews->sources[i], &wish->cover);
    }
    return cs_review_write(args, wish, reports, reviews->count, status);
}

static int check_files(const struct cs_args *args, const bool chosen[CS_CHECKS],
                       struct cs_paper *paper)
{
    struct cs_report_wish wish;
    struct reviews reviews;
    int status = CS_EXIT_HELD;
    if (!cs_review_wish_read(args, "report", &wish, &status)) {
        return status;
    }
    status = review_files(args, chosen, &reviews);
    status = write_reports(args, &wish, &reviews, status);
    print(args, &reviews, paper);
    return status;
}

static int command(const struct cs_args *args)
{
    bool chosen[CS_CHECKS];
    struct cs_text out = {0};
    struct cs_paper paper;
    if (!choose(args, chosen) || !cs_paper_for(args, &out, &paper)) {
        return CS_EXIT_USAGE;
    }
    int status = CS_EXIT_HELD;
    if (cs_args_has(args, "list") && args->n_operands > 0) {
        return cs_usage_error(args, "--list reads no file: remove %s", args->operands[0]);
    }
    if (cs_args_has(args, "list") && cs_args_has(args, "report")) {
        return cs_usage_error(args, "--report requires a design, and --list reads none");
    }
    if (cs_args_has(args, "list")) {
        list(args, chosen, &paper);
    } else if (args->n_operands == 0) {
        return cs_usage_error(args, "check needs %s", args->command->operands);
    } else {
        status = check_files(args, chosen, &paper);
    }
    status = cs_put(&out, status);
    cs_text_free(&out);
    return status;
}

/* ---- The command line ---- */

static const struct cs_option options[] = {
    CS_DETAILS_OPTION,
    CS_SET_OPTION("design before it is checked"),
    {"only", "ID", "run only this check; may be repeated"},
    {"strict", nullptr, "also fail on warnings"},
    {"list", nullptr, "list all checks"},
    {"json", nullptr, "print one JSON object per file; with --list, a JSON array"},
    CS_WIDTH_OPTION,
    CS_ENCODING_OPTION,
    CS_HELP_OPTION,
    CS_HEADING("Reports"),
    CS_REPORT_OPTION,
    CS_COVER_OPTIONS,
    CS_END,
};

static const char *const examples[] = {
    "clustersim check scenarios/designs/checklist-printed.json",
    "Review the planning example printed in Milestone's guide",
    "clustersim check plan.json --only CHK-NET-ADDRESS-TWICE",
    "Run one check",
    "clustersim check plan.json --report review.pdf --customer \"Ortega Ltd\"",
    "Write a report for a customer",
    "clustersim check --list",
    "List all checks",
    nullptr,
};

const struct cs_command cs_command_check = {
    .name = "check",
    .operands = "FILE...",
    .summary = "review a design for errors and risks before it is built",
    .text = "Checks designs, and the designs in scenarios, against the vendor's guide, the tests "
            "of Microsoft's cluster validation and common practice. An error violates a "
            "requirement or cannot work, a warning is a likely problem, and a recommendation is an "
            "improvement. Each finding names its source and the remedy.\n"
            "A design can accept a finding with a reason: \"Accepted\": {\"CHK-ID\": \"reason\"}.\n"
            "Exit status 1: a design has errors or, with --strict, warnings.\n",
    .examples = examples,
    .options = options,
    .least = 0,
    .most = CS_ARGUMENTS_MAX,
    .run = command,
};
