/* reports/incident/import_summary.h: what is said about all that `import` read, selected once for
 * the terminal and JSON. */
#ifndef CS_IMPORT_SUMMARY_H
#define CS_IMPORT_SUMMARY_H

#include "reports/incident/summary.h"

/* The most that is listed of each kind. */
struct cs_import_extent {
    size_t incidents, durations, undated;
    bool is_by_harm; /* the most severe incident comes first; else the earliest */
};

/* Files with the same problem. */
struct cs_problem_group {
    const char *problem;
    const char **files;
    size_t count;
    bool is_unread; /* nothing of them is used */
};

struct cs_duration_row {
    const struct cs_measured_duration *of;
    const char *text, *median;
    const char *range; /* "": all are alike */
};

struct cs_import_summary {
    struct cs_log_words words;
    const struct cs_import_report *report;
    struct cs_log_file total;          /* of the logs */
    const char *design;                /* its sentence; NULL: there is none */
    const char *readiness;             /* whether the cluster can fail over now; NULL: unknown */
    const char *copy;                  /* sentences about the design's copy; NULL: there is none */
    struct cs_duration_row *durations; /* of too many, the longest */
    size_t n_durations;
    const char *headline;                 /* on the incidents */
    const char *caveat;                   /* what "no incident" doesn't mean; NULL: it isn't said */
    const struct cs_incident **incidents; /* of too many, the most severe */
    size_t n_incidents;
    const struct cs_incident *worst; /* NULL: there is none */
    const char *offsets, *counts;    /* sentences; NULL: no log was read */
    bool has_assumed_offset;
    struct cs_problem_group *problems;
    size_t n_problems;
    const struct cs_log_line **undated;
    size_t n_undated;
};

/* It is the arena's. */
const struct cs_import_summary *cs_import_summary_make(struct cs_arena *arena,
                                                       const struct cs_import_report *report,
                                                       const struct cs_import_extent *extent);

#endif
