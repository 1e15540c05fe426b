/* Questions that several commands answer, and must answer alike. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define WAYS                                                                                       \
    "@ init design d.json --template xprotect --nodes UNI-VMS --windows 2022 --recording-servers " \
    "5 --cameras 300 --target 'Log in=99.97%' --target 'Log in=server 5m' >o; @ compare d.json "   \
    "--architectures --save-designs w >o; "

Test(one_answer, only_single_failures_rank_designs_by_a_limit)
{
    /* By chance, only the availability group meets an overlap in these years. */
    expect_is(WAYS "@ compare w/availability-group.json w/failover-pair.json --years 2000 --width "
                   "300 | grep -o "
                   "-e 'Missed' -e 'too close to call'",
              0, "too close to call\n");
    /* The virtual server has less downtime in many cases, but always misses the limit. */
    expect_is(
        "@ compare w/availability-group.json w/failover-pair.json w/virtual-server.json --years "
        "2000 --width 300 | grep -o -e 'between .* too close to call' -e 'Choose design .'",
        0, "between A and B is too close to call\n");
}

Test(one_answer, a_bare_amount_has_the_currency_of_the_others)
{
    expect_is(
        "@ init design d.json --template xprotect --controllers 1 >o; "
        "jq '.Costs = {node: \"9k\", standby: \"EUR 7,000\", controller: 6000} | "
        ".Assessment.Budget = 5000' d.json >e.json; "
        "@ check e.json --width 900 | grep -o 'EUR 6,000'; "
        "@ weak-points e.json --single-only --json | grep -o -e 'EUR 6,000' -e 'budget of EUR "
        "5,000' "
        "| LC_ALL=C sort -u",
        0, "EUR 6,000\nEUR 6,000\nbudget of EUR 5,000\n");
}

Test(one_answer, a_rebuilt_cluster_has_its_witness_in_a_third_subnet)
{
    expect_is(
        "for draft in '--witness-in C' '--witness-in A --control-room A,B'; do rm -rf w; "
        "@ init design d.json --force --template xprotect --nodes A1,A2,B1,B2 --sites 2 $draft >o; "
        "@ compare d.json --architectures --years 20 --save-designs w >o; "
        "jq -r .Quorum.Network w/availability-group.json; done",
        0, "Public C\nWitness network 1\n");
}

Test(one_answer, the_other_cluster_keeps_the_settings_of_any_number_of_nodes)
{
    expect_is("for nodes in A1,B1 A1,A2,B1,B2; do rm -rf w; "
              "@ init design --template xprotect --nodes $nodes --sites 2 | "
              "jq '.Cluster.CrossSiteThreshold = 37 | .Groups[].FailoverPeriod = 5 | "
              "(.Groups[].Resources[] | select(.HostRecordTTL)).HostRecordTTL = 45' >d.json; "
              "@ compare d.json --architectures --years 20 --save-designs w >o; "
              "jq -c '[.Cluster | .PreferredSite, .CrossSiteThreshold] + "
              "[.. | .FailoverPeriod?, .HostRecordTTL? | numbers]' w/availability-group.json; done",
              0, "[\"Site A\",37,5,45,5,45]\n[\"Site A\",37,5,45,5,45]\n");
}

#define HOSPITAL                                                                                   \
    "@ init design d.json --template xprotect --sql availability-group --rooms 2 --witness-in A "  \
    "--recording-servers 6 --standby-pool 1 --target 'Log in=room 5m' --target 'Recording=room "   \
    "5m' >o; "
#define WITHIN_BUDGET                                                                              \
    "@ assess d.json --years 20 --forbid architecture --price standby=8000 --budget 39000 "

Test(one_answer, a_price_does_not_make_check_move_a_problem)
{
    expect_has(HOSPITAL "@ check d.json --set Costs.node=8000 --width 900", 0,
               "stops if it fails. Move the witness share");
    expect_has("@ init design --template xprotect --witness none | @ check - --width 900", 0,
               "no witness. Use a file share witness");
}

Test(one_answer, a_purchase_for_a_missed_limit_names_that_failure)
{
    expect_has(HOSPITAL WITHIN_BUDGET "--price witness-place=500 --width 900 | grep ' Add a pool'",
               0, "room failures, but only in part");
}

Test(one_answer, a_document_names_unpriced_changes_by_title)
{
    expect_is(HOSPITAL WITHIN_BUDGET
              "--width 900 --report r.md >o; grep -c 'may not fit: .*Move the witness' r.md",
              0, "1\n");
}

Test(one_answer, the_main_difference_has_the_direction_of_the_total)
{
    expect_is("@ init design a.json --template xprotect --controllers 2 >o; @ init design b.json "
              "--template failover-pair >o; "
              "@ compare a.json b.json --years 1000 --width 900 | grep -o -e ' saves' -e 'Main "
              "difference: [a-z]*'",
              0, " saves\nMain difference: storage\n");
}

