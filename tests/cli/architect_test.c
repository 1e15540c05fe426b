/* Verdicts and advice that an architect would sign: what a failure means, common causes, free
 * cures, the sizes of purchases, and the chances of targets. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define INIT   "@ init design d.json --force "
#define ASSESS "@ assess d.json --years 100 --jobs 1 --forbid architecture --width 900 "
#define SINGLE "@ weak-points d.json --single-only --jobs 1 --width 900 "
#define RUN    "@ run d.json --width 900 "
#define STEPS  "--json | jq -r '[.verdict, .steps[].changes[]] | join(\" \")'"
#define FIRST                                                                                      \
    "--json | jq -r '.recommendations[0] | [.id, .purchases, .targetsFixed] | join(\" \")'"

/* ---- One meaning ---- */

#define QUICK_REPAIRS                                                                              \
    "--set Failures.DiskFailure.Repair=1h --set Failures.StorageFailure.Repair=1h --set "          \
    "Failures.PathFailure.Repair=1h --set Failures.VolumeDamage.Every=never "

Test(architect, the_outage_of_a_destroyed_database_includes_its_restore)
{
    expect_status(INIT "--template sql --target 'SQL Server=storage 5h'", 0);
#define DISK(restore)                                                                              \
    SINGLE QUICK_REPAIRS "--set 'SqlServer.Databases[0].RestoreTime=" restore "' --json | jq -c "  \
                         "'.failures[] | select(.name == \"FailDisk Data\") | [.missed, "          \
                         "(.outages[0].downtimePerYear_us / .perYear / 3600e6 | floor)]'"
    expect_is(DISK("10m"), 0, "[false,1]\n");
    expect_is(DISK("7h"), 0, "[true,8]\n");
}

Test(architect, a_campaign_counts_the_restore)
{
    expect_is(INIT
              "--template sql; for restore in 1h 11h; do @ campaign d.json --years 100 --jobs 1 "
              "--set 'Failures={Defaults:false,\"DiskFailure of Data\":{Every:1y,Repair:1h}}' "
              "--set \"SqlServer.Databases[0].RestoreTime=$restore\" --json | "
              "jq '.services[0].downtimeYear_us.value / 3600e6 | round'; done",
              0, "2\n12\n");
}

Test(architect, a_failure_is_followed_until_its_repair)
{
#define SMALL_LOG                                                                                  \
    "--set 'Groups[SQL Server].Resources[AG1].LogSpaceMB=20000' --set "                            \
    "Failures.ServerHardware.Repair=30h --target 'SQL Server=server 5m' "
    expect_status(INIT "--recovery-site", 0);
    expect_has(SINGLE SMALL_LOG "--set OperatorReaction=never", 1, "Missed: until");
    expect_has(SINGLE SMALL_LOG "--set ForcingDelay=never", 0, "Targets met after each single");
    expect_has(RUN SMALL_LOG "--fault 'PowerLoss N3' --runs 1", 1, "refuses writes");
}

#define CASINO                                                                                     \
    INIT "--template xprotect --recording-servers 2 --hot-standbys 2 --edge-storage 24h --target " \
         "'Recording=data loss 0s after a storage failure'; "
#define STOPS "--set XProtect.ShutdownOnStorageFailure=1 "

Test(architect, destroyed_video_storage_loses_its_recordings_unless_they_have_a_copy)
{
#define DESTROYED RUN STOPS "--runs 1 --fault 'FailVideoStorage Recording Server REC2' "
    expect_has(CASINO DESTROYED, 1, "all recordings on it are lost");
    expect_lacks(DESTROYED "--set XProtect.SecondCopy=true", 0, "no video is lost", "are lost");
    expect_status(DESTROYED "--fault 'RepairVideoStorage Recording Server REC2 after 10m'", 0);
    expect_has(SINGLE STOPS, 1, "all its recordings are lost");
    expect_is(ASSESS STOPS STEPS, 0, "reachable video-copy:2\n");
}

/* ---- Common causes ---- */

Test(architect, both_switches_at_once_miss_no_limit_for_single_failures)
{
    expect_status(INIT "--template sql --switches 2 --target 'SQL Server=network 5m'", 0);
    expect_has(SINGLE, 0, "Network failure (Public, all switches at once)");
    expect_has(ASSESS, 0, "the limit for Role SQL Server is exceeded once in");
    expect_has(ASSESS "--set Failures.Defaults=false --set Failures.SystemCrash.Every=1y", 0,
               "gives it no rate");
    expect_lacks(ASSESS "--set Failures.NetworkFailure.Every=never", 0, "meets its target",
                 "redundant parts");
    expect_lacks(RUN "--fault 'FailNetwork Public' --runs 1", 1, "common cause", "single point");
    expect_has(INIT "--template sql --target 'SQL Server=network 5m'; " SINGLE, 1,
               "Network failure (Public)");
}

/* ---- The free cure ---- */

