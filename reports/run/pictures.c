#include "language/english/appendix.h"
#include "reports/run/report.h"

void cs_doc_timeline_section(struct cs_document *document)
{
    cs_doc_section(document, "timeline", CS_T_APPENDIX_TIMELINE);
    cs_doc_picture(document, CS_PICTURE_TIMELINE,
                   cs_doc_fixed(document, document->cover->is_full ? CS_T_APPENDIX_TIMELINE_ALL
                                                                   : CS_T_APPENDIX_TIMELINE_SHOWS));
}

void cs_doc_add_live_timeline(struct cs_document *document)
{
    if (document->report != nullptr && document->report->n_others == 0 &&
        !document->cover->is_short && !cs_has_appendix(document->cover)) {
        cs_doc_timeline_section(document);
    }
}
