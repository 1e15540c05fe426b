/* One recording server differs from its equals: no class may hide it. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define INIT "@ init design d.json --force --template xprotect --recording-servers 6 >o; "
#define LINE " 2>&1 | tr -s '\\n ' ' ' | grep -o "
#define REC5 "Recording Server REC5"

Test(odd_recorder, failures_of_its_video_storage_are_not_averaged)
{
    expect_is(INIT "@ campaign d.json --years 100 --require-targets --target Recording=99.9% --set "
                   "'Failures.RAID={Do:[{do:FailVideoStorage,component:" REC5 "}],"
                   "Undo:[{do:RepairVideoStorage,component:" REC5
                   "}],Every:exponential(1y),Repair:24h}' "
                   ">o; echo $?",
              0, "1\n");
}

Test(odd_recorder, its_long_repair_has_a_row_of_its_own)
{
    expect_is(
        INIT "@ weak-points d.json --single-only --target Recording=3d --set "
             "'Failures.ComputerHardware of REC5.Repair=5d' --json | jq -c '[.findings[] | "
             "select(.title | startswith(\"Computer hardware failure (REC\")) | .title, .missed]'",
        0,
        "[\"Computer hardware failure (REC5)\",true,\"Computer hardware failure (REC1)\",false]\n");
}

Test(odd_recorder, its_slow_start_is_in_the_cross_check)
{
    expect_is(INIT
              "@ campaign d.json --service 'Recording on REC5' --set 'XProtect.Components[" REC5
              "].StartTime=3h' >o; echo $?",
              0, "0\n");
}

Test(odd_recorder, a_target_names_it_as_results_do)
{
    expect_is(INIT
              "@ weak-points d.json --single-only --details --target 'Recording on REC5=1h'" LINE
              "'on the other 5' | uniq; @ run d.json --fault SitePower --target REC5=1h" LINE
              "'mean \"Recording on REC5\"'",
              0, "on the other 5\nmean \"Recording on REC5\"\n");
}

Test(odd_recorder, video_storage_failures_share_a_row_and_a_restart_in_time_meets_a_limit)
{
    expect_is(INIT "@ weak-points d.json --single-only --target 'Recording=software 30m' --json | "
                   "jq -c '[([.findings[] | select(.title | startswith(\"Video\"))] | length), "
                   "any(.findings[]; .missed)]'",
              0, "[1,false]\n");
}

Test(odd_recorder, the_last_to_get_a_shared_standby_is_not_averaged)
{
    expect_is("@ init design d.json --force --template xprotect --rooms 2 --recording-servers 24 "
              "--standby-pool 16 --failover-recording-servers 8 >o; @ campaign d.json --years 100 "
              "--details" LINE "'Recording on REC24 [0-9]' | cut -c1-18 | uniq",
              0, "Recording on REC24\n");
}

Test(odd_recorder, another_job_of_its_computer_has_a_row_of_its_own)
{
    expect_is(
        "@ init design d.json --force --template xprotect --recording-servers 6 --mobile-server "
        ">o; @ weak-points d.json --single-only --json --set 'XProtect.Components[Mobile Server "
        "MOB1].Computer=REC5' | jq '[.findings[].title | select(startswith(\"Computer hardware "
        "failure (REC5)\"))] | length'",
        0, "1\n");
}

Test(odd_recorder, its_target_does_not_displace_the_service_that_was_asked_for)
{
    expect_is(INIT
              "@ campaign d.json --years 100 --service 'Log in' --target 'Recording on REC5=90%' "
              "| head -c 6",
              0, "Log-in");
}

Test(odd_recorder, a_node_without_auto_reboot_is_switched_on_after_a_crash)
{
    expect_is(INIT "@ campaign d.json --years 300 --set 'Nodes[N2].AutoReboot=0' >o; echo $?", 0,
              "0\n");
}
