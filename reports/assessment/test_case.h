/* reports/assessment/test_case.h: the verdict on a target of a design, as a test case of its suite.
 */
#ifndef CS_REPORTS_ASSESSMENT_TEST_CASE_H
#define CS_REPORTS_ASSESSMENT_TEST_CASE_H

#include "reports/suite/suite.h"
#include "study/evaluation/result.h"

/* "Log in (server failure)". It stays the same when the limit changes. The text is the arena's. */
const char *cs_target_case_name(struct cs_arena *arena, const struct cs_subject *subject,
                                const struct cs_judged_limit *limit);

/* "Log in: outage up to 5 min" */
const char *cs_target_case_title(struct cs_arena *arena, const struct cs_subject *subject,
                                 const struct cs_judged_limit *limit);

struct cs_judged_target {
    const char *file;    /* of the design */
    const char *options; /* that `run` needs for it, each after a blank */
    const struct cs_subject *subject;
    const struct cs_judged_limit *target_limit;
    const struct cs_limit_verdict *limit_verdict; /* with its table */
    const struct cs_causes *causes;               /* of an availability */
    const char *replay; /* the command that shows it if the table has no run of the failure */
};

/* Sets the outcome, problems, finding and replay of `result`. Its new texts are the arena's. */
void cs_target_case_judge(struct cs_arena *arena, const struct cs_judged_target *target,
                          struct cs_suite_case *result);

#endif
