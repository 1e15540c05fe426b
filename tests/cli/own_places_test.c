/* A change of a design moves nothing that it need not move. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

#define TABLE                                                                                      \
    "printf 'Recorder,Room\\nA1,North\\nA2,North\\nA3,North\\nB1,South\\nB2,South\\nB3,South\\n' " \
    ">t.csv; @ init design d.json --template xprotect --rooms 2 --recorders t.csv >o; "

Test(own_places, recording_servers_use_the_group_of_another_room_first)
{
    expect_is(
        TABLE
        "@ init design --from d.json --standby-pool 2 --failover-groups | jq -c '"
        "(.Computers | map({(.Name): .FaultDomain}) | add) as $room | .XProtect | "
        "(.FailoverGroups | map({(.Name): (.Servers[0] | split(\" \")[-1])}) | add) as $first | "
        "[.Components[] | select(.PrimaryFailoverGroup) | "
        "$room[.Computer] != $room[$first[.PrimaryFailoverGroup]]] | unique'",
        0, "[true]\n");
}

Test(own_places, a_further_room_or_node_moves_no_server)
{
    expect_is(TABLE "@ init design --from d.json --rooms 3 | jq -r '[.Computers[] | "
                    "select(.Name | test(\"^[AB][1-3]$\")).FaultDomain[:1]] | add'",
              0, "NNNSSS\n");
    expect_is("@ init design e.json --template xprotect --rooms 2 >o; @ init design --from e.json "
              "--nodes N1,N2,N3 | jq -r '.Nodes[1].FaultDomain'",
              0, "Room B\n");
}

Test(own_places, another_architecture_states_no_version_that_was_assumed)
{
    expect_is(
        "@ init design d.json --template xprotect >o; @ compare d.json --architectures --years 2 "
        "--save-designs a >o; jq '[.Computers[].WindowsServer // empty] | length' "
        "a/single-server.json",
        0, "0\n");
}

Test(own_places, amounts_are_read_as_people_type_them)
{
    expect_has("@ init design --template xprotect --cameras 50 --bit-rate '4 Mbit'", 0, "BitRate");
    expect_says("@ init design --template xprotect --edge-storage 64M", 2, "64min or 64MB");
    expect_says(
        "printf 'Recorder,Room\\nA,1\\302\\245\\n' >t.csv; @ init design d.json --recorders t.csv "
        "--encoding GBK",
        0, "was read as UTF-8");
}
