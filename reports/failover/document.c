/* The parts of the failover test report, in their order. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/brief.h"
#include "language/english/common.h"
#include "language/english/lead.h"
#include "language/english/report.h"
#include "language/english/suite.h"
#include "outcome/pool.h"
#include "reports/document/own_words.h"
#include "reports/failover/report.h"
#include "reports/run/clock.h"
#include "reports/run/lead/lead.h"
#include "reports/run/lead/page.h"
#include "reports/run/pages.h"

enum { MOST_ROWS = 12 }; /* of a list of tests or problems */

/* The sections of a run's report ask the document for its run, and for that run's language. */
static void turn_to(struct cs_document *document, const struct cs_failover_report *report,
                    const struct cs_report *run)
{
    document->report = run;
    document->cover = run == nullptr ? report->cover : run->cover;
    document->actions = run == nullptr ? nullptr : cs_told_actions_find(run->story);
    document->clock = run == nullptr ? nullptr : cs_clock_of(run);
}

/* ---- The system, and how sure the results are ---- */

static const char *servers_of(const struct cs_document *document, const struct cs_story *story)
{
    if (story->pair != nullptr) {
        return CS_SAID(document, CS_T_SUITE_PAIR, {"name", cs_story_name(story->pair_nodes[0])},
                       {"other", cs_story_name(story->pair_nodes[1])});
    }
    if (story->single_server != nullptr) {
        return CS_SAID(document, CS_T_SUITE_SERVER, {"name", story->single_server});
    }
    struct cs_few_names roles = {0};
    size_t nodes = 0;
    for (const struct cs_told *it = story->told; it < story->told + story->n_told; it++) {
        nodes += cs_is_part(it->id, CS_PT_NODE);
        if (cs_is_part(it->id, CS_PT_GROUP) && !it->is_core_group) {
            cs_few_names_add(&roles, it->name);
        }
    }
    return roles.count == 0
               ? nullptr
               : CS_SAID(document, CS_T_SUITE_CLUSTER, {"count", cs_doc_number(document, nodes)},
                         {"names", cs_few_names_and(story, &roles)});
}

/* The number of tests whose design is not that of the first. */
static size_t count_other_designs(const struct cs_failover_report *report)
{
    size_t others = 0;
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        others += it->run != nullptr && strcmp(it->design, report->runs[0]->design) != 0;
    }
    return others;
}

static void add_system(struct cs_document *document, const struct cs_failover_report *report)
{
    const struct cs_reported_test *first = report->runs[0];
    const size_t recorders = cs_count_components(first->run->story, "Recording Server");
    const size_t others = count_other_designs(report);
    struct cs_text text = {0};
    cs_say_sentence(&text, servers_of(document, first->run->story));
    if (recorders > 0) {
        cs_say_sentence(&text, CS_SAID(document, CS_T_SUITE_RECORDERS,
                                       {"count", cs_doc_number(document, recorders)}));
    }
    if (others > 0) {
        cs_say_sentence(&text, CS_SAID(document, CS_T_SUITE_OTHER_DESIGNS,
                                       {"count", cs_doc_number(document, others)}));
    }
    cs_doc_section(document, "system", CS_T_SUITE_SYSTEM);
    cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
    cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_SUITE_DESIGN_SHOWS));
}

/* What a reader would take for tested: a main scenario in a suite of them. */
static void say_gaps(const struct cs_document *document, const struct cs_failover_report *report,
                     bool has_xprotect, struct cs_text *out)
{
    static const enum cs_fixed_text texts[CS_MAIN_TESTS] = {
        CS_T_SUITE_NO_RESTART, CS_T_SUITE_NO_DISK, CS_T_SUITE_NO_CRASHES, CS_T_SUITE_NO_CHANGE};
    size_t mains = 0;
    for (size_t kind = 0; kind < CS_MAIN_TESTS; kind++) {
        mains += report->has_main[kind];
    }
    if (has_xprotect && cs_count_components(report->runs[0]->run->story, "Recording Server") == 0) {
        cs_say_sentence(out, cs_doc_fixed(document, CS_T_SUITE_NO_RECORDERS));
    }
    for (size_t kind = 0; mains > 1 && kind < CS_MAIN_TESTS; kind++) {
        if (!report->has_main[kind] && (has_xprotect || kind != CS_MAIN_CHANGE)) {
            cs_say_sentence(out, cs_doc_fixed(document, texts[kind]));
        }
    }
}

