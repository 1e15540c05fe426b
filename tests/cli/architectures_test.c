/* tests/cli/architectures_test.c: `compare --architectures`, and architectures in `assess`. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define SERVER   "@ init design d.json --template xprotect --nodes S >o; "
#define CLUSTER  "@ init design d.json --template xprotect --hosts 2 >o; "
#define COMPARE  "@ compare d.json --architectures --years 100 --jobs 1 "
#define ASSESS   "@ assess d.json --years 100 --jobs 1 "
#define CHOICE   "--json | jq -c '.architectures | [.choice, .reason, .closeCalls[0].measure]'"
#define TWO_WAYS "--forbid shared-storage --forbid witness "

Test(architectures, the_cheapest_way_that_meets_the_targets_is_chosen)
{
    expect_is(SERVER COMPARE "--target 'Log in=99.5%' " CHOICE, 0,
              "[\"single-server\",\"price\",null]\n");
    expect_has(COMPARE "--target 'Log in=99.97%' --price architecture:failover-pair=9000 --price "
                       "architecture:cluster=8000 --price mirror=500 --price monitoring=1 " CHOICE,
               0, "[\"cluster\",\"price\",\"time between ");
}

Test(architectures, a_small_lead_is_not_paid_for)
{
    expect_has(SERVER "@ compare d.json --architectures " CHOICE, 0, "[\"failover-pair\",\"tie\",");
}

Test(architectures, the_first_screen_has_the_design_as_it_is_and_the_changes_of_the_choice)
{
    expect_is(SERVER COMPARE
              "--width 900 >s; grep -c -e '^Choose a' -e '^  As designed .* hardware "
              "failure' -e '^  Failover pair .*Express' -e '^   *Monitor the services' s",
              0, "4\n");
}

#define MONITORED                                                                                  \
    "--target 'Log in=99.975%' --price node=9000 --price monitoring=500 --price "                  \
    "failover-licence=6000 --price shared-storage=20000 --price sql-licence=8000 "

Test(architectures, both_commands_choose_the_same_way_for_the_same_price)
{
    expect_is(SERVER COMPARE MONITORED "--json | jq -c '.architectures | .choice as $c | .ways[] | "
                                       "select(.id == $c) | [.id, .price]'",
              0, "[\"failover-pair\",\"15,500\"]\n");
    expect_is(ASSESS MONITORED "--json | jq -c '.architecture | [.id, .price]'", 0,
              "[\"failover-pair\",\"15,500\"]\n");
}

Test(architectures, one_server_is_not_made_virtual_under_its_own_name)
{
    expect_is(SERVER COMPARE "--target 'Log in=99.97%' --forbid witness --json | jq -c "
                             "'.architectures.ways[0] | [.id, .targets[0].result]'",
              0, "[\"single-server\",\"missed\"]\n");
}

#define TIMES "--json | jq -c '[.architectures.ways[] | "

Test(architectures, given_times_reach_the_servers_of_all_ways_or_of_none)
{
    expect_is(
        "@ init design d.json --template xprotect --target 'Log in=99%' >o; " COMPARE
        "--set 'Groups[SQL Server].Resources[SQL Server].OnlineTime=5m' --forbid witness " TIMES
        ".patching.outage_us > 300e6] | unique'",
        0, "[true]\n");
    expect_is(COMPARE TWO_WAYS "--set Failures.ComputerHardware.Repair=30d " TIMES
                               ".downtimeYear_us < 6 * 3600e6] | unique'",
              0, "[true]\n");
}

Test(architectures, a_third_node_is_bought_with_its_edition_where_failures_overlap)
{
    expect_is(
        "@ init design d.json --template xprotect --target 'Log in=99.98%' >o; @ compare d.json "
        "--architectures --forbid witness --forbid failover-licence --forbid hypervisor-ha "
        "--set 'Failures.ServerHardware={Every:exponential(3y),Repair:14d}' --json | jq -c "
        "'.architectures.ways[] | select(.present) | [.targets[0].result, .edition, "
        "([.purchases[], .improvements[] | .id | select(startswith(\"sql\"))])]'",
        0, "[\"undecided\",\"Enterprise\",[\"sql-licence:Enterprise\"]]\n");
}

#define GROUP "@ init design d.json --template xprotect --sql availability-group "
#define PARTS                                                                                      \
    "--price node=7 --price witness=1 --price heartbeat-network=1 --price shared-storage=15 "      \
    "--price sql-licence:Enterprise=40 "

Test(architectures, another_node_of_a_group_gets_a_replica)
{
    expect_is(GROUP "--target 'Log in=99.98%' >o; @ assess d.json "
                    "--forbid architecture --save s.json --set "
                    "'Failures.ServerHardware={Every:exponential(1y),Repair:3d}' >o; "
                    "jq -c '[.Nodes, .SqlServer.AvailabilityGroups[0].Replicas | length]' s.json",
              0, "[3,3]\n");
}

Test(architectures, a_third_node_of_a_plan_does_not_burden_the_other_cluster)
{
    expect_is(GROUP "--nodes A,B,C --target 'Log in=99%' >o; " COMPARE PARTS
                    "--forbid failover-licence --forbid hypervisor-ha " TIMES
                    "select(.id == \"cluster\") | .price]'",
              0, "[\"23\"]\n");
}

Test(architectures, a_prohibition_covers_what_the_draft_has_not_bought_yet)
{
    expect_is(
        "@ init design d.json --template xprotect >o; " COMPARE
        "--forbid sql-licence:Enterprise --forbid failover-licence --forbid hypervisor-ha " TIMES
        ".id]'",
        0, "[\"single-server\",\"cluster\"]\n");
    expect_is(COMPARE TWO_WAYS "--target 'Log in=99.96%' --json | jq -r .architectures.choice", 0,
              "failover-pair\n");
}

#define LEAN                                                                                       \
    "--forbid architecture:failover-pair --forbid witness --price mirror=22 --price controller=5 " \
    "--price hypervisor-ha=30 --price sql-licence:Standard=4 " PARTS

Test(architectures, a_plan_keeps_only_the_redundancy_that_its_targets_need)
{
    expect_is("@ init design d.json --template xprotect --mirror --target 'Log in=99.958%' "
              ">o; " COMPARE LEAN
              "--json | jq -c '.architectures | [.choice, (.ways[] | select(.present) | .price)]'",
              0, "[\"cluster\",\"32\"]\n");
    expect_has(ASSESS LEAN "--width 900", 0, "omits parts of your plan");
}

Test(architectures, a_rate_of_other_computers_spares_the_servers_of_a_virtual_draft)
{
    expect_is("@ init design d.json --template xprotect --nodes S --hosts 2 --hypervisor-ha "
              ">o; " COMPARE TWO_WAYS "--set Failures.ComputerHardware.Repair=30d " TIMES
              ".downtimeYear_us < 6 * 3600e6] | unique'",
              0, "[true]\n");
}

Test(architectures, the_migration_has_a_price)
{
    expect_has(SERVER COMPARE TWO_WAYS
               "--set Assessment.Owned=true --price architecture=5000 --price "
               "node=9000 --price failover-licence=700 --target 'Log in=99%' " TIMES ".price]'",
               0, "\"14,700\"");
}

#define PRICED_PAIR                                                                                \
    COMPARE TWO_WAYS "--price node=9000 --price failover-licence=700 --price standby=5000 "

Test(architectures, a_budget_also_pays_for_the_parts_of_a_plan)
{
    expect_has(
        "@ init design d.json --template failover-pair --target Recording=99.99% >o; " PRICED_PAIR
        "--budget 100 --width 900",
        0, "9,700 (over budget before any change)");
    expect_is(PRICED_PAIR "--budget 12000 " TIMES ".cents <= 1200000] | all'", 0, "true\n");
    expect_is(PRICED_PAIR "--budget 100 --set Assessment.Owned=true " TIMES ".overBudget] | any'",
              0, "false\n");
    expect_has(
        "@ init design d.json --force --template failover-pair --cameras 900 >o; " PRICED_PAIR
        "--budget 100 --price sql-licence=4000 --width 900",
        0, "even it exceeds the budget of 100");
}

Test(architectures, a_budget_rules_out_a_way_and_a_missing_price_does_not_hide_one)
{
    expect_has(SERVER COMPARE MONITORED TWO_WAYS "--budget 14000 --width 200", 0,
               "15,000 (over budget before any change)");
    expect_has(COMPARE TWO_WAYS "--target 'Log in=99.975%' --budget 15000 --width 900", 0,
               "That leaves 15,000 for its parts without a price: node, failover-licence.");
    expect_has(COMPARE TWO_WAYS "--target 'Log in=99.975%' --budget 0", 0, "Stay with one server");
}

Test(architectures, a_missing_price_of_every_way_does_not_make_the_cheapest_win)
{
    expect_is("@ init design d.json --template xprotect --nodes S --cameras 900 >o; " COMPARE
              "--target 'Log in=server 5m' --price node=9000 --budget 20000 --json | jq -r "
              ".architectures.choice",
              0, "failover-pair\n");
}

Test(architectures, a_large_system_gets_no_express_edition)
{
    expect_is("@ init design d.json --template xprotect --cameras 2000 >o; " COMPARE TWO_WAYS
              "--json | jq -c '[.architectures.ways[].edition] | unique'",
              0, "[\"Standard\"]\n");
}

Test(architectures, a_way_that_does_not_fit_has_a_reason)
{
    expect_has(
        SERVER COMPARE "--set 'XProtect.Product=XProtect Professional+' --width 900", 0,
        "Not compared: a cluster with shared storage and a cluster with an availability group, "
        "because the design lacks a requirement (CHK-XP-PRODUCT");
    expect_has(
        COMPARE
        "--forbid architecture --report r.html --report r.json --report r.svg --report r.csv",
        0, "No other architecture could be compared.");
}

Test(architectures, designs_are_saved_and_never_replaced)
{
    expect_is(SERVER COMPARE TWO_WAYS "--save-designs w --report r.md >o; ls w; grep -c 'w/' r.md",
              1, "failover-pair.json\nsingle-server.json\n0\n");
    expect_says("echo mine >w/single-server.json; " COMPARE "--save-designs w", 2,
                "would replace w/single-server.json");
    expect_is("cat w/single-server.json", 0, "mine\n");
}

Test(architectures, a_report_does_not_take_the_place_of_a_saved_design)
{
    expect_says(SERVER "mkdir w; " COMPARE "--save-designs w --report ./w/cluster.json", 2,
                "--report and --save-designs cannot both write");
    expect_is("ls w | wc -l", 0, "0\n");
}

#define GATE "@ compare d.json --architectures --years 20 --jobs 1 --require-targets " TWO_WAYS

Test(architectures, the_exit_status_follows_the_table)
{
    expect_has(SERVER GATE "--target 'Log in=software 470m'", 1, "No architecture meets");
    expect_says(GATE "--target 'Log in=99%' --target 'Log in=room 5m'", 4, "is not tested");
    expect_has(GATE "--target 'Log in=99%'", 0, "1 of 1");
}

Test(architectures, a_split_brain_puts_data_at_risk_in_one_room_too)
{
    expect_is(SERVER COMPARE TWO_WAYS
              "--json | jq -c '.architectures.ways[1].dataAtRisk | [.fault, .loss_us]'",
              0, "[\"SplitPair\",86400000000]\n");
    expect_is("@ init design --template xprotect --mirror | @ compare - --architectures --years 4 "
              "--forbid architecture --json | jq -c '[.architectures.ways[].dataAtRisk.fault]'",
              0, "[null]\n");
}

Test(architectures, invalid_input_is_refused)
{
    expect_says(CLUSTER COMPARE "d.json", 2, "expected one design, found 2");
    expect_says(COMPARE "--with Title=x", 2, "--with cannot be used with --architectures");
    expect_says(COMPARE "--forbid architecture:clustre", 2, "architecture:cluster");
    expect_says(COMPARE "--set Failures.Defaults=false", 2, "no failure of the design has a rate");
    expect_says(COMPARE "--forbid failover-pair", 2, "architecture:failover-pair");
    expect_says(COMPARE "--service cluster", 2, "not every architecture has it");
    expect_says(COMPARE "--price 'architecture:cluster=EUR 1' --price 'failover-licence=USD 1'", 2,
                "the same currency");
    expect_says("@ compare d.json d.json --price node=1", 2, "--price requires --architectures");
    expect_says("@ init design | @ compare - --architectures", 2,
                "needs a design with an XProtect");
}

#define FAST  "--target 'Log in=server 270s' "
#define OTHER "--json | jq -c '[.verdict, (.architecture | .id, .reason, .price)]'"

Test(architectures, assess_changes_it_if_nothing_else_meets_a_target)
{
    expect_is(SERVER ASSESS FAST "--save-architecture other.json " OTHER, 0,
              "[\"out of reach\",\"failover-pair\",\"meets more\",null]\n");
    expect_has("@ assess other.json --years 100 --quiet", 0, "meets");
    expect_has(ASSESS FAST "--forbid architecture:failover-pair " OTHER, 0, "\"meets more\"");
    expect_has(ASSESS FAST "--forbid failover-licence --forbid shared-storage --json | jq -r "
                           "'.architecture.purchases[].id'",
               0, "sql-licence:Enterprise");
    expect_has(ASSESS FAST "--forbid architecture --save-architecture none.json --width 200", 1,
               "none.json was not written");
}

#define MIRROR_ONLY                                                                                \
    "--target 'Log in=99.965%' --forbid controller --forbid node --forbid switch --price "         \
    "'mirror=EUR 18,000' --set Assessment.Owned=true "

Test(architectures, assess_names_the_risk_of_a_pair_and_guesses_no_cost)
{
    expect_has(CLUSTER ASSESS "--target 'Log in=99.96%' --width 900 --details >o; tr -s ' ' <o", 0,
               "Standard 5 purchases and work 1 of 1\n Failover pair, 1 change Express 2 purchases "
               "and work 1 of 1\n");
    expect_has("cat o", 0, "both servers may become active and lose changes");
}

Test(architectures, assess_changes_it_if_that_is_cheaper)
{
    expect_is(CLUSTER ASSESS MIRROR_ONLY "--price architecture:failover-pair=6000 " OTHER, 0,
              "[\"reachable\",\"failover-pair\",\"cheaper\",\"EUR 6,000\"]\n");
    expect_has(ASSESS MIRROR_ONLY
               "--price architecture:failover-pair=6000 --json | jq .architecture.headline",
               0, "A failover pair costs less.");
    expect_is(ASSESS MIRROR_ONLY "--price architecture:failover-pair=6000 --width 900 | grep -A2 "
                                 "'From the present installation' | grep -o 'EUR [0-9,]*'",
              0, "EUR 18,000\nEUR 6,000\n");
    expect_is(ASSESS MIRROR_ONLY "--price architecture:failover-pair=20000 " OTHER, 0,
              "[\"reachable\",\"availability-group\",\"unpriced\",null]\n");
}

#define PRICES "--price node=9000 --price shared-storage=20000 --price hypervisor-ha=5000 "

Test(architectures, remedies_cost_what_the_same_parts_of_a_way_do)
{
    expect_has(SERVER ASSESS PRICES "--list --json | jq -r '.changes[] | .id + \" \" + .price'", 0,
               "virtual-machine 34,000");
    expect_lacks(ASSESS PRICES "--list --width 300", 0, "standby:1", "not used");
    expect_is("@ init design v.json --template failover-pair --rooms 2 --hosts 2 >o; @ assess "
              "v.json " PRICES
              "--list --json | jq -c '.changes[] | select(.id == \"hypervisor-ha\") "
              "| [.price, any(.set[]; test(\"Room A\"))]'",
              0, "[\"25,000\",true]\n");
}

#define PAIR "@ init design d.json --template failover-pair "

Test(architectures, a_pair_in_two_rooms_is_protected_for_a_data_loss_target)
{
    expect_has(PAIR "--rooms 2 --target 'Configuration=data loss 15m' >o; " COMPARE
                    "--forbid architecture --width 900",
               0, "1 of 1");
    expect_has(ASSESS "--forbid architecture --width 900", 1, "it is met",
               "as a second heartbeat network");
}

Test(architectures, the_present_way_loses_its_external_sql_server_too)
{
    expect_has(PAIR "--sql outside --target 'Log in=server 5m' >o; " COMPARE "--width 900", 0,
               "Run SQL Server on both nodes of the pair");
    expect_has(COMPARE "--forbid pair-sql", 0, "Choose a cluster");
    expect_says(COMPARE "--forbid architecture:failover-pair", 2, "present architecture");
}

#define CHANGES_OF(way)                                                                            \
    "--json | jq -c '.architectures.ways[] | select(.id == \"" way "\") | "                        \
    "[.edition, any(.improvements[]; .id == \"try:1\")]'"

Test(architectures, own_changes_are_tried_with_the_least_edition)
{
    expect_is("@ init design d.json --template xprotect >o; " COMPARE
              "--target 'Log in=99.98%' --forbid mirror --forbid controller "
              "--try 'Second controller: Storage.Controllers=[A,B]' " CHANGES_OF("cluster"),
              0, "[\"Standard\",true]\n");
}

#define DATABASES "SqlServer.AvailabilityGroups[0].Databases="
#define BASIC_GROUP                                                                                \
    COMPARE "--target 'Log in=99.95%' --price sql-licence:Standard=4000 "                          \
            "--price sql-licence:Enterprise=15000 --set '" DATABASES "[Surveillance]' "
#define REVISED                                                                                    \
    "--json | jq -c '.architectures.ways[] | select(.id == \"availability-group\") | "             \
    "[.edition, .improvements[].id, .price]'"

Test(architectures, a_change_that_needs_the_users_edition_is_bought_with_it)
{
    expect_is(GROUP ">o; " BASIC_GROUP REVISED, 0,
              "[\"Enterprise\",\"sql-licence:Enterprise\",\"ag-database:AG1\",\"15,000\"]\n");
    expect_has(BASIC_GROUP "--width 300", 0, "As designed: The design review finds 2 errors");
    expect_is(BASIC_GROUP "--forbid sql-licence:Enterprise " REVISED, 0,
              "[\"Standard\",\"4,000\"]\n");
    expect_is(BASIC_GROUP "--forbid ag-database --price try:1=100 --try 'All: " DATABASES
                          "[Surveillance,Surveillance_IDP,SurveillanceLogServerV2]' " REVISED,
              0, "[\"Enterprise\",\"sql-licence:Enterprise\",\"try:1\",\"15,100\"]\n");
}

Test(architectures, a_clustered_instance_in_place_of_express_needs_a_licence)
{
#define SQL_CLUSTER "--list --json | jq -c '.changes[] | select(.id == \"sql-cluster\") | .price'"
    expect_is("@ init design d.json --template xprotect --sql outside >o; " ASSESS
              "--set SqlServer.Edition=Express --price sql-cluster=100 "
              "--price sql-licence:Standard=4000 " SQL_CLUSTER,
              0, "\"4,100\"\n");
    expect_has(ASSESS "--set SqlServer.Edition=Express --price sql-cluster=100 --list --width 200",
               0, "100 + 1 unpriced");
    expect_is(COMPARE
              "--target 'Log in=99.99%' --json | jq -c '.architectures.ways[] | "
              "select(.present) | [.edition, any(.improvements[]; .id == \"sql-cluster\")]'",
              0, "[\"Standard\",true]\n");
}

Test(architectures, the_outage_after_a_server_failure_is_that_of_the_worst_workstation)
{
#define OUTAGES "--json | jq '[.architectures.ways[].serverFailure.outage_us]'; "
    expect_is("@ init design d.json --template xprotect --sites 2 --control-room A,B >o; { " COMPARE
                  OUTAGES COMPARE "--service 'Log in, Smart Client OPS1' " OUTAGES COMPARE
              "--service 'Log in, Smart Client OPS2' " OUTAGES
              "} | jq -sc 'transpose | [all(.[0] == max), any(.[1] != .[2])]'",
              0, "[true,true]\n");
}

Test(architectures, a_missing_price_does_not_favour_the_dearest_way)
{
    expect_is(PAIR "--target 'Log in=server 5m' >o; " COMPARE
                   "--price node=9000 --price sql-licence:Enterprise=30000 --price witness=500 "
                   "--price heartbeat-network=500 --width 900 >s; "
                   "grep -c -e '^Stay with a failover pair' -e 'Get these prices first: .*failover-"
                   "licence' -e 'Virtual server  *0 of 1' s",
              0, "3\n");
}

Test(architectures, a_virtual_machine_in_two_rooms_buys_the_mirror_of_its_way)
{
    expect_has("@ init design d.json --nodes S --rooms 2 >o; " ASSESS PRICES
               "--price mirror=7000 --list --json | jq -r '.changes[] | .id + \" \" + .price'",
               0, "virtual-machine 41,000");
    expect_is(COMPARE PRICES
              "--price mirror=7000 --forbid witness --forbid failover-licence "
              "--target 'Log in=99%' --width 900 >s; "
              "grep -c -e '^  Virtual server .* 41,000' -e 'second server is in Room B' s",
              0, "2\n");
    expect_has(ASSESS
               "--forbid mirror --list --json | jq -r '.changes[] | .id + \" \" + .excluded'",
               0, "virtual-machine forbidden");
}

Test(architectures, the_list_of_changes_has_the_parts_of_all_ways)
{
    expect_is(SERVER ASSESS "--list --json | jq -c '[.architectureParts[].priceKey][-3:]'", 0,
              "[\"failover-licence\",\"sql-licence:Standard\",\"sql-licence:Enterprise\"]\n");
    expect_is(ASSESS "--list --json | jq -c '[.architectureParts[].title][:2]'", 0,
              "[\"server\",\"disks for one server\"]\n");
    expect_is("@ init design | @ assess - --list --json | jq -c .architectureParts", 0, "[]\n");
}

Test(architectures, a_third_node_has_its_price)
{
    expect_has("@ init design d.json --template xprotect --nodes A,B,C >o; " COMPARE
               "--forbid architecture --price node=1000 --width 900",
               0, "2,000 + 3 unpriced");
}

Test(architectures, no_way_helps_operators_who_fail_with_their_room)
{
    expect_is(
        PAIR
        "--rooms 2 --control-room B --target 'Log in=room 10m' >o; " COMPARE TWO_WAYS
        "--width 900 | grep -o -e 'Still missed' -e 'operators work in Room B' | xargs echo said:",
        0, "said: operators work in Room B\n");
}

/* With two places, a checker shares one with a node, and the design review warns of that. */
#define ACCEPT_CHECKER                                                                             \
    "jq '.Accepted = {\"CHK-PAIR-CHECKER\": \"No third place\"}' d.json >e; mv e d.json; "

