/* reports/document/appendix.h: the appendix of a run for the customer's administrator. It has all
 * that the summary only counts, and none of the names of traces. */
#ifndef CS_DOCUMENT_APPENDIX_H
#define CS_DOCUMENT_APPENDIX_H

#include "reports/document/summary.h"

void cs_doc_appendix(struct cs_document *document, const struct cs_summary *summary);

/* ---- Its parts that stand beside those for specialists ---- */

/* The numbered steps of the test, what failed and what else the reader must know. */
void cs_doc_tested_section(struct cs_document *document);

/* Each Windows event once, with its first time and its count. */
void cs_doc_event_kinds_section(struct cs_document *document);

/* The design in tables, without a diagram. */
void cs_doc_settings_section(struct cs_document *document);

/* The assumed durations that took part in the run. */
void cs_doc_assumed_times_section(struct cs_document *document);

/* "Live and playback (users already logged in; a session lasts …)"; NULL: no service went on for
 * them alone. */
const char *cs_doc_sessions(const struct cs_summary *summary);

/* Services or roles by their ids: "Log in, Recording on REC1, REC2". */
const char *cs_doc_service_names(const struct cs_report *report, const char *const *ids,
                                 size_t count);

#endif
