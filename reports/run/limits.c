#include "language/english/appendix.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/run/spread.h"

void cs_doc_limits_section(struct cs_document *document)
{
    const struct cs_report *report = document->report;
    const char *limits[] = {
        cs_doc_fixed(document, CS_T_LIMIT_MODEL),
        report->spread == nullptr
            ? cs_doc_fixed(document, report->cover->is_full || report->story->is_real
                                         ? CS_T_LIMIT_ONE
                                         : CS_T_COMPARED_LIMIT_ONE)
            : CS_FILLED(document->arena, report->cover->language, CS_T_LIMIT_RUNS,
                        {"count", cs_arena_printf(document->arena, "%zu", report->spread->count)}),
        cs_doc_fixed(document, report->n_others > 0 ? CS_T_LIMIT_COMPARED : CS_T_LIMIT_ASSUMED),
        cs_doc_fixed(document, CS_T_LIMIT_RULES)};
    cs_doc_section(document, "limits", CS_T_LIMITATIONS);
    cs_doc_list(document);
    size_t count = CS_LEN(limits) - !report->cover->is_full; /* only specialists see rules */
    for (size_t i = 0; i < count; i++) {
        cs_doc_add(document, limits[i], CS_INK_PLAIN, 0);
    }
}
