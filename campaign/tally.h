/* campaign/tally.h: what was counted, in integers and exact sums: so that it is the same in
 * whatever order and in however many parts it was counted.
 *
 * A sample is what one replication had; a tally is what many had. An outage has a weight: 1 in
 * plain replication, else how much more often the outage was met than it would have been
 * (campaign/splitting.c). Weights and times are kept as integers of a small unit. */
#ifndef CS_TALLY_H
#define CS_TALLY_H

#include "campaign/periods.h"
#include "sim/base/arena.h"
#include "sim/base/exact.h"
#include "sim/base/stats.h"
#include "sim/base/text.h"
#include "vocabulary/failure_types.h"

/* The units are 2^-60 of an outage and 2^-40 of a microsecond. */
enum { CS_WEIGHT_BITS = 60, CS_TIME_BITS = 40 };

/* What is counted beside the outages. */
enum cs_counted {
    CS_COUNTED_FAILOVERS, /* of roles, by themselves */
    CS_COUNTED_REFUSED,   /* times that a role was given up, as its threshold forbade a failover */
    CS_COUNTED_STRIKES,   /* failures */
    CS_COUNTED_ALONE,     /* microseconds with fewer than two nodes Up */
    CS_COUNTED_LOST,      /* microseconds of work since the last backup */
    CS_COUNTED
};

/* An outage, for the list of the worst. */
struct cs_worst {
    int64_t length;
    cs_time at;
    uint32_t replication;
    uint32_t service;
};
enum { CS_WORST = 16 };

/* How much there was, of outages and of time. */
struct cs_amount {
    cs_wide outages;  /* 2^-60 */
    cs_wide downtime; /* 2^-40 microseconds */
};

/* One replication: totals by service. Its outages go to the tally one by one. */
struct cs_sample {
    int n_services, n_causes;
    struct cs_amount *services;
    struct cs_amount *corrections; /* by control variates; may be negative */
    struct cs_amount *event; /* with weights: what belongs to one event, see cs_sample_event */
    struct cs_period_clock *clocks; /* by cs_period_slot; NULL: no periods are counted */
    int64_t rates[CS_COUNTED];
    struct cs_tally *tally;
};

struct cs_tally_service {
    uint64_t seen; /* outages that were simulated */
    int64_t longest;
    uint32_t longest_in;
    struct cs_amount all;
    struct cs_amount *causes; /* which add up to `all` */
    cs_wide too_long;         /* outages that miss their target, 2^-60; negative: unknown */
    cs_wide too_long_after[CS_AFTER_TYPES]; /* the same by the type that the limit was given for */
    cs_wide losses;                         /* the same of data that was lost at once */
    /* Of single events: their squared weights, and their squared downtimes; for few of them. An
     * event is an outage, and where they have weights all that one trouble had in its copies. */
    struct cs_exact weights2, downtimes2;
    double largest; /* downtime that one event stands for */
    /* Of replications: the same of their totals; for many. */
    struct cs_exact outages_each2, downtime_each2;
    /* With control variates: what they add to `all` and to `causes`, and the squares of the
     * corrected totals of the replications. */
    struct cs_amount correction, *corrections;
    struct cs_exact corrected_outages2, corrected_downtime2;
    /* These come last: they are large, and cleared apart from the rest. */
    struct cs_histogram lengths;  /* each with its weight */
    struct cs_histogram lengths2; /* each with its squared weight, where they have weights */
};

/* Of a pool: the squares of what its members had on average in each replication. */
struct cs_tally_pool {
    struct cs_exact outages2, downtime2, corrected_outages2, corrected_downtime2;
};

struct cs_pools;

enum { CS_CAUSE_GENERATIONS = 3 };

struct cs_tally {
    int n_services, n_causes;
    int listed;        /* the place whose worst outages are listed: see cs_tally_use_pools */
    bool is_weighted;  /* outages have weights */
    bool is_corrected; /* its replications have control variates */
    uint64_t replications;
    uint64_t events;
    uint64_t *strikes; /* by cause */
    struct cs_tally_service *services;
    const struct cs_pools *pools; /* NULL: none */
    struct cs_tally_pool *pooled;
    int n_pools;
    bool knows_pools; /* `pooled` has all replications: none was read from a text without them */
    bool has_types;   /* a target has a limit for a type of failure */
    bool knows_types; /* as `knows_pools`, of `too_long_after` */
    /* By cs_period_slot; an entry is NULL without such a limit. NULL: no service has one. */
    struct cs_period_counts **periods;
    bool knows_periods;    /* as `knows_pools`, of `periods` */
    bool has_other_limits; /* it may have counted for other limits, so it tells nothing of them */
    /* By cause: the generation that added it. A text that is read may lack all causes after some
     * generation. NULL: it must have all. */
    const uint8_t *cause_since;
    struct cs_stats rates[CS_COUNTED];
    struct cs_worst worst[CS_WORST]; /* the longest first */
    int n_worst;
};

struct cs_tally *cs_tally_new(struct cs_arena *arena, int services, int causes);
void cs_tally_clear(struct cs_tally *tally);

/* An empty tally also counts these pools (campaign/pools.h), which must outlive it. They have the
 * places behind the services. */
void cs_tally_use_pools(struct cs_arena *arena, struct cs_tally *tally,
                        const struct cs_pools *pools);

struct cs_sample *cs_sample_new(struct cs_arena *arena, int services, int causes);

/* Empties the sample; what it is told goes to `tally`. */
void cs_sample_begin(struct cs_sample *sample, struct cs_tally *tally);

/* An outage that began at `at`, of length >= 1, that stands for `weight` of them. */
struct cs_outage_met {
    int service, cause;
    cs_time at, length;
    uint32_t replication;
    double weight;
    unsigned exceeded; /* the limits of its target, as cs_charges_exceeded has them */
};
void cs_sample_outage(struct cs_sample *sample, const struct cs_outage_met *outage);

/* The service was out from `from` to `to` after the counted start, in the plain course of the
 * replication. */
void cs_sample_period(struct cs_sample *sample, int service, cs_time from, cs_time to);

/* Control variates add so many outages and microseconds to the service, for this cause. */
void cs_sample_correct(struct cs_sample *sample, int service, int cause, double outages,
                       double downtime);

/* More data of the service was lost at once than is acceptable. */
void cs_sample_loss(struct cs_sample *sample, int service, double weight);

/* Where outages have weights: those since the last event are of one; they know of each other. */
void cs_sample_event(struct cs_sample *sample);

/* What the place had in the replication; with `corrected`, as the control variates have it. */
struct cs_amount cs_sample_amount(const struct cs_sample *sample, int place, bool corrected);

/* Adds the replication to its tally. */
void cs_sample_end(struct cs_sample *sample);

/* Numbers of the units above, rounded to a double. */
double cs_weight_value(cs_wide weight);
double cs_time_value(cs_wide downtime);

/* Adds what `other` has counted: in any order the result is the same. */
void cs_tally_merge(struct cs_tally *tally, const struct cs_tally *other);

/* Adds the tally as text, which is the same for equal tallies; reads it back, also as version 1.0.0
 * wrote it, which did not count what misses a target. False when `bytes` are no tally of this size.
 */
void cs_tally_write(const struct cs_tally *tally, struct cs_text *out);
[[nodiscard]] bool cs_tally_read(struct cs_tally *tally, const char *bytes, size_t length);

#endif
