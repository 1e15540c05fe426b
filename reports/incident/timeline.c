/* Draws the timeline of an incident: a lane for each node and role, under clock times. */
#include <string.h>

#include "language/english/common.h"
#include "language/english/front.h"
#include "language/english/incident.h"
#include "language/english/report.h"
#include "reports/incident/clock.h"
#include "reports/incident/lanes.h"
#include "reports/incident/layout.h"
#include "reports/pictures/drawing.h"

enum { PAGE_WIDTH = 760, FILE_WIDTH = 1000 }; /* pixels */
enum { GAP = 8 * CS_PIXEL, SWATCH = 26 * CS_PIXEL };

static int x_of_slot(const struct cs_drawing *drawing, size_t slot)
{
    return drawing->left + (drawing->right - drawing->left) * (int)slot / CS_INCIDENT_SLOTS;
}

/* ---- The axis ---- */

/* A round step at which at most `most` times have room. */
static cs_time step_for(cs_time span, int most)
{
    static const int seconds[] = {1,   2,   5,    10,   15,   30,    60,    120,   300,
                                  600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400};
    cs_time step = CS_SECOND;
    for (size_t i = 1; span / step >= most; i++) {
        step = i < CS_LEN(seconds) ? seconds[i] * CS_SECOND : 2 * step;
    }
    return step;
}

/* The times above drawing->y, and lines from there down to `bottom`. */
static void draw_axis(struct cs_drawing *drawing, const struct cs_log_words *words,
                      const struct cs_incident_lanes *lanes, int bottom)
{
    cs_time span = lanes->to - lanes->from;
    bool has_dates = span > CS_DAY / 2;
    int width = drawing->right - drawing->left;
    cs_time step = step_for(span, width / ((has_dates ? 120 : 64) * CS_PIXEL));
    cs_time past = (lanes->from + words->zone_minutes * CS_MINUTE) % step;
    for (cs_instant at = lanes->from - past + (past > 0 ? step : 0); at <= lanes->to; at += step) {
        int x = drawing->left + (int)((double)(at - lanes->from) / (double)span * width);
        const char *time = cs_instant_time(words->arena, at, words->zone_minutes, false);
        const char *day = cs_instant_day(words->arena, at, words->zone_minutes);
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_MIDDLE, x, drawing->y - CS_ROW / 2,
                       cs_log_joined(words, has_dates ? day : nullptr, time));
        cs_sheet_line(drawing->sheet, CS_ON_GRID, x, drawing->y, x, bottom);
    }
}

/* ---- Lanes ---- */

static void draw_state(struct cs_drawing *drawing, enum cs_lane_state state, int left, int right,
                       int y)
{
    static const enum cs_tone tones[CS_LANE_STATES] = {[CS_LANE_LOGGED] = CS_TONE_GOOD,
                                                       [CS_LANE_UNKNOWN] = CS_TONE_PENDING,
                                                       [CS_LANE_SUSPECT] = CS_TONE_CALM,
                                                       [CS_LANE_OUT] = CS_TONE_BAD};
    enum { NARROWEST = 4 * CS_PIXEL }; /* that shows amid hatching */
    cs_draw_tone(drawing, tones[state], left,
                 state == CS_LANE_OUT && right < left + NARROWEST ? left + NARROWEST : right, y,
                 nullptr);
}

/* Only a loss is red. The shapes differ, too: a view is hollow, and a stop is square. */
static void draw_mark(struct cs_drawing *drawing, enum cs_lane_mark mark, int x, int y)
{
    enum { HALF = 2 * CS_PIXEL, HIGH = 9 * CS_PIXEL, SQUARE = 4 * CS_PIXEL, RING = 6 * CS_PIXEL };
    struct cs_sheet *sheet = drawing->sheet;
    if (mark == CS_LANE_LOST) {
        cs_sheet_box(sheet, CS_ON_MISSED, x - HALF, x + HALF, y - HIGH, y + HIGH, nullptr);
    } else if (mark == CS_LANE_STOPPED) {
        cs_sheet_box(sheet, CS_ON_ACTION, x - SQUARE, x + SQUARE, y - SQUARE, y + SQUARE, nullptr);
    } else {
        cs_sheet_disc(sheet, CS_ON_REPAIR, x, y, RING);
        cs_sheet_disc(sheet, CS_ON_REPAIR_INSIDE, x, y, RING - HALF);
    }
}

static void draw_record(struct cs_drawing *drawing, int x, int y)
{
    cs_sheet_disc(drawing->sheet, CS_ON_FAULT, x, y, 25);
}

