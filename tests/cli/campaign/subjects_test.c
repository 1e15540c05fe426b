/* Subjects: targets are counted as given, and servers that are alike have one figure. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define INIT(file, options)                                                                        \
    "@ init design " file " --template xprotect " options " >/dev/null 2>&1; "
#define RECORDING "(.subjects[] | select(.id == \"client/Recording\"))"

Test(subjects, servers_in_equal_rooms_are_one_subject_with_one_target)
{
    expect_that(INIT("d.json", "--rooms 2 --recording-servers 6 --target Recording=99.999% "
                               "--target 'Log in=99%'") "@ campaign d.json --years 100 --width 999",
                .status = 1,
                .has = {"Recording (each of 6 servers) misses its target of 99.999 %: ",
                        "Computer hardware failure (the server itself)"},
                .lacks = {"REC"});
    expect_is("@ campaign d.json --years 100 --json >r; jq -r '.screen.targets, "
              "(.targets | length), ([.subjects[].name] | join(\"; \"))' r",
              0, "1 of 2 targets missed\n7\nRecording (each of 6 servers); Log in\n");
    expect_has(
        "jq '" RECORDING " as $s | ($s.causes | map(.downtimeYear_us) | add) == "
        "$s.budgetYear_us and ([.services[] | select(.id | IN($s.services[])) | "
        ".downtimeYear_us.value] | add / 6 / $s.downtimeYear_us.value - 1 | fabs < 1e-6) and "
        "all(.subjects[]; .influences != [] and .guesses != [])' r",
        0, "true");
}

Test(subjects, servers_that_differ_are_judged_by_the_worse_class)
{
    expect_has(INIT("d.json", "--recording-servers 5 --failover-recording-servers 1 "
                              "--target Recording=99.99%") "@ campaign d.json --years 100 --json | "
                                                           "jq -r '.screen | .headline, .targets'",
               0, "Recording (each of 4 servers without a standby) misses its target of 99.99 %",
               "\nThe target is missed\n");
    expect_has("@ compare d.json --with Failures.SitePower.Every=never --years 100 --width 999", 0,
               "Recording (average of 5 servers)",
               ": recording (each of 4 servers without a standby)");
}

#define ROOM_FAILURES                                                                              \
    " --years 30 --method plain --set ForcingDelay=never --set 'Failures={\"Defaults\":false,"     \
    "\"RoomFailure\":{\"Every\":\"exponential(1y)\",\"Repair\":\"1h\"}}'"
/* The figure of the subject is that of its worst server, which is far from the average. */
#define IS_WORST                                                                                   \
    " --json | jq '[.services[] | select(.id | test(\"Recording, \")) | .downtimeYear_us.value] "  \
    "as $all | " RECORDING ".downtimeYear_us.value | "                                             \
    ". > 0.9 * ($all | max) and . > 1.2 * ($all | add / length)'"
#define LOPSIDED "--rooms 2 --witness-in A --recording-servers 4 --target Recording=99.993% "

/* Without Room A the cluster stops, so no standby takes over. */
Test(subjects, servers_with_standbys_are_not_pooled_across_rooms)
{
    expect_has(
        INIT("d.json", LOPSIDED "--standby-pool 4") "@ campaign d.json" ROOM_FAILURES IS_WORST, 0,
        "true");
    expect_has("@ campaign d.json --quiet --width 999" ROOM_FAILURES, 1,
               "Recording on REC1 or REC3 misses its target");
    expect_has("@ campaign d.json --quiet --width 999 --service "
               "'client/Recording, Recording Server REC2'" ROOM_FAILURES,
               1, "Availability of recording on REC2 or REC4: 99.999");
}

Test(subjects, servers_that_get_no_standby_in_time_are_a_class)
{
    expect_has(INIT("d.json",
                    "--rooms 2 --recording-servers 8 --standby-pool 4 "
                    "--target Recording=99.993%") "@ campaign d.json" ROOM_FAILURES IS_WORST,
               0, "true");
}

