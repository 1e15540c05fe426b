/* Builds the design of an outline. The page's stored shared texts have a checksum of it, so the
 * order of its members must stay. */
#include <stdio.h>
#include <string.h>

#include "models/design/protection.h"
#include "scenarios/src/check/versions.h"
#include "scenarios/src/edit/outline/outline.h"
#include "scenarios/src/edit/parts.h"
#include "scenarios/src/edit/placement.h"
#include "scenarios/src/reader/save.h"
#include "scenarios/src/reader/settings.h"

/* The guide's, or else the newest whose components are all simulated (X11). */
const char *cs_outline_xprotect_version(const struct cs_outline *outline)
{
    return outline->xprotect_version != nullptr ? outline->xprotect_version
           : outline->complete                  ? "2022 R1"
                                                : "2025 R2";
}

static bool has_component(const struct cs_outline *outline, enum cs_component_id type)
{
    return cs_release_has(cs_xprotect_release(cs_outline_xprotect_version(outline)), type);
}

/* Sets the members from `first` up to `end`. */
static void set_capacities(const struct cs_outline *outline, struct cs_edit *edit, cJSON *part,
                           int first, int end)
{
    for (int i = first; i < end; i++) {
        cs_edit_set(edit, part, "$:$", cs_capacity_members[i], outline->capacities[i]);
    }
}

const char *cs_outline_sql_version(const struct cs_outline *outline)
{
    const char *xprotect = outline->roles == CS_OUTLINE_XPROTECT
                               ? cs_outline_xprotect_version(outline)
                               : nullptr;
    return outline->sql_version != nullptr
               ? outline->sql_version
               : cs_usual_sql((enum cs_windows)outline->windows, xprotect)->name;
}

/* ---- Addresses ---- */

/* The third number of the addresses of a network, and the last ones of machines that always have
 * the same. */
enum {
    PUBLIC = 10,
    HEARTBEAT = 20,
    PUBLIC_B = 30,
    ISCSI = 40,
    ISCSI_2 = 50,
    CAMERAS = 60,
    PUBLIC_C = 70,
    PUBLIC_D = 80
};
enum {
    NODES = 11,
    SQL1 = CS_ADDRESS_SQL,
    FILES1 = 59,
    BACKUP1,
    REC1,
    OPS1,
    ADM1,
    MOB1,
    MORE_NODES
};
enum { DC1 = 2, OPS2 = 5 }; /* and the next */
enum { RECORDERS = 100, FAILOVER_RECORDERS = 200, LAST = 254 };

static const char *address(const struct cs_edit *edit, int subnet, int last)
{
    return cs_arena_printf(edit->arena, "192.168.%d.%d", subnet + last / 256, last % 256);
}

static int address_of_node(int node)
{
    return node < CS_ADDRESS_CLUSTER - NODES ? NODES + node
                                             : MORE_NODES + node - (CS_ADDRESS_CLUSTER - NODES);
}

/* From 1 on. Those that have no room before the failover recording servers come after them. */
static int address_of_recorder(int number)
{
    int last = RECORDERS + number;
    return number == 1 ? REC1
                       : last + (last > FAILOVER_RECORDERS ? CS_OUTLINE_FAILOVER_RECORDERS : 0);
}

const char *cs_outline_public(const struct cs_outline *outline, int site)
{
    static const char *const names[] = {"Public A", "Public B", "Public C", "Public D"};
    return outline->sites == 1 ? "Public" : names[site];
}

static int subnet_of_site(int site)
{
    static const int subnets[] = {PUBLIC, PUBLIC_B, PUBLIC_C, PUBLIC_D};
    return subnets[site];
}

static int site_of_witness(const struct cs_outline *outline)
{
    return outline->sites == 1                    ? 0
           : outline->witness == CS_OUTLINE_CLOUD ? CS_OUTLINE_C
                                                  : outline->witness_in;
}

static bool has_witness_subnet(const struct cs_outline *outline)
{
    return (outline->witness == CS_OUTLINE_FILE_SHARE || outline->witness == CS_OUTLINE_CLOUD) &&
           site_of_witness(outline) == CS_OUTLINE_C;
}

/* The subnet of what is in a place. Clients in none get the next free one, so that they depend
 * neither on a site nor on the network of the witness. */
static int site_for(const struct cs_outline *outline, int place)
{
    return outline->sites == 1           ? 0
           : place != CS_OUTLINE_NOWHERE ? place
                                         : CS_OUTLINE_C + has_witness_subnet(outline);
}

static int count_public(const struct cs_outline *outline)
{
    if (outline->sites == 1) {
        return 1;
    }
    if (outline->roles == CS_OUTLINE_XPROTECT && outline->control_rooms == 0) {
        return site_for(outline, CS_OUTLINE_NOWHERE) + 1;
    }
    return outline->sites +
           (has_witness_subnet(outline) || cs_outline_has_operators(outline, CS_OUTLINE_C));
}

