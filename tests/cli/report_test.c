#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

/* Every test begins with the trace of a run. */
#define KEEP "@ run " SCENARIO " --trace a.jsonl >/dev/null; "

/* A trace has neither repetitions nor a design file: its reports lack the typical range,
 * recommendations and the design review. All else is the same. */
Test(report, every_format_is_the_same_from_the_run_and_from_its_trace)
{
    struct outcome *outcome = shell(
        "common() { sed -e 's/ --runs 1//' -e 's/ --replication 0//' -e '/<li><a "
        "href=\"#review\"/d' "
        "-e '/^<section id=\"review\">/,/^<.section>/d' -e '/^## Design review/,/^## [^D]/{/^## "
        "[^D]/!d}' -e '/^$/d' $1; "
        "}; @ run " SCENARIO " --runs 1 --trace a.jsonl >/dev/null; "
        "for e in md html csv outages.csv events.csv log xml json jsonl; do "
        "@ run " SCENARIO " --quiet --runs 1 --full --report run.$e >/dev/null; "
        "@ report a.jsonl --full -o trace.$e; common run.$e >a; common trace.$e >b; "
        "[ -s a ] && cmp a b && echo $e; done; grep -c 'Design review' run.md");
    cr_expect_str_eq(outcome->out,
                     "md\nhtml\ncsv\noutages.csv\nevents.csv\nlog\nxml\njson\njsonl\n1\n", "%s%s",
                     outcome->out, outcome->err);
    free(outcome);
}

Test(report, several_are_written_and_the_text_is_as_ever)
{
    expect_is("@ run " SCENARIO " --quiet --report x.md --report x.csv >with; "
              "@ run " SCENARIO " --quiet >without; cmp with without && ls x.* | tr '\\n' ' '",
              0, "x.csv x.md ");
}

Test(report, wishes_that_cannot_be_are_refused_before_anything_is_written)
{
    expect_says("@ run " SCENARIO " --report x.odt --report x.md; s=$?; ls; exit $s", 2,
                "unknown format; expected a file name ending in .");
    expect_status("ls", 0);
    expect_says("@ run " SCENARIO " --report x.md --report x.md", 2, "is given twice");
    expect_says("@ run " SCENARIO " --report x.md --language tlh", 2,
                "--language \"tlh\": expected one of en (English)");
    expect_says("@ run " SCENARIO " --report x.md --logo " SCENARIO, 2,
                "expected a PNG, JPEG or SVG file");
    expect_says("@ run " SCENARIO " --report x.md --logo none.png", 3, "none.png");
    expect_says(KEEP "@ report a.jsonl", 2, "report requires --out FILE");
    expect_says("@ report a.jsonl -o a.jsonl", 2, "would overwrite an input file");
    expect_says("@ report a.jsonl a.jsonl -o x.csv", 2, "this format takes one trace, found 2");
    expect_is("[ \"$(ls)\" = a.jsonl ] && echo nothing else", 0, "nothing else\n");
}

Test(report, a_file_that_cannot_be_written_keeps_no_other_from_it)
{
    expect_that(KEEP "@ report a.jsonl -o no/x.md -o y.md; s=$?; ls; exit $s", .status = 3,
                .is = "a.jsonl\ny.md\n", .says = {"no/x.md"});
}

Test(report, the_cover_is_read_from_a_file_and_options_go_before_it)
{
    expect_is(KEEP "mkdir c; printf '{\"customer\":\"Acme\",\"author\":\"B\",\"logo\":\"l.png\"}' "
                   ">c/c.json; printf '\\211PNG\\r\\n\\032\\n' >c/l.png; "
                   "@ report a.jsonl --cover c/c.json --author D -o x.md && "
                   "grep -E '^(Customer|Author)' x.md",
              0, "Customer: Acme  \nAuthor: D  \n");
    expect_that("printf '{\"custmer\":\"Acme\"}' >c.json; "
                "@ report a.jsonl --cover c.json -o y.md; s=$?; ls; exit $s",
                .status = 2, .is = "a.jsonl\nc\nc.json\nx.md\n",
                .says = {"Did you mean \"customer\"?"});
    expect_says("printf '{}' >c.md; @ report a.jsonl --cover c.md -o c.md", 2, "would overwrite");
}

