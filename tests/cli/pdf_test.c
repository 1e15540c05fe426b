/* tests/cli/pdf_test.c: the report on paper: what stands on its pages, whatever somebody has called
 * his nodes; the same bytes each time; whole, or not at all. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/cli/support.h"
#include "tests/cli/test/suite_support.h"

/* The words of a PDF, one blank between them. */
#define WORDS "| tr -s ' \\n\\f' '   '"
#define PAGES "pdfinfo o.pdf | sed -n 's/^Pages: *//p'"

Test(pdf, the_answer_is_on_the_first_page)
{
    expect_has("@ report " TRACE " -o o.pdf --title 'Failover of the VMS' --customer Harbour "
               "--author 'A. Writer' --confidentiality 'For one reader' && "
               "pdftotext -l 1 o.pdf -" WORDS,
               0,
               "The cluster did not behave as documented. If Cluster1 loses power, the Management "
               "Server is unavailable for 38 s.");
    expect_has("pdftotext -l 1 o.pdf -" WORDS, 0, "Harbour A. Writer");
    expect_has("pdftotext -l 1 -layout o.pdf -" WORDS, 0, "Role Outage");
    /* Head and foot of a later page. */
    expect_has("pdftotext -f 2 -l 2 -layout o.pdf - | head -1" WORDS, 0,
               "Failover of the VMS Harbour");
    expect_has("pdftotext -f 2 -l 2 o.pdf -", 0, "For one reader");
    expect_has("n=$(" PAGES "); pdftotext -f 2 -l 2 -layout o.pdf -" WORDS
               " | grep -o \"Page 2 of $n\" && echo numbered",
               0, "numbered");
    /* All that another format says is there as well. */
    expect_is("@ report " TRACE
              " --full -o o.md -o o.pdf; for text in 'Downtime by phase' 'Sequence of events' "
              "'Windows events' 'How to reproduce' 'Services run only on running machines'; do "
              "grep -qF \"$text\" o.md && pdftotext o.pdf -" WORDS
              " | grep -qF \"$text\" && echo there; done | wc -l",
              0, "5\n");
}

Test(pdf, without_fonts_it_names_their_packages)
{
    static const char *const files[] = {"o.pdf", "o.timeline.png", "o.timeline.pdf"};
    expect_status("echo '<fontconfig/>' >none.conf", 0);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        char command[512];
        (void)snprintf(command, sizeof command,
                       "FONTCONFIG_FILE=$PWD/none.conf @ report " TRACE
                       " -o %s; s=$?; ls %s; exit $s",
                       files[i], files[i]);
        expect_says(command, 3, "no fonts are installed: install fonts-dejavu-core");
    }
}

Test(pdf, it_says_what_it_is)
{
    expect_has("@ report " TRACE " --full -o o.pdf --title 'A title' --author 'A. Writer' "
               "--date 2026-01-31 && pdfinfo o.pdf" WORDS,
               0, "Title: A title Author: A. Writer Creator: clustersim");
    expect_has("TZ=UTC pdfinfo o.pdf | grep -a CreationDate" WORDS, 0, "Jan 31 ");
    expect_has("pdfinfo o.pdf | grep Tagged" WORDS, 0, "yes");
    expect_is("grep -a -c '/Lang (en)' o.pdf", 0, "1\n");
    expect_is(
        "pdfinfo -struct o.pdf | grep -oE '\\b(H1|H2|P|L|LI|Table|TR|TH|TD|Figure|Link)\\b' | "
        "sort -u | tr '\\n' ' '",
        0, "Figure H1 H2 L LI Link P TD TH TR Table ");
    /* The contents lead to sections, and so do the bookmarks. */
    expect_is("grep -a -c '/Subtype /Link' o.pdf; grep -a '/Title (' o.pdf | wc -l; "
              "pdfinfo -dests o.pdf | grep -c 'p[0-9]'; pdfinfo -dests o.pdf | grep -c '  0  842'",
              1, "35\n25\n24\n0\n");
    /* The others lead to the pages of sources. */
    expect_is("grep -a '/URI (' o.pdf | sort -u | grep -c '(https://[a-z]*.microsoft.com/'", 0,
              "13\n");
    expect_lacks("@ report " TRACE " -o o.pdf --date 'on a Friday' && pdfinfo o.pdf", 0,
                 "Title:", "Date");
    expect_is(
        "pdffonts o.pdf | sed 1,2d | grep -vcE 'OpenSans|DejaVuSans'; pdffonts o.pdf | sed 1,2d | "
        "awk '{ print $(NF - 4) }' | sort -u",
        0, "0\nyes\n");
}

Test(pdf, paper_is_a4_or_letter)
{
    expect_has("@ report " TRACE " -o o.pdf && pdfinfo o.pdf | grep 'Page size'", 0, "(A4)");
    expect_has("@ report " TRACE " -o o.pdf --paper a4 && pdfinfo o.pdf | grep 'Page size'", 0,
               "(A4)");
    expect_has("@ report " TRACE " -o o.pdf --paper letter && pdfinfo o.pdf | grep 'Page size'", 0,
               "(letter)");
    expect_is("@ report " TRACE " -o no.pdf --paper a5; [ $? = 2 ] && [ ! -e no.pdf ] && echo none",
              0, "none\n");
    expect_says("@ report " TRACE " -o no.pdf --paper a5", 2,
                "--paper \"a5\": expected a4 or letter");
}

