/* Lanes with their axis, their legend and the marks of what was done. */
#include <string.h>

#include "language/english/pictures.h"
#include "language/english/report.h"
#include "language/english/timeline.h"
#include "reports/pictures/drawing.h"
#include "reports/pictures/flags.h"
#include "reports/pictures/missed.h"

enum {
    FINEST = CS_PIXEL,         /* bars that are narrower are drawn together */
    FLAG_ROOM = 18 * CS_PIXEL, /* what a flag needs */
    FLAG_SIZE = 8 * CS_PIXEL,  /* half of its width */
    LIST_INDENT = 2 * FLAG_SIZE + 8 * CS_PIXEL,
    LIST_GAP = 12 * CS_PIXEL,
    MOST_LANES = 400, /* that a picture can hold */
    MOST_TOLD = 60    /* bars in the words for who cannot see the picture */
};

struct scene {
    struct cs_drawing *drawing;
    const struct cs_lanes *lanes;
    const struct cs_axis *axis;
    const char *const *figures;
    struct cs_row *rows;
    size_t n_rows;
    struct cs_flags flags;
    int top, bottom; /* of the lanes */
};

static int place_of(const struct scene *scene, cs_time at)
{
    const struct cs_drawing *drawing = scene->drawing;
    int64_t width = drawing->right - drawing->left;
    return drawing->left + (int)(cs_axis_at(scene->axis, at) * width / CS_AXIS_WIDTH);
}

static int place_in(const struct scene *scene, int at)
{
    const struct cs_drawing *drawing = scene->drawing;
    int64_t width = drawing->right - drawing->left;
    return drawing->left + (int)(at * width / CS_AXIS_WIDTH);
}

/* ---- Bars ---- */

/* Bars that are drawn as one. */
struct crowd {
    const struct cs_bar *first, *last;
    enum cs_tone tone; /* the worst */
    size_t count;
    cs_time spent[CS_TONES];
};

static int weight(enum cs_tone tone)
{
    static const int weights[CS_TONES] = {
        [CS_TONE_OFF] = 1, [CS_TONE_CALM] = 2, [CS_TONE_PENDING] = 3, [CS_TONE_BAD] = 4};
    return weights[tone];
}

static const char *words_of(const struct cs_drawing *drawing, const struct crowd *crowd)
{
    const struct cs_bar *bar = crowd->first;
    const char *span = cs_drawing_from_to(drawing, bar->from, crowd->last->to);
    if (crowd->count > 1) {
        return CS_FILLED(drawing->arena, drawing->language, CS_T_LANE_CROWD,
                         {"count", cs_arena_printf(drawing->arena, "%zu", crowd->count)},
                         {"span", span});
    }
    if (bar->holder != nullptr) {
        return CS_FILLED(drawing->arena, drawing->language, CS_T_LANE_HELD, {"state", bar->state},
                         {"holder", bar->holder}, {"span", span});
    }
    return CS_FILLED(drawing->arena, drawing->language, CS_T_LANE_BAR, {"state", bar->state},
                     {"span", span});
}

/* What stands in a bar that is wide enough: who holds it, or the state when it is a bad one or
 * nobody does. */
