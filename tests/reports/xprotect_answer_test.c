/* What is said first of a run with XProtect, and why something happened. */
#include <criterion/criterion.h>
#include <string.h>

#include "language/language.h"
#include "reports/formats/terminal.h"
#include "reports/pictures/lanes.h"
#include "reports/run/report.h"
#include "reports/story/explain.h"
#include "reports/story/timeline.h"
#include "tests/reports/records.h"

/* ---- Explanations ---- */

Test(people, what_a_client_or_a_database_came_to_is_explained)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, failover, CS_LEN(failover));
    const struct cs_judgement judgement = {0};
    struct cs_text why = {0};
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 120);
    const struct cs_record *event = cs_explain_find(story, &judgement, "client/Log in=not working",
                                                    &why);
    cr_assert_not_null(event, "%s", why.bytes);
    cs_explain_text(&paper, story, event);
    cr_expect_str_eq(out.bytes, "00:00:10.000  #34     action a  PowerLoss node N1\n"
                                "00:00:10.000  #37     Log in    unavailable (the Management "
                                "Server does not respond)\n");
    cr_expect_eq(cs_explain_find(story, &judgement, "client/Log in=unavailable", &why), event);
    const struct cs_record *ended = cs_explain_find(story, &judgement, "client/Log in=available",
                                                    &why);
    cr_expect_eq(ended, cs_explain_find(story, &judgement, "client/Log in=working", &why));
    cr_assert_not_null(ended, "%s", why.bytes);
    cr_expect_eq(cs_explain_find(story, &judgement, "Log in=unavailable", &why), event);
    cr_expect_null(cs_explain_find(story, &judgement, "client/Log in=unavailble", &why));
    cr_expect_str_eq(why.bytes, "client/Log in has no state unavailble; did you mean unavailable?");
    why.length = 0;
    event = cs_explain_find(story, &judgement, "database/Surveillance=RECOVERING", &why);
    cr_assert_not_null(event, "%s", why.bytes);
    cr_expect_eq(event->seq, 46);
    event = cs_explain_find(story, &judgement, "component/Management Server=Running", &why);
    cr_assert_not_null(event, "%s", why.bytes);
    cr_expect_str_eq(event->subject, "component/Management Server on N2");
    cr_expect_null(cs_explain_find(story, &judgement, "database/Surveillance=SUSPECT", &why));
    cr_expect_str_eq(why.bytes,
                     "database/Surveillance was never SUSPECT in this run; its states were ONLINE, "
                     "OFFLINE and RECOVERING");
    cs_text_free(&why);
    cs_text_free(&out);
    cs_arena_free(arena);
}

/* ---- What IIS hosts ---- */

static const struct cs_record hosted[] = {
    BEGIN(),
    DECLARE("component/M", "cluster/C", "component"),
    DECLARE("component/IIS", "cluster/C", "component"),
    DECLARE("component/L", "cluster/C", "component"),
    DECLARE("component/M on N1", "component/M", "copy"),
    DECLARE("component/M on N2", "component/M", "copy"),
    DECLARE("component/IIS on N1", "component/IIS", "copy"),
    DECLARE("component/IIS on N2", "component/IIS", "copy"),
    DECLARE("component/L on N1", "component/L", "copy"),
    DECLARE("component/L on N2", "component/L", "copy"),
    SET_TEXT("component/M", "ComponentType", "Management Server"),
    LINK("component/M", "runs-as", "resource/M"),
    LINK("component/L", "runs-as", "resource/L"),
    LINK("component/M on N1", "on", "node/N1"),
    LINK("component/M on N2", "on", "node/N2"),
    LINK("component/IIS on N1", "on", "node/N1"),
    LINK("component/IIS on N2", "on", "node/N2"),
    LINK("component/L on N1", "on", "node/N1"),
    LINK("component/L on N2", "on", "node/N2"),
    FIRST("component/M on N1", "Running"),
    FIRST("component/M on N2", "Stopped"),
    FIRST("component/IIS on N1", "Running"),
    FIRST("component/IIS on N2", "Running"),
    FIRST("component/L on N1", "Running"),
    FIRST("component/L on N2", "Running"),
    ACTION(10000, "action/a", "Stop-Service", "component/IIS on N1"),
    STATE(10000, 1, "component/IIS on N1", "Running", "Stopped", "stop"),
    STATE(20000, 0, "component/IIS on N1", "Stopped", "Running", "started"),
    ACTION(30000, "action/b", "Stop-Service", "component/IIS on N2"),
    STATE(30000, 1, "component/IIS on N2", "Running", "Stopped", "stop"),
    STATE(40000, 0, "component/IIS on N2", "Stopped", "Running", "started"),
    ACTION(50000, "action/c", "PowerLoss", "node/N1"),
    {.t_us = 50000, .cause = 1, .kind = CS_KIND_FAULT, .subject = "host/N1", .what = "PowerLoss"},
    STATE(50000, 1, "component/M on N1", "Running", "Stopped", "stop"),
    STATE(50000, 2, "component/IIS on N1", "Running", "Stopped", "stop"),
    STATE(50000, 3, "component/L on N1", "Running", "Stopped", "stop"),
    STATE(60000, 4, "component/M on N2", "Stopped", "Starting", "start"),
    STATE(65000, 1, "component/M on N2", "Starting", "Running", "started"),
    END(90000),
};

