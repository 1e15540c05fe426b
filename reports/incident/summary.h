/* reports/incident/summary.h: what is said about an incident, selected once. The terminal, the
 * pages and JSON only lay it out. Its size doesn't grow with the incident. */
#ifndef CS_INCIDENT_SUMMARY_H
#define CS_INCIDENT_SUMMARY_H

#include "reports/incident/report.h"
#include "reports/incident/words.h"

enum {
    CS_INCIDENT_MOST_ROLES = 12, /* interruptions on a first page */
    CS_INCIDENT_MOST_CAUSES = 3,
    CS_INCIDENT_MOST_STEPS = 24,
    CS_INCIDENT_MOST_PINNED = 8, /* further steps, which are never left out */
    CS_INCIDENT_MOST_DISAGREEMENTS = 6,
    CS_INCIDENT_MOST_STATEMENTS = 12 /* of each certainty */
};

/* Whole sentences; if they were too many, the last one says so. */
struct cs_incident_statements {
    const char *list[CS_INCIDENT_MOST_STATEMENTS + 1];
    size_t count;
    bool is_cut;
};

struct cs_interruption_row {
    const struct cs_interruption *of;
    const char *label, *begin, *end, *length, *owners;
};

/* A key record, with the later ones that say the same. */
struct cs_incident_step {
    const struct cs_log_line *line, *last;
    size_t count;
    bool is_counted; /* by an earlier step, too */
    const char *text;
    const char *repeats; /* "3 times, last at 21:53:42"; NULL: once */
};

struct cs_incident_steps {
    struct cs_incident_step list[CS_INCIDENT_MOST_STEPS + CS_INCIDENT_MOST_PINNED];
    size_t count;
    const char *omitted; /* a sentence; NULL: none is */
};

struct cs_incident_summary {
    struct cs_log_words words;
    const struct cs_incident_report *report;
    const struct cs_incident *incident;
    const struct cs_cover *cover; /* whose note says where the report comes from; never NULL */
    const char *zone;
    const char *name;  /* of the document */
    const char *title; /* "NODE1 lost quorum" */
    const char *headline, *sentence;
    const char *when; /* "2017-10-23 21:53:35 to 21:53:54 UTC" */
    struct cs_interruption_row *rows;
    size_t n_rows;          /* at most CS_DOC_MOST_LINES */
    const char *roles;      /* why the rows are missing or incomplete; NULL: they aren't */
    bool has_range;         /* among the lengths */
    size_t n_causes;        /* that are quoted */
    const char *cause_note; /* that there is none, or more, or on their order; or NULL */
    struct cs_incident_statements seen, derived, unknown, limits;
    size_t n_questions; /* the first of `unknown`; the others are about the rows, and users */
    bool doubts_quorum; /* one of these isn't the incident's, but about a record of SQL Server */
    const char *assumed_zone; /* that of the limits which says so; NULL: no zone is assumed */
    const char *numbered; /* that which says that "node 2" is no name; NULL: none is called so */
    const char *disagreements[CS_INCIDENT_MOST_DISAGREEMENTS];
    size_t n_disagreements;
    /* The rules that were violated, then those that passed. */
    const struct cs_rule_verdict **rules;
    size_t n_rules, n_failed, n_undecided;
    const char *rules_text;                 /* NULL: it wasn't judged */
    const struct cs_replay_summary *replay; /* replay.h; NULL: it wasn't replayed */
};

/* summary.c. It is the arena's. */
const struct cs_incident_summary *cs_incident_summary_make(struct cs_arena *arena,
                                                           const struct cs_incident_report *report);

/* For each interruption, whether it is among `most` rows: the longest, those without an end, then
 * the first ones. */
const bool *cs_incident_choose_rows(const struct cs_incident_summary *summary, size_t most);

/* The words for its records. */
struct cs_log_words cs_incident_words(struct cs_arena *arena,
                                      const struct cs_incident_report *report);

/* certainty.c: fills `seen`, `derived`, `unknown` and `limits`. */
void cs_incident_state_certainty(struct cs_incident_summary *summary);

/* steps.c: the key records in `most` steps, from 3 to CS_INCIDENT_MOST_STEPS, and those that are
 * never left out: the main record, the longest interruption, a quarantine, a refused failover and
 * the end. */
const struct cs_incident_steps *cs_incident_steps_make(const struct cs_incident_summary *summary,
                                                       size_t most);

/* Its text, with how often it came. */
const char *cs_incident_step_text(const struct cs_log_words *words,
                                  const struct cs_incident_step *step);

/* ---- sources.c: the files ---- */

/* The names of the files without their folders, which are private. Files of the same name keep
 * their last folder, or all if that doesn't tell them apart. They are the arena's. */
const char *const *cs_log_short_names(struct cs_arena *arena,
                                      const struct cs_log_evidence *evidence);

/* Whether the file has dated records of a log. */
bool cs_log_file_is_dated(const struct cs_log_file *file);

/* "UTC-07:00, stated in the file" */
const char *cs_log_offset_text(const struct cs_log_words *words, const struct cs_log_file *file);

/* "70 recognised, 7 unknown, 0 damaged" */
const char *cs_log_counts_text(const struct cs_log_words *words, const struct cs_log_file *file);

/* The counts and the period of all logs, as those of one file. */
struct cs_log_file cs_log_totals(const struct cs_log_evidence *evidence);

#endif
