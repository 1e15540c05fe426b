/* A pass means that something was tested. */
#include <criterion/criterion.h>

#include "tests/cli/green_support.h"

#define LATE        "@ run plan.json --runs 1 --fault 'PowerLoss A' --fault 'PowerLoss B at 2h' "
#define LOSS        "@ run plan.json --runs 1 --fault 'PowerLoss A' "
#define YEARS       "plan.json --years 200 --require-targets "
#define EXPECT(one) "\"expect\": [" one "]"

Test(green, a_fault_after_the_end_is_named_and_tests_no_target)
{
    write_plan();
    expect_has(LATE "--until 1h --target R=5m", 4, "Not tested");
    expect_has(LATE "--until 1h", 4, "ended before: PowerLoss B.");
    expect_lacks(LATE "--until 1h --target R=5m --json", 4,
                 "target R\",\"verdict\":", "target R\",\"verdict\":\"pass");
    expect_status(LATE "--until 1h --target R=5m --trace t.jsonl --report r.md --report r.html", 4);
    expect_is("grep -l 'Not tested' r.md r.html | xargs grep -l 'PowerLoss B' | wc -l", 0, "2\n");
    expect_has("@ judge t.jsonl", 4, "PowerLoss B");
    expect_has(LATE "--until 1h --target R=1s", 1, "Missed by");
    expect_has(LOSS "--fault 'PowerOn A at 2h' --until 1h --target R=5m", 0, "The target is met");
}

Test(green, a_run_without_a_fault_tests_no_target)
{
    write_scenario("s.json", "1h", "", "\"targets\": {\"R\": \"5m\"}");
    expect_has("@ run s.json", 0, "No target was tested");
    expect_has("@ run s.json --report r.xml --quiet && cat r.xml", 0, "<skipped");
    expect_has("@ test s.json", 4, "target R was not tested");
    write_scenario("s.json", "1h",
                   "{\"do\": \"PowerLoss\", \"node\": \"A\", "
                   "\"when\": {\"node\": \"B\", \"is\": \"Down\"}}",
                   "\"targets\": {\"R\": \"5m\"}");
    expect_has("@ run s.json", 1, "No target was tested");
}

Test(green, a_test_case_needs_more_than_untested_targets)
{
    write_scenario("s.json", "1h", LOSS_OF_A, "\"targets\": {\"R\": {\"Storage\": \"5m\"}}");
    expect_has("@ test s.json --width 200", 4, "the run had no storage failure");
    write_scenario("s.json", "1h", LOSS_OF_A,
                   "\"targets\": {\"R\": {\"Storage\": \"5m\"}}, " OUTAGE_AT_MOST("5m"));
    expect_has("@ test s.json", 0, "Warning: s.json:1: the target R, storage failure,");
    expect_has("@ test s.json --strict --width 200", 1, "was not tested");
    write_scenario("s.json", "1h", LOSS_OF_A, OUTAGE_AT_MOST("5m"));
    expect_has("sed -i 's/^{/{\"Targets\": {\"R\": {\"Storage\": \"5m\"}},/' plan.json && "
               "@ test s.json --strict",
               0, "1 test case leaves a target untested");
}

Test(green, nodes_that_lose_power_one_after_the_other_leave_a_site_target_undecided)
{
    write_scenario("s.json", "1h",
                   LOSS_OF_A ", {\"at\": \"10m1s\", \"do\": \"PowerLoss\", \"node\": \"B\"}",
                   "\"targets\": {\"R\": {\"Site\": \"5m\"}}, " EXPECT(
                       "{\"host\": \"A\", \"is\": \"Off\", \"atEnd\": true}"));
    expect_has("@ test s.json --width 200", 4, "lost power 1 s apart");
    expect_has("@ run s.json --width 200", 4, "lost power 1 s apart");
}

Test(green, expectations_that_cannot_fail_keep_their_result_and_have_a_warning)
{
    static const char *const certain[] = {
        EXPECT("{\"group\": \"R\", \"is\": \"working\", \"within\": \"15m\"}"),
        EXPECT("{\"event\": 1069, \"exactly\": 0, \"about\": {\"group\": \"R\"}}"),
        EXPECT("{\"event\": 1638, \"exactly\": 0}"),
        EXPECT("{\"event\": 1177, \"atMost\": 1, \"about\": {\"node\": \"A\"}}"),
        EXPECT("{\"group\": \"R\", \"outage\": {\"atLeast\": \"0s\"}}"),
        OUTAGE_AT_MOST("1h")};
    for (size_t i = 0; i < sizeof certain / sizeof *certain; i++) {
        write_scenario("s.json", "1h", LOSS_OF_A, certain[i]);
        expect_has("@ run s.json --runs 1 --width 200", 0, "cannot fail");
        expect_has("@ test s.json --width 200", 0, "cannot fail");
        expect_has("@ test s.json --strict --width 200", 1, "cannot fail");
    }
}