Test(architectures, a_pair_gets_its_checker_in_the_room_of_the_operators)
{
    expect_has(PAIR "--rooms 2 --control-room B --target 'Log in=room 10m' --target "
                    "'Configuration=data loss 1h' >o; " ACCEPT_CHECKER COMPARE
                    "--forbid architecture --save-designs w",
               0, "1 of 2");
    expect_is(
        "jq -r '.ManagementServerFailover.SplitBrainChecker as $c | .Computers[] | select(.Name "
        "== $c) | .FaultDomain' w/failover-pair.json",
        0, "Room B\n");
}

Test(architectures, the_table_of_targets_breaks_no_word)
{
    expect_has(SERVER COMPARE TWO_WAYS
               "--target 'Log in=99.9%' --target 'Configuration=data loss 1h' --details --width 80 "
               "| grep -A1 '^  Configuration ' | grep -o '^  (data loss 1 h)'",
               0, "(data loss 1 h)");
}

Test(architectures, one_of_two_control_rooms_survives_the_loss_of_a_room)
{
    expect_has(PAIR "--rooms 2 --control-room A,B --target 'Log in=room 10m' >o; " COMPARE
                    "--forbid architecture --width 900",
               0, "1 of 1");
}

#define LOSS "--target 'Configuration=data loss 1h' "
#define CHECKERS                                                                                   \
    "--forbid architecture --width 900 >o; grep -cE '^  (Changes)?   *[A-Z].*split-brain "         \
    "checker' o; test -s o"

