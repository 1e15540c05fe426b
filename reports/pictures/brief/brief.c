#include "reports/pictures/brief/brief.h"

#include <stdlib.h>
#include <string.h>

#include "language/markup.h"
#include "reports/pictures/lettering.h"

/* The same classes as in formats/html/brief.css, which has them in light and dark. */
const char cs_svg_brief_style[] =
    "<style>text{font-family:\"Open Sans\",\"Segoe UI\",\"DejaVu Sans\",sans-serif;fill:#14202b}"
    ".b-soft{fill:#4a5865}.b-strong{font-weight:600}.b-missed{fill:#b0241b;font-weight:600}"
    ".b-inside{fill:#fff}"
    "line,path{fill:none}.b-grid{stroke:#c9d1d8;stroke-width:.5}"
    ".b-cut{stroke:#4a5865;stroke-width:.7;stroke-dasharray:1.5 2}"
    ".b-bracket{stroke:#4a5865;stroke-width:.6}.b-bar{fill:#5a6b79}"
    ".b-target{stroke:#14202b;stroke-width:1.4}.b-over{stroke:#b0241b;stroke-width:1.7}"
    ".b-over-edge{fill:none;stroke:#b0241b;stroke-width:.8}"
    ".b-box{fill:#fff;stroke:#5a6b79;stroke-width:.8}.b-paper{fill:#fff}"
    ".b-failed{fill:none;stroke:#b0241b;stroke-width:1.3}"
    ".b-hatch{stroke:#dda9a4;stroke-width:.7}.b-cross{stroke:#b0241b;stroke-width:1.1}"
    ".b-tick{stroke:#4a5865;stroke-width:1}"
    ".b-lost{fill:#fff;stroke:#c9d1d8;stroke-width:.6;stroke-dasharray:2 1.6}"
    ".b-moved{fill:#fff;stroke:#0b5c75;stroke-width:.9}.b-accent{fill:#0b5c75}"
    ".b-chip{fill:#f2f4f6;stroke:#c9d1d8;stroke-width:.5}"
    ".b-place{fill:#f2f4f6;stroke:#4a5865;stroke-width:.8}"
    ".b-host{fill:#fff;stroke:#788794;stroke-width:.6;stroke-dasharray:2.5 1.5}"
    ".b-part{fill:#fff;stroke:#788794;stroke-width:.5}"
    ".b-changed{fill:#dcebf0;stroke:#0b5c75;stroke-width:1.3}"
    ".b-network{stroke:#788794;stroke-width:2}.b-cable{stroke:#788794;stroke-width:.8}"
    ".b-broken{stroke:#b0241b;stroke-width:2;stroke-dasharray:4 3}</style>";

/* Adds ` name="12.3"`. */
static void number(struct cs_text *out, const char *name, int tenths)
{
    cs_text_printf(out, " %s=\"%s%d", name, tenths < 0 ? "-" : "", abs(tenths) / CS_POINT);
    if (tenths % CS_POINT != 0) {
        cs_text_printf(out, ".%d", abs(tenths) % CS_POINT);
    }
    cs_text_puts(out, "\"");
}

void cs_brief_line(const struct cs_brief *brief, const char *class, int x1, int y1, int x2, int y2)
{
    cs_text_printf(brief->out, "<line class=\"%s\"", class);
    number(brief->out, "x1", x1);
    number(brief->out, "y1", y1);
    number(brief->out, "x2", x2);
    number(brief->out, "y2", y2);
    cs_text_puts(brief->out, "/>");
}

void cs_brief_rect(const struct cs_brief *brief, const char *class, const struct cs_brief_box *box,
                   int radius)
{
    cs_text_printf(brief->out, "<rect class=\"%s\"", class);
    number(brief->out, "x", box->x);
    number(brief->out, "y", box->y);
    number(brief->out, "width", box->width);
    number(brief->out, "height", box->height);
    if (radius > 0) {
        number(brief->out, "rx", radius);
    }
    cs_text_puts(brief->out, "/>");
}

static void point(struct cs_text *out, char command, int x, int y)
{
    cs_text_printf(out, "%c%d.%d %d.%d", command, x / CS_POINT, x % CS_POINT, y / CS_POINT,
                   y % CS_POINT);
}

void cs_brief_hatch(const struct cs_brief *brief, const char *class, const struct cs_brief_box *box,
                    int step)
{
    int right = box->x + box->width;
    int bottom = box->y + box->height;
    cs_text_printf(brief->out, "<path class=\"%s\" d=\"", class);
    /* On each line x + y is the same. */
    for (int sum = box->x + box->y + step / 2; sum < right + bottom; sum += step) {
        int from = sum - bottom > box->x ? sum - bottom : box->x;
        int to = sum - box->y < right ? sum - box->y : right;
        point(brief->out, 'M', from, sum - from);
        point(brief->out, 'L', to, sum - to);
    }
    cs_text_puts(brief->out, "\"/>");
}

void cs_brief_cross(const struct cs_brief *brief, int x, int y)
{
    cs_brief_line(brief, "b-cross", x + 12, y + 12, x + 50, y + 50);
    cs_brief_line(brief, "b-cross", x + 50, y + 12, x + 12, y + 50);
}

