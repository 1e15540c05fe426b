/* tests/cli/test/suites_test.c: files that say which scenarios to test, with which seeds and
 * changes. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

#define SUITE "cat >ci/night.json <<'E'\n"
#define BOTH                                                                                       \
    SETTING "mkdir -p ci; cp all/good.json all/sub/other.json; sed -i 's,\\.\\./,../../,' "        \
            "all/sub/other.json\n"
#define MATRIX                                                                                     \
    "\"matrix\":{\"windows\":{\"2016\":{\"Cluster.WindowsServer\":\"2016\"},\"2019\":{}},"         \
    "\"hour\":{\"one\":{},\"two\":{\"until\":\"2h\"}}}"

Test(suites, name_a_case_for_each_scenario_variant_and_seed)
{
    expect_is(BOTH SUITE "{\"scenarios\":[\"../all\"],\"seeds\":[7,\"0x8\"]," MATRIX "}\nE\n"
                         "@ test ci --list | wc -l",
              0, "16\n");
    expect_is("@ test ci --list | LC_ALL=C sort -u | wc -l", 0, "16\n");
    expect_has("@ test ci --list", 0, "ci/night:../all/good[2016,one]@7\n");
    expect_has("@ test ci --list", 0, "ci/night:../all/sub/other[2019,two]@8\n");
    expect_has("@ test ci", 0, "PASSED: 16 test cases\n");
    expect_is("@ test ci --jobs 1 --json >a; @ test ci --jobs 8 --json >b; cmp a b && echo same", 0,
              "same\n");
    expect_is("@ test ci --json --only 'good?2016,two??7' | jq -r '.replay // empty'", 0,
              "clustersim run all/good.json --seed 0x7 --set 'Cluster.WindowsServer=\"2016\"' "
              "--set until=2h --replication 0\n");
    /* Variants and seeds are other runs; and the command that is printed is this one. */
    expect_is(
        "[ $(@ test ci --json | jq -r '.digestBytes // empty' | sort -u | wc -l) = 16 ] && echo "
        "all",
        0, "all\n");
    expect_is(
        "[ \"$(@ test ci --json --only 'good?2016,two??7' | jq -r '.digestBytes // empty')\" = "
        "\"$(@ run all/good.json --seed 7 --set 'Cluster.WindowsServer=\"2016\"' --set "
        "'until=\"2h\"' --replication 0 --json | jq -r .digestBytes)\" ] && echo same",
        0, "same\n");
}

Test(suites, and_own_changes_report_an_error_that_occurs_in_several_places)
{
    expect_says(
        "@ init design d.json --template xprotect >o; @ assess d.json --try 'T: SqlServer=null'", 2,
        "The same error occurs in");
    expect_has("echo '{\"scenarios\":[\"" CS_SOURCE_DIR
               "/scenarios/xprotect/xp-node-restart.json\"],"
               "\"set\":{\"SqlServer.Databases\":[]}}' >s.json; @ test s.json --width 300",
               2, "The same error occurs in");
}

Test(suites, need_no_seeds_and_no_matrix)
{
    expect_has(BOTH SUITE
               "{\"scenarios\":[\"../all/good.json\",\"../all\"]}\nE\n@ test ci --verbose",
               0, "passed     ci/night:../all/good\n");
    expect_has("@ test ci --details", 0,
               "2 test cases without a golden file: ci/night:../all/good,");
    expect_has("@ test ci/night.json all/good.json all", 0, "PASSED: 4 test cases\n");
    expect_has("cp ci/night.json all/sub/night.json; sed -i 's,/all,,g' all/sub/night.json;"
               "@ test all --list",
               0, "all/good\nall/sub/night:../good\n");
    expect_is(SUITE "{\"scenarios\":[\"../all/good.json\"],\"seeds\":3}\nE\n@ test ci --list", 0,
              "ci/night:../all/good@1\nci/night:../all/good@2\nci/night:../all/good@3\n");
    /* Only an unchanged scenario is compared with its golden file. */
    expect_has("@ test all --update >o; sed -i '$d' all/golden/good.story; @ test ci", 0, "PASS");
}

Test(suites, give_their_tags_to_their_cases)
{
    expect_is(BOTH SUITE "{\"scenarios\":[\"../all/good.json\"],\"tags\":[\"night\"]}\nE\n"
                         "@ test ci all --list --tag night",
              0, "ci/night:../all/good\n");
    expect_is("[ $(@ test ci all --list --tag night | wc -l) = 1 ] && echo one", 0, "one\n");
}

