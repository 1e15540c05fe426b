/* Paragraphs, runs of text, links and fields. */
#include <string.h>

#include "language/markup.h"
#include "reports/formats/word/writer.h"
#include "reports/pictures/lettering.h"
#include "reports/run/report.h"

void cs_word_begin(struct cs_word *word, struct cs_word_paragraph paragraph)
{
    cs_text_printf(&word->xml, "<w:p><w:pPr><w:pStyle w:val=\"%s\"/>%s%s",
                   word->style_ids[paragraph.style], paragraph.keeps ? "<w:keepNext/>" : "",
                   word->breaks_page ? "<w:pageBreakBefore/>" : "");
    if (paragraph.list > 0) {
        cs_text_printf(&word->xml,
                       "<w:numPr><w:ilvl w:val=\"0\"/><w:numId w:val=\"%d\"/></w:numPr>",
                       paragraph.list);
    }
    cs_text_puts(&word->xml, "</w:pPr>");
    word->breaks_page = false;
    word->after_table = false;
}

void cs_word_end(struct cs_word *word)
{
    cs_text_puts(&word->xml, "</w:p>\n");
}

void cs_word_gap(struct cs_word *word)
{
    cs_word_begin(word, (struct cs_word_paragraph){.style = CS_STYLE_GAP});
    cs_word_end(word);
}

void cs_word_paragraph(struct cs_word *word, enum cs_word_style style, const char *text)
{
    if (cs_word_is_given(text)) {
        cs_word_begin(word, (struct cs_word_paragraph){.style = style});
        cs_word_run(word, CS_STYLE_NONE, text);
        cs_word_end(word);
    }
}

/* ---- Runs ---- */

/* Whether UTF-8 begins with U+0590 to U+08FF, U+FB1D to U+FDFF or U+FE70 to U+FEFC. */
static bool is_right_to_left(const char *text)
{
    static const char *const ranges[][2] = {
        {"\xD6\x90", "\xE0\xA4"}, {"\xEF\xAC\x9D", "\xEF\xB8"}, {"\xEF\xB9\xB0", "\xEF\xBB\xBD"}};
    bool is = false;
    for (size_t i = 0; i < CS_LEN(ranges) && (unsigned char)text[0] >= 0xD6; i++) {
        is = is || (strcmp(text, ranges[i][0]) >= 0 && strcmp(text, ranges[i][1]) < 0);
    }
    return is;
}

/* The bytes of the first stretch in one direction. Word orders Hebrew and Arabic words correctly
 * only in runs that are marked, with the blanks and digits between them. */
static size_t stretch_length(const char *text)
{
    size_t end = 0;
    if (!is_right_to_left(text)) {
        while (text[end] != '\0' && !is_right_to_left(text + end)) {
            end++;
        }
        return end;
    }
    for (size_t at = 0; text[at] != '\0';) {
        if (is_right_to_left(text + at)) {
            end = at += cs_utf8_length(text + at, 4);
        } else if (text[at] >= ' ' && text[at] <= '@') {
            at++;
        } else {
            break;
        }
    }
    return end;
}

void cs_word_run(struct cs_word *word, enum cs_word_style style, const char *text)
{
    struct cs_text clean = {0};
    cs_paper_clean_for_file(&clean, text == nullptr ? "" : text);
    for (size_t at = 0, length = 0; at < clean.length; at += length) {
        bool turns = is_right_to_left(clean.bytes + at);
        length = stretch_length(clean.bytes + at);
        cs_text_puts(&word->xml, "<w:r>");
        if (style != CS_STYLE_NONE) {
            cs_text_printf(&word->xml, "<w:rPr><w:rStyle w:val=\"%s\"/>%s</w:rPr>",
                           word->style_ids[style], turns ? "<w:rtl/>" : "");
        } else if (turns) {
            cs_text_puts(&word->xml, "<w:rPr><w:rtl/></w:rPr>");
        }
        cs_text_puts(&word->xml, "<w:t xml:space=\"preserve\">");
        cs_xml_escape(&word->xml, clean.bytes + at, length);
        cs_text_puts(&word->xml, "</w:t></w:r>");
    }
    cs_text_free(&clean);
}

void cs_word_words(struct cs_word *word, const struct cs_words *words)
{
    static const enum cs_word_style inks[CS_INKS] = {
        [CS_INK_PLAIN] = CS_STYLE_NONE, [CS_INK_BOLD] = CS_STYLE_STRONG,
        [CS_INK_GOOD] = CS_STYLE_MET,   [CS_INK_BAD] = CS_STYLE_MISSED,
        [CS_INK_DOUBT] = CS_STYLE_OPEN, [CS_INK_FAINT] = CS_STYLE_FAINT};
    const char *link = words->link != nullptr        ? words->link
                       : cs_doc_is_page(words->text) ? words->text
                                                     : nullptr;
    /* Word refuses a file with an address that is no URI. */
    const char *allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                          "-._~:/?#@!$&'()*+,;=%";
    if (link == nullptr || link[strspn(link, allowed)] != '\0') {
        cs_word_run(word, inks[words->ink], words->text);
    } else {
        const struct cs_relation relation = {.type = CS_RELATION("hyperlink"), .address = link};
        cs_text_printf(&word->xml, "<w:hyperlink r:id=\"%s\">",
                       cs_part_relate(word->arena, word->main, relation));
        cs_word_run(word, CS_STYLE_LINK, words->text);
        cs_text_puts(&word->xml, "</w:hyperlink>");
    }
    if (cs_word_is_given(words->more)) {
        cs_word_run(
            word, CS_STYLE_FAINT,
            cs_arena_printf(word->arena, "%s%s", words->text[0] == '\0' ? "" : " ", words->more));
    }
}

/* ---- Fields ---- */

void cs_word_field_begin(struct cs_word *word, const char *instruction)
{
    cs_text_printf(&word->xml,
                   "<w:r><w:fldChar w:fldCharType=\"begin\"/></w:r><w:r><w:instrText "
                   "xml:space=\"preserve\"> %s </w:instrText></w:r><w:r><w:fldChar "
                   "w:fldCharType=\"separate\"/></w:r>",
                   instruction);
}

void cs_word_field_end(struct cs_word *word)
{
    cs_text_puts(&word->xml, "<w:r><w:fldChar w:fldCharType=\"end\"/></w:r>");
}

void cs_word_field(struct cs_word *word, const char *instruction, const char *text)
{
    cs_word_field_begin(word, instruction);
    cs_word_run(word, CS_STYLE_NONE, text);
    cs_word_field_end(word);
}

/* ---- Widths ---- */

/* Arial's letters and digits are about 0.88 times as wide as those of DejaVu Sans, which are known.
 * A template's font may be wider. */
int cs_word_text_width(const struct cs_word *word, const char *text, int points, bool is_bold)
{
    enum { LONGEST = 2000 }; /* bytes: far more than a line */
    struct cs_text clean = {0};
    cs_text_add(&clean, "", 0);
    cs_paper_clean_for_file(&clean, text == nullptr ? "" : text);
    int tenths = clean.length > LONGEST
                     ? LONGEST * points * CS_PIXEL / 2
                     : cs_letters_width(&(struct cs_lettering){points, is_bold}, clean.bytes);
    cs_text_free(&clean);
    return tenths * 2 * (word->template->styles == nullptr ? 92 : 100) / 100;
}
