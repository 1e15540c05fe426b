#include "reports/language/screen.h"

#include <string.h>

#include "reports/language/shell.h"

enum { INDENT = 2, COMMAND_LINES = 3 };

size_t cs_screen_lines(const struct cs_text *text)
{
    size_t lines = 0;
    for (size_t i = 0; i < text->length; i++) {
        lines += text->bytes[i] == '\n';
    }
    return lines;
}

/* Prints the row with its last cell cut to `columns`; returns the number of lines. */
static size_t try_row(struct cs_paper *paper, struct cs_arena *arena, unsigned indent,
                      const struct cs_cell *cells, size_t count, unsigned columns)
{
    enum { CELLS = 4 };
    struct cs_cell fitted[CELLS];
    CS_ASSERT(count > 0 && count <= CELLS);
    memcpy(fitted, cells, count * sizeof *cells);
    fitted[count - 1].text = cs_paper_cut(arena, cells[count - 1].text, columns);
    paper->out->length = 0;
    if (count == 1) {
        cs_paper_text(paper, indent, cells[0].ink, fitted[0].text);
    } else {
        cs_paper_row(paper, indent, fitted, count);
    }
    return cs_screen_lines(paper->out);
}

void cs_screen_row(struct cs_paper *paper, struct cs_arena *arena, unsigned indent,
                   const struct cs_cell *cells, size_t count, unsigned lines)
{
    struct cs_text tried = {0};
    struct cs_paper draft = {.out = &tried, .width = paper->width, .colour = paper->colour};
    unsigned least = 4;
    unsigned most = paper->width * lines;
    if (try_row(&draft, arena, indent, cells, count, most) > lines) {
        while (least + 1 < most) { /* how much fits depends on where the lines break */
            unsigned columns = least + (most - least) / 2;
            bool fits = try_row(&draft, arena, indent, cells, count, columns) <= lines;
            least = fits ? columns : least;
            most = fits ? most : columns;
        }
        (void)try_row(&draft, arena, indent, cells, count, least);
    }
    cs_text_add(paper->out, tried.bytes == NULL ? "" : tried.bytes, tried.length);
    cs_text_free(&tried);
}

void cs_screen_text(struct cs_paper *paper, struct cs_arena *arena, unsigned indent,
                    enum cs_ink ink, const char *text, unsigned lines)
{
    const struct cs_cell cell = {text, 0, ink};
    cs_screen_row(paper, arena, indent, &cell, 1, lines);
}

/* Writes the command with its line breaks; returns the number of lines. */
static unsigned write_command(struct cs_text *out, const char *command, unsigned width)
{
    static const char end[] = " \\";
    unsigned lines = 1;
    unsigned taken = INDENT;
    cs_text_printf(out, "%*s", INDENT, "");
    for (bool first = true; *command != '\0'; first = false) {
        size_t length = cs_command_word(command);
        struct cs_text word = {0};
        cs_text_add(&word, command, length);
        unsigned columns = cs_paper_columns(word.bytes);
        command += length + strspn(command + length, " ");
        unsigned room = *command == '\0' ? 0 : (unsigned)strlen(end);
        if (!first && taken + 1 + columns + room > width) {
            cs_text_printf(out, "%s\n%*s", end, 2 * INDENT, "");
            taken = 2 * INDENT;
            lines++;
        } else if (!first) {
            cs_text_puts(out, " ");
            taken++;
        }
        cs_paper_clean(out, word.bytes);
        taken += columns;
        lines += taken > width ? COMMAND_LINES : 0; /* a word that fits nowhere */
        cs_text_free(&word);
    }
    cs_text_puts(out, "\n");
    return lines;
}

/* cmd and PowerShell continue lines in different ways, so the terminal has to wrap the command.
 * Returns the number of lines that it then takes. */
static unsigned write_one_line(struct cs_text *out, const char *command, unsigned width)
{
    cs_text_printf(out, "%*s", INDENT, "");
    cs_paper_clean(out, command);
    cs_text_puts(out, "\n");
    return (INDENT + cs_paper_columns(command) + width - 1) / width;
}

void cs_screen_as_typed(struct cs_text *out, const struct cs_paper *paper, const char *command)
{
    static const char name[] = "clustersim";
    bool renamed = paper->program != NULL && strncmp(command, name, strlen(name)) == 0;
    cs_paper_clean(out, renamed ? paper->program : "");
    cs_paper_clean(out, command + (renamed ? strlen(name) : 0));
}

void cs_screen_command(struct cs_paper *paper, const char *command, const char *instead)
{
    struct cs_text text = {0}, typed = {0};
    cs_text_puts(&typed, "");
    cs_screen_as_typed(&typed, paper, command);
    unsigned lines = CS_SHELL_HERE == CS_SHELL_WINDOWS
                         ? write_one_line(&text, typed.bytes, paper->width)
                         : write_command(&text, typed.bytes, paper->width);
    if (!paper->short_command && lines <= COMMAND_LINES) {
        cs_text_add(paper->out, text.bytes, text.length);
    } else {
        cs_paper_text(paper, INDENT, CS_INK_PLAIN, instead);
    }
    cs_text_free(&text);
    cs_text_free(&typed);
}

/* Prints into `out`, emptied first; returns whether it fits the screen. */
static bool print_draft(struct cs_text *out, const struct cs_paper *paper, bool short_command,
                        cs_screen_print *print, const void *argument, unsigned room)
{
    struct cs_paper draft = *paper;
    draft.out = out;
    draft.short_command = short_command;
    out->length = 0;
    print(&draft, argument, room);
    return cs_screen_lines(out) + paper->reserved <= CS_SCREEN_LINES;
}

static void swap(struct cs_text *a, struct cs_text *b)
{
    struct cs_text kept = *a;
    *a = *b;
    *b = kept;
}

void cs_screen_fit(struct cs_paper *paper, cs_screen_print *print, const void *argument,
                   unsigned most)
{
    struct cs_text best = {0};
    struct cs_text tried = {0};
    unsigned least = 1;
    while (least <= most) { /* the highest room that fits; 1 is taken as it is */
        unsigned room = most - (most - least) / 2;
        if (print_draft(&tried, paper, true, print, argument, room) || room == 1) {
            swap(&best, &tried);
            least = room + 1;
        } else {
            most = room - 1;
        }
    }
    if (print_draft(&tried, paper, false, print, argument, least - 1)) {
        swap(&best, &tried);
    }
    cs_text_add(paper->out, best.bytes == NULL ? "" : best.bytes, best.length);
    cs_text_free(&best);
    cs_text_free(&tried);
}
