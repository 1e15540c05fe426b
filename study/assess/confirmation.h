/* study/assess/confirmation.h: examines a combination with other random numbers than the search:
 * as `campaign`, `check` and `weak-points --single-only` would with the user's seed. */
#ifndef CS_STUDY_ASSESS_CONFIRMATION_H
#define CS_STUDY_ASSESS_CONFIRMATION_H

#include "study/assess/evaluation.h"
#include "study/weak_points/weak_points.h"

struct cs_confirmation {
    struct cs_combination *combination;
    enum cs_target_result result; /* the worst of all goals */
    /* By subject: of the first years, which are the same for all designs, and of all. `first` is
     * NULL if splitting gave it other failures. */
    const struct cs_causes *first, *causes;
    struct cs_years years; /* of the figures: more, if the first left a goal close to its limit */
    const struct cs_sizing *sizing; /* of `years`, without a cross-check */
    struct cs_weak_search *search;
    struct cs_changes changes;
};

/* All is the evaluator's arena's. NULL when the user interrupted it. */
struct cs_confirmation *cs_confirm(const struct cs_evaluator *evaluator, cs_upgrade_set set);

/* Adds what only reports need: the campaign's cross-check, the findings and the review; for the
 * design as it is also pairs, if the request wants them. False when the user interrupted it. */
CS_MUST_USE bool cs_confirmation_examine(const struct cs_evaluator *evaluator,
                                         const struct cs_confirmation *confirmation,
                                         struct cs_examined *examined);

/* Sets `not_tried`: what the review, or the advice for single failures that concern a goal,
 * names beyond the upgrades. `before` must be examined. False: the user interrupted it. */
CS_MUST_USE bool cs_confirmation_find_untried(const struct cs_evaluator *evaluator,
                                              const struct cs_confirmation *original,
                                              struct cs_assessment *assessment);

/* By subject: the downtime of a set in the first years. NULL when the user interrupted it. */
const struct cs_causes *cs_first_years(const struct cs_evaluator *evaluator, cs_upgrade_set set);

/* The same of a confirmed design; simulated only if it has no `first`. */
const struct cs_causes *cs_first_years_of(const struct cs_evaluator *evaluator,
                                          const struct cs_confirmation *confirmation);

#endif
