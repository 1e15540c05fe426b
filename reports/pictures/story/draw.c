/* The picture that tells the story of a run, and the slide around it. */
#include "language/english/first.h"
#include "language/english/lead.h"
#include "reports/pictures/story/rows.h"
#include "reports/pictures/story/scale.h"
#include "reports/run/advice.h"
#include "reports/run/lead/lead.h"
#include "reports/run/lead/page.h"

enum {
    HEIGHT = 15 * CS_PIXEL, /* of a bar */
    PITCH = 21 * CS_PIXEL,  /* from one row to the next */
    RADIUS = 7 * CS_PIXEL,  /* of a mark */
    LEAST_BAR = 2 * CS_PIXEL,
    PADDING = 4 * CS_PIXEL,
    LEAST_LABELS = 90 * CS_PIXEL,
    PAGE_SERVICES = 3
};

struct picture {
    struct cs_drawing *drawing;
    struct cs_story_rows rows;
    struct cs_scale scale;
};

static int width_on(enum cs_layer layer, const char *text)
{
    const struct cs_lettering lettering = cs_layer_lettering(layer);
    return cs_letters_width(&lettering, text);
}

/* ---- Places ---- */

static void place_labels(struct picture *picture)
{
    struct cs_drawing *drawing = picture->drawing;
    const int most = (drawing->width - 2 * drawing->margin) / 4;
    int widest = LEAST_LABELS;
    for (size_t i = 0; i < picture->rows.count; i++) {
        const int width = width_on(CS_ON_LABEL, picture->rows.list[i].label);
        widest = width > widest ? width : widest;
    }
    drawing->left = drawing->margin + (widest < most ? widest : most) + 3 * PADDING;
    drawing->right = drawing->width - drawing->margin - PADDING;
}

/* The first outage of each row must be seen, and so must each stay on another node. What lasts has
 * no end to show, and neither has the failover period. */
static void make_scale(struct picture *picture)
{
    const struct cs_drawing *drawing = picture->drawing;
    const struct cs_story_rows *rows = &picture->rows;
    const cs_time zero = drawing->summary->zero;
    size_t room = rows->n_marks + 1;
    for (size_t i = 0; i < rows->count; i++) {
        room += 2 * rows->list[i].count;
    }
    struct cs_scale_wish wish = {.moments = CS_NEW_ARRAY(drawing->arena, cs_time, room),
                                 .shortest = CS_TIME_MAX,
                                 .zero = zero,
                                 .horizon = drawing->report->story->horizon,
                                 .left = drawing->left,
                                 .right = drawing->right};
    wish.moments[wish.count++] = zero;
    for (size_t i = 0; i < rows->n_marks; i++) {
        wish.moments[wish.count++] = rows->marks[i].at < zero ? zero : rows->marks[i].at;
    }
    for (const struct cs_story_row *row = rows->list; row < rows->list + rows->count; row++) {
        for (const struct cs_stretch *it = row->list; it < row->list + row->count; it++) {
            const bool moves = it == row->list && !row->is_service && it->from > zero &&
                               it->kind != CS_STRETCH_PERIOD;
            const cs_time seen = moves ? it->from - zero
                                 : row->is_service && it == row->list && !it->lasts
                                     ? it->to - it->from
                                     : CS_TIME_MAX;
            wish.shortest = seen < wish.shortest ? seen : wish.shortest;
            wish.moments[wish.count++] = it->from < zero ? zero : it->from;
            wish.moments[wish.count++] = it->lasts || it->to < zero ? zero : it->to;
        }
    }
    wish.shortest = wish.shortest < 5 * CS_SECOND ? 5 * CS_SECOND
                    : wish.shortest > CS_DAY      ? CS_DAY
                                                  : wish.shortest;
    picture->scale = cs_scale_make(drawing->arena, &wish);
}

/* ---- Rows ---- */

static void draw_label(const struct cs_drawing *drawing, const char *label, int y)
{
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    const char *lines[2];
    const size_t count = cs_letters_wrap(drawing->arena, &lettering, label,
                                         drawing->left - drawing->margin - 2 * PADDING, lines,
                                         CS_LEN(lines));
    for (size_t i = 0; i < count; i++) {
        const int line = 11 * CS_PIXEL;
        cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_LEFT, drawing->margin,
                       y + (int)i * line - (int)(count - 1) * line / 2, lines[i]);
    }
}

