/* The downtime of each month, quarter or year of a service that has an availability target.
 *
 * Periods are counted in the plain course of a replication, whatever the method: the copies of
 * splitting and the corrections of control variates tell means, and no single periods. */
#ifndef CS_CAMPAIGN_PERIODS_H
#define CS_CAMPAIGN_PERIODS_H

#include "campaign/result.h"
#include "sim/base/stats.h"

/* A period's downtime is kept in millionths of its length, rounded up to three digits. So the
 * counts serve every target, and are exact for those whose allowance has three digits at most. */
enum { CS_PERIOD_BUCKETS = 1001 + 3 * 900 };

struct cs_period_counts {
    uint64_t periods;
    cs_uwide lengths, squares; /* of the outages, in millionths of a period */
    int end;                   /* the buckets from here on are empty */
    /* Periods without downtime are in none of them. */
    uint64_t buckets[CS_PERIOD_BUCKETS];
};

/* The periods of one service in one replication. Times are microseconds from its counted start. */
struct cs_period_clock {
    cs_time length; /* of a period */
    int64_t whole;  /* periods that the replication has; a rest is not counted */
    int64_t current;
    cs_time downtime; /* in the current period, so far */
};

/* The place of a service's counts and clock for the limit with this period. */
static inline int cs_period_slot(int service, enum cs_period_kind period)
{
    return service * CS_PERIODS + period;
}

/* Adds an outage, which must not begin before the last one ended. */
void cs_periods_add(struct cs_period_clock *clock, struct cs_period_counts *counts, cs_time from,
                    cs_time to);

/* Ends the replication, and sets the clock back for the next one. */
void cs_periods_end(struct cs_period_clock *clock, struct cs_period_counts *counts);

void cs_periods_clear(struct cs_period_counts *counts);
void cs_periods_merge(struct cs_period_counts *counts, const struct cs_period_counts *other);

/* Sets `service->target.periods` from the counts of `servers` servers that are alike, merged. The
 * service has its target and its downtime already. */
void cs_periods_estimate(struct cs_arena *arena, const struct cs_period_counts *counts, int servers,
                         uint32_t level_ppm, struct cs_campaign_service *service);

#endif
