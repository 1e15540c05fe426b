/* tests/cli/test/suite_files_test.c: what `clustersim test` does with the files that it meets,
 * reads and writes, and whether the commands that it prints do what they promise. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

/* A pipe without a writer would be waited for for ever, and let go of at the second signal only. */
#define SOON "timeout -k 2 20 "

Test(suite_files, only_regular_files_are_read)
{
    expect_has(SETTING "mkfifo all/p.json; " SOON "@ test all", 3,
               "all/p.json cannot be read: it is a pipe, a device or a socket");
    expect_has(SOON "@ test all", 3, "FAILED: 1 of 2 test cases (1 could not run)\n");
    expect_says(SOON "@ test all/p.json", 3,
                "all/p.json cannot be read: it is neither a regular file");
    expect_has("rm all/p.json; ln -s /dev/zero all/z.json; " SOON "@ test all", 3,
               "all/z.json cannot be read: it is a pipe");
    expect_has("rm all/z.json; mkfifo designs/p; sed 's,d.json,p,' all/good.json >all/x.json; " SOON
               "@ test all --width 200",
               3, "The design \"all/../designs/p\" cannot be read: it is");
    expect_has(
        "rm all/x.json; mkdir ci; echo '{\"scenarios\":[\"../designs/p\"]}' >ci/s.json; " SOON
        "@ test ci",
        2, "not a pipe, device or socket");
    expect_has("@ test /dev/stdin <all/good.json", 3, "/dev/../designs/d.json");
    expect_says("@ run - <all/good.json", 3, "designs/d.json");
    expect_has("cat all/good.json | (cd all; @ run - --quiet)", 0, "The expectation was met.");
}

Test(suite_files, no_output_takes_the_place_of_an_input)
{
    static const char *const rows[][2] = {
        {"test all --junit all/good.json", "would overwrite"},
        {"test all --tap ./all/../all/good.json", "would overwrite"},
        {"test all --tap l", "would overwrite"},
        {"test all --junit designs/d.json", "would overwrite"},
        {"test all --junit all/golden/good.story", "would overwrite"},
        {"test ci --junit ci/s.json", "would overwrite"},
        {"test ci --junit designs/e.json", "would overwrite"},
        {"test . --junit designs/e.json", "would overwrite"},
        {"test all --junit x --tap ./x", "cannot both write to"},
        {"test all --junit old --tap hard", "cannot both write to"},
        {"run all/good.json --trace all/good.json", "would overwrite an input file"},
        {"run all/good.json --trace designs/d.json", "would overwrite a design"},
        {"run all/good.json --report md.md", "would overwrite an input file"},
    };
    expect_status(SETTING
                  "@ test all --update --quiet; ln -s all/good.json l; mkdir ci; cp designs/d.json "
                  "designs/e.json; ln all/good.json md.md; echo "
                  "'{\"scenarios\":[\"../all\"],\"set\":{\"design\":\"../"
                  "designs/e.json\"}}' >ci/s.json; echo " EARLIER " >old; ln old hard",
                  0);
    expect_status("find . -type f ! -name '.*' | sort | xargs cksum >before", 0);
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        char command[512];
        (void)snprintf(command, sizeof command, "@ %s", rows[i][0]);
        expect_says(command, 2, rows[i][1]);
    }
    expect_status("rm before.2 before 2>/dev/null; true", 0);
    expect_is("@ test all ci --quiet", 0, "PASSED: 2 test cases\n");
    expect_has("@ run all/good.json --trace new --quiet && @ test all --junit old --quiet", 0,
               "PASSED");
}

Test(suite_files, a_result_is_told_when_its_files_are_there)
{
    expect_has(SETTING "@ test all --junit no/j.xml", 3,
               "FAILED: 1 test case passed; a file could not be written\n");
    expect_that("@ test all --tap no/t --json | jq -r 'select(.summary).summary.exit_status'",
                .status = 0, .error_status = 3, .is = "3\n");
    expect_has("echo >all/golden; @ test all --update", 3,
               "FAILED: 1 of 1 test case (1 could not run)\n");
}

/* ---- The commands that are printed ---- */

#define NAMES                                                                                      \
    "-x.json \"it's a \\\"q\\\".json\" $'a\\nb.json' $'\\xff.json' '##[x].json' '::error.json' "   \
    "$'\\u202e.json' '*?[a].json' -"

