/* Without --years, the pilot decides how long a campaign is. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define INIT  "@ init design d.json --force --nodes SRV >o; "
#define YEARS " --json | jq .years; "

Test(length, a_precise_answer_takes_fewer_years_than_a_close_verdict)
{
    expect_is(INIT "@ campaign d.json --target 'Log in=99%'" YEARS
                   "close=$(@ campaign d.json --json | jq '.services[] | select(.id == "
                   "\"client/Log in\") | .availability.value * 1e6 | round / 1e4'); "
                   "@ campaign d.json --target \"Log in=$close%\" --json | jq '.years > 4000'; "
                   "@ campaign d.json --target 'Log in=2d'" YEARS
                   "@ campaign d.json --years 2000" YEARS ":",
              0, "1000\ntrue\n10000\n2000\n");
}

Test(length, parts_and_checkpoints_have_the_years_of_one_process)
{
    expect_is(INIT "for k in 1 2 3; do @ campaign d.json --shard $k/3 --part p$k; done; { "
                   "@ campaign d.json --jobs 2 --json; @ merge p1 p2 p3 --json; "
                   "for twice in 1 2; do @ campaign d.json --checkpoint c --json; done; } | "
                   "jq -c '[.years, .services]' | uniq -c | cut -c7-13",
              0, "4 [1000\n");
}

/* The long-run value is the mean of all the years. Of honest intervals, 44 or more hold it in 99 of
 * 100 such tests. */
Test(length_coverage, intervals_hold_although_the_pilot_decides_the_years)
{
    expect_is("for seed in $(seq 50); do @ campaign " CS_SOURCE_DIR
              "/scenarios/designs/quorum-2.json "
              "--set ForcingDelay=never --seed $seed --json; done | jq -sc 'map({years, d: "
              ".services[0].downtimeYear_us}) | "
              "((map(.d.value * .years) | add) / (map(.years) | add)) as $mean | "
              "[(map(select(.d.low <= $mean and $mean <= .d.high)) | length >= 44), "
              "(map(.years) | unique | length > 2)]'",
              0, "[true,true]\n");
}
