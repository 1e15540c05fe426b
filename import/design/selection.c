/* Which roles and resources a design keeps. Afterwards, the list of a kept group has only what is
 * kept. */
#include <string.h>

#include "import/design/draft.h"

/* ---- The witness ---- */

static bool can_be_witness(const struct cs_draft_resource *resource)
{
    return resource->type == CS_DRAFT_DISK || resource->type == CS_DRAFT_SHARE_WITNESS ||
           resource->type == CS_DRAFT_CLOUD_WITNESS;
}

static void assume_witness(struct cs_draft *draft)
{
    struct cs_draft_resource *resource = draft->core == nullptr ? nullptr : draft->core->first;
    while (resource != nullptr && !can_be_witness(resource)) {
        resource = resource->next;
    }
    draft->witness = resource;
    cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                  resource == nullptr
                      ? "The export has no quorum (Get-ClusterQuorum). Judging by the "
                        "core group, there is no witness."
                      : "The export has no quorum (Get-ClusterQuorum). Judging by the "
                        "core group, the witness is assumed to be {}.",
                  resource == nullptr ? nullptr : resource->exported);
    cs_draft_note_path(draft, "Quorum");
}

static bool find_witness(struct cs_draft *draft)
{
    const struct cs_export_table *quorum = cs_export_section(draft->configuration,
                                                             CS_EXPORT_QUORUM);
    const char *name = cs_export_text(quorum->rows, "QuorumResource");
    int place = cs_export_place(draft->resource_places, name);
    if (name == nullptr && cs_export_text(quorum->rows, "QuorumType") == nullptr) {
        assume_witness(draft);
    } else if (place >= 0 && draft->resources[place].group == draft->core &&
               can_be_witness(&draft->resources[place])) {
        draft->witness = &draft->resources[place];
    } else if (name != nullptr) {
        cs_text_printf(draft->why,
                       "The quorum resource %s is no disk, file share witness or cloud witness of "
                       "the exported core group. Repeat the export, with all resources.",
                       name);
        return false;
    }
    if (draft->witness != nullptr && draft->witness->type == CS_DRAFT_CLOUD_WITNESS &&
        draft->windows < CS_DRAFT_2016) {
        cs_text_printf(draft->why,
                       "The export has a cloud witness, which Windows Server %s doesn't have. "
                       "Repeat the export.",
                       cs_draft_windows_name(draft->windows));
        return false;
    }
    return true;
}

/* ---- Resources ---- */

/* What an imported design is made for: it is kept even if it was stopped. */
static bool is_vital(const struct cs_draft *draft, const struct cs_draft_resource *resource)
{
    return resource == draft->witness ||
           (resource->type == CS_DRAFT_SQL && !resource->is_retired) ||
           resource->component == CS_DRAFT_MANAGEMENT_SERVER ||
           resource->component == CS_DRAFT_EVENT_SERVER;
}

static bool is_stopped(const struct cs_export_row *row, int offline)
{
    int64_t persistent = 1;
    return cs_export_text(row, "State") != nullptr
               ? cs_export_is(row, "State", "Offline", offline) &&
                     (!cs_export_number(row, "PersistentState", &persistent) || persistent == 0)
               : cs_export_is(row, "PersistentState", "False", 0);
}

/* Whether nobody wants it online. In a role that is stopped, that is known only of telemetry. */
static bool is_meant_offline(const struct cs_draft_resource *resource, bool role_is_stopped)
{
    enum { OFFLINE = 3 };
    if (resource->type == CS_DRAFT_SERVICE && cs_export_mentions(resource->exported, " ceip")) {
        return is_stopped(resource->row, OFFLINE) ||
               cs_export_is(resource->row, "State", "Offline", OFFLINE);
    }
    return !role_is_stopped && is_stopped(resource->row, OFFLINE);
}

