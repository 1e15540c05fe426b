/* A run with XProtect as data and as lanes; outages that nobody missed, and those that nobody saw.
 */
#include <criterion/criterion.h>
#include <string.h>

#include "language/english/report.h"
#include "language/language.h"
#include "reports/formats/terminal.h"
#include "reports/pictures/lanes.h"
#include "reports/run/report.h"
#include "reports/story/explain.h"
#include "reports/story/timeline.h"
#include "tests/reports/records.h"

/* ---- JSON ---- */

Test(people, json_has_clients_losses_logs_and_steps)
{
    static const struct {
        const struct cs_record *records;
        size_t count;
        const char *text;
    } cases[] = {
        {failover, CS_LEN(failover),
         "{\"id\":\"client/Log in\",\"type\":\"client\",\"total_us\":30000000,\"longest_us\":"
         "30000000,\"outages\":[{\"from_us\":10000000,\"to_us\":40000000,\"lasts\":false,\"cause\":"
         "\"PowerLoss of N1\",\"cause_seq\":35,"},
        {reasons, CS_LEN(reasons),
         "\"cause\":\"Move-ClusterGroup M\",\"cause_seq\":8,\"lastReason\":\"its address does not "
         "lead to it\","},
        {failover, CS_LEN(failover),
         "{\"from_us\":36250000,\"to_us\":38250000,\"phase\":\"redo\",\"text\":\"database "
         "Surveillance, 100000 KB of log\",\"basis\":\"RedoRate 50000 KB/s (assumed: X0); LogRate "
         "500 KB/s (assumed: X0)\",\"parallel\":false}"},
        {twice, CS_LEN(twice),
         "\"losses\":[{\"t_us\":6000000,\"seq\":18,\"subject\":\"database/"
         "Surveillance\",\"what\":\"since the last backup\",\"lost_us\":11520000000,\"source\":"
         "null}"},
        {twice, CS_LEN(twice),
         "{\"t_us\":1500000,\"seq\":12,\"subject\":\"component/Identity Provider on "
         "N2\",\"log\":\"Idp.log\",\"what\":\"Keyset does not exist\",\"source\":\"guide, page "
         "23\"}"},
        {two_managers, CS_LEN(two_managers),
         "\"notices\":[{\"kind\":\"to-know\",\"text\":\"Two Management Servers were active at the "
         "same time, from 00:00:02.000 to 00:00:03.000\",\"seq\":0}"},
        {by_hand, CS_LEN(by_hand),
         "{\"property\":\"the Server Configurator applies the change\",\"step\":true,\"value\":"
         "20000000,\"source\":\"guide, page 18\",\"subjects\":[\"action/a\"]}"},
    };
    const struct cs_judgement judgement = {0};
    const struct cs_report_options options = {.detail = CS_DETAIL_NORMAL};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_arena *arena = cs_arena_new(1 << 26);
        struct cs_text out = {0};
        cs_report_json(&out, story_of(arena, cases[i].records, cases[i].count), &judgement,
                       &options);
        cr_expect_not_null(strstr(out.bytes, cases[i].text), "case %zu: %s", i, out.bytes);
        cr_expect_null(strstr(out.bytes, "client/Reports\",\"type"));
        cs_text_free(&out);
        cs_arena_free(arena);
    }
}

/* ---- Lanes ---- */

/* The lane's bars: "Online 10 monitoring paused! 20 …", each with the time at which it ends; ! is
 * calm, !! bad. */
static void check_lane(const struct cs_lanes *lanes, const char *id, const char *expected)
{
    static const char *const signs[CS_TONES] = {[CS_TONE_GOOD] = "",
                                                [CS_TONE_PENDING] = "~",
                                                [CS_TONE_BAD] = "!!",
                                                [CS_TONE_OFF] = "-",
                                                [CS_TONE_CALM] = "!"};
    struct cs_text text = {0};
    for (size_t i = 0; i < lanes->count; i++) {
        const struct cs_lane *lane = &lanes->list[i];
        for (size_t j = 0; strcmp(lane->id, id) == 0 && j < lane->count; j++) {
            const struct cs_bar *bar = &lane->bars[j];
            cr_expect(bar->seq > 0 && (j == 0 || bar->seq > bar[-1].seq), "%s %zu", id, j);
            cs_text_printf(&text, "%s%s%s %d", j == 0 ? "" : ", ", bar->state, signs[bar->tone],
                           (int)(bar->to / CS_MS));
        }
    }
    cr_expect_str_eq(text.bytes, expected, "%s: %s", id, text.bytes);
    cs_text_free(&text);
}

