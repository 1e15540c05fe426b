/* What a trace tells about databases, the parts of XProtect and the people who depend on them. */
#include <criterion/criterion.h>
#include <string.h>

#include "language/language.h"
#include "reports/formats/terminal.h"
#include "reports/pictures/lanes.h"
#include "reports/run/report.h"
#include "reports/story/explain.h"
#include "reports/story/timeline.h"
#include "tests/reports/records.h"

/* ---- Outages ---- */

Test(people, a_client_a_database_and_a_component_are_out_for_as_long_as_the_trace_says)
{
    static const struct {
        const char *id;
        size_t outages;
        cs_time total;
    } cases[] = {
        {"client/Log in", 1, 30000 * CS_MS},
        {"client/Live and playback", 0, 0},
        {"database/Surveillance", 1, 28250 * CS_MS},
        {"component/Management Server", 1, 30000 * CS_MS},
        {"component/Smart Client OPS1", 1, 34000 * CS_MS},
    };
    struct cs_arena *arena = cs_arena_new(1 << 26);
    const struct cs_outages *outages = cs_outages_find(story_of(arena, failover, CS_LEN(failover)));
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        const struct cs_served *served = served_of(outages, cases[i].id);
        cr_assert_not_null(served, "%s", cases[i].id);
        cr_expect(served->known, "%s", cases[i].id);
        cr_expect_eq(served->n_outages, cases[i].outages, "%s", cases[i].id);
        cr_expect_eq(served->total, cases[i].total, "%s", cases[i].id);
    }
    cr_expect_not(served_of(outages, "client/Reports")->known);
    cs_arena_free(arena);
}

Test(people, each_cause_is_told_once_and_what_was_lost_or_logged_stands_in_the_answer)
{
    expect_people(
        twice, CS_LEN(twice),
        "\n"
        "Test and result\n"
        "  Test procedure\n"
        "  (1) 00:00:01  The certificate is removed from N2\n"
        "  (2) 00:00:05  Database Surveillance is restored from its last backup "
        "(Restore-SqlDatabase)\n"
        "  Verification\n"
        "  Important\n"
        "  00:00:01.500 Idp.log on N2: Keyset does not exist [guide, page 23].\n"
        "  00:00:06.000 Data loss: 3 h 12 min of Surveillance, since the last backup.\n"
        "  00:00:06.000 Data loss: all of Surveillance.\n"
        "\n"
        "Outages by component\n"
        "  Services affected\n"
        "  Component  Total  Outages  Longest  When, and trigger\n"
        "  Log in       5 s        2      4 s  00:00:01–00:00:02\u00a0(1); from 00:00:05 "
        "until the end of the run\u00a0(2)\n"
        "  API        0.4 s        1    0.4 s  00:00:00–00:00:00: from the start\n"
        "\n"
        "  Databases unavailable when database Surveillance is restored from its last backup\n"
        "  Component     Duration  When\n"
        "  Surveillance       4 s  from 00:00:05 until the end of the run\n");
}

Test(people, a_component_is_away_while_none_of_its_copies_does_its_work)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, failover, CS_LEN(failover));
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 80);
    print_section(&paper, story, &nothing_judged, cs_doc_outages_section);
    cr_expect_str_eq(out.bytes,
                     "\n"
                     "Outages by component\n"
                     "  Services affected when N1 loses power\n"
                     "  Component  Duration  When\n"
                     "  Log in         30 s  00:00:10–00:00:40\n"
                     "\n"
                     "  Roles and services affected when N1 loses power\n"
                     "  Component     Duration  When\n"
                     "  role SQL          25 s  00:00:10\xe2\x80\x93"
                     "00:00:35\n"
                     "    SQL Server      25 s  00:00:10\xe2\x80\x93"
                     "00:00:35\n"
                     "\n"
                     "  Databases unavailable when N1 loses power\n"
                     "  Component     Duration  When\n"
                     "  Surveillance      28 s  00:00:10\xe2\x80\x93"
                     "00:00:38\n"
                     "\n"
                     "  XProtect components stopped or waiting when N1 loses power\n"
                     "  Component                           Duration  When\n"
                     "  Management Server                       30 s  00:00:10\xe2\x80\x93"
                     "00:00:40\n"
                     "  Smart Client OPS1 (no new log-ins)      34 s  00:00:10\xe2\x80\x93"
                     "00:00:44\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(people, the_answer_is_told_to_the_second_and_json_to_the_microsecond)
{
    static const struct {
        cs_time span;
        const char *text;
    } cases[] = {{0, "0 s"},
                 {999, "less than 1 ms"},
                 {76015640, "1 min 16 s"},
                 {76500000, "1 min 17 s"},
                 {3 * CS_SECOND, "3 s"}};
    const struct cs_story english = {.language = cs_language_find("en")};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_text out = {0};
        cs_story_short_span(&english, cases[i].span, &out);
        cr_expect_str_eq(out.bytes, cases[i].text);
        cs_text_free(&out);
    }
}

