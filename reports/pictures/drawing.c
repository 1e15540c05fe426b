#include "reports/pictures/drawing.h"

#include <string.h>

#include "language/english/appendix.h"
#include "language/english/pictures.h"
#include "language/english/records.h"
#include "reports/pictures/missed.h"
#include "reports/run/report.h"

static int max(int a, int b)
{
    return a > b ? a : b;
}

static int min(int a, int b)
{
    return a < b ? a : b;
}

struct cs_drawing cs_drawing_begin(struct cs_sheet *sheet, const struct cs_picture_wish *wish,
                                   const struct cs_cover *cover, struct cs_picture_words words)
{
    return (struct cs_drawing){.cover = cover,
                               .language = cover->language,
                               .arena = sheet->arena,
                               .wish = wish,
                               .sheet = sheet,
                               .width = sheet->width * CS_PIXEL,
                               .margin = wish->bare ? CS_BARE_MARGIN : CS_MARGIN,
                               .parts = 1,
                               .words = words};
}

/* ---- Rows ---- */

static struct cs_lettering lettering_of(const struct cs_row *row)
{
    return cs_layer_lettering(row->heading ? CS_ON_HEADING : CS_ON_LABEL);
}

static void break_label(struct cs_drawing *drawing, struct cs_row *row)
{
    struct cs_lettering lettering = lettering_of(row);
    int room = (row->heading ? drawing->width : drawing->left) - drawing->margin - CS_PIXEL * 12;
    row->n_lines = cs_letters_wrap(drawing->arena, &lettering, row->label, room, row->lines,
                                   CS_MOST_LINES);
    size_t lines = row->n_lines + (row->small != nullptr);
    row->height = (row->heading ? CS_ROW + 4 * CS_PIXEL : CS_ROW) +
                  (lines > 1 ? (int)(lines - 1) * CS_LINE - 2 * CS_PIXEL : 0);
}

void cs_drawing_place(struct cs_drawing *drawing, struct cs_row *rows, size_t count, int figures)
{
    int widest = 0;
    for (size_t i = 0; i < count; i++) {
        struct cs_lettering lettering = lettering_of(&rows[i]);
        struct cs_lettering small = cs_layer_lettering(CS_ON_SMALL);
        const char *label = cs_letters_fit(drawing->arena, &lettering, rows[i].label,
                                           drawing->width);
        widest = max(widest, cs_letters_width(&lettering, label));
        if (rows[i].small != nullptr) {
            widest = max(widest, cs_letters_width(&small, rows[i].small));
        }
    }
    drawing->left = drawing->margin + min(widest, drawing->width * 27 / 100) + 14 * CS_PIXEL;
    drawing->right = drawing->width - drawing->margin - figures;
    for (size_t i = 0; i < count; i++) {
        break_label(drawing, &rows[i]);
    }
}

/* The end of the part that begins at `first`; at least one row is on it. */
static size_t end_of_part(const struct cs_row *rows, size_t count, size_t first, int room)
{
    size_t end = first;
    for (; end < count && (end == first || rows[end].height <= room); end++) {
        room -= rows[end].height;
    }
    bool lonely = end < count && end > first + 1 && rows[end - 1].heading;
    return lonely ? end - 1 : end;
}

size_t cs_drawing_part(struct cs_drawing *drawing, const struct cs_row *rows, size_t count,
                       int above, int below, size_t *first)
{
    enum { END = 5 * CS_PIXEL, SIMULATED = 44 * CS_PIXEL };
    int most = drawing->wish->most_height * CS_PIXEL;
    size_t wanted = drawing->wish->part;
    size_t begin = 0;
    size_t found = 0;
    above += drawing->wish->bare ? END : END + SIMULATED;
    *first = count;
    drawing->parts = 0;
    for (bool more = true; more; drawing->parts++) {
        size_t end = most == 0 ? count : end_of_part(rows, count, begin, most - above);
        int height = above + below;
        for (size_t i = begin; i < end; i++) {
            height += rows[i].height;
        }
        /* What stands below all rows may need a part of its own. */
        more = end < count || (most > 0 && height > most && end > begin);
        if (drawing->parts == wanted) {
            *first = begin;
            found = end - begin;
        }
        begin = end;
    }
    return found;
}

