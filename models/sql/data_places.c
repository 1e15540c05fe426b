/* models/sql/data_places.c: see data_places.h. */
#include "models/sql/data_places.h"

#include <string.h>

#include "models/actions/hazards.h"
#include "models/sql/hosting.h"

static const struct cs_data_place unknown = {.type = CS_PLACE_UNKNOWN, .index = CS_NONE};

/* ---- Places ---- */

static bool is_on_host(const struct cs_design *design, int machine)
{
    return cs_domain_around(design, cs_machine_domain(design, machine), CS_DOMAIN_HOST) != CS_NONE;
}

struct cs_data_place cs_machine_place(const struct cs_design *design, int machine)
{
    const struct cs_hypervisor *hypervisor = &design->infrastructure.hypervisor;
    if (is_on_host(design, machine) && hypervisor->shared_datastore) {
        return (struct cs_data_place){CS_PLACE_STORAGE, CS_NONE, machine + 1};
    }
    /* What can start on another host has its disks on none of them. */
    return is_on_host(design, machine) && hypervisor->restarts
               ? unknown
               : (struct cs_data_place){.type = CS_PLACE_MACHINE, .index = machine};
}

struct cs_data_place cs_database_place(const struct cs_design *design, int database)
{
    const struct cs_database *it = &design->sql.databases[database];
    int computer = it->share_on != CS_NONE ? it->share_on : design->sql.computer;
    return it->group != CS_NONE
               ? (struct cs_data_place){.type = CS_PLACE_REPLICAS, .index = it->group}
           : cs_pair_has_sql(design)
               ? (struct cs_data_place){.type = CS_PLACE_PAIR, .index = CS_NONE}
           : it->disk != CS_NONE
               ? (struct cs_data_place){.type = CS_PLACE_STORAGE, .index = it->disk}
           : it->local_to != CS_NONE ? cs_machine_place(design, it->local_to)
           : computer != CS_NONE     ? cs_machine_place(design, design->n_nodes + computer)
                                     : unknown;
}

bool cs_holds_database(const struct cs_design *design, int machine, int database)
{
    const struct cs_database *it = &design->sql.databases[database];
    const int computer = machine - design->n_nodes;
    if (it->is_tempdb || it->disk != CS_NONE) {
        return false;
    }
    if (it->group == CS_NONE) {
        return computer >= 0 && (it->share_on != CS_NONE ? it->share_on == computer
                                                         : cs_sql_runs_on(design, computer));
    }
    const struct cs_availability_group *group = &design->sql.groups[it->group];
    for (int k = 0; k < group->n_replicas; k++) {
        if (group->replicas[k].node == machine) {
            return true;
        }
    }
    return false;
}

/* The capital letter of "s:\Backup"; 0 if the path has no drive. */
static int drive_of(const char *path)
{
    int letter = path == nullptr                    ? 0
                 : path[0] >= 'a' && path[0] <= 'z' ? path[0] - 'a' + 'A'
                                                    : path[0];
    return letter >= 'A' && letter <= 'Z' && path[1] == ':' ? letter : 0;
}

static bool is_host(const char *host, size_t length, const char *name)
{
    bool is_same = length == strlen(name);
    for (size_t i = 0; is_same && i < length; i++) {
        is_same = (host[i] | ' ') == (name[i] | ' '); /* in any case */
    }
    return is_same;
}

int cs_own_drive(const struct cs_design *design, const char *path)
{
    if (path == nullptr || strncmp(path, "\\\\", 2) != 0) {
        return drive_of(path);
    }
    const char *host = path + 2;
    const size_t length = strcspn(host, "\\");
    const char *share = host + length + (host[length] != '\0');
    if (is_host(host, length, "?") || is_host(host, length, ".")) {
        return drive_of(share);
    }
    const struct cs_address address = cs_address_resolve(design, host);
    const bool is_own = address.node != CS_NONE || address.resource != CS_NONE ||
                        (address.computer != CS_NONE && address.computer == design->sql.computer) ||
                        is_host(host, length, "localhost") || is_host(host, length, "127.0.0.1");
    const bool is_of_volume = strcspn(share, "\\") == 2 && share[1] == '$';
    return is_own && is_of_volume ? drive_of((const char[]){share[0], ':'}) : 0;
}

static int shared_disk_of(const struct cs_design *design, int drive)
{
    for (int disk = 0; drive != 0 && disk < design->n_disks; disk++) {
        if (drive_of(design->disks[disk].volume) == drive) {
            return disk;
        }
    }
    return CS_NONE;
}

int cs_disk_of_path(const struct cs_design *design, const char *path)
{
    return shared_disk_of(design, cs_own_drive(design, path));
}

