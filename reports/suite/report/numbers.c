/* The numbers of tests, as sentences have them. */
#include "reports/language/numbers.h"
#include "reports/suite/report/report.h"

#define FILLED(document, text, ...)                                                                \
    CS_FILLED((document)->arena, (document)->cover->language, (text), __VA_ARGS__)

static const char *range_of(const struct cs_document *document, size_t first, size_t last)
{
    return FILLED(document, CS_T_FIRST_TO_LAST, {"first", cs_doc_number(document, first)},
                  {"last", cs_doc_number(document, last)});
}

const char *cs_tests_named(const struct cs_document *document, const bool *chosen, size_t count)
{
    size_t n_chosen = 0;
    for (size_t i = 1; i <= count; i++) {
        n_chosen += chosen[i];
    }
    return n_chosen == 0
               ? NULL
               : FILLED(document, CS_T_SUITE_TESTS, {"count", cs_doc_number(document, n_chosen)},
                        {"numbers",
                         cs_say_chosen(document->arena, document->cover->language, chosen, count)});
}

const char *cs_test_named(const struct cs_document *document, const struct cs_reported_test *test)
{
    return FILLED(document, CS_T_SUITE_TESTS, {"count", "1"},
                  {"numbers", cs_doc_number(document, test->number)});
}

const char *cs_page_numbers(const struct cs_document *document, const struct cs_suite_page *page)
{
    const size_t first = page->tests[0]->number;
    return page->count == 1 ? cs_doc_number(document, first)
           : page->count == 2
               ? FILLED(document, CS_T_FIRST_AND, {"names", cs_doc_number(document, first)},
                        {"name", cs_doc_number(document, first + 1)})
               : range_of(document, first, first + page->count - 1);
}
