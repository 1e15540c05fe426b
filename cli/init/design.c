/* cli/init/design.c: the design that `clustersim init` writes. */
#include <stdio.h>
#include <string.h>

#include "cli/init/infrastructure.h"
#include "models/design/protection.h"
#include "scenarios/reader/reader.h"
#include "sim/base/json_writer.h"

/* ---- The texts: ' stands for ", * for the names of the nodes, ^ for that of the first, # for the
 * witness's network, ~ for the computer of SQL Server outside the cluster, % for the name of the
 * Management Server, and @NAME/LAST; for a client access point with the last number of its
 * addresses ---- */

/* clang-format off */
#define SERVICE(name, service, more, on) \
    "{'Name':'" name "','ResourceType':'Generic Service','ServiceName':" \
    "'" service "'," more "'DependencyExpression':'([" on "])'}"
#define ACCOUNT(user, purpose) \
    "{'Account':'EXAMPLE\\\\" user "','Purpose':'" purpose " service account'," \
    "'PasswordExpires':'never'}"
#define DISK(name, volume, size, purpose) \
    "{'Name':'" name "','Volume':'" volume ":\\\\','Size':'" size "'," \
    "'Purpose':'" purpose "'}"
#define SQL_ROLE(more, log_disk, on_log_disk) \
    "{'Name':'SQL Server'," more "'Resources':[@SQL/51;" \
    "{'Name':'Data Disk','ResourceType':'Physical Disk','Disk':'Data'}," \
    log_disk \
    "{'Name':'SQL Server','ResourceType':'SQL Server','ServiceName':" \
    "'MSSQLSERVER','DependencyExpression':'([SQL] and [Data Disk]" on_log_disk ")'}," \
    "{'Name':'SQL Server Agent','ResourceType':'SQL Server Agent','ServiceName':" \
    "'SQLSERVERAGENT','RestartAction':1,'DependencyExpression':'([SQL Server])'}" \
    "]}"
#define SQL_ROLE_TWO_DISKS(more) \
    SQL_ROLE(more, "{'Name':'Log Disk','ResourceType':'Physical Disk','Disk':'Log'},", \
             " and [Log Disk]")

#define REGISTERED(what, url) \
    "{'Service':'" what "','Url':'http://%.example.com" url "'}"

static const char generic_role[] =
    "{'Name':'App','Resources':[@App/52;" SERVICE("App Service", "App", "", "App") "]}";
static const char sql_role[] = SQL_ROLE_TWO_DISKS("");
static const char sql_role_first[] = SQL_ROLE_TWO_DISKS("'Priority':3000,") ",";
static const char guide_sql_role[] = SQL_ROLE("'Priority':3000,", "", "") ",";
#define GROUP_ROLE(more, settings) \
    "{'Name':'SQL Server'," more "'Resources':[@SQL/51;" \
    "{'Name':'AG1','ResourceType':'SQL Server Availability Group'," settings \
    "'DependencyExpression':'([SQL])'}]}"
/* Before SQL Server 2016, and since. */
static const char *const group_roles[] = {GROUP_ROLE("", ""), GROUP_ROLE("", "'DbFailover':1,")};
static const char *const group_roles_first[] = {
    GROUP_ROLE("'Priority':3000,", "") ",", GROUP_ROLE("'Priority':3000,", "'DbFailover':1,") ","};
static const char xprotect_role[] =
    "{'Name':'Management Server','FailoverThreshold':2,"
    "'FailoverPeriod':6,'Resources':[@VMS/52;"
    SERVICE("Milestone XProtect Management Server", "Milestone XProtect Management Server",
            "", "VMS") ","
    SERVICE("Milestone XProtect Event Server", "MilestoneEventServerService",
            "", "Milestone XProtect Management Server") ","
    SERVICE("Milestone XProtect Log Server", "Milestone XProtect Log Server",
            "'RestartAction':1,", "VMS") ","
    SERVICE("Milestone XProtect Data Collector", "Milestone XProtect Data Collector Server",
            "'RestartAction':1,", "VMS") "]}";

static const char witness_disk[] = DISK("Witness", "Q", "1 GB", "Cluster Witness Disk");
static const char data_disk[] = DISK("Data", "S", "20 GB", "SQL Server Disk");
static const char log_disk[] = "," DISK("Log", "T", "10 GB", "SQL Server logs");
static const char sql_accounts[] =
    ACCOUNT("sqlservice", "SQL Server") "," ACCOUNT("sqlagent", "SQL Server Agent");