/* ---- Computers outside the cluster ---- */

struct computer {
    char name[CS_OUTLINE_NAME + 1], purpose[48];
    int address;
    int place; /* enum cs_outline_place */
    bool is_domain_controller;
};

enum {
    COMPUTERS = CS_OUTLINE_RECORDERS + CS_OUTLINE_FAILOVER_RECORDERS +
                CS_OUTLINE_DOMAIN_CONTROLLERS + 8
};

/* Each failover recording server is in another place than the recording server with its number.
 * Returns how many computers it has set. */
static int list_recorders(const struct cs_outline *outline, struct computer *list)
{
    int n = 0;
    for (int i = 1; i <= outline->recorders; i++) {
        struct computer *it = &list[n++];
        *it = (struct computer){"", "Recording server", address_of_recorder(i),
                                (i - 1) % outline->places, false};
        (void)snprintf(it->name, sizeof it->name, "REC%d", i);
    }
    for (int i = 1; i <= cs_outline_standbys(outline); i++) {
        struct computer *it = &list[n++];
        *it = (struct computer){"", "Failover recording server", FAILOVER_RECORDERS + i,
                                i % outline->places, false};
        (void)snprintf(it->name, sizeof it->name, "FOREC%d", i);
        if (i <= outline->hot_standbys + outline->failover_recorders) {
            (void)snprintf(it->purpose, sizeof it->purpose, "Failover recording server for REC%d",
                           i);
        }
    }
    return n;
}

/* One for each control room, and the administrators' in the first. Returns how many. */
static int list_workstations(const struct cs_outline *outline, struct computer *list)
{
    int n = 0;
    for (int place = CS_OUTLINE_NOWHERE; place <= CS_OUTLINE_C; place++) {
        if (place == CS_OUTLINE_NOWHERE ? outline->control_rooms == 0
                                        : cs_outline_has_operators(outline, place)) {
            list[n] = (struct computer){"", "Control room", n == 0 ? OPS1 : OPS2 + n - 1, place,
                                        false};
            (void)snprintf(list[n].name, sizeof list[n].name, "OPS%d", n + 1);
            n++;
        }
    }
    CS_ASSERT(n > 0);
    list[n] = (struct computer){"ADM1", "Administration", ADM1, list[0].place, false};
    return n + 1;
}

/* Sets the computers, without a single server or a pair; returns how many. */
static int list_computers(const struct cs_outline *outline, struct computer list[COMPUTERS])
{
    int n = 0;
    if (outline->witness == CS_OUTLINE_FILE_SHARE) {
        list[n++] = (struct computer){"FILES1", "Witness share", FILES1, outline->witness_in,
                                      false};
    }
    for (int i = 0; i < outline->domain_controllers;
         i++, n++) { /* the first in each subnet is its DNS */
        list[n] = (struct computer){"", "Domain controller", DC1 + i / outline->sites,
                                    i % outline->places, true};
        (void)snprintf(list[n].name, sizeof list[n].name, "DC%c", '1' + i);
    }
    if (outline->roles == CS_OUTLINE_GENERIC) {
        return n;
    }
    if (!outline->own.lacks_backups) {
        list[n++] = (struct computer){"BACKUP1", "Database backups", BACKUP1, CS_OUTLINE_B, false};
    }
    if (outline->database == CS_OUTLINE_OUTSIDE && !cs_outline_is_single(outline)) {
        list[n++] = (struct computer){"SQL1", "SQL Server", SQL1, CS_OUTLINE_A, false};
    }
    if (outline->roles == CS_OUTLINE_SQL) {
        return n;
    }
    n += list_recorders(outline, list + n);
    if (outline->mobile > 0) {
        list[n++] = (struct computer){"MOB1", "Mobile server", MOB1, CS_OUTLINE_A, false};
    }
    return n + list_workstations(outline, list + n);
}

static bool has_own_sql(const struct cs_outline *outline)
{
    return cs_outline_is_single(outline) || outline->database == CS_OUTLINE_ON_PAIR;
}

const char *cs_outline_manager_name(const struct cs_outline *outline)
{
    return outline->pair                   ? outline->name
           : cs_outline_is_single(outline) ? outline->nodes[0]
                                           : "VMS";
}

