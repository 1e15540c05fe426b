/* tests/cli/docs/version_test.c: one version has one set of results (docs/compatibility.md). */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

Test(version, results_are_those_recorded_for_it)
{
    expect(CS_SOURCE_DIR "/tools/record-results --check @ >&2 && echo same", 0, "same");
}

#define RECORD "tools/record-results "
#define CHANGE "echo changed >>scenarios/golden/a.story; "

Test(version, results_can_be_recorded_again_until_the_release)
{
    expect("s=" CS_SOURCE_DIR "; mkdir -p tools tests scenarios/golden; cp $s/" RECORD "tools; "
           "ln -s $s/scenarios/availability $s/scenarios/designs scenarios; "
           "echo 'version 0.1.0 released' >tests/results.txt; " CHANGE RECORD "--check @",
           1, "is of version 0.1.0");
    expect(RECORD "@", 0, ", unreleased");
    expect(CHANGE RECORD "--check @", 1, "scenarios/golden/a.story");
    expect(RECORD "--release @", 0, ", released");
    expect("touch scenarios/golden/new.story; " RECORD "--check @ && echo same", 0, "same");
    expect(CHANGE RECORD "@", 1, "raise the version");
}
