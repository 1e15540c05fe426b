/* oracle/observed/causes.h: what else than a fault in force (faults.h) can explain an outcome: work
 * that began earlier and still goes on, and the failure of something else. */
#ifndef CS_OBSERVED_CAUSES_H
#define CS_OBSERVED_CAUSES_H

#include "oracle/observed/cluster.h"

/* The nodes that are about to leave in order: their Cluster service stops, or Windows does. */
uint64_t cs_told_leaving(const struct cs_observed *world);

/* Whether the present record ends a resource's time Online for a reason other than its health: it
 * is taken offline, has lost a provider or its node, or its monitor has died (facts 5.6.a). */
bool cs_told_taken_down(const struct cs_observed *world, const struct cs_record *record);

/* Whether chkdsk works on the damaged witness disk, which has not failed since the record `seq`: it
 * was moved before a health check saw the damage (facts 4.1.l). */
bool cs_told_witness_checked(const struct cs_observed *world, uint64_t seq);

/* Whether somebody has stopped this copy of a component, and nobody has started it since. */
bool cs_told_left_stopped(const struct cs_observed *world, int copy);

/* Whether the present record is a step of a procedure that began before the last action. */
bool cs_told_earlier_work(const struct cs_observed *world, const struct cs_record *record);

#endif
