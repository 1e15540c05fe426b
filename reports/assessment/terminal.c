/* An assessment on a terminal: the verdict, the first screen, all of it, and the list of changes.
 */
#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "reports/assessment/layout.h"

static struct cs_assessment_layout begin(const struct cs_assessment_report *report)
{
    struct cs_arena *arena = cs_arena_new(CS_CAMPAIGN_MEMORY);
    return (struct cs_assessment_layout){cs_assessment_document_new(arena, report->cover),
                                         cs_assessment_summary_make(arena, report), true};
}

static void end(struct cs_paper *paper, struct cs_document *document)
{
    cs_screen_print(paper, document);
    cs_arena_free(document->arena);
}

static void add_saved(const struct cs_assessment_layout *layout)
{
    const char *file = layout->summary->report->saved_architecture;
    if (layout->summary->assessment->architecture != nullptr && file != nullptr) {
        cs_doc_text(layout->document, CS_INK_PLAIN,
                    CS_SAID(layout->document, CS_T_ARCHITECTURES_OTHER_SAVED, {"file", file}));
    }
    file = layout->summary->report->saved;
    if (file != nullptr) {
        cs_doc_text(
            layout->document, CS_INK_PLAIN,
            CS_SAID(layout->document,
                    cs_assessment_sides(layout) > 1 ? CS_T_ASSESS_SAVED : CS_T_ASSESS_SAVED_SAME,
                    {"file", file}));
    }
}

void cs_assessment_print_answer(struct cs_paper *paper, const struct cs_assessment_report *report)
{
    const struct cs_assessment_layout layout = begin(report);
    layout.document->is_screen = true;
    cs_assessment_add_verdict(&layout);
    end(paper, layout.document);
}

void cs_assessment_print_summary(struct cs_paper *paper, const struct cs_assessment_report *report)
{
    const struct cs_assessment_layout layout = begin(report);
    struct cs_document *document = layout.document;
    bool has_steps = report->assessment->n_steps > 0;
    document->is_screen = true;
    cs_assessment_add_verdict(&layout);
    cs_assessment_add_overview(&layout);
    cs_assessment_add_needs(&layout);
    add_saved(&layout);
    const bool has_other = cs_leads_with_other(report->assessment);
    cs_doc_text(document, CS_INK_PLAIN,
                cs_arena_printf(document->arena, "%s%s%s", cs_doc_fixed(document, CS_T_ASSESS_MORE),
                                has_steps && report->saved == nullptr ? ", --save FILE" : "",
                                has_other && report->saved_architecture == nullptr
                                    ? ", --save-architecture FILE"
                                    : ""));
    end(paper, document);
}

void cs_assessment_print_details(struct cs_paper *paper, const struct cs_assessment_report *report)
{
    const struct cs_assessment_layout layout = begin(report);
    cs_assessment_add_all(&layout);
    add_saved(&layout);
    end(paper, layout.document);
}

void cs_assessment_print_upgrades(struct cs_paper *paper, const struct cs_upgrade *upgrades,
                                  size_t count, const char *note)
{
    struct cs_document *document = cs_assessment_document_new(cs_arena_new(CS_CAMPAIGN_MEMORY),
                                                              nullptr);
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_ASSESS_ID), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_CHANGE), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (const struct cs_upgrade *it = upgrades; it < upgrades + count; it++) {
        cs_doc_add(document, it->id, CS_INK_BOLD, 0);
        const char *detail = it->excluded != nullptr || it->needs == nullptr
                                 ? it->excluded
                                 : CS_SAID(document, CS_T_ASSESS_NEEDS, {"id", it->needs});
        cs_tell_cell(document, detail == nullptr
                                   ? it->title
                                   : CS_SAID(document, CS_T_ASSESS_WITH, {"title", it->title},
                                             {"detail", detail}));
        cs_tell_cell(document, cs_say_price(document, &it->price));
    }
    if (!cs_doc_drop_if_empty(document)) {
        cs_doc_gap(document);
    }
    cs_tell_optional(document, CS_INK_DOUBT, note);
    cs_doc_text(document, CS_INK_PLAIN,
                cs_doc_fixed(document, count == 0 ? CS_T_ASSESS_LIST_NONE : CS_T_ASSESS_LIST_MORE));
    end(paper, document);
}