/* ---- Phases ---- */

Test(people, the_time_without_a_service_falls_into_what_it_rests_on)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, failover, CS_LEN(failover));
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 100);
    print_section(&paper, story, &nothing_judged, cs_doc_phases_section);
    cr_expect_str_eq(
        out.bytes,
        "\n"
        "Downtime by phase\n"
        "  Log in, 00:00:10\xe2\x80\x93"
        "00:00:40, then served by N2\n"
        "  Duration  Phase             Details                    Based on\n"
        "      20 s  detection         node N2 detects that its\n"
        "                              connection to N1 is\n"
        "                              closed\n"
        "     5.5 s  SQL Server start  SQL Server                 OnlineTime triangular(1s, 2s, "
        "9s) (assumed:\n"
        "                                                         X0)\n"
        "     1.3 s  analysis          database Surveillance      AnalysisTime triangular(1s, 2s, "
        "3s)\n"
        "                                                         (assumed: X0)\n"
        "       2 s  redo              database Surveillance,     RedoRate 50000 KB/s (assumed: "
        "X0); LogRate\n"
        "                              100000 KB of log           500 KB/s (assumed: X0)\n"
        "     1.8 s  reconnect         Management Server on N2    ReconnectTime triangular(1s, 2s, "
        "3s)\n"
        "                                                         (assumed: X0)\n"
        "      30 s  total\n"
        "\n"
        "  SQL, 00:00:10\xe2\x80\x93"
        "00:00:35, recovered on the same node\n"
        "  Duration  Phase  Details                            Based\n"
        "                                                      on\n"
        "      25 s         same as Log in until 00:00:35.000\n"
        "      25 s  total\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(people, steps_by_hand_are_pieces_of_an_outage)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, by_hand, CS_LEN(by_hand));
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 100);
    print_section(&paper, story, &nothing_judged, cs_doc_phases_section);
    cr_expect_str_eq(out.bytes,
                     "\n"
                     "Downtime by phase\n"
                     "  Mobile and web, 00:00:18\xe2\x80\x93"
                     "00:00:42, then served by MOB1\n"
                     "  Duration  Phase          Details                              Based on\n"
                     "      20 s  manual action  the Server Configurator applies the  takes 20 s "
                     "(assumed: guide, page 18)\n"
                     "                           change\n"
                     "       4 s  start          Mobile Server on MOB1                StartTime 4s "
                     "(assumed: X0)\n"
                     "      24 s  total\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}

/* ---- Timeline and words ---- */

Test(people, an_action_with_steps_reads_as_one_story)
{
    expect_timeline(by_hand, CS_LEN(by_hand), false, 0,
                    "00:00:10.000  action a               Configure-Server MOB1 (Windows)\n"
                    "00:00:10.000  action a               step 1: the Server Configurator stops "
                    "the services on the machine (8 s)\n"
                    "00:00:18.000  Mobile and web         unavailable (the service is down)\n"
                    "00:00:18.000  action a               step 2: the Server Configurator applies "
                    "the change (20 s)\n"
                    "00:00:42.000  Mobile Server on MOB1  Starting -> Running (started)\n"
                    "00:00:42.000  Mobile and web         available, served by MOB1\n"
                    "00:00:42.000  action a               has no effect: late\n");
}

Test(people, what_becomes_of_databases_and_components_is_told_in_plain_words)
{
    expect_timeline(
        failover, CS_LEN(failover), false, 0,
        "00:00:10.000  N1 (Windows)             PowerLoss\n"
        "00:00:10.000  SQL Server               is unavailable (its node is down)\n"
        "00:00:10.000  Log in                   unavailable (the Management Server does not "
        "respond)\n"
        "00:00:10.000  database Surveillance    ONLINE -> OFFLINE (instance-ended)\n"
        "00:00:10.000  Smart Client OPS1        Running -> Waiting (a dependency is unavailable)\n"
        "00:00:29.500  node N2                  detects that its connection to N1 is closed <- "
        "00:00:10.000 PowerLoss of N1\n"
        "00:00:29.500  SQL Server               Offline -> OnlinePending (bring-online)\n"
        "00:00:35.000  SQL Server               OnlinePending -> Online (call-done)\n"
        "00:00:35.000  database Surveillance    OFFLINE -> RECOVERING (instance-started)\n"
        "00:00:35.000  database Surveillance    recovery: analysis of the log, until 00:00:36.250\n"
        "00:00:35.500  Management Server on N2  Starting -> Waiting (started without its "
        "dependencies) <- 00:00:29.500 node N2 detects that its connection to N1 is closed\n"
        "00:00:36.250  database Surveillance    recovery: redo of 100000 KB of log, until "
        "00:00:38.250 <- 00:00:35.000\n"
        "00:00:38.250  database Surveillance    RECOVERING -> ONLINE (redone)\n"
        "00:00:40.000  Management Server on N2  Waiting -> Running (reconnected)\n"
        "00:00:40.000  Log in                   available, served by N2\n"
        "00:00:44.000  Smart Client OPS1        Waiting -> Running (reconnected) <- 00:00:40.000 "
        "Management Server on N2 Waiting -> Running (reconnected)\n");
}

Test(people, copies_that_stop_and_start_are_told_on_request)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("component/M", "cluster/C", "component"),
        DECLARE("component/M on N1", "component/M", "copy"),
        FIRST("component/M on N1", "Running"),
        STATE(1, 0, "component/M on N1", "Running", "Stopped", "stop"),
        STATE(2, 1, "component/M on N1", "Stopped", "Starting", "start"),
        STATE(3, 1, "component/M on N1", "Starting", "Failed", "started"),
        {.t_us = 3,
         .cause = 1,
         .kind = CS_KIND_LOG,
         .subject = "component/M on N1",
         .from = "Idp.log",
         .what = "certificate is not valid",
         .rule = "guide, page 23"},
        END(9),
    };
    expect_timeline(records, CS_LEN(records), false, 0,
                    "00:00:00.003  M on N1        Starting -> Failed (started)\n"
                    "00:00:00.003  Idp.log on N1  certificate is not valid [guide, page 23]\n");
    expect_timeline(records, CS_LEN(records), true, 4,
                    "00:00:00.001  M on N1        Running -> Stopped (stop)\n"
                    "00:00:00.002  M on N1        Stopped -> Starting (start)\n"
                    "00:00:00.003  M on N1        Starting -> Failed (started)\n"
                    "00:00:00.003  Idp.log on N1  certificate is not valid [guide, page 23]\n");
}

