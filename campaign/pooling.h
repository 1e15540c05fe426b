/* campaign/pooling.h: the counts of a pool (campaign/pools.h) as those of one service.
 *
 * Its members often fail together, so their counts don't tell how much their mean varies. The tally
 * therefore has the squares of that mean in each replication. A tally that an earlier version has
 * stored lacks them; the members are then taken to fail together always, which gives the widest
 * interval. */
#ifndef CS_POOLING_H
#define CS_POOLING_H

#include "campaign/tally.h"

/* The totals and squares of a place: a service, or a pool behind the services. `room` is used for a
 * pool, which then has no causes or lengths. */
const struct cs_tally_service *cs_tally_totals(const struct cs_tally *tally, int place,
                                               struct cs_tally_service *room);

/* All counts of a place; those of a pool are the arena's. */
const struct cs_tally_service *cs_tally_counts(struct cs_arena *arena, const struct cs_tally *tally,
                                               int place);

/* The outages that were simulated of a place; of a pool, for each member. */
uint64_t cs_tally_seen(const struct cs_tally *tally, int place);

#endif
