/* The summary of a run says what matters, and the same in every format. */
#include <criterion/criterion.h>

#include "tests/cli/green_support.h"

#define MAIN(name) "@ run " CS_SOURCE_DIR "/scenarios/xprotect/" name ".json "
#define GUIDE      "@ run " CS_SOURCE_DIR "/scenarios/designs/xprotect.json --runs 1 --width 300 "
#define PAUSED                                                                                     \
    "@ run " CS_SOURCE_DIR "/scenarios/xprotect-configuration/xp-configuration-paused.json "       \
    "--width 300 "
#define KINDS " --runs 1 --json | jq -r '[.summary.events[].kind] | join(\" \")'"

Test(summary, leads_with_the_most_important_service)
{
    expect_of(0, "\nNobody can log in for 33 min 9 s. Recording continues.\n",
              MAIN("xp-disk-lost") "--runs 1");
    expect_of(
        0, "Log in, Events and alarms, Mobile and web\n",
        MAIN("xp-disk-lost") "--runs 1 --json | jq -r '[.summary.rows[].name] | join(\", \")'");
    expect_of(0, "Log-in is still unavailable after ",
              GUIDE "--fault 'ExpirePassword TESTDOMAIN\\xprotect' "
                    "--fault 'KillService Milestone XProtect Data Collector Server after 5s'");
}

Test(summary, tells_the_story_to_its_end)
{
    expect_of(0, "fault restart failover failover limit retry recovery all-back\n",
              MAIN("xp-six-hour-threshold") KINDS);
    expect_of(0, "fault restart failover limit repair action recovery all-back\n",
              MAIN("xp-disk-lost") KINDS);
    expect_of(0, "action move recovery all-back node action move recovery all-back node\n",
              MAIN("xp-node-restart") KINDS);
    expect_of(0, " still-out\n", GUIDE "--fault FailStorage" KINDS);
    expect_of(0, " omitted all-back ", /* much happens after the last outage */
              "@ run " CS_SOURCE_DIR "/scenarios/networks/second-cluster-witness-disk.json" KINDS);
}

Test(summary, is_the_same_in_every_format)
{
    expect_of(
        0, "same\n",
        MAIN("xp-six-hour-threshold") "--runs 1 --width 999 --report r.md --report r.json >t; "
                                      "jq -r '.summary | .headline, .sentence, .others, "
                                      ".risks[].text, "
                                      "(.events[] | select(.minor | not) | .time, .text)' r.json | "
                                      "while read -r said; do for f in t r.md; do "
                                      "sed 's/\\xc2\\xa0/ /g' $f | grep -qF \"$said\" || echo "
                                      "\"$f: $said\"; done; done >d; "
                                      "cat d; test -s d || echo same");
}

/* Forty nodes restart one after the other: the middle is counted, and no record is lost. */
Test(summary, counts_what_it_leaves_out)
{
    expect_of(0, "14 1 40 all-back\n",
              "jq -n '{until: \"9h\", design: {Cluster: {Name: \"C\", WindowsServer: \"2019\"}, "
              "Nodes: [range(41) | {Name: \"N\\(.)\"}], Networks: [{Name: \"P\", Role: 3}], "
              "Quorum: {QuorumType: \"NodeMajority\"}, "
              "Groups: [{Name: \"R\", Resources: [{Name: \"S\", ResourceType: "
              "\"Generic Service\"}]}]}, actions: [range(40) | {at: \"\\(10 + 10 * .)m\", "
              "do: \"Move-ClusterGroup\", group: \"R\", to: \"N\\(. + 1)\"}]}' >s.json; "
              "@ run s.json --runs 1 --json | jq -r '[.summary.events[].seqs[]] as $told | "
              "[.timeline[] | select(.who | startswith(\"action\")) | .seq] as $done | "
              ".summary.events | \"\\(length) \\(map(select(.kind == \"omitted\")) | length) "
              "\\($done - ($done - $told) | length) \\(last.kind)\"'");
}

Test(summary, says_why_and_what_is_still_at_risk)
{
    expect_of(0, "At risk: The password of ",
              GUIDE "--fault 'ExpirePassword TESTDOMAIN\\xprotect'");
    expect_of(0, "Cluster1 loses power. The password of TESTDOMAIN\\xprotect had expired",
              GUIDE "--fault 'ExpirePassword TESTDOMAIN\\xprotect' "
                    "--fault 'PowerLoss Cluster1 after 5m'");
    expect_of(0, "single point of failure", MAIN("xp-disk-lost") "--runs 1 --width 300");
}

Test(summary, says_how_it_ended)
{
    expect_of(0, " after the repair.\n",
              GUIDE "--fault FailStorage --fault 'RepairStorage after 5m'");
    expect_of(0, " after the freeze ended.\n",
              GUIDE "--fault 'Freeze Cluster1' --fault 'Thaw Cluster1 after 15s'");
    expect_of(0, "\nThe SQL Server Agent hangs, but this has no effect",
              GUIDE "--fault 'PowerLoss Cluster1' --fault 'HangService SQL Server Agent after 5s'");
    expect_of(0, "\nWhat-if only: ", PAUSED "--runs 1");
}

