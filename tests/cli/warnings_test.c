/* Warnings about valid input: every command that loads a file shows them once. */
#include <criterion/criterion.h>

#include "tests/cli/green_support.h"

#define CANNOT_FAIL "\"expect\": [{\"event\": 1177, \"atLeast\": 0}]"

static const char *const commands[] = {"run s.json",
                                       "check s.json",
                                       "test s.json --seeds 3",
                                       "faults s.json",
                                       "campaign s.json --years 100",
                                       "compare s.json --years 100 --with Cluster.Name=D",
                                       "sweep s.json --years 100 --vary Cluster.Name=D,E",
                                       "explain s.json A=Down"};

Test(warnings, every_command_shows_them_once_on_its_first_screen)
{
    write_scenario("s.json", "1h", LOSS_OF_A, CANNOT_FAIL);
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        expect_is(formatted("@ %s 2>&1 | grep -c 'Warning: s.json:1:'", commands[i]), 0, "1\n");
        expect_has(formatted("@ %s --json | tail -n 1 | tail -c 400", commands[i]), 0,
                   "warnings\":[\"s.json:1:");
    }
}

Test(warnings, without_a_screen_they_go_to_standard_error)
{
    write_scenario("s.json", "1h", LOSS_OF_A, CANNOT_FAIL);
    expect_has("@ run s.json --quiet 2>&1 >/dev/null", 0, "warning: s.json:1:");
    expect_has("@ test s.json --tap - 2>&1 >/dev/null", 0, "warning: s.json:1:");
    expect_lacks("@ run s.json --trace - 2>/dev/null", 0, "run.end", "cannot fail");
}

Test(warnings, strict_fails_on_them)
{
    write_scenario("s.json", "1h", LOSS_OF_A, CANNOT_FAIL);
    expect_has("@ test s.json", 0, "PASSED");
    expect_has("@ test s.json --strict --junit j.xml", 1, "clustersim test s.json --strict");
    expect_has("cat j.xml", 0, "type=\"warning\"");
    write_scenario("s.json", "1h", LOSS_OF_A, OUTAGE_AT_MOST("5m"));
    expect_has("@ test s.json --strict", 0, "PASSED");
}

Test(warnings, displace_nothing)
{
    write_scenario("s.json", "1h", LOSS_OF_A, CANNOT_FAIL);
    expect_status("@ run s.json --runs 1 | sed '/^Warning/,$d' >with", 0);
    write_scenario("s.json", "1h", LOSS_OF_A, OUTAGE_AT_MOST("5m"));
    expect_status("@ run s.json --runs 1 | diff - with && test -s with", 0);
}
