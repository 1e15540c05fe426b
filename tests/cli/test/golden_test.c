/* tests/cli/test/golden_test.c: golden files: compared, shown where they differ, written on
 * request. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/cli/test/suite_support.h"

#define LATER "sed -i 's/\"10m\"/\"11m\"/' all/good.json;"
#define MADE  SETTING "@ test all --update >o;"

Test(golden, is_created_and_then_compared)
{
    expect_has(SETTING "@ test all --details", 0, "1 test case without a golden file");
    expect_lacks("ls all", 0, "good.json", "golden");
    expect_has("@ test all --update", 0, "created    all/golden/good.story");
    expect_is("@ test all --verbose --json | jq -r .golden | head -1", 0, "same\n");
    expect_lacks("@ test all --details", 0, "test case", "golden");
    expect_lacks("@ test all --update --details", 0, "test case", "golden");
    expect_is("grep -c '^00:10:00.000000 fault host/Cluster1: (PowerLoss)$' all/golden/good.story",
              0, "1\n");
    expect_is("grep -c '^00:10:21.478487 state node/Cluster1: Up -> Down (membership)$' "
              "all/golden/good.story",
              0, "1\n");
    expect_has("sed -i 's/$/\\r/' all/golden/good.story; @ test all", 0, "PASSED");
}

Test(golden, that_differs_fails_and_says_where)
{
    static const char *const texts[] = {
        "failed     all/good\n",
        "The downtime is unchanged. Line 44 of the golden file differs (1 line removed,",
        "[all/golden/good.story:",
        "\n    -00:10:28.478487 reserve disk/Other: ",
        "\n    +00:10:28.478487 reserve disk/Quorum: ",
        "action off: PowerLoss node Cluster1",
        "\n    @@ -",
        "clustersim test all/good.json\n",
        "FAILED: 1 of 1 test case\n"};
    expect_status(MADE "true", 0);
    expect_status("sed -i 's/reserve disk.Quorum/reserve disk\\/Other/' all/golden/*", 0);
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        expect_has("@ test all --details", 1, texts[i]);
    }
    expect_has("@ test all --details --width 500", 1,
               ". If the new behaviour is right, run --update [all/golden/good.story:");
    expect_has("@ test all --width 100", 1,
               "\nOnly the golden file differs: 1 test case. If the new behaviour is right, add "
               "--update.\n");
    expect_has("@ test all --github", 1, "\n::error file=all/golden/good.story,line=");
    expect_is(
        "@ test all --json | jq -e -s '.[0].problems[0] | .kind == \"golden\" and .line > 1 and "
        "(.lines | length) > 5'",
        0, "true\n");
    expect_has("@ test all --junit j.xml --tap t; grep -c '^    -00:10:28.4' j.xml", 0, "\n1\n");
    expect_is("grep -c '^        - \"-00:10:28.4' t", 0, "1\n");
}

Test(golden, notices_a_line_more_or_less)
{
    expect_has(MADE "sed -i '$d' all/golden/good.story; @ test all --width 200", 1,
               "(0 lines removed, 1 added)");
    expect_has(MADE "@ test all --update >o; echo x >>all/golden/good.story; @ test all", 1,
               "got (end of file)");
    expect_has(MADE "@ test all --update >o; : >all/golden/good.story; @ test all --width 200", 1,
               "expected (end of file)");
    /* The last digit of a time, all times, and a reason. */
    expect_has(MADE "sed -i 's/^00:10:21.478487 state node/00:10:21.478488 state node/' "
                    "all/golden/good.story; @ test all --width 200",
               1, "Same events, less than 1 ms earlier from 00:10:21.");
    expect_has(MADE LATER "@ test all --details", 1, "Same events, 1 min later from 00:10:00.");
    expect_has(MADE "sed -i 's/(PowerLoss)/(Crash)/' all/golden/good.story; @ test all", 1,
               "golden");
}

Test(golden, is_updated_with_its_difference_shown)
{
    expect_has(MADE LATER "@ test all --update", 0, "updated    all/golden/good.story");
    expect_has("@ test all", 0, "PASSED");
    expect_status("sed -i 's/^00:11:28.478487 reserve/00:11:28.478486 reserve/' all/golden/*", 0);
    expect_has("@ test all --update --details", 0, "\n    +00:11:28.478487 reserve disk/Quorum: ");
    expect_has("@ test all", 0, "PASSED");
}

/* Golden files once began with the initial state. */
#define OLD                                                                                        \
    "{ head -1 new; cat " CS_SOURCE_DIR "/tests/cli/test/initial_state.story; sed 1d new; } >$f;"

