/* outcome/delays.h: the blockers that explain an outage, for summaries and advice. An ordinary
 * restart or failover has none. Results are the story's arena's. */
#ifndef CS_OUTCOME_DELAYS_H
#define CS_OUTCOME_DELAYS_H

#include "outcome/blockers.h"

struct cs_delay {
    struct cs_blocking blocker; /* the first with its reason */
    const char *kind;           /* of blockers.def; never NULL */
    cs_time span;               /* for which that reason blocked, microseconds */
};

struct cs_delays {
    struct cs_delay list[CS_BLOCKER_TYPES]; /* in the order of blockers.def */
    size_t count;
    /* The fault or action to blame: the outage's root, unless later faults account for all of an
     * ongoing outage's blockers, or for most of one that has ended. NULL if it has no root. */
    const struct cs_record *blamed;
};

/* Of an outage that lasts, only what blocks at the end, or has led to that. For a trace without
 * blockers, the lost quorum, refused failover and awaited retry that it records during the outage.
 */
const struct cs_delays *cs_delays_find(const struct cs_story *story, const struct cs_served *served,
                                       const struct cs_outage *outage);

/* The first delay of the same kind as this reason; NULL. */
const struct cs_delay *cs_delay_like(const struct cs_delays *delays, enum cs_blocker_id reason);

bool cs_delays_have(const struct cs_delays *delays, enum cs_blocker_trait trait);

#endif
