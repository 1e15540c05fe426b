/* tests/cli/pictures_truth_test.c: pictures show one moment on one clock, with whole names. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define RUN(name) "@ run " CS_SOURCE_DIR "/scenarios/" name ".json --runs 1 "

/* The texts of a picture of the first page, one after the other: the timeline is 1, the design 2.
 */
#define TEXTS(number)                                                                              \
    "--short --report r.html >t; grep '^<[lrt].*b-' r.html | sed -n " #number "p | "               \
    "sed 's,<title>[^<]*</title>,,g; s,<[^>]*>, ,g' | tr -s ' ' >texts; cat texts"

static void expect_output(const char *command, const char *text, bool is_there)
{
    struct outcome *outcome = shell(command);
    cr_expect(outcome->out[0] != '\0' && (strstr(outcome->out, text) != NULL) == is_there,
              "%s\n%s: %s\n%s%s", command, is_there ? "lacks" : "has", text, outcome->out,
              outcome->err);
    free(outcome);
}

Test(true_pictures, a_role_that_failed_on_both_nodes_did_not_take_over)
{
    expect_output(RUN("xp-disk-lost") TEXTS(2), "Cluster2 SQL Server Failed on both nodes", true);
    expect_output("cat texts", "Data Disk failed", true);
    expect_output("cat texts", "Took over", false);
    expect_output(
        RUN("xp-disk-lost") "--json | jq -c '.states[] | select(.id | test(\"group/SQL\")) | "
                            "[.changes[] | select(.t_us < 1e9)][-1] | [.tone, .text, .on]'",
        "[\"failed\",\"Failed on both nodes\",\"Cluster2\"]", true);
}

Test(true_pictures, phases_have_their_own_names_and_lengths)
{
    expect_output(RUN("xp-disk-lost") TEXTS(1), "Wait for repair 30:00, wait for operator 2:00",
                  true);
    expect_output(RUN("xp-configuration-paused") TEXTS(1), "Server Configurator runs", true);
}

Test(true_pictures, the_clock_begins_with_the_first_failure)
{
    expect_output(RUN("xp-six-hour-threshold") "--report x.svg --report x.phases.svg >t; cat x.svg",
                  ">0:00, 3:00, 20:00 and 3 more", true);
    expect_output("cat x.phases.svg", "wait for automatic retry, 43:02\xe2\x80\x93", true);
}

Test(true_pictures, name_and_draw_a_missed_target_and_say_whom_they_are_for)
{
    expect_output(RUN("xp-disk-lost") "--target 'Log in=3m' --customer Ortega --confidentiality "
                                      "Secret --report x.slide.svg --keep k >t; cat k/*",
                  "Log in (target 3 min)", true);
    expect_output("cat k/*", "$missed_left", true);
    expect_output("cat k/*", "Ortega \xc2\xb7 Secret", true);
    expect_output("cat k/*", "Expectations were not met", false);
}

#define IN_ROOMS(fault)                                                                            \
    "@ init design d.json --force --template xprotect --rooms 2 --recording-servers 6 "            \
    "--standby-pool 1 --control-room B >t; @ run d.json --runs 1 --until 20m --fault '" fault "' "

Test(true_pictures, rooms_have_their_machines_and_say_what_failed)
{
    expect_output(IN_ROOMS("PowerLoss Room A") TEXTS(2), "Room A No power", true);
    expect_output("cat texts", "REC1, REC3 \xe2\x80\xa6 3 recording servers", true);
    expect_output("cat texts", "FOREC1 Failover In use", true);
    expect_output("cat texts", "Control room", true);
    expect_output(IN_ROOMS("CutLink Room A Room B") TEXTS(2), "Room B Link to Room A cut", true);
}

Test(true_pictures, say_why_a_failover_recording_server_is_unavailable)
{
    expect_output(RUN("xp-disk-lost") TEXTS(2), "FOREC1 Failover Waiting", true);
    expect_output("cat texts",
                  "Waiting: the standby cannot take over until it reaches the Management Server",
                  true);
}

/* The target is a little above the dot of the first change, where its number would stand. */
Test(true_pictures, the_line_of_a_target_strikes_through_no_label_of_the_cost_chart)
{
    expect_output("@ init design d.json --template sql --target 'SQL Server=99.988%' >t; "
                  "@ assess d.json --years 100 --jobs 1 --full --report r.html >t; "
                  "awk -F'[\" L]+' '/class=\"curve_2\"/ { line = $4 } "
                  "/class=\"figure/ { away = $5 - 4 - line; labels++; struck += away * away < 36 } "
                  "END { print (line > 0 && labels > 1 ? struck \" struck\" : \"no chart\") }' "
                  "r.html | sed 's/^/labels: /'",
                  "labels: 0 struck", true);
}
