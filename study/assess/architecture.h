/* study/assess/architecture.h: looks for another architecture that meets more targets than the best
 * changes within the present one, or the same targets for less. */
#ifndef CS_STUDY_ASSESS_ARCHITECTURE_H
#define CS_STUDY_ASSESS_ARCHITECTURE_H

#include "study/assess/evaluation.h"

/* Sets `architecture` of an assessment that is otherwise complete, in the evaluator's arena. False
 * when the user interrupted it. */
CS_MUST_USE bool cs_architecture_find(const struct cs_evaluator *evaluator,
                                      struct cs_assessment *assessment);

#endif