/* Runs every command that the first one prints; each must end with the same status. */
static void replay_all(const char *options, const char *many)
{
    char command[2048];
    (void)snprintf(
        command, sizeof command,
        "bash -c 'cd odd; @ test . --details %s >o; grep \"^  clustersim\" o | sed s,clustersim,@, "
        ">c; [ $(wc -l <c) = %s ] || { cat o; exit 9; }; while IFS= read -r c; do eval "
        "\"$c\" >/dev/null 2>e; s=$?; [ $s = 1 ] || { echo \"$s: $c\"; cat e; }; done "
        "<c; echo done'",
        options, many);
    struct outcome *outcome = shell(command);
    cr_expect_str_eq(outcome->out, "done\n", "%s: %s", options, outcome->err);
    free(outcome);
}

Test(suite_files, the_commands_that_are_printed_show_the_failure_again)
{
    expect_is(SETTING FAILING "mkdir odd; cat >s <<'E'\ncd odd; for n in " NAMES
                              "; do cp ../all/failing.json ./\"$n\"; done; mv ./- ./-.json\nE\n"
                              "bash ./s && ls odd | wc -l",
              0, "10\n");
    replay_all("", "9");
    replay_all("--max-events 20", "9");
    replay_all("--max-time 1s", "9");
    expect_has("cd odd; rm ./*; cp ../all/good.json .; @ test . --update --quiet", 0, "PASSED");
    expect_status(
        "sed -i 3d odd/golden/good.story; mkdir odd/golden/golden; cp odd/golden/good.story "
        "odd/golden/gone.story",
        0);
    replay_all("", "1");
    replay_all("--require-golden", "2");
    expect_is(
        "cd odd; rm -r golden; echo '{\"scenarios\":[\"../odd/good.json\"],\"seeds\":2,\"matrix\":"
        "{\"a\":{\"x y\":{\"expect[0].within\":\"1us\"},\"z\":{}}}}' >s.json; @ test . --details | "
        "grep -c "
        "clustersim",
        0, "2\n");
    replay_all("--max-events 20", "5");
}

Test(suite_files, names_that_differ_in_what_nobody_sees_are_told_apart)
{
    expect_is(SETTING FAILING
              "for n in '\\377' '\\376' '<FF>' '\\302\\205' '\\205'; do cp "
              "all/failing.json \"all/a$(printf $n).json\"; done; @ test all --json | jq "
              "-r '.case // empty' | sort -u | wc -l",
              0, "7\n");
    expect_has(
        "@ test all --junit j.xml --quiet; grep -o ' name=\"all/[^\"]*\"' j.xml | sort -u | wc "
        "-l",
        0, "\n7\n");
}

/* ---- What is counted ---- */

Test(suite_files, a_part_is_called_a_part)
{
#define PARTIAL " | jq -r 'select(.summary).summary.partial'"
    expect_is(SETTING FAILING "@ test all --json" PARTIAL, 0, "false\n");
    expect_is("@ test all --json --fail-fast" PARTIAL, 0, "true\n");
    expect_is("@ test all --json --shard 1/2" PARTIAL, 0, "true\n");
    expect_is("@ test all --json --shard 1/1" PARTIAL, 0, "false\n");
    expect_is("@ test all --json --only good" PARTIAL, 0, "true\n");
    expect_has("@ test all --junit j --fail-fast --quiet; grep -c 'partial.*true' j", 0, "\n1\n");
}

Test(suite_files, what_is_there_once_counts_once)
{
    expect_has(SETTING
               "echo {} >all/other.json; ln -s sub all/link; cp designs/d.json all/sub; sed "
               "'s,\\.\\./,../../,' all/good.json >all/sub/x.json; @ test all all ./all "
               "all/sub --details --width 200",
               0, "1 link to a folder ignored; 1 other JSON file ignored; 1 design ignored\n");
    expect_is("rm all/sub/x.json; @ test all all/sub/../good.json all/./good.json --list", 0,
              "all/good\n");
    expect_is("[ $(@ test all all/sub/../good.json --list | wc -l) = 1 ] && echo one", 0, "one\n");
}

#define MISSPELT                                                                                   \
    SETTING "mkdir ci; echo '{\"scenaros\":[\"../all\"]}' >ci/s.json; sed 's/design\"/desing\"/"   \
            ";s/until/untill/;s/actions/deeds/;s/expect/hope/' all/good.json >ci/x.json;"

