/* From an exported configuration to a design that loads and starts healthy. */
#include <criterion/criterion.h>
#include <string.h>

#include "import/design/draft.h"
#include "tests/import/exports.h"

static_assert((int)CS_DRAFT_NODES == CS_NODES_MAX && (int)CS_DRAFT_NETWORKS == CS_NETWORKS_MAX &&
                  (int)CS_DRAFT_DISKS == CS_DISKS_MAX && (int)CS_DRAFT_GROUPS == CS_GROUPS_MAX &&
                  (int)CS_DRAFT_RESOURCES == CS_RESOURCES_MAX &&
                  (int)CS_DRAFT_DATABASES == CS_DATABASES_MAX &&
                  (int)CS_DRAFT_REPLICAS == CS_REPLICAS_MAX && (int)CS_DRAFT_NAME == CS_NAME_MAX &&
                  (int)CS_DRAFT_2025 + 1 == CS_WINDOWS,
              "the importer has the limits of a design");

static struct cs_made_export made;

static void begin(void)
{
    made = cs_export_begin();
}

static void end(void)
{
    cs_export_end(&made);
}

TestSuite(imported_design, .init = begin, .fini = end);

#define HAS(text, part)   cr_expect_not_null(strstr(text, part), "no %s in %s", part, text)
#define LACKS(text, part) cr_expect_null(strstr(text, part), "%s in %s", part, text)

static void healthy(void)
{
    bool has_design = cs_export_try(&made);
    cr_assert(has_design, "%s", made.said);
    const char *troubles = cs_export_troubles(&made, "");
    cr_expect_str_empty(troubles, "%s", troubles);
}

static void refused(const char *reason)
{
    cr_assert_not(cs_export_try(&made));
    HAS(made.said, reason);
}

static const char *needs_of(const char *resource)
{
    return cs_export_loaded(&made, resource)->expression;
}

static const char *attention(void)
{
    struct cs_text text = {0};
    for (size_t i = 0; made.imported->notes[i].type == CS_IMPORT_ATTENTION; i++) {
        cs_text_printf(&text, "%s\n", made.imported->notes[i].text);
    }
    return cs_text_keep(made.arena, &text);
}

static void service(const char *node, const char *name, const char *shown, const char *mode)
{
    cs_export_add(&made, "Services",
                  "{'SystemName':'%s','Name':'%s','DisplayName':'%s','StartMode':'%s',"
                  "'StartName':'svc@port.test'}",
                  node, name, shown, mode);
}

static const char manager_service[] = "Milestone XProtect Management Server";
static const char west_fails[] = "{'at':'1m','do':'PowerLoss','node':'WEST'}";
static const char east_fails[] = "{'at':'1m','do':'PowerLoss','node':'EAST'}";

Test(imported_design, losing_sql_server_interrupts_log_in)
{
    cs_export_sql(&made);
    cs_export_xprotect(&made);
    healthy();
    cr_expect(made.imported->has_xprotect);
    cr_expect_str_eq(made.design->accounts[made.design->xprotect.account].name,
                     "port\\assumed-xprotect");
    cr_expect_str_eq(made.imported->collected, "2026-05-04 07:08 UTC");
    cr_expect_str_eq(cs_export_loaded(&made, "DB Engine")->service, "MSSQL$CCTV");
    const char *troubles = cs_export_troubles(&made, east_fails);
    HAS(troubles, "client/Log in");
    LACKS(troubles, "group/VMS");
    HAS(made.imported->json, "Recording servers can't be seen from the cluster");
}

Test(imported_design, has_no_service_about_video_until_a_recording_server_is_added)
{
    cs_export_xprotect(&made);
    healthy();
    const char *troubles = cs_export_troubles(
        &made, "{'at':'1m','do':'PowerLoss','computer':'ASSUMED-CLIENT'}");
    HAS(troubles, "client/Log in");
    LACKS(troubles, "Live and playback");
    LACKS(troubles, "Recording");
    struct cs_imported_design more = *made.imported;
    const char *list = strstr(more.json, "\"Components\": [") + strlen("\"Components\": [");
    more.json = cs_arena_printf(
        made.arena, "%.*s{\"Component\":\"Recording Server\",\"Computer\":\"ASSUMED-CLIENT\"},%s",
        (int)(list - more.json), more.json, list);
    made.imported = &more;
    troubles = cs_export_troubles(&made,
                                  "{'at':'1m','do':'PowerLoss','computer':'ASSUMED-CLIENT'}");
    HAS(troubles, "Live and playback");
}

Test(imported_design, databases_are_on_an_assumed_server_if_the_cluster_has_no_instance)
{
    cs_export_xprotect(&made);
    cs_export_role(&made, "AG", 4);
    cs_export_resource(&made, "AG", "Replica", "SQL Server Availability Group", "([AG Name])");
    healthy();
    HAS(made.said, "separate server without a standby, ASSUMED-SQL");
    HAS(made.said, "without replicas: Replica (the export has no replicas).");
    HAS(attention(), "If XProtect's databases are in availability group Replica,");
    const char *troubles = cs_export_troubles(
        &made, "{'at':'1m','do':'PowerLoss','computer':'ASSUMED-SQL'}");
    HAS(troubles, "client/Log in");
}

