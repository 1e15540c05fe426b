/* tests/cli/test/suite_test.c: what `clustersim test` says, of which files, and how it ends. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

Test(suite, every_outcome_has_its_status)
{
    expect_has(SETTING "@ test all", 0, "PASSED: 1 test case\n");
    expect_is("@ test all --quiet", 0, "PASSED: 1 test case\n");
    expect_has(FAILING "@ test all", 1, "FAILED: 1 of 2 test cases\n");
    expect_has("rm all/failing.json;" UNDECIDED "@ test all", 4, "UNDECIDED: 1 of 2 test cases\n");
    expect_has(FAILING "@ test all", 1, "FAILED: 2 of 3 test cases (1 failed, 1 undecided)\n");
    expect_has(MISTAKEN "@ test all", 2,
               "FAILED: 3 of 4 test cases (1 could not run, 1 failed, 1 undecided)\n");
    expect_has("rm all/*;" SETTING BROKEN "@ test all", 2, "all/broken.json:2:1");
    expect_has("rm all/broken.json; ln -s nowhere all/gone.json; @ test all", 3,
               "all/gone.json cannot be read");
}

Test(suite, what_tests_nothing_is_no_success)
{
    expect_says(SETTING "mkdir empty; @ test empty", 2, "no scenario found");
    expect_says("@ test designs", 2, "no scenario found in designs (1 design, 0 other JSON files)");
    expect_says("@ test all ./empty/", 2,
                "no scenario found in empty (0 designs, 0 other JSON files); no tests were run");
    expect_says("@ test designs/d.json", 2, "designs/d.json is a design, not a scenario");
    expect_says("echo '{}' >x.json; @ test x.json", 2,
                "x.json is neither a scenario (\"design\", ");
    expect_says("@ test all nowhere", 3, "nowhere does not exist");
    expect_says("@ test all ''", 3, "a file with an empty name does not exist");
    expect_says("@ test /dev/null", 3, "/dev/null cannot be read: it is neither a regular file");
    expect_says("@ test all --only nothing", 2,
                "--only \"nothing\" matches none of the 1 test case");
    expect_says("@ test all --only good --only nothing", 2, "--only \"nothing\" matches none");
    expect_says("@ test all --tag nothing", 2, "--tag \"nothing\" matches none");
    expect_says("@ test all --skip '*'", 2, "no test case is left: the options exclude all 1");
    expect_says("@ test all --skip '*' --shard 1/2", 2, "no test case is left");
    expect_has(
        "echo '{\"design\":\"designs/d.json\",\"until\":\"1h\"}' >idle.json; @ test idle.json", 4,
        "Nothing was checked");
    expect_says("@ test", 2, "test needs PATH...");
}

Test(suite, a_failure_says_what_happened_instead_and_how_to_see_it_alone)
{
    static const char *const texts[] = {
        "failed     all/failing\n",
        "  expectation soon: node/Cluster1 became Down 21 s after action off at",
        "[all/failing.json:2]", "action off: PowerLoss",
        "clustersim run all/failing.json --seed 0x1"};
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        expect_has(SETTING FAILING "@ test all --details", 1, texts[i]);
    }
    /* The command that is printed repeats it. */
    expect_has("$(@ test all --details | grep '^  clustersim run' | sed 's,clustersim,@,')", 1,
               "FAILED: 1 of 2 expectations not met");
}

Test(suite, actions_without_effect_and_limits_fail_a_case)
{
    expect_has(SETTING "sed 's/PowerLoss/PowerOn/; s/Down/Up/' all/good.json >all/idle.json;"
                       "@ test all/idle.json",
               1, "Action off had no effect: the node is already on");
    expect_has("@ test all/good.json --max-events 5", 1, "the limit of 5 events (--max-events)");
    expect_has("@ test all/good.json --max-events 100000", 0, "PASSED");
    expect_has("@ test all/good.json --max-time 30m", 1,
               "The scenario lasts 1h; --max-time allows 30m");
    expect_has("@ test all/good.json --max-time 1h", 0, "PASSED");
    expect_has("@ test all/good.json --repeat 3", 0, "PASSED");
}

