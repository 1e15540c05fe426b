/* Adds a cluster as Milestone's guide has it, and SQL Server as one of its roles. */
#include <string.h>

#include "models/sql/hosting.h"
#include "study/architectures/sketch.h"

static const char *network_of(const struct cs_sketch *sketch, int slot)
{
    return sketch->from->networks[sketch->slots[slot].network].name;
}

static int count_subnets(const struct cs_sketch *sketch)
{
    return sketch->slots[0].network == sketch->slots[1].network ? 1 : 2;
}

/* ---- Nodes and networks ---- */

/* The first three numbers of a private subnet that the design doesn't use. */
static const char *free_subnet(struct cs_sketch *sketch)
{
    for (int number = 0;; number++) {
        const char *start = cs_arena_printf(sketch->arena, "172.%d.%d.", 31 - number / 256,
                                            number % 256);
        if (strstr(sketch->taken.bytes, start) == NULL) {
            cs_text_puts(&sketch->taken, start);
            return start;
        }
    }
}

static void add_interface(struct cs_sketch *sketch, cJSON *network, int slot, const char *address)
{
    (void)cs_sketch_append(
        sketch, network, "Interfaces",
        cs_sketch_value(sketch, "{'Node':$,'Address':$}", sketch->slots[slot].name, address));
}

static void add_heartbeat_network(struct cs_sketch *sketch)
{
    const char *subnet = free_subnet(sketch);
    const char *name = cs_sketch_name(sketch, "Heartbeat", 0);
    cJSON *network = cs_sketch_append(
        sketch, sketch->root, "Networks",
        cs_sketch_value(sketch, "{'Name':$,'Role':1,'Address':$,'AddressMask':'255.255.255.0'}",
                        name, cs_arena_printf(sketch->arena, "%s0", subnet)));
    for (int i = 0; i < 2; i++) {
        add_interface(sketch, network, i, cs_arena_printf(sketch->arena, "%s1%d", subnet, i + 1));
    }
}

static void add_nodes(struct cs_sketch *sketch)
{
    for (int i = 0; i < 2; i++) {
        struct cs_server_slot *slot = &sketch->slots[i];
        cJSON *network = cs_sketch_named(sketch->root, "Networks", network_of(sketch, i));
        if (network == NULL) { /* the reader has supplied it */
            network = cs_sketch_append(
                sketch, sketch->root, "Networks",
                cs_sketch_value(sketch, "{'Name':$}", network_of(sketch, i)));
        }
        if (slot->address == NULL) {
            slot->address = cs_sketch_address(sketch,
                                              count_subnets(sketch) == 1 ? sketch->slots : slot);
        }
        if (slot->address == NULL) {
            slot->address = cs_arena_printf(sketch->arena, "%s11", free_subnet(sketch));
        }
        const char *point = strrchr(slot->address, '.');
        if (cs_json_member(network, "Address") == NULL && point != NULL) {
            cs_sketch_text(sketch, network, "Address",
                           cs_arena_printf(sketch->arena, "%.*s.0", (int)(point - slot->address),
                                           slot->address));
            cs_sketch_text(sketch, network, "AddressMask", "255.255.255.0");
        }
        (void)cs_sketch_add_server(sketch, "Nodes", slot);
        add_interface(sketch, network, i, slot->address);
    }
    /* Across two subnets it would let one cable fail the addresses in both (facts 1.3.c). */
    if (count_subnets(sketch) == 1) {
        add_heartbeat_network(sketch);
    }
}

/* A cluster needs a domain account for each service. */
static void need_account(struct cs_sketch *sketch, const char *of, const char *key,
                         const char *user, const char *purpose)
{
    cJSON *owner = cs_json_member(sketch->root, of);
    const char *given = cs_text_at(cs_json_member(owner, key));
    if (sketch->from->unknown[CS_UNKNOWN_ACCOUNTS] ||
        (strpbrk(given, "\\@") != NULL && !cs_caseless_begins(given, "NT "))) {
        return;
    }
    const char *domain = sketch->domain == NULL ? "example" : sketch->domain;
    const char *account = cs_arena_printf(sketch->arena, "%.*s\\%s", (int)strcspn(domain, "."),
                                          domain, user);
    if (!cs_sketch_mentions(cs_json_member(sketch->root, "ServiceAccounts"), account)) {
        (void)cs_sketch_append(
            sketch, sketch->root, "ServiceAccounts",
            cs_sketch_value(sketch, "{'Account':$,'Purpose':$,'PasswordExpires':'never'}", account,
                            purpose));
    }
    cs_sketch_text(sketch, owner, key, account);
}

