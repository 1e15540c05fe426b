/* cli/check/review.h: design reviews as reports have them. */
#ifndef CS_CLI_REVIEW_H
#define CS_CLI_REVIEW_H

#include "cli/cli.h"
#include "reports/review/review_report.h"
#include "scenarios/check/check.h"

/* The review with the results of the checks that are `chosen`; NULL: all. The arena's; its texts
 * are those of `review`. */
struct cs_design_review *cs_design_review_of(struct cs_arena *arena, const struct cs_review *review,
                                             const bool *chosen);

/* Simulates the remedies that are a change of settings, and notes in their findings which outage
 * they lengthen (cost.c). Does nothing if the design at `path` cannot be simulated, or read again.
 */
void cs_review_add_costs(const struct cs_args *args, struct cs_arena *arena, const char *path,
                         struct cs_design_review *review);

/* The design at `path`, or that of the scenario, with the command's changes and then these. NULL
 * when it cannot be simulated, or read again. */
const struct cs_design *cs_design_again(const struct cs_args *args, struct cs_arena *arena,
                                        const char *path, const char *const *sets, size_t n_sets);

/* Reviews the design of a scenario that was loaded from `path` before, for the report of its run.
 * NULL when it cannot be read again, as from a pipe. */
const struct cs_design_review *cs_review_again(const struct cs_args *args, struct cs_arena *arena,
                                               const char *path);

/* The design at `path` (or that of the scenario) before anything happens: what the report of a
 * review shows of it. NULL when it cannot be simulated, or read again. */
const struct cs_report *cs_plan_of_design(const struct cs_args *args, const char *path,
                                          const struct cs_cover *cover);

#endif
