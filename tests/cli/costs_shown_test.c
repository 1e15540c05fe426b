/* Every command that recommends equipment says what it costs, by the same prices. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define PORT                                                                                       \
    "@ init design --template xprotect --sites 2 --sql availability-group --witness-in A "         \
    "--control-room B --target 'Log in=site 10m' | jq '.Costs = {witness: \"EUR 800\", node: "     \
    "\"EUR 7,000\"}' >d.json; "

Test(costs_shown, a_witness_has_its_price_in_any_place)
{
    expect_has(PORT "@ assess d.json --list --width 900 | grep witness-place", 0, "EUR 800");
    expect_has(
        "@ assess d.json --list --width 900 --set Costs.witness-place=300 --price witness=900 | "
        "grep witness-place",
        0, "EUR 300");
}

Test(costs_shown, a_review_prices_its_advice_in_the_document)
{
    expect_is(PORT "@ check d.json --report r.md >o; grep -c 'to a third place (EUR 800)' r.md", 0,
              "2\n");
}

#define CLUSTER_AND_PAIR                                                                           \
    "@ init design --template xprotect | jq '.Costs = {\"shared-storage\": \"20000\", "            \
    "\"heartbeat-network\": \"400\", \"failover-licence\": \"EUR 4,500\"}' >a.json; @ init "       \
    "design b.json --template failover-pair >o; "

Test(costs_shown, a_comparison_prices_the_equipment_that_differs)
{
    expect_has(CLUSTER_AND_PAIR
               "@ compare a.json b.json --years 20 --width 900 | tr -s ' ' | tee o",
               0, "shared storage (EUR 20,000), heartbeat network (EUR 400) EUR 20,400\n");
    expect_has("cat o", 0, "failover licence (EUR 4,500) EUR 4,500\nB: If the network fails, both");
}

Test(costs_shown, an_owned_design_needs_no_equipment)
{
    expect_has(CLUSTER_AND_PAIR
               "jq '.Assessment.Owned = true' a.json >c.json; @ compare c.json b.json "
               "--years 20 --width 900 | grep -A1 'Extra equipment'",
               0, " none\n");
}

Test(costs_shown, a_choice_names_the_edition_that_it_changes)
{
    expect_has(
        "@ init design d.json --template xprotect --nodes N1 --cameras 50 --target 'Log in=99%' "
        ">o; @ compare d.json --architectures --years 20",
        0, "Express instead of Enterprise");
}

Test(costs_shown, a_sweep_that_misses_its_target_points_to_assess)
{
    expect_has("@ init design d.json --template sql --target 99.9999% >o; @ sweep d.json --vary "
               "OperatorReaction=10m,2h --years 200",
               0, "at what cost: clustersim assess");
}

Test(costs_shown, the_cheaper_design_is_chosen_if_it_surely_meets_the_targets)
{
    expect_has(
        "@ init design a.json --nodes VMS --template xprotect --target Recording=99.5% >o; @ "
        "init design b.json --nodes VMS --template xprotect --standby-pool 1 >o; @ compare "
        "a.json b.json --years 500",
        0, "Choose design A. It meets all targets, and costs less.");
}

Test(costs_shown, no_purchase_is_promised_to_meet_a_target_that_some_runs_miss)
{
    expect_is(
        "@ init design d.json --template xprotect --hosts 2 --hypervisor hyper-v "
        "--recording-servers 4 --hot-standbys 2 --cameras 400 --target Recording=1m >o; @ run "
        "d.json --fault 'PowerLoss REC3' --json | jq -c '[.. | objects | select(.targetsFixed > "
        "0) | .id | split(\":\")[0]] | unique'",
        0, "[\"hot-standby\"]\n");
}

Test(costs_shown, rivals_are_also_shown_with_the_free_setting_of_the_choice)
{
    expect_has(
        "@ init design d.json --template xprotect --target 'Log in=99.95%' >o; @ compare d.json "
        "--architectures --years 1000 --report r.md >o; grep '^| With an optional change' r.md",
        0, "| met in");
}

Test(costs_shown, hosts_and_recording_servers_are_equipment)
{
    expect_has(
        "@ init design a.json --template xprotect --hosts 2 >o; @ init design b.json --template "
        "xprotect --hosts 3 --recording-servers 2 >o; @ compare a.json b.json --years 20 --set "
        "Costs.node=7000",
        0, "14,000");
}

#define EASY_TARGET "@ init design a.json --template xprotect --target 'Log in=99%' >o; "

Test(costs_shown, a_free_change_is_not_dearer)
{
    expect_has(EASY_TARGET "@ compare a.json --set Costs.Repair=0 --with "
                           "Failures.StorageFailure.Repair=1m --years 500",
               0, "Choose design B");
}

Test(costs_shown, amounts_in_two_currencies_are_not_compared)
{
    expect_has(
        EASY_TARGET
        "jq '.Costs = {\"shared-storage\": \"EUR 9000\", \"heartbeat-network\": \"EUR 400\"}' "
        "a.json >c.json; @ init design --template failover-pair --target 'Log in=99%' | jq '.Costs "
        "= {\"failover-licence\": \"DKK 30000\"}' >b.json; @ compare c.json b.json --years 500",
        0, "Choose design B");
}

Test(costs_shown, an_amount_stays_on_the_line_of_its_currency)
{
    expect_status(
        PORT "for w in $(seq 60 90); do @ check d.json --width $w; done >o; grep -q 'EUR 800' o "
             "&& ! grep 'EUR$' o",
        0);
}

Test(costs_shown, a_target_that_more_money_meets_is_out_of_reach_for_the_budget)
{
    expect_has(
        "@ init design d.json --template xprotect --target 'Log in=99.97%' >o; @ assess d.json "
        "--years 200 --budget 100 --price controller=5000 --price mirror=19000 --price "
        "node=8000 --price shared-storage=14000 --price failover-licence=5000 --width 900",
        1, "out of reach for 100 in this architecture");
}

Test(costs_shown, a_planned_witness_that_moves_is_bought_once)
{
    expect_is(PORT
              "@ compare d.json --architectures --years 20 --json | jq -c '.architectures.ways[] "
              "| select(.id == \"availability-group\") | [.improvements[].id, .cents]'",
              0, "[\"witness-place\",780000]\n");
}

#define OF_GROUP                                                                                   \
    " --years 20 --json | jq -c '.architectures.ways[] | select(.id == \"availability-group\") | " \
    "[.improvements[].id, .cents]'"

Test(costs_shown, the_price_shown_is_enough_as_a_budget)
{
    expect_is(PORT "@ compare d.json --architectures --budget 7800" OF_GROUP, 0,
              "[\"witness-place\",780000]\n");
}

Test(costs_shown, a_move_with_a_price_of_its_own_is_paid)
{
    expect_is(PORT "@ compare d.json --architectures --price witness-place=800" OF_GROUP, 0,
              "[\"witness-place\",860000]\n");
}

Test(costs_shown, a_symbol_is_the_same_currency_as_its_code)
{
    expect_has(
        EASY_TARGET
        "jq '.Costs = {\"shared-storage\": \"EUR 9000\", \"heartbeat-network\": \"EUR 400\"}' "
        "a.json >c.json; @ init design --template failover-pair --target 'Log in=99%' | jq '.Costs "
        "= {\"failover-licence\": \"30000 €\"}' >b.json; @ compare c.json b.json --years 500",
        0, "Choose design A");
}

#define MUSEUM                                                                                     \
    "@ init design --template xprotect --rooms 2 --witness-in B --control-room A --target 'Log "   \
    "in=99.97%' --target 'Log in=room 10m' | jq '.Costs = ({node: 8500, \"shared-storage\": "      \
    "16000, mirror: 21000, \"mirror-witness\": 900, witness: 900, \"heartbeat-network\": 450, "    \
    "\"hypervisor-ha\": 3000, \"failover-licence\": 5200, \"sql-licence:Standard\": 3800, "        \
    "\"sql-licence:Enterprise\": 28000} | map_values(tostring))' >d.json; "

Test(costs_shown, a_target_that_no_server_can_meet_buys_nothing)
{
    expect_has(MUSEUM
               "@ compare d.json --architectures --json >r.json; jq .architectures.choice r.json",
               0, "failover-pair");
    expect_has("@ assess d.json --json | jq .architecture.id", 0, "failover-pair");
    expect_is("jq -c '.architectures.ways[] | select(.id == \"failover-pair\") | "
              "[.improvements[].id]' r.json",
              0, "[\"monitoring\"]\n");
    expect_is("jq '.architectures.ways[] | select(.present).cents' r.json", 0, "5155000\n");
}

Test(costs_shown, a_free_variant_that_meets_the_same_targets_is_named)
{
    expect_has(
        "@ init design d.json --template xprotect --storage iscsi --target 'Log in=99.93%' "
        "--target 'Log in=server 3m' >o; @ compare d.json --set Costs.controller=4200 --with "
        "'Storage.Controllers=[A,B]' --with Monitoring.Action=Restart --years 2000 --width 900 "
        "| tee o",
        0, "C costs less, and meets the same targets");
    expect_has("grep '^ *C: ' o", 0, "Missed: Log in, outages up to 3 min (server failure)\n");
}
