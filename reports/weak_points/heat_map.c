/* The heat map of the pairs: a row for what fails first, a column for what fails second. Failures
 * are grouped by part, so that its size does not grow with the design. */
#include <string.h>

#include "language/english/diagram.h"
#include "language/english/weak_points.h"
#include "language/numbers.h"
#include "reports/pictures/drawing.h"
#include "reports/weak_points/layout.h"

enum {
    WIDTH = 760,
    WIDTH_ON_PAGE = 660, /* a page shows it smaller, and its texts must stay readable */
    MOST_GROUPS = 22,    /* a letter for each */
    WIDEST_CELL = 56 * CS_PIXEL,
    SWATCH = 26 * CS_PIXEL
};
#define SHORT_OUTAGE (5 * CS_MINUTE)

/* How many pairs a cell has. From light to dark, so that they differ in greyscale too. */
enum shade { NONE, FEW, SOME, MANY, SHADES };
static const enum cs_layer shades[SHADES] = {CS_ON_TINT, CS_ON_CALM, CS_ON_SHADE, CS_ON_DARK_SHADE};

/* What a pair does. The worse, the darker and thicker its part of the cell's bar. */
enum outcome { SHORT, LONG, LASTS, OUTCOMES };
static const struct {
    enum cs_layer layer;
    int height;
} bars[OUTCOMES] = {{CS_ON_FAINT, CS_PIXEL}, {CS_ON_OFF, 25}, {CS_ON_MISSED, 4 * CS_PIXEL}};

struct cell {
    size_t count, with[OUTCOMES];
    enum outcome worst;
    size_t finding; /* of a pair with the worst outcome */
};

struct map {
    const struct cs_weak_summary *summary;
    const char *names[MOST_GROUPS];
    size_t count;
    bool has_rest;        /* the last is for all groups without a name of their own */
    bool has_left_out;    /* groups that are in no pair */
    size_t least[SHADES]; /* pairs of a cell with this shade */
    struct cell cells[MOST_GROUPS][MOST_GROUPS];
};

/* ---- Groups ---- */

struct group {
    const char *name;
    size_t pairs;
};

static size_t find_group(const struct group *groups, size_t count, const char *name)
{
    size_t i = 0;
    while (i < count && strcmp(groups[i].name, name) != 0) {
        i++;
    }
    return i;
}

/* Groups without a pair get no row, unless none has one. Of too many, those with the most pairs
 * keep their names. */
static void name_groups(struct map *map)
{
    const struct cs_weak_words *words = &map->summary->words;
    const struct cs_weak_points *points = map->summary->points;
    struct group *groups = CS_NEW_ARRAY(words->arena, struct group, points->n_failures + 1);
    size_t count = 0;
    for (size_t i = 0; i < points->n_failures; i++) {
        const struct cs_weak_failure *failure = &points->failures[i];
        if (failure->stands_for > 0 && find_group(groups, count, failure->group) == count) {
            groups[count++].name = failure->group;
        }
    }
    for (size_t i = 0; i < points->n_pairs; i++) {
        groups[find_group(groups, count, points->pairs[i].first->group)].pairs++;
        groups[find_group(groups, count, points->pairs[i].second->group)].pairs++;
    }
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        if (groups[i].pairs > 0 || points->n_pairs == 0) {
            groups[kept++] = groups[i];
        }
    }
    map->has_left_out = kept < count;
    count = kept;
    map->has_rest = count > MOST_GROUPS;
    for (size_t i = 0; i < count; i++) {
        size_t before = 0;
        for (size_t k = 0; k < count; k++) {
            before += groups[k].pairs > groups[i].pairs ||
                      (groups[k].pairs == groups[i].pairs && k < i);
        }
        if (!map->has_rest || before < MOST_GROUPS - 1) {
            map->names[map->count++] = groups[i].name;
        }
    }
    if (map->has_rest) {
        const char *others = cs_say_whole(words->arena, count - map->count);
        map->names[map->count++] = CS_WEAK_SAY(words, CS_T_WEAK_MAP_OTHERS, {"count", others});
    }
}

static size_t place_of(const struct map *map, const struct cs_weak_failure *failure)
{
    size_t i = 0;
    while (i + 1 < map->count && strcmp(map->names[i], failure->group) != 0) {
        i++;
    }
    return i;
}

/* Round limits, with which only the fullest cells are dark. */
static void find_shades(struct map *map, size_t most)
{
    static const size_t limits[] = {2, 3, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000};
    size_t step = 2;
    while (step + 1 < CS_LEN(limits) && limits[step + 1] <= most / 2) {
        step++;
    }
    map->least[FEW] = 1;
    map->least[SOME] = limits[step - 2];
    map->least[MANY] = limits[step];
}