bool cs_drawing_is_last(const struct cs_drawing *drawing)
{
    return drawing->wish->part + 1 >= drawing->parts;
}

void cs_draw_label(struct cs_drawing *drawing, const struct cs_row *row)
{
    size_t lines = row->n_lines + (row->small != nullptr);
    int x = row->heading ? drawing->margin : drawing->margin + 6 * CS_PIXEL;
    int y = drawing->y + row->height / 2 - (int)(lines - 1) * CS_LINE / 2;
    y += row->heading ? 3 * CS_PIXEL : 0;
    if (row->heading && row->n_lines > 0) {
        struct cs_lettering lettering = cs_layer_lettering(CS_ON_HEADING);
        int width = cs_letters_width(&lettering, row->lines[0]);
        if (x + width > drawing->left) {
            cs_sheet_box(drawing->sheet, CS_ON_PAPER, drawing->left, x + width + 4 * CS_PIXEL,
                         y - CS_BAR / 2, y + CS_BAR / 2, nullptr);
        }
    }
    for (size_t i = 0; i < row->n_lines; i++, y += CS_LINE) {
        cs_sheet_write(drawing->sheet, row->heading ? CS_ON_HEADING : CS_ON_LABEL, CS_SIDE_LEFT, x,
                       y, row->lines[i]);
    }
    if (row->small != nullptr) {
        cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_LEFT, x, y, row->small);
    }
}

/* ---- Texts above and below ---- */

void cs_draw_lines(struct cs_drawing *drawing, enum cs_layer layer, const char *text, size_t most)
{
    const char *lines[CS_NOTE_LINES];
    struct cs_lettering lettering = cs_layer_lettering(layer);
    int height = (lettering.size * 14 / 10) * CS_PIXEL;
    size_t count = cs_letters_wrap(drawing->arena, &lettering, text,
                                   drawing->width - 2 * drawing->margin, lines,
                                   most < CS_NOTE_LINES ? most : CS_NOTE_LINES);
    for (size_t i = 0; i < count; i++) {
        cs_sheet_write(drawing->sheet, layer, CS_SIDE_LEFT, drawing->margin,
                       drawing->y + height / 2, lines[i]);
        drawing->y += height;
    }
}

/* What makes the times in the picture mean something else; NULL: nothing does. */
static const char *warning_of(const struct cs_drawing *drawing)
{
    const struct cs_report *report = drawing->report;
    if (report == nullptr) { /* it is of a campaign */
        return nullptr;
    }
    const char *undone = cs_notices_text(report->story, report->notices, CS_NOTICE_UNDONE);
    const char *no_command = cs_notices_text(report->story, report->notices, CS_NOTICE_NO_COMMAND);
    const struct cs_targets *targets = drawing->summary->services.targets;
    const struct cs_score failed = cs_doc_score(report->judgement, CS_VERDICT_FAIL);
    bool only_targets = targets->failures > 0 && failed.expectations == targets->failures &&
                        failed.documented + failed.always == 0; /* which have their own sentence */
    if (undone != nullptr || no_command != nullptr || report->judgement->exit_status != 1 ||
        only_targets) {
        return undone != nullptr ? undone : no_command;
    }
    struct cs_text text = {0};
    cs_text_puts(&text, drawing->language->texts[cs_doc_answer_of(report).text]);
    cs_story_enlarge(&text, 0);
    return cs_text_keep(drawing->arena, &text);
}

void cs_draw_title(struct cs_drawing *drawing, const char *subtitle)
{
    if (drawing->wish->bare) {
        return;
    }
    const char *warning = warning_of(drawing);
    const char *missed = drawing->report == nullptr ? nullptr : cs_missed_text(drawing->report);
    drawing->y += 12 * CS_PIXEL;
    cs_draw_lines(drawing, CS_ON_TITLE, drawing->words.title, CS_NOTE_LINES);
    drawing->y += 2 * CS_PIXEL;
    if (warning != nullptr) {
        cs_draw_lines(drawing, CS_ON_WARNING, warning, CS_NOTE_LINES);
    }
    if (missed != nullptr) {
        cs_draw_lines(drawing, CS_ON_WARNING, missed, CS_NOTE_LINES);
    }
    cs_draw_lines(drawing, CS_ON_SUBTITLE, subtitle, CS_NOTE_LINES);
    drawing->y += 8 * CS_PIXEL;
}