const char *cs_outline_taken(struct cs_arena *arena, const struct cs_outline *outline,
                             const char *name)
{
    const char *const roles[] = {
        outline->roles == CS_OUTLINE_GENERIC ? "App" : nullptr,
        outline->roles != CS_OUTLINE_GENERIC && outline->database != CS_OUTLINE_OUTSIDE &&
                !outline->pair
            ? "SQL"
            : nullptr,
        outline->roles == CS_OUTLINE_XPROTECT && cs_outline_is_cluster(outline) ? "VMS" : nullptr,
    };
    struct computer computers[COMPUTERS];
    int n = list_computers(outline, computers);
    for (size_t i = 0; i < CS_LEN(roles); i++) {
        if (roles[i] != nullptr && cs_compare_names(roles[i], name) == 0) {
            return roles[i];
        }
    }
    for (int i = 0; i < n; i++) {
        if (cs_compare_names(computers[i].name, name) == 0) {
            return cs_arena_printf(arena, "%s", computers[i].name);
        }
    }
    for (int i = 1; i <= outline->hosts; i++) {
        const char *host = cs_arena_printf(arena, "HOST%d", i);
        if (cs_compare_names(host, name) == 0) {
            return host;
        }
    }
    return nullptr;
}

/* ---- Places and hosts, which take turns among the places ---- */

/* NULL for CS_OUTLINE_NOWHERE, and if the design has no fault domains. */
static const char *place_name(const struct cs_outline *outline, struct cs_edit *edit, int place)
{
    return place == CS_OUTLINE_NOWHERE ? nullptr
           : outline->places == 1
               ? outline->own.container
               : cs_arena_printf(edit->arena, "%s %c",
                                 cs_domain_type_name((enum cs_domain_type)outline->place_type),
                                 'A' + place);
}

/* The first nodes are in A. */
static int place_of(const struct cs_outline *outline, int node)
{
    return outline->own.places_nodes ? outline->own.node_places[node]
           : outline->recovery_site  ? node == outline->n_nodes - 1
                                     : node * outline->places / outline->n_nodes;
}

/* From 0 on. The nodes of a place take turns on its hosts. */
static int host_of(const struct cs_outline *outline, int node)
{
    int place = place_of(outline, node);
    int hosts_there = (outline->hosts - place + outline->places - 1) / outline->places;
    int rank = 0;
    for (int other = 0; other < node; other++) {
        rank += place_of(outline, other) == place;
    }
    return outline->places * (rank % hosts_there) + place;
}

static struct cs_slot slot_in(const struct cs_outline *outline, struct cs_edit *edit,
                              const char *name, int place, int last)
{
    const int site = site_for(outline, place);
    return (struct cs_slot){.name = name,
                            .address = address(edit, subnet_of_site(site), last),
                            .network = cs_outline_public(outline, site),
                            .place = place_name(outline, edit, place)};
}

/* Also sets the slots of the nodes. */
static void add_places(const struct cs_outline *outline, struct cs_edit *edit)
{
    bool has_witness = outline->witness == CS_OUTLINE_FILE_SHARE || outline->mirror;
    bool has_third = (has_witness && outline->witness_in == CS_OUTLINE_C) ||
                     cs_outline_has_operators(outline, CS_OUTLINE_C);
    if (outline->own.container != nullptr) {
        cs_edit_add(edit, edit->root, "FaultDomains", "{'Name':$,'Type':$}", outline->own.container,
                    cs_domain_type_name(outline->own.container_type));
    }
    for (int i = 0; outline->places > 1 && i < (has_third ? 3 : outline->places); i++) {
        cJSON *place = cs_edit_add(
            edit, edit->root, "FaultDomains", "{'Name':$,'Type':$,'Parent':$,'Routes':#}",
            place_name(outline, edit, i),
            cs_domain_type_name((enum cs_domain_type)outline->place_type), outline->own.container,
            outline->routes > 1 ? outline->routes : CS_NONE);
        set_capacities(outline, edit, place, CS_BANDWIDTH, CS_CAPACITIES);
    }
    const char *hosts[CS_OUTLINE_HOSTS];
    for (int i = 0; i < outline->hosts; i++) {
        hosts[i] = cs_edit_host(edit, place_name(outline, edit, i % outline->places));
    }
    if (outline->hosts > 0) {
        cs_edit_set(edit, edit->root,
                    outline->hypervisor_ha
                        ? "'Hypervisor':{'Product':$,'HighAvailability':true,'Datastore':'Shared'}"
                        : "'Hypervisor':{'Product':$,'HighAvailability':false,'Datastore':'Local'}",
                    cs_hypervisor_name((enum cs_hypervisor_product)outline->hypervisor));
    }
    edit->n_slots = outline->n_nodes;
    for (int i = 0; i < outline->n_nodes; i++) {
        edit->slots[i] = slot_in(outline, edit, outline->nodes[i], place_of(outline, i),
                                 address_of_node(i));
        edit->slots[i].host = outline->hosts > 0 ? hosts[host_of(outline, i)] : nullptr;
    }
}

/* ---- Networks and storage ---- */

/* `site`: of a site's subnet; else CS_OUTLINE_NOWHERE. The switches of subnets C and D are in no
 * fault domain, as what uses them may be. */
