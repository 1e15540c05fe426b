/* reports/suite/report/report.h: the failover test report, one document for a suite. It has an
 * overview, a page for each story that the tests tell, and then the design with its assumptions. */
#ifndef CS_SUITE_REPORT_H
#define CS_SUITE_REPORT_H

#include "reports/document/summary.h"
#include "reports/formats/format.h"
#include "reports/suite/suite.h"

/* A test case of the suite. */
struct cs_reported_test {
    const struct cs_suite_case *result;
    /* Its run with its repetitions. NULL: it is a review of the design, or could not be run. */
    struct cs_report *run;
    bool is_review;
    bool has_availability_target; /* its design; no trace says so */
    const char *design;           /* the same text for tests of the same design */
    const char *design_title;     /* NULL: its design has none */
    /* Set by cs_suite_report_make. */
    const struct cs_summary *summary; /* of a test that has a run */
    size_t number; /* from 1: in the order of the pages, then the targets, then all others */
};

/* The main scenarios, in the order of their pages. */
enum cs_main_test { CS_MAIN_RESTART, CS_MAIN_DISK, CS_MAIN_CRASHES, CS_MAIN_CHANGE, CS_MAIN_TESTS };

/* Tests that tell the same story. The first is the one that is told: it has the longest outage. */
struct cs_suite_page {
    struct cs_reported_test **tests;
    size_t count;
    bool is_main; /* one of the four main scenarios */
};

struct cs_suite_report {
    const struct cs_cover *cover;
    struct cs_reported_test *tests;
    size_t count;
    struct cs_suite_page *pages; /* the main scenarios first, then the worst */
    size_t n_pages;
    bool has_main[CS_MAIN_TESTS];
    size_t n_runs, n_targets; /* tests that have a run; those that judge a target of a design */
};

/* Puts the tests on pages; in a full report each on its own. The caller may then give advice to the
 * run of each page's first test. The report is the arena's, and refers to `tests` and `cover`. */
struct cs_suite_report *cs_suite_report_make(struct cs_arena *arena, struct cs_reported_test *tests,
                                             size_t count, const struct cs_cover *cover);

/* Only documents are made from it. */
struct cs_result cs_suite_result(const struct cs_suite_report *report);

/* ---- For the parts of the document ---- */

/* How a test came out, the worst first. */
enum cs_test_verdict {
    CS_TEST_MISSED,     /* a target, if only in some repetitions */
    CS_TEST_UNEXPECTED, /* it failed for another reason */
    CS_TEST_UNDECIDED,
    CS_TEST_MET,
    CS_TEST_NO_TARGET
};

enum cs_test_verdict cs_test_verdict_of(const struct cs_reported_test *test);

/* Whether it failed for a reason besides its targets. */
bool cs_test_is_unexpected(const struct cs_reported_test *test);

/* Whether it has neither a run nor a verdict on its design. */
static inline bool cs_test_is_missing(const struct cs_reported_test *test)
{
    return test->run == NULL && !test->result->is_target &&
           !(test->is_review && test->result->outcome <= CS_OUTCOME_UNDECIDED);
}

/* The title of its scenario, or else its name. */
const char *cs_test_title(struct cs_arena *arena, const struct cs_reported_test *test);

/* "tests 2 and 5 to 7". `chosen` is by number, and has `count` + 1 places. NULL
 * if none is chosen. The texts are the document's arena's. */
const char *cs_tests_named(const struct cs_document *document, const bool *chosen, size_t count);

/* The same of one test, and the numbers of a page. */
const char *cs_test_named(const struct cs_document *document, const struct cs_reported_test *test);
const char *cs_page_numbers(const struct cs_document *document, const struct cs_suite_page *page);

/* The test of the page that runs the Server Configurator while the cluster watches the services, if
 * the page is about the right way; else NULL. */
const struct cs_reported_test *cs_page_counterexample(const struct cs_suite_page *page);

/* In how many of its repetitions planned work was not completed. */
size_t cs_runs_undone(const struct cs_report *run);

/* "Log in" for the service "client/Log in, OPS1". */
const char *cs_family_name(struct cs_arena *arena, const char *id);

/* The parts of the overview. */
void cs_suite_headline(struct cs_document *document, const struct cs_suite_report *report);
void cs_suite_targets(struct cs_document *document, const struct cs_suite_report *report);
void cs_suite_results(struct cs_document *document, const struct cs_suite_report *report);
void cs_suite_recommendations(struct cs_document *document, const struct cs_suite_report *report);

#endif
