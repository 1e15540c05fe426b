/* tests/cli/test/seeds_test.c: many runs of a test case are one result, and a problem that many
 * test cases have is printed once. */
#include <criterion/criterion.h>

#include "tests/cli/test/suite_support.h"

/* The time until Cluster1 is Down differs by up to a second. */
#define CHANCE                                                                                     \
    SETTING "cat >all/chance.json <<'E'\n{" GOOD                                                   \
            ",\n{\"id\":\"soon\",\"node\":\"Cluster1\",\"is\":\"Down\",\"within\":\"21500ms\","    \
            "\"after\":\"off\"}]}\nE\n"

Test(seeds, each_expectation_is_reported_once)
{
    static const char passed[] = " of 40 runs; 21 s to 22 s (expected: Cluster1 is Down\n";
    expect_has(CHANCE "@ test all/chance.json --seeds 40", 1, passed);
    expect_is("@ test all/chance.json --seeds 40 | grep -c passed", 0, "1\n");
    expect_has("@ test all/chance.json --seeds 40 --details", 1,
               "\n  e1 passed in 40 of 40 runs; 21 s");
    expect_has("@ test all/good.json --seeds 40", 0, "PASSED: 1 test case\n");
    expect_is("@ test all --seeds 40 --json | jq -c 'select(.case==\"all/chance\") | [.runs, "
              "(.expectations[1] | .id, .runs, .passed + .undecided < 40, .most_us > 21500000)]'",
              0, "[40,\"soon\",40,true,true]\n");
    expect_is("@ test all --seeds 40 --junit - | grep -c '^e1 passed in 40 of 40 runs; 21 s'", 0,
              "2\n");
    expect_is("@ test all --seeds 40 --tap - | grep -c '^# e1 passed in 40 of 40 runs; 21 s'", 0,
              "2\n");
}

Test(seeds, the_same_bytes_on_any_number_of_threads)
{
    expect_that(CHANCE BROKEN
                "for j in 1 2 7; do @ test all --seeds 30 --jobs $j --details --junit j$j "
                ">o$j; done; cmp o1 o2 && cmp o1 o7 && cmp j1 j2 && cmp j1 j7 && echo same",
                .status = 0, .error_status = 2, .is = "same\n");
}

Test(seeds, the_printed_command_repeats_a_run_that_failed)
{
    expect_status(
        CHANCE "$(@ test all/chance.json --seeds 40 | tail -1 | sed 's,clustersim,@,') >o", 1);
    expect_says("@ test all --seeds 3 --update", 2, "--seeds and --update cannot be combined");
    expect_says("@ test all --seeds 0", 2, "--seeds");
    expect_says("@ test --random 3 --seeds 3", 2, "--seeds");
}

Test(seeds, of_a_suite_are_one_finding_and_many_cases)
{
    expect_has(CHANCE
               "mkdir ci; echo '{\"scenarios\":[\"../all/chance.json\"],\"seeds\":40}' >ci/s.json;"
               "@ test ci",
               1, " of 40 runs; 21 s to 22 s (expected: ");
    expect_has("@ test ci --details", 1,
               "\nci/s:../all/chance\n  e1 passed in 40 of 40 runs; 21 s to");
    expect_is("@ test ci --junit - | grep -c '<testcase'", 0, "40\n");
    expect_is("@ test ci --seeds 9 --junit - | grep -c '<testcase'", 0, "1\n");
}

Test(findings, a_mistake_in_a_shared_design_is_told_once)
{
    expect_that(
        SETTING
        "cp all/good.json all/a.json; cp all/good.json all/b.json;"
        "sed -i '0,/\"Role\"/s//\"Rolle\"/' designs/d.json; @ test all | grep -c 'Did you mean'",
        .status = 0, .error_status = 2, .is = "1\n");
    expect_has("@ test all", 2, "  error      all/a, all/b, all/good\n");
    expect_that("@ test all --details | grep -c 'same as all/a'", .status = 0, .error_status = 2,
                .is = "2\n");
    expect_that("@ test all --junit - | grep -c '<error'", .status = 0, .error_status = 2,
                .is = "3\n");
}

Test(findings, variants_that_fail_alike_are_told_once)
{
    expect_has(
        SETTING FAILING
        "echo '{\"scenarios\":[\"all/failing.json\"],\"matrix\":{\"t\":{\"8\":"
        "{\"Cluster.SameSubnetThreshold\":8},\"9\":{\"Cluster.SameSubnetThreshold\":9}},\"u\":"
        "{\"1\":{},\"2\":{\"until\":\"2h\"}}}}' >s.json; @ test s.json",
        1, "  s:all/failing[8,1], s:all/failing[8,2], s:all/failing[9,1] and 1\n");
    expect_is("@ test s.json | grep -c 'became Down'", 0, "1\n");
    expect_is("@ test s.json --json | jq -r 'select(.case) | .problems[0].id'", 0,
              "soon\nsoon\nsoon\nsoon\n");
}

/* The same change of behaviour in several scenarios. */
Test(findings, a_difference_to_golden_files_is_printed_once)
{
    expect_is(SETTING
              "cp all/good.json all/a.json; @ test all --update >o;"
              "sed -i 's/reserve disk.Quorum/reserve disk\\/Other/' all/golden/*; @ test all "
              "--details | grep -c '^    -.*reserve disk/Other'",
              0, "1\n");
}
