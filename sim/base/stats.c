/* sim/base/stats.c: see stats.h. */
#include "sim/base/stats.h"

#include <string.h>

enum { FINE_BITS = 5, MILLION = 1000000 };

void cs_stats_init(struct cs_stats *stats)
{
    *stats = (struct cs_stats){.least = INT64_MAX, .most = INT64_MIN};
}

void cs_stats_add(struct cs_stats *stats, int64_t value)
{
    uint64_t size = value < 0 ? 0 - (uint64_t)value : (uint64_t)value;
    struct cs_stats one = {1, value, (cs_uwide)size * size, value, value};
    cs_stats_merge(stats, &one);
}

void cs_stats_merge(struct cs_stats *stats, const struct cs_stats *other)
{
    uint64_t count = stats->count + other->count;
    cs_uwide squares = stats->squares + other->squares;
    CS_ASSERT(count >= stats->count);
    CS_ASSERT(squares >= stats->squares);
    stats->count = count;
    stats->squares = squares;
    stats->sum += other->sum; /* below 2^64 values of 2^63 at most: always fits */
    stats->least = other->least < stats->least ? other->least : stats->least;
    stats->most = other->most > stats->most ? other->most : stats->most;
}

double cs_stats_mean(const struct cs_stats *stats)
{
    return stats->count == 0 ? 0.0 : (double)stats->sum / (double)stats->count;
}

double cs_stats_variance(const struct cs_stats *stats)
{
    if (stats->count < 2) {
        return 0.0;
    }
    /* Sum of squares minus count * mean^2, in integers as far as they reach: with sum = q n + r,
     * the part around the whole mean q is exact, and only r^2 / n is rounded. */
    cs_wide n = (cs_wide)stats->count;
    cs_wide q = stats->sum / n;
    cs_wide r = stats->sum % n;
    cs_uwide around = stats->squares - (cs_uwide)q * (cs_uwide)(stats->sum + r);
    double left = (double)around - (double)r * (double)r / (double)n;
    return left <= 0.0 ? 0.0 : left / (double)(stats->count - 1);
}

/* Below 64 the value itself; above, 32 buckets for each power of two. */
unsigned cs_stats_bucket(uint64_t value)
{
    uint64_t fine = ((uint64_t)2 << FINE_BITS) - 1;
    unsigned shift = 63U - FINE_BITS - (unsigned)__builtin_clzll(value | fine);
    return (shift << FINE_BITS) + (unsigned)(value >> shift);
}

uint64_t cs_stats_bucket_begin(unsigned bucket)
{
    unsigned fine = 1U << FINE_BITS;
    if (bucket < 2 * fine) {
        return bucket;
    }
    unsigned shift = (bucket >> FINE_BITS) - 1;
    return (uint64_t)(fine + (bucket & (fine - 1))) << shift;
}

void cs_histogram_init(struct cs_histogram *histogram)
{
    memset(histogram, 0, sizeof *histogram);
    cs_histogram_begin(histogram);
}

void cs_histogram_begin(struct cs_histogram *histogram)
{
    histogram->least = INT64_MAX;
    histogram->most = INT64_MIN;
}

void cs_histogram_clear(struct cs_histogram *histogram)
{
    if (histogram->least <= histogram->most) {
        unsigned first = cs_stats_bucket((uint64_t)histogram->least);
        unsigned last = cs_stats_bucket((uint64_t)histogram->most);
        memset(&histogram->buckets[first], 0, (last + 1 - first) * sizeof *histogram->buckets);
    }
    histogram->all = 0;
    cs_histogram_begin(histogram);
}

void cs_histogram_add(struct cs_histogram *histogram, int64_t value, cs_uwide weight)
{
    CS_ASSERT(value >= 0);
    unsigned bucket = cs_stats_bucket((uint64_t)value);
    CS_ASSERT(bucket < CS_STATS_BUCKETS);
    histogram->least = value < histogram->least ? value : histogram->least;
    histogram->most = value > histogram->most ? value : histogram->most;
    histogram->all += weight;
    histogram->buckets[bucket] += weight;
}

void cs_histogram_merge(struct cs_histogram *histogram, const struct cs_histogram *other)
{
    histogram->least = other->least < histogram->least ? other->least : histogram->least;
    histogram->most = other->most > histogram->most ? other->most : histogram->most;
    histogram->all += other->all;
    if (other->least > other->most) {
        return;
    }
    unsigned last = cs_stats_bucket((uint64_t)other->most);
    for (unsigned i = cs_stats_bucket((uint64_t)other->least); i <= last; i++) {
        histogram->buckets[i] += other->buckets[i];
    }
}

bool cs_histogram_quantile(const struct cs_histogram *histogram, uint32_t ppm, int64_t *low,
                           int64_t *high)
{
    return cs_histogram_rank(histogram, ppm, MILLION, low, high);
}

bool cs_histogram_rank(const struct cs_histogram *histogram, uint64_t rank, uint64_t count,
                       int64_t *low, int64_t *high)
{
    CS_ASSERT(rank <= count && count > 0);
    if (histogram->all == 0) {
        return false;
    }
    CS_ASSERT(histogram->all >> 108 == 0);
    /* all * rank / count, rounded up, in two steps that fit. */
    cs_uwide weight = histogram->all / count * rank +
                      (histogram->all % count * rank + count - 1) / count;
    cs_uwide passed = 0;
    unsigned bucket = 0;
    weight = weight == 0 ? 1 : weight;
    while (passed + histogram->buckets[bucket] < weight) {
        passed += histogram->buckets[bucket++];
        CS_ASSERT(bucket < CS_STATS_BUCKETS);
    }
    uint64_t last = bucket + 1 < CS_STATS_BUCKETS ? cs_stats_bucket_begin(bucket + 1) - 1
                                                  : INT64_MAX;
    *low = (int64_t)cs_stats_bucket_begin(bucket);
    *high = last > INT64_MAX ? INT64_MAX : (int64_t)last;
    /* No value lies outside of the least and the most. */
    *low = *low < histogram->least ? histogram->least : *low;
    *high = *high > histogram->most ? histogram->most : *high;
    return true;
}
