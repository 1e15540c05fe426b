/* reports/formats/number.h: the number of a report, in its letterhead and on every page. */
#ifndef CS_REPORT_NUMBER_H
#define CS_REPORT_NUMBER_H

#include "reports/document/document.h"

/* "Confidential, report 2026-041". Either may be missing; NULL if both are. */
const char *cs_with_report_number(const struct cs_document *document, const char *text);

/* What every page says: that it is simulated, its confidentiality and its number. A footer that is
 * too long loses its end, so the note is first. */
const char *cs_footer_notice(const struct cs_document *document);

#endif
