/* Each check objects to a design that was made wrong for it, and to nothing else that is right. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/src/check/check.h"

enum { SETS = 4 };

/* A line of rejected.def. */
static const struct row {
    enum cs_check_id check;
    const char *bad, *bad_sets[SETS];
    const char *good, *good_sets[SETS]; /* NULL: it objects to every design */
} rows[] = {
#define REJECTS(check, ...) REJECTS_DESIGN(check, "corrected", __VA_ARGS__)
#define REJECTS_DESIGN(check, design, ...)                                                         \
    {CS_K_##check, design, {__VA_ARGS__}, "corrected", {nullptr}},
#define ACCEPTS(check, design, ...) {CS_K_##check, "corrected", {nullptr}, design, {__VA_ARGS__}},
#include "tests/scenarios/rejected.def"
};

#define GROUPS  "Groups"
#define SQL     "Groups[SQL Server (SQLCLUSTER)].Resources"
#define DESIGNS CS_SOURCE_DIR "/scenarios/designs/"

static const char *path_of(struct cs_arena *arena, const char *name)
{
    bool checklist = strcmp(name, "corrected") == 0 || strcmp(name, "printed") == 0;
    return cs_arena_printf(arena, DESIGNS "%s%s.json", checklist ? "checklist-" : "", name);
}

static const struct cs_review *review(struct cs_arena *arena, const char *name,
                                      const char *const sets[SETS], enum cs_check_id check)
{
    struct cs_diags diags;
    struct cs_text text = {0};
    struct cs_load_options options = {.sets = sets, .today = "2026-02-01"};
    while (options.n_sets < SETS && sets[options.n_sets] != nullptr) {
        options.n_sets++;
    }
    cs_diags_init(&diags, arena);
    const struct cs_review *result = cs_review_load(arena, path_of(arena, name), &options, &diags);
    cs_diags_text(&diags, &text);
    cr_expect_not_null(result, "%s: %s", cs_checks[check].id,
                       text.bytes != nullptr ? text.bytes : "");
    cs_text_free(&text);
    return result;
}

static const struct cs_finding *finding_of(const struct cs_review *from, enum cs_check_id check)
{
    const struct cs_finding *finding = from->findings;
    while (finding != nullptr && finding->check != check) {
        finding = finding->next;
    }
    return finding;
}

Test(check, every_check_has_its_row)
{
    for (int i = 0; i < CS_CHECKS; i++) {
        size_t found = 0;
        for (size_t k = 0; k < CS_LEN(rows); k++) {
            found += rows[k].check == (enum cs_check_id)i ? 1 : 0;
        }
        cr_expect_eq(found, 1, "%s has %zu rows", cs_checks[i].id, found);
    }
}

Test(check, objects_to_what_is_wrong)
{
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        const struct cs_review *bad = review(arena, rows[i].bad, rows[i].bad_sets, rows[i].check);
        const struct cs_finding *finding = bad == nullptr ? nullptr
                                                          : finding_of(bad, rows[i].check);
        cr_expect_not_null(finding, "%s does not object", cs_checks[rows[i].check].id);
        if (finding != nullptr) {
            cr_expect(bad->applied[rows[i].check]);
            cr_expect(finding->found[0] != '\0' && finding->line > 0 && finding->path[0] == '$');
        }
        cs_arena_free(arena);
    }
}

Test(check, leaves_alone_what_is_right)
{
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        if (rows[i].good != nullptr) {
            const struct cs_review *good = review(arena, rows[i].good, rows[i].good_sets,
                                                  rows[i].check);
            const struct cs_finding *finding = good == nullptr ? nullptr
                                                               : finding_of(good, rows[i].check);
            cr_expect_null(finding, "%s objects: %s", cs_checks[rows[i].check].id,
                           finding != nullptr ? finding->found : "");
        }
        cs_arena_free(arena);
    }
}

/* What the review says of a file, a line each. */
static const char *said(struct cs_arena *arena, const char *name)
{
    static const char *const none[SETS] = {0};
    struct cs_text text = {0};
    const struct cs_review *all = review(arena, name, none, CS_K_SERVER_TWO);
    for (size_t i = 0; i < all->n_findings; i++) {
        const struct cs_finding *one = all->sorted[i];
        if (one->check == CS_K_ASSUMED_NUMBERS) { /* how many there are is the tables' matter */
            continue;
        }
        cs_text_printf(&text, "%s %s %s: %s\n", cs_severity_name(cs_checks[one->check].severity),
                       cs_checks[one->check].id, one->path, one->found);
    }
    const char *copy = cs_arena_text(arena, text.bytes, text.length);
    cs_text_free(&text);
    return copy;
}

