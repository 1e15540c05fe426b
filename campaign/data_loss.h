/* campaign/data_loss.h: how often failures destroy more of a database than a target allows. It is
 * computed from their rates: most are too rare for a campaign to meet, and a database that is lost
 * for good would end the replication. */
#ifndef CS_CAMPAIGN_DATA_LOSS_H
#define CS_CAMPAIGN_DATA_LOSS_H

#include "models/design/design.h"

/* Frequencies are per year. */
struct cs_loss_rate {
    double
        restored; /* by corruption, forced failover or split brain, which a campaign counts too */
    double destroyed; /* by the others */
    bool is_tested;   /* a failure with a rate is of the target's types, or destroys a database */
    bool is_unknown;  /* it destroys one, and the design doesn't say whether that has backups */
};

/* Of one failure process, and of all of the design. */
struct cs_loss_rate cs_hazard_loss_rate(const struct cs_design *design,
                                        const struct cs_service_target *target,
                                        const struct cs_hazard *hazard);
struct cs_loss_rate cs_loss_rate_of(const struct cs_design *design,
                                    const struct cs_service_target *target);

#endif