Test(architectures, a_pair_gets_a_checker_only_if_it_then_misses_fewer_limits)
{
    expect_is(PAIR "--racks 2 " LOSS ">o; " ACCEPT_CHECKER COMPARE CHECKERS, 0, "1\n");
    expect_is("rm d.json; " PAIR "--rooms 2 --target 'Log in=room 10m' " LOSS
              ">o; " ACCEPT_CHECKER COMPARE CHECKERS,
              0, "0\n");
}

/* Only the virtual server needs monitoring for this target. It must not win cases by that. */
Test(architectures, equals_contend_with_the_same_free_settings)
{
    expect_is(SERVER COMPARE "--target 'Log in=99.968%' --price architecture:failover-pair=5000 "
                             "--price architecture:virtual-server=6000 --price mirror=500 --price "
                             "controller=500 --json | "
                             "jq -c '.architectures | [.choice, .chance > 0.95]'",
              0, "[\"failover-pair\",true]\n");
}

#define OWN_DISKS "Availability group: The servers must leave the shared data"

Test(architectures, a_way_that_leaves_the_shared_datastore_says_so)
{
    expect_has("@ init design d.json --template xprotect --hosts 2 --hypervisor-ha --storage iscsi "
               "--target 'Log in=5m' >o; " COMPARE "--width 900",
               0, OWN_DISKS);
    expect_lacks("rm d.json; " CLUSTER COMPARE "--target 'Log in=5m' --width 900", 0,
                 "Availability group", OWN_DISKS);
}