static void add_switches(const struct cs_outline *outline, struct cs_edit *edit, cJSON *network,
                         const char *name, int site)
{
    for (int i = 0; i < outline->switches; i++) {
        const int place = site >= CS_OUTLINE_C         ? CS_OUTLINE_NOWHERE
                          : site != CS_OUTLINE_NOWHERE ? site
                                                       : i % outline->places;
        cs_edit_add(edit, network, "Switches", "{'Name':$,'FaultDomain':$}",
                    cs_arena_printf(edit->arena, "%s SW%d", name, i + 1),
                    place_name(outline, edit, place));
    }
}

/* Adds a network for the nodes of a site, or of all sites. */
static void add_network(const struct cs_outline *outline, struct cs_edit *edit, const char *name,
                        int role, int subnet, int site)
{
    bool public = role == 3;
    bool is_routed = public && outline->sites > 1;
    bool many = cs_outline_standbys(outline) > LAST - FAILOVER_RECORDERS ||
                address_of_recorder(outline->recorders) > LAST;
    cJSON *network = cs_edit_add(
        edit, edit->root, "Networks", "{'Name':$,'Role':#,'Address':$,'AddressMask':$,'Gateway':$}",
        name, role, address(edit, subnet, 0),
        public && site < CS_OUTLINE_C && many ? "255.255.254.0" : "255.255.255.0",
        public ? address(edit, subnet, 1) : nullptr);
    for (int other = 0; is_routed && other < count_public(outline); other++) {
        if (other != site) {
            cs_edit_add(edit, network, "RoutedTo", "$", cs_outline_public(outline, other));
        }
    }
    if (subnet != ISCSI && subnet != ISCSI_2) {
        add_switches(outline, edit, network, name, is_routed ? site : CS_OUTLINE_NOWHERE);
    }
    if (cs_outline_is_cluster(outline) || subnet == CAMERAS) {
        cs_edit_set(edit, network, "'Interfaces':[]");
    }
    for (int i = 0; cs_outline_is_cluster(outline) && subnet != CAMERAS && i < outline->n_nodes;
         i++) {
        if (!is_routed || place_of(outline, i) == site) {
            cs_edit_add(edit, network, "Interfaces", "{'Node':$,'Address':$,'PrimaryDNS':$}",
                        outline->nodes[i], address(edit, subnet, address_of_node(i)),
                        public ? address(edit, is_routed ? subnet : PUBLIC, 2) : nullptr);
        }
    }
}

static void add_networks(const struct cs_outline *outline, struct cs_edit *edit)
{
    for (int site = 0; site < count_public(outline); site++) {
        add_network(outline, edit, cs_outline_public(outline, site), 3, subnet_of_site(site), site);
    }
    if (outline->heartbeat == CS_OUTLINE_SEPARATE && !outline->pair) {
        add_network(outline, edit, "Heartbeat", 1, HEARTBEAT, 0);
    }
    if (outline->storage != CS_OUTLINE_DIRECT) {
        add_network(outline, edit, "iSCSI", 0, ISCSI, 0);
    }
    if (outline->storage == CS_OUTLINE_MPIO) {
        add_network(outline, edit, "iSCSI 2", 0, ISCSI_2, 0);
    }
    if (outline->cameras) {
        add_network(outline, edit, "Cameras", 0, CAMERAS, 0);
    }
}

static bool has_clustered_sql(const struct cs_outline *outline)
{
    return outline->roles != CS_OUTLINE_GENERIC && outline->database == CS_OUTLINE_IN_CLUSTER;
}

bool cs_outline_has_storage(const struct cs_outline *outline)
{
    return has_clustered_sql(outline) || outline->witness == CS_OUTLINE_DISK ||
           outline->hypervisor_ha || outline->own.needs_storage;
}

static void add_storage(const struct cs_outline *outline, struct cs_edit *edit)
{
    const char *place = place_name(outline, edit, CS_OUTLINE_A);
    cJSON *storage = outline->mirror
                         ? cs_edit_mirror(edit, place, place_name(outline, edit, CS_OUTLINE_B),
                                          place_name(outline, edit, outline->witness_in))
                         : cs_edit_array(edit, place);
    if (outline->storage != CS_OUTLINE_DIRECT) {
        cs_edit_set(edit, storage, "'Type':'iSCSI','Networks':['iSCSI',$]",
                    outline->storage == CS_OUTLINE_MPIO ? "iSCSI 2" : nullptr);
    }
    if (outline->controllers > 0) {
        cs_edit_set(edit, storage, "'Controllers':['A',$]",
                    outline->controllers > 1 ? "B" : nullptr);
    }
    if (outline->storage == CS_OUTLINE_MPIO) {
        cs_edit_set(edit, storage, "'MPIO':true");
    }
    cs_edit_order(storage, "FaultDomain Mirror");
}

/* ---- Servers ---- */

