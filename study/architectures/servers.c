/* Removes the servers of the original's architecture, and adds those of one without a cluster. */
#include <string.h>

#include "models/sql/hosting.h"
#include "study/architectures/sketch.h"

static bool is_manager_part(enum cs_component_id type)
{
    return type <= CS_C_DATA_COLLECTOR;
}

bool cs_moves_with_manager(const struct cs_design *design, const struct cs_component *component)
{
    return component->computer == CS_NONE ||
           (component->computer == cs_management_computer(design) &&
            is_manager_part(component->type));
}

/* Whether the computer does anything that stays where it is. */
static bool has_other_duties(const struct cs_sketch *sketch, int computer)
{
    const struct cs_design *design = sketch->from;
    bool has = design->computers[computer].domain_controller ||
               design->computers[computer].dns_server;
    for (int i = 0; i < design->n_components; i++) {
        has = has || (design->components[i].computer == computer &&
                      !cs_moves_with_manager(sketch->from, &design->components[i]));
    }
    return has;
}

static bool has_backups(const struct cs_design *design, int computer)
{
    bool has = false;
    for (int i = 0; i < design->sql.n_databases; i++) {
        const struct cs_address *backup = &design->sql.databases[i].backup;
        has = has || (backup->text != NULL && backup->computer == computer);
    }
    return has;
}

static void retire(struct cs_sketch *sketch, int computer)
{
    const struct cs_design *design = sketch->from;
    bool has_witness = cs_is_clustered(sketch->way) &&
                       design->witness_host == design->n_nodes + computer + 1;
    if (!has_other_duties(sketch, computer) && !has_backups(design, computer) && !has_witness) {
        cs_sketch_remove_named(sketch->root, "Computers", design->computers[computer].name);
    }
}

/* ---- SQL Server ---- */

bool cs_is_role_of_sql(const struct cs_design *design, int role)
{
    return role == cs_sql_role(design) || cs_availability_group_in(design, role) != CS_NONE;
}

static bool has_component(const struct cs_design *design, int role)
{
    bool has = false;
    for (int i = 0; i < design->n_components; i++) {
        int resource = design->components[i].resource;
        has = has || (resource != CS_NONE && design->resources[resource].group == role);
    }
    return has;
}

void cs_sketch_release_sql(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    cJSON *sql = cs_json_member(sketch->root, "SqlServer");
    cs_sketch_remove(sql, "Description Resource Computer Directories AvailabilityGroups");
    cs_sketch_remove(sql, sketch->way == CS_WAY_GROUP ? "" : "StartupTime RevertTime");
    cs_sketch_remove(sketch->root, "ClusterServices");
    for (cJSON *it = cs_sketch_first(sql, "Databases"); it != NULL; it = it->next) {
        cs_sketch_remove(it, "Description Disk LocalTo FileShareOn");
    }
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (!cs_is_role_of_sql(design, it->group)) {
            continue;
        }
        cs_sketch_remove_named(sketch->root, "Groups", design->groups[it->group].name);
        if (it->disk != CS_NONE) {
            cs_sketch_remove_named(cs_json_member(sketch->root, "Storage"), "Disks",
                                   design->disks[it->disk].name);
        }
    }
    int computer = cs_sql_computer(design);
    if (computer != CS_NONE && computer != cs_management_computer(design) &&
        !cs_pair_has_sql(design)) {
        cs_sketch_note(sketch, CS_T_WAYS_SQL_MOVED, design->computers[computer].name);
        retire(sketch, computer);
    }
}

/* ---- Addresses ---- */

/* Replaces the host of the member's URL. */
static void redirect(struct cs_sketch *sketch, cJSON *object, const char *key, const char *name)
{
    const char *url = cs_text_at(cs_json_member(object, key));
    url = url[0] == '\0' ? "http://" : url;
    const char *slashes = strstr(url, "//");
    const char *host = slashes == NULL ? url : slashes + 2;
    bool is_numeric = host[0] >= '0' && host[0] <= '9';
    cs_sketch_text(sketch, object, key,
                   cs_arena_printf(sketch->arena, "%.*s%s%s", (int)(host - url), url, name,
                                   host + strcspn(host, is_numeric ? ":/" : ".:/")));
}

static bool runs_elsewhere(const struct cs_sketch *sketch, const char *type)
{
    bool does = false;
    for (int i = 0; i < sketch->from->n_components; i++) {
        const struct cs_component *it = &sketch->from->components[i];
        does = does || (cs_same_name(cs_component_types[it->type].name, type) &&
                        !cs_moves_with_manager(sketch->from, it));
    }
    return does;
}

void cs_sketch_address_manager(struct cs_sketch *sketch, const char *name)
{
    cJSON *xprotect = cs_json_member(sketch->root, "XProtect");
    for (cJSON *it = cs_sketch_first(xprotect, "Components"); it != NULL; it = it->next) {
        redirect(sketch, it, "ManagementServer", name);
    }
    for (cJSON *it = cs_sketch_first(xprotect, "RegisteredServices"); it != NULL; it = it->next) {
        if (!runs_elsewhere(sketch, cs_text_at(cs_json_member(it, "Service")))) {
            redirect(sketch, it, "Url", name);
        }
    }
    redirect(sketch, xprotect, "ServiceAddress", name);
}

