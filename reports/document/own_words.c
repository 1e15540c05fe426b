/* Rebuilds a document's list of blocks with the sender's texts and choice of sections. */
#include "reports/document/own_words.h"

#include <string.h>

#include "language/english/acceptance.h"
#include "language/english/appendix.h"
#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/brief.h"
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/cover.h"
#include "language/english/first.h"
#include "language/english/front.h"
#include "language/english/incident.h"
#include "language/english/lead.h"
#include "language/english/report.h"
#include "language/english/review.h"
#include "language/english/suite.h"
#include "language/english/timeline.h"
#include "language/english/weak_points.h"
#include "sim/base/caseless.h"

static const struct section {
    enum cs_fixed_text title;
    const char *alias; /* NULL: the title itself */
} sections[] = {
#define SECTION(title)      {CS_T_##title, nullptr},
#define ALIAS(alias, title) {CS_T_##title, alias},
#include "reports/document/sections.def"
#undef SECTION
#undef ALIAS
};

static const char *name_of(const struct cs_language *language, const struct section *section)
{
    return section->alias != nullptr ? section->alias : language->texts[section->title];
}

const char *const *cs_section_titles(struct cs_arena *arena, const struct cs_language *language,
                                     size_t *count)
{
    const char **titles = CS_NEW_ARRAY(arena, const char *, CS_LEN(sections));
    *count = 0;
    for (size_t i = 0; i < CS_LEN(sections); i++) {
        const char *title = name_of(language, &sections[i]);
        if (!cs_is_one_of(title, titles, *count)) {
            titles[(*count)++] = title;
        }
    }
    return titles;
}

/* ---- The sender's texts ---- */

static bool is_given(const char *text)
{
    return text != nullptr && text[strspn(text, " \t\r\n")] != '\0';
}

static bool is_item(const char *line)
{
    return (line[0] == '-' || line[0] == '*') && line[1] == ' ';
}

static void end_paragraph(struct cs_document *document, struct cs_text *paragraph)
{
    if (paragraph->length == 0) {
        return;
    }
    if (!is_item(paragraph->bytes)) {
        cs_doc_text(document, CS_INK_PLAIN, paragraph->bytes);
    } else {
        if (document->blocks[document->count - 1].kind != CS_BLOCK_LIST) {
            cs_doc_list(document);
        }
        cs_doc_add(document, paragraph->bytes + 2, CS_INK_PLAIN, 0);
    }
    cs_text_free(paragraph);
}

/* An empty line ends a paragraph, and a line that begins with "- " is an item of a list. */
static void add_paragraphs(struct cs_document *document, const char *text)
{
    struct cs_text paragraph = {0};
    while (*text != '\0') {
        text += strspn(text, " \t");
        size_t length = strcspn(text, "\r\n");
        if (length == 0 || is_item(text)) {
            end_paragraph(document, &paragraph);
        }
        if (length > 0) {
            cs_text_puts(&paragraph, paragraph.length > 0 ? " " : "");
            cs_text_add(&paragraph, text, length);
        }
        text += length;
        text += strncmp(text, "\r\n", 2) == 0 ? 2 : *text != '\0';
    }
    end_paragraph(document, &paragraph);
}

static void add_own(struct cs_document *document, const char *id, enum cs_fixed_text title,
                    const char *text)
{
    if (is_given(text)) {
        cs_doc_section(document, id, title);
        add_paragraphs(document, text);
    }
}

void cs_doc_remark(struct cs_document *document, const char *id, const char *text)
{
    add_own(document, id, CS_T_OWN_REMARK, text);
}

void cs_doc_conclusion(struct cs_document *document)
{
    const struct cs_cover *cover = document->cover;
    if (!is_given(cover->conclusion)) {
        return;
    }
    cs_doc_section(document, "conclusion", CS_T_OWN_CONCLUSION);
    if (is_given(cover->author)) {
        cs_doc_set_more(document, CS_FILLED(document->arena, cover->language, CS_T_OWN_BY,
                                            {"author", cover->author}));
    }
    add_paragraphs(document, cover->conclusion);
}

/* ---- The choice of sections ---- */

static bool is_named(const char *title, struct cs_section_list list)
{
    bool is = false;
    for (size_t i = 0; i < list.count; i++) {
        is = is || cs_same_name(title, list.titles[i]);
    }
    return is;
}

