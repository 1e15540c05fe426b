/* The tables of a page: with scopes, so that each cell can be read out with what it belongs to. */
#include "language/markup.h"
#include "language/paper.h"
#include "reports/formats/html/blocks.h"

/* True for a column as wide as its texts, as long as those are short. */
static bool is_tight(const struct cs_block *table, size_t column)
{
    enum { LONGEST = 26 };
    if (table->columns[column].weight != 0) {
        return false;
    }
    for (size_t i = column; i < table->n_words; i += table->n_columns) {
        if (table->words[i].gauge == nullptr && cs_paper_columns(table->words[i].text) > LONGEST) {
            return false;
        }
    }
    return true;
}

static bool has_gauges(const struct cs_block *table, size_t column)
{
    for (size_t i = column; i < table->n_words; i += table->n_columns) {
        if (table->words[i].gauge != nullptr) {
            return true;
        }
    }
    return false;
}

/* The share of the width, in steps of 5 %, that page.css has classes for; 0: as wide as its texts.
 */
static unsigned share_of(const struct cs_block *table, size_t column)
{
    unsigned weights = 0;
    unsigned left = 100;
    for (size_t i = 0; i < table->n_columns; i++) {
        weights += table->columns[i].weight;
        left -= table->columns[i].weight == 0 && left > 20 ? 10 : 0;
    }
    return weights == 0 ? 0 : left * table->columns[column].weight / weights / 5 * 5;
}

static void write_titles(struct cs_text *out, const struct cs_block *table)
{
    cs_text_puts(out, "<thead><tr>");
    for (size_t i = 0; i < table->n_columns; i++) {
        const struct cs_column *column = &table->columns[i];
        bool has_axis = table->n_ticks > 0 && has_gauges(table, i);
        cs_text_printf(out, "<th scope=\"col\" class=\"%s%sshare-%u\">",
                       column->align == CS_ALIGN_END ? "number " : "",
                       has_gauges(table, i) ? "drawn " : "", share_of(table, i));
        if (has_axis) { /* its title is read out alone */
            cs_text_puts(out, "<span class=\"unseen\">");
            cs_markup_text(out, column->title);
            cs_text_puts(out, "</span>");
            cs_html_gauge_axis(out, table);
        } else {
            cs_markup_text(out, column->title);
        }
        cs_text_puts(out, "</th>");
    }
    cs_text_puts(out, "</tr></thead>\n");
}

/* The first cell names its row, unless it is a number or a time. */
static void write_cell(struct cs_text *out, const struct cs_block *table, size_t place, bool tight)
{
    const struct cs_words *words = &table->words[place];
    const struct cs_column *column = &table->columns[place % table->n_columns];
    bool names_row = place % table->n_columns == 0 && column->align == CS_ALIGN_START &&
                     words->text[0] != '\0';
    const char *name = names_row ? "th" : "td";
    const char *ink = cs_html_ink(words->ink);
    bool is_end = column->align == CS_ALIGN_END;
    cs_text_printf(out, names_row ? "<th scope=\"row\"" : "<td");
    if (is_end || ink[0] != '\0' || words->below || tight || words->gauge != nullptr) {
        cs_text_printf(out, " class=\"%s%s%s%s%s\"", is_end ? "number " : "",
                       words->gauge != nullptr ? "drawn " : "", tight ? "tight " : "",
                       words->below ? "below " : "", ink);
    }
    cs_markup_seq(out, words->seq);
    if (table->n_columns > 2) { /* a phone has no columns: there each cell says what it is */
        cs_markup_attribute(out, "data-label", column->title);
    }
    cs_text_puts(out, ">");
    if (words->gauge != nullptr) {
        cs_html_gauge(out, table, words);
    } else {
        cs_html_words(out, words);
    }
    cs_text_printf(out, "</%s>", name);
}

/* A table without a caption is named by the section that it stands in. */
static const char *section_of(const struct cs_document *document, const struct cs_block *block)
{
    while (block > document->blocks && block->kind != CS_BLOCK_SECTION) {
        block--;
    }
    return block->id;
}

static void write_begin(struct cs_text *out, const struct cs_document *document,
                        const struct cs_block *table)
{
    if (table->depth != CS_DEPTH_ALL) {
        size_t place = (size_t)(table - document->blocks);
        cs_text_printf(out, "<details%s>\n<summary id=\"fold-%zu\">",
                       table->depth == CS_DEPTH_MORE ? " class=\"more\"" : "", place);
        cs_markup(out, table->caption);
        cs_text_printf(out, "</summary>\n<table aria-labelledby=\"fold-%zu\">\n", place);
        return;
    }
    const char *section = section_of(document, table);
    if (table->caption != nullptr) {
        cs_text_puts(out, "<table>\n<caption>");
        cs_markup_text(out, table->caption);
        cs_text_puts(out, "</caption>\n");
    } else if (section != nullptr) {
        cs_text_printf(out, "<table aria-labelledby=\"%s-title\">\n", section);
    } else {
        cs_text_puts(out, "<table>\n");
    }
}

void cs_html_table(struct cs_text *out, const struct cs_document *document,
                   const struct cs_block *table)
{
    write_begin(out, document, table);
    write_titles(out, table);
    bool *tight = CS_NEW_ARRAY(document->arena, bool, table->n_columns + 1);
    for (size_t i = 0; i < table->n_columns; i++) {
        tight[i] = is_tight(table, i);
    }
    cs_text_puts(out, "<tbody>\n");
    for (size_t i = 0; i < table->n_words; i++) {
        size_t column = i % table->n_columns;
        cs_text_puts(out, column == 0 ? "<tr>" : "");
        write_cell(out, table, i, tight[column]);
        cs_text_puts(out, column + 1 == table->n_columns ? "</tr>\n" : "");
    }
    cs_text_puts(out, "</tbody>\n</table>\n");
    cs_text_puts(out, table->depth != CS_DEPTH_ALL ? "</details>\n" : "");
}