void cs_brief_tick(const struct cs_brief *brief, int x, int y)
{
    cs_brief_line(brief, "b-tick", x + 9, y + 34, x + 25, y + 51);
    cs_brief_line(brief, "b-tick", x + 22, y + 51, x + 55, y + 14);
}

/* ---- Texts ---- */

int cs_brief_width(const struct cs_brief_font *font, const char *text)
{
    /* Of a font so many pixels high, lettering.h says tenths: here that are hundredths. */
    const struct cs_lettering lettering = {font->size, font->strong};
    struct cs_text clean = {0};
    cs_text_puts(&clean, "");
    cs_paper_clean_for_file(&clean, text);
    int width = (cs_letters_width(&lettering, clean.bytes) + CS_POINT - 1) / CS_POINT;
    cs_text_free(&clean);
    return width;
}

/* The bytes of the first word. An ellipsis stays with the word before it. */
static size_t word_in(const char *text)
{
    static const char ellipsis[] = " \xe2\x80\xa6";
    size_t length = strcspn(text, " ");
    return length + (strcmp(text + length, ellipsis) == 0 ? strlen(ellipsis) : 0);
}

int cs_brief_word_width(struct cs_arena *arena, const struct cs_brief_font *font, const char *text)
{
    int widest = 0;
    while (*text != '\0') {
        size_t length = word_in(text);
        int width = cs_brief_width(font, cs_arena_text(arena, text, length));
        widest = width > widest ? width : widest;
        text += length + (text[length] == ' ');
    }
    return widest;
}

void cs_brief_text(const struct cs_brief *brief, const char *class,
                   const struct cs_brief_font *font, enum cs_brief_anchor anchor, int x, int y,
                   const char *text, const char *title)
{
    static const char *const anchors[] = {"start", "middle", "end"};
    cs_text_printf(brief->out, "<text class=\"%s%s b-%s b-%d\"", class,
                   font->strong ? " b-strong" : "", anchors[anchor], font->size);
    number(brief->out, "x", x);
    number(brief->out, "y", y);
    number(brief->out, "font-size", font->size);
    cs_text_printf(brief->out, " text-anchor=\"%s\">", anchors[anchor]);
    if (title != nullptr) {
        cs_text_puts(brief->out, "<title>");
        cs_markup(brief->out, title);
        cs_text_puts(brief->out, "</title>");
    }
    cs_markup(brief->out, text);
    cs_text_puts(brief->out, "</text>");
}

/* How many bytes of whole words have room; those of the first word if none has. */
static size_t words_in(struct cs_arena *arena, const struct cs_brief_font *font, const char *text,
                       int room)
{
    size_t length = word_in(text);
    while (text[length] != '\0') {
        size_t next = length + 1 + word_in(text + length + 1);
        if (cs_brief_width(font, cs_arena_text(arena, text, next)) > room) {
            break;
        }
        length = next;
    }
    return length;
}

size_t cs_brief_wrap(struct cs_arena *arena, const struct cs_brief_font *font, const char *text,
                     int room, const char *lines[CS_BRIEF_MOST_LINES])
{
    const struct cs_lettering lettering = {font->size, font->strong};
    size_t count = 0;
    while (*text != '\0' && count < CS_BRIEF_MOST_LINES) {
        size_t length = count + 1 == CS_BRIEF_MOST_LINES ? strlen(text)
                                                         : words_in(arena, font, text, room);
        count += cs_letters_wrap(arena, &lettering, cs_arena_text(arena, text, length),
                                 room * CS_POINT, lines + count, CS_BRIEF_MOST_LINES - count);
        text += length + strspn(text + length, " ");
    }
    return count;
}

int cs_brief_paragraph(const struct cs_brief *brief, const struct cs_brief_paragraph *paragraph,
                       int x, int top, int room)
{
    const struct cs_brief_font *font = paragraph->font;
    const char *lines[CS_BRIEF_MOST_LINES];
    size_t count = paragraph->text == nullptr
                       ? 0
                       : cs_brief_wrap(brief->arena, font, paragraph->text, room, lines);
    int height = font->size * 6 / 5;
    for (size_t i = 0; i < count && paragraph->on_paper; i++) {
        const struct cs_brief_box ground = {x - CS_POINT, top + (int)i * height,
                                            cs_brief_width(font, lines[i]) + CS_POINT, height};
        cs_brief_rect(brief, "b-paper", &ground, 0);
    }
    for (size_t i = 0; i < count; i++, top += height) {
        cs_brief_text(brief, paragraph->class, font, CS_BRIEF_START, x, top + font->size * 19 / 20,
                      lines[i], paragraph->title);
    }
    return top;
}

void cs_brief_close(struct cs_text *out, struct cs_text *parts, int width, int height,
                    const char *shows)
{
    int points = (height + CS_POINT - 1) / CS_POINT;
    cs_text_printf(
        out, "<svg class=\"brief\" viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\" role=\"img\"",
        width / CS_POINT, points, width / CS_POINT, points);
    cs_markup_attribute(out, "aria-label", shows);
    cs_text_puts(out, ">\n");
    cs_text_add(out, parts->bytes, parts->length);
    cs_text_puts(out, "\n</svg>\n");
    cs_text_free(parts);
}
