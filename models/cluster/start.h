/* models/cluster/start.h: the cluster at time 0. Nothing is emitted. */
#ifndef CS_CLUSTER_START_H
#define CS_CLUSTER_START_H

#include "models/state.h"

/* Makes w->designed_props, in the arena. */
void cs_properties_index(struct cs_world *w, struct cs_arena *arena);

/* Gives the properties those values. */
void cs_properties_reset(struct cs_world *w);

/* Nodes, networks, roles and votes. */
void cs_cluster_reset(struct cs_world *w, uint64_t seed, uint32_t replication);

/* Posts the first heartbeats, renewals and polls, after everything has been reset. */
void cs_cluster_arm(struct cs_world *w);

#endif
