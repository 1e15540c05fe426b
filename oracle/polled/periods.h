/* oracle/polled/periods.h: when polls prove that something was so, and when that it was not. */
#ifndef CS_ORACLE_POLLED_PERIODS_H
#define CS_ORACLE_POLLED_PERIODS_H

#include "oracle/polled/verdict.h"
#include "sim/trace/polls.h"

/* Consecutive polls in which a subject had the wanted state, or in which it had not. */
struct cs_period {
    bool holds;
    struct cs_moment first, last; /* as in a stretch */
    /* The time before it was not watched. Without that, a period follows one with the same `holds`
     * only if the answers differ, and the opposite may have been so between them. */
    bool follows_gap;
};

struct cs_periods {
    struct cs_period *list; /* in order */
    size_t count;
};

/* For this state, and this owner unless that is NULL. The list is the arena's. */
struct cs_periods cs_periods_of(struct cs_arena *arena, const struct cs_poll_series *series,
                                const char *state, const char *owner);

/* Whether a period with this value of `holds` covers all of the time, or an instant of it. */
bool cs_periods_cover(struct cs_periods periods, bool holds, cs_time from, cs_time to);
bool cs_periods_touch(struct cs_periods periods, bool holds, cs_time from, cs_time to);

/* How long the subject of the series did not work, from `start` until the record's end. */
struct cs_polled_downtime cs_polled_downtime_of(const struct cs_polls *polls,
                                                const struct cs_poll_series *series,
                                                struct cs_moment start);

/* How often the role has changed its node since `start`. `most` is CS_NEVER if it is not known. */
struct cs_bounds cs_polled_failovers(const struct cs_polls *polls,
                                     const struct cs_poll_series *series, struct cs_moment start);

#endif