void cs_draw_note(struct cs_drawing *drawing, const char *text, size_t most)
{
    drawing->y += 4 * CS_PIXEL;
    cs_draw_lines(drawing, CS_ON_SMALL, text, most);
}

int cs_note_height(const struct cs_drawing *drawing, const char *text)
{
    struct cs_sheet sheet = {.arena = drawing->arena};
    struct cs_drawing trial = *drawing;
    trial.sheet = &sheet;
    cs_draw_note(&trial, text, CS_NOTE_LINES);
    cs_sheet_free(&sheet);
    return trial.y - drawing->y;
}

/* "Ortega Ltd · Confidential · Simulation result, …" */
static const char *foot_of(const struct cs_drawing *drawing)
{
    const struct cs_cover *cover = drawing->cover;
    const char *const parts[] = {cover->customer, cover->site, cover->author,
                                 cover->confidentiality, cs_cover_note(drawing->arena, cover)};
    struct cs_text text = {0};
    for (size_t i = 0; i < CS_LEN(parts); i++) {
        if (parts[i] != nullptr && parts[i][0] != '\0') {
            cs_text_printf(&text, "%s%s", text.length == 0 ? "" : " \xc2\xb7 ", parts[i]);
        }
    }
    return cs_text_keep(drawing->arena, &text);
}

void cs_draw_end(struct cs_drawing *drawing)
{
    if (!drawing->wish->bare) {
        cs_draw_note(drawing, foot_of(drawing), CS_NOTE_LINES);
        drawing->y += 8 * CS_PIXEL;
    }
    drawing->y += 4 * CS_PIXEL;
    drawing->sheet->height = (drawing->y + CS_PIXEL - 1) / CS_PIXEL;
}

/* ---- The clock ---- */

static const char *trace_clock(struct cs_arena *arena, cs_time at)
{
    char text[48];
    cs_clock_text((at + CS_SECOND / 2) / CS_SECOND * CS_SECOND, text, sizeof text);
    return cs_arena_text(arena, text, strcspn(text, "."));
}

const char *cs_drawing_clock(const struct cs_drawing *drawing, cs_time at)
{
    const cs_time *zero = drawing->common_axis != nullptr ? drawing->common_axis->zero
                                                          : &drawing->summary->zero;
    return cs_summary_clock(drawing->report->story, *zero, at);
}

const char *cs_drawing_from_to(const struct cs_drawing *drawing, cs_time from, cs_time to)
{
    const char *end = cs_drawing_clock(drawing, to);
    return from == 0 && drawing->summary->zero > 0
               ? CS_FILLED(drawing->arena, drawing->language, CS_T_UNTIL_ACTION, {"what", end})
               : cs_arena_printf(drawing->arena, "%s\xe2\x80\x93%s",
                                 cs_drawing_clock(drawing, from), end);
}

const char *cs_drawing_clock_note(const struct cs_drawing *drawing)
{
    const char *clock = drawing->wish->beside != nullptr
                            ? drawing->language->texts[CS_T_CLOCK_OF_RUNS]
                            : drawing->summary->clock;
    return drawing->wish->bare /* in a report, which has no other clock */
               ? CS_FILLED(drawing->arena, drawing->language, CS_T_CLOCK_NAMED, {"clock", clock})
               : CS_FILLED(drawing->arena, drawing->language, CS_T_PICTURE_CLOCK, {"clock", clock},
                           {"time", trace_clock(drawing->arena, drawing->summary->zero)});
}

/* ---- Bars ---- */

enum { NARROW = 5 * CS_PIXEL };

void cs_draw_stripes(struct cs_drawing *drawing, enum cs_layer layer, int left, int right, int top,
                     int bottom)
{
    const int step = (layer == CS_ON_HATCH ? 6 : 11) * CS_PIXEL; /* light lines stand out more */
    int height = bottom - top;
    for (int x = (left - height) / step * step; x < right && right - left >= NARROW; x += step) {
        int from = max(x, left);
        int to = min(x + height, right);
        if (from < to) {
            cs_sheet_line(drawing->sheet, layer, from, bottom - (from - x), to, bottom - (to - x));
        }
    }
}

