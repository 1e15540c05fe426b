/* Whether applications can use a database: see database.h. */
#include "models/actions/defects.h"
#include "models/pair/pair.h"
#include "models/sql/database.h"
#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/xprotect/computer.h"

/* Without it no query works, though the instance runs on. */
static bool has_lost_tempdb(const struct cs_world *w, int instance)
{
    const int tempdb = w->instances[instance].tempdb;
    return tempdb != CS_NONE && w->databases[tempdb].state == CS_DB_RECOVERY_PENDING;
}

static bool is_idle(const struct cs_world *w, int resource)
{
    return resource != CS_NONE && w->resources[resource].process == CS_PROC_WELL &&
           !w->resources[resource].serves;
}

int cs_database_idle_resource(const struct cs_world *w, int database)
{
    const struct cs_instance *it = &w->instances[w->instance_of[database]];
    const int disk = w->databases[database].own_disk - 1;
    return it->deployment == &cs_sql_clustered && is_idle(w, it->resource) &&
                   w->resources[it->resource].works
               ? it->resource
           : is_idle(w, disk) ? disk
                              : CS_NONE;
}

int cs_database_blocked_slot(const struct cs_world *w, int database, int machine)
{
    const struct cs_instance *it = &w->instances[w->instance_of[database]];
    const int computer = machine - w->design->n_nodes;
    const int slot = computer >= 0 ? cs_instance_slot(w, computer)
                     : it->deployment == &cs_sql_on_node && it->resource != CS_NONE
                         ? cs_resource_slot(w, it->resource, machine)
                         : CS_NONE;
    return slot != CS_NONE && cs_has_defect(w, slot, CS_DEFECT_BLOCK) ? slot : CS_NONE;
}

bool cs_lacks_login(const struct cs_world *w, int machine)
{
    return w->design->sql.n_groups > 0
               ? w->engines[machine].lacks_logins
               : w->g->n_unserving != 0 && machine < w->design->n_nodes &&
                     cs_resource_has(w, cs_sql_resource(w->design), machine, CS_DEFECT_LOGIN);
}

/* Why the instance on the machine serves nobody who reaches it; NULL. */
static const char *refusal_on(const struct cs_world *w, int database, int machine)
{
    const struct cs_database *it = &w->design->sql.databases[database];
    if (has_lost_tempdb(w, w->instance_of[database])) {
        return "tempdb is lost";
    }
    if (cs_lacks_login(w, machine)) {
        return "the login is missing";
    }
    if (cs_database_idle_resource(w, database) != CS_NONE ||
        (w->g->n_unserving != 0 && cs_database_blocked_slot(w, database, machine) != CS_NONE)) {
        return "its instance or disk serves nobody";
    }
    const int named = cs_named_replica_node(w->design);
    if (named != CS_NONE && named != machine) {
        return "no listener leads to its node";
    }
    return it->group != CS_NONE && w->availability[it->group].times_out ? "logins time out"
                                                                        : nullptr;
}

/* Whether it is found under the listener of another role, which is down or on another node. */
static bool lacks_listener(const struct cs_world *w, int database, int machine)
{
    const struct cs_instance *it = &w->instances[w->instance_of[database]];
    const struct cs_resource *all = w->design->resources;
    int name = it->network_name;
    return name != CS_NONE &&
           (it->resource == CS_NONE || all[it->resource].group != all[name].group) &&
           (!w->resources[name].works || w->resources[name].place != machine) &&
           !cs_is_system_database(w->design->sql.databases[database].name);
}

/* Whether the network separates a server outside the cluster from all that use its databases. */
static bool is_cut_off(const struct cs_world *w, int machine)
{
    const struct cs_design *design = w->design;
    const int network = design->computers[machine - design->n_nodes].network;
    if (network == CS_NONE) {
        return false; /* its applications can only be local */
    }
    bool is = !cs_machine_is_on(w, machine, network);
    for (int i = 0; (is || w->g->cuts != 0) && i < w->n_copies; i++) {
        const int user = cs_database_user(w, i);
        if (user != CS_NONE && cs_machines_talk(w, user, machine)) {
            return false;
        }
        is = is || user != CS_NONE;
    }
    return is;
}

