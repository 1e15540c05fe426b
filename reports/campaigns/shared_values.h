/* reports/campaigns/shared_values.h: one uncertain value in two designs, of which one has a whole
 * (a link, the storage) and the other its common cause and its parts. A value that is given for the
 * whole moves them all (scenarios/reader/given_rates.h). */
#ifndef CS_SHARED_VALUES_H
#define CS_SHARED_VALUES_H

#include "campaign/sizing.h"

/* Whether `part` of the design `divided` has some of the rate of `whole` of the design `plain`, in
 * the proportion of their defaults. */
bool cs_is_share_of(const struct cs_sizing *plain, const struct cs_sizing_process *whole,
                    const struct cs_sizing *divided, const struct cs_sizing_process *part);

#endif
