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

/* What the operator of a campaign does to a role that doesn't run: a failover of an availability
 * group, else Start-ClusterGroup. */
struct cs_action_spec cs_operator_of_role(const struct cs_design *design, int role);

/* Whether the role is a group that has no usable primary, and an operator can give it one. */
bool cs_group_awaits_operator(const struct cs_world *w, int role);

/* Whether the role is a group that may yet have to be failed back: it has a replica that the
 * application can't use, and runs there or nowhere. */
bool cs_group_needs_watching(const struct cs_world *w, int role);

/* Assumed: how often the operator looks at such a group. */
#define CS_WATCH_INTERVAL (5 * CS_MINUTE)

#endif
