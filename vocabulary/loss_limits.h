/* The limits of a service for lost data. */
#ifndef CS_VOCABULARY_LOSS_LIMITS_H
#define CS_VOCABULARY_LOSS_LIMITS_H

#include "vocabulary/failure_types.h"

struct cs_loss_limit {
    cs_time most;         /* microseconds of work or footage lost at once; 0: any */
    unsigned after;       /* 1 << t for each type of failure that it names; 0: all other types */
    const char *accepted; /* why a miss fails no command; NULL */
};

/* No two of them name the same type of failure. */
struct cs_loss_limits {
    struct cs_loss_limit list[CS_AFTER_TYPES];
    int count;
};

#endif
