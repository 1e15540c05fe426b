/* tests/cli/test/report_test.c: `test --report`, the failover test report. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define DESIGN(options)                                                                            \
    "@ init design d.json " options " >log; @ init suite t --design d.json >log; "
#define GUIDE DESIGN("--template guide --target 'Log in=5m'")

Test(suite_report, is_written_when_tests_fail_and_keeps_their_status)
{
    expect_that(GUIDE "@ test t --quiet --report r.md; echo status $?; grep '^# [A-Z]' r.md",
                .has = {"status 1",
                        "\n# Summary\n# Test 1: Node restart\n"
                        "# Test 2: Disk loss\n# Test 3: Repeated crashes\n"
                        "# Tests 4 and 5: Configuration change\n",
                        ": Faults without an outage\n# Design and assumptions\n"});
}

Test(suite_report, says_what_fails_what_to_do_and_what_that_gains)
{
    expect_that(GUIDE "@ test t --short --report r.md >log; cat r.md",
                .has = {"That takes longer in tests 2, 3 and 6.",
                        "Recording is interrupted in test 19.",
                        "All nodes depend on the failed part",
                        "Raise the failover limit of the Management Server from 2 to 6",
                        "In test 3, the downtime falls from ",
                        "Take the services offline before a configuration change"},
                .lacks = {"# Test 1", ".json", "page"});
}

Test(suite_report, without_targets_it_counts_where_help_is_needed)
{
    expect_that(DESIGN("--template sql") "@ test t --quiet --report r.md; echo status $?; cat r.md",
                .has = {"status 0", "tests, the services do not return without help.",
                        "Somebody has to repair or start something in tests 2, ",
                        "No target was set for the length of an outage."},
                .lacks = {"Missed", "Recording"});
}

Test(suite_report, gives_no_all_clear_for_what_was_not_tested)
{
    expect_that(DESIGN("--template failover-pair --recording-servers 2 --target Recording=1m "
                       "--target 'Log in=99.9%'") "@ test t --short --report r.md >log; cat r.md",
                .has = {"Loss of a recording server without a standby", "**Missed**",
                        "A change with the Server Configurator was not tested.",
                        "**Log in: 99.9 %** | It is down for "},
                .lacks = {"in all"});
}

#define ROOMS(limit)                                                                               \
    DESIGN("--force --template xprotect --rooms 2 --recording-servers 4 --standby-pool 1 "         \
           "--target 'Log in=" limit "'")

Test(suite_report, tells_what_takes_over_when_a_room_fails)
{
    expect_that(ROOMS("10m") "@ test t --report r.md >log; cat r.md",
                .has = {"Another node takes over, but not everything returns",
                        "If Array A fails, no service is interrupted.**"},
                .lacks = {"An action had no effect", "Nothing takes over"});
    /* The tests expect something of every component, and the remedy adds one. */
    expect_that("@ run t/loss-of-room-b.json --width 900", .has = {"Recommendation: Add a pool"});
}

Test(suite_report, a_target_that_few_runs_miss_has_their_outage_and_hides_no_harm)
{
    expect_that(ROOMS("2m40s") "@ test t --short --report r.md >log; grep 'Room A' r.md",
                .has = {"Another node takes over. Recording on 2 of 4 servers",
                        " in other runs) | **Missed in "});
}

Test(suite_report, the_procedure_comes_before_what_happens_without_it)
{
    expect_that(GUIDE "@ test t --report r.md >log; sed -n '/^# Tests 4/,/^## Timeline/p' r.md",
                .has = {"During a configuration change, nobody can log in for ",
                        "## The procedure that works\n\n1. **Take the XProtect services offline",
                        "3. **Bring the services online again, and check that you can log in.**"
                        "\n\n## Without this procedure\n",
                        "In test 5, the change was then lost in "});
}

Test(suite_report, a_test_that_fails_for_another_reason_is_no_good_news)
{
    expect_that(DESIGN("--template sql") "sed -i '0,/\"atMost\": \"[0-9ms]*\"/s//\"atMost\": "
                                         "\"1s\"/' t/node-restart.json; echo '{\"until\": 1}' "
                                         ">t/broken.json; @ test t --quiet --report r.md; "
                                         "echo status $?; cat r.md",
                .has = {"status 2", "**2 of ", " tests did not end as expected.**",
                        "The system did not behave as expected in test 1.", "Not as expected",
                        "One further test could not be run.",
                        "## Tests that could not be run\n\n- t/broken"});
}

Test(suite_report, every_format_has_the_cover_and_a_page_for_each_story)
{
    expect_that(GUIDE "@ test t --customer 'Søn & <Co>' --report r.pdf --report r.html --report "
                      "r.docx >log; pdftotext -f 5 -l 5 r.pdf - | tr '\\n' ' '; "
                      "grep -o ' id=\"[^\"]*\"' r.html | sort | uniq -d | sed 's/^/twice/'; "
                      "grep -o 'Søn &amp; &lt;Co&gt;' r.html | sed 's/^/html /'; "
                      "grep -ac 'Test 3: Repeated crashes' r.docx | sed 's/^/word /'",
                .has = {"Søn & <Co>", "Test 3: Repeated crashes", "keeps crashing", "6-hour period",
                        "How sure this is", "html Søn", "word 1"},
                .lacks = {"twice", "Test 4"});
}

/* Whatever the length of the overview, no line of it stands in the foot of a page. */
Test(suite_report, no_text_runs_into_the_foot)
{
    expect_that(
        GUIDE "for f in t/*.json; do rm $f; @ test t --short --author A --report r.pdf >log 2>&1; "
              "pdftotext -bbox r.pdf - | awk -F'\"' '/<word/ && $4 < 800 && $8 > 800 { print "
              "\"low\", $9 }'; done; echo done",
        .is = "done\n");
}

Test(suite_report, is_the_same_on_any_number_of_threads)
{
    expect_that(GUIDE "@ test t --jobs 1 --report 1.md >log; @ test t --jobs 3 --report 3.md >log; "
                      "test -s 1.md && cmp 1.md 3.md && echo same",
                .is = "same\n");
}

Test(suite_report, refuses_what_is_no_document_before_any_test_runs)
{
    expect_that(GUIDE "@ test t --report r.csv", .status = 2, .says = {"r.csv", ".pdf"});
    expect_that("@ test t --report r.md --list", .status = 2, .says = {"remove --report"});
    expect_that("@ test t --report r.md --watch", .status = 2, .says = {"--watch and --report"});
}

Test(suite_report, names_the_design)
{
    expect_that(GUIDE "sed -i 's/\"Title\": \"[^\"]*/\"Title\": \"Campus/' d.json; "
                      "@ test t/node-restart.json --report r.md >log; head -n 1 r.md",
                .has = {"# Failover test report: Campus\n"});
}

Test(suite_report, shows_the_room_that_the_cluster_does_not_survive)
{
    expect_that(
        DESIGN("--template sql --rooms 2 --no-mirror") "@ test t/loss-of-room-?.json "
                                                       "--short --report r.md >log; cat r.md",
        .has = {"Room A", "Room B", "do not return without help"});
}