static void draw_word(const struct scene *scene, const struct crowd *crowd, int y)
{
    enum { PAD = 3 * CS_PIXEL };
    struct cs_sheet *sheet = scene->drawing->sheet;
    const struct cs_bar *bar = crowd->first;
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_LIGHT);
    bool told = crowd->count == 1 && crowd->tone != CS_TONE_OFF &&
                (bar->holder != nullptr || crowd->tone != CS_TONE_GOOD);
    if (!told) {
        return;
    }
    int at[] = {cs_axis_at(scene->axis, bar->from), cs_axis_at(scene->axis, bar->to)};
    cs_axis_room(scene->axis, &at[0], &at[1]);
    int left = place_in(scene, at[0]);
    int right = place_in(scene, at[1]);
    bool by_holder = bar->holder != nullptr && crowd->tone != CS_TONE_BAD;
    const char *whole = by_holder ? bar->holder : bar->state;
    const char *length = cs_axis_length(scene->drawing->report, scene->axis, bar);
    if (length != nullptr && cs_letters_width(&lettering, length) <= right - left - 2 * PAD) {
        whole = length;
    }
    const char *word = cs_letters_fit(scene->drawing->arena, &lettering, whole,
                                      right - left - 2 * PAD);
    int width = cs_letters_width(&lettering, word);
    int middle = (left + right) / 2;
    if (width == 0 || strcmp(word, whole) != 0) { /* a name is never cut */
        return;
    }
    if (crowd->tone == CS_TONE_PENDING) {
        cs_sheet_box(sheet, CS_ON_PLATE, middle - width / 2 - PAD, middle + width / 2 + PAD,
                     y - CS_BAR / 2, y + CS_BAR / 2, nullptr);
    }
    cs_sheet_write(sheet, crowd->tone == CS_TONE_BAD ? CS_ON_DARK : CS_ON_LIGHT, CS_SIDE_MIDDLE,
                   middle, y, word);
}

/* How bars are drawn that are too narrow for themselves: what they were for most of the time, and
 * from below, as high as its share of the time and never too low to be seen, the worst. */
struct look {
    enum cs_tone most;
    int height;
};

static struct look look_of(const struct crowd *crowd)
{
    enum { STEPS = 4 }; /* so few that neighbours are often alike */
    struct look look = {CS_TONE_GOOD, CS_BAR / STEPS};
    cs_time all = 0;
    for (int tone = 0; tone < CS_TONES; tone++) {
        bool more = crowd->spent[tone] > crowd->spent[look.most];
        look.most = more ? (enum cs_tone)tone : look.most;
        all += crowd->spent[tone];
    }
    look.height *= 1 + (int)(crowd->spent[crowd->tone] / (all / STEPS + 1));
    return look;
}

static void draw_many(const struct scene *scene, const struct crowd *crowd, int left, int right,
                      int y, const char *note)
{
    static const enum cs_layer layers[CS_TONES] = {[CS_TONE_GOOD] = CS_ON_GOOD,
                                                   [CS_TONE_PENDING] = CS_ON_PENDING,
                                                   [CS_TONE_BAD] = CS_ON_BAD,
                                                   [CS_TONE_OFF] = CS_ON_OFF,
                                                   [CS_TONE_CALM] = CS_ON_CALM};
    struct cs_drawing *drawing = scene->drawing;
    struct look look = look_of(crowd);
    int bottom = y + CS_BAR / 2;
    right = right < left + CS_PIXEL ? left + CS_PIXEL : right;
    cs_draw_tone(drawing, look.most, left, right, y, note);
    if (look.most != crowd->tone) {
        cs_sheet_box(drawing->sheet, layers[crowd->tone], left, right, bottom - look.height, bottom,
                     nullptr);
    }
    if (look.most != crowd->tone && crowd->tone == CS_TONE_PENDING) {
        cs_draw_hatch(drawing, left, right, bottom - look.height, bottom);
    }
}

static void draw_crowd(const struct scene *scene, const struct cs_lane *lane,
                       const struct crowd *crowd, int y)
{
    struct cs_drawing *drawing = scene->drawing;
    if (crowd->count == 0) {
        return;
    }
    int left = place_of(scene, crowd->first->from);
    int right = place_of(scene, crowd->last->to);
    const char *note = cs_arena_printf(drawing->arena, "%s: %s", lane->label,
                                       words_of(drawing, crowd));
    if (crowd->count > 1) {
        draw_many(scene, crowd, left, right, y, note);
    } else {
        cs_draw_tone(drawing, crowd->tone, left, right, y, note);
    }
    if (crowd->first != lane->bars && right - left > 4 * CS_PIXEL) {
        cs_sheet_line(drawing->sheet, CS_ON_GAP, left, y - CS_BAR / 2, left, y + CS_BAR / 2);
    }
    draw_word(scene, crowd, y);
}

