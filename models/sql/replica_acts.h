/* models/sql/replica_acts.h: what fails in availability groups, and what people do to them. */
#ifndef CS_SQL_REPLICA_ACTS_H
#define CS_SQL_REPLICA_ACTS_H

#include "models/actions/verbs.h"

/* KillService, HangService and SetDiagnostics of a group's resource: they strike the instance on
 * the node that has the primary. */
struct cs_outcome cs_strike_primary(struct cs_world *w, const struct cs_action_spec *action);

/* RepairService of a group's resource repairs the instances that have ended or hang. These are
 * their nodes; none for another resource. */
cs_nodes cs_broken_instances(const struct cs_world *w, int resource);
void cs_repair_instances(struct cs_world *w, cs_nodes nodes);

#endif
