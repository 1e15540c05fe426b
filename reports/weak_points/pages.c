/* The report on weak points: the summary on page one, then reasons, pictures and the method.
 * The full report describes each finding, with the command that replays it. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/weak_points.h"
#include "reports/weak_points/layout.h"

/* ---- Page one ---- */

/* Explains only what the table of the largest weak points has. */
static void add_table_note(const struct cs_weak_layout *layout)
{
    const struct cs_weak_summary *summary = layout->summary;
    bool has_two = false, has_unrated = false, has_recording = false;
    for (size_t i = 0; i < summary->points->n_services; i++) {
        has_recording |= summary->points->services[i].rank == CS_SERVICE_RECORDING;
    }
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        const struct cs_weak_row *row = &summary->rows[i];
        has_two = has_two || (row->is_shown && row->finding->n_steps == 2);
        has_unrated = has_unrated || (row->is_shown && row->period == nullptr);
    }
    const struct {
        bool applies;
        enum cs_fixed_text text;
    } sentences[] = {{summary->points->findings->defeats_domains, CS_T_WEAK_DOMAINS_FIRST},
                     {true, CS_T_WEAK_FIGURES_ARE},
                     {has_recording, CS_T_WEAK_PER_SERVER},
                     {has_two, CS_T_WEAK_KINDS_ARE},
                     {has_unrated, CS_T_WEAK_NO_RATE_IS}};
    struct cs_text note = {0};
    for (size_t i = 0; i < CS_LEN(sentences); i++) {
        if (sentences[i].applies) {
            cs_text_printf(&note, "%s%s", note.length == 0 ? "" : " ",
                           cs_doc_fixed(layout->document, sentences[i].text));
        }
    }
    cs_doc_text(layout->document, CS_INK_FAINT, cs_text_keep(summary->words.arena, &note));
}

/* Whether the overview of the verdicts is shorter than their full tables. */
static bool needs_overview(const struct cs_weak_summary *summary)
{
    bool is_shorter = summary->n_judged != 1;
    for (size_t i = 0; !is_shorter && i < summary->judged->n_types; i++) {
        is_shorter = summary->judged->types[i].verdict->limit == 0;
    }
    return is_shorter;
}

static void add_summary(const struct cs_weak_layout *layout)
{
    const struct cs_weak_summary *summary = layout->summary;
    const char *headline = summary->against != nullptr ? summary->against : summary->headline;
    const char *sentence = summary->against == nullptr
                               ? summary->sentence
                               : cs_arena_printf(summary->words.arena, "%s. %s", summary->headline,
                                                 summary->sentence);
    if (summary->partial != nullptr) {
        headline = CS_WEAK_SAY(&summary->words, CS_T_WEAK_PARTIAL_HEADLINE, {"headline", headline});
    }
    cs_doc_headline(layout->document, CS_INK_BOLD, headline,
                    sentence[0] == '\0' ? nullptr : sentence);
    cs_weak_add_text(layout, CS_INK_DOUBT, summary->partial);
    cs_weak_add_verdict(layout);
    if (needs_overview(summary)) {
        cs_weak_add_verdicts(layout);
    } else {
        cs_weak_add_all_verdicts(layout);
    }
    if (summary->added.count + summary->worse.count + summary->gone.count + summary->better.count >
        0) {
        cs_doc_section(layout->document, "differences", CS_T_WEAK_DIFFERENCES);
        cs_weak_add_differences(layout);
    }
    if (summary->points->n_findings > 0) {
        cs_doc_section(layout->document, "summary", CS_T_WEAK_SUMMARY);
        cs_weak_add_first_rows(layout);
        add_table_note(layout);
    }
    cs_weak_add_changes(layout);
    cs_weak_add_text(layout, CS_INK_DOUBT, summary->points->operators);
    cs_doc_text(layout->document, CS_INK_FAINT, summary->basis);
    cs_weak_add_text(layout, CS_INK_FAINT, summary->left_out);
}

/* ---- The appendix ---- */

static void add_design(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    struct cs_report *calm = CS_NEW(document->arena, struct cs_report);
    *calm = (struct cs_report){.story = layout->summary->points->calm, .cover = document->cover};
    if (calm->story != nullptr) {
        cs_doc_section(document, "design", CS_T_DESIGN);
        cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_WEAK_DESIGN_SHOWS));
        document->blocks[document->count - 1].of = calm;
    }
}

static void add_heat_map(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    if (layout->summary->points->n_pairs > 0) {
        cs_doc_section(document, "heat-map", CS_T_WEAK_MAP);
        cs_doc_picture(document, CS_PICTURE_OWN, cs_doc_fixed(document, CS_T_WEAK_MAP_SHOWS));
        document->blocks[document->count - 1].draw = cs_weak_heat_map_svg;
        document->blocks[document->count - 1].drawn = layout->summary;
    }
}

static void add_section(const struct cs_weak_layout *layout, const struct cs_weak_list *list)
{
    struct cs_document *document = layout->document;
    cs_doc_section_named(document, list->id, list->title);
    cs_doc_set_more(document, CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_ROWS,
                                          {"count", cs_doc_number(document, list->count)}));
    cs_weak_add_text(layout, CS_INK_FAINT, list->meaning);
}

