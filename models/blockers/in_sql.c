/* Blockers in the instances of SQL Server, in availability groups and in databases. */
#include "models/actions/defects.h"
#include "models/blockers/walk.h"
#include "models/cluster/network.h"
#include "models/pair/pair.h"
#include "models/sql/database.h"
#include "models/sql/hosting.h"
#include "models/sql/instance.h"
#include "models/sql/replicas.h"
#include "models/sql/synchronization.h"
#include "models/xprotect/computer.h"

/* ---- Availability groups ---- */

/* SQL Server on a running node with replicas. A fault can name the node or a group's resource. */
static bool engine_blocks(struct cs_walk *walk, int node, int resource)
{
    const struct cs_world *w = walk->w;
    uint8_t state = w->engines[node].state;
    if (!cs_host_runs(w, node) || (state != CS_ENGINE_STOPPED && state != CS_ENGINE_HUNG)) {
        return false;
    }
    const struct cs_suspects own = CS_ON(CS_M_NODE, node, CS_V_KILL_INSTANCE, CS_V_HANG_INSTANCE);
    return cs_blame(walk, true, w->names.engine[node],
                    cs_standing_action(w, own) != CS_NONE
                        ? own
                        : CS_ON(CS_M_RESOURCE, resource, CS_V_KILL_SERVICE, CS_V_HANG_SERVICE));
}

/* One replica's copy of a database. Returns whether it has lost its disk. */
static bool copy_blocks(struct cs_walk *walk, uint32_t d, int replica, int node)
{
    const struct cs_replica_database_run *copy = cs_replica_database(walk->w, d, replica);
    const char *name = walk->w->names.replica_database[d * CS_REPLICAS_MAX + (uint32_t)replica];
    (void)cs_blame(walk, copy->is_suspended || copy->is_removed, name,
                   CS_ON_BOTH(CS_M_NODE, node, CS_M_DATABASE, (int)d, CS_V_SUSPEND_DATABASE,
                              CS_V_REMOVE_DATABASE, CS_V_REMOVE_REPLICA));
    return cs_blame(walk, copy->lacks_disk, name,
                    CS_ON_BOTH(CS_M_NODE, node, CS_M_DATABASE, (int)d, CS_V_FAIL_REPLICA_DISK));
}

/* A secondary that runs, but may not take over. */
static void secondary_blocks(struct cs_walk *walk, int group, int k)
{
    const struct cs_world *w = walk->w;
    const struct cs_availability_group *it = &w->design->sql.groups[group];
    const struct cs_replica *replica = &it->replicas[k];
    const int mark = walk->count;
    bool lacks_disk = false;
    CS_EACH_DATABASE(d, w, group)
    {
        lacks_disk |= copy_blocks(walk, d, k, replica->node);
    }
    enum cs_blocker_id reason = lacks_disk                               ? CS_B_REPLICA_NO_DISK
                                : !cs_commits_synchronously(w, group, k) ? CS_B_REPLICA_ASYNCHRONOUS
                                : cs_replica_is_ready(w, group, k)       ? CS_B_REPLICA_MANUAL
                                                                         : CS_B_REPLICA_BEHIND;
    (void)cs_explain(walk, mark, reason, w->names.resource[it->resource],
                     w->names.node[replica->node]);
}

void cs_replicas_block(struct cs_walk *walk, int group)
{
    const struct cs_world *w = walk->w;
    const struct cs_availability_group *it = &w->design->sql.groups[group];
    const int last = w->availability[group].last_primary;
    if (w->availability[group].needs_force) {
        (void)cs_block(walk, CS_B_REPLICA_FORCED_QUORUM, w->names.resource[it->resource], nullptr);
        return;
    }
    bool has_secondary = false; /* that could take over */
    for (int k = 0; k < it->n_replicas; k++) {
        has_secondary |= k != last && cs_replica_can_open(w, group, it->replicas[k].node);
    }
    for (int k = 0; k < it->n_replicas; k++) {
        const int node = it->replicas[k].node, mark = walk->count;
        if (!cs_has(w->g->authority, node)) {
            if (cs_has(cs_automatic_nodes(w, group), node)) {
                (void)cs_node_blocks(walk, node);
            }
        } else if (cs_resource_has(w, it->resource, node, CS_DEFECT_START)) {
            continue; /* whatever the replica's state, the resource would not start there */
        } else if (engine_blocks(walk, node, it->resource)) {
            (void)cs_explain(walk, mark, CS_B_INSTANCE_DOWN, w->names.engine[node], nullptr);
        } else if (k != last && !has_secondary && w->engines[node].state == CS_ENGINE_RUNNING) {
            secondary_blocks(walk, group, k);
        }
    }
}

