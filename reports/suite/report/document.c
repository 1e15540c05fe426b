/* The parts of the failover test report, in their order. */
#include <string.h>

#include "outcome/pool.h"
#include "reports/document/clock.h"
#include "reports/document/lead/lead.h"
#include "reports/document/lead/page.h"
#include "reports/document/pages.h"
#include "reports/suite/report/report.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

enum { MOST_ROWS = 12 }; /* of a list of tests or problems */

/* The sections of a run's report ask the document for its run, and for that run's language. */
static void turn_to(struct cs_document *document, const struct cs_suite_report *report,
                    const struct cs_report *run)
{
    document->report = run;
    document->cover = run == NULL ? report->cover : run->cover;
    document->deeds = run == NULL ? NULL : cs_deeds_find(run->story);
    document->clock = run == NULL ? NULL : cs_clock_of(run);
}

/* ---- The end of the overview ---- */

static const char *servers_of(const struct cs_document *document, const struct cs_story *story)
{
    if (story->pair != NULL) {
        return FILLED(document, CS_T_SUITE_PAIR, {"name", cs_story_name(story->pair_nodes[0])},
                      {"other", cs_story_name(story->pair_nodes[1])});
    }
    if (story->single_server != NULL) {
        return FILLED(document, CS_T_SUITE_SERVER, {"name", story->single_server});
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
               ? NULL
               : FILLED(document, CS_T_SUITE_CLUSTER, {"count", cs_doc_number(document, nodes)},
                        {"names", cs_few_names_and(story, &roles)});
}

/* A long overview needs a second page anyway, and the diagram then stands there. */
static bool has_early_diagram(const struct cs_suite_report *report)
{
    enum { MOST_ON_ONE_PAGE = 8 }; /* rows of results */
    return report->n_pages > MOST_ON_ONE_PAGE;
}

static void add_diagram(struct cs_document *document)
{
    cs_doc_picture(document, CS_PICTURE_DESIGN, cs_doc_fixed(document, CS_T_SUITE_DESIGN_SHOWS));
}

/* The number of tests whose design is not that of the first page. */
static size_t count_other_designs(const struct cs_suite_report *report)
{
    size_t others = 0;
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        others += it->run != NULL && strcmp(it->design, report->pages->tests[0]->design) != 0;
    }
    return others;
}

static void add_system(struct cs_document *document, const struct cs_suite_report *report)
{
    const struct cs_reported_test *first = report->pages->tests[0];
    const size_t recorders = cs_count_components(first->run->story, "Recording Server");
    const size_t others = count_other_designs(report);
    struct cs_text text = {0};
    cs_say_sentence(&text, servers_of(document, first->run->story));
    if (recorders > 0) {
        cs_say_sentence(&text, FILLED(document, CS_T_SUITE_RECORDERS,
                                      {"count", cs_doc_number(document, recorders)}));
    }
    cs_say_sentence(&text, report->cover->is_short || has_early_diagram(report)
                               ? NULL
                               : cs_doc_fixed(document, CS_T_SUITE_DIAGRAM));
    if (others > 0) {
        cs_say_sentence(&text, FILLED(document, CS_T_SUITE_OTHER_DESIGNS,
                                      {"count", cs_doc_number(document, others)}));
    }
    cs_doc_section(document, "system", CS_T_SUITE_SYSTEM);
    cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
    if (has_early_diagram(report)) {
        turn_to(document, report, first->run);
        add_diagram(document);
        turn_to(document, report, NULL);
    }
}

/* The first test whose outage rests on assumed times; NULL. */
static const struct cs_reported_test *to_repeat(const struct cs_suite_report *report)
{
    for (size_t i = 0; i < report->n_pages; i++) {
        if (cs_outage_basis_of(report->pages[i].tests[0]->summary).assumed > 0) {
            return report->pages[i].tests[0];
        }
    }
    return NULL;
}

/* What a reader would take for tested: a main scenario in a suite of them, and availability. */
static void say_gaps(const struct cs_document *document, const struct cs_suite_report *report,
                     bool has_xprotect, struct cs_text *out)
{
    static const enum cs_fixed_text texts[CS_MAIN_TESTS] = {
        CS_T_SUITE_NO_RESTART, CS_T_SUITE_NO_DISK, CS_T_SUITE_NO_CRASHES, CS_T_SUITE_NO_CHANGE};
    size_t mains = 0;
    for (size_t kind = 0; kind < CS_MAIN_TESTS; kind++) {
        mains += report->has_main[kind];
    }
    for (size_t kind = 0; mains > 1 && kind < CS_MAIN_TESTS; kind++) {
        if (!report->has_main[kind] && (has_xprotect || kind != CS_MAIN_CHANGE)) {
            cs_say_sentence(out, cs_doc_fixed(document, texts[kind]));
        }
    }
    if (report->pages->tests[0]->has_availability_target && report->n_targets == 0) {
        cs_say_sentence(out, cs_doc_fixed(document, CS_T_SUITE_NO_AVAILABILITY));
    }
}