/* Marks that would overlap stand side by side, as long as they stay near their time. */
static void draw_marks(const struct picture *picture, int y)
{
    const struct cs_drawing *drawing = picture->drawing;
    const struct cs_story_rows *rows = &picture->rows;
    const size_t actions = rows->n_actions;
    draw_label(drawing, rows->marks_label, y);
    int free = 0;
    for (size_t i = 0, number = 0; i < rows->n_marks; i++) {
        const struct cs_story_mark *mark = &rows->marks[i];
        const int own = cs_scale_x(&picture->scale, mark->at);
        const int x = own > free ? own : free;
        number += !mark->is_repair;
        if (x - own > 4 * RADIUS || x + RADIUS > drawing->width) {
            continue;
        }
        free = x + 2 * RADIUS + CS_PIXEL;
        if (!mark->is_repair) {
            cs_sheet_disc(drawing->sheet, CS_ON_FAULT, x, y, actions > 1 ? RADIUS : RADIUS * 3 / 4);
            cs_sheet_write(
                drawing->sheet, CS_ON_FLAG, CS_SIDE_MIDDLE, x, y,
                actions > 1 && number < 100 ? cs_count_text(drawing->report->story, number) : "");
            continue;
        }
        const char *word = drawing->language->texts[CS_T_STORY_REPAIR];
        const int next = i + 1 < rows->n_marks ? cs_scale_x(&picture->scale, mark[1].at) - RADIUS
                                               : drawing->width;
        cs_sheet_disc(drawing->sheet, CS_ON_REPAIR, x, y, RADIUS * 3 / 4);
        cs_sheet_disc(drawing->sheet, CS_ON_REPAIR_INSIDE, x, y, RADIUS / 2);
        if (x + RADIUS + width_on(CS_ON_SMALL, word) <= next) {
            cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_LEFT, x + RADIUS, y, word);
        }
    }
}

/* An arrow's point says that the box goes on. */
static void draw_edge(const struct cs_drawing *drawing, enum cs_layer layer, int left, int right,
                      int y, bool goes_on)
{
    const int top = y - HEIGHT / 2, bottom = y + HEIGHT / 2;
    const int corner = goes_on && right - left > HEIGHT ? right - HEIGHT / 2 : right;
    const int places[][2] = {{left, top},      {corner, top},  {right, y},
                             {corner, bottom}, {left, bottom}, {left, top}};
    cs_sheet_curve(drawing->sheet, layer, places, CS_LEN(places));
}

static void draw_stretch(const struct picture *picture, const struct cs_stretch *stretch, int y)
{
    static const enum cs_layer looks[][2] = {[CS_STRETCH_OUTAGE] = {CS_ON_MISSED, CS_ON_FLAG},
                                             [CS_STRETCH_TOLERATED] = {CS_ON_BAD, CS_ON_FLAG},
                                             [CS_STRETCH_RUNNING] = {CS_ON_CALM_LINE, CS_ON_DARK},
                                             [CS_STRETCH_STARTING] = {CS_ON_SHADE, CS_ON_LIGHT},
                                             [CS_STRETCH_STOPPING] = {CS_ON_SHADE, CS_ON_LIGHT},
                                             [CS_STRETCH_STOPPED] = {CS_ON_PLATE, CS_ON_ALARM},
                                             [CS_STRETCH_PERIOD] = {CS_ON_PLATE, CS_ON_SMALL}};
    struct cs_drawing *drawing = picture->drawing;
    const int left = cs_scale_x(&picture->scale, stretch->from);
    const int end = cs_scale_x(&picture->scale, stretch->to);
    const int top = y - HEIGHT / 2, bottom = y + HEIGHT / 2;
    const bool is_outage = stretch->kind == CS_STRETCH_OUTAGE ||
                           stretch->kind == CS_STRETCH_TOLERATED;
    const bool is_edged = stretch->kind == CS_STRETCH_STOPPED || stretch->kind == CS_STRETCH_PERIOD;
    /* Where the story begins is shown, however soon that ends. */
    const int start = !is_outage && stretch->from < picture->scale.zero ? left - PADDING : left;
    const int right = is_outage && end < left + LEAST_BAR ? left + LEAST_BAR : end;
    if (right - start < CS_PIXEL || (is_edged && right - start < PADDING)) {
        return;
    }
    cs_sheet_box(drawing->sheet, looks[stretch->kind][0], start, right, top, bottom,
                 stretch->texts[0] != nullptr ? stretch->texts[0] : stretch->texts[1]);
    if (is_edged) {
        const bool is_period = stretch->kind == CS_STRETCH_PERIOD;
        draw_edge(drawing, is_period ? CS_ON_MARK : CS_ON_ALARM_EDGE, start, right, y,
                  is_period && right == drawing->right);
    }
    int from = left, to = right;
    cs_scale_room(&picture->scale, &from, &to);
    int half = 0;
    for (size_t i = 0; i < CS_LEN(stretch->texts) && half == 0; i++) {
        const char *text = stretch->texts[i];
        if (text != nullptr && width_on(looks[stretch->kind][1], text) + PADDING <= to - from) {
            half = width_on(looks[stretch->kind][1], text) / 2 + PADDING / 2;
            cs_sheet_write(drawing->sheet, looks[stretch->kind][1], CS_SIDE_MIDDLE, (from + to) / 2,
                           y, text);
        }
    }
    if (is_outage) { /* for print in black and white */
        cs_draw_stripes(drawing, CS_ON_GAP, left, half == 0 ? right : (from + to) / 2 - half, top,
                        bottom);
        cs_draw_stripes(drawing, CS_ON_GAP, half == 0 ? right : (from + to) / 2 + half, right, top,
                        bottom);
    }
}