static const char xprotect_account[] = "," ACCOUNT("xprotect", "XProtect");
static const char sql_services[] =
    "'ServiceAccount':'EXAMPLE\\\\sqlservice','AgentAccount':'EXAMPLE\\\\sqlagent'";
#define DIRECTORIES(log_volume) \
    ",'Directories':[" \
    "{'Usage':'User Database Directory','Path':'S:\\\\Data'}," \
    "{'Usage':'User Database Log Directory','Path':'" log_volume ":\\\\Log'}," \
    "{'Usage':'Backup Directory','Path':'\\\\\\\\BACKUP1\\\\SQL'}]"
static const char sql_directories[] = DIRECTORIES("T"), guide_directories[] = DIRECTORIES("S");

static const char registered_report_server[] = "," REGISTERED("Report Server", "/Reporting/");
static const char external_provider[] =
    ",'DataProtection':'Certificate','ExternalProvider':{'Name':'Contoso','EnteredOn':'^'}";
static const char xprotect_services[] =
    "'RegisteredServices':["
    REGISTERED("Event Server", ":22331/") ","
    REGISTERED("Log Server", ":80/LogServer/soapext.dll?logserver") ","
    REGISTERED("Service Channel", ":80/") ","
    REGISTERED("API Gateway", ":80/API/");
/* clang-format on */

static const char *const witnesses[] = {
    [CS_FIRST_DISK] = "{'QuorumType':'NodeAndDiskMajority','Disk':'Witness'}",
    [CS_FIRST_FILE_SHARE] = ("{'QuorumType':'NodeAndFileShareMajority','Network':'#',"
                             "'SharePath':'\\\\\\\\FILES1\\\\Witness'}"),
    [CS_FIRST_CLOUD] = "{'QuorumType':'NodeAndCloudMajority','Network':'#'}",
    [CS_FIRST_NO_WITNESS] = "{'QuorumType':'NodeMajority'}",
};

/* The parts of the Management Server: run by a resource, or on every node. Only the guide has the
 * last one. */
static const struct {
    const char *type, *database;
    bool in_role;
} parts[] = {
    {"Management Server", "Surveillance", true},
    {"Event Server", "Surveillance", true},
    {"Log Server", "SurveillanceLogServerV2", true},
    {"Data Collector", NULL, true},
    {"IIS", NULL, false},
    {"Identity Provider", "Surveillance_IDP", false},
    {"API Gateway", NULL, false},
    {"Service Channel", NULL, false},
    {"Report Server", "Surveillance", false},
};

/* A version of SQL Server that runs on the version of Windows Server. */
static const char *const sql_versions[CS_WINDOWS] = {
    [CS_WIN_2008_R2] = "2012", [CS_WIN_2012] = "2014", [CS_WIN_2012_R2] = "2014",
    [CS_WIN_2016] = "2016",    [CS_WIN_2019] = "2019", [CS_WIN_2022] = "2019",
    [CS_WIN_2025] = "2022",
};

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
enum { NODES = 11, CLUSTER = 50, SQL1, FILES1 = 59, BACKUP1, REC1, OPS1, ADM1, MOB1, MORE_NODES };
enum { OPS2 = 5 }; /* and the next */
enum { RECORDERS = 100, FAILOVER_RECORDERS = 200, LAST = 254 };

static const char *address(char text[32], int subnet, int last)
{
    (void)snprintf(text, 32, "192.168.%d.%d", subnet + last / 256, last % 256);
    return text;
}

static int address_of_node(int node)
{
    return node < CLUSTER - NODES ? NODES + node : MORE_NODES + node - (CLUSTER - NODES);
}

/* From 1 on. Those that have no room before the failover recording servers come after them. */
static int address_of_recorder(int number)
{
    int last = RECORDERS + number;
    return number == 1 ? REC1
                       : last + (last > FAILOVER_RECORDERS ? CS_FIRST_FAILOVER_RECORDERS : 0);
}

const char *cs_first_public(const struct cs_first *first, int site)
{
    static const char *const names[] = {"Public A", "Public B", "Public C", "Public D"};
    return first->sites == 1 ? "Public" : names[site];
}

static int subnet_of_site(int site)
{
    static const int subnets[] = {PUBLIC, PUBLIC_B, PUBLIC_C, PUBLIC_D};
    return subnets[site];
}

static int site_of_witness(const struct cs_first *first)
{
    return first->sites == 1                  ? 0
           : first->witness == CS_FIRST_CLOUD ? CS_FIRST_C
                                              : first->witness_in;
}

