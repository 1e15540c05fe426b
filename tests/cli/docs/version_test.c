/* tests/cli/docs/version_test.c: one version has one set of results (docs/compatibility.md). */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

Test(version, results_are_those_recorded_for_it)
{
    expect_is(CS_SOURCE_DIR "/tools/record-results --check @ >&2 && echo same", 0, "same\n");
}

#define RECORD "tools/record-results "
/* In place of the program, whose campaigns the test above has run. */
#define STUB                                                                                       \
    "printf '#!/bin/bash\\n[ $1 = version ] && echo clustersim 1.0.0 || echo 1 >${*: -1}' >stub; " \
    "chmod +x stub; "
#define CHANGE "echo changed >>scenarios/golden/a.story; "

Test(version, results_can_be_recorded_again_until_the_release)
{
    expect_has("s=" CS_SOURCE_DIR "; mkdir -p tools tests scenarios/golden; cp $s/" RECORD
               "tools; " STUB "echo 'version 0.1.0 released' >tests/results.txt; " CHANGE RECORD
               "--check stub",
               1, "is of version 0.1.0");
    expect_has(RECORD "stub", 0, ", unreleased");
    expect_has(CHANGE RECORD "--check stub", 1, "scenarios/golden/a.story");
    expect_has(RECORD "--release stub", 0, ", released");
    expect_is("touch scenarios/golden/new.story; " RECORD "--check stub && echo same", 0, "same\n");
    expect_has(CHANGE RECORD "stub", 1, "raise the version");
}
