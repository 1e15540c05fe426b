#include "reports/document/document.h"

#include <string.h>

#include "language/english/report.h"

const char *cs_cover_note(struct cs_arena *arena, const struct cs_cover *cover)
{
    bool has_date = cover->date != nullptr && cover->date[0] != '\0';
    const char *note = cover->language->texts[CS_T_SIMULATED];
    return cover->software == nullptr
               ? note
               : cs_arena_printf(arena, "%s %s%s%s", note, cover->software, has_date ? ", " : "",
                                 has_date ? cover->date : "");
}

static struct cs_block *add_block(struct cs_document *document, enum cs_block_kind kind)
{
    if (document->count == document->room) {
        size_t room = document->room == 0 ? 64 : 2 * document->room;
        struct cs_block *blocks = CS_NEW_ARRAY(document->arena, struct cs_block, room);
        for (size_t i = 0; i < document->count; i++) {
            blocks[i] = document->blocks[i];
        }
        document->blocks = blocks;
        document->room = room;
    }
    struct cs_block *block = &document->blocks[document->count++];
    *block = (struct cs_block){.kind = kind};
    return block;
}

/* The room for words is always a power of two: it is full when their number is one. */
static void add_words(struct cs_document *document, struct cs_block *block, const char *text,
                      enum cs_ink ink, uint64_t seq)
{
    size_t count = block->n_words;
    if (count == 0 || (count & (count - 1)) == 0) {
        struct cs_words *words = CS_NEW_ARRAY(document->arena, struct cs_words,
                                              count == 0 ? 1 : 2 * count);
        for (size_t i = 0; i < count; i++) {
            words[i] = block->words[i];
        }
        block->words = words;
    }
    const char *copy = cs_arena_text(document->arena, text, strlen(text));
    block->words[block->n_words++] = (struct cs_words){.text = copy, .ink = ink, .seq = seq};
}

const char *cs_doc_number(const struct cs_document *document, size_t value)
{
    return cs_arena_printf(document->arena, "%zu", value);
}

const char *cs_doc_fixed(const struct cs_document *document, enum cs_fixed_text text)
{
    return document->cover->language->texts[text];
}

void cs_doc_section(struct cs_document *document, const char *id, enum cs_fixed_text title)
{
    cs_doc_section_named(document, id, cs_doc_fixed(document, title));
}

void cs_doc_section_named(struct cs_document *document, const char *id, const char *title)
{
    struct cs_block *block = add_block(document, CS_BLOCK_SECTION);
    block->id = id;
    add_words(document, block, title, CS_INK_PLAIN, 0);
}

static void add_text(struct cs_document *document, enum cs_block_kind kind, enum cs_ink ink,
                     const char *text)
{
    add_words(document, add_block(document, kind), text, ink, 0);
}

void cs_doc_heading(struct cs_document *document, const char *text)
{
    add_text(document, CS_BLOCK_HEADING, CS_INK_PLAIN, text);
}

void cs_doc_answer(struct cs_document *document, enum cs_ink ink, const char *text)
{
    add_text(document, CS_BLOCK_ANSWER, ink, text);
}

void cs_doc_text(struct cs_document *document, enum cs_ink ink, const char *text)
{
    add_text(document, CS_BLOCK_TEXT, ink, text);
}

void cs_doc_legend(struct cs_document *document, const char *text)
{
    add_text(document, CS_BLOCK_TEXT, CS_INK_FAINT, text);
    document->blocks[document->count - 1].is_legend = true;
}

void cs_doc_gap(struct cs_document *document)
{
    add_text(document, CS_BLOCK_TEXT, CS_INK_PLAIN, "");
}

void cs_doc_command(struct cs_document *document, const char *text)
{
    add_text(document, CS_BLOCK_COMMAND, CS_INK_PLAIN, text);
}