#define PAIR_BUYS                                                                                  \
    "--set Assessment.Owned=true --json | jq -c '.architectures.ways[] | "                         \
    "select(.id == \"failover-pair\") | [.purchases[].id]'"

Test(architectures, servers_that_leave_a_datastore_buy_disks_or_hardware)
{
    expect_is("@ init design d.json --template xprotect --hosts 2 --hypervisor-ha --storage iscsi "
              "--target 'Log in=5m' >o; " COMPARE PAIR_BUYS,
              0, "[\"local-disks:2\",\"failover-licence\",\"architecture:failover-pair\"]\n");
    expect_is(COMPARE "--set 'Computers[BACKUP1].FaultDomain=HOST1' " PAIR_BUYS, 0,
              "[\"node:2\",\"failover-licence\",\"architecture:failover-pair\"]\n");
    expect_is("rm d.json; " CLUSTER COMPARE "--target 'Log in=5m' " PAIR_BUYS, 0,
              "[\"failover-licence\",\"architecture:failover-pair\"]\n");
}

Test(architectures, a_choice_with_more_downtime_names_its_reason)
{
    expect_has("@ init design d.json --template xprotect --sites 2 --routes 2 --control-room A,B "
               "--target 'Log in=3m' >o; " COMPARE "--width 900",
               0, "This one misses after the fewest types of failure.");
}