Test(imported_design, an_event_server_outside_the_cluster_is_assumed)
{
    cs_export_xprotect(&made);
    cs_export_set(&made, "Resources", "Events", "{'Name':'Other'}");
    healthy();
    HAS(made.said, "No role runs XProtect's Event Server, so a separate server");
    service("EAST", "MilestoneEventServerService", "Milestone XProtect Event Server", "Auto");
    service("EAST", "Recorder", "Milestone XProtect Recording Server", "Auto");
    healthy();
    HAS(attention(), "Event Server is installed on nodes, but no role runs it");
    LACKS(made.said, "not simulated as part");
    LACKS(made.said, "can't be seen from the cluster, so");
}

Test(imported_design, a_management_server_without_a_name_or_address_is_found_at_its_node)
{
    cs_export_xprotect(&made);
    cs_export_set(&made, "Resources", "Manager", "{'OwnerGroup':'Bare'}");
    healthy();
    HAS(made.said, "find XProtect at http://EAST/");
}

Test(imported_design, a_switched_off_event_server_stays_in_its_role)
{
    cs_export_xprotect(&made);
    cs_export_set(&made, "Resources", "Events", "{'State':3,'PersistentState':0}");
    healthy();
    HAS(attention(), "Events was not online");
    LACKS(made.imported->json, "ASSUMED-VMS");
}

Test(imported_design, a_service_that_is_missing_or_disabled_prevents_the_failover)
{
    cs_export_xprotect(&made);
    service("WEST", manager_service, manager_service, "Manual");
    service("WEST", "MilestoneEventServerService", "Milestone XProtect Event Server", "Manual");
    healthy();
    cr_expect_str_empty(attention());
    HAS(made.said, "no services of EAST");
    service("EAST", "ClusSvc", "Cluster Service", "Auto");
    healthy();
    HAS(attention(), "not installed: Manager on EAST");
    cr_expect_eq(made.design->components[0].nodes, 2);
    service("EAST", manager_service, manager_service, "Disabled");
    healthy();
    HAS(attention(), "disabled: Manager on EAST");
    HAS(made.imported->json, "\"Manager on EAST\"");
    cr_expect_eq(made.design->components[0].nodes, 2);
    HAS(cs_export_troubles(&made, west_fails), "group/VMS");
}

Test(imported_design, sql_server_iis_and_accounts_are_compared_between_nodes)
{
    cs_export_sql(&made);
    cs_export_xprotect(&made);
    service("EAST", "MSSQL$CCTV", "SQL Server", "Manual");
    service("WEST", "W3SVC", "Web", "Auto");
    service("EAST", manager_service, manager_service, "Manual");
    cs_export_add(&made, "Services", "{'SystemName':'west','Name':'%s','StartName':'b@port.test'}",
                  manager_service);
    healthy();
    HAS(attention(), "DB Engine on WEST");
    HAS(attention(), "IIS on EAST");
    HAS(attention(), "Manager (svc@port.test on EAST, b@port.test on WEST)");
    LACKS(made.said, "outside the cluster's roles");
    cr_expect_eq(cs_export_loaded(&made, "DB Engine")->possible_owners, 1);
}

Test(imported_design, faults_at_the_export_and_a_local_sql_server_come_first)
{
    cs_export_xprotect(&made);
    cs_export_set(&made, "Resources", "Vote", "{'State':4}");
    cs_export_set(&made, "Networks", "Beat", "{'State':1}");
    service("WEST", "MSSQLSERVER", "SQL Server", "Auto");
    healthy();
    cr_expect(made.design->is_witness_found_failed);
    HAS(attention(), "Network Beat was down");
    HAS(attention(), "MSSQLSERVER on WEST");
}

static void account(const char *node, const char *name, const char *user)
{
    cs_export_add(&made, "Services", "{'SystemName':'%s','Name':'%s','StartName':'%s'}", node, name,
                  user);
}

static const char *first_note(enum cs_import_note_type type)
{
    const struct cs_import_note *note = made.imported->notes;
    while (note->type < type) {
        note++;
    }
    return note->text;
}

Test(imported_design, the_cluster_restarts_iis_if_it_is_in_the_role)
{
    cs_export_xprotect(&made);
    cs_export_resource(&made, "VMS", "Web", "Generic Service", "([VMS Name])");
    cs_export_parameter(&made, "Web", "ServiceName", "w3svc");
    healthy();
    HAS(cs_export_troubles(&made, "{'at':'1m','do':'KillService','resource':'Web'}"),
        "client/Log in");
    service("WEST", "W3SVC", "Web", "Manual");
    service("EAST", "W3SVC", "Web", "Disabled");
    healthy();
    HAS(attention(), "Can't fail over, because the service is disabled: Web on EAST.");
    LACKS(attention(), "IIS");
}

Test(imported_design, the_databases_are_on_the_most_likely_instance)
{
    cs_export_xprotect(&made);
    cs_export_role(&made, "Payroll", 5);
    cs_export_resource(&made, "Payroll", "Wages", "SQL Server", "([Payroll Name])");
    cs_export_role(&made, "Other", 6);
    cs_export_resource(&made, "Other", "Second", "SQL Server", "([Other Name])");
    healthy();
    HAS(made.said, "assumed to be on Wages, one of several instances, in the Standard edition");
    cs_export_set(&made, "Resources", "Wages", "{'State':3}");
    healthy();
    HAS(made.said, "assumed to be on Second,");
    cs_export_set(&made, "Resources", "Wages", "{'State':2}");
    cs_export_parameter(&made, "Second", "InstanceName", "MILESTONE");
    service("EAST", "MSSQL$MILESTONE", "SQL Server (MILESTONE)", "Manual");
    healthy();
    HAS(made.imported->json, "\"Resource\": \"Second\"");
    LACKS(made.said, "not simulated as part of XProtect");
}

