/* study/faults/duration.h: how long a what-if run must last to show its consequences. */
#ifndef CS_STUDY_FAULTS_DURATION_H
#define CS_STUDY_FAULTS_DURATION_H

#include "models/design/design.h"

/* The end of a run of `scenario` whose last action is at `last`: its own `until`, or whole hours
 * later if a service is lost or returns only after that, as live video does when tokens expire,
 * or if an outage that lasts could still meet a limit of up to 8 h.
 * Makes one run without a trace, always with the scenario's seed: the result is the same for every
 * seed and repetition that the user asks for. */
cs_time cs_what_if_until(struct cs_arena *arena, const struct cs_scenario *scenario, cs_time last);

#endif