Test(pdf, the_same_bytes_each_time)
{
    expect_is("@ report " TRACE " -o a.pdf && TZ=Asia/Tokyo LC_ALL=C @ "
              "report " TRACE " -o b.pdf && cmp a.pdf b.pdf && echo same",
              0, "same\n");
}

/* Markup, commands, formulas, controls, directions, widths; and a name without a blank. */
#define HOSTILE                                                                                    \
    "long=$(printf 'w%.0s' $(seq 200)); "                                                          \
    "hostile='<b>&`touch owned`$(touch owned)%s\\u0001\\u202e =1+1 {} " HEBREW HAN                 \
    "'; name=$(printf '%s' \"$hostile\" | sed 's/.*/\"&\"/' | jq -r .)$long; jq -c --arg n "       \
    "\"$name\" 'walk(if type == \"string\" then gsub(\"Cluster1\"; $n) else . end)' " TRACE        \
    " >h.jsonl; "
#define HEBREW "\u05e9\u05dc\u05d5\u05dd "
#define HAN    "\u6f22\u5b57 "

Test(pdf, hostile_names_do_no_harm)
{
    expect_has(HOSTILE "@ report h.jsonl -o o.pdf --title \"$hostile$long\" --customer \"$long\" "
                       "--author \"$long\" --confidentiality \"$hostile$long\" 2>&1 && "
                       "[ ! -e owned ] && pdftotext o.pdf - | tr -d '\\n' | grep -oF "
                       "'<b>&`touch owned`$(touch owned)%s<01><202E> =1+1 {}' | sort -u",
               0, "<01><202E>");
    /* No letter is cut off: all of the long name can be read back. */
    expect_is("pdftotext o.pdf - | tr -d '\\n' | grep -oE 'w{200}' | sort -u | wc -l", 0, "1\n");
    expect_is("[ $(" PAGES ") -lt 40 ] && echo few", 0, "few\n");
    expect_is("cp o.pdf a.pdf; @ report h.jsonl -o o.pdf --title \"$hostile\" >/dev/null; "
              "pdfinfo o.pdf 2>&1 | grep -ciE 'error|warning'",
              1, "0\n");
}

/* Two columns of names of 60 letters leave room for a sentence in the last one. */
Test(pdf, long_names_squeeze_no_other_column)
{
    expect_is(
        "name=$(printf 'abcdefghij%.0s' 1 2 3 4 5 6); "
        "@ run " CS_SOURCE_DIR "/scenarios/xprotect/xp-disk-lost.json --runs 1 --trace a.jsonl "
        ">/dev/null; sed \"s/Cluster[12]/&$name/g; s/Cluster Disk 2/D$name/g; "
        "s/SQL Server (SQLCLUSTER)/S$name/g\" a.jsonl >b.jsonl; @ report b.jsonl -o o.pdf "
        "--full && pdftotext -layout o.pdf - | grep -oE ' (a resource of a|the disk was not)$' "
        "| sort -u",
        0, " a resource of a\n the disk was not\n");
}

Test(pdf, a_long_table_has_its_head_on_every_page)
{
    expect_is(
        "@ run " CS_SOURCE_DIR "/scenarios/xprotect/xp-six-hour-threshold.json --report o.pdf "
        "--full >/dev/null && pdftotext -layout o.pdf - | grep -cE '^ *Verdict +ID +Expectation'",
        0, "2\n");
}

Test(pdf, a_short_one_has_two_or_three_pages)
{
    /* With much to say, on the smaller paper. */
    expect_is("for name in xp-install-in-order xp-six-hour-threshold node-restart; do "
              "for paper in a4 letter; do @ run " CS_SOURCE_DIR "/scenarios/*/$name.json --runs 3 "
              "--short --paper $paper --report o.pdf >/dev/null; " PAGES
              "; done; done | grep -cx '[23]'",
              0, "6\n");
}

/* Of a campaign and a comparison, the appendix begins on page 2. */
Test(pdf, first_pages_of_campaigns_fit)
{
    expect_is(
        "for design in guide worn-nodes; do @ campaign " CS_SOURCE_DIR
        "/scenarios/availability/$design.json --years 300 --full --report c.pdf >t; "
        "pdftotext -f 2 -l 2 c.pdf - | grep -cx Appendix; done; "
        "cd " CS_SOURCE_DIR "/scenarios/availability; "
        "@ compare guide.json third-node.json no-witness.json --years 300 "
        "--full --report $OLDPWD/d.pdf >/dev/null; pdftotext -f 2 -l 3 $OLDPWD/d.pdf - | grep -cx "
        "Appendix",
        0, "1\n1\n1\n");
}

