/* The verdict on a whole suite, and the sentences below it. */
#include <string.h>

#include "reports/document/lead/lead.h"
#include "reports/suite/report/report.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

enum { MOST_TARGETS = 3 }; /* that get sentences of their own */

/* The tests that a property holds for. */
struct chosen {
    const char *named; /* "tests 2 and 3"; NULL: none */
    size_t count;
};

typedef bool property(const struct cs_reported_test *test, const void *argument);

static struct chosen choose(const struct cs_document *document,
                            const struct cs_suite_report *report, property *holds,
                            const void *argument)
{
    bool *marks = CS_NEW_ARRAY(document->arena, bool, report->n_runs + 1);
    size_t count = 0;
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        if (it->run != NULL && holds(it, argument)) {
            marks[it->number] = true;
            count++;
        }
    }
    return (struct chosen){cs_tests_named(document, marks, report->n_runs), count};
}

/* Adds the sentence if any test is chosen, and returns whether one is. */
static bool say_of(const struct cs_document *document, struct chosen tests, enum cs_fixed_text text,
                   struct cs_text *out)
{
    cs_say_sentence(out, tests.count == 0
                             ? NULL
                             : FILLED(document, text, {"tests", tests.named},
                                      {"count", cs_doc_number(document, tests.count)}));
    return tests.count > 0;
}

/* ---- Properties ---- */

static bool has_verdict(const struct cs_reported_test *test, const void *verdict)
{
    return cs_test_verdict_of(test) == *(const enum cs_test_verdict *)verdict;
}

static bool is_unexpected(const struct cs_reported_test *test, const void *unused)
{
    (void)unused;
    return cs_test_is_unexpected(test) || cs_test_verdict_of(test) == CS_TEST_UNEXPECTED;
}

/* `is_mistake` says whether the reason must be a wrong procedure, or another one. */
static bool is_not_judged(const struct cs_reported_test *test, const void *is_mistake)
{
    return cs_test_verdict_of(test) == CS_TEST_NO_TARGET &&
           cs_is_wrong_procedure(&test->summary->course.occasion) == *(const bool *)is_mistake;
}

static bool loses_data(const struct cs_reported_test *test, const void *unused)
{
    (void)unused;
    return test->summary->loss != NULL;
}

static bool is_still_out(const struct cs_reported_test *test, const void *unused)
{
    (void)unused;
    return test->summary->ending.state == CS_FINAL_STILL_OUT;
}

static bool needs_help(const struct cs_reported_test *test, const void *unused)
{
    (void)unused;
    const struct cs_run_course *course = &test->summary->course;
    return course->outage != NULL && course->kind != CS_COURSE_WORK_DONE &&
           course->occasion.situation != CS_SITUATION_CONFIGURATION &&
           cs_ending_of(test->run->story, course->outage).state != CS_FINAL_RECOVERED;
}

/* `interrupted` says whether it must be interrupted, or only be there. */
static bool has_recording(const struct cs_reported_test *test, const void *interrupted)
{
    const struct cs_summary_services *services = &test->summary->services;
    return cs_place_of_class(services, CS_SERVICE_RECORDING) <
           (*(const bool *)interrupted ? services->interrupted : services->count);
}

/* ---- Targets ---- */

static bool is_same_target(const struct cs_target *one, const struct cs_target *other)
{
    return one->limit == other->limit && cs_target_is_alike(one, other);
}

static const struct cs_target *miss_of(const struct cs_reported_test *test,
                                       const struct cs_target *target)
{
    const struct cs_targets *own = test->summary->services.targets;
    for (size_t i = 0; i < own->missed; i++) {
        if (is_same_target(&own->list[i], target)) {
            return &own->list[i];
        }
    }
    return NULL;
}

static bool misses(const struct cs_reported_test *test, const void *target)
{
    const struct cs_target *own = miss_of(test, target);
    return own != NULL && !cs_target_varies(own);
}

static bool misses_sometimes(const struct cs_reported_test *test, const void *target)
{
    const struct cs_target *own = miss_of(test, target);
    return own != NULL && cs_target_varies(own);
}

/* The targets that some test has tested, each once: the missed ones first. */
struct asked {
    const struct cs_target **list;
    size_t count, missed;
};

