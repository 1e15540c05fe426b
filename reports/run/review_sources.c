/* The documents behind the sources of design checks. Checks refer to docs/specification/facts.md,
 * and the other facts beside it; a customer reads which vendor's page says it. */
#include <string.h>

#include "language/english/review.h"
#include "reports/run/review.h"

#define LEARN  "https://learn.microsoft.com/en-us/"
#define MSCS   LEARN "previous-versions/windows/desktop/mscs/"
#define WSFC   LEARN "windows-server/failover-clustering/"
#define SQL    LEARN "sql/sql-server/"
#define VMWARE "https://docs.vmware.com/en/VMware-vSphere/"

enum source {
    GUIDE,
    CREATE,
    HARDWARE,
    QUORUM,
    TESTS,
    NETWORKS,
    HEARTBEAT,
    THRESHOLDS,
    CLUSTER,
    ARBITRATION,
    GROUP,
    FAILOVER,
    FAILBACK,
    RESOURCE,
    DEPENDENCIES,
    SQL_POLICY,
    SQL_DEPENDENCIES,
    SQL_BEFORE,
    SQL_STORAGE,
    SQL_WINDOWS,
    LIFECYCLE,
    SQL_EDITIONS,
    SQL_RECOVERY,
    ACCOUNTS,
    PRIVATE,
    HOSTS,
    TWO_SITES,
    TOPOLOGIES,
    VSPHERE_HA,
    VMOTION,
    MIRROR,
    ALWAYS_ON,
    PAIR,
    PAIR_CONSOLE,
    SAFEKIT,
    SAFEKIT_MODULE,
    SOURCES
};

static_assert(SOURCES <= 64, "a set of sources is a uint64_t");

static const struct cs_review_source sources[SOURCES] = {
    [GUIDE] = {"Milestone guide", "XProtect VMS Failover clustering guide, version 2 (2022 R1)"},
    [CREATE] = {"Create a failover cluster", WSFC "create-failover-cluster"},
    [HARDWARE] = {"Failover clustering hardware requirements and storage options",
                  WSFC "clustering-requirements"},
    [QUORUM] = {"Configure and manage quorum", WSFC "manage-cluster-quorum"},
    [TESTS] = {"Test-Cluster", LEARN "powershell/module/failoverclusters/test-cluster"},
    [NETWORKS] = {"Networks", MSCS "networks"},
    [HEARTBEAT] = {"Recommended private heartbeat configuration (older Windows versions)",
                   "https://support.microsoft.com/kb/258750"},
    [THRESHOLDS] = {"Tuning failover cluster network thresholds",
                    LEARN "troubleshoot/windows-server/high-availability/"
                          "iaas-sql-failover-cluster-network-thresholds"},
    [CLUSTER] = {"Cluster Common Properties", MSCS "cluster-common-properties"},
    [ARBITRATION] = {"DiskArbInterval", MSCS "diskarbinterval"},
    [GROUP] = {"Group Common Properties", MSCS "group-common-properties"},
    [FAILOVER] = {"Failover", MSCS "failover"},
    [FAILBACK] = {"Failback", MSCS "failback"},
    [RESOURCE] = {"Resource Common Properties", MSCS "resource-common-properties"},
    [DEPENDENCIES] = {"Resource Dependencies", MSCS "resource-dependencies"},
    [SQL_POLICY] = {"Failover policy for failover cluster instances",
                    SQL "failover-clusters/windows/failover-policy-for-failover-cluster-instances"},
    [SQL_DEPENDENCIES] = {"Add dependencies to a SQL Server resource",
                          SQL "failover-clusters/windows/"
                              "add-dependencies-to-a-sql-server-resource"},
    [SQL_BEFORE] = {"Before installing failover clustering",
                    SQL "failover-clusters/install/before-installing-failover-clustering"},
    [SQL_STORAGE] = {"SQL Server: Hardware and software requirements",
                     SQL "install/hardware-and-software-requirements-for-installing-sql-server"},
    [LIFECYCLE] = {"Microsoft product lifecycle", LEARN "lifecycle/products/"},
    [SQL_WINDOWS] = {"Using SQL Server in Windows", "https://support.microsoft.com/kb/2681562"},
    [SQL_EDITIONS] = {"Editions and supported features of SQL Server 2016",
                      SQL "editions-and-components-of-sql-server-2016"},
    [SQL_RECOVERY] = {"Change the target recovery time of a database",
                      LEARN "sql/relational-databases/logs/"
                            "change-the-target-recovery-time-of-a-database-sql-server"},
    [ACCOUNTS] = {"Service User Accounts", LEARN "windows/win32/services/service-user-accounts"},
    [PRIVATE] = {"RFC 1918, Address Allocation for Private Internets",
                 "https://www.rfc-editor.org/rfc/rfc1918"},
    [HOSTS] = {"RFC 1122, Requirements for Internet Hosts",
               "https://www.rfc-editor.org/rfc/rfc1122"},
    [TWO_SITES] =
        {"Cluster IP address resources fail on both nodes of a two-node, two-site cluster",
         LEARN "troubleshoot/windows-server/high-availability/"
               "cluster-ip-resources-fail-2-node-2-site-fsw-cluster"},
    [TOPOLOGIES] = {"Failover cluster topologies", WSFC "topologies"},
    [VSPHERE_HA] = {"VMware, vSphere Availability",
                    VMWARE "6.0/com.vmware.vsphere.avail.doc/"
                           "GUID-FA8B166D-A5F5-47D3-840E-68996507A95B.html"},
    [VMOTION] = {"VMware, Setup for Windows Server Failover Clustering",
                 VMWARE "7.0/com.vmware.vsphere.wsfc.doc/"
                        "GUID-6AA6AECB-73D3-4B0F-9CAA-D5F9446D3601.html"},
    [MIRROR] = {"HPE Primera, Remote Copy",
                "https://techhub.hpe.com/eginfolib/storage/docs/Primera/RemoteCopy/"
                "RCconfig/GUID-F4240880-A0D0-4CDB-A206-F64178AD5B25.html"},
    [ALWAYS_ON] = {"Always On availability groups",
                   LEARN "sql/database-engine/availability-groups/windows/"
                         "overview-of-always-on-availability-groups-sql-server"},
    [PAIR] = {"XProtect Management Server Failover",
              "https://doc.milestonesys.com/2022R2/en-US/system/failover/management_server/"
              "fms_managementserverfailoverexplained.htm"},
    [PAIR_CONSOLE] = {"Milestone's failover web console",
                      "https://doc.milestonesys.com/latest/en-US/system/failover/management_server/"
                      "fms_statusexplained.htm"},
    [SAFEKIT] = {"SafeKit User's Guide (inferred for XProtect)",
                 "https://safekit.eviden.com/resources/safekit-user-guide-82/"},
    [SAFEKIT_MODULE] =
        {"SafeKit's module for XProtect (inferred for Milestone's product)",
         "https://safekit.eviden.com/quick-install/"
         "safekit-quick-installation-guide-with-milestone-xprotect-management-server/"},
};

