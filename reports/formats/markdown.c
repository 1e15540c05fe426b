/* Markdown as GitHub and GitLab have it: for a ticket or a wiki. Of pictures there is only a small
 * timeline of letters; their tables are all there. */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/formats/format.h"

/* Whether the character at `at` could begin markup: always; where the text begins, as a list does;
 * or as a part of an address that would become a link. */
static bool is_markup(const char *text, const char *at)
{
    if (strchr("\\`*_{}[]#!|>~@", *at) != nullptr) {
        return true;
    }
    switch (*at) {
    case '-':
    case '+':
    case '=':
        return at == text;
    case '.':
    case ')':
        return (strspn(text, "0123456789") == (size_t)(at - text) &&
                (at[1] == ' ' || at[1] == '\0')) ||
               (at - text >= 3 && strspn(at - 3, "wW") == 3); /* a link */
    case ':':
        return at[1] == '/';
    default:
        return false;
    }
}

/* A text in which nothing is markup; what would end a line is shown as its number. */
static void plain(struct cs_text *out, const char *string)
{
    struct cs_text clean = {0};
    cs_paper_clean_for_file(&clean, string);
    const char *text = clean.bytes == nullptr ? "" : clean.bytes;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '&') {
            cs_text_puts(out, "&amp;");
        } else if (*at == '<') {
            cs_text_puts(out, "&lt;");
        } else {
            cs_text_puts(out, is_markup(text, at) ? "\\" : "");
            cs_text_add(out, at, 1);
        }
    }
    cs_text_free(&clean);
}

static void inked(struct cs_text *out, const struct cs_words *words)
{
    bool strong = words->text[0] != '\0' && (words->ink == CS_INK_BOLD || words->ink == CS_INK_BAD);
    if (words->link != nullptr) {
        cs_text_puts(out, "[");
        plain(out, words->text);
        cs_text_printf(out, "](%s)", words->link);
        return;
    }
    cs_text_puts(out, strong ? "**" : "");
    plain(out, words->text);
    cs_text_puts(out, strong ? "**" : "");
}

static void table(struct cs_text *out, const struct cs_block *block)
{
    if (block->caption != nullptr) {
        cs_text_puts(out, "**");
        plain(out, block->caption);
        cs_text_puts(out, "**\n\n");
    }
    for (size_t i = 0; i < block->n_columns; i++) {
        cs_text_puts(out, "| ");
        plain(out, block->columns == nullptr ? "" : block->columns[i].title);
        cs_text_puts(out, " ");
    }
    cs_text_puts(out, "|\n");
    for (size_t i = 0; i < block->n_columns; i++) {
        bool end = block->columns != nullptr && block->columns[i].align == CS_ALIGN_END;
        cs_text_puts(out, end ? "|---:" : "|---");
    }
    cs_text_puts(out, "|\n");
    for (size_t i = 0; i < block->n_words; i++) {
        cs_text_puts(out, block->words[i].below ? "| – " : "| ");
        inked(out, &block->words[i]);
        if (block->words[i].more != nullptr && block->words[i].more[0] != '\0') {
            cs_text_puts(out, " ");
            plain(out, block->words[i].more);
        }
        cs_text_puts(out, (i + 1) % block->n_columns == 0 ? " |\n" : " ");
    }
    cs_text_puts(out, "\n");
}

/* A text as it is, line by line. Its fence is longer than any run of backquotes in it. */
static void fenced(struct cs_text *out, const char *language, const char *text)
{
    size_t longest = 2;
    size_t run = 0;
    for (const char *at = text; *at != '\0'; at++) {
        run = *at == '`' ? run + 1 : 0;
        longest = run > longest ? run : longest;
    }
    for (int i = 0; i < 2; i++) {
        for (size_t j = 0; j <= longest; j++) {
            cs_text_puts(out, "`");
        }
        cs_text_printf(out, "%s\n", i == 0 ? language : "");
        if (i == 0) {
            cs_text_printf(out, "%s\n", text);
        }
    }
    cs_text_puts(out, "\n");
}

static bool has_commands(const struct cs_block *block)
{
    bool found = false;
    for (size_t i = 0; i < block->n_words; i++) {
        found = found || block->words[i].is_command;
    }
    return found;
}

