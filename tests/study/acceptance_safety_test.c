/* The acceptance test plan has only steps that are known to be safe, and says what it leaves
 * behind. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/study/plans.h"

static struct cs_arena *arena;

static void begin(void)
{
    arena = cs_arena_new(CS_MEMORY_MOST);
}

static void end(void)
{
    cs_arena_free(arena);
}

TestSuite(plan_safety, .init = begin, .fini = end);

#define INIT              "\"$CS_PROGRAM\" init design --template "
#define VMS               INIT "xprotect --windows 2019 --nodes A,B --recording-servers 1 "

#define HAS(text, part)   cr_expect_not_null(strstr(text, part), "no %s in %s", part, text)
#define LACKS(text, part) cr_expect_null(strstr(text, part), "%s in %s", part, text)

static const struct cs_acceptance_plan *plan_of(const char *command)
{
    return cs_plan_of_design(arena, cs_design_printed_by(arena, command), CS_NO_CHANGES);
}

/* For the template, after a filter of jq. */
static const struct cs_acceptance_plan *edited(const char *filter)
{
    return plan_of(cs_arena_printf(arena, VMS "| jq '%s'", filter));
}

/* With a role Other on node A that has one resource, Thing. */
static const struct cs_acceptance_plan *with_role(const char *type)
{
    return edited(cs_arena_printf(arena,
                                  ".Groups += [{Name: \"Other\", OwnerNode: \"A\", Resources: "
                                  "[{Name: \"Thing\", ResourceType: \"%s\"}]}]",
                                  type));
}

static const char *ids(const struct cs_acceptance_plan *plan)
{
    struct cs_text out = {0};
    for (size_t i = 0; i < plan->n_tests; i++) {
        cs_text_printf(&out, "%s ", plan->tests[i].id);
    }
    return cs_text_keep(arena, &out);
}

static const char *lines(const struct cs_test_instruction *list, size_t count)
{
    struct cs_text out = {0};
    for (size_t i = 0; i < count; i++) {
        cs_text_printf(&out, "%s\n%s\n", list[i].text == nullptr ? "" : list[i].text,
                       list[i].command == nullptr ? "" : list[i].command);
    }
    return cs_text_keep(arena, &out);
}

static void add_moves(struct cs_text *out, const struct cs_test_instruction *list, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (list[i].command != nullptr && strstr(list[i].command, "Move-ClusterGroup") != nullptr) {
            cs_text_printf(out, "%s\n", list[i].command);
        }
    }
}

/* Every command of the plan that moves a role. */
static const char *moves(const struct cs_acceptance_plan *plan)
{
    struct cs_text out = {0};
    add_moves(&out, plan->preparation, plan->n_preparation);
    add_moves(&out, plan->closing, plan->n_closing);
    for (size_t i = 0; i < plan->n_tests; i++) {
        add_moves(&out, &plan->tests[i].precondition, 1);
        add_moves(&out, plan->tests[i].steps, plan->tests[i].n_steps);
        add_moves(&out, plan->tests[i].restore, plan->tests[i].n_restore);
    }
    return cs_text_keep(arena, &out);
}

static const char roles_only[] = "move-role move-role end-process fail-resource witness-disk ";

Test(plan_safety, leaves_an_availability_group_its_instances_and_the_nodes_alone)
{
    const struct cs_acceptance_plan *plan = with_role("SQL Server Availability Group");
    cr_expect_str_eq(ids(plan), "move-role end-process fail-resource witness-disk ");
    LACKS(moves(plan), "Other");
    LACKS(moves(plan), "SQL Server");
    LACKS(plan->tests[0].precondition.text, "All");
    cr_expect(cs_plan_leaves_out(plan, "Moving Other: it is an availability group"));
    cr_expect(cs_plan_leaves_out(plan, "Moving SQL Server: it may host a replica"));
}

