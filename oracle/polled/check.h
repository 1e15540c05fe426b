/* oracle/polled/check.h: one expectation while it is checked against polls. judge.c prepares it,
 * states.c decides those about states, and amounts.c those about downtime and failovers. */
#ifndef CS_ORACLE_POLLED_CHECK_H
#define CS_ORACLE_POLLED_CHECK_H

#include "oracle/expect_private.h"
#include "oracle/polled/periods.h"

struct cs_polled_check {
    struct cs_arena *arena;
    const struct cs_polls *polls;
    const struct cs_record *expect;
    enum cs_expect_form form;
    const struct cs_poll_series *series; /* of its subject; it has at least one stretch */
    struct cs_moment start;              /* the step that it counts from, or 0 */
    struct cs_moment due;                /* its time limit, or the record's end */
    cs_time zero;                        /* from which its limit counts, for texts */
    bool is_due_known;                   /* false: the limit lies beyond a record that was cut */
    bool is_hidden;                      /* the cluster doesn't notice what its step does */
    bool is_blamed;                      /* of a target: it applies to every outage of the drill */
    struct cs_polled_verdict *verdict;
};

void cs_polled_check_state(const struct cs_polled_check *check);
void cs_polled_check_within(const struct cs_polled_check *check);
void cs_polled_check_downtime(const struct cs_polled_check *check);
void cs_polled_check_failovers(const struct cs_polled_check *check);

/* Sets the verdict, and what was found. If neither is proven, that gets the reason: the record's
 * end, a gap if `has_gap`, or else the interval. */
void cs_polled_decide(const struct cs_polled_check *check, bool passes, bool fails, bool has_gap,
                      const char *found);

#endif
