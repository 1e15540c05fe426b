/* campaign/split_brain.h: whether a failure lets both nodes of a mirrored pair accept writes. What
 * one of them accepts until the repair is lost (M26). The failure is simulated once with each node
 * in the lead. */
#ifndef CS_CAMPAIGN_SPLIT_BRAIN_H
#define CS_CAMPAIGN_SPLIT_BRAIN_H

#include "models/design/design.h"

struct cs_split_loss {
    cs_time most;    /* microseconds of work that the longest repair loses; 0: nothing is lost */
    double missed;   /* the share of such failures that lose more than the target allows */
    bool needs_swap; /* nothing is lost unless the secondary node leads */
};

/* `hazard` gives the time to repair; NULL: that of a cut link. All is 0 unless the target covers a
 * database on a pair. Call cs_models_prepare before threads use this. */
struct cs_split_loss cs_split_loss_after(const struct cs_design *design,
                                         const struct cs_service_target *target,
                                         const struct cs_action_spec *steps, size_t count,
                                         const struct cs_hazard *hazard);

/* Whether a target allows the databases to lose less than a split brain during a cut link can. The
 * design needs no pair. */
bool cs_limits_split_loss(const struct cs_design *design);

#endif
