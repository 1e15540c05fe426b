/* models/design/availability.c: see availability.h. */
#include "models/design/design.h"

int cs_replica_on(const struct cs_availability_group *group, int node)
{
    for (int k = 0; k < group->n_replicas; k++) {
        if (group->replicas[k].node == node) {
            return k;
        }
    }
    return CS_NONE;
}

uint64_t cs_automatic_owners(const struct cs_availability_group *group, int primary)
{
    cs_nodes owners = 0;
    for (int k = 0; k < group->n_replicas; k++) {
        if (k == primary ||
            (group->replicas[k].is_automatic && group->replicas[primary].is_automatic)) {
            owners |= (cs_nodes)1 << group->replicas[k].node;
        }
    }
    return owners;
}

bool cs_has_automatic_partner(const struct cs_availability_group *group)
{
    const uint64_t owners = cs_automatic_owners(group, group->primary);
    return (owners & (owners - 1)) != 0;
}
