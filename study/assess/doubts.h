/* study/assess/doubts.h: the answer of an assessment if assumed failure rates are wrong. */
#ifndef CS_STUDY_ASSESS_DOUBTS_H
#define CS_STUDY_ASSESS_DOUBTS_H

#include "study/assess/confirmation.h"

/* Sets `doubts` of an assessment, from the space in which it was searched and the designs without
 * and with its steps: all assumed rates, and those of the kinds that cost most, three times as high
 * and a third. False when the user interrupted it. */
CS_MUST_USE bool cs_doubts_find(struct cs_evaluator *evaluator, struct cs_space *space,
                                const struct cs_confirmation *const designs[2],
                                struct cs_assessment *assessment);

#endif
