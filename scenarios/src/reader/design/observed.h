/* scenarios/src/reader/design/observed.h: "Observed" of a failure: "2 in 30 years". */
#ifndef CS_SCENARIOS_READER_DESIGN_OBSERVED_H
#define CS_SCENARIOS_READER_DESIGN_OBSERVED_H

#include "scenarios/src/reader/settings.h"

struct cs_observed_rate {
    int64_t failures;
    double years; /* of all parts together; above 0 */
};

/* Reads "2 in 30 years", "2 failures in 30 server-years", "none in 12y" or "1 in 18 months".
 * Returns what was expected instead, a constant noun phrase; NULL: it is valid. */
const char *cs_observed_rate_of(const char *text, struct cs_observed_rate *rate);

/* The same with an error at the item. */
bool cs_read_observed(struct cs_reader *reader, const cJSON *item, struct cs_observed_rate *rate);

/* Reads digits with an optional fraction. Returns their end; NULL: the text begins with none. */
const char *cs_read_decimal(const char *text, double *number);

#endif
