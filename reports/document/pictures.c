#include "reports/document/summary.h"

void cs_doc_timeline_section(struct cs_document *document)
{
    cs_time zero = cs_doc_fault_time(document->report); /* the picture has the summary's clock */
    const char *from = cs_summary_clock(document->arena, zero, 0);
    const char *to = cs_summary_clock(document->arena, zero, document->report->story->horizon);
    cs_doc_section(document, "timeline", CS_T_TIMELINE);
    cs_doc_picture(document, CS_PICTURE_TIMELINE,
                   CS_FILLED(document->arena, document->report->cover->language,
                             document->report->cover->is_short ? CS_T_COMPARED_TIMELINE_SHOWS
                                                               : CS_T_TIMELINE_SHOWS,
                             {"from", from}, {"to", to},
                             {"happened", cs_doc_fixed(document, CS_T_HAPPENED)}));
}
