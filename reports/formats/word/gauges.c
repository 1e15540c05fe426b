/* The small pictures in tables, as in PDF reports. Their unit is a twentieth of a point. */
#include <string.h>

#include "language/markup.h"
#include "reports/formats/word/writer.h"

#define INK    "#14202B"
#define RED    "#B0241B"
#define ACCENT "#0B5C75"
#define SLATE  "#5A6B79"

enum {
    HEIGHT = 200,
    MIDDLE = HEIGHT / 2,
    INSET = 90, /* a dot at the end of the axis is whole */
    BAR_HEIGHT = 130,
    TICK_POINTS = 8
};

/* Any number that is no share, also NaN, is at one end. */
static int part_of(double share, int width)
{
    return share >= 1 ? width : share > 0 ? (int)(share * width) : 0;
}

static int place_of(double share, int width)
{
    return INSET + part_of(share, width - 2 * INSET);
}

static void add_box(struct cs_text *svg, int x, int y, int width, int height, const char *colour)
{
    cs_text_printf(svg, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"/>", x, y,
                   width, height, colour);
}

static void add_dot(struct cs_text *svg, int x, int radius, const char *fill, const char *ring)
{
    cs_text_printf(svg,
                   "<circle cx=\"%d\" cy=\"%d\" r=\"%d\" fill=\"%s\" stroke=\"%s\" "
                   "stroke-width=\"20\"/>",
                   x, MIDDLE, radius, fill, ring);
}

static void add_range(struct cs_text *svg, const struct cs_gauge *gauge, int width)
{
    enum { RADIUS = 70 };
    if (gauge->high > gauge->low) {
        int low = place_of(gauge->low, width);
        int length = place_of(gauge->high, width) - low;
        int lack = length < 2 * RADIUS ? 2 * RADIUS - length : 0;
        cs_text_printf(svg,
                       "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"%d\" "
                       "fill=\"#D3DCE2\" stroke=\"" SLATE "\" stroke-width=\"12\"/>",
                       low - lack / 2, MIDDLE - RADIUS, length + lack, 2 * RADIUS, RADIUS);
    }
    if (gauge->target >= 0) {
        add_box(svg, place_of(gauge->target, width) - 15, 0, 30, HEIGHT, INK);
    }
    add_dot(svg, place_of(gauge->at, width), 62, gauge->is_bad ? RED : INK, "#FFFFFF");
}

static void add_pair(struct cs_text *svg, const struct cs_gauge *gauge, int width)
{
    int first = place_of(gauge->target, width);
    int second = place_of(gauge->at, width);
    int apart = first > second ? first - second : second - first;
    bool is_inside = gauge->target >= 0 && apart <= 20;
    if (gauge->target >= 0) {
        add_box(svg, first < second ? first : second, MIDDLE - 24, apart, 48, ACCENT);
        add_dot(svg, first, is_inside ? 78 : 66, "#FFFFFF", INK);
    }
    add_dot(svg, second, is_inside ? 48 : 76, ACCENT, "#FFFFFF");
}

/* Frees `shapes`. */
static void show(struct cs_word *word, struct cs_text *shapes, int width, int height,
                 const char *shows)
{
    const char *svg = cs_arena_printf(
        word->arena,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\">%s</svg>", width,
        height, cs_text_keep(word->arena, shapes));
    struct cs_emf emf;
    bool is_drawn = cs_emf_from_svg(word->arena, svg, strlen(svg), 0.05, &emf, nullptr);
    CS_ASSERT(is_drawn);
    cs_word_picture(word, cs_word_add_emf(word, &emf), shows, width, height);
}

void cs_word_gauge(struct cs_word *word, const struct cs_block *table, const struct cs_gauge *gauge,
                   const char *shows, int width)
{
    struct cs_text svg = {0};
    width = width < 4 * INSET ? 4 * INSET : width;
    if (gauge->kind == CS_GAUGE_BAR) {
        enum { LINE = 20 };
        width = part_of(gauge->at, width) < 2 * LINE ? 2 * LINE : part_of(gauge->at, width);
        add_box(&svg, 0, 0, width, BAR_HEIGHT, gauge->is_bad ? RED : SLATE);
        if (gauge->is_outline) {
            add_box(&svg, LINE, LINE, width - 2 * LINE, BAR_HEIGHT - 2 * LINE, "#FFFFFF");
        }
        show(word, &svg, width, BAR_HEIGHT, shows);
        return;
    }
    for (size_t i = 0; i < table->n_ticks; i++) {
        add_box(&svg, place_of(table->ticks[i].at, width) - 5, 0, 10, HEIGHT, "#C9D1D8");
    }
    (gauge->kind == CS_GAUGE_RANGE ? add_range : add_pair)(&svg, gauge, width);
    show(word, &svg, width, HEIGHT, shows);
}

/* A mark that would touch the one before it is left out. */
void cs_word_axis(struct cs_word *word, const struct cs_block *table, const char *title, int width)
{
    struct cs_text svg = {0};
    struct cs_text shows = {0};
    int free_from = 0;
    cs_text_puts(&shows, title);
    width = width < 4 * INSET ? 4 * INSET : width;
    for (size_t i = 0; i < table->n_ticks; i++) {
        int wide = cs_word_text_width(word, table->ticks[i].text, TICK_POINTS, false);
        int left = place_of(table->ticks[i].at, width) - wide / 2;
        left = left + wide > width ? width - wide : left;
        left = left < 0 ? 0 : left;
        cs_text_printf(&shows, "%s%s", shows.length == 0 ? "" : ", ", table->ticks[i].text);
        if (left >= free_from) {
            cs_text_printf(&svg,
                           "<text x=\"%d\" y=\"%d\" font-size=\"%d\" text-anchor=\"middle\" "
                           "fill=\"#4A5865\">",
                           left + wide / 2, HEIGHT - 40, 20 * TICK_POINTS);
            cs_markup(&svg, table->ticks[i].text);
            cs_text_puts(&svg, "</text>");
            free_from = left + wide + 60;
        }
    }
    show(word, &svg, width, HEIGHT, cs_text_keep(word->arena, &shows));
}