/* The warning about "about" rests on a table: each event of the library has to agree with it. */
Test(green, no_warning_is_about_an_event_that_is_logged)
{
    write_plan();
    expect_status(
        "find " CS_SOURCE_DIR "/scenarios -name '*.story' | xargs cat | sed -nE "
        "'s/^.* event [^[]*.(node|group|resource|network).*= ([0-9]+)$/\\2 \\1/p' | sort -u "
        "| sed 's/node$/node A/; s/group$/group R/; s/resource$/resource S/; "
        "s/network$/network P/' >events && test $(wc -l <events) -gt 20",
        0);
    expect_has(
        formatted(
            "while read id kind name; do printf '{\"design\": \"plan.json\", \"until\": \"1h\", "
            "\"expect\": [{\"event\": %%s, \"atMost\": 9, \"about\": {\"%%s\": \"%%s\"}}]}' "
            "$id $kind $name >$id-$kind.json; done <events; @ test . --strict"),
        0, "PASSED");
}

Test(green, a_state_that_the_cluster_only_believes_at_the_end_is_undecided)
{
    static const char *const believed[] = {
        EXPECT("{\"group\": \"R\", \"is\": \"Online\", \"atEnd\": true}"),
        EXPECT("{\"node\": \"A\", \"is\": \"Up\", \"always\": true}"),
        EXPECT("{\"node\": \"A\", \"is\": \"Down\", \"never\": true}")};
    for (size_t i = 0; i < sizeof believed / sizeof *believed; i++) {
        write_scenario("s.json", "10m5s", LOSS_OF_A, believed[i]);
        expect_has("@ run s.json --runs 1 --width 200", 4, "(no power since 00:10:00)");
    }
}

Test(green, seeds_do_not_switch_off_golden_files)
{
    write_scenario("s.json", "1h", LOSS_OF_A, "\"seed\": 77, " OUTAGE_AT_MOST("5m"));
    expect_has("@ test s.json --seeds 2 --require-golden", 1, "is missing");
    expect_has("@ test s.json --update >log && @ test s.json --seeds 2 --require-golden", 0,
               "PASSED");
    expect_has("sed -i 3d golden/s.story; @ test s.json --seeds 2 --require-golden", 1,
               "golden file differs");
}

Test(green, golden_files_are_read_as_windows_saves_them)
{
    write_scenario("s.json", "1h", LOSS_OF_A, OUTAGE_AT_MOST("5m"));
    expect_status("@ test s.json --update && cp golden/s.story plain", 0);
    expect_has("(printf '\\357\\273\\277'; cat plain) >golden/s.story; @ test s.json", 0, "PASSED");
    expect_has("sed 's/$/\\r/' plain | iconv -t UTF-16 >golden/s.story; @ test s.json", 0,
               "PASSED");
}

Test(green, the_case_of_the_ending_hides_no_scenario)
{
    write_scenario("b.JSON", "1h", LOSS_OF_A, OUTAGE_AT_MOST("1s"));
    expect_has("@ test .", 1, "b.JSON");
    write_scenario("b.JSON", "1h", LOSS_OF_A, OUTAGE_AT_MOST("5m"));
    expect_has("@ test . --update >log && @ test . --require-golden", 0, "PASSED: 1 test case\n");
}

Test(green, last_failed_repeats_the_options_that_made_it_fail)
{
    static const char *const options[] = {"--seeds 30", "--require-golden", "--max-time 10m",
                                          "--max-events 3"};
    write_scenario("s.json", "1h", LOSS_OF_A, OUTAGE_AT_MOST("38s"));
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        expect_has("@ test s.json", 0, "PASSED");
        expect_has(formatted("@ test s.json %s", options[i]), 1, "FAILED");
        expect_has("@ test s.json --last-failed --quiet 2>&1", 1, options[i]);
        expect_has("@ test s.json --last-failed --quiet 2>&1", 1, options[i]);
    }
    expect_has("@ test s.json --last-failed --max-events 1000", 0, "PASSED");
}

Test(green, run_can_require_targets)
{
    write_plan();
    expect_has(LOSS "--require-targets --target R=5m", 0, "met");
    expect_has(LOSS "--require-targets --target R=1s", 1, "Missed");
    expect_has(LOSS "--target 'R=5m, storage 1h'", 0, "Not tested");
    expect_has(LOSS "--require-targets --target 'R=5m, storage 1h' --width 200", 4,
               "no storage failure");
    expect_has(LOSS "--require-targets --target 'R=storage 1h' --json", 4, "\"exit\":4");
    expect_has(LOSS "--require-targets 2>&1", 2, "has no target");
    expect_has(formatted(LOSS "--require-targets --target R=99%% 2>&1"), 2, "has no target");
}

Test(green, campaigns_and_comparisons_can_require_targets)
{
    static const char *const commands[] = {"campaign", "compare --with Cluster.Name=D"};
    write_plan();
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        expect_status(formatted("@ %s " YEARS "--target R=90%%", commands[i]), 0);
        expect_has(formatted("@ %s " YEARS "--target R=99.9999%% 2>&1", commands[i]), 1,
                   i == 0 ? "misses its target" : "is missed");
        expect_status(formatted("@ %s plan.json --years 200 --target R=99.9999%%", commands[i]),
                      i == 0 ? 1 : 0);
        expect_status(formatted("@ %s " YEARS "--target R=99.988%%", commands[i]), 4);
        expect_has(formatted("@ %s " YEARS "--target R=90%% --target R=1s 2>&1", commands[i]), 1,
                   i == 0 ? "longer than the target of 1 s" : "outage target of R");
        expect_status(formatted("@ %s " YEARS "--target R=300d", commands[i]), 0);
        expect_has(formatted("@ %s " YEARS "2>&1", commands[i]), 2, "has no target");
    }
}
