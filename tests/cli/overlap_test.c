/* Failures that overlap: which limit counts their time, and which of them a result blames. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define RUN "@ init design c.json --template xprotect --force >/dev/null 2>&1; @ run c.json "
#define STORAGE_IN_FAILOVER                                                                        \
    RUN "--fault 'PowerLoss N1' --fault 'FailStorage after 40s' --fault 'RepairStorage after "     \
        "20m' "

Test(overlap, a_limit_counts_the_time_for_which_its_failure_blocks)
{
    expect_has(STORAGE_IN_FAILOVER "--target 'Log in=storage 20m' --require-targets", 1,
               "100 runs");
    expect_status(STORAGE_IN_FAILOVER "--target 'Log in=server 2m, storage 2h' --require-targets",
                  0);
    expect_status(STORAGE_IN_FAILOVER "--target 'Log in=server 39s, storage 2h' --require-targets",
                  1);
    expect_status(STORAGE_IN_FAILOVER "--target 'Log in=20m, network 1s'", 1);
}

Test(overlap, recovery_counts_for_the_repair_that_brings_the_quorum_back)
{
    expect_status(RUN "--fault 'PowerLoss N1' --fault 'FailStorage after 10s' "
                      "--fault 'RepairStorage after 20m' --runs 1 --target 'Log in=storage 1210s'",
                  1);
}

Test(overlap, a_network_blocks_a_pair_whose_nodes_are_down)
{
    expect_status(
        "@ init design p.json --template failover-pair >o; @ run p.json --runs 1 "
        "--fault 'FailNetwork Public' --fault 'PowerLoss N1 after 1m' --fault 'PowerLoss N2' "
        "--fault 'RepairNetwork Public after 40m' --fault 'PowerOn N1' --fault 'PowerOn N2' "
        "--target 'Log in=network 40m'",
        1);
}

Test(overlap, a_fault_that_blocks_nothing_has_no_time)
{
    expect_status(
        RUN "--fault 'PowerLoss N1' --fault 'FailVideoStorage Recording Server REC1 after 40s' "
            "--target 'Log in=storage 1s' --require-targets",
        0);
}

Test(overlap, an_earlier_fault_does_not_excuse_the_one_that_began_the_outage)
{
#define LATENT RUN "--fault 'PullCable N2 Public' --fault 'PowerLoss N1 after 5m' "
    expect_status(LATENT "--target 'Log in=server 20m'", 1);
    expect_status(LATENT "--target 'Log in=network 20m'", 1);
}

Test(overlap, a_short_fault_does_not_inherit_a_long_wait)
{
    expect_status(RUN "--fault FailStorage --fault 'RepairStorage after 10m' --until 3h "
                      "--fault 'PullCable OPS1 after 1m' --fault 'PlugCable OPS1 after 1m' "
                      "--target 'Log in=network 61s, storage 2h' --require-targets",
                  0);
}

Test(overlap, lost_video_counts_for_the_later_failure_too)
{
    expect_status(RUN
                  "--fault 'Restart-Computer REC1' --fault 'PowerLoss REC1 after 5s' --until 1h "
                  "--target 'Recording=data loss 10s after a server failure'",
                  1);
}

Test(overlap, a_trace_without_blockers_cannot_show_that_the_limit_is_met)
{
    expect_has(STORAGE_IN_FAILOVER "--target 'Log in=storage 5m' --trace - | "
                                   "sed 's/\"kind\":\"blocker\"/\"kind\":\"note\"/' | @ judge -",
               4, "overlap");
}

Test(overlap, summary_and_advice_name_the_fault_that_remains)
{
#define REMAINS                                                                                    \
    RUN "--fault 'FailNetwork Public' --fault 'KillComponent N1 IIS at 11m' "                      \
        "--fault 'KillComponent N2 IIS at 11m' --fault 'RepairNetwork Public at 20m' --until 3h "
    expect_has(REMAINS "--json", 0, "The cluster does not monitor IIS");
    expect_has(REMAINS "--json | grep -o '\"recommendations\":[^}]*'", 0, "IIS");
}

/* The network is down nearly all the time, so it begins every outage. */
Test(overlap, a_campaign_counts_a_failure_during_an_outage)
{
#define CAMPAIGN                                                                                   \
    "@ init design c.json --template xprotect --force >/dev/null 2>&1; @ campaign c.json "         \
    "--years 2 --require-targets --set Failures.Defaults=false "                                   \
    "--set Failures.NetworkFailure.Every=1h --set Failures.NetworkFailure.Repair=60d "             \
    "--set 'Failures.StorageFailure.Every=exponential(100d)' "                                     \
    "--set Failures.StorageFailure.Repair=3h "
#define EXCEEDED " --json | jq '.targets[0].longerYear > 0'"
    expect_is(CAMPAIGN "--target 'Log in=storage 2h'" EXCEEDED, 0, "true\n");
    expect_is(CAMPAIGN "--target 'Log in=storage 9h'" EXCEEDED, 0, "false\n");
}