/* The answer and the sender's own sections can't be chosen, so they stay. */
static bool is_wanted(const struct cs_cover *cover, const char *title)
{
    bool can_be_chosen = false, is_chosen = cover->sections.count == 0, is_left_out = false;
    for (const struct section *it = sections; it < sections + CS_LEN(sections); it++) {
        if (strcmp(title, cover->language->texts[it->title]) == 0) {
            can_be_chosen = true;
            is_chosen = is_chosen || is_named(name_of(cover->language, it), cover->sections);
            is_left_out = is_left_out || is_named(name_of(cover->language, it), cover->without);
        }
    }
    return !can_be_chosen || (is_chosen && !is_left_out);
}

static bool is_frame(enum cs_block_kind kind)
{
    return kind == CS_BLOCK_PART || kind == CS_BLOCK_COLUMNS || kind == CS_BLOCK_COLUMN ||
           kind == CS_BLOCK_COLUMNS_END;
}

static void remove_block(struct cs_document *document, size_t place)
{
    document->count--;
    memmove(&document->blocks[place], &document->blocks[place + 1],
            (document->count - place) * sizeof *document->blocks);
}

/* The columns that end with the last block become plain text if one of them is empty. */
static void join_columns(struct cs_document *document)
{
    size_t end = document->count - 1;
    size_t begin = end;
    size_t middle = end;
    for (; document->blocks[begin].kind != CS_BLOCK_COLUMNS; begin--) {
        middle = document->blocks[begin].kind == CS_BLOCK_COLUMN ? begin : middle;
    }
    if (middle < end && (middle == begin + 1 || middle + 1 == end)) {
        remove_block(document, end);
        remove_block(document, middle);
        remove_block(document, begin);
    }
}

static void drop_empty_part(struct cs_document *document)
{
    if (document->count > 0 && document->blocks[document->count - 1].kind == CS_BLOCK_PART) {
        document->count--;
    }
}

/* A section ends with its column. What follows columns belongs to none. */
static void choose_sections(struct cs_document *document)
{
    size_t count = document->count;
    bool is_kept = true;
    document->count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct cs_block block = document->blocks[i];
        if (block.kind == CS_BLOCK_SECTION) {
            is_kept = is_wanted(document->cover, block.words[0].text);
        } else if (block.kind == CS_BLOCK_PART || block.kind == CS_BLOCK_CHAPTER ||
                   block.kind == CS_BLOCK_HEADLINE) {
            is_kept = true;
        }
        if (block.kind == CS_BLOCK_PART) {
            drop_empty_part(document);
        }
        if (is_kept || is_frame(block.kind)) {
            document->blocks[document->count++] = block;
        }
        if (block.kind == CS_BLOCK_COLUMNS_END) {
            join_columns(document);
            is_kept = true;
        }
    }
    drop_empty_part(document);
}

/* ---- The whole ---- */

/* Moves the blocks from `from` on to `place`. */
static void move_up(struct cs_document *document, size_t from, size_t place)
{
    size_t count = document->count - from;
    if (count > 0) {
        const struct cs_block *moved = CS_COPY_ARRAY(document->arena, &document->blocks[from],
                                                     count);
        memmove(&document->blocks[place + count], &document->blocks[place],
                (from - place) * sizeof *moved);
        memcpy(&document->blocks[place], moved, count * sizeof *moved);
    }
}

/* Before the first section, with its columns; at the end of a document without a headline. */
static void place_conclusion(struct cs_document *document)
{
    size_t end = document->count;
    size_t place = end;
    bool is_below_headline = false;
    for (size_t i = 0; i < end; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (block->kind == CS_BLOCK_SECTION && cs_same_text(block->id, "conclusion")) {
            return;
        }
        if (is_below_headline && place == end &&
            (block->kind == CS_BLOCK_SECTION || is_frame(block->kind))) {
            place = i;
        }
        is_below_headline = is_below_headline || block->kind == CS_BLOCK_HEADLINE;
    }
    cs_doc_conclusion(document);
    move_up(document, end, place);
}

void cs_doc_personalize(struct cs_document *document)
{
    const struct cs_cover *cover = document->cover;
    if (cover->sections.count > 0 || cover->without.count > 0) {
        choose_sections(document);
    }
    place_conclusion(document);
    size_t end = document->count;
    add_own(document, "introduction", CS_T_OWN_INTRODUCTION, cover->introduction);
    add_own(document, "scope", CS_T_OWN_SCOPE, cover->scope);
    document->has_title_page = document->has_title_page || document->count > end;
    if (document->has_title_page) {
        cs_doc_part(document, "");
        move_up(document, end, 0);
    }
}