static struct cs_data_place place_of_drive(const struct cs_design *design, int database, int drive)
{
    const struct cs_database *it = &design->sql.databases[database];
    if (design->sql.computer != CS_NONE && it->disk == CS_NONE) {
        return cs_machine_place(design, design->n_nodes + design->sql.computer);
    }
    if (shared_disk_of(design, drive) != CS_NONE) {
        return (struct cs_data_place){.type = CS_PLACE_STORAGE,
                                      .index = shared_disk_of(design, drive)};
    }
    int machine = design->sql.computer != CS_NONE ? design->n_nodes + design->sql.computer
                  : design->n_nodes == 1          ? 0
                                                  : it->local_to;
    if (machine != CS_NONE) {
        return cs_machine_place(design, machine);
    }
    struct cs_data_place first = cs_machine_place(design, 0);
    return first.type == CS_PLACE_MACHINE
               ? (struct cs_data_place){.type = CS_PLACE_NODES, .index = CS_NONE}
               : first;
}

/* A share of a role is on a disk of that role: which, is known only if it has one. */
static struct cs_data_place place_of_role(const struct cs_design *design, int group)
{
    int disks = 0, disk = CS_NONE;
    for (int r = 0; r < design->n_resources; r++) {
        if (design->resources[r].group == group && design->resources[r].disk != CS_NONE) {
            disks++;
            disk = design->resources[r].disk;
        }
    }
    return disks == 0 ? unknown
                      : (struct cs_data_place){.type = CS_PLACE_STORAGE,
                                               .index = disks == 1 ? disk : CS_NONE};
}

struct cs_data_place cs_backup_place(const struct cs_design *design, int database)
{
    const struct cs_address *backup = &design->sql.databases[database].backup;
    const int drive = cs_own_drive(design, backup->text);
    const int disk = shared_disk_of(design, drive);
    if (disk != CS_NONE && (backup->node != CS_NONE || backup->resource != CS_NONE)) {
        return (struct cs_data_place){.type = CS_PLACE_STORAGE, .index = disk};
    }
    if (drive != 0 && backup->node == CS_NONE) {
        return place_of_drive(design, database, drive);
    }
    if (backup->computer != CS_NONE || backup->node != CS_NONE) {
        return cs_machine_place(
            design, backup->node != CS_NONE ? backup->node : design->n_nodes + backup->computer);
    }
    if (backup->resource != CS_NONE) {
        return place_of_role(design, design->resources[backup->resource].group);
    }
    if (backup->text == nullptr || design->storage == nullptr) {
        return unknown;
    }
    const char *name = backup->text + strspn(backup->text, "\\");
    const bool is_storage = is_host(name, strcspn(name, "\\"), design->storage);
    return is_storage ? (struct cs_data_place){.type = CS_PLACE_STORAGE, .index = CS_NONE}
                      : unknown;
}

/* ---- Faults ---- */

static unsigned all_if(bool condition)
{
    return condition ? CS_COPIES_ALL : 0;
}

static unsigned storage_destroyed(const struct cs_design *design, int disk,
                                  const struct cs_action_spec *action)
{
    const struct cs_mirror *mirror = &design->infrastructure.mirror;
    if (action->verb == CS_V_FAIL_ARRAY) {
        return action->array == 0 ? CS_COPY_FIRST : CS_COPY_SECOND;
    }
    if (action->verb == CS_V_FAIL_DOMAIN && mirror->present) {
        return (all_if(cs_domain_within(design, mirror->arrays[0].domain, action->domain)) &
                CS_COPY_FIRST) |
               (all_if(cs_domain_within(design, mirror->arrays[1].domain, action->domain)) &
                CS_COPY_SECOND);
    }
    if (action->verb == CS_V_FAIL_DOMAIN) {
        return all_if(cs_domain_within(design, cs_storage_domain(design), action->domain));
    }
    bool of_disk = action->verb == CS_V_FAIL_DISK || action->verb == CS_V_CORRUPT_VOLUME;
    return all_if((action->verb == CS_V_FAIL_STORAGE && !cs_unpowers_storage(action)) ||
                  (of_disk && disk != CS_NONE && disk == action->disk));
}

/* The disks of a virtual machine are its host's. */
static bool is_machine_destroyed(const struct cs_design *design, int machine,
                                 const struct cs_action_spec *action)
{
    if (action->verb == CS_V_FAIL_DOMAIN) {
        return cs_domain_within(design, cs_machine_domain(design, machine), action->domain);
    }
    return action->verb == CS_V_POWER_LOSS &&
           (action->is_of_volume || !is_on_host(design, machine)) &&
           machine ==
               (action->computer != CS_NONE ? design->n_nodes + action->computer : action->node);
}

