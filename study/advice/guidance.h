/* study/advice/guidance.h: remedies that can't be simulated (guidance.def). */
#ifndef CS_ADVICE_GUIDANCE_H
#define CS_ADVICE_GUIDANCE_H

#include "study/advice/candidates.h"

/* Finds the remedy for the longest outage of a service in the evidence's run; false if it has none.
 * `is_first`: nothing that was simulated helps. `service` of the result is the story's; its other
 * texts are the evidence's arena's. */
bool cs_guidance_find(const struct cs_evidence *evidence, const struct cs_served *served,
                      bool is_first, struct cs_advice *advice);

/* The same for a run without an outage, in which a link is cut that has no second route. `service`
 * of the result is left to the caller. */
bool cs_guidance_for_cut(const struct cs_evidence *evidence, struct cs_advice *advice);

#endif
