/* tests/cli/first_suite_test.c: the first screens of `test`, `check` and `explain`. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/first_screen.h"
#include "tests/cli/test/suite_support.h"

/* In front of each command of a loop: a line with the name of its screen. */
#define NAMED "printf '\\001%s\\n' \"$f\"; "

/* Lines of a screen on which every step or failure takes several. */
enum { WITH_LONG_SENTENCES = 28 };

/* Runs a loop of commands, each after NAMED, and measures each screen. Returns how many there were.
 */
static size_t measure(const char *command)
{
    size_t count = 0;
    struct outcome *outcome = shell(command);
    cr_assert_eq(outcome->out[0], '\001', "%s: %s%s", command, outcome->out, outcome->err);
    for (char *at = outcome->out; at != nullptr; count++) {
        char *name = at + 1;
        char *screen = strchr(name, '\n');
        cr_assert_not_null(screen);
        *screen++ = '\0';
        at = strchr(screen, '\001');
        if (at != nullptr) {
            *at = '\0';
        }
        expect_screen_within(WITH_LONG_SENTENCES, screen, 1, name);
    }
    free(outcome);
    return count;
}

/* Runs one command; its screen has `text`. */
static void measure_one(const char *command, const char *text)
{
    struct outcome *outcome = shell(command);
    expect_first_screen(outcome->out, 1, command);
    cr_expect_not_null(strstr(outcome->out, text), "%s\nlacks: %s\n%s%s", command, text,
                       outcome->out, outcome->err);
    free(outcome);
}

#define LIBRARY "cd " CS_SOURCE_DIR " && "

Test(first_suite, the_library_fits)
{
    measure_one(LIBRARY "@ test scenarios", "\n  clustersim test scenarios --details\n");
    measure_one(LIBRARY "@ check scenarios/designs/*.json", "Show all details of the first file:");
    cr_expect_gt(measure(LIBRARY "for f in $(ls scenarios/*/*.json" SAMPLED "); do " NAMED
                                 "@ check $f; done"),
                 150 / STRIDE);
    cr_expect_gt(measure(LIBRARY "for f in $(grep -rl '\"expect\"' scenarios "
                                 "--include=*.json --exclude-dir=availability" SAMPLED "); do "
                                 "@ explain $f e1 >$OLDPWD/o 2>/dev/null && " NAMED
                                 "cat $OLDPWD/o; done"),
                 150 / STRIDE);
    measure_one("@ test --random 20 --lazy", "Show all details:\n  clustersim test --random 20 ");
    measure_one("@ test --random 30 --lazy --strict", "\n  clustersim test --random 1 --seed ");
}

Test(first_suite, a_thousand_failures_fit)
{
    static const char *const texts[] = {
        "FAILED: 1000 of 1001 test cases\n",
        "  all/f1000\n",
        "    Cluster1 became Down 21 s after action off at 00:10:00",
        "\n  and 995 more (--details lists all)\n",
        "Initial cause of the first failure: Cluster1 loses power (00:10:00)\n",
        "\n  clustersim run all/f1.json --seed 0x1 --details\n"};
    free(shell(SETTING FAILING
               "mv all/failing.json all/f1.json; read -r a <all/f1.json; b=$(sed 1d "
               "all/f1.json); for i in $(seq 2 1000); do printf '%s\\n%s%s%s\\n' "
               "\"$a\" \"${b%1s*}\" ${i}001us \"${b#*1s}\" >all/f$i.json; done; @ test all >o"));
    struct outcome *outcome = shell("cat o");
    expect_screen_within(WITH_LONG_SENTENCES, outcome->out, 1, "a thousand failures");
    free(outcome);
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        expect_has("cat o", 0, texts[i]);
    }
    expect_status("$(tail -1 o | sed 's,clustersim,@,') >/dev/null", 1);
    /* One scenario with many random seeds is one item. */
    free(shell("mkdir ci; echo '{\"scenarios\":[\"../all/f1.json\"],\"seeds\":100}' >ci/s.json"));
    measure_one("@ test ci",
                "  ci/s:../all/f1\n    soon passed in 0 of 100 runs; 21 s to 22 s (expected: ");
}