/* What a check says of the corrected checklist with changes, a line for each finding: "" is quiet.
 * CS_CHECKS: the ids of all checks that find an error. */
static const struct saying {
    enum cs_check_id check;
    const char *sets[SETS], *says;
} sayings[] = {
    {CS_K_XP_FAILOVER_RECORDER, {0}, "Recording Server REC2 has no failover recording server\n"},
    {CS_K_XP_FAILOVER_RECORDER,
     {"XProtect.Components[Failover Recording Server FOREC1]=null"},
     "Recording Server REC1 has no failover recording server\n"
     "Recording Server REC2 has no failover recording server\n"},
    {CS_K_NET_PUBLIC_RANGE,
     {"Networks[Heartbeat].Address=199.160.0.0", "Networks[iSCSI].Address=11.0.0.0"},
     "Network Heartbeat uses the public range 199.160.0.0/24 (free: 172.17.0.0/24)\n"
     "Network iSCSI uses the public range 11.0.0.0/24 (free: 172.18.0.0/24)\n"},
    {CS_K_NET_PUBLIC_RANGE,
     {"Networks[Heartbeat].Address=199.0.0.0", "Networks[Heartbeat].AddressMask=255.0.0.0",
      "Networks[Public].Address=172.16.0.0", "Networks[Public].AddressMask=255.240.0.0"},
     "Network Heartbeat uses the public range 199.0.0.0/8 (free: 10.1.0.0/16)\n"},
    {CS_K_POLICY_UNIT,
     {"Cluster.QuarantineDuration=7200000", "Cluster.ShutdownTimeoutInMinutes=1200",
      "Cluster.ClusterGroupWaitDelay=30",
      "Groups[Milestone XProtect Management Server].Resources[Milestone XProtect Management Server]"
      ".PendingTimeout=180000000"},
     "QuarantineDuration of the cluster is 7200000 seconds; the default is 7200\n"
     "ShutdownTimeoutInMinutes of the cluster is 1200 minutes; the default is 20\n"
     "PendingTimeout of Milestone XProtect Management Server is 180000000 milliseconds; the "
     "default "
     "is 180000\n"},
    {CS_K_POLICY_UNIT,
     {"Groups[Milestone XProtect Management Server].Resources[Milestone XProtect Management Server]"
      ".LooksAlivePollInterval=1000"},
     ""},
    {CS_CHECKS,
     {"Cluster.Name=MILESTONE", GROUPS "[Cluster Group].Resources[Cluster Name].DnsName=MILESTONE"},
     "CHK-NAME-TWICE\n"},
    {CS_CHECKS,
     {SQL "[SQL Server].DependencyExpression=[SQL Network Name (SQL2016Cluster)] and "
          "[Cluster Disk 3]"},
     "CHK-SQL-DISK\n"},
    {CS_K_SQL_DISK,
     {SQL "[SQL Server].DependencyExpression=[SQL Network Name (SQL2016Cluster)] and "
          "[Cluster Disk 3]"},
     "SQL Server does not depend on Cluster Disk 2 (Data: Data Root Directory, User Database "
     "Directory, Surveillance, Surveillance_IDP, SurveillanceLogServerV2)\n"},
    {CS_K_STORAGE_PATH_ROLE,
     {"SqlServer.Directories[0].Path=B:\\Data", "SqlServer.Directories[1].Path=B:\\Data"},
     "SQL Server does not depend on disk Quorum, which holds Data Root Directory, User "
     "Database Directory\n"},
    {CS_K_SQL_DATABASE_DISK,
     {"SqlServer.Databases[Surveillance].Disk=Quorum",
      "SqlServer.Databases[Surveillance_IDP].Disk=Quorum"},
     "SQL Server does not depend on disk Quorum, which holds Surveillance, Surveillance_IDP\n"},
    {CS_K_XP_REGISTERED,
     {"XProtect.RegisteredServices=[]"},
     "Event Server is not registered with the Management Server\n"
     "Log Server is not registered with the Management Server\n"
     "API Gateway is not registered with the Management Server\n"
     "Service Channel is not registered with the Management Server\n"
     "Report Server is not registered with the Management Server\n"},
    {CS_K_XP_REGISTERED,
     {"XProtect.RegisteredServices=[]", "XProtect.Components[Report Server]=null",
      "XProtect.Components[Log Server]=null"},
     "Event Server is not registered with the Management Server\n"
     "API Gateway is not registered with the Management Server\n"
     "Service Channel is not registered with the Management Server\n"},
    {CS_K_SERVER_VERSIONS,
     {"Nodes[Cluster2].WindowsServer=2022"},
     "Node Cluster2 runs Windows Server 2022; the cluster runs 2019\n"},
    {CS_K_SERVER_VERSIONS, {"Nodes[Cluster2].WindowsServer=2019"}, ""},
    {CS_K_NET_ADDRESS_RESERVED,
     {"Networks[Heartbeat].Interfaces[Cluster1].Address=192.168.160.0"},
     "192.168.160.0 (Cluster1 on Heartbeat) is the network address of Heartbeat, not a "
     "host address\n"},
    {CS_K_NET_ADDRESS_RESERVED,
     {SQL "[SQL IP Address 1].Address=172.16.255.255"},
     "172.16.255.255 (SQL IP Address 1) is the broadcast address of Public\n"},
    {CS_K_NET_ADDRESS_RESERVED, {SQL "[SQL IP Address 1].Address=172.16.4.0"}, ""},
    {CS_K_XP_ADDRESS_DOMAIN,
     {"XProtect.Components[Recording Server REC2].ManagementServer=http://MILESTONE.OTHER.local"},
     "Recording Server REC2: the name MILESTONE.OTHER.local is not in the domain TESTDOMAIN.loca"
     "l\n"},
    {CS_K_XP_ADDRESS_DOMAIN,
     {"XProtect.ServiceAddress=https://milestone.testdomain.LOCAL:443/",
      "XProtect.Components[Event Server].ManagementServer=http://172.16.0.218"},
     ""},
    {CS_K_STORAGE_SIZE,
     {"Storage.Disks[Log].Size=lots"},
     "The size of disk Log is not valid: \"lots\"\n"},
    {CS_K_STORAGE_SIZE, {"Storage.Disks[Log].Size=0,5 GB"}, ""},
    {CS_K_STORAGE_WITNESS_SIZE,
     {"Storage.Disks[Quorum].Size=0,4 GB"},
     "The witness disk Quorum has only 0,4 GB\n"},
    {CS_K_STORAGE_WITNESS_SIZE, {"Storage.Disks[Quorum].Size=0,5 GB"}, ""},
    {CS_K_STORAGE_BACKUP_NONE,
     {"SqlServer.Databases[Surveillance].BackupInterval=null"},
     "No backup is planned for database Surveillance: it has no BackupInterval\n"},
    {CS_K_STORAGE_BACKUP_NONE,
     {"SqlServer.Databases[0].BackupInterval=null", "SqlServer.Databases[1].BackupInterval=null",
      "SqlServer.Databases[2].BackupInterval=null"},
     "No backups are planned: no database has a BackupInterval\n"},
    {CS_K_STORAGE_TEMPDB_LOCAL,
     {"SqlServer.Directories[4].Path=T:\\TempDB", "SqlServer.Directories[5].Path=T:\\TempDB"},
     "TempDB data directory is on drive T:, a local disk of each node\n"},
    {CS_K_STORAGE_TEMPDB_LOCAL,
     {"SqlServer.Directories[3].Path=T:\\Log", "SqlServer.Directories[4].Path=T:\\TempDB"},
     ""},
    {CS_K_STORAGE_BACKUP_DISK,
     {"SqlServer.Directories[2].Path=D:\\Backup"},
     "Backup Directory: no shared disk is planned for drive D:, so each node keeps separate "
     "backups\n"},
    {CS_K_SQL_EDITION,
     {"SqlServer.Edition=Express"},
     "SQL Server Express does not support clustering and has no SQL Server Agent: SQL "
     "Server Agent cannot run\n"},
    {CS_K_SQL_EDITION,
     {"SqlServer.Edition=Express", SQL "[SQL Server Agent]=null"},
     "SQL Server Express does not support clustering\n"},
    {CS_K_ACCOUNT_SHARED,
     {"XProtect.ServiceAccount=TESTDOMAIN\\sqlservice"},
     "SQL Server and XProtect share the account TESTDOMAIN\\sqlservice\n"},
    {CS_K_XP_ADDRESS_NOWHERE,
     {"XProtect.Components[Recording Server REC2].ManagementServer=http://localhost/"},
     "Recording Server REC2: localhost is a different machine on each computer\n"},
    {CS_K_XP_ADDRESS_MISSING,
     {"XProtect.Components[Recording Server REC2].ManagementServer=null"},
     "Recording Server REC2 does not have the address of the Management Server\n"},
    {CS_K_XP_ADDRESS_NODE,
     {"XProtect.Components[Mobile Server MOB1].ManagementServer=http://Cluster2"},
     "Mobile Server MOB1: http://Cluster2 is the address of a single node (Cluster2)\n"},
};

