/* Adds the servers of the new architecture, with the parts that `init` gives it. */
#include <string.h>

#include "language/english/architectures.h"
#include "models/sql/hosting.h"
#include "study/architectures/build/build.h"
#include "study/architectures/build/sketch.h"

static bool limits_host_failures(const struct cs_design *design)
{
    bool does = false;
    for (int i = 0; i < design->n_targets; i++) {
        const struct cs_service_target *it = &design->targets[i];
        does |= it->after[CS_AFTER_HOST] > 0 && cs_client_of(it->subject) != CS_CLIENT_RECORDING;
    }
    return does;
}

/* Whether a machine that keeps its place is virtual. */
static bool has_other_guests(const struct cs_design *design)
{
    bool has = false;
    for (int i = design->n_nodes; i < design->n_nodes + design->n_computers; i++) {
        has |= !cs_is_central_machine(design, i) && cs_slot_of(design, i, CS_NONE).host != nullptr;
    }
    return has;
}

bool cs_lacks_hosts(const struct cs_design *design)
{
    bool lacks = limits_host_failures(design);
    for (int i = 0; lacks && i < design->n_nodes + design->n_computers; i++) {
        lacks = !cs_is_central_machine(design, i) || cs_slot_of(design, i, CS_NONE).host == nullptr;
    }
    return lacks;
}

/* Each server gets a host of its own. */
static void give_hosts(struct cs_sketch *sketch, bool leaves_datastore)
{
    struct cs_edit *edit = sketch->edit;
    for (int i = 0; i < (sketch->architecture == CS_ARCHITECTURE_SINGLE ? 1 : edit->n_slots); i++) {
        struct cs_slot *slot = &edit->slots[i];
        bool needs_host = slot->host == nullptr;
        for (int k = 0; k < i; k++) {
            needs_host |= slot->host == edit->slots[k].host;
        }
        if (needs_host) {
            slot->host = cs_edit_host(edit, slot->place);
        }
        if (sketch->keeps_cluster) {
            cs_edit_set(edit, cs_edit_named(edit->root, "Nodes", slot->name),
                        "'Hardware':$,'FaultDomain':$", (const char *)nullptr, slot->host);
        }
    }
    if (leaves_datastore) {
        cs_edit_remove(edit->root, "Hypervisor");
    }
}

void cs_sketch_place_servers(struct cs_sketch *sketch)
{
    struct cs_edit *edit = sketch->edit;
    struct cs_slot *slots = edit->slots;
    cs_edit_find_slots(edit, CS_NONE);
    edit->n_slots = sketch->keeps_cluster ? edit->n_slots : 2;
    if (sketch->architecture != CS_ARCHITECTURE_SINGLE && slots[1].machine == CS_NONE &&
        slots[1].place != slots[0].place) {
        cs_sketch_note(sketch, CS_T_ARCHITECTURES_SECOND_PLACE, slots[1].place);
    }
    if ((sketch->architecture == CS_ARCHITECTURE_PAIR ||
         sketch->architecture == CS_ARCHITECTURE_VIRTUAL) &&
        cs_edit_join_subnets(edit)) {
        cs_sketch_note(sketch, CS_T_ARCHITECTURES_ONE_SUBNET, slots[0].network);
    }
    /* Two servers that share a host or a datastore would fail together. */
    bool stay_virtual = slots[0].host != nullptr && slots[1].host != nullptr &&
                        slots[0].host != slots[1].host &&
                        !edit->from->infrastructure.hypervisor.shared_datastore;
    if (sketch->architecture == CS_ARCHITECTURE_VIRTUAL) {
        return;
    }
    /* One server that the hypervisor restarts is another architecture. */
    const bool is_restarted = sketch->architecture == CS_ARCHITECTURE_SINGLE &&
                              edit->from->infrastructure.hypervisor.restarts &&
                              has_other_guests(edit->from);
    const bool keeps_hosts = limits_host_failures(edit->from) && !is_restarted;
    /* Servers run on their own disks, unless other virtual machines need the datastore. */
    const bool leaves_datastore = edit->from->infrastructure.hypervisor.shared_datastore &&
                                  (keeps_hosts ? !has_other_guests(edit->from)
                                               : !sketch->keeps_cluster ||
                                                     sketch->architecture == CS_ARCHITECTURE_GROUP);
    if (leaves_datastore && slots[0].host != nullptr) {
        cs_sketch_note(sketch, CS_T_ARCHITECTURES_OWN_DISKS, "");
    }
    if (keeps_hosts) {
        give_hosts(sketch, leaves_datastore); /* without them the target would not be tested */
    } else if (!stay_virtual) {
        slots[0].host = slots[1].host = nullptr;
    }
}