static unsigned one_place_destroyed(const struct cs_design *design, struct cs_data_place place,
                                    const struct cs_action_spec *action)
{
    if (action->is_of_volume && place.guest == design->n_nodes + action->computer + 1) {
        return CS_COPIES_ALL;
    }
    bool all_nodes = place.type == CS_PLACE_NODES;
    for (int node = 0; all_nodes && node < design->n_nodes; node++) {
        all_nodes = is_machine_destroyed(design, node, action);
    }
    return place.type == CS_PLACE_STORAGE ? storage_destroyed(design, place.index, action)
           : place.type == CS_PLACE_MACHINE
               ? all_if(is_machine_destroyed(design, place.index, action))
               : all_if(all_nodes);
}

unsigned cs_replica_destroyed(const struct cs_design *design, const struct cs_replica *replica,
                              const struct cs_action_spec *action)
{
    return action->verb == CS_V_FAIL_REPLICA_DISK
               ? all_if(action->node == replica->node)
               : one_place_destroyed(design, cs_machine_place(design, replica->node), action);
}

/* The copies that are lost of data in two places, from those that each place loses. */
static unsigned of_two_places(unsigned first, unsigned second)
{
    return first == second ? first /* such as one array of their common datastore */
                           : (all_if(first == CS_COPIES_ALL) & CS_COPY_FIRST) |
                                 (all_if(second == CS_COPIES_ALL) & CS_COPY_SECOND);
}

static unsigned pair_node_destroyed(const struct cs_design *design, int node,
                                    const struct cs_action_spec *action)
{
    int machine = design->n_nodes + design->pair.computers[node];
    return one_place_destroyed(design, cs_machine_place(design, machine), action);
}

unsigned cs_place_destroyed(const struct cs_design *design, struct cs_data_place place,
                            const struct cs_action_spec *action)
{
    if (place.type == CS_PLACE_PAIR) {
        return of_two_places(pair_node_destroyed(design, CS_PRIMARY, action),
                             pair_node_destroyed(design, CS_SECONDARY, action));
    }
    if (place.type != CS_PLACE_REPLICAS) {
        return one_place_destroyed(design, place, action);
    }
    const struct cs_availability_group *group = &design->sql.groups[place.index];
    unsigned first = cs_replica_destroyed(design, group->replicas, action);
    unsigned others = group->n_replicas == 1 ? first : CS_COPIES_ALL;
    for (int k = 1; k < group->n_replicas; k++) {
        others &= cs_replica_destroyed(design, &group->replicas[k], action);
    }
    return of_two_places(first, others);
}

static bool is_about(const struct cs_action_spec *action, int database)
{
    return action->database == CS_NONE || action->database == database;
}

unsigned cs_database_destroyed(const struct cs_design *design, int database,
                               const struct cs_action_spec *action)
{
    if (!is_about(action, database)) {
        return 0;
    }
    const int log = design->sql.databases[database].log_disk;
    return action->verb == CS_V_DAMAGE_DATABASE
               ? CS_COPIES_ALL
               : cs_place_destroyed(design, cs_database_place(design, database), action) |
                     (log == CS_NONE ? 0 : storage_destroyed(design, log, action));
}

struct cs_lost_copies cs_data_destroyed(const struct cs_design *design, int database,
                                        const struct cs_action_spec *steps, size_t count)
{
    struct cs_lost_copies lost = {0};
    size_t power_losses = 0;
    for (size_t i = 0; i < count; i++) {
        power_losses += steps[i].verb == CS_V_POWER_LOSS;
    }
    for (size_t i = 0; i < count; i++) {
        if (steps[i].verb != CS_V_POWER_LOSS || power_losses == 1) {
            lost.data |= cs_database_destroyed(design, database, &steps[i]);
            lost.backups |= cs_place_destroyed(design, cs_backup_place(design, database),
                                               &steps[i]);
        }
    }
    return lost;
}

bool cs_destroyed_together(const struct cs_design *design, int database,
                           struct cs_data_place backups)
{
    const struct cs_data_place own = cs_database_place(design, database);
    if (own.type == backups.type &&
        (own.type == CS_PLACE_STORAGE ||
         (own.type == CS_PLACE_MACHINE && own.index == backups.index))) {
        return true;
    }
    struct cs_action_spec fault = cs_no_action();
    fault.verb = CS_V_FAIL_DOMAIN;
    for (fault.domain = 0; fault.domain < design->infrastructure.n_domains; fault.domain++) {
        if ((cs_place_destroyed(design, own, &fault) &
             cs_place_destroyed(design, backups, &fault)) == CS_COPIES_ALL) {
            return true;
        }
    }
    return false;
}

/* ---- Targets ---- */

bool cs_target_covers(const struct cs_design *design, const struct cs_service_target *target,
                      int database)
{
    const struct cs_database *it = &design->sql.databases[database];
    for (int i = 0; target->losses.count > 0 && !it->is_tempdb && i < target->n_databases; i++) {
        if (strcmp(target->databases[i] + strlen("database/"), it->name) == 0) {
            return true;
        }
    }
    return false;
}