Test(check, says_each_mistake_once_and_names_what_it_means)
{
    for (size_t i = 0; i < CS_LEN(sayings); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        const struct saying *it = &sayings[i];
        struct cs_text text = {0};
        const struct cs_review *all = review(arena, "corrected", it->sets, CS_K_SERVER_TWO);
        for (size_t k = 0; all != nullptr && k < all->n_findings; k++) {
            const struct cs_finding *one = all->sorted[k];
            bool error = cs_checks[one->check].severity == CS_SEVERITY_ERROR;
            if (it->check == CS_CHECKS ? error : one->check == it->check) {
                cs_text_printf(&text, "%s\n",
                               it->check == CS_CHECKS ? cs_checks[one->check].id : one->found);
            }
        }
        cr_expect_str_eq(text.bytes != nullptr ? text.bytes : "", it->says, "%s: %zu", it->sets[0],
                         i);
        cs_text_free(&text);
        cs_arena_free(arena);
    }
}

Test(check, finds_all_that_is_wrong_with_the_printed_checklist)
{
    static const char expected[] =
        "error CHK-XP-ROLE $.Groups: No role provides a name and an address for the Management "
        "Server\n"
        "error CHK-STORAGE-PATH $.SqlServer.Directories[3].Path: User Database Log Directory is "
        "on drive E:, and no disk is planned for it\n"
        "error CHK-NAME-CLUSTER $.Cluster: The cluster has no name\n"
        "error CHK-NAME-CLUSTER-ADDRESS $.Cluster: The cluster has no IP address\n"
        "error CHK-NET-ADDRESS-TWICE $.Networks[2].Interfaces[1].Address: Nodes Cluster1 and "
        "Cluster2 have the same address on network iSCSI: 10.0.0.213\n"
        "error CHK-ACCOUNT-XPROTECT $.ServiceAccounts: No service account for XProtect is "
        "planned\n"
        "warning CHK-STORAGE-BACKUP-DISK $.SqlServer.Directories[2].Path: Backup Directory: the "
        "backups are on the shared disk Data, which they protect\n"
        "warning CHK-NET-DNS-PUBLIC $.Networks[0].Interfaces[0].SecondaryDNS: DNS server "
        "193.168.0.200 has a public address\n"
        "warning CHK-NET-STORAGE-OWN $.Storage.Networks[0]: Network Public carries both storage "
        "and client traffic\n"
        "warning CHK-NET-PUBLIC-RANGE $.Networks[0].Address: Network Public uses the public "
        "range 177.16.0.0/16 (free: 172.16.0.0/16)\n"
        "warning CHK-NET-PUBLIC-RANGE $.Networks[1].Address: Network Heartbeat uses the public "
        "range 199.160.0.0/24 (free: 172.17.0.0/24)\n"
        "warning CHK-NET-UNUSED $.Networks[2]: Network iSCSI is not used: it has Role 0 and does "
        "not lead to the storage\n"
        "warning CHK-NET-MASK-WIDE $.Networks[2].AddressMask: Network iSCSI reserves the whole "
        "range 10.0.0.0/8 for internal traffic\n"
        "advice CHK-STORAGE-SINGLE $.Storage: All shared disks are in one storage system (Shared "
        "storage)\n"
        "advice CHK-SERVER-HOSTS $.Nodes[1].Hardware: Node Cluster2 is virtual and may share a "
        "host with another node\n"
        "advice CHK-STORAGE-PATHS $.Storage.Networks: Only one network leads to the storage\n"
        "advice CHK-SQL-PORT $.SqlServer.InstanceName: SQL Server instance SQLCLUSTER has no "
        "static port\n"
        "advice CHK-ASSUMED-UNSAID $: The design does not specify Cluster.Validated, "
        "Nodes[].LocalAdministrator, Storage.Type, ServiceAccounts[].PasswordExpires, XProtect\n"
        "advice CHK-SERVER-BASIS $.Cluster.WindowsServer: The cluster runs Windows Server 2016\n"
        "advice CHK-SERVER-SUPPORT $.Cluster.WindowsServer: The last day of support for Windows "
        "Server 2016 is 2027-01-12\n"
        "advice CHK-SQL-SUPPORT $.SqlServer.Version: The last day of support for SQL Server 2016 "
        "is 2026-07-14\n";
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    cr_expect_str_eq(said(arena, "printed"), expected);
    cs_arena_free(arena);
}

