/* The largest weak points of the design, and those that remain. Their downtime per year is left to
 * the section on availability, which has it from whole simulated years. */
#include "language/english/weak_points.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/assessment/layout.h"
#include "reports/weak_points/summary.h"

enum { MOST_SINGLES = 8, MOST_PAIRS = 2, MOST_REMAINING = 3 };

static const struct cs_weak_summary *summarize(const struct cs_assessment_layout *layout, int side)
{
    struct cs_arena *arena = layout->document->arena;
    struct cs_weak_report *report = CS_NEW(arena, struct cs_weak_report);
    *report = (struct cs_weak_report){.points = layout->summary->designs[side]->points,
                                      .cover = layout->document->cover,
                                      .command = ""};
    return cs_weak_summary_for_page(arena, report);
}

static bool assesses_recording(const struct cs_assessment *assessment)
{
    bool does = false;
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        does |= cs_service_class_of(assessment->subjects[s].services[0]) == CS_SERVICE_RECORDING;
    }
    return does;
}

const char *cs_say_recording_risk(const struct cs_assessment_layout *layout)
{
    if (layout->summary->designs[CS_AFTER]->points == nullptr ||
        assesses_recording(layout->summary->assessment)) {
        return nullptr;
    }
    const struct cs_weak_list *list = &summarize(layout, CS_AFTER)->lists[CS_WEAK_SINGLE];
    for (size_t i = 0; i < list->count; i++) {
        if (cs_weak_stops_recording(list->rows[i]->finding)) {
            return CS_SAID(layout->document, CS_T_ASSESS_RECORDING_RISK,
                           {"title", list->rows[i]->label}, {"text", list->rows[i]->impact});
        }
    }
    return nullptr;
}

const char *cs_say_data_risk(const struct cs_assessment_layout *layout)
{
    const struct cs_document *words = layout->document;
    const struct cs_data_at_risk *risk = &layout->summary->designs[CS_AFTER]->loss;
    return words->is_screen && risk->disaster == nullptr && risk->most < CS_TIME_MAX
               ? nullptr
               : cs_weak_say_data_at_risk(
                     &(struct cs_weak_words){words->arena, words->cover->language}, risk);
}

/* The lists share a table, so that their columns line up. Each begins with a row for its title. */
static void add_list(struct cs_document *document, const struct cs_weak_list *list,
                     const char *title, size_t most)
{
    most = document->cover->is_full || list->count <= most + 1 ? list->count : most;
    const char *extent = list->count == 0 ? list->extent
                         : most == list->count
                             ? cs_doc_number(document, most)
                             : CS_SAID(document, CS_T_WEAK_SOME_OF,
                                       {"count", cs_doc_number(document, most)},
                                       {"all", cs_doc_number(document, list->count)});
    cs_doc_add(document,
               CS_SAID(document, CS_T_WEAK_LIST_TITLE, {"title", title}, {"count", extent}),
               CS_INK_BOLD, 0);
    cs_tell_cell(document, "");
    cs_tell_cell(document, "");
    for (size_t i = 0; i < most; i++) {
        const struct cs_weak_row *row = list->rows[i];
        cs_tell_cell(document, row->label);
        cs_tell_cell(document, row->brief);
        cs_tell_cell(document, row->period != nullptr ? row->period
                                                      : cs_doc_fixed(document, CS_T_WEAK_NO_RATE));
    }
}

/* Whether even its largest weak point is known to cause an outage less than once in 1,000 years. */
static bool are_rare(const struct cs_weak_list *list)
{
    const double rare = 1e-3;
    return list->count == 0 ||
           (list->rows[0]->period != nullptr && list->rows[0]->finding->outages_per_year < rare);
}

void cs_assessment_add_weak_points(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *weak = summarize(layout, CS_BEFORE);
    cs_summary_section(document, "weak-points", cs_doc_fixed(document, CS_T_ASSESS_WEAK),
                       cs_assessment_sides(layout) > 1
                           ? cs_doc_fixed(document, CS_T_ASSESS_WITHOUT_CHANGES)
                           : nullptr);
    cs_doc_text(document, CS_INK_PLAIN, cs_join(document, weak->headline, ". ", weak->sentence));
    cs_tell_optional(document, CS_INK_BAD, weak->always_out);
    const char *kinds = nullptr;
    if (weak->points->n_findings > 0) {
        const struct cs_column columns[] = {
            {cs_doc_fixed(document, CS_T_FAILURE), CS_ALIGN_START, 7},
            {cs_doc_fixed(document, CS_T_WEAK_OUTAGE), CS_ALIGN_START, 5},
            {cs_doc_fixed(document, CS_T_FRONT_ONCE_IN), CS_ALIGN_END, 0}};
        cs_doc_table(document, nullptr, columns, CS_LEN(columns));
        for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
            const struct cs_weak_list *list = &weak->lists[kind];
            if (kind == CS_WEAK_SINGLE || layout->is_terminal || document->cover->is_full ||
                !are_rare(list)) {
                add_list(document, list, list->title,
                         kind == CS_WEAK_SINGLE ? MOST_SINGLES : MOST_PAIRS);
                kinds = kind == CS_WEAK_SINGLE ? nullptr
                                               : cs_doc_fixed(document, CS_T_WEAK_KINDS_ARE);
            }
        }
        if (cs_assessment_sides(layout) > 1) {
            add_list(document, &summarize(layout, CS_AFTER)->lists[CS_WEAK_SINGLE],
                     cs_doc_fixed(document, CS_T_ASSESS_WEAK_REMAIN), MOST_REMAINING);
        }
    }
    cs_doc_text(document, CS_INK_FAINT,
                cs_join(document,
                        weak->points->n_findings > 0 ? cs_doc_fixed(document, CS_T_ASSESS_WEAK_ARE)
                                                     : nullptr,
                        " ", cs_join(document, kinds, " ", weak->basis)));
}
