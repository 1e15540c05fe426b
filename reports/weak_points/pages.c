/* The report on weak points: the summary on page one, then an appendix with all findings. */
#include "reports/weak_points/layout.h"

/* ---- Tables ---- */

static void add_downtime(struct cs_document *document, const struct cs_weak_row *row, double most)
{
    const double room = 0.4; /* of the column: the text stands behind the bar */
    if (row->downtime == NULL) {
        cs_doc_add(document, "", CS_INK_PLAIN, 0);
        return;
    }
    const struct cs_gauge bar = {
        .kind = CS_GAUGE_BAR, .at = row->finding->downtime_per_year / most * room, .target = -1};
    cs_doc_add(document, row->downtime, CS_INK_BOLD, 0);
    cs_doc_set_gauge(document, &bar);
}

/* Bars have one scale in the whole report. */
static double most_downtime(const struct cs_weak_points *points)
{
    double most = 1;
    for (; points != NULL; points = points->against) {
        for (size_t i = 0; i < points->n_findings; i++) {
            double downtime = points->findings[i].downtime_per_year;
            most = downtime > most ? downtime : most;
        }
    }
    return most;
}

/* The first `count` rows of a list. */
static void add_table(const struct cs_weak_layout *layout, const struct cs_weak_list *list,
                      size_t count)
{
    struct cs_document *document = layout->document;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_WEAK_NUMBER), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_WEAK_FAILURE), CS_ALIGN_START, 9},
        {cs_doc_fixed(document, CS_T_WEAK_OUTAGE), CS_ALIGN_START, 6},
        {cs_doc_fixed(document, CS_T_WEAK_FREQUENCY), CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_SIZE_DOWN_YEAR), CS_ALIGN_START, 4}};
    double most = most_downtime(layout->summary->points);
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 0; i < count; i++) {
        const struct cs_weak_row *row = list->rows[i];
        cs_doc_add(document, row->number, CS_INK_FAINT, 0);
        cs_doc_add(document, row->finding->title, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->brief, CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   row->frequency != NULL ? row->frequency
                                          : cs_doc_fixed(document, CS_T_WEAK_NO_RATE),
                   CS_INK_PLAIN, 0);
        add_downtime(document, row, most);
    }
    (void)cs_doc_drop_if_empty(document);
}

/* ---- Page one ---- */

static void add_first_rows(const struct cs_weak_layout *layout, const struct cs_weak_list *list)
{
    struct cs_document *document = layout->document;
    cs_doc_section_named(document, cs_arena_printf(document->arena, "first-%s", list->id),
                         list->title);
    cs_doc_set_more(document,
                    list->count == 0 || list->meaning == NULL
                        ? list->extent
                        : cs_arena_printf(document->arena, "%s. %s", list->extent, list->meaning));
    add_table(layout, list, list->n_shown);
}

static void add_changes(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *summary = layout->summary;
    if (summary->n_changes == 0) {
        cs_weak_add_text(layout, CS_INK_PLAIN, summary->no_changes);
        return;
    }
    cs_doc_section(document, "advice", CS_T_ADVICE);
    cs_doc_recommendations(document);
    for (size_t i = 0; i < summary->n_changes; i++) {
        const struct cs_advice *advice = summary->changes[i].advice;
        const char *worse = cs_weak_side_effects(advice);
        cs_doc_add(document, summary->changes[i].title, CS_INK_BOLD, 0);
        cs_doc_add(document, advice->effect, CS_INK_PLAIN, 0);
        cs_doc_add(document, worse != NULL ? worse : advice->drawback, CS_INK_FAINT, 0);
    }
}

static void add_summary(const struct cs_weak_layout *layout)
{
    const struct cs_weak_summary *summary = layout->summary;
    const char *headline = summary->against != NULL ? summary->against : summary->headline;
    const char *sentence = summary->against == NULL
                               ? summary->sentence
                               : cs_arena_printf(summary->words.arena, "%s. %s", summary->headline,
                                                 summary->sentence);
    if (summary->partial != NULL) {
        headline = CS_WEAK_SAY(&summary->words, CS_T_WEAK_PARTIAL_HEADLINE, {"headline", headline});
    }
    cs_doc_headline(layout->document, CS_INK_BOLD, headline, sentence[0] == '\0' ? NULL : sentence);
    cs_weak_add_text(layout, CS_INK_DOUBT, summary->partial);
    cs_weak_add_verdict(layout);
    if (summary->added.count > 0) {
        add_first_rows(layout, &summary->added);
    }
    if (summary->gone.count > 0) {
        add_first_rows(layout, &summary->gone);
    }
    for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
        add_first_rows(layout, &summary->lists[kind]);
    }
    add_changes(layout);
    cs_doc_text(layout->document, CS_INK_FAINT, summary->basis);
    cs_weak_add_text(layout, CS_INK_FAINT, summary->left_out);
}

/* ---- The appendix ---- */

static void add_design(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    struct cs_report *calm = CS_NEW(document->arena, struct cs_report);
    *calm = (struct cs_report){.story = layout->summary->points->calm, .cover = document->cover};
    if (calm->story != NULL) {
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

/* Nothing if page one has all its rows. */
static void add_all_rows(const struct cs_weak_layout *layout, const struct cs_weak_list *list)
{
    if (list->count > list->n_shown) {
        cs_doc_section_named(layout->document, list->id,
                             CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_ALL_OF,
                                         {"title", list->title},
                                         {"count", cs_doc_number(layout->document, list->count)}));
        add_table(layout, list, list->count);
    }
}

static void add_findings(const struct cs_weak_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_weak_summary *summary = layout->summary;
    if (summary->points->n_findings == 0) {
        return;
    }
    cs_doc_section(document, "findings", CS_T_WEAK_ALL_FINDINGS);
    cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_WEAK_REPLAY_IS));
    for (size_t i = 0; i < summary->points->n_findings; i++) {
        cs_weak_add_finding(layout, &summary->rows[i]);
    }
}

struct cs_document *cs_weak_document(const struct cs_weak_summary *summary)
{
    const struct cs_weak_layout layout = cs_weak_layout_new(summary, NULL);
    bool is_short = layout.document->cover->is_short;
    add_summary(&layout);
    cs_doc_part(layout.document,
                is_short ? "" : cs_doc_fixed(layout.document, CS_T_FRONT_APPENDIX));
    add_design(&layout);
    add_heat_map(&layout);
    if (!is_short) {
        add_all_rows(&layout, &summary->added);
        add_all_rows(&layout, &summary->gone);
        for (size_t kind = 0; kind < CS_WEAK_KINDS; kind++) {
            add_all_rows(&layout, &summary->lists[kind]);
        }
        cs_weak_add_missed(&layout);
    }
    cs_weak_add_method(&layout);
    if (!is_short) {
        add_findings(&layout);
    }
    return layout.document;
}
