/* Draws a drill: its steps, a lane for each watched service, and one for each role. */
#include "language/english/drill.h"
#include "language/english/lead.h"
#include "reports/drill/parts.h"
#include "reports/pictures/story/scale.h"

enum {
    PAGE_WIDTH = 760, /* pixels */
    MOST_LANES = 14,
    MOST_BARS = 400, /* of a lane; the rest of a restless one is left empty */
    GAP = 8 * CS_PIXEL,
    SWATCH = 26 * CS_PIXEL
};

struct picture {
    const struct cs_document *document;
    const struct cs_measurement *measurement;
};

struct lane {
    const struct cs_poll_series *series;
    const char *figure; /* NULL: none */
};

struct lanes {
    struct cs_row rows[MOST_LANES + 2];
    struct lane lanes[MOST_LANES + 2];
    size_t count;
};

static void add_lane(struct lanes *all, const char *label, struct lane lane)
{
    if (all->count < CS_LEN(all->rows)) {
        all->lanes[all->count] = lane;
        all->rows[all->count] = (struct cs_row){.label = label, .content = &all->lanes[all->count]};
        all->count++;
    }
}

static void find_lanes(const struct picture *picture, struct lanes *all)
{
    const struct cs_document *document = picture->document;
    const struct cs_measurement *measurement = picture->measurement;
    const struct cs_polls *polls = measurement->polls;
    bool has_heading = false;
    add_lane(
        all,
        CS_DRILL_SAY(document, CS_T_STORY_WORK, {"count", cs_doc_number(document, polls->n_steps)}),
        (struct lane){0});
    for (size_t i = 0; i < measurement->n_services && i < MOST_LANES / 2; i++) {
        const struct cs_measured_service *it = &measurement->services[i];
        add_lane(all, cs_drill_name(document, it->series),
                 (struct lane){it->series, cs_drill_figure(document, it)});
    }
    for (size_t k = 0; k < polls->n_series; k++) {
        const struct cs_poll_series *it = &polls->series[k];
        if (!cs_drill_is_shown(measurement, it, false)) {
            continue;
        }
        if (!has_heading) {
            add_lane(all, cs_doc_fixed(document, CS_T_DRILL_ROLES), (struct lane){0});
            all->rows[all->count - 1].heading = has_heading = true;
        }
        add_lane(all, cs_story_name(it->subject), (struct lane){it, nullptr});
    }
}

static cs_time bar_begins(const struct cs_poll_series *series, size_t place)
{
    return place == 0 || series->list[place].follows_gap ? series->list[place].first.earliest
                                                         : cs_stretch_likely_begins(series, place);
}

static cs_time bar_ends(const struct cs_poll_series *series, size_t place)
{
    return place + 1 == series->count || series->list[place + 1].follows_gap
               ? series->list[place].last.latest
               : cs_stretch_likely_begins(series, place + 1);
}

static enum cs_tone tone_of(const char *value)
{
    return cs_same_text(value, "working") || cs_same_text(value, "Online")       ? CS_TONE_GOOD
           : cs_same_text(value, "not working") || cs_same_text(value, "Failed") ? CS_TONE_BAD
                                                                                 : CS_TONE_CALM;
}

static struct cs_scale scale_of(const struct cs_drawing *drawing, const struct cs_polls *polls,
                                const struct lanes *all)
{
    enum { BEFORE = 5 }; /* intervals that are shown before the first step */
    const cs_time zero = cs_drill_zero(polls);
    const cs_time before = zero - BEFORE * polls->interval;
    struct cs_scale_wish wish = {.shortest = CS_MINUTE,
                                 .zero = zero,
                                 .horizon = polls->end,
                                 .left = drawing->left,
                                 .right = drawing->right};
    CS_APPEND(drawing->arena, wish.moments, wish.count) = before > 0 ? before : 0;
    for (size_t i = 0; i < polls->n_steps && i < MOST_BARS; i++) {
        CS_APPEND(drawing->arena, wish.moments, wish.count) = polls->steps[i].at.earliest;
    }
    for (const struct lane *it = all->lanes; it < all->lanes + all->count; it++) {
        for (size_t i = 1; it->series != nullptr && i < it->series->count && i < MOST_BARS; i++) {
            CS_APPEND(drawing->arena, wish.moments, wish.count) = bar_begins(it->series, i);
        }
        if (it->series != nullptr && it->series->count > 0 &&
            tone_of(it->series->list[it->series->count - 1].value) == CS_TONE_BAD) {
            CS_APPEND(drawing->arena, wish.moments, wish.count) = polls->end;
        }
    }
    return cs_scale_make(drawing->arena, &wish);
}

