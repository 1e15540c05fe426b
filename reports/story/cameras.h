/* reports/story/cameras.h: what a run meant for the cameras, if the design counts them or gives
 * them Edge Storage. Texts are the story's arena's. */
#ifndef CS_STORY_CAMERAS_H
#define CS_STORY_CAMERAS_H

#include "outcome/cameras.h"
#include "reports/story/story.h"

/* "340 of 1,200 cameras": those of the recordings that `chosen` marks, which is by place in
 * `outages`. Their areas follow, unless the text of cs_camera_loss_find names them.
 * NULL: the design doesn't count cameras, or these have none. */
const char *cs_cameras_text(const struct cs_story *story, const struct cs_outages *outages,
                            const bool *chosen);

struct cs_camera_loss {
    /* Of the recordings with an outage; of those whose outage lasts. 0 if they aren't counted. */
    int64_t total, interrupted, unrecorded;
    const char *text; /* sentences for a summary; NULL: there is nothing to say */
};

struct cs_camera_loss cs_camera_loss_find(const struct cs_story *story,
                                          const struct cs_outages *outages);

/* For the facts of a design: "1,200, with Edge Storage for 24 h"; NULL: it has neither. */
const char *cs_cameras_fact(const struct cs_story *story);

#endif