int cs_database_user(const struct cs_world *w, int copy)
{
    const struct cs_copy *it = &w->copies[copy];
    bool uses = w->design->components[it->component].database != CS_NONE;
    return uses && cs_machine_runs(w, it->machine) ? it->machine : CS_NONE;
}

const char *cs_database_refusal(const struct cs_world *w, int database)
{
    int instance = w->instance_of[database];
    int machine = w->instance_runs[instance].on;
    if (machine != CS_NONE && w->instances[instance].deployment == &cs_sql_on_node &&
        !w->instance_runs[instance].worked) {
        return "its instance does not respond"; /* no resource shows that */
    }
    if (w->instances[instance].deployment == &cs_sql_standalone &&
        w->instance_runs[instance].worked && cs_machine_runs(w, machine) &&
        is_cut_off(w, machine)) {
        return "no application reaches its server";
    }
    return machine == CS_NONE                     ? nullptr
           : lacks_listener(w, database, machine) ? "the listener does not lead to its node"
                                                  : refusal_on(w, database, machine);
}

void cs_database_tell_access(struct cs_world *w, int database)
{
    const char *why = cs_database_refusal(w, database);
    uint64_t cause = w->kernel.state->cause;
    (void)cs_tell(w, (struct cs_record){.kind = CS_KIND_SET,
                                        .subject = w->names.database[database],
                                        .from = why != nullptr ? why : "logins and queries succeed",
                                        .to = why != nullptr ? "refused" : "accepted",
                                        .what = "Access",
                                        .rule = cs_provenance_name(CS_PROV_DERIVED)});
    cs_because(&w->kernel, cause);
}

void cs_databases_look_at_access(struct cs_world *w)
{
    for (int d = 0; d < w->design->sql.n_databases; d++) {
        struct cs_database_run *run = &w->databases[d];
        if (run->state == CS_DB_ONLINE && w->instance_runs[w->instance_of[d]].on != CS_NONE &&
            run->refuses_access != (cs_database_refusal(w, d) != nullptr)) {
            run->refuses_access = !run->refuses_access;
            cs_database_tell_access(w, d);
        }
    }
}

bool cs_database_usable(const struct cs_world *w, int database, int from)
{
    if (w->design->pair.present && cs_pair_has_second_sql(w, from)) {
        return !w->databases[database].damaged &&
               cs_database_blocked_slot(w, database, from) == CS_NONE;
    }
    int machine = cs_database_machine(w, database);
    if (machine == CS_NONE || w->databases[database].state != CS_DB_ONLINE ||
        w->databases[database].lacks_secondaries || refusal_on(w, database, machine) != nullptr) {
        return false;
    }
    struct cs_endpoint name = {.resource = (int16_t)cs_database_network_name(w, database),
                               .node = CS_NONE,
                               .computer = CS_NONE};
    return name.resource == CS_NONE ? cs_machines_talk(w, from, machine)
                                    : cs_endpoint_machine(w, name, from) == machine;
}

int cs_database_full_disk(const struct cs_world *w, int database)
{
    const struct cs_database *it = &w->design->sql.databases[database];
    return it->disk != CS_NONE && w->disks[it->disk].full           ? it->disk
           : it->log_disk != CS_NONE && w->disks[it->log_disk].full ? it->log_disk
                                                                    : CS_NONE;
}

bool cs_database_writable(const struct cs_world *w, int database)
{
    const struct cs_database_run *run = &w->databases[database];
    return !run->log_full && !run->log_is_held && !run->lacks_secondaries &&
           cs_database_full_disk(w, database) == CS_NONE;
}
