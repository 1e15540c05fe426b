/* scenarios/src/reader/given_rates.h: what "Failures" says of a part stays true of it when changes
 * add or remove redundancy.
 *
 * "StorageFailure" is the failure of the only array, but with a mirror that of both. So the members
 * of "Failures" are rewritten in the tree, and a design that is saved from it means the same. */
#ifndef CS_GIVEN_RATES_H
#define CS_GIVEN_RATES_H

#include "scenarios/src/reader/override.h"

/* A design's tree while changes are made in it. Begins with `before` NULL. */
struct cs_given_rates {
    struct cs_reader *reader;
    cJSON *root;
    const struct cs_design *before; /* that "Failures" speaks of, with default failures; NULL: the
                                       tree as it is */
};

/* Makes a change as cs_override_apply does. One of "Failures" is about the design as it is then. */
void cs_given_rates_apply(struct cs_given_rates *rates, const struct cs_override *override);

/* After the last change. Does nothing if the design has mistakes, and reports none. */
void cs_given_rates_settle(struct cs_given_rates *rates);

#endif
