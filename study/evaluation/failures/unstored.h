/* study/evaluation/failures/unstored.h: what single failures lose of the data that nobody stores
 * during an outage: footage, events and log entries. */
#ifndef CS_STUDY_EVALUATION_FAILURES_UNSTORED_H
#define CS_STUDY_EVALUATION_FAILURES_UNSTORED_H

#include "study/evaluation/failures/table.h"

/* The scenario in which each limit for unstored data is the only one for outages. */
const struct cs_scenario *cs_with_loss_as_outage(struct cs_arena *arena,
                                                 const struct cs_scenario *scenario);

/* Makes an outage in a search of that scenario the loss that remains after the cameras have filled
 * the gap. `type` is that of the failure. */
void cs_deduct_edge_storage(struct cs_weak_outage *outage, enum cs_failure_type type);

#endif