static void add_cluster(const struct cs_outline *outline, struct cs_edit *edit)
{
    static const enum cs_quorum_type quorums[] = {
        [CS_OUTLINE_DISK] = CS_QUORUM_DISK,
        [CS_OUTLINE_FILE_SHARE] = CS_QUORUM_FILE_SHARE,
        [CS_OUTLINE_CLOUD] = CS_QUORUM_CLOUD,
        [CS_OUTLINE_NO_WITNESS] = CS_QUORUM_NODE_MAJORITY};
    cJSON *cluster = cs_edit_cluster(edit, outline->name, (enum cs_windows)outline->windows);
    if (outline->sites > 1 && outline->windows >= CS_WIN_2016) {
        cs_edit_set(edit, cluster, "'PreferredSite':$", place_name(outline, edit, CS_OUTLINE_A));
    }
    cs_edit_witness(edit, quorums[outline->witness],
                    cs_outline_public(outline, site_of_witness(outline)), "FILES1");
    if (outline->roles == CS_OUTLINE_GENERIC) {
        cJSON *role = cs_edit_add(edit, edit->root, "Groups", "{'Name':'App'}");
        cs_edit_resource(edit, role, "App Service", CS_TYPE_GENERIC_SERVICE, "App",
                         cs_edit_access_point(edit, role, "App", CS_ADDRESS_ROLE));
    }
}

static void add_computers(const struct cs_outline *outline, struct cs_edit *edit)
{
    for (int i = 0; !cs_outline_is_cluster(outline) && i < outline->n_nodes; i++) {
        cJSON *server = cs_edit_computer(edit, &edit->slots[i],
                                         has_own_sql(outline) ? "SQL Server and Management Server"
                                                              : "Management Server");
        cs_edit_set(edit, server, "'WindowsServer':$",
                    cs_windows_name((enum cs_windows)outline->windows));
        cs_edit_order(server, "FaultDomain");
    }
    struct computer computers[COMPUTERS];
    int n = list_computers(outline, computers);
    for (const struct computer *it = computers; it < computers + n; it++) {
        const struct cs_slot slot = slot_in(outline, edit, it->name, it->place, it->address);
        cJSON *computer = cs_edit_computer(edit, &slot, it->purpose);
        if (it->is_domain_controller) {
            cs_edit_set(edit, computer, "'DomainController':true,'DnsServer':true");
        }
    }
    if (outline->pair) {
        cs_edit_set(edit, cs_edit_pair(edit, outline->name), "'SecondHeartbeatNetwork':#",
                    outline->heartbeat == CS_OUTLINE_SEPARATE ? 1 : CS_NONE);
    }
}

/* ---- SQL Server ---- */

static void add_sql(const struct cs_outline *outline, struct cs_edit *edit)
{
    static const char *const databases[] = {"Surveillance", "Surveillance_IDP",
                                            "SurveillanceLogServerV2"};
    static const char *const plain[] = {CS_OUTLINE_DATABASE_NAME};
    const struct cs_particulars *own = &outline->own;
    const char *backups = own->lacks_backups ? nullptr : "\\\\BACKUP1\\SQL";
    const bool has_xprotect = outline->roles == CS_OUTLINE_XPROTECT;
    const char *const *names = own->databases != nullptr ? own->databases
                               : has_xprotect            ? databases
                                                         : plain;
    const int count = own->databases != nullptr ? own->n_databases
                      : has_xprotect
                          ? (int)CS_LEN(databases) - !has_component(outline, CS_C_LOG_SERVER)
                          : 1;
    const char *version = cs_outline_sql_version(outline);
    cJSON *sql = cs_edit_set(
        edit, edit->root,
        "'SqlServer':{'InstanceName':'MSSQLSERVER','Version':$,'Edition':'Enterprise'}", version);
    for (int i = 0; i < count; i++) {
        cs_edit_add(edit, sql, "Databases",
                    "{'Name':$,'Disk':$,'BackupInterval':'24h','BackupTarget':$}", names[i],
                    has_clustered_sql(outline) ? "Data" : nullptr, backups);
    }
    if (outline->database == CS_OUTLINE_REPLICATED) {
        cs_edit_availability_group(edit, cs_edit_sql_role(edit, has_xprotect), version);
        if (outline->recovery_site) {
            cs_edit_recovery_replica(edit, outline->nodes[outline->n_nodes - 1]);
        }
    } else if (has_clustered_sql(outline)) {
        cs_edit_sql_instance(edit, cs_edit_sql_role(edit, has_xprotect),
                             !(own->keeps_sql_disks ? own->as_is : outline)->complete);
        if (backups != nullptr) {
            cs_edit_add(edit, sql, "Directories", "{'Usage':'Backup Directory','Path':$}", backups);
        }
    } else {
        cs_edit_set(edit, sql, "'Computer':$", has_own_sql(outline) ? outline->nodes[0] : "SQL1");
    }
    if (outline->sql_edition != nullptr) {
        cs_edit_set(edit, sql, "'Edition':$", outline->sql_edition);
    }
    if (has_clustered_sql(outline) && outline->n_nodes > 2 &&
        cs_same_text(outline->sql_edition, cs_edition_name(CS_EDITION_STANDARD))) {
        cs_edit_limit_owners(edit);
    }
}

