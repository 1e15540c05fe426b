/* reports/campaigns/numbers.h: the estimates of a campaign with their intervals, as text. */
#ifndef CS_CAMPAIGN_NUMBERS_H
#define CS_CAMPAIGN_NUMBERS_H

#include "campaign/result.h"
#include "language/numbers.h"

/* An estimate as "value (low to high)"; the interval is left out when nothing is known of it, and
 * the numbers get a digit more where the interval would look like one number. */
struct cs_said {
    const char *value, *low, *high;
};

struct cs_said cs_say_spans(struct cs_arena *arena, const struct cs_estimate *estimate);
struct cs_said cs_say_counts(struct cs_arena *arena, const struct cs_estimate *estimate);
struct cs_said cs_say_shares(struct cs_arena *arena, const struct cs_estimate *estimate);

#endif
