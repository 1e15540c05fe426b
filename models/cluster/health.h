/* models/cluster/health.h: the polls that notice what is wrong with a resource. */
#ifndef CS_HEALTH_H
#define CS_HEALTH_H

#include "models/state.h"

void cs_health_arm(struct cs_world *w, int resource);   /* polls: the next that will notice */
void cs_health_start(struct cs_world *w, int resource); /* has just come online */
void cs_health_stop(struct cs_world *w, int resource);
/* Whether the trigger of a resource is for cs_health_clock, and not for its table. */
static inline bool cs_is_check(uint8_t trigger)
{
    return trigger == CS_RES_ON_LOOKS_ALIVE || trigger == CS_RES_ON_IS_ALIVE ||
           trigger == CS_RES_ON_DEADLOCK || trigger == CS_RES_ON_DIAGNOSTICS ||
           trigger == CS_RES_ON_UNRESPONSIVE;
}
void cs_health_clock(struct cs_world *w, uint32_t resource, uint8_t trigger);
/* Whether a poll of the resource would be made, and would tell the cluster. */
bool cs_health_watched(const struct cs_world *w, int resource);
/* Says that a check noticed what record `by` brought about, and fails the resource. */
void cs_health_notice(struct cs_world *w, int resource, uint64_t by, struct cs_record detect);

#endif