/* ---- Addresses ---- */

/* Replaces the host of the member's URL. */
static void redirect(struct cs_edit *edit, cJSON *object, const char *key, const char *name)
{
    const char *url = cs_text_at(cs_json_member(object, key));
    url = url[0] == '\0' ? "http://" : url;
    const char *slashes = strstr(url, "//");
    const char *host = slashes == nullptr ? url : slashes + 2;
    bool is_numeric = host[0] >= '0' && host[0] <= '9';
    cs_edit_set(edit, object, cs_arena_printf(edit->arena, "'%s':$", key),
                cs_arena_printf(edit->arena, "%.*s%s%s", (int)(host - url), url, name,
                                host + strcspn(host, is_numeric ? ":/" : ".:/")));
}

static bool runs_elsewhere(const struct cs_design *design, const char *type)
{
    bool does = false;
    for (int i = 0; i < design->n_components; i++) {
        const struct cs_component *it = &design->components[i];
        does = does || (cs_same_name(cs_component_types[it->type].name, type) &&
                        !cs_moves_with_manager(design, it));
    }
    return does;
}

/* Runs the parts of the Management Server, and makes all addresses lead to its name. */
static void add_manager(struct cs_sketch *sketch, const char *name)
{
    struct cs_edit *edit = sketch->edit;
    cJSON *xprotect = cs_json_member(edit->root, "XProtect");
    const struct cs_component *was = edit->from->components;
    for (cJSON *it = cs_edit_first(xprotect, "Components"); it != nullptr; it = it->next, was++) {
        if (cs_moves_with_manager(edit->from, was) && cs_is_clustered(sketch->architecture)) {
            cs_edit_cluster_component(edit, it, was->type, name);
        } else if (cs_moves_with_manager(edit->from, was)) {
            cs_edit_set(edit, it, "'Computer':$", edit->slots[0].name);
        }
        redirect(edit, it, "ManagementServer", name);
    }
    for (cJSON *it = cs_edit_first(xprotect, "RegisteredServices"); it != nullptr; it = it->next) {
        if (!runs_elsewhere(edit->from, cs_text_at(cs_json_member(it, "Service")))) {
            redirect(edit, it, "Url", name);
        }
    }
    redirect(edit, xprotect, "ServiceAddress", name);
}

/* ---- Without a cluster ---- */

static void add_computers(struct cs_sketch *sketch)
{
    struct cs_edit *edit = sketch->edit;
    const char *name = edit->slots[0].name;
    for (int i = 0; i < (sketch->architecture == CS_ARCHITECTURE_PAIR ? 2 : 1); i++) {
        cs_edit_set(edit,
                    cs_edit_computer(edit, &edit->slots[i], "SQL Server and Management Server"),
                    "'WindowsServer':$",
                    edit->from->assumes_windows ? nullptr : cs_windows_name(edit->from->windows));
    }
    cs_edit_set(edit, cs_json_member(edit->root, "SqlServer"), "'Computer':$", name);
    if (sketch->architecture == CS_ARCHITECTURE_VIRTUAL) {
        cs_edit_virtualize(edit);
    } else if (sketch->architecture == CS_ARCHITECTURE_PAIR) {
        name = cs_edit_name(edit, "VMS", 0);
        cs_edit_pair(edit, name);
    }
    add_manager(sketch, name);
}

/* ---- A new cluster ---- */

