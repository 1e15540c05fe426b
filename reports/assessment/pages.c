/* The document of an assessment: the verdict and what to do on page one, then the evidence, then
 * the acceptance test plan. */
#include <string.h>

#include "reports/acceptance/report.h"
#include "reports/assessment/layout.h"
#include "reports/document/own_words.h"
#include "reports/document/pages.h"
#include "reports/document/review_summary.h"

enum {
    MOST_FINDINGS = 6,
    HEADLINE_MOST = 100 /* bytes: two lines of a page */
};

/* ---- Page one ---- */

static void add_first_page(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    if (layout->is_terminal || summary->answer == NULL ||
        strlen(summary->headline) <= HEADLINE_MOST) {
        cs_doc_headline(document, CS_INK_BOLD, summary->headline, summary->sentence);
    } else {
        cs_doc_headline(document, CS_INK_BOLD, summary->state,
                        cs_join(document, summary->answer, " ",
                                summary->sentence[0] == '\0' ? NULL : summary->sentence));
    }
    cs_tell_paragraphs(document, &summary->warnings);
    cs_doc_conclusion(document);
    if (summary->assessment->n_steps > 0) {
        cs_summary_section(document, "changes", cs_doc_fixed(document, CS_T_ASSESS_STEPS),
                           cs_doc_fixed(document, CS_T_ASSESS_STEPS_ARE));
        cs_assessment_add_steps(layout);
    }
    cs_tell_optional(document, CS_INK_PLAIN, summary->budget);
    cs_tell_optional(document, CS_INK_FAINT,
                     cs_join(document, summary->choice, " ", summary->excluded));
    cs_tell_optional(document, CS_INK_FAINT,
                     layout->is_terminal ? summary->not_tried : summary->not_tried_names);
    if (summary->goals.count > 0) {
        cs_summary_section(document, "targets", cs_doc_fixed(document, CS_T_TARGETS),
                           cs_doc_fixed(document, CS_T_ASSESS_TARGETS_ARE));
        cs_assessment_add_goals(layout, layout->is_terminal);
    }
    if (summary->remaining != NULL || summary->operators != NULL || summary->robustness != NULL) {
        cs_doc_section(document, "risks", CS_T_ASSESS_RISKS);
        cs_tell_optional(document, CS_INK_PLAIN, summary->remaining);
        cs_tell_optional(document, CS_INK_PLAIN, summary->operators);
        cs_tell_optional(document, CS_INK_PLAIN, summary->robustness);
    }
    cs_doc_text(document, CS_INK_FAINT, summary->basis);
}

/* ---- The evidence ---- */

static void add_design(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    struct cs_report *calm = CS_NEW(document->arena, struct cs_report);
    *calm = (struct cs_report){.story = layout->summary->assessment->before.points->calm,
                               .cover = document->cover};
    if (calm->story == NULL) {
        return;
    }
    document->report = calm;
    cs_summary_section(document, "design", cs_doc_fixed(document, CS_T_DESIGN),
                       cs_assessment_sides(layout) > 1
                           ? cs_doc_fixed(document, CS_T_ASSESS_WITHOUT_CHANGES)
                           : NULL);
    cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_WEAK_DESIGN_SHOWS));
    cs_doc_glance(document);
    document->report = NULL;
}

static void add_costs(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {"", CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_CHANGE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_ASSESS_EFFECT), CS_ALIGN_START, 3}};
    if (summary->assessment->n_tried <= 1) {
        cs_tell_optional(document, CS_INK_FAINT, summary->all_not_tried);
        return;
    }
    cs_doc_section(document, "costs", CS_T_ASSESS_CHART);
    cs_assessment_add_chart(layout);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->assessment->n_steps; i++) {
        const struct cs_change_row *row = &summary->steps[i];
        if (row->effect[0] != '\0') {
            cs_tell_cell(document, row->number);
            cs_tell_cell(document, row->title);
            cs_tell_cell(document, row->effect);
        }
    }
    (void)cs_doc_drop_if_empty(document);
    cs_tell_optional(document, CS_INK_FAINT, summary->not_chosen);
    cs_tell_optional(document, CS_INK_FAINT, summary->all_not_tried);
}

