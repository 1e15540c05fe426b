/* models/xprotect/supervisor.h: who runs a component, and who holds an address. Each answer is a
 * struct cs_supervisor in a file of its own. Copies are given by their place in w->copies. */
#ifndef CS_SUPERVISOR_H
#define CS_SUPERVISOR_H

#include "models/state.h"

struct cs_supervisor {
    /* Whether the copy, which is installed on a machine that runs, should have a process. */
    bool (*wants)(const struct cs_world *w, int copy);
    /* The machine that holds the address, as far as machine `from` knows; CS_NONE. */
    int (*holder)(const struct cs_world *w, struct cs_endpoint address, int from);

    /* Whether the copy's process is the supervisor's own, and not one that Windows has started.
     * NULL for Windows itself. */
    bool (*runs)(const struct cs_world *w, int copy);

    /* The rest is NULL unless the supervisor keeps a state of the process. */
    /* Whether that process hangs, or serves nobody. */
    bool (*hangs)(const struct cs_world *w, int copy);
    /* Somebody has stopped or started the copy's Windows service behind the supervisor's back. */
    void (*stopped)(struct cs_world *w, int copy, const char *why);
    void (*started)(struct cs_world *w, int copy);
};
extern const struct cs_supervisor cs_by_cluster, cs_by_windows, cs_by_pair;

/* A resource that is only planned leaves its component to Windows. */
static inline const struct cs_supervisor *cs_supervisor_of(const struct cs_world *w, int copy)
{
    int resource = w->copies[copy].resource;
    return resource != CS_NONE && !w->resources[resource].absent ? &cs_by_cluster
           : w->copies[copy].is_mirrored                         ? &cs_by_pair
                                                                 : &cs_by_windows;
}

static inline const struct cs_supervisor *cs_supervisor_of_address(struct cs_endpoint address)
{
    return address.resource != CS_NONE ? &cs_by_cluster
           : address.is_virtual        ? &cs_by_pair
                                       : &cs_by_windows;
}

/* by_cluster.c: finds out where names and addresses answer, for the time of cs_machines_look. */
void cs_cluster_addresses_look(struct cs_world *w);

#endif