static void count_pairs(struct map *map)
{
    const struct cs_weak_points *points = map->summary->points;
    size_t most = 0;
    for (size_t i = 0; i < points->n_pairs; i++) {
        const struct cs_weak_pair *pair = &points->pairs[i];
        struct cell *cell = &map->cells[place_of(map, pair->first)][place_of(map, pair->second)];
        enum outcome outcome = pair->outage.downtime > SHORT_OUTAGE ? LONG : SHORT;
        outcome = pair->outage.lasts ? LASTS : outcome;
        if (cell->count == 0 || outcome > cell->worst ||
            (outcome == cell->worst && pair->finding < cell->finding)) {
            cell->worst = outcome;
            cell->finding = pair->finding;
        }
        cell->with[outcome]++;
        cell->count++;
        most = cell->count > most ? cell->count : most;
    }
    find_shades(map, most);
}

/* ---- Drawing ---- */

static const char *letter(struct cs_arena *arena, size_t place)
{
    return cs_arena_printf(arena, "%c", (int)('A' + place));
}

/* The worst first; an outcome that occurs at all is wide enough to be seen. */
static void draw_bar(struct cs_sheet *sheet, const struct cell *cell, int left, int width, int top)
{
    enum { LEAST = 2 * CS_PIXEL };
    size_t done = 0;
    int x = left;
    int spare = width;
    for (size_t i = 0; i < OUTCOMES; i++) {
        spare -= cell->with[i] > 0 ? LEAST : 0;
    }
    for (size_t i = OUTCOMES; i-- > 0;) {
        if (cell->with[i] > 0) {
            done += cell->with[i];
            left += LEAST;
            int end = left + (int)((uint64_t)(spare > 0 ? spare : 0) * done / cell->count);
            cs_sheet_box(sheet, bars[i].layer, x, end, top, top + bars[i].height, nullptr);
            x = end;
        }
    }
}

static void draw_row(struct cs_drawing *drawing, const struct map *map, size_t first, int width,
                     int height)
{
    const struct cs_weak_words *words = &map->summary->words;
    for (size_t second = 0; second < map->count; second++) {
        const struct cell *cell = &map->cells[first][second];
        int left = drawing->left + (int)second * width;
        const char *note = CS_WEAK_SAY(words, CS_T_WEAK_MAP_CELL, {"first", map->names[first]},
                                       {"second", map->names[second]},
                                       {"number", cs_say_whole(words->arena, cell->finding)});
        enum shade shade = MANY;
        while (cell->count < map->least[shade]) {
            shade--;
        }
        int bottom = drawing->y + height - CS_PIXEL - (shade == NONE ? 0 : bars[LASTS].height + 5);
        cs_sheet_box(drawing->sheet, shades[shade], left, left + width - CS_PIXEL, drawing->y,
                     bottom, cell->count > 0 ? note : nullptr);
        if (cell->count > 0) {
            draw_bar(drawing->sheet, cell, left, width - CS_PIXEL, bottom + 5);
            cs_sheet_write(drawing->sheet, shade == MANY ? CS_ON_FLAG : CS_ON_LIGHT_FLAG,
                           CS_SIDE_MIDDLE, left + width / 2, (drawing->y + bottom) / 2,
                           cs_arena_printf(words->arena, "%zu", cell->count));
        }
    }
}

static void draw_cells(struct cs_drawing *drawing, const struct map *map)
{
    enum { LETTER = 16 * CS_PIXEL };
    const char *const *texts = drawing->language->texts;
    struct cs_sheet *sheet = drawing->sheet;
    struct cs_row rows[MOST_GROUPS];
    for (size_t i = 0; i < map->count; i++) {
        rows[i] = (struct cs_row){.label = map->names[i]};
    }
    cs_drawing_place(drawing, rows, map->count, 0);
    int least = drawing->margin + 80 * CS_PIXEL; /* for the title of the rows */
    drawing->left = (drawing->left > least ? drawing->left : least) + LETTER;
    int width = (drawing->right - drawing->left) / (int)map->count;
    width = width < WIDEST_CELL ? width : WIDEST_CELL;
    cs_sheet_write(sheet, CS_ON_HEADING, CS_SIDE_LEFT, drawing->left, drawing->y + CS_ROW / 2,
                   texts[CS_T_WEAK_MAP_SECOND]);
    drawing->y += CS_ROW;
    cs_sheet_write(sheet, CS_ON_HEADING, CS_SIDE_LEFT, drawing->margin + 6 * CS_PIXEL,
                   drawing->y + CS_ROW / 2, texts[CS_T_WEAK_MAP_FIRST]);
    for (size_t i = 0; i < map->count; i++) {
        cs_sheet_write(sheet, CS_ON_FIGURE, CS_SIDE_MIDDLE,
                       drawing->left + (int)i * width + width / 2, drawing->y + CS_ROW / 2,
                       letter(drawing->arena, i));
    }
    drawing->y += CS_ROW;
    for (size_t i = 0; i < map->count; i++) {
        cs_draw_label(drawing, &rows[i]);
        cs_sheet_write(sheet, CS_ON_FIGURE, CS_SIDE_MIDDLE, drawing->left - LETTER * 2 / 3,
                       drawing->y + rows[i].height / 2, letter(drawing->arena, i));
        draw_row(drawing, map, i, width, rows[i].height);
        drawing->y += rows[i].height;
    }
}