Test(report, several_traces_are_compared)
{
    expect_has(KEEP "@ run " SCENARIO " --set Cluster.SameSubnetThreshold=7 --trace b.jsonl "
                    ">/dev/null; @ report a.jsonl b.jsonl -o x.md && cat x.md",
               0, "SameSubnetThreshold** | 20 | 7 |");
    expect_has("@ report a.jsonl b.jsonl --full -o x.md && cat x.md", 0,
               "SameSubnetThreshold** | 20 (default) | 7 (given) |");
}

Test(report, compared_runs_are_called_what_the_sender_says_or_as_their_files)
{
    expect_is(KEEP
              "cp a.jsonl one-day.jsonl; @ report one-day.jsonl a.jsonl -o x.md && head -1 x.md",
              0, "# Comparison: one day, a\n");
    expect_is("@ report a.jsonl a.jsonl --label Before --label After -o x.md && head -1 x.md", 0,
              "# Comparison: Before, After\n");
    expect_says("@ report a.jsonl a.jsonl --label Before -o y.md", 2,
                "found 1, expected one for each of the 2 traces");
    expect_says("@ report a.jsonl --label Before -o y.md", 2, "there is one trace");
}

Test(report, a_short_one_has_no_tables_to_look_things_up_in)
{
    expect_is(KEEP "@ report a.jsonl --short -o x.md && grep '^## ' x.md | sed 's/ (.*//'", 0,
              "## Timeline\n## Effect on users\n## How sure this is\n## What happened\n"
              "## Design at a glance\n## Test procedure\n"
              "## Assumptions that matter\n## Limitations\n## Sources\n");
}

/* Whoever gets a report must not read in it who else is a customer. */
#define SECRET "'customers/O'\\''Neil & Fabrikam'"

Test(report, documents_and_pictures_of_a_run_name_no_folders)
{
    expect_has(
        "mkdir -p " SECRET "/designs; cp " CS_SOURCE_DIR "/scenarios/xprotect/xp-node-restart.json "
        "" SECRET "; cp " CS_SOURCE_DIR "/scenarios/designs/xprotect.json " SECRET "/designs; "
        "@ run " SECRET "/xp-node-restart.json --quiet --runs 2 --trace " SECRET "/a.jsonl "
        "--set \"design=$PWD/customers/O'Neil & Fabrikam/designs/xprotect.json\" "
        "--full --report x.html --report x.md --report x.json --report x.jsonl >/dev/null; "
        "@ report " SECRET "/a.jsonl " SECRET "/a.jsonl -o y.html -o y.md; "
        "grep -lE 'Fabrikam|Neil|customers/|designs/' x.* y.* | tr '\\n' ' '; "
        "grep -h '^clustersim' x.md",
        0, "x.json x.jsonl clustersim run xp-node-restart.json --seed 0x1 --runs 2");
}

Test(report, documents_of_campaigns_name_no_folders)
{
    expect_has(
        "mkdir -p Fabrikam/a Fabrikam/b; for i in a b; do "
        "cp " CS_SOURCE_DIR "/scenarios/availability/third-node.json Fabrikam/$i/x.json; done; "
        "sed -i '/\"[Tt]itle\"/d' Fabrikam/*/x.json; "
        "mkdir Fabrikam/designs; cp " CS_SOURCE_DIR "/scenarios/designs/*.json Fabrikam/designs; "
        "cp " CS_SOURCE_DIR "/scenarios/availability/guide.json Fabrikam/a; "
        "w='--years 50 --quiet'; "
        "@ campaign Fabrikam/a/x.json $w --full --keep-worst 1 --traces Fabrikam "
        "--report c.html --report c.md --report c.json; "
        "@ compare Fabrikam/a/x.json Fabrikam/b/x.json $w --report d.html --report d.md; "
        "@ sweep Fabrikam/a/x.json --vary Cluster.SameSubnetThreshold=10,20 $w "
        "--report s.html --report s.md; ls *.* | wc -l; "
        "grep -l Fabrikam *.* | tr '\\n' ' '; grep -h '^clustersim' [cds].md",
        0,
        "7\nc.json clustersim judge worst-1.jsonl\nclustersim campaign x.json --years 50\n"
        "clustersim compare x.json x.json --years 50\n"
        "clustersim sweep x.json");
}

