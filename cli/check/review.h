/* cli/check/review.h: design reviews as reports have them. */
#ifndef CS_CLI_REVIEW_H
#define CS_CLI_REVIEW_H

#include "reports/review/review_report.h"
#include "scenarios/src/check/check.h"
#include "scenarios/src/reader/source.h"

/* The review with the results of the checks that are `chosen`; NULL: all. The arena's; its texts
 * are those of `review`. */
struct cs_design_review *cs_design_review_of(struct cs_arena *arena, const struct cs_review *review,
                                             const bool *chosen);

/* Gives the findings their remedies of the catalogue. `review` was made of `found`, which is that
 * of the source. Does nothing if the design cannot be simulated. */
void cs_review_add_remedies(struct cs_arena *arena, const struct cs_source *source,
                            const struct cs_review *found, struct cs_design_review *review);

/* Simulates the remedies that are a change of settings, and notes in their findings which outage
 * they lengthen. Does nothing if the design cannot be simulated, or came from a pipe. */
void cs_review_add_costs(struct cs_arena *arena, const struct cs_source *source,
                         struct cs_design_review *review);

/* The whole review with these costs, for the report of a run. NULL for input from a pipe. */
const struct cs_design_review *cs_review_for_run(struct cs_arena *arena,
                                                 const struct cs_source *source);

/* The design before anything happens: what the report of a review shows of it. NULL when it cannot
 * be simulated, or came from a pipe. */
const struct cs_report *cs_plan_of_design(struct cs_arena *arena, const struct cs_source *source,
                                          const struct cs_cover *cover);

#endif
