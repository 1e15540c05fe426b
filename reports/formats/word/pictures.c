/* Pictures in the text, figures, and the logo. */
#include <string.h>

#include "language/english/cover.h"
#include "language/markup.h"
#include "reports/formats/block_svg.h"
#include "reports/formats/word/writer.h"

#define DRAWING "http://schemas.openxmlformats.org/drawingml/2006/"

enum {
    EMU = 635,           /* in a twentieth of a point */
    FIRST_ID = 100000,   /* above those that Word gives the pictures of a template's header */
    AROUND_FIGURE = 1500 /* room on its page for a heading and the caption */
};

static const char *add_media(struct cs_word *word, const char *extension, const char *type,
                             const char *bytes, size_t length)
{
    struct cs_part *part = cs_part_new(word->arena,
                                       cs_arena_printf(word->arena, "word/media/image%u.%s",
                                                       word->main->n_relations + 1, extension),
                                       type);
    part->bytes = bytes;
    part->length = length;
    return cs_part_relate(word->arena, word->main,
                          (struct cs_relation){.type = CS_RELATION("image"), .part = part});
}

struct cs_word_picture cs_word_add_emf(struct cs_word *word, const struct cs_emf *emf)
{
    return (struct cs_word_picture){
        .id = add_media(word, "emf", "image/x-emf", emf->bytes, emf->length),
        .width = emf->width,
        .height = emf->height};
}

static void add_fill(struct cs_text *out, struct cs_word_picture picture)
{
    cs_text_printf(out, "<pic:blipFill><a:blip r:embed=\"%s\">", picture.id);
    if (picture.svg_id != nullptr) { /* Word 2016 and later show this in place of the other */
        cs_text_printf(out,
                       "<a:extLst><a:ext uri=\"{96DAC541-7B7A-43D3-8B79-37D633B846F1}\">"
                       "<asvg:svgBlip xmlns:asvg=\"http://schemas.microsoft.com/office/drawing/"
                       "2016/SVG/main\" r:embed=\"%s\"/></a:ext></a:extLst>",
                       picture.svg_id);
    }
    cs_text_puts(out, "</a:blip><a:stretch><a:fillRect/></a:stretch></pic:blipFill>");
}

void cs_word_picture(struct cs_word *word, struct cs_word_picture picture, const char *shows,
                     int most_width, int most_height)
{
    int64_t width = picture.width < 1 ? 1 : picture.width;
    int64_t height = picture.height < 1 ? 1 : picture.height;
    if (width > most_width) {
        height = (height * most_width + width - 1) / width;
        width = most_width;
    }
    if (height > most_height) {
        width = (width * most_height + height - 1) / height;
        height = most_height;
    }
    const char *size = cs_arena_printf(word->arena, "cx=\"%d\" cy=\"%d\"", (int)width * EMU,
                                       (int)height * EMU);
    int number = ++word->n_pictures;
    cs_text_printf(&word->xml,
                   "<w:r><w:drawing><wp:inline distT=\"0\" distB=\"0\" distL=\"0\" distR=\"0\">"
                   "<wp:extent %s/><wp:docPr id=\"%d\" name=\"Picture %d\"",
                   size, FIRST_ID + number, number);
    cs_markup_attribute(&word->xml, "descr", shows);
    cs_text_printf(&word->xml,
                   "/><wp:cNvGraphicFramePr><a:graphicFrameLocks noChangeAspect=\"1\"/>"
                   "</wp:cNvGraphicFramePr><a:graphic><a:graphicData uri=\"" DRAWING "picture\">"
                   "<pic:pic><pic:nvPicPr><pic:cNvPr id=\"%d\" name=\"Picture %d\"/><pic:cNvPicPr/>"
                   "</pic:nvPicPr>",
                   FIRST_ID + number, number);
    add_fill(&word->xml, picture);
    cs_text_printf(&word->xml,
                   "<pic:spPr><a:xfrm><a:off x=\"0\" y=\"0\"/><a:ext %s/></a:xfrm><a:prstGeom "
                   "prst=\"rect\"><a:avLst/></a:prstGeom></pic:spPr></pic:pic></a:graphicData>"
                   "</a:graphic></wp:inline></w:drawing></w:r>",
                   size);
}

/* ---- Figures ---- */

static void add_caption(struct cs_word *word, const char *shows)
{
    const char *figure = cs_doc_fixed(word->document, CS_T_FIGURE_WORD);
    cs_word_begin(word, (struct cs_word_paragraph){.style = CS_STYLE_CAPTION});
    cs_word_run(word, CS_STYLE_NONE, cs_arena_printf(word->arena, "%s" CS_BOUND_BLANK, figure));
    cs_word_field(word, cs_arena_printf(word->arena, "SEQ %s \\* ARABIC", figure),
                  cs_arena_printf(word->arena, "%d", ++word->n_figures));
    cs_word_run(word, CS_STYLE_NONE, cs_arena_printf(word->arena, ". %s", shows));
    cs_word_end(word);
}