static const char *say_review(const struct cs_document *words, int side,
                              const struct cs_design_review *review)
{
    return CS_SAID(words, CS_T_ASSESS_REVIEW_FINDS, {"design", cs_assessment_side(words, side)},
                   {"errors", cs_say_counted(words, review->of[CS_PRIORITY_ERROR],
                                             CS_T_REVIEW_ERRORS_ONE, CS_T_REVIEW_ERRORS)},
                   {"warnings", cs_say_counted(words, review->of[CS_PRIORITY_WARNING],
                                               CS_T_REVIEW_WARNINGS_ONE, CS_T_REVIEW_WARNINGS)},
                   {"advice", cs_say_counted(words, review->of[CS_PRIORITY_ADVICE],
                                             CS_T_REVIEW_ADVICE_ONE, CS_T_REVIEW_ADVICE)});
}

/* A row for each check with findings: errors, then warnings, then recommendations. */
static void add_review(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_report *report = layout->summary->report;
    if (report->review == NULL) {
        return;
    }
    struct cs_review_summary review = *cs_review_summary_make(
        document->arena, document->cover->language, report->review);
    bool has_after = cs_assessment_sides(layout) > 1 && report->review_after != NULL;
    size_t left_out = 0;
    review.rows = CS_NEW_ARRAY(document->arena, struct cs_review_item, MOST_FINDINGS);
    review.n_rows = 0;
    for (int priority = 0; priority < CS_PRIORITIES; priority++) {
        for (const struct cs_review_item *it = review.checks; it < review.checks + review.n_checks;
             it++) {
            if ((int)it->first->check->priority != priority) {
                continue;
            }
            if (review.n_rows == MOST_FINDINGS) {
                left_out += it->count;
                continue;
            }
            review.rows[review.n_rows] = *it;
            review.rows[review.n_rows].numbers = cs_doc_number(document, review.n_rows + 1);
            review.n_rows++;
        }
    }
    cs_summary_section(document, "review", cs_doc_fixed(document, CS_T_REVIEW),
                       cs_assessment_side(document, CS_BEFORE));
    cs_doc_text(document, CS_INK_PLAIN,
                cs_join(document, say_review(document, CS_BEFORE, report->review), " ",
                        has_after ? say_review(document, CS_AFTER, report->review_after) : NULL));
    (void)cs_doc_findings(document, &review);
    if (left_out > 0) {
        cs_doc_text(document, CS_INK_FAINT,
                    CS_SAID(document, CS_T_ASSESS_FAILURES_MORE,
                            {"count", cs_doc_number(document, left_out)}));
    }
}

static void add_scenario(const struct cs_assessment_layout *layout, size_t place)
{
    enum { TERMINAL_WIDTH = 80 };
    struct cs_document *document = layout->document;
    const struct cs_report *run = layout->summary->report->scenarios[place];
    const struct cs_summary *summary = cs_summary_make(run);
    document->report = run;
    document->deeds = cs_deeds_find(run->story);
    cs_doc_section_named(
        document, cs_arena_printf(document->arena, "scenario-%zu", place + 1),
        CS_SAID(document, CS_T_ASSESS_SCENARIO, {"title", cs_scenario_title(run)}));
    cs_doc_text(document, CS_INK_BOLD, summary->headline);
    cs_tell_optional(document, CS_INK_PLAIN,
                     summary->sentence[0] == '\0' ? NULL : summary->sentence);
    cs_doc_services(document, summary, layout->is_terminal ? TERMINAL_WIDTH : 0);
    cs_doc_failures(document, "");
    cs_doc_cautions(document, summary);
    if (summary->events.count > 0) {
        cs_doc_heading(document, summary->clock);
        cs_doc_key_events(document, summary, false);
    }
    document->report = NULL;
    document->deeds = NULL;
}

void cs_assessment_add_all(const struct cs_assessment_layout *layout)
{
    const struct cs_assessment_report *report = layout->summary->report;
    add_first_page(layout);
    cs_doc_part(layout->document, "");
    add_design(layout);
    cs_assessment_add_failures(layout);
    cs_assessment_add_weak_points(layout);
    cs_assessment_add_availability(layout);
    add_costs(layout);
    add_review(layout);
    for (size_t i = 0; i < report->n_scenarios; i++) {
        add_scenario(layout, i);
    }
    cs_assessment_add_assumptions(layout);
    if (report->plan != NULL && !layout->is_terminal) {
        cs_doc_part(layout->document, "");
        cs_acceptance_section(layout->document, &(struct cs_acceptance_report){
                                                    .plan = report->plan, .cover = report->cover});
    }
}
