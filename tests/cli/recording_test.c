/* Hot standbys, failover groups, cameras and Edge Storage, from the design to every result. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"

#define CASINO        CS_SOURCE_DIR "/scenarios/designs/casino.json"
#define SCENE(name)   CS_SOURCE_DIR "/scenarios/xprotect/xp-" name ".json"
#define RUN(file)     "@ run " file " --runs 1 --width 1000"
#define LOSES(name)   RUN(CASINO) " --fault 'PowerLoss " name "'"
#define SET(change)   " --set 'XProtect." change "'"
#define REC(number)   "Components[Recording Server REC" number "]"
#define FOREC(number) "Failover Recording Server FOREC" number
#define INIT          "@ init design d.json --force --template xprotect "
#define SERVER_LIMIT  " --target 'Recording=data loss 60s after a server failure'"

Test(recording, a_contradiction_gets_one_error)
{
    static const struct {
        const char *command, *message;
    } rows[] = {
#define REFUSED(changes, message) {"@ check " CASINO changes, message}
        REFUSED(SET("FailoverGroups[Group A].Servers[+]=" FOREC("1")),
                "is in failover group \"Group A\", so it cannot be a hot standby."),
        REFUSED(SET("FailoverGroups[Group A].Servers[+]=" FOREC("3")),
                "A server can be in only one group"),
        REFUSED(SET("FailoverGroups[Group A].Servers[+]=" FOREC("2")), "is listed twice."),
        REFUSED(SET("FailoverGroups[Group A].Servers[+]=Recording Server REC2"),
                "is not a Failover Recording Server."),
        REFUSED(SET(REC("1") ".PrimaryFailoverGroup=Group A"),
                "either a hot standby or failover groups"),
        REFUSED(SET(REC("1") ".HotStandby=FOREC1"), "Did you mean \"" FOREC("1") "\"?"),
        REFUSED(SET(REC("1") ".HotStandby=true"), "the name of a Failover Recording Server"),
        REFUSED(SET(REC("2") ".PrimaryFailoverGroup=null"), "requires a primary one"),
        REFUSED(SET(REC("2") ".SecondaryFailoverGroup=Group A"), "is also the primary"),
        REFUSED(SET(REC("2") ".PrimaryFailoverGroup=Grup A"), "Did you mean \"Group A\"?"),
        REFUSED(SET(REC("2") ".PrimaryFailoverGroup=null")
                    SET(REC("2") ".SecondaryFailoverGroup=null")
                        SET(REC("2") ".HotStandby=" FOREC("1")),
                "is already the hot standby of Recording Server REC1"),
        REFUSED(SET("Components[" FOREC("1") "].StandsInFor=Recording Server REC2"),
                "so it cannot stand in for"),
        REFUSED(SET("Components[" FOREC("2") "].StandsInFor=Recording Server REC2"),
                "that use this group"),
        REFUSED(SET("FailoverGroups[Group A].Servers=[]")
                    SET("Components[" FOREC("2") "].StandsInFor=Recording Server REC1"),
                "has \"HotStandby\", so no other server stands in for it"),
        REFUSED(SET("Components[" FOREC("2") "].Cameras=3"), "Only a Recording Server can have"),
        REFUSED(SET("EdgeStorage=true"), "the time that a camera's card holds"),
        REFUSED(" --set 'Targets={Recording:{DataLossAfter:Node}}'", "requires a limit"),
#undef REFUSED
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct outcome *outcome = shell(rows[i].command);
        const char *first = strstr(outcome->err, "$.");
        cr_expect_eq(outcome->status, 2, "%s", rows[i].command);
        cr_expect_not_null(strstr(outcome->err, rows[i].message), "%s: %s", rows[i].command,
                           outcome->err);
        cr_expect(first != nullptr && strstr(first, "\n") != nullptr &&
                      strstr(strstr(first, "\n"), ": $.") == nullptr,
                  "%s", outcome->err);
        free(outcome);
    }
}

Test(recording, results_name_cameras_and_areas)
{
    expect_has(LOSES("REC1"), 0,
               "Recording is interrupted for 340 of 1,200 cameras (Gaming floor).");
    expect_has(RUN(SCENE("failover-groups")), 0,
               "has not resumed for 100 of 1,200 cameras (Perimeter).");
    expect_has(RUN(SCENE("edge-storage")), 0, "interrupted for all 1,200 cameras.");
    expect_has(RUN(CASINO) " --fault 'PullCable REC2'", 0,
               "Video from 220 of 1,200 cameras (Cage)");
    expect_has(LOSES("REC1") SET(REC("2") ".Cameras=null"), 0,
               "so results name no cameras or areas");
    expect_lacks(LOSES("REC1") SET(REC("2") ".Cameras=null"), 0, "Video from 1 of 6 servers",
                 "0 cameras");
    expect_has(INIT
               "--recording-servers 2 --cameras 100 && @ weak-points d.json --width 400 --details",
               0, "Recording on 1 of 2 servers (50 of 100 cameras)");
    expect_has(INIT
               "--recording-servers 2 --cameras 101 && @ weak-points d.json --width 400 --details",
               0, "(up to 51 of 101 cameras)");
}

Test(recording, operators_find_a_hot_standby_only_through_the_management_server)
{
    expect_has(RUN(SCENE("hot-standby")) " --until 19m", 4, "Video from 540 of 1,200 cameras");
    expect_has(RUN(SCENE("hot-standby")) " --until 19m", 4,
               "interrupted for 540 of 1,200 cameras (Gaming floor and Hotel)");
    expect_has(RUN(SCENE("hot-standby")), 0, "Video from up to 540 of 1,200 cameras");
}

Test(recording, a_standby_hands_back_after_the_management_server_has_changed_its_subnet)
{
    expect_has(INIT
               "--sites 2 --hot-standbys 1 && @ run d.json --runs 10 --width 900 --fault "
               "'PowerLoss REC1' --fault 'PowerLoss N1 after 5s' --fault 'PowerOn REC1 after 30s'",
               0, "All services work again");
}

Test(recording, an_isolated_host_answers_no_poll)
{
    expect_has(INIT "--hosts 2 --standby-pool 1 && " RUN(
                   "d.json") " --set 'Computers[REC1].FaultDomain=HOST2' --fault 'CutLink HOST2'",
               0, "still recorded by a failover recording server (FOREC1)");
}

Test(recording, lost_video_is_the_outage_less_edge_storage)
{
    expect_has(RUN(SCENE("edge-storage")), 0, "fills the gap afterwards, so no video is lost.");
    expect_has(RUN(SCENE("edge-storage")) SET("EdgeStorage=15m"), 1, "lose up to 5 min of video.");
    expect_has(RUN(SCENE("edge-storage")) SET("EdgeStorage=15m"), 1, "Missed by 5 min");
    expect_has(RUN(SCENE("edge-storage"))
                   SET("EdgeStorage=15m") " --target 'Recording=data loss 5m'",
               0, "Met");
    expect_has(RUN(SCENE("edge-storage")) SET(REC("4") ".EdgeStorage=0s"), 1,
               "Recording on REC4: 20 min of data lost");
    expect_has(INIT "--edge-storage 7d && " RUN(
                   "d.json") " --fault SitePower --target 'Recording=data loss 1m'",
               1, "assumed to lose power with the site");
    expect_has(INIT "--sites 2 --edge-storage 7d && " RUN("d.json") " --fault 'FailDomain Site A'",
               0, "Edge Storage holds the missing video");
}

Test(recording, a_limit_can_be_for_some_failures)
{
    expect_has(LOSES("REC1") SERVER_LIMIT, 0, "data loss after a server failure");
    expect_has(LOSES("REC1") " --target 'Recording=data loss 5s after a server failure'", 1,
               "FAILED");
    expect_has(RUN(SCENE("edge-storage"))
                   SET("EdgeStorage=null") " --set Targets=null" SERVER_LIMIT,
               0, "Not tested");
    expect_has(RUN(SCENE("edge-storage"))
                   SET("EdgeStorage=null") " --target 'Recording=data loss 60s "
                                           "after a server or network failure'",
               1, "FAILED");
    expect_has(INIT SERVER_LIMIT
               " && " RUN("d.json") " --fault SitePower --target 'Recording=data loss 60s'",
               1, "FAILED");
    expect_has(LOSES("REC1") " --target 'Recording=5s after a server failure'", 1, "FAILED");
    expect_has(LOSES("REC1") " --target 'Recording=5s after a storage failure'", 0, "Not tested");
}

Test(recording, weak_points_judges_lost_video)
{
#define JUDGED "&& @ weak-points d.json --width 400" SERVER_LIMIT
    expect_has(INIT JUDGED, 1, "can lose footage until somebody intervenes");
    expect_has(INIT "--standby-pool 1 " JUDGED, 1, "of footage, and the limit is 1 min");
    expect_has(INIT "--hot-standbys 1 " JUDGED, 0, "of footage after a server failure.");
    expect_has(INIT "--standby-pool 1 --edge-storage 2m " JUDGED, 0,
               "loses no footage after a server failure.");
#undef JUDGED
}

Test(recording, a_campaign_counts_lost_video)
{
#define YEARS "@ campaign d.json --years 50 --require-targets --width 400" SERVER_LIMIT
    expect_has(INIT "&& " YEARS, 1, "Missed");
    expect_has(INIT "--edge-storage 30d && " YEARS, 0, "Met");
    expect_has(INIT
               "--edge-storage 30d && @ campaign d.json --years 200 --require-targets --target "
               "'Recording=data loss 60s'",
               1, "Missed");
#undef YEARS
}

Test(recording, assess_finds_the_cheapest_protection)
{
#define ASSESS "&& @ assess d.json --years 20 --width 400 --price standby=6000 "
    expect_has(INIT "--recording-servers 2 --cameras 300" SERVER_LIMIT ASSESS
                    "--price edge-storage=25",
               1, "With 1 change for 7,500, it is met.");
    expect_has(INIT "--recording-servers 2 --cameras 300" SERVER_LIMIT ASSESS
                    "--price edge-storage=50",
               1, "With 1 change for 12,000, it is met.");
    /* The server of the group becomes a hot standby, so only one is bought. */
    expect_has(INIT
               "--recording-servers 2 --standby-pool 1 --failover-groups" SERVER_LIMIT ASSESS
               "--forbid edge-storage --save e.json; @ check e.json && grep -c HotStandby e.json",
               0, "With 1 change for 6,000, it is met.");
    expect_has(INIT "--recording-servers 3 --cameras 60" SERVER_LIMIT ASSESS
                    "--price edge-storage=25" SET(REC("1") ".Cameras=900"),
               1, "With 2 changes for 7,000, it is met.");
    /* The server with cards gives up the pool. */
    expect_has(INIT "--recording-servers 2 --cameras 40 --standby-pool 1" SERVER_LIMIT ASSESS
                    "--price edge-storage=25" SET(REC("1") ".Cameras=900"),
               1, "With 2 changes for 500, it is met.");
