/* tests/cli/test/formats_test.c: what `clustersim test` writes for build servers is what they read,
 * whatever somebody has called his files, nodes and expectations. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

#define XSD       CS_SOURCE_DIR "/tests/cli/data/junit.xsd"
#define VALIDATES " && xmllint --noout --schema " XSD " j.xml && echo well"

/* A name that is hard to write down (with what else JSON can hold in the title), for a role, an
 * id and a tag; and three scenarios whose file names are no better. */
#define NASTY "<N&1>\\\"%0A]]>#1\\::error::,x"
static const char nasty[] = SETTING
    "mkdir -p odd; n='" NASTY
    "'; rename='walk(if . == \"SQL Server (SQLCLUSTER)\" then $n else . end)';"
    "jq --arg n \"$n\" \"$rename\" designs/d.json >odd/d;"
    "jq --arg n \"$n\" \"$rename\"' | .design = \"d\" | .title = \"\\u0001\\ufffe\\u202e<&\""
    " | .tags = [$n] | .expect[0] = {group: $n, is: \"Failed\", id: $n, within: \"1s\"}' "
    "all/good.json >odd/x.json;"
    "cd odd; sed s/1s/2s/ x.json >\"$(printf 'a\\001b\\nc\\377d\\033[31m\"<&>%%#::x, y')\".json;"
    "sed s/1s/3s/ x.json >\"$(printf '\\357\\277\\276\\302\\205\\342\\200\\256')\".json; cd ..;";

#define IN_NASTY(command) formatted("%s %s", nasty, (command))

Test(formats, junit_is_what_the_schema_asks_for)
{
    expect_has(SETTING FAILING UNDECIDED MISTAKEN BROKEN
               "@ test all --junit j.xml; [ $? = 2 ]" VALIDATES,
               0, "well");
    expect_is(
        "[ $(xmllint --xpath 'count(//testcase)' j.xml) = 5 ] && "
        "[ $(xmllint --xpath 'count(//error)' j.xml) = 2 ] && "
        "[ $(xmllint --xpath 'count(//failure)' j.xml) = 2 ] && "
        "[ $(xmllint --xpath 'sum(//attribute::failures)' j.xml) = 4 ] && "
        "[ $(xmllint --xpath 'sum(//attribute::errors)' j.xml) = 4 ] && "
        "[ $(xmllint --xpath 'string(//failure[1]/attribute::type)' j.xml) = expectation ] && "
        "[ $(xmllint --xpath 'string(//testcase[2]/attribute::name)' j.xml) = all/failing ] && "
        "echo well",
        0, "well\n");
    expect_is("@ test all --junit j.xml --fail-fast >o; [ $? = 2 ]" VALIDATES, 0, "well\n");
    expect_is("[ $(xmllint --xpath 'count(//skipped)' j.xml) = 4 ] && echo well", 0, "well\n");
    expect_is("@ test all --junit - >j.xml; [ $? = 2 ]" VALIDATES, 0, "well\n");
    expect_has("@ test " CS_SOURCE_DIR "/scenarios --junit j.xml" VALIDATES, 0, "well");
}

Test(formats, tap_counts_as_it_says)
{
    expect_is(SETTING FAILING UNDECIDED MISTAKEN BROKEN
              "@ test all --tap - >t; [ $? = 2 ] && head -2 t | tr '\\n' ' '",
              0, "TAP version 13 1..5 ");
    expect_is("grep -cE '^(not )?ok [0-9]+ - ' t", 0, "5\n");
    expect_is("grep -E '^(not )?ok' t | sed 's/ - .*//' | tr '\\n' ';'", 0,
              "not ok 1;not ok 2;ok 3;not ok 4;not ok 5;");
    expect_is("[ $(grep -c '^  ---$' t) = 4 ] && [ $(grep -c '^  \\.\\.\\.$' t) = 4 ] && echo well",
              0, "well\n");
    expect_that("@ test all --tap t --fail-fast >o; grep -c '^ok .* # SKIP not run' t", .status = 0,
                .error_status = 2, .is = "4\n");
}

Test(formats, github_points_at_the_line)
{
    expect_that(SETTING FAILING UNDECIDED BROKEN "@ test all --github | grep -c '^::error file='",
                .status = 0, .error_status = 2, .is = "2\n");
    expect_has("@ test all --github", 2,
               "\n::error file=all/failing.json,line=2,title=all/failing soon"
               "::node/Cluster1 became Down 21 s after action off at 00:10:00");
    expect_has("@ test all --github", 2, "\n::warning file=all/undecided.json,line=1,title=");
    expect_lacks("@ test all/good.json --github", 0, "test case", "::");
}

