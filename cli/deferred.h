/* cli/deferred.h: reports that are made after their command has ended, from a snapshot of it. With
 * them the page gives a result another cover or format without simulating again. */
#ifndef CS_CLI_DEFERRED_H
#define CS_CLI_DEFERRED_H

#include "cli/report.h"

/* True if a snapshot was taken in place of the report `file`. `own` and `sent` are those of
 * cs_results_collect, and point to the cover of `wish`.
 *
 * The snapshot takes --report and the options of covers, which replace all of `wish`. Without
 * --report it prints the titles of the document's sections that can be left out, one on a line. */
bool cs_report_defer(const char *file, const struct cs_report_wish *wish, struct cs_result own,
                     struct cs_result sent);

#endif