static bool look_alike(const struct crowd *a, const struct crowd *b)
{
    struct look one = look_of(a);
    struct look other = look_of(b);
    return a->count > 1 && b->count > 1 && a->tone == b->tone && one.most == other.most &&
           one.height == other.height;
}

/* Draws what is held, unless both are crowds that look the same: then they are held as one. */
static void hold(const struct scene *scene, const struct cs_lane *lane, struct crowd *held,
                 struct crowd *next, int y)
{
    if (look_alike(held, next)) {
        held->last = next->last;
        held->count += next->count;
        for (int tone = 0; tone < CS_TONES; tone++) {
            held->spent[tone] += next->spent[tone];
        }
    } else {
        draw_crowd(scene, lane, held, y);
        *held = *next;
    }
    next->count = 0;
}

static void draw_bars(const struct scene *scene, const struct cs_lane *lane, int y)
{
    struct crowd held = {0};
    struct crowd crowd = {0};
    int left = 0;
    for (size_t i = 0; i < lane->count; i++) {
        const struct cs_bar *bar = &lane->bars[i];
        int from = place_of(scene, bar->from);
        int to = place_of(scene, bar->to);
        if (crowd.count > 0 && (to - from >= FINEST || to - left > FINEST)) {
            hold(scene, lane, &held, &crowd, y);
        }
        if (crowd.count == 0) {
            crowd = (struct crowd){bar, bar, bar->tone, 0, {0}};
            left = from;
        }
        crowd.last = bar;
        crowd.count++;
        crowd.spent[bar->tone] += bar->to - bar->from;
        crowd.tone = weight(bar->tone) > weight(crowd.tone) ? bar->tone : crowd.tone;
        if (to - from >= FINEST) {
            hold(scene, lane, &held, &crowd, y);
        }
    }
    hold(scene, lane, &held, &crowd, y);
    draw_crowd(scene, lane, &held, y);
}

/* The target that the lane misses; 0: none. */
static cs_time limit_of(const struct scene *scene, const struct cs_lane *lane)
{
    return lane == nullptr ? 0
                           : cs_missed_limit(scene->drawing->summary->services.targets, lane->id);
}

/* What is beyond a target is red, and higher than its bar. */
static void draw_beyond(struct cs_sheet *sheet, int left, int right, int y)
{
    enum { HALF = CS_BAR / 2 + 2 * CS_PIXEL };
    right = right < left + 2 * CS_PIXEL ? left + 2 * CS_PIXEL : right;
    cs_sheet_box(sheet, CS_ON_MISSED, left, right, y - HALF, y + HALF, nullptr);
}

static void draw_missed(const struct scene *scene, const struct cs_lane *lane, int y)
{
    cs_time limit = limit_of(scene, lane);
    const struct cs_served *served = cs_served_find(scene->drawing->report->outages, lane->id);
    int drawn = 0; /* up to there: of thousands, few can be told apart */
    for (size_t i = 0; limit > 0 && served != nullptr && i < served->n_outages; i++) {
        const struct cs_outage *outage = &served->outages[i];
        int right = place_of(scene, outage->to);
        if (outage->to - outage->from > limit && right > drawn) {
            draw_beyond(scene->drawing->sheet, place_of(scene, outage->from + limit), right, y);
            drawn = right + CS_PIXEL;
        }
    }
}

/* ---- Marks ---- */

/* The shape of what was done. */
static enum cs_layer shape_of(enum cs_kind kind)
{
    return kind == CS_KIND_FAULT    ? CS_ON_FAULT
           : kind == CS_KIND_ACTION ? CS_ON_ACTION
                                    : CS_ON_REPAIR;
}

