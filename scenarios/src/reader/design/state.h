/* The "State" of nodes, of the quorum and of replicas: how a real cluster was found. Runs start
 * from it. All else is about the repaired cluster. */
#ifndef CS_SCENARIOS_STATE_H
#define CS_SCENARIOS_STATE_H

#include "models/design/design.h"
#include "scenarios/src/reader/reader.h"

/* The place of the item's "State" among the names. Without one, or after an error, it is 0. */
size_t cs_read_found_state(struct cs_reader *reader, const cJSON *item, const char *const *names,
                           size_t count);

/* "NODE1 is down and the witness is not online"; NULL if all is in service. The arena's. */
const char *cs_state_text(struct cs_arena *arena, const struct cs_design *design);

/* Says that results are for the repaired cluster, if that differs from how it was found. */
void cs_design_warn_of_state(struct cs_reader *reader, const cJSON *root,
                             const struct cs_design *design);

/* Adds the actions that pause nodes and fail the witness when the run begins. */
void cs_scenario_start_as_found(struct cs_arena *arena, struct cs_scenario *scenario);

/* Warns if a password or certificate has expired by now, but not when the scenario begins. */
void cs_scenario_warn_of_expiry(struct cs_reader *reader, const cJSON *root,
                                const struct cs_scenario *scenario);

#endif