Test(one_answer, the_row_that_loses_footage_is_shown)
{
    expect_is(
        "@ init design d.json --template xprotect --recording-servers 2 --hot-standbys 2 "
        "--target 'Log in=99.9%' --target 'Recording=data loss 0s after a server failure' >o; "
        "@ weak-points d.json --single-only --width 900 >s; n=$(sed -n 's/.*See no. "
        "\\([0-9]*\\).*/\\1/p' s); grep -c \"^ *$n  Computer hardware\" s",
        0, "1\n");
}

Test(one_answer, the_page_names_the_designs_of_a_comparison)
{
    expect_has(
        "@ init design d.json >o; @ compare d.json --with Cluster.SameSubnetThreshold=10 --as "
        "Quick --years 20 --json | jq -r '.. | .blocks? // empty | .[].text'",
        0, "Design B: Quick\n");
}

/* No repair takes more than two days, so a longer outage is a role that nothing starts. */
Test(one_answer, no_role_stays_offline_after_an_arbitration)
{
    expect_is(
        "for roles in sql xprotect; do for witness in cloud disk; do "
        "@ init design d.json --force --template $roles --nodes A,B,C --recovery-site --witness "
        "$witness >o; "
        "@ campaign d.json --years 300 --method plain --set Failures.NetworkPause.Every=10d "
        "--json | "
        "jq '[.. | .longest_us? | numbers] | max / 864e8 < 4'; done; done",
        0, "true\ntrue\ntrue\ntrue\n");
}

/* N3 has no vote and holds the witness, so N1 and the owner challenge it at the same instant. */
Test(one_answer, the_winner_of_a_witness_starts_the_losers_role)
{
    expect_has("jq '{design: ., until: \"20m\", changes: {Quorum: {QuorumType: "
               "\"NodeAndCloudMajority\", Network: \"Public\"}, \"Nodes[N3].NodeWeight\": 0, "
               "\"Groups[Cluster Group].OwnerNode\": \"N3\", \"Groups[App].OwnerNode\": \"N2\"}, "
               "actions: [({at: \"10m\", value: 1000000}, {at: \"10m24s\", value: 0}) + {do: "
               "\"LosePackets\", network: .Networks[].Name}]}' " CS_SOURCE_DIR
               "/scenarios/designs/quorum-3.json >s.json; @ run s.json --runs 1",
               0, "App is unavailable for 18 s.");
}

/* If the site returns after forced quorum, the cluster retries more often than the operator
 * decides. */
Test(one_answer, retries_do_not_put_off_a_forced_failover)
{
    expect_is(
        "@ init design d.json --template sql --recovery-site --windows 2022 >o; "
        "@ campaign d.json --years 300 --method plain --set Failures.SitePower.Every=30d --set "
        "OperatorReaction=30m --json | "
        "jq '[.. | .longest_us? | numbers] | max / 864e8 < 4'",
        0, "true\n");
}

Test(one_answer, footage_that_only_overlaps_lose_misses_no_target)
{
    expect_has(
        "@ init design d.json --template xprotect --recording-servers 2 --hot-standbys 2 "
        "--target 'Recording=data loss 60s after a server failure' >o; "
        "@ campaign d.json --years 1000 --set 'Failures.ComputerHardware.Every=exponential(1y)' "
        "--width 300",
        0, "after every single failure.\nRarer events, such as two failures at once");
}

Test(one_answer, a_sweep_warns_only_of_a_setting_that_never_has_an_effect)
{
    expect_is(
        "@ init design d.json --template xprotect --nodes S >o; for values in 1m,5m 1m,5m,4h; do "
        "@ sweep d.json --years 10 --vary OperatorReaction=$values --width 900 | grep -c 'has no "
        "effect'; done; true",
        0, "1\n0\n");
}

Test(one_answer, the_price_of_a_migration_buys_no_server)
{
    expect_has(
        "@ init design d.json --template xprotect --nodes S >o; "
        "@ run d.json --fault 'PowerLoss S' --set Costs.architecture=123 --width 900 | grep -o "
        "'takes over the services.*'; "
        "@ assess d.json --price architecture=123 --list --width 300 | grep -c 'virtual-machine "
        ".* 3 purchases'",
        0, "(not simulated; not priced).\n1\n");
}

