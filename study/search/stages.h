/* study/search/stages.h: downtimes and verdicts of designs that were only screened: intermediate
 * steps and alternatives. Their downtime is corrected by confirmed designs, or is itself confirmed
 * if those disagree or the screening only sampled a few years. The search's arena owns the results.
 */
#ifndef CS_STUDY_SEARCH_STAGES_H
#define CS_STUDY_SEARCH_STAGES_H

#include "study/search/search.h"

/* The design as it is, and the recommended one. */
struct cs_ends {
    struct cs_search *search;
    const struct cs_confirmed *before, *after;
};

/* Sets the assessment's steps from `before` to `after`. A subject's downtime moves only in steps
 * that change it, and ends at the confirmed value. False if the user interrupted the evaluation. */
[[nodiscard]] bool cs_steps_add(const struct cs_ends *ends, struct cs_assessment *assessment);

/* Fills *offer with a screened set, compared with the recommended one. Its limits are judged in all
 * runs. False if the user interrupted the evaluation. */
[[nodiscard]] bool cs_offer_make(const struct cs_ends *ends, cs_upgrade_set set,
                                 struct cs_offer *offer);

/* A screened set with corrected figures, for the chart. Simulates nothing. */
const struct cs_combination *cs_sketch_of(const struct cs_ends *ends,
                                          const struct cs_screened *screened);

#endif
