/* cli/test/review.h: the test cases of a design's review. One has the findings of `check`, and the
 * tests that a generated suite lacks. Each target has one of its own. */
#ifndef CS_CLI_TEST_REVIEW_H
#define CS_CLI_TEST_REVIEW_H

#include "cli/test/running.h"

/* Files that `init suite` writes beside the tests. */
#define CS_REVIEW_FILE    "design-review.json"
#define CS_CHECKSUMS_FILE "suite.checksums"

/* Adds the review to the plan, and a test case for each target of its design. */
void cs_review_plan(struct cs_plan *plan, struct cs_planned review);

/* Evaluates each design of which the plan has a target, and gives those test cases their results.
 * `threads`: 0 for one on each processor. False when the user interrupted it. */
[[nodiscard]] bool cs_review_judge_targets(struct cs_plan *plan, unsigned threads);

/* Runs a test case that is no target. False, with the reasons in `diags`, if the design is refused.
 */
[[nodiscard]] bool cs_review_run(struct cs_running *run, struct cs_diags *diags);

#endif