Test(report, every_one_says_when_and_by_which_version_it_was_made)
{
    const char *made = "Date: 23 December 2026  \nCreated with: clustersim ";
    expect_has(KEEP "@ report a.jsonl -o x.md -o x.html -o x.svg && cat x.md", 0, made);
    expect_is(
        "grep -c '23 December 2026' x.html; grep -c ' clustersim [0-9.]*, 23 December 2026' x.svg",
        0, "2\n1\n");
    expect_has("env -u SOURCE_DATE_EPOCH @ report a.jsonl -o x.md && "
               "grep \"^Date: $(LC_ALL=C date '+%-d %B %Y') *$\" x.md",
               0, "Date");
    expect_has("@ report a.jsonl -o x.md --date 'on a Friday' && grep ^Date x.md", 0,
               "Date: on a Friday");
    expect_lacks("@ report a.jsonl -o x.md --date '' && cat x.md", 0, "loses power", "\nDate");
    expect_says("SOURCE_DATE_EPOCH=soon @ report a.jsonl -o y.md", 2,
                "SOURCE_DATE_EPOCH: expected seconds since 1970, such as 1767225600");
}

Test(report, each_page_that_is_a_source_is_a_link_once)
{
    const char *address =
        "https://learn.microsoft.com/en-us/previous-versions/windows/desktop/mscs/"
        "groups-failoverthreshold";
    expect_has("@ run " SCENARIO " --runs 1 --full --report x.md --report x.html >/dev/null; "
               "grep '^| W32:groups-failoverthreshold | .FailoverThreshold.(https' x.md",
               0, address);
    expect_has("grep -o '<a href=.https://learn[^>]*/groups-failoverthreshold.>' x.html", 0,
               address);
    expect_is("grep -o '^| [A-Z0-9]*:[a-z-]* | .*https' x.md | sort | uniq -d | wc -l", 0, "0\n");
}

/* Heartbeats that are missed earlier are the reason. What only one of the designs has is no
 * difference between them. */
Test(report, a_comparison_says_why_and_compares_what_all_have)
{
    expect_is(
        "for i in 20 7; do @ run " SCENARIO " --quiet --runs 1 --set "
        "Cluster.SameSubnetThreshold=$i --trace $i.jsonl >/dev/null; done; "
        "@ report 20.jsonl 7.jsonl -o x.md; grep -c 'Main reason: detection took 21 s in A (20) "
        "and [78].* s in B (7)[.]' x.md; grep -c 'not present' x.md",
        1, "1\n0\n");
    expect_is("@ run " CS_SOURCE_DIR
              "/scenarios/xprotect/xp-owner-power-loss.json --quiet --runs 1 --trace "
              "xp.jsonl >/dev/null; @ report xp.jsonl 20.jsonl -o y.md; "
              "grep -c '^Only in A (xp), and not compared: Log in (2 min 1 s), ' y.md; "
              "grep -c 'A (xp) also has ' y.md; "
              "grep -c 'not present' y.md",
              1, "1\n1\n0\n");
}

/* GitLab shows the text of a failure, and not its message. */
Test(report, the_text_of_a_junit_failure_has_the_reason_and_the_command)
{
    struct outcome *outcome = shell(
        "@ run " CS_SOURCE_DIR "/scenarios/nodes/node-restart.json --runs 1 --report r.xml "
        "--set 'expect=[{node:Cluster2,is:Down,within:1s,after:restart1}]' >o; "
        "xmllint --xpath 'count(//failure[starts-with(., attribute::message)]"
        "[contains(., \"clustersim run\")]) > 0' r.xml");
    cr_expect_str_eq(outcome->out, "true\n", "%s%s", outcome->out, outcome->err);
    free(outcome);
}
