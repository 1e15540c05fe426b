/* tests/cli/inputs_test.c: a path means that file. Only the scenario library has former paths, and
 * the result names a file that came from elsewhere. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

#define MOVED   SETTING "mkdir all/old; sed s,../,../../, all/good.json >all/old/moved.json\n"
#define COPY    "cp -r " CS_SOURCE_DIR "/scenarios library\n"
#define LIBRARY "From the scenario library: "

Test(inputs, a_file_in_a_folder_below_is_only_suggested)
{
    expect_says(MOVED "@ run all/moved.json", 3, "Did you mean all/old/moved.json?");
    expect_says("@ check ./d.json", 3, "Did you mean ./designs/d.json?");
    expect_says("@ explain all/moved.json 1", 3, "did you mean all/old/moved.json?");
    expect_says("@ test all/moved.json --junit j.xml", 3, "did you mean all/old/moved.json?");
    expect_says("@ test 'all/mov*.json'", 3, "all/mov*.json does not exist");
    expect_has("echo '{\"scenarios\":[\"all/moved.json\"]}' >s.json; @ test s.json", 3,
               "Did you mean \"all/old/moved.json\"?");
    expect_says("sed s,../designs/,, all/good.json >a.json; @ run a.json", 3,
                "Did you mean \"designs/d.json\"?");
    expect_says("echo {} >all/old/c.json; @ run all/good.json --cover all/c.json", 3,
                "Did you mean all/old/c.json?");
}

Test(inputs, a_design_from_the_parent_folder_is_named)
{
    expect_has(SETTING "cp all/good.json all/sub; @ run all/sub/good.json --runs 1", 0,
               "all/../designs/d.json");
    expect_has("@ run all/sub/good.json --runs 1 --json", 0, "was read from the parent folder");
    expect_has("@ test all/sub", 0, "all/../designs/d.json");
    expect_says("rm designs/d.json; @ run all/sub/good.json", 3,
                "The design \"all/sub/../designs/d.json\" cannot be read");
}

Test(inputs, a_file_of_the_library_is_named)
{
    expect_has("@ run nodes/node-restart.json --runs 1 2>/dev/null", 0, "\n" LIBRARY "/");
    expect_says("@ run xprotect.json --fault 'PowerLoss Cluster1' --runs 1 --quiet", 0,
                "/scenarios/designs/xprotect.json\n");
    expect_has("@ test scenarios --only node-restart 2>/dev/null", 0, LIBRARY);
    expect_is("for c in 'run --runs 1' check test faults 'campaign --years 2'; do "
              "@ $c nodes/node-restart.json --json | tail -n 1 | jq -r '.fromLibrary[0]'; done | "
              "grep -c '/scenarios/nodes/node-restart.json$'",
              0, "5\n");
    expect_is("@ run " SCENARIO " --runs 1 --json | jq 'has(\"fromLibrary\")'", 0, "false\n");
}

Test(inputs, a_missing_folder_does_not_pass_with_the_library)
{
    expect_says("@ test regressions", 3, "/scenarios/regressions of the scenario library?");
    expect_says("@ test '*.json'", 3, "is not in the current folder");
    expect_says("@ run '*.json'", 3, "is not in the current folder");
    expect_says("@ test node-restart.json", 3, "is not in the current folder");
    expect_says("@ test scenarios --strict", 3, "needs its full path");
}

Test(inputs, former_paths_are_those_of_the_librarys_own_files)
{
    expect_has(COPY "@ run library/node-restart.json --runs 1", 0,
               LIBRARY "library/nodes/node-restart.json\n");
    expect_has("@ test library/node-restart.json --require-golden --tap -", 0,
               "ok 1 - library/node-restart\n");
    expect_is("@ test 'library/xp-disk-l*.json' --list", 0, "library/xp-disk-lost\n");
    expect_has("echo '{\"scenarios\":[\"library/node-restart.json\"]}' >s.json; @ test s.json", 0,
               LIBRARY "library/nodes/node-restart.json\n");
    expect_says("cp library/nodes/node-restart.json library/nodes/own.json; @ run library/own.json",
                3, "Did you mean library/nodes/own.json?");
    expect_says("@ test 'library/own.js*'", 3, "does not exist");
    expect_says("mkdir -p own/nodes; cp library/nodes/node-restart.json own/nodes; "
                "@ run own/node-restart.json",
                3, "Did you mean own/nodes/node-restart.json?");
}

Test(inputs, every_former_path_leads_to_a_file)
{
    size_t names = 0;
#define FORMER(folder, list)                                                                       \
    expect_is("cd " CS_SOURCE_DIR "/scenarios && for name in " list "; do "                        \
              "echo $(dirname " folder ")/$name.json; done | xargs @ check 2>&1 | "                \
              "grep -c 'cannot be read'",                                                          \
              1, "0\n");                                                                           \
    names++;
#include "cli/former_paths.def"
#undef FORMER
    cr_expect_gt(names, 10);
}

Test(inputs, only_and_skip_may_leave_out_the_folder)
{
    expect_is(MOVED "@ test all --only all/moved --list", 0, "all/old/moved\n");
    expect_says("@ test all --skip 'all/*o*'", 2, "the options exclude all 2");
    expect_says("@ test all --only all/bad-1", 2, "matches none of the 2 test cases");
}

/* No scenario lies in scenarios/ itself: a shell would expand this pattern to it alone, and `test`
 * would pass without having run the others. */
Test(inputs, the_pattern_of_the_whole_library_still_stands_for_it)
{
    expect_is("cd " CS_SOURCE_DIR " && test $(@ test scenarios/*.json --list | wc -l) -gt 140 && "
              "test $(@ test scenarios/regressions/*.json --list | wc -l) -ge 85 && echo all",
              0, "all\n");
}

Test(inputs, the_librarys_scenarios_name_designs_that_exist)
{
    expect_lacks("@ test " CS_SOURCE_DIR "/scenarios --json", 0, "\"summary\"", "parent folder");
}

Test(inputs, a_file_beyond_a_limit_is_refused_by_its_size)
{
    expect_says("truncate -s 5G big; @ judge big", 2, "big is too large: the maximum is 4 GiB\n");
    expect_says("@ merge big", 2, "big is too large");
    expect_says("@ run big", 2, "big: The document is too large: the maximum is 64 MiB.\n");
    expect_says("echo '{\"design\":\"big\"}' >s.json; @ run s.json", 2,
                "big: The document is too large");
    expect_says("@ run " SCENARIO " --cover big", 2, "big: The document is too large");
}