/* What no bar covers stays hatched. Marks the tones that it uses. */
static void draw_lane(struct cs_drawing *drawing, const struct cs_scale *scale,
                      const struct lane *lane, int y, bool *used)
{
    const struct cs_poll_series *series = lane->series;
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_LIGHT);
    int drawn = drawing->left;
    for (size_t i = 0; i <= series->count && i < MOST_BARS; i++) {
        const bool is_end = i == series->count;
        int left = is_end ? drawing->right : cs_scale_x(scale, bar_begins(series, i));
        if (left > drawn && (is_end ? !series->reaches_end : series->list[i].follows_gap)) {
            cs_draw_tone(drawing, CS_TONE_PENDING, drawn, left, y, nullptr);
            used[CS_TONE_PENDING] = true;
        }
        if (is_end) {
            break;
        }
        const struct cs_poll_stretch *it = &series->list[i];
        const enum cs_tone tone = tone_of(it->value);
        int right = drawn = i + 1 == series->count && series->reaches_end
                                ? drawing->right
                                : cs_scale_x(scale, bar_ends(series, i));
        cs_draw_tone(drawing, tone, left, right, y, nullptr);
        used[tone] = true;
        cs_scale_room(scale, &left, &right);
        if (it->owner != nullptr && tone == CS_TONE_GOOD &&
            cs_letters_width(&lettering, cs_story_name(it->owner)) + CS_PIXEL < right - left) {
            cs_sheet_write(drawing->sheet, CS_ON_LIGHT, CS_SIDE_MIDDLE, (left + right) / 2, y,
                           cs_story_name(it->owner));
        }
    }
    if (lane->figure != nullptr) {
        cs_sheet_write(drawing->sheet, CS_ON_LABEL, CS_SIDE_LEFT, drawing->right + GAP, y,
                       lane->figure);
    }
}

static void draw_legend(struct cs_drawing *drawing, const bool *used)
{
    static const struct {
        enum cs_tone tone;
        enum cs_fixed_text text;
    } keys[] = {{CS_TONE_GOOD, CS_T_DRILL_KEY_AVAILABLE},
                {CS_TONE_BAD, CS_T_DRILL_KEY_UNAVAILABLE},
                {CS_TONE_CALM, CS_T_DRILL_KEY_BETWEEN},
                {CS_TONE_PENDING, CS_T_DRILL_KEY_UNKNOWN}};
    struct cs_legend legend = {0};
    for (size_t i = 0; i < CS_LEN(keys); i++) {
        if (used[keys[i].tone]) {
            const int x = cs_legend_place(drawing, &legend, drawing->language->texts[keys[i].text]);
            cs_draw_tone(drawing, keys[i].tone, x, x + SWATCH, drawing->y + CS_ROW / 2, nullptr);
        }
    }
    drawing->y += CS_ROW;
}

static void draw(struct cs_drawing *drawing, const struct picture *picture)
{
    enum { MARK = 4 * CS_PIXEL };
    const struct cs_polls *polls = picture->measurement->polls;
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_LABEL);
    struct lanes all = {0};
    bool used[CS_TONES] = {false};
    int figures = 0;
    find_lanes(picture, &all);
    for (const struct lane *it = all.lanes; it < all.lanes + all.count; it++) {
        const int width = it->figure == nullptr ? 0 : cs_letters_width(&lettering, it->figure);
        figures = width > figures ? width : figures;
    }
    cs_drawing_place(drawing, all.rows, all.count, figures + 3 * GAP);
    const struct cs_scale scale = scale_of(drawing, polls, &all);
    const int top = drawing->y;
    for (size_t i = 0; i < polls->n_steps && i < MOST_BARS; i++) {
        cs_sheet_disc(drawing->sheet, CS_ON_FAULT, cs_scale_x(&scale, polls->steps[i].at.earliest),
                      top + all.rows[0].height / 2, MARK);
    }
    for (size_t i = 0; i < all.count; i++) {
        cs_draw_label(drawing, &all.rows[i]);
        if (all.lanes[i].series != nullptr) {
            draw_lane(drawing, &scale, &all.lanes[i], drawing->y + all.rows[i].height / 2, used);
        }
        drawing->y += all.rows[i].height;
    }
    cs_scale_draw(drawing, &scale, top, drawing->y);
    drawing->y += CS_ROW + GAP;
    draw_legend(drawing, used);
    if (scale.has_cuts) {
        cs_draw_note(drawing, drawing->language->texts[CS_T_STORY_SHORTENED], CS_NOTE_LINES);
    }
}

static void draw_svg(struct cs_arena *arena, const void *argument, bool standalone,
                     struct cs_text *out)
{
    const struct picture *picture = argument;
    const struct cs_picture_wish wish = {.type = CS_PICTURE_SVG, .bare = true};
    const struct cs_picture_words words = {
        .file = "timeline",
        .title = picture->measurement->title,
        .shows = cs_doc_fixed(picture->document, CS_T_DRILL_SHOWS)};
    struct cs_sheet sheet = {.arena = arena, .width = PAGE_WIDTH};
    struct cs_drawing drawing = cs_drawing_begin(&sheet, &wish, picture->document->cover, words);
    draw(&drawing, picture);
    cs_draw_end(&drawing);
    cs_sheet_svg(&sheet, words.shows, standalone, out);
    cs_sheet_free(&sheet);
}

void cs_drill_timeline(struct cs_document *document, const struct cs_measurement *measurement)
{
    struct picture *picture = CS_NEW(document->arena, struct picture);
    *picture = (struct picture){document, measurement};
    cs_doc_picture(document, CS_PICTURE_OWN, cs_doc_fixed(document, CS_T_DRILL_SHOWS));
    document->blocks[document->count - 1].draw = draw_svg;
    document->blocks[document->count - 1].drawn = picture;
}
