/* models/actions/actions.h: when the actions of the scenario are due, and how they are told. */
#ifndef CS_ACTIONS_H
#define CS_ACTIONS_H

#include "models/state.h"

/* Schedules one action at its own time, which is not in the past. */
void cs_action_place(struct cs_world *w, uint32_t action);

/* Has the action performed `delay` from now, as a hazard's step. */
void cs_action_again(struct cs_world *w, uint32_t action);

/* Renews first_after and next_after, after the actions have changed. */
void cs_actions_link(struct cs_world *w);
/* Makes first_after and next_after; cs_world_new calls it. */
void cs_actions_index(struct cs_world *w, struct cs_arena *arena);
void cs_actions_place(struct cs_world *w);
void cs_actions_missed(struct cs_world *w); /* at the end: says which never happened */

/* Notes the actions that are left out because the run ends before its scenario does. */
void cs_actions_left_out(struct cs_world *w);
void cs_action_perform(struct cs_world *w, uint32_t action);

/* Performs `spec` as the action of this number. A task has no objects in the scenario. */
void cs_action_do(struct cs_world *w, uint32_t action, const struct cs_action_spec *spec);
void cs_actions_observe(struct cs_world *w); /* conditions that have come true */

#endif
