/* campaign/states.h: which failures are under way at a moment, as a state, and what each state and
 * each change of it costs the services.
 *
 * The costs are asked of the model itself: the installation is brought into the state, given time
 * to settle, and looked at. How often that happens plays no part. */
#ifndef CS_STATES_H
#define CS_STATES_H

#include "campaign/campaign.h"

enum { CS_STATE_DEPTH = 3 }; /* failures at a time, at most */

/* What a failure that strikes or is mended costs a service, summed up over all tries. */
struct cs_state_cost {
    int service;
    double extra; /* microseconds without it while all settles, beyond what the new state costs */
    double out;   /* tries in which it is out in the new state … */
    double later; /* … and still, or only then, much later */
};

struct cs_state_costs {
    double tries;   /* one that stands for several counts, in all sums, for as many */
    bool is_sample; /* not every draw was tried: the times in `extra` are less precise */
    struct cs_state_cost *list; /* of the services that it affects, in their order */
    size_t count;
};

/* The mean cost of one try for the `count` (at least one) services. */
struct cs_state_cost cs_state_cost_of(const struct cs_state_costs *costs, const int *services,
                                      int count);

struct cs_states {
    int n_services;
    /* The failures that strike, those whose repair takes time before those that mend themselves. */
    int n, n_lasting;
    int *hazards;    /* their places in the design */
    double *strikes; /* how often, a microsecond */
    double *repairs; /* the same; 0: it mends itself */

    int depth; /* so many at a time */
    int count;
    int n_open; /* the first so many have room for another failure */
    struct cs_state {
        int size;
        int failures[CS_STATE_DEPTH]; /* ascending */
        int without[CS_STATE_DEPTH];  /* the states that lack each of them */
    } *all;                           /* the first is soundness */
    /* By open state * n_lasting + failure: the state that has it as well; CS_NONE: none. */
    int *with;
    struct cs_state_costs *struck; /* by open state * n + the failure that strikes in it */
    struct cs_state_costs *mended; /* by state * CS_STATE_DEPTH + the failure's place in it */
};

/* All states of at most `depth` failures, or fewer when that would be too many, with each change
 * tried `draws` times or more. Of many nodes without a role and of many recording servers, each
 * has only a sample of the draws. NULL when nothing fails. */
struct cs_states *cs_states_ask(struct cs_arena *arena, const struct cs_campaign *campaign,
                                int depth, uint32_t draws);

#endif
