#include "reports/pictures/gnuplot.h"

#include <stdlib.h>
#include <string.h>

#include "language/markup.h"
#include "reports/pictures/glyphs.h"

#define FONT      "Open Sans"  /* that of the reports */
#define TEXT_LINE "\t\t<text>" /* how gnuplot's SVG has a text, on a line of its own */

/* ---- The look ---- */

/* The colours are those of the page (reports/formats/html/page.css). */
const struct cs_look cs_looks[CS_ON_LAYERS] = {
    [CS_ON_TINT] = {CS_FORM_BOX, "tint", "#f2f4f6", 0, false, nullptr},
    [CS_ON_GRID] = {CS_FORM_LINE, "grid", "#c9d1d8", 8, false, nullptr},
    [CS_ON_GOOD] = {CS_FORM_BOX, "good", "#d3dce2", 0, false, nullptr},
    [CS_ON_OFF] = {CS_FORM_BOX, "off", "#788794", 0, false, nullptr},
    [CS_ON_CALM] = {CS_FORM_BOX, "calm", "#dcebf0", 0, false, nullptr},
    [CS_ON_CALM_LINE] = {CS_FORM_BOX, "calm_line", "#0b5c75", 0, false, nullptr},
    [CS_ON_PENDING] = {CS_FORM_BOX, "pending", "#ffffff", 0, false, nullptr},
    [CS_ON_HATCH] = {CS_FORM_LINE, "hatch", "#5a6b79", 16, false, nullptr},
    [CS_ON_BAD] = {CS_FORM_BOX, "bad", "#5a6b79", 0, false, nullptr},
    [CS_ON_MISSED] = {CS_FORM_BOX, "missed", "#b0241b", 0, false, nullptr},
    [CS_ON_SHADE] = {CS_FORM_BOX, "shade", "#b9d8e2", 0, false, nullptr},
    [CS_ON_DARK_SHADE] = {CS_FORM_BOX, "dark_shade", "#3f6f80", 0, false, nullptr},
    [CS_ON_FAINT] = {CS_FORM_BOX, "faint_bar", "#a9bac6", 0, false, nullptr},
    [CS_ON_PLATE] = {CS_FORM_BOX, "plate", "#ffffff", 0, false, nullptr},
    [CS_ON_ALARM_EDGE] = {CS_FORM_LINE, "alarm_edge", "#b0241b", 10, false, nullptr},
    [CS_ON_GAP] = {CS_FORM_LINE, "gap", "#ffffff", 10, false, nullptr},
    [CS_ON_CUT] = {CS_FORM_BOX, "cut", "#ffffff", 0, false, nullptr},
    [CS_ON_CUT_EDGE] = {CS_FORM_LINE, "cut_edge", "#788794", 10, false, "4,3"},
    [CS_ON_MARK] = {CS_FORM_LINE, "mark", "#14202b", 8, false, nullptr},
    [CS_ON_CURVES + 0] = {CS_FORM_LINE, "curve_1", "#0b5c75", 20, false, nullptr},
    [CS_ON_CURVES + 1] = {CS_FORM_LINE, "curve_2", "#5a6b79", 20, false, "8,4"},
    [CS_ON_CURVES + 2] = {CS_FORM_LINE, "curve_3", "#14202b", 20, false, "2,3"},
    [CS_ON_CURVES + 3] = {CS_FORM_LINE, "curve_4", "#788794", 20, false, "12,3,2,3"},
    [CS_ON_PAPER] = {CS_FORM_BOX, "paper", "#ffffff", 0, false, nullptr},
    [CS_ON_FAULT] = {CS_FORM_DISC, "fault", "#14202b", 0, false, nullptr},
    [CS_ON_ACTION] = {CS_FORM_BOX, "action", "#0b5c75", 0, false, nullptr},
    [CS_ON_REPAIR] = {CS_FORM_DISC, "repair", "#14202b", 0, false, nullptr},
    [CS_ON_REPAIR_INSIDE] = {CS_FORM_DISC, "repair_inside", "#ffffff", 0, false, nullptr},
    [CS_ON_TITLE] = {CS_FORM_TEXT, "title", "#14202b", 17, true, nullptr},
    [CS_ON_SUBTITLE] = {CS_FORM_TEXT, "subtitle", "#4a5865", 12, false, nullptr},
    [CS_ON_WARNING] = {CS_FORM_TEXT, "warning", "#b0241b", 12, true, nullptr},
    [CS_ON_ALARM] = {CS_FORM_TEXT, "alarm", "#b0241b", 10, true, nullptr},
    [CS_ON_HEADING] = {CS_FORM_TEXT, "heading", "#14202b", 11, true, nullptr},
    [CS_ON_LABEL] = {CS_FORM_TEXT, "label", "#14202b", 11, false, nullptr},
    [CS_ON_FIGURE] = {CS_FORM_TEXT, "figure", "#14202b", 11, true, nullptr},
    [CS_ON_SMALL] = {CS_FORM_TEXT, "small", "#4a5865", 10, false, nullptr},
    [CS_ON_LIGHT] = {CS_FORM_TEXT, "on_light", "#14202b", 10, false, nullptr},
    [CS_ON_DARK] = {CS_FORM_TEXT, "on_dark", "#ffffff", 10, false, nullptr},
    [CS_ON_FLAG] = {CS_FORM_TEXT, "flag", "#ffffff", 10, true, nullptr},
    [CS_ON_LIGHT_FLAG] = {CS_FORM_TEXT, "light_flag", "#14202b", 10, true, nullptr},
};

