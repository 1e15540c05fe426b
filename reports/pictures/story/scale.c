#include "reports/pictures/story/scale.h"
#include "language/numbers.h"

#include <stdlib.h>

constexpr int VISIBLE = 5 * CS_PIXEL; /* the width that the shortest time gets */
constexpr int ROOMY = 12 * CS_PIXEL;  /* that width in a story with few moments */
constexpr int FEW_MOMENTS = 24;
constexpr int LEAST_CUT = 70 * CS_PIXEL; /* the width that a shortened wait keeps */
constexpr int CUT = 5 * CS_PIXEL;        /* between the two lines of a cut */
constexpr int TICK_ROOM = 62 * CS_PIXEL; /* between two times */
constexpr int TAIL = 12;                 /* the axis goes on for this fraction of its length */

#define SHORTEST_WAIT (3 * CS_MINUTE) /* An ordinary failover is no wait, and stays whole. */

/* ---- Places ---- */

/* Shortening a gap by a little would only confuse. */
static cs_time shown_length(cs_time length, cs_time most)
{
    return length / 3 > most / 2 ? most : length;
}

static double shown_total(const struct cs_scale *scale, cs_time most)
{
    double total = 0;
    for (size_t i = 0; i < scale->count; i++) {
        total += (double)shown_length(scale->gaps[i].to - scale->gaps[i].from, most);
    }
    return total;
}

/* The length that gaps are shortened to; CS_TIME_MAX if they all fit. */
static cs_time longest_gap(const struct cs_scale *scale, const struct cs_scale_wish *wish)
{
    constexpr int STEPS = 48;
    const int visible = wish->count <= FEW_MOMENTS ? ROOMY : VISIBLE;
    const double room = (double)wish->shortest * (wish->right - wish->left) / visible;
    const cs_time whole = scale->gaps[scale->count - 1].to - scale->gaps[0].from;
    if ((double)whole <= room) {
        return CS_TIME_MAX;
    }
    /* An axis that is cut anyway may as well give the rest twice the room. */
    cs_time low = LEAST_CUT / visible * wish->shortest;
    low = low < SHORTEST_WAIT ? SHORTEST_WAIT : low;
    cs_time high = whole;
    for (int i = 0; i < STEPS && low < high; i++) {
        const cs_time middle = low + (high - low + 1) / 2;
        if (shown_total(scale, middle) > room / 2) {
            high = middle - 1;
        } else {
            low = middle;
        }
    }
    return low;
}

struct cs_scale cs_scale_make(struct cs_arena *arena, const struct cs_scale_wish *wish)
{
    CS_ASSERT(wish->count > 0 && wish->shortest > 0);
    struct cs_scale scale = {.gaps = CS_NEW_ARRAY(arena, struct cs_scale_gap, wish->count + 1),
                             .zero = wish->zero};
    qsort(wish->moments, wish->count, sizeof *wish->moments, cs_compare_times);
    for (size_t i = 1; i < wish->count; i++) {
        if (wish->moments[i] > wish->moments[i - 1]) {
            scale.gaps[scale.count++] = (struct cs_scale_gap){.from = wish->moments[i - 1],
                                                              .to = wish->moments[i]};
        }
    }
    const cs_time most = scale.count == 0 ? CS_TIME_MAX : longest_gap(&scale, wish);
    const cs_time last = wish->moments[wish->count - 1];
    const double shown = shown_total(&scale, most);
    cs_time tail = scale.count == 0 ? 5 * CS_MINUTE : (cs_time)(shown / TAIL) + 1;
    tail = last + tail > wish->horizon ? wish->horizon - last : tail;
    tail = scale.count == 0 && tail <= 0 ? CS_SECOND : tail;
    if (tail > 0) {
        scale.gaps[scale.count++] = (struct cs_scale_gap){.from = last, .to = last + tail};
    }
    scale.per_microsecond = (wish->right - wish->left) / (shown + (double)(tail > 0 ? tail : 0));
    double before = 0;
    for (struct cs_scale_gap *gap = scale.gaps; gap < scale.gaps + scale.count; gap++) {
        const cs_time length = gap->to - gap->from;
        const cs_time kept = gap->from == last ? length : shown_length(length, most);
        gap->left = wish->left + (int)(before * scale.per_microsecond + 0.5);
        before += (double)kept;
        gap->right = wish->left + (int)(before * scale.per_microsecond + 0.5);
        gap->is_cut = kept < length;
        scale.has_cuts = scale.has_cuts || gap->is_cut;
    }
    return scale;
}

/* Most of a shortened wait stands before its cut, so that a text fits there. */
static int cut_x(const struct cs_scale_gap *gap)
{
    const int width = gap->right - gap->left;
    return gap->right - (width / 4 < 16 * CS_PIXEL ? width / 4 : 16 * CS_PIXEL);
}

