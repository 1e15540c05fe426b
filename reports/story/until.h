/* reports/story/until.h: what an outage that outlasts its run waits for. */
#ifndef CS_STORY_UNTIL_H
#define CS_STORY_UNTIL_H

#include "reports/story/story.h"

/* The repair that the outage waits for, as a clause in the story's arena: "Room A has power again".
 * NULL: the outage has ended, it may still end by itself, or the trace is of a real cluster. */
const char *cs_outage_until(const struct cs_story *story, const struct cs_served *served,
                            const struct cs_outage *outage);

/* Whether the cluster will try again what it has given up, after the end of the run. */
bool cs_retry_is_pending(const struct cs_story *story);

/* Whether the outage is of live video, and began long after its cause, when the operators' tokens
 * expired. `outage` may be NULL. */
bool cs_outage_is_by_token(const struct cs_story *story, const struct cs_outage *outage);

#endif
