/* scenarios/src/check/peers.c: see peers.h. */
#include "scenarios/src/check/peers.h"

int cs_count_peers(const struct cs_design *design)
{
    return design->pair.present ? CS_PAIR_NODES : design->n_nodes;
}

const char *cs_peer_name(const struct cs_design *design, int peer)
{
    return design->pair.present ? design->computers[design->pair.computers[peer]].name
                                : design->nodes[peer].name;
}

int cs_peer_domain(const struct cs_design *design, int peer)
{
    return cs_machine_domain(
        design, design->pair.present ? design->n_nodes + design->pair.computers[peer] : peer);
}

cs_nodes cs_peers_in(const struct cs_design *design, int domain)
{
    cs_nodes peers = 0;
    for (int n = 0; n < cs_count_peers(design); n++) {
        if (cs_domain_within(design, cs_peer_domain(design, n), domain)) {
            peers |= (cs_nodes)1 << n;
        }
    }
    return peers;
}

bool cs_splits_peers(const struct cs_design *design, int domain)
{
    int inside = __builtin_popcountll(cs_peers_in(design, domain));
    return inside > 0 && inside < cs_count_peers(design);
}

int cs_splitting_domain(const struct cs_design *design, int domain)
{
    while (domain != CS_NONE && !cs_splits_peers(design, domain)) {
        domain = design->infrastructure.domains[domain].parent;
    }
    return domain;
}

int cs_twin_domain(const struct cs_design *design, int domain)
{
    for (int node = 0; domain != CS_NONE && node < cs_count_peers(design); node++) {
        int other = cs_domain_around(design, cs_peer_domain(design, node),
                                     design->infrastructure.domains[domain].type);
        if (other != CS_NONE && other != domain) {
            return other;
        }
    }
    return domain;
}

static bool has_all_controllers(const struct cs_design *design, int domain)
{
    int inside = 0, count = 0;
    for (int i = 0; i < design->n_computers; i++) {
        if (design->computers[i].domain_controller) {
            inside += cs_domain_within(design, cs_machine_domain(design, design->n_nodes + i),
                                       domain);
            count++;
        }
    }
    return count > 0 && inside == count;
}

int cs_controllers_domain(const struct cs_design *design)
{
    int found = CS_NONE;
    for (int domain = 0; domain < design->infrastructure.n_domains; domain++) {
        if (!cs_domain_within(design, domain, found) && has_all_controllers(design, domain) &&
            cs_twin_domain(design, domain) != domain) {
            found = domain;
        }
    }
    return found;
}

bool cs_names_pair_node(const struct cs_design *design, const struct cs_address *address,
                        enum cs_component_id service)
{
    if (address->is_virtual || cs_pair_node_on(design, address->computer) == CS_NONE) {
        return false;
    }
    bool moves = false;
    for (int i = 0; i < design->n_components; i++) {
        moves = moves || (design->components[i].type == service && cs_pair_runs(design, i));
    }
    return moves;
}
