/* tests/cli/pictures_truth_test.c: pictures show one moment on one clock, with whole names. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define RUN(name) "@ run " CS_SOURCE_DIR "/scenarios/xprotect/" name ".json --runs 1 "

/* The texts of the diagram, one after the other. */
#define TEXTS                                                                                      \
    "--short --report r.html >t; grep '^<[lrt].*b-' r.html | sed -n 1p | "                         \
    "sed 's,<title>[^<]*</title>,,g; s,<[^>]*>, ,g' | tr -s ' ' >texts; cat texts"

Test(true_pictures, a_role_that_failed_on_both_nodes_did_not_take_over)
{
    expect_has(RUN("xp-disk-lost") TEXTS, 0, "Cluster2 SQL Server Failed on both nodes");
    expect_has("cat texts", 0, "Data Disk failed");
    expect_lacks("cat texts", 0, "Data Disk failed", "Took over");
    expect_has(
        RUN("xp-disk-lost") "--json | jq -c '.states[] | select(.id | test(\"group/SQL\")) | "
                            "[.changes[] | select(.t_us < 1e9)][-1] | [.tone, .text, .on]'",
        0, "[\"failed\",\"Failed on both nodes\",\"Cluster2\"]");
}

Test(true_pictures, a_failed_part_without_a_box_is_named)
{
    expect_has("@ init design d.json --template xprotect --switches 2 >o; @ run d.json --runs 1 "
               "--fault 'FailSwitch Public SW1' " TEXTS,
               0, "Failed: switch Public SW1");
}

Test(true_pictures, the_clock_begins_with_the_first_failure)
{
    expect_has(RUN("xp-six-hour-threshold") "--report x.svg --report x.phases.svg >t; cat x.svg", 0,
               ">0:00, 3:00, 20:00 and 3 more");
    expect_has("cat x.phases.svg", 0, "wait for automatic retry, 43:02\xe2\x80\x93");
}

Test(true_pictures, name_and_draw_a_missed_target_and_say_whom_they_are_for)
{
    expect_has(RUN("xp-disk-lost") "--target 'Log in=3m' --customer Ortega --confidentiality "
                                   "Secret --report x.slide.svg --keep k >t; cat k/*",
               0, "misses its target of 3");
    expect_has("cat k/*", 0, "$missed_left");
    expect_has("cat k/*", 0, "Ortega \xc2\xb7 Secret");
    expect_lacks("cat k/*", 0, "Ortega", "Expectations were not met");
}

#define IN_ROOMS(fault)                                                                            \
    "@ init design d.json --force --template xprotect --rooms 2 --recording-servers 6 "            \
    "--standby-pool 1 --control-room B >t; @ run d.json --runs 1 --until 20m --fault '" fault "' "

Test(true_pictures, rooms_have_their_machines_and_say_what_failed)
{
    expect_has(IN_ROOMS("PowerLoss Room A") TEXTS, 0, "Room A No power");
    expect_has("cat texts", 0, "REC1, REC3, REC5 3 recording servers");
    expect_has("cat texts", 0, "FOREC1 failover recording server In use");
    expect_has("cat texts", 0, "Control room");
    expect_has(IN_ROOMS("CutLink Room A Room B") TEXTS, 0, "Room B Link to Room A cut");
}

Test(true_pictures, say_why_a_failover_recording_server_is_unavailable)
{
    expect_has(RUN("xp-disk-lost") TEXTS, 0, "FOREC1 Failover Waiting");
    expect_has("cat texts", 0,
               "Waiting: the standby cannot take over until it reaches the Management Server");
}

/* The target is a little above the dot of the first change, where its number would stand. */
Test(true_pictures, the_line_of_a_target_strikes_through_no_label_of_the_cost_chart)
{
    expect_has("@ init design d.json --template sql --target 'SQL Server=99.988%' >t; "
               "@ assess d.json --years 100 --jobs 1 --full --report r.html >t; "
               "awk -F'[\" L]+' '/class=\"curve_2\"/ { line = $4 } "
               "/class=\"figure/ { away = $5 - 4 - line; labels++; struck += away * away < 36 } "
               "END { print (line > 0 && labels > 1 ? struck \" struck\" : \"no chart\") }' "
               "r.html | sed 's/^/labels: /'",
               0, "labels: 0 struck");
}