Test(formats, prove_reads_tap)
{
    expect_that(SETTING FAILING MISTAKEN "@ test all --tap all.tap >/dev/null; prove all.tap",
                .status = 1, .error_status = 2, .has = {"Failed tests:  1, 3\nFiles=1, Tests=3"});
    expect_lacks("prove all.tap 2>&1", 1, "Test Summary Report", "Parse errors");
    expect_has("@ test all/good.json --tap all.tap >/dev/null; prove all.tap", 0, "Result: PASS");
    expect_has("@ test all/good.json --shard 2/2 --tap all.tap >/dev/null; prove all.tap", 0,
               "skipped: this shard is empty");
}

/* Twelve expectations that are not met, and eleven that cannot be decided. */
#define MANY                                                                                       \
    SETTING                                                                                        \
    "jq '.title = \"<b>`Many`\" | .expect = [range(12) | {node: \"Cluster1\", is: \"Down\", "      \
    "within: \"\\(. + 1)s\", after: \"off\", id: \"soon\\(.)\"}]' all/good.json >all/many.json; "  \
    "jq '.expect = [range(11) | {node: \"Cluster2\", is: \"Up\", always: true, "                   \
    "for: \"\\(. + 2)h\"}]' all/good.json >all/open.json; "

Test(formats, the_tenth_annotation_counts_the_rest)
{
    expect_is(MANY "@ test all --github >o; grep -c ^::error o; grep -c ^::warning o", 0,
              "10\n10\n");
    expect_has("grep ^::error o | tail -1", 0, "::error title=clustersim test::and 3 more. ");
    expect_has("grep ^::warning o | tail -1", 0, "::warning title=clustersim test::and 2 more. ");
    /* Each test case has one before the others have more. */
    expect_is("sed -E 's/\"([0-9]+)s\"/\"\\100ms\"/' all/many.json >all/more.json; "
              "@ test all --github | grep -c '^::error file=all/more'",
              0, "4\n");
}

Test(formats, a_shared_problem_is_one_annotation)
{
    expect_is(SETTING FAILING
              "echo '{\"scenarios\":[\"all/failing.json\"],\"seeds\":12}' >many.json;"
              "GITHUB_STEP_SUMMARY=s @ test many.json --github >o; grep -c ^:: o",
              0, "1\n");
    expect_has("cat o", 0, "%0AThe same in 11 more test cases, such as many:all/failing");
    expect_is("grep -c 'expectation soon: same as many:all/failing' s", 0, "11\n");
}

Test(formats, the_summary_of_the_job_has_every_problem)
{
    expect_is(MANY "echo before >s; GITHUB_STEP_SUMMARY=s @ test all --github >o; head -3 s", 0,
              "before\n### FAILED: 2 of 3 test cases (1 failed, 1 undecided)\n\n");
    expect_is("grep -c 'expectation soon' s; grep -c ': undecided ' s", 0, "12\n11\n");
    expect_has("cat s", 0,
               "<summary>failed: <b>all/many</b>: &lt;b&gt;`Many`</summary>\n\n<pre>\n");
    expect_is("GITHUB_STEP_SUMMARY=s @ test all/good.json >o; grep -c PASSED s", 1, "0\n");
    expect_has("rm s; GITHUB_STEP_SUMMARY=s @ test all/good.json --github; cat s", 0,
               "### PASSED: 1 test case\n");
    /* More than GitHub takes would be lost altogether. */
    expect_has(
        "head -c 1048000 /dev/zero | tr '\\0' . >s; GITHUB_STEP_SUMMARY=s @ test all --github >o;"
        "tail -c 100 s; [ $(wc -c <s) -le 1048576 ]",
        0, "and 2 more test cases: see the log of the job.");
}

/* GitLab shows the text of an element alone, and none of one whose type is "file". */
Test(formats, the_text_of_an_element_has_every_reason)
{
    expect_is(MANY "ln -s nowhere all/gone.json; @ test all --junit j.xml >o; [ $? = 3 ]" VALIDATES,
              0, "well\n");
    expect_has("xmllint --xpath 'string(//error)' j.xml", 0, "all/gone.json cannot be read");
    expect_has("xmllint --xpath '//error/attribute::type' j.xml", 0, "\"unreadable\"");
    expect_is("xmllint --xpath 'string(//failure[1])' j.xml | grep -c 'expectation soon'", 0,
              "12\n");
    expect_that(
        "@ test all --fail-fast --junit j.xml >o; xmllint --xpath 'string(//skipped)' j.xml",
        .status = 0, .error_status = 3, .has = {"not run: an earlier test case failed"});
}