Test(hosted, what_iis_hosts_is_away_when_it_is_on_the_node_that_serves)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, hosted, CS_LEN(hosted));
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 100);
    print_section(&paper, story, &nothing_judged, cs_doc_outages_section);
    cr_expect_str_eq(out.bytes, "\n"
                                "Outages by component\n"
                                "  XProtect components stopped or waiting\n"
                                "  Component  Total  Outages  Longest  When, and trigger\n"
                                "  M           15 s        1     15 s  00:00:50\xe2\x80\x93"
                                "00:01:05\xc2\xa0(3)\n"
                                "  IIS         20 s        2     10 s  00:00:10\xe2\x80\x93"
                                "00:00:20\xc2\xa0(1); 00:00:50\xe2\x80\x93"
                                "00:01:00\xc2\xa0(3)\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(hosted, that_it_stops_is_told_where_the_node_goes_on_and_people_notice)
{
    expect_timeline(hosted, CS_LEN(hosted), false, 0,
                    "00:00:10.000  action a      Stop-Service IIS on N1\n"
                    "00:00:10.000  IIS on N1     Running -> Stopped (stop)\n"
                    "00:00:20.000  IIS on N1     Stopped -> Running (started)\n"
                    "00:00:30.000  action b      Stop-Service IIS on N2\n"
                    "00:00:40.000  IIS on N2     Stopped -> Running (started)\n"
                    "00:00:50.000  N1 (Windows)  PowerLoss\n"
                    "00:01:05.000  M on N2       Starting -> Running (started)\n");
}

/* ---- What an answer must not leave out ---- */

Test(answer, of_many_outages_the_longest_and_the_one_that_lasts_are_shown)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("client/Log in", "cluster/C", "client"),
        WORKS("client/Log in", nullptr),
        ACTION(900, "action/a", "KillService", "resource/M"),
        STOPS(1000, 1, "client/Log in", "away"),
        SERVES(1100, 0, "client/Log in", nullptr),
        STOPS(2000, 3, "client/Log in", "away"),
        SERVES(2100, 0, "client/Log in", nullptr),
        STOPS(3000, 5, "client/Log in", "away"),
        SERVES(3100, 0, "client/Log in", nullptr),
        STOPS(4000, 7, "client/Log in", "away"),
        SERVES(4500, 0, "client/Log in", nullptr),
        STOPS(5000, 9, "client/Log in", "away"),
        END(5200),
    };
    expect_people(records, CS_LEN(records),
                  "\n"
                  "Test and result\n"
                  "  Test procedure\n"
                  "  (1) 00:00:01  M crashes\n"
                  "  Verification\n"
                  "\n"
                  "Outages by component\n"
                  "  Services affected when M crashes\n"
                  "  Component  Total  Outages  Longest  When\n"
                  "  Log in       1 s        5    0.5 s  00:00:01–00:00:01; 00:00:04–00:00:05; "
                  "from 00:00:05 until the end of the run; and 2 more\n");
}