static void add_certainty(struct cs_document *document, const struct cs_suite_report *report)
{
    const struct cs_reported_test *test = to_repeat(report);
    const bool has_xprotect = cs_doc_has_people(report->pages->tests[0]->run);
    struct cs_text text = {0};
    cs_say_sentence(
        &text, cs_doc_fixed(document, has_xprotect ? CS_T_SUITE_SURE_XPROTECT : CS_T_SUITE_SURE));
    if (test != NULL) {
        cs_say_sentence(&text, FILLED(document, CS_T_SUITE_SURE_ASSUMED,
                                      {"tests", cs_test_named(document, test)}));
    }
    say_gaps(document, report, has_xprotect, &text);
    cs_doc_section(document, "certainty", CS_T_PAGE_HOW_SURE);
    cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
}

/* ---- The page of a story ---- */

static void add_problems(struct cs_document *document, const struct cs_suite_case *result)
{
    cs_doc_list(document);
    for (size_t i = 0; i < result->n_problems && i < MOST_ROWS; i++) {
        const struct cs_problem *it = &result->problems[i];
        if (strcmp(it->kind, "missing-test") != 0) { /* it names the sender's files */
            cs_doc_add(document,
                       cs_doc_sentence(document, cs_doc_without_types(document, it->sentence)),
                       CS_INK_BAD, 0);
        }
    }
    (void)cs_doc_drop_if_empty(document);
}

/* What the suite holds against the test besides its run, and the tests that share the page. */
static void add_others(struct cs_document *document, const void *argument)
{
    const struct cs_suite_page *page = argument;
    const struct cs_reported_test *first = page->tests[0];
    if (first->result->outcome == CS_OUTCOME_FAILED && first->run->judgement->exit_status != 1) {
        add_problems(document, first->result);
    }
    if (page->count == 1 || page->is_main) {
        return;
    }
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SUITE_TEST), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_SUITE_HAPPENS), CS_ALIGN_START, 1}};
    cs_doc_heading(document, cs_doc_fixed(document, CS_T_SUITE_SAME_STORY));
    cs_doc_table(document, NULL, columns, CS_LEN(columns));
    for (size_t i = 1; i < page->count; i++) {
        const struct cs_reported_test *test = page->tests[i];
        const bool is_plain = test->summary->course.occasion.name == NULL;
        cs_doc_add(document, cs_doc_number(document, test->number), CS_INK_BOLD, 0);
        cs_doc_add(document,
                   is_plain
                       ? cs_arena_printf(document->arena, "%s: %s",
                                         cs_test_title(document->arena, test), test->summary->lead)
                       : test->summary->lead,
                   CS_INK_PLAIN, 0);
    }
}

/* NULL: no test has tried a change without the procedure. */
static const char *without_procedure(const struct cs_document *document,
                                     const struct cs_suite_page *page)
{
    struct cs_text text = {0};
    const struct cs_reported_test *wrong = cs_page_counterexample(page);
    cs_say_sentence(&text, cs_doc_fixed(document, CS_T_PROCEDURE_WITHOUT));
    if (wrong != NULL && wrong->run->spread != NULL) {
        cs_say_sentence(
            &text, FILLED(document, CS_T_SUITE_LOST_IN, {"tests", cs_test_named(document, wrong)},
                          {"count", cs_doc_number(document, cs_runs_undone(wrong->run))},
                          {"runs", cs_doc_number(document, wrong->run->spread->count)}));
    }
    for (size_t i = 1; i < page->count; i++) {
        if (page->tests[i]->summary->course.occasion.configuring == CS_CONFIGURING_PAUSED) {
            cs_say_sentence(&text, cs_doc_fixed(document, CS_T_TALE_NO_PAUSE));
            break;
        }
    }
    return cs_text_keep(document->arena, &text);
}

static void add_page(struct cs_document *document, const struct cs_suite_report *report,
                     const struct cs_suite_page *page)
{
    const struct cs_reported_test *test = page->tests[0];
    const char *suffix = cs_arena_printf(document->arena, "-%zu", test->number);
    const bool is_harmless = page->count > 1 && test->summary->course.kind == CS_COURSE_NO_EFFECT;
    turn_to(document, report, test->run);
    cs_doc_chapter(document, cs_arena_printf(document->arena, "test%s", suffix),
                   FILLED(document, CS_T_SUITE_CHAPTER,
                          {"count", cs_doc_number(document, page->count)},
                          {"numbers", cs_page_numbers(document, page)},
                          {"title", is_harmless ? cs_doc_fixed(document, CS_T_SUITE_HARMLESS)
                                                : cs_test_title(document->arena, test)}));
    cs_doc_run_page(
        document, test->summary,
        &(struct cs_page_place){suffix, without_procedure(document, page), add_others, page});
}