#undef ASSESS
}

Test(recording, an_element_of_a_list_can_be_replaced)
{
    expect_has(RUN(SCENE("secondary-group"))
                   SET("FailoverGroups[Group A]={Name:Group A,Servers:[]}"),
               1, "FAILED");
}

Test(recording, new_standbys_join_a_group)
{
    expect_has("@ run " CASINO " --fault 'FailDomain Room B' --width 1000 --details", 0,
               "].Servers[+]=" FOREC("6"));
}

Test(recording, a_campaign_counts_cameras)
{
#define YEARS "@ campaign d.json --years 50 --width 400" SERVER_LIMIT
    expect_lacks(INIT "--recording-servers 2 --cameras 300 && " YEARS, 1,
                 "More: ", "is without recording");
    expect_has(INIT "--recording-servers 3 --cameras 300 --hot-standbys 2 && " YEARS SET(
                   REC("3") ".Area=Hotel"),
               1, "for 100 of 300 cameras (Hotel).");
    expect_has(INIT "--recording-servers 3 --hot-standbys 2 && " YEARS, 1,
               "Recording on REC3 (worst of 3)");
#undef YEARS
}

Test(recording, assess_warns_if_the_years_are_too_few)
{
    expect_has(INIT "--hot-standbys 1" SERVER_LIMIT " && @ assess d.json --years 2 --width 400", 0,
               "The simulated years are too few for rare failures");
}