static void endpoint_blocks(struct cs_walk *walk, int node)
{
    (void)cs_blame(walk, walk->w->engines[node].is_blocked, walk->w->names.engine[node],
                   CS_ON(CS_M_NODE, node, CS_V_BLOCK_ENDPOINT));
}

/* The primary refuses work because of its secondaries. */
static void synchronization_blocks(struct cs_walk *walk, int d, enum cs_blocker_id reason)
{
    const struct cs_world *w = walk->w;
    const int group = w->design->sql.databases[d].group, mark = walk->count;
    const struct cs_availability_group *it = &w->design->sql.groups[group];
    const int primary = w->availability[group].last_primary;
    endpoint_blocks(walk, it->replicas[primary].node);
    for (int k = 0; k < it->n_replicas; k++) {
        const int node = it->replicas[k].node;
        if (k != primary &&
            (w->availability[group].replicas[k].is_synchronous || reason == CS_B_REPLICA_LOG)) {
            (void)cs_node_blocks(walk, node);
            (void)engine_blocks(walk, node, it->resource);
            endpoint_blocks(walk, node);
            (void)cs_path_blocks(walk, it->replicas[primary].node, node);
            (void)copy_blocks(walk, (uint32_t)d, k, node);
        }
    }
    cs_keep_faults(walk, mark);
    (void)cs_explain(walk, mark, reason, w->names.database[d], nullptr);
}

/* ---- Instances ---- */

static bool files_block(struct cs_walk *walk, uint32_t d, int machine)
{
    const struct cs_design *design = walk->w->design;
    const struct cs_database *database = &design->sql.databases[d];
    const int mark = walk->count, own_disk = walk->w->databases[d].own_disk - 1;
    if (own_disk != CS_NONE && !walk->w->resources[own_disk].works && !database->is_system) {
        (void)cs_resource_blocks(walk, own_disk);
    } else if (database->disk != CS_NONE && machine < design->n_nodes) {
        (void)cs_disk_blocks(walk, database->disk, machine);
        if (cs_loose_disk(design, database->log_disk) != CS_NONE) {
            (void)cs_disk_blocks(walk, database->log_disk, machine);
        }
    } else if (database->group != CS_NONE) {
        (void)copy_blocks(walk, d, cs_replica_on(&design->sql.groups[database->group], machine),
                          machine);
    } else if (database->share_on != CS_NONE) {
        (void)cs_server_blocks(walk, design->n_nodes + database->share_on, machine);
    }
    return walk->count > mark;
}

bool cs_instance_blocks(struct cs_walk *walk, int resource, int node)
{
    const struct cs_world *w = walk->w;
    const int instance = cs_instance_as(w, resource);
    if (instance == CS_NONE || instance < w->design->sql.n_groups) {
        return instance != CS_NONE && engine_blocks(walk, node, resource);
    }
    bool blocks = false;
    CS_EACH_DATABASE(d, w, instance)
    {
        blocks |= w->design->sql.databases[d].is_system && files_block(walk, d, node);
    }
    return blocks;
}

/* An instance on a computer or on the pair. */
static void unclustered_blocks(struct cs_walk *walk, int instance, int from)
{
    const struct cs_world *w = walk->w;
    const int computer = w->instances[instance].computer, mark = walk->count;
    const enum cs_process process = cs_standalone_process(w, instance);
    bool is_mirrored = w->instances[instance].deployment == &cs_sql_mirrored;
    if (process != CS_PROC_KILLED && process != CS_PROC_HUNG) {
        (void)(is_mirrored ? cs_pair_blocks(walk)
                           : cs_server_blocks(walk, w->design->n_nodes + computer, from));
        return;
    }
    const struct cs_suspects suspects = CS_ON(CS_M_COMPUTER, is_mirrored ? CS_NONE : computer,
                                              CS_V_KILL_SERVICE, CS_V_HANG_SERVICE);
    const int slot = cs_instance_slot(w, computer);
    const bool has_failed = !is_mirrored && process == CS_PROC_KILLED &&
                            cs_failed_start_blocks(walk, slot, CS_B_NO_START, w->names.instance);
    (void)cs_blame(walk, !has_failed || cs_standing_action(w, suspects) != CS_NONE,
                   w->names.instance, suspects);
    if (process == CS_PROC_HUNG && w->design->infrastructure.monitoring == CS_MONITORING_NONE) {
        (void)cs_explain(walk, mark, is_mirrored ? CS_B_PAIR_HANG : CS_B_HANG_OUTSIDE,
                         w->names.instance, nullptr);
    } else if (!is_mirrored && w->design->pair.present) {
        (void)cs_explain(walk, mark, CS_B_PAIR_SQL, w->names.computer[computer], nullptr);
    }
}

