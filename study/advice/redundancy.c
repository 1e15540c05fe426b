/* Candidates about storage, backups, networks and domain controllers. */
#include <inttypes.h>
#include <string.h>

#include "language/english/remedies.h"
#include "language/numbers.h"
#include "models/sql/data_places.h"
#include "models/sql/hosting.h"
#include "scenarios/src/check/peers.h"
#include "study/advice/finders.h"

enum { NOT_USED = 0, HEARTBEATS = 1, CLIENTS = 3 }; /* the Role of a network */

static int64_t role_of(const struct cs_network *network)
{
    return network->props[CS_P_ROLE].value;
}

/* Returns its name. */
static const char *add_network(const struct cs_evidence *e, const char *prefix, int role,
                               struct cs_candidate *c)
{
    const char *name = cs_unused_name(e, prefix, 2);
    cs_candidate_set(e->arena, c,
                     cs_arena_printf(e->arena, "{\"Name\":\"%s\",\"Role\":%d}", name, role),
                     "Networks[+]");
    return name;
}

/* ---- Storage ---- */

static bool uses_storage(const struct cs_design *design)
{
    return design->n_disks > 0 || design->infrastructure.hypervisor.shared_datastore;
}

/* Further paths are used through MPIO. */
static bool include_mpio(const struct cs_evidence *e, struct cs_candidate *c)
{
    c->includes = e->scenario->design->multipath == CS_MULTIPATH_NONE ? cs_remedies[CS_R_MPIO].id
                                                                      : nullptr;
    return e->scenario->design->multipath == CS_MULTIPATH_MPIO || cs_propose_mpio(e, 0, c);
}

/* `place`: of the network. */
bool cs_propose_storage_network(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (!uses_storage(design) || place >= design->n_networks ||
        (design->n_disks > 0 ? design->disks[0].networks : design->storage_networks) !=
            UINT32_C(1) << place) {
        return false;
    }
    const char *name = add_network(e, "Storage path ", NOT_USED, c);
    cs_candidate_set(e->arena, c, name, "Storage.Networks[+]");
    return include_mpio(e, c);
}

/* In a run in which no controller fails, a second one could only change the timing by accident. A
 * weak point with storage whose controller isn't described includes the failures of that one. */
bool cs_propose_controller(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    bool is_included = e->is_example && design->n_controllers == 0 &&
                       !design->infrastructure.mirror.present &&
                       cs_may_happen(e, CS_V_FAIL_STORAGE);
    if (design->storage == nullptr || !uses_storage(design) || design->n_controllers > 1 ||
        place > 0 || !(is_included || cs_may_happen(e, CS_V_FAIL_CONTROLLER))) {
        return false;
    }
    if (design->n_controllers == 0) {
        cs_candidate_set(e->arena, c, "[\"A\",\"B\"]", "Storage.Controllers");
    } else {
        cs_candidate_set(e->arena, c, cs_same_name(design->controllers[0].name, "B") ? "A" : "B",
                         "Storage.Controllers[+]");
    }
    return include_mpio(e, c);
}

bool cs_propose_mpio(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    if (place > 0) {
        return false;
    }
    cs_candidate_set(e->arena, c, "true", "Storage.MPIO");
    /* MPIO ignores MaxRequestHoldTime (facts 4.2.d), so a hold that was raised moves. */
    const struct cs_design *design = e->scenario->design;
    const int64_t hold = design->props[CS_P_MAX_REQUEST_HOLD_TIME].value;
    if (hold > cs_props[CS_P_MAX_REQUEST_HOLD_TIME].defaults[design->windows] &&
        hold > design->props[CS_P_PDO_REMOVE_PERIOD].value) {
        const char *value = cs_arena_printf(e->arena, "%" PRId64, hold);
        cs_candidate_set(e->arena, c, value, "Cluster.PDORemovePeriod");
        cs_candidate_set(e->arena, c, "null", "Cluster.MaxRequestHoldTime");
        c->words.where = CS_FILLED(e->arena, cs_advice_language(), CS_T_ADVICE_MPIO_HOLD,
                                   {"value", value});
    }
    return true;
}

/* `place`: of a database on a node's own disk. It moves to the first disk of SQL Server. */
bool cs_propose_shared_disk(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    const struct cs_sql *sql = &design->sql;
    if (place >= sql->n_databases || sql->databases[place].local_to == CS_NONE ||
        cs_sql_role(design) == CS_NONE) {
        return false;
    }
    const struct cs_resource *instance = &design->resources[cs_sql_resource(design)];
    for (int i = 0; i < instance->n_providers; i++) {
        int disk = design->resources[instance->providers[i]].disk;
        if (disk != CS_NONE) {
            c->words.name = sql->databases[place].name;
            c->words.other = design->disks[disk].name;
            cs_candidate_set(e->arena, c, "null", "SqlServer.Databases[%s].LocalTo", c->words.name);
            cs_candidate_set(e->arena, c, c->words.other, "SqlServer.Databases[%s].Disk",
                             c->words.name);
            return true;
        }
    }
    return false;
}

