/* Video stays on a standby until it is merged, and each link has one budget. Every expected value
 * is calculated by hand in the comment above it. */
#include <criterion/criterion.h>

#include "tests/cli/support.h"

/* Each server sends 50 × 8 = 400 Mbit/s, which is 0.18 TB an hour. A merge moves 0.09 TB an hour.
 */
#define DESIGN                                                                                     \
    "@ init design d.json --template xprotect --recording-servers 2 --standby-pool 1 --cameras "   \
    "100 "                                                                                         \
    "--bit-rate '8 Mbit/s' --standby-storage '5.4 TB' --merge-rate '200 Mbit/s' "                  \
    "--target 'Recording=data loss 10m' >o; "
#define AT(time, verb, server)                                                                     \
    "{\"at\":\"" time "\",\"do\":\"" verb "\",\"computer\":\"" server "\"}"
#define FIRST AT("1m", "PowerLoss", "REC1") "," AT("20h", "PowerOn", "REC1") ","
#define RUN(actions)                                                                               \
    DESIGN "echo '{\"design\":\"d.json\",\"until\":\"9d\",\"actions\":[" actions "]}' >s.json; "   \
           "@ run s.json --runs 1 --width 900"

Test(video_ledger, a_second_takeover_adds_to_what_is_not_merged)
{
    /* After 20 h the standby holds 3.6 TB, and 2 h later 3.42 TB. It then gains 0.09 TB an hour, so
     * it is full after 22 h. In the other 8 h of 30, it overwrites 0.72 TB, which are 4 h of REC1.
     * It needs 3.42 + 30 × 0.09 = 6.12 TB, and 6.13 with the minutes in which REC2 starts. */
    expect_has(RUN(FIRST AT("22h", "PowerLoss", "REC2") "," AT("52h", "PowerOn", "REC2")), 1,
               "Recording on REC1: 4 h", "6.13 TB of disk");
}

Test(video_ledger, a_merge_stops_while_the_standby_is_away)
{
    /* 3.6 TB take 40 h, and the standby is away for 10 h more. */
    expect_has(RUN(FIRST AT("21h", "PowerLoss", "FOREC1") "," AT("31h", "PowerOn", "FOREC1")), 0,
               "The merge takes 50 h");
    expect_has(
        "sed -i 's/PowerOn\",\"computer\":\"FOREC1/PowerLoss\",\"computer\":\"REC2/' s.json; "
        "@ run s.json --runs 1 --width 900",
        1, "The merge stands still");
}

Test(video_ledger, a_restart_keeps_the_video)
{
    /* 20 h less the minutes of two takeovers: 3.59 TB. */
    expect_has(RUN(FIRST AT("10h", "Restart-Computer", "FOREC1")), 0, "3.59 TB of disk");
}

Test(video_ledger, a_standby_that_is_cut_off_writes_nothing)
{
    /* 20 h less the 10 h without a cable: 1.8 TB. */
    expect_has(
        RUN(FIRST
            "{\"at\":\"5h\",\"do\":\"PullCable\",\"network\":\"Public\",\"computer\":\"FOREC1\"},"
            "{\"at\":\"15h\",\"do\":\"PlugCable\",\"network\":\"Public\",\"computer\":\"FOREC1\"}"),
        1, "1.8 TB of disk");
}

Test(video_ledger, a_standby_loses_its_video_with_its_storage)
{
    /* 10 h after the return, 5 of the 20 h are merged. */
    expect_has(RUN(FIRST "{\"at\":\"30h\",\"do\":\"FailVideoStorage\","
                         "\"component\":\"Failover Recording Server FOREC1\"}"),
               1, "FOREC1 loses 15 h");
    expect_lacks("@ run s.json --runs 1 --width 900", 1, "FOREC1 loses", "The merge takes");
    /* The 2 h before the failure are destroyed, and the 2 h until the repair aren't recorded. */
    expect_has(
        "sed -i "
        "'s/\"30h\"\\(.*\\)\"FailVideoStorage\"\\(.*}\\)]/\"121m\"\\1\"FailVideoStorage\"\\2,"
        "{\"at\":\"241m\"\\1\"RepairVideoStorage\"\\2]/' s.json; "
        "@ run s.json --runs 1 --width 900 --set Targets=null --target 'Recording=data loss 3h'",
        1, "3 h 59 min of data lost");
}