/* What an assessment would say before anything is bought. */
static void say_doubts(const struct cs_assessment_summary *plan, struct cs_text *out)
{
    cs_say_sentence(out, cs_is_met_uncertainly(plan->assessment) ? plan->robustness : nullptr);
    for (size_t i = 0; i < plan->warnings.count; i++) {
        cs_say_sentence(out, plan->warnings.list[i].text);
    }
}

static void add_certainty(const struct cs_overview *overview, bool has_room)
{
    struct cs_document *document = overview->document;
    const struct cs_failover_report *report = overview->report;
    const bool has_xprotect = cs_doc_has_people(report->runs[0]->run);
    struct cs_text text = {0};
    cs_say_sentence(
        &text, cs_doc_fixed(document, has_xprotect ? CS_T_SUITE_SURE_XPROTECT : CS_T_SUITE_SURE));
    cs_say_sentence(&text,
                    cs_doc_fixed(document, report->cover->is_short ? CS_T_SUITE_SURE_ASSUMED
                                                                   : CS_T_SUITE_SURE_LISTED));
    if (overview->plan != nullptr) {
        say_doubts(overview->plan, &text);
    }
    say_gaps(document, report, has_xprotect, &text);
    if (has_room) {
        cs_doc_section(document, "certainty", CS_T_PAGE_HOW_SURE);
    }
    cs_doc_text(document, has_room ? CS_INK_PLAIN : CS_INK_FAINT,
                cs_text_keep(document->arena, &text));
}

/* ---- The page of a test ---- */

