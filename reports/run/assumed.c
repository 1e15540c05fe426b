#include <stdio.h>
#include <string.h>

#include "language/english/common.h"
#include "language/english/report.h"
#include "outcome/index.h"
#include "outcome/lookup.h"
#include "reports/run/settings.h"
#include "reports/run/summary.h"

static const char *subjects_of(const struct cs_document *document, const struct cs_assumption *line)
{
    enum { MOST = 6 };
    struct cs_text text = {0};
    for (size_t i = 0; i < line->n_subjects; i++) {
        cs_text_puts(&text, i == 0 ? "" : ", ");
        if (i + 1 == MOST && line->n_subjects > MOST) {
            char count[24];
            (void)snprintf(count, sizeof count, "%zu", line->n_subjects - i);
            const struct cs_hole hole = {"count", count};
            cs_fill(&text, document->report->cover->language, CS_T_AND_MORE, &hole, 1);
            break;
        }
        cs_story_who(document->report->story, line->subjects[i], &text);
    }
    const char *result = cs_arena_text(document->arena, text.bytes == nullptr ? "" : text.bytes,
                                       text.length);
    cs_text_free(&text);
    return result;
}

void cs_doc_assumed_section(struct cs_document *document)
{
    const struct cs_assumptions *found = cs_assumptions_find(document->report->story);
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_NUMBER), CS_ALIGN_START, 0},
                                        {cs_doc_fixed(document, CS_T_VALUE), CS_ALIGN_START, 3},
                                        {cs_doc_fixed(document, CS_T_OF), CS_ALIGN_START, 3}};
    char unused[24];
    cs_doc_section(document, "assumptions", CS_T_ASSUMPTIONS);
    cs_doc_text(document, CS_INK_PLAIN,
                cs_doc_fixed(document, found->count == 0 ? CS_T_ASSUMED_NONE : CS_T_ASSUMED_INTRO));
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < found->count; i++) {
        const struct cs_assumption *line = &found->list[i];
        struct cs_text text = {0};
        cs_assumption_text(document->report->story, line, &text);
        cs_doc_add(document, cs_assumption_name(document->report->story, line), CS_INK_BOLD, 0);
        cs_doc_add(document, text.bytes, CS_INK_PLAIN, line->set->seq);
        cs_doc_add(document, subjects_of(document, line), CS_INK_PLAIN, 0);
        cs_text_free(&text);
    }
    (void)cs_doc_drop_if_empty(document);
    if (document->report->story->is_real) {
        return;
    }
    (void)snprintf(unused, sizeof unused, "%zu", found->unused);
    cs_doc_text(document, CS_INK_FAINT,
                CS_FILLED(document->arena, document->report->cover->language, CS_T_ASSUMED_UNUSED,
                          {"count", unused}));
}

/* ---- For the customer ---- */