/* ---- Servers ---- */

static void remove_cluster(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    for (int i = 0; i < design->n_groups; i++) {
        if (!design->groups[i].is_core && design->groups[i].n_resources > 0 &&
            !cs_is_role_of_sql(design, i) && !has_component(design, i)) {
            cs_sketch_note(sketch, CS_T_WAYS_ROLE_LEFT, design->groups[i].name);
        }
    }
    cs_sketch_remove(sketch->root, "Cluster Nodes Quorum Groups NotSimulated " CS_PAIR_MEMBER);
    cs_sketch_remove(cs_json_member(sketch->root, "Storage"), "Disks");
    cs_sketch_remove(cs_json_member(sketch->root, "XProtect"),
                     "Certificates ExternalProvider DataProtection StartupType StorageAccess");
    for (cJSON *it = cs_sketch_first(sketch->root, "Networks"); it != NULL; it = it->next) {
        const char *name = cs_text_at(cs_json_member(it, "Name"));
        bool has_servers = cs_same_name(name, design->networks[sketch->slots[0].network].name) ||
                           cs_sketch_mentions(cs_json_member(sketch->root, "Storage"), name);
        /* Without a list, every node is on it. */
        cs_sketch_put(sketch, it, "Interfaces", has_servers ? NULL : cs_sketch_value(sketch, "[]"));
    }
}

/* A computer with other duties can't become a node: a new server takes its slot. */
static void vacate(struct cs_sketch *sketch, struct cs_server_slot *slot)
{
    if (slot->machine < sketch->from->n_nodes) {
        return;
    }
    if (has_other_duties(sketch, slot->machine - sketch->from->n_nodes)) {
        slot->name = cs_sketch_name(sketch, "NODE", 1);
        slot->address = cs_sketch_address(sketch, slot);
    } else {
        cs_sketch_remove_named(sketch->root, "Computers", slot->name);
    }
}

cJSON *cs_sketch_add_server(struct cs_sketch *sketch, const char *list,
                            const struct cs_server_slot *slot)
{
    cJSON *server = cs_sketch_named(sketch->root, list, slot->name);
    if (server == NULL) {
        server = cs_sketch_append(
            sketch, sketch->root, list,
            cs_sketch_value(sketch, "{'Name':$,'Domain':$}", slot->name, sketch->domain));
    }
    cs_sketch_text(sketch, server, "FaultDomain",
                   cs_sketch_place(sketch, slot->host != CS_NONE ? slot->host : slot->place));
    return server;
}

static cJSON *add_computer(struct cs_sketch *sketch, const struct cs_server_slot *slot)
{
    cJSON *computer = cs_sketch_add_server(sketch, "Computers", slot);
    cs_sketch_text(sketch, computer, "Network", sketch->from->networks[slot->network].name);
    cs_sketch_text(sketch, computer, "Address", slot->address);
    cs_sketch_text(sketch, computer, "Purpose", "SQL Server and Management Server");
    cs_sketch_text(sketch, computer, "WindowsServer", cs_windows_name(sketch->from->windows));
    return computer;
}

/* Returns its virtual name. */
static const char *add_pair(struct cs_sketch *sketch)
{
    const char *name = cs_sketch_name(sketch, "VMS", 0);
    const char *address = cs_sketch_address(sketch, &sketch->slots[0]);
    (void)add_computer(sketch, &sketch->slots[1]);
    cs_sketch_put(sketch, sketch->root, CS_PAIR_MEMBER,
                  cs_sketch_value(sketch,
                                  "{'Primary':$,'Secondary':$,'VirtualName':$,'VirtualAddress':$}",
                                  sketch->slots[0].name, sketch->slots[1].name, name, address));
    return name;
}

void cs_sketch_replace_servers(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    const char *first = sketch->slots[0].name;
    remove_cluster(sketch);
    cs_sketch_free_names(sketch);
    cJSON *it = cs_sketch_first(cs_json_member(sketch->root, "XProtect"), "Components");
    for (int i = 0; it != NULL; i++, it = it->next) {
        CS_ASSERT(i < design->n_components);
        if (cs_moves_with_manager(sketch->from, &design->components[i])) {
            cs_sketch_remove(it, "Description Resource Nodes InstalledOn");
            cs_sketch_text(sketch, it, "Computer", cs_is_clustered(sketch->way) ? NULL : first);
        }
    }
    if (cs_is_clustered(sketch->way)) {
        vacate(sketch, &sketch->slots[0]);
        vacate(sketch, &sketch->slots[1]);
        cs_sketch_add_cluster(sketch);
        return;
    }
    if (sketch->slots[1].machine >= design->n_nodes) {
        retire(sketch, sketch->slots[1].machine - design->n_nodes);
    }
    if (design->witness_host > design->n_nodes) {
        retire(sketch, design->witness_host - design->n_nodes - 1);
    }
    cJSON *server = add_computer(sketch, &sketch->slots[0]);
    if (sketch->way == CS_WAY_VIRTUAL) {
        cs_sketch_add_hosts(sketch, server);
    }
    cs_sketch_text(sketch, cs_json_member(sketch->root, "SqlServer"), "Computer", first);
    cs_sketch_address_manager(sketch, sketch->way == CS_WAY_PAIR ? add_pair(sketch) : first);
}
