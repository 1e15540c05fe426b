/* Chances, the user's own experience, takeovers that fail, and patching. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

#define DESIGN   "@ init design d.json --template xprotect --controllers 1 >o; "
#define CAMPAIGN "@ campaign d.json --years 200 --jobs 1 "
#define OBSERVED "--set 'Failures.StorageFailure.Observed="
#define WAYS     "@ compare d.json --architectures --years 100 --jobs 1 --json "
#define PATCHING " | jq -c '[.architectures.ways[] | {(.id): .patchingYear_us}] | add'"

Test(uncertain, a_looser_target_has_a_better_chance)
{
    expect_is(DESIGN "for t in 99.999 99.95 99.9 90; do " CAMPAIGN
                     "--target \"Log in=$t%\" --json; "
                     "done | jq -sc '[.[].targets[0].chance] | [.[0], . == unique, .[3]]'",
              0, "[0,true,1]\n");
}

Test(uncertain, the_chances_of_the_ways_add_up_and_one_that_misses_is_no_rival)
{
    expect_is(DESIGN WAYS
              "--target 'Log in=99.97%' | jq -c '.architectures.ways | "
              "[(map(.chance) | add * 100 | round), "
              "(.[] | select(.id == \"single-server\") | .chance <= .targets[0].chance)]'",
              0, "[100,true]\n");
}

Test(uncertain, a_wait_for_the_operator_grows_with_the_rates_and_not_with_their_square)
{
    expect_is("@ init design d.json --template generic --racks 2 --switches 2 >o; @ assess d.json "
              "--set 'Groups[App].Resources[App Service].RestartAction=0' --years 1000 --budget 0 "
              "--json | jq -r '.sensitivity[0:2] | \"ratio \\(.[0].before_us / .[1].before_us | "
              "round).\"'",
              0, "ratio 9.\n");
}

Test(uncertain, experience_moves_a_rate_and_narrows_its_range)
{
    expect_is(DESIGN
              "(" CAMPAIGN "--json; " CAMPAIGN OBSERVED "20 in 400 server-years' --json) | "
              "jq -sc 'map(.failures[] | "
              "select(.name == \"StorageFailure\")) | [.[1].provenance, "
              ".[1].everyLow_us > .[0].everyLow_us, .[1].everyHigh_us / .[1].everyLow_us < 2.1]'",
              0, "[\"measured\",true,true]\n");
}

Test(uncertain, experience_with_servers_counts_for_recording_servers)
{
    expect_is(DESIGN
              "for own in ComputerHardware.Doubt=2 ComputerHardware.Every=7y; do " CAMPAIGN
              "--set 'Failures.ServerHardware.Observed=10 in 30 years' --set Failures.$own --json; "
              "done | jq -sc 'map(.failures[] | select(.name == \"ComputerHardware of REC1\") | "
              ".provenance)'",
              0, "[\"measured\",\"given\"]\n");
}

Test(uncertain, the_input_to_measure_has_the_name_that_works_in_every_architecture)
{
    expect_has(
        "@ init design s.json --template xprotect --nodes S >o; @ campaign s.json --years 200 "
        "--details --width 900",
        0, "repair time after server hardware failures");
}

Test(uncertain, the_rate_of_one_array_for_a_mirror_gets_a_warning)
{
    expect_is(
        "@ init design m.json --mirror >o; for t in 2y 200y; do @ check m.json --set "
        "Failures.StorageFailure.Every=$t 2>&1 | grep -c 'use \"ArrayFailure\"'; done | xargs",
        0, "1 0\n");
}

Test(uncertain, a_result_with_the_rarest_rates_is_replaced_by_the_next)
{
    expect_status(
        "@ init design m.json --mirror >o; for i in 1 2; do @ campaign m.json --years 10 --quiet "
        "--report r.json || exit; done",
        0);
}

Test(uncertain, impossible_experience_is_refused)
{
    expect_has(DESIGN CAMPAIGN OBSERVED "-2 in 30 years' 2>&1", 2, "such as \"2 in 30 years\"");
    expect_has(CAMPAIGN OBSERVED "2.5 in 30 years' 2>&1", 2, "a whole number of failures");
    expect_has(CAMPAIGN OBSERVED "2 in 0 years' 2>&1", 2, "a time from 0.01");
    expect_has(CAMPAIGN OBSERVED "9000 in 2 years' 2>&1", 2, "at most one failure a day");
    expect_has(CAMPAIGN "--set TakeoverFailure=1.5 2>&1", 2, "TakeoverFailure");
}

Test(uncertain, a_takeover_can_fail_in_each_architecture_that_has_one)
{
    expect_has(
        "for d in xprotect failover-pair availability-group virtual-server; do for p in 0 1; do "
        "@ campaign " CS_SOURCE_DIR "/scenarios/designs/$d.json --years 300 --jobs 1 --json "
        "--set TakeoverFailure=$p; done | jq -s 'map(.services[] | select(.id == \"client/Log "
        "in\") "
        "| .downtimeYear_us.value) | .[1] - .[0] > 3e8'; done | uniq -c",
        0, "4 true");
}

Test(uncertain, installing_for_longer_stops_only_a_single_server_for_longer)
{
    expect_is(DESIGN WAYS PATCHING " >a; " WAYS "--set UpdateTime=15m" PATCHING
                                   " | jq -sc '. as [$b, $a] | [\"single-server\", \"cluster\"] | "
                                   "map(($b[.] - $a[.]) / 6e8 | round | fabs)' - a",
              0, "[12,0]\n");
}