/* The first three numbers of a private subnet that the design doesn't use. */
static const char *free_subnet(struct cs_edit *edit)
{
    for (int number = 0;; number++) {
        const char *start = cs_arena_printf(edit->arena, "172.%d.%d.", 31 - number / 256,
                                            number % 256);
        if (cs_edit_reserve(edit, cs_arena_printf(edit->arena, "%s0", start))) {
            return start;
        }
    }
}

static void connect_node(struct cs_edit *edit, struct cs_slot *slot, const struct cs_slot *near)
{
    cJSON *network = cs_edit_named(edit->root, "Networks", slot->network);
    if (network == nullptr) { /* the reader has supplied it */
        network = cs_edit_add(edit, edit->root, "Networks", "{'Name':$}", slot->network);
    }
    slot->address = slot->address != nullptr ? slot->address : cs_edit_address(edit, near, CS_NONE);
    if (slot->address == nullptr) {
        const char *subnet = free_subnet(edit);
        slot->address = cs_arena_printf(edit->arena, "%s11", subnet);
        if (cs_json_member(network, "Gateway") == nullptr) {
            cs_edit_set(edit, network, "'Gateway':$", cs_arena_printf(edit->arena, "%s1", subnet));
        }
    }
    const char *point = strrchr(slot->address, '.');
    if (cs_json_member(network, "Address") == nullptr && point != nullptr) {
        cs_edit_set(
            edit, network, "'Address':$,'AddressMask':'255.255.255.0'",
            cs_arena_printf(edit->arena, "%.*s.0", (int)(point - slot->address), slot->address));
    }
    cs_edit_interface(edit, network, slot, slot->name);
}

static void add_cluster(struct cs_sketch *sketch)
{
    struct cs_edit *edit = sketch->edit;
    struct cs_slot *slots = edit->slots;
    const bool has_one_subnet = slots[0].network == slots[1].network;
    connect_node(edit, &slots[0], &slots[0]);
    connect_node(edit, &slots[1], &slots[!has_one_subnet]);
    /* Across two subnets it would let one cable fail the addresses in both (facts 1.3.c). */
    if (has_one_subnet) {
        const char *subnet = free_subnet(edit);
        cs_edit_add(edit, edit->root, "Networks",
                    "{'Name':$,'Role':1,'Address':$,'AddressMask':'255.255.255.0',"
                    "'Interfaces':[{'Node':$,'Address':$},{'Node':$,'Address':$}]}",
                    cs_edit_name(edit, "Heartbeat", 0), cs_arena_printf(edit->arena, "%s0", subnet),
                    slots[0].name, cs_arena_printf(edit->arena, "%s11", subnet), slots[1].name,
                    cs_arena_printf(edit->arena, "%s12", subnet));
    }
    edit->domain = edit->domain == nullptr ? "example.com" : edit->domain;
    cs_edit_cluster(edit, cs_edit_name(edit, "CLUSTER", 0), edit->from->windows);
    if (!cs_is_lone_sql_server(edit->from)) {
        add_manager(sketch, cs_edit_manager_role(edit));
        cs_sketch_carry_cluster(sketch);
    }
}

/* ---- The witness and SQL Server ---- */

/* Where the servers depend on one storage anyway. */
static bool suits_disk(const struct cs_sketch *sketch)
{
    return sketch->architecture == CS_ARCHITECTURE_CLUSTER &&
           sketch->edit->slots[0].place == sketch->edit->slots[1].place;
}

static void add_witness(struct cs_sketch *sketch)
{
    enum { FILE_SERVER = 59 }; /* the last number of its address */
    struct cs_edit *edit = sketch->edit;
    struct cs_slot server = {.network = edit->slots[0].network};
    if (!suits_disk(sketch)) {
        server.name = cs_edit_name(edit, "FILES", 1);
        server.place = cs_edit_third_place(edit);
        /* The subnet of one place would take the witness with it. */
        const bool is_apart = server.place != nullptr && edit->slots[1].network != server.network;
        server.network = is_apart ? cs_edit_third_network(edit) : server.network;
        server.address = cs_edit_address(edit, is_apart ? &server : edit->slots, FILE_SERVER);
        cs_edit_computer(edit, &server, "Witness share");
    }
    cs_edit_witness(edit, suits_disk(sketch) ? CS_QUORUM_DISK : CS_QUORUM_FILE_SHARE,
                    server.network, server.name);
}

