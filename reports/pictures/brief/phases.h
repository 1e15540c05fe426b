/* reports/pictures/brief/phases.h: the phases of an outage as boxes on an axis, and below them
 * where their lengths come from. */
#ifndef CS_BRIEF_PHASES_H
#define CS_BRIEF_PHASES_H

#include "reports/pictures/brief/axis.h"

/* Draws them from the line `top` on, and returns where they end: at `top` if there are none. Where
 * a box has no room for its name, *list names all of them in their order; else it is "". */
int cs_brief_phases_draw(const struct cs_brief *brief, const struct cs_story *story,
                         const struct cs_brief_axis *axis, const struct cs_phases *phases, int top,
                         const char **list);

#endif
