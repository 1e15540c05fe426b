/* models/design/availability.h: the Always On availability groups of a design. Part of design.h.
 * A… are the facts of docs/specification/availability-facts.md. */
#ifndef CS_DESIGN_AVAILABILITY_H
#define CS_DESIGN_AVAILABILITY_H

#include <stdint.h>

#include "sim/base/dist.h"

enum { CS_REPLICAS_MAX = 9 }; /* of one group (A2) */

struct cs_replica {
    int node;
    bool is_synchronous;     /* SYNCHRONOUS_COMMIT */
    bool is_automatic;       /* AUTOMATIC failover; only with synchronous commit */
    bool lacks_logins;       /* the instance on its node doesn't know the application's account */
    bool is_found_suspended; /* "State": it stays so only until the repair */
    bool falls_behind;       /* commit is asynchronous, and it can't keep up with the log */
    bool has_unrated_link;   /* the same is unknown: video without a bit rate shares its link */
    cs_time suspended_for;   /* data movement, when the run begins; 0: it is not suspended */
};

struct cs_availability_group {
    int resource; /* of type SQL Server Availability Group */
    /* The Network Name under which clients look for its databases: its own, else that of the first
     * group that has one (A43); CS_NONE if none has. */
    int listener;
    struct cs_replica replicas[CS_REPLICAS_MAX];
    int n_replicas;
    int primary; /* place among the replicas, when the run begins */
};

/* The place of the replica on the node; CS_NONE. */
int cs_replica_on(const struct cs_availability_group *group, int node);

/* The possible owners of the role while that replica is the primary: its node, and those of its
 * automatic partners (A5, A26). */
uint64_t cs_automatic_owners(const struct cs_availability_group *group, int primary);

/* Whether the first primary has such a partner. */
bool cs_has_automatic_partner(const struct cs_availability_group *group);

#endif
