/* `init suite`: the tests that a design needs. tests/conclusions/suites/ plants many more
 * regressions. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define DESIGN(options) "@ init design d.json " options " >o; "
#define SUITE(options)  DESIGN(options) "@ init suite t --design d.json >o; "
#define EDIT(filter)    "jq '" filter "' d.json >e; mv e d.json; "
#define NAMES           "ls t | grep -v -e schema -e checksums | sed 's/.json//' | xargs"

Test(own_design, gets_the_tests_that_fit_its_architecture)
{
    static const struct {
        const char *options, *names;
    } rows[] = {
        {"--template sql",
         "acceptance-heartbeat-cable-heartbeat acceptance-public-cable-public "
         "acceptance-restart-node-n1 acceptance-restart-node-n2 "
         "acceptance-stop-cluster-service-n2 acceptance-witness-disk "
         "crash-sql-server-agent crash-sql-server database-restore design-review disk-loss "
         "failover-limit loss-of-log network-heartbeat network-public node-drain node-restart "
         "planned-move "
         "power-loss-n1 power-loss-n2 power-loss-other-servers repeated-crashes "
         "second-crash-sql-server-agent second-crash-sql-server witness\n"},
        {"--template failover-pair",
         "acceptance-restart-pair-node-n2 acceptance-stop-pair-node-n1 "
         "crash-management-server crash-sql-server database-restore design-review disk-loss "
         "failover-limit network-public node-restart planned-move power-loss-n1 power-loss-n2 "
         "power-loss-other-servers repeated-crashes\n"},
        {"--template xprotect --nodes S",
         "configuration-change database-restore design-review disk-loss network-public "
         "node-restart power-loss-other-servers power-loss-s\n"},
    };
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        expect_is(formatted("rm -rf t d.json; @ init design d.json %s >o; "
                            "@ init suite t --design d.json >o && export LC_ALL=C && " NAMES,
                            rows[i].options),
                  0, rows[i].names);
    }
}

Test(own_design, of_the_guide_gets_the_main_tests_first)
{
    expect_has(DESIGN("--template guide") "@ init suite t --design d.json", 0,
               "PASSED: 39 test cases\n\n"
               "  passed     node-restart.json\n  passed     disk-loss.json\n"
               "  passed     repeated-crashes.json\n  passed     configuration-change.json\n"
               "  passed     configuration-change-unpaused.json\n",
               "recorder-failover.json", "  clustersim test t --strict\n");
    expect_has("@ test t --strict --tag main", 0, "PASSED: 5 ");
    expect_is("jq -c '(.expect[0] | del(.within)), .expect[1], .targets' t/failover-limit.json", 0,
              "{\"group\":\"Management Server\",\"is\":\"Failed\",\"after\":\"refused-2\"}\n"
              "{\"group\":\"Management Server\",\"failovers\":{\"exactly\":3}}\n\"none\"\n");
}

Test(own_design, one_test_is_the_same_as_in_the_suite)
{
    expect_status(SUITE("--template guide") "mkdir u; for f in crashes:repeated-crashes "
                                            "configurator:configuration-change witness:witness; do "
                                            "@ init scenario u/${f#*:}.json --design d.json "
                                            "--fault ${f%:*} && cmp u/${f#*:}.json t/${f#*:}.json "
                                            "|| exit 9; done",
                  0);
    expect_says("@ init scenario --template sql --fault configurator", 2,
                "requires an XProtect Management Server");
}

Test(own_design, fails_without_golden_files_after_a_regression)
{
    static const struct {
        const char *filter, *test;
    } rows[] = {
        {".Groups[0].FailoverThreshold = 0", "t/crash-sql-server\\|t/design-review"},
        {".Groups[1].FailoverThreshold = 5", "t/failover-limit"},
        {".Groups[1].FailoverPeriod = 24", "t/failover-limit"},
        {".Groups[1].FailoverPeriod = 5", "t/failover-limit"},
        {"(.Groups[1].Resources[] | select(.Name | test(\"Event\"))).RestartAction = 1",
         "t/second-crash-event-server"},
        {".SqlServer.Databases[0].BackupInterval = \"7d\"", "t/database-restore"},
        {".Groups[1].Resources[2].RestartAction = 0", "t/crash-management-server"},
        {".XProtect.RegisteredServices[0].Url = \"http://N1.example.com:22331/\"",
         "t/node-restart"},
        {".XProtect.RegisteredServices[2].Url = \"http://N1.example.com:80/\"", "t/node-restart"},
        {".SqlServer.Databases[0].BackupTarget = \"S:\\\\Backup\"", "t/design-review"},
        {".SqlServer.Databases[0].AnalysisTime = \"4m\"", "t/power-loss-n1"},
        {".XProtect.Components[13].Computer = \"BACKUP1\"", "t/power-loss-other-servers"},
    };
    expect_status(SUITE("--template guide") "cp d.json sound.json", 0);
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        expect_is(formatted("jq '%s' sound.json >d.json; @ test t --strict --tap r >o; echo $?; "
                            "grep '^not ok' r | grep -q '%s' || cat r",
                            rows[i].filter, rows[i].test),
                  0, "1\n");
    }
}

Test(own_design, fails_when_a_redundancy_is_removed)
{
    static const struct {
        const char *with, *without, *test;
    } rows[] = {
        {"--nodes S --hosts 2 --hypervisor-ha", "--nodes S --hosts 2", "loss-of-host1"},
        {"--template sql --controllers 2", "--template sql --controllers 1",
         "loss-of-controller-a"},
        {"--template sql --switches 2", "--template sql", "loss-of-public-sw1"},
        {"--template sql --rooms 2", "--template sql --rooms 2 --no-mirror", "loss-of-room-a"},
        {"--template xprotect --monitoring restart", "--template xprotect",
         "hang-management-server"},
    };
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        expect_has(
            formatted(
                "rm -rf t; @ init design d.json --force %s >o; @ init suite t --design d.json >o; "
                "@ test t --strict --only %s",
                rows[i].with, rows[i].test),
            0, "PASSED: 1 ");
        expect_is(formatted("@ init design d.json --force %s >o; @ test t --strict --only %s >o "
                            "2>&1 || echo red",
                            rows[i].without, rows[i].test),
                  0, "red\n");
    }
}

Test(own_design, rewards_a_mirror_and_a_higher_limit)
{
#define MAIN "@ test t --only disk-loss --only repeated-crashes --only '*unpaused' --only '*limit'"
    expect_has(SUITE("--template guide --target 'Log in=storage 5m, software 5m, maintenance 1m'")
                   MAIN,
               1, "FAILED: 2 of 4 ", "t/disk-loss", "t/repeated-crashes");
    expect_has(
        "jq -c .actions t/repeated-crashes.json >crashes; @ init design d.json --force "
        "--template guide --mirror --target 'Log in=storage 5m, software 5m' >o; " EDIT(
            ".Groups[1].FailoverThreshold = 3") "@ init suite t --design d.json --force >o; " MAIN,
        0, "PASSED: 4 ");
    expect_status("jq -c .actions t/repeated-crashes.json | cmp - crashes", 0);
}

Test(own_design, has_the_procedure_that_is_recommended)
{
    expect_is(SUITE("--template xprotect") "for t in change change-unpaused; do @ run "
                                           "t/configuration-$t.json --width 900 | grep -o -m1 "
                                           "'obody can log in for 4 [0-9a-z ]*s'; "
                                           "done | uniq -c | awk '{print $1}'",
              0, "2\n");
}

Test(own_design, meets_a_target_for_lost_data_only_where_data_is_destroyed)
{
    expect_is(
        SUITE("--template sql --target 'AppData=data loss 25h'") "for t in node-restart disk-loss "
                                                                 "database-restore; do @ run "
                                                                 "t/$t.json --require-targets >o "
                                                                 "2>&1; echo $?; done",
        0, "4\n4\n0\n");
}

Test(own_design, with_a_flaw_gets_no_test_that_approves_of_it)
{
    expect_has(DESIGN("--template sql")
                   EDIT(".Groups[0].FailoverThreshold = 0") "@ init suite t --design d.json",
               1, "failed     network-public.json", "failed     repeated-crashes.json");
    expect_is("jq -r '.expect[0] | .on, .within' t/network-public.json", 0, "N2\n10m\n");
}

Test(own_design, needs_no_more_files_for_more_recording_servers)
{
    expect_status("for n in 9 40; do @ init design $n.json --template xprotect --standby-pool 1 "
                  "--recording-servers $n >o; @ init suite $n --design $n.json >o; ls $n >$n.txt; "
                  "done; cmp 9.txt 40.txt && grep -q recorder-failover 9.txt",
                  0);
}

Test(own_design, is_refused_before_anything_is_written)
{
    expect_says(DESIGN("--template sql") "echo '{\"Nodes\": 1}' >bad.json; "
                                         "@ init suite t --design bad.json",
                2, "bad.json:1:");
    expect_says("@ init suite t", 2, "requires a folder and a design");
    expect_says("@ init suite d.json --design d.json", 2, "d.json is not a folder");
    expect_is("test ! -e t && mkdir t && @ init scenario t/witness.json >o && cp t/witness.json "
              "mine && rm t/*.schema.json",
              0, "");
    expect_says("cp d.json t/disk-loss.json; @ init suite t --design d.json --force", 2,
                "t/disk-loss.json already exists, and is no test");
    expect_is("cmp mine t/witness.json && ls t", 0, "disk-loss.json\nwitness.json\n");
}

Test(own_design, can_accept_a_finding_of_the_review)
{
    expect_has(DESIGN("--template sql --heartbeat shared") "@ init suite t --design d.json", 1,
               "failed     design-review.json\n    Warning CHK-NET-ONE-HEARTBEAT",
               "To accept a finding");
    expect_status("@ check d.json", 0);
    expect_status("@ check d.json --strict", 1);
    expect_has(EDIT(".Accepted = {\"CHK-NET-ONE-HEARTBEAT\": \"One switch\"}") "@ check d.json "
                                                                               "--strict",
               0, "Accepted: CHK-NET-ONE-HEARTBEAT (One switch)");
    expect_has("@ test t --strict", 0, "PASSED");
    expect_says(EDIT(".Accepted = {\"CHK-NET-ONE-HARTBEAT\": \"x\"}") "@ run t/witness.json", 2,
                "Did you mean \"CHK-NET-ONE-HEARTBEAT\"?");
    expect_says(EDIT(".Accepted = {\"CHK-NET-ONE-HEARTBEAT\": \" \"}") "@ run t/witness.json", 2,
                "The reason is empty");
}

Test(own_design, has_a_golden_difference_that_begins_with_its_effect)
{
    expect_has(SUITE("--template xprotect") "@ test t --update >o; " EDIT(
                   ".SqlServer.Databases[0].AnalysisTime = \"40s\"") "@ test t/disk-loss.json "
                                                                     "--width 300",
               1, "    Downtime of Log in: 3", " before, 3");
}

Test(own_design, has_the_downtime_of_a_database_in_a_golden_difference)
{
    expect_has(SUITE("--template sql") "@ test t --update >o; " EDIT(
                   ".SqlServer.Databases[0].AnalysisTime = \"12s\"") "@ test t --only node-restart",
               1, "Downtime of AppData: ");
}

Test(own_design, keeps_its_table_of_recording_servers)
{
    static const char *const commands[] = {"check d.json --report", "test t --junit",
                                           "run t/witness.json --report",
                                           "run t/witness.json --trace"};
    expect_status("printf 'Recorder,Cameras\\nREC1,10\\n' >good.csv; "
                  "printf 'Recorder,Cameras\\nREC1,many\\n' >faulty.csv; cat *.csv >before; " SUITE(
                      "--recorders good.csv") "true",
                  0);
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        expect_says(formatted("@ %s good.csv", commands[i]), 2, "a table of recording servers");
        expect_says(formatted("@ %s faulty.csv", commands[i]), 2, "a table of recording servers");
    }
    expect_status("cat *.csv | cmp - before", 0);
    expect_status("@ check d.json --report own.csv >o && @ check d.json --report own.csv >o", 0);
}
