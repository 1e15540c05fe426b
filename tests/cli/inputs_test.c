/* tests/cli/inputs_test.c: a path means that file. Only a path with its folder finds the scenario
 * library, and the result then names the file. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

#define MOVED      SETTING "mkdir all/old; sed s,../,../../, all/good.json >all/old/moved.json\n"
#define COPY       "cp -r " CS_SOURCE_DIR "/scenarios library\n"
#define LIBRARY    "From the scenario library: "
#define OF_LIBRARY " of the scenario library"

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

Test(inputs, a_design_in_the_parent_folder_is_only_suggested)
{
    static const char *const commands[] = {"run", "check", "faults", "drill", "campaign"};
    static const char advice[] = "Write \"../../designs/d.json\".";
    expect_status(SETTING "cp all/good.json all/sub", 0);
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        expect_has(formatted("@ %s all/sub/good.json 2>&1 | tr -s ' \\n' ' '", commands[i]), 0,
                   "The design \"all/sub/../designs/d.json\" cannot be read", advice);
    }
    expect_has("@ test all/sub --width 300", 3, advice);
    expect_has("echo '{\"review\":\"designs/d.json\"}' >all/s.json; @ test all/s.json --width 300",
               3, "\"all/designs/d.json\" does not exist", "Write \"../designs/d.json\".");
    expect_has("sed -i s,../,../../, all/sub/good.json; @ test all/sub", 0, "PASSED");
}

/* Each way to name a design or scenario; %s is the file. */
static const char *const readers[] = {"run %s --report r.md",
                                      "check %s",
                                      "test %s",
                                      "faults %s",
                                      "explain %s 1",
                                      "drill %s",
                                      "campaign %s --years 2",
                                      "compare %s designs/two-node.json --years 2",
                                      "sweep %s",
                                      "weak-points %s --single-only",
                                      "weak-points designs/two-node.json --against %s",
                                      "assess %s",
                                      "assess designs/two-node.json --report r.md --scenario %s"};

/* The command reads nothing, and has this one message. */
static void check_refusal(const char *reader, const char *file, const char *meant)
{
    const char *at = strstr(reader, "%s");
    expect_is(formatted("@ %.*s%s%s 2>&1", (int)(at - reader), reader, file, at + 2), 3,
              formatted("clustersim: %s does not exist; did you mean %s?\n", file, meant));
}

Test(inputs, a_name_without_its_folder_does_not_find_the_library)
{
    for (size_t i = 0; i < CS_LEN(readers); i++) {
        check_refusal(readers[i], "node-restart.json", "nodes/node-restart.json" OF_LIBRARY);
        check_refusal(readers[i], "scenarios/node-restart.json",
                      "nodes/node-restart.json" OF_LIBRARY);
    }
    expect_is("ls", 0, "");
    check_refusal("test %s", "node-restart", "nodes/node-restart.json" OF_LIBRARY);
    check_refusal("run %s", "xp-disk-l*.json", "xprotect/xp-disk-l*.json" OF_LIBRARY);
    check_refusal("run %s", "challenge-interrupted.json",
                  "regressions/witness/challenge-interrupted.json" OF_LIBRARY);
    check_refusal("check %s", "standalone.json",
                  "availability/standalone.json or designs/standalone.json" OF_LIBRARY);
}

Test(inputs, the_users_own_file_is_suggested_before_that_of_the_library)
{
    expect_status("mkdir -p a x/y/z; touch a/node-restart.json x/y/z/node-restart.json", 0);
    for (size_t i = 0; i < CS_LEN(readers); i++) {
        check_refusal(readers[i], "node-restart.json", "a/node-restart.json");
    }
    check_refusal("init suite s --design %s", "node-restart.json", "a/node-restart.json");
    check_refusal("test %s --strict", "node-restart.json", "a/node-restart.json");
    expect_status("cp -r a b", 0);
    check_refusal("run %s", "node-restart.json", "a/node-restart.json or b/node-restart.json");
    expect_status("rm -r a b", 0);
    check_refusal("run %s", "node-restart.json", "x/y/z/node-restart.json");
}

/* Runs the command again with the path that its error suggests. */
#define AS_SUGGESTED(command, file)                                                                \
    "@ " command " \"$(@ " command " " file " 2>&1 | sed 's/.*did you mean //; s/ of the.*//')\""

