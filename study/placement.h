/* study/placement.h: a design whose roles begin on other nodes, or whose mirror begins with
 * its other array. */
#ifndef CS_STUDY_PLACEMENT_H
#define CS_STUDY_PLACEMENT_H

#include "models/design/design.h"
#include "study/weak_points/result.h"

/* Fills `groups`, which has room for those of the design, with these in the placement; NULL: as
 * designed. The placement may be that of a similar design: a role or node that this one lacks is
 * ignored, and a role that fails back stays as designed unless it is placed on a preferred owner.
 */
void cs_place_roles(const struct cs_design *design, const struct cs_placement *placement,
                    struct cs_group *groups);

/* The design's mirror with the array first that serves in the placement. */
struct cs_mirror cs_mirror_placed(const struct cs_design *design,
                                  const struct cs_placement *placement);

/* The node of a mirrored pair that leads in the placement. */
int cs_leader_placed(const struct cs_design *design, const struct cs_placement *placement);

/* Makes an action on the design name the same array in that mirror. */
void cs_place_action(const struct cs_design *design, const struct cs_mirror *placed,
                     struct cs_action_spec *action);

/* The design itself for NULL; else a copy in the arena, which shares all but the roles and the
 * mirror with it. */
const struct cs_design *cs_design_placed(struct cs_arena *arena, const struct cs_design *design,
                                         const struct cs_placement *placement);

#endif
