/* Word files, and what they take from templates. tests/word/ reads them with another library. */
#include "reports/formats/word/word.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "language/english/report.h"
#include "reports/formats/word/xml.h"
#include "sim/zip/zip.h"

static struct cs_arena *arena;
static struct cs_cover cover;
static struct cs_document document;
static struct cs_text file, why;

static void begin(void)
{
    arena = cs_arena_new((size_t)1 << 30);
    cover = (struct cs_cover){.language = cs_language_find("en")};
    document = (struct cs_document){.arena = arena, .cover = &cover, .title = "Review"};
    cs_doc_section_named(&document, "a", "First");
}

static void end(void)
{
    cs_text_free(&file);
    cs_text_free(&why);
    cs_arena_free(arena);
}

TestSuite(word, .init = begin, .fini = end);

static void write_file(void)
{
    cs_text_free(&file);
    cr_assert(cs_document_word(&document, &file, &why), "%s", why.bytes);
}

/* NULL: the file has none. XML must be well-formed. */
static const char *part(const char *name)
{
    struct cs_zip *zip = cs_zip_open(arena, file.bytes, file.length, 1 << 24);
    struct cs_zip_entry entry = {.name = name};
    cr_assert_not_null(zip);
    bool is_there = cs_zip_read(zip, &entry) == CS_ZIP_READ;
    cs_zip_close(zip);
    cr_assert(!is_there || entry.bytes[0] != '<' ||
                  cs_xml_read(arena, entry.bytes, entry.length, nullptr, &(size_t){SIZE_MAX}) !=
                      nullptr,
              "%s", entry.bytes);
    return is_there ? entry.bytes : nullptr;
}

static int count(const char *name, const char *text)
{
    int found = 0;
    const char *at = part(name);
    cr_assert_not_null(at, "%s", name);
    for (; (at = strstr(at, text)) != nullptr; at++) {
        found++;
    }
    return found;
}

#define TEXT_PART "word/document.xml"

/* The template of the fuzzing corpus, with the first `old` in it replaced. */
static void use_template(const char *old, const char *new)
{
    char *text = CS_NEW_ARRAY(arena, char, 1 << 16);
    FILE *stream = fopen(CS_SOURCE_DIR "/tests/fuzz/corpus/template/german", "rb");
    cr_assert(stream != nullptr && fread(text, 1, (1 << 16) - 1, stream) > 0 &&
              fclose(stream) == 0);
    const char *place = strstr(text, old);
    cr_assert_not_null(place, "%s", old);
    const char *at = cs_arena_printf(arena, "%.*s%s%s", (int)(place - text), text, new,
                                     place + strlen(old));
    struct cs_zip_entry entries[20];
    size_t n = 0;
    for (; *at == '\f'; n++) {
        const char *bytes = strchr(at, '\n') + 1;
        entries[n] = (struct cs_zip_entry){cs_arena_text(arena, at + 1, (size_t)(bytes - at - 2)),
                                           bytes, strcspn(bytes, "\f")};
        at = bytes + entries[n].length;
    }
    struct cs_text archive = {0};
    cs_zip_write(entries, n, &archive);
    cover.word_template_length = archive.length;
    cover.word_template = cs_text_keep(arena, &archive);
}

Test(word, text_stays_text_in_its_direction)
{
    cs_doc_text(&document, CS_INK_PLAIN, "</w:t>&\x1b\xff a שלום 2 עולם, b");
    write_file();
    cr_expect_eq(count(TEXT_PART, ">&#60;/w:t&#62;&#38;&#60;1B&#62;&#60;FF&#62; a <"), 1);
    cr_expect_eq(count(TEXT_PART, "<w:rtl/></w:rPr><w:t xml:space=\"preserve\">שלום 2 עולם<"), 1);
    cr_expect_eq(count(TEXT_PART, "<w:rtl/>"), 1);
}

