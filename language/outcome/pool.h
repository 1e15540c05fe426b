/* language/outcome/pool.h: what the failover recording servers of a design achieved in a
 * run. */
#ifndef CS_LANGUAGE_OUTCOME_POOL_H
#define CS_LANGUAGE_OUTCOME_POOL_H

#include "language/outcome/story.h"
#include "outcome/pool.h"

struct cs_pool_result {
    size_t standbys, failed, not_replaced; /* as in cs_pool_count */
    /* In a sentence, the story's arena's. NULL: nothing failed, or one server did and the design
     * has one standby, which the summary names anyway. */
    const char *text;
    /* A sentence: a takeover had to wait for the Management Server, or a hot standby's video did.
     * NULL: neither. */
    const char *delay;
};

struct cs_pool_result cs_pool_find(const struct cs_story *story, const struct cs_outages *outages);

#endif
