#include "reports/document/document.h"

void cs_doc_timeline_section(struct cs_document *document)
{
    cs_doc_section(document, "timeline", CS_T_APPENDIX_TIMELINE);
    cs_doc_picture(document, CS_PICTURE_TIMELINE,
                   cs_doc_fixed(document, document->cover->is_full ? CS_T_APPENDIX_TIMELINE_ALL
                                                                   : CS_T_APPENDIX_TIMELINE_SHOWS));
}
