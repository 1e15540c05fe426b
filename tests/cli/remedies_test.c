/* The catalogue of remedies: every command has the same ids and prices, and each remedy does what
 * its title says. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define INIT     "@ init design d.json --force --template xprotect --windows 2022 "
#define LIST     "@ assess d.json --list --json "
#define MANAGER  "Groups[Management Server].Resources[Milestone XProtect Management Server]."
#define FINDINGS "jq -r '[.findings[] | select(.severity != \"advice\") | .check] | join(\" \")'"

/* `sets ID | xargs -0 COMMAND` runs the command with the changes of that remedy in l.json. */
#define WITH                                                                                       \
    "sets() { jq -j --arg id \"$1\" '.changes[] | select(.id == $id) | .set[] | "                  \
    "\"--set\\u0000\\(.)\\u0000\"' l.json; }; "

Test(remedies, new_standbys_are_on_the_network_of_their_site_and_replace_a_whole_site)
{
    expect_is(INIT "--sites 2 --recording-servers 4 --switches 2 >o; " LIST ">l.json; jq -r "
                   "'.changes[] | select(.id == \"standby:4\") | .title, "
                   "(.set[] | select(startswith(\"Computers\"))[13:] | fromjson | "
                   "\"\\(.FaultDomain): \\(.Network)\")' l.json",
              0,
              "Add a pool of 4 failover recording servers, 2 in Site A and 2 in Site B\n"
              "Site A: Public A\nSite B: Public B\nSite A: Public A\nSite B: Public B\n");
    expect_is(WITH
              "for site in A B; do sets standby:4 | xargs -r0 @ run d.json --fault \"FailDomain "
              "Site $site\" "
              "--target 'Recording=site 10m' --runs 1 >o; echo $?; done",
              0, "0\n0\n");
}

Test(remedies, a_run_simulates_the_pool_for_a_lost_room)
{
    expect_is(INIT "--rooms 3 --nodes A,B,C --recording-servers 6 >o; "
                   "@ run d.json --fault 'FailDomain Room B' --runs 2 --json | "
                   "jq -c '.recommendations[0] | [.id, .purchases, .simulated, .after_us < 600e6]'",
              0, "[\"standby:2\",2,true,true]\n");
}

Test(remedies, add_no_error_and_only_the_warnings_that_they_announce)
{
    static const char *const designs[] = {
        "--sql outside --nodes A,B,C", "--sites 2 --sql outside --recording-servers 3",
        "--rooms 2 --hosts 2 --witness-in A", "--nodes SERVER", "--storage iscsi --witness none"};
    for (size_t i = 0; i < sizeof designs / sizeof *designs; i += SIZED(1, 3)) {
        char command[2000];
        (void)snprintf(
            command, sizeof command,
            "%s" INIT "%s >o; sed -i s/Enterprise/Standard/ d.json; " LIST ">l.json; "
            "@ check d.json --json >before; jq -r '.changes[].id' l.json | while read -r id; do "
            "sets \"$id\" | xargs -r0 @ check d.json --json | jq -nr --arg id \"$id\" --slurpfile "
            "b before "
            "--slurpfile l l.json 'input as $after | ($l[0].changes[] | select(.id == $id) | "
            "select(.drawback | contains(\"review then warns\")).announces) // [] | . as "
            "$said | $after | "
            "[.findings[] | select(.severity != \"advice\").check] - [$b[0].findings[].check] | "
            ".[] | select(. as $check | $said | index($check) | not) | \"\\($id) \\(.)\"' 2>&1; "
            "done; jq '.changes | length > 3' l.json",
            WITH, designs[i]);
        expect_is(command, 0, "true\n");
    }
}

Test(remedies, a_third_node_is_wired_like_the_second_and_keeps_the_licence)
{
    expect_is(WITH INIT ">o; sed -i s/Enterprise/Standard/ d.json; " LIST ">l.json; "
                        "sets node | xargs -r0 @ check d.json --json | " FINDINGS,
              0, "\n");
}

Test(remedies, clustered_sql_server_survives_a_node)
{
    expect_is(WITH INIT "--sql outside >o; " LIST ">l.json; for lost in N1 N2 SQL1; do "
                        "sets sql-cluster | xargs -r0 @ run d.json --fault \"PowerLoss $lost\" "
                        "--target 'Log in=10m' --runs 1 >o; echo $?; done",
              0, "0\n0\n0\n");
}

