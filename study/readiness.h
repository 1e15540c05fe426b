/* Whether a cluster can fail over in the state in which it was found. */
#ifndef CS_STUDY_READINESS_H
#define CS_STUDY_READINESS_H

#include "models/design/design.h"

/* The texts are the design's. */
struct cs_readiness {
    const char *role; /* one that stays down; NULL: all roles return after the loss of any node */
    const char *node; /* whose loss does that; NULL: the role is down already */
    bool is_certain;  /* it does so in every run */
};

/* Lets each node lose power in turn. The scenario has no actions but those of its state. */
struct cs_readiness cs_readiness_of(const struct cs_scenario *scenario);

#endif
