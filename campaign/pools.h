/* campaign/pools.h: services that several machines provide, such as recording, and which of these
 * machines are alike. A pool is counted as one service with the mean of its members.
 *
 * Servers are alike if the design gives them the same targets, durations, failure rates, types of
 * fault domain and takeovers (campaign/takeovers.h). Their names don't matter; without a standby,
 * nor does which of two equal rooms they are in. The place of a workstation does matter: it decides
 * what a cut link does. */
#ifndef CS_POOLS_H
#define CS_POOLS_H

#include "models/state.h"

struct cs_server_pool {
    const char *id;   /* of all of its type "client/Recording"; of some, that of the first member */
    const char *name; /* "Recording (each of 24 servers)", "Recording on REC2 or REC3" */
    const char *machine; /* "server", "workstation" */
    const int *members;  /* services (campaign/measure.h), ascending */
    int n_members;
    /* By cause: the one that it is counted with. The same failure of each member's own machine is
     * one cause. */
    const int *causes;
    const bool *is_own;       /* by cause: it is such a failure */
    const bool *strikes_some; /* by cause: a fault domain fails that has only some members */
    int whole;     /* the pool of all of its type: itself, or the one that it is a class of */
    int n_classes; /* these follow it; 0: its members are alike */
};

struct cs_pools {
    const struct cs_server_pool *list;
    int count;
    const int *class_of; /* by service: the pool of those that are like it; CS_NONE: it is alone */
    uint64_t digest;     /* of who is in which pool */
};

/* The pools of the world's design. They are the arena's. */
struct cs_measures;
struct cs_pools cs_pools_find(struct cs_arena *arena, const struct cs_world *w,
                              const struct cs_measures *measures);

/* Whether the limits are the same. Either may be NULL. */
bool cs_is_same_target(const struct cs_service_target *a, const struct cs_service_target *b);

#endif
