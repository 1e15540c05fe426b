/* reports/pictures/brief/frames.h: the places of a design as nested frames around their boxes. A
 * frame is as wide as its longest word needs, and wider where there is room. */
#ifndef CS_BRIEF_FRAMES_H
#define CS_BRIEF_FRAMES_H

#include "reports/pictures/brief/places.h"

/* A box for each item, the arena's. The first is that of all: from `x` on, `width` wide, and with
 * its top at 0. */
struct cs_brief_box *cs_brief_frames_lay_out(const struct cs_story *story,
                                             const struct cs_brief_places *places, int x,
                                             int width);

/* Draws each item in its box. */
void cs_brief_frames_draw(const struct cs_brief *brief, const struct cs_story *story,
                          const struct cs_brief_places *places, const struct cs_brief_box *boxes);

#endif
