#include "reports/pictures/brief/axis.h"

#include <stdlib.h>

#include "reports/document/summary.h"

enum {
    BREAK = 12 * CS_POINT,                     /* between two stretches */
    LEAD = 8 * CS_POINT,                       /* before the first outage of a stretch */
    TICK_ROOM = 46 * CS_POINT,                 /* between two times */
    MOST_OUTAGES = CS_BRIEF_MOST_STRETCHES - 1 /* the fault may be a stretch of its own */
};

#define SHORTEST (5 * CS_SECOND) /* what a whole axis shows at least */

static int by_begin(const void *a, const void *b)
{
    const struct cs_brief_interval *left = a;
    const struct cs_brief_interval *right = b;
    return left->from < right->from ? -1 : left->from > right->from;
}

static size_t merge(struct cs_brief_interval *list, size_t count)
{
    size_t merged = 0;
    qsort(list, count, sizeof *list, by_begin);
    for (size_t i = 1; i < count; i++) {
        struct cs_brief_interval *last = &list[merged];
        if (list[i].from > last->to) {
            list[++merged] = list[i];
            continue;
        }
        last->to = list[i].to > last->to ? list[i].to : last->to;
    }
    return merged + 1;
}

/* Moves the one with `worst`, then the longest, to the front; returns how many are kept. */
static size_t keep_longest(struct cs_brief_interval *list, size_t count, cs_time worst)
{
    size_t kept = 0;
    for (; kept < MOST_OUTAGES && kept < count; kept++) {
        size_t best = kept;
        for (size_t i = kept; i < count; i++) {
            bool is_worst = kept == 0 && list[i].from <= worst && worst <= list[i].to;
            if (is_worst) {
                best = i;
                break;
            }
            best = list[i].to - list[i].from > list[best].to - list[best].from ? i : best;
        }
        struct cs_brief_interval other = list[kept];
        list[kept] = list[best];
        list[best] = other;
    }
    qsort(list, kept, sizeof *list, by_begin);
    return kept;
}

/* How much room the intervals take at this scale. */
static double room_at(const struct cs_brief_interval *list, size_t count, double scale, int cut)
{
    double room = 0;
    for (size_t i = 0; i < count; i++) {
        double gap = i == 0 ? 0 : (double)(list[i].from - list[i - 1].to) * scale;
        room += (double)(list[i].to - list[i].from) * scale + (gap < cut ? gap : cut);
    }
    return room;
}

static double find_scale(const struct cs_brief_interval *list, size_t count, int room, int cut)
{
    enum { STEPS = 60 };
    double low = 0;
    double high = (double)room / (double)SHORTEST;
    for (int i = 0; i < STEPS; i++) {
        double middle = (low + high) / 2;
        if (room_at(list, count, middle, cut) > room) {
            high = middle;
        } else {
            low = middle;
        }
    }
    return low;
}

bool cs_brief_axis_has(const struct cs_brief_axis *axis, cs_time at)
{
    for (size_t i = 0; i < axis->count; i++) {
        if (axis->list[i].from <= at && at <= axis->list[i].to) {
            return true;
        }
    }
    return false;
}

struct cs_brief_axis cs_brief_axis_make(struct cs_brief_interval *intervals, size_t count,
                                        cs_time worst, const struct cs_brief_place *place)
{
    struct cs_brief_interval list[CS_BRIEF_MOST_STRETCHES];
    struct cs_brief_axis axis = {0};
    size_t merged = merge(intervals, count);
    size_t kept = keep_longest(intervals, merged, worst);
    size_t n = 1;
    cs_time start = intervals[0].from < place->zero ? intervals[0].from : place->zero;
    axis.zero = place->zero;
    list[0] = (struct cs_brief_interval){start, start};
    for (size_t i = 0; i < kept; i++) {
        list[n++] = intervals[i];
    }
    int cut = place->after + BREAK + LEAD;
    axis.scale = find_scale(list, n, place->right - place->left - place->after, cut);
    struct cs_brief_stretch *last = &axis.list[axis.count++];
    *last = (struct cs_brief_stretch){start, start, start, place->left, place->left};
    for (size_t i = 1; i < n; i++) {
        double gap = (double)(list[i].from - list[i - 1].to) * axis.scale;
        if (gap > cut) {
            last->to += (cs_time)(place->after / axis.scale);
            last->right += place->after;
            int left = last->right + BREAK;
            last = &axis.list[axis.count++];
            *last = (struct cs_brief_stretch){list[i].from - (cs_time)(LEAD / axis.scale),
                                              list[i].from, list[i].from, left, left};
        }
        last->to = list[i].to;
        last->right = last->left + (int)((double)(last->to - last->from) * axis.scale);
    }
    last->to = last->from + (cs_time)((place->right - last->left) / axis.scale);
    last->to = last->to > place->horizon ? place->horizon : last->to;
    last->right = last->left + (int)((double)(last->to - last->from) * axis.scale);
    for (size_t i = kept; i < merged; i++) {
        axis.left_out += !cs_brief_axis_has(&axis, intervals[i].from);
    }
    return axis;
}

