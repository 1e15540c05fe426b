/* campaign/controls.h: control variates: they take the luck of single failures out of a campaign.
 *
 * A replication may have had more failures than are to be expected, or longer repairs. What that
 * surplus costs alone (single_costs.h) is subtracted from its downtime. Every surplus has the mean
 * 0, so the estimate stays unbiased, and only failovers and coincidences are left to chance.
 * docs/specification/method.md has the formulas. */
#ifndef CS_CONTROLS_H
#define CS_CONTROLS_H

#include "campaign/single_costs.h"
#include "models/state.h"

struct cs_controls;

/* Follows the random times of the failure processes of `w`, a world of the campaign. */
struct cs_controls *cs_controls_new(struct cs_arena *arena, const struct cs_campaign *campaign,
                                    struct cs_world *w);

/* Call it before the hazards of a replication are placed. */
void cs_controls_begin(struct cs_controls *controls);

/* Adds the replication's corrections to its sample. */
void cs_controls_end(const struct cs_controls *controls, struct cs_sample *sample);

/* What the corrected replications of so many years need not have shown of a service that the costs
 * cover: failures that are rare, and coincidences. It may lie in either direction. */
struct cs_unseen {
    double downtime, outages; /* microseconds a year; a year */
};
struct cs_unseen cs_controls_unseen(const struct cs_campaign *campaign, int service, double years);

/* Whether failures alone, or common causes, may cost the service far more than coincidences can.
 * Splitting then doesn't help, however rare its outages are: it only makes coincidences frequent.
 */
bool cs_single_failures_dominate(const struct cs_campaign *campaign, int service);

#endif
