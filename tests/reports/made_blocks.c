#include "tests/reports/made_blocks.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/report.h"
#include "reports/run/report.h"

static void add(struct cs_document *document, const char *text, enum cs_ink ink)
{
    cs_doc_add(document, text, ink, 0);
}

static void section(struct cs_document *document, const char *id, enum cs_fixed_text title,
                    const char *note)
{
    cs_doc_section(document, id, title);
    cs_doc_set_more(document, note);
}

/* ---- The first page ---- */

static void add_targets(struct cs_document *document, const char *service)
{
    static const struct cs_column columns[] = {{"Service", CS_ALIGN_START, 0},
                                               {"Target", CS_ALIGN_END, 0},
                                               {"Downtime", CS_ALIGN_END, 0},
                                               {"Range", CS_ALIGN_START, 3},
                                               {"Result", CS_ALIGN_START, 0}};
    static const struct cs_gauge_tick ticks[] = {
        {0.02, "0"}, {0.34, "4 h"}, {0.66, "8 h"}, {0.98, "12 h"}};
    static const struct cs_gauge wide = {CS_GAUGE_RANGE, 0.3, 0.2, 0.8, 0.5, false, false};
    static const struct cs_gauge missed = {CS_GAUGE_RANGE, 0.7, 0.6, 0.95, 0.1, true, false};
    static const struct cs_gauge alone = {CS_GAUGE_RANGE, 0.02, 0.02, 0.02, -1, false, false};
    section(document, "targets", CS_T_TARGET, "Downtime per year");
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    cs_doc_set_ticks(document, ticks, CS_LEN(ticks));
    add(document, service, CS_INK_BOLD);
    add(document, "1 h", CS_INK_BOLD);
    add(document, "8 h 10 min", CS_INK_BOLD);
    add(document, "7 h to 11 h 30 min", CS_INK_PLAIN);
    cs_doc_set_gauge(document, &missed);
    add(document, "\xe2\x9c\x95 Missed by 7 h 10 min", CS_INK_BAD);
    add(document, "Log-in", CS_INK_PLAIN);
    cs_doc_set_more(document, "with a password");
    add(document, "6 h", CS_INK_PLAIN);
    add(document, "3 h 20 min", CS_INK_BOLD);
    add(document, "2 h to 9 h 30 min", CS_INK_PLAIN);
    cs_doc_set_gauge(document, &wide);
    add(document, "\xe2\x9c\x93 Met", CS_INK_GOOD);
    cs_doc_set_more(document, ", uncertain");
    add(document, "Recording", CS_INK_PLAIN);
    add(document, "", CS_INK_PLAIN);
    add(document, "0 s", CS_INK_BOLD);
    add(document, "none", CS_INK_PLAIN);
    cs_doc_set_gauge(document, &alone);
    add(document, "", CS_INK_PLAIN);
    cs_doc_text(document, CS_INK_FAINT, "No target: API, reports.");
}

static void add_causes(struct cs_document *document, const char *service)
{
    static const struct cs_column columns[] = {{"Cause", CS_ALIGN_START, 0},
                                               {"Downtime per year", CS_ALIGN_START, 3}};
    static const struct cs_gauge bars[] = {{CS_GAUGE_BAR, 0.6, 0, 0, -1, false, false},
                                           {CS_GAUGE_BAR, 0.25, 0, 0, -1, false, true},
                                           {CS_GAUGE_BAR, 0, 0, 0, -1, true, false}};
    static const char *const names[] = {"Storage fails", "Network fails", "Other causes"};
    static const char *const times[] = {"2 h 24 min", "1 h", "0 s"};
    section(document, "causes", CS_T_OUTAGES, service);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < CS_LEN(bars); i++) {
        add(document, names[i], CS_INK_PLAIN);
        add(document, times[i], CS_INK_BOLD);
        cs_doc_set_gauge(document, &bars[i]);
    }
}