static void draw_flag(struct cs_sheet *sheet, enum cs_layer shape, int x, int y, const char *text)
{
    if (shape == CS_ON_ACTION) {
        cs_sheet_box(sheet, shape, x - FLAG_SIZE, x + FLAG_SIZE, y - FLAG_SIZE, y + FLAG_SIZE,
                     nullptr);
    } else {
        cs_sheet_disc(sheet, shape, x, y, FLAG_SIZE);
    }
    if (shape == CS_ON_REPAIR) {
        cs_sheet_disc(sheet, CS_ON_REPAIR_INSIDE, x, y, FLAG_SIZE - 15);
    }
    cs_sheet_write(sheet, shape == CS_ON_REPAIR ? CS_ON_LIGHT_FLAG : CS_ON_FLAG, CS_SIDE_MIDDLE, x,
                   y, text);
}

/* What shares a flag with the same done before has a line of its own, unless there are many. */
static void draw_shared(const struct scene *scene)
{
    enum { MANY = 40 };
    for (size_t i = 0; i < scene->lanes->n_marks && scene->lanes->n_marks <= MANY; i++) {
        int x = place_of(scene, scene->lanes->marks[i].record->t_us);
        cs_sheet_line(scene->drawing->sheet, CS_ON_MARK, x, scene->top, x, scene->bottom);
    }
}

/* In so many rows as flags stand above each other; y is the middle of the lowest. */
static void draw_flags(const struct scene *scene, int y)
{
    struct cs_drawing *drawing = scene->drawing;
    for (size_t i = 0; i < scene->flags.count; i++) {
        const struct cs_flag *flag = &scene->flags.list[i];
        int x = place_in(scene, flag->at);
        int middle = y - (int)flag->level * CS_ROW;
        draw_flag(drawing->sheet, shape_of(flag->kind), x, middle,
                  cs_flag_text(drawing->arena, flag));
        cs_sheet_line(drawing->sheet, CS_ON_MARK, x, middle + FLAG_SIZE, x, scene->bottom);
    }
    draw_shared(scene);
}

/* ---- The axis ---- */

static bool is_cut(const struct cs_axis *axis)
{
    for (size_t i = 0; i < axis->count; i++) {
        if (axis->pieces[i].cut) {
            return true;
        }
    }
    return false;
}

/* About how long a stretch is that is left out: "27 min", "3 d". */
static const char *rough_span(const struct cs_drawing *drawing, cs_time span)
{
    enum { MANY = 10 };
    cs_time unit = span >= MANY * CS_HOUR ? CS_HOUR : span >= MANY * CS_MINUTE ? CS_MINUTE : 1;
    if (span >= 2 * CS_DAY) {
        return cs_arena_printf(drawing->arena, "%lld d", (long long)((span + CS_DAY / 2) / CS_DAY));
    }
    struct cs_text text = {0};
    cs_story_short_span(drawing->report->story, (span + unit / 2) / unit * unit, &text);
    return cs_text_keep(drawing->arena, &text);
}

/* Room for a text around x inside the sheet: its middle in *middle. False when it would touch the
 * one before it, which ends at *taken. */
static bool fits_between(const struct scene *scene, int x, const char *text, int *taken,
                         int *middle)
{
    enum { BETWEEN = 8 * CS_PIXEL };
    const struct cs_drawing *drawing = scene->drawing;
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_SMALL);
    int width = cs_letters_width(&lettering, text);
    int most = drawing->width - drawing->margin / 2 - width / 2;
    *middle = x > most ? most : x;
    if (*middle - width / 2 < *taken + BETWEEN) {
        return false;
    }
    *taken = *middle + width / 2;
    return true;
}

/* The lengths of the gaps stand above them; where these are near each other, in two rows. Gives the
 * rows that they need. `y`: the middle of the lowest; < 0: nothing is written yet. */
