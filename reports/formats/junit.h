/* reports/formats/junit.h: JUnit XML, for build servers. Add the cases of a suite, end the suite,
 * and after the last suite end the file. The writer does the counting. */
#ifndef CS_JUNIT_H
#define CS_JUNIT_H

#include "sim/base/text.h"

enum cs_junit_outcome {
    CS_JUNIT_PASSED,
    CS_JUNIT_FAILURE,
    CS_JUNIT_ERROR,
    CS_JUNIT_SKIPPED,
    CS_JUNIT_OUTCOMES
};

/* What is NULL is left out. */
struct cs_junit_case {
    const char *classname, *name;
    const char *time; /* seconds: "0.012" */
    enum cs_junit_outcome outcome;
    const char *type, *message; /* of a case that did not pass */
    const char *text;           /* the same at length, escaped already: it may have several lines */
    const char *output;         /* of any case, escaped as well */
};

/* Begins as all zeroes, but for the two flags. */
struct cs_junit {
    bool is_printed; /* a build server prints it: attributes are escaped by cs_markup_printed */
    bool is_compact; /* a skipped case takes one line, and the file has no totals */
    struct cs_text suites, cases;
    size_t in_suite[CS_JUNIT_OUTCOMES], in_all[CS_JUNIT_OUTCOMES];
};

/* The properties of a suite, as pairs of name and value, before its first case. One whose value
 * is NULL is left out. */
void cs_junit_add_properties(struct cs_junit *junit, const char *const (*pairs)[2], size_t count);

void cs_junit_add_case(struct cs_junit *junit, const struct cs_junit_case *test);

/* `time` may be NULL. */
void cs_junit_end_suite(struct cs_junit *junit, const char *name, const char *time);

/* Adds the file to `out`, and frees what the writer holds. `name` may be NULL. */
void cs_junit_end(struct cs_junit *junit, const char *name, struct cs_text *out);

#endif
