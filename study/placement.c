/* Sets the OwnerNode of roles by name. */
#include "study/placement.h"

#include <string.h>

static bool stays_on(const struct cs_group *group, int node)
{
    return group->props[CS_P_AUTO_FAILBACK_TYPE].value != 1 || group->n_preferred == 0 ||
           group->preferred[0] == node;
}

static void place(const struct cs_design *design, const struct cs_role_owner *owner,
                  struct cs_group *group)
{
    for (int n = 0; n < design->n_nodes; n++) {
        if (strcmp(design->nodes[n].name, owner->node) == 0 &&
            (owner->fails_back || stays_on(group, n))) {
            group->initial_owner = n;
        }
    }
}

void cs_place_roles(const struct cs_design *design, const struct cs_placement *placement,
                    struct cs_group *groups)
{
    for (int g = 0; g < design->n_groups; g++) {
        groups[g] = design->groups[g];
        for (size_t i = 0; placement != NULL && i < placement->count; i++) {
            if (strcmp(placement->moved[i].role, groups[g].name) == 0) {
                place(design, &placement->moved[i], &groups[g]);
            }
        }
    }
}

const struct cs_design *cs_design_placed(struct cs_arena *arena, const struct cs_design *design,
                                         const struct cs_placement *placement)
{
    if (placement == NULL) {
        return design;
    }
    struct cs_design *placed = CS_COPY_ARRAY(arena, design, 1);
    placed->groups = CS_NEW_ARRAY(arena, struct cs_group, (size_t)design->n_groups + 1);
    cs_place_roles(design, placement, placed->groups);
    return placed;
}