static bool has_witness_subnet(const struct cs_first *first)
{
    return (first->witness == CS_FIRST_FILE_SHARE || first->witness == CS_FIRST_CLOUD) &&
           site_of_witness(first) == CS_FIRST_C;
}

/* The subnet of what is in a place. Clients in none get the next free one, so that they depend
 * neither on a site nor on the network of the witness. */
static int site_for(const struct cs_first *first, int place)
{
    return first->sites == 1           ? 0
           : place != CS_FIRST_NOWHERE ? place
                                       : CS_FIRST_C + has_witness_subnet(first);
}

static int count_public(const struct cs_first *first)
{
    if (first->sites == 1) {
        return 1;
    }
    if (first->roles == CS_FIRST_XPROTECT && first->control_rooms == 0) {
        return site_for(first, CS_FIRST_NOWHERE) + 1;
    }
    return first->sites + (has_witness_subnet(first) || cs_first_has_operators(first, CS_FIRST_C));
}

/* ---- Computers outside the cluster ---- */

struct computer {
    char name[CS_FIRST_NAME + 1], purpose[48];
    int address;
    int place; /* enum cs_first_place */
};

enum { COMPUTERS = CS_FIRST_RECORDERS + CS_FIRST_FAILOVER_RECORDERS + 8 };

/* Each failover recording server is in the other place than the recording server with its number.
 * Returns how many computers it has set. */
static int list_recorders(const struct cs_first *first, struct computer *list)
{
    int n = 0;
    for (int i = 1; i <= first->recorders; i++) {
        struct computer *it = &list[n++];
        *it = (struct computer){"", "Recording server", address_of_recorder(i),
                                (i - 1) % first->places};
        (void)snprintf(it->name, sizeof it->name, "REC%d", i);
    }
    for (int i = 1; i <= cs_first_standbys(first); i++) {
        struct computer *it = &list[n++];
        *it = (struct computer){"", "Failover recording server", FAILOVER_RECORDERS + i,
                                i % first->places};
        (void)snprintf(it->name, sizeof it->name, "FOREC%d", i);
        if (i <= first->hot_standbys + first->failover_recorders) {
            (void)snprintf(it->purpose, sizeof it->purpose, "Failover recording server for REC%d",
                           i);
        }
    }
    return n;
}

/* One for each control room, and the administrators' in the first. Returns how many. */
static int list_workstations(const struct cs_first *first, struct computer *list)
{
    int n = 0;
    for (int place = CS_FIRST_NOWHERE; place <= CS_FIRST_C; place++) {
        if (place == CS_FIRST_NOWHERE ? first->control_rooms == 0
                                      : cs_first_has_operators(first, place)) {
            list[n] = (struct computer){"", "Control room", n == 0 ? OPS1 : OPS2 + n - 1, place};
            (void)snprintf(list[n].name, sizeof list[n].name, "OPS%d", n + 1);
            n++;
        }
    }
    CS_ASSERT(n > 0);
    list[n] = (struct computer){"ADM1", "Administration", ADM1, list[0].place};
    return n + 1;
}

/* Sets the computers, without a single server or a pair; returns how many. */
static int list_computers(const struct cs_first *first, struct computer list[COMPUTERS])
{
    int n = 0;
    if (first->witness == CS_FIRST_FILE_SHARE) {
        list[n++] = (struct computer){"FILES1", "Witness share", FILES1, first->witness_in};
    }
    if (first->roles == CS_FIRST_GENERIC) {
        return n;
    }
    list[n++] = (struct computer){"BACKUP1", "Database backups", BACKUP1, CS_FIRST_B};
    if (first->roles == CS_FIRST_SQL) {
        return n;
    }
    if (first->database == CS_FIRST_OUTSIDE && !cs_first_is_single(first)) {
        list[n++] = (struct computer){"SQL1", "SQL Server", SQL1, CS_FIRST_A};
    }
    n += list_recorders(first, list + n);
    if (first->mobile) {
        list[n++] = (struct computer){"MOB1", "Mobile server", MOB1, CS_FIRST_A};
    }
    return n + list_workstations(first, list + n);
}

static const char *sql_computer(const struct cs_first *first)
{
    return cs_first_is_single(first) || first->database == CS_FIRST_ON_PAIR ? first->nodes[0]
                                                                            : "SQL1";
}

static const char *manager_name(const struct cs_first *first)
{
    return first->pair ? first->name : cs_first_is_single(first) ? first->nodes[0] : "VMS";
}