static int name_cuts(const struct scene *scene, int y)
{
    enum { ROWS = 2 };
    int taken[ROWS] = {0};
    int rows = 0;
    for (size_t i = 0; i < scene->axis->count; i++) {
        const struct cs_axis_piece *piece = &scene->axis->pieces[i];
        if (!piece->cut) {
            continue;
        }
        const char *text = rough_span(scene->drawing, piece->to - piece->from);
        int middle = 0;
        int row = 0;
        while (row < ROWS &&
               !fits_between(scene, place_in(scene, piece->gap), text, &taken[row], &middle)) {
            row++;
        }
        if (row < ROWS && y >= 0) {
            cs_sheet_write(scene->drawing->sheet, CS_ON_SMALL, CS_SIDE_MIDDLE, middle,
                           y - row * CS_LINE, text);
        }
        rows = row < ROWS && row >= rows ? row + 1 : rows;
    }
    return rows;
}

static int axis_height(const struct scene *scene)
{
    return (int)scene->flags.levels * CS_ROW + name_cuts(scene, -1) * CS_LINE + CS_ROW;
}

static void draw_cuts(const struct scene *scene)
{
    enum { WIDE = 3 * CS_PIXEL };
    struct cs_drawing *drawing = scene->drawing;
    for (size_t i = 0; i < scene->axis->count; i++) {
        const struct cs_axis_piece *piece = &scene->axis->pieces[i];
        if (!piece->cut) {
            continue;
        }
        int x = place_in(scene, piece->gap);
        cs_sheet_box(drawing->sheet, CS_ON_CUT, x - WIDE, x + WIDE, scene->top, scene->bottom,
                     nullptr);
        for (int side = -WIDE; side <= WIDE; side += 2 * WIDE) {
            cs_sheet_line(drawing->sheet, CS_ON_CUT_EDGE, x + side, scene->top, x + side,
                          scene->bottom);
        }
    }
}

static void draw_ticks(const struct scene *scene, int y)
{
    int taken = 0;
    for (size_t i = 0; i < scene->axis->n_ticks; i++) {
        const struct cs_tick *tick = &scene->axis->ticks[i];
        int x = place_in(scene, tick->at);
        int middle = 0;
        if (fits_between(scene, x, tick->text, &taken, &middle)) {
            cs_sheet_write(scene->drawing->sheet, CS_ON_SMALL, CS_SIDE_MIDDLE, middle, y,
                           tick->text);
            cs_sheet_line(scene->drawing->sheet, CS_ON_GRID, x, y + CS_ROW / 3, x, scene->bottom);
        }
    }
}

/* Before the lanes, whose heights are known. */
static void draw_axis(const struct scene *scene)
{
    struct cs_drawing *drawing = scene->drawing;
    int rows = name_cuts(scene, -1);
    drawing->y += rows * CS_LINE;
    (void)name_cuts(scene, drawing->y - CS_LINE / 2);
    draw_cuts(scene);
    draw_ticks(scene, drawing->y + CS_ROW / 3);
    drawing->y += CS_ROW;
    drawing->y += (int)scene->flags.levels * CS_ROW;
    draw_flags(scene, drawing->y - CS_ROW / 2 - 2 * CS_PIXEL);
}

/* ---- The legend ---- */

static bool has_tone(const struct scene *scene, enum cs_tone tone)
{
    for (size_t i = 0; i < scene->n_rows; i++) {
        const struct cs_lane *lane = scene->rows[i].content;
        for (size_t j = 0; lane != nullptr && j < lane->count; j++) {
            if (lane->bars[j].tone == tone) {
                return true;
            }
        }
    }
    return false;
}

static bool has_kind(const struct scene *scene, enum cs_kind kind)
{
    for (size_t i = 0; i < scene->lanes->n_marks; i++) {
        if (scene->lanes->marks[i].record->kind == kind) {
            return true;
        }
    }
    return false;
}

