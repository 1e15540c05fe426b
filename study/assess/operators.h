/* study/assess/operators.h: whether the answer depends on where the operators sit. */
#ifndef CS_STUDY_ASSESS_OPERATORS_H
#define CS_STUDY_ASSESS_OPERATORS_H

#include "study/assess/evaluation.h"
#include "study/weak_points/weak_points.h"

/* If the servers are in several rooms or sites and the operators' computer is in none, tries it in
 * each, and sets `operators` of an assessment that has its steps. False: the user interrupted it.
 */
CS_MUST_USE bool cs_operators_try(const struct cs_evaluator *evaluator,
                                  const struct cs_space *space, struct cs_assessment *assessment);

/* The name of a fault domain whose failure misses the goal because it takes the operators'
 * workstations; NULL. The name is the search's. */
const char *cs_operators_lost(const struct cs_weak_search *search, const struct cs_subject *subject,
                              const struct cs_goal *goal);

#endif