Test(suite, takes_what_is_asked_for)
{
    expect_has(SETTING
               "sed 's/\"until\"/\"tags\":[\"slow\",\"disk\"],\"until\"/' all/good.json "
               ">all/sub/tagged.json; sed -i 's,../designs,../../designs,' all/sub/tagged.json;"
               "mkdir all/.git; echo no >all/.git/x.json; ln -s sub all/link; @ test all -- all",
               0, "PASSED: 2 test cases\n");
    expect_has("@ test all", 0, "1 link to a folder ignored");
    expect_is("@ test all --list", 0, "all/good\nall/sub/tagged\n");
    expect_is("@ test ./all//sub/ all/sub --list", 0, "all/sub/tagged\n");
    expect_status("[ \"$(@ test all/ --list --only tag*)\" = all/sub/tagged ]", 0);
    expect_status("[ \"$(@ test all/ --list --only all/g?od)\" = all/good ]", 0);
    expect_status("[ \"$(@ test all/ --list --skip tagged)\" = all/good ]", 0);
    expect_status("[ \"$(@ test all/ --list --tag disk)\" = all/sub/tagged ]", 0);
    expect_status("[ \"$(@ test all/ --list --skip-tag slow)\" = all/good ]", 0);
    expect_status("[ \"$(cd all/sub && @ test . --list)\" = tagged ]", 0);
    expect_has("@ test all --tag slow", 0, "1 of 2 test cases selected");
    expect_has("sed -i 's/\"slow\"/7/' all/sub/tagged.json; @ test all", 2, "tags[0]: Found 7");
}

Test(suite, details_list_each_case_with_its_title)
{
    static const char names[] = SETTING "sed -i 's/^{/{\"title\":\"One node loses power\",/' "
                                        "all/good.json; cp all/good.json all/sub/other.json; "
                                        "sed -i 's,\\.\\./,../../,;s/\"title\":[^,]*,//' "
                                        "all/sub/other.json; ";
    char command[4096];
    (void)snprintf(command, sizeof command, "%s%s", names, "@ test all --details --width 100");
    expect_has(command, 0,
               "passed     all/good       One node loses power\npassed     all/sub/other\n");
    expect_has("@ test all --details --width 60", 0,
               "passed     all/good\n           One node loses power\npassed     all/sub/other\n");
    expect_has("@ test all --details --only good", 0,
               "passed     all/good  One node loses power\n");
}

Test(suite, fail_fast_skips_the_rest)
{
    expect_has(SETTING FAILING "@ test all --fail-fast", 1,
               "FAILED: 1 of 2 test cases (1 failed, 1 skipped)");
    expect_has("@ test all --fail-fast --verbose", 1,
               "not run: an earlier test case failed (--fail-fast)");
    expect_has("@ test all --fail-fast --skip failing", 0, "PASSED: 1 test case\n");
}

Test(suite, shards_cover_all_and_overlap_nowhere)
{
    expect_has("@ test " CS_SOURCE_DIR "/scenarios --list >whole; for n in 1 2 7; do "
               "for k in $(seq $n); do @ test " CS_SOURCE_DIR "/scenarios --list --shard $k/$n || "
               "echo fails; done | LC_ALL=C sort | cmp - whole || exit 1; done; cat whole",
               0, "/nodes/node-restart\n");
    /* A build with more machines than test cases is no failure. */
    expect_has(SETTING "@ test all --shard 2/2 --junit j.xml --tap t; cat t", 0,
               "PASSED: 0 test cases\n  shard 2/2 of 1 test case");
    expect_has("xmllint --noout --schema " CS_SOURCE_DIR "/tests/cli/data/junit.xsd j.xml; cat t",
               0, "1..0");
    static const char *const wrong[] = {"0/2", "3/2", "1",    "/",  "1/2/3",
                                        "a/2", "1/",  "-1/2", "1/0"};
    for (size_t i = 0; i < CS_LEN(wrong); i++) {
        char command[4096];
        (void)snprintf(command, sizeof command, SETTING "@ test all --shard %s", wrong[i]);
        expect_says(command, 2, "expected K/N");
    }
}