Test(imported_design, an_instance_on_three_nodes_is_no_standard_edition)
{
    cs_export_sql(&made);
    cs_export_xprotect(&made);
    cs_export_node(&made, "NORTH", 3);
    healthy();
    HAS(made.said, "in the Standard edition");
    cs_export_set(&made, "Resources", "DB Engine", "{'PossibleOwners':'EAST;WEST;NORTH'}");
    healthy();
    HAS(made.said, "in the Enterprise edition");
    HAS(made.imported->json, "\"Edition\": \"Enterprise\"");
}

Test(imported_design, spellings_of_an_account_are_one_account)
{
    static const struct {
        const char *a, *b;
        bool same;
    } pairs[] = {{"HAVEN\\vms", "VMS@port.test", true},
                 {"NT AUTHORITY\\NetworkService", "NT AUTHORITY\\NETWORK SERVICE", true},
                 {"LocalSystem", "localSystem", true},
                 {"PORT\\vms", "PORT\\vms2", false},
                 {"PORT\\vms", "DOCK\\vms", false},
                 {"vms@port.test", "vms@dock.test", false},
                 {".\\vms", "vms@port.test", false}};
    for (size_t i = 0; i < CS_LEN(pairs); i++) {
        cr_expect_eq(cs_draft_same_account(made.arena, pairs[i].a, pairs[i].b), pairs[i].same,
                     "%s and %s", pairs[i].a, pairs[i].b);
    }
    cs_export_xprotect(&made);
    account("EAST", manager_service, "PORT\\\\vms");
    account("WEST", manager_service, "vms@port.test");
    account("EAST", "MilestoneEventServerService", "events@port.test");
    healthy();
    LACKS(attention(), "Accounts differ");
    HAS(made.said, "others are left out: events@port.test of Events.");
}

Test(imported_design, what_is_assumed_of_a_built_in_account_is_named)
{
    cs_export_xprotect(&made);
    account("WEST", manager_service, "LocalSystem");
    healthy();
    HAS(made.said, "runs as LocalSystem, and is assumed to reach its databases from one node");
}

Test(imported_design, what_decides_results_comes_before_the_clusters_own_resources)
{
    cs_export_xprotect(&made);
    cs_export_resource(&made, "Core", "WMI", "Virtual Machine Cluster WMI", "");
    cs_export_resource(&made, "VMS", "Six", "IPv6 Address", "");
    cs_export_set(&made, "Nodes", "EAST", "{'Model':'Virtual Machine'}");
    cs_export_role(&made, "Updates", 4);
    cs_export_resource(&made, "Updates", "Updater", "ClusterAwareUpdatingResource", "");
    healthy();
    HAS(first_note(CS_IMPORT_LEFT_OUT), "Recording servers");
    HAS(first_note(CS_IMPORT_ASSUMED), "XProtect's databases");
    HAS(made.said, "WMI (Virtual Machine Cluster WMI) of the core group is not modelled");
    LACKS(made.design->description, "WMI");
    cr_expect_null(cs_export_loaded(&made, "WMI"));
    HAS(made.imported->json, "\"Name\": \"WMI\", \"Type\": \"Internal resource\"");
    HAS(made.said, "serve only the cluster itself are left out: Updates.");
    cr_expect_str_eq(made.imported->facts[3], "1 role");
}

Test(imported_design, a_node_without_a_vote_or_an_automatic_start_is_named)
{
    cs_export_set(&made, "Nodes", "WEST", "{'DynamicWeight':0}");
    service("EAST", "ClusSvc", "Cluster Service", "Auto");
    healthy();
    cr_expect_str_empty(attention());
    cs_export_set(&made, "Quorum", nullptr, "{'QuorumResource':null}");
    service("WEST", "ClusSvc", "Cluster Service", "Manual");
    healthy();
    HAS(attention(), "no witness, and WEST had no vote");
    HAS(attention(), "doesn't start automatically on WEST.");
    cr_assert_eq(made.design->n_not_simulated, 1);
    cr_expect_str_eq(made.design->not_simulated[0].name, "ClusSvc on WEST");
    cr_expect_str_eq(made.design->not_simulated[0].type, "Service that does not start");
}

Test(imported_design, a_missing_setting_is_named)
{
    cs_export_set(&made, "Cluster", nullptr,
                  "{'SameSubnetDelay':null,'SameSubnetThreshold':'many'}");
    healthy();
    HAS(made.said, "export has no number for SameSubnetDelay, SameSubnetThreshold,");
}