static void draw_row(const struct picture *picture, const struct cs_story_row *row)
{
    struct cs_drawing *drawing = picture->drawing;
    if (row->heading != nullptr) {
        const struct cs_lettering lettering = cs_layer_lettering(CS_ON_SMALL);
        const char *text = cs_letters_fit(drawing->arena, &lettering, row->heading,
                                          drawing->right - drawing->margin);
        const int height = text[0] == '\0' ? PADDING : 18 * CS_PIXEL;
        cs_sheet_box(drawing->sheet, CS_ON_PAPER, drawing->margin,
                     drawing->margin + width_on(CS_ON_SMALL, text), drawing->y + PADDING,
                     drawing->y + height, nullptr);
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_LEFT, drawing->margin,
                       drawing->y + 11 * CS_PIXEL, text);
        drawing->y += height;
    }
    const bool wraps = width_on(CS_ON_LABEL, row->label) >
                       drawing->left - drawing->margin - 2 * PADDING;
    const int pitch = wraps ? PITCH + PADDING : PITCH;
    const int y = drawing->y + pitch / 2;
    draw_label(drawing, row->label, y);
    if (row->is_service) {
        cs_sheet_box(drawing->sheet, CS_ON_GOOD, drawing->left, drawing->right, y - HEIGHT / 2,
                     y + HEIGHT / 2, nullptr);
    }
    if (row->note != nullptr) {
        int from = drawing->left, to = drawing->right;
        cs_scale_room(&picture->scale, &from, &to);
        cs_sheet_write(drawing->sheet, CS_ON_LIGHT, CS_SIDE_MIDDLE, (from + to) / 2, y, row->note);
    }
    for (size_t i = 0; i < row->count; i++) {
        draw_stretch(picture, &row->list[i], y);
    }
    drawing->y += pitch;
}

static void draw_story(struct cs_drawing *drawing, size_t most_services)
{
    struct picture picture = {
        drawing, cs_story_rows_find(drawing->summary, drawing->lanes, most_services), {0}};
    place_labels(&picture);
    make_scale(&picture);
    if (picture.rows.n_marks > 0) {
        draw_marks(&picture, drawing->y + PITCH / 2);
        drawing->y += PITCH;
    }
    const int top = drawing->y;
    for (size_t i = 0; i < picture.rows.count; i++) {
        draw_row(&picture, &picture.rows.list[i]);
    }
    cs_scale_draw(drawing, &picture.scale, top, drawing->y);
    drawing->y += 14 * CS_PIXEL;
    if (picture.scale.has_cuts) {
        cs_draw_note(drawing, drawing->language->texts[CS_T_STORY_SHORTENED], 1);
    }
}

void cs_draw_story(struct cs_drawing *drawing)
{
    drawing->words.file = "story";
    drawing->words.shows = drawing->language->texts[CS_T_STORY_SHOWS];
    draw_story(drawing, PAGE_SERVICES);
    cs_draw_end(drawing);
}

/* ---- The slide ---- */

/* The services that have no row. */
static void draw_other_services(struct cs_drawing *drawing)
{
    const struct cs_summary_services *services = &drawing->summary->services;
    struct cs_text text = {0};
    cs_say_sentence(&text, services->others);
    if (services->lead != nullptr && services->unaffected[0] != '\0') {
        cs_say_sentence(&text, CS_FILLED(drawing->arena, drawing->language, CS_T_FIRST_UNAFFECTED,
                                         {"names", services->unaffected}));
    }
    cs_draw_note(drawing, cs_text_keep(drawing->arena, &text), CS_NOTE_LINES);
}

static void draw_advice(struct cs_drawing *drawing)
{
    const struct cs_advice *advice = cs_page_advice(drawing->summary);
    if (advice != nullptr) {
        struct cs_text text = {0};
        cs_say_sentence(&text, advice->title);
        cs_say_sentence(&text, cs_advice_gain(drawing->summary, advice));
        drawing->y += 8 * CS_PIXEL;
        cs_draw_lines(drawing, CS_ON_HEADING, drawing->language->texts[CS_T_PAGE_TO_DO], 1);
        cs_draw_lines(drawing, CS_ON_LABEL, cs_text_keep(drawing->arena, &text), CS_NOTE_LINES);
    }
}

void cs_draw_slide(struct cs_drawing *drawing)
{
    const struct cs_summary *summary = drawing->summary;
    drawing->words.file = "slide";
    drawing->words.shows = drawing->language->texts[CS_T_STORY_SHOWS];
    drawing->y += 10 * CS_PIXEL;
    cs_draw_logo_line(drawing, drawing->words.title);
    cs_draw_lines(drawing, CS_ON_TITLE, summary->headline, CS_NOTE_LINES);
    drawing->y += 2 * CS_PIXEL;
    cs_draw_lines(drawing, CS_ON_SUBTITLE, cs_with_bound_units(drawing->arena, summary->sentence),
                  CS_NOTE_LINES);
    drawing->y += 6 * CS_PIXEL;
    draw_story(drawing, summary->services.n_main);
    draw_other_services(drawing);
    draw_advice(drawing);
    cs_draw_end(drawing);
}
