/* reports/run/summary.h: what matters about a run, selected once. The terminal, every report,
 * the pictures and JSON only lay it out.
 *
 * Times are microseconds since the start of the run; people see them as cs_summary_clock has them.
 * Everything is in the arena of the report's story. */
#ifndef CS_DOCUMENT_SUMMARY_H
#define CS_DOCUMENT_SUMMARY_H

#include "language/outcome/pool.h"
#include "outcome/harms.h"
#include "reports/run/lead/course.h"
#include "reports/run/targets.h"
#include "reports/story/cameras.h"

/* ---- Services ---- */

/* A service that people use; in a cluster without any, a role. */
struct cs_summary_service {
    const struct cs_served *served;
    enum cs_service_class rank;
    const struct cs_target *target;         /* for its outages; NULL: none */
    const struct cs_spread_service *spread; /* NULL: the run was not repeated */
    bool lacks_workstation;                 /* at the end of the run */
};

/* A service that was interrupted, or a target. Recording servers with the same outcome share a
 * row, which has the figures of the one with the most downtime. */
struct cs_summary_row {
    const char *name; /* "Log in", "Recording (16 of 40)" */
    /* The name without its target's qualifier; NULL: the row is of a harm, or shows no outages. */
    const char *service;
    const struct cs_served *served;         /* NULL: a target for something that has no outages */
    const struct cs_target *target;         /* NULL: none */
    const struct cs_spread_service *spread; /* NULL: not repeated, or not of what the target is */
    size_t count;                           /* of the services that share it */
    cs_time longest;                        /* single outage of any of them */
    bool differs;                           /* some of them had less downtime */
    /* The worst of the harms that it stands for, whose intervals `served` has; NULL: it is the row
     * of a whole service or of a target. */
    const struct cs_harm *harm;
};

/* Whether it is about lost data, and so has no downtime. */
static inline bool cs_row_is_loss(const struct cs_summary_row *row)
{
    return row->harm != nullptr && row->harm->kind == CS_HARM_LOST;
}

struct cs_summary_services {
    enum cs_served_kind kind; /* CS_SERVED_CLIENT or CS_SERVED_ROLE */
    /* All of them, by importance: the interrupted first; of those the ones that miss a target, then
     * by class, then ongoing outages, then by downtime. */
    struct cs_summary_service *list;
    size_t count, interrupted;
    /* In the same order. The first `n_main` have a line in the table; `others` names the rest. */
    struct cs_summary_row *rows;
    size_t n_rows, n_main;
    const char *others;     /* "Also interrupted: API, Reports (up to 2 min)"; "": none */
    const char *unaffected; /* "Live and playback, Recording (2 of 3)"; "": none */
    /* The most important service that was interrupted; NULL: none was. */
    const struct cs_served *lead;
    const struct cs_targets *targets;
    struct cs_harms harms; /* what all of this is made from */
};

struct cs_summary_services cs_summary_services(const struct cs_report *report);

/* What a row came to in this run: its downtime, or what its target is about. */
const char *cs_summary_figure(const struct cs_report *report, const struct cs_summary_row *row);

/* The same with the longest single outage in place of the downtime. */
const char *cs_summary_longest(const struct cs_report *report, const struct cs_summary_row *row);

/* The name of so many services like `served`: "Log in", "Recording (16 of 40)". */
const char *cs_summary_name(const struct cs_report *report,
                            const struct cs_summary_services *services,
                            const struct cs_served *served, size_t count);

/* The names of those that are unavailable at the end of the run, or else of the parts that are; "":
 * nothing is. */
const char *cs_summary_still_out(const struct cs_report *report,
                                 const struct cs_summary_services *services);

/* Names for a sentence: the first ones in full, and the number of the others. Begins as {0}. */
struct cs_name_list {
    struct cs_text text;
    size_t count, left_out;
    size_t before_last; /* bytes of the text without the last name */
};

void cs_name_list_add(struct cs_name_list *names, const char *name);

/* "A, B and 3 more"; "" when there are none. Frees the list's text. */
const char *cs_name_list_text(const struct cs_report *report, struct cs_name_list *names);

/* The same with "and" before the last name. */
const char *cs_name_list_and(const struct cs_report *report, struct cs_name_list *names);