static void add_targets(struct asked *asked, const struct cs_targets *targets, bool missed)
{
    for (const struct cs_target *it = targets->list; it < targets->list + targets->count; it++) {
        bool is_new = !cs_target_is_untested(it) && (it->verdict == CS_VERDICT_FAIL) == missed;
        for (size_t i = 0; is_new && i < asked->count; i++) {
            is_new = !is_same_target(asked->list[i], it);
        }
        if (is_new) {
            asked->list[asked->count++] = it;
            asked->missed += missed;
        }
    }
}

static struct asked targets_of(struct cs_arena *arena, const struct cs_suite_report *report)
{
    size_t room = 1;
    for (size_t i = 0; i < report->count; i++) {
        room += report->tests[i].run == NULL ? 0
                                             : report->tests[i].summary->services.targets->count;
    }
    struct asked asked = {.list = CS_NEW_ARRAY(arena, const struct cs_target *, room)};
    for (int missed = 1; missed >= 0; missed--) {
        for (const struct cs_suite_page *page = report->pages;
             page < report->pages + report->n_pages; page++) {
            for (size_t i = 0; i < page->count; i++) {
                add_targets(&asked, page->tests[i]->summary->services.targets, missed == 1);
            }
        }
    }
    return asked;
}

/* `last` names the tests that miss the target before it, and then those that miss this one. */
static void say_target(const struct cs_document *document, const struct cs_suite_report *report,
                       const struct cs_target *target, const char **last, struct cs_text *out)
{
    const char *failure = cs_failure_type_title(target->after);
    const bool is_of_time = target->kind == CS_TARGET_OUTAGE && target->limit > 1;
    const enum cs_fixed_text text = target->kind == CS_TARGET_DATA ? CS_T_SUITE_DATA_TARGET
                                    : !is_of_time                  ? CS_T_SUITE_TARGET_NEVER
                                    : failure != NULL              ? CS_T_SUITE_TARGET_AFTER
                                    : cs_service_class_of(target->subject) == CS_SERVICE_LOG_IN
                                        ? CS_T_SUITE_LOG_IN_TARGET
                                        : CS_T_SUITE_TARGET;
    cs_say_sentence(out, FILLED(document, text,
                                {"name", cs_family_name(document->arena, target->subject)},
                                {"limit", cs_target_limit(report->pages->tests[0]->run, target)},
                                {"failure", failure == NULL ? "" : failure}));
    const struct chosen missing = choose(document, report, misses, target);
    (void)say_of(document, missing,
                 !is_of_time                          ? CS_T_SUITE_MISSED_IN
                 : cs_same_text(missing.named, *last) ? CS_T_SUITE_TAKES_LONGER_TOO
                                                      : CS_T_SUITE_TAKES_LONGER,
                 out);
    *last = missing.named;
    (void)say_of(document, choose(document, report, misses_sometimes, target),
                 is_of_time ? CS_T_SUITE_CAN_TAKE_LONGER : CS_T_SUITE_MISSED_IN, out);
}

/* Of the most important service that any test interrupts and gets back. */
static void say_longest(const struct cs_document *document, const struct cs_suite_report *report,
                        struct cs_text *out)
{
    const struct cs_reported_test *worst = NULL;
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        const struct cs_served *served = it->run == NULL ? NULL : it->summary->course.served;
        if (served != NULL && !cs_doc_is_still_out(served) &&
            (worst == NULL || served->longest > worst->summary->course.served->longest)) {
            worst = it;
        }
    }
    if (worst != NULL) {
        const struct cs_served *served = worst->summary->course.served;
        cs_say_sentence(out, FILLED(document, CS_T_SUITE_LONGEST,
                                    {"name", cs_family_name(document->arena, served->told->id)},
                                    {"span", cs_doc_span(worst->run, served->longest)},
                                    {"tests", cs_test_named(document, worst)}));
    }
}

