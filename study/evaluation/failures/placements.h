/* study/evaluation/failures/placements.h: where ordinary failovers leave the roles and the mirror,
 * and which of those placements a failure is tried from. They have the shares that a campaign has.
 */
#ifndef CS_STUDY_EVALUATION_FAILURES_PLACEMENTS_H
#define CS_STUDY_EVALUATION_FAILURES_PLACEMENTS_H

#include "study/faults/catalogue.h"
#include "study/weak_points/result.h"

enum {
    CS_MOST_PLACEMENTS = 12
}; /* of the roles for one failure, whatever the size of the cluster */

/* The first is the design's own, also if the roles never return there. */
struct cs_placement_choice {
    struct cs_tried_placement {
        const struct cs_placement *placement; /* NULL: as designed */
        double share; /* of the time, in it or in those that it stands for; 1 in all */
    } list[2 * CS_MOST_PLACEMENTS]; /* with each array */
    size_t count;
};

/* A pair has no roles: its only other placement is that with the nodes swapped. The arena's. */
const struct cs_placement *cs_swapped_pair(struct cs_arena *arena, const struct cs_design *design);

struct cs_placements;

/* They depend on the design alone. All is the arena's. */
struct cs_placements *cs_placements_of(struct cs_arena *arena, const struct cs_scenario *scenario);

/* In a cluster of more than two nodes, identical nodes that the failure doesn't name are a class:
 * it doesn't matter which of them has a role. Not for several threads at a time. */
const struct cs_placement_choice *cs_placements_for(struct cs_placements *placements,
                                                    const struct cs_failure *failure);

#endif
