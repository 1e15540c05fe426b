/* reports/document/brief.h: the first two pages of a report on a run: what it came to, and what
 * that rests on. Lists are as long as `brevity` of the report lets them be. */
#ifndef CS_DOCUMENT_BRIEF_H
#define CS_DOCUMENT_BRIEF_H

#include "reports/document/summary.h"

struct cs_timeline;

/* The verdict, the services with their targets, the timeline, the design and what to do. */
void cs_doc_brief_answer(struct cs_document *document);

/* What happened, the design's main facts, the assumptions, the limits and the sources. */
void cs_doc_brief_basis(struct cs_document *document);

/* The verdict, as the first page has it, but for targets: they have a sentence of their own. */
struct cs_lead {
    const char *headline; /* "Log in unavailable for 2 min. Recording is not affected." */
    const char *sentence; /* what happened; "": nothing */
    const char *targets;  /* "1 of 5 targets missed"; "": none was tested */
    enum cs_ink ink;      /* CS_INK_GOOD, CS_INK_BAD or CS_INK_PLAIN */
};

struct cs_lead cs_doc_lead(struct cs_document *document);

/* ---- For those who write these pages ---- */

/* Something that turned the run, in a sentence. */
struct cs_moment {
    const struct cs_record *record;
    const char *text;
    enum cs_ink ink;
};

struct cs_moments {
    struct cs_moment *list;
    size_t count;
};

/* The first `most` of them, in their order. */
struct cs_moments *cs_doc_moments(struct cs_document *document, const struct cs_timeline *timeline,
                                  size_t most);

/* How the cluster keeps quorum, with the name of its witness; NULL: the trace does not say. */
const char *cs_doc_quorum(const struct cs_document *document);

/* The main facts of the design: nodes, quorum, software, roles. */
void cs_doc_glance(struct cs_document *document);

/* A line that says that nothing was measured, and how much of the longest outage is assumed. */
void cs_doc_brief_simulated(struct cs_document *document);

/* How much of the longest outage lasts as long as the test says, because somebody has to act; 0 if
 * that isn't most of it. */
cs_time cs_doc_chosen(const struct cs_report *report);

/* The parts of the longest outage that nobody documents, with their ranges. */
void cs_doc_brief_assumptions(struct cs_document *document);

/* The documents that the longest outage rests on, with title and link. */
void cs_doc_brief_sources(struct cs_document *document);

#endif