Test(word, tables_repeat_their_titles_fill_the_width_and_do_not_touch)
{
    static const struct cs_column columns[] = {{"Name", CS_ALIGN_START, 0},
                                               {"Notes", CS_ALIGN_START, 1}};
    for (int i = 0; i < 2; i++) {
        cs_doc_table(&document, nullptr, columns, 2);
        cs_doc_add(&document, cs_arena_printf(arena, "%0*d", 1 + 900 * i, 0), CS_INK_PLAIN, 0);
        cs_doc_add(&document, "Missed", CS_INK_BAD, 0);
    }
    write_file();
    cr_expect_eq(count(TEXT_PART, "<w:cantSplit/><w:tblHeader/>"), 2);
    cr_expect_eq(count(TEXT_PART, "<w:tblW w:w=\"10220\""), 3); /* with the letterhead */
    cr_expect_eq(count(TEXT_PART, "</w:tbl>\n<w:p>"), 3);
    cr_expect_eq(count(TEXT_PART, "\"TableMissed\""), 2);
}

Test(word, equal_bars_are_equally_long_in_any_column)
{
    static const struct cs_column columns[] = {{"A", CS_ALIGN_START, 1}, {"B", CS_ALIGN_START, 3}};
    cs_doc_table(&document, nullptr, columns, 2);
    for (int i = 0; i < 2; i++) {
        cs_doc_add(&document, "5 min", CS_INK_PLAIN, 0);
        cs_doc_set_gauge(&document, &(struct cs_gauge){.kind = CS_GAUGE_BAR, .at = 0.5});
    }
    write_file();
    const char *size = strstr(part(TEXT_PART), "<wp:extent");
    cr_assert_not_null(size);
    cr_expect_eq(count(TEXT_PART, cs_arena_text(arena, size, strcspn(size, ">"))), 2);
}

Test(word, a_subtitle_stays_with_its_rows_and_a_signature_has_room)
{
    static const struct cs_column columns[] = {{"A", CS_ALIGN_START, 1}, {"B", CS_ALIGN_START, 1}};
    cs_doc_table(&document, nullptr, columns, 2);
    for (int row = 0; row < 10; row++) {
        cs_doc_add(&document, "Name", CS_INK_BOLD, 0);
        cs_doc_add(&document, row == 4 ? "" : "Value", CS_INK_PLAIN, 0);
    }
    cs_doc_facts(&document);
    cs_doc_fact(&document, CS_T_CONTENTS, "Signature: ____________________");
    write_file();
    cr_expect_eq(count(TEXT_PART, "<w:keepNext/>"), 2 * 3); /* the rows 0, 4 and 8 */
    cr_expect_eq(count(TEXT_PART, "\"TableForm\""), 1);
}

Test(word, each_list_of_recommendations_counts_from_one)
{
    for (int i = 0; i < 6; i++) {
        if (i % 3 == 0) {
            cs_doc_recommendations(&document);
        }
        cs_doc_add(&document, "Words", CS_INK_PLAIN, 0);
    }
    write_file();
    cr_expect_eq(count(TEXT_PART, "<w:numId w:val=\"6\"/>"), 1);
    cr_expect_eq(count(TEXT_PART, "<w:numId w:val=\"7\"/>"), 1);
    cr_expect_eq(count("word/numbering.xml", "<w:startOverride w:val=\"1\"/>"), 2);
}

Test(word, a_logo_keeps_its_shape_and_a_damaged_one_is_refused)
{
    static const char png[] = "\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\x64\0\0\0\x0a-----CRC-"
                              "\0\0\0\0IEND-CRC";
    cover.logo_type = "image/png";
    cover.logo = png;
    cover.logo_length = sizeof png - 1;
    write_file();
    cr_expect_eq(count(TEXT_PART, "<wp:extent cx=\"1651000\" cy=\"165100\"/>"), 1);
    cover.logo_length -= 12;
    cr_expect_not(cs_document_word(&document, &file, &why));
    cr_expect_str_eq(why.bytes, "the logo cannot be drawn: the file is damaged");
}

