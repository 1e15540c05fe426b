/* study/years/enough.h: how many years a campaign needs if its user names none. The pilot decides
 * it, so every shard, process and thread finds the same number. */
#ifndef CS_STUDY_YEARS_ENOUGH_H
#define CS_STUDY_YEARS_ENOUGH_H

#include "campaign/campaign.h"

/* How many times the pilot's replications are needed, at least 1; HUGE_VAL if the pilot can't tell.
 * docs/specification/method.md has the rule. */
double cs_pilots_needed(const struct cs_campaign *campaign, const struct cs_tally *pilot);

#endif