Test(imported_design, what_is_simplified_has_a_reason)
{
    cs_export_sql(&made);
    cs_export_resource(&made, "DB", "DTC", "Distributed Transaction Coordinator", "");
    cs_export_add(&made, "Nodes", "{'Name':'FAR','BuildNumber':17763}");
    cs_export_add(&made, "Networks",
                  "{'Name':'Remote','Role':3,'Address':'10.9.0.0','AddressMask':'255.255.0.0'}");
    cs_export_add(&made, "Interfaces", "{'Node':'FAR','Network':'Remote'}");
    cs_export_add(&made, "Iscsi", "{'TargetAddress':'10.2.0.50'}");
    cs_export_role(&made, "App", 4);
    cs_export_set(&made, "Resources", "App IP", "{'PossibleOwners':null}");
    cs_export_set(&made, "Resources", "App Name", "{'PossibleOwners':null}");
    cs_export_set(&made, "Resources", "Core Name", "{'ResourceType':'Distributed Network Name'}");
    cs_export_set(&made, "Resources", "Core IP", "{'OwnerGroup':null}");
    healthy();
    HAS(attention(), "has no address: App to FAR.");
    HAS(made.said, "only start, stop and fail: DTC");
    HAS(made.said, "not every node is in the subnet of an iSCSI target");
    HAS(made.said, "The cluster's address 10.1.255.253 is made up");
}

Test(imported_design, without_groups_the_resources_tell_the_owner)
{
    cs_export_sql(&made);
    cs_export_set(&made, "Resources", "DB Disk", "{'OwnerNode':'WEST'}");
    cs_export_set(&made, nullptr, nullptr, "{'Groups':null}");
    healthy();
    LACKS(cs_export_troubles(&made, east_fails), "group/DB");
}

Test(imported_design, each_failed_step_is_named_also_without_a_design)
{
    cs_export_add(&made, "Failures", "{'Step':'Get-ClusterLog','Object':'EAST','Error':'[a] {}'}");
    cs_export_add(&made, "Failures", "{'Step':'Win32_NetworkAdapterConfiguration'}");
    cs_export_add(&made, "Failures", "{'Step':'New'}");
    healthy();
    cr_expect_eq(made.imported->notes[2].type, CS_IMPORT_FAILED_STEP);
    HAS(made.said, "Get-ClusterLog for EAST: cluster.log is missing. Error: [a] {}.");
    cs_export_set(&made, nullptr, nullptr, "{'Nodes':null}");
    refused("gateways and DNS servers are missing");
}

Test(imported_design, disks_have_their_letter_size_and_iscsi_network)
{
    cs_export_parameter(&made, "Vote", "DiskVolumeInfo",
                        "1 0 0 0 0 0 0 0 0 0 16 0 0 0 0 0 0 0 0 128 2 0 0 0 1 0 0 0 16 0 0 0");
    cs_export_add(&made, "Iscsi", "{'TargetAddress':'10.2.0.50'}");
    healthy();
    cr_expect_str_eq(made.design->disks[0].volume, "E:\\");
    cr_expect_str_eq(made.design->disks[0].size, "10 GB");
    cr_expect_eq(made.design->disks[0].networks, 2);
    HAS(made.said, "no role for users");
}

Test(imported_design, missing_networks_and_groups_are_assumed)
{
    cs_export_sql(&made);
    cs_export_parameter(&made, "Core IP", "SubnetMask", "255.255.0.0");
    cs_export_set(&made, nullptr, nullptr, "{'Networks':null,'Groups':null}");
    healthy();
    cr_expect_str_eq(made.design->networks[0].address, "10.1.0.0");
    cr_expect(made.design->groups[0].is_core);
    HAS(made.said, "no settings of Core and DB");
    HAS(made.imported->json, "\"Imported\": \"2026-05-04 07:08 UTC\"");
    HAS(made.imported->json, "\"DnsServers\", \"Networks\", \"Accounts\"");
}

Test(imported_design, xprotect_is_known_by_a_display_name_and_not_by_a_similar_service)
{
    cs_export_role(&made, "App", 4);
    cs_export_resource(&made, "App", "Event Server", "Generic Service", "([App Name])");
    cs_export_parameter(&made, "Event Server", "ServiceName", "svc7");
    healthy();
    cr_expect_not(made.design->xprotect.present);
    HAS(made.said, "No XProtect service was found");
    cs_export_add(&made, "Services",
                  "{'Name':'SVC7','DisplayName':'Milestone XProtect Event Server',"
                  "'StartName':'PORT\\\\video','StartMode':'Auto'}");
    healthy();
    HAS(made.said, "ASSUMED-VMS");
    cr_expect_str_eq(made.design->accounts[made.design->xprotect.account].name, "PORT\\video");
    cr_expect_eq(made.design->xprotect.props[CS_P_STARTUP_TYPE].value, 2);
}

/* Also where the default isn't documented, and would show as measured or assumed. */
Test(imported_design, an_exported_default_is_documented_or_configured)
{
    static const int builds[] = {7601, 9200, 9600, 14393, 17763, 20348, 26100};
    for (int version = 0; version < CS_WINDOWS; version++) {
        const char *build = cs_arena_printf(made.arena, "{'BuildNumber':%d}", builds[version]);
        cs_export_set(&made, "Nodes", "EAST", build);
        cs_export_set(&made, "Nodes", "WEST", build);
        for (int p = 0; p < CS_PROPS; p++) {
            const char *member = cs_arena_printf(made.arena, "{'%s':%lld}", cs_props[p].name,
                                                 (long long)cs_props[p].defaults[version]);
            cs_export_set(&made, "Cluster", nullptr, member);
            cs_export_set(&made, "Groups", "Core", member);
            cs_export_set(&made, "Resources", "Vote", member);
        }
        cr_assert(cs_export_try(&made));
        cr_expect_eq((int)made.design->windows, version);
        for (int p = 0; p < CS_PROPS; p++) {
            enum cs_scope scope = cs_props[p].scope;
            const struct cs_setting *all = scope == CS_SCOPE_CLUSTER ? made.design->props
                                           : scope == CS_SCOPE_GROUP
                                               ? made.design->groups[0].props
                                               : cs_export_loaded(&made, "Vote")->props;
            if (cs_props[p].provenance == CS_PROV_DEFAULT) {
                cr_expect(all[p].provenance != CS_PROV_MEASURED, "%s", cs_props[p].name);
                cr_expect(all[p].provenance != CS_PROV_ASSUMED || all[p].value == CS_ABSENT, "%s",
                          cs_props[p].name);
            }
        }
    }
}

