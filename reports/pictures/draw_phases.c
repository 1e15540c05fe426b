/* What each outage was made of: its phases, one after the other from its begin. */
#include <string.h>

#include "reports/pictures/drawing.h"
#include "reports/pictures/phase_keys.h"

enum { MOST_ROWS = 40, FIGURE_GAP = 6 * CS_PIXEL };

struct scene {
    struct cs_drawing *drawing;
    struct cs_row *rows;
    size_t n_rows, left_out;
    cs_time longest;
    struct cs_phase_keys keys;
    int figures; /* the room that the longest figure needs */
};

static const char *small_label(const struct cs_drawing *drawing, const struct cs_outage *outage)
{
    return cs_arena_printf(drawing->arena, "%s\xe2\x80\x93%s",
                           cs_drawing_clock(drawing, outage->from),
                           cs_drawing_clock(drawing, outage->to));
}

/* As the tables of the report have them. */
static void make_rows(struct scene *scene)
{
    struct cs_arena *arena = scene->drawing->arena;
    const struct cs_report *report = scene->drawing->report;
    const struct cs_breakdowns *found = cs_doc_breakdowns(report);
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_FIGURE);
    scene->longest = cs_breakdowns_longest(found);
    scene->keys = cs_phase_keys_of(found, scene->longest);
    scene->rows = CS_NEW_ARRAY(arena, struct cs_row, MOST_ROWS);
    for (size_t i = 0; i < found->n_longest; i++) {
        const struct cs_breakdown *breakdown = &found->list[i];
        if (scene->n_rows == MOST_ROWS) {
            scene->left_out += breakdown->n_served;
            continue;
        }
        int width = cs_letters_width(&lettering, cs_doc_length_text(report, breakdown->outage));
        scene->figures = width + 2 * FIGURE_GAP > scene->figures ? width + 2 * FIGURE_GAP
                                                                 : scene->figures;
        scene->rows[scene->n_rows++] = (struct cs_row){
            .label = breakdown->names,
            .content = breakdown,
            .small = small_label(scene->drawing, breakdown->outage)};
    }
}

static int place_of(const struct scene *scene, cs_time span)
{
    const struct cs_drawing *drawing = scene->drawing;
    int64_t width = drawing->right - drawing->left;
    cs_time whole = scene->longest;
    while (whole > INT64_MAX / (100000 * CS_PIXEL)) { /* an outage of centuries */
        whole /= 2;
        span /= 2;
    }
    return drawing->left + (int)(span * width / whole);
}

/* ---- The axis ---- */

/* 1, 2 or 5 of a unit's tens, or what clocks count in. */
static cs_time step_for(cs_time longest, int width)
{
    enum { ROOM = 80 * CS_PIXEL };
    static const cs_time clock[] = {
        CS_SECOND,       2 * CS_SECOND,   5 * CS_SECOND,  10 * CS_SECOND,  20 * CS_SECOND,
        30 * CS_SECOND,  CS_MINUTE,       2 * CS_MINUTE,  5 * CS_MINUTE,   10 * CS_MINUTE,
        20 * CS_MINUTE,  30 * CS_MINUTE,  60 * CS_MINUTE, 120 * CS_MINUTE, 360 * CS_MINUTE,
        720 * CS_MINUTE, 1440 * CS_MINUTE};
    int most = width / ROOM > 2 ? width / ROOM : 2;
    cs_time step = 1;
    for (int i = 0; longest / step > most && step < CS_SECOND; i++) {
        step = i % 3 == 1 ? step / 2 * 5 : step * 2;
    }
    for (size_t i = 0; i < CS_LEN(clock) && longest / step > most; i++) {
        step = clock[i];
    }
    while (longest / step > most) {
        step *= 2;
    }
    return step;
}

static void draw_axis(struct scene *scene, int bottom)
{
    struct cs_drawing *drawing = scene->drawing;
    cs_time step = step_for(scene->longest, drawing->right - drawing->left);
    for (cs_time at = 0; at <= scene->longest; at += step) {
        struct cs_text text = {0};
        int x = place_of(scene, at);
        cs_story_short_span(drawing->report->story, at, &text);
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_MIDDLE, x, drawing->y + CS_ROW / 3,
                       text.bytes);
        cs_sheet_line(drawing->sheet, CS_ON_GRID, x, drawing->y + CS_ROW * 2 / 3, x, bottom);
        cs_text_free(&text);
    }
    drawing->y += CS_ROW;
}

/* ---- Bars ---- */

/* Dark and light ones take turns, so that neighbours differ without their colours too. */
static enum cs_layer layer_of(size_t key)
{
    return (enum cs_layer)(CS_ON_PHASES + (int)key);
}

static bool is_dark(size_t key)
{
    return key % 2 == 0;
}

static void letter_box(struct scene *scene, size_t key, int left, int right, int y)
{
    struct cs_drawing *drawing = scene->drawing;
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_DARK);
    const char *text = cs_phase_letter(key);
    if (right - left > cs_letters_width(&lettering, text) + 2 * CS_PIXEL) {
        cs_sheet_write(drawing->sheet, is_dark(key) ? CS_ON_DARK : CS_ON_LIGHT, CS_SIDE_MIDDLE,
                       (left + right) / 2, y, text);
    }
}

