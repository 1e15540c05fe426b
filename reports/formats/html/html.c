/* A report as one HTML file that needs nothing else: what it looks like is page.css. It says all
 * without scripts; a Content-Security-Policy lets in the style sheets and scripts of this folder by
 * their digests, and nothing else. */
#include <string.h>

#include "language/english/report.h"
#include "language/markup.h"
#include "reports/document/outline.h"
#include "reports/formats/format.h"
#include "reports/formats/html/blocks.h"
#include "reports/formats/html/data.h"
#include "reports/formats/html/parts.h"
#include "reports/formats/number.h"
#include "reports/pictures/svg.h"
#include "reports/run/pages.h"

static bool is_script(const struct cs_html_part *part)
{
    return strcmp(part->name + strlen(part->name) - 3, ".js") == 0;
}

/* Pages of runs have a timeline, all others wide tables, and no scripts. */
static bool is_due(const struct cs_html_part *part, const struct cs_document *document)
{
    bool of_run = document->report != nullptr;
    bool is_wide = strcmp(part->name, "wide.css") == 0;
    bool of_timeline = is_script(part) || strcmp(part->name, "timeline.css") == 0;
    return of_run ? !is_wide : !of_timeline;
}

/* ---- The head ---- */

static void allow(struct cs_text *out, const struct cs_document *document, const char *directive,
                  bool scripts)
{
    bool any = false;
    cs_text_puts(out, directive);
    for (const struct cs_html_part *part = cs_html_parts; part->name != nullptr; part++) {
        if (is_script(part) == scripts && is_due(part, document)) {
            cs_text_puts(out, " 'sha256-");
            cs_markup_base64(out, part->sha256, sizeof part->sha256);
            cs_text_puts(out, "'");
            any = true;
        }
    }
    cs_text_puts(out, any ? "; " : " 'none'; ");
}

static void add_parts(struct cs_text *out, const struct cs_document *document, bool scripts)
{
    const char *name = scripts ? "script" : "style";
    for (const struct cs_html_part *part = cs_html_parts; part->name != nullptr; part++) {
        if (is_script(part) == scripts && is_due(part, document)) {
            cs_text_printf(out, "<%s>", name);
            cs_text_add(out, (const char *)part->bytes, part->length);
            cs_text_printf(out, "</%s>\n", name);
        }
    }
}

static void write_head(struct cs_text *out, const struct cs_document *document)
{
    cs_text_puts(out, "<!DOCTYPE html>\n<html");
    cs_markup_attribute(out, "lang", document->cover->language->code);
    cs_text_puts(out,
                 ">\n<head>\n<meta charset=\"utf-8\">\n"
                 "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; ");
    allow(out, document, "style-src", false);
    allow(out, document, "script-src", true);
    cs_text_puts(out, "img-src data:; base-uri 'none'; form-action 'none'\">\n"
                      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                      "<meta name=\"color-scheme\" content=\"light dark\">\n"
                      "<meta name=\"referrer\" content=\"no-referrer\">\n<title>");
    cs_markup(out, document->title);
    cs_text_puts(out, "</title>\n");
    add_parts(out, document, false);
    cs_text_puts(out, "</head>\n");
}

/* ---- Who it is for, and from whom ---- */

static bool is_said(const char *text)
{
    return text != nullptr && text[0] != '\0';
}

/* Two texts below each other, of which one may be missing. */
static void put_pair(struct cs_text *out, const char *first, const char *second)
{
    if (!is_said(first) && !is_said(second)) {
        return;
    }
    cs_text_puts(out, "<p>");
    if (is_said(first)) {
        cs_text_puts(out, "<strong>");
        cs_markup_text(out, first);
        cs_text_puts(out, "</strong>");
    }
    if (is_said(second)) {
        cs_text_puts(out, is_said(first) ? " <span>" : "<span>");
        cs_markup_text(out, second);
        cs_text_puts(out, "</span>");
    }
    cs_text_puts(out, "</p>\n");
}

/* The logo or the author stands first. The title is here where a verdict is the page's heading. */
static void write_letterhead(struct cs_text *out, const struct cs_document *document,
                             bool has_headline)
{
    const struct cs_cover *cover = document->cover;
    const char *title = has_headline ? document->title : nullptr;
    cs_text_puts(out, "<header class=\"letterhead\">\n<div class=\"sender\">");
    if (cover->logo != nullptr) {
        /* Scripts of an SVG do not run in an image. */
        cs_text_puts(out, "<img class=\"logo\"");
        cs_markup_attribute(out, "alt", is_said(cover->author) ? cover->author : "");
        cs_text_printf(out, " src=\"data:%s;base64,", cover->logo_type);
        cs_markup_base64(out, (const unsigned char *)cover->logo, cover->logo_length);
        cs_text_puts(out, "\">");
    } else if (is_said(cover->author)) {
        cs_markup_text(out, cover->author);
    } else if (title != nullptr) {
        cs_markup_text(out, title);
        title = nullptr;
    }
    cs_text_puts(out, "</div>\n");
    put_pair(out, cover->customer, cover->site);
    put_pair(out, title, cover->confidentiality);
    put_pair(out, cover->date,
             cs_with_report_number(document, cover->logo != nullptr ? cover->author : nullptr));
    cs_text_puts(out, "</header>\n");
}