void cs_doc_picture(struct cs_document *document, enum cs_picture picture, const char *shows)
{
    add_text(document, CS_BLOCK_PICTURE, CS_INK_PLAIN, shows);
    document->blocks[document->count - 1].picture = picture;
    document->blocks[document->count - 1].of = document->report;
}

void cs_doc_part(struct cs_document *document, const char *title)
{
    add_text(document, CS_BLOCK_PART, CS_INK_PLAIN, title);
}

void cs_doc_chapter(struct cs_document *document, const char *id, const char *title)
{
    if (document->count > 0) {
        cs_doc_part(document, "");
    }
    add_text(document, CS_BLOCK_CHAPTER, CS_INK_PLAIN, title);
    document->blocks[document->count - 1].id = id;
}

static struct cs_words *last_words(struct cs_document *document)
{
    CS_ASSERT(document->count > 0 && document->blocks[document->count - 1].n_words > 0);
    struct cs_block *block = &document->blocks[document->count - 1];
    return &block->words[block->n_words - 1];
}

void cs_doc_set_more(struct cs_document *document, const char *text)
{
    last_words(document)->more = text == nullptr
                                     ? nullptr
                                     : cs_arena_text(document->arena, text, strlen(text));
}

void cs_doc_set_link(struct cs_document *document, const char *address)
{
    last_words(document)->link = address;
}

void cs_doc_set_gauge(struct cs_document *document, const struct cs_gauge *gauge)
{
    struct cs_gauge *copy = CS_NEW(document->arena, struct cs_gauge);
    *copy = *gauge;
    last_words(document)->gauge = copy;
}

void cs_doc_set_ticks(struct cs_document *document, const struct cs_gauge_tick *ticks, size_t count)
{
    struct cs_block *block = &document->blocks[document->count - 1];
    CS_ASSERT(block->kind == CS_BLOCK_TABLE);
    block->ticks = ticks;
    block->n_ticks = count;
}

void cs_doc_headline(struct cs_document *document, enum cs_ink ink, const char *text,
                     const char *sentence)
{
    add_text(document, CS_BLOCK_HEADLINE, ink, text);
    cs_doc_set_more(document, sentence);
}

void cs_doc_columns(struct cs_document *document, unsigned share)
{
    add_block(document, CS_BLOCK_COLUMNS)->share = share;
}

void cs_doc_column(struct cs_document *document)
{
    (void)add_block(document, CS_BLOCK_COLUMN);
}

void cs_doc_columns_end(struct cs_document *document)
{
    (void)add_block(document, CS_BLOCK_COLUMNS_END);
}

void cs_doc_steps(struct cs_document *document)
{
    add_block(document, CS_BLOCK_STEPS)->n_columns = 2;
}

void cs_doc_recommendations(struct cs_document *document)
{
    add_block(document, CS_BLOCK_ADVICE)->n_columns = 3;
}

void cs_doc_list(struct cs_document *document)
{
    (void)add_block(document, CS_BLOCK_LIST);
}

void cs_doc_table(struct cs_document *document, const char *caption,
                  const struct cs_column *columns, size_t count)
{
    struct cs_block *block = add_block(document, CS_BLOCK_TABLE);
    block->caption = caption;
    block->columns = CS_NEW_ARRAY(document->arena, struct cs_column, count);
    block->n_columns = count;
    for (size_t i = 0; i < count; i++) {
        block->columns[i] = columns[i];
    }
}

struct cs_block cs_table_as_text(struct cs_arena *arena, const struct cs_block *table)
{
    struct cs_block text = *table;
    bool *has_text = CS_NEW_ARRAY(arena, bool, table->n_columns);
    text.columns = CS_NEW_ARRAY(arena, struct cs_column, table->n_columns);
    text.words = CS_NEW_ARRAY(arena, struct cs_words, table->n_words + 1);
    text.n_columns = text.n_words = 0;
    for (size_t i = 0; i < table->n_words; i++) {
        const struct cs_words *cell = &table->words[i];
        has_text[i % table->n_columns] |= cell->text[0] != '\0' || cell->gauge == nullptr;
    }
    for (size_t i = 0; i < table->n_columns; i++) {
        has_text[i] |= table->n_words == 0 || table->columns[i].title[0] != '\0';
        text.columns[text.n_columns] = table->columns[i];
        text.n_columns += has_text[i];
    }
    for (size_t i = 0; i < table->n_words; i++) {
        text.words[text.n_words] = table->words[i];
        text.n_words += has_text[i % table->n_columns];
    }
    return text;
}

