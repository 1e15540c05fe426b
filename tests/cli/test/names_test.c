/* tests/cli/test/names_test.c: how `clustersim test` selects the test cases of suites. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/cli/test/suite_support.h"

/* The same scenario alone and in suites in three places. */
#define SUITES                                                                                     \
    SETTING "mkdir -p ci; echo '{\"scenarios\":[\"all/good.json\"],\"seeds\":1}' >top.json;"       \
            "echo '{\"scenarios\":[\"../all/good.json\"],\"seeds\":1}' >ci/far.json;"              \
            "echo '{\"scenarios\":[\"good.json\"],\"seeds\":1}' >all/near.json;"

/* In a command, "@" is the program. */
#define LIST "@ test . --list --only "
#define SHOW " | tr '\\100' '#'"
#define ALL  "all/good\nall/near:good#1\nci/far:../all/good#1\ntop:all/good#1\n"

Test(names, a_scenario_has_its_name_in_every_suite)
{
    static const char *const patterns[] = {"good", "all/good", "go*", "./all/g?od"};
    for (size_t i = 0; i < CS_LEN(patterns); i++) {
        char command[4096];
        (void)snprintf(command, sizeof command, SUITES LIST "'%s'" SHOW, patterns[i]);
        expect_is(command, 0, ALL);
    }
    expect_is(LIST "good?1 | wc -l", 0, "3\n");
    expect_says("@ test . --list --skip good", 2, "no test case is left");
    expect_says("@ test ci --list --only goood", 2, "did you mean good?");
}

Test(names, a_test_case_of_a_suite_is_selected_alone)
{
    expect_is(SUITES LIST "near:good?1" SHOW, 0, "all/near:good#1\n");
    expect_is(LIST "'top:*' | wc -l", 0, "1\n");
}
