/* Weak points on a terminal: the first screen, one finding, and all of them. */
#include "language/english/weak_points.h"
#include "reports/weak_points/layout.h"

static struct cs_weak_layout begin(const struct cs_paper *paper,
                                   const struct cs_weak_report *report)
{
    return cs_weak_layout_new(cs_weak_summary_make(cs_arena_new(CS_WEAK_MEMORY), report), paper);
}

static void end(struct cs_paper *paper, const struct cs_weak_layout *layout)
{
    cs_document_print(paper, layout->document);
    cs_arena_free(layout->document->arena);
}

/* ---- The first screen ---- */

static void add_answer(const struct cs_weak_layout *layout)
{
    const struct cs_weak_summary *summary = layout->summary;
    cs_weak_add_text(layout, CS_INK_DOUBT, summary->partial);
    if (summary->against != nullptr) {
        cs_doc_text(layout->document, CS_INK_BOLD, summary->against);
        cs_weak_add_differences(layout);
        cs_doc_gap(layout->document);
    }
    cs_doc_answer(layout->document, CS_INK_BOLD,
                  cs_arena_printf(summary->words.arena, "%s.", summary->headline));
    cs_weak_add_text(layout, CS_INK_PLAIN, summary->sentence);
    cs_weak_add_verdict(layout);
}

void cs_weak_print_answer(struct cs_paper *paper, const struct cs_weak_report *report)
{
    const struct cs_weak_layout layout = begin(paper, report);
    add_answer(&layout);
    end(paper, &layout);
}

void cs_weak_print_summary(struct cs_paper *paper, const struct cs_weak_report *report)
{
    const struct cs_weak_layout layout = begin(paper, report);
    layout.document->is_screen = true;
    const struct cs_weak_summary *summary = layout.summary;
    size_t count = report->points->n_findings;
    add_answer(&layout);
    cs_doc_gap(layout.document);
    if (summary->n_judged > 0) {
        cs_weak_add_verdicts(&layout);
        cs_doc_gap(layout.document);
    }
    if (count > 0) {
        cs_weak_add_first_rows(&layout);
        cs_weak_add_changes(&layout);
        cs_doc_gap(layout.document);
    }
    if (summary->points->verdict == CS_TARGET_MISSED) {
        cs_weak_add_text(&layout, CS_INK_PLAIN,
                         cs_doc_fixed(layout.document, CS_T_WEAK_ASK_ASSESS));
    }
    cs_doc_text(layout.document, CS_INK_FAINT, summary->basis);
    cs_weak_add_text(&layout, CS_INK_FAINT, report->points->operators);
    if (count > 0) {
        cs_doc_text(layout.document, CS_INK_PLAIN,
                    CS_WEAK_SAY(&summary->words, CS_T_WEAK_MORE, {"number", "1"},
                                {"count", cs_doc_number(layout.document, count)}));
    }
    end(paper, &layout);
}

/* ---- In full ---- */

void cs_weak_print_finding(struct cs_paper *paper, const struct cs_weak_report *report,
                           size_t number)
{
    CS_ASSERT(number >= 1 && number <= report->points->n_findings);
    const struct cs_weak_layout layout = begin(paper, report);
    cs_weak_add_text(&layout, CS_INK_DOUBT, layout.summary->partial);
    cs_weak_add_finding(&layout, &layout.summary->rows[number - 1]);
    end(paper, &layout);
}

static void add_findings(const struct cs_weak_layout *layout, const struct cs_weak_list *list)
{
    cs_doc_section_named(layout->document, list->id, list->title);
    cs_doc_set_more(layout->document,
                    list->count == 0 ? list->extent : cs_doc_number(layout->document, list->count));
    cs_weak_add_text(layout, CS_INK_FAINT, list->count == 0 ? nullptr : list->meaning);
    for (size_t i = 0; i < list->count; i++) {
        cs_doc_gap(layout->document);
        cs_weak_add_finding(layout, list->rows[i]);
    }
}

void cs_weak_print_details(struct cs_paper *paper, const struct cs_weak_report *report)
{
    const struct cs_weak_layout layout = begin(paper, report);
    const struct cs_weak_summary *summary = layout.summary;
    add_answer(&layout);
    if (summary->gone.count > 0) {
        add_findings(&layout, &summary->gone);
    }
    for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
        add_findings(&layout, &summary->lists[kind]);
    }
    cs_weak_add_all_verdicts(&layout);
    cs_weak_add_missed(&layout);
    cs_weak_add_method(&layout);
    end(paper, &layout);
}