/* The instance doesn't work. */
static void process_blocks(struct cs_walk *walk, int instance, int from)
{
    const struct cs_world *w = walk->w;
    const struct cs_instance *it = &w->instances[instance];
    if (it->deployment == &cs_sql_clustered) {
        (void)cs_resource_blocks(walk, it->resource);
    } else if (it->deployment != &cs_sql_on_node) {
        unclustered_blocks(walk, instance, from);
    } else if (!cs_machine_blocks(walk, it->node) &&
               !engine_blocks(walk, it->node, w->design->sql.groups->resource)) {
        (void)cs_block(walk, CS_B_RECOVERING, w->names.engine[it->node], nullptr);
    }
}

/* ---- Databases ---- */

static void writes_block(struct cs_walk *walk, int d)
{
    const struct cs_world *w = walk->w;
    const int disk = cs_database_full_disk(w, d);
    int mark = walk->count;
    if (cs_blame(walk, w->databases[d].log_full, w->names.database[d],
                 CS_ON(CS_M_DATABASE, d, CS_V_FILL_LOG))) {
        (void)cs_explain(walk, mark, CS_B_LOG_FULL, w->names.database[d], nullptr);
    }
    mark = walk->count;
    if (disk != CS_NONE &&
        cs_blame(walk, true, w->names.disk[disk], CS_ON(CS_M_DISK, disk, CS_V_FILL_DISK))) {
        (void)cs_explain(walk, mark, CS_B_DISK_FULL, w->names.disk[disk], nullptr);
    }
    if (w->databases[d].log_is_held) {
        synchronization_blocks(walk, d, CS_B_REPLICA_LOG);
    }
}

/* Whether the cluster restarts or moves SQL Server when the database loses its files. */
static bool is_watched(const struct cs_world *w, int d)
{
    const struct cs_database *database = &w->design->sql.databases[d];
    if (database->group != CS_NONE) {
        return cs_resource_prop(w, w->instances[database->group].resource, CS_P_DB_FAILOVER) != 0;
    }
    return database->disk != CS_NONE && w->disks[database->disk].clustered &&
           w->databases[d].own_disk == 0;
}

/* `machine` runs its instance, or is CS_NONE. */
static void state_blocks(struct cs_walk *walk, int d, int machine)
{
    const struct cs_world *w = walk->w;
    const struct cs_database_run *run = &w->databases[d];
    const char *name = w->names.database[d];
    const int mark = walk->count;
    if (cs_blame(walk, run->damaged, name, CS_ON(CS_M_DATABASE, d, CS_V_DAMAGE_DATABASE))) {
        bool is_unknown = w->design->unknown[CS_UNKNOWN_BACKUPS];
        (void)cs_explain(walk, mark, is_unknown ? CS_B_DATABASE_UNKNOWN : CS_B_DATABASE, name,
                         nullptr);
    }
    if (machine == CS_NONE || run->state == CS_DB_ONLINE) {
        return;
    }
    const int files = walk->count;
    bool lacks_files = files_block(walk, (uint32_t)d, machine);
    if (run->state == CS_DB_RECOVERY_PENDING &&
        (!lacks_files ||
         (!is_watched(w, d) && !cs_found_trait(walk, files, CS_BLOCKS_EVERY_NODE)))) {
        (void)cs_explain(walk, files, CS_B_RECOVERY_PENDING, name, nullptr);
    } else if (walk->count == mark) {
        (void)cs_block(walk, CS_B_RECOVERING, name, nullptr);
    }
}

