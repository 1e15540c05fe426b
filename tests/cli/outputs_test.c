/* tests/cli/outputs_test.c: which files a command writes, and which it leaves alone. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

#define SUMS "find . -type f -not -name '.*' | sort | xargs cksum"

/* After `setup`, the command ends with `status`, says `message` and changes no file. */
static void expect_unchanged(const char *setup, const char *command, int status,
                             const char *message)
{
    char line[4096];
    (void)snprintf(line, sizeof line,
                   "rm -rf ./*; " SETTING "%s; " SUMS " >.before; %s; status=$?; " SUMS
                   " | cmp -s - .before || exit 99; exit $status",
                   setup, command);
    expect_says(line, status, message);
}

Test(outputs, an_invalid_command_changes_no_file)
{
    static const char *const commands[][2] = {
        {"@ run all/good.json --report old.odt", "unknown format"},
        {"@ run all/good.json --report old.md --detials", "did you mean --details?"},
        {"@ run all/good.json --until x --report old.md --trace new.jsonl", "expected a duration"},
        {"@ run --trace old.jsonl --report new.html", "requires an argument"},
        {"@ report -o old.jsonl", "requires an argument"},
        {"@ campaign designs/d.json --shard 3/2 --part part", "expected K/N"},
        {"@ check designs/d.json broken.json --report new.jsonl", "broken.json"},
        {"@ test all --typo --junit old.md --tap new.tap", "no option --typo"},
        {"@ test all --junit --strict", "--junit requires a value"},
        {"@ run all/good.json --trace new.md --report ./new.md", "cannot both write to new.md"},
        {"@ run all/good.json --report old.md --report link.md", "is given twice"},
    };
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        expect_unchanged("for f in old.odt old.md old.jsonl; do echo " EARLIER " >$f; done; echo { "
                         ">broken.json; ln -s old.md link.md; echo clustersim-part 2 >part",
                         commands[i][0], 2, commands[i][1]);
    }
}

Test(outputs, a_failed_command_leaves_earlier_results_and_says_so)
{
    static const char *const commands[] = {
        "@ run nowhere.json --report old.md",
        "@ run all/good.json --logo nowhere.png --report old.md",
        "@ run all/good.json --runs 1 --trace old.md --report nowhere/new.md",
        "PATH=/nowhere @ run all/good.json --runs 1 --report old.md --report new.png",
        "@ compare nowhere no --report old.md",
        "@ check nowhere --report old.md",
    };
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        expect_unchanged("echo " EARLIER " >old.md", commands[i], 3,
                         "earlier results are unchanged: old.md\n");
    }
}

Test(outputs, ctrl_c_leaves_earlier_results_and_says_so)
{
    expect_unchanged("echo " EARLIER " >old.html; mkfifo pipe",
                     /* More than a pipe holds: when printf ends, the program reads its input. */
                     "@ run - --report old.html <pipe & run=$!; exec 3>pipe; "
                     "printf %2000000s '' >&3; kill -TERM $run; wait $run",
                     130, "interrupted\nclustersim: earlier results are unchanged: old.html\n");
}

Test(outputs, no_result_replaces_what_people_maintain)
{
    static const char *const commands[][2] = {
        {"@ test --junit all/good.json all/other.json", "would overwrite a scenario"},
        {"@ run --trace all/other.json all/good.json", "would overwrite a scenario"},
        {"@ run all/good.json --trace designs/d.json", "would overwrite a design"},
        {"@ run all/good.json --report draft.json", "would overwrite a design"},
        {"@ test --junit bare.json all", "would overwrite a scenario"},
        {"@ test --tap fenced.json all", "would overwrite a design"},
        {"@ run all/good.json --trace part", "would overwrite a part for merge"},
        {"@ run all/good.json --report wide.json", "would overwrite a design"},
        {"@ run all/good.json --trace link", "would overwrite a design"},
        {"@ check designs/d.json --report suite.json", "would overwrite a test suite"},
        {"@ campaign designs/d.json --report cover.json", "would overwrite a cover"},
        {"@ test all --tap a.story", "would overwrite a golden file"},
        {"@ run all/good.json --cover cover.json --report logo.png", "did not write"},
        {"@ run all/good.json --logo logo.png --report logo.png", "overwrite an input file"},
        {"@ report - -o t.jsonl <t.jsonl", "would overwrite an input file"},
        {"@ page designs/d.json", "page writes a file and reads none"},
        {"@ init scenario designs/d.json --design link --force", "is the design of --design"},
        {"mkdir k; cp designs/d.json k/r.timeline.svg.gp; @ run all/good.json --runs 1 --keep k "
         "--report r.svg; s=$?; cmp k/*.gp designs/d.json && rm -r k; (exit $s)",
         "would overwrite a design"},
    };
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        expect_unchanged(
            "cp all/good.json all/other.json; ln -s designs/d.json link; head -n 20 designs/d.json "
            ">draft.json; iconv -t UTF-16 designs/d.json >wide.json; echo >logo.png; echo >a.story;"
            "echo '{\"logo\":\"logo.png\"}' >cover.json; echo '{\"scenarios\":[]}' >suite.json; "
            "echo '[{design:\"d\"}]' >bare.json; (echo '```'; cat draft.json) >fenced.json; "
            "echo clustersim-part 2 >part; cp " TRACE " t.jsonl",
            commands[i][0], 2, commands[i][1]);
    }
}

#define EXPORT "cp -R " CS_SOURCE_DIR "/docs/example-export e; chmod -R u+w e; "

