/* sim/base/dist.h: distributions of durations. */
#ifndef CS_DIST_H
#define CS_DIST_H

#include "sim/base/random.h"
#include "sim/base/text.h"

/* Families, with the parameters that each one has. */
enum cs_dist_family {
    CS_DIST_CONSTANT,    /* a */
    CS_DIST_UNIFORM,     /* a … b */
    CS_DIST_TRIANGULAR,  /* a … c with mode b */
    CS_DIST_EXPONENTIAL, /* mean a */
    CS_DIST_WEIBULL,     /* shape, scale a: wears out above a shape of 1 */
    CS_DIST_LOGNORMAL,   /* median a, 95th percentile b >= a */
    CS_DIST_GAMMA,       /* shape, mean a */
    CS_DIST_EMPIRICAL,   /* one of `values`, each as likely as the others */
    CS_DIST_MIXTURE,     /* one of `parts` */
    CS_DIST_FAMILIES
};

/* How many values, or parts, there may be. */
enum { CS_DIST_VALUES_MOST = 1000 };

/* A plain value, but for the lists of two families: they belong to whoever made them, for as long
 * as the distribution is used. */
struct cs_dist {
    enum cs_dist_family family;
    cs_time a, b, c;       /* microseconds */
    int64_t shape_ppm;     /* millionths, above 0 */
    int count;             /* of values or parts */
    const cs_time *values; /* rising */
    const struct cs_dist_part *parts;
};

/* Initialises a distribution of a static table that gives its times in milliseconds. Besides the
 * families, `name` may be MOSTLY_QUICK: three times in four from `first` to four times `second`,
 * and else from `second` to `third`. */
#define CS_DIST_IN_MS(name, first, second, third) CS_DIST_IN_MS_##name(first, second, third)

#define CS_DIST_OF(name, first, second, third)                                                     \
    {.family = CS_DIST_##name, .a = (first) * CS_MS, .b = (second) * CS_MS, .c = (third) * CS_MS}
#define CS_DIST_IN_MS_CONSTANT(...)   CS_DIST_OF(CONSTANT, __VA_ARGS__)
#define CS_DIST_IN_MS_UNIFORM(...)    CS_DIST_OF(UNIFORM, __VA_ARGS__)
#define CS_DIST_IN_MS_TRIANGULAR(...) CS_DIST_OF(TRIANGULAR, __VA_ARGS__)
#define CS_DIST_IN_MS_MOSTLY_QUICK(first, second, third)                                           \
    {                                                                                              \
        .family = CS_DIST_MIXTURE, .count = 2, .parts = (const struct cs_dist_part[])              \
        {                                                                                          \
            {750000, CS_DIST_OF(TRIANGULAR, first, second, 4 * (second))},                         \
                {250000, CS_DIST_OF(TRIANGULAR, second, 4 * (second), third)},                     \
        }                                                                                          \
    }

struct cs_dist_part {
    int64_t weight_ppm; /* above 0; those of a mixture add up to a million */
    struct cs_dist dist;
};

/* One duration: exactly one draw of the stream for every family, so that changing the parameters
 * of one component does not move the later draws. Never negative, never above CS_TIME_MAX. A high
 * draw is a long time where the longest one is known (uniform, triangular, empirical), and a short
 * one in the other families. */
cs_time cs_dist_sample(const struct cs_dist *dist, struct cs_stream *stream);

/* How long it is from any moment to the next of events that have followed one another at such times
 * for ever (the forward recurrence time of a renewal process): from then on they are as frequent as
 * in the long run. One draw, too. */
cs_time cs_dist_sample_next(const struct cs_dist *dist, struct cs_stream *stream);

/* The probability of taking longer than `age` >= 0. */
double cs_dist_survival(const struct cs_dist *dist, cs_time age);

/* The probability that cs_dist_sample_next takes longer than `wait` >= 0. */
double cs_dist_survival_next(const struct cs_dist *dist, cs_time wait);

/* The mean, rounded down to a microsecond; CS_TIME_MAX when cs_dist_has_mean is false. */
cs_time cs_dist_mean(const struct cs_dist *dist);

/* Whether the mean is a time that a run could last: at most CS_TIME_MAX. */
bool cs_dist_has_mean(const struct cs_dist *dist);

/* The shortest time that it can take. */
cs_time cs_dist_least(const struct cs_dist *dist);

/* The longest time that it can take; CS_NEVER when there is none. */
cs_time cs_dist_most(const struct cs_dist *dist);

/* A time that is hardly ever exceeded: the longest, but at most seven means or seven years. One
 * exponential time in a thousand is longer. */
cs_time cs_dist_slowest(const struct cs_dist *dist);

/* Adds the distribution as designs write it: "90s", "uniform(10s, 20s)", "weibull(1.5, 5y)". */
void cs_text_dist(struct cs_text *out, const struct cs_dist *dist);

/* Folds the distribution into `hash`. Equal distributions change it alike, on every platform. */
uint64_t cs_dist_hash(uint64_t hash, const struct cs_dist *dist);

#endif