Test(first_suite, a_design_of_64_nodes_fits)
{
    free(shell("mkdir designs all; jq -n '{Cluster:{Name:\"C\",WindowsServer:\"2019\"},Nodes:"
               "[range(1;65)|{Name:\"Node-\\(.)\"}],Networks:[{Name:\"Net\",Role:3}],Quorum:"
               "{QuorumType:\"NodeMajority\"}}' >designs/d.json; echo '{\"design\":"
               "\"../designs/d.json\",\"until\":\"1h\",\"actions\":[{\"id\":\"off\",\"at\":\"10m\","
               "\"do\":\"PowerLoss\",\"node\":\"Node-1\"}],\"expect\":[{\"node\":\"Node-1\",\"is\":"
               "\"Up\",\"atEnd\":true}]}' >all/a.json"));
    measure_one("@ check designs/d.json", "Node Node-1 is not joined to a domain (also: Node-2,");
    measure_one("@ check designs/d.json", "\n  clustersim check designs/d.json --details\n");
    measure_one("@ test all", "FAILED: 1 of 1 test case\n");
    measure_one("@ explain all/a.json node/Node-1=Down", "A group of 63 nodes has quorum");
    measure_one("@ explain all/a.json node/Node-1=Down", "Node Node-1 is Down from 00:10:21. ");
}

Test(first_suite, an_explanation_begins_with_the_event_its_cause_and_the_verdict)
{
#define FAILING_CASE "cd all && @ explain failing.json "
    static const char *const texts[][2] = {
        {FAILING_CASE "soon", "Node Cluster1 is Down from 00:10:21. Initial cause: Cluster1 loses"},
        {FAILING_CASE "soon", "\nExpectation soon is not met: Cluster1 became Down 21 s after"},
        {FAILING_CASE "soon", "\n  00:10:21  Node Cluster1 is Down\n"},
        {FAILING_CASE "soon", "\n  clustersim explain failing.json soon --details\n"},
        {FAILING_CASE "e1", "\nExpectation e1 is met: Cluster1 is Down within 1 min of action off"},
        {FAILING_CASE "host/Cluster1=Running", "This is part of the initial state."},
        {FAILING_CASE "node/Cluster1=Up", "Node Cluster1 is Up from 00:00:00. "}};
    free(shell(SETTING FAILING "true"));
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        measure_one(texts[i][0], texts[i][1]);
    }
}

/* The findings with the highest impact on availability come first, and each is named. */
Test(first_suite, a_review_begins_with_what_costs_most_availability)
{
    static const char *const texts[] = {
        " in\n  scenarios/designs/xprotect.json\n",
        "Most important:\n  1      Recommendation, line 62: All shared disks are in one storage ",
        "  8-9    Warning, line 135: A failure of Milestone XProtect Log Server causes a\n"
        "         failover of the whole role (also: Data Collector). Set RestartAction to\n",
        " Network Heartbeat uses the public range\n         199.160.0.0/24 (free: "
        "172.17.0.0/24). Use a free private range.\n",
        "\n  Not shown: 1 warning and 9 recommendations\n"};
    cr_expect_eq(measure(LIBRARY NAMED "@ check scenarios/availability/guide.json"), 1);
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        expect_has(LIBRARY "@ check scenarios/availability/guide.json", 0, texts[i]);
    }
}

/* What ends an outage is asked about to learn how long it was, and what took the time. */
Test(first_suite, an_explanation_of_a_recovery_says_how_long_the_outage_was)
{
    static const char *const texts[][2] = {
        {"xp-owner-power-loss.json 'client/Log in=available'",
         "Log in was unavailable from 00:10:00 to 00:12:01 (2 min 1 s). Initial cause:\n"
         "  Cluster1 loses power at 00:10:00.\n"},
        {"xp-owner-power-loss.json 'client/Log in=available'",
         "\n  00:12:01  Management Server on Cluster2 is Running (took 1 min 18 s)\n"},
        {"xp-owner-power-loss.json 'resource/SQL Server=unavailable'",
         "SQL Server is unavailable from 00:10:00: its node is down. Initial cause:"},
        {"xp-owner-power-loss.json node/Cluster1=Up", " Recovery trigger: Cluster1 is switched on"},
        {"xp-owner-power-loss.json node/Cluster1=Up", "Node Cluster1 was not Up from 00:10:21 to"}};
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        char command[200];
        (void)snprintf(command, sizeof command,
                       LIBRARY "@ explain --replication 0 scenarios/xprotect/%s", texts[i][0]);
        measure_one(command, texts[i][1]);
    }
}

Test(first_suite, a_name_needs_its_type_only_where_it_has_several)
{
    measure_one(
        LIBRARY
        "@ explain scenarios/xprotect/xp-owner-power-loss.json Cluster1=Down --replication 0",
        "Node Cluster1 is Down from 00:10:21. ");
    expect_says(
        LIBRARY
        "@ explain scenarios/xprotect/xp-owner-power-loss.json 'Milestone XProtect Management "
        "Server=Online'",
        2,
        "clustersim: Milestone XProtect Management Server has more than one meaning: use "
        "group/Milestone XProtect Management Server or resource/Milestone XProtect Management "
        "Server\n");
}

