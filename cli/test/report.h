/* cli/test/report.h: the failover test report of a suite that has run. */
#ifndef CS_CLI_TEST_REPORT_H
#define CS_CLI_TEST_REPORT_H

#include "cli/progress.h"
#include "cli/report.h"
#include "cli/test/case.h"

struct cs_finished_suite {
    const struct cs_plan *plan;
    const struct cs_suite *suite; /* a result for each test case of the plan */
    const struct cs_case_rules *rules;
    unsigned threads; /* 0: one for each processor */
};

/* Runs each test case again, with its repetitions and recommendations, and writes the files of the
 * wish. Returns CS_EXIT_HELD, or after messages the status of what kept a file from being written.
 */
int cs_suite_report_write(const struct cs_report_wish *wish, const struct cs_finished_suite *done,
                          struct cs_progress *progress);

#endif
