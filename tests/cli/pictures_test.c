/* tests/cli/pictures_test.c: pictures that gnuplot really draws, and what becomes of it where it is
 * missing, old, slow, killed, or its disk is full. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/test/suite_support.h"

#define ALL                                                                                        \
    "-o a.svg -o a.png -o a.timeline.pdf -o a.outages.svg -o a.outages.png -o a.outages.pdf "      \
    "-o a.phases.svg -o a.phases.png -o a.phases.pdf -o a.slide.svg -o a.slide.png "               \
    "-o a.slide.pdf"

/* A program of this name that does `script`, found before any other. */
#define FAKE(script)                                                                               \
    "mkdir -p bin && printf '#!/bin/sh\\n" script "\\n' >bin/gnuplot && chmod +x bin/gnuplot && "  \
    "PATH=$PWD/bin:$PATH "
#define SAYS "echo gnuplot 5.4 patchlevel 4; "

Test(pictures, each_is_what_its_name_says_and_the_same_every_time)
{
    expect_is("mkdir one two && cd one && @ report " TRACE " " ALL " && cd ../two && sleep 1 && "
              "@ report " TRACE " " ALL " && cd .. && ls one | wc -l",
              0, "12\n");
    /* Cairo 1.18 hides the time of a PDF in a compressed stream. */
    expect_status("cd one && for f in *; do cmp -s $f ../two/$f || { grep -qa ObjStm $f && "
                  "for d in one two; do pdftoppm -r 50 ../$d/$f >../$d.ppm; done && "
                  "cmp ../one.ppm ../two.ppm && rm ../*.ppm; } || exit 1; done",
                  0);
    expect_is("cd one && for f in *.png; do head -c 4 $f | tail -c 3; done; "
              "for f in *.pdf; do head -c 5 $f; tail -c 6 $f; done",
              0, "PNGPNGPNGPNG%PDF-%%EOF\n%PDF-%%EOF\n%PDF-%%EOF\n%PDF-%%EOF\n");
    expect_is("for f in one/*.svg; do xmllint --noout $f || echo bad; xmllint --xpath "
              "'string(/*[local-name()=\"svg\"]/*[local-name()=\"title\"])' $f; done",
              0, "power-loss\npower-loss\npower-loss\npower-loss\n");
    expect_has("xmllint --xpath 'string(/*[local-name()=\"svg\"]/*[local-name()=\"desc\"])' "
               "one/a.outages.svg",
               0, "Management Server: 38 s, 0:00–0:38");
    /* Nothing is fetched, nothing runs. */
    expect_status(
        "grep -icE '<script|<image|href=.http|@import|<foreignObject' one/*.svg | grep -v :0", 1);
}

Test(pictures, a_kept_script_draws_the_same_again)
{
    expect_is("@ report " TRACE " " ALL " --keep k/ && ls k | wc -l && cd k && for f in *.gp; do "
              "gnuplot $f || echo bad; done; ls | wc -l",
              0, "12\n24\n");
    expect_status(
        "cd k && for f in *.png; do cmp $f ../$(echo $f | sed s/timeline.//) || exit 1; done; "
        "for f in *.svg; do sed 's/ font-weight.*//; s/font-family=.*//; s/<title>.*//; "
        "s/<desc>.*//; s/<svg.*/<svg/' $f >x; sed 's/ font-weight.*//; s/font-family=.*//; "
        "s/<title>.*//; s/<desc>.*//; s/<svg.*/<svg/' ../$(echo $f | sed s/timeline.//) >y; cmp "
        "x y || exit 1; done",
        0);
    expect_says("echo '{}' >f; @ report " TRACE " -o b.svg --keep f; ls b.svg 2>&1 | wc -l", 0,
                "clustersim: cannot create the folder f: file already exists\n");
    expect_says("@ report " TRACE " -o b.svg --keep no/folder", 3,
                "cannot create the folder no/folder");
    expect_says("@ report " TRACE " -o b.svg --keep ''", 2, "--keep requires a folder name");
    expect_says("@ run " SCENARIO " --keep k", 2,
                "--keep saves the pictures of a report: add --report FILE");
}

/* Names that gnuplot, a shell or XML would take for something else; in the trace, on the cover and
 * as the file's name. */