/* A disk would bring the shared storage back to an availability group (A45). A share that isn't
 * owned yet is a purchase that a cluster with shared storage can do without. */
static void replace_witness(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->edit->from;
    cJSON *root = sketch->edit->root;
    const struct cs_resource *it = design->witness == CS_NONE ? nullptr
                                                              : &design->resources[design->witness];
    if (it != nullptr && it->disk != CS_NONE && sketch->architecture == CS_ARCHITECTURE_GROUP) {
        cs_edit_remove_named(cs_json_member(root, "Storage"), "Disks",
                             design->disks[it->disk].name);
    } else if (it == nullptr || design->quorum_type != CS_QUORUM_FILE_SHARE ||
               design->wishes.is_owned || !suits_disk(sketch)) {
        return;
    } else if (design->witness_host > design->n_nodes) {
        cs_sketch_retire(sketch, design->witness_host - design->n_nodes - 1);
    }
    cs_edit_remove_named(cs_edit_named(root, "Groups", design->groups[it->group].name), "Resources",
                         it->name);
    add_witness(sketch);
}

/* A shared datastore would bring it back, too: its nodes become servers in their hosts' places. */
static void leave_datastore(struct cs_edit *edit)
{
    for (int i = 0; edit->from->infrastructure.hypervisor.shared_datastore && i < edit->n_slots;
         i++) {
        const struct cs_slot slot = cs_slot_of(edit->from, i, CS_NONE);
        if (slot.host != nullptr) {
            cs_edit_set(edit, cs_edit_named(edit->root, "Nodes", slot.name),
                        "'Hardware':$,'FaultDomain':$", (const char *)nullptr, slot.place);
        }
    }
}

/* In the same cluster, it keeps the name and the policies of the former one. */
static cJSON *add_sql_role(struct cs_sketch *sketch, int former)
{
    struct cs_edit *edit = sketch->edit;
    const struct cs_design *design = edit->from;
    if (former == CS_NONE || !sketch->keeps_cluster) {
        return cs_edit_sql_role(edit, !cs_is_lone_sql_server(design));
    }
    cJSON *role = cs_edit_add(edit, edit->root, "Groups", "{}");
    for (const cJSON *it = cs_edit_named(edit->given, "Groups", design->groups[former].name)->child;
         it != nullptr; it = it->next) {
        cs_edit_copy(edit, role, it->string, it);
    }
    cs_edit_remove(role, design->n_nodes > 2 ? "Description Resources OwnerNode PreferredOwners"
                                             : "Description Resources");
    return role;
}

static void add_sql(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->edit->from;
    const int former = design->sql.n_groups > 0
                           ? design->resources[design->sql.groups->resource].group
                           : cs_sql_role(design);
    cJSON *role = add_sql_role(sketch, former);
    if (sketch->architecture == CS_ARCHITECTURE_CLUSTER) {
        cs_edit_sql_instance(sketch->edit, role, true);
    } else {
        cs_edit_availability_group(sketch->edit, role, design->sql.version);
    }
    if (former != CS_NONE) {
        cs_sketch_carry_role(sketch, role, former);
    }
}

void cs_sketch_add_servers(struct cs_sketch *sketch)
{
    struct cs_edit *edit = sketch->edit;
    if (!cs_is_clustered(sketch->architecture)) {
        add_computers(sketch);
        return;
    }
    if (sketch->keeps_cluster) {
        replace_witness(sketch);
    } else {
        add_cluster(sketch);
        add_witness(sketch);
    }
    add_sql(sketch);
    if (sketch->architecture == CS_ARCHITECTURE_GROUP && sketch->keeps_cluster &&
        !limits_host_failures(edit->from)) {
        leave_datastore(edit);
    }
    if (!edit->from->unknown[CS_UNKNOWN_ACCOUNTS]) {
        cs_edit_accounts(edit);
    }
}
