/* A report on paper. What its pages look like is reports/pdf's. */
#include <stdio.h>
#include <string.h>

#include "language/english/report.h"
#include "language/markup.h"
#include "reports/document/outline.h"
#include "reports/formats/block_svg.h"
#include "reports/formats/format.h"
#include "reports/formats/number.h"
#include "reports/formats/pdf/pdf.h"
#include "reports/pictures/glyphs.h"
#include "reports/run/report.h"

enum { MOST_PARTS = 40 }; /* of a picture */

/* A picture in its parts, from page to page. */
struct picture {
    struct cs_text *parts;
    size_t count;
};

struct telling {
    const struct cs_document *document;
    const struct cs_pdf_functions *paper;
    struct cs_doc_outline outline;
    struct picture *pictures; /* of each block */
    struct cs_text logo;
};

/* ---- Texts ---- */

static const char *clean(const struct telling *telling, const char *text)
{
    struct cs_text out = {0};
    cs_paper_clean_for_file(&out, text == nullptr ? "" : text);
    const char *result = cs_arena_text(telling->document->arena,
                                       out.bytes == nullptr ? "" : out.bytes, out.length);
    cs_text_free(&out);
    return result;
}

static enum cs_pdf_ink ink_of(enum cs_ink ink)
{
    static const enum cs_pdf_ink inks[CS_INKS] = {
        [CS_INK_PLAIN] = CS_PDF_PLAIN, [CS_INK_BOLD] = CS_PDF_BOLD,
        [CS_INK_GOOD] = CS_PDF_GOOD,   [CS_INK_BAD] = CS_PDF_BAD,
        [CS_INK_DOUBT] = CS_PDF_DOUBT, [CS_INK_FAINT] = CS_PDF_FAINT};
    return inks[ink];
}

static const struct cs_pdf_gauge *gauge_of(const struct telling *telling,
                                           const struct cs_gauge *gauge)
{
    static const enum cs_pdf_gauge_kind kinds[] = {[CS_GAUGE_RANGE] = CS_PDF_RANGE,
                                                   [CS_GAUGE_BAR] = CS_PDF_BAR,
                                                   [CS_GAUGE_PAIR] = CS_PDF_PAIR};
    if (gauge == nullptr) {
        return nullptr;
    }
    struct cs_pdf_gauge *copy = CS_NEW(telling->document->arena, struct cs_pdf_gauge);
    *copy = (struct cs_pdf_gauge){kinds[gauge->kind], gauge->at,     gauge->low,       gauge->high,
                                  gauge->target,      gauge->is_bad, gauge->is_outline};
    return copy;
}

/* An address leads to itself. */
static const char *link_of(const struct telling *telling, const struct cs_words *words)
{
    return words->link != nullptr        ? clean(telling, words->link)
           : cs_doc_is_page(words->text) ? clean(telling, words->text)
                                         : nullptr;
}

static struct cs_pdf_words *words_of(const struct telling *telling, const struct cs_block *block)
{
    struct cs_pdf_words *words = CS_NEW_ARRAY(telling->document->arena, struct cs_pdf_words,
                                              block->n_words == 0 ? 1 : block->n_words);
    for (size_t i = 0; i < block->n_words; i++) {
        const struct cs_words *word = &block->words[i];
        words[i] = (struct cs_pdf_words){
            .text = clean(telling, word->text),
            .ink = ink_of(word->ink),
            .below = word->below,
            .is_command = word->is_command,
            .is_marked = word->is_marked,
            .more = word->more == nullptr ? nullptr : clean(telling, word->more),
            .link = link_of(telling, word),
            .gauge = gauge_of(telling, word->gauge),
        };
    }
    return words;
}

/* ---- Pictures ---- */

/* One that needs no gnuplot; no parts where there is nothing to show. */
static struct picture draw_svg(const struct telling *telling, const struct cs_block *block)
{
    struct cs_text *svg = CS_NEW(telling->document->arena, struct cs_text);
    cs_block_svg(telling->document, block, svg);
    return (struct picture){svg, svg->length > 0};
}

static void free_picture(struct picture *picture)
{
    for (size_t i = 0; i < picture->count; i++) {
        cs_text_free(&picture->parts[i]);
    }
    *picture = (struct picture){0};
}

/* Makes the plots of a picture, in parts that fit on a page; one that is hardly too high is made a
 * little smaller there. Returns their number. */
