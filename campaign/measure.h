/* campaign/measure.h: what a campaign looks at in a run: who was without what, for how long, and
 * which failure it began with.
 *
 * The observer is the sink of a run's records. It keeps none of them, only for each the failure
 * that led to it: so the first record of an outage knows its cause. */
#ifndef CS_MEASURE_H
#define CS_MEASURE_H

#include "campaign/charges.h"
#include "campaign/places.h"
#include "campaign/pools.h"
#include "campaign/tally.h"
#include "models/state.h"

/* What is measured of a design: what people depend on, its roles with the cluster itself as the
 * last, its nodes, in this order. A role without resources serves nobody: it is none of them.
 * The role of SQL Server is also unavailable while one of its databases is. Live video that has a
 * target is also unavailable while some cameras are: see `camera` of the observer. */
struct cs_measures {
    const char **subjects;
    int n_clients;      /* of XProtect, then the databases that have a target */
    bool are_databases; /* XProtect has no client, so these are all of the databases */
    struct cs_measured_database {
        int service, role;     /* its own place, and that of its role; CS_NONE: it has none */
    } *databases;              /* by database of the design */
    bool has_database_outside; /* one that has a place, and no role */
    int n_roles, n_nodes;      /* 0: the cluster is only there because a design needs one */
    int n_services;            /* all three */
    int *groups;               /* by role, but for the cluster: its place in the design … */
    int *services; /* … and by group of the design its place here; CS_NONE: it is not here */
    int n_causes;  /* the design's hazards, then CS_CAUSE_OTHERS more */
    const struct cs_service_target **targets; /* by service; NULL: it has none */
    enum cs_failure_type *types;              /* by cause */
    int first_video, end_video; /* the clients of live video, if there is such a target */
    bool has_typed_limits;      /* a target has one for a type of failure */
    struct cs_pools pools; /* a "place" is a service, or n_services plus the number of a pool */
};

/* Causes that are no hazard. */
enum { CS_CAUSE_TIMELINE, CS_CAUSE_NONE, CS_CAUSE_OTHERS };

struct cs_measures *cs_measures_new(struct cs_arena *arena, const struct cs_world *w);

/* The same without pools, which an observer doesn't need. */
struct cs_measures *cs_measures_unpooled(struct cs_arena *arena, const struct cs_world *w);

/* The service of this name: as the trace has it ("group/SQL"), as reports say it ("role SQL"), or
 * without what it is; the cluster is also "cluster", and "Recording" is the first of
 * its servers. CS_NONE: there is none. */
int cs_measures_find(const struct cs_measures *measures, const char *name);

/* The pool at a place; NULL for a service. */
const struct cs_server_pool *cs_measures_pool(const struct cs_measures *measures, int place);

/* The services of a place: `*count` of them. `place` must outlive the result. */
const int *cs_measures_members(const struct cs_measures *measures, const int *place, int *count);

/* The design's target for a service as the trace names it; NULL: it has none. */
const struct cs_service_target *cs_target_of(const struct cs_design *design, const char *subject);

/* Adds the targets of the design, and which type of failure each cause is. */
void cs_targets_measure(struct cs_arena *arena, const struct cs_design *design,
                        struct cs_measures *measures);

struct cs_observer {
    const struct cs_world *w;
    const struct cs_measures *measures;
    struct cs_places service_places, resource_places, database_places,
        action_places;     /* of subjects */
    const bool *auxiliary; /* by resource */
    uint16_t *hazard_of;   /* by action: the hazard whose step it is, if it is one */
    struct cs_outage_run {
        bool out;
        bool offline;  /* of a role: it is not Online … */
        bool given_up; /* … since a failover was refused */
        uint16_t idle; /* … and so many of its resources do not work, whatever the cluster thinks */
        uint16_t cause;
        uint16_t full_cause;
        cs_time since;
        cs_time full_since;  /* of a recording whose standby overwrites its video; else 0 */
        cs_time overwritten; /* before that, at other rates */
        double full_rate;    /* seconds of video a second */
    } *services;
    struct cs_charges *charges; /* by service; NULL: the world emits no blockers */
    /* The recording server whose cameras stand for live video. CS_NONE, at first: any that is
     * missing counts, which tells the worst camera's outage, but not its downtime a year. */
    int camera;
    int nodes_up;
    cs_time alone_since; /* fewer than two nodes are Up; CS_NEVER: there are two */
    uint16_t *causes;    /* by record: which failure led to it */
    size_t room;
    cs_time from; /* what was before does not count: the end of the warm-up */
    uint32_t replication;
    bool counts;   /* outages go to the sample */
    bool is_copy;  /* a run beside the plain course of a replication: it has no periods */
    double weight; /* of one that ends now */
    struct cs_sample *sample; /* takes what is found */
    /* NULL, or what is called with each outage of a service that has ended. */
    void (*on_outage)(void *context, int service, cs_time from, cs_time to);
    void *context;
};

/* An observer of the world's runs; call cs_observer_free for what grows. */
struct cs_observer *cs_observer_new(struct cs_arena *arena, struct cs_world *w,
                                    const struct cs_measures *measures);
void cs_observer_free(struct cs_observer *observer);

/* A run begins: looks at how everything stands. What is found goes to `sample`. */
void cs_observer_begin(struct cs_observer *observer, struct cs_sample *sample, cs_time from,
                       uint32_t replication);

/* The sink. */
void cs_observer_see(void *observer, const struct cs_record *record);

/* The run is over: whoever is without something has been so until now. */
void cs_observer_end(struct cs_observer *observer, cs_time at);

#endif
