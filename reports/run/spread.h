/* reports/run/spread.h: how much of what a run came to is chance: the same run again and
 * again, with other draws. */
#ifndef CS_SPREAD_H
#define CS_SPREAD_H

#include "reports/run/report.h"

/* How long something was out in all in one of the runs, microseconds. */
struct cs_spread_time {
    cs_time out;
    cs_time longest; /* single outage */
    bool lasts;      /* and still was when the run ended */
};

/* Something that people use; in a cluster of which the trace tells nothing of that, a role. */
struct cs_spread_service {
    const char *id, *name;
    struct cs_spread_time own; /* of the run that the report is of */
    /* Of the others: by their numbers, and from cs_spread_close on the shortest first. */
    struct cs_spread_time *times;
    size_t alike; /* the first service that had the same in each run; itself when none before it */
};

/* What came of a run, but for how long it took. */
struct cs_spread_end {
    enum cs_fixed_text answer; /* the verdict, as in the run's own report */
    int exit_status;           /* of the oracle's judgement */
    bool is_regular;           /* as cs_judgement_is_regular has it */
    bool undone;               /* something that was to be done was not */
    const char *still_out;     /* the names of what was out when it ended; "": nothing was */
    /* Of the names, compared with the report's own run: those that only that one has; those that
     * only this one has. From cs_spread_close on. */
    const char *returned, *lost;
    size_t count; /* so many of the runs came to the same */
    size_t first; /* the number of the first of them */
};

struct cs_spread {
    struct cs_arena *arena;
    size_t count; /* runs: the replications 0 … count - 1 of the seed */
    struct cs_spread_service *services;
    size_t n_services;
    struct cs_spread_end own;   /* of the run that the report is of */
    struct cs_spread_end *ends; /* of each run; from cs_spread_close on, each kind of end once */
    size_t n_ends;              /* the most frequent ones first */
    const char *command;        /* repeats a run when " --replication N" is added */
};

/* Room for `count` runs beside the one that `own` is of. Of a report these functions need what
 * cs_doc_answer_of does. */
struct cs_spread *cs_spread_new(struct cs_arena *arena, const struct cs_report *own, size_t count,
                                const char *command);

/* Takes down what the run `number` came to. Several threads may do so for different runs; nothing
 * of `run` is kept. */
void cs_spread_take(struct cs_spread *spread, size_t number, const struct cs_report *run);

/* The typical one of the first `count` runs: among the regular ones with the most frequent outcome,
 * that nearest to their median downtime of the most important service, or else of the next. `count`
 * if none is regular. Call it before cs_spread_close. */
size_t cs_spread_typical(const struct cs_spread *spread, const struct cs_report *own, size_t count);

/* The report is of this run from now on. Call it before cs_spread_close. */
void cs_spread_tell(struct cs_spread *spread, const struct cs_report *run);

/* Counts the first `count` runs, at least 2: the others were not made. */
void cs_spread_close(struct cs_spread *spread, size_t count);

/* A copy in the arena, after cs_spread_close. */
struct cs_spread *cs_spread_copy(struct cs_arena *arena, const struct cs_spread *spread);

/* The service's `times` in the arena, with the longest outage of each run as `out`, sorted. */
const struct cs_spread_time *cs_spread_longest(struct cs_arena *arena,
                                               const struct cs_spread *spread,
                                               const struct cs_spread_service *service);

/* So many of the shortest, and of the longest, runs are left out so that at least 90 of 100 are
 * left; 0 below 20 runs, which are too few to leave one out. */
size_t cs_spread_tail(const struct cs_spread *spread);

/* The time that at least half of the runs did not exceed. */
struct cs_spread_time cs_spread_median(const struct cs_spread *spread,
                                       const struct cs_spread_service *service);

/* Whether an end differs from that of the run that the report is of. */
bool cs_spread_differs(const struct cs_spread *spread, const struct cs_spread_end *end);

/* What the runs came to for `id`; NULL when nothing was counted for it. `spread` may be NULL. */
const struct cs_spread_service *cs_spread_find(const struct cs_spread *spread, const char *id);

/* The total outage of most runs, "1 min 30 s to 2 min 28 s"; of all of them when there are few. */
const char *cs_doc_range(const struct cs_report *report, const struct cs_spread_service *service);

/* The same of the longest single outage, which is what a target limits. */
const char *cs_doc_longest_range(const struct cs_report *report,
                                 const struct cs_spread_service *service);

#endif
