/* The state in which the cluster was exported. */
#include "scenarios/src/check/checking.h"

static void check_replicas(struct cs_checking *c, const struct cs_availability_group *group,
                           const cJSON *item)
{
    const cJSON *one = cs_first(item, "Replicas");
    for (int k = 0; one != nullptr && k < group->n_replicas; k++, one = one->next) {
        const struct cs_replica *replica = &group->replicas[k];
        CS_FIND_IF(replica->is_found_suspended, c, CS_K_STATE_REPLICA, cs_place_of(one, "State"),
                   "Data movement to the replica of %s on %s is suspended",
                   c->design->resources[group->resource].name,
                   c->design->nodes[replica->node].name);
    }
}

void cs_check_state(struct cs_checking *c)
{
    const struct cs_design *design = c->design;
    if (design->imported == nullptr && !cs_is_degraded(design)) {
        return;
    }
    for (int n = 0; n < design->n_nodes; n++) {
        const struct cs_node *node = &design->nodes[n];
        CS_FIND_IF(node->found != CS_FOUND_UP, c, CS_K_STATE_NODE,
                   cs_place_of(c->nodes[n], "State"), "Node %s is %s", node->name,
                   node->found == CS_FOUND_DOWN ? "down" : "paused");
    }
    for (const struct cs_network *it = design->networks; it < design->networks + design->n_networks;
         it++) {
        for (int n = 0; n < design->n_nodes; n++) {
            CS_FIND_IF((it->found_failed >> n & 1) != 0, c, CS_K_STATE_INTERFACE,
                       cs_place_of(c->root, "Networks"),
                       "The interface of %s on network %s has failed", design->nodes[n].name,
                       it->name);
        }
    }
    if (design->witness != CS_NONE) {
        CS_FIND_IF(design->is_witness_found_failed, c, CS_K_STATE_WITNESS,
                   cs_place_of(cs_json_member(c->root, "Quorum"), "State"),
                   "The witness is not online");
    }
    const cJSON *item = cs_first(c->sql, "AvailabilityGroups");
    for (int g = 0; item != nullptr && g < design->sql.n_groups; g++, item = item->next) {
        check_replicas(c, &design->sql.groups[g], item);
    }
}