static bool place_address(struct cs_draft *draft, struct cs_draft_resource *resource)
{
    uint32_t address = cs_draft_address(cs_export_text(&resource->parameters, "Address"));
    int network = cs_export_place(draft->network_places,
                                  cs_export_text(&resource->parameters, "Network"));
    network = network >= 0 ? network : cs_draft_network_of(draft, address);
    if (network < 0 && cs_draft_client_network(draft, 0) >= 0) {
        network = cs_draft_client_network(draft, 0);
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                      "The export doesn't tell the network of {}. The first network for clients is "
                      "assumed.",
                      resource->exported);
    }
    if (network < 0 || draft->networks[network].role != 3 || draft->networks[network].nodes == 0) {
        cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                      "{} [is|are] left out: [its network has|their networks have] no nodes or no "
                      "clients.",
                      resource->exported);
        return false;
    }
    resource->network = network;
    resource->address = cs_draft_take_address(draft, network, address);
    if (cs_export_is(&resource->parameters, "EnableDhcp", "True", 1)) {
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_DETAIL,
                      "{} [keeps the address|keep the addresses] that [it|they] had at the export, "
                      "because DHCP is not simulated.",
                      resource->exported);
    }
    return true;
}

static const char *with_type(struct cs_draft *draft, const struct cs_draft_resource *resource)
{
    return resource->type_name == nullptr || cs_same_name(resource->type_name, resource->exported)
               ? resource->exported
               : cs_arena_printf(draft->arena, "%s (%s)", resource->exported, resource->type_name);
}

/* Whether the models have something for it. */
static bool can_simulate(struct cs_draft *draft, struct cs_draft_resource *resource, bool has_ipv4)
{
    if (resource->type == CS_DRAFT_IPV6 && !has_ipv4) {
        resource->type = CS_DRAFT_ADDRESS;
        resource->type_name = "IP Address";
        resource->remark = "In the cluster, it is an IPv6 address.";
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_DETAIL,
                      "IPv6 addresses in roles without IPv4 are simulated as IP Address resources: "
                      "{}.",
                      resource->exported);
    }
    bool is_idle_witness = resource != draft->witness && can_be_witness(resource) &&
                           resource->type != CS_DRAFT_DISK;
    if (resource->type == CS_DRAFT_UNKNOWN && resource->group == draft->core) {
        cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_DETAIL,
                      "{} of the core group [is|are] not modelled, and left out.",
                      with_type(draft, resource));
        return false;
    }
    if (resource->type == CS_DRAFT_IPV6 || resource->type == CS_DRAFT_UNMODELLED ||
        is_idle_witness) {
        cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                      "{} [is|are] not modelled, and left out, with the dependencies on [it|them].",
                      with_type(draft, resource));
        return false;
    }
    return resource->type != CS_DRAFT_ADDRESS || place_address(draft, resource);
}

static void note_state(struct cs_draft *draft, const struct cs_draft_resource *r)
{
    /* Of addresses in several subnets, only one is online. */
    if (cs_export_text(r->row, "State") == nullptr || cs_export_is(r->row, "State", "Online", 2) ||
        (r->type == CS_DRAFT_ADDRESS && !cs_export_is(r->row, "State", "Failed", 4))) {
        return;
    }
    if (r == draft->witness) {
        draft->has_witness_failed = true;
        return;
    }
    cs_draft_note(draft, CS_IMPORT_ATTENTION, CS_DRAFT_ESSENTIAL,
                  "{} [was|were] not online at the export. In the design, [it is|they are] online "
                  "when a run begins.",
                  r->exported);
}

/* Windows adds these to the core group for itself. */
static bool is_windows_own(const struct cs_draft *draft, const struct cs_draft_resource *resource)
{
    static const char *const types[] = {"Virtual Machine Cluster WMI", "Storage QoS Policy Manager",
                                        "Health Service", "SDDC Management", "Task Scheduler"};
    return resource->group == draft->core && resource->type_name != nullptr &&
           cs_is_one_of(resource->type_name, types, CS_LEN(types));
}

