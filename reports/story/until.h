/* reports/story/until.h: what an outage that outlasts its run waits for. */
#ifndef CS_STORY_UNTIL_H
#define CS_STORY_UNTIL_H

#include "reports/story/story.h"

/* Whether nothing but the repair of its fault will end the outage. False if it has ended, if it may
 * still end by itself, and for the trace of a real cluster. */
bool cs_outage_awaits_repair(const struct cs_story *story, const struct cs_served *served,
                             const struct cs_outage *outage);

/* Whether the cluster will try again what it has given up, after the end of the run. */
bool cs_retry_is_pending(const struct cs_story *story);

/* Whether the outage is of live video, and began long after its cause, when the operators' tokens
 * expired. `outage` may be NULL. */
bool cs_outage_is_by_token(const struct cs_story *story, const struct cs_outage *outage);

#endif