Test(pictures, no_name_does_anything)
{
    static const char *const names[] = {"`touch EVIL`",
                                        "$(touch EVIL)",
                                        "\\\\042 . system(\\\\047touch EVIL\\\\047)",
                                        "'; system 'touch EVIL",
                                        "\\nEND\\n!touch EVIL\\n",
                                        "@x_y^{z} {/Bold b} \\\\n %s%n",
                                        "<script>alert(1)</script>&amp;]]>",
                                        "\\u0001\\u202e\\ufeff\\ufffe end"};
    for (size_t i = 0; i < CS_LEN(names); i++) {
        char command[2048];
        (void)snprintf(command, sizeof command,
                       "cat >n <<'E'\n%s\nE\n"
                       "awk 'NR==FNR { name = $0; next } { gsub(/\\\\/, \"&&\", name_); n = name; "
                       "i = index($0, \"Management Server\"); while (i) { $0 = substr($0, 1, i - "
                       "1) n substr($0, i + 17); i = index($0, \"Management Server\") } print }' n "
                       "" TRACE " >t; @ report t --title \"$(cat n)\" -o a.svg -o a.outages.png -o "
                       "a.phases.svg -o a.phases.pdf && for f in *.svg; do "
                       "xmllint --noout $f; done; ls EVIL 2>/dev/null",
                       names[i]);
        struct outcome *outcome = shell(command);
        cr_expect_str_eq(outcome->out, "", "%s: %s", names[i], outcome->out);
        cr_expect_str_eq(outcome->err, "", "%s: %s", names[i], outcome->err);
        free(outcome);
    }
    expect_is("sed 's/Management Server/D:\\\\\\\\new\\\\\\\\041 <\\&>/g' " TRACE " >t; "
              "@ report t -o a.svg; grep -cF 'D:\\new\\041' a.svg; "
              "xmllint --xpath '//*[local-name()=\"text\"]/text()' a.svg | "
              "grep -c 'D:.new.041 &lt;&amp;&gt;$'",
              0, "3\n2\n"); /* two labels, and the words for who cannot see the bars */
    expect_is("mkdir d && cd d && @ report " TRACE
              " -o '`touch EVIL`\n!touch EVIL\n.svg' --keep k && "
              "cd k && for f in *; do gnuplot \"$f\"; done; ls -A .. . | grep -c '^EVIL$'",
              1, "0\n");
}

Test(pictures, without_gnuplot_all_else_is_made)
{
    expect_is("PATH=/nowhere @ report " TRACE
              " -o a.svg -o a.md -o a.outages.png -o a.csv; echo $?; "
              "ls",
              0, "3\na.csv\na.md\n");
    expect_says(
        "PATH=/nowhere @ report " TRACE " -o a.svg -o a.md -o a.outages.png", 3,
        "clustersim: cannot create a.svg, a.outages.png: cannot start gnuplot: no such file or "
        "directory; pictures need gnuplot 5.4 or later (Debian's package gnuplot-nox)\n");
    expect_says("PATH=/nowhere @ run " SCENARIO " --quiet --report a.svg", 3,
                "cannot start gnuplot");
}

Test(pictures, need_no_other_program_than_gnuplot)
{
    expect_is(
        "mkdir bin; ln -s $(command -v gnuplot) bin/; PATH=$PWD/bin @ report " TRACE
        " -o a.svg -o a.png -o a.timeline.pdf >o; echo $?; grep -c CreationDate a.timeline.pdf",
        1, "0\n0\n");
}

/* Cairo 1.18 compresses the date unless it is told not to. */
Test(pictures, gnuplot_leaves_the_date_of_a_pdf_where_it_can_be_removed)
{
    expect_says(FAKE(SAYS "echo $CAIRO_DEBUG_PDF $KEPT >&2; exit 1") "KEPT=kept @ report " TRACE
                                                                     " -o a.timeline.pdf",
                3, "exit status 1: 1 kept\n");
}