static size_t make_plots(const struct telling *telling, const struct cs_block *block,
                         struct cs_plot plots[MOST_PARTS])
{
    bool is_letter = telling->document->cover->is_letter;
    const struct cs_picture_wish wish = cs_sheet_wish(telling->document, block,
                                                      telling->paper->picture_width(is_letter),
                                                      telling->paper->picture_height(is_letter));
    return cs_picture_plots(block->of, wish, wish.most_height / 10, plots, MOST_PARTS);
}

/* The picture that the plots are parts of, which are freed; none if a part is missing. */
static struct picture take_plots(const struct telling *telling, struct cs_plot *plots, size_t count)
{
    struct picture picture = {CS_NEW_ARRAY(telling->document->arena, struct cs_text, count), count};
    bool whole = true;
    for (size_t i = 0; i < count; i++) {
        whole = whole && plots[i].file.length > 0;
        picture.parts[i] = plots[i].file;
        plots[i].file = (struct cs_text){0};
        cs_plot_free(&plots[i]);
    }
    if (!whole) {
        free_picture(&picture);
    }
    return picture;
}

/* Has one gnuplot draw all that needs it. Without a picture the report says so in its place; `why`
 * gets the first reason. */
static void draw_plots(struct telling *telling, const struct cs_report_tools *tools,
                       struct cs_text *why)
{
    const struct cs_document *document = telling->document;
    size_t room = 1, count = 0;
    for (size_t i = 0; i < document->count; i++) {
        room += cs_is_sheet(&document->blocks[i]) ? MOST_PARTS : 0;
    }
    struct cs_plot *plots = CS_NEW_ARRAY(document->arena, struct cs_plot, room);
    size_t *parts = CS_NEW_ARRAY(document->arena, size_t, document->count + 1);
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        parts[i] = cs_is_sheet(block) ? make_plots(telling, block, plots + count) : 0;
        count += parts[i];
    }
    struct cs_text reason = {0};
    if (!cs_plots_draw(plots, count, tools, &reason)) {
        cs_text_printf(why, "without pictures: %s", reason.bytes);
    }
    cs_text_free(&reason);
    for (size_t i = 0; i < document->count; plots += parts[i++]) {
        if (parts[i] > 0) {
            telling->pictures[i] = take_plots(telling, plots, parts[i]);
        }
    }
}

static void draw_all(struct telling *telling, const struct cs_report_tools *tools,
                     struct cs_text *why)
{
    const struct cs_document *document = telling->document;
    telling->pictures = CS_NEW_ARRAY(document->arena, struct picture, document->count + 1);
    for (size_t i = 0; i < telling->document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (block->kind == CS_BLOCK_PICTURE && !cs_is_sheet(block)) {
            telling->pictures[i] = draw_svg(telling, block);
        }
    }
    draw_plots(telling, tools, why);
}

/* Every logo is an SVG to who draws it: one that shows the picture. False when it cannot be shown.
 */
static bool make_logo(struct telling *telling)
{
    const struct cs_cover *cover = telling->document->cover;
    if (cover->logo == nullptr) {
        return true;
    }
    if (strcmp(cover->logo_type, "image/svg+xml") == 0) {
        cs_text_add(&telling->logo, cover->logo, cover->logo_length);
        return telling->paper->is_drawing(&telling->logo);
    }
    cs_text_printf(&telling->logo,
                   "<svg xmlns=\"http://www.w3.org/2000/svg\" "
                   "xmlns:xlink=\"http://www.w3.org/1999/xlink\" width=\"340\" height=\"51\">"
                   "<image width=\"340\" height=\"51\" preserveAspectRatio=\"xMinYMin meet\" "
                   "xlink:href=\"data:%s;base64,",
                   cover->logo_type);
    cs_markup_base64(&telling->logo, (const unsigned char *)cover->logo, cover->logo_length);
    cs_text_puts(&telling->logo, "\"/></svg>");
    return telling->paper->is_picture(cover->logo, cover->logo_length);
}

/* ---- Blocks ---- */