Test(one_answer, a_miss_that_needs_two_changes_points_to_assess)
{
    expect_has(
        "@ init design d.json --template sql --sql availability-group --witness none --target "
        "'server 2m' --target 'data loss 0s after a server failure' >o; "
        "jq '.SqlServer.AvailabilityGroups[0].Replicas[] += {AvailabilityMode: "
        "\"ASYNCHRONOUS_COMMIT\", FailoverMode: \"MANUAL\"}' d.json >e.json; "
        "@ run e.json --fault 'PowerLoss N1' --set 'Assessment.Forbid=[runbook]' --width 900",
        1, "an assessment of the design can find it");
    expect_is("@ assess e.json --years 20 --forbid node --width 900 | grep -o -e 'New warning' -e "
              "'Use a file share "
              "witness' | head -1",
              0, "Use a file share witness\n");
}

/* The operator's work here follows from a Windows event, which a campaign doesn't record. */
Test(one_answer, a_forced_failover_keeps_its_cause_with_any_number_of_threads)
{
    expect_is(
        "@ init design --template sql --sql availability-group --witness none --target "
        "'data loss 0s after a server failure' | jq '.SqlServer.AvailabilityGroups[0].Replicas[] "
        "+= {AvailabilityMode: \"ASYNCHRONOUS_COMMIT\", FailoverMode: \"MANUAL\"}' >d.json; "
        "@ campaign d.json --years 2000 --json --jobs 1 >one; "
        "@ campaign d.json --years 2000 --json --jobs 3 >three; "
        "test -s one && cmp one three && echo same",
        0, "same\n");
}

Test(one_answer, a_step_is_credited_with_its_own_gain)
{
    expect_is(
        "@ init design d.json --template xprotect --sites 2 --sql availability-group --target "
        "'Log in=99.99%' --target 'Log in=5m' >o; @ assess d.json --years 100 --forbid "
        "architecture --json | jq '[.before, .steps[0] | .givenTargets[].types[]? | "
        "select(.type == \"software\").missesPerYear] | .[1] < 0.9 * .[0]'",
        0, "true\n");
}

Test(one_answer, rebuilt_nodes_keep_their_dns_servers)
{
    expect_is("@ init design d.json --template xprotect --nodes A,B,C --target 'Log in=99%' >o; @ "
              "compare d.json --set 'Networks[0].Interfaces[1].PrimaryDNS=192.168.10.3' "
              "--architectures --years 20 --save-designs w >o; jq -r "
              "'.Networks[0].Interfaces[].PrimaryDNS' w/cluster.json",
              0, "192.168.10.2\n192.168.10.3\n");
}

Test(one_answer, an_unknown_fault_of_a_known_part_gets_a_suggestion)
{
    expect_has(
        "@ init design d.json --template xprotect --sites 2 >o; @ run d.json --fault 'SitePower "
        "Site A' 2>&1",
        2, "Did you mean \"FailDomain Site A\"?");
}

Test(one_answer, a_variant_does_not_repeat_an_error_of_the_design)
{
    expect_is(
        "@ init design d.json >o; @ compare d.json --set Nonsense=1 --with OperatorReaction=1m "
        "2>&1 | grep -c Nonsense",
        0, "1\n");
}

Test(one_answer, the_first_screen_of_a_campaign_has_the_lost_data)
{
    expect_has("@ init design d.json --template failover-pair >o; @ campaign d.json --years 500", 0,
               "Data loss by restores and split brain: on average");
}

Test(one_answer, no_architecture_wins_because_its_target_is_not_tested)
{
    expect_has("@ init design d.json --nodes S --target 'Log "
               "in=host 5m' >o; @ compare d.json --architectures --years 20 --width 900 | tee o",
               0, "Choose a failover pair");
    expect_has("grep -m1 'One server' o", 0, "0 of 1, 1 not tested");
}

Test(one_answer, more_years_do_not_decide_a_target_that_nothing_tests)
{
    expect_has(
        "@ init design d.json --template xprotect --target 'Log in=room 5m' >o; @ assess d.json "
        "--years 20 >o; grep 'could be tested' o && ! grep 'More simulated' o",
        0, "No target");
}

Test(one_answer, the_trace_says_that_a_former_owner_knows_the_address)
{
    expect_status(
        "@ init design d.json --template xprotect --nodes A,B,C,D --sites 2 --hosts 2 --sql "
        "outside --monitoring restart",
        0);
    expect_has(
        "@ run d.json --fault 'Restart-Computer B' --fault 'BadUpdate Milestone XProtect Event "
        "Server after 1m' --runs 1 --seed 10",
        0, "fails over to D");
}

/* The recommendations follow from the rows. */
Test(one_answer, weak_points_shows_the_same_rows_on_the_screen_and_in_a_document)
{
    expect_is(HOSPITAL
              "@ weak-points d.json --single-only --width 900 --report r.md >s; "
              "grep -ohE '[0-9]+ of [0-9]+ rows' s r.md | uniq -c | awk '{print $1}' | xargs",
              0, "2\n");
}