static void say_targets(const struct cs_document *document, const struct cs_suite_report *report,
                        struct asked asked, struct cs_text *out)
{
    const size_t told = asked.missed == 0 && report->n_targets == 0 ? asked.count : asked.missed;
    const char *last = NULL;
    for (size_t i = 0; i < told && i < MOST_TARGETS; i++) {
        say_target(document, report, asked.list[i], &last, out);
    }
    if (asked.missed > MOST_TARGETS) {
        cs_say_sentence(out, FILLED(document, CS_T_SUITE_MORE_TARGETS,
                                    {"count", cs_doc_number(document, told - MOST_TARGETS)}));
    }
    if (asked.count == 0) {
        (void)say_of(document, choose(document, report, needs_help, NULL), CS_T_SUITE_NEEDS_HELP,
                     out);
    }
    if (asked.missed == 0) {
        say_longest(document, report, out);
    }
    cs_say_sentence(out, asked.count + report->n_targets == 0
                             ? cs_doc_fixed(document, CS_T_SUITE_NO_TARGETS)
                             : NULL);
}

/* ---- The whole ---- */

static struct chosen with_verdict(const struct cs_document *document,
                                  const struct cs_suite_report *report,
                                  enum cs_test_verdict verdict)
{
    return choose(document, report, has_verdict, &verdict);
}

/* The test cases with this outcome: all of them, or only those of a design's targets. */
static size_t count_outcomes(const struct cs_suite_report *report, enum cs_outcome outcome,
                             bool of_targets)
{
    size_t count = 0;
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        count += it->result->outcome == outcome && (it->result->is_target || !of_targets);
    }
    return count;
}

/* Also the misses that are accepted. */
static size_t count_missed_targets(const struct cs_suite_report *report)
{
    size_t count = count_outcomes(report, CS_OUTCOME_FAILED, true);
    for (size_t i = 0; i < report->count; i++) {
        count += report->tests[i].result->is_target && report->tests[i].result->n_accepted > 0;
    }
    return count;
}

/* A missed target comes first, then a failed test: neither may hide behind good news. Only the
 * review of a design can say that the system meets its targets. Tests count as on the screen. */
static const char *verdict_of(const struct cs_document *document,
                              const struct cs_suite_report *report, struct asked asked)
{
    const size_t missed = with_verdict(document, report, CS_TEST_MISSED).count +
                          count_missed_targets(report);
    const size_t failed = count_outcomes(report, CS_OUTCOME_FAILED, false) +
                          count_outcomes(report, CS_OUTCOME_ERROR, false);
    const size_t open = count_outcomes(report, CS_OUTCOME_UNDECIDED, false);
    const size_t helped = choose(document, report, needs_help, NULL).count;
    const size_t met = count_outcomes(report, CS_OUTCOME_PASSED, true);
    const struct {
        bool holds;
        enum cs_fixed_text text;
        size_t count;
    } verdicts[] = {
        {missed == report->count, CS_T_SUITE_MEETS_NONE, missed},
        {missed > 0, CS_T_SUITE_MISSES_SOME, missed},
        {failed > 0, CS_T_SUITE_FAILS, failed},
        {open > 0 && report->count > 1, CS_T_SUITE_OPEN_TARGETS, open},
        {met > 0 && met == report->n_targets, CS_T_SUITE_MEETS_ALL, 0},
        {met > 0 || 2 * with_verdict(document, report, CS_TEST_MET).count > report->n_runs,
         CS_T_SUITE_MISSES_NONE, 0},
        {helped > 0, CS_T_SUITE_RECOVERS_SOME, helped},
        {true, CS_T_SUITE_RECOVERS_ALL, 0}};
    size_t first = 0;
    while (!verdicts[first].holds) {
        first++;
    }
    const size_t targets = report->n_targets > asked.count ? report->n_targets : asked.count;
    return FILLED(document, verdicts[first].text, {"targets", cs_doc_number(document, targets)},
                  {"count", cs_doc_number(document, verdicts[first].count)},
                  {"total", cs_doc_number(document, report->count)});
}

/* What the review says of the design's targets. */
static void say_reviewed(const struct cs_document *document, const struct cs_suite_report *report,
                         struct cs_text *out)
{
    const size_t missed = count_missed_targets(report);
    const size_t open = count_outcomes(report, CS_OUTCOME_UNDECIDED, true);
    const size_t met = count_outcomes(report, CS_OUTCOME_PASSED, true);
    const enum cs_fixed_text text = missed == report->n_targets ? CS_T_SUITE_TARGETS_MISSED
                                    : missed > 0                ? CS_T_SUITE_SOME_TARGETS_MISSED
                                    : open > 0                  ? CS_T_SUITE_TARGETS_OPEN
                                                                : CS_T_SUITE_TARGETS_MET;
    if (missed + open > 0 || (met > 0 && met == report->n_targets)) {
        cs_say_sentence(out, FILLED(document, text,
                                    {"count", cs_doc_number(document, missed > 0 ? missed
                                                                      : open > 0 ? open
                                                                                 : met)},
                                    {"total", cs_doc_number(document, report->n_targets)}));
    }
}

