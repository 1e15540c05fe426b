/* models/pending.h: consequences of a run's actions that would appear after its end, such as the
 * expiry of the operators' tokens. A test must not pass because it stops looking. */
#ifndef CS_PENDING_H
#define CS_PENDING_H

#include "models/state.h"

struct cs_pending;

/* How long after a failure its consequences can still appear, in microseconds: a failover period,
 * some retries, and the delays that the design names. */
cs_time cs_look_ahead(const struct cs_design *design);

/* Simulates on from the end of a run that isn't eager, without further actions, and records
 * nothing. The result is the arena's; NULL: nothing is pending. Afterwards the world's clock and
 * its count of records are as before, but nothing more may be simulated in it. */
const struct cs_pending *cs_pending_find(struct cs_arena *arena, struct cs_world *w);

/* Adds a note CS_NOTE_PENDING to the trace for each. */
void cs_pending_tell(struct cs_world *w, const struct cs_pending *pending);

#endif
