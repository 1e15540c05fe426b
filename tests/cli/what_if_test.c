/* What counts as an outage, and how long a run with --fault lasts. */
#include <criterion/criterion.h>

#include "tests/cli/green_support.h"

#define GUIDE "@ run " CS_SOURCE_DIR "/scenarios/designs/xprotect.json --runs 1 "
#define SQL   "@ init design sql.json --template sql --force >/dev/null && @ run sql.json --runs 1 "
#define HOURS " --trace - | tail -1 | jq '(.t_us - 600000000) / 3600000000'"
#define VIDEO "--target 'Live and playback=5m' "

Test(what_if, lasts_until_the_tokens_have_expired)
{
    expect_has(GUIDE VIDEO "--fault FailStorage", 1, "Live and playback");
    expect_is(GUIDE "--fault FailStorage" HOURS, 0, "5\n");
    expect_is(GUIDE "--fault FailStorage --replication 7 --seed 3" HOURS, 0, "5\n");
    expect_is(GUIDE "--fault FailStorage --set XProtect.TokenLifetime=10h" HOURS, 0, "11\n");
}

Test(what_if, lasts_until_iis_has_recycled_the_identity_provider)
{
    expect_has(GUIDE "--target 'Log in=5m' --fault 'RemoveCertificate Cluster1'", 1, "Log in");
    expect_is(GUIDE "--fault 'RemoveCertificate Cluster1'" HOURS, 0, "30\n");
}

Test(what_if, lasts_until_a_retry_has_brought_the_role_back)
{
    expect_is(SQL "--fault 'KillService SQL Server' --fault 'BreakService SQL Server after 0s' "
                  "--fault 'RepairService SQL Server after 1m' --trace - | "
                  "jq -s '[.[] | select(.subject == \"group/SQL Server\" and .kind == \"state\")]"
                  "| last.to == \"Online\"'",
              0, "true\n");
}

Test(what_if, ends_after_an_hour_when_nothing_is_pending)
{
    expect_is(GUIDE "--fault 'PowerLoss Cluster1'" HOURS, 0, "1\n");
    expect_is(GUIDE "--fault 'FailDisk Quorum'" HOURS, 0, "1\n");
    expect_is(SQL "--fault FailStorage" HOURS, 0, "1\n");
}

Test(what_if, a_target_is_undecided_while_a_consequence_is_pending)
{
    expect_has(GUIDE VIDEO "--fault FailStorage --until 1h --width 200", 4, "sessions expire");
    expect_has(GUIDE "--target 'Log in=5m' --fault 'RemoveCertificate Cluster1' --until 11m "
                     "--width 200",
               4, "IIS restarts");
    expect_status(GUIDE VIDEO "--fault 'PowerLoss Cluster1'", 0);
    expect_status(GUIDE "--target 'Log in=5m' --fault 'RemoveCertificate Cluster2'", 0);
}

Test(what_if, a_failure_without_effect_is_a_notice_that_names_it)
{
    expect_has(GUIDE "--fault 'PowerLoss Cluster1' --fault 'HangService SQL Server Agent after 5s' "
                     "--width 300",
               0, "SQL Server Agent hangs, but this has no effect");
}

Test(what_if, the_agent_is_no_outage_of_its_role)
{
    expect_status(SQL "--fault 'HangService SQL Server Agent' --target 'SQL Server=1s'", 0);
}

Test(what_if, a_service_that_is_stopped_on_purpose_misses_its_target)
{
    expect_status(SQL "--fault 'Stop-ClusterResource SQL Server' --target 'SQL Server=1m'", 1);
    expect_status(SQL "--fault 'Stop-ClusterResource SQL Server Agent' --target 'SQL Server=1m'",
                  0);
}

Test(what_if, a_failure_of_several_steps_numbers_each)
{
    expect_is(GUIDE
              "--fault SitePower --fault 'PowerOn Cluster1 after 5m' --trace - | jq -s "
              "'[.[] | select(.kind == \"action\")] | length > 3 and last.what == \"PowerOn\" "
              "and last.subject == \"action/fault\\(length)\"'",
              0, "true\n");
}

Test(what_if, set_edits_and_refers_to_the_faults)
{
    expect_is(GUIDE "--fault 'PowerLoss Cluster1' --set 'actions[fault1].at=20m' "
                    "--set 'actions[+]={do:PowerOn,node:Cluster1,after:fault1,delay:5m}' "
                    "--trace - | jq -sc '[.[] | select(.kind == \"action\") | .t_us]'",
              0, "[1200000000,1500000000]\n");
    expect_has(GUIDE "--fault 'PowerLoss Cluster1' --set until=5m 2>&1", 2, "before this action");
    expect_has(GUIDE "--fault 'PowerLoss Cluster1' --set seed=1 --set Foo=1 2>&1", 2, "--set 2:");
}

Test(what_if, a_short_name_fits_a_failure_that_two_parts_list)
{
    expect_has(GUIDE "--fault 'KillService Milestone XProtect Event'", 0, "Event Server");
}