Test(plan_safety, leaves_an_unknown_type_and_the_nodes_alone)
{
    const struct cs_acceptance_plan *plan = with_role("Oracle Database");
    cr_expect_str_eq(ids(plan), roles_only);
    LACKS(moves(plan), "Other");
    cr_expect(cs_plan_leaves_out(plan, "not known to be safe for Thing (Oracle Database)"));
}

Test(plan_safety, tests_only_the_other_node_beside_a_generic_application)
{
    const struct cs_acceptance_plan *plan = with_role("Generic Application");
    LACKS(moves(plan), "Other");
    cr_expect_str_eq(plan->tests[0].title, "Restart B");
    cr_expect_str_eq(cs_plan_test(plan, "public-cable")->acts_on.node, "B");
    cr_expect_null(cs_plan_test(plan, "drain-node"));
    cr_expect(cs_plan_leaves_out(plan, "Restart A: Other can hold data"));

    /* In an imported design, it may stand for any type. */
    plan = edited(".Imported = \"2026\" | .Groups += [{Name: \"Other\", Resources: [{Name: \"T\", "
                  "ResourceType: \"Generic Application\"}]}]");
    cr_expect_str_eq(ids(plan), roles_only);
}

Test(plan_safety, takes_data_off_a_node_before_it_can_be_lost)
{
    const struct cs_acceptance_plan *plan = with_role("File Server");
    HAS(ids(plan), "restart-node restart-node ");
    HAS(ids(plan), "stop-cluster-service public-cable heartbeat-cable ");
    for (size_t i = 0; i < plan->n_tests; i++) {
        for (size_t k = 0; k < plan->tests[i].n_effects; k++) {
            const struct cs_test_effect *it = &plan->tests[i].effects[k];
            if (strcmp(it->role, "Other") == 0 || strcmp(it->role, "SQL Server") == 0) {
                cr_expect_str_eq(it->how, "moved", "%s", plan->tests[i].title);
            }
        }
    }
    const struct cs_acceptance_test *cable = cs_plan_test(plan, "heartbeat-cable");
    cr_expect_str_eq(cable->checks[0].text, "A must run no role but Management Server:");
    HAS(lines(plan->preparation, plan->n_preparation), "Get-SmbOpenFile");
}

Test(plan_safety, ends_no_service_that_is_not_known)
{
    const struct cs_acceptance_plan *plan = plan_of(INIT "generic");
    cr_expect_null(cs_plan_test(plan, "end-process"));
    cr_expect_null(cs_plan_test(plan, "fail-resource"));
    plan = edited("(.Groups[].Resources[] | select(.Name | test(\"Log Server\")) | .ServiceName) = "
                  "\"MSSQL$X\"");
    cr_expect_null(cs_plan_test(plan, "end-process"));
    cr_expect(cs_plan_leaves_out(plan, "known to keep no data"));
}

Test(plan_safety, names_what_is_not_simulated_and_keeps_away_from_it)
{
    const struct cs_acceptance_plan *plan = edited(
        ".NotSimulated = [{Name: \"DC\", Type: \"Virtual Machine\"}]");
    cr_expect_str_eq(ids(plan), roles_only);
    HAS(lines(plan->preparation, plan->n_preparation), "not in the design: DC (Virtual Machine).");
    cr_expect_str_eq(ids(edited(".NotSimulated = [{Name: \"Log\", Type: \"Storage Replica\"}]")),
                     "");
    cr_expect_str_eq(ids(edited(".NotSimulated = [{Name: \"What\"}]")), "");
    HAS(ids(edited(".NotSimulated = [{Name: \"Old\", Type: \"Stopped role\"}]")), "drain-node");
}

Test(plan_safety, reads_what_version_1_1_left_out_from_the_description)
{
    const struct cs_acceptance_plan *plan = edited(
        ".Imported = \"2026\" | .Description = \"Imported from an export. V6 (IPv6 Address) is not "
        "modelled, and left out, with the dependencies on it. Hyper-V roles are not modelled, and "
        "left out: DC, web.1 and Mail.\"");
    cr_expect_str_eq(ids(plan), roles_only);
    HAS(lines(plan->preparation, plan->n_preparation),
        "DC (Virtual Machine), web.1 (Virtual Machine), Mail (Virtual Machine), V6 (IPv6 "
        "Address).");
}

