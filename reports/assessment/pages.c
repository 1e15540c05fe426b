/* The document of an assessment: the verdict and what to do on page one, then the evidence, then
 * the acceptance test plan. */
#include <string.h>

#include "reports/acceptance/report.h"
#include "reports/assessment/layout.h"
#include "reports/document/own_words.h"
#include "reports/document/pages.h"
#include "reports/document/review_summary.h"

enum { HEADLINE_MOST = 100 }; /* bytes: two lines of a page */

/* ---- Page one ---- */

/* What the figures of the targets are. */
static enum cs_fixed_text targets_note(const struct cs_assessment *assessment)
{
    size_t yearly = 0;
    for (size_t i = 0; i < assessment->n_goals; i++) {
        yearly += assessment->goals[i].kind == CS_GOAL_AVAILABILITY;
    }
    return yearly == assessment->n_goals ? CS_T_ASSESS_DOUBTS_ARE
           : yearly == 0                 ? CS_T_ASSESS_LIMITS_ARE
                                         : CS_T_ASSESS_TARGETS_ARE;
}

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
    cs_assessment_name_architecture(layout);
    cs_assessment_outline_architecture(layout);
    cs_tell_paragraphs(document, &summary->warnings);
    cs_doc_conclusion(document);
    if (summary->assessment->n_steps > 0) {
        cs_summary_section(document, "changes", cs_doc_fixed(document, CS_T_ASSESS_STEPS),
                           cs_doc_fixed(document, summary->shows_losses ? CS_T_ASSESS_STEPS_LOSE
                                                                        : CS_T_ASSESS_STEPS_ARE));
        cs_assessment_add_steps(layout);
        cs_tell_optional(document, CS_INK_PLAIN,
                         layout->is_terminal || !cs_doc_keeps(document, CS_T_ASSESS_PROPOSED)
                             ? NULL
                             : cs_doc_fixed(document, CS_T_ASSESS_SEE_PROPOSED));
    }
    cs_tell_optional(document, CS_INK_PLAIN, summary->budget);
    const char *untried = summary->not_tried == NULL || !cs_doc_keeps(document, CS_T_ASSESS_OPTIONS)
                              ? NULL
                              : cs_say_counted(document, summary->n_untried,
                                               CS_T_ASSESS_NOT_TRIED_BRIEF);
    cs_tell_optional(document, CS_INK_FAINT,
                     cs_join(document, cs_join(document, summary->choice, " ", summary->excluded),
                             " ", untried));
    if (summary->goals.count > 0) {
        cs_summary_section(document, "targets", cs_doc_fixed(document, CS_T_TARGETS),
                           cs_doc_fixed(document, targets_note(summary->assessment)));
        cs_assessment_add_goals(layout, true);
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

/* The design without any failure; NULL: it wasn't simulated. */
static struct cs_report *calm_report(const struct cs_assessment_layout *layout, int side)
{
    struct cs_report *calm = CS_NEW(layout->document->arena, struct cs_report);
    *calm = (struct cs_report){.story = layout->summary->designs[side]->points->calm,
                               .cover = layout->document->cover};
    return calm->story == NULL ? NULL : calm;
}

static void add_design(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    document->report = calm_report(layout, CS_BEFORE);
    if (document->report == NULL) {
        return;
    }
    cs_summary_section(document, "design", cs_doc_fixed(document, CS_T_DESIGN),
                       cs_assessment_sides(layout) > 1
                           ? cs_doc_fixed(document, CS_T_ASSESS_WITHOUT_CHANGES)
                           : NULL);
    cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_WEAK_DESIGN_SHOWS));
    cs_doc_glance(document);
    document->report = NULL;
}

/* It marks what differs from the report that it is compared with. */
static void add_proposed_diagram(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_report *before = calm_report(layout, CS_BEFORE);
    struct cs_report *after = calm_report(layout, CS_AFTER);
    if (before != NULL && after != NULL) {
        const struct cs_report **others = CS_NEW(document->arena, const struct cs_report *);
        *others = before;
        after->others = others;
        after->n_others = 1;
        cs_doc_picture(document, CS_PICTURE_DESIGN,
                       cs_doc_fixed(document, CS_T_ASSESS_PROPOSED_SHOWS));
        document->blocks[document->count - 1].of = after;
    }
}

static void add_proposal(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {"", CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_CHANGE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_ASSESS_EFFECT), CS_ALIGN_START, 3}};
    if (summary->assessment->n_steps == 0) {
        return;
    }
    cs_doc_section(document, "proposal", CS_T_ASSESS_PROPOSED);
    add_proposed_diagram(layout);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->assessment->n_steps; i++) {
        const struct cs_change_row *row = &summary->steps[i];
        cs_tell_cell(document, row->number);
        cs_tell_cell(document, row->title);
        const char *reason = layout->is_terminal || row->reason[0] == '\0' ? NULL : row->reason;
        cs_tell_cell(document, row->effect[0] == '\0'
                                   ? row->reason
                                   : cs_join(document, reason, " ", row->effect));
    }
}

static void add_costs(const struct cs_assessment_layout *layout)
{
    if (layout->summary->assessment->n_tried > 1 && !layout->is_terminal) {
        cs_doc_section(layout->document, "costs", CS_T_ASSESS_CHART);
        cs_assessment_add_chart(layout);
    }
}

static bool has_all_findings(const struct cs_assessment_layout *layout)
{
    return layout->is_terminal || layout->document->cover->is_full;
}

static const char *say_review(const struct cs_assessment_layout *layout, int side,
                              const struct cs_design_review *review)
{
    const struct cs_document *words = layout->document;
    const struct cs_review_summary *summary = cs_review_summary_make(
        words->arena, words->cover->language, review);
    size_t count = cs_count_main_findings(summary);
    return CS_SAID(words, CS_T_ASSESS_REVIEW_FINDS, {"design", cs_assessment_side(words, side)},
                   {"counts", has_all_findings(layout)
                                  ? summary->totals
                                  : cs_say_counted(words, count,
                                                   count == 0 ? CS_T_ASSESS_NO_FINDINGS
                                                              : CS_T_ASSESS_FINDINGS)});
}

static void add_review(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_report *report = layout->summary->report;
    if (report->review == NULL) {
        return;
    }
    bool has_after = cs_assessment_sides(layout) > 1 && report->review_after != NULL;
    cs_summary_section(document, "review", cs_doc_fixed(document, CS_T_REVIEW),
                       has_after ? cs_doc_fixed(document, CS_T_ASSESS_WITHOUT_CHANGES) : NULL);
    cs_doc_text(document, CS_INK_PLAIN,
                cs_join(document, say_review(layout, CS_BEFORE, report->review), " ",
                        has_after ? say_review(layout, CS_AFTER, report->review_after) : NULL));
    const struct cs_review_summary *review = cs_review_summary_make(
        document->arena, document->cover->language, report->review);
    if (has_all_findings(layout)) {
        (void)cs_doc_findings(document, review);
    } else {
        cs_doc_main_findings(document, review);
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
    cs_doc_cautions(document, summary, layout->is_terminal);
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
    add_proposal(layout);
    cs_assessment_add_architecture(layout);
    cs_assessment_add_recorders(layout);
    cs_assessment_add_failures(layout);
    cs_assessment_add_weak_points(layout);
    cs_assessment_add_availability(layout);
    cs_assessment_add_options(layout);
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
