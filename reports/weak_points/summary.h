/* reports/weak_points/summary.h: what matters about the weak points of a design, selected once and
 * put into words. Terminal, reports and data files only lay it out. Everything is the arena's. */
#ifndef CS_WEAK_SUMMARY_H
#define CS_WEAK_SUMMARY_H

#include "reports/run/advice.h"
#include "reports/weak_points/report.h"

/* Where texts are made. */
struct cs_weak_words {
    struct cs_arena *arena;
    const struct cs_language *language;
};

#define CS_WEAK_SAY(words, text, ...)                                                              \
    CS_FILLED((words)->arena, (words)->language, text, __VA_ARGS__)

/* What a row does to one subject. */
struct cs_weak_line {
    const char *service;  /* "Log in", "Recording on 11 of 24 servers" */
    const char *outage;   /* the worst: "2 min 3 s", "until repair" */
    const char *how_long; /* the same in a sentence: "for 2 min 3 s" */
    const char *brief;    /* "Log in: until repair" */
    const char *downtime; /* a year, of one server: "1 h 52 min"; NULL: unknown */
    const char *replay;   /* of that outage; NULL in a row of two failures */
    bool has_limit, missed;
    bool is_named; /* in tables and in the row's `impact` */
};

enum { CS_WEAK_MOST_LINES = 3 }; /* that are named */

/* An option of `run`; the name has no dashes. */
struct cs_replay_option {
    const char *name, *value;
};

/* The options that select one run of a search. */
struct cs_weak_run {
    struct cs_replay_option *options;
    size_t count;
};

/* A finding in words. */
struct cs_weak_row {
    const struct cs_weak_finding *finding;
    const char *number;
    /* Its title beside figures of the whole row: "Power loss (REC1 or 99 more)". */
    const char *label;
    struct cs_weak_line *lines; /* of single failures by effect; else one */
    size_t n_lines, n_named;
    const char *service;   /* the first that is affected: "Log in" */
    const char *outage;    /* of that: "2 min 3 s", "until repair" */
    const char *brief;     /* the lines that are named, for one cell */
    const char *impact;    /* "This interrupts Log in until repair, and affects 8 more services." */
    const char *reason;    /* the finding's, with where the roles run if the label doesn't say it */
    const char *ending;    /* "automatically", "after repair" */
    const char *frequency; /* "once in 5 years"; NULL: no rate is known */
    const char *period;    /* the same below the title "Once in": "5 years", "60 days" */
    const char *downtime;  /* a year: "1 h 52 min"; NULL as well */
    const char **services; /* all, by their outage: "Log in, Configuration: 2 min 3 s" */
    size_t n_services;
    const char *timing, *alone; /* with two failures: when the second is; what one does. Or NULL */
    const char *target;         /* "missed for Log in (2 min allowed)"; NULL: none is */
    const char *includes;       /* what else the row stands for; NULL: nothing */
    const char *faults[2];      /* the values of --fault; `finding->n_steps` of them */
    const char *until;          /* the value of --until */
    const char *replay;         /* the whole command */
    const char *rescue;         /* the same with `finding->rescue`; NULL: there is none */
    struct cs_weak_run shown;   /* the run of `rescue`, else of `replay` */
    const struct cs_advice *advice; /* the best recommendation; NULL: none */
    const struct cs_advice *alert;  /* of a latent failure, unless it is `advice`; else NULL */
    struct cs_weak_line *merged;    /* the named lines, as tables have them */
    size_t n_merged;
    bool is_flaw;  /* `advice` undoes a peculiarity of the design */
    bool is_shown; /* in the summary */
};

/* Rows under one title. The summary has some of them. */
struct cs_weak_list {
    const char *id, *title; /* "single", "Single failures" */
    const char *meaning;    /* a sentence; NULL in a comparison */
    const char *extent;     /* of the summary: "4 of 18", "3", "none" */
    const struct cs_weak_row **rows, **shown;
    size_t count, n_shown;
};

/* A recommendation of the summary. */
struct cs_weak_change {
    const struct cs_advice *advice; /* as it is for the first row that it helps */
    const struct cs_weak_row *row;  /* that one */
    const char *what;               /* its title */
    const char *numbers;            /* of all that it helps: "1, 4" */
    const char *title;              /* "Recommended for no. 1, 4: Add a second controller" */
};

enum { CS_WEAK_MOST_CHANGES = 3, CS_WEAK_MOST_FLAWS = 4 };

/* The verdict on a target after one type of failure. */
struct cs_weak_judgement {
    const struct cs_failure_verdict *verdict;
    const char *outage;            /* "2 min 3 s", "no outage" */
    const char *text;              /* "Met: 2 min 3 s" */
    const char *frequency;         /* of misses; NULL: none has a rate */
    const struct cs_weak_row *row; /* that has the worst failure; NULL: there is no outage */
    const char *replay;            /* of that outage; NULL as well */
};

/* A target that limits outages. */
struct cs_weak_judged {
    const struct cs_weak_subject *subject;
    cs_time limit; /* if all that apply are the same; else 0 */
    bool missed;
    struct cs_weak_judgement types[CS_AFTER_TYPES]; /* those that the design has */
    size_t n_types;
};