static void say_accepted(const struct cs_document *document, const struct cs_suite_report *report,
                         struct cs_text *out)
{
    size_t count = 0;
    for (size_t i = 0; i < report->count; i++) {
        const struct cs_suite_case *it = report->tests[i].result;
        count += it->n_accepted > 0 && it->outcome == CS_OUTCOME_PASSED;
    }
    cs_say_sentence(out, count == 0 ? NULL
                                    : FILLED(document, CS_T_SUITE_ACCEPTED_IN,
                                             {"count", cs_doc_number(document, count)}));
}

/* The test cases that have no run. */
static void say_others(const struct cs_document *document, const struct cs_suite_report *report,
                       struct cs_text *out)
{
    size_t missing = 0;
    size_t flaws = 0;
    bool is_incomplete = false;
    for (const struct cs_reported_test *it = report->tests; it < report->tests + report->count;
         it++) {
        missing += cs_test_is_missing(it);
        cs_say_sentence(out, it->result->n_left_out > 0 ? it->result->finding : NULL);
        for (size_t i = 0; it->is_review && i < it->result->n_problems; i++) {
            flaws += strcmp(it->result->problems[i].kind, "review") == 0;
            is_incomplete |= strcmp(it->result->problems[i].kind, "missing-test") == 0;
        }
    }
    cs_say_sentence(out, is_incomplete ? cs_doc_fixed(document, CS_T_SUITE_INCOMPLETE) : NULL);
    cs_say_sentence(out, flaws == 0 ? NULL
                                    : FILLED(document, CS_T_SUITE_REVIEW_FAILS,
                                             {"count", cs_doc_number(document, flaws)}));
    cs_say_sentence(out, missing == 0 ? NULL
                                      : FILLED(document, CS_T_SUITE_NOT_RUN,
                                               {"count", cs_doc_number(document, missing)}));
}

void cs_suite_headline(struct cs_document *document, const struct cs_suite_report *report)
{
    struct cs_text text = {0};
    const struct asked asked = targets_of(document->arena, report);
    say_reviewed(document, report, &text);
    say_accepted(document, report, &text);
    if (report->n_runs > 0) {
        (void)say_of(document, choose(document, report, loses_data, NULL), CS_T_SUITE_LOSES_DATA,
                     &text);
        say_targets(document, report, asked, &text);
        (void)say_of(document, choose(document, report, is_still_out, NULL), CS_T_SUITE_STILL_OUT,
                     &text);
    }
    if (!say_of(document, choose(document, report, has_recording, &(bool){true}),
                CS_T_SUITE_RECORDING_STOPS, &text) &&
        choose(document, report, has_recording, &(bool){false}).count > 0) {
        cs_say_sentence(&text, cs_doc_fixed(document, CS_T_SUITE_RECORDS));
    }
    (void)say_of(document, choose(document, report, is_unexpected, NULL), CS_T_SUITE_UNEXPECTED,
                 &text);
    (void)say_of(document, with_verdict(document, report, CS_TEST_UNDECIDED), CS_T_SUITE_UNDECIDED,
                 &text);
    if (asked.count > 0) {
        (void)say_of(document, choose(document, report, is_not_judged, &(bool){true}),
                     CS_T_SUITE_MISTAKE, &text);
        (void)say_of(document, choose(document, report, is_not_judged, &(bool){false}),
                     CS_T_SUITE_NOT_JUDGED, &text);
    }
    say_others(document, report, &text);
    cs_doc_headline(document, CS_INK_BOLD,
                    report->n_runs + report->n_targets == 0
                        ? cs_doc_fixed(document, CS_T_SUITE_NO_RUNS)
                        : verdict_of(document, report, asked),
                    text.length == 0 ? NULL : cs_text_keep(document->arena, &text));
}