/* ---- The last part ---- */

static void add_review(struct cs_document *document, const struct cs_suite_report *report)
{
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        if (it->is_review && !it->result->is_target && !cs_test_is_missing(it)) {
            const size_t section = document->count;
            cs_doc_section(document,
                           cs_arena_printf(document->arena, "review-%td", it - report->tests),
                           CS_T_SUITE_FINDINGS);
            document->blocks[section].words[0].more = cs_test_named(document, it);
            if (it->result->outcome != CS_OUTCOME_FAILED) {
                cs_doc_text(document, CS_INK_PLAIN,
                            cs_doc_fixed(document, CS_T_SUITE_REVIEW_PASSED));
            }
            add_problems(document, it->result);
        }
    }
}

/* The reason may name files of the sender, so it is left to the terminal. */
static void add_missing(struct cs_document *document, const struct cs_suite_report *report)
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

static void add_design(struct cs_document *document, const struct cs_suite_report *report)
{
    const struct cs_reported_test *first = report->pages->tests[0];
    const struct cs_reported_test *assuming = to_repeat(report);
    turn_to(document, report, first->run);
    cs_doc_chapter(document, "design-and-assumptions", cs_doc_fixed(document, CS_T_SUITE_DESIGN));
    if (!has_early_diagram(report)) {
        cs_doc_section(document, "plan", CS_T_DESIGN);
        add_diagram(document);
    }
    cs_doc_glance(document);
    add_review(document, report);
    if (assuming != NULL) {
        const size_t section = document->count;
        turn_to(document, report, assuming->run);
        cs_doc_main_assumptions(document, assuming->summary);
        document->blocks[section].words[0].more = FILLED(
            document, CS_T_SUITE_FIGURES_OF, {"tests", cs_test_named(document, assuming)});
    }
    turn_to(document, report, first->run);
    cs_doc_section(document, "limits", CS_T_LIMITATIONS);
    cs_doc_list(document);
    cs_doc_add(document, cs_doc_fixed(document, CS_T_LEAD_LIMIT_SIMULATED), CS_INK_PLAIN, 0);
    cs_doc_add(document, cs_doc_fixed(document, CS_T_SUITE_LIMIT_RUNS), CS_INK_PLAIN, 0);
    cs_doc_add(document,
               cs_doc_fixed(document, report->n_targets > 0 ? CS_T_SUITE_LIMIT_PAIRS
                                                            : CS_T_SUITE_LIMIT_FAILURES),
               CS_INK_PLAIN, 0);
    cs_doc_add_origin(document);
}

/* ---- The whole ---- */

/* It names the design, if all tests are about the same one. */
static const char *title_of(const struct cs_document *document,
                            const struct cs_suite_report *report)
{
    const struct cs_reported_test *first = report->n_pages > 0 ? report->pages->tests[0] : NULL;
    return first == NULL || first->design_title == NULL || count_other_designs(report) > 0
               ? cs_doc_fixed(document, CS_T_SUITE_TITLE)
               : FILLED(document, CS_T_SUITE_TITLE_OF, {"name", first->design_title});
}

static struct cs_document *tell(const struct cs_result *result, struct cs_arena *arena)
{
    const struct cs_suite_report *report = result->of;
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    *document = (struct cs_document){.arena = arena, .cover = report->cover};
    document->title = report->cover->title != NULL ? report->cover->title
                                                   : title_of(document, report);
    for (size_t i = 0; i < report->n_pages; i++) { /* they have their advice now */
        struct cs_reported_test *test = report->pages[i].tests[0];
        test->summary = cs_summary_make(test->run);
    }
    cs_doc_chapter(document, "summary", cs_doc_fixed(document, CS_T_SUITE_SUMMARY));
    cs_suite_headline(document, report);
    if (report->n_pages > 0) {
        cs_suite_results(document, report);
    }
    cs_suite_targets(document, report);
    if (report->n_pages > 0) {
        cs_suite_recommendations(document, report);
        add_system(document, report);
        add_certainty(document, report);
    }
    for (size_t i = 0; i < report->n_pages && !report->cover->is_short; i++) {
        add_page(document, report, &report->pages[i]);
    }
    if (report->n_pages > 0 && !report->cover->is_short) {
        add_design(document, report);
    } else {
        add_review(document, report);
    }
    turn_to(document, report, NULL);
    add_missing(document, report);
    return document;
}

struct cs_result cs_suite_result(const struct cs_suite_report *report)
{
    return (struct cs_result){.of = report, .count = 1, .cover = report->cover, .tell = tell};
}
