/* tests/cli/docs/pipelines_test.c: the pipelines of docs/testing.md work as they are written. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define PIPELINES CS_SOURCE_DIR "/tests/pipelines.sh @"

Test(pipelines, pass_with_golden_files)
{
    expect_has(SETTING "mv all scenarios; @ test scenarios --update >/dev/null; " PIPELINES, 0,
               "== GitHub\n");
    expect_is("cat summary.md", 0, "### PASSED: 1 test case\n\n");
}

Test(pipelines, fail_without_golden_files)
{
    expect_has(SETTING "mv all scenarios; " PIPELINES, 1, "scenarios/golden/good.story is missing");
}