Test(remedies, a_single_server_gets_hosts_and_a_datastore_gets_a_controller)
{
    expect_is(WITH INIT "--nodes SERVER >o; " LIST
                        ">l.json; sets virtual-machine | xargs -r0 @ run d.json "
                        "--fault 'PowerLoss HOST1' --target 'Log in=10m' --runs 1 >o; echo $?; "
                        "@ check d.json --json | jq -c '.findings[] | "
                        "select(.check == \"CHK-SERVER-SINGLE\") | [.id, .changes]'",
              0, "0\n[\"cluster\",[]]\n");
    expect_is(WITH INIT "--nodes SERVER --hosts 2 --hypervisor-ha >o; " LIST ">l.json; "
                        "sets controller | xargs -r0 @ run d.json --fault 'FailController A' "
                        "--target 'Log in=1s' --runs 1 >o; echo $?",
              0, "0\n");
}

Test(remedies, a_second_link_and_failback_remove_the_outage_of_a_cut_link)
{
    expect_is(INIT "--rooms 2 >o; @ run d.json --fault 'Crash N1' "
                   "--fault 'CutLink Room A Room B after 1d' --until 26h --runs 2 --json | "
                   "jq -c '[.recommendations[] | select(.after_us < 600e6).id] | sort'",
              0, "[\"failback\",\"link:Room A-Room B\"]\n");
    expect_lacks(INIT "--rooms 2 --routes 2 >o; " LIST, 0, "\"changes\"", "\"link");
}

/* The other array serves half of the time, whichever node has the roles. */
Test(remedies, weak_points_promise_nothing_of_failback_beside_a_mirror)
{
    expect_is("@ init design d.json --force --template sql --rooms 2 >o; @ weak-points d.json "
              "--single-only --json | "
              "jq -c '[.findings[].recommendations[].id | select(test(\"^(link|failback)\"))[:4]] "
              "| unique'",
              0, "[\"link\"]\n");
}

Test(remedies, the_witnesses_move_together_only_if_both_may)
{
    expect_is(
        INIT
        "--rooms 2 --witness-in A >o; "
        "jq '.Storage.Mirror.WitnessFaultDomain = \"Room A\"' d.json >e.json; mv e.json d.json; "
        "@ assess d.json --list --json | "
        "jq -c '.changes[] | select(.id == \"witness-place\").set | any(test(\"Mirror\"))'; "
        "for set in 'Assessment={Forbid:[mirror-witness-place]}' "
        "'Costs={witness-place:100,mirror-witness-place:20}'; do "
        "@ run d.json --fault 'FailDomain Room A' --runs 2 --json --set \"$set\" | "
        "jq -c '[.recommendations[] | select(.title | test(\"and the mirror\")).price]'; done",
        0, "false\n[]\n[\"120\"]\n");
}

Test(remedies, a_witness_that_leaves_a_site_leaves_its_subnet)
{
    expect_is(INIT
              "--sites 2 --switches 2 --witness-in A >o; jq 'del(.Networks[2]) | "
              ".Networks[].RoutedTo -= [\"Public C\"] | (.Computers[] | select(.Network == "
              "\"Public C\")) |= (.Network = \"Public B\" | del(.Address))' d.json >e.json; "
              "for file in d e; do @ run $file.json --fault 'FailDomain Site A' --runs 2 --json | "
              "jq -c '[.recommendations[] | select(.id == \"witness-place\").after_us < 600e6]'; "
              "done",
              0, "[true]\n[true]\n");
}

Test(remedies, the_room_with_the_only_array_is_not_cured_by_a_witness_or_a_host)
{
    expect_is(INIT "--rooms 2 --no-mirror --witness-in A --hosts 2 --hypervisor-ha "
                   "--recording-servers 0 >o; @ run d.json --fault 'FailDomain Room A' --runs 2 "
                   "--json | jq -r '.recommendations[].title'",
              0,
              "Mirror the shared storage to a second array in Room B, with a witness in a third "
              "place\n");
    expect_is("jq '.Assessment.Forbid = [\"mirror\"]' d.json >e.json; @ run e.json --runs 2 --json "
              "--fault 'FailDomain Room A' | jq -r '.recommendations[].id'",
              0, "spread\n");
}