Test(plan_safety, has_no_test_of_an_assumed_computer)
{
    const struct cs_acceptance_plan *plan = plan_of(INIT "xprotect --nodes ASSUMED-VMS");
    cr_expect_null(cs_plan_test(plan, "restart-server"));
    cr_expect(cs_plan_leaves_out(plan, "ASSUMED-VMS is a placeholder"));
}

Test(plan_safety, guesses_no_witness_and_expects_only_certain_events)
{
    const struct cs_acceptance_plan *plan = plan_of(VMS "--storage mpio");
    cr_expect_str_eq(cs_plan_test(plan, "witness-disk")->steps[0].command,
                     "Test-ClusterResourceFailure -InputObject "
                     "(Get-ClusterQuorum -Cluster 'CLUSTER').QuorumResource");
    const struct cs_acceptance_test *cable = cs_plan_test(plan, "heartbeat-cable");
    cr_assert_eq(cable->n_events, 1);
    cr_expect_eq(cable->events[0].id, 1127);
    cr_expect_str_eq(cable->events[0].otherwise, "1126 and 1129");
    cr_expect_str_eq(cable->checks[cable->n_checks - 1].command, "$start = Get-Date");
    const struct cs_acceptance_test *path = cs_plan_test(plan, "storage-path");
    cr_expect_eq(path->n_events, 0);
    HAS(path->observation.command, "mpclaim");
    HAS(plan->preparation[plan->n_preparation - 1].command,
        "ProviderName = 'Microsoft-Windows-FailoverClustering'; StartTime = $start");
}

Test(plan_safety, says_until_when_a_role_cannot_fail_over)
{
    const struct cs_acceptance_plan *plan = edited("del(.Groups[].FailoverThreshold)");
    const struct cs_acceptance_test *cable = cs_plan_test(plan, "public-cable");
    const struct cs_acceptance_test *last = &plan->tests[plan->n_tests - 1];
    cr_assert_eq(plan->n_exposed, 1);
    cr_expect_str_eq(plan->exposed[0].role, "Management Server");
    cr_expect(plan->exposed[0].left == 0 && plan->exposed[0].test == cable->number);
    const cs_time until = last->at + last->length + plan->exposed[0].remaining;
    cr_expect(until >= cable->at + cable->wait + 6 * CS_HOUR &&
              until <= cable->at + cable->length + 6 * CS_HOUR);
    HAS(lines(plan->closing, plan->n_closing),
        "'Management Server' | Where-Object { $_.FailoverThreshold -lt 2 -or $_.FailoverThreshold "
        "-eq 4294967295 } | ForEach-Object { $_.FailoverThreshold = 2 }\n");
    HAS(lines(plan->preparation, plan->n_preparation), "Management Server cannot fail over");
}

static const char *preparation(const struct cs_acceptance_plan *plan)
{
    return lines(plan->preparation, plan->n_preparation);
}

static const struct cs_acceptance_plan *failing(const char *name)
{
    return edited(cs_arena_printf(
        arena, ".NotSimulated = [{Name: \"%s\", Type: \"Service that does not start\"}]", name));
}

/* No test, and no move between tests, reaches the role. */
static void expect_untouched(const struct cs_acceptance_plan *plan, const char *role)
{
    cr_assert_gt(plan->n_tests, 0);
    for (size_t i = 0; i < plan->n_tests; i++) {
        for (size_t k = 0; k < plan->tests[i].n_effects; k++) {
            cr_expect_str_neq(plan->tests[i].effects[k].role, role, "%s", plan->tests[i].title);
        }
    }
}