Test(answer, the_last_reason_is_told_where_it_is_not_the_first)
{
    expect_people(
        reasons, CS_LEN(reasons),
        "\n"
        "Test and result\n"
        "  Test procedure\n"
        "  (1) 00:00:10  Role M is moved to another node (Move-ClusterGroup)\n"
        "  (2) 00:13:20  The address of \"Event Server\" under Registered Services is changed\n"
        "  Verification\n"
        "\n"
        "Outages by component\n"
        "  Services affected when role M is moved to another node\n"
        "  Component     Duration  When\n"
        "  Events     13 min 10 s  00:00:10–00:13:20\n"
        "  API        14 min 50 s  from 00:00:10 until the end of the run: its address does not "
        "lead to it\n"
        "  Logging    14 min 50 s  from 00:00:10 until the end of the run\n");
}

Test(people, a_reason_that_changes_neither_opens_nor_closes_an_outage)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, reasons, CS_LEN(reasons));
    const struct cs_outages *outages = cs_outages_find(story);
    const struct cs_served *events = served_of(outages, "client/Events");
    cr_assert_eq(events->n_outages, 1);
    cr_expect_eq(events->outages[0].from, 10 * CS_SECOND);
    cr_expect_eq(events->outages[0].to, 800 * CS_SECOND);
    cr_expect_eq(events->outages[0].began->seq, 9);
    cr_expect_eq(events->outages[0].ended->seq, 15);
    cr_expect(served_of(outages, "client/API")->outages[0].lasts);
    cs_arena_free(arena);
}

Test(people, a_reason_that_changes_is_told_and_explained)
{
    expect_timeline(
        reasons, CS_LEN(reasons), false, 0,
        "00:00:10.000  action a              Move-ClusterGroup role M\n"
        "00:00:10.000  Events, API, Logging  unavailable (the service is down)\n"
        "00:01:10.000  Events, API           still unavailable (its address does not lead to it)\n"
        "00:13:20.000  action b              Set-RegisteredService Event Server\n"
        "00:13:20.000  Events                available, served by N2\n");
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, reasons, CS_LEN(reasons));
    const struct cs_judgement judgement = {0};
    struct cs_text why = {0};
    const struct cs_record *last = cs_explain_find(story, &judgement, "client/API=not working",
                                                   &why);
    cr_assert_not_null(last, "%s", why.bytes);
    cr_expect_eq(last->seq, 13);
    cs_text_free(&why);
    cs_arena_free(arena);
}