Test(golden, with_the_initial_state_is_accepted_until_it_is_updated)
{
    static const char f[] = "f=all/golden/quorum-2-no-witness-crash-no-vote.story;";
    char command[1000];
#define EXPECT(line, status, text)                                                                 \
    (void)snprintf(command, sizeof command, "%s%s", f, line);                                      \
    expect_has(command, status, text)

    EXPECT("mkdir all; cp -r " CS_SOURCE_DIR "/scenarios/designs .;"
           "cp " CS_SOURCE_DIR "/scenarios/quorum/quorum-2-no-witness-crash-no-vote.json all;"
           "@ test all --update; cp $f new; sed -n 2p new",
           0, "\n00:10:00.000000 action action/lossN2 [node/N2]: (PowerLoss)\n");
    EXPECT(OLD "@ test all --require-golden", 0, "PASSED");
    EXPECT("sed -i 's/N2: Unknown -> Up/N2: Unknown -> Down/' $f; @ test all --details --width 200",
           1, "Line 10 of the golden file differs (1 line removed, 1 added)");
    EXPECT(OLD "@ test all --update", 0, "updated    all/golden/");
    EXPECT("cmp new $f && echo same", 0, "same\n");
}

Test(golden, is_never_written_of_a_run_that_does_not_hold)
{
    expect_has(SETTING FAILING UNDECIDED "@ test all --update; ls all/golden", 0, "good.story\n");
    expect_is("[ $(ls all/golden | wc -l) = 1 ] && echo one", 0, "one\n");
    expect_has(
        "cp all/golden/good.story all/golden/failing.story; " LATER
        "sed -i 's/\"10m\"/\"11m\"/' all/failing.json; @ test all/failing.json --update --details "
        "--width 200",
        1, "Same events, 1 min later from 00:10:00 [");
    expect_lacks("@ test all/failing.json --width 500", 1, "test case", "run --update");
    expect_is("grep -c '^00:10:00.000000 fault' all/golden/failing.story", 0, "1\n");
}

Test(golden, without_a_scenario_is_counted)
{
    expect_has(MADE "mv all/good.json all/better.json; @ test all", 0,
               "1 golden file without a scenario: all/golden/good.story\n");
    expect_has("@ test all --details", 0, "1 test case without a golden file: all/better;");
    expect_is("@ test all --json | jq -c -s '.[-1].summary.orphaned_golden_files'", 0,
              "[\"all/golden/good.story\"]\n");
}

Test(golden, of_a_renamed_test_fails_a_strict_run_however_the_test_is_chosen)
{
    static const char *const choices[] = {"all",
                                          "all/better.json",
                                          "'all/*.json'",
                                          "folder.json",
                                          "file.json",
                                          "all --only better",
                                          "all --tag main",
                                          "all --seeds 2",
                                          "all all/better.json"};
    expect_has(MADE "sed 's/^{/{\"tags\":[\"main\"],/' all/good.json >all/better.json; "
                    "rm all/good.json; echo '{\"scenarios\":[\"all\"]}' >folder.json; "
                    "echo '{\"scenarios\":[\"all/better.json\"]}' >file.json; @ test all",
               0, "PASSED");
    for (size_t i = 0; i < CS_LEN(choices); i++) {
        expect_has(formatted("@ test %s --strict --width 200", choices[i]), 1, "FAILED: 1 of 2 ",
                   "The golden file all/golden/good.story has no scenario");
    }
    expect_has("mv all/golden/good.story all/golden/better.story; @ test all --strict", 0,
               "PASSED");
}

Test(golden, of_a_deleted_test_fails_a_strict_run_unless_other_tests_are_chosen)
{
    expect_has(MADE "cp all/golden/good.story all/golden/gone.story; @ test all --strict", 1,
               "all/golden/gone.story has no scenario");
    expect_has("@ test all --strict --only good", 0, "PASSED: 1 test case");
    expect_is("@ test all/good.json --strict --update >log && ls all/golden", 0,
              "gone.story\ngood.story\n");
    expect_is("@ test all --strict --update >log && ls all/golden", 0, "good.story\n");
}

Test(golden, without_a_scenario_is_deleted_by_an_update)
{
    expect_has(MADE
               "mv all/good.json all/better.json; cp all/golden/good.story all/golden/x.story; "
               "echo mine >all/golden/mine.story; @ test all --update --only '*good*'",
               0, "deleted    all/golden/good.story");
    expect_is("ls all/golden", 0, "mine.story\nx.story\n");
    expect_has("@ test all --update", 1, "all/golden/mine.story has no scenario");
    expect_is("ls all/golden", 0, "better.story\nmine.story\n");
}

Test(golden, that_cannot_be_read_or_written_is_said)
{
    expect_has(SETTING "mkdir -p all/golden/good.story; @ test all", 3,
               "all/golden/good.story cannot be read");
    expect_has("rm -r all/golden; echo >all/golden; @ test all --update", 3,
               "all/golden must be a folder: golden files belong there");
    expect_has("@ test all", 3, "all/golden must be a folder: golden files belong there");
    expect_has("rm all/golden; mkdir all/golden; mkfifo all/golden/good.story; @ test all", 3,
               "all/golden/good.story cannot be read: it is a pipe");
}

Test(golden, is_the_same_with_any_number_of_threads)
{
    expect_is("cp -r " CS_SOURCE_DIR
              "/scenarios a; cp -r a b; rm -rf [ab]/*/golden;@ test a --update --jobs 1 >x; @ test "
              "b --update --jobs 8 >y; diff -r a b && echo same",
              0, "same\n");
    expect_has("@ test a --require-golden", 0, "PASSED");
}
