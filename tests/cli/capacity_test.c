/* The sizes of standbys, links and cards. Every figure here is plain arithmetic on the inputs. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

/* A sends 480 Mbit/s and B 800 Mbit/s, which is 8.64 TB a day. */
#define TABLE(rows)                                                                                \
    "printf 'Recorder,Room,Cameras,Bit rate (Mbit/s),Hot standby,Role\\n" rows "' >t.csv; "        \
    "@ init design d.json --recorders t.csv >notes; "
#define SHARED TABLE("A,,120,4,,\\nB,,200,4,,\\nS,,,,,Standby\\n")
#define APART                                                                                      \
    TABLE("A,North,120,4,SA,\\nB,North,200,4,SB,\\n"                                               \
          "SA,South,,,,\\nSB,South,,,,\\n")
#define WITH(options) "@ init design e.json --from d.json " options " >notes; "
#define AWAY(hours)                                                                                \
    "echo "                                                                                        \
    "'{\"design\":\"e.json\",\"until\":\"9d\",\"actions\":[{\"at\":\"1m\",\"do\":\"PowerLoss\","   \
    "\"computer\":\"B\"},{\"at\":\"" hours                                                         \
    "1m\",\"do\":\"PowerOn\",\"computer\":\"B\"}]}' >s.json; "
#define ONE_LINE " | tr -s ' \\n' ' ' | "
#define LOSS     " --target 'Recording=data loss 2m after a server failure'"

Test(capacity, a_bit_rate_alone_says_what_to_buy)
{
    expect_is(
        APART
        "@ assess d.json --json | jq -c '.capacity | (.standbys[] | [.names[0], "
        ".intake_bps.needed, .longestDisk_bytes.needed, .usualDisk_bytes.takeover_us / 36e8 | "
        "if type == \"number\" then floor else . end]), (.links[] | [.name, .bandwidth_bps.needed, "
        ".bandwidth_bps.failure])'",
        0,
        "[\"SB\",800000000,17280000000000,34]\n[\"SA\",480000000,10368000000000,34]\n"
        "[\"North\",1280000000,\"Room failure (North)\"]\n"
        "[\"South\",1280000000,\"Room failure (North)\"]\n");
}

Test(capacity, cameras_beyond_the_intake_are_not_recorded)
{
    expect_is(SHARED WITH(
                  "--standby-intake '600 Mbit/s'") "for it in A B; do @ run e.json --fault "
                                                   "\"PowerLoss $it\" --target Recording=2m >$it; "
                                                   "echo $?; done; cat B" ONE_LINE
                                                   "grep -c '50 of the 200 cameras of B are not "
                                                   "recorded'",
              0, "0\n1\n1\n");
}

Test(capacity, cameras_beyond_the_link_are_not_recorded)
{
    expect_is(
        APART WITH("--bandwidth '1 Gbit/s'") "@ run e.json --fault 'FailDomain North'" ONE_LINE
                                             "grep -c 'carries only 1,000 Mbit/s, so 70 of the'",
        0, "1\n");
}

Test(capacity, a_full_standby_loses_its_oldest_video_in_every_command)
{
    expect_is(
        SHARED WITH("--standby-storage '12 TB'" LOSS) AWAY(
            "72h") "@ run s.json >run; echo $?; cat run" ONE_LINE
                   "grep -c 'full after 33 h 20 min, so the oldest 38 h 4[0-3] min'; "
                   "@ weak-points e.json --single-only >weak; echo $?; "
                   "@ assess e.json --save better.json --json | jq -c '.before.givenTargets[0] | "
                   "[.result, .value_us.value / 6e7, (1 / .missesPerYear | . > 84 and . < 87)]'; "
                   "@ weak-points better.json --single-only >weak; echo $?",
        0, "1\n1\n1\n[\"missed\",880,true]\n0\n");
}

Test(capacity, a_campaign_counts_the_overwritten_video)
{
    /* B fails once a year, and each repair is longer than the disk lasts. */
    expect_is(
        SHARED WITH(
            "--standby-storage '12 TB'" LOSS) "@ campaign e.json --years 2000 --method plain "
                                              "--json --set "
                                              "\"Failures={Defaults:false,ComputerHardware:{Every:'"
                                              "exponential(1y)',Repair:40h}}\" | "
                                              "jq -c '[.targets[] | select(.service | test(\" "
                                              "[AB]$\")) | .largerLossesYear | . * 4 | round]'",
        0, "[0,4]\n");
}

