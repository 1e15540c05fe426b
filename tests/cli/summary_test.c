/* The summary of a run says what matters, and the same in every format. */
#include <criterion/criterion.h>

#include "tests/cli/green_support.h"

#define MAIN(name) "@ run " CS_SOURCE_DIR "/scenarios/xprotect/" name ".json "
#define GUIDE      "@ run " CS_SOURCE_DIR "/scenarios/designs/xprotect.json --runs 1 --width 300 "
#define PAUSED                                                                                     \
    "@ run " CS_SOURCE_DIR "/scenarios/xprotect-configuration/xp-configuration-paused.json "       \
    "--width 300 "
#define REPEATED                                                                                   \
    "@ run " CS_SOURCE_DIR                                                                         \
    "/scenarios/designs/xprotect.json --runs 10 --width 300 --fault 'PowerLoss Cluster1' "
#define KINDS " --runs 1 --json | jq -r '[.summary.events[].kind] | join(\" \")'"

Test(summary, leads_with_the_most_important_service)
{
    expect_has(MAIN("xp-disk-lost") "--runs 1", 0,
               "\nIf disk Data fails, nobody can log in for 32 min 47 s.\n");
    expect_is(
        MAIN("xp-disk-lost") "--runs 1 --json | jq -r '[.summary.rows[].name] | join(\", \")'", 0,
        "Log in, Events and alarms, Mobile and web\n");
    expect_has(GUIDE "--fault 'ExpirePassword TESTDOMAIN\\xprotect' "
                     "--fault 'KillService Milestone XProtect Data Collector Server after 5s'",
               0, "Log-in is still unavailable after ");
}

Test(summary, tells_the_story_to_its_end)
{
    expect_is(MAIN("xp-six-hour-threshold") KINDS, 0,
              "fault restart failover failover limit retry recovery all-back\n");
    expect_is(MAIN("xp-disk-lost") KINDS, 0,
              "fault restart failover limit repair action recovery all-back\n");
    expect_is(MAIN("xp-node-restart") KINDS, 0,
              "action move recovery all-back node action move recovery all-back node\n");
    expect_has(GUIDE "--fault FailStorage" KINDS, 0, " still-out\n");
    expect_has(/* much happens after the last outage */
               "@ run " CS_SOURCE_DIR "/scenarios/networks/second-cluster-witness-disk.json" KINDS,
               0, " omitted all-back ");
}

Test(summary, is_the_same_in_every_format)
{
    expect_is(MAIN("xp-six-hour-threshold") "--runs 1 --width 999 --report r.md --report r.json "
                                            ">t; jq -r '.summary | .headline, .sentence, .others, "
                                            ".risks[].text, (.events[] | select(.minor | not) | "
                                            ".time, .text)' r.json | while read -r said; do for f "
                                            "in t r.md; do sed 's/\\xc2\\xa0/ /g' $f | grep -qF "
                                            "\"$said\" || echo \"$f: $said\"; done; done >d; cat "
                                            "d; test -s d || { test -s r.json && echo same; }",
              0, "same\n");
}

/* Forty nodes restart one after the other: the middle is counted, and no record is lost. */
Test(summary, counts_what_it_leaves_out)
{
    expect_is("jq -n '{until: \"9h\", design: {Cluster: {Name: \"C\", WindowsServer: \"2019\"}, "
              "Nodes: [range(41) | {Name: \"N\\(.)\"}], Networks: [{Name: \"P\", Role: 3}], "
              "Quorum: {QuorumType: \"NodeMajority\"}, "
              "Groups: [{Name: \"R\", Resources: [{Name: \"S\", ResourceType: "
              "\"Generic Service\"}]}]}, actions: [range(40) | {at: \"\\(10 + 10 * .)m\", "
              "do: \"Move-ClusterGroup\", group: \"R\", to: \"N\\(. + 1)\"}]}' >s.json; "
              "@ run s.json --runs 1 --json | jq -r '[.summary.events[].seqs[]] as $told | "
              "[.timeline[] | select(.who | startswith(\"action\")) | .seq] as $done | "
              ".summary.events | \"\\(length) \\(map(select(.kind == \"omitted\")) | length) "
              "\\($done - ($done - $told) | length) \\(last.kind)\"'",
              0, "14 1 40 all-back\n");
}

Test(summary, says_why_and_what_is_still_at_risk)
{
    expect_has(GUIDE "--fault 'ExpirePassword TESTDOMAIN\\xprotect'", 0,
               "At risk: The password of ");
    expect_has(GUIDE "--fault 'ExpirePassword TESTDOMAIN\\xprotect' "
                     "--fault 'PowerLoss Cluster1 after 5m'",
               0, "Cluster1 loses power. The password of TESTDOMAIN\\xprotect has expired");
    expect_has(MAIN("xp-disk-lost") "--runs 1 --width 300", 0, "single point of failure");
}

