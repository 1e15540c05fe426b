/* models/actions/strikes.h: when the failures of a design (hazards.h) strike in a run, and are
 * mended. */
#ifndef CS_STRIKES_H
#define CS_STRIKES_H

#include "models/state.h"

void cs_hazards_reset(struct cs_world *w, uint64_t seed, uint32_t replication);
void cs_hazards_place(struct cs_world *w); /* arms the first strikes */
void cs_hazard_clock(struct cs_world *w, uint32_t hazard, uint8_t trigger);

/* When it strikes after its time has run out: at once, or at the next moment of its calendar. */
cs_time cs_hazard_strikes(const struct cs_world *w, uint32_t hazard, cs_time ready);
/* It strikes, or is mended, now; what comes after that is the caller's. */
void cs_hazard_set(struct cs_world *w, uint32_t hazard, bool struck);

/* After cs_hazard_set: it is repaired if it can be, and an operator will look at the roles. */
void cs_hazard_end(struct cs_world *w, uint32_t hazard);

/* How long a repair waits at this moment of the calendar for the crew's hours. */
cs_time cs_crew_wait(const struct cs_crew *crew, cs_time moment);

/* A step of a hazard had no effect: what people would not leave so is tried again. */
void cs_hazard_refused(struct cs_world *w, uint32_t action);

/* How long it lasts on average, with the wait for the hours in which its crew begins; not with the
 * wait for a crew that is busy. */
cs_time cs_hazard_repair(const struct cs_design *design, const struct cs_hazard *hazard);

/* The same for the time that it hardly ever exceeds. */
cs_time cs_slowest_repair(const struct cs_design *design, const struct cs_hazard *hazard);

/* Whether two actions name the same parts, whatever they do to them. */
bool cs_is_same_thing(const struct cs_action_spec *a, const struct cs_action_spec *b);

#endif