struct cs_weak_summary {
    struct cs_weak_words words;
    const struct cs_weak_report *report;
    const struct cs_weak_points *points;
    const char *title;         /* of a report */
    const char *headline;      /* no full stop */
    const char *sentence;      /* below it; may be "" */
    const char *partial;       /* what is missing; NULL: nothing */
    const char *always_out;    /* services that never work, and are in no list; NULL: none */
    const char *common_causes; /* sentences on those that exceed a limit; NULL: none does */
    const char *data_at_risk;  /* a sentence; NULL: there is none, or it has a target */
    const char *fails_check;   /* NULL: the design has no errors */
    const char *targets;       /* the verdict in words, with the targets that were not checked */
    struct cs_weak_judged *judged;
    size_t n_judged;
    struct cs_weak_row *rows; /* one for each finding */
    struct cs_weak_list lists[CS_WEAK_KINDS];
    const char *against; /* a sentence; NULL: there is no earlier design, and four empty lists */
    struct cs_weak_list added, worse, gone, better;
    struct cs_weak_change changes[CS_WEAK_MOST_FLAWS + 1];
    size_t n_changes, n_flaws; /* the first `n_flaws` correct a flaw */
    const char *no_changes;    /* that some were tried in vain; else NULL */
    const char *basis;         /* what was simulated, and that rates are assumed */
    const char *left_out;      /* what was not; NULL: nothing */
};

/* `report` must outlive the summary. */
const struct cs_weak_summary *cs_weak_summary_make(struct cs_arena *arena,
                                                   const struct cs_weak_report *report);

/* The same for a report, whose rows keep the order of their ranks. */
const struct cs_weak_summary *cs_weak_summary_for_page(struct cs_arena *arena,
                                                       const struct cs_weak_report *report);

/* Whether targets apply to it: it was simulated, and is no planned maintenance. */
bool cs_weak_is_judged(const struct cs_weak_failure *failure);

/* ---- row.c ---- */

/* Whether it has a rate, and stops some recording until somebody acts. */
bool cs_weak_stops_recording(const struct cs_weak_finding *finding);

/* `options` as in struct cs_weak_report. */
struct cs_weak_row cs_weak_row_make(const struct cs_weak_words *words,
                                    const struct cs_weak_points *points, const char *options,
                                    const struct cs_weak_finding *finding);

/* The command that replays one of a failure's worst outages. */
const char *cs_weak_outage_replay(const struct cs_weak_summary *summary,
                                  const struct cs_weak_failure *failure,
                                  const struct cs_weak_outage *outage);

/* "once in 25 years", "3 times a year". */
const char *cs_weak_frequency(const struct cs_weak_words *words, double per_year);

/* Whether only some of its failures cause the outage: not all meet the roles or the serving array.
 */
bool cs_weak_is_sometimes(const struct cs_weak_finding *finding);

/* The title of what stands for `count` failures or pairs, itself included. */
const char *cs_weak_label(const struct cs_weak_words *words, const char *title, size_t count);

/* The failure's title, with the identical recording servers that it stands for. */
const char *cs_weak_failure_label(const struct cs_weak_words *words,
                                  const struct cs_weak_failure *failure);

/* Rounded as `run` prints it. */
const char *cs_weak_span(const struct cs_weak_words *words, cs_time span);

/* The first `most` items with `between` them, and how many more there are. */
const char *cs_weak_join(const struct cs_weak_words *words, const char *const *items, size_t count,
                         size_t most, const char *between);

/* What a recommendation makes worse; NULL: that was not tested. */
const char *cs_weak_side_effects(const struct cs_advice *advice);

/* Sentences; NULL: no data is known to be at risk. */
const char *cs_weak_say_data_at_risk(const struct cs_weak_words *words,
                                     const struct cs_data_at_risk *risk);

/* The verdict on a target for data loss, in sentences. */
const char *cs_weak_say_loss(const struct cs_weak_words *words, const struct cs_weak_loss *loss);

/* The command that replays the outage in the design of this file. */
const char *cs_weak_replay_in(struct cs_arena *arena, const char *file, const char *options,
                              const struct cs_weak_failure *failure,
                              const struct cs_weak_outage *outage);

/* ---- effects.c ---- */

/* Sets what the row says about outages and downtime a year, from its finding. */
void cs_weak_add_effects(const struct cs_weak_words *words, struct cs_weak_row *row);

/* One of a failure's worst outages: "3 min", "until repair". */
const char *cs_weak_worst(const struct cs_weak_words *words, const struct cs_weak_outage *outage);

/* That text for the worst outage of a verdict, with its longest time and the operator's steps. */
const char *cs_weak_bounded(const struct cs_weak_words *words,
                            const struct cs_failure_verdict *verdict, const char *outage);

/* The service, or so many servers of its subject: "Recording on 11 of 24 servers". */
const char *cs_weak_affected(const struct cs_weak_words *words,
                             const struct cs_weak_service *service, size_t servers);

/* Whether that downtime of the row is known: it has a rate, and the usual repair ends it. */
bool cs_weak_has_yearly(const struct cs_weak_finding *finding, double downtime_per_year);

/* ---- verdicts.c ---- */

/* "Met: 2 min 3 s", with that text for its worst outage. It is not undecided. */
const char *cs_weak_verdict(const struct cs_weak_words *words,
                            const struct cs_failure_verdict *verdict, const char *outage);

/* Sets `judged` of a summary that has its rows. */
void cs_weak_select_verdicts(struct cs_weak_summary *summary);

/* Sentences on the common causes that exceed the limit of the subject; NULL: none does. */
const char *cs_weak_say_common(const struct cs_weak_words *words, const char *name,
                               const struct cs_common_excess *common);

/* The member "commonCauses" of a verdict in JSON. */
void cs_weak_json_common(struct cs_text *out, const struct cs_common_excess *common);

#endif
