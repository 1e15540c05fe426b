/* The findings of a design review: a table for its own report and for that of a run. */
#include <string.h>

#include "language/english/appendix.h"
#include "language/english/common.h"
#include "language/english/review.h"
#include "reports/run/advice.h"
#include "reports/run/review_summary.h"

static const enum cs_ink inks[CS_PRIORITIES] = {CS_INK_BAD, CS_INK_DOUBT, CS_INK_PLAIN};

void cs_doc_finding_sources(struct cs_document *document, uint64_t used)
{
    cs_doc_facts(document);
    for (size_t i = 0; cs_review_source_at(i) != nullptr; i++) {
        const struct cs_review_source *source = cs_review_source_at(i);
        if ((used >> i & 1) != 0) {
            cs_doc_add(document, source->title, CS_INK_FAINT, 0);
            cs_doc_add(document, source->address, CS_INK_PLAIN, 0);
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

const char *cs_design_gap_text(struct cs_arena *arena, const struct cs_language *language,
                               const struct cs_design_gap *gap)
{
    return CS_FILLED(arena, language, CS_T_REVIEW_GAP, {"subject", gap->subject},
                     {"step", gap->what_to_do}, {"word", gap->word});
}

uint64_t cs_doc_findings(struct cs_document *document, const struct cs_review_summary *summary)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_NUMBER_COLUMN), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_REVIEW_FINDING), CS_ALIGN_START, 8},
        {cs_doc_fixed(document, CS_T_REVIEW_TO_DO), CS_ALIGN_START, 7},
        {cs_doc_fixed(document, CS_T_REVIEW_RISK), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 4}};
    uint64_t used = 0;
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->n_rows; i++) {
        const struct cs_review_item *row = &summary->rows[i];
        const struct cs_design_check *check = row->first->check;
        cs_doc_add(document, row->numbers, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->found, CS_INK_PLAIN, 0);
        cs_doc_add(document, row->to_do, CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   CS_FILLED(document->arena, document->cover->language, CS_T_REVIEW_RATED,
                             {"severity", row->severity}, {"risk", row->risk}),
                   inks[check->priority], 0);
        cs_doc_add(document, cs_review_source_text(document, summary->review, check->source, &used),
                   CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
    return used;
}

static void add_source_links(struct cs_document *document, uint64_t used)
{
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_APPENDIX_REVIEW_SOURCES));
    cs_doc_list(document);
    for (size_t i = 0; cs_review_source_at(i) != nullptr; i++) {
        const struct cs_review_source *source = cs_review_source_at(i);
        if ((used >> i & 1) != 0 && cs_doc_is_page(source->address)) {
            cs_doc_add(document, source->title, CS_INK_PLAIN, 0);
            cs_doc_set_link(document, source->address);
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

/* These are about the design's file, and for its author. */
static bool is_for_author(const struct cs_review_item *item)
{
    return strncmp(item->first->check->id, "CHK-ASSUMED-", strlen("CHK-ASSUMED-")) == 0;
}

size_t cs_count_main_findings(const struct cs_review_summary *summary)
{
    size_t count = 0;
    for (size_t i = 0; i < summary->n_checks; i++) {
        count += !is_for_author(&summary->checks[i]);
    }
    return count;
}

void cs_doc_main_findings(struct cs_document *document, const struct cs_review_summary *summary)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_APPENDIX_SEVERITY), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_REVIEW_FINDING), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_REVIEW_TO_DO), CS_ALIGN_START, 1}};
    uint64_t used = 0;
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (enum cs_priority priority = CS_PRIORITY_ERROR; priority < CS_PRIORITIES; priority++) {
        for (size_t i = 0; i < summary->n_checks; i++) {
            const struct cs_review_item *item = &summary->checks[i];
            if (item->first->check->priority == priority && !is_for_author(item)) {
                cs_doc_add(document, item->severity, inks[priority], 0);
                cs_doc_add(document, item->found, CS_INK_PLAIN, 0);
                cs_doc_add(document, item->first_step, CS_INK_PLAIN, 0);
                (void)cs_review_source_text(document, summary->review, item->first->check->source,
                                            &used);
            }
        }
    }
    (void)cs_doc_drop_if_empty(document);
    add_source_links(document, used);
}

void cs_doc_review_section(struct cs_document *document)
{
    if (document->report->review == nullptr) {
        return;
    }
    const struct cs_review_summary *summary = cs_review_summary_make(
        document->arena, document->cover->language, document->report->review);
    cs_doc_section(document, "review", CS_T_REVIEW);
    cs_doc_text(document, CS_INK_PLAIN, summary->counts);
    uint64_t used = cs_doc_findings(document, summary);
    if (used != 0) {
        cs_doc_heading(document, cs_doc_fixed(document, CS_T_SOURCES));
        cs_doc_finding_sources(document, used);
    }
}