Test(suite_files, a_misspelt_name_makes_nothing_disappear)
{
    static const char *const said[] = {
        "ci/s.json:1:2: $.scenaros: \"scenaros\" is not a member of a suite.",
        "Did you mean \"scenarios\"?", "Did you mean \"design\"?", "Did you mean \"until\"?",
        "FAILED: 2 of 3 test cases (2 could not run)\n"};
    for (size_t i = 0; i < CS_LEN(said); i++) {
        expect_has(MISSPELT "@ test all ci --width 300 --details", 2, said[i]);
    }
    expect_has("@ test ci/s.json --width 300", 2, "Did you mean \"scenarios\"?");
    expect_has("@ test ci/x.json --width 300", 2, "Did you mean \"until\"?");
    expect_has("echo '{\"scenes\":[],\"seeds\":3}' >ci/s.json; @ test ci/s.json --width 300", 2,
               "\"scenes\" is not a member of a suite");
}

Test(suite_files, json_of_others_is_counted_and_named_on_request)
{
    expect_has(SETTING "n=0; for j in '{}' '[]' '7' '{\"action\":\"opened\"}' '{\"options\":[]}' "
                       "'{\"scenario\":\"s\"}' '{\"needs\":[]}' '{\"seed\":1}'; "
                       "do n=$((n+1)); printf %s \"$j\" >all/$n.json; done; "
                       "@ run all/good.json --json >all/9.json; @ test all",
               0, "9 other JSON files ignored\n");
    expect_has("@ test all --verbose", 0, "\nignored: all/4.json\n");
    expect_has("rm all/[0-9].json; @ init scenario all/s.json && @ init design all/d.json && "
               "@ schema suite >all/suite.schema.json; @ test all --details --width 200",
               0, "all/s; 1 design ignored\n"); /* schemas are expected there */
}

Test(suite_files, an_action_that_is_none_is_told_where_all_are)
{
    expect_has(
        SETTING "sed -i 's/PowerLoss/NetworkDown/' all/good.json; @ test all --width 400", 2,
        "There is no action \"NetworkDown\". Similar: FailNetwork, RepairNetwork, SplitNetwork, "
        "MendNetwork. For a list, see `clustersim docs actions`.");
    expect_says("sed -i 's/NetworkDown/StorageFailure/' all/good.json; @ run all/good.json", 2,
                "There is no action \"StorageFailure\". Did you mean \"FailStorage\"?");
    expect_says("sed -i 's/StorageFailure/PowerOff/' all/good.json; @ run all/good.json", 2,
                "There is no action \"PowerOff\". Did you mean \"PowerLoss\"?");
    expect_says("sed -i 's/PowerOff/ServiceStop/' all/good.json; @ run all/good.json", 2,
                "There is no action \"ServiceStop\". Did you mean \"Stop-Service\"?");
    expect_says("sed -i 's/ServiceStop/Zap/' all/good.json; @ run all/good.json", 2,
                "There is no action \"Zap\". For a list, see `clustersim docs actions`.");
    expect_says("sed -i 's/Zap/Restart-Comp/' all/good.json; @ run all/good.json", 2,
                "There is no action \"Restart-Comp\". Did you mean \"Restart-Computer\"?");
}

Test(suite_files, a_path_that_is_not_there_is_status_3_everywhere)
{
    expect_says(SETTING "@ test all/good", 3,
                "all/good does not exist; did you mean all/good.json?");
    expect_says("@ test all none/ nil --junit j; ls j", 2,
                "none does not exist; no tests were run");
    expect_says("@ test all none nil", 3, "nil does not exist; no tests were run");
    expect_says("@ run none.json", 3, "none.json cannot be read");
    expect_says(
        "sed 's/d.json/gone.json/' all/good.json >all/lost.json; @ run all/lost.json", 3,
        "The design \"all/../designs/gone.json\" cannot be read: no such file or directory.");
    expect_has("@ test all", 3, "FAILED: 1 of 2 test cases (1 could not run)\n");
    expect_says("@ check all/lost.json", 3, "gone.json");
    expect_has("mkdir ci; echo '{\"scenarios\":[\"none\",\"../all/good\"]}' >ci/s.json; @ test ci "
               "--width 300",
               3, "Did you mean \"../all/good.json\"?");
}

Test(suite_files, a_choice_that_chooses_nothing_is_said)
{
    expect_says(SETTING "@ test all --skip nothing --skip-tag none --skip n", 0,
                "clustersim: --skip \"nothing\" matches none of the 1 test case\n"
                "clustersim: --skip \"n\" matches none of the 1 test case\n"
                "clustersim: --skip-tag \"none\" matches none of the 1 test case\n");
    expect_says("@ test all --only god", 2, "did you mean good?");
    expect_has("@ test ./all --only ./all/good", 0, "PASSED");
}

