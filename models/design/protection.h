/* models/design/protection.h: which failover recording servers protect which recording servers.
 *
 * A recording server with a hot standby has that alone. One with failover groups has the servers of
 * the primary group in their order, then those of the secondary group (X118, X119). Any other has
 * those that name it in "StandsInFor", the one with the shortest list first, and then the pool
 * (X111). The pool is all that are assigned to nothing, unless the design has failover groups. */
#ifndef CS_DESIGN_PROTECTION_H
#define CS_DESIGN_PROTECTION_H

#include "models/design/design.h"

/* The members of a recording server that name its groups: "PrimaryFailoverGroup" … */
extern const char *const cs_group_members[CS_GROUP_CHOICES];

/* Sets `standbys` of each recording server and of the installation. They are the arena's. */
void cs_standbys_resolve(struct cs_arena *arena, struct cs_design *design);

/* Whether the recording server has a hot standby or a failover group. */
static inline bool cs_has_failover_settings(const struct cs_component *recorder)
{
    return recorder->recorder.hot_standby != CS_NONE ||
           recorder->recorder.groups[CS_PRIMARY_GROUP] != CS_NONE;
}

/* Whether the first component may replace the second. They may be of any type. */
bool cs_protects(const struct cs_design *design, int standby, int recorder);

/* The recording server of a service: "client/Recording, NAME", or "client/Recording" if the design
 * has only one. NULL for any other service. */
const struct cs_component *cs_recorder_of_service(const struct cs_design *design,
                                                  const char *service);

/* Makes the failover recording server the hot standby of the recording server. Its TakeoverTime
 * becomes the usual one for that, unless `keeps_time`. */
void cs_make_hot_standby(struct cs_design *design, int standby, int recorder, bool keeps_time);

/* The longest usual TakeoverTime of a hot standby. */
#define CS_HOT_TAKEOVER_MOST (20 * CS_SECOND)

/* Whether the fault domain is a rack, room or site with the video storage of the recording server.
 * That is assumed to stand where the server does. */
bool cs_holds_recordings(const struct cs_design *design, int domain,
                         const struct cs_component *recorder);

#endif
