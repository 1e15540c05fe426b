/* Every server has hardware, Windows, a cable and a volume, also a recording server. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define INIT "@ init design d.json --template xprotect --recording-servers 2 "

Test(server_parts, a_campaign_misses_the_storage_limit_that_a_single_failure_misses)
{
    expect(INIT "--target 'Recording=storage 5m'", 0, "");
    expect("@ weak-points d.json --single-only --require-targets", 1, "Target missed");
    expect("@ campaign d.json --years 200 --require-targets", 1, "misses its target");
}

Test(server_parts, a_given_crash_rate_reaches_recording)
{
    expect(INIT, 0, "");
    expect("@ campaign d.json --years 20 --set "
           "'Failures={Defaults:false,SystemCrash:{Every:exponential(36d)}}' --json | "
           "jq -c '[.services[] | select(.id | test(\"Recording\")) | .outagesYear.value | 8 < . "
           "and . < 12]'",
           0, "[true,true]");
}