void cs_draw_hatch(struct cs_drawing *drawing, int left, int right, int top, int bottom)
{
    if (right - left < NARROW) {
        int middle = (left + right) / 2;
        cs_sheet_line(drawing->sheet, CS_ON_HATCH, middle, top, middle, bottom);
    }
    cs_draw_stripes(drawing, CS_ON_HATCH, left, right, top, bottom);
}

void cs_draw_logo_line(struct cs_drawing *drawing, const char *title)
{
    enum { WIDTH = 150 * CS_PIXEL, HEIGHT = 28 * CS_PIXEL };
    const struct cs_lettering lettering = cs_layer_lettering(CS_ON_SUBTITLE);
    const bool has_logo = drawing->cover->logo != nullptr;
    const int right = drawing->width - drawing->margin - (has_logo ? WIDTH : 0);
    const int height = has_logo ? HEIGHT : CS_ROW;
    cs_sheet_write(drawing->sheet, CS_ON_SUBTITLE, CS_SIDE_LEFT, drawing->margin,
                   drawing->y + height / 2,
                   cs_letters_fit(drawing->arena, &lettering, title, right - drawing->margin));
    if (has_logo) {
        drawing->sheet->logo = (struct cs_sheet_logo){drawing->cover, right, drawing->y, WIDTH,
                                                      HEIGHT};
    }
    drawing->y += height + 2 * CS_PIXEL;
}

void cs_draw_tone(struct cs_drawing *drawing, enum cs_tone tone, int left, int right, int y,
                  const char *note)
{
    enum { THIN = 4 * CS_PIXEL, LINE = 2 * CS_PIXEL, NARROWEST = CS_PIXEL, NARROWEST_BAD = 15 };
    struct cs_sheet *sheet = drawing->sheet;
    int top = y - CS_BAR / 2;
    int bottom = y + CS_BAR / 2;
    right = max(right, left + (tone == CS_TONE_BAD ? NARROWEST_BAD : NARROWEST));
    switch (tone) {
    case CS_TONE_GOOD:
    case CS_TONES:
        cs_sheet_box(sheet, CS_ON_GOOD, left, right, top, bottom, note);
        break;
    case CS_TONE_BAD:
        cs_sheet_box(sheet, CS_ON_BAD, left, right, top, bottom, note);
        break;
    case CS_TONE_PENDING:
        cs_sheet_box(sheet, CS_ON_PENDING, left, right, top, bottom, note);
        cs_draw_hatch(drawing, left, right, top, bottom);
        break;
    case CS_TONE_CALM:
        cs_sheet_box(sheet, CS_ON_CALM, left, right, top, bottom, note);
        cs_sheet_box(sheet, CS_ON_CALM_LINE, left, right, bottom - LINE, bottom, nullptr);
        cs_sheet_box(sheet, CS_ON_CALM_LINE, left, right, top, top + LINE, nullptr);
        break;
    case CS_TONE_OFF:
        cs_sheet_box(sheet, CS_ON_OFF, left, right, y - THIN / 2, y + THIN / 2, note);
        break;
    }
}

/* ---- Legends ---- */

int cs_legend_place(struct cs_drawing *drawing, struct cs_legend *legend, const char *text)
{
    enum { SWATCH = 26 * CS_PIXEL, GAP = 22 * CS_PIXEL };
    struct cs_lettering lettering = cs_layer_lettering(CS_ON_SMALL);
    const char *fits = cs_letters_fit(drawing->arena, &lettering, text,
                                      drawing->width - 2 * drawing->margin - 2 * SWATCH);
    int width = SWATCH + 6 * CS_PIXEL + cs_letters_width(&lettering, fits);
    if (legend->x == 0) {
        legend->x = drawing->margin;
    } else if (legend->x + width > drawing->width - drawing->margin) {
        legend->x = drawing->margin;
        drawing->y += CS_ROW;
    }
    int x = legend->x;
    cs_sheet_write(drawing->sheet, CS_ON_SMALL, CS_SIDE_LEFT, x + SWATCH + 6 * CS_PIXEL,
                   drawing->y + CS_ROW / 2, fits);
    legend->x += width + GAP;
    return x;
}
