/* The blocks of a document as flowing text. What stands in columns on paper follows each other
 * here, so that edits can't break the layout. */
#include "language/english/report.h"
#include "reports/document/outline.h"
#include "reports/formats/word/writer.h"

/* Word hides bookmarks whose names begin with an underscore. */
#define LISTED "_Contents" /* the text whose sections the contents list */

enum { FIRST_BOOKMARK = 100000 }; /* above those in a template's header */

static int bookmark_of(size_t place)
{
    return FIRST_BOOKMARK + 1 + (int)place;
}

/* ---- Blocks ---- */

static void add_words(struct cs_word *word, struct cs_word_paragraph paragraph,
                      const struct cs_words *words)
{
    cs_word_begin(word, paragraph);
    cs_word_words(word, words);
    cs_word_end(word);
}

/* Its note has a paragraph of its own: else it would get into the contents. */
static void add_heading(struct cs_word *word, size_t place)
{
    const struct cs_block *block = &word->document->blocks[place];
    bool is_section = block->kind == word->listed;
    int bookmark = bookmark_of(place);
    cs_word_begin(word, (struct cs_word_paragraph){.style = is_section ? CS_STYLE_SECTION
                                                                       : CS_STYLE_HEADING});
    if (is_section) {
        cs_text_printf(&word->xml, "<w:bookmarkStart w:id=\"%d\" w:name=\"_Toc%d\"/>", bookmark,
                       bookmark);
    }
    cs_word_run(word, CS_STYLE_NONE, block->words[0].text);
    if (is_section) {
        cs_text_printf(&word->xml, "<w:bookmarkEnd w:id=\"%d\"/>", bookmark);
    }
    cs_word_end(word);
    cs_word_paragraph(word, CS_STYLE_HEADING_NOTE, block->words[0].more);
}

/* One below a heading introduces what follows, and stays with it. */
static void add_text(struct cs_word *word, size_t place)
{
    const struct cs_block *block = &word->document->blocks[place];
    struct cs_words words = block->words[0];
    enum cs_block_kind before = place == 0 ? CS_BLOCK_PART : block[-1].kind;
    enum cs_block_kind after = place + 1 == word->document->count ? CS_BLOCK_PART : block[1].kind;
    bool introduces = (before == CS_BLOCK_SECTION || before == CS_BLOCK_HEADING) &&
                      after != CS_BLOCK_SECTION && after != CS_BLOCK_HEADING &&
                      after != CS_BLOCK_PART && after != CS_BLOCK_TEXT;
    bool is_note = words.ink == CS_INK_FAINT;
    words.ink = is_note ? CS_INK_PLAIN : words.ink;
    if (words.text[0] != '\0' || cs_word_is_given(words.more)) {
        add_words(word,
                  (struct cs_word_paragraph){.style = is_note ? CS_STYLE_NOTE : CS_STYLE_BODY,
                                             .keeps = introduces || after == CS_BLOCK_COMMAND},
                  &words);
    }
}

/* Its style is bold, and a bold style of characters would undo that. */
static void add_answer(struct cs_word *word, struct cs_words words)
{
    enum cs_word_style style = words.ink == CS_INK_BAD ? CS_STYLE_ANSWER_MISSED : CS_STYLE_ANSWER;
    words.ink = CS_INK_PLAIN;
    add_words(word, (struct cs_word_paragraph){.style = style}, &words);
}

static void add_list(struct cs_word *word, const struct cs_block *block)
{
    for (size_t i = 0; i < block->n_words; i++) {
        enum cs_ink ink = block->words[i].ink;
        struct cs_word_paragraph item = {.style = ink == CS_INK_GOOD    ? CS_STYLE_LIST_MET
                                                  : ink == CS_INK_BAD   ? CS_STYLE_LIST_MISSED
                                                  : ink == CS_INK_DOUBT ? CS_STYLE_LIST_OPEN
                                                                        : CS_STYLE_BULLET};
        if (item.style == CS_STYLE_BULLET && word->lacks_bullet) {
            item.list = word->list_base + CS_LIST_BULLET;
        }
        add_words(word, item, &block->words[i]);
    }
}

static void add_advice(struct cs_word *word, const struct cs_block *block)
{
    enum { WORDS = 3 };
    static const enum cs_word_style inks[WORDS] = {CS_STYLE_STRONG, CS_STYLE_ACCENT,
                                                   CS_STYLE_FAINT};
    int list = cs_word_numbered_list(word);
    for (size_t i = 0; i < block->n_words; i++) {
        size_t line = i % WORDS;
        if (line == 0 || block->words[i].text[0] != '\0') {
            bool goes_on = line + 1 < WORDS && i + 1 < block->n_words &&
                           block->words[i + 1].text[0] != '\0';
            cs_word_begin(
                word, (struct cs_word_paragraph){line == 0 ? CS_STYLE_NUMBER : CS_STYLE_CONTINUE,
                                                 goes_on, line == 0 ? list : 0});
            cs_word_run(word, inks[line], block->words[i].text);
            cs_word_end(word);
        }
    }
}

static void add_facts(struct cs_word *word, size_t place)
{
    const struct cs_document *document = word->document;
    size_t heading = place;
    while (heading > 0 && document->blocks[heading].kind == CS_BLOCK_FACTS) {
        heading--;
    }
    bool is_form = cs_begins_form(document, heading);
    cs_word_table(word, &document->blocks[place], is_form,
                  is_form && place + 1 < document->count &&
                      document->blocks[place + 1].kind == CS_BLOCK_FACTS);
}