Test(remedies, virtual_machines_that_stay_on_the_wrong_host)
{
    expect_is("@ run " CS_SOURCE_DIR "/scenarios/infrastructure/node-not-moved-back.json --runs 2 "
              "--json | jq -r '.recommendations[] | select(.id == \"move-back\").title'",
              0, "Move N1 back as soon as its own host is available again\n");
    expect_is("@ run " CS_SOURCE_DIR
              "/scenarios/infrastructure/datastore-component-protection.json "
              "--set Hypervisor.ComponentProtection=false --set expect=[] --runs 2 --json | "
              "jq -r '.recommendations[].id'",
              0, "component-protection\n");
}

Test(remedies, backups_follow_a_limit_below_an_hour_also_of_a_role)
{
    expect_is(
        "@ init design d.json --force --template sql >o; " LIST
        "--target 'SQL Server=data loss 15m' | jq -r '.changes[] | select(.id == \"backups\") | "
        ".title'",
        0, "Back up the databases or their logs every 15 min\n");
}

Test(remedies, hot_standbys_are_offered_for_a_limit_that_cold_ones_miss)
{
    expect_is(WITH INIT
              "--recording-servers 2 --failover-recording-servers 1 >o; " LIST
              "--target 'Recording=node 5m' | grep -c hot-standby; " LIST
              "--target 'Recording=node 30s' --price 'standby=EUR 7,000' >l.json; "
              "jq -c '.changes[] | select(.id | startswith(\"hot\")) | [.id, .price]' l.json; "
              "for lost in REC1 REC2; do sets hot-standby:1 | xargs -r0 @ run d.json --runs 1 "
              "--fault \"PowerLoss $lost\" --target 'Recording=node 21s' >o; echo $?; done",
              0, "0\n[\"hot-standby:1\",\"EUR 7,000\"]\n0\n0\n");
}

Test(remedies, only_the_server_with_the_short_limit_gets_a_hot_standby)
{
    expect_is(WITH INIT "--recording-servers 5 >o; " LIST "--target 'Recording on REC3=node 30s' | "
                        "jq -r '.changes[].id | select(startswith(\"hot\"))'",
              0, "hot-standby:1\n");
}

Test(remedies, harmful_settings_come_first_in_check_and_are_returned_to_their_defaults)
{
#define FLAWS "--set '" MANAGER "RestartDelay=120000' --set Cluster.HangRecoveryAction=0 "
    expect_is(WITH INIT ">o; @ check d.json " FLAWS "--json | jq -r '.findings[:3][].id'; "
                        "@ check d.json " FLAWS "| grep -c 'Set RestartDelay'; " LIST FLAWS
                        ">l.json; sets default:RestartDelay | xargs -r0 @ check d.json " FLAWS
                        "--json | " FINDINGS,
              0, "default:RestartDelay\ndefault:HangRecoveryAction\nmirror\n1\nCHK-POLICY-HANG\n");
    expect_is(
        "@ run d.json --set '" MANAGER "RestartDelay=50000' --runs 2 --json "
        "--fault 'KillService Milestone XProtect Management Server' | "
        "jq -r '.recommendations[0].title'",
        0, "Return RestartDelay of the Management Server from 50000 ms to its default, 500 ms\n");
}

Test(remedies, the_restart_of_a_main_service_removes_the_finding_of_check)
{
    expect_is(INIT ">o; @ run d.json --set '" MANAGER "RestartAction=0' --runs 2 --json "
                   "--fault 'KillService Milestone XProtect Management Server' | "
                   "jq -r '.recommendations[0].changes[]'",
              0, MANAGER "RestartAction=2\n");
}

#define COSTS                                                                                      \
    "--set 'Costs={\"controller\":\"EUR 6,000\",\"mirror\":\"EUR 45,000\","                        \
    "\"standby\":\"EUR 7,000\",\"hypervisor-ha\":\"EUR 900\"}' "

Test(remedies, a_new_datastore_is_the_purchase_of_restarts_by_the_hypervisor)
{
    expect_is(INIT "--nodes S --hosts 2 >o; for id in hypervisor-ha shared-storage; do "
                   "@ assess d.json --list --price $id=900 --width 200 | "
                   "sed -n 's/^  hypervisor-ha .*  //p'; done",
              0, "900 + 1 unpriced\n900\n");
}