Test(plan_safety, moves_no_role_to_a_node_that_lacks_its_service)
{
    const struct cs_acceptance_plan *plan = edited("(.XProtect.Components[] | select(.Component == "
                                                   "\"Management Server\")).InstalledOn = [\"A\"]");
    expect_untouched(plan, "Management Server");
    HAS(preparation(plan),
        "'Management Server' | Where-Object { (Get-ClusterGroup -Name $_).OwnerNode.Name -ne 'A' } "
        "| ForEach-Object { Move-ClusterGroup -Name $_ -Node 'A' }");
    cr_expect(cs_plan_leaves_out(plan, "Drain A: the cluster could start Management Server on B"));
    plan = failing("SQL Server Agent on B");
    expect_untouched(plan, "SQL Server");
    HAS(preparation(plan),
        "'SQL Server' | Where-Object { (Get-ClusterGroup -Name $_).OwnerNode.Name -ne 'A' }");
    cr_expect_null(cs_plan_test(plan, "drain-node"));
    HAS(preparation(plan), "foreach ($node in 'B')");
}

Test(plan_safety, stops_nothing_that_would_not_start_again)
{
    const struct cs_acceptance_plan *plan = failing("SQL Server on A");
    LACKS(moves(plan), "SQL Server");
    cr_expect(cs_plan_leaves_out(plan, "Moving SQL Server: it could not start again on A"));
    plan = failing("ClusSvc on A");
    cr_expect(cs_plan_leaves_out(plan, "Restart A: the Cluster service does not start"));
    cr_expect_str_eq(cs_plan_test(plan, "stop-cluster-service")->acts_on.node, "B");
    cr_expect_str_eq(ids(failing("Something on A")), "");
}

Test(plan_safety, empties_no_node_that_a_role_cannot_leave)
{
    const struct cs_acceptance_plan *plan = edited("(.Groups[].Resources[] | select(.ResourceType "
                                                   "== \"SQL Server\")).PossibleOwners = [\"A\"]");
    cr_expect(cs_plan_leaves_out(plan, "Drain A: SQL Server cannot run on another node"));
    HAS(preparation(plan), "must be exactly: SQL Server = A; Management Server = A, B;");
}

Test(plan_safety, leaves_a_clustered_recording_server_alone)
{
    const struct cs_acceptance_plan *plan = edited(
        ".Groups += [{Name: \"Other\", Resources: [{Name: \"T\", ResourceType: \"Generic "
        "Service\", "
        "ServiceName: \"Milestone XProtect Recording Server\"}]}]");
    cr_expect_str_eq(ids(plan), roles_only);
    LACKS(moves(plan), "Other");
}

Test(plan_safety, checks_what_the_tests_rely_on_before_it_moves_a_role)
{
    const struct cs_acceptance_plan *plan = plan_of(
        INIT "sql --witness none --windows '2012 R2' --storage iscsi");
    const char *text = preparation(plan);
    HAS(text, "DynamicQuorum must be 1");
    HAS(text, "NodeWeight: N1 = 1, N2 = 1.");
    HAS(text, "Heartbeat = 1 (Cluster)");
    HAS(text, "SQL Server = N1, N2");
    HAS(text, "'ClusSvc', 'MSSQL");
    HAS(text, "The plan moves SQL Server 6 times");
    cr_expect_lt(strstr(text, "-ne 'Up'"), strstr(text, "Move-ClusterGroup"));
    HAS(lines(plan->tests[0].checks, plan->tests[0].n_checks), "Available Storage");
    HAS(cs_plan_test(plan, "heartbeat-cable")->steps[0].text, "Leave Public (");
}

Test(plan_safety, names_the_role_that_a_move_interrupts)
{
    const struct cs_acceptance_plan *plan = with_role("File Server");
    const struct cs_acceptance_test *test = plan->tests;
    while (strcmp(test->title, "Move Other") != 0) {
        cr_assert_lt(test++->number, plan->n_tests);
    }
    cr_assert_eq(test->n_outages, 1);
    cr_expect_str_eq(test->outages[0].service, "group/Other");
    HAS(lines(test->restore, test->n_restore), "Moving interrupts Other.");
}

