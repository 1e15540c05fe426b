/* tests/cli/story_page_test.c: the page of a run, with its picture, and the slide. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define GUIDE   "@ init design d.json --template guide >log; "
#define LIBRARY CS_SOURCE_DIR "/scenarios/"
#define CRASH   " --fault 'KillService Milestone XProtect Management Server after 5m'"

/* The texts of the page's picture, one in each line. */
#define PICTURE                                                                                    \
    "sed -n '/<section id=\"overview\"/,/<.section>/s/.*<text[^>]*>\\([^<]*\\)<.*/\\1/p' r.html"

Test(story_page, has_its_parts_in_order_and_fits_on_one_page)
{
    expect_that("@ run " LIBRARY
                "xprotect/xp-six-hour-threshold.json --target 'Log in=5m' --report "
                "r.pdf >log; pdftotext -l 1 r.pdf - | grep -xE 'Timeline|Effect on users.*|What to "
                "do|How sure this is|Design.*' | cut -c1-6",
                .is = "Timeli\nEffect\nWhat t\nHow su\n");
}

Test(story_page, classifies_the_main_scenarios)
{
    expect_that(
        "for s in xprotect/xp-owner-power-loss xprotect/xp-disk-lost "
        "xprotect/xp-six-hour-threshold xprotect/xp-sql-hung-level-1 "
        "xprotect-configuration/xp-configuration-windows-way "
        "xprotect-configuration/xp-configuration-unpaused; do f=$(find " LIBRARY
        " -name ${s#*/}.json); @ run $f --runs 1 --json | grep -o '\"kind\":\"[a-z-]*\",\"tone\"'"
        " | cut -d'\"' -f4; done",
        .is = "failover\nrepair\nlimit\nunnoticed\nwork-done\nwork-failed\n");
}

Test(story_page, the_picture_shows_the_failover_period_and_each_failover)
{
    expect_that("@ run " LIBRARY
                "xprotect/xp-six-hour-threshold.json --report r.html >log; " PICTURE,
                .has = {"Crashes\n", "6-hour period\n", "failover 1 of 2\n", "limit reached",
                        "at 6 h 3 min", "not affected\n"});
}

Test(story_page, a_long_wait_does_not_hide_the_failover)
{
    expect_that(GUIDE "@ run d.json --fault 'FailDisk Data' --fault 'RepairDisk Data after 8h' "
                      "--report r.html >log; " PICTURE,
                .has = {"Long waits are shortened", "N1\n", "N2\n", "\n8 h"});
}

Test(story_page, an_ongoing_harm_does_not_stretch_the_axis)
{
    expect_that("@ init design d.json --template xprotect --rooms 2 --recording-servers 2 "
                "--hot-standbys 2 >log; @ run d.json --fault 'FailDomain Room A' --report r.html "
                ">log; " PICTURE,
                .has = {"\n1 min\n", "\n2 min\n"}, .lacks = {"30 min\n", "1 h\n", "shortened"});
}

Test(story_page, servers_that_fail_in_turn_are_not_told_as_one_outage)
{
    expect_that(
        "@ init design d.json --template xprotect --recording-servers 12 --standby-pool 2 >log; "
        "@ init suite t --design d.json >log; @ run $(grep -l 'Failover of a recording server' "
        "t/*.json) --quiet --width 900",
        .has = {"If a recording server loses power, its cameras are not recorded for up to ",
                "12 computers lose power one after the other"});
    expect_that("@ run d.json --fault 'PowerLoss REC1' --fault 'PowerLoss REC2 after 5m' --runs 1",
                .has = {"If REC1 and REC2 lose power"});
}

Test(story_page, a_title_names_a_repeated_fault_once)
{
    expect_that(GUIDE "@ run d.json --runs 1" CRASH CRASH CRASH " | head -1",
                .is = "Three crashes of the Management Server\n");
}

#define PAUSED                                                                                     \
    "@ run d.json --fault 'Suspend-Monitoring Management Server' --fault 'Configure-Server "       \
    "N1 after 1m' --fault 'Resume-Monitoring Management Server after 10m' --width 200 "

Test(story_page, a_wrong_procedure_can_miss_a_target_but_meets_none)
{
    expect_that(GUIDE PAUSED "--target 'Log in=1m'", .status = 1,
                .has = {"misses its target of 1 min"});
    expect_that(PAUSED "--target 'Log in=10m'", .has = {"No target was tested."},
                .lacks = {"is met"});
    expect_status(PAUSED "--target 'Log in=10m' --require-targets", 4);
    expect_has("@ run d.json --fault 'Configure-Server N1' --target 'Log in=10m'", 0,
               "No target was tested.");
}

Test(story_page, a_slide_has_the_logo_and_the_recommendation)
{
    expect_that(
        "echo '<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"90\" height=\"20\"><text "
        "y=\"15\">Logotype</text></svg>' >l.svg; @ run " LIBRARY
        "xprotect/xp-six-hour-threshold.json --logo l.svg --report s.slide.svg --report "
        "s.slide.pdf --report s.slide.png >log; grep -c '<image ' s.slide.svg | sed 's/^/logos /'; "
        "pdftotext s.slide.pdf -; head -c4 s.slide.png | tail -c3",
        .has = {"logos 1", "keeps crashing", "What to do", "PNG"}, .lacks = {"trace"});
}

Test(story_page, a_slide_says_that_the_work_was_not_done)
{
    expect_that(
        GUIDE
        "@ run d.json --runs 1 --fault 'PowerLoss N2' --fault 'Suspend-ClusterNode N1 after 5m' "
        "--report s.slide.svg >log; cat s.slide.svg",
        .has = {"An action had no effect."});
}

