/* The cameras that the intake of a standby and the links admit (X280, X283). All of it needs
 * `has_bit_rates` of the design. */
#ifndef CS_XPROTECT_CAPACITY_H
#define CS_XPROTECT_CAPACITY_H

#include "models/design/capacity.h"
#include "models/state.h"

/* The standby, a copy, has begun to record for its partner; or is about to leave it. */
void cs_capacity_take(struct cs_world *w, int standby);
void cs_capacity_release(struct cs_world *w, int standby);

/* The cameras of its partner that a standby which stands in doesn't record. */
static inline int cs_cameras_left_out(const struct cs_world *w, int standby)
{
    return w->design->xprotect.has_bit_rates ? w->loads[standby].left_out : 0;
}

/* Bits a second that the link of the fault domain has to carry now in that direction, if all
 * cameras are to be recorded. */
int64_t cs_link_demand(const struct cs_world *w, int domain, enum cs_crossing direction);

/* What that link has left for merges. */
int64_t cs_link_spare(const struct cs_world *w, int domain, enum cs_crossing direction);

#endif
