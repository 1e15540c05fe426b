/* reports/document/pages.h: the summary of a run as the first pages of a report, and the blocks
 * that the first screen shares with them. */
#ifndef CS_DOCUMENT_PAGES_H
#define CS_DOCUMENT_PAGES_H

#include "reports/document/sources.h"
#include "reports/document/summary.h"

/* Recommendations, and pages of Microsoft's. The appendix has the others. */
enum { CS_SUMMARY_ADVICE = 3 };

/* The first page: the verdict, the services with their targets, the timeline, the design and what
 * to do. The second: what happened, the design's main facts, assumptions, limits and sources. */
void cs_doc_summary_pages(struct cs_document *document, const struct cs_summary *summary);

/* ---- Blocks ---- */

/* The table of services and targets, and the names of the other services. `width` is that of a
 * terminal, in columns; 0: a page. */
void cs_doc_services(struct cs_document *document, const struct cs_summary *summary,
                     unsigned width);

/* The key events; without `all`, those that a first screen needs. */
void cs_doc_key_events(struct cs_document *document, const struct cs_summary *summary, bool all);

/* A list of the first expectations, rules and actions that failed, and the number of the others.
 * Each item begins with `mark`. */
void cs_doc_failures(struct cs_document *document, const char *mark);

/* The summary's notices and remaining risks. The risks have a heading; on a terminal each has a
 * label. */
void cs_doc_cautions(struct cs_document *document, const struct cs_summary *summary,
                     bool is_terminal);

/* The main facts of the design: nodes, quorum, software, roles. */
void cs_doc_glance(struct cs_document *document);

/* How the cluster keeps quorum, with the name of its witness; NULL: the trace does not say. */
const char *cs_doc_quorum(const struct cs_document *document);

/* ---- What the outage that the summary explains rests on ---- */

/* A line that says that nothing was measured, and how much of the outage is assumed. */
void cs_doc_simulated(struct cs_document *document, const struct cs_summary *summary);

/* How much of it lasts as long as the test says, because somebody has to act; 0 if that isn't most
 * of it. */
cs_time cs_doc_chosen(const struct cs_summary *summary);

/* "start: Management Server on Cluster2"; of a wait for people, for what: "until the role is
 * started". */
const char *cs_doc_phase_text(const struct cs_document *document, const struct cs_phase *phase);

/* A line on its longest assumed part, if that matters. */
void cs_doc_largest_assumption(struct cs_document *document, const struct cs_summary *summary);

/* Its parts that nobody documents, with their ranges. */
void cs_doc_main_assumptions(struct cs_document *document, const struct cs_summary *summary);

/* The documents for the other parts, with title and link. */
void cs_doc_main_sources(struct cs_document *document, const struct cs_summary *summary);

#endif
