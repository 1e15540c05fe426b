/* study/years/rare_misses.h: why a campaign can miss an outage limit that `assess` and
 * `weak-points` call met. They judge single failures; in a campaign, failures also overlap. */
#ifndef CS_STUDY_RARE_MISSES_H
#define CS_STUDY_RARE_MISSES_H

#include "scenarios/src/reader/source.h"
#include "study/years/years.h"

/* Simulates the single failures for each outage limit that the campaign rarely exceeds. In
 * `sizing`, the result of `simulated` (the source with the changes), it sets `met_alone`, and the
 * frequency that `weak-points` has. False when the user interrupted it. */
CS_MUST_USE bool cs_rare_misses_explain(const struct cs_source *source, struct cs_changes changes,
                                        const struct cs_scenario *simulated,
                                        const struct cs_workers *workers, struct cs_sizing *sizing);

#endif