/* The cluster says Online while its monitoring is paused; OFFLINE is at rest or an outage; a part
 * that waits may work on: what people find decides what a bar looks like. */
Test(lanes, bars_say_what_people_find)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("group/R", "cluster/C", "group"),
        DECLARE("resource/S", "group/R", "Generic Service"),
        DECLARE("resource/IP", "group/R", "IP Address"),
        DECLARE("database/D", "cluster/C", "database"),
        DECLARE("component/Rec", "cluster/C", "component"),
        DECLARE("component/Rec on M", "component/Rec", "copy"),
        DECLARE("component/Web", "cluster/C", "component"),
        DECLARE("component/Web on A", "component/Web", "copy"),
        DECLARE("component/Web on B", "component/Web", "copy"),
        DECLARE("client/Recording", "component/Rec", "client"),
        DECLARE("client/Pages", "component/Web", "client"),
        FIRST("group/R", "Online"),
        FIRST("resource/S", "Online"),
        FIRST("resource/IP", "Online"),
        FIRST("monitoring/R", "Active"),
        FIRST("database/D", "ONLINE"),
        FIRST("component/Rec on M", "Running"),
        FIRST("component/Web on A", "Running"),
        FIRST("component/Web on B", "Stopped"),
        WORKS("resource/S", "node/A"),
        WORKS("resource/IP", "node/A"),
        WORKS("client/Recording", "computer/M"),
        WORKS("client/Pages", "node/A"),
        STATE(10, 0, "monitoring/R", "Active", "Paused", "Suspend-Monitoring"),
        STOPS(20, 0, "resource/S", "stopped"),
        STATE(20, 1, "database/D", "ONLINE", "OFFLINE", "stop"),
        STATE(20, 2, "component/Rec on M", "Running", "Waiting", "need-lost"),
        STATE(20, 3, "component/Web on A", "Running", "Stopped", "stop"),
        STOPS(20, 1, "client/Pages", "the service does not work"),
        SERVES(30, 0, "resource/S", "node/A"),
        STATE(30, 1, "database/D", "OFFLINE", "ONLINE", "start"),
        STATE(30, 2, "component/Rec on M", "Waiting", "Running", "back"),
        STATE(30, 3, "component/Web on B", "Stopped", "Running", "start"),
        SERVES(30, 1, "client/Pages", "node/B"),
        STATE(40, 0, "monitoring/R", "Paused", "Active", "Resume-Monitoring"),
        END(60),
    };
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    const struct cs_story *story = story_of(arena, records, CS_LEN(records));
    const struct cs_lanes *lanes = cs_lanes_make(story, cs_outages_find(story));
    check_lane(lanes, "group/R",
               "Online 10, monitoring paused! 20, stopped manually!! 30, monitoring paused! 40, "
               "Online 60");
    check_lane(lanes, "resource/S", "Online 20, stopped manually!! 30, Online 60");
    check_lane(lanes, "resource/IP", "Online 60");
    check_lane(lanes, "database/D", "ONLINE 20, OFFLINE!! 30, ONLINE 60");
    check_lane(lanes, "component/Rec on M", "Running 20, working independently! 30, Running 60");
    check_lane(lanes, "component/Web on A", "Running 20, Stopped!! 30, Stopped- 60");
    check_lane(lanes, "component/Web on B", "Stopped- 30, Running 60");
    cs_arena_free(arena);
}

/* ---- What a report must say of a run that nobody can repeat ---- */

