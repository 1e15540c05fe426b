/* The document of an assessment: the verdict and what to do on page one, then the evidence, then
 * on request the appendix and the acceptance test plan. */
#include "reports/run/pages.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/review.h"
#include "language/english/weak_points.h"
#include "reports/acceptance/report.h"
#include "reports/assessment/layout.h"
#include "reports/run/review_summary.h"

/* The design without any failure; NULL: it wasn't simulated. */
static struct cs_report *calm_report(const struct cs_assessment_layout *layout, int side)
{
    struct cs_report *calm = CS_NEW(layout->document->arena, struct cs_report);
    *calm = (struct cs_report){.story = layout->summary->designs[side]->points->calm,
                               .cover = layout->document->cover};
    return calm->story == nullptr ? nullptr : calm;
}

/* With changes, the diagram of the proposal shows this design, too. */
static void add_design(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const bool has_changes = cs_assessment_sides(layout) > 1;
    document->report = calm_report(layout, CS_BEFORE);
    if (document->report == nullptr) {
        return;
    }
    if (!has_changes || cs_has_appendix(document->cover)) {
        cs_summary_section(document, "design", cs_doc_fixed(document, CS_T_DESIGN),
                           has_changes ? cs_doc_fixed(document, CS_T_ASSESS_WITHOUT_CHANGES)
                                       : nullptr);
        cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_WEAK_DESIGN_SHOWS));
    }
    cs_doc_glance(document);
    document->report = nullptr;
}

/* It marks what differs from the report that it is compared with. */
static void add_proposed_diagram(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_report *before = calm_report(layout, CS_BEFORE);
    struct cs_report *after = calm_report(layout, CS_AFTER);
    if (before != nullptr && after != nullptr) {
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
    if (layout->summary->assessment->n_steps > 0) {
        cs_doc_section(layout->document, "proposal", CS_T_ASSESS_PROPOSED);
        add_proposed_diagram(layout);
        cs_assessment_add_steps(layout);
    }
}

static void add_costs(const struct cs_assessment_layout *layout)
{
    if (layout->summary->assessment->n_tried > 1 && cs_has_appendix(layout->document->cover) &&
        !layout->is_terminal) {
        cs_doc_section(layout->document, "costs", CS_T_ASSESS_CHART);
        cs_assessment_add_chart(layout);
    }
}

/* What the changes leave, since they are listed already. The appendix has every finding of the
 * user's file. */
static void add_review(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_report *report = layout->summary->report;
    if (report->review == nullptr) {
        return;
    }
    const bool has_all = layout->is_terminal || document->cover->is_full;
    const bool has_after = cs_assessment_sides(layout) > 1 && report->review_after != nullptr;
    const struct cs_review_summary *review = cs_review_summary_make(
        document->arena, document->cover->language,
        has_after && !has_all ? report->review_after : report->review);
    cs_summary_section(document, "review", cs_doc_fixed(document, CS_T_REVIEW),
                       has_after ? cs_assessment_side(document, has_all ? CS_BEFORE : CS_AFTER)
                                 : nullptr);
    if (has_all || cs_count_main_findings(review) == 0) {
        cs_doc_text(document, CS_INK_PLAIN,
                    CS_SAID(document, CS_T_ASSESS_REVIEW_FINDS,
                            {"counts", has_all ? review->totals
                                               : cs_doc_fixed(document, CS_T_ASSESS_NO_FINDINGS)}));
    }
    if (has_all) {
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
    document->actions = cs_told_actions_find(run->story);
    cs_doc_section_named(
        document, cs_arena_printf(document->arena, "scenario-%zu", place + 1),
        CS_SAID(document, CS_T_ASSESS_SCENARIO, {"title", cs_scenario_title(run)}));
    cs_doc_text(document, CS_INK_BOLD, summary->headline);
    cs_tell_optional(document, CS_INK_PLAIN,
                     summary->sentence[0] == '\0' ? nullptr : summary->sentence);
    cs_doc_services(document, summary, layout->is_terminal ? TERMINAL_WIDTH : 0);
    cs_doc_failures(document, "");
    cs_doc_cautions(document, summary, layout->is_terminal);
    if (summary->events.count > 0) {
        cs_doc_heading(document, summary->clock);
        cs_doc_key_events(document, summary, false);
    }
    document->report = nullptr;
    document->actions = nullptr;
}

void cs_assessment_add_all(const struct cs_assessment_layout *layout)
{
    const struct cs_assessment_report *report = layout->summary->report;
    cs_assessment_add_verdict(layout);
    cs_assessment_add_overview(layout);
    cs_doc_part(layout->document, "");
    add_design(layout);
    add_proposal(layout);
    cs_assessment_add_architecture(layout);
    cs_assessment_add_recorders(layout);
    cs_assessment_add_needs(layout);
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
    if (report->plan != nullptr && !layout->is_terminal &&
        (report->is_plan_wanted || cs_has_appendix(layout->document->cover))) {
        cs_doc_part(layout->document, "");
        cs_acceptance_section(layout->document, &(struct cs_acceptance_report){
                                                    .plan = report->plan, .cover = report->cover});
    }
}