/* Where a fact is from. A section stands for all below it that have no line of their own. */
static const struct {
    const char *fact;
    enum source source;
} facts[] = {
    {"1.1", THRESHOLDS},
    {"1.3.e", NETWORKS},
    {"1.4", NETWORKS},
    {"2.1.a", CLUSTER},
    {"2.5.k", CLUSTER},
    {"3", QUORUM},
    {"4.1", ARBITRATION},
    {"5", RESOURCE},
    {"6.1", GROUP},
    {"6.4", FAILOVER},
    {"6.5", FAILOVER},
    {"6.7", FAILBACK},
    {"6.8", GROUP},
    {"6.8.f", DEPENDENCIES},
    {"7.1", SQL_DEPENDENCIES},
    {"7.2", SQL_POLICY},
    {"7.3", SQL_RECOVERY},
    {"10.2", TESTS},
    {"N6", THRESHOLDS},
    {"N10", CLUSTER},
    {"N16", CLUSTER},
    {"N25", RESOURCE},
    {"N26", RESOURCE},
    {"N28", RESOURCE},
    {"N32", GROUP},
    {"N33", GROUP},
    {"N34", GROUP},
    {"N35", CLUSTER},
    {"N37", ARBITRATION},
    {"N44", SQL_POLICY},
    {"N46", SQL_POLICY},
    {"N48", SQL_RECOVERY},
    {"X7", GUIDE},
    {"X13", GUIDE},
    {"X14", GUIDE},
    {"X30", GUIDE},
    {"X31", GUIDE},
    {"X53", GUIDE},
    {"X63", GUIDE},
    {"X66", GUIDE},
    {"X126", GUIDE},
    {"X127", GUIDE},
    {"X128", GUIDE},
    {"X148", GUIDE},
    {"X154", GUIDE},
    {"X160", ACCOUNTS},
    {"X161", ACCOUNTS},
    {"X168", GUIDE},
    {"X170", SQL_EDITIONS},
    {"X173", SQL_RECOVERY},
    {"X178", SQL_STORAGE},
    {"X179", SQL_STORAGE},
    {"X190", SQL_BEFORE},
    {"X191", SQL_WINDOWS},
    {"X285", LIFECYCLE},
    {"X192", GUIDE},
    {"X200", CREATE},
    {"X201", CREATE},
    {"X202", CREATE},
    {"X203", GUIDE},
    {"X204", CREATE},
    {"X205", NETWORKS},
    {"X206", HARDWARE},
    {"X207", GUIDE},
    {"X208", GUIDE},
    {"X209", HEARTBEAT},
    {"X210", HARDWARE},
    {"X211", QUORUM},
    {"X212", QUORUM},
    {"X213", HARDWARE},
    {"X216", SQL_EDITIONS},
    {"X217", GUIDE},
    {"X220", GUIDE},
    {"X221", GUIDE},
    {"X222", GUIDE},
    {"X224", GUIDE},
    {"X225", GUIDE},
    {"RFC 1918", PRIVATE},
    {"RFC 1122", HOSTS},
    {"1.3.c", TWO_SITES},
    {"F1", TOPOLOGIES},
    {"F2", TOPOLOGIES},
    {"F7", QUORUM},
    {"F14", VSPHERE_HA},
    {"F22", VMOTION},
    {"F28", MIRROR},
    {"A4", ALWAYS_ON},
    {"A14", ALWAYS_ON},
    {"A15", ALWAYS_ON},
    {"A19", ALWAYS_ON},
    {"A22", ALWAYS_ON},
    {"A26", ALWAYS_ON},
    {"A40", ALWAYS_ON},
    {"M2", PAIR},
    {"M3", PAIR_CONSOLE},
    {"M11", PAIR_CONSOLE},
    {"M26", SAFEKIT},
    {"M27", SAFEKIT},
    {"M28", SAFEKIT},
    {"M29", SAFEKIT},
    {"M30", SAFEKIT},
    {"M36", SAFEKIT_MODULE},
    {"M37", SAFEKIT_MODULE},
    {"M38", SAFEKIT_MODULE},
};

