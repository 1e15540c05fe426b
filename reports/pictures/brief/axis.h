/* reports/pictures/brief/axis.h: the time axis of a report's first page: on the summary's clock, to
 * one scale, with long stretches left out in which nothing was unavailable. */
#ifndef CS_BRIEF_AXIS_H
#define CS_BRIEF_AXIS_H

#include "reports/pictures/brief/brief.h"

/* When something was unavailable. */
struct cs_brief_interval {
    cs_time from, to;
};

enum { CS_BRIEF_MOST_STRETCHES = 5 };

struct cs_brief_stretch {
    cs_time from, to;
    cs_time begins; /* the first outage in it; in the first stretch, its start */
    int left, right;
};

struct cs_brief_axis {
    cs_time zero;    /* of the clock */
    double scale;    /* tenths of a point for a microsecond */
    size_t left_out; /* times of outages that are not on it: there were too many */
    struct cs_brief_stretch list[CS_BRIEF_MOST_STRETCHES];
    size_t count;
};

/* Where it is, and the room that the length of an outage needs behind it. */
struct cs_brief_place {
    int left, right, after;
    cs_time zero;    /* of the clock; the axis begins there, or with an earlier outage */
    cs_time horizon; /* the axis doesn't go on after it */
};

/* `intervals`, at least one, are sorted and merged in place. The one that contains `worst` is on
 * the axis in any case. */
struct cs_brief_axis cs_brief_axis_make(struct cs_brief_interval *intervals, size_t count,
                                        cs_time worst, const struct cs_brief_place *place);

/* Whether the axis has this moment. */
bool cs_brief_axis_has(const struct cs_brief_axis *axis, cs_time at);

int cs_brief_axis_x(const struct cs_brief_axis *axis, cs_time at);

/* Its times above the line `top`, and lines from there down to `bottom`. */
void cs_brief_axis_draw(const struct cs_brief *brief, const struct cs_brief_axis *axis, int top,
                        int bottom);

#endif