Test(imported_design, settings_are_configured_or_changed_with_a_note)
{
    cs_export_sql(&made);
    cs_export_set(&made, "Cluster", nullptr,
                  "{'samesubnetthreshold':30,'CrossSubnetThreshold':25,'SameSubnetDelay':1000,"
                  "'QuarantineThreshold':4294967295,'LowerQuorumPriorityNodeId':7}");
    cs_export_set(&made, "Nodes", "WEST", "{'Id':'7'}");
    cs_export_set(&made, "Groups", "DB", "{'AutoFailbackType':1}");
    cs_export_parameter(&made, "DB Engine", "HealthCheckTimeout", "60000");
    healthy();
    const struct cs_setting *props = made.design->props;
    cr_expect_eq(props[CS_P_SAME_SUBNET_THRESHOLD].value, 30);
    cr_expect_eq(props[CS_P_SAME_SUBNET_THRESHOLD].provenance, CS_PROV_GIVEN);
    cr_expect_str_eq(props[CS_P_SAME_SUBNET_THRESHOLD].source, "Get-Cluster");
    cr_expect_eq(props[CS_P_CROSS_SUBNET_THRESHOLD].value, 25);
    cr_expect_eq(props[CS_P_CROSS_SUBNET_THRESHOLD].provenance, CS_PROV_GIVEN);
    cr_expect_eq(cs_export_loaded(&made, "DB Engine")->props[CS_P_HEALTH_CHECK_TIMEOUT].value,
                 60000);
    LACKS(made.said, "CrossSubnetThreshold");
    HAS(made.said, "QuarantineThreshold of HARBOUR from 4294967295 to 3");
    HAS(made.said, "Failback of DB is left out");
    HAS(made.imported->json, "\"LowerQuorumPriorityNodeID\": { \"value\": 2,");
    LACKS(made.imported->json, "SameSubnetDelay");
    LACKS(made.imported->json, "IsAlivePollInterval");
    LACKS(made.said, "Priority of");
}

Test(imported_design, translated_groups_and_types_are_recognised)
{
    cs_export_add(&made, "Groups", "{'Name':'Verfügbarer Speicher','GroupType':2,'State':1}");
    cs_export_resource(&made, "Verfügbarer Speicher", "Reserve", "Physical Disk", "");
    cs_export_resource(&made, "Core", "WMI", "Virtual Machine Cluster WMI", "");
    cs_export_role(&made, "Cluster Group", 4);
    cs_export_set(&made, "Resources", "Vote", "{'ResourceType':'Physischer Datenträger'}");
    cs_export_parameter(&made, "Vote", "DiskIdType", "1");
    healthy();
    cr_assert_eq(made.design->n_groups, 2);
    cr_expect(made.design->groups[0].is_core && !made.design->groups[1].is_core);
    cr_expect_eq(made.design->quorum_type, CS_QUORUM_DISK);
    cr_expect_str_eq(made.design->disks[1].name, "Reserve");
    cr_expect_null(cs_export_loaded(&made, "Reserve"));
    HAS(made.said, "WMI (Virtual Machine Cluster WMI) of the core group is not modelled");
}

Test(imported_design, each_witness_gives_its_quorum_type)
{
    cs_export_set(&made, "Quorum", nullptr, "{'QuorumType':2}");
    healthy();
    cr_expect_eq(made.design->quorum_type, CS_QUORUM_DISK_ONLY);
    cs_export_set(&made, "Quorum", nullptr, "{'QuorumType':'Majority'}");
    cs_export_set(&made, "Resources", "Vote", "{'ResourceType':'File Share Witness'}");
    healthy();
    cr_expect_eq(made.design->quorum_type, CS_QUORUM_FILE_SHARE);
    cs_export_set(&made, "Resources", "Vote", "{'ResourceType':{'Name':'Cloud Witness'}}");
    cs_export_set(&made, nullptr, nullptr, "{'Quorum':null}");
    healthy();
    cr_expect_eq(made.design->quorum_type, CS_QUORUM_CLOUD);
    HAS(made.said, "the witness is assumed to be Vote");
    cs_export_set(&made, nullptr, nullptr, "{'Quorum':{'QuorumType':1,'QuorumResource':null}}");
    healthy();
    cr_expect_eq(made.design->quorum_type, CS_QUORUM_NODE_MAJORITY);
    cs_export_set(&made, "Quorum", nullptr, "{'QuorumResource':'Gone'}");
    refused("The quorum resource Gone");
}

