/* Campaigns in which chance decides whether a failure matters, or in which repairs take long. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define RACK(every, repair, chance)                                                                \
    "@ campaign " CS_SOURCE_DIR "/scenarios/designs/two-node.json --json --set 'Failures={"        \
    "\"Defaults\": false, \"Rack\": {\"Every\": \"" every "\", \"Repair\": \"" repair "\", "       \
    "\"Do\": [{\"do\": \"PowerLoss\", \"node\": \"Cluster1\"}, {\"do\": \"PowerLoss\", "           \
    "\"node\": \"Cluster2\", \"chance\": " chance "}], \"Undo\": [{\"do\": \"PowerOn\", "          \
    "\"node\": \"Cluster1\"}, {\"do\": \"PowerOn\", \"node\": \"Cluster2\"}]}}' --service "        \
    "cluster "
#define DOWNTIME ".headline as $h | .services[] | select(.id == $h) | "

/* Both nodes are lost once in 200 years, for 10 hours: 3 minutes a year. */
Test(common_cause, a_rare_one_is_within_the_interval_and_an_outage_is_never_nothing)
{
    struct outcome *outcome = shell("for seed in 1 2 3 4 5 6; do for years in 100 1000; do " RACK(
        "exponential(20y)", "exponential(10h)",
        "0.1") "--years $years --seed $seed; done; done | jq -s '[.[] | " DOWNTIME
               "select(.downtimeYear_us.high > 180e6 and (.seen == 0 or "
               ".downtimeYear_us.value > 0))] | length'");
    cr_expect_str_eq(outcome->out, "12\n", "%s%s", outcome->out, outcome->err);
    free(outcome);
}

/* 200 of 930 days are 78.5 days a year. */
Test(common_cause, a_long_repair_gets_a_long_warm_up)
{
    struct outcome *outcome = shell(
        RACK("exponential(2y)", "exponential(200d)",
             "1") "--years 900 | jq '" DOWNTIME
                  ".downtimeYear_us | .low < 78.5 * 86400e6 and .high > 78.5 * 86400e6'");
    cr_expect_str_eq(outcome->out, "true\n", "%s%s", outcome->out, outcome->err);
    free(outcome);
}