static void draw_legend(const struct scene *scene)
{
    static const struct {
        enum cs_kind kind;
        enum cs_layer shape;
        enum cs_fixed_text text;
    } shapes[] = {{CS_KIND_FAULT, CS_ON_FAULT, CS_T_MARK_FAULT},
                  {CS_KIND_REPAIR, CS_ON_REPAIR, CS_T_MARK_REPAIR},
                  {CS_KIND_ACTION, CS_ON_ACTION, CS_T_MARK_ACTION}};
    struct cs_drawing *drawing = scene->drawing;
    struct cs_legend legend = {0};
    for (int tone = 0; tone < CS_TONES; tone++) {
        if (has_tone(scene, (enum cs_tone)tone)) {
            const char *text = drawing->language->texts[cs_tone_title((enum cs_tone)tone)];
            int x = cs_legend_place(drawing, &legend, text);
            cs_draw_tone(drawing, (enum cs_tone)tone, x, x + 26 * CS_PIXEL, drawing->y + CS_ROW / 2,
                         nullptr);
        }
    }
    for (size_t i = 0; i < scene->n_rows; i++) {
        if (limit_of(scene, scene->rows[i].content) > 0) {
            int x = cs_legend_place(drawing, &legend,
                                    drawing->language->texts[CS_T_PICTURE_BEYOND]);
            draw_beyond(drawing->sheet, x, x + 26 * CS_PIXEL, drawing->y + CS_ROW / 2);
            break;
        }
    }
    for (size_t i = 0; i < CS_LEN(shapes); i++) {
        if (has_kind(scene, shapes[i].kind)) {
            const char *text = drawing->language->texts[shapes[i].text];
            int x = cs_legend_place(drawing, &legend, text);
            draw_flag(drawing->sheet, shapes[i].shape, x + 17 * CS_PIXEL, drawing->y + CS_ROW / 2,
                      "");
        }
    }
    drawing->y += legend.x > 0 ? CS_ROW + 6 * CS_PIXEL : 0;
}

/* ---- The list of marks ---- */

/* As on the first page: each thing once, with the times at which it was done. */
static const char *told_of(const struct scene *scene, size_t place)
{
    struct cs_drawing *drawing = scene->drawing;
    const struct cs_told_actions *actions = scene->lanes->actions;
    struct cs_text text = {0};
    if (place < actions->count) {
        const struct cs_told_action *action = &actions->list[place];
        for (size_t i = 0; i < action->count && i < CS_FEW_TIMES; i++) {
            cs_text_printf(&text, "%s%s", i == 0 ? "" : ", ",
                           cs_drawing_clock(drawing, action->times[i]->t_us));
        }
        if (action->count > CS_FEW_TIMES) {
            cs_text_puts(&text, " ");
            CS_FILL(
                &text, drawing->language, CS_T_TIMES_MORE,
                {"count", cs_arena_printf(drawing->arena, "%zu", action->count - CS_FEW_TIMES)});
        }
        cs_text_puts(&text, " ");
        cs_action_words_alone(drawing->report->story, action->times[0], &text);
    } else {
        const struct cs_hole hole = {"count",
                                     cs_arena_printf(drawing->arena, "%zu", actions->left_out)};
        cs_fill(&text, drawing->language, CS_T_AND_MORE, &hole, 1);
    }
    return cs_text_keep(drawing->arena, &text);
}

static size_t listed(const struct scene *scene)
{
    return scene->lanes->actions->count + (scene->lanes->actions->left_out > 0);
}

/* Two columns where there are many, and each fits into one. */
static size_t columns_of(const struct scene *scene)
{
    enum { FEW = 3 };
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    int room = (scene->drawing->width - 2 * scene->drawing->margin) / 2 - LIST_INDENT - LIST_GAP;
    for (size_t i = 0; i < listed(scene); i++) {
        if (cs_letters_width(&lettering, told_of(scene, i)) > room) {
            return 1;
        }
    }
    return listed(scene) <= FEW ? 1 : 2;
}

