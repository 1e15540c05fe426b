/* clustersim check --report, and the design review in the reports of runs. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define PRINTED   CS_SOURCE_DIR "/scenarios/designs/checklist-printed.json"
#define CORRECTED CS_SOURCE_DIR "/scenarios/designs/checklist-corrected.json"

Test(check_report, every_format_has_the_findings_and_the_screen_stays_the_same)
{
    expect_is("@ check " PRINTED " --report x.html --report x.md --report x.csv --report x.json "
              "--report x.jsonl --report x.xml >with; echo $?; @ check " PRINTED " >without; "
              "cmp with without; grep -l 'the same address on network iSCSI' x.* | tr '\\n' ' '",
              0, "1\nx.csv x.html x.json x.jsonl x.md x.xml ");
    expect_is("@ check " PRINTED " --json | cmp - x.json && cmp x.json x.jsonl && echo same", 0,
              "same\n");
}

Test(check_report, a_document_has_the_cover_and_no_folder)
{
    expect_has("mkdir Acme; cp " CORRECTED " Acme/plan.json; @ check Acme/plan.json --report x.md "
               "--customer 'Ortega Ltd' --site Rotterdam --date '' >/dev/null; head -5 x.md; "
               "grep -c Acme x.md",
               1, "corrected\n\nCustomer: Ortega Ltd  \nSite: Rotterdam  \n");
    expect_is("grep -v Title Acme/plan.json | @ check - --report x.md >/dev/null; head -1 x.md", 0,
              "# Design review\n");
    expect_is("@ check Acme/plan.json --report x.md --title 'For you' >/dev/null; head -1 x.md", 0,
              "# For you\n");
}

Test(check_report, a_design_without_findings_has_a_report)
{
    expect_has("@ check " CORRECTED " --only CHK-SERVER-TWO --report x.md; cat x.md", 0,
               "The design meets all requirements that were checked");
    expect_lacks("cat x.md", 0, " Only 1 of ", "\n## Findings");
}

Test(check_report, wishes_that_cannot_be_are_refused_before_anything_is_written)
{
    expect_says("@ check " PRINTED " --report x.log --report x.md; s=$?; ls; exit $s", 2,
                "unknown format; expected a file name ending in .html");
    expect_says("@ check " PRINTED " --report x.timeline.svg", 2, "unknown format");
    expect_says("@ check " PRINTED " " CORRECTED " --report x.md", 2,
                "this format takes one design, found 2");
    expect_says("@ check --list --report x.md", 2, "--report requires a design");
    expect_says("[ -z \"$(ls)\" ] && cp " PRINTED " p.json; @ check p.json --report ./p.json", 2,
                "would overwrite an input file");
    expect_is("cmp p.json " PRINTED " && echo whole", 0, "whole\n");
}

Test(check_report, a_file_that_cannot_be_written_fails_and_keeps_no_other_from_it)
{
    expect_that("ln -s /dev/full full.md; @ check " PRINTED " --report full.md --report no/x.csv "
                "--report x.csv; s=$?; ls; exit $s",
                .status = 3, .has = {"x.csv\n"},
                .says = {"cannot write to full.md: no space left on device"});
}

Test(check_report, a_picture_has_the_worst_findings_and_how_many_it_leaves_out)
{
    expect_has(
        "@ check " PRINTED " --report x.svg --report x.png --report x.slide.pdf >/dev/null; "
        "head -c 5 x.slide.pdf; head -c 4 x.png | tail -c 3; "
        "grep -o 'No role provides a name and an address for the Management Server' x.svg; "
        "grep -o 'Not shown: [0-9]* warnings' x.svg",
        0, "%PDF-PNGNo role provides a name and an address for the Management Server\nNot shown:");
}

Test(check_report, several_designs_share_a_table)
{
    expect_is("@ check " PRINTED " " CORRECTED " --report x.csv --report x.xml --report x.jsonl "
              ">/dev/null; cut -d, -f1 x.csv | sort -u | wc -l; grep -c '<testsuite ' x.xml; "
              "wc -l <x.jsonl",
              0, "3\n2\n2\n");
}

Test(check_report, the_report_of_a_run_has_the_findings_by_impact)
{
    expect_has("@ run " SCENARIO " --runs 1 --full --report x.md >/dev/null; "
               "sed -n '/^## Design review/,/^## [^D]/p' x.md",
               0, "| 1 | All shared disks are in one storage system");
}

#define GUIDE CS_SOURCE_DIR "/scenarios/designs/xprotect.json"

Test(check_report, begins_with_a_verdict_and_the_three_largest_risks)
{
    expect_is("@ check " GUIDE " --report x.md >/dev/null; sed '/^## Findings/q' x.md | "
              "grep -o -e 'no errors, but 5 weaknesses' "
              "-e 'one storage system' -e 'REC2 has no failover' -e 'share a host'",
              0,
              "no errors, but 5 weaknesses\n"
              "one storage system\n"
              "REC2 has no failover\nshare a host\n");
    expect_is("@ check " PRINTED
              " --json | jq -c '.summary | [.verdict, .headline, (.risks|length)]'",
              0, "[\"errors\",\"Not ready to build: correct 6 errors first\",3]\n");
}

Test(check_report, findings_are_numbered_by_impact_and_their_rows_match_the_counts)
{
    expect_is("@ check " GUIDE " --report x.md --json | jq -c '[.warnings, .advice, "
              "([.findings[].impact] | . == (sort | reverse)), "
              "[.findings[].number] == [range(1; 18)]]'; "
              "for word in Warning Recommendation; do grep \"^| [0-9-]* |.*| $word[.]\" x.md | "
              "awk '{ n += split($2, r, \"-\") > 1 ? r[2] - r[1] + 1 : 1 } END { print n }'; done",
              0, "[5,12,true,true]\n5\n12\n");
}

Test(check_report, many_findings_of_a_check_share_a_row_that_has_their_numbers)
{
    expect_has(
        "jq -n '{Cluster:{Name:\"C\",WindowsServer:\"2019\"},Nodes:[range(1;51)|{Name:\"N\\(.)\"}],"
        "Networks:[{Name:\"Net\",Role:3}],Quorum:{QuorumType:\"NodeMajority\"}}' >d.json; "
        "@ check d.json --only CHK-DOMAIN-MISSING --report x.md >/dev/null; grep '^| [0-9]' x.md",
        0, ", N40, N41 and 9 more) |");
    expect_has("cat x.md", 0, "| 1-50 | Node N1 is not joined to a domain (also: N2, N3, N4, N5, ");
}

Test(check_report, a_customer_sees_nothing_of_the_files)
{
    expect_is(
        "for f in " GUIDE " " PRINTED "; do @ check $f --report x.md >/dev/null; "
        "grep -E 'X[0-9]{1,3}\\b|docs/|facts [0-9]|\\\\?\\[\\\\?\\]|[|] Line' x.md; done | wc -l",
        0, "0\n");
    expect_lacks("@ check " GUIDE " --report x.md >/dev/null; cat x.md", 0, "Design review",
                 "PrimaryDNS", "X100");
}
