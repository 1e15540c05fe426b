/* What the review says about fault domains, hosts and pools, and when it is quiet. */
#include <criterion/criterion.h>

#include "scenarios/src/check/check.h"

enum { SETS = 5 };

#define STANDBY(n) "XProtect.Components[Failover Recording Server FOREC" #n "]"
#define MANAGER                                                                                    \
    "Groups[Milestone XProtect Management Server].Resources[Milestone XProtect Management Server]"

/* The findings of a check in a design of the library with changes, a line each. CS_CHECKS: all
 * errors and warnings. */
static const struct {
    enum cs_check_id check;
    const char *design, *sets[SETS], *says;
} rows[] = {
    {CS_CHECKS, "airport", {0}, ""},
    {CS_CHECKS, "hospital", {0}, ""},
    {CS_CHECKS, "virtual-server", {0}, ""},
    {CS_CHECKS, "hospital", {"Nodes[N2].FaultDomain=HOST1"}, "Both nodes are on host HOST1\n"},
    {CS_CHECKS, "airport", {"Nodes[N2].FaultDomain=Room A"}, "Both nodes are in Room A\n"},
    {CS_CHECKS,
     "hospital",
     {"FaultDomains[+]={Name:Cellar,Type:Room}", "FaultDomains[HOST1].Parent=Cellar",
      "FaultDomains[HOST2].Parent=Cellar"},
     ""},
    {CS_CHECKS,
     "airport",
     {"Computers[FILES1].FaultDomain=Room B"},
     "The witness and a node are in Room B, so the cluster stops if it fails\n"},
    {CS_K_DOMAIN_WITNESS,
     "airport",
     {"FaultDomains[+]={Name:East,Type:Site}", "FaultDomains[Room A].Parent=East",
      "FaultDomains[Room C].Parent=East"},
     "The witness and a node are in East, so the cluster stops if it fails\n"},
    {CS_K_DOMAIN_WITNESS,
     "hospital",
     {"Storage.FaultDomain=HOST2"},
     "The witness and a node are in HOST2, so the cluster stops if it fails\n"},
    {CS_K_DOMAIN_WITNESS, /* among three nodes, the witness has no vote */
     "airport",
     {"Nodes[+]={Name:N3,FaultDomain:Room C}"},
     ""},
    {CS_K_DOMAIN_VOTES,
     "airport",
     {"Nodes[+]={Name:N3,FaultDomain:Room B}"},
     "The nodes in Room B have 2 of 3 votes, so the cluster stops if it fails\n"},
    {CS_CHECKS,
     "airport",
     {"Storage.Mirror.WitnessFaultDomain=Room A"},
     "The mirror's witness and Array A are in Room A. If it fails, Array B may not serve\n"},
    {CS_CHECKS,
     "airport",
     {"Storage.Mirror.Arrays[1].FaultDomain=Room A"},
     "Both arrays are in Room A. If it fails, the nodes outside it have no storage\n"},
    {CS_K_STORAGE_SINGLE, "airport", {0}, ""},
    {CS_K_SERVER_HOSTS, "hospital", {0}, ""},
    {CS_K_VIRTUAL_CAPACITY,
     "hospital",
     {"Hypervisor.HighAvailability=true", "FaultDomains[HOST1].Capacity=2",
      "FaultDomains[HOST2].Capacity=1"},
     "Host HOST1 has 1 virtual machine, and the other hosts have room for 0\n"},
    {CS_K_VIRTUAL_HEARTBEAT, "hospital", {"Cluster.SameSubnetThreshold=10"}, ""},
    {CS_K_VIRTUAL_HEARTBEAT, "airport", {"Cluster.SameSubnetThreshold=5"}, ""},
    {CS_K_VIRTUAL_HEARTBEAT,
     "hospital",
     {"Cluster.SameSubnetThreshold=5", "Hypervisor.Product=Hyper-V"},
     ""},
    {CS_K_XP_FAILOVER_RECORDER, "airport", {0}, ""},
    {CS_K_XP_POOL,
     "airport",
     {STANDBY(2) "=null"},
     "If Room B fails, the failover recording servers outside it can replace 3 of its 20 "
     "recording servers. The risk also exists for Room A\n"},
    {CS_K_XP_POOL, /* REC2 must leave the first standby to REC4, and two are for REC6 alone */
     "airport",
     {STANDBY(2) ".StandsInFor=[Recording Server REC2,Recording Server REC4]",
      STANDBY(4) ".StandsInFor=Recording Server REC2",
      STANDBY(6) ".StandsInFor=Recording Server REC6",
      STANDBY(8) ".StandsInFor=Recording Server REC6"},
     "If Room B fails, the failover recording servers outside it can replace 3 of its 20 "
     "recording servers. The risk also exists for Room A\n"},
    {CS_K_XP_STANDBY_DOMAIN, /* the pool in the other room protects it, too */
     "airport",
     {STANDBY(2) ".StandsInFor=Recording Server REC1"},
     ""},
    {CS_K_NET_STRETCHED, "two-subnets", {"Networks[Heartbeat].Role=0"}, ""},
    {CS_K_POLICY_PENDING,
     "checklist-corrected",
     {MANAGER ".OnlineTime=7m", MANAGER ".PendingTimeout=600000"},
     "PendingTimeout of Milestone XProtect Management Server is 10 min 0 s and DeadlockTimeout is "
     "5 min 0 s, but it can take 7 min 0 s to come online\n"},
    {CS_K_POLICY_PENDING,
     "checklist-corrected",
     {MANAGER ".OnlineTime=7m", MANAGER ".PendingTimeout=600000",
      MANAGER ".DeadlockTimeout=600000"},
     ""},
    {CS_K_SQL_WINDOWS,
     "hospital",
     {"SqlServer.Version=\"2025\"", "Cluster.WindowsServer=2019"},
     ""},
    {CS_K_SQL_WINDOWS,
     "hospital",
     {"SqlServer.Version=\"2022\"", "Cluster.WindowsServer=2016"},
     ""},
    {CS_K_SQL_WINDOWS,
     "hospital",
     {"SqlServer.Version=\"2025\"", "Cluster.WindowsServer=2016"},
     "SQL Server 2025 is not supported on Windows Server 2016\n"},
    {CS_K_SQL_WINDOWS,
     "hospital",
     {"SqlServer.Version=\"2017\"", "Cluster.WindowsServer=2025"},
     "SQL Server 2017 is not supported on Windows Server 2025\n"},
};

Test(check, names_what_fails_together)
{
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        struct cs_diags diags;
        struct cs_text text = {0};
        struct cs_load_options options = {.sets = rows[i].sets};
        while (options.n_sets < SETS && rows[i].sets[options.n_sets] != nullptr) {
            options.n_sets++;
        }
        cs_diags_init(&diags, arena);
        const char *path = cs_arena_printf(arena, CS_SOURCE_DIR "/scenarios/designs/%s.json",
                                           rows[i].design);
        const struct cs_review *review = cs_review_load(arena, path, &options, &diags);
        cs_diags_text(&diags, &text);
        for (size_t k = 0; review != nullptr && k < review->n_findings; k++) {
            const struct cs_finding *it = review->sorted[k];
            if (rows[i].check == CS_CHECKS ? cs_checks[it->check].severity != CS_SEVERITY_ADVICE
                                           : it->check == rows[i].check) {
                cs_text_printf(&text, "%s\n", it->found);
            }
        }
        const char *said = text.length == 0 ? "" : text.bytes;
        cr_expect_str_eq(said, rows[i].says, "row %zu: %s", i, said);
        cs_text_free(&text);
        cs_arena_free(arena);
    }
}