Test(subjects, standbys_are_recommended_only_if_they_help_the_worst_servers)
{
#define ADVISE                                                                                     \
    "@ campaign d.json --years 100 --width 999 --target Recording=99.999% --set 'Failures={"       \
    "\"Defaults\":false,\"RoomFailure\":{\"Every\":\"exponential(1y)\",\"Repair\":\"1h\"}}' "      \
    "--set ForcingDelay=never --details"
    expect_lacks(INIT("d.json", LOPSIDED "--standby-pool 1") ADVISE, 1, "misses its target",
                 "Effect");
    expect_has("rm d.json; " INIT("d.json", "--rooms 2 --recording-servers 4 --standby-pool 2")
                   ADVISE,
               1, "Effect    Recording (worst server): 2 min ");
}

/* Each room has three servers, and two standbys outside of it. REC5 and REC6 come last. */
Test(subjects, no_server_with_a_standby_stands_for_one_without)
{
    expect_has(
        INIT("d.json", "--rooms 2 --recording-servers 6 --standby-pool 4 "
                       "--target 'Recording=room 10m'") //
        "@ assess d.json --years 1 --budget 0 --json | jq -c '[.before.targets[0,1,4,5].result]'",
        0, "[\"met\",\"met\",\"missed\",\"missed\"]");
}

Test(subjects, each_limit_for_a_type_of_failure_has_its_own_verdict)
{
#define TYPED                                                                                      \
    "@ campaign d.json --years 100 --target 'Log in=host 1m, storage 1h, network 30d' "            \
    "--set Cluster.KeepRolesTogether=true"
    expect_has(INIT("d.json", "") TYPED " --json >r; jq -r '.screen | .targets, .headline, "
                                        "(.limits.rows[] | .target + \": \" + .result)' r; "
                                        "jq -c '[.targets[0].limits[] | [.type, .result]]' r",
               0,
               "1 of 2 targets missed. Another was not tested\nLog-in misses its target for "
               "storage failure (1 h) once in ",
               "1 min (host failure): Not tested\n", "30 d (network failure): Met",
               "[[\"host\",\"not tested\"],[\"storage\",\"missed\"],[\"network\",\"met\"]]");
    expect_is(TYPED " --shard 1/2 --part a; " TYPED
                    " --shard 2/2 --part b; @ merge a b --json | cmp - r && echo same",
              0, "same\n");
}

/* The mean of 16 independent servers varies a quarter as much as one does. If all fail together, it
 * varies just as much. */
Test(subjects, the_interval_knows_how_servers_fail_together)
{
#define WIDTHS(failure)                                                                            \
    "@ campaign d.json --years 2000 --method plain --json --set 'Failures={\"Defaults\":false,"    \
    "\"" failure "\":{\"Every\":\"exponential(1y)\",\"Repair\":\"1h\"}}' | jq '"                   \
    "def width: .downtimeYear_us | .high - .low; " RECORDING " as $s | ($s | width) / "            \
    "(.services[] | select(.id == $s.services[0]) | width) | "
    expect_has(INIT("d.json", "--recording-servers 16")
                   WIDTHS("ComputerHardware") ". > 0.2 and . < 0.3'",
               0, "true");
    expect_has(WIDTHS("SitePower") ". > 0.95 and . < 1.05'", 0, "true");
}

Test(subjects, one_rare_target_does_not_blur_the_others)
{
#define METHOD                                                                                     \
    "@ campaign d.json --years 100 --json --target Recording=99.99% --set "                        \
    "Failures.NetworkFailure.Every=never"
    expect_has(INIT("d.json", "--recording-servers 2 --failover-recording-servers 2") METHOD
               " | jq -r .method",
               0, "splitting");
    expect_has(METHOD " --target 'Log in=99.9%' | jq -r .method", 0, "control variates");
}

