/* cli/test/required.h: --require-targets of a suite: some test case must test each target. */
#ifndef CS_CLI_TEST_REQUIRED_H
#define CS_CLI_TEST_REQUIRED_H

#include "reports/suite/suite.h"

#define CS_REQUIRED_CASE "required-targets" /* the name of that test case */

/* A further test case, whose problems are the targets that none of the `cases` has tested. Its
 * texts are the arena's. */
struct cs_suite_case cs_required_targets(struct cs_arena *arena, const struct cs_suite_case *cases,
                                         size_t count);

#endif