/* ---- Parts, columns and sections ---- */

/* What is open while blocks are written. */
struct page {
    struct cs_text *out;
    const struct cs_document *document;
    size_t contents; /* the block that the contents stand in front of; SIZE_MAX: there are none */
    bool in_section, in_columns;
    bool has_sections; /* in its columns; or these stand in a section */
};

static bool is_appendix(const struct cs_block *block)
{
    return block->kind == CS_BLOCK_PART && block->words[0].text[0] != '\0';
}

/* The contents never stand before the verdict: they begin the appendix, of which they are, or
 * follow the first section. */
static size_t find_contents(const struct cs_document *document)
{
    enum { FEWEST = 3 };
    size_t sections = 0;
    size_t second = SIZE_MAX;
    if (document->has_title_page) {
        return cs_outline_of(document).contents;
    }
    const bool has_chapters = cs_outline_of(document).listed == CS_BLOCK_CHAPTER;
    for (size_t i = 0; i < document->count; i++) {
        if (has_chapters && i > 0 && document->blocks[i].kind == CS_BLOCK_PART) {
            return i;
        }
        if (is_appendix(&document->blocks[i])) {
            return i + 1;
        }
        sections += document->blocks[i].kind == CS_BLOCK_SECTION;
        second = sections == 2 && second == SIZE_MAX ? i : second;
    }
    return sections < FEWEST ? SIZE_MAX : second;
}

static void write_contents(struct page *page)
{
    const struct cs_document *document = page->document;
    struct cs_text *out = page->out;
    size_t first = document->has_title_page || is_appendix(&document->blocks[page->contents - 1])
                       ? page->contents
                       : 0;
    const enum cs_block_kind listed = cs_outline_of(document).listed;
    cs_text_printf(out, "<nav class=\"contents\" aria-label=\"%s\">\n<ul>\n",
                   cs_doc_fixed(document, CS_T_CONTENTS));
    for (size_t i = first; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (block->kind == listed) {
            cs_text_printf(out, "<li><a href=\"#%s\">", block->id);
            cs_markup(out, block->words[0].text);
            cs_text_puts(out, "</a></li>\n");
        }
    }
    cs_text_puts(out, "</ul>\n</nav>\n");
}

static void end_section(struct page *page)
{
    cs_text_puts(page->out, page->in_section ? "</section>\n" : "");
    page->in_section = false;
}

static void begin_section(struct page *page, const struct cs_block *block)
{
    end_section(page);
    cs_text_printf(page->out, "<section id=\"%s\">\n<h2 id=\"%s-title\">", block->id, block->id);
    cs_html_words(page->out, &block->words[0]);
    cs_text_puts(page->out, "</h2>\n");
    page->in_section = true;
}

static void begin_columns(struct page *page, const struct cs_block *block)
{
    enum { STEP = 5 }; /* of page.css's classes */
    const struct cs_block *next = block;
    while (next->kind != CS_BLOCK_COLUMNS_END && next->kind != CS_BLOCK_SECTION) {
        next++;
    }
    page->has_sections = next->kind == CS_BLOCK_SECTION;
    if (page->has_sections) {
        end_section(page);
    }
    cs_text_printf(page->out, "<div class=\"columns\">\n<div class=\"share-%u\">\n",
                   (block->share + STEP / 2) / STEP * STEP);
    page->in_columns = true;
}

static void end_column(struct page *page, const char *next)
{
    if (page->has_sections) {
        end_section(page);
    }
    cs_text_puts(page->out, next);
}

static void write_headline(struct page *page, const struct cs_words *words)
{
    cs_text_puts(page->out, "<hgroup>\n<h1>");
    cs_markup_text(page->out, words->text);
    cs_text_puts(page->out, "</h1>\n");
    if (is_said(words->more)) {
        cs_text_puts(page->out, "<p class=\"lead\">");
        cs_markup_text(page->out, words->more);
        cs_text_puts(page->out, "</p>\n");
    }
    cs_text_puts(page->out, "</hgroup>\n");
}