#define CARDS(bandwidth)                                                                           \
    "@ init design d.json --force --template xprotect --sites 2 --cameras 25 --bit-rate '4 "       \
    "Mbit/s' "                                                                                     \
    "--edge-storage 10h --bandwidth '" bandwidth "' --target 'Recording=data loss 0s' >o; "        \
    "@ run d.json --runs 1 --set 'XProtect.Components[Recording Server REC1].CameraSite=Site B' "  \
    "--fault 'CutLink Site A Site B' --fault 'MendLink Site A Site B after 8h' --width 900"

Test(video_ledger, cards_count_as_far_as_they_can_be_fetched)
{
    /* Live video takes 100 Mbit/s. With 150, half of a card's 10 h is fetched, and 3 of 8 h are
     * lost. */
    expect_has(CARDS("90 Mbit/s"), 1, "8 h of data lost", "never ends");
    expect_has(CARDS("150 Mbit/s"), 1, "3 h of data lost", "only 5 h");
    expect_has(CARDS("200 Mbit/s"), 0, "no video is lost");
}

Test(video_ledger, a_card_is_sized_for_the_longest_gap)
{
    /* The longest repair takes 2 d, in which 4 Mbit/s are 86.4 GB, whatever card there is. */
    expect_is(
        "for it in 32 260; do @ init design --template xprotect --cameras 50 --bit-rate 4Mbps "
        "--failover-recording-servers 0 --edge-storage ${it}GB >d.json; "
        "@ assess d.json --years 5 --json --forbid standby --forbid edge-storage | "
        "jq -c '.capacity.card_bytes | [.needed, .given | . / 1e9 | floor]'; done",
        0, "[86,32]\n[86,260]\n");
}

#define OVER_LINK(bandwidth)                                                                       \
    " --set 'FaultDomains[Site B].Bandwidth=" bandwidth "' "                                       \
    "--set 'SqlServer.Databases[AppData].LogRate=5000' --width 900"
#define REPLICA(bandwidth) " d.json" OVER_LINK(bandwidth)

Test(video_ledger, a_replica_that_falls_behind_meets_no_limit)
{
    /* The log is 5,000 KB/s = 40 Mbit/s. A link of 50 leaves 10, so a pause of 1 h takes 4 h. */
    expect_status("@ init design d.json --recovery-site --target 'SQL Server=data loss 1h after a "
                  "site failure'",
                  0);
    expect_has("@ assess --years 20" REPLICA("30 Mbit/s"), 1, "falls behind without end",
               "to 48 Mbit/s");
    expect_has("echo '{\"design\":\"d.json\",\"until\":\"1h\",\"actions\":["
               "{\"at\":\"1m\",\"do\":\"FailDomain\",\"domain\":\"Site A\"},"
               "{\"at\":\"5m\",\"do\":\"Start-ClusterNode\",\"node\":\"N3\",\"forceQuorum\":true},"
               "{\"at\":\"9m\",\"do\":\"Switch-SqlAvailabilityGroup\",\"group\":\"SQL Server\","
               "\"allowDataLoss\":true}]}' >s.json; @ run s.json" OVER_LINK("30 Mbit/s"),
               1, "falls behind without end", "Data loss: all of AppData");
    expect_has("@ check --strict" REPLICA("30 Mbit/s"), 1,
               "can carry 30 Mbit/s, but the log of the databases needs 40 Mbit/s");
    expect_has("@ assess --years 20" REPLICA("50 Mbit/s"), 0, "The lag of the replica is assumed");
    expect_is("@ assess --years 20 --json" REPLICA(
                  "50 Mbit/s") " | jq '.capacity.links[1].catchUp_us / 36e8'",
              0, "4\n");
    /* A second database without log takes none of the 10 Mbit/s. */
    expect_is("@ assess --years 20 --json --set "
              "'SqlServer.Databases[+]={\"Name\":\"Idle\",\"LogRate\":0}' "
              "--set 'SqlServer.AvailabilityGroups[0].Databases[+]=Idle'" REPLICA(
                  "50 Mbit/s") " | jq '.capacity.links[1].catchUp_us / 36e8'",
              0, "4\n");
}

Test(video_ledger, a_wider_link_also_cures_a_limit_of_log_in)
{
    expect_has(
        "@ init design d.json --template xprotect --recovery-site --target "
        "'Log in=data loss 1m after a site failure' >o; @ assess d.json --years 20 --width 900 "
        "--set 'FaultDomains[Site B].Bandwidth=10 Mbit/s'",
        1, "Widen the link");
}

