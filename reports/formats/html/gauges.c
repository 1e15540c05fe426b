/* Small pictures in the cells of a table, as wide as their column is: places are in percent of it,
 * and heights in pixels. */
#include "language/markup.h"
#include "reports/formats/html/blocks.h"

enum { HEIGHT = 24, MIDDLE = HEIGHT / 2, AXIS_HEIGHT = 16, BAR_HEIGHT = 14 };

static double share(double at)
{
    return at > 1 ? 1 : at > 0 ? at : 0;
}

static void put_place(struct cs_text *out, const char *name, double at)
{
    cs_text_printf(out, " %s=\"%.2f%%\"", name, 100 * share(at));
}

static void put_line(struct cs_text *out, const char *class, double from, double to, int top,
                     int bottom)
{
    cs_text_printf(out, "<line class=\"%s\" y1=\"%d\" y2=\"%d\"", class, top, bottom);
    put_place(out, "x1", from);
    put_place(out, "x2", to);
    cs_text_puts(out, "/>");
}

static void put_dot(struct cs_text *out, const char *class, double at, double radius)
{
    cs_text_printf(out, "<circle class=\"%s\" cy=\"%d\" r=\"%g\"", class, MIDDLE, radius);
    put_place(out, "cx", at);
    cs_text_puts(out, "/>");
}

static void put_range(struct cs_text *out, const struct cs_gauge *gauge)
{
    if (gauge->high > gauge->low) {
        cs_text_printf(out, "<rect class=\"range\" y=\"%d\" height=\"10\" rx=\"5\"", MIDDLE - 5);
        put_place(out, "x", gauge->low);
        put_place(out, "width", share(gauge->high) - share(gauge->low));
        cs_text_puts(out, "/>");
    }
    if (gauge->target >= 0) {
        put_line(out, "target", gauge->target, gauge->target, 1, HEIGHT - 1);
    }
    put_dot(out, gauge->is_bad ? "dot missed" : "dot", gauge->at, 4.5);
}

/* Design A is a circle, B a dot: where both are in the same place, one is inside the other. */
static void put_pair(struct cs_text *out, const struct cs_gauge *gauge)
{
    put_line(out, "saved", gauge->at, gauge->target, MIDDLE, MIDDLE);
    put_dot(out, "design-a", gauge->target, 5.5);
    put_dot(out, gauge->is_bad ? "design-b missed" : "design-b", gauge->at,
            gauge->at == gauge->target ? 2.5 : 5);
}

static void put_bar(struct cs_text *out, const struct cs_gauge *gauge)
{
    if (gauge->at <= 0) {
        return;
    }
    cs_text_printf(out, "<svg class=\"bar\" height=\"%d\"", BAR_HEIGHT);
    put_place(out, "width", gauge->at);
    cs_text_printf(out,
                   " aria-hidden=\"true\"><rect class=\"%s\" width=\"100%%\" height=\"100%%\"/>"
                   "</svg>",
                   gauge->is_outline ? "outline"
                   : gauge->is_bad   ? "missed"
                                     : "filled");
}

void cs_html_gauge(struct cs_text *out, const struct cs_block *table, const struct cs_words *words)
{
    const struct cs_gauge *gauge = words->gauge;
    if (gauge->kind == CS_GAUGE_BAR) {
        put_bar(out, gauge);
        cs_html_words(out, words);
        return;
    }
    cs_text_printf(out, "<svg class=\"gauge\" height=\"%d\" role=\"img\"", HEIGHT);
    cs_markup_attribute(out, "aria-label", words->text);
    cs_text_puts(out, ">");
    for (size_t i = 0; i < table->n_ticks; i++) {
        put_line(out, "tick", table->ticks[i].at, table->ticks[i].at, 0, HEIGHT);
    }
    if (gauge->kind == CS_GAUGE_RANGE) {
        put_range(out, gauge);
    } else {
        put_pair(out, gauge);
    }
    cs_text_puts(out, "</svg>");
}

void cs_html_gauge_axis(struct cs_text *out, const struct cs_block *table)
{
    cs_text_printf(out, "<svg class=\"gauge\" height=\"%d\" aria-hidden=\"true\">", AXIS_HEIGHT);
    for (size_t i = 0; i < table->n_ticks; i++) {
        const struct cs_gauge_tick *tick = &table->ticks[i];
        const char *side = tick->at < 0.05 ? "first" : tick->at > 0.95 ? "last" : "middle";
        cs_text_printf(out, "<text class=\"%s\" y=\"12\"", side);
        put_place(out, "x", tick->at);
        cs_text_puts(out, ">");
        cs_markup(out, tick->text);
        cs_text_puts(out, "</text>");
    }
    cs_text_puts(out, "</svg>");
}