Test(pictures, a_gnuplot_that_fails_is_one_sentence_and_no_file)
{
    static const struct {
        const char *fake, *sentence;
    } rows[] = {
        {FAKE("echo gnuplot 4.6 patchlevel 6"), "cannot create a.svg: the gnuplot that is found "
                                                "calls itself \"gnuplot 4.6 patchlevel 6\""},
        {FAKE("exit 0"), "cannot create a.svg: the gnuplot that is found calls itself \"\"; "},
        {FAKE("exit 7"), "cannot create a.svg: gnuplot failed with exit status 7; pictures need"},
        {FAKE(SAYS "echo line 3: no such terminal >&2; exit 1"),
         "cannot create a.svg: gnuplot failed with exit status 1: line 3: no such terminal\n"},
        {FAKE(SAYS "kill -9 $$"), "cannot create a.svg: gnuplot was terminated by signal 9\n"},
        {FAKE(SAYS "cat >/dev/null"),
         "cannot create a.svg: gnuplot did not complete the picture\n"},
        {FAKE(SAYS "echo \"<?xml half a picture\""),
         "cannot create a.svg: gnuplot did not complete the picture\n"},
    };
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        char command[1024];
        (void)snprintf(command, sizeof command, "%s @ report " TRACE " -o a.svg", rows[i].fake);
        expect_says(command, 3, rows[i].sentence);
        expect_status("ls a.svg*", 2);
    }
}

/* The real gnuplot behind `filter`; each start is a line in the file "starts". */
#define COUNTED(filter)                                                                            \
    "export REAL=$(command -v gnuplot); " FAKE("echo >>starts; " filter " | $REAL $*")

Test(pictures, gnuplot_is_started_once_for_a_report)
{
    static const char *const commands[] = {
        "report " TRACE " -o a.pdf",
        "report " TRACE " " TRACE " -o b.pdf",
        "report " TRACE " -o a.svg -o a.html -o a.md",
        "campaign " CS_SOURCE_DIR "/scenarios/designs/two-node.json --years 10 --report c.png",
    };
    for (size_t i = 0; i < CS_LEN(commands); i++) {
        char command[1024];
        (void)snprintf(
            command, sizeof command,
            "rm -f starts; %s @ %s 2>e && ! grep gnuplot e && echo starts $(wc -l <starts).",
            COUNTED("cat"), commands[i]);
        expect_has(command, 0, "starts 1.\n");
    }
}

/* The comparison has two timelines or more; the first plot of all is made to fail. */
Test(pictures, one_that_fails_leaves_the_others_in_a_report)
{
    expect_says(
        COUNTED(
            "sed \"$(test $(wc -l <starts) = 1 && echo 0,/^plot/s/^plot/wrong/)\"") "@ "
                                                                                    "report " TRACE
                                                                                    " " TRACE
                                                                                    " -o a.pdf",
        0, "a.pdf was written without pictures: gnuplot failed with exit status 1");
    expect_is("echo $(wc -l <starts) starts, $(pdftotext a.pdf - | tr '\\n' ' ' | "
              "grep -o 'could not be drawn' | wc -l) missing",
              0, "2 starts, 1 missing\n");
}

Test(pictures, a_full_disk_leaves_no_picture)
{
    expect_is("ulimit -f 1; @ report " TRACE " -o a.svg; echo $?; ls", 0, "3\n");
    expect_that("@ report " TRACE " -o a.md -o no/a.svg; ls", .status = 0, .error_status = 3,
                .is = "a.md\n");
    expect_says("@ report " TRACE " -o b.svg --keep k; chmod a-w k/*; ulimit -f 1; @ report " TRACE
                " -o c.png --keep k; ls c.png",
                2, "cannot write to k/c.timeline.png.gp: file too large");
    expect_is("LD_PRELOAD=" CS_INJECT_LIBRARY " CS_INJECT=write:1+:short @ report " TRACE
              " -o d.svg "
              "&& @ report " TRACE " -o e.svg && cmp d.svg e.svg && echo same",
              0, "same\n");
}

/* Ctrl-C while gnuplot is at work: it goes, and leaves nothing. */
Test(pictures, an_interruption_ends_gnuplot_too, .timeout = 60)
{
    expect_is("mkfifo p; " FAKE(
                  SAYS "echo $$ >p; sleep 1000") "@ report " TRACE
                                                 " -o a.svg 2>e & read pid <p; kill -INT $!; "
                                                 "wait $!; echo $?; cat e; while kill -0 "
                                                 "$pid 2>/dev/null; do :; done; ls",
              0, "130\nclustersim: interrupted\nbin\ne\np\n");
}

