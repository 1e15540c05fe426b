/* The document of a design review: the verdict, the largest risks, the findings, the design. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/report.h"
#include "language/english/review.h"
#include "language/folders.h"
#include "reports/review/review_report.h"
#include "reports/run/report.h"

#define SAID(document, text, ...)                                                                  \
    CS_FILLED((document)->arena, (document)->cover->language, text, __VA_ARGS__)

/* NULL when the design is from a pipe. */
static const char *file_name(const struct cs_design_review *review)
{
    return strcmp(review->file, "stdin") == 0 ? nullptr : cs_file_name(review->file);
}

const char *cs_review_title(struct cs_arena *arena, const struct cs_review_report *report)
{
    const struct cs_language *language = report->cover->language;
    const char *design = report->review->title;
    design = design == nullptr ? file_name(report->review) : design;
    return report->cover->title != nullptr ? report->cover->title
           : design == nullptr ? language->texts[CS_T_REVIEW]
                               : CS_FILLED(arena, language, CS_T_REVIEW_TITLE, {"design", design});
}

/* ---- Summary ---- */

/* The verdict in a whole sentence. It counts the errors, or else the warnings. */
static const char *say_headline(const struct cs_document *document,
                                const struct cs_review_summary *summary)
{
    static const enum cs_fixed_text texts[2][3] = {
        {CS_T_REVIEW_PAGE_ERRORS, CS_T_REVIEW_PAGE_WARNINGS, CS_T_REVIEW_PAGE_SOUND},
        {CS_T_REVIEW_PAGE_REAL_ERRORS, CS_T_REVIEW_PAGE_REAL_WARNINGS,
         CS_T_REVIEW_PAGE_REAL_SOUND}};
    const struct cs_design_review *review = summary->review;
    const size_t errors = review->of[CS_PRIORITY_ERROR];
    const size_t warnings = review->of[CS_PRIORITY_WARNING];
    const size_t form = errors > 0 ? 0 : warnings > 0 ? 1 : 2;
    return form == 2 && review->accepted > 0
               ? SAID(document, CS_T_SENTENCE, {"text", summary->headline})
               : SAID(document, texts[review->imported != nullptr][form],
                      {"count", cs_doc_number(document, errors > 0 ? errors : warnings)});
}

static void add_summary(struct cs_document *document, const struct cs_review_summary *summary)
{
    cs_doc_headline(document, summary->tone, say_headline(document, summary), summary->counts);
    if (summary->n_risks == 0) {
        return;
    }
    cs_doc_section(document, "risks", CS_T_REVIEW_RISKS);
    cs_doc_recommendations(document);
    for (size_t i = 0; i < summary->n_risks; i++) {
        const struct cs_review_item *risk = summary->risks[i];
        cs_doc_add(document, risk->first_step, CS_INK_BOLD, 0);
        cs_doc_add(document, risk->found, CS_INK_PLAIN, 0);
        cs_doc_add(document,
                   SAID(document, CS_T_REVIEW_RISK_OF, {"severity", risk->severity},
                        {"risk", risk->risk}, {"numbers", risk->numbers}),
                   CS_INK_FAINT, 0);
    }
}

/* ---- The rest ---- */

/* Removes the facts that only list what the diagram shows. */
static void drop_drawn_facts(const struct cs_document *document, struct cs_block *facts)
{
    static const enum cs_fixed_text drawn[] = {CS_T_NODES, CS_T_COMPUTERS, CS_T_DISKS};
    size_t kept = 0;
    for (size_t i = 0; i + 1 < facts->n_words; i += 2) {
        bool is_drawn = false;
        for (size_t j = 0; j < CS_LEN(drawn); j++) {
            is_drawn = is_drawn ||
                       strcmp(facts->words[i].text, cs_doc_fixed(document, drawn[j])) == 0;
        }
        if (!is_drawn) {
            facts->words[kept++] = facts->words[i];
            facts->words[kept++] = facts->words[i + 1];
        }
    }
    facts->n_words = kept;
}

/* Those who write the design's section read it from a run. Paper has its diagram and not its
 * tables, which repeat the design's file. The diagram is the last thing on paper: it cannot be
 * divided, so the last page never has only a few lines. */
static void add_design(struct cs_document *document, const struct cs_report *plan)
{
    size_t first = document->count;
    if (plan == nullptr) {
        return;
    }
    document->report = plan;
    cs_doc_design_section(document);
    document->report = nullptr;
    for (size_t i = first; i < document->count; i++) {
        struct cs_block *block = &document->blocks[i];
        if (block->kind == CS_BLOCK_TABLE && block->caption != nullptr) {
            block->depth = CS_DEPTH_SCREEN;
        } else if (block->kind == CS_BLOCK_PICTURE) {
            block->words[0].text = cs_doc_fixed(document, CS_T_REVIEW_DESIGN_SHOWS);
            if (i + 1 < document->count && block[1].kind == CS_BLOCK_FACTS) {
                const struct cs_block picture = *block;
                block[0] = block[1];
                block[1] = picture;
                drop_drawn_facts(document, block);
            }
        }
    }
}

