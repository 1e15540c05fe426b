#include "reports/formats/html/blocks.h"

#include <string.h>

#include "language/english/timeline.h"
#include "language/markup.h"
#include "reports/formats/block_svg.h"
#include "reports/pictures/picture.h"
#include "reports/pictures/svg.h"

/* ---- Texts ---- */

const char *cs_html_ink(enum cs_ink ink)
{
    static const char *const names[CS_INKS] = {[CS_INK_PLAIN] = "",      [CS_INK_BOLD] = "bold",
                                               [CS_INK_GOOD] = "good",   [CS_INK_BAD] = "bad",
                                               [CS_INK_DOUBT] = "doubt", [CS_INK_FAINT] = "faint"};
    return names[ink];
}

void cs_html_words(struct cs_text *out, const struct cs_words *words)
{
    if (words->link != nullptr) {
        cs_text_puts(out, "<a");
        cs_markup_attribute(out, "href", words->link);
        cs_text_puts(out, ">");
    }
    cs_markup_text(out, words->text);
    cs_text_puts(out, words->link != nullptr ? "</a>" : "");
    if (words->more != nullptr && words->more[0] != '\0') {
        bool goes_on = strchr(",.;:)", words->more[0]) != nullptr;
        cs_text_printf(out, "%s<span class=\"note\">", goes_on ? "" : " ");
        cs_markup_text(out, words->more);
        cs_text_puts(out, "</span>");
    }
}

void cs_html_element(struct cs_text *out, const char *name, const char *class,
                     const struct cs_words *words)
{
    const char *ink = cs_html_ink(words->ink);
    cs_text_printf(out, "<%s", name);
    if (class[0] != '\0' || ink[0] != '\0') {
        bool both = class[0] != '\0' && ink[0] != '\0';
        cs_text_printf(out, " class=\"%s%s%s\"", class, both ? " " : "", ink);
    }
    cs_markup_seq(out, words->seq);
    cs_text_puts(out, ">");
    cs_html_words(out, words);
    cs_text_printf(out, "</%s>", name);
}

/* ---- Lists ---- */

static void write_list(struct cs_text *out, const struct cs_block *block)
{
    cs_text_puts(out, "<ul>\n");
    for (size_t i = 0; i < block->n_words; i++) {
        cs_html_element(out, "li", "", &block->words[i]);
        cs_text_puts(out, "\n");
    }
    cs_text_puts(out, "</ul>\n");
}

static void write_facts(struct cs_text *out, const struct cs_block *block)
{
    cs_text_puts(out, "<dl class=\"facts\">\n");
    for (size_t i = 0; i + 1 < block->n_words; i += 2) {
        const struct cs_words *words = &block->words[i];
        if (i == 0 || words[0].text[0] != '\0') { /* or it goes on with the fact above it */
            cs_text_puts(out, "<div><dt>");
            cs_markup(out, words[0].text);
            cs_text_puts(out, "</dt>");
        }
        cs_text_puts(out, words[1].is_command ? "<dd>" : "");
        cs_html_element(out, words[1].is_command ? "pre" : "dd", "", &words[1]);
        cs_text_puts(out, words[1].is_command ? "</dd>" : "");
        if (i + 3 >= block->n_words || words[2].text[0] != '\0') {
            cs_text_puts(out, "</div>\n");
        }
    }
    cs_text_puts(out, "</dl>\n");
}

static void write_steps(struct cs_text *out, const struct cs_block *block)
{
    cs_text_puts(out, "<ol class=\"steps\">\n");
    for (size_t i = 0; i + 1 < block->n_words; i += 2) {
        cs_text_puts(out, "<li>");
        cs_html_element(out, "span", "when", &block->words[i]);
        cs_text_puts(out, " ");
        cs_html_element(out, "span", "what", &block->words[i + 1]);
        cs_text_puts(out, "</li>\n");
    }
    cs_text_puts(out, "</ol>\n");
}

static void write_advice(struct cs_text *out, const struct cs_block *block, bool in_column)
{
    static const char *const classes[] = {"do", "effect", "know"};
    cs_text_printf(out, "<ol class=\"advice%s\">\n", in_column ? "" : " beside");
    for (size_t i = 0; i + 2 < block->n_words; i += CS_LEN(classes)) {
        cs_text_puts(out, "<li>");
        for (size_t j = 0; j < CS_LEN(classes); j++) {
            if (block->words[i + j].text[0] != '\0') {
                cs_html_element(out, "p", classes[j], &block->words[i + j]);
            }
        }
        cs_text_puts(out, "</li>\n");
    }
    cs_text_puts(out, "</ol>\n");
}

/* ---- Pictures ---- */