Test(capacity, the_merge_takes_its_time)
{
    expect_is(SHARED WITH("--merge-rate '400 Mbit/s'")
                  AWAY("24h") "@ run s.json" ONE_LINE
                              "grep -o -e 'The merge takes 48 h' -e 'played back again 48 h' -e "
                              "'of video are lost'",
              0, "The merge takes 48 h\nplayed back again 48 h\n");
}

Test(capacity, cards_have_a_size_and_take_time_to_fetch)
{
    expect_is("@ init design d.json --template xprotect --sites 2 --recording-servers 1 "
              "--failover-recording-servers 0 --cameras 100 --bit-rate '4 Mbit/s' "
              "--edge-storage '64 GB' --bandwidth '1000 Mbit/s' >notes; "
              "jq '(.XProtect.Components[] | select(.Cameras)).CameraSite = \"Site B\"' d.json | "
              "sed s/REC1/B/ >e.json; " AWAY("48h") "@ run s.json" ONE_LINE
                                                    "grep -o -e '12 h [23][0-9] min' -e '6.4 TB "
                                                    "from the cards takes at least 23 h 42 min' | "
                                                    "cut -c1-4 | sort -u",
              0, "12 h\n6.4 \n");
}

Test(capacity, a_card_must_outlast_the_longest_repair)
{
    expect_is(
        "for it in 85 87; do @ init design --template xprotect --cameras 100 --bit-rate 4Mbps "
        "--edge-storage ${it}GB --target 'Recording=data loss 0s after a server failure' >d.json; "
        "@ weak-points d.json --single-only >out; echo $?; done",
        0, "1\n0\n");
}

Test(capacity, options_beside_a_table_are_for_its_servers)
{
    expect_is(APART "sed -i 's/(/[/; s/)/]/' t.csv; @ init design e.json --recorders t.csv "
                    "--standby-storage 16TB --bandwidth 1Gbps --edge-storage 64GB >notes; "
                    "grep -c -e 16TB -e 1Gbps -e 64GB -e '4 Mbit/s' e.json; "
                    "@ init design --from e.json --bit-rate 12Mbps 2>notes | grep -c BitRate",
              0, "7\n1\n");
}

Test(capacity, a_verdict_without_sizes_says_what_it_assumes)
{
    expect_is(SHARED WITH(
                  "--standby-storage '20 TB' --standby-intake '1 Gbit/s'") "for it in d e; do @ "
                                                                           "run $it.json --fault "
                                                                           "'PowerLoss B' --target "
                                                                           "Recording=2m" ONE_LINE
                                                                           "grep -c 'assumed to be "
                                                                           "large enough'; done",
              1, "1\n0\n");
}

Test(capacity, a_wrong_size_gets_one_error)
{
    expect_is(
        SHARED "for it in '0 TB' '-1 TB' 12 '12 Mbit' '12 Mbit/s' '12 tb'; do "
               "@ check d.json --set \"XProtect.Components[Failover Recording Server S]"
               ".VideoStorage=$it\" 2>error; echo $? $(wc -l <error) $(grep -o -e 'out of range' "
               "-e 'above 0' -e 'no unit' -e 'in bits' -e 'no size' -e 'two ways' error); done",
        0, "2 1 out of range\n2 1 above 0\n2 1 no unit\n2 1 in bits\n2 1 no size\n2 1 two ways\n");
}

Test(capacity, a_table_with_the_rate_of_a_whole_server_is_refused)
{
    expect_is("printf 'Recorder;Cameras;Bitrate\\nA;200;800 Mbit/s\\n' >t.csv; "
              "@ init design d.json --recorders t.csv 2>&1 | grep -c 'rate of one camera'; ls",
              0, "1\nt.csv\n");
}

Test(capacity, each_version_of_xprotect_gets_a_design_that_the_review_accepts)
{
    expect_is(
        "for it in '2021 R2' '2025 R2' '2026 R1'; do "
        "@ init design --template xprotect --xprotect-version \"$it\" >d.json; "
        "@ check d.json --details | grep -c -e CHK-XP-NEWER -e CHK-XP-IN-ROLE -e CHK-XP-GATEWAY; "
        "grep -c '\"Component\": \"Log Server\"' d.json; done; "
        "for it in xprotect guide; do @ init design --template $it | jq -c "
        "'[.Cluster, .SqlServer, .XProtect | .Assumed | .WindowsServer // .Version]'; done",
        0, "0\n1\n0\n1\n0\n0\n[\"2025\",\"2022\",\"2025 R2\"]\n[\"2019\",\"2019\",\"2022 R1\"]\n");
}