Test(remedies, have_the_same_id_and_price_in_every_command)
{
#define STANDBY " | select(.id == \"standby:1\") | .price'"
    expect_is(INIT "--target 'Log in=99.97%' --target 'Recording=99.99%' >o; "
                   "@ check d.json " COSTS "--json | jq -r '.findings[]" STANDBY "; "
                   "@ run d.json " COSTS "--fault 'PowerLoss REC1' --runs 2 --json | "
                   "jq -r '.recommendations[]" STANDBY "; " LIST COSTS
                   "| jq -r '.changes[]" STANDBY,
              0, "EUR 7,000\nEUR 7,000\nEUR 7,000\n");
    expect_is("@ weak-points d.json " COSTS "--single-only | tr '\\n' ' ' | "
              "grep -o -e 'second storage *controller' -e 'Mirror the' | head -1",
              0, "second storage controller\n");
}

Test(remedies, a_campaign_advises_on_each_target_that_is_missed)
{
    expect_is(INIT "--recording-servers 2 --target 'Log in=99.96%' --target 'Recording=99.99%' >o; "
                   "@ campaign d.json " COSTS "--years 200 --report r.json >o; "
                   "jq -r '.recommendations[:2][] | \"\\(.service) \\(.id) \\(.price) "
                   "\\(.targetsFixed)\"' r.json",
              0, "client/Recording standby:1 EUR 7,000 1\nclient/Log in mirror EUR 45,000 1\n");
}

Test(remedies, stored_prohibitions_apply_in_every_command)
{
#define FORBID "--set 'Assessment.Forbid=[standby,mirror]' "
    expect_is(
        INIT
        ">o; jq '.Assessment = {}' d.json >e.json; mv e.json d.json; "
        "@ check d.json " FORBID "--json | grep -c -e '\"standby' -e '\"mirror'; "
        "for fault in 'PowerLoss REC1' FailStorage; do @ run d.json " FORBID
        "--fault \"$fault\" --runs 2 --json | jq '.recommendations | length'; done; " LIST FORBID
        "| jq -c '[.changes[] | select(.excluded).id]'",
        0, "0\n0\n0\n[\"standby:1\",\"mirror\"]\n");
    expect_is("@ check d.json --set 'Assessment.Forbid=[miror]' 2>&1 | grep -c 'mean \"mirror\"'",
              0, "1\n");
}

Test(remedies, own_changes_can_be_stored_and_their_titles_can_have_any_sign)
{
    expect_is(INIT ">o; jq '.Assessment.Try = [\"On site: OperatorReaction=10m\"] | "
                   ".Costs = {\"try:1\": 500}' d.json >e.json; mv e.json d.json; " LIST
                   "--try 'RTO=5 min: plan B: Cluster.SameSubnetThreshold=10' "
                   "--try 'XProtect.ServiceAddress=http://VMS/?a=b' | "
                   "jq -c '.changes[-3:][] | [.id, .title, .price]'",
              0,
              "[\"try:1\",\"On site\",\"500\"]\n[\"try:2\",\"RTO=5 min: plan B\",null]\n"
              "[\"try:3\",\"XProtect.ServiceAddress=http://VMS/?a=b\",null]\n");
    expect_is(LIST "--try 'x: Cluster.Foo=1' 2>&1 | cut -c1-6; "
                   "sed -i s/OperatorReaction/OperatorReactoin/ d.json; " LIST
                   "2>&1 | grep -c '^d.json:[0-9]*:[0-9]*: .*OperatorReaction'",
              0, "--try:\n1\n");
}

Test(remedies, what_is_not_simulated_promises_no_effect)
{
    /* With a further action, the procedure isn't simulated. */
    expect_is(
        "@ run " CS_SOURCE_DIR "/scenarios/*/xp-configuration-unpaused.json --runs 2 --json "
        "--set 'actions[+]={at: 30m, do: Suspend-ClusterNode, node: Cluster2}' | "
        "jq -r '.recommendations[0] | .title, (.effect | test(\"should|shorten|prevent\"))'",
        0, "Take the services of the role offline before you run the Server Configurator\nfalse\n");
    expect_is(INIT "--mirror >o; @ run d.json --fault 'FailDisk Data' --runs 2 --json | "
                   "jq -r '.recommendations[].id'",
              0, "restore\n");
}