/* What the best replica that the steps leave lacks (A36); 0 for a database in no group. */
static cs_time lag_after(const struct cs_design *design, int database,
                         const struct cs_action_spec *steps, size_t count)
{
    int place = design->sql.databases[database].group;
    cs_time least = CS_NEVER;
    for (int k = 0; place != CS_NONE && k < design->sql.groups[place].n_replicas; k++) {
        const struct cs_availability_group *group = &design->sql.groups[place];
        const struct cs_replica *it = &group->replicas[k];
        bool trails = !it->is_synchronous || !group->replicas[group->primary].is_synchronous;
        cs_time lag = it->suspended_for +
                      (trails
                           ? design->resources[group->resource].props[CS_P_ASYNCHRONOUS_LAG].value
                           : 0);
        lag = k == group->primary ? 0 : it->falls_behind ? CS_TIME_MAX : lag;
        for (size_t i = 0; i < count; i++) {
            bool is_gone = is_about(&steps[i], database) &&
                           cs_replica_destroyed(design, it, &steps[i]) == CS_COPIES_ALL;
            lag = is_gone ? CS_NEVER : lag;
        }
        least = lag < least ? lag : least;
    }
    return least == CS_NEVER ? 0 : least;
}

enum cs_replica_lag cs_database_lag(const struct cs_design *design, int database)
{
    const int place = design->sql.databases[database].group;
    enum cs_replica_lag worst = CS_LAG_KNOWN;
    for (int k = 0; place != CS_NONE && k < design->sql.groups[place].n_replicas; k++) {
        const struct cs_availability_group *group = &design->sql.groups[place];
        const bool is_assumed =
            !group->replicas[k].is_synchronous &&
            design->resources[group->resource].props[CS_P_ASYNCHRONOUS_LAG].provenance ==
                CS_PROV_ASSUMED;
        const enum cs_replica_lag lag = group->replicas[k].falls_behind       ? CS_LAG_ENDLESS
                                        : group->replicas[k].has_unrated_link ? CS_LAG_UNRATED
                                        : is_assumed                          ? CS_LAG_ASSUMED
                                                                              : CS_LAG_KNOWN;
        worst = lag > worst ? lag : worst;
    }
    return worst;
}

enum cs_replica_lag cs_replica_lag_of(const struct cs_design *design,
                                      const struct cs_service_target *target)
{
    enum cs_replica_lag worst = CS_LAG_KNOWN;
    for (int d = 0; target != nullptr && d < design->sql.n_databases; d++) {
        const enum cs_replica_lag lag = cs_target_covers(design, target, d)
                                            ? cs_database_lag(design, d)
                                            : CS_LAG_KNOWN;
        worst = lag > worst ? lag : worst;
    }
    return worst;
}

/* Whether only replicas with asynchronous commit can lag in the database's group. */
static bool trails_only(const struct cs_design *design, int database)
{
    const struct cs_availability_group *group =
        &design->sql.groups[design->sql.databases[database].group];
    for (int k = 0; k < group->n_replicas; k++) {
        if (group->replicas[k].suspended_for > 0 && group->replicas[k].is_synchronous) {
            return false;
        }
    }
    return true;
}

struct cs_data_loss cs_data_loss_after(const struct cs_design *design,
                                       const struct cs_service_target *target,
                                       const struct cs_action_spec *steps, size_t count)
{
    struct cs_data_loss loss = {0};
    for (int d = 0; d < design->sql.n_databases; d++) {
        if (!cs_target_covers(design, target, d)) {
            continue;
        }
        const struct cs_lost_copies lost = cs_data_destroyed(design, d, steps, count);
        const unsigned data = lost.data, backups = lost.backups;
        const struct cs_setting *interval = &design->sql.databases[d].props[CS_P_BACKUP_INTERVAL];
        if (data != CS_COPIES_ALL) {
            cs_time lag = data == 0 ? 0 : lag_after(design, d, steps, count);
            loss.most = lag > loss.most ? lag : loss.most;
            const bool is_forced = !design->no_reaction && design->forcing_delay != CS_NEVER;
            loss.forced = is_forced && lag > loss.forced && lag < CS_TIME_MAX &&
                                  trails_only(design, d)
                              ? lag
                              : loss.forced;
            continue;
        }
        if (backups != CS_COPIES_ALL && interval->value == 0 &&
            interval->provenance == CS_PROV_ASSUMED) {
            loss.is_unknown = true;
        } else if (backups == CS_COPIES_ALL || interval->value == 0) {
            loss.most = CS_TIME_MAX;
        } else if (interval->value > loss.most) {
            loss.most = interval->value;
        }
    }
    return loss;
}
