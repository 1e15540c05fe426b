/* models/xprotect/recorders.h: recording servers that have a computer to themselves. A design can
 * have hundreds. Little of what happens elsewhere concerns them, and what happens to them concerns
 * only those who watch their video or stand in for them. */
#ifndef CS_RECORDERS_H
#define CS_RECORDERS_H

#include "models/state.h"

/* Makes w->only_recorder, w->recorders and w->lone_recorders. The copies must be indexed. */
void cs_recorders_index(struct cs_world *w, struct cs_arena *arena);

/* The copy of a recording server or standby on a computer of its own, if the action names that
 * computer or that component; CS_NONE. */
int cs_recorder_named(const struct cs_world *w, const struct cs_action_spec *action);

/* The network over which the machine reaches cameras: the design's camera network, or else its own
 * network for clients. CS_NONE: it is on none. */
int cs_camera_network(const struct cs_design *design, int machine);

/* Whether something may have changed since the last call for all who record from the camera
 * network or a site: its failure, or a link between fault domains. True at the first call of a run.
 */
bool cs_cameras_look(struct cs_world *w);

#endif