/* What the lanes have, and so the legend. */
struct used {
    bool states[CS_LANE_STATES], marks[CS_LANE_MARKS], record;
};

/* What is written beside a lane, in at most a third of the picture. */
static const char *figure_of(const struct cs_drawing *drawing, const struct cs_incident_lane *lane)
{
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    return cs_letters_fit(drawing->arena, &lettering, lane->figure, drawing->width / 3);
}

/* The room right of the lanes: for their figures, and for half of the axis's last time. */
static int room_for_figures(const struct cs_drawing *drawing, const struct cs_row *rows,
                            size_t count)
{
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    int widest = 60 * CS_PIXEL;
    for (size_t i = 0; i < count; i++) {
        const struct cs_incident_lane *lane = rows[i].content;
        if (lane != nullptr && lane->figure != nullptr) {
            int width = cs_letters_width(&lettering, figure_of(drawing, lane));
            widest = width > widest ? width : widest;
        }
    }
    return widest + 2 * GAP;
}

static void draw_lane(struct cs_drawing *drawing, const struct cs_incident_lane *lane, int y,
                      struct used *used)
{
    size_t begin = 0;
    for (size_t i = 0; i < CS_INCIDENT_SLOTS; i++) {
        int x = (x_of_slot(drawing, i) + x_of_slot(drawing, i + 1)) / 2;
        if (i + 1 == CS_INCIDENT_SLOTS || lane->states[i + 1] != lane->states[i]) {
            draw_state(drawing, lane->states[i], x_of_slot(drawing, begin),
                       x_of_slot(drawing, i + 1), y);
            used->states[lane->states[i]] = true;
            begin = i + 1;
        }
        if (lane->marks[i] != CS_LANE_NO_MARK) {
            draw_mark(drawing, lane->marks[i], x, y);
            used->marks[lane->marks[i]] = true;
        } else if (lane->has_record[i]) {
            draw_record(drawing, x, y);
            used->record = true;
        }
    }
    if (lane->figure != nullptr) {
        cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_LEFT, drawing->right + GAP, y,
                       figure_of(drawing, lane));
    }
}

static void draw_legend(struct cs_drawing *drawing, const struct used *used)
{
    static const enum cs_fixed_text texts[CS_LANE_STATES] = {
        [CS_LANE_LOGGED] = CS_T_INCIDENT_KEY_LOGGED,
        [CS_LANE_UNKNOWN] = CS_T_UNKNOWN,
        [CS_LANE_SUSPECT] = CS_T_INCIDENT_KEY_SIGN,
        [CS_LANE_OUT] = CS_T_INCIDENT_KEY_OUT};
    static const enum cs_fixed_text marks[CS_LANE_MARKS] = {
        [CS_LANE_VIEW] = CS_T_INCIDENT_KEY_VIEW,
        [CS_LANE_STOPPED] = CS_T_INCIDENT_KEY_STOPPED,
        [CS_LANE_LOST] = CS_T_INCIDENT_KEY_LOST};
    const char *const *words = drawing->language->texts;
    struct cs_legend legend = {0};
    drawing->y += 6 * CS_PIXEL;
    for (int state = 0; state < CS_LANE_STATES; state++) {
        if (used->states[state]) {
            int x = cs_legend_place(drawing, &legend, words[texts[state]]);
            draw_state(drawing, (enum cs_lane_state)state, x, x + SWATCH, drawing->y + CS_ROW / 2);
        }
    }
    for (int mark = CS_LANE_LOST; mark > CS_LANE_NO_MARK; mark--) {
        if (used->marks[mark]) {
            int x = cs_legend_place(drawing, &legend, words[marks[mark]]);
            draw_mark(drawing, (enum cs_lane_mark)mark, x + SWATCH * 3 / 4,
                      drawing->y + CS_ROW / 2);
        }
    }
    if (used->record) {
        int x = cs_legend_place(drawing, &legend, words[CS_T_INCIDENT_KEY_RECORD]);
        draw_record(drawing, x + SWATCH * 3 / 4, drawing->y + CS_ROW / 2);
    }
    drawing->y += CS_ROW;
}

