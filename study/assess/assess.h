/* study/assess/assess.h: searches combinations of changes for the cheapest one that meets a
 * design's targets, and confirms it. docs/specification/method.md has the method.
 *
 * goals.h turns targets into goals, and standings.h judges a design by them. evaluation.h simulates
 * one combination. space.h remembers such results; progress.h, choice.h and steps.h search in it,
 * and know nothing of clusters. confirmation.h examines the winner, and stages.h the steps to it.
 * doubts.h varies the failure rates, and operators.h the place of the control room. architecture.h
 * tries the other architectures.
 */
#ifndef CS_STUDY_ASSESS_H
#define CS_STUDY_ASSESS_H

#include "study/assess/result.h"
#include "study/assess/upgrades.h"
#include "study/batch.h"

struct cs_assess_request {
    const struct cs_source *source; /* of the design, with the user's --set and --target */
    struct cs_upgrades upgrades;
    uint64_t seed; /* of the confirmation; the search derives another from it */
    /* Of the confirming campaigns; 0: as many as the verdict needs, within limits. */
    uint64_t years;
    bool wants_pairs; /* of failures, among the weak points of the design as it is */
    struct cs_workers workers;
};

/* The result is the arena's. NULL when the user interrupted it. */
const struct cs_assessment *cs_assess(struct cs_arena *arena,
                                      const struct cs_assess_request *request);

#endif
