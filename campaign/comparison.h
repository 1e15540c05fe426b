/* campaign/comparison.h: designs under the same failures, replication by replication.
 *
 * Every stream of random numbers is named after what it is for, so that what two designs have in
 * common breaks at the same times in the same replication of both. What one of them lost more than
 * the other in it is then due to the designs, hardly to chance: far fewer years tell them apart
 * than two campaigns that know nothing of each other would need. Each design's own figures are
 * exactly those of a campaign of it alone. */
#ifndef CS_COMPARISON_H
#define CS_COMPARISON_H

#include "campaign/campaign.h"

struct cs_paired_campaign {
    const struct cs_campaign **campaigns; /* the first is what the others are compared with */
    int n_campaigns;
    const char **subjects; /* services of the first that all have */
    int n_subjects;
    int *services; /* subject * n_campaigns + campaign: its place in the campaign's measures */
};

/* Replications in which a design was out for longer than the first, or for shorter. */
struct cs_comparison_side {
    uint64_t replications;
    cs_wide downtime; /* by how much in all, in the units of campaign/tally.h */
    struct cs_exact squares;
    double largest;                     /* microseconds, of one replication */
    uint32_t by_size[CS_STATS_BUCKETS]; /* replications, by how many microseconds it was */
};

struct cs_comparison_tally {
    struct cs_tally **tallies; /* by campaign */
    struct cs_comparison_pair {
        struct cs_comparison_side more, less;
        cs_wide corrected; /* the sum of the differences with control variates */
        struct cs_exact corrected2;
    } *pairs; /* subject * n_campaigns + campaign; those of the first stay empty */
};

/* Campaigns with the same seed and the same length of replications; they must outlive it. */
struct cs_paired_campaign *cs_comparison_new(struct cs_arena *arena,
                                             const struct cs_campaign **campaigns, int n_campaigns);

/* As in campaign.h: what runs replications, one thread at a time, and what counts them. Merging in
 * any order gives the same. */
struct cs_comparison_engine;
struct cs_comparison_engine *cs_comparison_engine_new(struct cs_arena *arena,
                                                      const struct cs_paired_campaign *comparison);
void cs_comparison_engine_free(struct cs_comparison_engine *engine);
void cs_comparison_run(struct cs_comparison_engine *engine, uint32_t first, uint32_t count,
                       struct cs_comparison_tally *tally);

struct cs_comparison_tally *cs_comparison_tally_new(struct cs_arena *arena,
                                                    const struct cs_paired_campaign *comparison);
void cs_comparison_clear(const struct cs_paired_campaign *comparison,
                         struct cs_comparison_tally *tally);
void cs_comparison_merge(const struct cs_paired_campaign *comparison,
                         struct cs_comparison_tally *tally,
                         const struct cs_comparison_tally *other);

/* The differences that are told; at least one replication must have been counted.
 *
 * Most differences are small and frequent, and what decides may be long and rare: a third node
 * costs seconds every year, and saves a night once in thousands. So each interval has room for the
 * outages that only one of the designs has, and that so many years need not have met
 * (cs_campaign_unmet_year). Where many replications differ, the rest of it is Student's interval
 * for paired values. Where few do, each is an event of its own: what was lost more and what was
 * lost less have the intervals of cs_estimate_sum. The parts are put together by the method of
 * variance estimates recovery (Zou and Donner, "Construction of confidence limits about effect
 * measures", Statistics in Medicine 27, 2008).
 *
 * Where outages are rare, and so differ from one design to the other, pairs tell less than the two
 * campaigns do, each with its own method and interval. Then the interval is that of two estimates
 * which know nothing of each other, put together in the same way; but never shorter than the one by
 * which many pairs were seen to vary. */
struct cs_campaign_difference *
cs_comparison_differences(struct cs_arena *arena, const struct cs_paired_campaign *comparison,
                          const struct cs_comparison_tally *tally);

/* ---- Campaigns that were run one after another ---- */

/* What a service lost in each replication of a campaign, as far as there is room to remember it. */
struct cs_followed {
    int service;
    cs_wide *each; /* by replication: corrected downtime, in the units of campaign/tally.h */
    uint64_t room;
};

/* As cs_engine_run, and remembers them. */
void cs_followed_run(struct cs_engine *engine, uint32_t first, uint32_t count,
                     struct cs_tally *tally, const struct cs_followed *followed);

/* The numbers of the first `count` replications as text, and back. False when `bytes` are not
 * those of so many. */
void cs_followed_write(const struct cs_followed *followed, uint64_t count, struct cs_text *out);
[[nodiscard]] bool cs_followed_read(const struct cs_followed *followed, uint64_t count,
                                    const char *bytes, size_t length);

/* One of two campaigns of the same seed and the same length of replications. */
struct cs_compared_design {
    const struct cs_campaign *campaign;
    const struct cs_tally *tally;
    const struct cs_followed *followed;
};

/* How much longer a year the service of the second is out than that of the first: from the
 * differences in the replications that both remember. No number (NAN) where nothing is known. */
struct cs_estimate cs_comparison_between(const struct cs_compared_design *first,
                                         const struct cs_compared_design *other);

/* ---- How well they are known ---- */

/* What is missing until each difference that the verdicts are about is known to within `ppm`
 * millionths of it, or to matter hardly: what may be nothing is never known to within a part. */
struct cs_campaign_result_missed cs_comparison_missed(const struct cs_paired_campaign *comparison,
                                                      const struct cs_comparison_tally *tally,
                                                      uint32_t ppm);

#endif