Test(suite, says_the_same_on_any_number_of_threads)
{
    static const char *const ways[] = {"", "--json", "--details", "--verbose",
                                       "--fail-fast --verbose"};
    for (size_t i = 0; i < CS_LEN(ways); i++) {
        char command[4096];
        (void)snprintf(command, sizeof command,
                       SETTING FAILING UNDECIDED MISTAKEN BROKEN
                       "@ test all %s >one --jobs 1; @ test all %s >eight --jobs 8; "
                       "cmp one eight && [ -s one ]",
                       ways[i], ways[i]);
        expect_that(command, .status = 0, .error_status = 2);
    }
    expect_has("@ test " CS_SOURCE_DIR "/scenarios --json --jobs 1 >one; @ test " CS_SOURCE_DIR
               "/scenarios --json --jobs 8 >eight; cmp one eight && tail -n 1 one",
               0, "{\"summary\":");
}

Test(suite, json_has_an_object_for_each_case)
{
    expect_that(SETTING FAILING BROKEN "@ test all --json | jq -e -s 'map(.case // \"-\") == "
                                       "[\"all/broken\",\"all/failing\",\"all/good\",\"-\"]'",
                .status = 0, .error_status = 2, .is = "true\n");
    expect_that(
        "@ test all --json | jq -e -s '.[1].problems[0] | .kind == \"expectation\" and .id == "
        "\"soon\" and .line == 2 and (.causes | length) > 1'",
        .status = 0, .error_status = 2, .is = "true\n");
    expect_that(
        "@ test all --json | jq -e -s '.[3].summary | .cases == 3 and .failed == 1 and .error "
        "== 1 and .passed == 1 and .exit_status == 2 and .partial == false'",
        .status = 0, .error_status = 2, .is = "true\n");
    expect_status(
        "[ $(@ test all/good.json --json | jq -r .digestBytes | head -1) = $(@ test all/good.json "
        "--json --repeat 2 | jq -r .digestBytes | head -1) ]",
        0);
}

Test(suite, options_that_are_wrong_are_refused)
{
    static const char *const wrong[] = {
        "--repeat 0",    "--repeat x",      "--jobs -1",         "--jobs 5000", "--max-events 0",
        "--max-time 0s", "--max-time soon", "--quiet --verbose", "--only",      "--width 3"};
    for (size_t i = 0; i < CS_LEN(wrong); i++) {
        char command[4096];
        (void)snprintf(command, sizeof command, SETTING "@ test all %s", wrong[i]);
        struct outcome *outcome = shell(command);
        cr_expect_eq(outcome->status, 2, "%s: %d", wrong[i], outcome->status);
        cr_expect_str_empty(outcome->out);
        free(outcome);
    }
}

Test(suite, a_closed_pipe_is_no_success)
{
    expect_has(SETTING FAILING "{ @ test all 3>&1 >&- ; } 2>&1", 3, "cannot write");
    expect_is("{ @ test all --verbose >/dev/full; } 2>&1 | grep -c cannot", 0, "1\n");
    expect_that("@ test all --verbose --junit j.xml >/dev/full; grep -c 'not run: a file' j.xml",
                .status = 0, .error_status = 3, .is = "1\n");
}

Test(suite, output_fits_the_width)
{
    expect_is(SETTING FAILING "@ test all --width 60 --details | grep -v 'clustersim run' | awk "
                              "'{ if (length($0) > 60) exit 1 }' && echo fits",
              0, "fits\n");
    expect_is("@ test all --width 60 | awk '{ if (length($0) > 60) exit 1 }' && echo fits", 0,
              "fits\n");
    expect_is("@ test all --quiet | wc -l", 0, "1\n");
}
