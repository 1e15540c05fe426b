/* A sheet as an SVG of its own making: what gnuplot would draw, for a page that is made without it.
 * Its classes are sheet.css's; its attributes are for who has no style sheet. */
#include <stdlib.h>
#include <string.h>

#include "language/markup.h"
#include "reports/pictures/gnuplot.h"

/* The next number of a row, which ends with a tab or the line. */
static double next_number(const char **at)
{
    char *end = nullptr;
    double number = strtod(*at, &end);
    *at = end + (*end == '\t');
    return number;
}

static void put_class(struct cs_text *out, enum cs_layer layer)
{
    cs_text_printf(out, " class=\"%s\"", cs_looks[layer].name);
}

/* What stands behind the numbers of a row has its backslashes doubled, and is clean. */
static struct cs_text last_column(const char *row, const char *end)
{
    struct cs_text text = {0};
    cs_text_add(&text, "", 0);
    for (; row < end; row++) {
        row += *row == '\\' ? 1 : 0;
        cs_text_add(&text, row, 1);
    }
    return text;
}

static void put_box(struct cs_text *out, enum cs_layer layer, const char *row, const char *end)
{
    double left = next_number(&row);
    double right = next_number(&row);
    double top = next_number(&row);
    double bottom = next_number(&row);
    cs_text_printf(out, "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\"", left, top,
                   right - left, bottom - top);
    put_class(out, layer);
    cs_text_printf(out, " fill=\"%s\"", cs_looks[layer].colour);
    struct cs_text note = last_column(row, end);
    if (strcmp(note.bytes, "-") != 0) {
        cs_text_puts(out, "><title>");
        cs_markup(out, note.bytes);
        cs_text_puts(out, "</title></rect>\n");
    } else {
        cs_text_puts(out, "/>\n");
    }
    cs_text_free(&note);
}

static void put_disc(struct cs_text *out, enum cs_layer layer, const char *row)
{
    double x = next_number(&row);
    double y = next_number(&row);
    double radius = next_number(&row);
    cs_text_printf(out, "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%.1f\"", x, y, radius);
    put_class(out, layer);
    cs_text_printf(out, " fill=\"%s\"/>\n", cs_looks[layer].colour);
}

static void put_writing(struct cs_text *out, enum cs_layer layer, enum cs_side side,
                        const char *row, const char *end)
{
    static const char *const anchors[CS_SIDES] = {"start", "middle", "end"};
    const struct cs_look *look = &cs_looks[layer];
    double x = next_number(&row);
    double y = next_number(&row);
    struct cs_text text = last_column(row, end);
    cs_text_printf(out, "<text x=\"%.1f\" y=\"%.1f\" class=\"%s %s\" text-anchor=\"%s\"", x,
                   y + look->size * 0.35, look->name, anchors[side], anchors[side]);
    cs_text_printf(out, " font-size=\"%d\"%s fill=\"%s\">", look->size,
                   look->bold ? " font-weight=\"bold\"" : "", look->colour);
    cs_markup(out, text.bytes);
    cs_text_puts(out, "</text>\n");
    cs_text_free(&text);
}

/* All lines of a layer are one path; an empty line ends each. */
static void put_lines(struct cs_text *out, enum cs_layer layer, const struct cs_text *data)
{
    const struct cs_look *look = &cs_looks[layer];
    bool begins = true;
    cs_text_puts(out, "<path d=\"");
    for (const char *row = data->bytes; *row != '\0'; row = strchr(row, '\n') + 1) {
        if (*row == '\n') {
            begins = true;
            continue;
        }
        const char *at = row;
        double x = next_number(&at);
        double y = next_number(&at);
        cs_text_printf(out, "%s%.1f %.1f", begins ? "M" : "L", x, y);
        begins = false;
    }
    cs_text_puts(out, "\"");
    put_class(out, layer);
    cs_text_printf(out, " fill=\"none\" stroke=\"%s\" stroke-width=\"%d.%d\"", look->colour,
                   look->size / 10, look->size % 10);
    if (look->dashes != nullptr) {
        cs_text_printf(out, " stroke-dasharray=\"%s\"", look->dashes);
    }
    cs_text_puts(out, "/>\n");
}

static void put_layer(struct cs_text *out, const struct cs_sheet *sheet, enum cs_layer layer,
                      enum cs_side side)
{
    const struct cs_text *data = &sheet->data[layer][side];
    if (data->length == 0) {
        return;
    }
    if (cs_looks[layer].form == CS_FORM_LINE) {
        put_lines(out, layer, data);
        return;
    }
    for (const char *row = data->bytes; *row != '\0';) {
        const char *end = strchr(row, '\n');
        if (cs_looks[layer].form == CS_FORM_BOX) {
            put_box(out, layer, row, end);
        } else if (cs_looks[layer].form == CS_FORM_DISC) {
            put_disc(out, layer, row);
        } else {
            put_writing(out, layer, side, row, end);
        }
        row = end + 1;
    }
}

void cs_sheet_svg(const struct cs_sheet *sheet, const char *shows, bool standalone,
                  struct cs_text *out)
{
    cs_text_puts(out, "<svg");
    if (standalone) {
        cs_text_printf(
            out,
            " xmlns=\"http://www.w3.org/2000/svg\" font-family=\"Open Sans, DejaVu Sans\""
            " width=\"%d\" height=\"%d\"",
            sheet->width, sheet->height);
    }
    cs_text_printf(out, " class=\"sheet\" role=\"img\" viewBox=\"0 0 %d %d\"", sheet->width,
                   sheet->height);
    cs_markup_attribute(out, "aria-label", shows);
    cs_text_puts(out, ">\n");
    for (int layer = 0; layer < CS_ON_LAYERS; layer++) {
        for (int side = 0; side < CS_SIDES; side++) {
            put_layer(out, sheet, (enum cs_layer)layer, (enum cs_side)side);
        }
    }
    cs_text_puts(out, "</svg>\n");
}