/* A text that has no room beside another one may have several lines. */
static size_t break_told(const struct scene *scene, size_t place, size_t columns,
                         const char *lines[CS_MOST_LINES])
{
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    int width = (scene->drawing->width - 2 * scene->drawing->margin) / (int)columns;
    return cs_letters_wrap(scene->drawing->arena, &lettering, told_of(scene, place),
                           width - LIST_INDENT - LIST_GAP, lines, CS_MOST_LINES);
}

static int list_height(const struct scene *scene)
{
    const char *lines[CS_MOST_LINES];
    size_t columns = columns_of(scene);
    int height = listed(scene) == 0 ? 0 : 10 * CS_PIXEL;
    for (size_t i = 0; i < listed(scene); i += columns) {
        height += CS_ROW + ((int)break_told(scene, i, columns, lines) - 1) * CS_LINE;
    }
    return height;
}

static void list_actions(const struct scene *scene)
{
    struct cs_drawing *drawing = scene->drawing;
    size_t columns = columns_of(scene);
    size_t rows = (listed(scene) + columns - 1) / columns;
    int y = 0;
    for (size_t i = 0; i < listed(scene); i++) {
        const char *lines[CS_MOST_LINES];
        size_t count = break_told(scene, i, columns, lines);
        int x = drawing->margin +
                (int)(i / rows) * (drawing->width - 2 * drawing->margin) / (int)columns;
        y = i % rows == 0 ? drawing->y + 10 * CS_PIXEL + CS_ROW / 2 : y;
        if (i < scene->lanes->actions->count) {
            draw_flag(drawing->sheet, shape_of(cs_flag_kind(scene->lanes, i + 1)), x + FLAG_SIZE, y,
                      cs_arena_printf(drawing->arena, "%zu", i + 1));
        }
        for (size_t j = 0; j < count; j++) {
            cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_LEFT, x + LIST_INDENT,
                           y + (int)j * CS_LINE, lines[j]);
        }
        y += CS_ROW + ((int)count - 1) * CS_LINE;
    }
    drawing->y += list_height(scene);
}

/* ---- All of it ---- */

static void draw_rows(const struct scene *scene, size_t first, size_t count)
{
    struct cs_drawing *drawing = scene->drawing;
    for (size_t i = first; i < first + count; i++) {
        const struct cs_row *row = &scene->rows[i];
        const struct cs_lane *lane = row->content;
        cs_draw_label(drawing, row);
        if (lane != nullptr) {
            int y = drawing->y + row->height / 2;
            draw_bars(scene, lane, y);
            draw_missed(scene, lane, y);
            if (scene->figures != nullptr) {
                cs_sheet_write(drawing->sheet, CS_ON_FIGURE, CS_SIDE_RIGHT,
                               drawing->width - drawing->margin, y,
                               scene->figures[lane - scene->lanes->list]);
            }
        }
        drawing->y += row->height;
    }
}

static void make_rows(struct scene *scene)
{
    const struct cs_lanes *lanes = scene->lanes;
    struct cs_drawing *drawing = scene->drawing;
    scene->rows = CS_NEW_ARRAY(drawing->arena, struct cs_row, lanes->count + CS_LANES + 1);
    enum cs_lane_kind kind = CS_LANES;
    for (size_t i = 0; i < lanes->count && i < MOST_LANES; i++) {
        const struct cs_lane *lane = &lanes->list[i];
        if (lane->kind != kind) {
            kind = lane->kind;
            scene->rows[scene->n_rows++] = (struct cs_row){
                .label = drawing->language->texts[cs_lanes_title(kind)], .heading = true};
        }
        struct cs_row *row = &scene->rows[scene->n_rows++];
        *row = (struct cs_row){.label = cs_lane_name(lane), .content = lane};
        if (limit_of(scene, lane) > 0) {
            const struct cs_target *target = cs_targets_of(drawing->summary->services.targets,
                                                           lane->id);
            row->small = CS_FILLED(drawing->arena, drawing->language, CS_T_PICTURE_TARGET,
                                   {"limit", cs_target_limit(drawing->report, target)});
        }
    }
}