Test(video_ledger, what_is_not_known_is_not_met)
{
    expect_has("printf 'Recorder,Cameras,Bit rate,Role,Max intake\\nA,10,4 "
               "Mbit/s,,\\nB,90,,,\\nS,,,Standby,100 Mbit/s\\n' "
               ">t.csv; @ init design d.json --recorders t.csv --target 'Recording=2m after a "
               "server failure'",
               0, "have a bit rate: B.");
    expect_has("@ assess d.json --years 20 --report r.md >o; s=$?; cat r.md; exit $s", 4,
               "B has no bit rate");
    expect_has("@ weak-points d.json --single-only", 4, "undecided");
    expect_has("@ run d.json --runs 1 --fault 'PowerLoss B' --width 900", 4, "has no bit rate");
    expect_status("@ run d.json --runs 1 --fault 'PowerLoss A'", 0);
    expect_has("@ run d.json --runs 1 --fault 'PowerLoss A' --fault 'PowerOn A after 1h' --fault "
               "'PowerLoss B after 1h' "
               "--set Targets=null --target 'Recording on A=data loss 5m' --width 900",
               4, "What S needs is undecided");
    expect_lacks(
        "@ campaign d.json --years 20 --set Targets=null --target Recording=99% --width 900", 4,
        "ndecided", "targets met");
    expect_lacks("@ campaign d.json --years 20 --width 900", 4, "bit rate", "BackupInterval");
}

Test(video_ledger, a_link_has_no_size_while_a_takeover_over_it_has_no_bit_rate)
{
    expect_is("printf 'Recorder,Cameras,Bit rate,Role,Site\\nA,50,4 "
              "Mbit/s,,N\\nB,80,,,N\\nS,,,Standby,W\\n' "
              ">t.csv; @ init design d.json --recorders t.csv >o; "
              "@ assess d.json --years 5 --json --forbid standby | jq -c "
              "'[.capacity.links[].bandwidth_bps]'",
              0, "[null,null]\n");
}

#define SHARED(more)                                                                               \
    " d.json --set 'XProtect.Components[Recording Server REC1].CameraSite=Site B' --width "        \
    "900 " more

Test(video_ledger, no_verdict_rests_on_a_link_that_may_not_suffice)
{
    /* REC1 is in Site A, and its 50 cameras in Site B send 200 Mbit/s over 150. */
    expect_status(
        "@ init design d.json --template xprotect --sites 2 --recording-servers 2 --cameras 100 "
        "--bit-rate '4 Mbit/s' --bandwidth '150 Mbit/s'",
        0);
    expect_has("@ campaign --years 20" SHARED("--target Recording=99%"), 4,
               "does not fit its link");
    expect_has("@ run --runs 1 --fault 'PowerLoss N2'" SHARED("--target Recording=5m"), 4,
               "does not fit its link");
    expect_has("@ assess --years 20" SHARED(
                   "--set XProtect.BitRate=null --set "
                   "'XProtect.Components[Recording Server REC2].BitRate=4 Mbit/s' --set "
                   "'XProtect.Components[Recording Server REC2].CameraSite=Site A'"),
               0, "REC1 has no bit rate");
    /* 60,000 KB/s are more than the SendRate of 50,000. */
    expect_has(
        "@ init design e.json --recovery-site >o; @ assess e.json --years 20 --width 900 --set "
        "'SqlServer.Databases[AppData].LogRate=60000' --target 'SQL Server=data loss 1h after a "
        "site failure'",
        1, "falls behind without end");
}

Test(video_ledger, sizes_are_checked_and_have_a_reserve)
{
    /* 400 Mbit/s with 20 % are 480, and with 50 % 600. Two days are 8.64 TB, which take 96 h. */
    expect_has(DESIGN
               "@ check d.json --strict --width 900 --set "
               "'XProtect.Components[Failover Recording Server FOREC1].MaxIntake=300 Mbit/s'",
               1, "FOREC1 can take 300 Mbit/s, but REC1 sends 400 Mbit/s");
    expect_is("for r in 20% 50%; do @ assess d.json --years 5 --set Targets=null --set Reserve=$r "
              "--json | "
              "jq -c '.capacity.standbys[0] | [.intake_bps.toOrder / 1e6, .merge_us / 36e8]'; done",
              0, "[480,96]\n[600,96]\n");
}
