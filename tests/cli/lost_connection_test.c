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

Test(lost_connection, only_iscsi_waits_for_the_hold_time_of_its_initiator)
{
#define FAILS_SOON(type)                                                                           \
    "@ init design --template sql --storage iscsi | jq '.Storage.Type = \"" type                   \
    "\"' >d.json && " RUN                                                                          \
    "--fault 'PullCable N1 iSCSI at 100s' --trace t.jsonl $hold >o && jq -s 'map(select(.subject " \
    "== \"resource/Data Disk\" and .t_us > 0 and .kind == \"state\"))[0].t_us < 130e6' t.jsonl"
    expect_is(FAILS_SOON("iSCSI"), 0, "false\n");
    expect_is(FAILS_SOON("Fibre Channel"), 0, "true\n");
    expect_is("hold='--set Cluster.MaxRequestHoldTime=200'; " FAILS_SOON("SAS"), 0, "true\n");
    expect_has("cat o", 0, "has no effect");
}