/* ---- Roles ---- */

static cJSON *add_resource(struct cs_sketch *sketch, cJSON *role, const char *name,
                           const char *type, const char *provider)
{
    return cs_sketch_append(
        sketch, role, "Resources",
        cs_sketch_value(sketch, "{'Name':$,'ResourceType':$,'DependencyExpression':$}", name, type,
                        provider == NULL ? NULL
                                         : cs_arena_printf(sketch->arena, "([%s])", provider)));
}

/* A network name with an address in each subnet, of which it needs one. Returns the name. */
static const char *add_access_point(struct cs_sketch *sketch, cJSON *role, const char *stem)
{
    const char *name = cs_sketch_name(sketch, stem, 0);
    const char *providers = NULL;
    for (int i = 0; i < count_subnets(sketch); i++) {
        const char *own = cs_sketch_name(sketch, cs_arena_printf(sketch->arena, "%s IP", name),
                                         2 * i);
        cJSON *address = add_resource(sketch, role, own, "IP Address", NULL);
        cs_sketch_text(sketch, address, "Network", network_of(sketch, i));
        cs_sketch_text(sketch, address, "Address", cs_sketch_address(sketch, &sketch->slots[i]));
        providers = i == 0 ? own : cs_arena_printf(sketch->arena, "%s] or [%s", providers, own);
    }
    cJSON *resource = add_resource(sketch, role, name, "Network Name", providers);
    if (count_subnets(sketch) > 1) {
        cs_sketch_put(sketch, resource, "HostRecordTTL", cs_sketch_value(sketch, "300"));
    }
    return name;
}

static void add_manager_role(struct cs_sketch *sketch)
{
    const char *manager = cs_component_types[CS_C_MANAGEMENT_SERVER].service_name;
    cJSON *role = cs_sketch_append(
        sketch, sketch->root, "Groups",
        cs_sketch_value(sketch,
                        "{'Name':'Management Server','FailoverThreshold':2,'FailoverPeriod':6}"));
    const char *name = add_access_point(sketch, role, "VMS");
    cJSON *it = cs_sketch_first(cs_json_member(sketch->root, "XProtect"), "Components");
    for (int i = 0; it != NULL; i++, it = it->next) {
        enum cs_component_id type = sketch->from->components[i].type;
        if (!cs_moves_with_manager(sketch->from, &sketch->from->components[i])) {
            continue;
        }
        if (type == CS_C_IIS || cs_component_types[type].service_name[0] == '\0') {
            cs_sketch_put(
                sketch, it, "Nodes",
                cs_sketch_value(sketch, "[$,$]", sketch->slots[0].name, sketch->slots[1].name));
            continue;
        }
        const char *own = cs_arena_printf(sketch->arena, "Milestone XProtect %s",
                                          cs_component_types[type].name);
        cJSON *resource = add_resource(sketch, role, own, "Generic Service",
                                       type == CS_C_EVENT_SERVER ? manager : name);
        cs_sketch_text(sketch, resource, "ServiceName", cs_component_types[type].service_name);
        if (type != CS_C_MANAGEMENT_SERVER && type != CS_C_EVENT_SERVER) {
            cs_sketch_put(sketch, resource, "RestartAction", cs_sketch_value(sketch, "1"));
        }
        cs_sketch_text(sketch, it, "Resource", own);
    }
    cs_sketch_address_manager(sketch, name);
}