static void select_resources(struct cs_draft *draft, struct cs_draft_group *group)
{
    bool role_is_stopped = is_stopped(group->row, 1);
    bool has_ipv4 = false;
    bool has_off = false;
    for (struct cs_draft_resource *r = group->first; r != nullptr; r = r->next) {
        r->kept = is_vital(draft, r) || !is_meant_offline(r, role_is_stopped);
        has_ipv4 = has_ipv4 || r->type == CS_DRAFT_ADDRESS;
    }
    cs_draft_keep_providers(draft, group);
    for (struct cs_draft_resource **at = &group->first; *at != nullptr;) {
        struct cs_draft_resource *r = *at;
        if (!r->kept) {
            cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                          "{} [was|were] switched off at the export, and [is|are] left out, so "
                          "that this counts as no outage.",
                          r->exported);
        }
        const bool is_off = !r->kept;
        has_off = has_off || is_off;
        r->kept = r->kept && can_simulate(draft, r, has_ipv4);
        if (!r->kept) {
            cs_draft_leave_out(draft, r->exported,
                               is_off                     ? "Stopped resource"
                               : is_windows_own(draft, r) ? "Internal resource"
                                                          : r->type_name);
            *at = r->next;
            continue;
        }
        note_state(draft, r);
        if (!role_is_stopped && r->type != CS_DRAFT_ADDRESS && is_stopped(r->row, 3)) {
            cs_draft_leave_out(draft, r->exported, "Stopped, but running in the design");
        }
        at = &r->next;
    }
    if (has_off && group->first != nullptr) {
        cs_draft_leave_out(draft, group->exported, "Partly stopped role");
    }
    if (role_is_stopped && group->first != nullptr) {
        cs_draft_leave_out(draft, group->exported, "Stopped, but running in the design");
    }
}

/* ---- Roles ---- */

static void note_storage(struct cs_draft *draft, const char *name, const char *type)
{
    cs_draft_leave_out(draft, name, type);
    cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                  "Cluster Shared Volumes and storage pools (Storage Spaces Direct) are not "
                  "modelled, and left out: {}.",
                  name);
}

static bool has_vital(const struct cs_draft *draft, const struct cs_draft_group *group)
{
    bool found = group == draft->core;
    for (const struct cs_draft_resource *r = group->first; r != nullptr; r = r->next) {
        found = found || is_vital(draft, r);
    }
    return found;
}

/* Whether a role that isn't vital is simulated. The numbers are those of ClusGroupType. */
static bool is_simulated(struct cs_draft *draft, const struct cs_draft_group *group)
{
    const struct cs_export_row *row = group->row;
    bool is_machine = cs_export_is(row, "GroupType", "VirtualMachine", 111);
    bool is_storage = cs_export_is(row, "GroupType", "ClusterSharedVolume", 4) ||
                      cs_export_is(row, "GroupType", "ClusterStoragePool", 5);
    bool is_internal = group->first == nullptr || cs_export_is(row, "IsCoreGroup", "True", 1);
    for (const struct cs_draft_resource *r = group->first; r != nullptr; r = r->next) {
        is_machine = is_machine || cs_same_name(r->type_name, "Virtual Machine") ||
                     cs_same_name(r->type_name, "Virtual Machine Replication Broker");
        is_internal = is_internal || cs_same_name(r->type_name, "ClusterAwareUpdatingResource");
        is_storage = is_storage || (r == group->first && r->next == nullptr &&
                                    cs_same_name(r->type_name, "Storage Pool"));
    }
    if (is_machine) {
        cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                      "Hyper-V roles are not modelled, and left out: {}.", group->exported);
        cs_draft_leave_out(draft, group->exported, "Virtual Machine");
    } else if (is_storage) {
        const bool is_volume = cs_export_is(row, "GroupType", "ClusterSharedVolume", 4);
        const char *type = is_volume ? "Cluster Shared Volume" : "Storage Pool";
        note_storage(draft, group->first == nullptr ? group->exported : group->first->exported,
                     type);
        cs_draft_leave_out(draft, group->exported, type);
    } else if (is_internal) {
        cs_draft_leave_out(draft, group->exported,
                           group->first == nullptr ? "Empty role" : "Internal role");
        cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_DETAIL,
                      "Groups that are empty or serve only the cluster itself are left out: {}.",
                      group->exported);
    } else if (is_stopped(row, 1)) {
        cs_draft_leave_out(draft, group->exported, "Stopped role");
        cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
                      "[A role that was stopped at the export is|Roles that were stopped at the "
                      "export are] left out: {}.",
                      group->exported);
    } else {
        return true;
    }
    return false;
}