Test(outputs, no_command_replaces_a_real_log)
{
    static const char *const commands[] = {
        "@ import e/NODE1_cluster.log --trace real.log",
        "@ import e -o real.json --force",
        "@ init design real.log --force",
        "@ init scenario real.json --force",
        "@ run all/good.json --report real.log",
        "@ run all/good.json --trace real.log",
        "@ report " TRACE " -o real.log",
        "@ check designs/d.json --report real.json",
        "@ campaign designs/d.json --part real.log",
        "@ campaign designs/d.json --checkpoint real.log",
        "@ compare designs/d.json designs/d.json --report real.json",
        "@ sweep designs/d.json --vary Cluster.SameSubnetThreshold=5,9 --report real.json",
        "@ weak-points designs/d.json --part real.log",
        "@ assess designs/d.json --save real.json",
        "@ test all --junit real.log",
        "@ test all --tap real.log",
    };
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        expect_unchanged(EXPORT "cp e/NODE2_cluster.log real.log; cp real.log real.json",
                         commands[i], 2, "a real cluster log: choose another file name");
    }
}

Test(outputs, the_files_of_a_real_cluster_are_known_by_their_content)
{
    static const char *const files[][2] = {
        {"iconv -t UTF-16 e/NODE1_cluster.log", "a real cluster log"},
        {"echo From the ticket:; tail -n 3 e/NODE1_cluster.log", "a real cluster log"},
        {"cat e/VMS.ERRORLOG", "an ERRORLOG"},
        {"iconv -t UTF-16 e/VMS.ERRORLOG", "an ERRORLOG"},
        {"iconv -t UTF-16LE e/VMS.ERRORLOG", "an ERRORLOG"},
        {"cat e/events.jsonl", "Windows events of a real cluster"},
        {"iconv -t UTF-16 e/configuration.json", "the exported configuration"},
        {"head -n 20 e/configuration.json", "the exported configuration"},
        {"echo '[{\"Name\":\"EAST\",\"NodeWeight\":1}]'", "the exported configuration"},
    };
    for (size_t i = 0; i < CS_LEN(files); i++) {
        char setup[1024];
        (void)snprintf(setup, sizeof setup, EXPORT "(%s) >x.json", files[i][0]);
        expect_unchanged(setup, "@ run all/good.json --trace x.json", 2, files[i][1]);
        expect_unchanged(setup, "@ import e -o x.json --force", 2, files[i][1]);
    }
    /* Larger than any file that is read whole. */
    expect_says(
        "cp e/NODE1_cluster.log x.log; truncate -s 70M x.log; @ run all/good.json --report x.log",
        2, "a real cluster log");
}

Test(outputs, results_that_resemble_or_quote_a_log_are_replaced)
{
    static const char *const commands[] = {
        "@ run all/good.json --runs 1 --report r.log --report r.events.csv --report r.json",
        "@ report " CS_SOURCE_DIR "/tests/cli/data/made-by-hand.jsonl -o made.log",
        "@ import e --trace i.jsonl --report i.md --report i.html --report i.csv",
        "@ import e --report i.events.csv --report i.json",
    };
    expect_status("rm -rf ./*; " SETTING EXPORT "true", 0);
    for (size_t i = 0; i < 2 * CS_LEN(commands); i++) {
        expect_status(commands[i / 2], 0);
    }
    /* This one is added to. */
    expect_status(
        "tail -n 3 e/NODE1_cluster.log >s.md; GITHUB_STEP_SUMMARY=s.md @ test all --github", 0);
}

Test(outputs, a_result_replaces_an_earlier_one)
{
    expect_has(SETTING FAILING "echo " EARLIER " >old; @ test all --junit old; head -c 5 old", 0,
               "<?xml");
    expect_has("echo " EARLIER " >old; @ run all/failing.json --runs 1 --trace old; head -c 8 old",
               0, "{\"seq\":");
    /* Standard output is full, or its reader has seen enough: the result is complete. */
    expect_that("echo " EARLIER
                " >old; @ run all/good.json --runs 1 --trace old >/dev/full; tail -c 200 old",
                .status = 0, .error_status = 3, .has = {"run.end"});
    expect_that("echo " EARLIER
                " >old.md; @ campaign designs/d.json --years 9 --report old.md >/dev/full; "
                "cat old.md",
                .status = 0, .error_status = 3, .has = {"Availability"});
    /* A campaign's JSON has a member "design", and is no scenario. */
    expect_has("for i in 1 2; do @ campaign designs/d.json --years 9 --report c.json || exit; done",
               0, "Report: c.json");
    expect_has("@ init design designs/d.json --force --nodes P,Q && cat designs/d.json", 0,
               "\"P\"");
}

Test(outputs, test_replaces_its_own_stale_files_when_it_cannot_run)
{
    static const char *const commands[][2] = {
        {"@ test nowhere", "nowhere does not exist"},
        {"@ test all --typo", "test has no option --typo"},
        {"@ test all --tag", "--tag requires a value"},
        {"@ test all --only x", "matches none"},
    };
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        char line[4096];
        (void)snprintf(line, sizeof line,
                       SETTING "@ test all --junit j.xml --tap t.tap >/dev/null || exit; "
                               "%s --junit j.xml --tap=t.tap 2>/dev/null; grep -q 'errors=\"1\"' "
                               "j.xml && grep -q '^not ok 1' t.tap && xmllint --noout j.xml && "
                               "cat j.xml",
                       commands[i][0]);
        expect_has(line, 0, commands[i][1]);
    }
    expect_unchanged("echo '<?xml version=\"1.0\"?><testsuites/>' >j.xml; echo 'TAP version 13' >t",
                     "@ test nowhere --junit j.xml --tap t", 2, "did not write");
}
