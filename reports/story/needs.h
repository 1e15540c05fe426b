/* reports/story/needs.h: what a service depends on, by the links of a trace. For reports/story
 * and for recommendations. */
#ifndef CS_STORY_NEEDS_H
#define CS_STORY_NEEDS_H

#include "reports/story/story.h"

struct cs_needs {
    const struct cs_story *story;
    bool *needed; /* by place in the story's entities */
};

/* The components, databases, resources, roles, disks, networks and accounts without which the
 * service cannot work, directly or through others. The arena is the story's. */
struct cs_needs cs_needs_find(const struct cs_story *story, const struct cs_served *served);

/* False for NULL and for what the trace does not declare. */
bool cs_is_needed(const struct cs_needs *needs, const char *id);

#endif