/* Memory refused, to us or to gnuplot: one sentence and no picture, or all as if nothing were. */
Test(pictures, memory_that_is_refused_leaves_no_half_picture)
{
    if (SANITIZED) {
        cr_skip_test("AddressSanitizer has its own malloc");
    }
    expect_is(
        "@ report " TRACE " -o whole.svg && for n in 1 40 300 700 1500 2200 3000 5000 9000; do "
        "rm -f a.svg; LD_PRELOAD=" CS_INJECT_LIBRARY " CS_INJECT=malloc:$n:ENOMEM @ report " TRACE
        " -o a.svg 2>e; s=$?; case $s in 0) cmp a.svg whole.svg || echo half;; 3) [ $(wc -l <e) "
        "= 1 ] && [ ! -e a.svg ] || echo bad $n $(cat e);; *) echo $n $s;; esac; done >bad; "
        "rm -f a.svg; echo left: $(cat bad) $(ls)",
        0, "left: bad e whole.svg\n");
}

/* gnuplot draws a character that no font has as a box that covers the picture. */
Test(pictures, characters_without_a_font_are_small_boxes_and_named)
{
    /* U+E000 is nobody's character, U+25A1 a box. */
    expect_is(
        "for e in png outages.pdf pdf; do "
        "@ report " TRACE " -o x.$e --title \"$(printf 'A \\356\\200\\200')\" 2>&1; done",
        0,
        "clustersim: x.png was written with boxes instead of \xee\x80\x80: no installed font "
        "contains them; install fonts-noto-core\n"
        "clustersim: x.outages.pdf was written with boxes instead of \xee\x80\x80: no installed "
        "font contains them; install fonts-noto-core\n"
        "clustersim: x.pdf was written with boxes instead of \xee\x80\x80: no installed font "
        "contains them; install fonts-noto-core\n");
    expect_is("@ report " TRACE " -o y.png --title \"$(printf 'A \\342\\226\\241')\" 2>&1; "
              "cmp x.png y.png && echo small",
              0, "small\n");
}

/* The cluster calls them Online until it notices. */
Test(pictures, what_a_machine_had_is_unavailable_as_soon_as_its_power_is_lost)
{
    expect_is(
        "@ run " CS_SOURCE_DIR
        "/scenarios/xprotect/xp-owner-power-loss.json --runs 1 --full --report x.html "
        ">/dev/null; @ run " CS_SOURCE_DIR "/scenarios/nodes/owner-power-loss.json --runs 1 "
        "--report x.svg >/dev/null; grep -c '<title>.*unavailable (not yet detected)' x.html; "
        "grep -oE '(Cluster IP Address|Quorum): [^,]*, 0:00' x.svg | sort -u",
        0,
        "17\nCluster IP Address: unavailable (not yet detected), 0:00\n"
        "Quorum: unavailable, 0:00\n");
}

Test(pictures, what_no_longer_works_is_not_drawn_as_online_whatever_the_fault)
{
    expect_is(
        "for i in frozen-node data-disk-path-lost last-network-lost; do @ run " CS_SOURCE_DIR
        "/scenarios/*/$i.json --runs 1 --report x.svg >/dev/null; "
        "grep -oE '(Cluster Disk 2|App IP|disk Data): unavailable[^,]*, [0-9:]*–[0-9:]*' x.svg; "
        "done",
        0,
        "Cluster Disk 2: unavailable (not yet detected), 0:00–0:28\n"
        "disk Data: unavailable, 0:00–0:28\n"
        "Cluster Disk 2: unavailable (not yet detected), 0:00–0:03\n"
        "disk Data: unavailable, 0:00–0:07\n"
        "App IP: unavailable (not yet detected), 0:00–0:04\n");
}

/* The survivor's log has it; of the machine without power, frozen or without its Cluster service
 * there is nothing until it is back. */
Test(pictures, a_dead_machine_writes_no_cluster_log)
{
    expect_is(
        "for i in owner-power-loss frozen-node cluster-service-hang; do @ run " CS_SOURCE_DIR
        "/scenarios/nodes/$i.json --runs 1 --report x.log >/dev/null; "
        "sed -n '/^Current node: Cluster1/,/^$/s/.*\\(..:..:..\\)[.].*/\\1/p' x.log | head -1; "
        "grep -c 'Marking Route from Cluster2 .* as down' x.log || :; done",
        0, "00:31:58\n2\n00:21:11\n2\n00:12:11\n0\n");
}