Test(imported_design, dependencies_on_what_is_left_out_are_repaired)
{
    cs_export_role(&made, "App", 4);
    cs_export_resource(&made, "App", "Six", "IPv6 Address", "");
    cs_export_resource(&made, "App", "Copy [1]", "Vendor Mirror", "");
    cs_export_resource(&made, "App", "Near", "Generic Servise", "");
    cs_export_resource(&made, "App", "Job", "Generic Service",
                       "([Copy [1]] OR [Six] or [Near]) and ([App Name]) and ([Elsewhere])");
    cs_export_set(&made, "Resources", "App Name", "{'DependencyExpression':'[Six] or [App IP]'}");
    cs_export_parameter(&made, "App IP", "EnableDhcp", "1");
    healthy();
    cr_expect_str_eq(needs_of("App Name"), "[App IP]");
    cr_expect_str_eq(needs_of("Job"), "([Copy (1)] or [Near]) and [App Name]");
    HAS(made.said, "Six (IPv6 Address) is not modelled");
    HAS(made.said, "Copy (1) (Vendor Mirror) and Near (Generic Servise)");
    HAS(made.said, "Job on Elsewhere");
    HAS(made.said, "App IP keeps the address");
    cs_export_set(&made, "Resources", "Near", "{'DependencyExpression':'[Job]'}");
    refused("circle");
}

Test(imported_design, a_missing_dependency_is_assumed_and_named)
{
    cs_export_sql(&made);
    cs_export_set(&made, "Resources", "DB Engine", "{'DependencyExpression':null}");
    cs_export_set(&made, "Resources", "DB Name", "{'DependencyExpression':'([DB IP'}");
    cs_export_set(&made, "Resources", "DB Agent", "{'DependencyExpression':''}");
    for (int i = 0; i < 2; i++) {
        cs_export_add(&made, "Failures",
                      "{'Step':'Get-ClusterResourceDependency','Object':'DB %s','Error':'Denied.'}",
                      i == 0 ? "Engine" : "Agent");
    }
    healthy();
    cr_expect_str_eq(needs_of("DB Engine"), "[DB Name] and [DB Disk]");
    cr_expect_str_eq(needs_of("DB Agent"), "[DB Engine]");
    cr_expect_eq(made.imported->notes[0].type, CS_IMPORT_FAILED_STEP);
    HAS(made.said, "Get-ClusterResourceDependency for DB Engine and DB Agent: dependencies are "
                   "missing. Error: Denied.");
    HAS(made.imported->json, "The dependencies of DB Name, DB Engine and DB Agent are missing");
}

Test(imported_design, what_was_switched_off_is_left_out_and_what_had_failed_starts_online)
{
    cs_export_sql(&made);
    cs_export_role(&made, "Old", 4);
    cs_export_resource(&made, "DB", "SQL Server CEIP (CCTV)", "Generic Service", "");
    cs_export_set(&made, "Resources", "SQL Server CEIP (CCTV)", "{'State':'Offline'}");
    cs_export_set(&made, "Resources", "DB Agent", "{'State':3,'PersistentState':0}");
    cs_export_set(&made, "Resources", "DB Engine", "{'State':4}");
    cs_export_set(&made, "Groups", "Old", "{'State':1,'PersistentState':0}");
    cs_export_set(&made, "Nodes", "WEST", "{'State':'Paused'}");
    healthy();
    HAS(made.said, "DB Agent and SQL Server CEIP (CCTV) were switched off");
    HAS(made.said, "stopped at the export is left out: Old.");
    HAS(attention(), "DB Engine was not online");
    cr_expect_eq(made.design->nodes[1].found, CS_FOUND_PAUSED);
    cs_export_set(&made, "Nodes", "WEST", "{'State':1}");
    healthy();
    cr_expect_eq(made.design->nodes[1].found, CS_FOUND_DOWN);
}

Test(imported_design, sql_server_without_a_disk_gets_an_assumed_one)
{
    cs_export_xprotect(&made);
    cs_export_role(&made, "DB0", 5);
    cs_export_resource(&made, "DB0", "SQL Server", "SQL Server", "([DB0 Name])");
    cs_export_sql(&made);
    cs_export_add(&made, "SharedVolumes", "{'Name':'Volume 3'}");
    healthy();
    cr_expect_str_eq(needs_of("SQL Server"), "[DB0 Name] and [Assumed disk]");
    cr_expect_str_eq(cs_export_loaded(&made, "SQL Server")->service, "MSSQLSERVER");
    HAS(made.said, "SQL Server has no Physical Disk");
    HAS(made.said, "are not modelled, and left out: Volume 3.");
    HAS(made.said, "SQL Server (role DB0) fails over without databases");
}

Test(imported_design, a_node_in_another_subnet_is_routed_and_takes_over)
{
    cs_export_sql(&made);
    cs_export_add(&made, "Nodes", "{'Name':'FAR','BuildNumber':17763}");
    cs_export_add(&made, "Networks",
                  "{'Name':'Remote','Role':3,'Address':'10.9.0.0','AddressMask':'255.255.0.0'}");
    cs_export_add(&made, "Interfaces", "{'Node':'FAR','Network':'Remote'}");
    for (int i = 0; i < 3; i++) {
        cs_export_add(&made, "FaultDomains", "{'Name':'%s','Type':4000,'ParentName':'%s'}",
                      (const char *[]){"EAST", "WEST", "FAR"}[i], i < 2 ? "Quay" : "Hill");
        cs_export_add(&made, "FaultDomains", "{'Name':'%s','Type':'Site'}",
                      i < 2 ? "Quay" : "Hill");
    }
    healthy();
    HAS(made.said, "Routes between LAN and Remote are assumed");
    cr_expect_eq(made.design->infrastructure.n_domains, 2);
    const char *troubles = cs_export_troubles(&made, "{'at':'1m','do':'PowerLoss','node':'WEST'}");
    cr_expect_str_empty(troubles);
}

