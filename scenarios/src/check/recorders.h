/* scenarios/src/check/recorders.h: whether a design has enough failover recording servers. */
#ifndef CS_CHECK_RECORDERS_H
#define CS_CHECK_RECORDERS_H

#include "models/design/design.h"

/* Fills `by_domain` with the number of recording servers that no failover recording server replaces
 * when that fault domain fails. The arena is for scratch memory. */
void cs_recorders_unreplaced(struct cs_arena *arena, const struct cs_design *design,
                             int *by_domain);

/* Whether the design has recording servers, and a failover recording server for each. */
bool cs_recorders_have_standbys(struct cs_arena *arena, const struct cs_design *design);

#endif