static void begin_part(struct page *page, const struct cs_block *block)
{
    end_section(page);
    bool is_first = block == page->document->blocks && !page->document->has_title_page;
    cs_text_puts(page->out, is_first ? "" : "</div>\n");
    if (is_appendix(block)) {
        cs_text_puts(page->out, "<div class=\"part appendix\">\n<h2 class=\"part-title\">");
        cs_html_words(page->out, &block->words[0]);
        cs_text_puts(page->out, "</h2>\n");
    } else {
        const bool is_chapter = block + 1 < page->document->blocks + page->document->count &&
                                block[1].kind == CS_BLOCK_CHAPTER;
        cs_text_printf(page->out, "<div class=\"part%s\">\n", is_chapter ? " own-page" : "");
    }
}

static void write_block(struct page *page, const struct cs_block *block)
{
    switch (block->kind) {
    case CS_BLOCK_PART:
        begin_part(page, block);
        break;
    case CS_BLOCK_CHAPTER:
        cs_text_printf(page->out, "<p class=\"chapter\" id=\"%s\">", block->id);
        cs_markup_text(page->out, block->words[0].text);
        cs_text_puts(page->out, "</p>\n");
        break;
    case CS_BLOCK_HEADLINE:
        write_headline(page, &block->words[0]);
        break;
    case CS_BLOCK_SECTION:
        begin_section(page, block);
        break;
    case CS_BLOCK_COLUMNS:
        begin_columns(page, block);
        break;
    case CS_BLOCK_COLUMN:
        end_column(page, "</div>\n<div>\n");
        break;
    case CS_BLOCK_COLUMNS_END:
        end_column(page, "</div>\n</div>\n");
        page->in_columns = false;
        break;
    case CS_BLOCK_HEADING:
    case CS_BLOCK_ANSWER:
    case CS_BLOCK_TEXT:
    case CS_BLOCK_LIST:
    case CS_BLOCK_TABLE:
    case CS_BLOCK_FACTS:
    case CS_BLOCK_STEPS:
    case CS_BLOCK_ADVICE:
    case CS_BLOCK_PICTURE:
    case CS_BLOCK_COMMAND:
        cs_html_block(page->out, page->document, block, page->in_columns);
    }
}

/* ---- The page ---- */

/* A document that does not begin with its verdict begins with its title. */
static void write_main(struct cs_text *out, const struct cs_document *document, bool has_headline)
{
    struct page page = {.out = out, .document = document, .contents = find_contents(document)};
    bool has_parts = document->count > 0 && document->blocks[0].kind == CS_BLOCK_PART;
    cs_text_puts(out, "<main id=\"report\">\n");
    if (!has_headline) {
        const struct cs_words title = {.text = document->title,
                                       .more = cs_doc_fixed(document, CS_T_SIMULATED)};
        write_headline(&page, &title);
    }
    if (document->has_title_page) {
        cs_text_puts(out, "<div class=\"front\">\n");
    } else if (!has_parts) {
        cs_text_puts(out, "<div class=\"part\">\n");
    }
    for (size_t i = 0; i < document->count; i++) {
        if (i == page.contents) {
            end_section(&page);
            write_contents(&page);
        }
        write_block(&page, &document->blocks[i]);
    }
    end_section(&page);
    cs_text_puts(out, "</div>\n</main>\n");
}

/* What the timeline's script draws; browsers do not run it. */
static void write_data(struct cs_text *out, const struct cs_report *report)
{
    cs_text_puts(out, "<script type=\"application/json\" id=\"timeline-data\">");
    cs_html_timeline_data(out, report->story, cs_lanes_make(report->story, report->outages),
                          report->cover->language, cs_doc_fault_time(report));
    cs_text_puts(out, "</script>\n");
}

/* Stands below the page, and on paper below each. */
static void write_footer(struct cs_text *out, const struct cs_document *document)
{
    const struct cs_cover *cover = document->cover;
    cs_text_puts(out, "<footer class=\"every-page\"><p>");
    const char *marks = cs_with_report_number(document, cover->confidentiality);
    cs_markup(out, marks);
    cs_text_puts(out, is_said(marks) ? " · " : "");
    cs_markup(out, cs_cover_note(document->arena, cover));
    cs_text_puts(out, "</p></footer>\n");
}

void cs_document_html(const struct cs_document *document, struct cs_text *out)
{
    const struct cs_report *report = document->report;
    bool has_headline = cs_outline_of(document).has_headline;
    write_head(out, document);
    cs_text_printf(out, "<body>\n<a class=\"skip\" href=\"#report\">%s</a>\n",
                   cs_doc_fixed(document, CS_T_SKIP));
    write_letterhead(out, document, has_headline);
    write_main(out, document, has_headline);
    write_footer(out, document);
    if (report != nullptr &&
        report->n_others == 0) { /* a comparison's numbers are of several traces */
        write_data(out, report);
    }
    add_parts(out, document, true);
    cs_text_puts(out, "</body>\n</html>\n");
}