void cs_doc_facts(struct cs_document *document)
{
    add_block(document, CS_BLOCK_FACTS)->n_columns = 2;
}

void cs_doc_add(struct cs_document *document, const char *text, enum cs_ink ink, uint64_t seq)
{
    CS_ASSERT(document->count > 0);
    add_words(document, &document->blocks[document->count - 1], text == nullptr ? "" : text, ink,
              seq);
}

void cs_doc_set_below(struct cs_document *document)
{
    last_words(document)->below = true;
}

void cs_doc_set_depth(struct cs_document *document, enum cs_depth depth)
{
    struct cs_block *block = &document->blocks[document->count - 1];
    CS_ASSERT(block->kind == CS_BLOCK_TABLE && block->caption != nullptr);
    block->depth = depth;
}

void cs_doc_fact(struct cs_document *document, enum cs_fixed_text label, const char *text)
{
    if (text != nullptr && text[0] != '\0') {
        cs_doc_add(document, cs_doc_fixed(document, label), CS_INK_FAINT, 0);
        cs_doc_add(document, text, CS_INK_PLAIN, 0);
    }
}

void cs_doc_set_marked(struct cs_document *document)
{
    last_words(document)->is_marked = true;
}

void cs_doc_fact_command(struct cs_document *document, const char *label, const char *command)
{
    cs_doc_add(document, label, CS_INK_FAINT, 0);
    cs_doc_add(document, command, CS_INK_PLAIN, 0);
    last_words(document)->is_command = true;
}

bool cs_doc_drop_if_empty(struct cs_document *document)
{
    CS_ASSERT(document->count > 0);
    if (document->blocks[document->count - 1].n_words > 0) {
        return false;
    }
    document->count--;
    return true;
}

void cs_doc_drop_titled_if_empty(struct cs_document *document)
{
    if (cs_doc_drop_if_empty(document)) {
        document->count--;
    }
}

const char *cs_doc_without_types(const struct cs_document *document, const char *text)
{
    struct cs_text out = {0};
    bool begins = true;
    while (*text != '\0') {
        const enum cs_part_id kind = begins ? cs_part_of(text) : CS_PT_NONE;
        if ((kind != CS_PT_NONE && kind != CS_PT_ACTION) ||
            (begins && strncmp(text, "rule/", strlen("rule/")) == 0)) {
            text = cs_story_name(text);
        }
        begins = *text == ' ' || *text == '(';
        if (*text != '\0') {
            cs_text_add(&out, text++, 1);
        }
    }
    const char *done = cs_arena_text(document->arena, out.length == 0 ? "" : out.bytes, out.length);
    cs_text_free(&out);
    return done;
}

const char *cs_doc_sentence(const struct cs_document *document, const char *text)
{
    struct cs_text out = {0};
    cs_text_puts(&out, text);
    cs_story_enlarge(&out, 0);
    const char *result = cs_arena_text(document->arena, out.length == 0 ? "" : out.bytes,
                                       out.length);
    cs_text_free(&out);
    return result;
}

static cs_time to_second(cs_time at)
{
    return (at + CS_SECOND / 2) / CS_SECOND * CS_SECOND;
}

void cs_doc_clock(cs_time at, struct cs_text *out)
{
    cs_story_clock(to_second(at), out);
    size_t fraction = strlen(".000");
    out->length -= fraction;
    out->bytes[out->length] = '\0';
}
