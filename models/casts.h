/* models/casts.h: what world.c does with all casts (casts.def). */
#ifndef CS_CASTS_H
#define CS_CASTS_H

#include "models/state.h"

/* Adds them to the kernel, those without actors too, so that each has its fixed number. */
void cs_casts_add(struct cs_world *w);

void cs_casts_reset(struct cs_world *w, uint64_t seed, uint32_t replication);

/* Hands the event to its actor. */
void cs_casts_deliver(struct cs_world *w, const struct cs_due_event *event);

#endif
