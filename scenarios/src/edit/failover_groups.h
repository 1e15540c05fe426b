/* scenarios/src/edit/failover_groups.h: keeps a design's own failover groups in step with its
 * recording servers and standbys. */
#ifndef CS_SCENARIOS_EDIT_FAILOVER_GROUPS_H
#define CS_SCENARIOS_EDIT_FAILOVER_GROUPS_H

#include "scenarios/src/edit/tree.h"

/* A standby of the pool that `original` lacks joins a group, and a recording server without a
 * standby of its own uses groups: both as another server in its place does. One that has got a
 * standby of its own leaves its groups. Unless they `stay`, the groups are removed. */
void cs_edit_fit_groups(struct cs_edit *edit, const cJSON *original, bool stay);

/* Gives each recording server the group in another place as its first choice, if it has one. */
void cs_edit_prefer_other_place(struct cs_edit *edit);

#endif