const struct cs_review_source *cs_review_source_at(size_t place)
{
    return place < SOURCES ? &sources[place] : nullptr;
}

/* ---- Text ---- */

/* The source of the fact at the beginning of `text`; SOURCES: it has none. */
static enum source find_source(const char *text, size_t length)
{
    enum source found = SOURCES;
    size_t longest = 0;
    for (size_t i = 0; i < CS_LEN(facts); i++) {
        size_t fact = strlen(facts[i].fact);
        bool fits = fact <= length && strncmp(text, facts[i].fact, fact) == 0 &&
                    (fact == length || text[fact] == '.');
        if (fits && fact > longest) {
            longest = fact;
            found = facts[i].source;
        }
    }
    return found;
}

/* The sources of "facts 1.5.b, 10.2 (Validate IP Configuration)" as a set; what stands in
 * parentheses is not looked at. */
static uint64_t find_sources(const char *piece, size_t length)
{
    uint64_t found = 0;
    for (size_t i = 0; i < length && piece[i] != '(';) {
        size_t word = strcspn(piece + i, " ,;(");
        word = word < length - i ? word : length - i;
        enum source source = find_source(piece + i, word);
        found |= source == SOURCES ? 0 : (uint64_t)1 << source;
        i += word == 0 ? 1 : word;
    }
    return found;
}

static bool begins(const char *text, const char *with)
{
    return strncmp(text, with, strlen(with)) == 0;
}

/* Which tests of Test-Cluster a source names: " (Validate IP Configuration)". */
static void add_test(struct cs_text *out, const char *source)
{
    const char *test = strstr(source, "(Validate ");
    if (test != nullptr) {
        cs_text_puts(out, " ");
        cs_text_add(out, test, strcspn(test, ")") + 1);
    }
}

static void add_titles(struct cs_text *out, const char *source, uint64_t found)
{
    for (size_t i = 0; i < SOURCES; i++) {
        if ((found >> i & 1) != 0) {
            cs_text_printf(out, "%s%s", out->length == 0 ? "" : "; ", sources[i].title);
            if (i == TESTS) {
                add_test(out, source);
            }
        }
    }
}

/* "page 7, page 11" of "page 7 (requirements), page 11 (shared storage)". */
static void add_pages(struct cs_text *out, const char *pages, size_t length)
{
    bool is_note = false;
    for (size_t i = 0; i < length; i++) {
        is_note = is_note || (pages[i] == ' ' && pages[i + 1] == '(');
        if (!is_note) {
            cs_text_add(out, &pages[i], 1);
        }
        is_note = is_note && pages[i] != ')';
    }
}

const char *cs_review_source_text(const struct cs_document *document,
                                  const struct cs_design_review *review, const char *source,
                                  uint64_t *used)
{
    static const char guide[] = "guide, ";
    struct cs_text text = {0};
    uint64_t titles = 0;
    uint64_t named = 0; /* already, with pages */
    for (const char *at = source; *at != '\0';) {
        size_t length = strcspn(at, ";");
        const char *before = text.length == 0 ? "" : "; ";
        if (begins(at, guide) && !review->lacks_xprotect) {
            named |= (uint64_t)1 << GUIDE;
            cs_text_printf(&text, "%s%s, ", before, sources[GUIDE].title);
            add_pages(&text, at + strlen(guide), length - strlen(guide));
        } else if (begins(at, "RFC ")) {
            named |= (uint64_t)1 << find_source(at, strcspn(at, ",;"));
            cs_text_printf(&text, "%s%.*s", before, (int)length, at);
        } else {
            titles |= find_sources(at, length);
        }
        at += length;
        at += strspn(at, "; ");
    }
    titles &= ~((uint64_t)review->lacks_xprotect << GUIDE);
    add_titles(&text, source, titles & ~named);
    *used |= titles | named;
    if (text.length == 0) {
        cs_text_puts(&text, cs_doc_fixed(document, CS_T_REVIEW_OWN));
    }
    return cs_text_keep(document->arena, &text);
}