Test(suites, with_mistakes_are_errors)
{
    static const char *const wrong[][2] = {
        {"{\"scenarios\":[]}", "\"scenarios\" is empty"},
        {"{\"scenarios\":[\"nowhere\"]}",
         "ci/night.json:1:15: Found \"nowhere\", expected an existing file or folder."},
        {"{\"scenarios\":[\"../designs\"]}", "expected a scenario or a folder of scenarios"},
        {"{\"scenarios\":[\"../all\"],\"sceds\":1}", "\"sceds\" is not a member of a suite"},
        {"{\"scenarios\":[\"../all\"],\"seeds\":0}", "expected an integer from 1 to 10000 seeds"},
        {"{\"scenarios\":[\"../all\"],\"seeds\":[]}", "expected a list of 1 to 10000 seeds"},
        {"{\"scenarios\":[\"../all\"],\"seeds\":[3,3]}", "Seed 3 is listed twice"},
        {"{\"scenarios\":[\"../all\"],\"set\":[]}", "as a JSON object"},
        {"{\"scenarios\":[\"../all\"],\"matrix\":{\"a\":{}}}", "has no variants"},
        {"{\"scenarios\":[\"../all\"],\"matrix\":{\"a\":{\"x,y\":{}}}}", "without commas"},
        {"{\"scenarios\":[\"../all\"],\"matrix\":{\"a\":{\"x/y\":{}}}}", "or slashes"},
        {"{\"scenarios\":[\"../all\"],\"seeds\":2,\"set\":{\"seed\":3}}",
         "$.set.seed: \"seed\" conflicts with \"seeds\" of the suite"},
        {"{\"scenarios\":[\"../all\"],\"seeds\":2,\"matrix\":{\"a\":{\"x\":{\"seed\":3}}}}",
         "\"seed\" conflicts with \"seeds\" of the suite"},
        {"{\"scenarios\":[\"../all\"],\"set\":{\"Cluster.Nothing\":1}}",
         "ci/night.json:1:33: $.set[\"Cluster.Nothing\"]: \"Nothing\" is not a member of"},
    };
    for (size_t i = 0; i < CS_LEN(wrong); i++) {
        char command[4096];
        (void)snprintf(command, sizeof command, BOTH SUITE "%s\nE\n@ test ci --width 300 --details",
                       wrong[i][0]);
        expect_has(command, strstr(wrong[i][0], "nowhere") != nullptr ? 3 : 2, wrong[i][1]);
    }
}

Test(suites, all_their_mistakes_are_said_at_once)
{
    expect_that(BOTH SUITE
                "{\"scenarios\":[\"../all\",\"gone\",7],\"sedes\":3,\"set\":{\"Clutter.X\":"
                "0}}\nE\n@ test ci --width 300 --details >o; grep -c '^  ci/night.json:1:' o",
                .status = 0, .error_status = 3, .is = "4\n");
    expect_has("cat o", 0, "\"sedes\" is not a member");
    expect_has("cat o", 0, "Did you mean \"seeds\"?");
    expect_has("cat o", 0, "Found \"gone\", expected an existing file or folder");
    expect_has("cat o", 0, "FAILED: 1 of 1 test case (1 could not run)\n");
}

/* Each of them is said once, where it is written, and the rest is run. */
Test(suites, mistakes_of_a_suite_stop_what_they_are_in_alone)
{
    expect_that(
        BOTH SUITE
        "{\"scenarios\":[\"../all\",\"x/../../all/good.json\",\"gone\"],\"seeds\":3,\n \"matrix\":{"
        "\"w\":{\"good\":{},\n  "
        "\"bad\":{\"Cluster.SameSubnetThreshold\":1},\"worse\":{\"Clutter.X\""
        ":0}}}}\nE\n@ test ci --width 300 --details >o; grep -c . o; cat o",
        .status = 0, .error_status = 3, .has = {"FAILED: 1 of 7 test cases (1 could not run)\n"});
    expect_is("grep -c 'ci/night.json:1:48: Found \"gone\", expected an existing file or folder' o",
              0, "1\n");
    expect_is("grep -c 'ci/night.json:3:40: $.matrix.w.bad\\[\"Cluster.SameSubnetThreshold\"\\]: "
              "Found 1, "
              "expected an integer from 3 to 120 heartbeats. Path: $.Cluster.SameSubnetThreshold. "
              "Affected: ci/night:../all/good\\[bad\\] and 1 more.$' o",
              0, "1\n");
    expect_is("grep -c 'ci/night.json:3:[0-9]*: $.matrix.w.worse\\[\"Clutter.X\"\\]: "
              "\"Clutter\" is not a member.*Did "
              "you mean \"Cluster\"' o",
              0, "1\n");
    expect_lacks("cat o", 0, "you mean", "--set");
    expect_that("@ test ci --junit j --quiet; grep -o 'ci/night:[^\"]*' j | sort -u | sed -n 2p",
                .status = 0, .error_status = 3, .has = {"ci/night:../all/good[good]@1\n"});
    /* A scenario that cannot be loaded is one case, whatever the seeds and variants. */
    expect_is(BOTH MISTAKEN SUITE "{\"scenarios\":[\"../all\"],\"seeds\":5," MATRIX "}\nE\n"
                                  "@ test ci --quiet",
              2, "FAILED: 1 of 41 test cases (1 could not run)\n");
    expect_has("@ test ci --only mistaken", 2, "clustersim run all/mistaken.json");
    /* One that only one variant spoils is named with it. */
    expect_has(BOTH SUITE
               "{\"scenarios\":[\"../all/good\",\"../all/good.json\"],\"seeds\":2,\"matrix\":"
               "{\"t\":{\"long\":{},\"short\":{\"until\":\"5m\"}}}}\nE\n@ test ci --width 300",
               3, "error      ci/night:../all/good[short]\n");
}

Test(suites, of_two_files_with_one_name_are_two)
{
    expect_has(BOTH SUITE
               "{\"scenarios\":[\"../all/good.json\"],\"seeds\":[1]}\nE\n"
               "cp ci/night.json ci/night; @ test ci/night ci/night.json ci/night --list",
               0, "ci/night:../all/good@1\nci/night:../all/good@1 (2)\n");
}

Test(suites, have_a_schema)
{
    expect_is("@ schema suite | jq -e '.properties | keys == "
              "[\"$schema\",\"description\",\"leftOut\",\"matrix\","
              "\"review\",\"scenarios\",\"seeds\",\"set\",\"tags\",\"title\"]'",
              0, "true\n");
}
