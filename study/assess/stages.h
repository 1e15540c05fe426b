/* study/assess/stages.h: the figures of the designs between, and beside, those that are confirmed.
 * All face the failures of the first years. Results are the evaluator's arena's. */
#ifndef CS_STUDY_ASSESS_STAGES_H
#define CS_STUDY_ASSESS_STAGES_H

#include "study/assess/confirmation.h"
#include "study/assess/steps.h"

/* The steps from one confirmed design to another. A subject's downtime moves only in steps that
 * change it, and ends at the confirmed one. NULL when the user interrupted it. */
const struct cs_upgrade_step *cs_stages_between(const struct cs_evaluator *evaluator,
                                                const struct cs_confirmation *before,
                                                const struct cs_confirmation *after,
                                                const struct cs_steps *steps);

/* Compares a confirmed design with the recommended one. False when the user interrupted it. */
CS_MUST_USE bool cs_offer_make(const struct cs_evaluator *evaluator,
                               const struct cs_confirmation *recommended,
                               const struct cs_confirmation *other, struct cs_offer *offer);

/* Whether the second design is better for a goal that the first doesn't meet or, without goals, for
 * a subject. `is_same` is as in a step. */
bool cs_has_gain(const struct cs_evaluator *evaluator, const struct cs_combination *from,
                 const struct cs_combination *to, const bool *is_same);

#endif