Test(recording, a_saved_design_has_no_emptied_groups)
{
    expect_is(INIT "--standby-pool 1 --failover-groups" SERVER_LIMIT
                   " && @ assess d.json --years 20 --forbid edge-storage --save e.json >/dev/null;"
                   " grep -q HotStandby e.json && echo groups: $(grep -c FailoverGroup e.json)",
              0, "groups: 0\n");
}

#define FEW                                                                                        \
    " --forbid witness --forbid controller --forbid mirror --forbid switch --forbid monitoring "   \
    "--forbid node --forbid stay"
#define MIXED                                                                                      \
    INIT "--recording-servers 4 --cameras 400 --hot-standbys 1 --standby-pool 1" SERVER_LIMIT " &" \
         "& "
#define UNEVEN SET(REC("1") ".Cameras=300") SET(REC("4") ".EdgeStorage=2h")

Test(recording, cards_are_bought_only_where_the_protection_falls_short)
{
    struct outcome *outcome = shell(MIXED
                                    "@ assess d.json --years 20 --width 400 --details --price "
                                    "standby=9000 --price edge-storage=10" FEW UNEVEN);
    static const char *const texts[] = {
        "each of 200 cameras, those on REC2, REC3",
        "misses its limit narrowly",
        "Largest loss in",
        "Hot standby FOREC1",
        "Cold standby; Edge Storage for 5 d",
        "A takeover by a cold standby is assumed to take 16 s to 1 min 15 s"};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        cr_expect_not_null(strstr(outcome->out, texts[i]), "%s: %s", texts[i], outcome->out);
    }
    free(outcome);
}