Test(architect, a_stall_of_the_storage_gets_a_timeout_and_no_array)
{
#define STALL                                                                                      \
    RUN "--fault FailStorage --fault 'RepairStorage after 100s' --target 'SQL Server=storage 4m' "
    expect_is(INIT "--template sql --storage mpio --controllers 2; " STALL FIRST, 0,
              "io-timeout:120s 0 1\n");
    expect_has(STALL "--details", 1, "gives up its roles 1 min 40 s later");
    expect_has(INIT "--template sql --storage iscsi; " STALL, 1,
               "MaxRequestHoldTime from 60 to 120");
}

Test(architect, pauses_get_a_threshold_within_the_makers_range)
{
#define PAUSES(length)                                                                             \
    ASSESS                                                                                         \
    "--target App=99.9% --set 'Failures={Defaults:false,MachinePause:{Every:1d,Repair:" length     \
    "}}' --set 'Groups[App].Resources[App Service].OnlineTime=5m' "
    expect_status(INIT "--hosts 2", 0);
    expect_is(PAUSES("25s") STEPS, 0, "reachable tolerance:30s\n");
    expect_is(
        PAUSES("25s") "--list --json | jq -r '.changes[] | select(.id == \"tolerance:30s\").set[]'",
        0, "Cluster.SameSubnetThreshold=30\nCluster.CrossSubnetThreshold=30\n");
    expect_has(PAUSES("110s") "--list", 0, "from 20 to 120");
    expect_lacks(PAUSES("5m") "--list", 0, "monitoring", "tolerance");
}

Test(architect, the_failover_limit_comes_before_another_node)
{
    expect_is(INIT "--template xprotect; @ check d.json --set 'Groups[Management "
                   "Server].FailoverThreshold=1' --json | "
                   "jq -r '.findings[] | select(.check == \"CHK-POLICY-TWICE\") | .id, .purchases'",
              0, "failovers:Management Server\n0\n");
}

Test(architect, a_free_host_needs_only_an_anti_affinity_rule)
{
    expect_has(INIT "--hosts 2 --target 'App=host 5m'; " ASSESS
                    "--set 'Nodes[N2].FaultDomain=HOST1' --budget 0",
               1, "to HOST2, and keep the nodes apart with an anti-affinity rule");
}

Test(architect, a_lucky_repair_gets_the_same_advice_as_an_unlucky_one)
{
    expect_status(INIT "--template xprotect --windows 2019", 0);
#define REPAIRED(after)                                                                            \
    RUN "--replication 0 --fault 'FailDisk Data' --fault 'RepairDisk Data after " after "' "
    expect_is(
        REPAIRED("2h") "| grep -o -e 'this wait can reach 1 h' -e 'Recommendation: Start SQL'", 0,
        "this wait can reach 1 h\nRecommendation: Start SQL\n");
    expect_has(REPAIRED("2h1m"), 0, "Recommendation: Start SQL");
    expect_lacks(REPAIRED("2h") "--fault 'Start-ClusterGroup SQL Server after 5s' --details", 0,
                 "Disk failure", "manually right after");
}

/* ---- Purchases ---- */

Test(architect, without_prices_a_controller_comes_before_an_array)
{
    expect_status(INIT "--template sql --target 'SQL Server=99.965%'", 0);
    expect_is(ASSESS STEPS, 0, "reachable controller\n");
    expect_is(ASSESS "--price controller=9 --price mirror=5 " STEPS, 0, "reachable mirror\n");
}

Test(architect, monitoring_is_work)
{
    expect_has(INIT "--target App=99.98%; " ASSESS "| grep Monitor", 0, "work to set up");
}

/* ---- Chances ---- */

#define UNLIKELY INIT "--template xprotect --target 'Log in=99.945%'; "

Test(architect, a_target_that_most_cases_miss_is_undecided)
{
    expect_has(UNLIKELY ASSESS, 4, "Log-in probably misses its target (99.945 %).");
    expect_is(ASSESS "--json | jq -c '[.verdict, .before.givenTargets[0].result, .before.chance < "
                     "0.5, .after.chance >= 0.5]'",
              0, "[\"undecided\",\"undecided\",true,true]\n");
    expect_has(ASSESS "--forbid monitoring --budget 0", 4, "no allowed change improves that");
    expect_has("@ campaign d.json --years 1000 --width 900", 4,
               "Log-in probably misses its target");
}

Test(architect, the_chosen_architecture_is_likely_to_meet_its_target)
{
    expect_is(INIT "--template xprotect --controllers 2 --target 'Log in=99.95%'; @ compare d.json "
                   "--architectures --years 200 --json | jq '.architectures | .choice as $id | "
                   ".ways[] | select(.id == $id).targets[0].chance >= 0.5'",
              0, "true\n");
}

Test(architect, an_architecture_names_what_it_was_simulated_without)
{
    expect_is(INIT
              "--template guide --hosts 2; @ compare d.json --architectures --years 20 --width 900 "
              "--set 'Failures.MachinePause={Every:7d,Repair:25s}' | grep -o -e 'external "
              "identity provider is left out' -e 'without your failure .MachinePause'",
              0, "external identity provider is left out\nwithout your failure \"MachinePause\n");
}

