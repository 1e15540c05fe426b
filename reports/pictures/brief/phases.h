/* reports/pictures/brief/phases.h: the phases of an outage as boxes on an axis, and below them
 * where their lengths come from. */
#ifndef CS_BRIEF_PHASES_H
#define CS_BRIEF_PHASES_H

#include "reports/pictures/brief/axis.h"

/* Phases of one name that follow each other. Those of different names never share a box. */
struct cs_phase_box {
    cs_time from, to;
    cs_time length; /* as it is shown */
    const char *name;
    cs_time longest;           /* of its phases */
    cs_time assumed;           /* so much of it has an assumed length */
    enum cs_fixed_text source; /* of the longest phase; CS_FIXED_TEXTS: unknown */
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

/* Draws them from the line `top` on, and returns where they end: at `top` if there are none. Where
 * a box has no room for its name, *list names all of them in their order; else it is "". */
int cs_brief_phases_draw(const struct cs_brief *brief, const struct cs_story *story,
                         const struct cs_brief_axis *axis, const struct cs_phases *phases, int top,
                         const char **list);

#endif