/* Nothing if page one has all its rows. */
static void add_differences(const struct cs_weak_layout *layout, const struct cs_weak_list *list)
{
    if (list->count > list->n_shown) {
        add_section(layout, list);
        cs_weak_add_table(layout, list, nullptr);
    }
}

/* Why the rows of page one interrupt a service. */
static void add_reasons(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_NUMBER_COLUMN), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_FAILURE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_WEAK_REASON), CS_ALIGN_START, 3}};
    if (summary->points->n_findings == 0) {
        return;
    }
    cs_doc_section(document, "reasons", CS_T_WEAK_REASONS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        const struct cs_weak_row *row = &summary->rows[i];
        if (row->is_shown) {
            cs_doc_add(document, row->number, CS_INK_PLAIN, 0);
            cs_doc_add(document, row->label, CS_INK_PLAIN, 0);
            cs_doc_add(document, row->reason, CS_INK_PLAIN, 0);
        }
    }
}

/* The numbers of the rows for which the same is recommended; NULL if `row` isn't the first. */
static const char *say_helped(const struct cs_weak_layout *layout, const struct cs_weak_row *row)
{
    const struct cs_weak_summary *summary = layout->summary;
    struct cs_text numbers = {0};
    for (const struct cs_weak_row *it = summary->rows;
         it < summary->rows + summary->points->n_findings; it++) {
        if (it->advice != nullptr && strcmp(it->advice->title, row->advice->title) == 0) {
            if (it < row) {
                return nullptr;
            }
            cs_text_printf(&numbers, "%s%s", it == row ? "" : ", ", it->number);
        }
    }
    return cs_text_keep(summary->words.arena, &numbers);
}

/* Each change once, in the order of the first row that it helps. */
static void add_all_changes(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_WEAK_CHANGE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_WEAK_HELPS), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_WEAK_NEEDS), CS_ALIGN_START, 3}};
    cs_doc_section(document, "recommendations", CS_T_WEAK_ALL_CHANGES);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (const struct cs_weak_row *it = summary->rows;
         it < summary->rows + summary->points->n_findings; it++) {
        const char *numbers = it->advice == nullptr ? nullptr : say_helped(layout, it);
        if (numbers != nullptr) {
            cs_doc_add(document,
                       cs_advice_with_cost(document->arena, summary->words.language,
                                           it->advice->title, it->advice),
                       CS_INK_PLAIN, 0);
            cs_doc_add(document, numbers, CS_INK_PLAIN, 0);
            cs_doc_add(document, cs_advice_drawbacks(document->arena, it->advice), CS_INK_PLAIN, 0);
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

/* Paper has an overview of the single failures only: one of the pairs would repeat many pages. */
static void add_list(const struct cs_weak_layout *layout, enum cs_weak_kind kind)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_list *list = &layout->summary->lists[kind];
    if (list->count == 0) {
        return;
    }
    add_section(layout, list);
    if (!document->cover->is_full) {
        cs_weak_add_table(layout, list, nullptr);
        return;
    }
    if (kind != CS_WEAK_SINGLE) {
        cs_weak_add_table(layout, list, cs_doc_fixed(document, CS_T_WEAK_OVERVIEW));
        cs_doc_set_depth(document, CS_DEPTH_SCREEN);
    } else if (list->count > list->n_shown) {
        cs_weak_add_table(layout, list, nullptr);
    }
    for (size_t i = 0; i < list->count; i++) {
        cs_weak_add_finding(layout, list->rows[i]);
    }
}

static void add_findings(const struct cs_weak_layout *layout)
{
    const struct cs_weak_summary *summary = layout->summary;
    add_differences(layout, &summary->added);
    add_differences(layout, &summary->worse);
    add_differences(layout, &summary->gone);
    add_differences(layout, &summary->better);
    if (!cs_has_appendix(layout->document->cover)) {
        return;
    }
    if (layout->document->cover->is_full) {
        cs_weak_add_missed(layout);
    }
    for (int kind = 0; kind < CS_WEAK_KINDS; kind++) {
        add_list(layout, (enum cs_weak_kind)kind);
    }
    add_all_changes(layout);
}

struct cs_document *cs_weak_document(const struct cs_weak_summary *summary)
{
    const struct cs_weak_layout layout = cs_weak_layout_new(summary, nullptr);
    bool is_short = layout.document->cover->is_short;
    add_summary(&layout);
    cs_doc_part(layout.document, !cs_has_appendix(layout.document->cover)
                                     ? ""
                                     : cs_doc_fixed(layout.document, CS_T_APPENDIX));
    if (!is_short) {
        add_reasons(&layout);
    }
    if (needs_overview(summary)) {
        cs_weak_add_all_verdicts(&layout);
    }
    add_design(&layout);
    if (!is_short) {
        add_findings(&layout);
    }
    add_heat_map(&layout);
    cs_weak_add_method(&layout);
    return layout.document;
}