Test(pdf, without_gnuplot_it_says_where_pictures_would_be)
{
    expect_says("mkdir none; PATH=$PWD/none @ report " TRACE " --full -o o.pdf", 0,
                "clustersim: o.pdf was written without pictures: ");
    expect_is("pdftotext o.pdf -" WORDS " | grep -o 'This picture could not be drawn' | wc -l", 0,
              "2\n");
    expect_has("pdftotext o.pdf -" WORDS, 0, "Services run only on running machines");
}

Test(pdf, logos)
{
    expect_has("printf '<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"90\" height=\"30\"><text "
               "y=\"20\">Harbour AG</text></svg>' >l.svg; @ report " TRACE
               " -o o.pdf --logo l.svg && pdftotext -l 1 o.pdf -",
               0, "Harbour AG");
    /* Nothing is fetched from beside it, nor from anywhere. */
    expect_lacks(
        "cp l.svg secret.svg; printf '<svg xmlns=\"http://www.w3.org/2000/svg\" "
        "xmlns:xlink=\"http://www.w3.org/1999/xlink\" width=\"90\" height=\"30\"><image "
        "width=\"90\" height=\"30\" xlink:href=\"secret.svg\"/><image width=\"90\" height=\"30\" "
        "xlink:href=\"file://%s/secret.svg\"/></svg>' \"$PWD\" >l2.svg; @ report " TRACE
        " -o o.pdf --logo l2.svg && pdftotext o.pdf -",
        0, "Failover report", "Harbour AG");
    expect_says("printf '<svg broken' >l.svg; @ report " TRACE " -o no.pdf --logo l.svg", 3,
                "the logo cannot be drawn");
    expect_is("printf '\\211PNG\\r\\n\\032\\nbroken' >l.png; @ report " TRACE
              " -o no.pdf --logo l.png; [ $? = 3 ] && [ ! -e no.pdf ] && echo none",
              0, "none\n");
}

Test(pdf, comparisons)
{
    expect_has("@ report " TRACE " " TRACE " --full -o o.pdf && pdftotext -layout o.pdf -" WORDS, 0,
               "Both runs have the same sequence of events");
}

Test(pdf, whole_or_not_at_all)
{
    expect_says("mkdir o.pdf; @ report " TRACE " -o o.pdf", 3, "cannot write to o.pdf");
    expect_says("@ report " TRACE " -o no/o.pdf", 3, "cannot write to no/o.pdf");
    /* How many other writes come before that of the file depends on the libraries. */
    expect_is("rmdir o.pdf; for n in 1 2 3 4 5 6 7 8; do echo " EARLIER " >o.pdf; PATH=/none "
              "LD_PRELOAD=" CS_INJECT_LIBRARY " CS_INJECT=write:$n:ENOSPC @ report " TRACE
              " -o o.pdf 2>e; s=$?; grep -q 'cannot write to o.pdf: no space' e && break; done; "
              "echo status $s; ls; cat o.pdf",
              0, "status 3\ne\no.pdf\n" EARLIER "\n");
}

/* Whole, or status 3 with one sentence and the earlier file. */
Test(pdf, whole_or_not_at_all_when_memory_is_refused)
{
    need_memory_limits();
    expect_has("for n in 40 60 80 100 130 160 200 240 300 2000; do echo " EARLIER " >o.pdf; "
               "(ulimit -v ${n}000; @ report " TRACE " -o o.pdf) 2>e; s=$?; "
               "{ [ $s = 0 ] && pdfinfo o.pdf >i && [ ! -s e ] && echo whole; } || "
               "{ [ $s = 3 ] && grep -qx '" EARLIER
               "' o.pdf && [ $(grep -vc ' are unchanged: ' e) = 1 ] && "
               "echo kept; } || "
               "echo \"bad: $n, status $s, $(head -c 300 e)\"; done | sort | uniq -c | tee c",
               0, " kept\n");
    expect_is("grep -c bad c; grep -c whole c; ls | tr '\\n' ' '", 0, "0\n1\nc e i o.pdf ");
}

Test(pdf, an_acceptance_test_is_on_one_page_and_its_commands_on_their_own_lines)
{
    expect_is(
        "@ init design d.json --witness file-share >o; "
        "@ assess d.json --years 20 --jobs 1 --forbid node --full --report r.pdf --test-plan "
        "p.pdf >o; "
        "for f in r p; do pdftotext -layout $f.pdf - | awk -v RS='\\f' "
        "'{ n = gsub(/Precondition/, \"\"); all += n; broken += (n != gsub(/Measured:/, \"\")) }"
        " END { print (all > 4), broken }'; done",
        0, "1 0\n1 0\n");
    expect_is("pdftotext -layout r.pdf - | grep -q '^ *Restart-Computer' && echo apart", 0,
              "apart\n");
}

Test(pdf, no_line_ends_within_log_in)
{
    expect_is("@ init design d.json >o; t=$(for i in $(seq 60); do printf '%s log-in ' $((i * i)); "
              "done); "
              "@ run d.json --fault 'PowerLoss N1' --runs 1 --conclusion \"$t\" --report o.pdf >o; "
              "echo whole $(pdftotext -layout o.pdf - | grep -o log-in | wc -l)",
              0, "whole 60\n");
}