/* 300 moves, each after the one before. */
Test(first_suite, a_long_chain_of_causes_fits)
{
    free(shell(SETTING
               "jq -n '{design:\"designs/d.json\",until:\"60h\",actions:([{id:\"a0\",at:\"10m\"}]+"
               "[range(1;300)|{id:\"a\\(.)\",after:\"a\\(.-1)\",delay:\"10m\"}]|map(.+{do:"
               "\"Move-ClusterGroup\",group:\"Milestone XProtect Management Server\"})),expect:[{"
               "group:\"Milestone XProtect Management Server\",is:\"Online\",atEnd:true}]}' "
               ">chain.json; @ explain chain.json e1 >o"));
    measure_one("cat o", " more steps. Show all with their sources:\n"
                         "  clustersim explain chain.json e1 --details\n");
    measure_one("cat o", "Role Milestone XProtect Management Server was not Online from 2d 02:");
    expect_status("[ $(@ explain chain.json e1 --details | wc -l) -gt 300 ]", 0);
}

/* ---- Whatever the names ---- */

Test(first_suite, long_names_are_shown_in_full)
{
    free(shell(SETTING FAILING
               "n=$(printf 'long_name_%s_' 1 2 3 4 5); for i in 1 2 3 4 5 6; do sed s/1s/${i}s/ "
               "all/failing.json >all/${n}more$i.json; done; @ test all --only '*name*' >six; @ "
               "test all --only "
               "'*more2' >one"));
    expect_has("tr -d ' \\n' <six", 0,
               "failedall/long_name_1_long_name_2_long_name_3_long_name_4_long_name_5_more5");
    expect_lacks("cat six", 0, "long_name_1", "...");
    expect_has("cat six", 0, "\n  and 1 more (--details lists all)\n");
    measure_one("cat one",
                "\n  failed     all/long_name_1_long_name_2_long_name_3_long_name_4_long_"
                "name_5_mor\n             e2\n");
}

Test(first_suite, long_commands_continue_after_a_backslash)
{
    free(shell(SETTING
               "n=$(printf 'long name %s ' 1 2 3); mkdir \"$n\"; cp designs/d.json "
               "\"$n/a b.json\"; cp designs/d.json \"$n/it's.json\"; for f in \"$n\"/*; do "
               "@ check \"$f\" --set Cluster.Name=D --only CHK-NET-ADDRESS-TWICE; done >o"));
    struct outcome *outcome = shell("head -5 o");
    expect_first_screen(outcome->out, 1, outcome->out);
    free(outcome);
    expect_is("grep -c ' \\\\$' o", 0, "2\n");
    /* The shell reads them as one command each. */
    expect_is(
        "grep -A1 '^  clustersim' o | grep -v ^-- | sed 's,clustersim,@,' >c; bash ./c | grep -c "
        "'^checks passed: 1'",
        0, "2\n");
    /* One that is much too long is not printed. */
    expect_has("@ check designs/d.json $(seq -f '--set Nodes[Cluster1].Domain=example%g.local' 20)",
               1, "\n  Add --details to the same command.\n");
}

/* Somebody may have forgotten them. */
Test(first_suite, says_which_cases_expect_nothing)
{
    struct outcome *outcome = shell(
        "cp " CS_SOURCE_DIR "/scenarios/designs/quorum-2.json d.json; "
        "echo "
        "'{\"design\":\"d.json\",\"until\":\"10m\",\"actions\":[{\"at\":\"1m\",\"do\":"
        "\"PowerLoss\",\"node\":\"N2\"}]}' >none.json; "
        "echo "
        "'{\"design\":\"d.json\",\"until\":\"10m\",\"actions\":[{\"at\":\"1m\",\"do\":"
        "\"PowerLoss\",\"node\":\"N2\"}],"
        "\"expect\":[{\"group\":\"App\",\"is\":\"Online\",\"atEnd\":true}]}' >one.json; "
        "@ test none.json; @ test one.json");
    static const char text[] = "\n  1 test case sets no expectations\n";
    const char *note = strstr(outcome->out, text);
    cr_assert_not_null(note, "%s", outcome->out);
    cr_expect_null(strstr(note + 1, text), "%s", outcome->out);
    free(outcome);
}