Test(plan_safety, announces_automatic_failback)
{
    const struct cs_acceptance_plan *plan = plan_of(
        INIT "sql --nodes A,B,C | jq '(.Groups[] | select(.Name == \"SQL Server\")) += "
             "{AutoFailbackType: 1, PreferredOwners: [\"A\"]}'");
    cr_assert_str_eq(plan->tests[0].title, "Restart A");
    HAS(plan->tests[0].precondition.text, "SQL Server has automatic failback");
    cr_expect_str_eq(plan->tests[0].states[1].text,
                     "SQL Server is Online on A, because it fails back");
}

Test(plan_safety, switches_off_a_failback_that_waits_for_its_window)
{
    const struct cs_acceptance_plan *plan = edited(
        ".Groups[] += {AutoFailbackType: 1, PreferredOwners: [\"B\"]} | (.Groups[] | select(.Name "
        "== \"SQL Server\")) += {FailbackWindowStart: 22, FailbackWindowEnd: 4}");
    const char *text = preparation(plan);
    const char *off = strstr(text, "(Get-ClusterGroup -Name 'SQL Server').AutoFailbackType = 0");
    cr_assert_not_null(off);
    cr_expect_lt(off, strstr(text, "Move-ClusterGroup"));
    LACKS(text, "'Management Server').AutoFailbackType = 0");
    HAS(text, "'Management Server') -contains $_.Name -and $_.FailbackWindowStart -ge 0");
    HAS(plan->scenario, "\"property\":\"AutoFailbackType\",\"value\":0");
    HAS(lines(plan->closing, plan->n_closing), "'SQL Server').AutoFailbackType = 1");
    HAS(lines(plan->closing, plan->n_closing), "a failback may then be pending");
}

Test(plan_safety, spares_the_node_of_a_role_that_anti_affinity_keeps_there)
{
    const struct cs_acceptance_plan *plan = edited(
        ".Cluster.ClusterEnforcedAntiAffinity = 1 | .Groups[].AntiAffinityClassNames = [\"Heavy\"] "
        "| .Groups[0].OwnerNode = \"A\" | .Groups[1].OwnerNode = \"B\"");
    LACKS(ids(plan), "-node");
    LACKS(ids(plan), "cable");
    cr_expect(cs_plan_leaves_out(plan, "because ClusterEnforcedAntiAffinity keeps it apart"));
    HAS(preparation(plan), "ClusterEnforcedAntiAffinity must be 1");
    HAS(preparation(plan), "SQL Server = Heavy");
    LACKS(preparation(plan), "Get-ClusterAffinityRule");
    HAS(preparation(plan_of(INIT "generic --windows 2022")), "Get-ClusterAffinityRule");
}

Test(plan_safety, expects_the_roles_with_disks_to_survive_a_test_of_the_storage)
{
    const struct cs_acceptance_test *test = cs_plan_test(
        plan_of(VMS "--storage mpio --controllers 2"), "controller");
    cr_assert_not_null(test);
    cr_assert_eq(test->n_states, 2);
    HAS(cs_arena_printf(arena, "%s %s", test->states[0].text, test->states[1].text),
        "SQL Server is Online");
}

Test(plan_safety, says_how_to_block_the_witness)
{
    const struct cs_acceptance_test *test = cs_plan_test(plan_of(INIT "sql --witness file-share"),
                                                         "witness");
    HAS(test->steps[0].text, "deny the cluster's computer account");
    HAS(lines(test->checks, test->n_checks), "-Name SharePath");
}