Test(story_page, defaults_of_init_are_no_facts)
{
    expect_that("@ init design a.json --template xprotect >log; @ init design b.json --template "
                "xprotect --windows 2019 --sql-edition enterprise >log; for d in a b; do @ run "
                "$d.json --runs 1 --fault 'PowerLoss N1' --report $d.md >log; grep -hE "
                "'^. (Cluster|SQL Server|VMS) ' $d.md; done",
                .has = {"Windows Server 2025 (assumed)", "2022 Enterprise (assumed)",
                        "XProtect Corporate (assumed)", "Windows Server 2019 |",
                        "2019 (assumed) Enterprise,"});
}

Test(story_page, other_documents_say_what_to_do)
{
    expect_that("@ import " CS_SOURCE_DIR "/docs/example-export -o real.json --incident 3 --report "
                "i.md >log; @ check real.json --report c.md >log; cat i.md c.md",
                .has = {"## What to do\n\nFind out why the node stopped answering",
                        "## What to do about the largest risks\n", "Fix findings 2 to 5.",
                        "Please tell us which port SQL Server listens on."},
                .lacks = {"from Unknown"});
    expect_that(GUIDE "for t in 10 100; do @ run d.json --fault 'PowerLoss N1' --runs 1 --set "
                      "Cluster.CrossSubnetThreshold=100 --set Cluster.SameSubnetThreshold=$t "
                      "--trace $t.jsonl >log; done; @ report "
                      "100.jsonl 10.jsonl --label Slow --label Quick -o r.md >log; cat r.md",
                .has = {"**With B (Quick), log-in is unavailable for ",
                        "For this situation, prefer B (Quick)."});
}

#define TRACED(name, options) "@ run d.json --runs 1 --trace " name ".jsonl " options " >log; "
#define COMPARED(traces)                                                                           \
    "@ report " traces " --short -o r.md >log; sed -n '/^[*][*]/,/^##/p' r.md | head -4"

Test(story_page, a_comparison_prefers_nothing_by_chance)
{
    expect_that(
        GUIDE "for s in 1 2 3 4 5 6 7 8; do " TRACED(
            "$s", "--seed $s --fault 'PowerLoss N1'") "done; for s in 2 3 4 5 6 7 8; "
                                                      "do " COMPARED("1.jsonl $s.jsonl") "; done",
        .has = {"is clearly better"}, .lacks = {"prefer"});
    expect_that(TRACED("disk", "--fault 'FailDisk Data'") COMPARED("1.jsonl disk.jsonl"),
                .has = {"The runs are of different faults"});
}

Test(story_page, a_comparison_of_three_names_the_one_to_avoid)
{
    expect_that(
        GUIDE TRACED("a", "--fault 'PowerLoss N1'") TRACED(
            "b", "--seed 2 --fault 'PowerLoss N1'") "@ init design d.json --force --template "
                                                    "xprotect --nodes S >log; " TRACED(
                                                        "c", "--fault 'PowerLoss S'")
                                                        COMPARED("a.jsonl c.jsonl b.jsonl"),
        .has = {"With B (c), it does not.", "prefer A (a) or C (b)."});
}

Test(story_page, a_standby_leaves_only_earlier_recordings_to_wait_for_the_repair)
{
    expect_that(GUIDE "@ run d.json --fault 'PowerLoss REC1' --fault 'PowerOn REC1 after 30m' "
                      "--runs 1 --width 900",
                .has = {"Earlier recordings can be played back again "},
                .lacks = {"All services work again"});
}

Test(story_page, a_target_that_only_slower_runs_miss_gets_its_remedy)
{
    expect_that("@ init design d.json --template xprotect --sites 2 --target 'Log in=5m' >log; "
                "@ run d.json --fault 'Freeze N1' --width 900 --report r.md; cat r.md",
                .has = {"misses its target of 5 min in ", "HostRecordTTL", " in a slower run; ",
                        "We simulated this on a slower run", " then met."});
    expect_that("@ run d.json --fault 'Freeze N1' --json >own; jq '.recommendations[0]' own >it; "
                "eval \"@ run d.json --fault 'Freeze N1' --json $(jq -r .option it)\" >changed; "
                "jq --slurpfile it it '$it[0] as $a | $a.replication > 0 and "
                "(.services[] | select(.id == $a.service) | .total_us) == $a.after_us' changed",
                .is = "true\n");
}

Test(story_page, a_default_of_init_is_assumed_until_it_is_changed)
{
    expect_that("@ init design d.json --template xprotect >log; jq -r .SqlServer.Edition d.json",
                .is = "Enterprise\n");
    expect_that("@ run d.json --fault 'Freeze N1' --runs 1 --report r.md >log; cat r.md",
                .has = {"Enterprise (assumed)", "Corporate (assumed)"});
    expect_that("@ run d.json --fault 'Freeze N1' --runs 1 --set XProtect.Product=Expert --report "
                "r.md >log; cat r.md",
                .has = {"Expert"}, .lacks = {"Expert (assumed)"});
}

Test(story_page, a_failover_between_sites_is_told_as_one)
{
    expect_that("@ init design d.json --template xprotect --sites 2 --target 'Log in=5m' >log; @ "
                "run d.json --fault 'Freeze N1' --width 900",
                .status = 1, .has = {", N2 takes over ", "(HostRecordTTL)"},
                .lacks = {"no single change"});
}