static const char *const sides[CS_SIDES] = {"left", "center", "right"};

struct cs_lettering cs_layer_lettering(enum cs_layer layer)
{
    return (struct cs_lettering){cs_looks[layer].size, cs_looks[layer].bold};
}

/* ---- Data ---- */

static void number(struct cs_text *out, int tenths)
{
    cs_text_printf(out, "%s%d.%d\t", tenths < 0 ? "-" : "", abs(tenths / 10), abs(tenths % 10));
}

/* The last column of a row. gnuplot reads \ as the begin of something else, and nothing more. */
static void last_column(struct cs_text *out, const char *text)
{
    struct cs_text clean = {0};
    cs_paper_clean_for_file(&clean, text);
    for (const char *at = clean.bytes == nullptr ? "" : clean.bytes; *at != '\0'; at++) {
        cs_text_puts(out, *at == '\\' ? "\\" : "");
        cs_text_add(out, at, 1);
    }
    cs_text_puts(out, "\n");
    cs_text_free(&clean);
}

void cs_sheet_box(struct cs_sheet *sheet, enum cs_layer layer, int left, int right, int top,
                  int bottom, const char *note)
{
    struct cs_text *out = &sheet->data[layer][0];
    number(out, left);
    number(out, right);
    number(out, top);
    number(out, bottom);
    last_column(out, note == nullptr ? "-" : note);
}

void cs_sheet_curve(struct cs_sheet *sheet, enum cs_layer layer, const int (*places)[2],
                    size_t count)
{
    struct cs_text *out = &sheet->data[layer][0];
    for (size_t i = 0; i < count; i++) {
        number(out, places[i][0]);
        number(out, places[i][1]);
        cs_text_puts(out, "\n");
    }
    cs_text_puts(out, count > 0 ? "\n" : "");
}

void cs_sheet_line(struct cs_sheet *sheet, enum cs_layer layer, int x1, int y1, int x2, int y2)
{
    const int places[][2] = {{x1, y1}, {x2, y2}};
    cs_sheet_curve(sheet, layer, places, CS_LEN(places));
}

void cs_sheet_disc(struct cs_sheet *sheet, enum cs_layer layer, int x, int y, int radius)
{
    struct cs_text *out = &sheet->data[layer][0];
    number(out, x);
    number(out, y);
    number(out, radius);
    cs_text_puts(out, "\n");
}

void cs_sheet_write(struct cs_sheet *sheet, enum cs_layer layer, enum cs_side side, int x, int y,
                    const char *text)
{
    struct cs_text *out = &sheet->data[layer][side];
    if (text[0] != '\0') {
        number(out, x);
        number(out, y);
        last_column(out, text);
    }
}