Test(summary, says_how_it_ended)
{
    expect_has(GUIDE "--fault FailStorage --fault 'RepairStorage after 5m'", 0,
               " after the repair. ");
    expect_has(GUIDE "--fault 'Freeze Cluster1' --fault 'Thaw Cluster1 after 15s'", 0,
               "In this scenario, the freeze lasts 15 s. ");
    expect_has(GUIDE "--fault 'PowerLoss Cluster1' --fault 'HangService SQL Server Agent after 5s'",
               0, "\nThe SQL Server Agent hangs, but this has no effect");
    expect_has(PAUSED "--runs 1", 0, "Windows has no such command for this role");
}

/* The first run meets the target, and most others don't. */
Test(summary, a_lucky_run_does_not_meet_its_target)
{
#define LUCKY REPEATED "--target 'Events and alarms=2m50s' "
    expect_has(LUCKY, 1, "Events and alarms miss their target of 2 min 50 s in ");
    expect_has(LUCKY "--quiet", 1, " of 10 runs");
    expect_is(LUCKY "--json | jq -r '.targets[0] | \"\\(.verdictOfThisRun) \\(.verdict)\"'", 0,
              "pass fail\n");
}

#define OWN(options)                                                                               \
    "@ init design d.json --force " options " >/dev/null; @ run d.json --runs 2 --width 300 "
#define VMS(options) OWN("--template xprotect " options)
#define SHORT        " --short --report r.md >/dev/null; "

Test(summary, does_not_say_that_live_video_was_lost_at_once)
{
    expect_has(VMS("--sql outside") "--fault 'PowerLoss SQL1'", 0,
               "\nLive and playback video stops after 3 h ");
    expect_has(
        VMS("--sql outside") "--fault 'PowerLoss SQL1'", 0,
        "SQL1 is not part of the cluster, so a failover cannot help: it is a single point of "
        "failure. Operators who are logged in keep live video until their sessions expire.");
}

Test(summary, says_which_nodes_have_no_quorum)
{
    expect_has(OWN("--witness file-share") "--fault 'SplitNetwork Heartbeat' "
                                           "--fault 'PullCable N1 Public'",
               0, "No quorum on N1: ");
    expect_has(OWN("--sites 2 --witness cloud --heartbeat shared") "--fault 'FailNetwork Public A' "
                                                                   "--fault 'FailNetwork Public B'",
               0, "No quorum on N1 and N2: ");
}

Test(summary, names_what_is_left_broken_without_an_outage)
{
    expect_has(OWN("--template sql") "--fault 'DamageDatabase AppData'", 0,
               "At risk: Database AppData is damaged");
    expect_has(VMS("--sql outside --storage mpio --controllers 2") "--fault 'FailController A' "
                                                                   "--fault 'FailDisk Witness'",
               0, "controller A is not repaired");
}

Test(summary, mentions_no_outage_range_or_source_that_there_is_not)
{
    expect_is(
        OWN("--template sql") "--fault 'PowerLoss N2'" SHORT
                              "echo found $(grep -cE 'these outages|The range|Milestone' r.md)",
        0, "found 0\n");
}

Test(summary, draws_a_witness_share_as_lost_with_its_computer)
{
    expect_is(OWN("--witness file-share") "--fault 'PowerLoss FILES1' --short --report r.html "
                                          ">/dev/null; grep -o Unavailable r.html",
              0, "Unavailable\n");
}

Test(summary, leads_with_a_target_that_most_runs_miss)
{
    expect_has(REPEATED "--target 'Log in=2m50s' --target 'Events and alarms=1m'", 1,
               "FAILED: Events and alarms miss their target of 1 min in all ");
}

Test(summary, does_not_know_all_that_a_change_saves_of_an_ongoing_outage)
{
    expect_has(VMS("--recording-servers 3") "--fault 'PowerLoss REC2'", 0,
               " or more for recording on REC2; 1 purchase).");
}

Test(summary, says_once_what_ended_or_prolonged_an_outage)
{
    expect_has(GUIDE "--fault 'PowerLoss REC1'", 0,
               "34 s.\nFailover recording server FOREC1 takes over.");
    expect_has(OWN("--template sql") "--fault 'CorruptVolume Log'", 0,
               "Log Disk is not available while chkdsk checks its file system.");
    expect_has(GUIDE "--fault 'DamageDatabase Surveillance'", 0,
               "test ends. Database Surveillance is damaged. Only a restore repairs the damage");
}

Test(summary, a_lost_workstation_is_not_taken_for_a_server)
{
    expect_has(GUIDE "--fault 'PowerLoss OPS1'", 0,
               "The operators at OPS1 have lost their workstation");
}

Test(summary, shows_the_figure_that_is_judged)
{
    expect_has(MAIN("xp-node-restart") "--runs 2 --json | jq -c '.summary.rows[0] | [.name, "
                                       ".longest, .thisRun]'",
               0, "\"Log in\",\"1 min 44 s\",\"2 min 55 s\"");
    expect_has(MAIN("xp-node-restart") "--runs 2 --width 300 --target 'Log in=3m' | tr -s ' '", 0,
               "Log in 3 min 1 min 44 s 1 min 44 s to 2 min 19 s 2 min 55 s Met");
    expect_has(MAIN("xp-node-restart") "--runs 1 --target 'Log in=3m' | tr -s ' '", 0,
               "Target Longest outage Total Result\n Log in 3 min 1 min 44 s 2 min 55 s Met\n");
}

