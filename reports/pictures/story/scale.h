/* reports/pictures/story/scale.h: the time axis of the story's picture. It has one scale, on the
 * summary's clock. Where that would make a failover too narrow to see, the longest waits are
 * shortened. Places are tenths of a pixel; times are microseconds since the start of the run. */
#ifndef CS_PICTURES_STORY_SCALE_H
#define CS_PICTURES_STORY_SCALE_H

#include "reports/pictures/drawing.h"

/* The time between two moments at which something changes. */
struct cs_scale_gap {
    cs_time from, to;
    int left, right;
    bool is_cut; /* it is shortened in its middle */
};

struct cs_scale {
    struct cs_scale_gap *gaps; /* in order, and without holes */
    size_t count;              /* at least 1 */
    double per_microsecond;
    cs_time zero; /* of the clock */
    bool has_cuts;
};

struct cs_scale_wish {
    cs_time *moments; /* at least one; they are sorted in place */
    size_t count;
    cs_time shortest; /* time that must be seen; more than 0 */
    cs_time zero, horizon;
    int left, right;
};

/* The axis begins with the first moment, and ends a little after the last. */
struct cs_scale cs_scale_make(struct cs_arena *arena, const struct cs_scale_wish *wish);

/* A time outside the axis is at its nearer end. */
int cs_scale_x(const struct cs_scale *scale, cs_time at);

/* Narrows a bar to its widest part between the cuts, where a text can stand. */
void cs_scale_room(const struct cs_scale *scale, int *left, int *right);

/* Draws the lines from `top` to `bottom`, the cuts, and the times with their units below them. */
void cs_scale_draw(const struct cs_drawing *drawing, const struct cs_scale *scale, int top,
                   int bottom);

#endif
