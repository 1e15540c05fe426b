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

Test(doubtful_design, a_second_adapter_on_a_network_is_ignored)
{
    expect_has(DESIGN(".Networks[0].Interfaces += [{Node: \"N2\", Address: \"192.168.10.77\"}]") RUN
               "--fault 'PullCable N1 Public'",
               0, "N2 takes over", "only the first is simulated");
    expect_has(CHECK, 0, "Node N2 has two interfaces on network Public");
}

Test(doubtful_design, a_heartbeat_network_in_the_public_subnet_is_no_second_route)
{
#define PULL RUN "--fault 'PullCable N2 Public'"
    expect_lacks(DESIGN(".") PULL, 0, "no service is interrupted", "No quorum");
    expect_has(DESIGN(".Networks[1] |= (.Address = \"192.168.10.0\" | .Interfaces[].Address |= "
                      "sub(\"20.1\"; \"10.8\"))") PULL,
               0, "No quorum on N2", "so Heartbeat carries no heartbeats");
    expect_has(CHECK, 1, "mask 255.255.255.0) overlap");
}
