/* reports/pictures/phase_boxes.h: the phases of an outage as pictures show them. */
#ifndef CS_PHASE_BOXES_H
#define CS_PHASE_BOXES_H

#include "reports/story/story.h"

/* Phases of one name that follow each other. Those of different names never share a box. */
struct cs_phase_box {
    cs_time from, to;
    cs_time length; /* as it is shown */
    const char *name;
};

struct cs_phase_boxes {
    struct cs_phase_box *list;
    size_t count;
};

/* What every picture shows of these phases. All is the story's arena's. */
struct cs_phase_boxes cs_phase_boxes_of(const struct cs_story *story,
                                        const struct cs_phases *phases);

/* "Detection 0:20, coming online 0:07 and 3 more". What is rounded to nothing is left out. */
const char *cs_phase_boxes_text(const struct cs_story *story, const struct cs_phase_boxes *boxes);

#endif
