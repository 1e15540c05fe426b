/* The first screen of an assessment, which is also page one: the targets, the changes, their
 * alternatives, and what the answer rests on. */
#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "reports/assessment/layout.h"
#include "reports/assessment/results.h"

void cs_assessment_add_verdict(const struct cs_assessment_layout *layout)
{
    const struct cs_assessment_summary *summary = layout->summary;
    const char *sentence = summary->sentence[0] == '\0' ? nullptr : summary->sentence;
    if (layout->document->is_screen) {
        cs_doc_headline(layout->document, CS_INK_BOLD, summary->headline, sentence);
    } else { /* large letters have room for the state alone */
        cs_doc_headline(layout->document, CS_INK_BOLD, summary->state,
                        cs_join(summary->words, summary->answer, " ", sentence));
    }
}

/* A target without types of failure has its verdict in the words of the rest of the assessment. */
static void reword(const struct cs_assessment_summary *summary, struct cs_result_row *row)
{
    const struct cs_limit_row *limit = summary->target_limits.list;
    while (limit->target_limit != row->target_limit) {
        limit++;
    }
    row->title = CS_SAID(summary->words, CS_T_ASSESS_TYPES_OF,
                         {"name", cs_doc_sentence(summary->words, limit->in_text)},
                         {"target", limit->target});
    for (int side = 0; side < CS_BOTH; side++) {
        row->cells[side].whole = cs_say_overall(summary, limit, side);
    }
}

/* The limits that the rows of the types of failure are judged by; NULL: there are none. */
static const char *say_limits(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    struct cs_short_list limits = {};
    for (size_t i = 0; i < summary->target_limits.count; i++) {
        const struct cs_limit_row *it = &summary->target_limits.list[i];
        if (it->target_limit->kind == CS_LIMIT_OUTAGE && it->n_types > 0) {
            cs_short_list_add(words, &limits,
                              CS_SAID(words, CS_T_RESULTS_LIMIT, {"name", it->in_text},
                                      {"limit", it->target_limit->text}));
        }
    }
    return limits.count == 0 ? nullptr
                             : CS_SAID(words, CS_T_RESULTS_LIMITS,
                                       {"limits", cs_short_list_text(words, &limits)});
}

static void add_targets(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_judged_designs designs = cs_judged_designs_of(layout->summary->assessment);
    const struct cs_result_rows rows = cs_limit_rows_of(document, &designs,
                                                        CS_T_RESULTS_WORST_THEN);
    const char *limits = say_limits(layout->summary);
    for (struct cs_result_row *row = rows.list; row < rows.list + rows.count; row++) {
        if (row->target_limit != nullptr) {
            reword(layout->summary, row);
        }
    }
    cs_doc_section(document, "targets", CS_T_TARGETS);
    cs_doc_results(
        document,
        (struct cs_result_table){
            cs_doc_fixed(document, limits == nullptr ? CS_T_TARGET : CS_T_RESULTS_SITUATION),
            {cs_assessment_side(document, CS_BEFORE),
             cs_assessment_sides(layout) > 1 ? cs_assessment_side(document, CS_AFTER) : nullptr},
            limits != nullptr && !document->is_screen,
            false},
        rows);
    cs_tell_optional(document, CS_INK_PLAIN, limits);
    cs_tell_optional(document, CS_INK_DOUBT, cs_say_common_causes(layout->summary));
}

static void add_changes(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    const struct cs_column columns[] = {
        {"", CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_ASSESS_CHANGE), CS_ALIGN_START, 5},
        {cs_doc_fixed(document, CS_T_ASSESS_PROTECTS), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0}};
    cs_doc_section(document, "changes", CS_T_RECOMMENDED_CHANGES);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->assessment->n_steps; i++) {
        const struct cs_change_row *row = &summary->steps[i];
        cs_tell_cell(document, row->number);
        cs_tell_cell(document, row->title);
        cs_tell_cell(document, row->against);
        cs_tell_cell(document, row->cost);
    }
    cs_tell_optional(document, CS_INK_DOUBT, summary->harm);
}

static void add_alternatives(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    const bool has_targets = summary->target_limits.count > 0;
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_ASSESS_ALTERNATIVE), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_ASSESS_COST), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_ARCHITECTURES_ROW_TARGETS), CS_ALIGN_END, 0}};
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !has_targets);
    for (size_t i = 0; i < summary->n_alternatives; i++) {
        cs_tell_cell(document, summary->alternatives[i].title);
        cs_tell_cell(document, summary->alternatives[i].cost);
        if (has_targets) {
            cs_tell_cell(document, summary->alternatives[i].met);
        }
    }
}

void cs_assessment_add_overview(const struct cs_assessment_layout *layout)
{
    struct cs_document *document = layout->document;
    const struct cs_assessment_summary *summary = layout->summary;
    const bool needs_causes = summary->target_limits.count == 0 ||
                              (summary->assessment->verdict == CS_ASSESS_OUT_OF_REACH &&
                               summary->n_alternatives == 0);
    const bool has_other = cs_leads_with_other(summary->assessment);
    cs_tell_paragraphs(document, &summary->warnings);
    if (summary->target_limits.count > 0) {
        add_targets(layout);
    }
    if (summary->assessment->n_steps > 0) {
        add_changes(layout);
    }
    if (summary->n_alternatives > 0 || has_other) {
        cs_doc_section(document, "alternatives", CS_T_ASSESS_ALTERNATIVES);
    }
    if (summary->n_alternatives > 0) {
        add_alternatives(layout);
    }
    if (has_other) {
        if (summary->n_alternatives > 0) {
            cs_doc_gap(document);
        }
        cs_assessment_add_both_architectures(layout);
    }
    cs_doc_section(document, "risks", CS_T_ASSESS_RISKS);
    cs_tell_optional(document, CS_INK_PLAIN,
                     needs_causes || !document->is_screen ? summary->remaining : nullptr);
    cs_tell_optional(document, CS_INK_PLAIN,
                     document->is_screen ? nullptr : cs_say_recording_risk(layout));
    cs_tell_optional(document, CS_INK_PLAIN, cs_say_held_back(summary));
    cs_tell_optional(document, CS_INK_PLAIN, cs_say_data_risk(layout));
    cs_tell_optional(document, CS_INK_PLAIN, summary->operators);
    cs_tell_optional(document, CS_INK_PLAIN,
                     cs_is_met_uncertainly(summary->assessment) ? nullptr : summary->robustness);
    const char *const notes[] = {cs_say_budget(summary, layout->is_terminal),
                                 cs_say_choice(summary, layout->is_terminal),
                                 layout->is_terminal ? summary->assessment->unused_prices : nullptr,
                                 summary->excluded,
                                 needs_causes ? cs_say_not_tried(summary, layout->is_terminal)
                                              : nullptr,
                                 summary->basis};
    const char *text = nullptr;
    for (size_t i = 0; i < CS_LEN(notes); i++) {
        text = cs_join(document, text, " ", notes[i]);
    }
    cs_doc_text(document, CS_INK_FAINT, text);
}