/* The first run meets the target, and most others don't. */
Test(summary, a_lucky_run_does_not_meet_its_target)
{
#define LUCKY PAUSED "--runs 10 --target 'Events and alarms=2m5s' "
    expect_of(0, "Events and alarms miss their target of 2 min 5 s in ", LUCKY);
    expect_of(1, " of 10 runs", LUCKY "--require-targets --quiet");
    expect_of(0, "pass fail\n",
              LUCKY "--json | jq -r '.targets[0] | \"\\(.verdict) \\(.verdictOfAllRuns)\"'");
}

#define OWN(options)                                                                               \
    "@ init design d.json --force " options " >/dev/null; @ run d.json --runs 2 --width 300 "
#define VMS(options) OWN("--template xprotect " options)
#define SHORT        " --short --report r.md >/dev/null; "

Test(summary, does_not_say_that_live_video_was_lost_at_once)
{
    expect_of(0, "\nLive and playback video stops after 3 h ",
              VMS("--sql outside") "--fault 'PowerLoss SQL1'");
    expect_of(0,
              "SQL1 is not part of the cluster, so a failover cannot help: it is a single point of "
              "failure. Operators who were logged in kept live video until their tokens expired.",
              VMS("--sql outside") "--fault 'PowerLoss SQL1'");
}

Test(summary, says_which_nodes_have_no_quorum)
{
    expect_of(0, "No quorum on N1: ",
              OWN("--witness file-share") "--fault 'SplitNetwork Heartbeat' "
                                          "--fault 'PullCable N1 Public'");
    expect_of(0, "No quorum on N1 and N2: ",
              OWN("--sites 2 --witness cloud --heartbeat shared") "--fault 'FailNetwork Public A' "
                                                                  "--fault 'FailNetwork Public B'");
}

Test(summary, names_what_is_left_broken_without_an_outage)
{
    expect_of(0, "At risk: Database AppData is damaged",
              OWN("--template sql") "--fault 'DamageDatabase AppData'");
    expect_of(0, "controller A is not repaired",
              VMS("--sql outside --storage mpio --controllers 2") "--fault 'FailController A' "
                                                                  "--fault 'FailDisk Witness'");
}

Test(summary, mentions_no_outage_range_or_source_that_there_is_not)
{
    expect_of(
        0, "found 0\n",
        OWN("--template sql") "--fault 'PowerLoss N2'" SHORT
                              "echo found $(grep -cE 'these outages|The range|Milestone' r.md)");
}

Test(summary, draws_a_witness_share_as_lost_with_its_computer)
{
    expect_of(0, "Unavailable",
              OWN("--witness file-share") "--fault 'PowerLoss FILES1' --short --report r.html "
                                          ">/dev/null; grep -o Unavailable r.html");
}

Test(summary, leads_with_a_target_that_most_runs_miss)
{
    expect_of(1, "FAILED: Events and alarms miss their target of 1 min in all ",
              PAUSED "--runs 10 --target 'Log in=2m10s' --target 'Events and alarms=1m'");
}

Test(summary, does_not_know_all_that_a_change_saves_of_an_ongoing_outage)
{
    expect_of(0, " or more for recording on REC2; 1 purchase).",
              VMS("--recording-servers 3") "--fault 'PowerLoss REC2'");
}

Test(summary, says_once_what_ended_or_prolonged_an_outage)
{
    expect_of(0, "REC1 loses power. Failover recording server FOREC1 took over.",
              GUIDE "--fault 'PowerLoss REC1'");
    expect_of(0, "Log Disk was not available while chkdsk checked its file system.",
              OWN("--template sql") "--fault 'CorruptVolume Log'");
    expect_of(0, "\nDatabase Surveillance is damaged. Only a restore helps",
              GUIDE "--fault 'DamageDatabase Surveillance'");
}

Test(summary, a_lost_workstation_is_not_taken_for_a_server)
{
    expect_of(0, "The operators at OPS1 have lost their workstation",
              GUIDE "--fault 'PowerLoss OPS1'");
}

Test(summary, shows_the_figure_that_is_judged)
{
    expect_of(0, "\"Log in\",\"1 min 44 s\",\"3 min 19 s\"",
              MAIN("xp-node-restart") "--runs 2 --json | jq -c '.summary.rows[0] | [.name, "
                                      ".longest, .thisRun]'");
    expect_of(0, "Log in 3 min 1 min 44 s 1 min 44 s to 2 min 19 s 3 min 19 s Met",
              MAIN("xp-node-restart") "--runs 2 --width 300 --target 'Log in=3m' | tr -s ' '");
    expect_of(0, "Target Longest outage Total Result\n Log in 3 min 1 min 44 s 3 min 19 s Met\n",
              MAIN("xp-node-restart") "--runs 1 --target 'Log in=3m' | tr -s ' '");
}

