/* reports/run/review.h: the findings of a design review (`clustersim check`) in reports. Plain
 * data; cli/check/review.c makes it. Texts have no final period unless they are several sentences.
 */
#ifndef CS_DESIGN_REVIEW_H
#define CS_DESIGN_REVIEW_H

#include "reports/run/report.h"
#include "study/advice/result.h"

enum cs_priority { CS_PRIORITY_ERROR, CS_PRIORITY_WARNING, CS_PRIORITY_ADVICE, CS_PRIORITIES };

/* A check, and its result. */
struct cs_design_check {
    const char *id; /* "CHK-SERVER-TWO" */
    enum cs_priority priority;
    int impact; /* on availability: 1 (none) to 5 (every service, for long) */
    const char *title, *source, *what_to_do;
    bool applies;         /* the design has what the check is about */
    size_t n_findings;    /* 0: passed, if it applies */
    bool is_unchecked;    /* it needs something that the design doesn't know */
    const char *accepted; /* the design's reason for accepting its findings; NULL: it has none */
    size_t n_accepted;    /* those findings; they count nowhere else */
};

/* Something that the design doesn't know, and that checks need. */
struct cs_design_gap {
    const char *word, *subject, *what_to_do; /* "SqlPort", "SQL Server's port", "Enter …" */
    const char *question;                    /* a sentence for the owner of the cluster */
};

struct cs_design_finding {
    size_t number; /* from 1 */
    const struct cs_design_check *check;
    const char *file;
    uint32_t line, column;
    const char *path; /* "$.Nodes[1].Name" */
    const char *found;
    const char *plain;                 /* the same for who doesn't have the file */
    const char *what_to_do;            /* the remedy of the check, and its cost */
    const struct cs_remedy_cost *cost; /* NULL: none was found, or the remedy wasn't simulated */
    const struct cs_advice *remedy;    /* of the catalogue, without figures; NULL: it has none */
    bool is_free;                      /* a flaw of this design that a setting corrects */
};

/* An assumed value: neither documented nor set by the design. */
struct cs_design_value {
    const char *subject, *name, *value, *source;
};

struct cs_design_review {
    const char *file, *title;       /* the design's; the title may be NULL */
    struct cs_design_check *checks; /* those that were run */
    size_t n_checks, n_left_out;    /* by --only */
    /* Errors first, then what is free to correct, then by impact and priority. Those of a check
     * follow each other. */
    struct cs_design_finding *findings;
    size_t n_findings;
    size_t of[CS_PRIORITIES];      /* findings of each priority */
    size_t passed, not_applicable; /* checks */
    size_t accepted;               /* checks whose findings the design accepts */
    size_t n_input_warnings;       /* of the file's reader, such as a value without effect */
    bool is_strict;                /* a warning fails the review, too */
    size_t not_checked;            /* checks that need one of the gaps */
    struct cs_design_gap *gaps;
    size_t n_gaps;
    const char *imported; /* the date of an existing cluster's export; NULL for a plan */
    const char *date;     /* with which expiry dates were compared: "2027-01-10" */
    bool lacks_xprotect;  /* so Milestone's guide is not cited */
    struct cs_design_value *assumed;
    size_t n_assumed;
};

/* "Not checked: backups. Enter …." */
const char *cs_design_gap_text(struct cs_arena *arena, const struct cs_language *language,
                               const struct cs_design_gap *gap);

/* The title and address of each source in the set. */
void cs_doc_finding_sources(struct cs_document *document, uint64_t used);

/* ---- Sources (reports/run/review_sources.c) ---- */

enum { CS_REVIEW_SOURCES_MOST = 32 };

/* A document that checks refer to. */
struct cs_review_source {
    const char *title;
    const char *address; /* or its full title, when it has none */
};

/* The source of a check for readers who do not know docs/specification/facts.md: "Milestone guide,
 * page 7; Create a failover cluster". Adds to the set `used` a bit for each document, which
 * cs_review_source_at has. */
const char *cs_review_source_text(const struct cs_document *document,
                                  const struct cs_design_review *review, const char *source,
                                  uint64_t *used);
const struct cs_review_source *cs_review_source_at(size_t place); /* NULL behind the last */

/* Whether the review fails: by an error or, if it is strict, by a warning. */
static inline bool cs_review_fails(const struct cs_design_review *review)
{
    return review->of[CS_PRIORITY_ERROR] > 0 ||
           (review->is_strict && review->of[CS_PRIORITY_WARNING] + review->n_input_warnings > 0);
}

#endif
