/* tests/study/plans.h: acceptance test plans for the tests of this folder. */
#ifndef CS_TESTS_STUDY_PLANS_H
#define CS_TESTS_STUDY_PLANS_H

#include "study/acceptance/plan.h"

/* The output of a shell command that runs in the project's folder, with $CS_PROGRAM. */
const char *cs_design_printed_by(struct cs_arena *arena, const char *command);

const struct cs_acceptance_plan *cs_plan_of_design(struct cs_arena *arena, const char *design,
                                                   struct cs_changes changes);

/* The first test with the id; NULL. */
const struct cs_acceptance_test *cs_plan_test(const struct cs_acceptance_plan *plan,
                                              const char *id);

/* Whether a sentence under "Not tested" has the words. */
bool cs_plan_leaves_out(const struct cs_acceptance_plan *plan, const char *words);

#endif
