/* A document's blocks as JSON, which the page lays out. */
#include <math.h>

#include "reports/document/document.h"
#include "sim/base/json_writer.h"

static const char *const tones[CS_INKS] = {[CS_INK_PLAIN] = "plain", [CS_INK_BOLD] = "bold",
                                           [CS_INK_GOOD] = "good",   [CS_INK_BAD] = "bad",
                                           [CS_INK_DOUBT] = "doubt", [CS_INK_FAINT] = "faint"};

/* In thousandths of the column. */
static void put_gauge(struct cs_text *out, const struct cs_gauge *gauge)
{
    cs_json_begin(out, "gauge", "{");
    cs_json_integer(out, "at", lround(1000 * gauge->at));
    cs_json_integer(out, "low", lround(1000 * gauge->low));
    cs_json_integer(out, "high", lround(1000 * gauge->high));
    if (gauge->target >= 0) {
        cs_json_integer(out, "target", lround(1000 * gauge->target));
    }
    cs_text_puts(out, "}");
}

/* Its members, without the braces. */
static void put_words(struct cs_text *out, const struct cs_words *words)
{
    cs_json_text(out, "text", words->text);
    cs_json_text(out, "tone", tones[words->ink]);
    if (words->gauge != nullptr && words->gauge->kind == CS_GAUGE_RANGE) {
        put_gauge(out, words->gauge);
    }
}

static void put_table(struct cs_text *out, const struct cs_block *table)
{
    cs_json_begin(out, "columns", "[");
    for (size_t i = 0; i < table->n_columns; i++) {
        cs_json_text(out, nullptr, table->columns[i].title);
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "rows", "[");
    for (size_t row = 0; row < table->n_words; row += table->n_columns) {
        cs_json_begin(out, nullptr, "[");
        for (size_t i = 0; i < table->n_columns; i++) {
            cs_json_begin(out, nullptr, "{");
            put_words(out, &table->words[row + i]);
            cs_text_puts(out, "}");
        }
        cs_text_puts(out, "]");
    }
    cs_text_puts(out, "]");
}

static void put_line(struct cs_text *out, const char *kind, const struct cs_words *words)
{
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "kind", kind);
    put_words(out, words);
    cs_text_puts(out, "}");
}

void cs_document_json(struct cs_text *out, const struct cs_document *document)
{
    cs_json_begin(out, "blocks", "[");
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        const bool is_heading = block->kind == CS_BLOCK_SECTION || block->kind == CS_BLOCK_HEADING;
        if (block->kind == CS_BLOCK_TABLE) {
            cs_json_begin(out, nullptr, "{");
            cs_json_text(out, "kind", "table");
            const struct cs_block table = cs_table_as_text(document->arena, block);
            put_table(out, &table);
            cs_text_puts(out, "}");
        } else if (is_heading || (block->kind == CS_BLOCK_TEXT && block->words->text[0] != '\0')) {
            put_line(out, is_heading ? "heading" : "text", block->words);
        }
        for (size_t k = 0; block->kind == CS_BLOCK_FACTS && k < block->n_words; k += 2) {
            const char *label = block->words[k].text;
            struct cs_words fact = block->words[k + 1];
            fact.text = label[0] == '\0'
                            ? fact.text
                            : cs_arena_printf(document->arena, "%s: %s", label, fact.text);
            put_line(out, "text", &fact);
        }
        if (is_heading && block->words->more != nullptr) {
            put_line(out, "text",
                     &(struct cs_words){.text = block->words->more, .ink = CS_INK_FAINT});
        }
    }
    cs_text_puts(out, "]");
}