/* Without the move, log-in stops for good after the same cut link. */
Test(remedies, a_failure_that_improves_more_than_it_worsens_is_no_side_effect)
{
    expect_is(INIT "--rooms 2 --hosts 2 --witness-in A >o; "
                   "@ run d.json --fault 'FailDomain Room A' --runs 2 --json | "
                   "jq -c '.recommendations[0] | [.id, .sideEffects.worse]'",
              0, "[\"witness-place\",[]]\n");
}

/* The guide's auxiliary services have Windows' RestartAction, about which `check` warns. */
Test(remedies, a_default_of_windows_is_no_flaw_of_the_design)
{
    const char *list = "@ assess " CS_SOURCE_DIR "/scenarios/designs/xprotect.json --list --json ";
    char command[1024];
    (void)snprintf(
        command, sizeof command,
        "for set in Title=T 'Groups[SQL Server (SQLCLUSTER)].FailoverThreshold=0'; do %s --set "
        "\"$set\" | jq '[.changes[] | select(.correction)] | length'; done",
        list);
    expect_is(command, 0, "0\n1\n");
}

Test(remedies, weak_points_simulate_clustered_sql_server_on_the_node_that_runs_it)
{
    expect_is(INIT
              "--sql outside >o; @ weak-points d.json --single-only --json | jq -c '[.findings[] | "
              "select(.title == \"Computer hardware failure (SQL1)\") | .recommendations[0] | "
              ".id, .worst.longest_us > 10e6, .worst.lasts, "
              "([.sideEffects.worse[].title] | index(\"Faulty update (SQL Server)\"))]'",
              0, "[\"sql-cluster\",true,false,null]\n");
}

Test(remedies, a_new_datastore_has_one_controller)
{
    expect_is(INIT
              "--nodes SERVER --hosts 2 >o; @ weak-points d.json --single-only --json | "
              "jq -r '[.findings[].recommendations[]? | select(.id == \"hypervisor-ha\")][0] | "
              ".changes[] | select(startswith(\"Storage\"))'",
              0, "Storage={\"Name\":\"Array\"}\n");
}

Test(remedies, a_change_says_if_it_adds_downtime_or_helps_only_some_servers)
{
    expect_is(
        INIT "--rooms 2 --witness-in A --recording-servers 4 --standby-pool 2 >o; @ run d.json "
             "--runs 3 --fault 'PowerLoss Room A' --target 'Recording=room 10m' --width 900 | "
             "sed -n 's/about [23]. min/about N min/; s/^Recommendation.*then missed. //p'",
        0, "One other server stays down. It adds about N min of downtime a year for log-in.\n");
}

/* ---- One SQL Server ---- */

/* Writes d.json, which `filter` changes. */
#define ONE_SQL_SERVER(filter)                                                                     \
    "jq -n '{Networks: [{Name: \"N\"}], Computers: [{Name: \"S\", Network: \"N\"}], "              \
    "XProtect: null, SqlServer: {Computer: \"S\", Databases: [{Name: \"D\"}]}, "                   \
    "Targets: {D: {Node: \"4h\"}}} | " filter "' >d.json; "
#define ASSESS "@ assess d.json --years 100 "
#define STEPS  "--json | jq -r '[.verdict, .steps[].changes[]] | join(\" \")'"

Test(remedies, a_single_sql_server_gets_a_cluster)
{
    expect_is(ONE_SQL_SERVER(".") ASSESS "--save s.json " STEPS, 0, "reachable sql-cluster\n");
    expect_is("@ weak-points s.json --single-only >o; echo $?; @ check s.json --json | " FINDINGS,
              0, "0\nCHK-STORAGE-BACKUP-NONE\n");
    expect_is(ASSESS "--forbid shared-storage " STEPS, 0, "out of reach\n");
    expect_is("@ weak-points d.json --show 2 --width 900 | "
              "grep -o -e 'No other server can take over' -e 'part of the cluster' | sort -u",
              0, "No other server can take over\n");
}