/* What is left of the limits of a design. */
struct cs_draft_room {
    int groups, resources, disks;
};

static bool take_room(struct cs_draft_room *room, const struct cs_draft_group *group)
{
    int spare = cs_draft_first(group, CS_DRAFT_SQL) != nullptr; /* for a disk that may be assumed */
    struct cs_draft_room left = {room->groups - 1, room->resources - spare, room->disks - spare};
    for (const struct cs_draft_resource *r = group->first; r != nullptr; r = r->next) {
        left.resources--;
        left.disks -= r->type == CS_DRAFT_DISK;
    }
    if (left.groups < 0 || left.resources < 0 || left.disks < 0) {
        return false;
    }
    *room = left;
    return true;
}

static bool select_group(struct cs_draft *draft, struct cs_draft_group *group,
                         struct cs_draft_room *room)
{
    select_resources(draft, group);
    if (group->first == nullptr) {
        if (group != draft->core) {
            cs_draft_leave_out(draft, group->exported, "Empty role");
        }
        return true;
    }
    group->kept = take_room(room, group);
    if (group->kept) {
        return cs_draft_repair_dependencies(draft, group);
    }
    if (group == draft->core) {
        cs_text_puts(draft->why, "The core group has more than 4,096 resources or 256 disks, the "
                                 "limits of a design. Repeat the export.");
        return false;
    }
    for (struct cs_draft_resource *r = group->first; r != nullptr; r = r->next) {
        r->kept = false;
    }
    cs_draft_leave_out(draft, group->exported, "Role beyond the limits");
    cs_draft_note(
        draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_ESSENTIAL,
        "A design has at most 512 roles, 4,096 resources and 256 disks, so {} [is|are] left out.",
        group->exported);
    return true;
}

static void note_shared_volumes(struct cs_draft *draft)
{
    const struct cs_export_table *volumes = cs_export_section(draft->configuration,
                                                              CS_EXPORT_SHARED_VOLUMES);
    for (size_t i = 0; i < volumes->count; i++) {
        const char *name = cs_export_text(&volumes->rows[i], "Name");
        note_storage(draft, name == nullptr ? "a volume without a name" : name,
                     "Cluster Shared Volume");
    }
}

/* A witness outside the cluster, and the users of XProtect, are on a network for clients. */
static bool is_reachable(struct cs_draft *draft)
{
    bool needs_network = draft->witness != nullptr && draft->witness->type != CS_DRAFT_DISK;
    for (size_t i = 0; i < draft->n_resources; i++) {
        needs_network = needs_network || draft->resources[i].component != CS_DRAFT_COMPONENTS;
    }
    if (needs_network && cs_draft_client_network(draft, 0) < 0) {
        cs_text_puts(draft->why,
                     "No node is on an exported network for clients (Role 3). Check the "
                     "output of Get-ClusterNetwork, and repeat the export.");
        return false;
    }
    return true;
}

bool cs_draft_select(struct cs_draft *draft)
{
    struct cs_draft_room room = {CS_DRAFT_GROUPS, CS_DRAFT_RESOURCES, CS_DRAFT_DISKS};
    bool *is_first = CS_NEW_ARRAY(draft->arena, bool, draft->n_groups + 1);
    cs_draft_find_retired_sql(draft);
    if (!find_witness(draft) || !is_reachable(draft) ||
        (draft->core != nullptr && !select_group(draft, draft->core, &room))) {
        return false;
    }
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < draft->n_groups; i++) {
            struct cs_draft_group *group = &draft->groups[i];
            is_first[i] = pass == 0 ? has_vital(draft, group) : is_first[i];
            bool is_due = group->purpose == CS_ROLE_FOR_USERS &&
                          (pass == 0 ? is_first[i] : !is_first[i] && is_simulated(draft, group));
            if (is_due && !select_group(draft, group, &room)) {
                return false;
            }
        }
    }
    note_shared_volumes(draft);
    return true;
}