Test(people, time_that_nothing_else_explains_went_into_what_was_missing)
{
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, reasons, CS_LEN(reasons));
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 120);
    print_section(&paper, story, &nothing_judged, cs_doc_phases_section);
    cr_expect_str_eq(out.bytes, "\n"
                                "Downtime by phase\n"
                                "  Events, 00:00:10\xe2\x80\x93"
                                "00:13:20, then served by N2\n"
                                "     Duration  Phase    Details                                   "
                                "                              Based on\n"
                                "        1 min  waiting  the service is down\n"
                                "  12 min 10 s  waiting  its address does not lead to it, until "
                                "the address of \"Event Server\"    duration set by the test\n"
                                "                        under Registered Services is changed\n"
                                "  13 min 10 s  total\n"
                                "\n"
                                "  API, from 00:00:10 until the end of the run\n"
                                "     Duration  Phase    Details                          Based\n"
                                "                                                         on\n"
                                "        1 min  waiting  the service is down\n"
                                "  13 min 50 s  ongoing  its address does not lead to it\n"
                                "  14 min 50 s  total\n"
                                "\n"
                                "  Logging, from 00:00:10 until the end of the run\n"
                                "     Duration  Phase    Details              Based\n"
                                "                                             on\n"
                                "  14 min 50 s  ongoing  the service is down\n"
                                "  14 min 50 s  total\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(answer, two_management_servers_and_actions_that_changed_nothing_are_told)
{
    expect_people(
        two_managers, CS_LEN(two_managers),
        "\n"
        "Test and result\n"
        "  Test procedure\n"
        "  (1) 00:00:01  The Server Configurator is run on N1 (http://M)\n"
        "  Verification\n"
        "  Important\n"
        "  Two Management Servers were active at the same time, from 00:00:02.000 to "
        "00:00:03.000.\n"
        "  Two Management Servers were active at the same time, from 00:00:04.000 to the end of "
        "the run (00:00:09.000).\n"
        "  On N1, the Server Configurator gives up: the cluster started a service that the Server "
        "Configurator had stopped.\n"
        "\n"
        "Outages by component\n"
        "  XProtect components stopped or waiting when the Server Configurator is run on N1\n"
        "  Component  Total  Outages  Longest  When\n"
        "  M          7.5 s        2      6 s  00:00:01–00:00:03; from 00:00:03 until the end of "
        "the run\n");
}

Test(answer, a_role_that_was_never_out_has_no_row)
{
    static const struct cs_record records[] = {
        BEGIN(),
        DECLARE("cluster/C", nullptr, "cluster"),
        DECLARE("group/G", "cluster/C", "group"),
        DECLARE("resource/S", "group/G", "Generic Service"),
        DECLARE("client/Log in", "cluster/C", "client"),
        WORKS("resource/S", "node/N1"),
        WORKS("client/Log in", "node/N1"),
        STOPS(1000, 0, "client/Log in", "away"),
        END(2000),
    };
    expect_people(records, CS_LEN(records) - 2,
                  "\n"
                  "Test and result\n"
                  "  Test procedure\n"
                  "  The run has no actions.\n"
                  "  Verification\n");
    expect_people(records, CS_LEN(records) - 1,
                  "\n"
                  "Test and result\n"
                  "  Test procedure\n"
                  "  The run has no actions.\n"
                  "  Verification\n"
                  "\n"
                  "Outages by component\n"
                  "  Services affected: Log in: unavailable (away)\n"
                  "  Component  Duration  When\n"
                  "  Log in          0 s  from 00:00:01 until the end of the run\n");
}

Test(verdicts, a_time_is_told_once_and_an_id_in_one_piece)
{
    static const struct cs_rule rule = {
        .id = "GUIDE-1", .title = "One is active", .source = "guide, page 5"};
    struct cs_rule_verdict rules[] = {{.rule = &rule,
                                       .verdict = CS_VERDICT_FAIL,
                                       .failed_t_us = 90 * CS_SECOND,
                                       .sentence = "2 are active at 00:01:30.000 (seq 7)"},
                                      {.rule = &rule,
                                       .verdict = CS_VERDICT_FAIL,
                                       .failed_t_us = 90 * CS_SECOND,
                                       .sentence = "2 are active (seq 7)"}};
    static const struct cs_record idle = {.kind = CS_KIND_NO_EFFECT,
                                          .subject = "action/start-the-management-server"};
    struct cs_no_effect_finding finding = {&idle, "it had no effect"};
    const struct cs_judgement judgement = {
        .rules = rules, .rule_count = 2, .no_effects = &finding, .no_effect_count = 1};
    struct cs_arena *arena = cs_arena_new(1 << 26);
    struct cs_story *story = story_of(arena, twice, CS_LEN(twice));
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 80);
    print_section(&paper, story, &judgement, cs_doc_verdicts_section);
    cr_expect_str_eq(
        out.bytes,
        "\n"
        "Expectations and rules\n"
        "  Expectations not met or undecided\n"
        "  Verdict  ID                           Expectation       Evidence\n"
        "  fail     start-the-management-server  it had no effect\n"
        "\n"
        "  Rules failed or undecided\n"
        "  Verdict  Rule     Documented outcome                             Source\n"
        "  fail     GUIDE-1  One is active: 2 are active at 00:01:30.000    guide, page 5\n"
        "                    (seq 7)\n"
        "  fail     GUIDE-1  One is active: at 00:01:30.000 2 are active    guide, page 5\n"
        "                    (seq 7)\n"
        "  0 more rules did not apply to this run.\n");
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(paper, a_word_that_is_too_wide_is_broken_after_a_hyphen)
{
    struct cs_text out = {0};
    struct cs_paper paper = paper_of(&out, 40);
    const struct cs_cell cells[] = {{"action start-the-server", 12, CS_INK_PLAIN},
                                    {"has no effect", 0, CS_INK_PLAIN}};
    cs_paper_row(&paper, 0, cells, CS_LEN(cells));
    cr_expect_str_eq(out.bytes, "action        has no effect\nstart-the-\nserver\n");
    cs_text_free(&out);
}
