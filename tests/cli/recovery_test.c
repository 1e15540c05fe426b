/* Two sites: the operator's steps in results, and the places of people and cameras. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define RECOVERY "@ init design d.json --recovery-site --target 'SQL Server=site 1h' >o; "
#define SITES    "@ init design d.json --template xprotect --sites 2 "
#define STEPS    "--json | jq -c '[.. | .manualSteps? // empty | select(length > 0)] | unique'"
#define FORCED   "[[\"force-quorum\",\"forced-failover\"]]"
#define LOSE_A   "@ run d.json --fault 'PowerLoss Site A' --until 2h --width 900 "

Test(recovery, init_writes_the_usual_recovery_site)
{
    expect_is(RECOVERY "jq -c '[[.Nodes[] | .FaultDomain, .NodeWeight], "
                       "[.SqlServer.AvailabilityGroups[0].Replicas[].FailoverMode]]' d.json",
              0,
              "[[\"Site A\",null,\"Site A\",null,\"Site "
              "B\",0],[\"AUTOMATIC\",\"AUTOMATIC\",\"MANUAL\"]]\n");
    expect_has("@ check d.json", 0, "meets all requirements");
    expect_has("@ check d.json --set ForcingDelay=never --width 900", 0,
               "so the cluster stops if it fails");
    expect_has("@ init design --recovery-site --sql cluster 2>&1", 2,
               "leave out --sites and --sql");
}

Test(recovery, a_met_target_names_the_steps_that_it_depends_on)
{
    expect_has(RECOVERY "@ weak-points d.json --single-only " STEPS, 0, FORCED);
    expect_has("@ assess d.json --years 100 " STEPS, 0, FORCED);
    expect_has("@ assess d.json --years 100 --width 900", 0,
               "depend on forced quorum and a forced failover");
    expect_has("@ campaign d.json --years 100 " STEPS, 0, FORCED);
}

Test(recovery, force_takes_its_time_and_can_be_forbidden)
{
    expect_status(RECOVERY "@ weak-points d.json --single-only --require-targets >o", 0);
    expect_status("@ weak-points d.json --single-only --require-targets --set ForcingDelay=40m >o",
                  1);
    expect_status(
        "@ weak-points d.json --single-only --require-targets --set ForcingDelay=never >o", 1);
    expect_is("@ campaign d.json --years 100 --set ForcingDelay=never " STEPS, 0, "[]\n");
    expect_has("@ check d.json --set ForcingDelay=5m --set OperatorReaction=never 2>&1", 0,
               "\"ForcingDelay\" has no effect");
}

Test(recovery, a_slow_operator_misses_the_limit_by_a_known_time)
{
    expect_has(RECOVERY "@ weak-points d.json --single-only --width 900 --set OperatorReaction=1h",
               1, "Missed: up to 1 h 1");
}

#define TWO_ROOMS                                                                                  \
    "@ init design d.json --template xprotect --rooms 2 --sql availability-group --witness "       \
    "file-share --witness-in A --recording-servers 2 --target Recording=99% --target "             \
    "'Log in=room 10m' >o; "

Test(recovery, the_longest_forced_recovery_does_not_depend_on_the_limit)
{
    expect_has(TWO_ROOMS
               "for limit in 5m 10m 20m; do @ weak-points d.json --single-only --width 900 "
               "--target \"Log in=room $limit\" | grep -o 'Missed: up to [^,]*'; done | uniq -c",
               0, " 3 Missed: up to 4");
}

Test(recovery, compare_leads_with_the_target_that_only_one_design_meets)
{
    expect_has(
        TWO_ROOMS "@ assess d.json --years 100 --forbid architecture --save e.json >o; "
                  "@ compare d.json e.json --years 1000 --width 900 >o; head -2 o",
        0,
        "does best against the targets.\nUnlike A, B meets a target for log-in: outages up to "
        "10 min (room failure).");
    expect_has("cat o", 0, "Choose design B");
    expect_has("@ compare d.json e.json --years 1000 --width 900 --target 'Log in=99.999%' "
               "--target 'Log in=room 10m'",
               0, "Choose design B");
}

Test(recovery, a_site_needs_a_domain_controller_of_its_own)
{
#define CONTROLLERS(site)                                                                          \
    "@ check d.json --width 900 --set 'Computers[+]={Name:DC1,DomainController:true,FaultDomain:"  \
    "Site A}' --set 'Computers[+]={Name:DC2,DomainController:true,FaultDomain:" site "}'"
    expect_has(RECOVERY CONTROLLERS("Site A"), 0, "All domain controllers are in Site A");
    expect_lacks(CONTROLLERS("Site B"), 0, "no errors", "All domain controllers are in Site A");
}

Test(recovery, domain_controllers_in_one_room_are_named_as_the_cause_and_get_a_remedy)
{
#define TOGETHER " d.json --width 900 --set 'Computers[DC2].FaultDomain=Room A' "
#define ROOM_A   "@ run" TOGETHER "--fault 'FailDomain Room A' "
    expect_has("@ init design d.json --template xprotect --rooms 2 --hosts 4 --domain-controllers "
               "2 --target 'Log in=room 10m' >o; @ check" TOGETHER,
               0,
               "All domain controllers are in Room A, so they fail together. Add another domain "
               "controller that is also a DNS server, in Room B");
    expect_lacks(ROOM_A, 1, "No domain controller is running", "no node to fail over to");
    expect_has(ROOM_A, 1, "Recommendation: Add another domain controller");
    expect_has(ROOM_A "--json", 1, "no-domain-controller");
}

Test(recovery, documents_have_what_the_recovery_rests_on)
{
    expect_is(RECOVERY "@ assess d.json --years 100 --report r.md --test-plan p.md >o; "
                       "grep -c 'in 10 min more. The failover loses 5 s' r.md",
              0, "1\n");
    expect_has("cat p.md", 0, "Whether AG1 can serve from N3");
}

Test(recovery, a_recommended_architecture_names_its_manual_steps)
{
    expect_has(
        "@ init design d.json --template xprotect --recovery-site --target 'Log in=site 1h' >o; "
        "@ compare d.json --architectures --years 100 --width 900 --forbid "
        "architecture",
        0, "is met only with forced quorum and a forced failover");
}

Test(recovery, a_run_forces_nothing_but_recommends_it)
{
    expect_has(RECOVERY LOSE_A, 1, "Recover with forced quorum and a forced failover");
    expect_lacks(LOSE_A "--set ForcingDelay=never", 1, "More: ", "Recover with");
}

Test(recovery, a_site_limit_is_judged_in_the_control_rooms_that_survive)
{
    expect_status(SITES "--control-room A,B --target 'Log in=site 15m' >o; " LOSE_A ">o", 0);
    expect_status("@ weak-points d.json --single-only --require-targets >o", 0);
    expect_status("@ campaign d.json --years 300 --set Failures.Defaults=false --set "
                  "'Failures[SitePower of Site A].Every=exponential(10y)' --require-targets >o",
                  0);
    expect_status(
        "rm d.json; " SITES "--control-room A --target 'Log in=site 15m' >o; " LOSE_A ">o", 1);
    expect_status("@ weak-points d.json --single-only --require-targets >o", 1);
}

#define BRANCH SITES "--recording-servers 2 --standby-pool 1 "
#define ADVICE                                                                                     \
    "@ run d.json --fault 'PowerLoss Site B' --json | jq -c '[.recommendations[]? | tostring | "   \
    "select(test(\"failover recording\")) | test(\"CameraSite\")]'"

Test(recovery, no_standby_is_advised_for_cameras_that_are_off)
{
    expect_is(BRANCH ">o; " ADVICE, 0, "[true]\n");
    expect_is("rm d.json; " BRANCH "--local-cameras >o; " ADVICE, 0, "[]\n");
    expect_is("@ assess d.json --years 100 --target Recording=5m --json | jq -c .after.changes", 0,
              "[\"switch:Public A\",\"switch:Public B\",\"storage-shutdown\"]\n");
}

#define RECOVERY_SITE(after)                                                                       \
    "rm -f d.json; @ init design d.json --recovery-site --target 'SQL Server=data loss 5m" after   \
    "' >o; "

Test(recovery, a_limit_on_data_loss_can_apply_to_the_loss_of_a_site_alone)
{
    const char *const weak = "@ weak-points d.json --single-only --require-targets >o";
    expect_status(RECOVERY_SITE("") "true", 0);
    expect_status(weak, 1); /* corruption loses the day since the last backup */
    expect_status(RECOVERY_SITE(" after a site failure") "true", 0);
    expect_status(weak, 0);
    expect_status("@ campaign d.json --years 300 --require-targets >o", 0);
    expect_has("@ run d.json --fault 'PowerLoss N2'", 0, "Not tested");
    expect_status("@ weak-points d.json --single-only --require-targets --target "
                  "'SQL Server=data loss 1s after a site failure' >o",
                  1);
}