/* The ways of all applications to a server outside the cluster. */
static void isolation_blocks(struct cs_walk *walk, int machine)
{
    const struct cs_design *design = walk->w->design;
    const int network = design->computers[machine - design->n_nodes].network;
    if (network == CS_NONE || cs_link_blocks(walk, machine, network)) {
        return;
    }
    for (int i = 0; i < walk->w->n_copies; i++) {
        (void)cs_path_blocks(walk, cs_database_user(walk->w, i), machine);
    }
}

/* The way from an application to the database. `machine` runs its instance, or is CS_NONE. */
static void access_blocks(struct cs_walk *walk, int d, int machine, int from)
{
    const struct cs_world *w = walk->w;
    const struct cs_instance *instance = &w->instances[w->instance_of[d]];
    const int group = w->design->sql.databases[d].group, mark = walk->count;
    if (machine != CS_NONE && cs_lacks_login(w, machine)) {
        const char *name = (w->design->sql.n_groups > 0 ? w->names.engine : w->names.node)[machine];
        (void)cs_blame(walk, true, name, CS_ON(CS_M_NODE, machine, CS_V_REMOVE_LOGIN));
        (void)cs_explain(walk, mark, CS_B_REPLICA_LOGIN, name, nullptr);
    }
    const int idle = machine == CS_NONE ? CS_NONE : cs_database_idle_resource(w, d);
    if (idle != CS_NONE) {
        (void)cs_resource_blocks(walk, idle);
    }
    const int blocked = machine == CS_NONE ? CS_NONE : cs_database_blocked_slot(w, d, machine);
    if (blocked != CS_NONE) {
        (void)cs_unserving_blocks(walk, blocked,
                                  machine < w->design->n_nodes
                                      ? w->names.resource[blocked / w->design->n_nodes]
                                      : w->names.instance);
    }
    if (group != CS_NONE && w->availability[group].times_out) {
        (void)cs_block(walk, CS_B_REPLICA_TIMEOUT, w->names.resource[instance->resource], nullptr);
    }
    if (from == CS_NONE && machine != CS_NONE && instance->deployment == &cs_sql_standalone &&
        w->databases[d].refuses_access) {
        isolation_blocks(walk, machine);
    }
    const int named = cs_named_replica_node(w->design);
    if (named != CS_NONE && machine != CS_NONE && machine != named) {
        (void)cs_block(walk, CS_B_REPLICA_UNNAMED, w->names.database[d], w->names.node[named]);
    }
    if (instance->network_name == CS_NONE) {
        (void)(machine != CS_NONE && instance->deployment == &cs_sql_standalone
                   ? cs_server_blocks(walk, machine, from)
                   : cs_path_blocks(walk, from, machine));
        return;
    }
    const struct cs_endpoint name = {(int16_t)instance->network_name, CS_NONE, CS_NONE, 0};
    const int found = cs_address_blocks(walk, name, from);
    const int home = instance->deployment == &cs_sql_on_node ? instance->node : machine;
    if (w->resources[name.resource].works && found != CS_NONE && home != CS_NONE && found != home) {
        (void)cs_block(walk, group == CS_NONE ? CS_B_REPLICA_NONE : CS_B_REPLICA_APART,
                       w->names.database[d], w->names.node[found]);
    }
}

bool cs_database_blocks(struct cs_walk *walk, int database, int from, bool writes)
{
    const struct cs_world *w = walk->w;
    const int mark = walk->count, instance = w->instance_of[database];
    if (writes) {
        writes_block(walk, database);
    }
    if (from != CS_NONE && cs_database_usable(w, database, from)) {
        return walk->count > mark;
    }
    const int machine = cs_database_machine(w, database);
    if (machine == CS_NONE) {
        process_blocks(walk, instance, from);
    } else if (w->databases[database].lacks_secondaries) {
        synchronization_blocks(walk, database, CS_B_REPLICA_REQUIRED);
    }
    CS_EACH_DATABASE(d, w, instance)
    {
        if ((int)d == database || (w->design->sql.databases[d].is_tempdb &&
                                   w->databases[d].state == CS_DB_RECOVERY_PENDING)) {
            state_blocks(walk, (int)d, machine);
        }
    }
    access_blocks(walk, database, machine, from);
    return walk->count > mark;
}