Test(plan_safety, needs_nothing_that_it_does_not_say)
{
    const struct cs_acceptance_plan *plan = plan_of(INIT "generic --windows '2008 R2'");
    HAS(lines(plan->preparation, plan->n_preparation), "Import-Module FailoverClusters");
    plan = plan_of("cat scenarios/designs/virtual-server.json");
    const struct cs_acceptance_test *test = cs_plan_test(plan, "restart-server");
    HAS(lines(test->checks, test->n_checks), "SERVER must run no database");
    HAS(test->observation.text, "SERVER runs again");
    test = cs_plan_test(plan, "controller");
    HAS(lines(test->checks, test->n_checks), "In the hypervisor");
    LACKS(lines(test->checks, test->n_checks), "mpclaim");
    test = cs_plan_test(plan, "recording-server");
    cr_expect_str_eq(lines(test->steps, test->n_steps),
                     "Stop Recording Server REC1, on REC1.\n"
                     "Invoke-Command -ComputerName 'REC1' -ScriptBlock { "
                     "Stop-Service -Name 'Milestone XProtect Recording Server' }\n");
}

/* For docs/example-export, after a filter of jq. */
static const struct cs_acceptance_plan *imported(const char *filter)
{
    return plan_of(
        cs_arena_printf(arena,
                        "d=$(mktemp -d) && jq '%s' docs/example-export/configuration.json "
                        ">$d/configuration.json && "
                        "\"$CS_PROGRAM\" import $d -o $d/d.json >/dev/null && cat $d/d.json; s=$?; "
                        "rm -r $d; exit $s",
                        filter));
}

static const char *checks_of(const struct cs_acceptance_plan *plan, const char *id)
{
    const struct cs_acceptance_test *test = cs_plan_test(plan, id);
    cr_assert_not_null(test, "%s", id);
    return lines(test->checks, test->n_checks);
}

#define OFF "State: 3, PersistentState: 0"

Test(plan_safety, keeps_away_from_any_service_outside_the_roles)
{
    const struct cs_acceptance_plan *plan = imported(
        ".Services += ([\"MySQL80\", \"MSSQL$MICROSOFT##WID\", \"SQLWriter\", "
        "\"SQLTELEMETRY$VMS\"] | "
        "map({SystemName: \"NODE2\", Name: ., StartMode: \"Manual\", State: \"Running\"}))");
    cr_expect_str_eq(ids(plan), roles_only);
    cr_assert_eq(plan->n_not_simulated, 2);
    cr_expect(cs_plan_leaves_out(plan, "safe for MySQL80 on NODE2"));
}

Test(plan_safety, neither_expects_nor_starts_what_is_switched_off)
{
    const struct cs_acceptance_plan *plan = imported(
        ".Resources += [{Name: \"Old App\", ResourceType: \"Generic Application\", OwnerGroup: "
        "\"XProtect\", " OFF "}, {Name: \"Old SQL\", ResourceType: \"SQL Server\", OwnerGroup: "
        "\"Retired\", " OFF "}] | .Groups += [{Name: \"Retired\", State: 1, PersistentState: 0}]");
    cr_expect_eq(plan->n_tests, 11);
    LACKS(moves(plan), "Retired");
    HAS(preparation(plan), "-ne 'Offline' -and @('Retired') -contains");
    HAS(cs_plan_test(plan, "move-role")->states[0].text, "XProtect is PartialOnline on");
    HAS(cs_plan_test(plan, "drain-node")->states[1].text, "SQL Server (VMS) is Online on");
    LACKS(plan->scenario, "PartialOnline");
    cr_assert_eq(cs_plan_test(plan, "move-role")->n_events, 1);
    cr_expect_eq(cs_plan_test(plan, "move-role")->events[0].id, 1641);
    cr_expect_eq(cs_plan_test(plan, "drain-node")->events[1].id, 1201);
    const char *closing = lines(plan->closing, plan->n_closing);
    HAS(closing, "'Data Collector') | ForEach-Object { Start-ClusterResource");
    LACKS(closing, "Start-ClusterGroup");
    LACKS(closing, "Old App");
}

Test(plan_safety, has_no_test_if_the_design_runs_what_is_switched_off)
{
    const struct cs_acceptance_plan *plan = imported(
        "(.Resources[] | select(.Name == \"Event Server\")) += {" OFF "}");
    cr_expect_eq(plan->n_tests, 0);
    cr_expect(cs_plan_leaves_out(plan, "Event Server was switched off at the export"));
}