static const struct cs_words *words_with(const struct cs_document *document, const char *begin)
{
    for (size_t i = 0; i < document->count; i++) {
        for (size_t j = 0; j < document->blocks[i].n_words; j++) {
            if (strncmp(document->blocks[i].words[j].text, begin, strlen(begin)) == 0) {
                return &document->blocks[i].words[j];
            }
        }
    }
    return nullptr;
}

/* The guide asks for it, and Windows does not have it. */
Test(answer, a_pause_that_windows_does_not_have_is_no_plain_success)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("group/R", "cluster/C", "group"),
        DECLARE("resource/S", "group/R", "Generic Service"),
        FIRST("group/R", "Online"),
        FIRST("resource/S", "Online"),
        WORKS("resource/S", "node/A"),
        ACTION(10, "action/a", "Suspend-Monitoring", "group/R"),
        STOPS(20, 1, "resource/S", "stopped"),
        SERVES(30, 0, "resource/S", "node/A"),
        ACTION(40, "action/b", "Move-ClusterGroup", "group/R"),
        END(60),
    };
    static const struct cs_judgement judgement = {.exit_status = 0};
    for (size_t left_out = 0; left_out <= 1; left_out++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
        struct cs_record some[CS_LEN(records)];
        memcpy(some, records, sizeof some);
        if (left_out == 1) {
            some[7].what = "Stop-ClusterGroup";
        }
        struct cs_story *story = story_of(arena, some, CS_LEN(some));
        const struct cs_cover cover = {.language = cs_language_find("en"), .is_full = true};
        const struct cs_report report = cs_report_make(story, &judgement, &cover, "");
        const struct cs_document *document = cs_document_make(&report);
        cr_expect_eq(cs_doc_answer_of(&report).text,
                     left_out == 0 ? CS_T_ANSWER_PASS_NO_COMMAND : CS_T_ANSWER_PASS);
        cr_expect_eq(words_with(document, "Milestone's guide asks you to pause") != nullptr,
                     left_out == 0);
        /* Only what an administrator can type stands like a command. */
        const struct cs_words *first = words_with(document, "(1) ");
        cr_expect_str_eq(first[0].text, "(1) 0:00");
        cr_expect_str_eq(first[1].text, left_out == 0
                                            ? "Cluster control and monitoring of role R are paused"
                                            : "Role R is taken offline (Stop-ClusterGroup)");
        cr_expect_str_eq(first[2].text, "(2) 0:00");
        cr_expect_str_eq(first[3].text, "Role R is moved to another node (Move-ClusterGroup)");
        cs_arena_free(arena);
    }
}

/* A disk that fails is out itself, and not only what stands on it; one that is taken offline with
 * its role is not. */
Test(outages, a_disk_that_failed_is_among_them)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("group/R", "cluster/C", "group"),
        DECLARE("resource/Disk 1", "group/R", "Physical Disk"),
        DECLARE("resource/Disk 2", "group/R", "Physical Disk"),
        DECLARE("resource/S", "group/R", "Generic Service"),
        FIRST("resource/Disk 1", "Online"),
        FIRST("resource/Disk 2", "Online"),
        FIRST("resource/S", "Online"),
        STATE(1000, 0, "resource/Disk 1", "Online", "Failed", "failure"),
        STATE(1000, 1, "resource/Disk 2", "Online", "Offline", "offline"),
        STATE(1000, 2, "resource/S", "Online", "Offline", "offline"),
        STATE(3000, 0, "resource/Disk 1", "Failed", "Online", "online"),
        STATE(4000, 0, "resource/Disk 2", "Offline", "Online", "online"),
        STATE(5000, 0, "resource/S", "Offline", "Online", "online"),
        END(9000),
    };
    static const char *const names[] = {"R", "Disk 1", "S"};
    static const cs_time spans[] = {4000, 2000, 4000};
    struct cs_arena *arena = cs_arena_new((size_t)1 << 20);
    const struct cs_outages *outages = cs_outages_find(story_of(arena, records, CS_LEN(records)));
    cr_assert_eq(outages->count, CS_LEN(names));
    for (size_t i = 0; i < outages->count; i++) {
        cr_expect_str_eq(outages->served[i].told->name, names[i]);
        cr_expect_eq(outages->served[i].total, spans[i] * CS_MS, "%s", names[i]);
    }
    cs_arena_free(arena);
}