/* In parts that fit on a page of paper below a title. */
static void write_sheets(struct cs_text *out, const struct cs_document *document,
                         const struct cs_block *block)
{
    const struct cs_picture_wish wish = {
        .picture = block->picture,
        .width = 680,
        .most_height = 800,
        .bare = true,
        .beside = document->report != nullptr && document->report->n_others > 0 ? document->report
                                                                                : nullptr,
    };
    cs_picture_svg(block->of, wish, out);
}

/* The timeline's script fills timeline-live and then hides what stands there without it; a
 * comparison has several timelines, and no script. */
static void write_timeline(struct cs_text *out, const struct cs_document *document,
                           const struct cs_block *block)
{
    bool alone = document->report->n_others == 0;
    cs_text_puts(out, alone ? "<div id=\"timeline-live\"></div>\n<div id=\"timeline-static\">\n"
                            : "<div>\n");
    write_sheets(out, document, block);
    cs_text_puts(out, "</div>\n");
}

/* The picture itself; false when there is none to show. */
static bool draw(struct cs_text *out, const struct cs_document *document,
                 const struct cs_block *block)
{
    switch (block->picture) {
    case CS_PICTURE_TIMELINE:
        write_timeline(out, document, block);
        return true;
    case CS_PICTURE_DESIGN:
        return cs_svg_design(out, block->of, block->words[0].text);
    case CS_PICTURE_OWN:
        block->draw(document->arena, block->drawn, false, out);
        return true;
    case CS_PICTURE_STORY:
        write_sheets(out, document, block);
        return true;
    case CS_PICTURE_DESIGN_BRIEF:
        return cs_svg_design_brief(out, block->of, block->words[0].text);
    case CS_PICTURE_PHASES:
    case CS_PICTURE_OUTAGES:
    case CS_PICTURE_SLIDE:
        break;
    }
    return false;
}

/* Pictures of the first part say themselves what they show. Those that a phone has no room for are
 * scrolled, also by keys. */
static void write_picture(struct cs_text *out, const struct cs_document *document,
                          const struct cs_block *block)
{
    struct cs_text picture = {0};
    bool is_brief = cs_is_brief_picture(block);
    bool is_live = block->picture == CS_PICTURE_TIMELINE && document->report->n_others == 0;
    bool scrolls = !is_live;
    if (draw(&picture, document, block)) {
        cs_text_puts(out, "<figure>\n");
        if (!is_brief) {
            cs_text_puts(out, "<figcaption>");
            cs_markup(out, block->words[0].text);
            cs_text_puts(out, "</figcaption>\n");
        }
        if (scrolls) {
            cs_text_printf(out, "<p class=\"scrolls\">%s</p>\n",
                           cs_doc_fixed(document, CS_T_PICTURE_SCROLLS));
        }
        cs_text_printf(out, "<div class=\"picture%s\"%s>\n", cs_is_diagram(block) ? " full" : "",
                       scrolls ? " tabindex=\"0\"" : "");
        cs_text_add(out, picture.bytes, picture.length);
        cs_text_puts(out, "</div>\n</figure>\n");
    }
    cs_text_free(&picture);
}

/* ---- All ---- */

void cs_html_block(struct cs_text *out, const struct cs_document *document,
                   const struct cs_block *block, bool in_column)
{
    switch (block->kind) {
    case CS_BLOCK_HEADING:
        cs_html_element(out, "h3", "", &block->words[0]);
        break;
    case CS_BLOCK_ANSWER:
        cs_html_element(out, "p", "answer", &block->words[0]);
        break;
    case CS_BLOCK_TEXT:
        if (block->words[0].text[0] != '\0') { /* or it is a gap, which style sheets make */
            cs_html_element(out, "p", "", &block->words[0]);
        }
        break;
    case CS_BLOCK_COMMAND:
        cs_html_element(out, "pre", "", &block->words[0]);
        break;
    case CS_BLOCK_LIST:
        write_list(out, block);
        return;
    case CS_BLOCK_TABLE:
        cs_html_table(out, document, block);
        return;
    case CS_BLOCK_FACTS:
        write_facts(out, block);
        return;
    case CS_BLOCK_STEPS:
        write_steps(out, block);
        return;
    case CS_BLOCK_ADVICE:
        write_advice(out, block, in_column);
        return;
    case CS_BLOCK_PICTURE:
        write_picture(out, document, block);
        return;
    case CS_BLOCK_PART:
    case CS_BLOCK_CHAPTER:
    case CS_BLOCK_HEADLINE:
    case CS_BLOCK_SECTION:
    case CS_BLOCK_COLUMNS:
    case CS_BLOCK_COLUMN:
    case CS_BLOCK_COLUMNS_END:
        return;
    }
    cs_text_puts(out, "\n");
}