const char *cs_first_taken(struct cs_arena *arena, const struct cs_first *first, const char *name)
{
    const char *const roles[] = {
        first->roles == CS_FIRST_GENERIC ? "App" : NULL,
        first->roles != CS_FIRST_GENERIC && first->database != CS_FIRST_OUTSIDE && !first->pair
            ? "SQL"
            : NULL,
        first->roles == CS_FIRST_XPROTECT && cs_first_is_cluster(first) ? "VMS" : NULL,
    };
    struct computer computers[COMPUTERS];
    int n = list_computers(first, computers);
    for (size_t i = 0; i < CS_LEN(roles); i++) {
        if (roles[i] != NULL && cs_compare_names(roles[i], name) == 0) {
            return roles[i];
        }
    }
    for (int i = 0; i < n; i++) {
        if (cs_compare_names(computers[i].name, name) == 0) {
            return cs_arena_printf(arena, "%s", computers[i].name);
        }
    }
    for (int i = 1; i <= first->hosts; i++) {
        const char *host = cs_arena_printf(arena, "HOST%d", i);
        if (cs_compare_names(host, name) == 0) {
            return host;
        }
    }
    return NULL;
}

/* ---- The parts ---- */

/* Adds the resources of a client access point: an address in each site, of which it needs one. */
static void put_access_point(const struct cs_first *first, const char *name, int last,
                             struct cs_text *out)
{
    static const char *const letters[][CS_FIRST_SITES] = {{""}, {" A", " B"}};
    struct cs_text needs = {0};
    for (int site = 0; site < first->sites; site++) {
        const char *letter = letters[first->sites - 1][site];
        char text[32];
        cs_text_printf(out,
                       "{\"Name\":\"%s IP%s\",\"ResourceType\":\"IP Address\",\"Network\":\"%s\","
                       "\"Address\":\"%s\"},",
                       name, letter, cs_first_public(first, site),
                       address(text, subnet_of_site(site), last));
        cs_text_printf(&needs, "%s[%s IP%s]", site == 0 ? "" : " or ", name, letter);
    }
    cs_text_printf(out,
                   "{\"Name\":\"%s\",\"ResourceType\":\"Network Name\","
                   "\"DependencyExpression\":\"(%s)\"%s},",
                   name, needs.bytes, first->sites > 1 ? ",\"HostRecordTTL\":300" : "");
    cs_text_free(&needs);
}

/* Adds the text of a table above. */
static void put(const struct cs_first *first, const char *text, struct cs_text *out)
{
    for (const char *c = text; *c != '\0'; c++) {
        if (*c == '*') {
            for (int i = 0; i < first->n_nodes; i++) {
                cs_json_text(out, NULL, first->nodes[i]);
            }
        } else if (*c == '^') {
            cs_text_puts(out, first->nodes[0]);
        } else if (*c == '~') {
            cs_text_puts(out, sql_computer(first));
        } else if (*c == '%') {
            cs_text_puts(out, manager_name(first));
        } else if (*c == '#') {
            cs_text_puts(out, cs_first_public(first, site_of_witness(first)));
        } else if (*c == '@') {
            char name[CS_FIRST_NAME + 1];
            int last = 0;
            int end = 0;
            int found = sscanf(c, "@%15[^/]/%d;%n", name, &last, &end);
            CS_ASSERT(found == 2 && end > 0);
            put_access_point(first, name, last, out);
            c += end - 1;
        } else {
            cs_text_add(out, *c == '\'' ? "\"" : c, 1);
        }
    }
}

static void put_member(const struct cs_first *first, const char *name, const char *text,
                       struct cs_text *out)
{
    cs_json_begin(out, name, "");
    put(first, text, out);
}

/* A list in two parts. */
static void put_list(const struct cs_first *first, const char *name, const char *text,
                     const char *more, struct cs_text *out)
{
    cs_json_begin(out, name, "[");
    put(first, text, out);
    put(first, more, out);
    cs_text_puts(out, "]");
}

static int site_of(const struct cs_first *first, int node)
{
    return first->sites > 1 ? cs_first_node_place(first, node) : 0;
}

