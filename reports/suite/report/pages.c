/* Which tests share a page, and the order of the pages. */
#include <stdlib.h>
#include <string.h>

#include "reports/suite/report/report.h"
#include "sim/base/map.h"

/* ---- One test ---- */

bool cs_test_is_unexpected(const struct cs_reported_test *test)
{
    const struct cs_suite_case *result = test->result;
    const struct cs_judgement *judgement = test->run->judgement;
    size_t of_targets = test->summary->services.targets->failures;
    for (size_t i = 0; result->outcome == CS_OUTCOME_FAILED && i < result->n_problems; i++) {
        const struct cs_problem *problem = &result->problems[i];
        bool is_target = false;
        for (size_t k = 0; k < judgement->expectation_count && problem->id != NULL; k++) {
            const struct cs_record *expect = judgement->expectations[k].expect;
            is_target = is_target || (expect != NULL &&
                                      cs_same_text(judgement->expectations[k].id, problem->id) &&
                                      strncmp(expect->what, "target-", strlen("target-")) == 0);
        }
        if (!is_target) {
            return true;
        }
    }
    return cs_doc_score(judgement, CS_VERDICT_FAIL).expectations > of_targets;
}

enum cs_test_verdict cs_test_verdict_of(const struct cs_reported_test *test)
{
    const struct cs_targets *targets = test->summary->services.targets;
    if (targets->missed > 0) {
        return CS_TEST_MISSED;
    }
    if (test->result->outcome == CS_OUTCOME_FAILED) {
        return CS_TEST_UNEXPECTED;
    }
    if (test->result->outcome == CS_OUTCOME_UNDECIDED || targets->undecided > 0) {
        return CS_TEST_UNDECIDED;
    }
    return targets->count > targets->untested &&
                   !cs_is_wrong_procedure(&test->summary->course.occasion)
               ? CS_TEST_MET
               : CS_TEST_NO_TARGET;
}

const char *cs_test_title(struct cs_arena *arena, const struct cs_reported_test *test)
{
    const char *title = cs_suite_title(test->result);
    return title != NULL ? cs_without_vendor(arena, title) : test->result->name;
}

const char *cs_family_name(struct cs_arena *arena, const char *id)
{
    return cs_without_vendor(arena, cs_story_name(cs_service_family(arena, id)));
}

static cs_time longest_of(const struct cs_reported_test *test)
{
    const struct cs_run_course *course = &test->summary->course;
    return course->served == NULL  ? 0
           : course->outage->lasts ? CS_TIME_MAX
                                   : course->served->longest;
}

/* ---- The main scenarios ---- */

/* CS_MAIN_TESTS: it is none of them. */
static size_t main_kind_of(const struct cs_reported_test *test)
{
    const struct cs_occasion *occasion = &test->summary->course.occasion;
    switch ((int)occasion->situation) {
    case CS_SITUATION_RESTART:
        return CS_MAIN_RESTART;
    case CS_SITUATION_CRASHES:
        return CS_MAIN_CRASHES;
    case CS_SITUATION_CONFIGURATION:
        return cs_is_wrong_procedure(occasion) ? CS_MAIN_TESTS : CS_MAIN_CHANGE;
    case CS_SITUATION_FAILURE: {
        const struct cs_record *fault = occasion->deeds.list[0];
        const enum cs_verb_id verb = cs_verb_named(fault->what);
        return verb == CS_V_FAIL_DISK || verb == CS_V_FAIL_REPLICA_DISK ||
                       verb == CS_V_FAIL_ARRAY || verb == CS_V_POWER_LOSS
                   ? CS_MAIN_DISK
                   : CS_MAIN_TESTS;
    }
    default:
        return CS_MAIN_TESTS;
    }
}

