/* study/evaluation/failures/placements.h: where ordinary failovers leave the roles and the mirror,
 * and from which of those placements a failure is simulated. Each placement has the same share of
 * the time as in a campaign. */
#ifndef CS_STUDY_EVALUATION_FAILURES_PLACEMENTS_H
#define CS_STUDY_EVALUATION_FAILURES_PLACEMENTS_H

#include "study/faults/catalogue.h"
#include "study/weak_points/result.h"

/* Role placements per failure, for any cluster size: those that failures of nodes leave, and those
 * in which a role has then failed over alone. */
enum { CS_MOST_PLACEMENTS = 12, CS_MOST_SPLIT_PLACEMENTS = 8 };

/* The placements for one failure. The first is as designed, even if the roles never return
 * there. */
struct cs_placement_choice {
    struct cs_tried_placement {
        const struct cs_placement *placement; /* NULL: as designed */
        double share; /* of the time, including the placements it represents; the sum is 1 */
    } list[2 * (CS_MOST_PLACEMENTS + CS_MOST_SPLIT_PLACEMENTS)]; /* with each array */
    size_t count;
};

/* A pair has no roles: its only other placement is that with the nodes swapped. The arena's. */
const struct cs_placement *cs_swapped_pair(struct cs_arena *arena, const struct cs_design *design);

struct cs_placements;

/* Samples the placements, which depend on the design alone. The result belongs to the arena. */
struct cs_placements *cs_placements_of(struct cs_arena *arena, const struct cs_scenario *scenario);

/* The placements from which to simulate the failure. With more than two nodes, identical nodes that
 * the failure doesn't name are interchangeable as owners of a role. Not thread-safe. */
const struct cs_placement_choice *cs_placements_for(struct cs_placements *placements,
                                                    const struct cs_failure *failure);

#endif