/* The pictures of a summary are explained by their headings. */
void cs_word_figure(struct cs_word *word, const struct cs_block *block)
{
    int height = word->height - AROUND_FIGURE;
    const struct cs_emf_list emfs = cs_block_emfs(word->document, block, word->width, height);
    bool has_caption = !cs_is_brief_picture(block);
    for (size_t i = 0; i < emfs.count; i++) {
        cs_word_begin(word,
                      (struct cs_word_paragraph){.style = CS_STYLE_FIGURE,
                                                 .keeps = has_caption && i + 1 == emfs.count});
        cs_word_picture(word, cs_word_add_emf(word, &emfs.list[i]), block->words[0].text,
                        word->width, height);
        cs_word_end(word);
    }
    if (emfs.count > 0 && has_caption) {
        add_caption(word, block->words[0].text);
    }
}

/* ---- The logo ---- */

static uint32_t big_endian(const char *bytes, size_t count)
{
    uint32_t number = 0;
    for (size_t i = 0; i < count; i++) {
        number = number << 8 | (unsigned char)bytes[i];
    }
    return number;
}

/* These find the width and height in pixels, unless the file is cut off or has none. */
static void measure_png(const char *bytes, size_t length, uint32_t size[2])
{
    enum { SIGNATURE = 8, FRAME = 12 /* of a chunk: length, type and checksum */ };
    if (length < 24 || memcmp(bytes + 12, "IHDR", 4) != 0) {
        return;
    }
    for (uint64_t at = SIGNATURE; at + FRAME <= length;
         at += FRAME + (uint64_t)big_endian(bytes + at, 4)) {
        if (memcmp(bytes + at + 4, "IEND", 4) == 0) {
            size[0] = big_endian(bytes + 16, 4);
            size[1] = big_endian(bytes + 20, 4);
        }
    }
}

static void measure_jpeg(const char *bytes, size_t length, uint32_t size[2])
{
    size_t at = 2;
    while (at + 9 <= length && (unsigned char)bytes[at] == 0xFF) {
        unsigned marker = (unsigned char)bytes[at + 1];
        /* Those that begin a frame; the three others name tables and an extension. */
        if ((marker & 0xF0) == 0xC0 && marker != 0xC4 && marker != 0xC8 && marker != 0xCC) {
            size[0] = big_endian(bytes + at + 7, 2);
            size[1] = big_endian(bytes + at + 5, 2);
            return;
        }
        at += marker == 0xFF ? 1 : 2 + big_endian(bytes + at + 2, 2);
    }
}

static void add_svg_logo(struct cs_word *word, struct cs_text *why)
{
    const struct cs_cover *cover = word->cover;
    struct cs_emf emf;
    bool is_whole = true;
    if (!cs_emf_from_svg(word->arena, cover->logo, cover->logo_length, 0.75, &emf, &is_whole)) {
        return;
    }
    word->logo = cs_word_add_emf(word, &emf);
    word->logo.svg_id = add_media(word, "svg", cover->logo_type, cover->logo, cover->logo_length);
    if (!is_whole) {
        cs_text_puts(why, "with a logo that may lack gradients, images or effects, except in Word "
                          "2016 and later: a PNG file looks the same everywhere");
    }
}

static void add_pixel_logo(struct cs_word *word)
{
    const struct cs_cover *cover = word->cover;
    bool is_png = strcmp(cover->logo_type, "image/png") == 0;
    uint32_t size[2] = {0, 0};
    (is_png ? measure_png : measure_jpeg)(cover->logo, cover->logo_length, size);
    word->logo = (struct cs_word_picture){.id = add_media(word, is_png ? "png" : "jpeg",
                                                          cover->logo_type, cover->logo,
                                                          cover->logo_length),
                                          .width = (int)(size[0] & INT32_MAX),
                                          .height = (int)(size[1] & INT32_MAX)};
}

bool cs_word_add_logo(struct cs_word *word, struct cs_text *why)
{
    enum { LARGE = 20000 };
    if (word->cover->logo == nullptr) {
        return true;
    }
    bool is_svg = strcmp(word->cover->logo_type, "image/svg+xml") == 0;
    struct cs_word_picture *logo = &word->logo;
    if (is_svg) {
        add_svg_logo(word, why);
    } else {
        add_pixel_logo(word);
    }
    if (logo->width <= 0 || logo->height <= 0) {
        cs_text_free(why);
        cs_text_puts(why, "the logo cannot be drawn: the file is damaged");
        return false;
    }
    /* Only its shape counts: it fills the room that it gets. */
    int64_t longer = logo->width > logo->height ? logo->width : logo->height;
    logo->width = (int)((int64_t)logo->width * LARGE / longer);
    logo->height = (int)((int64_t)logo->height * LARGE / longer);
    return true;
}