Test(people, names_are_as_short_as_they_can_be)
{
    static const struct {
        const char *subject, *who;
    } cases[] = {
        {"component/Smart Client OPS1 on OPS1", "Smart Client OPS1"},
        {"component/Management Server on Cluster2", "Management Server on Cluster2"},
        {"component/Event Server", "Event Server"},
        {"client/Log in", "Log in"},
        {"client/Recording, Recording Server REC1", "Recording on REC1"},
        {"client/Log in, Smart Client OPS2", "Log in at OPS2"},
        {"database/Surveillance", "database Surveillance"},
        {"computer/REC1", "REC1 (Windows)"},
        {"certificate/Cluster1", "certificate on Cluster1"},
        {"external/Cluster1", "external identity provider settings on Cluster1"},
        {"account/D\\sql", "account D\\sql"},
        {"monitoring/XProtect", "monitoring of XProtect"},
        {"registered/Event Server", "registered service Event Server"},
        {"instance/S", "instance S"},
        {"diagnostics/system", "sp_server_diagnostics system"},
    };
    const struct cs_story english = {.arena = cs_arena_new(1 << 20),
                                     .language = cs_language_find("en")};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_text out = {0};
        cs_story_who(&english, cases[i].subject, &out);
        cr_expect_str_eq(out.bytes, cases[i].who);
        cs_text_free(&out);
    }
    cs_arena_free(english.arena);
}

/* ---- Assumptions ---- */

static void expect_assumptions(const struct cs_record *records, size_t count, const char *want)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 100);
    print_section(&paper, story_of(arena, records, count), &nothing_judged, cs_doc_assumed_section);
    cr_expect_str_eq(out.bytes, want);
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(people, the_assumed_numbers_that_took_part_are_named_those_of_software_too)
{
    expect_assumptions(failover, CS_LEN(failover),
                       "\n"
                       "Assumptions\n"
                       "  The vendors do not publish these values, and the result depends on them. "
                       "Measure the most\n"
                       "    important ones on your system and enter them in the design.\n"
                       "  Setting        Value and source            Applies to\n"
                       "  OnlineTime     triangular(1s, 2s, 9s), X0  SQL Server\n"
                       "  AnalysisTime   triangular(1s, 2s, 3s), X0  database Surveillance\n"
                       "  RedoRate       50000 KB/s, X0              database Surveillance\n"
                       "  LogRate        500 KB/s, X0                database Surveillance\n"
                       "  StartTime      1m, X0                      Management Server\n"
                       "  ReconnectTime  triangular(1s, 2s, 3s), X0  Management Server\n"
                       "  ReconnectTime  5s, X0                      Smart Client OPS1\n"
                       "  ComponentType  Smart Client, X0            Smart Client OPS1\n"
                       "  TokenLifetime  4h, X0                      cluster C\n"
                       "  1 more assumed value was not used in this run.\n");
}

