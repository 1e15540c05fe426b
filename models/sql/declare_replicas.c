/* The head of a trace, as far as it is about availability groups. */
#include "models/declare.h"
#include "models/sql/engine.h"
#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/sql/synchronization.h"

#define EACH_REPLICA(g, k, w)                                                                      \
    for (int g = 0; (g) < (w)->design->sql.n_groups; (g)++)                                        \
        for (int k = 0; (k) < (w)->design->sql.groups[g].n_replicas; (k)++)

static const char *replica_name(const struct cs_world *w, int g, int k)
{
    return w->names.replica[g * CS_REPLICAS_MAX + k];
}

static const char *copy_name(const struct cs_world *w, uint32_t d, int k)
{
    return w->names.replica_database[d * CS_REPLICAS_MAX + (uint32_t)k];
}

void cs_declare_replicas(struct cs_world *w)
{
    CS_EACH_NODE(n, cs_replica_nodes(w->design))
    {
        cs_declare_one(w, w->names.engine[n], w->names.node[n], "engine");
    }
    EACH_REPLICA(g, k, w)
    {
        cs_declare_one(w, replica_name(w, g, k),
                       w->names.resource[w->design->sql.groups[g].resource], "replica");
        CS_EACH_DATABASE(d, w, g)
        {
            cs_declare_one(w, copy_name(w, d, k), replica_name(w, g, k), "replica-database");
        }
    }
}

void cs_set_replicas(struct cs_world *w)
{
    const struct cs_design *design = w->design;
    if (design->sql.n_groups > 0) {
        cs_set_timings(w, w->names.instances[0], CS_SCOPE_SQL, design->sql.timings);
    }
    CS_EACH_NODE(n, cs_replica_nodes(design))
    {
        cs_set_unusual(w, w->names.engine[n], "HasLogins", !cs_lacks_logins(design, n), 1,
                       design->file);
    }
    EACH_REPLICA(g, k, w)
    {
        const struct cs_replica *it = &design->sql.groups[g].replicas[k];
        cs_set_text(w, replica_name(w, g, k), "AvailabilityMode",
                    cs_availability_modes[it->is_synchronous], CS_PROV_GIVEN, design->file);
        cs_set_text(w, replica_name(w, g, k), "FailoverMode", cs_failover_modes[it->is_automatic],
                    CS_PROV_GIVEN, design->file);
        if (it->suspended_for > 0) {
            cs_set_value(w, replica_name(w, g, k), "SuspendedFor", it->suspended_for, CS_PROV_GIVEN,
                         design->file);
        }
    }
}

void cs_link_replicas(struct cs_world *w)
{
    EACH_REPLICA(g, k, w)
    {
        cs_link(w, replica_name(w, g, k), "on",
                w->names.node[w->design->sql.groups[g].replicas[k].node]);
        CS_EACH_DATABASE(d, w, g)
        {
            cs_link(w, copy_name(w, d, k), "copy-of", w->names.database[d]);
        }
    }
}

void cs_replica_states(struct cs_world *w)
{
    CS_EACH_NODE(n, cs_replica_nodes(w->design))
    {
        cs_starts(w, w->names.engine[n], cs_engine_state_name(w->engines[n].state));
    }
    EACH_REPLICA(g, k, w)
    {
        cs_starts(w, replica_name(w, g, k),
                  cs_replica_role_name(w->availability[g].replicas[k].role));
        CS_EACH_DATABASE(d, w, g)
        {
            cs_starts(w, copy_name(w, d, k),
                      cs_sync_state_name(cs_replica_database(w, d, k)->state));
        }
    }
}
