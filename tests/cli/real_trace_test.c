/* judge, report and explain on traces of real clusters. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/first_screen.h"
#include "tests/cli/support.h"

#define BY_HAND  "'" CS_SOURCE_DIR "/tests/cli/data/made-by-hand.jsonl'"
#define IMPORTED "'" CS_SOURCE_DIR "/tests/fuzz/corpus/trace/imported.jsonl'"

/* The output of a command on one line, with the command's status. */
#define ON_ONE_LINE(command) "{ " command "; } >all; s=$?; tr -s ' \\n' ' ' <all; exit $s"

Test(real_trace, one_made_by_hand_claims_no_simulation_and_no_end_of_an_outage)
{
    expect_has(ON_ONE_LINE("@ judge " BY_HAND), 0, "the trace ends after 20 s, without its return",
               "20 s, end unknown", "No quorum on ALDER", "prove no violation");
    expect_has(
        ON_ONE_LINE(
            "@ judge " BY_HAND " --details >a.txt && @ report " BY_HAND
            " --full -o a.md -o a.log >out && "
            "! cat a.txt a.md a.log | grep -iE 'simulat|seed|would log|assumed values|milestone|"
            "guide|the run|this run|as documented|in 0 h|Windows Server|does not retry' && cat "
            "a.md"),
        0, "| Cluster | 2 nodes |", "The trace records no Windows events.");
}

Test(real_trace, an_imported_one_to_which_no_rule_applies_is_undecided)
{
    expect_has(ON_ONE_LINE("echo '2026-05-04 07:10:00.00 spid7s      Server shut down by NOWAIT "
                           "request.' >ERRORLOG "
                           "&& @ import ERRORLOG --trace t.jsonl >out && @ judge t.jsonl"),
               4, "Nothing was checked");
    expect_has(ON_ONE_LINE("@ judge t.jsonl --json"), 4, "\"exit\":4");
    expect_has(ON_ONE_LINE("@ judge t.jsonl --rules"), 4, "do not show the situation");
    expect_has(
        ON_ONE_LINE(
            "@ report t.jsonl --full -o a.md >out && ! grep 'no violation' a.md && cat a.md"),
        0, "Nothing was checked");
}

Test(real_trace, a_comparison_with_a_run_says_that_it_has_both)
{
    expect_has(ON_ONE_LINE("@ report " BY_HAND " '" TRACE "' -o a.md && cat a.md"), 0,
               "Some runs are simulated");
    expect_has(ON_ONE_LINE("@ report '" TRACE "' " BY_HAND " -o b.md && cat b.md"), 0,
               "Some runs are simulated");
}

Test(real_trace, a_lost_quorum_leads_if_no_outage_is_known)
{
    expect_has(
        ON_ONE_LINE(
            "sed 's,resource/Share,resource/Other,;6s,resource/Other,resource/Share,' " BY_HAND
            " | @ judge - --quiet"),
        0, "Quorum is lost on ALDER. The trace does not show whether a role was interrupted.");
}

Test(real_trace, a_role_without_known_resources_has_the_outages_of_its_state)
{
    expect_has(ON_ONE_LINE("sed '6s,group/Files,group/Other,;9s,resource/Share,group/Files,;"
                           "12s,resource/Share,group/Files,' " BY_HAND " | @ judge - --details"),
               0, "Files is unavailable; the trace ends after 20 s");
}

Test(real_trace, explain_shows_dates_files_and_lines)
{
    struct outcome *outcome = shell("@ explain " IMPORTED " resource/Share=Failed");
    expect_first_screen(outcome->out, 1, "explain");
    cr_expect_null(strstr(outcome->out, "imulat"));
    free(outcome);
    expect_has(ON_ONE_LINE("@ explain " IMPORTED " resource/Share=Failed"), 0,
               "Share is Failed at 2026-03-02 09:12:05.118 UTC, according to ALDER.",
               "ALDER_cluster.log, line 4", "Logged cause of the incident:");
    expect_has(ON_ONE_LINE("@ explain " IMPORTED " resource/Share=Failed --json"), 0,
               "\"relation\":\"evidence\",\"time\":\"2026-03-02T09:12:05.118Z\",\"node\":\"ALDER\","
               "\"file\":\"ALDER_cluster.log\",\"line\":4}");
    expect_has(ON_ONE_LINE("@ explain " IMPORTED " 2"), 0,
               "Record 2 follows from no line of a log.");
    expect_says("@ explain " IMPORTED " resource/Share=OfflinePending", 2, "no record shows that");
    expect_says("sed 's/\"resource-state\"/\"x\"/' " IMPORTED " | @ explain - 2", 2,
                "(statement) is invalid");
}

Test(real_trace, a_lost_quorum_is_on_the_first_screen_of_a_run_too)
{
    expect_has(ON_ONE_LINE("@ run scenarios/quorum/split-both-see-disk.json --runs 1 --quiet"), 0,
               "Quorum is lost on Cluster2. No role is interrupted.");
}

Test(real_trace, lost_video_comes_before_a_lost_quorum)
{
    expect_has(
        "@ init design d.json --template xprotect --rooms 2 --recording-servers 2 "
        "--control-room 'Room A' >o; jq -n '{design: \"d.json\", until: \"2h\", actions: "
        "[{at: \"10m\", do: \"CutLink\", domain: \"Room A\", toDomain: \"Room B\"}]}' >s.json; "
        "@ run s.json --runs 1 --json | jq -r .summary.headline",
        0, "Video from 1 of 2 servers");
}

Test(real_trace, a_lost_quorum_in_the_middle_of_a_long_story_is_not_omitted)
{
    expect_has(
        ON_ONE_LINE(
            "add() { n=$((n + 1)); echo \"{'seq':$n,'t_us':${n}000000000,'cause':0,$1}\"; }; n=9; "
            "move() { for i in $*; do add \"'kind':'owner','subject':'group/Files',"
            "'from':'node/A$i','to':'node/B$i','what':'Manual'\"; done; }; "
            "{ head -9 " BY_HAND "; move $(seq 20); "
            "add \"'kind':'quorum','subject':'view/1','object':'ALDER','from':'quorum',"
            "'to':'lost','value':1\"; move $(seq 21 40); "
            "add \"'kind':'state','subject':'resource/Share','from':'Online','to':'Failed',"
            "'what':'failure'\"; "
            "add \"'kind':'run.end','subject':'cluster/Grove','what':'horizon','value':$n\"; } | "
            "tr \\' '\"' | @ judge -"),
        0, "Files is unavailable", "more events", "Quorum is lost on ALDER.");
}
