/* campaign/doubt.h: what a number that somebody has guessed means for the answer.
 *
 * How often a failure happens and how long its repair takes may both be wrong, by what the design
 * says ("between", "Doubt"), else by a factor of three where a number is assumed. In the chain of
 * campaign/opinion.h the probability of a state grows with both for each of its failures, so that
 * its downtime can be computed anew for other numbers without solving it again. */
#ifndef CS_DOUBT_H
#define CS_DOUBT_H

#include "campaign/states.h"

/* What the downtime of a year is made of, in microseconds, by state of the chain. */
struct cs_state_parts {
    double *lasts;  /* what it costs to be in it */
    double *struck; /* as in struct cs_states: what a failure costs when it strikes there … */
    double *mended; /* … and when it is mended */
};

/* The guesses of a design. `time` is the share of all time that is spent in each state. */
struct cs_doubt *cs_doubt_new(struct cs_arena *arena, const struct cs_campaign *campaign,
                              const struct cs_states *states, const double *time);

/* Adds which numbers are in doubt, the widest first, and what each means for the service that the
 * parts are of. `besides`: what it is out in a year that is not in the parts. */
void cs_doubt_weigh(struct cs_doubt *doubt, const struct cs_state_parts *parts, double besides,
                    struct cs_sizing_sensitivity *to);

/* Asks for the range in which that downtime lies with all of them, at most once for each service
 * and pool. The parts may be used again at once. */
void cs_doubt_ask(struct cs_doubt *doubt, const struct cs_state_parts *parts, double besides,
                  double *low_us, double *high_us);

/* Sets all ranges that were asked for, from the same draws; both ends are 0 without any doubt.
 * Adds to `sizing` where the doubt comes from. */
void cs_doubt_answer(struct cs_doubt *doubt, struct cs_sizing *sizing);

#endif
