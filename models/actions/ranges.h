/* models/actions/ranges.h: how far the times of a failure process may be wrong, and how a user's
 * own experience changes that. */
#ifndef CS_MODELS_ACTIONS_RANGES_H
#define CS_MODELS_ACTIONS_RANGES_H

#include "models/design/design.h"

/* What ranges.def says about a kind. The ends are multiples of its default mean times. */
struct cs_hazard_range {
    int family;           /* the kind whose line applies: all of a family are wrong together */
    const char *evidence; /* "supported", "disputed", "no evidence"; NULL: it has no default rate */
    double every[2], repair[2]; /* the shortest and the longest */
    const char *source;
};

struct cs_hazard_range cs_hazard_range_of(int kind);

/* Gives a process with default times their ranges. */
void cs_hazard_set_ranges(struct cs_hazard *hazard);

/* The range of the mean time between failures, or of the repair: as the design or the table has it,
 * else by "Doubt", else a factor of 3 for a time that is assumed. Both ends are the mean if it is
 * certain. */
struct cs_between cs_hazard_between(const struct cs_hazard *hazard, bool of_repair);

/* Updates the time between failures, which is exponential or "never", and its range, by `failures`
 * in `years` (above 0) of one part. The text is the arena's. */
void cs_hazard_observe(struct cs_arena *arena, struct cs_hazard *hazard, int64_t failures,
                       double years);

#endif