/* Adds a network for the nodes of a site, or of all sites. */
static void put_network(const struct cs_first *first, const char *name, int role, int subnet,
                        int site, struct cs_text *out)
{
    char text[32];
    bool public = role == 3;
    bool many = cs_first_standbys(first) > LAST - FAILOVER_RECORDERS ||
                address_of_recorder(first->recorders) > LAST;
    bool wide = public && site < CS_FIRST_C && many;
    cs_json_begin(out, NULL, "{");
    cs_json_text(out, "Name", name);
    cs_json_integer(out, "Role", role);
    cs_json_text(out, "Address", address(text, subnet, 0));
    cs_json_text(out, "AddressMask", wide ? "255.255.254.0" : "255.255.255.0");
    if (public) {
        cs_json_text(out, "Gateway", address(text, subnet, 1));
    }
    if (public && first->sites > 1) {
        cs_json_begin(out, "RoutedTo", "[");
        for (int other = 0; other < count_public(first); other++) {
            if (other != site) {
                cs_json_text(out, NULL, cs_first_public(first, other));
            }
        }
        cs_text_puts(out, "]");
    }
    if (subnet != ISCSI && subnet != ISCSI_2) {
        cs_first_put_switches(first, name, public && first->sites > 1 ? site : CS_FIRST_NOWHERE,
                              out);
    }
    if (!cs_first_is_cluster(first) && subnet != CAMERAS) {
        cs_text_puts(out, "}");
        return;
    }
    cs_json_begin(out, "Interfaces", "[");
    for (int i = 0; subnet != CAMERAS && i < first->n_nodes; i++) {
        if (public && site_of(first, i) != site) {
            continue;
        }
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Node", first->nodes[i]);
        cs_json_text(out, "Address", address(text, subnet, address_of_node(i)));
        if (public) {
            cs_json_text(out, "PrimaryDNS", address(text, PUBLIC, 2));
        }
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}");
}

static void put_networks(const struct cs_first *first, struct cs_text *out)
{
    cs_json_begin(out, "Networks", "[");
    for (int site = 0; site < count_public(first); site++) {
        put_network(first, cs_first_public(first, site), 3, subnet_of_site(site), site, out);
    }
    if (first->heartbeat == CS_FIRST_SEPARATE && !first->pair) {
        put_network(first, "Heartbeat", 1, HEARTBEAT, 0, out);
    }
    if (first->storage != CS_FIRST_DIRECT) {
        put_network(first, "iSCSI", 0, ISCSI, 0, out);
    }
    if (first->storage == CS_FIRST_MPIO) {
        put_network(first, "iSCSI 2", 0, ISCSI_2, 0, out);
    }
    if (first->cameras) {
        put_network(first, "Cameras", 0, CAMERAS, 0, out);
    }
    cs_text_puts(out, "]");
}

static bool has_clustered_sql(const struct cs_first *first)
{
    return first->roles != CS_FIRST_GENERIC && first->database == CS_FIRST_IN_CLUSTER;
}

bool cs_first_has_storage(const struct cs_first *first)
{
    return has_clustered_sql(first) || first->witness == CS_FIRST_DISK || first->hypervisor_ha;
}

static void put_storage(const struct cs_first *first, struct cs_text *out)
{
    bool witness = first->witness == CS_FIRST_DISK;
    bool data = has_clustered_sql(first);
    if (!cs_first_has_storage(first)) {
        return;
    }
    cs_json_begin(out, "Storage", "{");
    cs_json_text(out, "Name", first->mirror ? "Mirrored storage" : "Array");
    if (first->storage != CS_FIRST_DIRECT) {
        cs_json_text(out, "Type", "iSCSI");
        put_list(first, "Networks", "'iSCSI'", first->storage == CS_FIRST_MPIO ? ",'iSCSI 2'" : "",
                 out);
    }
    if (first->controllers > 0) {
        put_list(first, "Controllers", "'A'", first->controllers > 1 ? ",'B'" : "", out);
    }
    if (first->storage == CS_FIRST_MPIO) {
        cs_json_flag(out, "MPIO", true);
    }
    cs_first_put_arrays(first, out);
    if (!witness && !data) { /* only the datastore */
        cs_text_puts(out, "}");
        return;
    }
    cs_json_begin(out, "Disks", "[");
    put(first, witness ? witness_disk : "", out);
    put(first, witness && data ? "," : "", out);
    put(first, data ? data_disk : "", out);
    put(first, data && !first->complete ? log_disk : "", out);
    cs_text_puts(out, "]}");
}

static const char *sql_version_of(const struct cs_first *first)
{
    return first->sql_version != NULL ? first->sql_version : sql_versions[first->windows];
}

static void put_roles(const struct cs_first *first, struct cs_text *out)
{
    bool is_recent = strcmp(sql_version_of(first), "2016") >= 0;
    const char *clustered = first->complete ? guide_sql_role : sql_role_first;
    bool is_replicated = first->database == CS_FIRST_REPLICATED;
    const char *database = is_replicated                            ? group_roles_first[is_recent]
                           : first->database == CS_FIRST_IN_CLUSTER ? clustered
                                                                    : "";
    switch (first->roles) {
    case CS_FIRST_GENERIC:
        put_list(first, "Groups", generic_role, "", out);
        break;
    case CS_FIRST_SQL:
        put_list(first, "Groups", is_replicated ? group_roles[is_recent] : sql_role, "", out);
        break;
    default:
        put_list(first, "Groups", database, xprotect_role, out);
    }
}