Test(suite_files, a_listing_ends_as_the_run_would)
{
    expect_is(SETTING "@ test all --list", 0, "all/good\n");
    expect_is(BROKEN "@ test all --list", 2, "all/broken\nall/good\n");
    expect_says("@ test all --list", 2, "clustersim: all/broken.json:2:1: ");
    expect_that("@ test all --list --json | jq -r 'select(.exit_status == 2).problems[0].kind'",
                .status = 0, .error_status = 2, .is = "mistake\n");
    expect_has("@ test all --list --json", 2, "{\"case\":\"all/good\",\"file\":\"all/good.json\"");
    static const char *const refused[] = {"--junit j", "--tap -", "--github", "--update"};
    for (size_t i = 0; i < CS_LEN(refused); i++) {
        char command[256];
        (void)snprintf(command, sizeof command, "@ test all --list %s", refused[i]);
        expect_says(command, 2, "--list runs no tests");
    }
}

/* ---- Nothing that somebody wrote is a command to GitHub ---- */

Test(suite_files, no_text_of_others_is_a_command_to_github)
{
    expect_is(
        SETTING FAILING
        "mkdir odd; cd odd; sed 's/\"soon\"/\"##[error]x\"/' ../all/failing.json "
        ">'::error a::b.json'; cp ::* '  ::warning::x.json'; cp ::* '##[error]c.json'; cp ::* "
        "'\302\240::error::d.json'; echo '{' >'::error::broken.json'; for o in '' --list --json "
        "'--junit -' '--tap -' --verbose --quiet; do @ test . $o 2>&1 | grep -aP "
        "'^[\\s\\x{a0}]*::|##\\[' && echo \"with $o\"; done; echo done",
        0, "done\n");
    struct outcome *outcome = shell(
        "cd odd; for o in '' --list --json '--junit -' '--tap -'; do @ "
        "test . $o 2>&1 | LC_ALL=C.UTF-8 grep -P '^[\\s\\x{a0}]*::|##\\['; "
        "done");
    cr_expect_str_eq(outcome->out, "");
    free(outcome);
    expect_that("cd odd; @ test . --github | grep -c '^::error file='", .status = 0,
                .error_status = 2, .is = "2\n");
    expect_that("cd odd; @ test . --junit - | xmllint --noout - && echo well", .status = 0,
                .error_status = 2, .is = "well\n");
}

Test(suite_files, a_backslash_is_a_letter_where_it_is_one)
{
    expect_has(SETTING "mkdir d 'd\\e'; cp designs/d.json d; sed 's,../designs/d,\\.\\./d/d,' "
                       "all/good.json >'d\\e/a\\b.json'; @ test 'd\\e'",
               0, "PASSED: 1 test case\n");
    expect_that("@ run 'd\\e/a\\b.json' --trace - | head -1 | jq -r .what", .status = 0,
                .error_status = 3, .is = "a\\b\n");
}

/* ---- Required golden files ---- */

Test(suite_files, a_golden_story_can_be_required)
{
    expect_has(SETTING "@ test all --require-golden", 1,
               "The golden file all/golden/good.story is missing");
    expect_has("@ test all --require-golden --width 300", 1,
               "is missing (--require-golden). Create it with --update\n");
    expect_has("@ test all --update --require-golden --quiet && @ test all --require-golden", 0,
               "PASS");
    expect_has("cp all/golden/good.story all/golden/gone.story; @ test all", 0,
               "1 golden file without a scenario");
    expect_has("@ test all --require-golden", 1,
               "The golden file all/golden/gone.story has no scenario");
    expect_has(
        "@ test all --require-golden --junit j.xml --quiet; grep -c 'failure type=.golden' j.xml",
        0, "\n1\n");
    expect_is("@ test all --require-golden --only good --quiet", 0, "PASSED: 1 test case\n");
    expect_has("rm all/good.json; @ test all --require-golden", 1, "FAILED: 2 of 2 test cases\n");
}

Test(suite_files, a_blank_at_the_end_of_a_line_is_shown)
{
    expect_has(
        SETTING
        "@ test all --update --quiet; sed -i '5s/$/ /' all/golden/good.story; @ test all --details",
        1, "<20>\n    +");
}