Test(recording, a_row_counts_the_cameras_of_its_own_servers)
{
    expect_is(MIXED
              "@ weak-points d.json --single-only --details --width 400" UNEVEN
              " | grep -A3 'hardware failure (REC2' | grep -o '(.. *.* of 600 cameras)' | head -1",
              0, "(100 of 600 cameras)\n");
}

Test(recording, a_site_failure_does_not_hide_the_way_to_meet_the_rest)
{
    expect_has(INIT "--recording-servers 2 && @ assess d.json --years 2 --width 400 --target "
                    "'Recording=data loss 60s' --forbid edge-storage" FEW,
               1, "it is met except after a network or site failure.");
}

Test(recording, a_limit_of_zero_is_zero)
{
    expect_has(INIT
               "&& @ assess d.json --years 2 --width 400 --target 'Recording=data loss 0s after a "
               "server failure'" FEW,
               1, "(data loss up to 0 s of footage");
}

Test(recording, an_assessment_has_one_figure_for_the_worst_server)
{
    expect_is(MIXED "@ assess d.json --years 100 --report a.md" FEW UNEVEN " --json | jq -r "
                    "'.summary.start.figures[0]' >figure; grep -c \"^| Recording (worst of 4) | "
                    "\\*\\*$(cat figure)\" a.md",
              0, "1\n");
}

#define PRICED " --years 20 --width 400 --price standby=6000 --price edge-storage=25" FEW

Test(recording, cards_for_a_small_server_free_its_standby_for_a_large_one)
{
    expect_has(INIT
               "--recording-servers 3 --cameras 60 --hot-standbys 1 --standby-pool 1" SERVER_LIMIT
               " && @ assess d.json" PRICED SET(REC("2") ".Cameras=500") SET(REC("3") ".Cameras=90")
                   SET(REC("3") ".EdgeStorage=2h"),
               1, "for 500, it is met");
}

Test(recording, one_of_two_cold_standbys_becomes_hot_for_the_only_short_limit)
{
    expect_has(INIT
               "--recording-servers 3 --cameras 1200 --standby-pool 2 && @ assess d.json" PRICED
               " --target 'Recording on REC2=data loss 30s after a server failure'",
               1, "Use an existing standby as a hot standby for REC2");
}

#define CAMERA_ROOM                                                                                \
    INIT "--rooms 2 --switches 1 --camera-network --recording-servers 2 --hot-standbys 2 "         \
         "--cameras 100 --edge-storage 1h && " RUN("d.json") " --fault 'PowerLoss Room A' "        \
                                                             "--target 'Recording=data loss 60s'"

Test(recording, advice_says_when_it_meets_a_limit_for_lost_video)
{
    expect_lacks(CAMERA_ROOM " --runs 2", 1, "This run then meets all targets.", "still missed");
}

Test(recording, a_standby_that_fails_later_is_named)
{
    struct outcome *outcome = shell(INIT "--recording-servers 2 --hot-standbys 2 && " RUN(
        "d.json") " --fault 'PowerLoss REC1' --fault 'PowerLoss FOREC1 after 5m'");
    cr_expect_not_null(strstr(outcome->out, "FOREC1 had taken over, but failed too."), "%s",
                       outcome->out);
    cr_expect_null(strstr(outcome->out, "operators end up without"), "%s", outcome->out);
    free(outcome);
}