Test(inputs, the_suggested_path_of_the_library_works)
{
    expect_has(AS_SUGGESTED("test", "node-restart.json"), 0, "PASSED: 1 test case");
    expect_has(AS_SUGGESTED("test --strict", "node-restart.json"), 0, "PASSED: 1 test case");
    expect_has(AS_SUGGESTED("test --list", "regressions"), 0, "/regressions/witness/");
    expect_has(AS_SUGGESTED("init scenario --design", "two-node.json"), 0, "designs/two-node.json");
    expect_has("mkdir nodes; " AS_SUGGESTED("test", "node-restart.json"), 0, "PASSED: 1 test case");
    expect_has("mkdir scenarios; " AS_SUGGESTED("test", "node-restart.json"), 0,
               "PASSED: 1 test case");
}

Test(inputs, all_missing_files_are_named_and_a_build_server_hears_of_them)
{
    expect_has("@ test " SCENARIO " --junit j.xml", 0, "PASSED");
    expect_says("@ test nothing.json node-restart.json --junit j.xml", 3,
                "nothing.json does not exist\n", "node-restart.json does not exist; did you mean");
    expect_has("cat j.xml", 0, "<error", "node-restart.json does not exist");
}

Test(inputs, a_file_of_the_library_is_named)
{
    expect_has("@ run nodes/node-restart.json --runs 1 2>/dev/null", 0, "\n" LIBRARY "/");
    expect_says("@ run designs/xprotect.json --fault 'PowerLoss Cluster1' --runs 1 --quiet", 0,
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
    check_refusal("test %s", "regressions", "scenarios/regressions" OF_LIBRARY);
    check_refusal("test %s", "regressions/roles", "scenarios/regressions/roles" OF_LIBRARY);
    expect_says("@ test '*.json'", 3, "*.json does not exist\n");
    expect_says("@ run '*.json'", 3, "*.json cannot be read");
    expect_says("@ test scenarios --strict", 3, "needs its full path");
    expect_says("@ weak-points designs/two-node.json --strict", 3, "needs its full path");
}

Test(inputs, a_path_in_a_copy_of_the_library_needs_the_folder_of_its_subject)
{
    expect_says(COPY "@ run library/node-restart.json", 3,
                "Did you mean library/nodes/node-restart.json?");
    check_refusal("test %s", "library/node-restart.json", "library/nodes/node-restart.json");
    check_refusal("test %s", "library/xp-disk-l*.json", "library/xprotect/xp-disk-l*.json");
    check_refusal("test %s", "library/*.json", "library");
    expect_says("@ init suite s --design library/two-node.json", 3,
                "Did you mean library/designs/two-node.json?");
}

#define SUITE_OF(path) "echo '{\"scenarios\":[\"" path "\"]}' >s.json; @ test s.json --width 300"

Test(inputs, a_stored_suite_finds_a_file_of_the_library_by_its_unique_name)
{
    expect_has(COPY SUITE_OF("library/node-restart.json") " --require-golden --details", 0,
               "s:library/node-restart ", LIBRARY "library/nodes/node-restart.json\n");
    expect_has(SUITE_OF("library/regressions/challenge-interrupted.json"), 0,
               LIBRARY "library/regressions/witness/challenge-interrupted.json\n");
    expect_has(
        "cp library/nodes/node-restart.json library/names; " SUITE_OF("library/node-restart.json"),
        3, "an existing file or folder");
    expect_has("mkdir -p own/nodes; cp library/nodes/node-restart.json own/nodes; " SUITE_OF(
                   "own/node-restart.json"),
               3, "Did you mean \"own/nodes/node-restart.json\"?");
}

Test(inputs, a_stored_part_finds_a_file_of_the_library_by_its_unique_name)
{
    expect_status(COPY
                  "sed s,[.][.]/designs,designs, library/availability/guide.json >guide; "
                  "mv guide library/guide.json; for k in 1 2; do @ campaign library/guide.json "
                  "--years 4 --replication 30d --method plain --shard $k/2 --part p$k; done",
                  0);
    expect_has("@ merge p1 p2 --json | jq -c '[.services[].downtimeYear_us]' | tee before", 0,
               "\"value\":");
    expect_status("rm library/guide.json; @ merge p1 p2 --json | jq -c "
                  "'[.services[].downtimeYear_us]' | cmp - before",
                  0);
}

Test(inputs, only_and_skip_may_leave_out_the_folder)
{
    expect_is(MOVED "@ test all --only all/moved --list", 0, "all/old/moved\n");
    expect_says("@ test all --skip 'all/*o*'", 2, "the options exclude all 2");
    expect_says("@ test all --only all/bad-1", 2, "matches none of the 2 test cases");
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