int cs_scale_x(const struct cs_scale *scale, cs_time at)
{
    size_t low = 0;
    size_t high = scale->count - 1;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        low = scale->gaps[middle].to <= at ? middle + 1 : low;
        high = scale->gaps[middle].to <= at ? high : middle;
    }
    const struct cs_scale_gap *gap = &scale->gaps[low];
    if (at <= gap->from || at >= gap->to) {
        return at <= gap->from ? gap->left : gap->right;
    }
    const double ahead = gap->left + (double)(at - gap->from) * scale->per_microsecond;
    const double behind = gap->right - (double)(gap->to - at) * scale->per_microsecond;
    return !gap->is_cut || ahead < cut_x(gap) ? (int)ahead
           : behind > cut_x(gap)              ? (int)behind
                                              : cut_x(gap);
}

void cs_scale_room(const struct cs_scale *scale, int *left, int *right)
{
    int from = *left;
    int best[2] = {from, from};
    for (size_t i = 0; i <= scale->count; i++) {
        const bool is_end = i == scale->count;
        const int x = is_end ? *right + CUT : cut_x(&scale->gaps[i]);
        if (is_end || (scale->gaps[i].is_cut && x > *left && x < *right)) {
            if (x - CUT - from > best[1] - best[0]) {
                best[0] = from;
                best[1] = x - CUT;
            }
            from = x + CUT;
        }
    }
    *left = best[0];
    *right = best[1];
}

/* ---- Drawing ---- */

/* The shortest round step with room for its times. */
static cs_time step_of(const struct cs_scale *scale)
{
    static const cs_time steps[] = {CS_SECOND,      2 * CS_SECOND,  5 * CS_SECOND,  10 * CS_SECOND,
                                    15 * CS_SECOND, 30 * CS_SECOND, CS_MINUTE,      2 * CS_MINUTE,
                                    5 * CS_MINUTE,  10 * CS_MINUTE, 15 * CS_MINUTE, 30 * CS_MINUTE,
                                    CS_HOUR,        2 * CS_HOUR,    6 * CS_HOUR,    CS_DAY};
    size_t i = 0;
    while (i + 1 < CS_LEN(steps) && (double)steps[i] * scale->per_microsecond < TICK_ROOM) {
        i++;
    }
    cs_time step = steps[i];
    while ((double)step * scale->per_microsecond < TICK_ROOM) {
        step *= 2;
    }
    return step;
}

struct ticks {
    const struct cs_drawing *drawing;
    const struct cs_scale *scale;
    int top, bottom;
    int end; /* of the last time that was written */
};

static void draw_tick(struct ticks *ticks, cs_time since)
{
    const struct cs_drawing *drawing = ticks->drawing;
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_SMALL);
    const int x = cs_scale_x(ticks->scale, ticks->scale->zero + since);
    const char *text = since == 0                   ? "0"
                       : drawing->report == nullptr ? cs_say_span(drawing->arena, (double)since)
                                                    : cs_doc_span(drawing->report, since);
    const int half = cs_letters_width(&lettering, text) / 2;
    if (since % cs_story_short_unit(since) == 0 && x - half > ticks->end + 6 * CS_PIXEL &&
        x + half <= drawing->width) {
        cs_sheet_line(drawing->sheet, CS_ON_GRID, x, ticks->top, x, ticks->bottom);
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_MIDDLE, x, ticks->bottom + 9 * CS_PIXEL,
                       text);
        ticks->end = x + half;
    }
}

/* The round times from one moment to another. */
static void draw_ticks(struct ticks *ticks, cs_time from, cs_time to)
{
    const cs_time step = step_of(ticks->scale);
    const cs_time zero = ticks->scale->zero;
    for (cs_time since = from <= zero ? 0 : (from - zero + step - 1) / step * step;
         zero + since <= to; since += step) {
        draw_tick(ticks, since);
    }
}

static void draw_cut(const struct cs_drawing *drawing, int x, int top, int bottom)
{
    cs_sheet_box(drawing->sheet, CS_ON_CUT, x - CUT / 2, x + CUT / 2, top, bottom, nullptr);
    cs_sheet_line(drawing->sheet, CS_ON_CUT_EDGE, x - CUT / 2, top, x - CUT / 2, bottom);
    cs_sheet_line(drawing->sheet, CS_ON_CUT_EDGE, x + CUT / 2, top, x + CUT / 2, bottom);
}

void cs_scale_draw(const struct cs_drawing *drawing, const struct cs_scale *scale, int top,
                   int bottom)
{
    struct ticks ticks = {drawing, scale, top, bottom, -10 * CS_PIXEL};
    cs_time from = scale->gaps[0].from;
    for (const struct cs_scale_gap *gap = scale->gaps; gap < scale->gaps + scale->count; gap++) {
        if (gap->is_cut) {
            /* The time behind a cut matters more than the last ones before it. */
            const int x = cut_x(gap);
            const int room = x - gap->left - TICK_ROOM;
            draw_ticks(&ticks, from,
                       gap->from + (room > 0 ? (cs_time)(room / scale->per_microsecond) : 0));
            draw_cut(drawing, x, top, bottom);
            from = gap->to - (cs_time)((gap->right - x - CUT) / scale->per_microsecond);
        }
    }
    draw_ticks(&ticks, from, scale->gaps[scale->count - 1].to);
}
