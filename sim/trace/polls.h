/* sim/trace/polls.h: what a drill has seen of a real cluster, as plain data.
 *
 * Unlike a trace, it has no exact times. A poll only proves that its answer was true at some
 * instant while it ran. Between two equal answers that follow each other without a gap, the answer
 * is taken to hold. Times are microseconds since the record began. All texts are valid UTF-8. */
#ifndef CS_POLLS_H
#define CS_POLLS_H

#include "sim/base/map.h"

/* An instant that is only known to lie between these two. */
struct cs_moment {
    cs_time earliest, latest;
};

enum cs_polled_aspect {
    CS_POLLED_STATE,  /* what the cluster reports: "Online" */
    CS_POLLED_WORKS,  /* "working" or "not working" */
    CS_POLLED_SERVES, /* the same of a role together with its databases */
    CS_POLLED_ASPECTS
};

/* Consecutive polls with the same answer. */
struct cs_poll_stretch {
    const char *value;
    const char *owner;            /* "node/N1"; NULL: none */
    struct cs_moment first, last; /* of these polls; the record's beginning and end count as such */
    bool follows_gap;             /* the time before it was not watched */
};

struct cs_poll_series {
    const char *subject; /* as in traces: "client/Log in" */
    enum cs_polled_aspect aspect;
    struct cs_poll_stretch *list; /* in order */
    size_t count;
    bool reaches_end; /* of the record */
};

/* An action of the scenario that the tester has performed. */
struct cs_polled_step {
    const char *id;
    struct cs_moment at;
    size_t line;        /* of the record */
    const char *remark; /* a sentence: how it differs from the action; NULL */
};

struct cs_poll_probe {
    const char *name;
    size_t polls, unknown; /* all of them; those in which the probe itself failed */
    const char *why;       /* of the first such failure; NULL */
};

struct cs_polls {
    const char *started;  /* in UTC: "2027-01-05T10:00:00Z" */
    const char *remark;   /* of the tester; NULL: none */
    const char *scenario; /* JSON, with its design */
    cs_time interval, end;
    bool is_complete; /* the drill ran until the scenario's end */
    struct cs_poll_series *series;
    struct cs_polled_step *steps; /* in order */
    struct cs_poll_probe *probes;
    size_t n_series, n_steps, n_probes;
    struct cs_map *places[CS_POLLED_ASPECTS]; /* of the series, by subject */
    struct cs_map *step_places;               /* by id */
};

/* Without anything in it. It is the arena's. */
struct cs_polls *cs_polls_new(struct cs_arena *arena);

/* The series of the subject, which must outlive `polls`. It is added if it is new, which may move
 * the others. */
struct cs_poll_series *cs_polls_watch(struct cs_arena *arena, struct cs_polls *polls,
                                      const char *subject, enum cs_polled_aspect aspect);

/* NULL: it was not watched; the step was not performed. */
const struct cs_poll_series *cs_polls_series(const struct cs_polls *polls, const char *subject,
                                             enum cs_polled_aspect aspect);
const struct cs_polled_step *cs_polls_step(const struct cs_polls *polls, const char *id);

/* When the stretch at `place`, which is not the first, took over from the one before it. */
struct cs_moment cs_stretch_begins(const struct cs_poll_series *series, size_t place);

/* The best estimate of that: between the end of one poll and the start of the next. */
cs_time cs_stretch_likely_begins(const struct cs_poll_series *series, size_t place);

#endif