/* A table can't hold a fence, and in its cells a command would need escapes. */
static void facts_with_commands(struct cs_text *out, const struct cs_block *block)
{
    for (size_t i = 0; i + 1 < block->n_words; i += 2) {
        const struct cs_words *words = &block->words[i];
        if (words[0].text[0] != '\0') {
            cs_text_puts(out, "**");
            plain(out, words[0].text);
            cs_text_puts(out, words[1].is_command ? ":**\n\n" : ":** ");
        }
        if (words[1].is_command) {
            struct cs_text command = {0};
            cs_paper_clean_for_file(&command, words[1].text);
            fenced(out, "powershell", command.bytes);
            cs_text_free(&command);
        } else {
            inked(out, &words[1]);
            cs_text_puts(out, "\n\n");
        }
    }
}

static bool is_timeline(const struct cs_block *block)
{
    return block->kind == CS_BLOCK_PICTURE &&
           (block->picture == CS_PICTURE_TIMELINE || block->picture == CS_PICTURE_STORY);
}

/* Of pictures only the timeline of each run has a place in a text, once. */
static bool write_picture(const struct cs_document *document, const struct cs_block *block,
                          struct cs_text *out)
{
    struct cs_text bars = {0};
    bool is_first = is_timeline(block);
    for (const struct cs_block *other = document->blocks; is_first && other < block; other++) {
        is_first = !is_timeline(other) || other->of != block->of;
    }
    bool drawn = is_first &&
                 cs_text_bars(block->of, document->report != nullptr ? document->report : block->of,
                              &bars);
    if (drawn) {
        bars.bytes[bars.length - 1] = '\0'; /* its last line ends with the fence */
        fenced(out, "", bars.bytes);
    }
    cs_text_free(&bars);
    return drawn;
}

/* A line in bold, and what belongs to it behind it. */
static void lead(struct cs_text *out, const struct cs_words *words)
{
    cs_text_puts(out, "**");
    plain(out, words->text);
    cs_text_puts(out, "**");
    if (words->more != nullptr) {
        cs_text_puts(out, " ");
        plain(out, words->more);
    }
}

/* Rows of `n_columns` words: steps, or recommendations. */
static void write_items(struct cs_text *out, const struct cs_block *block)
{
    for (size_t i = 0; i + block->n_columns <= block->n_words; i += block->n_columns) {
        const struct cs_words *words = &block->words[i];
        if (block->kind == CS_BLOCK_STEPS) {
            const char *label = words[0].text;
            const size_t digits = strspn(label, "0123456789");
            if (digits > 0 && strcmp(label + digits, ".") == 0) { /* Markdown's own numbering */
                cs_text_puts(out, label);
            } else {
                cs_text_puts(out, "- ");
                plain(out, label);
            }
            cs_text_puts(out, " ");
            lead(out, &words[1]);
        } else {
            cs_text_printf(out, "%zu. ", i / block->n_columns + 1);
            lead(out, &words[0]);
            for (size_t j = 1; j < block->n_columns; j++) {
                cs_text_puts(out, words[j].text[0] == '\0' ? "" : "  \n   ");
                plain(out, words[j].text);
            }
        }
        cs_text_puts(out, "\n");
    }
    cs_text_puts(out, "\n");
}

static void headline(struct cs_text *out, const struct cs_words *words)
{
    cs_text_puts(out, "**");
    plain(out, words->text);
    cs_text_puts(out, "**\n\n");
    if (words->more != nullptr) {
        plain(out, words->more);
        cs_text_puts(out, "\n\n");
    }
}

static void write_heading(struct cs_text *out, const struct cs_block *block)
{
    cs_text_puts(out, block->kind == CS_BLOCK_SECTION ? "## " : "### ");
    plain(out, block->words[0].text);
    if (block->words[0].more != nullptr) {
        cs_text_puts(out, " (");
        plain(out, block->words[0].more);
        cs_text_puts(out, ")");
    }
    cs_text_puts(out, "\n\n");
}