void cs_sheet_free(struct cs_sheet *sheet)
{
    for (size_t layer = 0; layer < CS_ON_LAYERS; layer++) {
        for (size_t side = 0; side < CS_SIDES; side++) {
            cs_text_free(&sheet->data[layer][side]);
        }
    }
}

/* ---- The script ---- */

/* Texts and discs are as large in each type, which count in units of their own: measured. */
static void put_terminal(const struct cs_sheet *sheet, enum cs_picture_type type,
                         struct cs_text *out)
{
    enum { LARGEST = 15000 };
    bool fine = sheet->height <= LARGEST && sheet->width <= LARGEST;
    switch (type) {
    case CS_PICTURE_SVG:
        cs_text_printf(out, "set terminal svg size %d,%d fixed name \"clustersim\"", sheet->width,
                       sheet->height);
        break;
    case CS_PICTURE_PNG:
        cs_text_printf(
            out, "set terminal pngcairo size %d,%d %s", fine ? 2 * sheet->width : sheet->width,
            fine ? 2 * sheet->height : sheet->height,
            fine ? "fontscale 1.5 linewidth 2 pointscale 2.94" : "fontscale 0.75 pointscale 1.47");
        break;
    case CS_PICTURE_PDF:
        cs_text_printf(
            out, "set terminal pdfcairo size %d.%02din,%d.%02din fontscale 0.5625 pointscale 1.09",
            sheet->width / 96, sheet->width % 96 * 100 / 96, sheet->height / 96,
            sheet->height % 96 * 100 / 96);
        break;
    }
    cs_text_puts(out, " noenhanced font \"" FONT ",11\" background \"#ffffff\"\n");
}

static void put_frame(const struct cs_sheet *sheet, struct cs_text *out)
{
    cs_text_puts(out, "set encoding utf8\n"
                      "set datafile separator \"\\t\"\n"
                      "set datafile commentschars \"\"\n"
                      "set style fill solid noborder\n"
                      "unset key\nunset tics\nunset border\nset margins 0,0,0,0\n");
    cs_text_printf(out, "set xrange [0:%d]\nset yrange [%d:0]\n", sheet->width, sheet->height);
}

static void put_data(const struct cs_sheet *sheet, enum cs_layer layer, enum cs_side side,
                     struct cs_text *out)
{
    static const char *const columns[] = {
        [CS_FORM_BOX] = "left, right, top, bottom, what it is",
        [CS_FORM_LINE] = "x, y of one end and the other",
        [CS_FORM_DISC] = "x, y, radius",
        [CS_FORM_TEXT] = "x, y, text",
    };
    const struct cs_text *data = &sheet->data[layer][side];
    cs_text_printf(out, "# %s\n$%s_%s << END\n", columns[cs_looks[layer].form],
                   cs_looks[layer].name, sides[side]);
    cs_text_add(out, data->bytes, data->length);
    cs_text_puts(out, "END\n");
}

static void put_plot(enum cs_layer layer, enum cs_side side, struct cs_text *out)
{
    const char *name = cs_looks[layer].name;
    int size = cs_looks[layer].size;
    cs_text_printf(out, "$%s_%s using ", name, sides[side]);
    switch (cs_looks[layer].form) {
    case CS_FORM_BOX:
        cs_text_printf(out, "1:3:1:2:3:4 with boxxyerror linecolor rgb color_%s", name);
        break;
    case CS_FORM_LINE:
        cs_text_printf(out, "1:2 with lines linecolor rgb color_%s linewidth %d.%d", name,
                       size / 10, size % 10);
        if (cs_looks[layer].dashes != nullptr) {
            cs_text_printf(out, " dashtype (%s)", cs_looks[layer].dashes);
        }
        break;
    case CS_FORM_DISC:
        cs_text_printf(out,
                       "1:2:($3/4.5) with points pointtype 7 pointsize variable linecolor rgb "
                       "color_%s",
                       name);
        break;
    case CS_FORM_TEXT:
        cs_text_printf(
            out, "1:2:3 with labels %s noenhanced font \"" FONT "%s,%d\" textcolor rgb color_%s",
            sides[side], cs_looks[layer].bold ? ":Bold" : "", size, name);
        break;
    }
}

