/* The targets of the actions on software (BreakService and its relatives): a resource, a component,
 * SQL Server outside the cluster, or the Cluster service. */
#ifndef CS_READER_ACTION_TARGETS_H
#define CS_READER_ACTION_TARGETS_H

#include "scenarios/src/reader/scenario.h"

/* Whether the member, which may be NULL, calls the Cluster service a resource or a component. If
 * so, the action gets the verb for the Cluster service, or an error says why there is none. */
bool cs_read_cluster_service(struct cs_scenario_reader *s, const cJSON *member,
                             struct cs_action_spec *action);

/* Refuses a target that can't have the fault. An action on a component that the cluster runs
 * becomes the same action on its resource. To be called when all members are read. */
void cs_settle_target(struct cs_scenario_reader *s, const cJSON *item,
                      struct cs_action_spec *action);

#endif