Test(recovery, a_node_without_a_vote_keeps_no_quorum)
{
    expect_has(RECOVERY_SITE("") "@ run d.json --fault 'PowerLoss N2' --set "
                                 "'actions[+]={at:30m,do:PowerLoss,node:N1}'",
               0, "quorum");
}

Test(recovery, a_short_campaign_advises_on_each_missed_target)
{
    expect_has("@ init design d.json --template xprotect --sites 2 --witness cloud "
               "--recording-servers 4 --target Recording=60s --target 'Log in=99.99%' >o; "
               "@ campaign d.json --years 500 --details --width 900",
               1, "Effect    Log in: ");
}

Test(recovery, no_design_is_chosen_if_each_misses_a_target_that_another_meets)
{
    expect_has(
        "@ init design a.json --template xprotect --recording-servers 2 --standby-pool 2 >o; "
        "@ init design b.json --template failover-pair --recording-servers 2 >o; "
        "@ compare a.json b.json --years 300 --target 'Log in=99.945%' --target Recording=99.99%",
        0, "Choose by the targets that each design meets");
}

Test(recovery, a_replay_has_the_steps_that_a_met_limit_depends_on)
{
    expect_has(RECOVERY "@ weak-points d.json --show 1 --width 900", 0,
               "with forced quorum and a forced failover");
    expect_has("c=$(@ weak-points d.json --single-only --json --set OperatorReaction=2h "
               "--target 'SQL Server=site 4h' | jq -r '.findings[0].replayWithOperator'); "
               "eval \"@ ${c#clustersim}\"",
               0, "The target is met");
    expect_has("echo '{\"title\":\"T\",\"design\":\"d.json\",\"until\":\"20m\"}' >s.json; @ "
               "weak-points s.json --show 1",
               1, "The cluster is down");
}