void cs_sketch_add_cluster(struct cs_sketch *sketch)
{
    sketch->domain = sketch->domain == NULL ? "example.com" : sketch->domain;
    cJSON *cluster = cs_sketch_value(sketch, "{'Name':$,'Domain':$,'WindowsServer':$}",
                                     cs_sketch_name(sketch, "CLUSTER", 1), sketch->domain,
                                     cs_windows_name(sketch->from->windows));
    cs_sketch_put(sketch, sketch->root, "Cluster", cluster);
    add_nodes(sketch);
    cs_sketch_text(sketch, cluster, "Address", cs_sketch_address(sketch, &sketch->slots[0]));
    add_manager_role(sketch);
    need_account(sketch, "XProtect", "ServiceAccount", "xprotect", "XProtect service account");
}

/* ---- SQL Server and the witness ---- */

/* Returns its name. */
static const char *add_disk(struct cs_sketch *sketch, const char *stem, const char *size)
{
    cJSON *storage = cs_sketch_storage(sketch);
    char volume[] = "Q:\\";
    while (volume[0] < 'Z' && cs_sketch_mentions(storage, volume)) {
        volume[0]++;
    }
    const char *name = cs_sketch_named(storage, "Disks", stem) == NULL
                           ? stem
                           : cs_sketch_name(sketch, stem, 2);
    (void)cs_sketch_append(
        sketch, storage, "Disks",
        cs_sketch_value(sketch, "{'Name':$,'Volume':$,'Size':$}", name, volume, size));
    return name;
}

/* A disk where the servers depend on one storage anyway, else a file share. */
static void add_witness(struct cs_sketch *sketch)
{
    if (sketch->way == CS_WAY_CLUSTER && sketch->slots[0].place == sketch->slots[1].place) {
        cs_sketch_put(sketch, sketch->root, "Quorum",
                      cs_sketch_value(sketch, "{'QuorumType':'NodeAndDiskMajority','Disk':$}",
                                      add_disk(sketch, "Witness", "1 GB")));
        return;
    }
    const char *share = cs_arena_printf(sketch->arena, "\\\\%s\\Witness",
                                        cs_sketch_name(sketch, "FILES", 1));
    cs_sketch_put(sketch, sketch->root, "Quorum",
                  cs_sketch_value(sketch,
                                  "{'QuorumType':'NodeAndFileShareMajority','Network':$,"
                                  "'SharePath':$,'FaultDomain':$}",
                                  network_of(sketch, 0), share, cs_sketch_third_place(sketch)));
}

/* A witness disk would bring the shared storage back (A45). */
static void replace_witness_disk(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    if (design->witness == CS_NONE || design->resources[design->witness].disk == CS_NONE) {
        return;
    }
    const struct cs_resource *witness = &design->resources[design->witness];
    cs_sketch_remove_named(
        cs_sketch_named(sketch->root, "Groups", design->groups[witness->group].name), "Resources",
        witness->name);
    cs_sketch_remove_named(cs_json_member(sketch->root, "Storage"), "Disks",
                           design->disks[witness->disk].name);
    add_witness(sketch);
}

/* So would a shared datastore: its virtual nodes become servers in the places of their hosts. */
static void leave_datastore(struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    for (int i = 0; design->infrastructure.hypervisor.shared_datastore && i < design->n_nodes;
         i++) {
        int host = cs_domain_around(design, cs_machine_domain(design, i), CS_DOMAIN_HOST);
        cJSON *node = cs_sketch_named(sketch->root, "Nodes", design->nodes[i].name);
        if (host != CS_NONE) {
            cs_sketch_remove(node, "Hardware");
            cs_sketch_text(sketch, node, "FaultDomain",
                           cs_sketch_place(sketch, design->infrastructure.domains[host].parent));
        }
    }
}