Test(architect, equal_failures_of_two_nodes_have_one_verdict_at_the_limit)
{
    expect_is(
        INIT "--template xprotect --nodes STM-VMS-A,STM-VMS-B --target 'Log in=10m'; " SINGLE
             "--json | jq -c '[.failures[] | select(.name | test(\"KillComponent.*IIS\")).missed]'",
        0, "[true,true]\n");
}

/* ---- Standbys ---- */

Test(architect, a_pool_replaces_the_usual_standby_of_the_guide)
{
    expect_is(
        "for more in '' '--standby-pool 3' '--standby-pool 3 --failover-recording-servers 1'; do "
        "@ init design --template guide $more | grep -c '\"Failover Recording Server\"'; done",
        0, "1\n3\n4\n");
}

Test(architect, a_standby_for_branches_alone_is_in_one_of_them)
{
    expect_is(
        "printf 'Recorder,Site\\nR1,S1\\nR2,S2\\nR3,S3\\nR4,S4\\nR5,S5\\n' >t.csv; @ init design "
        "--template xprotect --recorders t.csv --target 'Recording=server 5m' 2>o | "
        "jq 'del(.Nodes[].FaultDomain, .FaultDomains[].Assumed)' >d.json; " ASSESS
        "--save s.json >o; jq '.Computers[] | select(.Name == \"FOREC1\") | has(\"FaultDomain\")' "
        "s.json",
        0, "true\n");
}

/* ---- The free cure in each command ---- */

Test(architect, weak_points_gives_a_stall_of_the_design_its_timeout)
{
    expect_has(INIT
               "--template sql --storage iscsi; " SINGLE
               "--details --set 'Failures.Stall={Do:[{do:FailStorage}],Undo:[{do:RepairStorage}],"
               "Every:30d,Repair:\"uniform(70s, 100s)\"}'",
               0, "Raise MaxRequestHoldTime from 60 to 120", "if the failure lasts 1 min 40 s");
}

Test(architect, a_purchase_has_the_best_free_change_beside_it)
{
    expect_has(INIT "--template xprotect --sql availability-group --hosts 2; " RUN
                    "--fault 'FailNetwork Public' --fault 'FailNetwork Heartbeat after 0s' --fault "
                    "'RepairNetwork Public after 25s' --fault 'RepairNetwork Heartbeat after 0s'",
               0, "Recommendation: Add a second switch",
               "Without a purchase: Raise SameSubnetThreshold");
}

Test(architect, a_room_with_two_routes_is_not_cut_off_by_a_single_failure)
{
    expect_has(INIT
               "--template xprotect --rooms 2 --switches 2 --routes 2 --control-room C; " SINGLE
               "--target 'Log in=network 5m' --set Cluster.KeepRolesTogether=true",
               0, "Targets met after each single failure");
}

#define ONE_SERVER "@ init design d.json --template xprotect --nodes SRV >o; "

Test(architect, a_lost_volume_loses_its_data_in_a_run)
{
    expect_has(ONE_SERVER "@ run d.json --runs 1 --width 900 --fault 'Volume of SRV' "
                          "--target 'Surveillance=data loss 1m' --require-targets",
               1, "Surveillance, data loss", "Missed");
}

Test(architect, the_repair_of_a_lost_volume_includes_the_restore_in_a_run)
{
    expect_has(ONE_SERVER "@ run d.json --runs 1 --width 900 --fault 'Volume of SRV' "
                          "--fault 'Undo Volume of SRV after 2h' --target 'Log in=storage 4h' "
                          "--set 'SqlServer.Databases[Surveillance].RestoreTime=3h' "
                          "--require-targets",
               1, "is restored from its last backup", "5 h 4 min  Missed");
}

#define WITH_MPIO                                                                                  \
    "@ init design d.json --template xprotect --windows 2019 --storage mpio --controllers 2 >o; "

Test(architect, a_stall_of_minutes_gets_its_timeout)
{
    expect_has(WITH_MPIO "@ run d.json --width 900 --fault FailStorage "
                         "--fault 'RepairStorage after 4m'",
               0, "Recommendation: Raise PDORemovePeriod from 20 to 300");
}

Test(architect, a_stall_that_is_named_by_its_process_ends_in_a_run)
{
    expect_lacks(WITH_MPIO "@ run d.json --width 900 --fault Stall --set 'Failures[Stall]="
                           "{Do:[{do:FailStorage}],Undo:[{do:RepairStorage}],"
                           "Every:\"exponential(90d)\",Repair:45s}'",
                 0, ": Raise PDORemovePeriod", "ongoing");
}

Test(architect, an_hour_until_the_next_retry_gets_the_setting)
{
    expect_has(WITH_MPIO "@ run d.json --width 900 --fault 'FailNetwork Public' "
                         "--fault 'RepairNetwork Public after 25s' --target 'Log in=2m'",
               1, "retry failed resources every 15 min (RetryPeriodOnFailure 900000)");
}