/* The tag of `init suite` decides, then whether log-in is affected, and a limit reached. */
static int main_rank_of(const struct cs_reported_test *test)
{
    const struct cs_run_course *course = &test->summary->course;
    bool is_tagged = false;
    for (size_t i = 0; i < test->result->n_tags; i++) {
        is_tagged = is_tagged || strcmp(test->result->tags[i], "main") == 0;
    }
    const bool stops_log_in = course->served != NULL &&
                              cs_service_class_of(course->served->told->id) == CS_SERVICE_LOG_IN;
    return 8 * is_tagged + 4 * stops_log_in + 2 * (course->served != NULL) +
           (course->kind == CS_COURSE_LIMIT);
}

/* ---- The same story ---- */

/* Whether the story is about a service of XProtect that matters less than log-in. */
static bool is_minor(const struct cs_run_course *course)
{
    return course->served != NULL && course->served->kind == CS_SERVED_CLIENT &&
           cs_service_class_of(course->served->told->id) > CS_SERVICE_LOG_IN;
}

/* What two tests must have in common to share a page, so that the page hides no harm of either. */
static const char *story_key(struct cs_arena *arena, const struct cs_reported_test *test)
{
    const struct cs_summary *summary = test->summary;
    const struct cs_run_course *course = &summary->course;
    const struct cs_harms *harms = &summary->services.harms;
    struct cs_text key = {0};
    cs_text_printf(&key, "%s|%d %d %d %d %d|%s|", test->design, (int)course->kind,
                   course->kind == CS_COURSE_NO_EFFECT ? -1 : (int)course->occasion.situation,
                   (int)summary->ending.state, (int)cs_test_verdict_of(test),
                   cs_test_is_unexpected(test),
                   course->served == NULL || is_minor(course)
                       ? ""
                       : cs_family_name(arena, course->served->told->id));
    unsigned objects = 0;
    unsigned classes = 0;
    for (const struct cs_harm *it = harms->list; it < harms->list + harms->count; it++) {
        objects |= 1U << it->object;
        const enum cs_service_class class = cs_service_class_of(it->subject);
        classes |= it->object == CS_HARM_TO_SERVICE && class <= CS_SERVICE_LOG_IN ? 1U << class : 0;
        if (it->risk != NULL) {
            cs_text_printf(&key, "%s,", cs_harm_object_name(it));
        }
    }
    for (size_t i = 0; i < summary->delays.count; i++) {
        cs_text_printf(&key, "%s,", summary->delays.list[i].kind);
    }
    cs_text_printf(&key, "|%u %u %zu", objects, classes,
                   cs_targets_asked(summary->services.targets, CS_VERDICT_FAIL));
    return cs_text_keep(arena, &key);
}

/* A page's list has room for a power of two of tests. */
static void add_to(struct cs_arena *arena, struct cs_suite_page *page,
                   struct cs_reported_test *test)
{
    if ((page->count & (page->count - 1)) == 0) {
        struct cs_reported_test **tests = CS_NEW_ARRAY(arena, struct cs_reported_test *,
                                                       2 * page->count + 1);
        for (size_t i = 0; i < page->count; i++) {
            tests[i] = page->tests[i];
        }
        page->tests = tests;
    }
    page->tests[page->count++] = test;
    if (!page->is_main && longest_of(test) > longest_of(page->tests[0])) {
        memmove(page->tests + 1, page->tests,
                (page->count - 1) * sizeof(struct cs_reported_test *));
        page->tests[0] = test;
    }
}

/* Returns the page of the configuration change; NULL: there is none. */
static struct cs_suite_page *add_main_pages(struct cs_arena *arena, struct cs_suite_report *report)
{
    struct cs_reported_test *best[CS_MAIN_TESTS + 1] = {0};
    for (struct cs_reported_test *it = report->tests; it < report->tests + report->count; it++) {
        const size_t kind = it->run == NULL ? CS_MAIN_TESTS : main_kind_of(it);
        if (kind < CS_MAIN_TESTS &&
            (best[kind] == NULL || main_rank_of(it) > main_rank_of(best[kind]))) {
            best[kind] = it;
        }
    }
    for (size_t kind = 0; kind < CS_MAIN_TESTS; kind++) {
        if (best[kind] != NULL) {
            struct cs_suite_page *page = &report->pages[report->n_pages++];
            page->is_main = report->has_main[kind] = true;
            add_to(arena, page, best[kind]);
            best[kind]->number = report->n_pages; /* it has its page */
        }
    }
    return best[CS_MAIN_CHANGE] == NULL ? NULL : &report->pages[report->n_pages - 1];
}

