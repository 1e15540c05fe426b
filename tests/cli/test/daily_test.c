/* tests/cli/test/daily_test.c: `clustersim test` beside an editor: --last-failed and --watch. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

Test(daily, last_failed_runs_what_did_not_pass)
{
    expect_says(SETTING FAILING UNDECIDED "@ test all --last-failed --list", 0,
                "no test case failed last time: running all 3\n");
    expect_has("@ test all", 1, "FAILED: 2 of 3");
    expect_is("@ test all --last-failed --list", 0, "all/failing\nall/undecided\n");
    expect_has("@ test all/good.json", 0, "PASSED");
    expect_has("@ test all --last-failed --skip undecided", 1, "FAILED: 1 of 1 test case\n");
    expect_has("cp all/good.json all/undecided.json; @ test all --last-failed --fail-fast", 1,
               "FAILED: 1 of 2 test cases (1 failed, 1 skipped)");
    expect_has("@ test all --last-failed", 1, "FAILED: 1 of 2 test cases");
    expect_has("@ test all --last-failed", 1, "FAILED: 1 of 1 test case\n");
    expect_has("cp all/good.json all/failing.json; @ test all --last-failed", 0,
               "PASSED: 1 test case");
    expect_has("@ test all --last-failed", 0, "PASSED: 3 test cases");
    expect_has("git init -q . && git status --porcelain", 0, "?? all/\n?? designs/\n");
}

Test(daily, a_folder_that_is_tidy_stays_so)
{
    expect_has(SETTING "@ test all; LC_ALL=C ls -A | xargs echo files:", 0, "PASSED",
               "files: .err .out all designs\n");
}

/* Waits up to a minute until the output has the text. */
#define UNTIL(text) "i=0; until grep -q '" text "' o || [ $((i+=1)) = 600 ]; do sleep 0.1; done; "

Test(daily, watch_runs_again_after_a_change_until_ctrl_c)
{
    expect_is(SETTING
              "{ @ test all --watch --junit all/j.xml & echo $! >pid; wait $!; echo \"end $?\"; "
              "} >o 2>&1 & " UNTIL("waiting") "grep -c PASSED o;" FAILING
                  UNTIL("FAILED: 1 of 2") "sed -i 's/Cluster1/Cluster9/' designs/d.json; " UNTIL(
                      "2 could not run") "kill -TERM $(cat pid); " UNTIL("^end") "tail -1 o",
              0, "1\nend 130\n");
    expect_is("grep -c waiting o", 0, "3\n");
}

Test(daily, watch_ends_when_there_is_nothing_to_watch)
{
    expect_says(SETTING "@ test nowhere --watch", 3, "nowhere does not exist");
    expect_says("@ test all --watch --jobs x", 2, "--jobs");
    expect_says("@ test all --watch --update", 2, "--watch and --update cannot be combined");
    expect_says("@ test all --watch --junit -", 2, "--watch and --junit - cannot be combined");
    expect_says("@ test --random 3 --watch", 2, "cannot be used with --random");
}