Test(summary, says_what_a_lasting_outage_waits_for)
{
    expect_of(0, "Nobody can log in until disk Data is repaired.", GUIDE "--fault 'FailDisk Data'");
    expect_of(0, "Nobody can log in until the storage is repaired.", GUIDE "--fault FailStorage");
    expect_of(0, "\nAlso interrupted until the end: ", GUIDE "--fault FailStorage");
    expect_of(0, "unavailable until REC2 has power again.", GUIDE "--fault 'PowerLoss REC2'");
    expect_of(0,
              "Log-in is still unavailable after 1 min, when the run ends.", /* it will fail over */
              GUIDE "--fault 'PowerLoss Cluster1' --until 11m");
}

#define ROOMS(more)                                                                                \
    "@ init design d.json --force --template xprotect --rooms 2 --switches 2 --recording-servers " \
    "4 " more " && @ run d.json --runs 1 --width 400 "

Test(summary, says_what_failover_recording_servers_wait_for_and_cover)
{
    expect_of(0, "A cold takeover needs the Management Server, so it could only begin 2 min ",
              ROOMS("--standby-pool 4") "--fault 'FailDomain Room A'");
    expect_of(0, "",
              ROOMS("--standby-pool 4") "--fault 'FailDomain Room B' | (! grep 'takeover needs')");
    expect_of(0, "2 for 2 of 4 recording servers (REC1, REC2)",
              ROOMS("--failover-recording-servers 2") "--fault 'PowerLoss REC1' --details");
    expect_of(0, "3 for 4 recording servers",
              ROOMS("--failover-recording-servers 2 --standby-pool 1") "--fault 'PowerLoss REC1' "
                                                                       "--details");
}

Test(summary, tells_a_hang_on_a_single_server_as_a_hang)
{
    expect_of(0, "hangs. Windows reports a hung service as running",
              "@ run " CS_SOURCE_DIR
              "/scenarios/infrastructure/single-server-hangs.json --runs 1 --width 300");
}

#define SPLIT_BRAIN                                                                                \
    OWN("--template failover-pair --rooms 2 --recording-servers 4 --cameras 100 --control-room "   \
        "A,B")                                                                                     \
    "--fault 'CutLink Room A Room B' --fault 'MendLink Room A Room B after 30m' "

Test(summary, leads_with_lost_data_and_shows_missing_cameras)
{
    expect_of(0, "\"headline\":\"Data loss: 26 min ", SPLIT_BRAIN "--json");
    expect_of(0, "\nNot affected: Recording, System monitor, API\n", SPLIT_BRAIN);
    expect_of(0, "30:00  All services are available.", SPLIT_BRAIN);
    expect_of(0, "Data loss\n>Video from 50 of 100 cameras<\n",
              SPLIT_BRAIN "--report r.slide.svg >/dev/null; "
                          "grep -o -e 'Data loss' -e '>Video from[^<.]*<' r.slide.svg");
    expect_of(0, "partly lost",
              SPLIT_BRAIN "--report r.svg >/dev/null; grep -o 'partly lost' r.svg");
}

Test(summary, names_a_database_that_outlasts_its_role)
{
    expect_of(0, "\nDatabase AppData is unavailable for 11 min ",
              OWN("--template sql") "--fault 'PowerLoss N1' "
                                    "--set 'SqlServer.Databases[AppData].UndoTime=10m' "
                                    "--set SqlServer.Edition=Standard");
    expect_of(1, "\nDatabase AppData still refuses writes after ",
              OWN("--template sql --sql availability-group") "--fault 'PowerLoss N2' "
                                                             "--target 'SQL Server=5m' --set "
                                                             "'Groups[SQL Server].Resources[AG1]."
                                                             "RequiredSynchronizedSecondariesToComm"
                                                             "it=1'");
}

Test(summary, says_that_a_standby_has_no_earlier_recordings)
{
    expect_of(0, "  Earlier recordings of 1 of 2 servers (failed over)  3 h ",
              VMS("--recording-servers 2 --standby-pool 1") "--fault 'PowerLoss REC1' "
                                                            "--fault 'PowerOn REC1 after 3h'");
}

Test(summary, a_comparison_of_runs_has_their_lost_data_and_missing_cameras)
{
    expect_of(0, "(a): Data loss\ncameras  ###\n",
              SPLIT_BRAIN "--trace a.jsonl >o; @ run d.json --runs 1 --fault 'PowerLoss N1' "
                          "--trace b.jsonl >o; @ report a.jsonl b.jsonl --short -o r.md >o; "
                          "grep -o -e '(a): Data loss' -e 'cameras  ###' r.md");
}
