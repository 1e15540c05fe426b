/* The periods by which a contract judges an availability. A year has 365 days, and its quarters and
 * months are of equal length. */
#ifndef CS_VOCABULARY_PERIODS_H
#define CS_VOCABULARY_PERIODS_H

#include "sim/base/base.h"

enum cs_period_kind : int32_t {
    CS_LONG_RUN, /* the mean of all years is judged */
    CS_PER_YEAR,
    CS_PER_QUARTER,
    CS_PER_MONTH,
    CS_PERIODS
};

/* The share of the periods that may miss a target, unless the user says otherwise: 1 of 20. */
static constexpr int CS_USUAL_TOLERATED_PPM = 50000;

/* How an availability is judged. It is all zero for the long run. */
struct cs_period_rule {
    enum cs_period_kind period;
    int32_t tolerated_ppm; /* so many of a million periods may miss the target */
};

/* An availability that a service must have. */
struct cs_uptime {
    int64_t ppm; /* share of the time, in millionths; 0: there is no such limit */
    struct cs_period_rule rule;
    const char *accepted; /* why a miss fails no command; NULL */
};

static inline bool cs_is_same_period_rule(struct cs_period_rule a, struct cs_period_rule b)
{
    return a.period == b.period && a.tolerated_ppm == b.tolerated_ppm;
}

/* The periods that are counted: for the long run, these are years. */
static inline int cs_periods_a_year(enum cs_period_kind period)
{
    return period == CS_PER_MONTH ? 12 : period == CS_PER_QUARTER ? 4 : 1;
}

static inline const char *cs_period_name(enum cs_period_kind period)
{
    return period == CS_PER_MONTH ? "month" : period == CS_PER_QUARTER ? "quarter" : "year";
}

#endif