/* All but the terminal and where the output goes. */
static void put_script(const struct cs_sheet *sheet, struct cs_text *out)
{
    struct cs_text plots = {0};
    put_frame(sheet, out);
    for (int layer = 0; layer < CS_ON_LAYERS; layer++) {
        bool used = false;
        for (int side = 0; side < CS_SIDES; side++) {
            if (sheet->data[layer][side].length > 0) {
                used = true;
                put_data(sheet, (enum cs_layer)layer, (enum cs_side)side, out);
                cs_text_puts(&plots, plots.length == 0 ? "plot " : ", \\\n     ");
                put_plot((enum cs_layer)layer, (enum cs_side)side, &plots);
            }
        }
        if (used) {
            cs_text_printf(out, "color_%s = \"%s\"\n", cs_looks[layer].name,
                           cs_looks[layer].colour);
        }
    }
    cs_text_add(out, plots.bytes, plots.length);
    cs_text_puts(out, "\n");
    cs_text_free(&plots);
}

/* ---- What gnuplot made of it ---- */

static bool begins(const char *line, const char *end, const char *word)
{
    size_t length = strlen(word);
    return (size_t)(end - line) >= length && memcmp(line, word, length) == 0;
}

/* The place of `word` between the two; NULL: it is not there. */
static const char *find(const char *from, const char *end, const char *word)
{
    for (; from < end; from++) {
        if (begins(from, end, word)) {
            return from;
        }
    }
    return nullptr;
}

/* A font that a browser has not got is replaced by what is like it. */
static void put_font(struct cs_text *out, const char *line, const char *end)
{
    static const char family[] = "font-family=\"" FONT;
    const char *at = find(line, end, family);
    CS_ASSERT(at != nullptr);
    const char *behind = at + sizeof family - 1;
    bool bold = begins(behind, end, ":Bold");
    behind += bold ? strlen(":Bold") : 0;
    cs_text_add(out, line, (size_t)(at - line));
    cs_text_puts(out, "font-family=\"" FONT ", Segoe UI, DejaVu Sans, sans-serif");
    cs_text_puts(out, bold ? "\" font-weight=\"bold" : "");
    cs_text_add(out, behind, (size_t)(end - behind));
}

/* gnuplot makes & and < harmless, and leaves the ]]> that no text of XML may hold. */
static void put_text_line(struct cs_text *out, const char *line, const char *end)
{
    static const char close[] = "</text>";
    const char *text = line + strlen(TEXT_LINE);
    const char *behind = end;
    while (behind > text && !begins(behind, end, close)) {
        behind--;
    }
    cs_text_puts(out, TEXT_LINE);
    for (; text < behind; text++) {
        cs_text_add(out, *text == '>' ? "&gt;" : text, *text == '>' ? 4 : 1);
    }
    cs_text_add(out, behind, (size_t)(end - behind));
}

/* A line of the SVG, with its newline. What gnuplot calls itself and its plots is no matter for
 * the reader, whom a browser would show it. */
static void put_svg_line(struct cs_text *out, const char *line, const char *end,
                         const struct cs_picture_words *words)
{
    const char *title = find(line, end, "<title>");
    bool styled = begins(line, end, "\t<g transform") &&
                  find(line, end, "font-family=\"" FONT) != nullptr;
    if (begins(line, end, "<svg")) {
        cs_text_puts(out, "<svg role=\"img\"\n");
    } else if (begins(line, end, "<title>")) {
        cs_text_puts(out, "<title>");
        cs_markup(out, words->title);
        cs_text_puts(out, "</title>\n");
    } else if (begins(line, end, "<desc>")) {
        cs_text_puts(out, "<desc>");
        cs_markup(out, words->shows);
        cs_text_puts(out, "</desc>\n");
    } else if (begins(line, end, "\t<g id=\"") && title != nullptr) {
        cs_text_add(out, line, (size_t)(title - line));
        cs_text_puts(out, "\n");
    } else if (styled) {
        put_font(out, line, end);
    } else if (begins(line, end, TEXT_LINE)) {
        put_text_line(out, line, end);
    } else {
        cs_text_add(out, line, (size_t)(end - line));
    }
}

