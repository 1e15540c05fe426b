/* models/actions/runbook.h: the operator of campaigns and studies, who does what
 * vocabulary/runbook.def lists. Each task is one action at the end of the scenario. It is posted
 * when its condition arises, and names its objects when it is due. */
#ifndef CS_MODELS_RUNBOOK_H
#define CS_MODELS_RUNBOOK_H

#include "models/state.h"

/* The number of actions that cs_tasks_add writes: the tasks, then the restores of restores.h. */
size_t cs_count_operator_actions(const struct cs_design *design);

/* Writes them from `at` on, and makes that the scenario's `first_task`. */
void cs_tasks_add(struct cs_scenario *scenario, struct cs_action_spec *actions, int at);

/* At time 0. An operator is on call only in a scenario with hazards. */
void cs_tasks_reset(struct cs_world *w, uint64_t seed, uint32_t replication);

/* Puts an operator on call who always reacts after so many microseconds. */
void cs_tasks_begin(struct cs_world *w, cs_time reaction);

/* After an event: posts the tasks that mirror, quorum and availability groups now call for. */
void cs_tasks_look(struct cs_world *w);

/* Posts a task whose condition the caller has seen, unless it is posted or nobody is on call. */
void cs_task_call(struct cs_world *w, enum cs_task_id task);

/* The operator starts the roles that are Failed: now, or after a check that is about to fail. */
void cs_task_start_roles(struct cs_world *w);

/* A failure or a repair: what was tried in vain is worth another try. */
void cs_tasks_renew(struct cs_world *w);

/* The action of a task is due. */
void cs_task_perform(struct cs_world *w, enum cs_task_id task);

/* The tasks that were done after that time. */
cs_task_set cs_tasks_since(const struct cs_world *w, cs_time since);

/* The next thing that the task calls for now, from `*place` on, which begins at 0 and is advanced.
 * False if there is none. */
bool cs_task_find(const struct cs_world *w, enum cs_task_id task, int *place,
                  struct cs_action_spec *action);

#endif