Test(remedies, a_new_sql_cluster_costs_the_sum_of_its_parts)
{
#define PARTS_PRICED                                                                               \
    ASSESS "--price node=5000 --price shared-storage=900 --price heartbeat-network=80 "            \
           "--price sql-licence:Standard=4 --width 900 "
#define SUM "| grep -o -e 'change for [0-9,]*[0-9]' -e 'unused.*' -e 'not used.*'"
    expect_is(ONE_SQL_SERVER(".SqlServer.Edition = \"Express\"") PARTS_PRICED SUM, 0,
              "change for 5,984\n");
    expect_is(PARTS_PRICED "--set 'Computers[S].DomainController=true' " SUM, 0,
              "change for 10,984\n");
}

Test(remedies, a_new_sql_cluster_spans_the_rooms_and_keeps_the_given_failures)
{
    expect_is(
        ONE_SQL_SERVER(
            ".FaultDomains = [{Name: \"A\", Type: \"Room\"}, {Name: \"B\", Type: \"Room\"}] | "
            ".Computers += [{Name: \"BK\", Network: \"N\", FaultDomain: \"B\"}] | "
            ".Computers[0].FaultDomain = \"A\" | .Targets.D.Room = \"10m\" | "
            ".SqlServer.Databases[0] += {BackupInterval: \"1h\", BackupTarget: "
            "\"\\\\\\\\BK\\\\SQL\"} | "
            ".Failures[\"Fan v1.2\"] = {Every: \"exponential(3y)\", Repair: \"5h\", "
            "Do: [{do: \"PowerLoss\", computer: \"S\"}], "
            "Undo: [{do: \"PowerOn\", computer: \"S\"}]}") ASSESS "--save s.json " STEPS,
        0, "reachable sql-cluster\n");
    expect_is("jq -c '[.Nodes[].FaultDomain, .Failures[].Do[].node]' s.json", 0,
              "[\"A\",\"B\",\"S\"]\n");
}

Test(remedies, a_cluster_without_xprotect_takes_in_a_sql_server)
{
    expect_is("@ init design g.json >o; jq '.Computers += [{Name: \"S\", Network: \"Public\"}] | "
              ".SqlServer = {Computer: \"S\", Databases: [{Name: \"D\"}]} | "
              ".Targets = {D: {Node: \"4h\"}}' g.json >d.json; " ASSESS STEPS,
              0, "reachable sql-cluster\n");
}

/* ---- Power ---- */

#define POWER(failures)                                                                            \
    "@ init design d.json --force --template sql --rooms 2 --target 'SQL Server=99.9%' >o; "       \
    "jq '.Failures = " failures "' d.json >p.json; mv p.json d.json; "
#define POWER_IDS LIST "| jq -c '[.changes[].id | select(startswith(\"power\"))]'"

Test(remedies, backup_power_returns_frequent_power_failures_to_the_default)
{
    expect_is(POWER("{SitePower: {Every: \"exponential(30d)\"}}") ASSESS "--save s.json " STEPS, 0,
              "reachable power\n");
    expect_is("jq -c .Failures s.json", 0, "{\"SitePower\":{}}\n");
    expect_is(ASSESS "--forbid power --width 900 | grep -o 'Not tried.*UPS\\|out of reach'", 0,
              "out of reach\n");
}

Test(remedies, backup_power_is_bought_for_each_place_that_lacks_it)
{
    expect_is(POWER("{SitePower: {Every: \"exponential(2y)\"}}") POWER_IDS, 0, "[]\n");
    expect_is(POWER("{\"RoomFailure of Room A\": {Observed: \"200 in 2y\"}}") POWER_IDS, 0,
              "[\"power\"]\n");
    expect_is(POWER("{SitePower: {Every: \"exponential(30d)\"}, \"RoomFailure of Room A\": "
                    "{Every: \"exponential(30d)\"}}") POWER_IDS,
              0, "[\"power:2\"]\n");
}

#define CHEAPER                                                                                    \
    "--width 900 >o; grep -c 'Purchases without a price may be cheaper: .*(mirror)' o; test -s o"

Test(remedies, a_purchase_without_a_price_is_named_only_if_it_could_replace_one_with)
{
    expect_is("@ init design d.json --template sql --target 'SQL Server=99.965%' >o; " ASSESS
              "--price controller=6000 " CHEAPER,
              0, "1\n");
    expect_is(ASSESS "--target 'SQL Server=99.9%' --price power=3000 "
                     "--set 'Failures.SitePower.Every=exponential(30d)' " CHEAPER,
              0, "0\n");
}