/* A heading, and a row for each lane. Returns the number of rows. */
static size_t add_rows(struct cs_drawing *drawing, struct cs_row *rows, enum cs_fixed_text title,
                       const struct cs_incident_lane *lanes, size_t count)
{
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    rows[0] = (struct cs_row){.label = drawing->language->texts[title], .heading = true};
    for (size_t i = 0; i < count; i++) {
        rows[i + 1] = (struct cs_row){
            .label = cs_letters_fit(drawing->arena, &lettering, lanes[i].label, drawing->width / 2),
            .content = &lanes[i]};
    }
    return count == 0 ? 0 : count + 1;
}

static void draw_lanes(struct cs_drawing *drawing, const struct cs_incident_summary *summary)
{
    const struct cs_incident_lanes *lanes = cs_incident_lanes_make(summary);
    struct cs_row *rows = CS_NEW_ARRAY(drawing->arena, struct cs_row,
                                       lanes->n_nodes + lanes->n_roles + 2);
    struct used used = {0};
    const bool has_roles = !cs_incident_is_about_services(summary->incident);
    size_t count = add_rows(drawing, rows, has_roles ? CS_T_NODES : CS_T_COMPUTERS, lanes->nodes,
                            lanes->n_nodes);
    count += add_rows(drawing, rows + count, has_roles ? CS_T_ROLES : CS_T_FRONT_SERVICES,
                      lanes->roles, lanes->n_roles);
    cs_drawing_place(drawing, rows, count, room_for_figures(drawing, rows, count));
    int bottom = drawing->y;
    for (size_t i = 0; i < count; i++) {
        bottom += rows[i].height;
    }
    drawing->y += rows[0].height; /* the times stand beside the first heading */
    draw_axis(drawing, &summary->words, lanes, bottom);
    drawing->y -= rows[0].height;
    for (size_t i = 0; i < count; i++) {
        cs_draw_label(drawing, &rows[i]);
        if (!rows[i].heading) {
            draw_lane(drawing, rows[i].content, drawing->y + rows[i].height / 2, &used);
        }
        drawing->y += rows[i].height;
    }
    draw_legend(drawing, &used);
    if (lanes->has_more) {
        cs_draw_note(drawing, drawing->language->texts[CS_T_INCIDENT_LANES_MORE], CS_NOTE_LINES);
    }
}

/* ---- The picture ---- */

/* The sheet is to be freed. */
static struct cs_picture_words lay_out(const struct cs_incident_summary *summary,
                                       const struct cs_picture_wish *wish, struct cs_sheet *sheet)
{
    const struct cs_language *language = summary->cover->language;
    const struct cs_picture_words words = {
        .file = "timeline", .title = summary->title, .shows = language->texts[CS_T_INCIDENT_SHOWS]};
    struct cs_drawing drawing = cs_drawing_begin(sheet, wish, summary->cover, words);
    cs_draw_title(&drawing, summary->sentence);
    draw_lanes(&drawing, summary);
    cs_draw_end(&drawing);
    return drawing.words;
}

void cs_incident_timeline_svg(struct cs_arena *arena, const void *summary, bool standalone,
                              struct cs_text *out)
{
    const struct cs_picture_wish wish = {.type = CS_PICTURE_SVG, .bare = true};
    struct cs_sheet sheet = {.arena = arena, .width = PAGE_WIDTH};
    const struct cs_picture_words words = lay_out(summary, &wish, &sheet);
    cs_sheet_svg(&sheet, words.shows, standalone, out);
    cs_sheet_free(&sheet);
}

/* A file of its own has a white ground, which goes before all that is drawn. */
static void write_svg(const struct cs_sheet *sheet, const char *shows, struct cs_text *out)
{
    struct cs_text svg = {0};
    cs_sheet_svg(sheet, shows, true, &svg);
    size_t head = strcspn(svg.bytes, "\n") + 1;
    cs_text_add(out, svg.bytes, head);
    cs_text_puts(out, "<rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n");
    cs_text_add(out, svg.bytes + head, svg.length - head);
    cs_text_free(&svg);
}

bool cs_incident_timeline_draw(const struct cs_incident_summary *summary, enum cs_picture_type type,
                               const struct cs_report_tools *tools, struct cs_text *out,
                               struct cs_text *why)
{
    const struct cs_picture_wish wish = {.type = type};
    struct cs_sheet sheet = {.arena = summary->words.arena, .width = FILE_WIDTH};
    const struct cs_picture_words words = lay_out(summary, &wish, &sheet);
    bool drawn = true;
    if (type == CS_PICTURE_SVG) {
        write_svg(&sheet, words.shows, out);
    } else {
        drawn = cs_sheet_draw(&sheet, type, &words, tools, out, why);
    }
    cs_sheet_free(&sheet);
    return drawn;
}
