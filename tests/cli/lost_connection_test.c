/* What a node does when it loses its networks, or its only path to the storage. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define RUN "@ run d.json --runs 1 --width 200 "

Test(lost_connection, event_1554_is_logged_also_if_the_heartbeats_run_out_first)
{
#define ISOLATE                                                                                    \
    RUN "--fault 'PullCable N2 Public B' --trace t.jsonl >o && grep -c '\"value\":1554' t.jsonl"
    expect_is("@ init design --template sql --sites 2 --windows 2012 >d.json && " ISOLATE, 0,
              "1\n");
    expect_is("@ init design --template sql --sites 2 | jq '.Cluster.ArbitrationDelay = 45' "
              ">d.json && " ISOLATE,
              0, "1\n");
}