static int by_gravity(const void *a, const void *b)
{
    const struct cs_reported_test *left = ((const struct cs_suite_page *)a)->tests[0];
    const struct cs_reported_test *right = ((const struct cs_suite_page *)b)->tests[0];
    const int verdicts[] = {(int)cs_test_verdict_of(left), (int)cs_test_verdict_of(right)};
    if (verdicts[0] != verdicts[1] && (verdicts[0] < CS_TEST_MET || verdicts[1] < CS_TEST_MET)) {
        return verdicts[0] - verdicts[1];
    }
    if (longest_of(left) != longest_of(right)) {
        return longest_of(left) > longest_of(right) ? -1 : 1;
    }
    return left < right ? -1 : left > right;
}

struct cs_suite_report *cs_suite_report_make(struct cs_arena *arena, struct cs_reported_test *tests,
                                             size_t count, const struct cs_cover *cover)
{
    struct cs_suite_report *report = CS_NEW(arena, struct cs_suite_report);
    *report = (struct cs_suite_report){
        .cover = cover,
        .tests = tests,
        .count = count,
        .pages = CS_NEW_ARRAY(arena, struct cs_suite_page, count + 1)};
    for (struct cs_reported_test *it = tests; it < tests + count; it++) {
        it->summary = it->run == NULL ? NULL : cs_summary_make(it->run);
    }
    struct cs_suite_page *change = add_main_pages(arena, report);
    const size_t n_main = report->n_pages;
    struct cs_map *places = cs_map_new(arena, count + 1);
    for (struct cs_reported_test *it = tests; it < tests + count; it++) {
        if (it->run == NULL || it->number > 0) {
            continue;
        }
        if (change != NULL && cs_is_wrong_procedure(&it->summary->course.occasion) &&
            cs_test_verdict_of(it) == CS_TEST_NO_TARGET &&
            strcmp(it->design, change->tests[0]->design) == 0) {
            add_to(arena, change, it);
            continue;
        }
        const char *key = story_key(arena, it);
        const int64_t known = cover->is_full ? -1 : cs_map_find(places, key, -1);
        const size_t place = known >= 0 ? (size_t)known : report->n_pages++;
        if (known < 0 && !cover->is_full) {
            cs_map_put(places, key, (int64_t)place);
        }
        add_to(arena, &report->pages[place], it);
    }
    qsort(report->pages + n_main, report->n_pages - n_main, sizeof *report->pages, by_gravity);
    for (size_t i = 0; i < report->n_pages; i++) {
        for (size_t k = 0; k < report->pages[i].count; k++) {
            report->pages[i].tests[k]->number = ++report->n_runs;
        }
    }
    size_t number = report->n_runs;
    for (struct cs_reported_test *it = tests; it < tests + count; it++) {
        it->number = it->result->is_target ? ++number : it->number;
    }
    report->n_targets = number - report->n_runs;
    for (struct cs_reported_test *it = tests; it < tests + count; it++) {
        it->number = it->number == 0 ? ++number : it->number;
    }
    return report;
}

const struct cs_reported_test *cs_page_counterexample(const struct cs_suite_page *page)
{
    for (size_t i = 1; page->is_main && i < page->count; i++) {
        if (page->tests[i]->summary->course.occasion.configuring == CS_CONFIGURING_WATCHED) {
            return page->tests[i];
        }
    }
    return NULL;
}

size_t cs_runs_undone(const struct cs_report *run)
{
    size_t count = 0;
    for (size_t i = 0; run->spread != NULL && i < run->spread->n_ends; i++) {
        count += run->spread->ends[i].undone ? run->spread->ends[i].count : 0;
    }
    return count;
}
