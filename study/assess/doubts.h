/* study/assess/doubts.h: the answer of an assessment if assumed failure rates are wrong. */
#ifndef CS_STUDY_ASSESS_DOUBTS_H
#define CS_STUDY_ASSESS_DOUBTS_H

#include "study/assess/stages.h"

/* Sets `doubts`: all assumed rates, and those of the kinds that cost most, three times as high and
 * a third. False when the user interrupted it. */
CS_MUST_USE bool cs_doubts_find(const struct cs_ends *ends, struct cs_assessment *assessment);

#endif
