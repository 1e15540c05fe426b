/* weak-points with many identical nodes. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define INIT "@ init design d.json --force --nodes A,B,C,D,E,F,G --hosts 7 >o; "

/* A role is on each node for a seventh of the time. */
Test(node_classes, the_crash_of_each_node_costs_about_the_same)
{
    expect_is(
        "@ init design d.json --force --template xprotect --nodes A,B,C,D,E,F,G --hosts 7 >o; "
        "@ weak-points d.json --single-only --json | jq -c '[.failures[] | "
        "select(.name | test(\"^Crash .$\")) | .outages[] | "
        "select(.service == \"client/Log in\") | .downtimePerYear_us] | "
        "[length, max < 1.5 * min]'",
        0, "[7,true]\n");
}

/* With this seed the last node takes over, whose equals are harmless. */
Test(node_classes, a_latent_failure_is_paired_on_the_node_that_takes_over)
{
    expect_is("@ init design d.json --force --template xprotect --nodes A,B,C,D,E,F >o; "
              "@ weak-points d.json --seed 7 --json | jq -r '.pairs[] | select(.second == "
              "\"PowerLoss A\") | .first' | grep 'KillComponent . IIS'",
              0, "KillComponent F IIS\n");
}

Test(node_classes, shards_have_the_pairs_of_one_process)
{
    expect_is(INIT
              "for k in 1 2 3; do @ weak-points d.json --shard $k/3 --part p$k >o; done; { "
              "@ weak-points d.json --json; @ merge p1 p2 p3 --json; } | jq -c .pairs | uniq -c "
              "| cut -c7-10",
              0, "2 [{\n");
}