static void add_assumed(struct cs_document *document, const struct cs_design_review *review)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_OF), CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_NUMBER), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_VALUE_ALONE), CS_ALIGN_START, 2},
        {cs_doc_fixed(document, CS_T_SOURCE), CS_ALIGN_START, 3}};
    cs_doc_table(
        document,
        SAID(document, CS_T_REVIEW_ASSUMED, {"count", cs_doc_number(document, review->n_assumed)}),
        columns, CS_LEN(columns));
    cs_doc_set_depth(document, CS_DEPTH_SCREEN);
    for (size_t i = 0; i < review->n_assumed; i++) {
        const struct cs_design_value *value = &review->assumed[i];
        cs_doc_add(document, cs_story_name(value->subject), CS_INK_PLAIN, 0);
        cs_doc_add(document, value->name, CS_INK_BOLD, 0);
        cs_doc_add(document, value->value, CS_INK_PLAIN, 0);
        cs_doc_add(document, value->source, CS_INK_FAINT, 0);
    }
    (void)cs_doc_drop_if_empty(document);
}

static bool has_costs(const struct cs_design_review *review)
{
    for (size_t i = 0; i < review->n_findings; i++) {
        if (review->findings[i].cost != nullptr) {
            return true;
        }
    }
    return false;
}

static void add_limits(struct cs_document *document, const struct cs_review_report *report)
{
    const struct cs_design_review *review = report->review;
    cs_doc_section(document, "limits", CS_T_LIMITATIONS);
    cs_doc_list(document);
    cs_doc_add(document,
               review->imported == nullptr
                   ? cs_doc_fixed(document, CS_T_REVIEW_LIMIT_PLAN)
                   : SAID(document, CS_T_REVIEW_LIMIT_EXPORT, {"date", review->imported}),
               CS_INK_PLAIN, 0);
    cs_doc_add(document,
               SAID(document,
                    review->lacks_xprotect ? CS_T_REVIEW_LIMIT_DATE : CS_T_REVIEW_LIMIT_SUPPORT,
                    {"date", review->date}),
               CS_INK_PLAIN, 0);
    for (size_t i = 0; i < review->n_gaps; i++) {
        cs_doc_add(document,
                   SAID(document, CS_T_REVIEW_GAP_ASKED, {"subject", review->gaps[i].subject},
                        {"question", review->gaps[i].question}),
                   CS_INK_PLAIN, 0);
    }
    if (has_costs(review)) {
        cs_doc_add(document, cs_doc_fixed(document, CS_T_REVIEW_LIMIT_COST), CS_INK_PLAIN, 0);
    }
    if (review->n_assumed > 0 && review->n_left_out > 0) { /* else it is a finding */
        cs_doc_add(document,
                   SAID(document, CS_T_REVIEW_LIMIT_ASSUMED,
                        {"count", cs_doc_number(document, review->n_assumed)}),
                   CS_INK_PLAIN, 0);
    }
    add_assumed(document, review);
    cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_REVIEW_REPEAT));
    cs_doc_command(document, cs_command_without_folders(document->arena, report->command));
}

const struct cs_cover *cs_review_cover(struct cs_arena *arena,
                                       const struct cs_review_report *report)
{
    const struct cs_cover *cover = report->cover;
    struct cs_language *language = CS_NEW(arena, struct cs_language);
    struct cs_cover *own = CS_NEW(arena, struct cs_cover);
    *language = *cover->language;
    language->texts[CS_T_SIMULATED] =
        language
            ->texts[report->review->imported == nullptr ? CS_T_REVIEW_NOTE : CS_T_REVIEW_REAL_NOTE];
    *own = *cover;
    own->language = language;
    return own;
}

struct cs_document *cs_tell_review(struct cs_arena *arena, const struct cs_review_report *report)
{
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    document->arena = arena;
    document->cover = cs_review_cover(arena, report);
    document->title = cs_review_title(arena, report);
    const struct cs_review_summary *summary = cs_review_summary_make(
        arena, document->cover->language, report->review);
    add_summary(document, summary);
    uint64_t used = 0;
    if (summary->n_rows > 0) {
        cs_doc_section(document, "findings", CS_T_REVIEW_FINDINGS);
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_REVIEW_FINDINGS_ARE));
        used = cs_doc_findings(document, summary);
    }
    add_limits(document, report);
    if (used != 0) {
        cs_doc_section(document, "sources", CS_T_SOURCES);
        cs_doc_finding_sources(document, used);
    }
    add_design(document, report->plan);
    return document;
}
