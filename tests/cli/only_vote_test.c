/* Two nodes without a witness: the cluster stops with the node that has the only vote. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define INIT "@ init design d.json --template xprotect --witness none --sites 2"

Test(only_vote, its_crash_violates_no_documented_outcome)
{
    expect_status(INIT, 0);
    expect_has("@ run d.json --fault 'Crash N1' --width 900", 0,
               "The cluster loses its majority of votes");
}

/* 2,000 simulated years give 16 s a year. With equal shares for both nodes it would be 56 s. */
Test(only_vote, the_other_node_seldom_has_the_roles)
{
    expect_status(INIT, 0);
    expect_is(
        "@ weak-points d.json --single-only --json | jq '.failures[] | select(.name == \"Crash "
        "N2\") | .outages[] | select(.service == \"client/Log in\") | .downtimePerYear_us | "
        "10e6 < . and . < 22e6'",
        0, "true\n");
}
