/* Where the operators sit: what init writes, and what run says if a design leaves it open. */
#include <criterion/criterion.h>

#include "tests/cli/green_support.h"

#define SITES(more)                                                                                \
    "@ init design d.json --force --template xprotect --sites 2 --recording-servers 4 "            \
    "--target 'Log in=5m' " more " && "
#define RUN(fault)  "@ run d.json --runs 1 --width 400 --fault '" fault "' "
#define CUT         RUN("CutLink Site A Site B")
#define LACKS(text) "| (! grep -F '" text "')"
#define WORKSTATIONS                                                                               \
    "jq -c '[.Computers[] | select(.Name | test(\"OPS|ADM\")) | [.Name, .Network, "                \
    ".FaultDomain]]' d.json"

Test(control_room, init_places_it_or_keeps_it_from_the_witness)
{
    expect_of(0, "[[\"OPS1\",\"Public D\",null],[\"ADM1\",\"Public D\",null]]",
              SITES("") WORKSTATIONS);
    expect_of(0, "Public C", SITES("") "jq .Quorum.Network d.json");
    expect_of(0,
              "[[\"OPS1\",\"Public A\",\"Site A\"],[\"OPS2\",\"Public B\",\"Site B\"],"
              "[\"ADM1\",\"Public A\",\"Site A\"]]",
              SITES("--control-room 'b, Site A'") "@ check d.json >/dev/null && " WORKSTATIONS);
    expect_of(0, "[\"OPS1\",\"Public C\",\"Site C\"]",
              SITES("--control-room C --witness-in A") WORKSTATIONS);
    expect_of(2, "found \"D\", expected A, B or C", SITES("--control-room A,D 2>&1") "true");
    expect_of(2, "only XProtect has operators", "@ init design --rooms 2 --control-room A 2>&1");
    expect_of(2, "the nodes have one place",
              "@ init design --template xprotect --control-room A 2>&1");
}

Test(control_room, run_gives_the_result_for_each_site)
{
    static const char said[] =
        "In Site A, they would lose the video of 2 of 4 recording servers. In Site B, they would "
        "lose log-in for the rest of the run, and a target would be missed.";
    expect_of(0, said, SITES("") CUT);
    expect_of(0, said, SITES("") CUT "--json");
    expect_of(0, said, SITES("") CUT "--quiet --report r.md >/dev/null && cat r.md");
    expect_of(0, "Video from 2 of 4 servers is still unavailable", SITES("--control-room A") CUT);
    expect_of(1, "Nobody can log in until the link is repaired.", SITES("--control-room B") CUT);
    expect_of(1, "Log-in at OPS2 misses its target", SITES("--control-room A,B") CUT);
    expect_of(0, "assumes that OPS1 reaches both sides",
              SITES("") CUT "--trace t.jsonl >/dev/null && @ report t.jsonl -o r.md && cat r.md");
}

Test(control_room, is_not_mentioned_if_it_decides_nothing)
{
    expect_of(0, "", SITES("") RUN("PowerLoss N1") LACKS("OPS1"));
    expect_of(0, "", SITES("--control-room A") CUT LACKS("OPS1"));
}

Test(control_room, a_cut_link_leaves_recorders_unmanaged_and_nodes_in_one_site)
{
    expect_of(0, "REC2 and REC4 have lost the Management Server", SITES("") CUT);
    expect_of(0, "N2 stalls, because its datastore is lost",
              SITES("--hosts 4 --hypervisor-ha") CUT);
    expect_of(0, "", SITES("--hosts 4 --hypervisor-ha") CUT LACKS("All nodes now run"));
    expect_of(0, "All nodes now run in Site A",
              SITES("--hosts 4 --hypervisor-ha") CUT " --set Hypervisor.ComponentProtection=true");
    expect_of(0, "",
              SITES("--hosts 4 --hypervisor-ha --control-room B") CUT LACKS("no other host"));
}

Test(control_room, a_cut_link_without_an_outage_calls_for_a_second_route)
{
    expect_of(0, "Recommendation: Connect Site A and Site B over a second link",
              SITES("") "@ run d.json --runs 2 --width 400 --fault 'CutLink Site A Site B'");
}

Test(control_room, nobody_can_log_in_only_if_that_holds_for_all_workstations)
{
    expect_of(0, "has power again. Operators at OPS2 can log in again",
              SITES("--control-room A,B") RUN("FailDomain Site A") "| cat");
    expect_of(0, "Log-in at OPS1 is unavailable for", RUN("Crash OPS1") "| cat");
    expect_of(0, "Nobody can log in until", RUN("FailStorage") "| cat");
}