static void add_designs(struct cs_document *document, const char *service)
{
    static const struct cs_column columns[] = {{"Service", CS_ALIGN_START, 0},
                                               {"Design A and B", CS_ALIGN_START, 3},
                                               {"B saves", CS_ALIGN_END, 0}};
    static const struct cs_gauge_tick ticks[] = {{0, "0"}, {0.5, "3 h"}, {1, "6 h"}};
    static const struct cs_gauge less = {CS_GAUGE_PAIR, 0.3, 0, 0, 0.8, false, false};
    static const struct cs_gauge same = {CS_GAUGE_PAIR, 0.5, 0, 0, 0.5, false, false};
    section(document, "designs", CS_T_DESIGN, nullptr);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    cs_doc_set_ticks(document, ticks, CS_LEN(ticks));
    add(document, service, CS_INK_PLAIN);
    add(document, "4 h 48 min and 1 h 48 min", CS_INK_PLAIN);
    cs_doc_set_gauge(document, &less);
    add(document, "3 h", CS_INK_BOLD);
    add(document, "Recording", CS_INK_PLAIN);
    add(document, "3 h and 3 h", CS_INK_PLAIN);
    cs_doc_set_gauge(document, &same);
    add(document, "No difference", CS_INK_FAINT);
}

static void add_advice(struct cs_document *document, const char *service)
{
    static const char *const what[] = {"Add a second storage controller",
                                       "Measure the start of the service on the old server",
                                       "Check the cables"};
    cs_doc_recommendations(document);
    for (size_t i = 0; i < CS_LEN(what); i++) {
        add(document, what[i], CS_INK_BOLD);
        add(document, i == 0 ? service : "1 h less downtime per year", CS_INK_PLAIN);
        add(document, i == 2 ? "" : "The controller is the largest single cause.", CS_INK_PLAIN);
    }
}

/* ---- The second page ---- */

static void add_steps(struct cs_document *document, const char *service)
{
    section(document, "steps", CS_T_HAPPENED, "Time since the failure");
    cs_doc_steps(document);
    add(document, "0:00", CS_INK_PLAIN);
    add(document, "A node loses power.", CS_INK_PLAIN);
    cs_doc_set_more(document, "The other node notices after 10 missed heartbeats.");
    add(document, "12:30", CS_INK_PLAIN);
    add(document, service, CS_INK_PLAIN);
}

static void add_facts(struct cs_document *document, const char *service)
{
    section(document, "glance", CS_T_LIMITATIONS, nullptr);
    cs_doc_facts(document);
    cs_doc_fact(document, CS_T_CUSTOMER, "2 nodes, Windows Server 2019");
    cs_doc_fact(document, CS_T_SITE, service);
}

static void add_appendix(struct cs_document *document, const char *service)
{
    static const struct cs_column columns[] = {
        {"Time", CS_ALIGN_END, 0}, {"Component", CS_ALIGN_START, 1}, {"Event", CS_ALIGN_START, 2}};
    cs_doc_part(document, "Appendix");
    section(document, "happened", CS_T_WINDOWS_EVENTS, nullptr);
    cs_doc_answer(document, CS_INK_BAD, service);
    cs_doc_heading(document, service);
    cs_doc_set_more(document, "a note");
    cs_doc_list(document);
    add(document, service, CS_INK_PLAIN);
    cs_doc_gap(document);
    cs_doc_table(document, service, columns, CS_LEN(columns));
    cs_doc_set_depth(document, CS_DEPTH_MORE);
    add(document, "00:00:10", CS_INK_PLAIN);
    add(document, service, CS_INK_PLAIN);
    add(document, "Online", CS_INK_DOUBT);
    section(document, "again", CS_T_REPRODUCE, nullptr);
    cs_doc_command(document, service);
}

struct cs_document *made_blocks(const struct cs_report *report, const char *service)
{
    struct cs_document *document = CS_NEW(report->story->arena, struct cs_document);
    *document = (struct cs_document){.arena = report->story->arena,
                                     .cover = report->cover,
                                     .report = report,
                                     .title = cs_doc_title(report)};
    document->title = document->title == nullptr ? "Failover test" : document->title;
    cs_doc_part(document, "");
    cs_doc_headline(document, CS_INK_BAD, service, "All other services meet their targets.");
    add_targets(document, service);
    cs_doc_columns(document, 50);
    add_causes(document, service);
    cs_doc_column(document);
    add_designs(document, service);
    cs_doc_columns_end(document);
    section(document, "advice", CS_T_RECOMMENDATIONS, "Simulated");
    add_advice(document, service);
    cs_doc_text(document, CS_INK_BOLD, "Simulated, not measured.");
    cs_doc_set_more(document, "All failure rates are assumed.");
    cs_doc_part(document, "");
    cs_doc_columns(document, 55);
    add_steps(document, service);
    cs_doc_column(document);
    add_facts(document, service);
    section(document, "more-advice", CS_T_RECOMMENDATIONS, nullptr);
    add_advice(document, service);
    cs_doc_columns_end(document);
    add_appendix(document, service);
    return document;
}