/* ---- XProtect ---- */

static const char *manager_url(const struct cs_outline *outline, struct cs_edit *edit,
                               const char *rest)
{
    return cs_arena_printf(edit->arena, "http://%s%s", cs_outline_manager_name(outline), rest);
}

/* The parts of the Management Server. Only the guide has the last one. */
static void add_parts(const struct cs_outline *outline, struct cs_edit *edit, cJSON *xprotect)
{
    static const struct {
        enum cs_component_id type;
        const char *database;
    } parts[] = {
        {CS_C_MANAGEMENT_SERVER, "Surveillance"},
        {CS_C_EVENT_SERVER, "Surveillance"},
        {CS_C_LOG_SERVER, "SurveillanceLogServerV2"},
        {CS_C_DATA_COLLECTOR, nullptr},
        {CS_C_IIS, nullptr},
        {CS_C_IDENTITY_PROVIDER, "Surveillance_IDP"},
        {CS_C_API_GATEWAY, nullptr},
        {CS_C_SERVICE_CHANNEL, nullptr},
        {CS_C_REPORT_SERVER, "Surveillance"},
    };
    const char *access_point = cs_outline_is_cluster(outline) ? cs_edit_manager_role(edit)
                                                              : nullptr;
    const bool has_all = outline->complete || (outline->pair && outline->own.has_all_parts);
    for (size_t i = 0; i < CS_LEN(parts) - !has_all; i++) {
        if ((outline->own.lacks_parts >> parts[i].type & 1U) != 0 ||
            !has_component(outline, parts[i].type)) {
            continue;
        }
        cJSON *it = cs_edit_add(edit, xprotect, "Components", "{'Component':$,'Computer':$}",
                                cs_component_types[parts[i].type].name,
                                access_point == nullptr ? outline->nodes[0] : nullptr);
        if (access_point != nullptr) {
            cs_edit_cluster_component(edit, it, parts[i].type, access_point);
        }
        cs_edit_set(edit, it, "'Database':$,'ManagementServer':$", parts[i].database,
                    manager_url(outline, edit, ""));
    }
}

/* "Recording Server REC1" */
static const char *component_name(struct cs_edit *edit, enum cs_component_id type, const char *stem,
                                  int number)
{
    return cs_arena_printf(edit->arena, "%s %s%d", cs_component_types[type].name, stem, number);
}

static const char *standby_name(struct cs_edit *edit, int number)
{
    return component_name(edit, CS_C_FAILOVER_RECORDING_SERVER, "FOREC", number);
}

/* On a computer of its own. */
static cJSON *add_component(const struct cs_outline *outline, struct cs_edit *edit,
                            enum cs_component_id type, const char *stem, int number)
{
    return cs_edit_add(edit, cs_json_member(edit->root, "XProtect"), "Components",
                       "{'Component':$,'Name':$,'Computer':$,'ManagementServer':$}",
                       cs_component_types[type].name, component_name(edit, type, stem, number),
                       cs_arena_printf(edit->arena, "%s%d", stem, number),
                       manager_url(outline, edit, ""));
}

/* The number of the first standby of the pool at a place, from 1 on; beyond all if it has none. */
static int first_of_pool(const struct cs_outline *outline, int place)
{
    int number = outline->hot_standbys + outline->failover_recorders + 1;
    while (number % outline->places != place) {
        number++;
    }
    return number;
}

/* The groups of the places after its own, and that last. */
static void join_groups(const struct cs_outline *outline, struct cs_edit *edit, cJSON *it,
                        int recorder)
{
    size_t count = 0;
    for (int i = 0; i < outline->places && count < CS_GROUP_CHOICES; i++) {
        int place = (recorder + i) % outline->places;
        if (first_of_pool(outline, place) <= cs_outline_standbys(outline)) {
            cs_edit_set(edit, it,
                        cs_arena_printf(edit->arena, "'%s':'Group %c'", cs_group_members[count++],
                                        'A' + place));
        }
    }
}