static void tell_picture(struct cs_pdf *pdf, const struct telling *telling,
                         const struct cs_block *block, const struct picture *picture)
{
    const char *shows = clean(telling, block->words[0].text);
    bool drawn = picture->count > 0;
    for (size_t i = 0; i < picture->count; i++) {
        drawn = telling->paper->picture(pdf, &picture->parts[i],
                                        i == 0 && !cs_is_brief_picture(block) ? shows : nullptr,
                                        cs_is_diagram(block)) &&
                drawn;
    }
    /* A diagram of nothing is not missed. */
    if (!drawn && !cs_is_diagram(block)) {
        const struct cs_pdf_words words = {
            .text = CS_FILLED(telling->document->arena, telling->document->cover->language,
                              CS_T_PICTURE_MISSING, {"shows", shows}),
            .ink = CS_PDF_DOUBT};
        telling->paper->paragraph(pdf, &words);
    }
}

static void tell_table(struct cs_pdf *pdf, const struct telling *telling,
                       const struct cs_block *block, const struct cs_pdf_words *words)
{
    struct cs_pdf_column *columns = CS_NEW_ARRAY(telling->document->arena, struct cs_pdf_column,
                                                 block->n_columns);
    for (size_t i = 0; i < block->n_columns; i++) {
        const struct cs_column *column = &block->columns[i];
        columns[i] = (struct cs_pdf_column){clean(telling, column->title),
                                            column->align == CS_ALIGN_END, column->weight};
    }
    struct cs_pdf_tick *ticks = CS_NEW_ARRAY(telling->document->arena, struct cs_pdf_tick,
                                             block->n_ticks + 1);
    for (size_t i = 0; i < block->n_ticks; i++) {
        ticks[i] = (struct cs_pdf_tick){block->ticks[i].at, clean(telling, block->ticks[i].text)};
    }
    const struct cs_pdf_table table = {
        .caption = block->caption == nullptr ? nullptr : clean(telling, block->caption),
        .columns = columns,
        .n_columns = block->n_columns,
        .ticks = ticks,
        .n_ticks = block->n_ticks,
        .cells = words,
        .n_cells = block->n_words,
    };
    telling->paper->table(pdf, &table);
}

static void tell_block(struct cs_pdf *pdf, const struct telling *telling,
                       const struct cs_block *block, const struct picture *picture)
{
    const struct cs_pdf_functions *paper = telling->paper;
    const struct cs_pdf_words *words = words_of(telling, block);
    switch (block->kind) {
    case CS_BLOCK_PART: /* see tell */
        break;
    case CS_BLOCK_CHAPTER:
        paper->chapter(pdf, words[0].text, block == telling->document->blocks);
        break;
    case CS_BLOCK_HEADLINE:
        paper->headline(pdf, words);
        break;
    case CS_BLOCK_STEPS:
        paper->steps(pdf, words, block->n_words);
        break;
    case CS_BLOCK_ADVICE:
        paper->advice(pdf, words, block->n_words);
        break;
    case CS_BLOCK_COLUMNS:
        paper->columns(pdf, block->share);
        break;
    case CS_BLOCK_COLUMN:
        paper->column(pdf);
        break;
    case CS_BLOCK_COLUMNS_END:
        paper->columns_end(pdf);
        break;
    case CS_BLOCK_SECTION:
    case CS_BLOCK_HEADING:
        paper->heading(pdf, block->kind == CS_BLOCK_SECTION, words);
        break;
    case CS_BLOCK_ANSWER:
        paper->answer(pdf, words);
        break;
    case CS_BLOCK_TEXT:
        paper->paragraph(pdf, words);
        break;
    case CS_BLOCK_LIST:
        paper->list(pdf, words, block->n_words);
        break;
    case CS_BLOCK_TABLE:
        tell_table(pdf, telling, block, words);
        break;
    case CS_BLOCK_FACTS:
        paper->facts(pdf, words, block->n_words);
        break;
    case CS_BLOCK_COMMAND:
        paper->command(pdf, words[0].text);
        break;
    case CS_BLOCK_PICTURE:
        tell_picture(pdf, telling, block, picture);
        break;
    }
}

/* ---- Forms ---- */

/* A heading with the facts below it, to be filled in and signed: it is not broken. */
struct form {
    const struct telling *telling;
    size_t heading; /* its block */
};

static void tell_form(struct cs_pdf *pdf, void *argument)
{
    const struct form *form = argument;
    const struct cs_document *document = form->telling->document;
    for (size_t i = form->heading; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (i > form->heading && block->kind != CS_BLOCK_FACTS) {
            break;
        }
        tell_block(pdf, form->telling, block, &form->telling->pictures[i]);
    }
}

/* ---- The head of the first page ---- */

static bool is_there(const char *text)
{
    return text != nullptr && text[0] != '\0';
}

