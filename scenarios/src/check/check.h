/* scenarios/src/check/check.h: design review of a planned installation. */
#ifndef CS_CHECK_H
#define CS_CHECK_H

#include "scenarios/src/reader/load.h"

enum cs_severity { CS_SEVERITY_ERROR, CS_SEVERITY_WARNING, CS_SEVERITY_ADVICE, CS_SEVERITIES };

/* "error", "warning", "advice". */
const char *cs_severity_name(enum cs_severity severity);

enum cs_check_id {
#define CHECK(id, ...) CS_K_##id,
#include "scenarios/src/check/checks.def"
    CS_CHECKS
};

/* One line of checks.def. */
struct cs_check {
    const char *id; /* "CHK-SERVER-TWO" */
    enum cs_severity severity;
    int impact; /* on availability: 1 (none) to 5 (every service, for long) */
    const char *title, *source, *what_to_do; /* each without the last period */
};
extern const struct cs_check cs_checks[CS_CHECKS];

/* The check with this id; CS_CHECKS: there is none. */
enum cs_check_id cs_check_named(const char *id);

/* A word of "Unknown". */
struct cs_unknown {
    const char *word;       /* "SqlPort" */
    const char *subject;    /* "SQL Server's port" */
    const char *what_to_do; /* without the last period */
    const char *question;   /* what to ask the owner of the cluster: a sentence */
    const char *checks[8];  /* how the ids of the checks that need it begin */
};
extern const struct cs_unknown cs_unknowns[CS_UNKNOWN_SUBJECTS];

/* A finding of a check. */
struct cs_finding {
    enum cs_check_id check;
    const char *file;
    uint32_t line, column;
    const char *path;  /* "$.Nodes[1].Name" */
    const char *found; /* a sentence without its period */
    struct cs_finding *next;
};

/* An assumed value: neither documented nor set by the design. */
struct cs_assumed_number {
    const char *subject, *name, *value, *source;
    const struct cs_dist
        *dist; /* in place of `value`: a search reviews many designs, and prints few */
};

/* The result of a review. */
struct cs_review {
    struct cs_arena *arena;
    const char *file, *title;       /* the design's; the title may be NULL */
    const struct cs_design *design; /* NULL: the loader objects to it, so it can't be simulated */
    struct cs_finding *findings, **end;
    const struct cs_finding **sorted; /* by severity, impact and place */
    size_t n_findings;
    size_t of[CS_SEVERITIES];
    bool applied[CS_CHECKS];                   /* the design has what the check is about */
    const struct cs_unknown *needs[CS_CHECKS]; /* why it wasn't checked; else NULL */
    /* By check: the reason for which the design accepts its findings, which are then left out;
     * NULL: it doesn't. And how many they are. */
    const char *accepted[CS_CHECKS];
    size_t n_accepted[CS_CHECKS];
    const char *imported; /* the design's */
    const char *date;     /* with which expiry dates were compared: "2026-01-01" */
    struct cs_assumed_number *assumed;
    size_t n_assumed;
    const char *unsaid; /* the finding of CHK-ASSUMED-UNSAID without the names of members; NULL */
};

/* Loads and reviews the design at `path`, or the scenario's design with its changes. Objections of
 * the loader are findings. NULL on an error, with the reasons in `diags`. */
[[nodiscard]] const struct cs_review *cs_review_load(struct cs_arena *arena, const char *path,
                                                     const struct cs_load_options *options,
                                                     struct cs_diags *diags);

/* The same from bytes in memory. */
[[nodiscard]] const struct cs_review *cs_review_read(struct cs_arena *arena, const char *file,
                                                     const char *bytes, size_t length,
                                                     const struct cs_load_options *options,
                                                     struct cs_diags *diags);

/* Adds a finding; its texts must live as long as the review. */
void cs_review_add(struct cs_review *review, enum cs_check_id check, const char *file,
                   uint32_t line, uint32_t column, const char *path, const char *found);

/* The page docs/reference/checks.md. */
void cs_check_document(struct cs_text *out);

#endif
