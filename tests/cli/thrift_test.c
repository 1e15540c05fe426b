/* Advice uses what is free or already there before it buys, and says what is cheaper. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define INIT "@ init design d.json --force "
#define WIDE " --width 900"

Test(thrift, a_reserved_standby_is_shared_before_another_is_bought)
{
    expect_status(
        INIT "--template xprotect --recording-servers 3 --failover-recording-servers 1 --target "
             "'Recording=node 5m'",
        0);
    expect_is("@ assess d.json --years 20 --save e.json" WIDE
              " | grep '^  [0-9]  ' | tr -s ' '; echo end",
              0,
              " 1 Share FOREC1 with the recording servers that have no standby computer hardware "
              "failures no purchase\nend\n");
    expect_has("@ run e.json --fault 'PowerLoss REC3' --require-targets" WIDE, 0, "FOREC1");
    expect_has("@ run d.json --fault 'PowerLoss REC3'" WIDE, 1, "Recommendation: Share FOREC1");
}

Test(thrift, every_architecture_is_tested_against_a_limit_for_hosts)
{
    expect_is("for start in '--nodes S --hosts 2 --hypervisor-ha' '--hosts 2 --hypervisor-ha' "
              "'--hosts 1'; do " INIT "--template xprotect $start --target 'Log in=host 7m' >o; @ "
              "compare d.json --architectures --years 20" WIDE
              " | grep -o -e 'not tested' -e '^  To buy .*'; done | uniq -c | tr -s ' '",
              0, " 3 To buy Server, failover licence\n");
}

Test(thrift, assess_and_compare_advise_the_same_change_for_an_unlikely_target)
{
    expect_status(INIT "--template failover-pair --target 'Log in=99.97%'", 0);
    expect_is("for command in assess 'compare --architectures --forbid sql-licence --forbid "
              "hypervisor-ha'; do @ $command d.json" WIDE
              " | grep -c '\\(1\\|Changes\\)  *Monitor the services'; done",
              0, "1\n1\n");
    expect_lacks("@ assess d.json --target 'Log in=99%' --years 50", 0,
                 "More: ", "Monitor the services");
}

Test(thrift, a_missing_price_does_not_make_a_node_cheaper_than_a_witness)
{
    expect_status(INIT "--witness none", 0);
    expect_has("@ check d.json --set 'Costs={\"node\":9000}'" WIDE
               " | grep -oE '(Add|Use) a (file share )?witness'",
               0, "witness");
}

Test(thrift, the_price_of_a_mirrors_witness_is_not_called_unused)
{
    expect_status(INIT "--template xprotect --rooms 2 --target 'Log in=99%'", 0);
    expect_has(
        "@ assess d.json --years 20 --set 'Costs={\"mirror-witness\":900,\"storage-path\":5}'" WIDE,
        0, "uses: storage-path.");
}

Test(thrift, a_choice_by_cost_names_the_cheaper_design)
{
    expect_status(INIT "--template sql", 0);
    expect_has("@ init design e.json --template sql --nodes N1,N2,N3 >o; @ compare d.json e.json "
               "--years 100" WIDE,
               0, "A costs less than B.");
}

Test(thrift, an_untried_remedy_leaves_room_for_another)
{
    expect_status(INIT "--template xprotect --hosts 2 --controllers 2 --target 'Log in=host 5m'",
                  0);
    expect_is("@ weak-points d.json --single-only" WIDE " | grep -c 'starts on every node'", 0,
              "1\n");
}

Test(thrift, a_price_that_nothing_adds_up_may_have_another_currency)
{
    expect_status("@ init design d.json --template failover-pair --target 'Log in=99%'", 0);
    expect_has("@ assess d.json --years 20 --set 'Costs={\"standby\":\"EUR "
               "6400\",\"mirror-witness\":\"USD 900\"}'",
               0, "meets its target");
}

Test(thrift, a_new_host_costs_a_server_and_is_bought_once)
{
    expect_status(INIT "--template xprotect --hosts 1 --target 'Log in=host 7m'", 0);
    expect_has("@ assess d.json --years 20 --price node=8000" WIDE, 1, "With 1 change for 8,000,");
    expect_has(
        "@ compare d.json --architectures --years 20 --price node=8000 --price shared-storage=500 "
        "--price heartbeat-network=40 --price sql-licence=3" WIDE " | tr -s ' '",
        0, "Cluster (revised) 8,543 Standard");
}

Test(thrift, check_names_a_purchase_once)
{
    expect_status(INIT "--witness none", 0);
    expect_has("@ check d.json" WIDE, 0, "can stop it. As for no. 1.");
}

Test(thrift, a_campaigns_advice_has_its_price_once)
{
    expect_status(INIT "--template sql", 0);
    expect_status("@ campaign d.json --years 100 --set 'Costs={\"controller\":4321}' --report r.md",
                  0);
    expect_is("echo times: $(grep -o 4,321 r.md | wc -l)", 0, "times: 1\n");
}

Test(thrift, servers_that_sharing_makes_identical_have_one_row)
{
    expect_status(
        INIT "--template xprotect --recording-servers 3 --failover-recording-servers 1 --target "
             "'Recording=node 5m'",
        0);
    expect_has("@ assess d.json --years 20 --report r.md", 1, "Share FOREC1");
    expect_is("grep -c 'until repair.*not simulated' r.md", 1, "0\n");
    expect_has("grep '(+1 similar).*5 min.*until repair' r.md", 0, "1 min 12 s");
}

Test(thrift, a_review_document_names_a_purchase_once_in_its_table)
{
    expect_status(INIT "--witness none", 0);
    expect_has("@ check d.json --report r.md >o; grep '^| ' r.md", 0, "| As for no. 1 |");
}

Test(thrift, a_new_host_is_among_several_servers_to_buy)
{
    expect_status(INIT "--template xprotect --sql outside --hosts 1 --target 'Log in=host 7m'", 0);
    expect_has(
        "@ compare d.json --architectures --years 20 --price node=8000 --price shared-storage=500 "
        "--price heartbeat-network=40 --price sql-licence=90000" WIDE " | tr -s ' '",
        0, "Cluster (revised) 16,540 ");
}

Test(thrift, a_physical_draft_does_not_lose_for_lack_of_hosts)
{
    expect_status(INIT "--template failover-pair --target 'Log in=host 7m'", 0);
    expect_has("@ compare d.json --architectures --years 20" WIDE, 0, "Stay with a failover pair");
}

#define BOTH_NODES_IN_ROOM_A                                                                       \
    "(echo Recorder,Room,Failover server; for n in 1 2 3; do echo A$n,Room A,FO-1; echo B$n,Room " \
    "B,FO-1; "                                                                                     \
    "done) >r.csv; " INIT                                                                          \
    "--recorders r.csv --no-mirror --controllers 2 --target 'Log in=5m' >o; "

Test(thrift, nothing_is_bought_that_a_cheaper_combination_beats)
{
    expect_is(BOTH_NODES_IN_ROOM_A
              "@ assess d.json --years 20 --forbid architecture --target "
              "'Log in=99.9%, 5m, room 5m, software 30d' --target Recording=5m --price node=6000 "
              "--price sql-licence=28000 --price standby=7000 --price mirror=18000 --price "
              "witness=500 --report r.md --report r.json >o; jq -c "
              "'.after.changes | [index(\"node-place\") != null, index(\"node\")]' r.json",
              0, "[true,null]\n");
    expect_is("echo stale: $(grep -c 'only array is in' r.md)", 0, "stale: 0\n");
}

Test(thrift, a_way_names_the_places_that_its_changes_give_the_servers)
{
    expect_has(BOTH_NODES_IN_ROOM_A
               "@ compare d.json --architectures --years 20 --forbid node --forbid "
               "witness --price mirror=9 --details" WIDE " >s; grep -A1 "
               "'^ *Failover pair$' s",
               0, "N1 in Room A, N2 in Room B");
}

Test(thrift, a_way_with_far_more_downtime_is_not_said_to_hang_on_a_price)
{
    expect_status(INIT "--template xprotect --nodes S --target 'Log in=99.9%, 1m'", 0);
    expect_has("@ compare d.json --architectures --years 20 --price node=9000 --price "
               "failover-licence=100 "
               "--forbid shared-storage --forbid witness" WIDE,
               0, "and this one comes closest.\n");
}