/* What is missing leaves no hole: the second line moves up. */
static void set_fact(const struct telling *telling, const char *fact[2], const char *first,
                     const char *second)
{
    bool both = is_there(first) && is_there(second);
    fact[0] = clean(telling, is_there(first) ? first : second);
    fact[1] = both ? clean(telling, second) : "";
}

/* The title stands in the head when a headline is below it. Without a logo the author's name has
 * its place, else the title. */
static void tell_cover(struct cs_pdf *pdf, const struct telling *telling)
{
    const struct cs_cover *cover = telling->document->cover;
    bool has_logo = telling->logo.length > 0;
    bool has_author = is_there(cover->author);
    const char *title = telling->outline.has_headline ? telling->document->title : nullptr;
    const char *name = has_author ? cover->author : title;
    title = has_logo || has_author ? title : nullptr;
    struct cs_pdf_cover head = {
        .logo = has_logo ? &telling->logo : nullptr,
        .name = has_logo || name == nullptr ? nullptr : clean(telling, name),
    };
    const char *author = cs_with_report_number(telling->document,
                                               has_logo ? cover->author : nullptr);
    bool is_alone = title == nullptr && !is_there(author); /* the software, beside a date alone */
    set_fact(telling, head.facts[0], cover->customer, cover->site);
    set_fact(telling, head.facts[1], title, is_alone ? nullptr : cover->software);
    set_fact(telling, head.facts[2], cover->date, is_alone ? cover->software : author);
    telling->paper->cover(pdf, &head);
}

/* ---- Parts ---- */

/* Where everything is that comes after this block. */
static void tell_contents(struct cs_pdf *pdf, const struct telling *telling, size_t from)
{
    const struct cs_document *document = telling->document;
    const char **titles = CS_NEW_ARRAY(document->arena, const char *, document->count);
    size_t count = 0;
    for (size_t i = from; i < document->count; i++) {
        if (document->blocks[i].kind == telling->outline.listed) {
            titles[count++] = clean(telling, document->blocks[i].words[0].text);
        }
    }
    if (count > 1) {
        telling->paper->contents(pdf, cs_doc_fixed(document, CS_T_CONTENTS), titles, count);
    }
}

static void tell_title(struct cs_pdf *pdf, const struct telling *telling)
{
    const struct cs_document *document = telling->document;
    const struct cs_block facts = cs_title_facts(document);
    telling->paper->part(pdf, "", true);
    telling->paper->title(pdf, telling->logo.length > 0 ? &telling->logo : nullptr,
                          clean(telling, document->title), telling->outline.body == 0);
    telling->paper->facts(pdf, words_of(telling, &facts), facts.n_words);
}

static void begin_document(struct cs_pdf *pdf, const struct telling *telling)
{
    const struct cs_document *document = telling->document;
    if (document->has_title_page) {
        tell_title(pdf, telling);
        return;
    }
    tell_cover(pdf, telling);
    telling->paper->part(pdf, "", telling->outline.brief_end > 0);
    if (!telling->outline.has_headline) {
        const struct cs_pdf_words title = {.text = clean(telling, document->title)};
        telling->paper->headline(pdf, &title);
    }
}

static void tell(struct cs_pdf *pdf, void *argument)
{
    const struct telling *telling = argument;
    const struct cs_document *document = telling->document;
    const struct cs_doc_outline *outline = &telling->outline;
    begin_document(pdf, telling);
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (document->has_title_page && i == outline->contents) {
            tell_contents(pdf, telling, i);
        }
        if (block->kind == CS_BLOCK_PART) {
            telling->paper->part(pdf, clean(telling, block->words[0].text), i < outline->brief_end);
        }
        if (!document->has_title_page && i == outline->contents) {
            tell_contents(pdf, telling, i);
        }
        if (cs_begins_form(document, i)) {
            telling->paper->make_room_for(pdf, tell_form, &(struct form){telling, i});
        }
        if (block->depth != CS_DEPTH_SCREEN) {
            tell_block(pdf, telling, block, &telling->pictures[i]);
        }
    }
}

static void number(void *argument, size_t page, size_t pages, struct cs_text *out)
{
    const struct telling *telling = argument;
    char texts[2][24];
    (void)snprintf(texts[0], sizeof texts[0], "%zu", page);
    (void)snprintf(texts[1], sizeof texts[1], "%zu", pages);
    const struct cs_hole holes[] = {{"page", texts[0]}, {"pages", texts[1]}};
    cs_fill(out, telling->document->cover->language, CS_T_PAGE_OF, holes, CS_LEN(holes));
}

