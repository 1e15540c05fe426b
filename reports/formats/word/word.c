/* Puts the parts of a Word file together. */
#include "reports/formats/word/word.h"

#include <stdlib.h>
#include <string.h>

#include "language/markup.h"
#include "reports/formats/word/writer.h"
#include "sim/zip/zip.h"

#define SCHEMAS "http://schemas.openxmlformats.org/"

/* The text is as wide as in a PDF report, for which the pictures are drawn. */
static struct cs_word_page own_page(bool is_letter)
{
    enum { TEXT = 504 * 20 };
    int width = is_letter ? 12240 : 11906;
    return (struct cs_word_page){.width = width,
                                 .height = is_letter ? 15840 : 16838,
                                 .top = 1134,
                                 .right = (width - TEXT) / 2,
                                 .bottom = 1134,
                                 .left = (width - TEXT) / 2,
                                 .header = 624,
                                 .footer = 510};
}

static void relate(struct cs_word *word, struct cs_part *from, const char *type,
                   struct cs_part *part)
{
    if (part != nullptr) {
        (void)cs_part_relate(word->arena, from, (struct cs_relation){.type = type, .part = part});
    }
}

/* A part with what was written last. */
static struct cs_part *finish(struct cs_word *word, const char *name, const char *type)
{
    struct cs_part *part = cs_part_new(word->arena, name, type);
    cs_part_fill(word->arena, part, &word->xml);
    return part;
}

/* Without the version, Word opens the file in compatibility mode. */
static struct cs_part *settings(struct cs_word *word)
{
    const struct cs_word_template *template = word->template;
    cs_text_printf(&word->xml,
                   CS_XML_HEAD "<w:settings xmlns:w=\"" CS_XML_W "\">%s%s%s<w:compat>"
                               "<w:compatSetting w:name=\"compatibilityMode\" "
                               "w:uri=\"http://schemas.microsoft.com/office/word\" w:val=\"15\"/>"
                               "</w:compat></w:settings>",
                   template->fonts != nullptr && template->fonts->relations != nullptr
                       ? "<w:embedTrueTypeFonts/>"
                       : "",
                   template->mirrors_margins ? "<w:mirrorMargins/>" : "",
                   template->has_even ? "<w:evenAndOddHeaders/>" : "");
    return finish(word, "word/settings.xml", CS_WORD_TYPE("settings"));
}

static void add_property(struct cs_word *word, const char *name, const char *text)
{
    if (cs_word_is_given(text)) {
        cs_text_printf(&word->xml, "<%s>", name);
        cs_markup(&word->xml, text);
        cs_text_printf(&word->xml, "</%s>", name);
    }
}

static struct cs_part *properties(struct cs_word *word)
{
    cs_text_puts(&word->xml, CS_XML_HEAD
                 "<cp:coreProperties xmlns:cp=\"" SCHEMAS "package/2006/metadata/core-properties\" "
                 "xmlns:dc=\"http://purl.org/dc/elements/1.1/\" "
                 "xmlns:dcterms=\"http://purl.org/dc/terms/\" "
                 "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">");
    add_property(word, "dc:title", word->document->title);
    add_property(word, "dc:subject", cs_word_place(word));
    add_property(word, "dc:creator", word->cover->author);
    add_property(word, "dc:identifier", word->cover->number);
    add_property(word, "dc:language", cs_word_language(word));
    if (word->cover->day != nullptr) { /* at noon, so that it is the same day in most time zones */
        cs_text_printf(
            &word->xml,
            "<dcterms:created xsi:type=\"dcterms:W3CDTF\">%sT12:00:00Z</dcterms:created>",
            word->cover->day);
    }
    cs_text_puts(&word->xml, "</cp:coreProperties>");
    return finish(word, "docProps/core.xml",
                  "application/vnd.openxmlformats-package.core-properties+xml");
}

static void write_main(struct cs_word *word)
{
    cs_word_add_lists(word);
    cs_word_add_styles(word);
    relate(word, word->main, CS_RELATION("settings"), settings(word));
    relate(word, word->main, CS_RELATION("theme"), word->template->theme);
    relate(word, word->main, CS_RELATION("fontTable"), word->template->fonts);
    const char *section = cs_word_add_edges(word);
    cs_text_puts(&word->xml,
                 CS_XML_HEAD "<w:document xmlns:w=\"" CS_XML_W "\" xmlns:r=\"" CS_XML_R "\" "
                             "xmlns:wp=\"" SCHEMAS "drawingml/2006/wordprocessingDrawing\" "
                             "xmlns:a=\"" SCHEMAS "drawingml/2006/main\" "
                             "xmlns:pic=\"" SCHEMAS "drawingml/2006/picture\"><w:body>\n");
    cs_word_body(word);
    cs_text_printf(&word->xml, "%s</w:body></w:document>", section);
    cs_part_fill(word->arena, word->main, &word->xml);
}

bool cs_document_word(const struct cs_document *document, struct cs_text *out, struct cs_text *why)
{
    const struct cs_cover *cover = document->cover;
    struct cs_arena *arena = cs_arena_new((size_t)1 << 30);
    struct cs_word word = {
        .arena = arena,
        .document = document,
        .cover = cover,
        .template = cover->word_template == nullptr
                        ? CS_NEW(arena, struct cs_word_template)
                        : cs_word_template_read(arena, cover->word_template,
                                                cover->word_template_length, why),
        .main = cs_part_new(arena, "word/document.xml", CS_WORD_TYPE("document.main"))};
    CS_ASSERT(word.template != nullptr);
    word.page = word.template->page.width > 0 ? word.template->page : own_page(cover->is_letter);
    word.width = word.page.width - word.page.left - word.page.right - word.page.gutter;
    word.height = word.page.height - abs(word.page.top) - abs(word.page.bottom);
    bool good = cs_word_add_logo(&word, why);
    if (good) {
        struct cs_part *package = cs_part_new(arena, "", nullptr);
        write_main(&word);
        relate(&word, package, CS_RELATION("officeDocument"), word.main);
        relate(&word, package, CS_CORE_PROPERTIES, properties(&word));
        relate(&word, package, CS_RELATION("custom-properties"), word.template->properties);
        cs_package_write(arena, package, out);
    }
    cs_arena_free(arena);
    return good;
}

/* An encrypted one is a compound file. */
bool cs_word_is_edited(const char *bytes, size_t length)
{
    return length >= 4 && !cs_zip_is_ours(bytes, length) &&
           (memcmp(bytes, "PK\3\4", 4) == 0 || memcmp(bytes, "\xD0\xCF\x11\xE0", 4) == 0);
}