static void draw_breakdown(struct scene *scene, const struct cs_row *row)
{
    struct cs_drawing *drawing = scene->drawing;
    const struct cs_breakdown *breakdown = row->content;
    cs_time begin = breakdown->outage->from;
    int y = drawing->y + row->height / 2;
    int end = drawing->left;
    for (size_t i = 0; i < breakdown->phases->count; i++) {
        const struct cs_phase *phase = &breakdown->phases->list[i];
        if (phase->parallel) {
            continue;
        }
        size_t key = cs_phase_key(&scene->keys, phase->label);
        int left = place_of(scene, phase->from - begin);
        int right = place_of(scene, phase->to - begin);
        cs_sheet_box(
            drawing->sheet, layer_of(key), left, right > left + CS_PIXEL ? right : left + CS_PIXEL,
            y - CS_BAR / 2 - CS_PIXEL, y + CS_BAR / 2 + CS_PIXEL,
            cs_arena_printf(drawing->arena, "%s: %s, %s", row->label, phase->label, phase->text));
        if (i > 0 && right - left > 3 * CS_PIXEL) {
            cs_sheet_line(drawing->sheet, CS_ON_GAP, left, y - CS_BAR, left, y + CS_BAR);
        }
        letter_box(scene, key, left, right, y);
        end = right > end ? right : end;
    }
    cs_sheet_write(drawing->sheet, CS_ON_FIGURE, CS_SIDE_LEFT, end + FIGURE_GAP, y,
                   cs_doc_length_text(drawing->report, breakdown->outage));
}

static void draw_legend(struct scene *scene)
{
    struct cs_drawing *drawing = scene->drawing;
    struct cs_legend legend = {0};
    for (size_t i = 0; i < scene->keys.count + scene->keys.rest; i++) {
        size_t key = i < scene->keys.count ? i : CS_PHASE_KEYS;
        const char *label = key < CS_PHASE_KEYS ? scene->keys.labels[key]
                                                : drawing->language->texts[CS_T_PHASES_REST];
        int x = cs_legend_place(drawing, &legend, label);
        int y = drawing->y + CS_ROW / 2;
        cs_sheet_box(drawing->sheet, layer_of(key), x, x + 26 * CS_PIXEL, y - CS_BAR / 2,
                     y + CS_BAR / 2, label);
        letter_box(scene, key, x, x + 26 * CS_PIXEL, y);
    }
    drawing->y += legend.x > 0 ? CS_ROW + 6 * CS_PIXEL : 0;
}

static const char *tell(const struct scene *scene, const char *subtitle)
{
    struct cs_drawing *drawing = scene->drawing;
    struct cs_text text = {0};
    cs_text_puts(&text, subtitle);
    for (size_t i = 0; i < scene->n_rows; i++) {
        const struct cs_breakdown *breakdown = scene->rows[i].content;
        cs_text_printf(&text, "; %s, ", scene->rows[i].label);
        cs_text_puts(&text,
                     cs_drawing_from_to(drawing, breakdown->outage->from, breakdown->outage->to));
        for (size_t j = 0; j < breakdown->phases->count; j++) {
            const struct cs_phase *phase = &breakdown->phases->list[j];
            if (!phase->parallel) {
                cs_text_printf(&text, ", %s ", phase->label);
                cs_story_short_span(drawing->report->story, phase->to - phase->from, &text);
            }
        }
    }
    return cs_text_keep(drawing->arena, &text);
}

static void draw_bars(struct scene *scene, size_t first, size_t count)
{
    struct cs_drawing *drawing = scene->drawing;
    int bottom = drawing->y + CS_ROW;
    for (size_t i = first; i < first + count; i++) {
        bottom += scene->rows[i].height;
    }
    draw_axis(scene, bottom);
    for (size_t i = first; i < first + count; i++) {
        cs_draw_label(drawing, &scene->rows[i]);
        draw_breakdown(scene, &scene->rows[i]);
        drawing->y += scene->rows[i].height;
    }
}

void cs_draw_phases(struct cs_drawing *drawing)
{
    struct scene scene = {.drawing = drawing};
    size_t first = 0;
    const char *clock = cs_drawing_clock_note(drawing);
    make_rows(&scene);
    const char *subtitle =
        drawing->language->texts[scene.n_rows == 0 ? CS_T_PHASES_NONE : CS_T_PICTURE_PHASES];
    cs_drawing_place(drawing, scene.rows, scene.n_rows, scene.figures);
    drawing->words.file = "phases";
    drawing->words.shows = tell(&scene, subtitle);
    cs_draw_title(drawing, subtitle);
    draw_legend(&scene);
    size_t count = cs_drawing_part(drawing, scene.rows, scene.n_rows, drawing->y + CS_ROW,
                                   cs_note_height(drawing, clock), &first);
    if (count > 0) {
        draw_bars(&scene, first, count);
    }
    if (scene.left_out > 0 && cs_drawing_is_last(drawing)) {
        cs_draw_note(drawing,
                     CS_FILLED(drawing->arena, drawing->language, CS_T_PHASES_MORE,
                               {"count", cs_arena_printf(drawing->arena, "%zu", scene.left_out)}),
                     2);
    }
    if (scene.n_rows > 0 && cs_drawing_is_last(drawing)) {
        cs_draw_note(drawing, clock, CS_NOTE_LINES);
    }
    cs_draw_end(drawing);
}