Test(check, objects_to_no_design_that_is_right)
{
    static const char *const names[] = {"corrected", "two-node", "xprotect"};
    static const char *const none[SETS] = {0};
    for (size_t i = 0; i < CS_LEN(names); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        const struct cs_review *all = review(arena, names[i], none, CS_K_SERVER_TWO);
        cr_expect_eq(all->of[CS_SEVERITY_ERROR], 0, "%s", said(arena, names[i]));
        cr_expect(i > 0 || all->of[CS_SEVERITY_WARNING] == 0, "%s", said(arena, names[i]));
        cs_arena_free(arena);
    }
}

Test(check, refuses_what_cannot_be_read_and_run_refuses_what_cannot_be_run)
{
    static const struct {
        const char *set;
        bool reviewed;
    } cases[] = {{"Networks[iSCSI].Interfaces[Cluster2].Address=10.0.0.213", true},
                 {"Networks[iSCSI].Interfaces[Cluster2].Adress=10.0.0.214", false},
                 {"Cluster.WindowsServer=2018", false}};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        struct cs_load_options options = {.sets = &cases[i].set, .n_sets = 1};
        struct cs_diags diags;
        cs_diags_init(&diags, arena);
        const char *path = path_of(arena, "corrected");
        cr_expect_eq(cs_review_load(arena, path, &options, &diags) != nullptr, cases[i].reviewed);
        cs_diags_init(&diags, arena);
        cr_expect_null(cs_design_load(arena, path, &options, &diags));
        cr_expect_eq(cs_diags_exit_status(&diags), 2);
        cs_arena_free(arena);
    }
}

