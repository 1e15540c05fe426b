/* Targets for the longest outage: from a design, a scenario or the command line to every result. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define LOSS CS_SOURCE_DIR "/scenarios/xprotect/xp-owner-power-loss.json"

/* Log-in is unavailable for 2 min 1 s, events and alarms for 2 min 49 s. */
Test(targets, a_missed_target_is_the_headline_and_fails)
{
    expect_has("@ run " LOSS " --runs 1 --target Log-in=5m --target 'Events and alarms=2m'", 1,
               "FAILED: Events and alarms miss their target of 2 min by 49 s.\n");
    expect_has("@ run " LOSS " --runs 1 --target Log-in=5m --target 'Events and alarms=2m'", 1,
               "Missed by 49 s");
    expect_has("@ run " LOSS " --runs 1 --target login=5m --target 'EVENTS and alarms=3m'", 0,
               "Both targets met.\n");
}

/* One target for all recording servers, and one for a role where nobody's view is known. */
Test(targets, a_name_can_be_of_several_services_or_of_a_role)
{
    expect_has("@ run " LOSS " --runs 1 --target Recording=1s --details", 0, "The target is met");
    expect_has("@ run " LOSS " --runs 1 --target Recording=0s --target login=0s", 1,
               "FAILED: Log-in misses its target of 0 s by 2 min 1 s.");
    expect_has("@ run " SCENARIO " --runs 1 --target 'SQL Server (SQLCLUSTER)=40s'", 1,
               "Missed by 12 s");
}

Test(targets, mistakes_are_said_with_the_nearest_name)
{
    expect_says("@ run " LOSS " --target logn=5m", 2, "Did you mean \"Log in\"?");
    expect_says("@ run " LOSS " --target 'Log in=soon'", 2, "expected a duration");
    expect_says("@ run " LOSS " --target 'Log in=99.95'", 2,
                "\"99.95\" has no unit. Use \"99.95%\" for an availability, or a duration");
    expect_says("@ run " LOSS " --set 'Targets[Log in]=99.95'", 2,
                "99.95 has no unit. Use \"99.95%");
    expect_says("@ run " LOSS " --set 'Targets[Log in]={\"Availability\": 100}'", 2,
                "expected a percentage between 0 and 100");
}

/* As in the dialogue of init. */
Test(targets, several_can_be_in_one_option)
{
    expect_has("@ run " LOSS " --runs 1 --target 'Log in=5m; Events and alarms=3m, storage 1h;'", 0,
               "Both targets met. Another was not tested.\n");
    expect_says("@ run " LOSS " --target 'Log in=5m; 3m'", 2,
                "Found \"5m; 3m\", expected a duration");
}

/* A scenario's target replaces that of its design, and a test case that misses one fails. */
Test(targets, stand_in_scenarios_and_fail_their_tests)
{
    struct outcome *outcome = shell(
        "jq '.targets = {\"Log in\": \"1m\"} | .design = \"" CS_SOURCE_DIR
        "/scenarios/designs/xprotect.json\"' " LOSS " >s.json; "
        "@ test s.json --junit j.xml >t; s=$?; grep -c 'target Log in' j.xml; exit $s");
    cr_expect_eq(outcome->status, 1, "%s", outcome->err);
    cr_expect(outcome->out[0] > '0', "the target is not in the JUnit report");
    free(outcome);
    expect_has("@ run s.json --runs 1 --target 'Log in=3m'", 0, "The target is met.\n");
}

Test(targets, json_has_them_with_the_share_of_repetitions)
{
    struct outcome *outcome = shell("@ run " LOSS " --json --target 'Events and alarms=2m'");
    cJSON *json = cJSON_Parse(outcome->out);
    const cJSON *target = cJSON_GetArrayItem(cJSON_GetObjectItem(json, "targets"), 0);
    cr_assert_not_null(target, "%.300s", outcome->out);
    cr_expect_str_eq(cJSON_GetObjectItem(target, "service")->valuestring,
                     "client/Events and alarms");
    cr_expect_eq(cJSON_GetObjectItem(target, "target_us")->valuedouble, 120e6);
    cr_expect_str_eq(cJSON_GetObjectItem(target, "verdict")->valuestring, "fail");
    double met = cJSON_GetObjectItem(target, "runsMet")->valuedouble;
    cr_expect(met > 0 && met < 100, "%g", met);
    cJSON_Delete(json);
    free(outcome);
}

