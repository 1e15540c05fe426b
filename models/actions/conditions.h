/* models/actions/conditions.h: what an action can wait for with "when". */
#ifndef CS_CONDITIONS_H
#define CS_CONDITIONS_H

#include "models/state.h"

/* Whether the state that the action waits for is there, or the action that it waits for has
 * finished. An action has finished when a person would go on to the next step: its procedure is
 * over, its machine is back or off, and its roles and services are no longer starting or stopping.
 * A fault has finished when as much works as before it. */
bool cs_condition_holds(const struct cs_world *w, const struct cs_action_spec *action);

/* The number of services, resources of roles, and databases that work. */
int32_t cs_count_working(const struct cs_world *w);

#endif
