/* study/faults/variations.h: the two general faults of a part, for each of its machines: it doesn't
 * start, or it serves nobody (models/actions/defects.h). They have no rate, so no study tries them.
 * `faults --json`, the page and --fault offer them. */
#ifndef CS_STUDY_VARIATIONS_H
#define CS_STUDY_VARIATIONS_H

#include "study/faults/faults.h"

struct cs_variations {
    struct cs_fault *list; /* the arena's; each has a repair */
    size_t count;
};

/* For `most_nodes`: every node and end, and for a role also its names and addresses. */
enum { CS_ALL_VARIATIONS = CS_NODES_MAX };

/* Those that the part's own faults don't have. Single nodes are named only if no more than
 * `most_nodes` come into question. */
struct cs_variations cs_variations_of(struct cs_arena *arena, const struct cs_design *design,
                                      const struct cs_design_part *part, int most_nodes);

/* For --fault: cs_fault_spelling, and " until restart" for a fault that ends so. */
const char *cs_variation_spelling(struct cs_arena *arena, const struct cs_design *design,
                                  const struct cs_action_spec *action);

#endif