Test(imported_design, many_roles_make_one_note)
{
    for (int i = 0; i < 200; i++) {
        const char *name = cs_arena_printf(made.arena, "VM%d", i);
        cs_export_resource(&made, name, name, "Virtual Machine", "");
    }
    for (int i = 0; i < CS_GROUPS_MAX; i++) {
        cs_export_role(&made, cs_arena_printf(made.arena, "R%d", i), 10 + i);
    }
    cs_export_xprotect(&made);
    cr_assert(cs_export_try(&made));
    HAS(made.said, "Hyper-V roles are not modelled, and left out: VM0, VM1, ");
    HAS(made.said, "VM7 and 192 more.");
    HAS(made.said, "256 disks, so R510 and R511 are left out.");
    cr_expect(made.imported->has_xprotect);
}

Test(imported_design, lists_what_it_leaves_out_for_programs)
{
    cs_export_sql(&made);
    cs_export_xprotect(&made);
    cs_export_resource(&made, "DB", "DB Copy", "Storage Replica", "");
    cs_export_resource(&made, "Mail", "VM Mail", "Virtual Machine", "");
    cs_export_role(&made, "Old", 77);
    cs_export_set(&made, "Groups", "Old", "{'State':1,'PersistentState':0}");
    cs_export_add(&made, "SharedVolumes", "{'Name':'Volume 1'}");
    service("EAST", "MSSQL$LOCAL", "SQL Server (LOCAL)", "Auto");
    service("EAST", "Rec", "Milestone XProtect Recording Server", "Auto");
    service("WEST", "Rec", "Milestone XProtect Recording Server", "Auto");
    cr_assert(cs_export_try(&made), "%s", made.said);
    struct cs_text parts = {0};
    for (int i = 0; i < made.design->n_not_simulated; i++) {
        const struct cs_not_simulated *it = &made.design->not_simulated[i];
        cs_text_printf(&parts, "%s: %s\n", it->name, it->type);
    }
    cr_expect_str_eq(cs_text_keep(made.arena, &parts),
                     "DB Copy: Storage Replica\n"
                     "Old: Stopped role\n"
                     "Mail: Virtual Machine\n"
                     "Volume 1: Cluster Shared Volume\n"
                     "Milestone XProtect Recording Server: Service outside the roles\n"
                     "DB Engine on EAST: Service that does not start\n"
                     "DB Engine on WEST: Service that does not start\n"
                     "Manager on EAST: Service that does not start\n"
                     "Manager on WEST: Service that does not start\n"
                     "Events on EAST: Service that does not start\n"
                     "Events on WEST: Service that does not start\n"
                     "MSSQL$LOCAL on EAST: Service outside the roles\n");
}

Test(imported_design, names_each_service_outside_the_roles_unless_it_is_harmless)
{
    service("EAST", "postgresql-x64-15", "PostgreSQL", "Auto");
    service("EAST", "MySQL80", "MySQL", "Disabled");
    service("EAST", "SQLBrowser", "SQL Server Browser", "Auto");
    service("WEST", "SQLWriterPro", "Ledger", "Auto");
    cr_assert(cs_export_try(&made), "%s", made.said);
    HAS(made.said, "may keep data: postgresql-x64-15 on EAST and SQLWriterPro on WEST.");
    cr_expect_eq(made.design->n_not_simulated, 2);
}

Test(imported_design, a_cluster_has_at_most_64_nodes)
{
    for (int i = 3; i <= 64; i++) {
        cs_export_node(&made, cs_arena_printf(made.arena, "Knoten ü%d", i), i);
    }
    healthy();
    HAS(made.said, "Knoten ü3 to Knoten__3");
    cs_export_node(&made, "LAST", 65);
    refused("has 65 nodes");
}

Test(imported_design, measured_durations_have_their_source)
{
    static const cs_time times[] = {1250000, 2000000, 90000000};
    const struct cs_measured_duration list[] = {
        {.step = CS_MEASURED_ONLINE,
         .subject = "MANAGER",
         .count = 3,
         .all = times,
         .shortest = times[0],
         .median = times[1],
         .longest = times[2],
         .distribution = "empirical(1250ms, 2000ms, 90000ms)",
         .source = "cluster.log, 3 observations"},
        {.step = CS_MEASURED_SQL_START,
         .subject = "cctv",
         .count = 1,
         .all = times,
         .shortest = times[0],
         .median = times[0],
         .longest = times[0],
         .distribution = "1250ms",
         .source = "ERRORLOG, 1 observation"}};
    made.durations = (struct cs_measured_durations){list, CS_LEN(list)};
    cs_export_sql(&made);
    cs_export_xprotect(&made);
    healthy();
    const struct cs_duration *manager = cs_export_loaded(&made, "Manager")->timings;
    const struct cs_duration *engine = cs_export_loaded(&made, "DB Engine")->timings;
    HAS(made.imported->json, "empirical(1250ms, 2000ms, 90000ms)");
    cr_expect_eq(manager[CS_T_ONLINE_TIME].provenance, CS_PROV_MEASURED);
    cr_expect_str_eq(manager[CS_T_ONLINE_TIME].source, "cluster.log, 3 observations");
    cr_expect_eq(manager[CS_T_OFFLINE_TIME].provenance, CS_PROV_ASSUMED);
    cr_expect_str_eq(engine[CS_T_ONLINE_TIME].source, "ERRORLOG, 1 observation");
    cr_expect_eq(engine[CS_T_ONLINE_TIME].dist.a, 1250000);
    cr_expect_eq(made.design->components[0].timings[CS_T_START_TIME].provenance, CS_PROV_ASSUMED);
}