Test(capacity, a_standby_that_only_another_row_names_keeps_its_sizes)
{
    static const char table[] = "printf 'Recorder,Cameras,Hot standby,Video storage\\nA,9,S,RAID\\n"
                                "S,,,%s\\n' >t.csv; @ init design d.json --recorders t.csv >notes";
    expect_says(formatted(table, "big"), 2, "row 3, column D (Video storage)");
    expect_status(formatted(table, "1 TB"), 0);
    expect_is("jq -c '[.XProtect.Components[].VideoStorage // empty]' d.json", 0, "[\"1 TB\"]\n");
}

Test(capacity, advice_gives_no_common_size_to_standbys_that_need_different_ones)
{
#define ADVICE "@ assess e.json --list --width 900"
    expect_has(APART WITH("--standby-intake '100 Mbit/s'" LOSS) ADVICE, 0,
               "to what each needs, at most 960 Mbit/s");
    expect_lacks("rm d.json e.json; " SHARED WITH("--standby-intake '100 Mbit/s'" LOSS) ADVICE, 0,
                 "to 960 Mbit/s", "what each needs");
}

/* After a single failure, only the first standby of the pool takes over. */
Test(capacity, each_standby_of_a_pool_gets_the_disk_for_its_largest_server)
{
    expect_is(
        "printf 'Recorder,Cameras,Bit rate (Mbit/s),Role,Video storage\\nA,120,4,,\\nB,200,4,,\\n"
        "S,,,Standby,1 TB\\nT,,,Standby,2 TB\\n' >t.csv; "
        "@ init design d.json --recorders t.csv" LOSS " >notes; "
        "@ assess d.json --save e.json >o; "
        "jq -c '[.XProtect.Components[].VideoStorage // empty]' e.json",
        0, "[\"21 TB\",\"21 TB\"]\n");
}

Test(capacity, a_budget_that_is_too_small_for_all_standbys_enlarges_the_first)
{
    expect_status(
        TABLE("A,,120,4,,\\nB,,200,4,,\\nS,,,,,Standby\\nT,,,,,Standby\\n") WITH(
            "--standby-intake '100 Mbit/s' --target 'Recording=2m after a server failure'") "true",
        0);
#define FOR(budget)                                                                                \
    "@ assess e.json --years 100 --price standby-size=3000 --details --width 900 --budget " budget \
    " --save " budget ".json >o; "                                                                 \
    "jq -c '[.XProtect.Components[].MaxIntake // empty]' " budget ".json"
    expect_is(FOR("6000"), 0, "[\"960 Mbit/s\",\"960 Mbit/s\"]\n");
    expect_is(FOR("4000"), 0, "[\"960 Mbit/s\",\"100 Mbit/s\"]\n");
    expect_lacks("cat o", 0, "The other standbys stay too small", "out of reach");
}

Test(capacity, the_verdict_names_the_servers_that_miss_a_target_for_one_type_of_failure)
{
#define VERDICT(faults) "@ run e.json " faults " --runs 3 --quiet --width 900"
    expect_status(SHARED WITH("--standby-intake '100 Mbit/s' --target 'Recording=2m after a server "
                              "failure'" LOSS) "true",
                  0);
    expect_has(VERDICT("--fault 'PowerLoss B'"), 1,
               "Recording on B misses its target of 2 min (server failure)");
    expect_has(VERDICT("--fault 'PowerLoss A' --fault 'PowerLoss B after 5m'"), 1,
               "Recording on both servers misses its target of 2 min (server failure)");
}

Test(capacity, a_run_that_ends_before_the_disk_is_full_does_not_pass)
{
    expect_status(SHARED WITH("--standby-storage '1 TB'") "true", 0);
    expect_has("@ run e.json --fault 'PowerLoss B' --until 1h --width 300" LOSS, 4,
               "would fill the disk of its standby");
    expect_status("@ run e.json --fault 'PowerLoss B' --until 1h --target Recording=2m", 0);
}

Test(capacity, cards_hold_only_what_no_standby_has_recorded)
{
    expect_status(SHARED WITH("--standby-intake '600 Mbit/s' --edge-storage '64 GB'") "true", 0);
    expect_has(AWAY("10h") "@ run s.json --runs 1 --width 900", 0, "The cards hold 90");
}