static const char *say_shade(const struct map *map, enum shade shade)
{
    const struct cs_weak_words *words = &map->summary->words;
    if (shade == NONE) {
        return words->language
            ->texts[map->summary->partial != nullptr ? CS_T_WEAK_MAP_NONE_YET : CS_T_WEAK_MAP_NONE];
    }
    size_t most = shade == MANY ? 0 : map->least[shade + 1] - 1;
    return CS_WEAK_SAY(words,
                       shade == MANY ? CS_T_DIAGRAM_MAP_MORE
                       : most == 1   ? CS_T_DIAGRAM_MAP_ONE
                                     : CS_T_DIAGRAM_MAP_RANGE,
                       {"least", cs_say_whole(words->arena, map->least[shade])},
                       {"most", cs_say_whole(words->arena, most)});
}

static void add_key(struct cs_drawing *drawing, struct cs_legend *legend, const char *text,
                    enum cs_layer layer, int height)
{
    int x = cs_legend_place(drawing, legend, text);
    int top = drawing->y + (CS_ROW - height) / 2;
    cs_sheet_box(drawing->sheet, layer, x, x + SWATCH, top, top + height, nullptr);
}

static void draw_legend(struct cs_drawing *drawing, const struct map *map)
{
    const struct cs_weak_words *words = &map->summary->words;
    const char *const *texts = drawing->language->texts;
    const char *limit = cs_weak_span(words, SHORT_OUTAGE);
    const char *const meanings[OUTCOMES] = {
        CS_WEAK_SAY(words, CS_T_WEAK_MAP_SHORT, {"span", limit}),
        CS_WEAK_SAY(words, CS_T_WEAK_MAP_LONG, {"span", limit}),
        CS_WEAK_SAY(words, CS_T_WEAK_MAP_LASTS,
                    {"span", cs_weak_span(words, map->summary->points->watch)})};
    struct cs_legend legend = {0};
    drawing->y += 8 * CS_PIXEL;
    for (enum shade shade = NONE; shade < SHADES; shade++) {
        add_key(drawing, &legend, say_shade(map, shade), shades[shade], CS_BAR);
    }
    drawing->y += CS_ROW;
    legend = (struct cs_legend){0};
    for (size_t i = 0; i < OUTCOMES; i++) {
        add_key(drawing, &legend, meanings[i], bars[i].layer, bars[i].height);
    }
    drawing->y += CS_ROW;
    cs_draw_note(drawing, texts[CS_T_DIAGRAM_MAP_NOTE], CS_NOTE_LINES);
    if (map->has_left_out) {
        cs_draw_note(drawing, texts[CS_T_DIAGRAM_MAP_LEFT_OUT], CS_NOTE_LINES);
    }
}

/* The sheet is to be freed. */
static struct cs_picture_words lay_out(const struct cs_weak_summary *summary,
                                       const struct cs_picture_wish *wish, struct cs_sheet *sheet)
{
    const struct cs_language *language = summary->words.language;
    struct map *map = CS_NEW(sheet->arena, struct map);
    const struct cs_picture_words words = {
        .file = "pairs", .title = summary->title, .shows = language->texts[CS_T_WEAK_MAP_SHOWS]};
    struct cs_drawing drawing = cs_drawing_begin(sheet, wish, summary->report->cover, words);
    map->summary = summary;
    name_groups(map);
    cs_draw_title(&drawing, drawing.words.shows);
    if (summary->partial != nullptr) {
        cs_draw_lines(&drawing, CS_ON_WARNING, summary->partial, CS_NOTE_LINES);
    }
    if (summary->points->is_single_only) {
        cs_draw_lines(&drawing, CS_ON_WARNING, language->texts[CS_T_WEAK_MAP_NO_PAIRS],
                      CS_NOTE_LINES);
    } else if (map->count > 0) {
        count_pairs(map);
        draw_cells(&drawing, map);
        draw_legend(&drawing, map);
    }
    cs_draw_end(&drawing);
    return drawing.words;
}

void cs_weak_heat_map_svg(struct cs_arena *arena, const void *summary, bool standalone,
                          struct cs_text *out)
{
    const struct cs_picture_wish wish = {.type = CS_PICTURE_SVG, .bare = true};
    struct cs_sheet sheet = {.arena = arena, .width = WIDTH_ON_PAGE};
    const struct cs_picture_words words = lay_out(summary, &wish, &sheet);
    cs_sheet_svg(&sheet, words.shows, standalone, out);
    cs_sheet_free(&sheet);
}

bool cs_weak_heat_map_draw(const struct cs_weak_summary *summary, enum cs_picture_type type,
                           const struct cs_report_tools *tools, struct cs_text *out,
                           struct cs_text *why)
{
    const struct cs_picture_wish wish = {.type = type};
    struct cs_sheet sheet = {.arena = summary->words.arena, .width = WIDTH};
    const struct cs_picture_words words = lay_out(summary, &wish, &sheet);
    bool drawn = cs_sheet_draw(&sheet, type, &words, tools, out, why);
    cs_sheet_free(&sheet);
    return drawn;
}