Test(targets, have_a_table_for_spreadsheets)
{
    struct outcome *outcome = shell(
        "@ run " LOSS " --runs 1 --target 'Log in=5m, node 1m, storage "
        "1h' --target 'Log in=data loss 0s' --report t.targets.csv >o; "
        "tr -d '\"\r' <t.targets.csv | sed 's/,1[0-9][0-9][.][0-9]*,/,S,/'");
    cr_expect_str_eq(outcome->out,
                     "service,target,after,target_seconds,seconds,result,runs_met,runs\n"
                     "Log in,outage,node,60.000000,S,missed,0,0\n"
                     "Log in,outage,,300.000000,,not tested,0,0\n"
                     "Log in,outage,storage,3600.000000,,not tested,0,0\n"
                     "Log in,data loss,,0.000000,,not tested,0,0\n",
                     "%s%s", outcome->out, outcome->err);
    free(outcome);
}

#define DISK CS_SOURCE_DIR "/scenarios/xprotect/xp-disk-lost.json"

Test(targets, one_that_is_not_tested_has_one_row_for_all_servers)
{
    expect_is(
        "@ init design d.json --template xprotect --rooms 2 --recording-servers 4 >o; "
        "@ run d.json --fault 'FailDomain Room A' --runs 1 --target 'Recording=node 2m' --json | "
        "jq -c '[.summary.rows[] | select(.target) | [.count, .tone, .isTested]]'",
        0, "[[4,\"plain\",false]]\n");
}

/* An outage counts for the target that its cause has: here the power loss of a node. */
Test(targets, can_differ_by_type_of_failure)
{
    expect_has("@ run " LOSS " --runs 1 --target 'Log in=1m, node 5m, storage 1s'", 0,
               "The target is met. 2 others were not tested.\n");
    expect_has("@ run " LOSS " --runs 1 --target 'Log in=5m, node 1m'", 1,
               "FAILED: Log-in misses its target of 1 min (server failure) by 1 min 1 s.");
    expect_has("@ run " LOSS
               " --runs 1 --target 'Log in=1m, storage 1h' --target Events-and-alarms=2m",
               1, "of 1 min (other failures) by 1 min 1 s (2 of 2"); /* the third was not tested */
    expect_has("@ run " LOSS " --runs 1 --target 'Log in=5m, node 1m, storage 1h' --details", 1,
               "1 h              Not tested");
    expect_has("@ run " DISK " --runs 1 --target 'Log in=1m, storage 1h'", 0,
               "The target is met. Another was not tested.\n");
    expect_has("@ run " DISK " --runs 1 --target 'Log in=1m, storage 1h'", 0,
               "1 h  32 min 47 s  Met\n");
    expect_has("@ run " CS_SOURCE_DIR "/scenarios/xprotect/xp-node-restart.json --runs 1 --target "
               "'Log in=1h, maintenance 1s'",
               1, "misses its target of 1 s (planned maintenance) by 1 min 43 s.");
    expect_says("@ run " LOSS " --target 'Log in=stor 1h'", 2, "Did you mean \"Storage\"?");
}

/* The service that misses its target need not be the one that was out for longest. */
Test(targets, the_longest_outage_is_named_beside_the_missed_target)
{
    expect_has("@ run " LOSS " --runs 1 --width 200 --target 'Log in=1m'", 1, "2 min 49 s");
    expect_has("@ run " LOSS " --runs 1 --width 200 --target 'Log in=1m'", 1,
               "nobody can log in for 2 min 1 s");
}

