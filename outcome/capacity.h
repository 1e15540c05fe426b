/* What the takeovers of a run needed of their standbys, and what they lost for want of capacity.
 * The trace tells that only if its design has bit rates. Results are the story's arena's. */
#ifndef CS_OUTCOME_CAPACITY_H
#define CS_OUTCOME_CAPACITY_H

#include "outcome/outages.h"

/* One standby in the place of one recording server. Rates are bits a second. */
struct cs_takeover {
    const char *recording, *recorder, *standby; /* their ids */
    const struct cs_record *began;              /* the first note of the cameras */
    const struct cs_record *ended;              /* NULL: it lasts */
    int64_t cameras, taken;                     /* all, and those that it recorded at first */
    int64_t left_out;                           /* at its end */
    int64_t bit_rate;                           /* of one camera */
    double write_rate;                          /* bytes a second, for all cameras */
    double disk; /* bytes that lose nothing; 0: the trace doesn't say */
    /* What happened to its video later. */
    const struct cs_record *full, *destroyed; /* NULL: none was overwritten; or destroyed */
    cs_time lost;                             /* the length of the video, in either way */
    const struct cs_record *merge, *merged;   /* NULL: none began; it has not ended */
    bool is_merge_stalled;                    /* at the end of the run */
};

struct cs_takeovers {
    struct cs_takeover *list;
    size_t count;
};

/* Those of one recording, in their order. */
struct cs_takeovers cs_takeovers_of(const struct cs_story *story,
                                    const struct cs_served *recording);

static inline cs_time cs_takeover_end(const struct cs_story *story, const struct cs_takeover *it)
{
    return it->ended == nullptr ? story->horizon : it->ended->t_us;
}

/* A number that the trace declares of a part; 0: none. */
int64_t cs_capacity_of(const struct cs_story *story, const char *subject, const char *name);

#endif