/* How often a page names a check; each must be one that there is. */
static size_t checks_named_in(const char *path)
{
    static char page[1 << 16];
    FILE *file = fopen(path, "r");
    cr_assert_not_null(file);
    page[fread(page, 1, sizeof page - 1, file)] = '\0';
    (void)fclose(file);
    size_t named = 0;
    for (const char *at = strstr(page, "CHK-"); at != nullptr; at = strstr(at + 1, "CHK-")) {
        size_t length = strspn(at, "ABCDEFGHIJKLMNOPQRSTUVWXYZ-");
        bool known = false;
        for (int i = 0; i < CS_CHECKS; i++) {
            bool same = strncmp(cs_checks[i].id, at, length) == 0;
            bool group = memchr(at + strlen("CHK-"), '-', length - strlen("CHK-")) == nullptr;
            char next = same ? cs_checks[i].id[length] : '\0';
            known = known || (same && (next == '\0' || (group && next == '-')));
        }
        cr_expect(known, "there is no %.*s", (int)length, at);
        named++;
    }
    return named;
}

Test(check, the_pages_about_the_guide_name_checks_that_there_are)
{
    cr_expect_gt(checks_named_in(CS_SOURCE_DIR "/docs/checklist.md"), 10);
    cr_expect_gt(checks_named_in(CS_SOURCE_DIR "/docs/specification/requirements.md"), 100);
}

Test(check, cuts_a_long_text_between_two_characters)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    char set[4096] = "XProtect.Product=x";
    while (strlen(set) < sizeof set - 8) {
        strncat(set, "\u00e9", 7);
    }
    const char *sets[SETS] = {set};
    const struct cs_review *all = review(arena, "corrected", sets, CS_K_XP_PRODUCT);
    const char *found = finding_of(all, CS_K_XP_PRODUCT)->found;
    size_t length = strlen(found);
    cr_expect(length > 1000 && length < 1024, "%zu", length);
    for (size_t at = 0; at < length;) {
        size_t next = cs_utf8_length(found + at, length - at);
        cr_assert_gt(next, 0);
        at += next;
    }
    cs_arena_free(arena);
}

Test(check, the_corrected_checklist_can_be_run_and_the_printed_one_cannot)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    cr_expect_not_null(cs_design_load(arena, path_of(arena, "corrected"), nullptr, &diags));
    cr_expect_null(cs_design_load(arena, path_of(arena, "printed"), nullptr, &diags));
    cr_expect_eq(diags.count, 2); /* no name of the cluster, one address for two */
    cs_arena_free(arena);
}
