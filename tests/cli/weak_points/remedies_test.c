/* What weak-points promises of a remedy, and its figures, are what other commands find. */
#include <criterion/criterion.h>

#include "tests/cli/weak_points/support.h"

#define INIT  "@ init design d.json --template xprotect "
#define QUICK "@ weak-points d.json --single-only --width 300"
#define REC1  "first(.findings[] | select(.failures | index(\"PowerLoss REC1\")))"

Test(weak_remedies, the_effect_is_the_worst_that_the_changed_design_has)
{
    expect_is(INIT
              "--recording-servers 3 --target 'Recording=node 1m' >o\n" QUICK " --json >j\n"
              "jq '" REC1 ".recommendations[0]' j >advice\n"
              "jq -j '.changes[] | \"--set\\u0000\\(.)\\u0000\"' advice |\n"
              "  xargs -0 " QUICK " --json | jq '.verdicts[] | select(.type == \"node\")' >rerun\n"
              "jq -rs '.[0] as $a | .[1] | .verdict, $a.worst.missed,\n"
              "  $a.worst.longest_us == .outage.longest_us, $a.after_us < 60e6,\n"
              "  (.text[8:] as $o | $a.effect | startswith(\"Recording: at most \\($o) instead\"))'"
              " advice rerun",
              0, "missed\ntrue\ntrue\ntrue\ntrue\n");
    expect_has("jq -r .effect advice", 0,
               ". After these failures, the target stays missed for recording: 1 min ");
    expect_is(QUICK " --details | grep -cF \"$(jq -r .effect advice)\"", 0, "1\n");
    expect_has(QUICK " | grep 'Add a shared failover recording server'", 0,
               " A target stays missed. ");
}

Test(weak_remedies, identical_servers_are_named_and_counted_one_by_one)
{
    expect_is(INIT "--recording-servers 3 --target 'Recording=node 1h' >o\n" QUICK " --json >j\n"
                   "jq -r '" REC1 ".text.includes' j",
              0,
              "Computer hardware failure (REC1); Computer hardware failure (REC2); "
              "Computer hardware failure (REC3)\n");
    /* Each server fails once in ten years, and its repair takes more than an hour. */
    expect_is("jq -r '.verdicts[] | select(.type == \"node\") | .frequency' j", 0,
              "once in 10 years per server\n");
}

Test(weak_remedies, workstations_are_not_called_servers)
{
    expect_is(INIT "--sites 2 --control-room A,B >o\n" QUICK " --details >o\n"
                   "grep -o 'Log in at \\(both\\|1 of 2\\) [a-z]*' o | sort -u",
              0, "Log in at 1 of 2 workstations\nLog in at both workstations\n");
}

/* Live video ends when the token expires, after 2 to 4 hours. A repair after 3 hours comes too late
 * in half of the cases, and then by 30 minutes on average. */
Test(weak_remedies, an_outage_that_begins_when_a_token_expires_counts_with_every_age_of_it)
{
    expect_is(INIT "--target 'Live and playback=storage 10m' >o\n"
                   "for seed in 1 2; do " QUICK " --seed $seed --json \\\n"
                   "  --set 'Failures.StorageFailure={Every:10y,Repair:3h}' |\n"
                   "  jq '.failures[] | select(.name == \"FailStorage\") | .perYear as $rate |\n"
                   "    .outages[] | select(.service == \"client/Live and playback\") |\n"
                   "    .downtimePerYear_us / $rate / 6e7 | . > 11 and . < 20'\n"
                   "done",
              0, "true\ntrue\n");
}

Test(weak_remedies, a_pool_for_a_lost_room_stands_elsewhere_or_says_why_not)
{
    expect_is(
        INIT "--rooms 2 --mirror --recording-servers 4 >o\n"
             "jq '.Costs = {standby: \"EUR 7,000\"} | .Assessment.Budget = \"EUR 15,000\"' "
             "d.json >e.json; mv e.json d.json\n"
             "@ run d.json --fault 'FailDomain Room A' --runs 2 --json |\n"
             "  jq -r '.recommendations[0] | .title, (.drawback | test(\"budget\"))'",
        0,
        "Add a pool of 2 failover recording servers, in Room B, to cover this loss only\nfalse\n");
    expect_is(
        QUICK " --json | jq -r '.findings[] | select(.failures | index(\"FailDomain Room B\")) |"
              " .recommendations[0] | .title, (.drawback | split(\". \")[-1])'",
        0,
        "Add a pool of 4 failover recording servers, 2 in Room A and 2 in Room B, sized for the "
        "loss of any one place\nIts price exceeds the budget of EUR 15,000.\n");
}
