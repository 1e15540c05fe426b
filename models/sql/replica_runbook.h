/* models/sql/replica_runbook.h: what an operator has to do for an availability group (A58, A60). */
#ifndef CS_SQL_REPLICA_RUNBOOK_H
#define CS_SQL_REPLICA_RUNBOOK_H

#include "models/state.h"

/* Whether a task of availability groups applies to the replica, which need not exist. If so, it
 * sets the action's objects. */
bool cs_replica_needs(const struct cs_world *w, enum cs_task_id task, int group, int replica,
                      struct cs_action_spec *action);

/* True only if no such task applies; quicker than asking for each. */
bool cs_groups_are_settled(const struct cs_world *w);

/* Whether the node has a replica of the group, with a working instance and all its databases. */
bool cs_has_usable_replica(const struct cs_world *w, int group, int node);

/* How long it takes to copy the databases that have left their groups to the secondaries. */
cs_time cs_seeding_time(const struct cs_world *w);

#endif