static void add_block(struct cs_word *word, size_t place)
{
    const struct cs_block *block = &word->document->blocks[place];
    /* A template's styles may have space below a paragraph only. */
    if (word->after_table && word->template->styles != nullptr &&
        (block->kind == CS_BLOCK_TEXT || block->kind == CS_BLOCK_LIST)) {
        cs_word_gap(word);
    }
    switch (block->kind) {
    case CS_BLOCK_PART:
    case CS_BLOCK_COLUMNS:
    case CS_BLOCK_COLUMN:
    case CS_BLOCK_COLUMNS_END:
        break;
    case CS_BLOCK_HEADLINE:
        cs_word_paragraph(word, CS_STYLE_HEADLINE, block->words[0].text);
        cs_word_paragraph(word, CS_STYLE_HEADLINE_TEXT, block->words[0].more);
        break;
    case CS_BLOCK_CHAPTER:
        word->breaks_page = word->breaks_page || place > 0;
        add_heading(word, place);
        break;
    case CS_BLOCK_SECTION:
    case CS_BLOCK_HEADING:
        add_heading(word, place);
        break;
    case CS_BLOCK_ANSWER:
        add_answer(word, block->words[0]);
        break;
    case CS_BLOCK_TEXT:
        add_text(word, place);
        break;
    case CS_BLOCK_LIST:
        add_list(word, block);
        break;
    case CS_BLOCK_TABLE:
    case CS_BLOCK_STEPS:
        cs_word_table(word, block, false, false);
        break;
    case CS_BLOCK_FACTS:
        add_facts(word, place);
        break;
    case CS_BLOCK_ADVICE:
        add_advice(word, block);
        break;
    case CS_BLOCK_PICTURE:
        cs_word_figure(word, block);
        break;
    case CS_BLOCK_COMMAND:
        cs_word_paragraph(word, CS_STYLE_CODE, block->words[0].text);
        break;
    }
}

/* ---- The whole ---- */

static bool is_listed(const struct cs_word *word, const struct cs_block *block)
{
    return block->kind == word->listed && block->depth != CS_DEPTH_SCREEN;
}

/* Only Word knows on which pages the sections begin, and a field that asks to be updated makes it
 * show a warning. So the entries are links without page numbers. */
static void add_contents(struct cs_word *word, size_t from)
{
    const struct cs_document *document = word->document;
    bool is_open = false;
    cs_word_paragraph(word, CS_STYLE_CONTENTS_TITLE, cs_doc_fixed(document, CS_T_CONTENTS));
    for (size_t i = from; i < document->count; i++) {
        if (!is_listed(word, &document->blocks[i])) {
            continue;
        }
        if (is_open) {
            cs_word_end(word);
        }
        cs_word_begin(word, (struct cs_word_paragraph){.style = CS_STYLE_CONTENTS});
        if (!is_open) {
            cs_word_field_begin(word, "TOC \\o \"1-1\" \\n \\h \\z \\b " LISTED);
        }
        is_open = true;
        cs_text_printf(&word->xml, "<w:hyperlink w:anchor=\"_Toc%d\">", bookmark_of(i));
        cs_word_run(word, CS_STYLE_NONE, document->blocks[i].words[0].text);
        cs_text_puts(&word->xml, "</w:hyperlink>");
    }
    if (is_open) {
        cs_word_field_end(word);
        cs_word_end(word);
    }
    cs_text_printf(&word->xml, "<w:bookmarkStart w:id=\"%d\" w:name=\"" LISTED "\"/>",
                   FIRST_BOOKMARK);
}

/* Only the title page ends with a break. Where other parts end depends on fonts and edits, and a
 * break there would leave pages almost empty. */
void cs_word_body(struct cs_word *word)
{
    const struct cs_document *document = word->document;
    const struct cs_doc_outline outline = cs_outline_of(document);
    word->listed = outline.listed;
    cs_word_cover(word, outline.has_headline);
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        bool ends_title_page = document->has_title_page && i == outline.body;
        if (ends_title_page && i == outline.contents) {
            add_contents(word, i);
        }
        if (block->kind == CS_BLOCK_PART) {
            word->breaks_page = word->breaks_page || ends_title_page;
            cs_word_paragraph(word, CS_STYLE_PART, block->words[0].text);
        }
        if (!ends_title_page && i == outline.contents) {
            add_contents(word, i);
        }
        if (block->depth != CS_DEPTH_SCREEN) {
            add_block(word, i);
        }
    }
    word->breaks_page = false;
    if (word->after_table) { /* Word needs a paragraph behind a table; hidden, it begins no page */
        cs_text_puts(&word->xml,
                     "<w:p><w:pPr><w:spacing w:before=\"0\" w:after=\"0\" w:line=\"1\" "
                     "w:lineRule=\"exact\"/><w:rPr><w:vanish/></w:rPr></w:pPr></w:p>\n");
    }
    if (outline.contents != SIZE_MAX) {
        cs_text_printf(&word->xml, "<w:bookmarkEnd w:id=\"%d\"/>", FIRST_BOOKMARK);
    }
}