Test(word, styles_of_a_template_are_found_by_name)
{
    use_template("", "");
    cs_doc_command(&document, "dir");
    cs_doc_list(&document);
    cs_doc_add(&document, "Item", CS_INK_PLAIN, 0);
    write_file();
    cr_expect_eq(count(TEXT_PART, "<w:pStyle w:val=\"berschrift1\"/>"), 1);
    cr_expect_eq(count("word/styles.xml", "\"heading 1\""), 1);
    cr_expect_gt(count("word/styles.xml", "<w:basedOn w:val=\"Standard\"/>"), 10);
    cr_expect_eq(count("word/styles.xml", "de-DE"), 0);
    /* Its style of characters has the name Code and the id Title. */
    cr_expect_eq(count(TEXT_PART, "<w:pStyle w:val=\"ReportCode\"/>"), 1);
    cr_expect_eq(count(TEXT_PART, "<w:pStyle w:val=\"Title-clustersim\"/>"), 1);
    /* Its List Bullet has no bullet. Our lists follow its number 3, and stand behind all formats.
     */
    cr_expect_eq(count(TEXT_PART, "\"Liste\"/><w:numPr><w:ilvl w:val=\"0\"/><w:numId w:val=\"4\""),
                 1);
    cr_expect_eq(count("word/numbering.xml", "</w:abstractNum><x:num "), 1);
    cr_expect_eq(count("word/numbering.xml", "</w:num><x:numIdMacAtCleanup"), 1);
    cr_expect_eq(count(TEXT_PART, "Old text"), 0);
}

Test(word, the_last_upright_section_gives_page_header_and_footer)
{
    use_template("", "");
    cover.customer = "A & B";
    cover.confidentiality = "Secret";
    write_file();
    cr_expect_eq(count(TEXT_PART, "<w:pgSz w:w=\"11906\" w:h=\"16838\"/><w:pgMar w:top=\"-2000\""),
                 1);
    cr_expect_eq(count(TEXT_PART, "titlePg"), 0, "the cover's margins differ");
    cr_expect_eq(count("word/header1.xml", ">A &amp; B<"), 1);
    cr_expect_eq(count("word/header1.xml", "Old") + count("word/header1.xml", "PlcHdr"), 0);
    cr_expect_eq(count("word/_rels/header1.xml.rels", "\"media/template1.png\""), 1);
    cr_expect_str_eq(part("word/media/template1.png"), "picture\n");
    cr_expect_eq(count("word/footer1.xml", "Söhne") + count("word/footer1.xml", ". Secret<"), 2);
    cr_expect_eq(count("word/footer1.xml", "> PAGE <"), 1, "the template has no page number");
}

Test(word, a_report_as_template_loses_its_customer)
{
    cover.customer = cover.confidentiality = "Earlier";
    write_file();
    cover.word_template_length = file.length;
    cover.word_template = cs_text_keep(arena, &file);
    cover.customer = "Later";
    cover.confidentiality = nullptr;
    write_file();
    cr_expect_eq(count("word/header1.xml", "Later"), 1);
    for (size_t i = 0; i + 7 <= file.length; i++) {
        cr_assert(memcmp(file.bytes + i, "Earlier", 7) != 0);
    }
}

Test(word, unusable_templates_are_named)
{
    static const char *const cases[][3] = {
        {"wordprocessingml.template.main", "spreadsheetml.sheet.main", "an Excel workbook"},
        {"[Content_Types].xml", "mimetype", "an OpenDocument file"},
        {"[Content_Types].xml", "readme", "a ZIP archive of other files"},
        {"schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument",
         "purl.oclc.org/ooxml/officeDocument/relationships/officeDocument", "a Strict Open XML"},
        {"x:left=\"1701\"", "x:left=\"9000\"", "less than 3 inches"},
        {"</x:styles>", "", "damaged"},
        {"<x:styles", "<!DOCTYPE a><x:styles", "damaged"},
        {"../media/logo.png", "lost.png", "damaged"},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        use_template(cases[i][0], cases[i][1]);
        cs_text_free(&why);
        cr_assert_not(cs_word_template_check(cover.word_template, cover.word_template_length, &why),
                      "%s", cases[i][2]);
        cr_expect_not_null(strstr(why.bytes, cases[i][2]), "%s: %s", cases[i][2], why.bytes);
    }
}

Test(word, a_part_that_leads_to_itself_is_copied_once)
{
    use_template("../media/logo.png", "h.xml");
    write_file();
    cr_expect_not_null(part("word/media/template1.xml"));
    cr_expect_null(part("word/media/template2.xml"));
}