static void write_block(const struct cs_document *document, const struct cs_block *block,
                        struct cs_text *out)
{
    struct cs_text command = {0};
    switch (block->kind) {
    case CS_BLOCK_PART:
    case CS_BLOCK_CHAPTER:
        if (block->words[0].text[0] != '\0') {
            cs_text_puts(out, "# ");
            plain(out, block->words[0].text);
            cs_text_puts(out, "\n\n");
        }
        break;
    case CS_BLOCK_HEADLINE:
        headline(out, &block->words[0]);
        break;
    case CS_BLOCK_STEPS:
    case CS_BLOCK_ADVICE:
        write_items(out, block);
        break;
    case CS_BLOCK_COLUMNS:
    case CS_BLOCK_COLUMN:
    case CS_BLOCK_COLUMNS_END:
        break;
    case CS_BLOCK_SECTION:
    case CS_BLOCK_HEADING:
        write_heading(out, block);
        break;
    case CS_BLOCK_ANSWER:
        cs_text_puts(out, "**");
        plain(out, block->words[0].text);
        cs_text_puts(out, "**\n\n");
        break;
    case CS_BLOCK_TEXT:
        inked(out, &block->words[0]);
        if (block->words[0].more != nullptr) {
            cs_text_puts(out, " ");
            plain(out, block->words[0].more);
        }
        cs_text_puts(out, "\n\n");
        break;
    case CS_BLOCK_LIST:
        for (size_t i = 0; i < block->n_words; i++) {
            cs_text_puts(out, "- ");
            plain(out, block->words[i].text);
            cs_text_puts(out, "\n");
        }
        cs_text_puts(out, "\n");
        break;
    case CS_BLOCK_TABLE:
    case CS_BLOCK_FACTS:
        (has_commands(block) ? facts_with_commands : table)(out, block);
        break;
    case CS_BLOCK_COMMAND:
        cs_paper_clean_for_file(&command, block->words[0].text);
        fenced(out, "sh", command.bytes);
        cs_text_free(&command);
        break;
    case CS_BLOCK_PICTURE:
        (void)write_picture(document, block, out);
        break;
    }
}

static void fact(struct cs_text *out, const char *label, const char *text)
{
    if (text != nullptr && text[0] != '\0') {
        cs_text_printf(out, "%s: ", label);
        plain(out, text);
        cs_text_puts(out, "  \n");
    }
}

static bool is_heading(const struct cs_block *block)
{
    return block->kind == CS_BLOCK_SECTION || block->kind == CS_BLOCK_HEADING;
}

/* Whether anything of a block is written. */
static bool is_written(const struct cs_document *document, const struct cs_block *block)
{
    struct cs_text picture = {0};
    bool is_layout = block->kind == CS_BLOCK_COLUMNS || block->kind == CS_BLOCK_COLUMN ||
                     block->kind == CS_BLOCK_COLUMNS_END;
    bool written = block->depth != CS_DEPTH_SCREEN && !is_layout &&
                   (block->kind != CS_BLOCK_PICTURE || write_picture(document, block, &picture));
    cs_text_free(&picture);
    return written;
}

/* Whether anything stands below a heading. */
static bool has_content(const struct cs_document *document, size_t heading)
{
    bool section = document->blocks[heading].kind == CS_BLOCK_SECTION;
    for (size_t i = heading + 1; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (block->kind == CS_BLOCK_SECTION || block->kind == CS_BLOCK_CHAPTER ||
            (!section && block->kind == CS_BLOCK_HEADING)) {
            return false;
        }
        if (!is_heading(block) && is_written(document, block)) {
            return true;
        }
    }
    return false;
}

void cs_document_markdown(const struct cs_document *document, struct cs_text *out)
{
    const struct cs_cover *cover = document->cover;
    cs_text_puts(out, "# ");
    plain(out, document->title);
    cs_text_puts(out, "\n\n");
    fact(out, cs_doc_fixed(document, CS_T_CUSTOMER), cover->customer);
    fact(out, cs_doc_fixed(document, CS_T_SITE), cover->site);
    fact(out, cs_doc_fixed(document, CS_T_AUTHOR), cover->author);
    fact(out, cs_doc_fixed(document, CS_T_REPORT_NUMBER), cover->number);
    fact(out, cs_doc_fixed(document, CS_T_DATE), cover->date);
    fact(out, cs_doc_fixed(document, CS_T_SOFTWARE), cover->software);
    fact(out, cs_doc_fixed(document, CS_T_CONFIDENTIALITY), cover->confidentiality);
    cs_text_puts(out, "\n*");
    plain(out, cs_doc_fixed(document, CS_T_SIMULATED));
    cs_text_puts(out, "*\n\n");
    for (size_t i = 0; i < document->count; i++) {
        const struct cs_block *block = &document->blocks[i];
        if (block->kind == CS_BLOCK_TABLE && block->depth != CS_DEPTH_SCREEN) {
            const struct cs_block text = cs_table_as_text(document->arena, block);
            write_block(document, &text, out);
        } else if (block->depth != CS_DEPTH_SCREEN && !block->is_legend &&
                   (!is_heading(block) || has_content(document, i))) {
            write_block(document, block, out);
        }
    }
}