int cs_brief_axis_x(const struct cs_brief_axis *axis, cs_time at)
{
    const struct cs_brief_stretch *stretch = &axis->list[0];
    for (size_t i = 1; i < axis->count && axis->list[i].from <= at; i++) {
        stretch = &axis->list[i];
    }
    return stretch->left + (int)((double)(at - stretch->from) * axis->scale + 0.5);
}

/* ---- Drawing ---- */

/* The shortest round step with room for its times. */
static cs_time step_of(const struct cs_brief_axis *axis)
{
    static const cs_time steps[] = {
        CS_SECOND,      2 * CS_SECOND,  5 * CS_SECOND, 10 * CS_SECOND, 15 * CS_SECOND,
        30 * CS_SECOND, CS_MINUTE,      2 * CS_MINUTE, 5 * CS_MINUTE,  10 * CS_MINUTE,
        15 * CS_MINUTE, 30 * CS_MINUTE, CS_HOUR,       2 * CS_HOUR,    3 * CS_HOUR,
        6 * CS_HOUR,    12 * CS_HOUR,   CS_DAY,        2 * CS_DAY,     5 * CS_DAY,
        10 * CS_DAY,    30 * CS_DAY,    60 * CS_DAY,   180 * CS_DAY,   365 * CS_DAY};
    size_t i = 0;
    while (i + 1 < CS_LEN(steps) && (double)steps[i] * axis->scale < TICK_ROOM) {
        i++;
    }
    cs_time step = steps[i];
    while ((double)step * axis->scale < TICK_ROOM) {
        step *= 2;
    }
    return step;
}

static const struct cs_brief_font times = {76, false};

/* The right end of the time. */
static int draw_time(const struct cs_brief *brief, const char *text, int x, int top, int bottom,
                     bool from)
{
    int width = cs_brief_width(&times, text);
    cs_brief_line(brief, "b-grid", x, top, x, bottom);
    cs_brief_text(brief, "b-soft", &times, from ? CS_BRIEF_START : CS_BRIEF_MIDDLE, x,
                  top - 4 * CS_POINT, text, NULL);
    return from ? x + width : x + width / 2;
}

void cs_brief_axis_draw(const struct cs_brief *brief, const struct cs_brief_axis *axis, int top,
                        int bottom)
{
    enum { GAP = 6 * CS_POINT };
    cs_time step = step_of(axis);
    for (size_t i = 0; i < axis->count; i++) {
        const struct cs_brief_stretch *stretch = &axis->list[i];
        cs_time since = stretch->begins - axis->zero;
        const char *text = since < 0 ? "" : cs_doc_minutes(brief->arena, since);
        int end = draw_time(brief, text, cs_brief_axis_x(axis, stretch->begins), top, bottom, true);
        for (cs_time at = since < 0 ? 0 : (since / step + 1) * step; axis->zero + at <= stretch->to;
             at += step) {
            int x = cs_brief_axis_x(axis, axis->zero + at);
            text = cs_doc_minutes(brief->arena, at);
            int half = cs_brief_width(&times, text) / 2;
            if (x - half > end + GAP && (i + 1 == axis->count || x + half < stretch->right)) {
                end = draw_time(brief, text, x, top, bottom, false);
            }
        }
        if (i + 1 < axis->count) { /* two lines: time is left out between them */
            int middle = stretch->right + BREAK / 2;
            for (int side = -1; side <= 1; side += 2) {
                int x = middle + side * 2 * CS_POINT;
                cs_brief_line(brief, "b-bracket", x - CS_POINT, top - 3 * CS_POINT, x + CS_POINT,
                              top - 10 * CS_POINT);
                cs_brief_line(brief, "b-cut", x, top, x, bottom);
            }
        }
    }
}