/* What was bad, for who cannot see it. */
static const char *tell(const struct scene *scene, const char *subtitle)
{
    struct cs_drawing *drawing = scene->drawing;
    struct cs_text text = {0};
    size_t count = 0;
    cs_text_puts(&text, subtitle);
    for (size_t i = 0; i < scene->lanes->count; i++) {
        const struct cs_lane *lane = &scene->lanes->list[i];
        for (size_t j = 0; j < lane->count; j++) {
            const struct crowd one = {&lane->bars[j], &lane->bars[j], lane->bars[j].tone, 1, {0}};
            if (one.tone == CS_TONE_BAD && count++ < MOST_TOLD) {
                cs_text_printf(&text, "; %s: %s", lane->label, words_of(drawing, &one));
            }
        }
    }
    if (count > MOST_TOLD) {
        const struct cs_hole hole = {"count",
                                     cs_arena_printf(drawing->arena, "%zu", count - MOST_TOLD)};
        cs_text_puts(&text, "; ");
        cs_fill(&text, drawing->language, CS_T_AND_MORE, &hole, 1);
    }
    return cs_text_keep(drawing->arena, &text);
}

/* Which clock the axis shows, and that it has gaps. */
static const char *axis_note(const struct scene *scene)
{
    const struct cs_drawing *drawing = scene->drawing;
    return cs_arena_printf(drawing->arena, "%s %s", cs_drawing_clock_note(drawing),
                           is_cut(scene->axis) ? drawing->language->texts[CS_T_AXIS_BROKEN] : "");
}

static int height_below(const struct scene *scene, const char *calm)
{
    enum { LINE = 14 * CS_PIXEL };
    int notes = (calm == nullptr ? 0 : cs_note_height(scene->drawing, calm)) +
                cs_note_height(scene->drawing, axis_note(scene));
    return list_height(scene) + notes + 2 * LINE;
}

void cs_draw_lanes(struct cs_drawing *drawing, const struct cs_lanes *lanes,
                   const char *const *figures, const char *subtitle, const char *calm)
{
    struct scene scene = {.drawing = drawing, .lanes = lanes, .figures = figures};
    size_t first = 0;
    struct cs_lanes clocked = *lanes;
    clocked.zero = &drawing->summary->zero;
    scene.axis = drawing->common_axis != nullptr ? drawing->common_axis
                 : figures == nullptr            ? cs_axis_make(drawing->arena, &clocked)
                                                 : cs_axis_make_sparing(drawing->arena, &clocked);
    make_rows(&scene);
    cs_drawing_place(drawing, scene.rows, scene.n_rows, figures == nullptr ? 0 : CS_FIGURE_ROOM);
    scene.flags = cs_flags_place(
        drawing->arena, lanes, scene.axis,
        (int)((int64_t)FLAG_ROOM * CS_AXIS_WIDTH / (drawing->right - drawing->left)));
    drawing->words.shows = tell(&scene, subtitle);
    cs_draw_title(drawing, subtitle);
    draw_legend(&scene);
    size_t count = cs_drawing_part(drawing, scene.rows, scene.n_rows,
                                   drawing->y + axis_height(&scene), height_below(&scene, calm),
                                   &first);
    if (count > 0) {
        scene.top = drawing->y + axis_height(&scene);
        scene.bottom = scene.top;
        for (size_t i = first; i < first + count; i++) {
            scene.bottom += scene.rows[i].height;
        }
        draw_axis(&scene);
        draw_rows(&scene, first, count);
    }
    if (cs_drawing_is_last(drawing)) {
        list_actions(&scene);
        drawing->y += 4 * CS_PIXEL;
        if (calm != nullptr) {
            cs_draw_note(drawing, calm, CS_NOTE_LINES);
        }
        cs_draw_note(drawing, axis_note(&scene), CS_NOTE_LINES);
    }
    cs_draw_end(drawing);
}