Test(recovery, a_group_is_at_risk_until_it_has_failed_back)
{
#define FAIL_OVER                                                                                  \
    "@ run d.json --until 3h --width 900 --set 'actions=["                                         \
    "{at:10m,do:Set-SqlAvailabilityReplica,node:N3,availabilityMode:SYNCHRONOUS_COMMIT},"          \
    "{at:1h,do:Switch-SqlAvailabilityGroup,group:SQL Server,to:N3}]' --fault 'PowerLoss BACKUP1' "
    expect_has(RECOVERY FAIL_OVER, 0,
               "has not failed back, so a failover to N1 and N2 needs an operator");
    expect_lacks(FAIL_OVER
                 "--set 'actions[+]={at:2h,do:Switch-SqlAvailabilityGroup,group:SQL Server,to:N2}'",
                 0, "More: ", "failed back");
}

Test(recovery, an_outage_that_outlasts_the_run_heads_its_report)
{
    expect_has(RECOVERY "@ run d.json --fault 'FailDomain Site A' --until 70m --report r.md", 4,
               "UNDECIDED: the run ends during an outage");
    expect_is("grep -o -e 'unavailable for at least' -e 'may still exceed' r.md", 0,
              "unavailable for at least\nmay still exceed\n");
    expect_has("grep 'site failure' r.md", 0, "1 h, ongoing");
}

Test(recovery, the_sites_of_alike_recorders_are_one_cause)
{
    expect_has(SITES "--recording-servers 4 --target Recording=99.999% >o; "
                     "@ campaign d.json --years 500 --width 900",
               1, "Site power failure (any of 2)");
}

Test(recovery, a_table_has_harms_before_untested_targets_and_is_not_repeated)
{
    expect_has(
        SITES
        "--recording-servers 2 --cameras 100 --target 'Recording=server 4h, room 5m' "
        "--target 'Log in=storage 1h' >o; @ run d.json --fault 'PowerLoss REC1' --width 900 | "
        "grep -o -e '^  Video from' -e 'Not tested$' -e 'Not affected.*REC2' | uniq | tr '\\n' "
        ",; echo",
        0, "Video from,Not tested,\n");
}

Test(recovery, the_target_of_a_lost_control_room_is_not_called_untested)
{
    expect_is(SITES "--control-room A,B --target 'Log in=site 15m' >o; "
                    "@ run d.json --fault 'FailDomain Site B' | grep -e 'Not tested' -e 'target is "
                    "met' | head -1",
              0, "The target is met.\n");
}

Test(recovery, a_change_names_the_failure_that_it_is_bought_for)
{
    expect_has(SITES "--recording-servers 2 --target 'Recording=site 15m' >o; "
                     "@ assess d.json --years 100 --forbid architecture --width 900 | grep '^  1 '",
               0, "  site failures  ");
}
