/* Removes the servers, roles and equipment of the original's architecture. */
#include "language/english/architectures.h"
#include "models/sql/hosting.h"
#include "study/architectures/build/sketch.h"

bool cs_moves_with_manager(const struct cs_design *design, const struct cs_component *component)
{
    return component->computer == CS_NONE ||
           (component->computer == cs_management_computer(design) &&
            component->type <= CS_C_DATA_COLLECTOR);
}

/* Whether the computer does anything that stays where it is. */
static bool has_other_duties(const struct cs_design *design, int computer)
{
    bool has = design->computers[computer].domain_controller ||
               design->computers[computer].dns_server;
    for (int i = 0; i < design->n_components; i++) {
        has = has || (design->components[i].computer == computer &&
                      !cs_moves_with_manager(design, &design->components[i]));
    }
    return has;
}

void cs_sketch_retire(struct cs_sketch *sketch, int computer)
{
    const struct cs_design *design = sketch->edit->from;
    if (!has_other_duties(design, computer) &&
        !cs_has_backups(design, design->n_nodes + computer)) {
        cs_edit_remove_named(sketch->edit->root, "Computers", design->computers[computer].name);
    }
}

/* ---- SQL Server ---- */

bool cs_is_role_of_sql(const struct cs_design *design, int role)
{
    return role == cs_sql_role(design) || cs_availability_group_in(design, role) != CS_NONE;
}

bool cs_is_other_role(const struct cs_design *design, int role)
{
    bool is = !design->groups[role].is_core && design->groups[role].n_resources > 0 &&
              !cs_is_role_of_sql(design, role);
    for (int i = 0; i < design->n_components; i++) {
        int resource = design->components[i].resource;
        is = is && (resource == CS_NONE || design->resources[resource].group != role);
    }
    return is;
}

void cs_sketch_release_sql(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->edit->from;
    cJSON *sql = cs_json_member(sketch->edit->root, "SqlServer");
    cs_edit_remove(sql, "Description Resource Computer Directories AvailabilityGroups");
    cs_edit_remove(sql,
                   sketch->architecture == CS_ARCHITECTURE_GROUP ? "" : "StartupTime RevertTime");
    cs_edit_remove(sketch->edit->root, "ClusterServices");
    for (cJSON *it = cs_edit_first(sql, "Databases"); it != nullptr; it = it->next) {
        cs_edit_remove(it, "Description Disk LocalTo FileShareOn");
    }
    for (int i = 0; i < design->n_resources; i++) {
        const struct cs_resource *it = &design->resources[i];
        if (!cs_is_role_of_sql(design, it->group)) {
            continue;
        }
        cs_edit_remove_named(sketch->edit->root, "Groups", design->groups[it->group].name);
        if (it->disk != CS_NONE) {
            cs_edit_remove_named(cs_json_member(sketch->edit->root, "Storage"), "Disks",
                                 design->disks[it->disk].name);
        }
    }
    int computer = cs_sql_computer(design);
    if (computer != CS_NONE && design->n_nodes + computer != sketch->edit->slots[0].machine &&
        !cs_pair_has_sql(design)) {
        cs_sketch_note(sketch, CS_T_ARCHITECTURES_SQL_MOVED, design->computers[computer].name);
        if (!sketch->keeps_cluster || design->witness_host != design->n_nodes + computer + 1) {
            cs_sketch_retire(sketch, computer);
        }
    }
}

/* ---- The Management Server ---- */

static void remove_cluster(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->edit->from;
    for (int i = 0; i < design->n_groups; i++) {
        if (cs_is_other_role(design, i)) {
            cs_sketch_note(sketch, CS_T_ARCHITECTURES_ROLE_LEFT, design->groups[i].name);
        }
    }
    if (cs_json_member(cs_json_member(sketch->edit->root, "XProtect"), "ExternalProvider") !=
        nullptr) {
        cs_sketch_note(sketch, CS_T_ARCHITECTURES_PROVIDER_LEFT, nullptr);
    }
    cs_edit_remove(sketch->edit->root, "Cluster Nodes Quorum Groups NotSimulated " CS_PAIR_MEMBER);
    cs_edit_remove(cs_json_member(sketch->edit->root, "Storage"), "Disks");
    cs_edit_remove(cs_json_member(sketch->edit->root, "XProtect"),
                   "Certificates ExternalProvider DataProtection StartupType StorageAccess");
    for (cJSON *it = cs_edit_first(sketch->edit->root, "Networks"); it != nullptr; it = it->next) {
        const char *name = cs_text_at(cs_json_member(it, "Name"));
        bool has_servers = cs_same_name(name, sketch->edit->slots[0].network) ||
                           cs_edit_mentions(cs_json_member(sketch->edit->root, "Storage"), name);
        cs_edit_remove(it, "Interfaces"); /* without a list, every node is on it */
        if (!has_servers) {
            cs_edit_set(sketch->edit, it, "'Interfaces':[]");
        }
    }
}

