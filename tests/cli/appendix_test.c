/* The report of a run: its appendix comes on request, and it has one clock. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/cli/support.h"

#define LIBRARY CS_SOURCE_DIR "/scenarios/*/"
#define RESTART "@ run " LIBRARY "xp-node-restart.json --runs 1 --quiet "
#define ROOMS                                                                                      \
    "@ init design d.json --force --template xprotect --rooms 2 --recording-servers 8 >o; "        \
    "@ run d.json --fault 'PowerLoss Room A' --runs 1 --quiet "
/* The lines of a section of r.md. */
#define SECTION(title) "sed -n '/^## " title "/,/^## /p' r.md"
#define TRACE_TIME     "'(^|[^0-9:])0[0-9]:[0-9]{2}:[0-9]{2}|(^|[ (\\\\])-[0-9]+:[0-9]{2}'"

Test(appendix, comes_on_request_and_has_no_title_twice)
{
    expect_is(RESTART "--report r.md >o; " RESTART "--full --report f.md >o; "
                      "grep -c '^# Appendix' r.md f.md; for f in r.md f.md; do grep '^## ' $f | "
                      "sed 's/ (.*//' | sort | uniq -d; done",
              0, "r.md:0\nf.md:1\n");
}

Test(appendix, its_sections_can_be_chosen_by_the_titles_of_earlier_releases)
{
    expect_is(
        RESTART
        "--sections 'What was tested, all services, Sequence of events, Windows events to "
        "look for, Assumed values, Terms' --report r.md --report r.html --report r.docx >o; "
        "sed -n '/^# Appendix/,$s/^## //p' r.md | sed 's/ (.*//'",
        0,
        "Test and result\nOutages by component\nSequence of events\nAssumptions\nWindows events\n"
        "Sources and terms\n");
    expect_lacks(RESTART "--full --without 'Assumed values' --report r.md >o; cat r.md", 0,
                 "\n## Timeline\n", "\n## Assumptions\n");
}

Test(appendix, only_the_full_one_has_the_names_of_traces)
{
    expect_is(RESTART
              "--report r.md >o; " RESTART "--full --report f.md >o; "
              "for name in 'triangular(' '| e1 |' call-done OnlinePending W32: xprotect.json:; "
              "do echo $(grep -q \"$name\" r.md; echo $?)"
              "$(grep -q \"$name\" f.md; echo $?); done | uniq -c | tr -d ' '",
              0, "610\n");
}

Test(appendix, names_every_service)
{
    expect_is(ROOMS "--full --report r.md >o; " SECTION(
                  "Sequence of events") " | grep -c 'Recording on REC1, REC3, REC5, REC7'",
              0, "1\n");
}

Test(appendix, its_picture_has_services_roles_and_nodes)
{
    expect_is(
        ROOMS
        "--report r.html >o; " ROOMS "--full --report f.html >o; "
        "for lane in 'Recording on 4 servers' 'Resources (cluster state)'; do "
        "for f in r f; do grep -v timeline-data $f.html | grep -qF \"$lane\"; "
        "echo $?; done; done | tr -d '\\n'; grep -c 'id=\"timeline-\\(data\\|live\\)\"' r.html",
        0, "01102\n");
}

Test(appendix, an_outage_that_lasts_leaves_the_assumptions_of_another_one)
{
    expect_is(ROOMS "--report r.md >o; " SECTION("Assumptions that matter") " | grep -c '^| Start'",
              0, "1\n");
    expect_is("@ run " LIBRARY
              "xp-disk-lost.json --runs 1 --quiet --set 'expect=[]' --set until=20m "
              "--set 'actions[2]=null' --set 'actions[1]=null' --report s.md >o; grep -c '^## "
              "Assumptions that matter' s.md",
              0, "1\n");
}

Test(clock, a_report_has_only_that_of_its_summary)
{
    expect_is(
        "for s in xp-six-hour-threshold xp-configuration-paused; do for full in '' --full; do "
        "@ run " LIBRARY "$s.json --runs 1 --quiet $full --report r.md --report r.html >o; "
        "cat r.md r.html | grep -v '0:00 is 00:10:00 in the trace' | grep -E " TRACE_TIME
        " | cut -c1-200; done; done; " SECTION("What happened") " | grep -o '^- [0-9:]*' | head -2",
        0, "- 0:00\n- 1:00\n");
}

Test(clock, what_precedes_the_failure_is_before_it_and_late_times_stay)
{
    expect_is(
        "@ run " LIBRARY "xp-owner-power-loss.json --runs 1 --quiet --set 'expect=[]' "
        "--set until=13h --set 'actions[+]={at: 4m, do: Suspend-ClusterNode, node: Cluster2}' "
        "--set 'actions[+]={at: 730m, do: Resume-ClusterNode, node: Cluster2}' --full "
        "--report r.md >o; grep -oE '^\\| \\([14]\\) [^|]*' r.md",
        0, "| (1) 6:00 before \n| (4) 12:00:00 \n");
}

Test(clock, a_name_that_looks_like_a_time_stays)
{
    expect_is("@ run " LIBRARY "xp-configuration-unpaused.json --runs 1 --trace a.jsonl >o; "
              "@ report a.jsonl a.jsonl --label 'At 00:12:00' --label B -o r.md; "
              "grep -c '^..A (At 00:12:00): the planned work' r.md",
              0, "1\n");
}

Test(appendix, a_comparison_has_no_options_rules_or_second_clock)
{
    expect_is("for s in unpaused paused; do @ run " LIBRARY "xp-configuration-$s.json --runs 1 "
              "--target 'Log in=5m' --trace $s.jsonl >o; done; "
              "@ report unpaused.jsonl paused.jsonl -o r.md; grep -E 'target=|SAFE-|GUIDE-' r.md; "
              "grep -E " TRACE_TIME " r.md; grep -E '^..(None of|Downtime of)' r.md",
              0,
              "**None of these runs completes the planned work in a way that is possible in "
              "practice.**\n**Downtime of log-in: 1 min 3 s in A (unpaused), 1 min 26 s in B "
              "(paused).**\n");
    expect_is("@ report unpaused.jsonl paused.jsonl --full -o f.md; grep -c target= f.md; "
              "grep -oE '^. ..[a-z]+ (Milestone XProtect )?Management Server' f.md | cut -c5-",
              0,
              "0\nrole Milestone XProtect Management Server\n"
              "resource Milestone XProtect Management Server\nservice Management Server\n");
}

Test(appendix, the_procedure_that_works_has_the_figure_of_its_generated_test)
{
    expect_is(
        "@ init suite t --design " CS_SOURCE_DIR "/scenarios/designs/xprotect.json >o; "
        "own=$(@ run t/configuration-change.json --report outages.csv "
        ">o; grep '\"Log in\"' outages.csv | cut -d, -f5); for s in unpaused paused; do "
        "@ run " LIBRARY "xp-configuration-$s.json --runs 2 --json | jq -c --argjson own $own "
        "'.recommendations[0] | [.id, .simulated, (.after_us / 1e6 - $own | fabs < 0.001)]'; done",
        0, "[\"offline-to-configure\",true,true]\n[\"offline-to-configure\",true,true]\n");
}
