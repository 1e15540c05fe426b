/* Which of a target's limits applies after which failure, in `run` and in `weak-points`. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

enum { MET = 0, MISSED = 1, NOT_TESTED = 4 };

#define ROOMS "@ init design d.json --template xprotect --rooms 2 --hosts 2 --force >/dev/null && "

static void expect_run(const char *fault, const char *limits, int status)
{
    char command[512];
    (void)snprintf(command, sizeof command,
                   ROOMS "@ run d.json --fault '%s' --target 'Log in=%s' --runs 1 --quiet "
                         "--require-targets",
                   fault, limits);
    expect_status(command, status);
}

Test(failure_types, each_failure_tests_the_limit_of_its_type_and_no_other)
{
    static const struct {
        const char *fault, *own, *other;
    } cases[] = {{"FailDomain Room A", "room 1s", "rack 1s"},
                 {"FailDomain HOST1", "host 1s", "room 1s"},
                 {"Crash N1", "server 1s", "host 1s"},
                 {"FailNetwork Public", "network 1s", "software 1s"},
                 {"KillService SQL Server", "software 1s", "network 1s"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        expect_run(cases[i].fault, cases[i].own, MISSED);
        expect_run(cases[i].fault, cases[i].other, NOT_TESTED);
    }
}

Test(failure_types, a_host_has_the_limit_of_a_node_and_a_room_that_of_a_site)
{
    expect_run("FailDomain HOST1", "node 1s", MISSED);
    expect_run("FailDomain Room A", "site 1s", MISSED);
    expect_run("FailDomain Room A", "node 1s", NOT_TESTED);
    expect_run("FailDomain Room A", "site 1h", MET);
}

Test(failure_types, the_nearest_limit_replaces_the_wider_ones)
{
    expect_status(ROOMS "@ run d.json --fault 'FailDomain Room A' --runs 1 --quiet "
                        "--target 'Log in=1s, site 1s, room 1h'",
                  MET);
    expect_status(ROOMS "@ run d.json --fault 'FailDomain HOST1' --runs 1 --quiet "
                        "--target 'Log in=1h, node 1h, host 1s'",
                  MISSED);
}

Test(failure_types, weak_points_judges_a_room)
{
    expect_status(ROOMS "@ weak-points d.json --single-only --target 'Log in=room 1s'", MISSED);
    expect_status(ROOMS "@ weak-points d.json --single-only --target 'Log in=room 1h'", MET);
}