static void put_svg(struct cs_text *out, const struct cs_text *drawn,
                    const struct cs_picture_words *words)
{
    const char *end = drawn->bytes + drawn->length;
    for (const char *line = drawn->bytes; line < end;) {
        const char *newline = memchr(line, '\n', (size_t)(end - line));
        const char *next = newline == nullptr ? end : newline + 1;
        put_svg_line(out, line, next, words);
        line = next;
    }
}

/* The moment at which it was drawn is blanked, so that the same trace gives the same bytes; every
 * other byte stays in its place, as the table at the end of the file has it. */
static void put_pdf(struct cs_text *out, const struct cs_text *drawn)
{
    static const char word[] = "/CreationDate (";
    const char *end = drawn->bytes + drawn->length;
    cs_text_add(out, drawn->bytes, drawn->length);
    const char *at = find(drawn->bytes, end, word);
    const char *close = at == nullptr ? nullptr : memchr(at, ')', (size_t)(end - at));
    if (close != nullptr) {
        memset(out->bytes + out->length - (end - at), ' ', (size_t)(close - at) + 1);
    }
}

/* ---- gnuplot ---- */

enum { MAJOR = 5, MINOR = 4 };

/* gnuplot reads its standard input with a call of the system for each letter: a picture of many
 * bars takes ten times as long as from a file. So it opens its input as a file where that has a
 * name. */
#ifdef _WIN32
#define PACKAGE                                                                                    \
    "pictures need gnuplot 5.4 or later: install it from www.gnuplot.info and add its folder bin " \
    "to the PATH"
#define READ_INPUT nullptr
#else
#define PACKAGE    "pictures need gnuplot 5.4 or later (Debian's package gnuplot-nox)"
#define READ_INPUT "/dev/stdin", nullptr
#endif

/* gnuplot prints its version before each picture. That saves a start with --version, and separates
 * the pictures: no line of an SVG begins like it. */
#define VERSION_WORD "gnuplot "
#define PRINT_VERSION                                                                              \
    "set print \"-\"\n"                                                                            \
    "print sprintf (\"" VERSION_WORD "%.1f patchlevel %s\", GPVAL_VERSION, GPVAL_PATCHLEVEL)\n"

static bool is_new_enough(const char *bytes)
{
    static const char word[] = VERSION_WORD;
    if (strncmp(bytes, word, strlen(word)) != 0) {
        return false;
    }
    char *end = nullptr;
    long major = strtol(bytes + strlen(word), &end, 10);
    long minor = *end == '.' ? strtol(end + 1, nullptr, 10) : 0;
    return major > MAJOR || (major == MAJOR && minor >= MINOR);
}

/* Whether what was printed comes from a gnuplot that can draw the pictures. `failure` is why it
 * failed, if it did. */
static bool check_gnuplot(const char *printed, const struct cs_text *failure, struct cs_text *why)
{
    if (is_new_enough(printed)) {
        return true;
    }
    size_t line = strcspn(printed, "\r\n");
    if (line == 0 && failure->length > 0) {
        cs_text_printf(why, "%s; " PACKAGE, failure->bytes);
    } else {
        cs_text_printf(why, "the gnuplot that is found calls itself \"%.*s\"; " PACKAGE,
                       line > 80 ? 80 : (int)line, printed);
    }
    return false;
}

static bool is_whole(enum cs_picture_type type, const struct cs_text *drawn)
{
    static const char *const first[] = {
        [CS_PICTURE_SVG] = "<?xml", [CS_PICTURE_PNG] = "\x89PNG", [CS_PICTURE_PDF] = "%PDF-"};
    static const char *const last[] = {
        [CS_PICTURE_SVG] = "</svg>", [CS_PICTURE_PNG] = "IEND", [CS_PICTURE_PDF] = "%%EOF"};
    enum { TAIL = 16 };
    if (drawn->length <= TAIL) {
        return false;
    }
    const char *end = drawn->bytes + drawn->length;
    return begins(drawn->bytes, end, first[type]) && find(end - TAIL, end, last[type]) != nullptr;
}

