/* models/sql/replicas.h: availability groups: which replica is the primary, and which may become
 * it. The cluster runs a group as a resource, whose process stands for the primary role. Groups
 * are given by their place in the design's list, replicas by their place in the group. */
#ifndef CS_SQL_REPLICAS_H
#define CS_SQL_REPLICAS_H

#include "models/state.h"

const char *cs_replica_role_name(enum cs_replica_role role);

/* The size of the cast AVAILABILITY; 0 without groups. */
int cs_availability_actors(const struct cs_design *design);
void cs_availability_reset(struct cs_world *w, uint64_t seed, uint32_t replication);
void cs_availability_clock(struct cs_world *w, uint32_t actor, uint8_t trigger);

/* To be called after an event that emitted anything, before cs_databases_look. */
void cs_availability_look(struct cs_world *w);

/* The replica that has the primary role, whether or not it works; CS_NONE. */
int cs_primary_of(const struct cs_world *w, int group);

/* Whether the replica has every commit, and may take over without force (A30). */
bool cs_replica_is_complete(const struct cs_world *w, int group, int replica);

/* The node of the last primary and those of its automatic partners, by their present modes. */
cs_nodes cs_automatic_nodes(const struct cs_world *w, int group);

/* SQL Server keeps the possible owners of its resource up to date (A5). */
void cs_set_owners(struct cs_world *w, int g);

/* Whether a replica on the node can be made the primary by a command. */
bool cs_takes_commands(const struct cs_world *w, int node);

typedef bool cs_replica_test(const struct cs_world *w, int group, int replica);

/* The replica that a person would fail over to: a complete one, else of those that pass
 * `may_force`, which may be NULL, the one that loses least. CS_NONE. */
int cs_best_replica(const struct cs_world *w, int group, cs_replica_test *may_force);

/* Whether the Online call of the group's resource succeeds on the node. */
bool cs_replica_can_open(const struct cs_world *w, int group, int node);

/* The resource has come online: its node has the primary. */
void cs_replica_opened(struct cs_world *w, int group);

/* Lets the replica take over at its next Online call, and makes its node a possible owner. */
void cs_replica_invite(struct cs_world *w, int group, int replica, bool may_lose);

#endif
