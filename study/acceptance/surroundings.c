/* Checks of what the cluster's cmdlets don't show: other software on the servers, and their paths
 * to the storage. */
#include "language/english/acceptance_tests.h"
#include "study/acceptance/planner.h"

/* ---- Software ---- */

/* Windows runs about a hundred services of its own, so they are told by their folder. Windows
 * Internal Database has another one. */
#define OF_WINDOWS "'^\"?\\w:\\\\Windows\\\\(System32|SysWOW64|Microsoft\\.NET|servicing)\\\\'"

/* Hyper-V, Active Directory, DFS Replication, DHCP, certificates, Message Queuing, iSCSI Target. */
#define WINDOWS_WITH_DATA "'^(vmms|NTDS|DFSR|DHCPServer|CertSvc|MSMQ|WinTarget)$'"

/* The Cluster service, Defender, and the helpers of an instance of SQL Server. */
#define HARMLESS                                                                                   \
    "'^(ClusSvc|WinDefend|WdNisSvc|SQLBrowser|SQLWriter|SQLSERVERAGENT|SQLAgent|MSSQLFDLauncher|"  \
    "MSSQLLaunchpad|S\\w+TELEMETRY\\d*)($|\\$)'"

static const char *services_of_roles(const struct cs_planner *planner)
{
    struct cs_text names = {0};
    for (int i = 0; i < planner->design->n_resources; i++) {
        const char *service = cs_service_of_resource(planner, i);
        if (service != nullptr && planner->home[planner->design->resources[i].group] != CS_NONE) {
            cs_plan_list_quoted(planner, &names, service);
        }
    }
    if (planner->design->sql.n_groups > 0) {
        cs_plan_list_quoted(planner, &names, cs_replica_service(planner));
    }
    return names.length == 0 ? ""
                             : cs_arena_printf(planner->arena, " -and @(%s) -notcontains $_.Name",
                                               cs_text_keep(planner->arena, &names));
}

const char *cs_other_services_command(const struct cs_planner *planner, bool of_all_nodes)
{
    return cs_arena_printf(
        planner->arena,
        "%s | Where-Object { $_.State -eq 'Running' -and ($_.PathName -notmatch %s -or $_.Name "
        "-match %s) -and $_.Name -notmatch %s%s } | Format-Table SystemName, Name, DisplayName",
        of_all_nodes ? "Get-ClusterNode | ForEach-Object { Get-WmiObject Win32_Service "
                       "-ComputerName $_.Name }"
                     : "Get-WmiObject Win32_Service",
        OF_WINDOWS, WINDOWS_WITH_DATA, HARMLESS, of_all_nodes ? services_of_roles(planner) : "");
}

/* ---- Storage ---- */

/* MPIO_DISK_INFO lists the disks that MPIO has claimed, with the names that mpclaim uses. */
#define MPIO_DISKS "Get-WmiObject -Namespace root\\wmi -Class MPIO_DISK_INFO"
#define EACH_DISK  " | ForEach-Object { $_.DriveInfo }"

static const char all_paths[] = MPIO_DISKS EACH_DISK
    " | ForEach-Object { mpclaim -s -d ($_.Name -replace '\\D') }";

/* Get-IscsiConnection shows 0.0.0.0 where Windows has chosen the adapter. */
static const char iscsi_connections[] = "netstat -n | Select-String ':3260\\s'";

/* A node without MPIO, or that doesn't answer, has no disk. */
static const char too_few_paths[] =
    "$need = @(Get-ClusterResource | Where-Object { \"$($_.ResourceType)\" -eq 'Physical Disk' "
    "}).Count; foreach ($node in Get-ClusterNode) { $disks = @(); $disks = @(" MPIO_DISKS
    " -ComputerName $node.Name" EACH_DISK " | Where-Object { $_ }); if ($disks.Count -lt $need) { "
    "\"$($node.Name): MPIO has $($disks.Count) of $need disks\" }; $disks | Where-Object { "
    "$_.NumberPaths -lt 2 } | ForEach-Object { \"$($node.Name): $($_.Name) has no second path\" } "
    "}";

/* The paths to a datastore are the hosts'. A guest has its own only to the cluster's disks. */
static void check_paths(const struct cs_planner *planner, const struct cs_planned_test *planned,
                        struct cs_instructions *to, struct cs_acceptance_test *test)
{
    const struct cs_design *design = planner->design;
    const bool has_datastore = design->infrastructure.hypervisor.shared_datastore;
    const bool is_of_node = planned->kind == CS_PLANNED_PATH;
    if (has_datastore && !is_of_node) {
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_CHECK_DATASTORE),
                    nullptr);
        test->observation.text = CS_PLAN_TEXT(planner, CS_T_PLAN_SEE_DATASTORE);
    }
    if (has_datastore && design->n_disks == 0) {
        return;
    }
    if (design->n_nodes > 1) {
        cs_instruct(planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_CHECK_MPIO), too_few_paths);
    }
    cs_instruct(
        planner, to,
        cs_planned_say(planner, planned, is_of_node ? CS_T_PLAN_CHECK_PATH : CS_T_PLAN_CHECK_PATHS),
        all_paths);
    test->observation = (struct cs_test_instruction){
        cs_planned_say(planner, planned, is_of_node ? CS_T_PLAN_SEE_PATH : CS_T_PLAN_SEE_PATHS),
        all_paths};
}

/* The design doesn't say which switches carry the storage networks, so no loss of a path is
 * announced. */
static void check_switch(const struct cs_planner *planner, const struct cs_planned_test *planned,
                         struct cs_instructions *to)
{
    const struct cs_design *design = planner->design;
    const bool has_datastore = design->infrastructure.hypervisor.shared_datastore;
    if (design->storage_networks == 0) {
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_SWITCH_NO_STORAGE),
                    iscsi_connections);
        return;
    }
    cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_SWITCH_STORAGE), nullptr);
    if (has_datastore) {
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_SWITCH_DATASTORE),
                    nullptr);
    }
    if (design->n_nodes > 1 && design->n_disks > 0) {
        cs_instruct(planner, to, CS_PLAN_TEXT(planner, CS_T_PLAN_CHECK_MPIO), too_few_paths);
    }
    if (!has_datastore || design->n_disks > 0) {
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_SWITCH_PATHS),
                    all_paths);
    }
}

void cs_planned_check_storage(const struct cs_planner *planner,
                              const struct cs_planned_test *planned, struct cs_instructions *to,
                              struct cs_acceptance_test *test)
{
    if (planned->kind == CS_PLANNED_PATH || planned->kind == CS_PLANNED_CONTROLLER) {
        check_paths(planner, planned, to, test);
    } else if (planned->kind == CS_PLANNED_SWITCH) {
        check_switch(planner, planned, to);
    } else if (cs_planned_verb(planned) == CS_V_PULL_CABLE) {
        cs_instruct(planner, to, cs_planned_say(planner, planned, CS_T_PLAN_CHECK_ROUTE),
                    iscsi_connections);
    }
}