static void add_recorders(const struct cs_outline *outline, struct cs_edit *edit, cJSON *xprotect)
{
    const int reserved = outline->hot_standbys + outline->failover_recorders;
    for (int i = 1; i <= outline->recorders; i++) {
        cJSON *it = add_component(outline, edit, CS_C_RECORDING_SERVER, "REC", i);
        cs_edit_set(edit, it, "'Cameras':#,'HotStandby':$",
                    outline->camera_count > 0
                        ? (outline->camera_count + outline->recorders - i) / outline->recorders
                        : CS_NONE,
                    i <= outline->hot_standbys ? standby_name(edit, i) : nullptr);
        cs_edit_set(edit, it, "'CameraSite':$",
                    outline->local_cameras && outline->places > 1 &&
                            outline->place_type == CS_DOMAIN_SITE
                        ? place_name(outline, edit, (i - 1) % outline->places)
                        : nullptr);
        if (outline->failover_groups && i > reserved) {
            join_groups(outline, edit, it, i);
        }
        cs_edit_order(it, "ManagementServer");
    }
    for (int i = 1; i <= cs_outline_standbys(outline); i++) {
        cJSON *it = add_component(outline, edit, CS_C_FAILOVER_RECORDING_SERVER, "FOREC", i);
        if (i > outline->hot_standbys && i <= reserved) {
            cs_edit_set(edit, it, "'StandsInFor':$",
                        component_name(edit, CS_C_RECORDING_SERVER, "REC", i));
        }
        set_capacities(outline, edit, it, CS_STANDBY_STORAGE, CS_BANDWIDTH);
        cs_edit_order(it, "ManagementServer");
    }
    for (int place = 0; outline->failover_groups && place < outline->places; place++) {
        cJSON *group = nullptr;
        for (int i = first_of_pool(outline, place); i <= cs_outline_standbys(outline);
             i += outline->places) {
            group = group != nullptr
                        ? group
                        : cs_edit_add(edit, xprotect, "FailoverGroups", "{'Name':$}",
                                      cs_arena_printf(edit->arena, "Group %c", 'A' + place));
            cs_edit_add(edit, group, "Servers", "$", standby_name(edit, i));
        }
    }
}

static void add_xprotect(const struct cs_outline *outline, struct cs_edit *edit, cJSON *xprotect)
{
    static const char *const services[][2] = {{"Event Server", ":22331/"},
                                              {"Log Server", ":80/LogServer/soapext.dll?logserver"},
                                              {"Service Channel", ":80/"},
                                              {"API Gateway", ":80/API/"},
                                              {"Report Server", "/Reporting/"}};
    add_parts(outline, edit, xprotect);
    add_recorders(outline, edit, xprotect);
    if (outline->mobile > 0) {
        add_component(outline, edit, CS_C_MOBILE_SERVER, "MOB", 1);
    }
    for (int i = 0; i <= cs_outline_more_workstations(outline); i++) {
        add_component(outline, edit, CS_C_SMART_CLIENT, "OPS", i + 1);
    }
    add_component(outline, edit, CS_C_MANAGEMENT_CLIENT, "ADM", 1);
    cs_edit_set(edit, xprotect, "'EdgeStorage':$", outline->edge_storage);
    set_capacities(outline, edit, xprotect, CS_BIT_RATE, CS_STANDBY_STORAGE);
    for (size_t i = 0; i < CS_LEN(services) - !outline->complete; i++) {
        if ((i == 1 && !has_component(outline, CS_C_LOG_SERVER)) ||
            (i == 3 && !has_component(outline, CS_C_API_GATEWAY))) {
            continue;
        }
        cs_edit_add(edit, xprotect, "RegisteredServices", "{'Service':$,'Url':$}", services[i][0],
                    manager_url(outline, edit,
                                cs_arena_printf(
                                    edit->arena, "%s%s%s", edit->domain == nullptr ? "" : ".",
                                    edit->domain == nullptr ? "" : edit->domain, services[i][1])));
    }
    cs_edit_set(edit, xprotect, "'ServiceAddress':$,'CameraNetwork':$",
                manager_url(outline, edit, "/"), outline->cameras ? "Cameras" : nullptr);
    for (int i = 0; outline->complete && !cs_outline_is_single(outline) && i < outline->n_nodes;
         i++) {
        cs_edit_set(edit, xprotect,
                    "'DataProtection':'Certificate',"
                    "'ExternalProvider':{'Name':'Contoso','EnteredOn':$}",
                    outline->nodes[0]);
        cs_edit_add(edit, xprotect, "Certificates", "{'Node':$,'Expires':'never'}",
                    outline->nodes[i]);
    }
}

/* ---- The whole ---- */

/* A plain cluster has none. */
static const char *description_of(const struct cs_outline *outline, struct cs_edit *edit)
{
    bool plain = outline->places == 1 && outline->hosts == 0 && !outline->mirror &&
                 outline->switches == 0 && outline->pool == 0 && outline->hot_standbys == 0 &&
                 outline->camera_count == 0 && outline->edge_storage == nullptr &&
                 !outline->cameras && outline->monitoring == CS_MONITORING_NONE;
    const char *origin = cs_arena_printf(edit->arena, CS_OUTLINE_ORIGIN "%s", outline->options);
    if (cs_outline_is_single(outline)) {
        return cs_arena_printf(edit->arena, "%s runs SQL Server and XProtect without a cluster. %s",
                               outline->nodes[0], origin);
    }
    return plain && cs_outline_is_cluster(outline) ? nullptr : origin;
}

