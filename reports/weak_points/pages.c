/* The report on weak points: the summary on page one, then an appendix with all findings. */
#include "reports/weak_points/layout.h"

/* ---- Page one ---- */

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

        cs_doc_add(document,
                   CS_WEAK_SAY(&summary->words, CS_T_WEAK_CHANGE_OF,
                               {"title", summary->changes[i].what},
                               {"numbers", summary->changes[i].numbers}),
                   CS_INK_BOLD, 0);
        cs_doc_add(document, advice->effect, CS_INK_PLAIN, 0);
        cs_doc_add(document, cs_advice_drawbacks(document->arena, advice), CS_INK_FAINT, 0);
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
    cs_weak_add_verdicts(layout);
    if (summary->added.count + summary->worse.count + summary->gone.count + summary->better.count >
        0) {
        cs_doc_section(layout->document, "differences", CS_T_WEAK_DIFFERENCES);
        cs_weak_add_differences(layout);
    }
    if (summary->points->n_findings > 0) {
        cs_doc_section(layout->document, "summary", CS_T_WEAK_SUMMARY);
        cs_doc_set_more(layout->document, cs_doc_fixed(layout->document, CS_T_WEAK_SUMMARY_IS));
        cs_weak_add_first_rows(layout);
        if (summary->points->findings->defeats_domains) {
            cs_doc_text(layout->document, CS_INK_FAINT,
                        cs_doc_fixed(layout->document, CS_T_WEAK_DOMAINS_FIRST));
        }
        cs_doc_text(layout->document, CS_INK_FAINT,
                    cs_doc_fixed(layout->document, CS_T_WEAK_KINDS_ARE));
    }
    add_changes(layout);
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

static void add_section(const struct cs_weak_layout *layout, const struct cs_weak_list *list)
{
    cs_doc_section_named(layout->document, list->id,
                         CS_WEAK_SAY(&layout->summary->words, CS_T_WEAK_LIST_TITLE,
                                     {"title", list->title},
                                     {"count", cs_doc_number(layout->document, list->count)}));
    cs_weak_add_text(layout, CS_INK_FAINT, list->meaning);
}

/* Nothing if page one has all its rows. */
static void add_differences(const struct cs_weak_layout *layout, const struct cs_weak_list *list)
{
    if (list->count > list->n_shown) {
        add_section(layout, list);
        cs_weak_add_table(layout, list, NULL);
    }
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
    if (kind != CS_WEAK_SINGLE) {
        cs_weak_add_table(layout, list, cs_doc_fixed(document, CS_T_WEAK_OVERVIEW));
        cs_doc_set_depth(document, CS_DEPTH_SCREEN);
    } else if (list->count > list->n_shown) {
        cs_weak_add_table(layout, list, NULL);
    }
    for (size_t i = 0; i < list->count; i++) {
        cs_weak_add_finding(layout, list->rows[i]);
    }
}

struct cs_document *cs_weak_document(const struct cs_weak_summary *summary)
{
    const struct cs_weak_layout layout = cs_weak_layout_new(summary, NULL);
    bool is_short = layout.document->cover->is_short;
    add_summary(&layout);
    cs_doc_part(layout.document,
                is_short ? "" : cs_doc_fixed(layout.document, CS_T_FRONT_APPENDIX));
    cs_weak_add_all_verdicts(&layout);
    add_design(&layout);
    cs_weak_add_method(&layout);
    add_heat_map(&layout);
    if (!is_short) {
        add_differences(&layout, &summary->added);
        add_differences(&layout, &summary->worse);
        add_differences(&layout, &summary->gone);
        add_differences(&layout, &summary->better);
        cs_weak_add_missed(&layout);
        add_list(&layout, CS_WEAK_SINGLE);
        add_list(&layout, CS_WEAK_PAIR);
        add_list(&layout, CS_WEAK_LATENT);
    }
    return layout.document;
}