/* An expectation "always Online" holds of what the cluster believes. */
Test(outages, what_the_cluster_did_not_see_is_said)
{
    struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("group/R", "cluster/C", "group"),
        DECLARE("resource/S", "group/R", "Generic Service"),
        DECLARE("client/Log in", "cluster/C", "client"),
        FIRST("group/R", "Online"),
        FIRST("resource/S", "Online"),
        WORKS("resource/S", "node/A"),
        WORKS("client/Log in", "node/A"),
        STOPS(2000, 0, "resource/S", "hung"),
        SERVES(3000, 0, "resource/S", "node/A"),
        STATE(5000, 0, "group/R", "Online", "Failed", "failure"),
        END(9000),
    };
    static const struct cs_judgement judgement = {.exit_status = 0};
    for (int seen = 0; seen <= 1; seen++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
        if (seen == 0) {
            records[CS_LEN(records) - 2].subject = "group/other";
        } else {
            records[CS_LEN(records) - 2].subject = "group/R";
        }
        struct cs_story *story = story_of(arena, records, CS_LEN(records));
        const struct cs_cover cover = {.language = cs_language_find("en"), .is_full = true};
        const struct cs_report report = cs_report_make(story, &judgement, &cover, "");
        cr_expect_eq(words_with(cs_document_make(&report),
                                "The cluster did not detect the outage") != nullptr,
                     seen == 0);
        cs_arena_free(arena);
    }
}

/* Who waits for the cluster to try again should know that nobody has to. */
#define GIVEN_UP(at, id)                                                                           \
    {.t_us = (at),                                                                                 \
     .kind = CS_KIND_COUNT,                                                                        \
     .subject = (id),                                                                              \
     .from = "1",                                                                                  \
     .to = "refused",                                                                              \
     .what = "FailoverThreshold",                                                                  \
     .value = 1,                                                                                   \
     .has_value = true}
#define LOST(at, id) {.t_us = (at), .kind = CS_KIND_LOSS, .subject = (id), .what = "everything"}
#define IDLE(at, because, id, why)                                                                 \
    {.t_us = (at),                                                                                 \
     .cause = (because),                                                                           \
     .kind = CS_KIND_NO_EFFECT,                                                                    \
     .subject = (id),                                                                              \
     .what = (why),                                                                                \
     .to = "allowed"}

Test(answer, what_is_said_of_several_things_is_one_notice)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("group/R", "cluster/C", "group"),
        DECLARE("group/Q", "cluster/C", "group"),
        DECLARE("resource/D", "group/R", "Physical Disk"),
        GIVEN_UP(2000, "group/R"),
        WAIT(2000, 0, "resource/D", "RetryPeriodOnFailure", nullptr, 9),
        GIVEN_UP(3000, "group/Q"),
        GIVEN_UP(4000, "group/R"),
        WAIT(4000, 0, "resource/D", "RetryPeriodOnFailure", nullptr, 9),
        LOST(5000, "database/A"),
        LOST(5000, "database/B"),
        LOST(6000, "database/B"),
        ACTION(7000, "action/a", "Start-ClusterGroup", "group/R"),
        IDLE(7000, 1, "action/a", "the role exists"),
        ACTION(7000, "action/b", "Start-ClusterGroup", "group/Q"),
        IDLE(7000, 1, "action/b", "the role exists"),
        END(9000),
    };
    static const char *const want[] = {
        "00:00:05.000 Data loss: all of A, B",
        "00:00:06.000 Data loss: all of B",
        "00:00:02.000 (2 times) R: the cluster stopped trying after 1 failover (FailoverThreshold: "
        "1 in 0 hours). It retries automatically later; a manual start as soon as the fault is "
        "fixed restores service sooner",
        "00:00:03.000 Q: the cluster stopped trying after 1 failover (FailoverThreshold: 1 in 0 "
        "hours). It does not retry: a manual start is necessary as soon as the fault is "
        "fixed",
        "Role R, Q is brought online, but this has no effect: the role already exists",
    };
    struct cs_arena *arena = cs_arena_new(1 << 26);
    const struct cs_story *story = story_of(arena, records, CS_LEN(records));
    const struct cs_notices *found = cs_notices_find(story, cs_outages_find(story));
    cr_assert_eq(found->count, CS_LEN(want), "%zu", found->count);
    for (size_t i = 0; i < found->count; i++) {
        cr_expect_str_eq(found->list[i].text, want[i]);
    }
    cs_arena_free(arena);
}