/* A failover loses nothing; a damaged database all since its backup; a recording server that is
 * unavailable the footage of that time. */
Test(targets, tell_which_data_is_lost)
{
    expect_has("@ run " LOSS
               " --runs 1 --target 'Log in=data loss 0s' --target 'Recording=DataLoss 0s'",
               0, "The target is met. Another was not tested.");
    expect_has("@ run " DISK " --runs 1 --target 'Log in=data loss 0s'", 0,
               "No target was tested."); /* it is repaired */
#define RESTORE CS_SOURCE_DIR "/scenarios/xprotect/xp-backup-restore.json"
    expect_has("@ run " RESTORE " --runs 1 --target 'Configuration=data loss 1h'", 0,
               "The target is met. No target limits this outage of log-in.\n");
    expect_has("@ run " RESTORE " --runs 1 --target 'Configuration=data loss 5m' --width 200", 1,
               "of data in Surveillance (target: 5 min)");
    expect_has("@ run " CS_SOURCE_DIR
               "/scenarios/xprotect/xp-recorder-lost.json --runs 1 --width 200 --target "
               "'Recording=data loss 1m'",
               1, "Recording on REC1, data loss   1 min  21 min 40 s  Missed by 20 min 40 s");
    expect_has("@ run " LOSS " --runs 1 --details --target 'Recording=data loss 0s'", 0,
               "Recording on both servers, data loss     0 s         0 s  Met");
    expect_has("@ run " CS_SOURCE_DIR
               "/scenarios/xprotect/xp-recorder-lost.json --runs 1 --width 200 --target "
               "'Recording=data loss 0s'",
               1, "Recording on REC1, data loss     0 s  21 min 40 s  Missed");
    expect_lacks(
        "@ run " CS_SOURCE_DIR
        "/scenarios/xprotect/xp-recorder-lost.json --runs 1 --target 'Recording=data loss 1m'",
        1, "More: ", "Target missed"); /* the table says it */
    expect_says("@ run " LOSS " --target 'Live and playback=data loss 1m'", 2, "stores no data");
}

Test(targets, are_undecided_if_the_last_backup_is_unknown)
{
    expect_has("jq 'del(.SqlServer.Databases[].BackupInterval)' " CS_SOURCE_DIR
               "/scenarios/designs/xprotect.json >d.json; jq '.actions |= .[:1] | .expect = [] | "
               ".design = \"d.json\"' " DISK " >lost.json; "
               "@ run lost.json --runs 1 --width 200 --target 'Configuration=data loss 1h'",
               4, "UNDECIDED: The last backup of Surveillance is not known");
    expect_has(
        "@ run lost.json --runs 1 --width 200 --target 'Configuration=data loss 1h' --details", 4,
        "Set BackupInterval of the database.");
}

Test(targets, a_repair_after_the_end_leaves_no_target_untested)
{
    static const char *const pairs[][2] = {
        {"RefuseDnsUpdate\",\"resource\":\"App Name\"",
         "AcceptDnsUpdate\",\"resource\":\"App Name\""},
        {"DeleteComputerObject\",\"resource\":\"App Name\"",
         "RestoreComputerObject\",\"resource\":\"App Name\""},
        {"LosePackets\",\"network\":\"Heartbeat\",\"value\":1000",
         "LosePackets\",\"network\":\"Heartbeat\",\"value\":0"}};
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        char command[1024];
        (void)snprintf(command, sizeof command,
                       "echo '{\"design\":\"" CS_SOURCE_DIR "/scenarios/designs/three-nodes.json\","
                       "\"title\":\"T\",\"until\":\"2h\",\"actions\":[{\"at\":\"5m\",\"do\":\"%s},"
                       "{\"at\":\"60m\",\"do\":\"%s}]}' >s.json; "
                       "@ run s.json --runs 1 --until 30m --target App=10m --require-targets",
                       pairs[i][0], pairs[i][1]);
        expect_has(command, 0, "Met");
    }
}
