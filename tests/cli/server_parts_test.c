/* Every server has hardware, Windows, a cable and a volume, also a recording server. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define INIT "@ init design d.json --template xprotect --recording-servers 2 "

Test(server_parts, a_campaign_misses_the_storage_limit_that_a_single_failure_misses)
{
    expect_status(INIT "--target 'Recording=storage 5m'", 0);
    expect_has("@ weak-points d.json --single-only --require-targets", 1, "Target missed");
    expect_has("@ campaign d.json --years 200 --require-targets", 1, "misses its target");
}

Test(server_parts, a_given_crash_rate_reaches_recording)
{
    expect_status(INIT, 0);
    expect_is(
        "@ campaign d.json --years 20 --set "
        "'Failures={Defaults:false,SystemCrash:{Every:exponential(36d)}}' --json | "
        "jq -c '[.services[] | select(.id | test(\"Recording\")) | .outagesYear.value | 8 < . "
        "and . < 12]'",
        0, "[true,true]\n");
}

Test(server_parts, a_comparison_names_no_number_that_only_one_design_has)
{
    expect_status(INIT "--failover-recording-servers 1 --target Recording=99%", 0);
    expect_status(
        "@ init design e.json --template xprotect --recording-servers 5 --target Recording=99%", 0);
    expect_has("@ compare d.json e.json --years 50 --width 900", 0, "Recording (worst server)");
}
