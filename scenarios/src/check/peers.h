/* scenarios/src/check/peers.h: the machines that take over from each other: the nodes of the
 * cluster, or those of Management Server Failover. They are numbered from 0. */
#ifndef CS_CHECK_PEERS_H
#define CS_CHECK_PEERS_H

#include "models/design/design.h"

int cs_count_peers(const struct cs_design *design);
const char *cs_peer_name(const struct cs_design *design, int peer);

/* Its innermost fault domain; CS_NONE. */
int cs_peer_domain(const struct cs_design *design, int peer);

/* Those inside the fault domain, a bit for each. */
cs_nodes cs_peers_in(const struct cs_design *design, int domain);

/* Whether the domain has some peers and not all: the design is meant to survive its loss. */
bool cs_splits_peers(const struct cs_design *design, int domain);

/* The innermost such domain from this one, which may be CS_NONE, outwards; CS_NONE. */
int cs_splitting_domain(const struct cs_design *design, int domain);

/* The fault domain of the same type in which another peer is; else `domain` itself. */
int cs_twin_domain(const struct cs_design *design, int domain);

/* The outermost fault domain that has all domain controllers, although a peer is in another one of
 * its type; CS_NONE. */
int cs_controllers_domain(const struct cs_design *design);

/* Whether the address is that of one node of the pair, although the service moves between both. */
bool cs_names_pair_node(const struct cs_design *design, const struct cs_address *address,
                        enum cs_component_id service);

#endif