Test(formats, junit_has_titles_and_times)
{
    expect_has(SETTING "sed -i 's/^{/{\"title\":\"One node <loses> power\",/' all/good.json;"
                       "@ test all --junit j.xml; xmllint --xpath 'string(//system-out)' j.xml",
               0, "One node <loses> power\n");
    expect_lacks("cat j.xml", 0, "<testcase", "time=");
    expect_has("@ test all --times --junit j.xml" VALIDATES, 0, "well");
    expect_is("grep -cE '<test(suite|case) .* time=\"[0-9]+\\.[0-9]{3}\"' j.xml", 0, "2\n");
    expect_says("@ test all --times", 2, "--times requires --junit");
}

Test(formats, hostile_names_are_valid_everywhere)
{
    expect_has(IN_NASTY("@ test odd --junit j.xml --tap t --github >o; [ $? = 1 ]" VALIDATES), 0,
               "well");
    expect_is("[ $(xmllint --xpath 'count(//failure)' j.xml) = 3 ] && echo well", 0, "well\n");
    expect_is(IN_NASTY("@ test odd --json >o; [ $? = 1 ] && jq -s length o"), 0, "4\n");
    expect_is(IN_NASTY("@ test odd --json | jq -r '.problems[0].id // empty' | sort -u | wc -l"), 0,
              "1\n");
    /* No byte of a name ends a line, turns the writing round, or is no UTF-8. */
    expect_has(
        IN_NASTY("for a in '' --json '--tap -' '--junit -' --github; do @ test odd $a >o; iconv -f "
                 "UTF-8 -t UTF-8 o >/dev/null || echo no UTF-8; LC_ALL=C grep -nP "
                 "'[\\x00-\\x08\\x0b-\\x1f\\x7f]|\\xe2\\x80\\xae|\\xef\\xbf\\xbe|\\xc2\\x85' o && "
                 "echo raw: $a; done; echo done"),
        0, "done\n");
    expect_is("grep -cE '^::(error|warning) file=[^,:]*,line=[0-9]+,title=[^,:]*::' o", 0, "3\n");
    expect_is("grep -c '^::' o", 0, "3\n");
    /* Every value in the YAML is a string of JSON, which is one of YAML. */
    expect_has(
        "sed -nE 's/^ *(- )?([a-z]+: )?(\".*)$/\\3/p' t >y; [ -s y ] && jq -e type y >/dev/null "
        "&& grep -vE '^ *(- )?([a-z]+: )?\".*\"$|^(not )?ok|^TAP|^1\\.\\.3$|^  (---|\\.\\.\\.)$|"
        "^ *(problems|causes):$|^ *line: [0-9]+$' t; echo well",
        0, "well");
    expect_is("grep -cE '^not ok [123] - ([^#\\\\]|\\\\#|\\\\\\\\)*$' t", 0, "3\n");
}

Test(formats, the_same_bytes_on_any_number_of_threads)
{
    expect_that(SETTING FAILING UNDECIDED MISTAKEN BROKEN
                "for n in 1 8; do @ test all --jobs $n --junit j$n --tap t$n --github >g$n; done;"
                "cmp j1 j8 && cmp t1 t8 && cmp g1 g8 && echo same",
                .status = 0, .error_status = 2, .is = "same\n");
}

Test(formats, files_are_written_whole_or_not_at_all)
{
    expect_says(SETTING "mkdir j; @ test all --junit j", 3, "cannot write to j");
    expect_says("@ test all --junit no/j.xml", 3, "cannot write to no/j.xml");
    expect_has("@ test all --junit old && ls -A | grep -c part; head -c 5 old", 0, "<?xml");
    expect_is("@ test all --junit /dev/stdout --quiet | cat | grep -c '<?xml'", 0, "1\n");
}

Test(formats, standard_output_takes_one_thing)
{
    static const char *const wrong[] = {
        "--json --github",   "--json --junit -", "--tap - --junit -", "--tap - --github",
        "--junit x --tap x", "--junit ''",       "--tap ''"};
    for (size_t i = 0; i < CS_LEN(wrong); i++) {
        char command[4096];
        (void)snprintf(command, sizeof command, SETTING "@ test all %s", wrong[i]);
        struct outcome *outcome = shell(command);
        cr_expect_eq(outcome->status, 2, "%s: %d", wrong[i], outcome->status);
        cr_expect_str_empty(outcome->out);
        free(outcome);
    }
}