/* Ids of checks are for the sender, and so are the names of files. */
static void add_problems(struct cs_document *document, const struct cs_suite_case *result)
{
    cs_doc_list(document);
    for (size_t i = 0; i < result->n_problems && i < MOST_ROWS; i++) {
        const struct cs_problem *it = &result->problems[i];
        const bool has_id = strcmp(it->kind, "review") == 0 && !document->cover->is_full;
        const char *text = has_id ? strstr(it->sentence, ": ") + strlen(": ") : it->sentence;
        if (strcmp(it->kind, "missing-test") != 0) {
            cs_doc_add(
                document,
                CS_SAID(document, CS_T_SENTENCE,
                        {"text", cs_doc_sentence(document, cs_doc_without_types(document, text))}),
                CS_INK_PLAIN, 0);
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

struct page {
    const struct cs_overview *overview;
    const struct cs_reported_test *test;
};

static const char *id_of(const struct page *page, const char *section)
{
    return cs_arena_printf(page->overview->document->arena, "%s-%zu", section, page->test->number);
}

/* "The target is met" of "The target is met. 3 others were not tested". */
static const char *first_sentence(struct cs_arena *arena, const char *verdict)
{
    const char *end = strstr(verdict, ". ");
    return end == nullptr ? verdict : cs_arena_text(arena, verdict, (size_t)(end - verdict));
}

/* What the test does to the other design, unless that is about the same. */
static void add_other_design(struct cs_document *document, const struct page *page)
{
    const struct cs_overview *overview = page->overview;
    const size_t place = page->test->number - 1;
    const struct cs_summary *other = overview->others[place];
    if (other == nullptr || cs_result_change_of(&overview->tests.list[place]) == CS_RESULT_SAME) {
        return;
    }
    const struct cs_served *served = other->course.served;
    struct cs_text text = {};
    cs_say_sentence(&text, other->lead);
    if (served != nullptr && served->n_outages > 1 && !cs_doc_is_still_out(served)) {
        cs_say_sentence(&text, CS_SAID(document, CS_T_SUITE_LONGEST,
                                       {"span", cs_doc_span(other->report, served->longest)}));
    }
    cs_say_sentence(&text, other->shortfall[0] != '\0'
                               ? other->shortfall
                               : first_sentence(document->arena, other->verdict));
    cs_doc_section(document, id_of(page, "other"),
                   overview->present == CS_BEFORE ? CS_T_ASSESS_AFTER : CS_T_SUITE_BEFORE_CHANGES);
    cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
}

/* A page has room for the beginning of a long story, and for how it ends. */
static void add_events(struct cs_document *document, const struct cs_summary *summary)
{
    enum { FIRST = 5, LAST = 3 };
    struct cs_summary brief = *summary;
    struct cs_key_event *list = brief.events.list = CS_COPY_ARRAY(
        document->arena, summary->events.list, summary->events.count);
    size_t count = 0;
    for (size_t i = 0; i < brief.events.count; i++) {
        count += !list[i].is_minor;
    }
    for (size_t i = 0, seen = 0; i < brief.events.count && count > FIRST + LAST; i++) {
        seen += !list[i].is_minor;
        list[i].is_minor |= seen > FIRST && seen + LAST <= count;
    }
    cs_doc_key_events(document, &brief, document->cover->is_full);
}

static void add_sections(struct cs_document *document, const void *argument)
{
    const struct page *page = argument;
    const struct cs_reported_test *test = page->test;
    if (document->cover->is_full && test->result->outcome == CS_OUTCOME_FAILED &&
        test->run->judgement->exit_status != 1) {
        add_problems(document, test->result);
    }
    if (test->summary->events.count > 0) {
        cs_doc_section(document, id_of(page, "steps"), CS_T_WHAT_HAPPENED);
        cs_doc_set_more(document, test->summary->clock);
        add_events(document, test->summary);
    }
    add_other_design(document, page);
    cs_doc_remark(document, id_of(page, "remark"), test->remark);
}

static size_t count_undone(const struct cs_spread *spread)
{
    size_t count = 0;
    for (size_t i = 0; i < spread->n_ends; i++) {
        count += spread->ends[i].undone ? spread->ends[i].count : 0;
    }
    return count;
}

/* With what a test of the same design has shown that runs the Server Configurator alone. */
static const char *without_procedure(const struct cs_document *document, const struct page *page)
{
    const struct cs_failover_report *report = page->overview->report;
    const char *text = cs_doc_fixed(document, CS_T_PROCEDURE_WITHOUT);
    for (size_t i = 0; i < report->n_runs; i++) {
        const struct cs_reported_test *it = report->runs[i];
        if (it->summary->course.occasion.configuring == CS_CONFIGURING_WATCHED &&
            it->run->spread != nullptr && strcmp(it->design, page->test->design) == 0) {
            return cs_join(
                document, text, " ",
                CS_SAID(document, CS_T_SUITE_LOST_IN, {"tests", cs_test_named(document, it)},
                        {"count", cs_doc_number(document, count_undone(it->run->spread))},
                        {"runs", cs_doc_number(document, it->run->spread->count)}));
        }
    }
    return text;
}

/* The overview has the targets for other types of failure. */
static const struct cs_summary *without_untested(struct cs_arena *arena,
                                                 const struct cs_summary *summary)
{
    struct cs_summary *brief = CS_COPY_ARRAY(arena, summary, 1);
    const struct cs_summary_services *all = &summary->services;
    struct cs_summary_row *rows = CS_NEW_ARRAY(arena, struct cs_summary_row, all->n_rows + 1);
    brief->services.rows = rows;
    brief->services.n_rows = brief->services.n_main = 0;
    for (size_t i = 0; i < all->n_rows; i++) {
        const struct cs_summary_row *row = &all->rows[i];
        if (row->target == nullptr || !cs_target_is_untested(row->target)) {
            rows[brief->services.n_rows++] = *row;
            brief->services.n_main += i < all->n_main;
        }
    }
    brief->verdict = first_sentence(arena, summary->verdict);
    return brief;
}

static void add_page(const struct cs_overview *overview, const struct cs_reported_test *test)
{
    struct cs_document *document = overview->document;
    const struct page page = {overview, test};
    turn_to(document, overview->report, test->run);
    cs_doc_chapter(document, id_of(&page, "test"),
                   CS_SAID(document, CS_T_SUITE_CHAPTER,
                           {"number", cs_doc_number(document, test->number)},
                           {"title", cs_test_title(document->arena, test)}));
    cs_doc_run_page(document, without_untested(document->arena, test->summary),
                    &(struct cs_page_place){id_of(&page, ""), without_procedure(document, &page),
                                            add_sections, &page});
}

/* ---- The last parts ---- */

static void add_other_tests(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    struct cs_result_rows rows = {};
    for (size_t i = 0; i < overview->tests.count; i++) {
        if (!overview->report->runs[i]->has_page) {
            CS_APPEND(document->arena, rows.list, rows.count) = overview->tests.list[i];
        }
    }
    if (rows.count > 0) {
        cs_doc_chapter(document, "other-tests", cs_doc_fixed(document, CS_T_SUITE_OTHER_TESTS));
        cs_doc_section(document, "other-results", CS_T_SUITE_RESULTS);
        cs_doc_set_more(document,
                        overview->service[0] == '\0'
                            ? nullptr
                            : CS_SAID(document, CS_T_SUITE_FIGURES, {"name", overview->service}));
        cs_doc_results(document, cs_table_for(overview), rows);
    }
}

static void add_review(struct cs_document *document, const struct cs_failover_report *report)
{
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        if (it->is_review && !it->result->is_target && !cs_test_is_missing(it)) {
            cs_doc_section(document,
                           cs_arena_printf(document->arena, "review-%td", it - report->tests),
                           CS_T_SUITE_FINDINGS);
            if (it->result->outcome != CS_OUTCOME_FAILED) {
                cs_doc_text(document, CS_INK_PLAIN,
                            cs_doc_fixed(document, CS_T_SUITE_REVIEW_PASSED));
            }
            add_problems(document, it->result);
        }
    }
}

/* The reason may name files of the sender, so it is left to the terminal. */
static void add_missing(struct cs_document *document, const struct cs_failover_report *report)
{
    cs_doc_section(document, "missing", CS_T_SUITE_SKIPPED);
    cs_doc_list(document);
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        if (cs_test_is_missing(it)) {
            cs_doc_add(document, cs_test_title(document->arena, it), CS_INK_DOUBT, 0);
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

static void add_design(const struct cs_overview *overview)
{
    struct cs_document *document = overview->document;
    const struct cs_failover_report *report = overview->report;
    turn_to(document, report, report->runs[0]->run);
    cs_doc_chapter(document, "design-and-assumptions", cs_doc_fixed(document, CS_T_SUITE_DESIGN));
    add_system(document, report);
    cs_doc_glance(document);
    add_review(document, report);
    cs_failover_all_changes(overview);
    cs_failover_assumptions(overview);
    cs_doc_section(document, "limits", CS_T_LIMITATIONS);
    cs_doc_list(document);
    cs_doc_add(document, cs_doc_fixed(document, CS_T_LEAD_LIMIT_SIMULATED), CS_INK_PLAIN, 0);
    cs_doc_add(document, cs_doc_fixed(document, CS_T_SUITE_LIMIT_RUNS), CS_INK_PLAIN, 0);
    cs_doc_add(document,
               cs_doc_fixed(document, overview->target_limits.count > 0
                                          ? CS_T_SUITE_LIMIT_PAIRS
                                          : CS_T_SUITE_LIMIT_FAILURES),
               CS_INK_PLAIN, 0);
    cs_doc_add_origin(document);
}

/* ---- The whole ---- */

/* It names the design, if all tests are about the same one. */
static const char *title_of(const struct cs_document *document,
                            const struct cs_failover_report *report)
{
    const struct cs_reported_test *first = report->n_runs > 0 ? report->runs[0] : nullptr;
    return first == nullptr || first->design_title == nullptr || count_other_designs(report) > 0
               ? cs_doc_fixed(document, CS_T_SUITE_TITLE)
               : CS_SAID(document, CS_T_SUITE_TITLE_OF, {"name", first->design_title});
}

static struct cs_document *tell(const struct cs_result *result, struct cs_arena *arena)
{
    const struct cs_failover_report *report = result->of;
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    *document = (struct cs_document){.arena = arena, .cover = report->cover};
    document->title = report->cover->title != nullptr ? report->cover->title
                                                      : title_of(document, report);
    const struct cs_overview overview = cs_overview_of(document, report);
    const struct cs_failover_headline headline = cs_failover_headline(&overview);
    cs_doc_chapter(document, "summary", cs_doc_fixed(document, CS_T_SUITE_SUMMARY));
    cs_doc_headline(document, CS_INK_BOLD, headline.headline, headline.sentence);
    const bool has_room = cs_failover_results(&overview);
    cs_failover_changes(&overview);
    cs_failover_remains(&overview);
    if (report->n_runs > 0) {
        add_certainty(&overview, has_room);
    }
    if (report->n_runs > 0 && !report->cover->is_short) {
        for (size_t i = 0; i < report->n_runs; i++) {
            if (report->runs[i]->has_page) {
                add_page(&overview, report->runs[i]);
            }
        }
        turn_to(document, report, nullptr);
        add_other_tests(&overview);
        add_design(&overview);
    } else {
        add_review(document, report);
    }
    turn_to(document, report, nullptr);
    add_missing(document, report);
    return document;
}

struct cs_result cs_failover_result(const struct cs_failover_report *report)
{
    return (struct cs_result){.of = report, .count = 1, .cover = report->cover, .tell = tell};
}
