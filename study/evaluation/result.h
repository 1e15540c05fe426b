/* study/evaluation/result.h: the limits of a design's targets, and the verdict on each, as plain
 * data for reports. Texts are English. Times are microseconds. */
#ifndef CS_STUDY_EVALUATION_RESULT_H
#define CS_STUDY_EVALUATION_RESULT_H

#include "campaign/result.h"
#include "campaign/subjects.h"
#include "study/weak_points/result.h"

enum cs_limit_kind {
    CS_LIMIT_AVAILABILITY, /* downtime a year, from random failures */
    CS_LIMIT_OUTAGE,       /* the longest outage after each single failure */
    CS_LIMIT_DATA_LOSS,    /* data lost after each single failure */
    CS_LIMIT_KINDS
};

/* One limit of one subject, as it was given. */
struct cs_judged_limit {
    enum cs_limit_kind kind;
    size_t subject;             /* its place among the subjects */
    const char *text;           /* "99.98 %", "5 min after a server failure" */
    cs_time allowed;            /* downtime a year, length of an outage, or lost time */
    const char *unstored;       /* data not stored during an outage ("footage"), or NULL */
    enum cs_failure_type given; /* failure type the limit was given for; CS_AFTER_OTHER: all */
    unsigned types;             /* 1 << t for each type of failure whose outages it limits */
    bool is_further;            /* an availability or loss limit after the subject's first */
    unsigned loss_after;        /* 1 << t for each type that a limit for lost data names */
    struct cs_period_rule rule; /* period of an availability; `allowed` is still per year */
    const char *accepted;       /* why a miss is accepted and fails no command, or NULL */
};

/* A limit for one of the services of its subject, such as the recording of one server. */
struct cs_service_limit {
    size_t target_limit; /* its place among the limits */
    const char *service;
};

/* Whether a limit that `from` misses is missed by less in `to`, less often, or on fewer servers. */
static inline bool cs_is_nearer(const struct cs_failure_verdict *from,
                                const struct cs_failure_verdict *to)
{
    return from->result == CS_TARGET_MISSED &&
           (to->n_missed_by < from->n_missed_by || to->misses < from->misses ||
            to->servers < from->servers || (from->lasts ? !to->lasts : to->value < from->value));
}

/* The verdict on one limit of a design. */
struct cs_limit_verdict {
    enum cs_target_result result; /* with the design's own failure rates; see cs_verdict_on */
    struct cs_estimate value;     /* in the unit of `allowed`; of single failures the worst */
    /* Of an availability: the share of its periods that miss it, which a screening doesn't know,
     * and the figure that is compared with `allowed` (cs_judged_downtime). */
    struct cs_estimate missed_periods;
    double judged_us;
    /* Of an availability that isn't missed: the judged downtime that half of the plausible cases
     * don't exceed, and whether that is too much. 0 and false in a screening. */
    double likely_us;
    bool is_unlikely;
    /* The remaining members are for outages and data loss. `after` is set for the limit's
     * `types`. */
    struct cs_failure_verdict all, after[CS_AFTER_TYPES];
    const char *const *missed_by; /* titles of the failures that were simulated, the worst first */
    size_t n_missed_by;
    /* A fault domain ("Site B") whose failure also takes out the operators or cameras, so that no
     * server can help; or NULL. */
    const char *operators_lost;
};

/* Whether the limit is reported as met. */
static inline bool cs_is_likely_met(const struct cs_limit_verdict *verdict)
{
    return verdict->result == CS_TARGET_MET && !verdict->is_unlikely;
}

/* Whether the limit is met with the design's failure rates, but not in most plausible cases. */
static inline bool cs_is_probably_missed(const struct cs_limit_verdict *verdict)
{
    return verdict->result == CS_TARGET_MET && verdict->is_unlikely;
}

/* The verdict for reports and exit statuses. CS_TARGET_NONE: nothing tests the limit. */
static inline enum cs_target_result cs_verdict_on(const struct cs_limit_verdict *verdict)
{
    return cs_likely_result(verdict->result, verdict->is_unlikely);
}

/* Whether the limit is missed only where no server can help. */
static inline bool cs_is_inevitable(const struct cs_limit_verdict *verdict)
{
    return verdict->operators_lost != nullptr && verdict->n_missed_by == 1;
}

/* The shares of the plausible cases in which a design meets its limits, from 0 to 1. */
struct cs_chances {
    const double *each; /* by limit; -1: the limit is untested or undecided */
    double all;
    const struct cs_campaign_guess *measure; /* best input to measure for open limits, or NULL */
};

/* Downtime by kind of failure. */
struct cs_cause_kind {
    const char *title; /* "storage failure" */
    double us;         /* a year */
    double seen;       /* number of outages in the campaign; infinity if from a table */
    bool is_failure;   /* false for a state, such as "unavailable from the start" */
};

struct cs_causes {
    struct cs_estimate downtime_us; /* a year */
    struct cs_cause_kind *kinds;    /* the largest first */
    size_t count;
    /* As in struct cs_limit_verdict, by the period of the limit. */
    struct cs_estimate judged_us[CS_PERIODS], missed_periods[CS_PERIODS];
};

static inline size_t cs_count_likely_met(const struct cs_limit_verdict *verdicts, size_t count)
{
    size_t found = 0;
    for (size_t g = 0; g < count; g++) {
        found += cs_is_likely_met(&verdicts[g]);
    }
    return found;
}

static inline size_t cs_count_verdicts(const struct cs_limit_verdict *verdicts, size_t count,
                                       enum cs_target_result result)
{
    size_t found = 0;
    for (size_t g = 0; g < count; g++) {
        found += verdicts[g].result == result;
    }
    return found;
}

#endif