/* As often as the strictest target for data loss asks. */
bool cs_propose_backups(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    cs_time allowed = CS_NEVER;
    for (int i = 0; place == 0 && e->story == nullptr && i < design->n_targets; i++) {
        const struct cs_service_target *target = &design->targets[i];
        const cs_time least = cs_least_loss(&target->losses);
        if (target->n_databases > 0 && least > 0 && least < allowed) {
            /* No backup is more frequent, but that comes close to a stricter target. */
            allowed = least < CS_MINUTE ? CS_MINUTE : least / CS_MINUTE * CS_MINUTE;
        }
    }
    for (int i = 0; allowed != CS_NEVER && i < design->sql.n_databases; i++) {
        const struct cs_database *database = &design->sql.databases[i];
        cs_time interval = database->props[CS_P_BACKUP_INTERVAL].value;
        if (!database->is_tempdb && !database->is_system && (interval == 0 || interval > allowed)) {
            cs_candidate_set(e->arena, c,
                             cs_arena_printf(e->arena, "%dm", (int)(allowed / CS_MINUTE)),
                             "SqlServer.Databases[%s].BackupInterval", database->name);
            c->words.value = cs_say_span(e->arena, (double)allowed);
        }
    }
    return c->changes.count > 0;
}

/* Whether a target for data loss covers the database, and one fault can take its backups, too. */
static bool is_exposed(const struct cs_design *design, int database)
{
    for (int i = 0; i < design->n_targets; i++) {
        if (cs_target_covers(design, &design->targets[i], database)) {
            return cs_destroyed_together(design, database, cs_backup_place(design, database));
        }
    }
    return false;
}

/* A computer for backups that no fault destroys with an exposed database; NULL. */
static const char *safe_computer(const struct cs_design *design)
{
    for (int i = 0; i < design->n_computers; i++) {
        const char *name = design->computers[i].name;
        const struct cs_data_place place = cs_machine_place(design, design->n_nodes + i);
        bool is_safe = true;
        bool has_backups = strstr(name, "BACKUP") != nullptr || strstr(name, "ackup") != nullptr;
        for (int d = 0; d < design->sql.n_databases; d++) {
            has_backups = has_backups || design->sql.databases[d].backup.computer == i;
            is_safe = is_safe &&
                      !(is_exposed(design, d) && cs_destroyed_together(design, d, place));
        }
        if (has_backups && is_safe && !cs_sql_runs_on(design, i)) {
            return name;
        }
    }
    return nullptr;
}

/* Without such a computer, they go to a share outside of all that the design describes. */
bool cs_propose_backups_apart(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    for (int d = 0; place == 0 && e->story == nullptr && d < design->sql.n_databases; d++) {
        if (is_exposed(design, d)) {
            const char *computer = safe_computer(design);
            c->words.name = computer != nullptr ? computer : cs_unused_name(e, "OFFSITE", 1);
            c->purchases = computer == nullptr;
            cs_candidate_set(e->arena, c, cs_arena_printf(e->arena, "\\\\%s\\SQL", c->words.name),
                             "SqlServer.Databases[%s].BackupTarget", design->sql.databases[d].name);
        }
    }
    return c->changes.count > 0;
}

/* ---- Networks ---- */

/* `place`: of the only network with heartbeats. */
bool cs_propose_heartbeat_network(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place >= design->n_networks || design->n_nodes < 2) {
        return false;
    }
    for (int i = 0; i < design->n_networks; i++) {
        if ((role_of(&design->networks[i]) != NOT_USED) != (i == place)) {
            return false;
        }
    }
    (void)add_network(e, "Heartbeat ", HEARTBEATS, c);
    return true;
}

/* Two nodes in different subnets that still hear each other on a stretched network can't tell whose
 * cable is out, and both lose their addresses (facts 1.3.c). */
bool cs_propose_no_stretched_network(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    if (place > 0 || design->n_nodes != 2) {
        return false;
    }
    int subnets = 0;
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *network = &design->networks[i];
        subnets += role_of(network) == CLIENTS && network->routed_to != 0 &&
                   (network->nodes & (network->nodes - 1)) == 0;
    }
    for (int i = 0; subnets == 2 && i < design->n_networks; i++) {
        if (role_of(&design->networks[i]) == HEARTBEATS) {
            c->words.name = design->networks[i].name;
            cs_candidate_set(e->arena, c, "null", "Networks[%s]", c->words.name);
        }
    }
    return c->changes.count > 0;
}

/* ---- The domain ---- */

/* It goes to another place than the others, if nodes are in one. */
bool cs_propose_domain_controller(const struct cs_evidence *e, int place, struct cs_candidate *c)
{
    const struct cs_design *design = e->scenario->design;
    int first = 0;
    while (first < design->n_computers && !design->computers[first].domain_controller) {
        first++;
    }
    if (place > 0 || first == design->n_computers) {
        return false;
    }
    int domain = cs_twin_domain(design, cs_machine_domain(design, design->n_nodes + first));
    const int shared = cs_controllers_domain(design);
    if (cs_domain_within(design, domain, shared)) {
        domain = cs_twin_domain(design, shared);
    }
    c->words.where = cs_where(e, domain);
    cs_add_computer(e, cs_unused_name(e, "DC", 2), domain, first,
                    "\"DomainController\":true,\"DnsServer\":true", c);
    return true;
}