Test(plan_safety, repeats_warnings_and_checks_all_states_before_it_moves_a_role)
{
    const struct cs_acceptance_plan *plan = imported(".Nodes[0].State = 2");
    const char *text = preparation(plan);
    HAS(text, "Resume or repair what is paused, down or failed");
    HAS(text, "-ne 'Online'");
    cr_expect_lt(strstr(text, "-ne 'Online'"), strstr(text, "Move-ClusterGroup"));
    HAS(checks_of(plan, "witness-disk"), "The core group and Available Storage must hold only");
    HAS(checks_of(plan, "public-cable"), ":3260");
    HAS(cs_plan_test(plan, "drain-node")->restore[0].text,
        "Moving interrupts SQL Server (VMS), XP");
}

Test(plan_safety, pulls_no_cable_that_may_lead_to_the_storage)
{
    const struct cs_acceptance_plan *plan = imported(".Iscsi += [{TargetAddress: \"10.9.9.9\"}]");
    LACKS(ids(plan), "cable");
    HAS(ids(plan), "restart-node");
    cr_expect(cs_plan_leaves_out(plan, "from Public: the route to the storage (10.9.9.9)"));
}

Test(plan_safety, takes_available_storage_off_the_node)
{
    const struct cs_acceptance_plan *plan = edited(".Storage.Disks += [{Name: \"Spare\"}]");
    const char *command = plan->tests[0].precondition.command;
    cr_assert_not_null(command);
    HAS(command, "@('Spare') -contains $_.Name }) } | Move-ClusterGroup -Node 'B'");
    HAS(cs_plan_test(plan, "drain-node")->precondition.text, "Available Storage is online on A");
}

Test(plan_safety, proves_a_path_to_the_other_controller)
{
    const char *text = checks_of(plan_of(INIT "sql --controllers 2 --storage iscsi"), "controller");
    HAS(text, "$disks.Count -lt $need");
    HAS(text, "$_.NumberPaths -lt 2");
    HAS(text, "a working path to a controller other than");
}

Test(plan_safety, takes_a_role_without_automatic_start_off_a_node_before_it_can_be_lost)
{
    const struct cs_acceptance_plan *plan = edited(
        "(.Groups[] | select(.Name == \"Management Server\")).Priority = 0");
    HAS(checks_of(plan, "restart-node"), "must run no role, so");
    HAS(checks_of(plan, "stop-cluster-service"), "must run no role, so");
}

Test(plan_safety, turns_off_no_switch_that_may_carry_the_last_path_to_the_storage)
{
    const struct cs_acceptance_plan *plan = plan_of(INIT "sql --storage iscsi --switches 2");
    cr_expect_null(cs_plan_test(plan, "switch"));
    cr_expect(cs_plan_leaves_out(plan, "Public SW1: it may also carry the only path"));
    const char *text = checks_of(plan_of(INIT "sql --storage mpio --switches 2"), "switch");
    HAS(text, "$_.NumberPaths -lt 2");
    HAS(text, "a working path that does not pass through Public SW1");
    HAS(checks_of(plan_of(INIT "sql --switches 2"), "switch"),
        "Skip the test if Public SW1 carries storage traffic");
}

Test(plan_safety, places_the_core_group_of_a_cluster_without_a_witness)
{
    const struct cs_acceptance_plan *plan = plan_of(VMS "--witness none --sql outside");
    LACKS(preparation(plan), "must be Offline");
    HAS(cs_plan_test(plan, "public-cable")->precondition.text, "On B: Cluster Group.");
}

Test(plan_safety, expects_only_the_networks_of_the_nodes)
{
    HAS(preparation(plan_of(INIT "sql --sites 2")),
        "Role: Public A = 3 (ClusterAndClient), Public B = 3 (ClusterAndClient).");
}
