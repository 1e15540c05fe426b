/* language/outcome/blockers.h: the sentence for what delayed a recovery. */
#ifndef CS_LANGUAGE_OUTCOME_BLOCKERS_H
#define CS_LANGUAGE_OUTCOME_BLOCKERS_H

#include "outcome/delays.h"

/* `cause` is the delay's cause in words: "Cluster2 loses power". The text is the story's arena's.
 */
const char *cs_delay_text(const struct cs_story *story, const struct cs_delay *delay,
                          const char *cause);

#endif
