/* The command of every row replays with the printed result, and --show runs that command. */
#include <criterion/criterion.h>

#include "tests/cli/weak_points/support.h"

/* Compares each row of weak.json with what its command prints: every service has the same downtime,
 * longest outage and end, and no other service is interrupted. Prints the rows that differ. */
#define REPLAY_ALL                                                                                 \
    "mkdir -p bin; ln -sf @ bin/clustersim; PATH=$PWD/bin:$PATH\n"                                 \
    "jq -r '.findings[].replay + \" --json\"' weak.json >rows; sh rows >runs\n"                    \
    "jq -c --slurpfile runs runs '[.services[] | select(.alwaysOut | not) | .id] as $ids\n"        \
    "  | [.findings[] | $runs[.number - 1] as $run\n"                                              \
    "     | select((.outages | map([.service, .downtime_us, .longest_us, .ongoing]) | sort)\n"     \
    "         != ($run.services | map(.id as $id\n"                                                \
    "             | select(.total_us > 0 and ($ids | index($id)))\n"                               \
    "             | [$id, .total_us, .longest_us, .outages[-1].lasts]) | sort)) | .number] as "    \
    "$bad\n"                                                                                       \
    "  | {differ: $bad, kinds: (.findings | map(.kind) | unique)}' weak.json"

#define ALL_KINDS "{\"differ\":[],\"kinds\":[\"latent\",\"pair\",\"single\"]}"

Test(weak_replay, every_row_of_a_cluster)
{
    expect_has(DESIGN "mv d.json 'my plan.json'\n"
                      "@ weak-points 'my plan.json' --seed 5 --set Cluster.SameSubnetThreshold=5 "
                      "--target App=30s --json >weak.json\n" REPLAY_ALL,
               0, ALL_KINDS);
}

Test(weak_replay, every_row_of_xprotect)
{
    expect_has("@ weak-points " CS_SOURCE_DIR "/scenarios/designs/xprotect-standalone.json --json "
               ">weak.json\n" REPLAY_ALL,
               0, "{\"differ\":[],");
}

Test(weak_replay, every_row_of_a_scenario_has_its_changes_but_not_its_actions)
{
    expect_has(DESIGN SCENARIO_OF_IT "@ weak-points s.json --json >weak.json\n" REPLAY_ALL, 0,
               ALL_KINDS);
    expect_status(
        "@ weak-points d.json --seed 7 --set Cluster.SameSubnetThreshold=7 --json |\n"
        "jq -c '.failures, .pairs' >design; jq -c '.failures, .pairs' weak.json | cmp - design",
        0);
}

Test(weak_replay, every_row_of_standard_input)
{
    expect_is(DESIGN "@ weak-points - --single-only --json <d.json |\n"
                     "jq '.findings[].replay += \" <d.json\"' >weak.json\n" REPLAY_ALL,
              0, "{\"differ\":[],\"kinds\":[\"single\"]}\n");
}

Test(weak_replay, a_scenario_without_actions_takes_faults_as_its_design_does)
{
    expect_has(DESIGN
               "echo '{\"title\":\"Calm\",\"design\":\"d.json\",\"until\":\"5m\"}' >s.json\n"
               "for f in d s; do @ run $f.json --fault 'PowerLoss N1' --runs 1 --quiet >$f; done\n"
               "cmp d s && cat s",
               0, "N1 loses power");
}

Test(weak_replay, show_prints_the_row_and_what_its_command_prints)
{
    expect_is(DESIGN
              "mkdir bin; ln -s @ bin/clustersim; PATH=$PWD/bin:$PATH\n"
              "weak='clustersim weak-points d.json --seed 5 --target App=50s'\n"
              "$weak --json >j\n"
              "for n in 2 $(jq 'first(.findings[] | select(.kind == \"pair\")).number' j); do\n"
              "  run=$(jq -r \".findings[$n - 1].replay\" j)\n"
              "  sh -c \"$run --json\" >run; echo $? >>run\n"
              "  $weak --show $n --json >shown; echo $? >>shown; cmp run shown || exit\n"
              "  sh -c \"$run --date= --report r.md\" >run; mv r.md run.md\n"
              "  $weak --show $n --date= --report r.md >shown; cmp run.md r.md &&\n"
              "  tail -n $(wc -l <run) shown | cmp - run && grep -c \"^$n\\. \" shown\n"
              "done",
              0, "1\n1\n");
}
