/* Designs that Windows accepts against advice: they are simulated as given, and check objects. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define DESIGN(edit) "@ init design --template sql --storage iscsi | jq '" edit "' >d.json && "
#define CHECK        "@ check d.json --details --width 200"
#define RUN          "@ run d.json --runs 1 --width 200 "

Test(doubtful_design, heartbeats_within_a_subnet_may_be_more_tolerant_than_across)
{
    expect_has(DESIGN(".Cluster.SameSubnetThreshold = 35") RUN "--fault 'PowerLoss N1'", 0,
               "After 43 s, N2 takes over");
    expect_has(CHECK, 0, "SameSubnetThreshold is 35, higher than CrossSubnetThreshold (20)");
    expect_has(DESIGN(".Cluster.CrossSubnetDelay = 500") CHECK, 0,
               "SameSubnetDelay is 1000, higher than CrossSubnetDelay (500)");
}