/* ---- Key events ---- */

enum cs_event_kind {
    CS_EVENT_FAULT,
    CS_EVENT_REPAIR,
    CS_EVENT_ACTION,    /* of a person */
    CS_EVENT_NO_EFFECT, /* of an action */
    CS_EVENT_RESTART,   /* of a resource, on the same node */
    CS_EVENT_FAILOVER,  /* of roles; the cluster's core group is left out */
    CS_EVENT_MOVE,      /* of roles, for another reason than a failure */
    CS_EVENT_LIMIT,     /* of restarts, failovers or departures */
    CS_EVENT_RETRY,     /* of what the cluster had given up */
    CS_EVENT_QUORUM,    /* lost or forced; the cluster is up again; a second one starts */
    CS_EVENT_NODE,      /* leaves the cluster, or is back; of a pair: any other change */
    CS_EVENT_DATA_LOSS,
    CS_EVENT_OUTAGE,        /* of an important service, later than what caused it */
    CS_EVENT_RECOVERY,      /* of an important service */
    CS_EVENT_ALL_BACK,      /* all services are available */
    CS_EVENT_STILL_OUT,     /* the run ends, and some are not */
    CS_EVENT_OMITTED,       /* counts the middle of a long story */
    CS_EVENT_VM_RESTART,    /* by the hypervisor */
    CS_EVENT_MIRROR_SWITCH, /* an array takes over */
    CS_EVENT_MONITORING,    /* it, or the operator whom it alerts, ends a hung process */
    CS_EVENT_DATASTORE,     /* virtual machines stop or start with it */
    CS_EVENT_TAKEOVER,      /* by a failover recording server, while other outages last */
    CS_EVENT_KINDS
};

/* "fault", "no-effect", "all-back": for programs. */
const char *cs_event_kind_name(enum cs_event_kind kind);

/* One step of the story. What is alike shares a step. */
struct cs_key_event {
    enum cs_event_kind kind;
    cs_time at;                       /* of its first record; of a return, of its last */
    const char *subject;              /* "node/Cluster1" */
    const struct cs_record **records; /* all that it stands for, in their order; at least one */
    size_t count;
    const char *text;        /* a sentence */
    const char *detail;      /* further sentences; "": none */
    const char *repetitions; /* the last of them, if it tells of the further records; else "" */
    bool is_shared;          /* its records are about several things */
    bool is_minor;           /* context, which a first screen does without */
};

struct cs_key_events {
    struct cs_key_event *list;
    size_t count; /* at most CS_MOST_KEY_EVENTS */
};

enum { CS_MOST_KEY_EVENTS = 16 };

/* Whether the step stands for the record, which may be NULL. */
bool cs_key_event_has(const struct cs_key_event *event, const struct cs_record *record);

struct cs_key_events cs_key_events_find(const struct cs_report *report,
                                        const struct cs_summary_services *services);

/* ---- The whole ---- */

/* How the outages ended. */
enum cs_final_state {
    CS_FINAL_UNINTERRUPTED,
    CS_FINAL_RECOVERED, /* without anybody's help */
    CS_FINAL_AFTER_REPAIR,
    CS_FINAL_AFTER_ACTION,
    CS_FINAL_STILL_OUT
};

struct cs_final {
    enum cs_final_state state;
    const struct cs_record *help;   /* the repair or action; else NULL */
    const struct cs_record *repair; /* that is the help, or that came before it; else NULL */
    /* The outage that `help` ended, and the last one to end. NULL unless all have ended. */
    const struct cs_outage *helped, *last;
};

/* Of one outage, and of all. */
struct cs_final cs_ending_of(const struct cs_story *story, const struct cs_outage *outage);

struct cs_final cs_summary_ending(const struct cs_report *report,
                                  const struct cs_summary_services *services);

/* A statement, and the record that shows it. */
struct cs_statement {
    const char *kind;   /* for programs: "failover-limit" */
    const char *text;   /* a sentence */
    uint64_t seq;       /* 0: no single record does */
    bool is_assumption; /* a notice that says what the result rests on */
};

struct cs_statements {
    struct cs_statement *list;
    size_t count;
};

struct cs_advice;

