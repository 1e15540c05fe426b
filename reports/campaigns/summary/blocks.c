/* Blocks that summaries share, and the summary of a sweep. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/front.h"
#include "language/english/report.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/campaigns/summary/parts.h"

static enum cs_ink ink_of(enum cs_campaign_means means)
{
    return means == CS_MEANS_LESS   ? CS_INK_GOOD
           : means == CS_MEANS_MORE ? CS_INK_BAD
                                    : CS_INK_PLAIN;
}

void cs_tell_optional(struct cs_document *document, enum cs_ink ink, const char *text)
{
    if (text != nullptr) {
        cs_doc_text(document, ink, text);
    }
}

void cs_tell_paragraphs(struct cs_document *document, const struct cs_paragraphs *paragraphs)
{
    for (size_t i = 0; i < paragraphs->count; i++) {
        cs_doc_text(document, paragraphs->list[i].ink, paragraphs->list[i].text);
    }
}

void cs_tell_target_rows(struct cs_document *document, const struct cs_target_rows *rows,
                         const char *const *letters)
{
    if (rows->count == 0) {
        return;
    }
    size_t designs = letters == nullptr ? 1 : 2;
    struct cs_column columns[4] = {{cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 3},
                                   {cs_doc_fixed(document, CS_T_TARGET), CS_ALIGN_START, 3}};
    for (size_t side = 0; side < designs; side++) {
        columns[2 + side] = (struct cs_column){
            letters == nullptr ? cs_doc_fixed(document, CS_T_RESULT)
                               : CS_SAID(document, CS_T_FRONT_DESIGN, {"letter", letters[side]}),
            CS_ALIGN_START, 4};
    }
    cs_doc_section(document, "targets", CS_T_TARGETS);
    cs_doc_table(document, nullptr, columns, 2 + designs);
    for (size_t i = 0; i < rows->count; i++) {
        const struct cs_target_row *row = &rows->list[i];
        cs_tell_cell(document, row->name);
        cs_tell_cell(document, row->target);
        for (size_t side = 0; side < designs; side++) {
            const char *result = row->results[side];
            if (side == 1 && row->limit_verdicts[1] == CS_AVAILABILITY_MISSED &&
                strcmp(result, row->results[0]) == 0) {
                result = cs_doc_fixed(document, CS_T_ASSESS_SAME);
            }
            cs_doc_add(document,
                       result[0] != '\0' ? result : cs_doc_fixed(document, CS_T_FRONT_NO_TARGET),
                       cs_availability_ink(row->limit_verdicts[side]), 0);
        }
    }
    cs_tell_optional(document, CS_INK_FAINT, rows->left_out);
}

/* ---- Comparisons ---- */

/* The effect of the choice is left to the verdict, which has the same figures. */
void cs_tell_recommendations(struct cs_document *document,
                             const struct cs_comparison_summary *summary)
{
    for (size_t i = 0; i < summary->n_recommendations; i++) {
        const struct cs_campaign_recommendation *one = &summary->recommendations[i];
        const char *text = i == 0 ? one->note : one->effect;
        if (i == 0 && summary->choice.close.has_third) { /* the headline has the title */
            cs_doc_text(document, CS_INK_PLAIN, text);
            continue;
        }
        cs_doc_text(document, i == 0 ? CS_INK_BOLD : CS_INK_PLAIN,
                    cs_arena_printf(document->arena, "%s.%s%s", one->title,
                                    text[0] == '\0' ? "" : " ", text));
    }
}

/* ---- Sweeps ---- */

static void tell_steps(struct cs_document *document, const struct cs_sweep_summary *summary)
{
    size_t values = summary->sweep->paths[1] == nullptr ? 1 : 2;
    struct cs_column columns[4 + CS_MOST_SWEEP_OTHERS] = {{nullptr, CS_ALIGN_START, 0}};
    for (size_t i = 0; i < values; i++) {
        columns[i] = (struct cs_column){cs_sweep_title(document, summary->sweep, i), CS_ALIGN_START,
                                        1};
    }
    columns[values] = (struct cs_column){cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR),
                                         CS_ALIGN_END, 0};
    columns[values + 1] = (struct cs_column){cs_doc_fixed(document, CS_T_SIZE_FIRST_DIFFERENCE),
                                             CS_ALIGN_END, 0};
    for (size_t i = 0; i < summary->n_others; i++) {
        columns[values] = (struct cs_column){summary->name, CS_ALIGN_END, 1};
        columns[values + 2 + i] = (struct cs_column){summary->others[i], CS_ALIGN_END, 1};
    }
    cs_doc_table(document,
                 summary->n_others > 0 ? cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR) : nullptr,
                 columns, values + 2 + summary->n_others);
    for (size_t i = 0; i < summary->n_steps; i++) {
        const struct cs_step_row *row = &summary->steps[i];
        for (size_t v = 0; v < values; v++) {
            cs_tell_cell(document, row->step->values[v]);
        }
        cs_tell_cell(document, row->downtime);
        cs_doc_add(document, row->difference, ink_of(row->means), 0);
        for (size_t other = 0; other < summary->n_others; other++) {
            cs_tell_cell(document, row->others[other]);
        }
    }
    cs_tell_optional(document, CS_INK_PLAIN, summary->left_out);
}

void cs_tell_sweep_verdict(struct cs_document *document, const struct cs_sweep_summary *summary)
{
    const struct cs_paragraphs *verdict = &summary->verdict;
    cs_doc_headline(document, verdict->list[0].ink, verdict->list[0].text, nullptr);
    cs_tell_paragraphs(document, &(struct cs_paragraphs){verdict->list + 1, verdict->count - 1});
    cs_tell_paragraphs(document, &summary->gaps);
    cs_tell_paragraphs(document, &summary->warnings);
}

void cs_tell_sweep_summary(struct cs_document *document, const struct cs_sweep_summary *summary)
{
    cs_doc_section(document, "answer", CS_T_ANSWER);
    tell_steps(document, summary);
    cs_tell_target_rows(document, &summary->targets, nullptr);
    cs_doc_gap(document);
    cs_tell_paragraphs(document, &summary->reasons);
    bool is_missed = false;
    for (size_t i = 0; i < summary->targets.count; i++) {
        const struct cs_target_row *row = &summary->targets.list[i];
        is_missed |= row->limit_verdicts[0] == CS_AVAILABILITY_MISSED;
    }
    if (document->is_screen && is_missed) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_FRONT_ASK_ASSESS));
    }
    cs_doc_text(document, CS_INK_FAINT, summary->basis);
}
