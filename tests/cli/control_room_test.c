/* Where the operators sit: what init writes, and what run says if a design leaves it open. */
#include <criterion/criterion.h>

#include "tests/cli/green_support.h"

#define SITES(more)                                                                                \
    "@ init design d.json --force --template xprotect --sites 2 --recording-servers 4 "            \
    "--target 'Log in=5m' " more " && "
#define RUN(fault) "@ run d.json --runs 1 --width 400 --fault '" fault "' "
#define CUT        RUN("CutLink Site A Site B")
#define WORKSTATIONS                                                                               \
    "jq -c '[.Computers[] | select(.Name | test(\"OPS|ADM\")) | [.Name, .Network, "                \
    ".FaultDomain]]' d.json"

Test(control_room, init_places_it_or_keeps_it_from_the_witness)
{
    expect_is(SITES("") WORKSTATIONS, 0,
              "[[\"OPS1\",\"Public D\",null],[\"ADM1\",\"Public D\",null]]\n");
    expect_has(SITES("") "jq .Quorum.Network d.json", 0, "Public C");
    expect_is(SITES("--control-room 'b, Site A'") "@ check d.json >/dev/null && " WORKSTATIONS, 0,
              "[[\"OPS1\",\"Public A\",\"Site A\"],[\"OPS2\",\"Public B\",\"Site B\"],"
              "[\"ADM1\",\"Public A\",\"Site A\"]]\n");
    expect_has(SITES("--control-room C --witness-in A") WORKSTATIONS, 0,
               "[\"OPS1\",\"Public C\",\"Site C\"]");
    expect_has(SITES("--control-room A,D 2>&1") "true", 2, "found \"D\", expected A, B or C");
    expect_has("@ init design --rooms 2 --control-room A 2>&1", 2, "only XProtect has operators");
    expect_has("@ init design --template xprotect --control-room A 2>&1", 2,
               "the nodes have one place");
}

Test(control_room, run_gives_the_result_for_each_site)
{
    static const char said[] =
        "In Site A, they would lose the video of 2 of 4 recording servers. In Site B, they would "
        "lose log-in for the rest of the test, and a target would be missed.";
    expect_has(SITES("") CUT, 0, said);
    expect_has(SITES("") CUT "--json", 0, said);
    expect_has(SITES("") CUT "--quiet --report r.md >/dev/null && cat r.md", 0, said);
    expect_has(SITES("--control-room A") CUT, 0, "Video from 2 of 4 servers is still unavailable");
    expect_has(SITES("--control-room B") CUT, 1, "nobody can log in until it is repaired.");
    expect_has(SITES("--control-room A,B") CUT, 1, "Log-in at OPS2 misses its target");
    expect_has(SITES("") CUT "--trace t.jsonl >/dev/null && @ report t.jsonl -o r.md && cat r.md",
               0, "assumes that OPS1 reaches both sides");
}

Test(control_room, is_not_mentioned_if_it_decides_nothing)
{
    expect_lacks(SITES("") RUN("PowerLoss N1"), 0, "More: ", "OPS1");
    expect_lacks(SITES("--control-room A") CUT, 0, "More: ", "OPS1");
}

Test(control_room, a_cut_link_leaves_recorders_unmanaged_and_nodes_in_one_site)
{
    expect_has(SITES("") CUT, 0, "REC2 and REC4 have lost the Management Server");
    expect_has(SITES("--hosts 4 --hypervisor-ha") CUT, 0,
               "N2 stalls, because its datastore is lost");
    expect_lacks(SITES("--hosts 4 --hypervisor-ha") CUT, 0, "More: ", "All nodes now run");
    expect_has(SITES("--hosts 4 --hypervisor-ha") CUT " --set Hypervisor.ComponentProtection=true",
               0, "All nodes now run in Site A");
    expect_lacks(SITES("--hosts 4 --hypervisor-ha --control-room B") CUT, 1,
                 "More: ", "no other host");
}

Test(control_room, a_cut_link_without_an_outage_calls_for_a_second_route)
{
    expect_has(SITES("") "@ run d.json --runs 2 --width 400 --fault 'CutLink Site A Site B'", 0,
               "Recommendation: Connect Site A and Site B over a second link");
}

Test(control_room, nobody_can_log_in_only_if_that_holds_for_all_workstations)
{
    expect_has(SITES("--control-room A,B") RUN("FailDomain Site A") "| cat", 0,
               "Operators at OPS2 can log in again");
    expect_has(RUN("Crash OPS1") "| cat", 0, "Log-in at OPS1 is unavailable for");
    expect_has(RUN("FailStorage") "| cat", 0, "nobody can log in until");
}