static void add_instance(struct cs_sketch *sketch, cJSON *sql, cJSON *role, const char *name)
{
    const char *disk = add_disk(sketch, "Data", "20 GB");
    const char *provider = cs_sketch_name(sketch, "Data Disk", 0);
    cs_sketch_text(sketch, add_resource(sketch, role, provider, "Physical Disk", NULL), "Disk",
                   disk);
    cJSON *instance = add_resource(sketch, role, "SQL Server", "SQL Server",
                                   cs_arena_printf(sketch->arena, "%s] and [%s", name, provider));
    cJSON *agent = add_resource(sketch, role, "SQL Server Agent", "SQL Server Agent", "SQL Server");
    cs_sketch_put(sketch, agent, "RestartAction", cs_sketch_value(sketch, "1"));
    cs_sketch_text(sketch, sql, "Resource", "SQL Server");
    if (sketch->from->sql.edition <= CS_EDITION_STANDARD) {
        cs_sketch_text(sketch, sql, "Edition", cs_edition_name(CS_EDITION_STANDARD));
        cs_sketch_put(
            sketch, instance, "PossibleOwners",
            cs_sketch_value(sketch, "[$,$]", sketch->slots[0].name, sketch->slots[1].name));
    }
}

static void add_availability_group(struct cs_sketch *sketch, cJSON *sql, cJSON *role,
                                   const char *listener)
{
    const struct cs_sql *given = &sketch->from->sql;
    const char *name = cs_sketch_name(sketch, "AG", 1);
    cJSON *resource = add_resource(sketch, role, name, "SQL Server Availability Group", listener);
    if (given->version == NULL || strcmp(given->version, "2016") >= 0) {
        cs_sketch_put(sketch, resource, "DbFailover", cs_sketch_value(sketch, "1"));
    }
    cJSON *group = cs_sketch_append(sketch, sql, "AvailabilityGroups",
                                    cs_sketch_value(sketch, "{'Resource':$}", name));
    for (int i = 0; i < given->n_databases; i++) {
        const struct cs_database *it = &given->databases[i];
        if (it->is_system || it->is_tempdb) { /* each replica has its own */
            cs_sketch_remove_named(sql, "Databases", it->name);
        } else {
            (void)cs_sketch_append(sketch, group, "Databases",
                                   cs_sketch_value(sketch, "$", it->name));
        }
    }
    for (int i = 0; i < 2; i++) {
        (void)cs_sketch_append(
            sketch, group, "Replicas",
            cs_sketch_value(
                sketch,
                "{'Node':$,'AvailabilityMode':'SYNCHRONOUS_COMMIT','FailoverMode':'AUTOMATIC'}",
                sketch->slots[i].name));
    }
    cs_sketch_text(sketch, sql, "Edition", cs_edition_name(CS_EDITION_ENTERPRISE));
}

/* The former role of SQL Server, whose name and policies the new one keeps; NULL. */
static const cJSON *former_role(const struct cs_sketch *sketch)
{
    const struct cs_design *design = sketch->from;
    int role = design->sql.n_groups > 0 ? design->resources[design->sql.groups->resource].group
                                        : cs_sql_role(design);
    return role == CS_NONE || !sketch->keeps_cluster
               ? NULL
               : cs_sketch_named(sketch->given, "Groups", design->groups[role].name);
}

void cs_sketch_cluster_sql(struct cs_sketch *sketch)
{
    cJSON *sql = cs_json_member(sketch->root, "SqlServer");
    const cJSON *former = former_role(sketch);
    cJSON *role = cs_sketch_append(sketch, sketch->root, "Groups",
                                   former != NULL
                                       ? cs_json_copy(sketch->json, former)
                                       : cs_sketch_value(sketch, "{'Name':'SQL Server'}"));
    cs_sketch_remove(role, sketch->from->n_nodes > 2
                               ? "Description Resources OwnerNode PreferredOwners"
                               : "Description Resources");
    cs_sketch_free_names(sketch);
    if (!sketch->keeps_cluster) {
        add_witness(sketch);
    } else if (sketch->way == CS_WAY_GROUP) {
        replace_witness_disk(sketch);
        leave_datastore(sketch);
    }
    const char *name = add_access_point(sketch, role, "SQL");
    (sketch->way == CS_WAY_GROUP ? add_availability_group : add_instance)(sketch, sql, role, name);
    need_account(sketch, "SqlServer", "ServiceAccount", "sqlservice", "SQL Server service account");
    need_account(sketch, "SqlServer", "AgentAccount", "sqlagent",
                 "SQL Server Agent service account");
}