/* Leaves the object open for its place. */
static void begin_computer(const struct cs_first *first, const char *name, const char *purpose,
                           int site, int last, struct cs_text *out)
{
    char text[32];
    cs_json_begin(out, NULL, "{");
    cs_json_text(out, "Name", name);
    cs_json_text(out, "Network", cs_first_public(first, site));
    cs_json_text(out, "Address", address(text, subnet_of_site(site), last));
    cs_json_text(out, "Domain", "example.com");
    cs_json_text(out, "Purpose", purpose);
}

static void put_computers(const struct cs_first *first, struct cs_text *out)
{
    struct computer computers[COMPUTERS];
    int n = list_computers(first, computers);
    cs_json_begin(out, "Computers", "[");
    for (int i = 0; !cs_first_is_cluster(first) && i < first->n_nodes; i++) {
        bool has_sql = sql_computer(first) == first->nodes[0];
        begin_computer(first, first->nodes[i],
                       has_sql ? "SQL Server and Management Server" : "Management Server", 0,
                       address_of_node(i), out);
        cs_json_text(out, "WindowsServer", cs_windows_name((enum cs_windows)first->windows));
        cs_first_put_node_domain(first, i, out);
        cs_text_puts(out, "}");
    }
    for (const struct computer *it = computers; it < computers + n; it++) {
        int site = site_for(first, it->place);
        begin_computer(first, it->name, it->purpose, site, it->address, out);
        cs_first_put_place(first, "FaultDomain", it->place, out);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

/* NULL after the last one. */
static const char *database_name(const struct cs_first *first, size_t place)
{
    static const char *const names[] = {"Surveillance", "Surveillance_IDP",
                                        "SurveillanceLogServerV2", NULL};
    return first->roles == CS_FIRST_XPROTECT ? names[place]
           : place == 0                      ? CS_FIRST_DATABASE_NAME
                                             : NULL;
}

/* One group of all databases. Before SQL Server 2016, only two replicas fail over by themselves. */
static void put_availability_group(const struct cs_first *first, const char *version,
                                   struct cs_text *out)
{
    int automatic = strcmp(version, "2016") < 0 ? 2 : 3;
    put(first, ",'AvailabilityGroups':[{'Resource':'AG1','Databases':[", out);
    for (size_t i = 0; database_name(first, i) != NULL; i++) {
        cs_json_text(out, NULL, database_name(first, i));
    }
    put(first, "],'Replicas':[", out);
    for (int i = 0; i < first->n_nodes && i < CS_REPLICAS_MAX; i++) {
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Node", first->nodes[i]);
        cs_json_text(out, "AvailabilityMode",
                     i < automatic ? "SYNCHRONOUS_COMMIT" : "ASYNCHRONOUS_COMMIT");
        cs_json_text(out, "FailoverMode", i < automatic ? "AUTOMATIC" : "MANUAL");
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}]");
}

static void put_databases(const struct cs_first *first, struct cs_text *out)
{
    cs_json_begin(out, "Databases", "[");
    for (size_t i = 0; database_name(first, i) != NULL; i++) {
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Name", database_name(first, i));
        if (has_clustered_sql(first)) {
            cs_json_text(out, "Disk", "Data");
        }
        cs_json_text(out, "BackupInterval", "24h");
        cs_json_text(out, "BackupTarget", "\\\\BACKUP1\\SQL");
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

/* SQL Server, its accounts, and the computers beside the cluster. */
static void put_software(const struct cs_first *first, struct cs_text *out)
{
    bool clustered = has_clustered_sql(first);
    put_list(first, "ServiceAccounts", sql_accounts,
             first->roles == CS_FIRST_XPROTECT ? xprotect_account : "", out);
    cs_json_begin(out, "SqlServer", "{");
    cs_json_text(out, "InstanceName", "MSSQLSERVER");
    const char *version = sql_version_of(first);
    cs_json_text(out, "Version", version);
    cs_json_text(out, "Edition", "Enterprise");
    if (first->database == CS_FIRST_REPLICATED) {
        put_availability_group(first, version, out);
    } else {
        cs_json_text(out, clustered ? "Resource" : "Computer",
                     clustered ? "SQL Server" : sql_computer(first));
    }
    cs_text_puts(out, ",");
    put(first, sql_services, out);
    const char *directories = first->complete ? guide_directories : sql_directories;
    put(first, clustered ? directories : "", out);
    put_databases(first, out);
    cs_text_puts(out, "}");
}

/* Begins a component that runs on a computer outside the cluster. */
static void begin_component(const char *type, const char *computer, struct cs_text *out)
{
    cs_text_printf(out, ",{\"Component\":\"%s\",\"Name\":\"%s %s\",\"Computer\":\"%s\"", type, type,
                   computer, computer);
}

static void end_component(const struct cs_first *first, struct cs_text *out)
{
    put(first, ",'ManagementServer':'http://%'}", out);
}

static void put_component(const struct cs_first *first, const char *type, const char *computer,
                          struct cs_text *out)
{
    begin_component(type, computer, out);
    end_component(first, out);
}

/* The number of the first standby of the pool at a place, from 1 on; beyond all if it has none. */
static int first_of_pool(const struct cs_first *first, int place)
{
    int number = first->hot_standbys + first->failover_recorders + 1;
    while (number % first->places != place) {
        number++;
    }
    return number;
}

/* The groups of the places after its own, and that last. */
static void put_groups_of(const struct cs_first *first, int recorder, struct cs_text *out)
{
    size_t count = 0;
    for (int i = 0; i < first->places && count < CS_GROUP_CHOICES; i++) {
        int place = (recorder + i) % first->places;
        if (first_of_pool(first, place) <= cs_first_standbys(first)) {
            cs_text_printf(out, ",\"%s\":\"Group %c\"", cs_group_members[count++], 'A' + place);
        }
    }
}

static void put_recorders(const struct cs_first *first, struct cs_text *out)
{
    const int reserved = first->hot_standbys + first->failover_recorders;
    char name[CS_FIRST_NAME + 1];
    for (int i = 1; i <= first->recorders; i++) {
        (void)snprintf(name, sizeof name, "REC%d", i);
        begin_component("Recording Server", name, out);
        if (first->camera_count > 0) {
            cs_json_integer(out, "Cameras",
                            (first->camera_count + first->recorders - i) / first->recorders);
        }
        if (i <= first->hot_standbys) {
            cs_text_printf(out, ",\"HotStandby\":\"Failover Recording Server FOREC%d\"", i);
        } else if (first->failover_groups && i > reserved) {
            put_groups_of(first, i, out);
        }
        end_component(first, out);
    }
    for (int i = 1; i <= cs_first_standbys(first); i++) {
        (void)snprintf(name, sizeof name, "FOREC%d", i);
        begin_component("Failover Recording Server", name, out);
        if (i > first->hot_standbys && i <= reserved) {
            cs_text_printf(out, ",\"StandsInFor\":\"Recording Server REC%d\"", i);
        }
        end_component(first, out);
    }
}

static void put_failover_groups(const struct cs_first *first, struct cs_text *out)
{
    char name[2 * CS_FIRST_NAME + 16];
    cs_json_begin(out, "FailoverGroups", "[");
    for (int place = 0; place < first->places; place++) {
        if (first_of_pool(first, place) > cs_first_standbys(first)) {
            continue;
        }
        (void)snprintf(name, sizeof name, "Group %c", 'A' + place);
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Name", name);
        cs_json_begin(out, "Servers", "[");
        for (int i = first_of_pool(first, place); i <= cs_first_standbys(first);
             i += first->places) {
            (void)snprintf(name, sizeof name, "Failover Recording Server FOREC%d", i);
            cs_json_text(out, NULL, name);
        }
        cs_text_puts(out, "]}");
    }
    cs_text_puts(out, "]");
}

static void put_parts(const struct cs_first *first, struct cs_text *out)
{
    for (size_t i = 0; i < CS_LEN(parts) - !first->complete; i++) {
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Component", parts[i].type);
        if (!cs_first_is_cluster(first)) {
            cs_json_text(out, "Computer", first->nodes[0]);
        } else if (parts[i].in_role) {
            cs_text_printf(out, ",\"Resource\":\"Milestone XProtect %s\"", parts[i].type);
        } else {
            put_member(first, "Nodes", "[*]", out);
        }
        if (parts[i].database != NULL) {
            cs_json_text(out, "Database", parts[i].database);
        }
        put(first, ",'ManagementServer':'http://%'}", out);
    }
}

static void put_certificates(const struct cs_first *first, struct cs_text *out)
{
    cs_json_begin(out, "Certificates", "[");
    for (int i = 0; i < first->n_nodes; i++) {
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Node", first->nodes[i]);
        cs_json_text(out, "Expires", "never");
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_xprotect(const struct cs_first *first, struct cs_text *out)
{
    char name[CS_FIRST_NAME + 1];
    cs_json_begin(out, "XProtect", "{");
    put(first,
        "'Product':'XProtect Corporate','Version':'2022 R1',"
        "'ServiceAccount':'EXAMPLE\\\\xprotect','Components':[",
        out);
    put_parts(first, out);
    put_recorders(first, out);
    if (first->mobile) {
        put_component(first, "Mobile Server", "MOB1", out);
    }
    for (int i = 0; i <= cs_first_more_workstations(first); i++) {
        (void)snprintf(name, sizeof name, "OPS%d", i + 1);
        put_component(first, "Smart Client", name, out);
    }
    put_component(first, "Management Client", "ADM1", out);
    cs_text_puts(out, "]");
    if (first->failover_groups) {
        put_failover_groups(first, out);
    }
    if (first->edge_storage != NULL) {
        cs_json_text(out, "EdgeStorage", first->edge_storage);
    }
    cs_text_puts(out, ",");
    put(first, xprotect_services, out);
    put(first, first->complete ? registered_report_server : "", out);
    cs_text_puts(out, "]");
    put_member(first, "ServiceAddress", "'http://%/'", out);
    if (first->cameras) {
        cs_json_text(out, "CameraNetwork", "Cameras");
    }
    if (first->complete && !cs_first_is_single(first)) {
        put(first, external_provider, out);
        put_certificates(first, out);
    }
    cs_text_puts(out, "}");
}

static void put_cluster(const struct cs_first *first, struct cs_text *out)
{
    cs_json_begin(out, "Cluster", "{");
    cs_json_text(out, "Name", first->name);
    cs_json_text(out, "Address", "192.168.10.50");
    cs_json_text(out, "Domain", "example.com");
    cs_json_text(out, "WindowsServer", cs_windows_name((enum cs_windows)first->windows));
    if (first->sites > 1 && first->windows >= CS_WIN_2016) {
        cs_first_put_place(first, "PreferredSite", CS_FIRST_A, out);
    }
    cs_text_puts(out, "}");
    cs_first_put_domains(first, out);
    cs_json_begin(out, "Nodes", "[");
    for (int i = 0; i < first->n_nodes; i++) {
        cs_json_begin(out, NULL, "{");
        cs_json_text(out, "Name", first->nodes[i]);
        cs_json_text(out, "Domain", "example.com");
        cs_first_put_node_domain(first, i, out);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_pair(const struct cs_first *first, struct cs_text *out)
{
    char text[32];
    cs_json_begin(out, "ManagementServerFailover", "{");
    cs_json_text(out, "Primary", first->nodes[CS_PRIMARY]);
    cs_json_text(out, "Secondary", first->nodes[CS_SECONDARY]);
    cs_json_text(out, "VirtualName", first->name);
    cs_json_text(out, "VirtualAddress", address(text, PUBLIC, CLUSTER));
    if (first->heartbeat == CS_FIRST_SEPARATE) {
        cs_json_integer(out, cs_props[CS_P_SECOND_HEARTBEAT].name, 1);
    }
    cs_text_puts(out, "}");
}

void cs_first_put_design(const struct cs_first *first, struct cs_text *out)
{
    bool single = cs_first_is_single(first);
    cs_json_text(out, "Title",
                 first->title != NULL ? first->title
                 : single             ? first->nodes[0]
                                      : first->name);
    cs_first_put_description(first, out);
    (cs_first_is_cluster(first) ? put_cluster : cs_first_put_domains)(first, out);
    put_networks(first, out);
    put_storage(first, out);
    if (cs_first_is_cluster(first)) {
        put_member(first, "Quorum", witnesses[first->witness], out);
        put_roles(first, out);
    }
    if (first->roles != CS_FIRST_GENERIC || first->witness == CS_FIRST_FILE_SHARE) {
        put_computers(first, out);
    }
    if (first->pair) {
        put_pair(first, out);
    }
    if (first->roles != CS_FIRST_GENERIC) {
        put_software(first, out);
    }
    if (first->roles == CS_FIRST_XPROTECT) {
        put_xprotect(first, out);
    } else {
        cs_json_begin(out, "XProtect", "null");
    }
    cs_first_put_monitoring(first, out);
    if (first->targets != NULL) {
        cs_json_begin(out, "Targets", first->targets);
    }
}