static void build(const struct cs_outline *outline, struct cs_edit *edit)
{
    const char *name = cs_outline_is_single(outline) ? outline->nodes[0] : outline->name;
    edit->domain = outline->own.as_is != nullptr ? outline->own.domain : "example.com";
    cs_edit_set(edit, edit->root, "'Title':$,'Description':$,'XProtect':null",
                outline->title != nullptr ? outline->title : name, description_of(outline, edit));
    add_places(outline, edit);
    add_networks(outline, edit);
    if (cs_outline_has_storage(outline)) {
        add_storage(outline, edit);
    }
    if (cs_outline_is_cluster(outline)) {
        add_cluster(outline, edit);
    }
    add_computers(outline, edit);
    if (outline->roles != CS_OUTLINE_GENERIC) {
        add_sql(outline, edit);
    }
    if (outline->roles == CS_OUTLINE_XPROTECT) {
        cs_edit_set(edit, edit->root, "'XProtect':{'Product':$,'Version':$}",
                    outline->product != nullptr ? outline->product : "XProtect Corporate",
                    cs_outline_xprotect_version(outline));
    }
    cs_edit_accounts(edit);
    if (outline->roles == CS_OUTLINE_XPROTECT) {
        add_xprotect(outline, edit, cs_json_member(edit->root, "XProtect"));
    }
    if (outline->virtual_recorders) {
        cs_edit_host_recorders(edit, true);
    }
    if (outline->monitoring != CS_MONITORING_NONE) {
        cs_edit_set(edit, edit->root, "'Monitoring':{'Action':$}",
                    outline->monitoring == CS_MONITORING_ALERT ? "Alert" : "Restart");
    }
    if (outline->support_hours != nullptr) {
        cs_edit_add(edit, edit->root, "RepairCrews",
                    "{'Name':'Support','RepairsAll':true,'Days':$,'Hours':$}",
                    outline->support_days, outline->support_hours);
    }
    cs_edit_order(cs_json_member(edit->root, "SqlServer"), "Directories Databases");
    cs_edit_order(edit->root,
                  "Cluster FaultDomains Hypervisor Nodes Networks Storage Quorum Groups "
                  "Computers " CS_PAIR_MEMBER " ServiceAccounts SqlServer XProtect Monitoring "
                  "RepairCrews");
}

/* Reports must not state as a fact what nobody has said. */
static void mark_assumed(struct cs_edit *edit, const char *part, const char *member)
{
    cJSON *object = cs_json_member(edit->root, part);
    const cJSON *value = object == nullptr ? nullptr : cs_json_member(object, member);
    if (cJSON_IsString(value)) {
        if (cs_json_member(object, CS_ASSUMED_MEMBER) == nullptr) {
            cs_edit_set(edit, object, "$:{}", CS_ASSUMED_MEMBER);
        }
        cs_edit_set(edit, cs_json_member(object, CS_ASSUMED_MEMBER), "$:$", member,
                    value->valuestring);
    }
}

static void mark_defaults(const struct cs_outline *outline, struct cs_edit *edit)
{
    if (outline->product == nullptr) {
        mark_assumed(edit, "XProtect", "Product");
    }
    if (outline->xprotect_version == nullptr) {
        mark_assumed(edit, "XProtect", "Version");
    }
    if (!outline->states_windows) {
        mark_assumed(edit, "Cluster", "WindowsServer");
    }
    if (outline->sql_version == nullptr) {
        mark_assumed(edit, "SqlServer", "Version");
    }
    if (outline->sql_edition == nullptr) {
        mark_assumed(edit, "SqlServer", "Edition");
    }
}

void cs_outline_build(const struct cs_outline *outline, struct cs_edit *edit)
{
    build(outline, edit);
    mark_defaults(outline, edit);
}

void cs_outline_write(const struct cs_outline *outline, const char *schema, const char *targets,
                      struct cs_text *out)
{
    struct cs_edit edit;
    cs_edit_new(&edit, cs_arena_new(CS_MEMORY_MOST));
    cs_outline_build(outline, &edit);
    cs_edit_set_targets(&edit, targets);
    cs_tree_save(edit.root, schema, out);
    cs_edit_close(&edit);
    cs_arena_free(edit.arena);
}

const char *cs_outline_fault(struct cs_arena *arena, const struct cs_outline *outline,
                             const char *targets)
{
    struct cs_text text = {};
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    cs_outline_write(outline, nullptr, targets, &text);
    const bool loads = cs_design_read(arena, "", text.bytes, text.length, nullptr, &diags) !=
                       nullptr;
    cs_text_free(&text);
    return loads ? nullptr : cs_edit_refusal(arena, &diags);
}