/* The options of an action say what else it is about; so does its fault. */
Test(answer, a_sentence_names_all_that_an_action_is_about)
{
    static const struct {
        const char *verb, *of, *options, *text;
    } cases[] = {
        {"FailPath", "disk/D", "for N1", "N1 no longer sees disk D"},
        {"FailPath", "disk/D", nullptr, "one node no longer sees disk D"},
        {"LoseOneWay", "network/P", "from N1, to N2", "network P loses all traffic from N1 to N2"},
        {"SplitNetwork", "network/P", "N1 | N2, N3", "network P is partitioned (N1 | N2, N3)"},
        {"LosePackets", "network/P", "5000", "network P loses 0.5 % of the heartbeats"},
        {"LosePackets", "network/P", "0", "network P delivers all heartbeats again"},
        {"Move-ClusterGroup", "group/R", "N2", "role R is moved to N2"},
        {"Set-Property", "cluster/C", "QuorumType=2", "QuorumType of C is set to 2"},
        {"Suspend-ClusterNode", "node/N1", "drain, to N2", "N1 is drained and paused"},
        {"Suspend-ClusterNode", "node/N1", nullptr, "N1 is paused"},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_record records[] = {
            BEGIN(),
            ACTION(1000, "action/a", cases[i].verb, cases[i].of),
            {.t_us = 1000,
             .cause = 1,
             .kind = CS_KIND_FAULT,
             .subject = cases[i].of,
             .what = cases[i].verb},
            END(9000),
        };
        records[1].to = cases[i].options;
        struct cs_arena *arena = cs_arena_new(1 << 26);
        const struct cs_story *story = story_of(arena, records, CS_LEN(records));
        for (size_t record = 1; record <= 2; record++) {
            struct cs_text out = {0};
            cs_action_words(story, &story->trace->records[record], &out);
            cr_expect_str_eq(out.bytes, cases[i].text);
            cs_text_free(&out);
        }
        cs_arena_free(arena);
    }
}

Test(answer, a_role_that_the_cluster_gave_up_is_told)
{
    struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("group/R", "cluster/C", "group"),
        DECLARE("client/Log in", "cluster/C", "client"),
        SET_VALUE("group/R", "FailoverPeriod", 6),
        WORKS("client/Log in", "node/A"),
        {.t_us = 2000,
         .kind = CS_KIND_COUNT,
         .subject = "group/R",
         .from = "2",
         .to = "refused",
         .what = "FailoverThreshold",
         .value = 2,
         .has_value = true},
        END(9000),
    };
    expect_people(
        records, CS_LEN(records),
        "\n"
        "Test and result\n"
        "  Test procedure\n"
        "  The run has no actions.\n"
        "  Verification\n"
        "  Important\n"
        "  00:00:02.000 R: the cluster stopped trying after 2 failovers (FailoverThreshold: 2 in 6 "
        "hours). It does not retry: a manual start is necessary as soon as the fault is fixed.\n");
    records[CS_LEN(records) - 2].to = "allowed";
    expect_people(records, CS_LEN(records),
                  "\n"
                  "Test and result\n"
                  "  Test procedure\n"
                  "  The run has no actions.\n"
                  "  Verification\n");
}

/* A recording server records without the others, and a Smart Client goes on showing video: the
 * first is missed by nobody, the second only in part. */