Test(subjects, operators_in_no_room_are_named_as_an_assumption)
{
    expect_has(INIT("d.json", "--rooms 2") "@ campaign d.json --years 1 --width 999", 0,
               "The operators (OPS1) are assumed to be outside");
    expect_has("@ campaign d.json --years 1 --set 'Computers[OPS1].FaultDomain=Room A' --json | "
               "jq .operators",
               0, "null");
}

Test(subjects, recording_is_compared_for_any_numbers_of_servers)
{
    expect_lacks(INIT("a.json", "--recording-servers 1")
                     INIT("b.json", "--recording-servers 3 --failover-recording-servers 3") //
                 "@ compare a.json b.json --years 100 --width 999",
                 0, " of downtime per year for recording (per server).\n", "Not compared");
}

Test(subjects, a_comparison_begins_with_the_largest_difference)
{
#define COMPARE                                                                                    \
    "@ compare d.json --with Failures.StorageFailure.Every=1y --and "                              \
    "Failures.ComputerHardware.Every=9y --years 100 --quiet --width 999"
    expect_has(INIT("d.json", "--recording-servers 2 --target Recording=99.999% "
                              "--target 'Log in=99%'") COMPARE,
               0, " of downtime per year for log-in.\n");
    expect_lacks(COMPARE " --service Recording", 0, "recording (each of 2 servers)",
                 " for log-in.\n");
}

Test(subjects, a_choice_that_plausible_rates_reverse_is_too_close_to_call)
{
#define SCREEN                                                                                     \
    " --years 200 --json | jq -r '.screen | .choice, .tooClose, .recommendations[].title'"
    expect_has(
        INIT("a.json", "--nodes SERVER") INIT("b.json", "") "@ compare a.json b.json" SCREEN, 0,
        "null\ntrue\nThe choice between A and B is too close to call\nFind out the repair time "
        "after "
        "storage failure");
    expect_has("@ compare b.json --with Failures.StorageFailure.Every=never" SCREEN, 0,
               "B\nfalse\nChoose design B");
}

/* What B saves at the longer end of the MTBF, against what it saves when that MTBF is entered. */
#define AS_ENTERED(change, rate)                                                                   \
    "said=$(@ compare d.json --with '" change "' --years 200 --width 999 | "                       \
    "sed -n 's/^Find out the repair time .* B has \\([0-9]*\\) min.* less downtime .*/\\1/p'); "   \
    "found=$(@ compare d.json --with '" change "' --set Failures." rate " --years 600 | "          \
    "sed -n '1s/.* saves \\([0-9]*\\) min.*/\\1/p'); echo $said $found; "                          \
    "[ $((said - found)) -le 1 ] && [ $((found - said)) -le 1 ] && [ $said -gt 2 ] && echo same"

Test(subjects, a_whole_and_its_parts_are_one_uncertain_value)
{
    expect_has(INIT("d.json", "--camera-network --windows 2019")
                   AS_ENTERED("Storage.Controllers=[A,B]", "StorageFailure.Repair=193m"),
               0, "same");
    expect_has(AS_ENTERED("Networks[Public].Switches=[S1,S2]", "NetworkFailure.Repair=31m"), 0,
               "same");
    expect_has("@ compare d.json --set 'Storage.Controllers=[A,B]' --with Storage.Controllers=null "
               "--years 100 --width 999",
               0, "repair time after storage failures. If it is 3 h 13 min, B has 34 min more");
    expect_has("@ compare d.json --with Failures.StorageFailure.Every=30y --years 100 --width 999",
               0, "time between storage failures in A.");
}

Test(subjects, a_sweep_has_a_figure_and_a_verdict_for_each_target)
{
    expect_has(
        INIT("d.json", "--recording-servers 2 --target Recording=99.95% --target 'Log in=99%'") //
        "@ sweep d.json --vary Failures.ComputerHardware.Every=2y,10y --years 100 --width 999",
        0, "99.95 % (4 h 23 min)  Probably met: 10y. Missed: 2y\n",
        "99 % (3 d 16 h)       Met, with every value\n", "  Log in\n");
}
