/* tests/cli/docs/pipelines_test.c: the pipelines of docs/testing.md work as they are written. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define PIPELINES CS_SOURCE_DIR "/tests/pipelines.sh @"
#define SUITE     "@ init design d.json --template sql >o; @ init suite tests --design d.json >o; "

Test(pipelines, pass_with_the_suite_of_a_design)
{
    expect_has(SUITE PIPELINES, 0, "== GitHub\n");
    expect_is("cat summary.md", 0, "### PASSED: 25 test cases\n\n");
}

Test(pipelines, fail_after_a_regression)
{
    expect_has(SUITE "jq '.Groups[0].FailoverThreshold = 0' d.json >e; mv e d.json; " PIPELINES, 1,
               "tests/network-public");
}