Test(architectures, assess_points_to_those_that_exceed_the_budget)
{
    expect_has(SERVER ASSESS
               "--target 'Log in=4h' --budget 8000 --price architecture=50000 --price "
               "node=9000 --price hypervisor-ha=7000 --width 900",
               1, "Other architectures may do more for the money");
}

#define OWNED_PAIR                                                                                 \
    COMPARE "--set Assessment.Owned=true --target 'Log in=99.96%' --budget 15000 --forbid "        \
            "witness --forbid shared-storage --price node=7000 --price failover-licence=3000 "     \
            "--width 900 "

Test(architectures, the_price_that_is_asked_for_adds_to_those_of_the_parts)
{
    expect_has(SERVER OWNED_PAIR, 0,
               "That leaves 5,000 for its parts without a price: architecture.");
    expect_has(OWNED_PAIR "--price architecture:failover-pair=4000", 0,
               "Server, failover licence, at one price for the whole architecture (4,000)\n");
}

Test(architectures, a_choice_that_leaves_recording_unprotected_says_so_in_its_reason)
{
    expect_has(
        "@ init design d.json --template xprotect --nodes S --recording-servers 2 --target 'Log "
        "in=99.9%' --target 'Recording=server 5m' >o; " COMPARE
        "--forbid standby --forbid hot-standby --width 900",
        0, "all targets except those for recording");
}

Test(architectures, a_virtual_machine_for_an_owned_server_costs_the_migration_too)
{
    expect_has(SERVER ASSESS
               "--set Assessment.Owned=true --target 'Log in=server 30m' --forbid "
               "architecture:failover-pair --forbid witness --price node=1000 --price "
               "shared-storage=200 --price hypervisor-ha=30 --price architecture=4 "
               "--width 900 | grep -o 'with high availability  .*1,23.$'",
               0, "1,234\n");
}

Test(architectures, a_document_names_missing_prices_by_title)
{
    expect_is(SERVER COMPARE TWO_WAYS "--target 'Log in=99.975%' --budget 15000 --report r.md >o; "
                                      "grep -o 'parts without a price: [^.]*' r.md",
              0, "parts without a price: server; failover licence\n");
}
