/* models/xprotect/components.h: the parts of XProtect: their copies on nodes and computers. */
#ifndef CS_COMPONENTS_H
#define CS_COMPONENTS_H

#include "models/state.h"
#include "models/xprotect/computer.h"

/* To be called when something has changed that software can notice: about a resource (its process,
 * its place, its work), or about a copy, which was in the state `before`. */
void cs_resource_noticed(struct cs_world *w, int resource);
void cs_copy_noticed(struct cs_world *w, int copy, uint8_t before);

/* The same when the copy has begun or ceased to serve, in whatever state. */
void cs_copy_changed(struct cs_world *w, int copy);

/* Something may have changed about the copy of w->only_recorder, or its computer. Returns whether
 * that concerns nothing else; false for CS_NONE. */
bool cs_recorder_noticed(struct cs_world *w, int copy);

/* A computer has taken a row. Of one that only records, nobody else's software takes notice. */
void cs_computer_noticed(struct cs_world *w, int computer);

void cs_components_index(struct cs_world *w, struct cs_arena *arena); /* copies and clients */
void cs_components_reset(struct cs_world *w, uint64_t seed, uint32_t replication);
/* Looks at the copies that may notice something new, and at their clients: posts what has changed
 * for them, emits the clients' work. To be called after an event that emitted anything. */
void cs_components_look(struct cs_world *w);
/* The copy of a component on a machine; CS_NONE. */
static inline int cs_copy_on(const struct cs_world *w, int component, int machine)
{
    return w->copy_on[component * (w->design->n_nodes + w->design->n_computers) + machine];
}
static inline int cs_copy_machine(const struct cs_world *w, int copy)
{
    return w->copies[copy].machine;
}
/* The first component of a type; CS_NONE. */
static inline int cs_component_of_type(const struct cs_world *w, enum cs_component_id type)
{
    return w->of_type[type];
}
/* Whether a copy's process is there (Running, Waiting, StandingIn, LoggedOut), and whether it does
 * its work (Running, StandingIn). */
bool cs_copy_runs(const struct cs_world *w, int copy);
static inline bool cs_copy_works(const struct cs_world *w, int copy)
{
    uint8_t state = w->copy_runs[copy].state;
    int machine = cs_copy_machine(w, copy);
    return (state == CS_COPY_RUNNING || state == CS_COPY_STANDING_IN) &&
           cs_machine_runs(w, machine); /* which may have gone down at this instant */
}
/* The copy of IIS that hosts the copy; CS_NONE. */
int cs_copy_host(const struct cs_world *w, int copy);
/* Whether its process, or that of its host, hangs or serves nobody. */
bool cs_copy_is_stuck(const struct cs_world *w, int copy);
/* Its process is there: one that starts has one. */
static inline bool cs_copy_is_up(const struct cs_world *w, int copy)
{
    return cs_copy_runs(w, copy) || w->copy_runs[copy].state == CS_COPY_STARTING;
}
/* What the Service Control Manager does for a person or a tool: false when there is nothing to do.
 * A service that the cluster runs ends behind its back, and is the cluster's again when it runs
 * again before the cluster has noticed. */
bool cs_copy_stop(struct cs_world *w, int copy, const char *why);
bool cs_copy_start(struct cs_world *w, int copy);
void cs_copy_restart(struct cs_world *w, int copy); /* stops, and starts again */
void cs_copy_install(struct cs_world *w, int copy);
void cs_copy_remove(struct cs_world *w, int copy);
/* The StartTime that its next start will draw, in microseconds. */
cs_time cs_copy_next_start_time(const struct cs_world *w, int copy);
/* Whether what the resource stands for is installed on the node, as far as the design says. */
bool cs_service_installed(const struct cs_world *w, int resource, int node);
/* The cluster brings the resource online on the node: an instance that Windows runs there is
 * stopped before (5.7.d). */
void cs_service_taken(struct cs_world *w, int resource, int node);
/* Where a copy looks for the Management Server: at its own address of it; who is no part of
 * XProtect at the service address (X35). */
struct cs_endpoint cs_copy_manager(const struct cs_world *w, int copy);
/* The machine whose Management Server works and is found at `target`; CS_NONE. */
int cs_manager_at(const struct cs_world *w, struct cs_endpoint target, int from);
/* Whether tokens are issued there: its Identity Provider works, or the design has none. */
bool cs_identity_works_on(const struct cs_world *w, int machine);

/* What a component with a database needs besides that: writes; a login in SQL Server; to be the
 * registered Management Server; the version of the database. */
bool cs_component_must_write(enum cs_component_id type);
bool cs_copy_may_log_in(const struct cs_world *w, int copy);
bool cs_copy_is_unregistered(const struct cs_world *w, int copy);
bool cs_copy_has_version(const struct cs_world *w, int copy);

#endif