/* The file that draws the picture again. */
static bool keep(const struct cs_plot *plot, const struct cs_report_tools *tools,
                 struct cs_text *why)
{
    static const char *const endings[] = {
        [CS_PICTURE_SVG] = "svg", [CS_PICTURE_PNG] = "png", [CS_PICTURE_PDF] = "pdf"};
    struct cs_text bytes = {0};
    if (tools->keep == nullptr) {
        return true;
    }
    cs_text_printf(&bytes,
                   "# gnuplot FILE.gp draws the picture again, as FILE. All data are here; places\n"
                   "# are pixels from the left and upper edge.\n"
                   "reset\n%s"
                   "set output ARG0[1:strlen(ARG0)-3]\n",
                   plot->terminal.bytes);
    cs_text_add(&bytes, plot->script.bytes, plot->script.length);
    cs_text_puts(&bytes, "unset output\n");
    struct cs_text file = {0};
    cs_text_printf(&file, "%s.%s.gp", plot->words.file, endings[plot->type]);
    bool kept = tools->keep(tools->keep_argument, file.bytes, &bytes, why);
    cs_text_free(&file);
    cs_text_free(&bytes);
    return kept;
}

/* gnuplot for Windows ends the lines of a text with CR LF. */
static void remove_returns(struct cs_text *text)
{
    size_t kept = 0;
    for (size_t i = 0; i < text->length; i++) {
        text->bytes[kept] = text->bytes[i];
        kept += text->bytes[i] != '\r';
    }
    text->length = kept;
    cs_text_puts(text, "");
}

/* Makes the plot's file of what gnuplot printed for it: its version, then the picture. */
static void take_picture(struct cs_plot *plot, const char *from, const char *end)
{
    const char *newline = memchr(from, '\n', (size_t)(end - from));
    from = newline == nullptr ? end : newline + 1;
    struct cs_text drawn = {0};
    cs_text_add(&drawn, from, (size_t)(end - from));
    if (plot->type == CS_PICTURE_SVG) {
        remove_returns(&drawn);
    }
    bool whole = is_whole(plot->type, &drawn);
    if (whole && plot->type == CS_PICTURE_SVG) {
        put_svg(&plot->file, &drawn, &plot->words);
    } else if (whole && plot->type == CS_PICTURE_PDF) {
        put_pdf(&plot->file, &drawn);
    } else if (whole) {
        cs_text_add(&plot->file, drawn.bytes, drawn.length);
    }
    cs_text_free(&drawn);
}

/* Returns how many plots are drawn, from the first on. A gnuplot that failed completes the picture
 * that it was drawing, whatever is missing in it: so that one doesn't count. */
static size_t take_pictures(struct cs_plot *plots, size_t count, const struct cs_text *printed,
                            bool failed)
{
    const char *from = printed->bytes;
    for (size_t i = 0; i < count; i++) {
        const char *next = i + 1 < count ? strstr(from, "\n" VERSION_WORD) : nullptr;
        if (next != nullptr || !failed) {
            take_picture(&plots[i], from,
                         next == nullptr ? printed->bytes + printed->length : next + 1);
        }
        if (plots[i].file.length == 0 || next == nullptr) {
            return i + (plots[i].file.length > 0);
        }
        from = next + 1;
    }
    return count;
}

/* Starts gnuplot for the plots. False when there is none that could draw them; else *drawn is how
 * many it drew before one failed. Either failure is a sentence in `why`. */
static bool start_gnuplot(struct cs_plot *plots, size_t count, const struct cs_report_tools *tools,
                          size_t *drawn, struct cs_text *why)
{
    /* Without this variable, Cairo 1.18 compresses the date, and put_pdf can't find it. */
    static const char *const argv[] = {"CAIRO_DEBUG_PDF=1", "gnuplot", "--default-settings",
                                       READ_INPUT};
    struct cs_text input = {0}, printed = {0}, failure = {0};
    for (size_t i = 0; i < count; i++) {
        CS_ASSERT(count == 1 || plots[i].type == CS_PICTURE_SVG);
        cs_text_puts(&input, i == 0 ? "" : "unset output\nreset\n");
        cs_text_puts(&input, PRINT_VERSION);
        cs_text_add(&input, plots[i].terminal.bytes, plots[i].terminal.length);
        cs_text_add(&input, plots[i].script.bytes, plots[i].script.length);
    }
    bool failed = !tools->start(plots->type == CS_PICTURE_PDF ? argv : argv + 1, &input, &printed,
                                &failure);
    bool usable = check_gnuplot(printed.length == 0 ? "" : printed.bytes, &failure, why);
    *drawn = usable ? take_pictures(plots, count, &printed, failed) : 0;
    if (usable && *drawn < count) {
        cs_text_puts(why, failed ? failure.bytes : "gnuplot did not complete the picture");
    }
    cs_text_free(&input);
    cs_text_free(&printed);
    cs_text_free(&failure);
    return usable;
}

