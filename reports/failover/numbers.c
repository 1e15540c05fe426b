/* The numbers of tests, as sentences have them. */
#include "language/numbers.h"
#include "language/english/suite.h"
#include "reports/failover/report.h"

const char *cs_tests_named(const struct cs_document *document, const bool *chosen, size_t count)
{
    size_t n_chosen = 0;
    for (size_t i = 1; i <= count; i++) {
        n_chosen += chosen[i];
    }
    return n_chosen == 0
               ? nullptr
               : CS_SAID(document, CS_T_SUITE_TESTS, {"count", cs_doc_number(document, n_chosen)},
                         {"numbers", cs_say_chosen(document->arena, document->cover->language,
                                                   chosen, count)});
}

const char *cs_test_named(const struct cs_document *document, const struct cs_reported_test *test)
{
    return CS_SAID(document, CS_T_SUITE_TESTS, {"count", "1"},
                   {"numbers", cs_doc_number(document, test->number)});
}
