/* reports/pictures/axis.h: where a time of the run lies in a picture. Long stretches in which
 * nothing changes are cut short, so that an outage of a minute can be seen in a run of a day. All
 * time in which a service that people use (without any: a role) is unavailable is to scale. */
#ifndef CS_AXIS_H
#define CS_AXIS_H

#include "reports/document/document.h"
#include "reports/pictures/lanes.h"

/* Places are parts of the whole width: ten-thousandths, so that no arithmetic is inexact. */
enum { CS_AXIS_WIDTH = 10000 };

struct cs_axis_piece {
    cs_time from, to;
    int left, right;
    bool cut; /* nothing changed in it, and it has less room than its time */
    int gap;  /* where that is shown */
};

struct cs_tick {
    int at;
    cs_time time;
    const char *text;
    bool coarse; /* one of the few that a narrow picture has room for */
};

struct cs_axis {
    struct cs_axis_piece *pieces;
    size_t count;
    struct cs_tick *ticks;
    size_t n_ticks;
    const cs_time *zero; /* as that of its lanes */
};

struct cs_axis *cs_axis_make(struct cs_arena *arena, const struct cs_lanes *lanes);

/* The same, but nothing is cut short in which any bar is bad. */
struct cs_axis *cs_axis_make_sparing(struct cs_arena *arena, const struct cs_lanes *lanes);

/* One scale for all runs of a comparison, whose pictures stand below each other. */
struct cs_axis *cs_axis_make_for_all(const struct cs_report *comparison);

/* Narrows a bar to its widest part between the gaps: no word stands across one. */
void cs_axis_room(const struct cs_axis *axis, int *left, int *right);

/* What to say in a bad bar that is not to scale: its state and how long it was. NULL: of all other
 * bars nothing. */
const char *cs_axis_length(const struct cs_report *report, const struct cs_axis *axis,
                           const struct cs_bar *bar);

int cs_axis_at(const struct cs_axis *axis, cs_time at);

#endif