struct cs_plot cs_plot_make(const struct cs_sheet *sheet, enum cs_picture_type type,
                            const struct cs_picture_words *words)
{
    struct cs_plot plot = {.type = type, .words = *words};
    put_terminal(sheet, type, &plot.terminal);
    put_script(sheet, &plot.script);
    return plot;
}

void cs_plot_free(struct cs_plot *plot)
{
    cs_text_free(&plot->terminal);
    cs_text_free(&plot->script);
    cs_text_free(&plot->file);
}

bool cs_plots_draw(struct cs_plot *plots, size_t count, const struct cs_report_tools *tools,
                   struct cs_text *why)
{
    enum { MOST_FRUITLESS = 2 }; /* starts in a row; each may last until its time limit */
    struct cs_text later = {0};  /* reasons after the first */
    bool good = true, usable = true;
    int fruitless = 0;
    for (size_t next = 0; next < count && usable && fruitless < MOST_FRUITLESS; next++) {
        size_t drawn = 0;
        usable = start_gnuplot(plots + next, count - next, tools, &drawn, good ? why : &later);
        fruitless = drawn == 0 ? fruitless + 1 : 0;
        next += drawn;
        good = good && next == count;
    }
    for (size_t i = 0; i < count && usable; i++) {
        good = keep(&plots[i], tools, good ? why : &later) && good;
    }
    cs_text_free(&later);
    return good;
}

/* Scripts of an SVG do not run in an image. */
static void put_with_logo(struct cs_text *out, const struct cs_text *svg,
                          const struct cs_sheet_logo *logo)
{
    const char *end = svg->bytes + svg->length;
    while (end > svg->bytes && *end != '<') { /* of "</svg>" */
        end--;
    }
    cs_text_add(out, svg->bytes, (size_t)(end - svg->bytes));
    cs_text_printf(out,
                   "<image x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" "
                   "preserveAspectRatio=\"xMaxYMid meet\" xlink:href=\"data:%s;base64,",
                   logo->left / CS_PIXEL, logo->top / CS_PIXEL, logo->width / CS_PIXEL,
                   logo->height / CS_PIXEL, logo->cover->logo_type);
    cs_markup_base64(out, (const unsigned char *)logo->cover->logo, logo->cover->logo_length);
    cs_text_printf(out, "\"/>\n%s", end);
}

bool cs_sheet_draw(const struct cs_sheet *sheet, enum cs_picture_type type,
                   const struct cs_picture_words *words, const struct cs_report_tools *tools,
                   struct cs_text *out, struct cs_text *why)
{
    struct cs_plot plot = cs_plot_make(sheet, type, words);
    struct cs_text boxes = {0};
    bool good = true;
    if (type != CS_PICTURE_SVG) { /* which is drawn with the fonts of who looks at it */
        good = cs_glyphs_any(tools, why);
        cs_glyphs_box(&plot.script, tools, &boxes);
    }
    good = good && cs_plots_draw(&plot, 1, tools, why);
    if (good && type == CS_PICTURE_SVG && sheet->logo.cover != nullptr) {
        put_with_logo(out, &plot.file, &sheet->logo);
    } else if (good) {
        cs_text_add(out, plot.file.bytes, plot.file.length);
    }
    if (good && boxes.length > 0) {
        cs_text_puts(why, boxes.bytes);
    }
    cs_text_free(&boxes);
    cs_plot_free(&plot);
    return good;
}