Test(imported_design, a_newer_format_and_missing_sections_are_refused_with_the_reason)
{
    cs_export_add(&made, "Failures", "{'Step':'Get-ClusterNode','Error':'No service'}");
    cs_export_set(&made, nullptr, nullptr, "{'Nodes':null}");
    refused("Get-ClusterNode failed with \"No service\"");
    cs_export_set(&made, nullptr, nullptr, "{'Version':2}");
    refused("version 2 of the collector's format");
}

static enum cs_configuration_result add(struct cs_configuration *configuration, const char *name,
                                        const char *text)
{
    struct cs_text why = {0};
    enum cs_configuration_result result = cs_configuration_add(configuration, name, text,
                                                               strlen(text), &why);
    made.said = cs_text_keep(made.arena, &why);
    return result;
}

Test(imported_design, the_time_of_the_export_may_have_an_offset)
{
    static const char *const times[] = {"{'Collected':'2026-05-03T23:08:09+00:00'}",
                                        "{'Collected':'2026-05-04T04:38:09.1234567+05:30'}",
                                        "{'Collected':'2026-05-04T00:08:09+0100'}",
                                        "{'Collected':'2026-05-03T16:08:09-07:00'}"};
    for (size_t i = 0; i < CS_LEN(times); i++) {
        cs_export_set(&made, nullptr, nullptr, times[i]);
        cr_assert(cs_export_try(&made));
        cr_expect(cs_same_text(made.imported->collected, "2026-05-03 23:08 UTC"), "%s", times[i]);
    }
}

Test(imported_design, separate_files_in_any_order_give_the_collectors_design)
{
    cs_export_sql(&made);
    cs_export_set(&made, nullptr, nullptr, "{'Collected':null}");
    cs_export_set(&made, "Groups", "DB", "{'PreferredOwners':['WEST','EAST']}");
    healthy();
    const char *expected = made.imported->json;
    cs_export_set(&made, "Groups", "DB",
                  "{'preferredOwners':{'value':[{'Name':'west'},'EAST'],'Count':2},"
                  "'OwnerNode':{'Name':'EAST','State':0},'State':'Online'}");
    cs_export_set(&made, "Groups", "Core", "{'GroupType':'Cluster'}");
    cs_export_set(&made, "Resources", "DB Disk", "{'PossibleOwners':'EAST;WEST'}");
    cs_export_set(&made, "Networks", "Beat", "{'Role':'Cluster'}");
    for (int reverse = 0; reverse < 2; reverse++) {
        struct cs_configuration *configuration = cs_configuration_new(made.arena);
        int count = cJSON_GetArraySize(made.json);
        for (int i = 0; i < count; i++) {
            const cJSON *section = cJSON_GetArrayItem(made.json, reverse ? count - 1 - i : i);
            char *text = cJSON_Print(section);
            cr_expect_eq(add(configuration, "file.json", text), section->child != nullptr
                                                                    ? CS_CONFIGURATION_READ
                                                                    : CS_CONFIGURATION_OTHER);
            cJSON_free(text);
        }
        cr_expect_eq(add(configuration, "few.json", "{\"Name\":\"DB\",\"GroupType\":1}"),
                     CS_CONFIGURATION_READ);
        cr_assert(cs_export_try_configuration(&made, configuration));
        cr_expect_str_eq(made.imported->json, expected);
        HAS(made.said, "few.json is not used");
        struct cs_inventory inventory = cs_configuration_inventory(configuration);
        cr_expect_str_eq(inventory.windows_server, "2019");
        cr_expect_eq(inventory.roles[0].purpose, CS_ROLE_CORE_GROUP);
        cr_expect_str_eq(inventory.resources[2].name, "DB Agent");
    }
}

Test(imported_design, other_json_is_named_and_two_clusters_are_refused)
{
    struct cs_configuration *configuration = cs_configuration_new(made.arena);
    cr_expect_eq(add(configuration, "a", "{\"Cluster\":{},\"Nodes\":[]}"), CS_CONFIGURATION_OTHER);
    HAS(made.said, "It is a design");
    cr_expect_eq(add(configuration, "b", "{\"Format\":\"clustersim-collector\",\n\"Nodes\":[{"),
                 CS_CONFIGURATION_INVALID);
    HAS(made.said, "line 2");
    cr_expect_eq(add(configuration, "c", "{\"Name\":\"ONE\",\"SameSubnetThreshold\":5}"),
                 CS_CONFIGURATION_READ);
    cr_expect_eq(add(configuration, "d", "{\"Name\":\"TWO\",\"SameSubnetThreshold\":5}"),
                 CS_CONFIGURATION_CONFLICT);
    HAS(made.said, "cluster TWO, but c describes cluster ONE");
}