Test(summary, says_what_a_lasting_outage_waits_for)
{
    expect_has(GUIDE "--fault 'FailDisk Data'", 0,
               "If disk Data fails, nobody can log in until it is repaired.");
    expect_has(GUIDE "--fault FailStorage", 0,
               "If the shared storage fails, nobody can log in until it is repaired.");
    expect_has(GUIDE "--fault FailStorage", 0, "\nAlso interrupted until the end: ");
    expect_has(GUIDE "--fault 'PowerLoss REC2'", 0, "unavailable until the power is back.");
    expect_has(/* it will fail over */
               GUIDE "--fault 'PowerLoss Cluster1' --until 11m", 0,
               "nobody can log in for at least 1 min.");
}

#define ROOMS(more)                                                                                \
    "@ init design d.json --force --template xprotect --rooms 2 --switches 2 --recording-servers " \
    "4 " more " && @ run d.json --runs 1 --width 400 "

Test(summary, says_what_failover_recording_servers_wait_for_and_cover)
{
    expect_has(ROOMS("--standby-pool 4") "--fault 'FailDomain Room A'", 0,
               "A cold takeover needs the Management Server, so it begins only 2 min ");
    expect_lacks(ROOMS("--standby-pool 4") "--fault 'FailDomain Room B'", 0,
                 "More: ", "takeover needs");
    expect_has(ROOMS("--failover-recording-servers 2") "--fault 'PowerLoss REC1' --details", 0,
               "2 for 2 of 4 recording servers (REC1, REC2)");
    expect_has(ROOMS("--failover-recording-servers 2 --standby-pool 1") "--fault 'PowerLoss REC1' "
                                                                        "--details",
               0, "3 for 4 recording servers");
}

Test(summary, tells_a_hang_on_a_single_server_as_a_hang)
{
    expect_has("@ run " CS_SOURCE_DIR
               "/scenarios/infrastructure/single-server-hangs.json --runs 1 --width 300",
               0, "\nWindows reports a hung service as running");
}

#define SPLIT_BRAIN                                                                                \
    OWN("--template failover-pair --rooms 2 --recording-servers 4 --cameras 100 --control-room "   \
        "A,B")                                                                                     \
    "--fault 'CutLink Room A Room B' --fault 'MendLink Room A Room B after 30m' "

Test(summary, leads_with_lost_data_and_shows_missing_cameras)
{
    expect_has(SPLIT_BRAIN "--json", 0,
               "\"headline\":\"Data is lost: 3 databases lose the changes of 2");
    expect_has(SPLIT_BRAIN, 0, "\nNot affected: Recording, System monitor, API\n");
    expect_has(SPLIT_BRAIN, 0, "30:00  All services are available.");
    expect_has(SPLIT_BRAIN "--report r.slide.svg >/dev/null; "
                           "grep -o -e 'Data is lost' -e '>Video from[^<.]*<' r.slide.svg",
               0, "Data is lost\n>Video from 50 of 100 cameras<\n");
    expect_has(SPLIT_BRAIN "--report r.svg >/dev/null; grep -o 'partly lost' r.svg", 0,
               "partly lost");
}

Test(summary, names_a_database_that_outlasts_its_role)
{
    expect_has(OWN("--template sql") "--fault 'PowerLoss N1' "
                                     "--set 'SqlServer.Databases[AppData].UndoTime=10m' "
                                     "--set SqlServer.Edition=Standard",
               0, "\nDatabase AppData is unavailable for 10 min ");
    expect_has(
        OWN("--template sql --sql availability-group") "--fault 'PowerLoss N2' "
                                                       "--target 'SQL Server=5m' --set "
                                                       "'Groups[SQL Server].Resources[AG1]."
                                                       "RequiredSynchronizedSecondariesToComm"
                                                       "it=1'",
        1, "\nDatabase AppData still refuses writes after ");
}

Test(summary, says_that_a_standby_has_no_earlier_recordings)
{
    expect_has(VMS("--recording-servers 2 --standby-pool 1") "--fault 'PowerLoss REC1' "
                                                             "--fault 'PowerOn REC1 after 3h'",
               0, "  Earlier recordings of 1 of 2 servers  3 h ");
}

Test(summary, a_comparison_of_runs_has_their_lost_data_and_missing_cameras)
{
    expect_is(SPLIT_BRAIN "--trace a.jsonl >o; @ run d.json --runs 1 --fault 'PowerLoss N1' "
                          "--trace b.jsonl >o; @ report a.jsonl b.jsonl --short -o r.md >o; "
                          "grep -o -e '(a): Data is lost' -e 'cameras  ###' r.md",
              0, "(a): Data is lost\ncameras  ###\n");
}