Test(outages, parts_that_people_miss_and_parts_that_they_do_not)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("component/REC", "cluster/C", "component"),
        DECLARE("component/REC on R", "component/REC", "copy"),
        DECLARE("component/OPS", "cluster/C", "component"),
        DECLARE("component/OPS on O", "component/OPS", "copy"),
        DECLARE("client/Recording", "component/REC", "client"),
        DECLARE("client/Log in", "component/OPS", "client"),
        DECLARE("client/Live", "component/OPS", "client"),
        SET_TEXT("component/REC", "ComponentType", "Recording Server"),
        SET_TEXT("component/OPS", "ComponentType", "Smart Client"),
        FIRST("component/REC on R", "Running"),
        FIRST("component/OPS on O", "Running"),
        WORKS("client/Recording", nullptr),
        WORKS("client/Log in", nullptr),
        WORKS("client/Live", nullptr),
        STATE(1000, 0, "component/REC on R", "Running", "Waiting", "need-lost"),
        STATE(1000, 0, "component/OPS on O", "Running", "Waiting", "need-lost"),
        STOPS(1000, 0, "client/Log in", "away"),
        STATE(3000, 0, "component/REC on R", "Waiting", "Running", "back"),
        STATE(3000, 0, "component/OPS on O", "Waiting", "Running", "back"),
        SERVES(3000, 0, "client/Log in", nullptr),
        END(9000),
    };
    static const struct {
        const char *name;
        bool works_on, partial;
    } wants[] = {{"REC", true, false}, {"OPS", false, true}, {"Log in", false, false}};
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    struct cs_story *story = story_of(arena, records, CS_LEN(records));
    const struct cs_outages *outages = cs_outages_find(story);
    size_t found = 0;
    for (size_t i = 0; i < outages->count * CS_LEN(wants); i++) {
        const struct cs_served *served = &outages->served[i / CS_LEN(wants)];
        const size_t j = i % CS_LEN(wants);
        if (strcmp(served->told->name, wants[j].name) == 0) {
            cr_assert_eq(served->n_outages, 1);
            cr_expect_eq(cs_outage_works_on(outages, served, served->outages), wants[j].works_on);
            cr_expect_eq(cs_outage_is_partial(outages, served, served->outages), wants[j].partial);
            found++;
        }
    }
    cr_expect_eq(found, CS_LEN(wants));
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 120);
    print_section(&paper, story, &nothing_judged, cs_doc_outages_section);
    cr_expect_str_eq(
        out.bytes,
        "\n"
        "Outages by component\n"
        "  Services affected: Log in: unavailable (away)\n"
        "  Component  Duration  When\n"
        "  Log in          2 s  00:00:01–00:00:03\n"
        "\n"
        "  XProtect components stopped or waiting: OPS on O Running -> Waiting (a dependency is "
        "unavailable)\n"
        "  Component             Duration  When\n"
        "  OPS (no new log-ins)       2 s  00:00:01–00:00:03\n"
        "  Recording continued without the Management Server: REC.\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}

/* What a component needs is known of recording servers alone. */
Test(outages, a_component_that_nobody_missed_was_interrupted_without_effect)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("component/REC", "cluster/C", "component"),
        DECLARE("component/REC on R", "component/REC", "copy"),
        DECLARE("client/Recording", "component/REC", "client"),
        SET_TEXT("component/REC", "ComponentType", "Recording Server"),
        FIRST("component/REC on R", "Running"),
        WORKS("client/Recording", nullptr),
        STATE(1000, 0, "component/REC on R", "Running", "Stopped", "stopped"),
        STATE(3000, 0, "component/REC on R", "Stopped", "Running", "started"),
        END(9000),
    };
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    struct cs_story *story = story_of(arena, records, CS_LEN(records));
    const struct cs_cover cover = {.language = cs_language_find("en"), .is_full = true};
    const struct cs_report report = cs_report_make(story, &nothing_judged, &cover, "");
    cr_expect_str_eq(cs_doc_worked_on(&report), "Interrupted with no effect on users: REC.");
    cs_arena_free(arena);
}