/* A date that the file can carry: "2026-01-31"; NULL for one of another form. */
static const char *date_of(const char *date)
{
    const char *form = "dddd-dd-dd";
    for (size_t i = 0; date != nullptr && i <= strlen(form); i++) {
        bool fits = form[i] == 'd' ? date[i] >= '0' && date[i] <= '9' : date[i] == form[i];
        if (!fits) {
            return nullptr;
        }
    }
    return date;
}

/* Pango draws small boxes itself: only the words about them are missing. */
static void name_boxes(const struct cs_document *document, const struct cs_report_tools *tools,
                       struct cs_text *why)
{
    const struct cs_cover *cover = document->cover;
    const char *const texts[] = {document->title, cover->customer, cover->site,
                                 cover->author,   cover->date,     cover->confidentiality,
                                 cover->number};
    struct cs_text all = {0};
    struct cs_text boxes = {0};
    for (size_t i = 0; i < CS_LEN(texts); i++) {
        cs_text_puts(&all, texts[i] == nullptr ? "" : texts[i]);
    }
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        for (size_t j = 0; block->depth != CS_DEPTH_SCREEN && j < block->n_words; j++) {
            cs_text_puts(&all, block->words[j].text);
            cs_text_puts(&all, block->words[j].more == nullptr ? "" : block->words[j].more);
        }
    }
    cs_glyphs_box(&all, tools, &boxes);
    if (boxes.length > 0) {
        cs_text_printf(why, "%s%s", why->length > 0 ? "; " : "", boxes.bytes);
    }
    cs_text_free(&all);
    cs_text_free(&boxes);
}

static const char *place_of(const struct telling *telling)
{
    const struct cs_cover *cover = telling->document->cover;
    bool both = is_there(cover->customer) && is_there(cover->site);
    const char *place = both ? cs_arena_printf(telling->document->arena, "%s, %s", cover->customer,
                                               cover->site)
                        : is_there(cover->customer) ? cover->customer
                                                    : cover->site;
    return clean(telling, place);
}

static struct cs_pdf_wish wish_of(struct telling *telling)
{
    const struct cs_cover *cover = telling->document->cover;
    return (struct cs_pdf_wish){
        .is_letter = cover->is_letter,
        .title = clean(telling, telling->document->title),
        .author = cover->author == nullptr ? nullptr : clean(telling, cover->author),
        .created = cover->day != nullptr ? cover->day : date_of(cover->date),
        .language = cover->language->code,
        .head = place_of(telling),
        .foot = clean(telling, cs_footer_notice(telling->document)),
        .number = number,
        .argument = telling,
    };
}

static void free_telling(struct telling *telling)
{
    for (size_t i = 0; i < telling->document->count; i++) {
        free_picture(&telling->pictures[i]);
    }
    cs_text_free(&telling->logo);
}

/* For a caller that knows that there are fonts. */
static bool make_paper(const struct cs_document *document, const struct cs_report_tools *tools,
                       struct cs_text *out, struct cs_text *why)
{
#ifdef _WIN32
    cs_text_puts(
        why, "the program for Windows writes no PDF reports. Write the report as .docx "
             "and save it as PDF in Word, or as .html, open it in a browser and print it to PDF");
    return false;
#endif
    const struct cs_pdf_functions *paper = tools->load(CS_PDF_MODULE, CS_PDF_FUNCTIONS, why);
    if (paper == nullptr) {
        return false;
    }
    struct telling telling = {
        .document = document, .paper = paper, .outline = cs_outline_of(document)};
    if (!make_logo(&telling)) {
        cs_text_free(&telling.logo);
        cs_text_puts(why, "the logo cannot be drawn: the file is damaged");
        return false;
    }
    draw_all(&telling, tools, why);
    const struct cs_pdf_wish wish = wish_of(&telling);
    bool good = paper->make(&wish, tell, out, why);
    if (good) {
        name_boxes(document, tools, why);
    }
    free_telling(&telling);
    return good;
}

bool cs_document_pdf(const struct cs_document *document, const struct cs_report_tools *tools,
                     struct cs_text *out, struct cs_text *why)
{
    return cs_glyphs_any(tools, why) && make_paper(document, tools, out, why);
}
