/* cli/test/failed.h: remembers which test cases did not pass, for --last-failed. */
#ifndef CS_FAILED_H
#define CS_FAILED_H

#include "cli/cli.h"
#include "cli/test/case.h"

/* Drops the test cases that passed when they last ran in this folder. When that are all, they stay,
 * and `note` says so. Adds the options with which the others failed, such as --seeds, to `rules`,
 * unless `args` has them; `note` names them. */
void cs_failed_choose(const struct cs_args *args, struct cs_plan *plan, struct cs_case_rules *rules,
                      struct cs_text *note);

/* Remembers the results in .clustersim/failed. Test cases that were skipped keep what was known of
 * them. Where that cannot be written, nothing is remembered. */
void cs_failed_keep(struct cs_arena *arena, const struct cs_suite *suite,
                    const struct cs_case_rules *rules);

#endif