Test(people, how_long_a_step_takes_is_assumed)
{
    expect_assumptions(by_hand, CS_LEN(by_hand),
                       "\n"
                       "Assumptions\n"
                       "  The vendors do not publish these values, and the result depends on them. "
                       "Measure the most\n"
                       "    important ones on your system and enter them in the design.\n"
                       "  Setting    Value and source                                              "
                       "            Applies to\n"
                       "  StartTime  4s, X0                                                        "
                       "            Mobile Server\n"
                       "  step       the Server Configurator stops the services on the machine: 8 "
                       "s, guide,    action a\n"
                       "             page 18\n"
                       "  step       the Server Configurator applies the change: 20 s, guide, page "
                       "18          action a\n"
                       "  0 more assumed values were not used in this run.\n");
}

Test(people, a_step_that_takes_what_the_database_says_is_not_listed_beside_it)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("database/D", "instance/S", "database"),
        SET_TEXT("database/D", "BackupTime", "1m"),
        ACTION(1000, "action/a", "Backup-SqlDatabase", "database/D"),
        {.t_us = 1000,
         .cause = 1,
         .kind = CS_KIND_STEP,
         .subject = "action/a",
         .what = "the backup is written",
         .value = 60 * CS_SECOND,
         .has_value = true,
         .rule = "BackupTime of the database; guide, pages 11, 24"},
        WAIT(1000, 2, "database/D", "backup", nullptr, 61000),
        END(70000),
    };
    expect_assumptions(records, CS_LEN(records),
                       "\n"
                       "Assumptions\n"
                       "  The vendors do not publish these values, and the result depends on them. "
                       "Measure the most\n"
                       "    important ones on your system and enter them in the design.\n"
                       "  Setting     Value and  Applies to\n"
                       "              source\n"
                       "  BackupTime  1m, X0     database D\n"
                       "  0 more assumed values were not used in this run.\n");
}

/* ---- The whole report ---- */

Test(people, no_line_of_the_report_is_wider_than_asked_for)
{
    static const unsigned widths[] = {20, 40, 60, 80, 200};
    static const struct {
        const struct cs_record *records;
        size_t count;
    } tales[] = {{failover, CS_LEN(failover)}, {twice, CS_LEN(twice)}, {by_hand, CS_LEN(by_hand)}};
    const struct cs_judgement judgement = {0};
    for (size_t i = 0; i < CS_LEN(tales) * CS_LEN(widths); i++) {
        unsigned width = widths[i % CS_LEN(widths)];
        struct cs_arena *arena = cs_arena_new(1 << 26);
        struct cs_text out = {0};
        struct cs_paper paper = paper_of(&out, width);
        const struct cs_report_options options = {.detail = CS_DETAIL_NORMAL};
        cs_report_text(
            &paper,
            story_of(arena, tales[i / CS_LEN(widths)].records, tales[i / CS_LEN(widths)].count),
            &judgement, &options);
        char *rest = out.bytes;
        for (char *line = strsep(&rest, "\n"); line != nullptr; line = strsep(&rest, "\n")) {
            size_t end = strlen(line);
            cr_expect(cs_paper_columns(line) <= width, "%u: \"%s\"", width, line);
            cr_expect(end == 0 || line[end - 1] != ' ', "%u: \"%s\"", width, line);
        }
        cs_text_free(&out);
        cs_arena_free(arena);
    }
}

Test(people, the_report_begins_with_what_there_is)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("node/N1", "cluster/C", "node"),
        DECLARE("computer/REC1", "cluster/C", "computer"),
        DECLARE("instance/S", "computer/REC1", "instance"),
        DECLARE("database/Surveillance", "instance/S", "database"),
        DECLARE("database/Logs", "instance/S", "database"),
        SET_TEXT("instance/S", "Edition", "Standard"),
        SET_TEXT("instance/S", "Version", "2016"),
        SET_TEXT("cluster/C", "Product", "XProtect Corporate 2022 R1"),
        END(9),
    };
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 100);
    print_section(&paper, story_of(arena, records, CS_LEN(records)), &nothing_judged,
                  cs_doc_design_section);
    cr_expect_str_eq(out.bytes,
                     "\n"
                     "Design\n"
                     "  Cluster           C\n"
                     "  Nodes             N1\n"
                     "  Computers         REC1\n"
                     "  SQL Server        2016 Standard (assumed), instance S: Surveillance, Logs\n"
                     "  VMS               XProtect Corporate 2022 R1 (assumed)\n"
                     "  Random seed       0x1\n"
                     "  Simulated period  0.009 s\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}