struct cs_summary {
    const struct cs_report *report;
    struct cs_summary_services services;
    /* The outage that the summary explains: the ongoing one of `services.lead`, else its longest.
     * NULL: nothing was interrupted. */
    const struct cs_outage *outage;
    const struct cs_record *trigger; /* its fault or action; else the first one; NULL: none */
    cs_time first_cause;             /* when the fault or action behind the first outage happened */
    cs_time zero;                    /* of the clock */
    const char *clock;               /* "Time since the failure" */
    const char *loss;                /* "Data loss: 36 min of Books, …"; NULL: none */
    const char *problem; /* what failed besides targets, or is undecided; NULL: nothing */
    struct cs_run_course course;
    /* The right way to use the Server Configurator, if the run shows a wrong one; else NULL. */
    const struct cs_advice *procedure;
    const char *lead;        /* "If disk Data fails, nobody can log in for 33 min." */
    const char *explanation; /* the story that follows it; "": there is none */
    const char *impact;      /* the effects alone: "Nobody can log in for 33 min. Recording …" */
    const char *worst, *further; /* of those: the gravest, and the other harms */
    const char *missed;    /* the most important missed target, without a full stop; "": none */
    const char *shortfall; /* the same in whole sentences */
    /* The lead, unless something matters more, such as a violated rule or lost data; and the rest
     * of all those sentences. */
    const char *headline, *sentence;
    const char *verdict;          /* on the targets: "1 of 3 targets missed"; "": none */
    enum cs_ink tone;             /* CS_INK_GOOD, CS_INK_BAD or CS_INK_PLAIN */
    struct cs_statements delays;  /* what prevented or delayed the recovery from `outage` */
    struct cs_statements risks;   /* what is still at risk at the end */
    struct cs_statements notices; /* what else the reader must know */
    struct cs_key_events events;
    struct cs_final ending;
    struct cs_pool_result pool;
    struct cs_camera_loss cameras;
    /* A diagram shows the state after all records up to and including this time. */
    cs_time moment;
    const char *moment_name; /* "At 0:15, when the failover limit is reached" */
};

const struct cs_summary *cs_summary_make(const struct cs_report *report);

/* The ongoing outage of a service that was interrupted, else its longest. */
const struct cs_outage *cs_outage_to_explain(const struct cs_served *served);

/* Whether anything was unavailable or lost, and not only at risk. */
static inline bool cs_summary_has_harm(const struct cs_summary *summary)
{
    return summary->services.harms.count > summary->services.harms.risks.count;
}

/* When the fault or action behind the first outage happened; without an outage the first thing that
 * was done; 0: nothing was. Planned work counts from its first action of the hour before.
 * The zero of the clock. */
cs_time cs_doc_fault_time(const struct cs_report *report);

/* A time of the run on the clock that begins at `zero`: "2:48", "1:02:48", "5:00 before". */
const char *cs_summary_clock(const struct cs_story *story, cs_time zero, cs_time at);

/* "2:48", "1:02:48" from an hour on; rounded to the second. */
const char *cs_doc_minutes(struct cs_arena *arena, cs_time span);

/* Services or roles by their ids: "Log in, Recording on REC1, REC2". */
const char *cs_doc_service_names(const struct cs_report *report, const char *const *ids,
                                 size_t count);

/* A duration as cs_story_short_span has it. */
const char *cs_doc_span(const struct cs_report *report, cs_time span);

/* The downtime of a service: "2 min", "1 h, ongoing", "stops after 4 h", "none". */
const char *cs_doc_downtime(const struct cs_report *report, const struct cs_served *served);

/* Where the length of a phase comes from: one of CS_T_FIRST_ASSUMED, CS_T_FIRST_MEASURED,
 * CS_T_FIRST_CONFIGURED, CS_T_FIRST_DOCUMENTED and CS_T_FIRST_CHOSEN; CS_FIXED_TEXTS: unknown. */
enum cs_fixed_text cs_phase_source(const struct cs_phase *phase);

/* Whether its length was measured on the design's cluster. */
bool cs_phase_is_measured(const struct cs_phase *phase);

/* Whether outages besides the longest add a thousandth or more, or last. `served` may be NULL. */
bool cs_has_further_outages(const struct cs_served *served);

#endif