/* A computer with other duties can't become a node: a new server takes its slot. */
static void vacate(struct cs_edit *edit, struct cs_slot *slot)
{
    if (slot->machine < edit->from->n_nodes) {
        return;
    }
    if (has_other_duties(edit->from, slot->machine - edit->from->n_nodes)) {
        slot->name = cs_edit_name(edit, "NODE", 1);
        slot->address = cs_edit_address(edit, slot, CS_NONE);
    } else {
        cs_edit_remove_named(edit->root, "Computers", slot->name);
    }
}

void cs_sketch_release_manager(struct cs_sketch *sketch)
{
    struct cs_edit *edit = sketch->edit;
    const struct cs_design *design = edit->from;
    remove_cluster(sketch);
    cJSON *it = cs_edit_first(cs_json_member(edit->root, "XProtect"), "Components");
    for (int i = 0; it != nullptr; i++, it = it->next) {
        CS_ASSERT(i < design->n_components);
        if (cs_moves_with_manager(design, &design->components[i])) {
            cs_edit_remove(it, "Description Resource Nodes InstalledOn Computer");
        }
    }
    if (design->witness_host > design->n_nodes) {
        cs_sketch_retire(sketch, design->witness_host - design->n_nodes - 1);
    }
    if (cs_is_clustered(sketch->architecture)) {
        vacate(edit, &edit->slots[0]);
        vacate(edit, &edit->slots[1]);
    } else if (edit->slots[1].machine >= design->n_nodes) {
        cs_sketch_retire(sketch, edit->slots[1].machine - design->n_nodes);
    }
}

/* ---- Equipment ---- */

static bool is_used(const struct cs_sketch *sketch, const char *name)
{
    static const char *const users[] = {"Nodes",  "Computers", "Storage",
                                        "Quorum", "Groups",    "XProtect"};
    bool is = false;
    for (size_t i = 0; i < CS_LEN(users); i++) {
        is = is || cs_edit_mentions(cs_json_member(sketch->edit->root, users[i]), name);
    }
    return is;
}

/* All stay if one is used: the others can take its machines. Returns whether they stay. */
static bool keep_hosts(struct cs_sketch *sketch)
{
    const struct cs_infrastructure *all = &sketch->edit->from->infrastructure;
    for (int i = 0; i < all->n_domains; i++) {
        if (all->domains[i].type == CS_DOMAIN_HOST && is_used(sketch, all->domains[i].name)) {
            return true;
        }
    }
    for (int i = 0; i < all->n_domains; i++) {
        if (all->domains[i].type == CS_DOMAIN_HOST) {
            cs_edit_remove_named(sketch->edit->root, "FaultDomains", all->domains[i].name);
        }
    }
    cs_edit_remove(sketch->edit->root, cs_edit_first(sketch->edit->root, "FaultDomains") == nullptr
                                           ? "Hypervisor FaultDomains"
                                           : "Hypervisor");
    return false;
}

void cs_sketch_remove_unused(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->edit->from;
    bool has_datastore = sketch->architecture == CS_ARCHITECTURE_VIRTUAL ||
                         (keep_hosts(sketch) &&
                          design->infrastructure.hypervisor.shared_datastore &&
                          cs_json_member(sketch->edit->root, "Hypervisor") != nullptr);
    cJSON *storage = cs_json_member(sketch->edit->root, "Storage");
    if (cs_edit_first(storage, "Disks") == nullptr) {
        cs_edit_remove(has_datastore ? storage : sketch->edit->root,
                       has_datastore ? "Disks" : "Storage");
    }
    uint32_t routed = 0;
    for (int i = 0; i < design->n_networks; i++) {
        routed |= design->networks[i].routed_to;
    }
    for (int i = 0; i < design->n_networks; i++) {
        const struct cs_network *it = &design->networks[i];
        bool has_heartbeats = sketch->keeps_cluster && it->props[CS_P_ROLE].value != 0;
        if (!has_heartbeats && (routed >> i & 1) == 0 && !is_used(sketch, it->name)) {
            cs_edit_remove_named(sketch->edit->root, "Networks", it->name);
        }
    }
}
