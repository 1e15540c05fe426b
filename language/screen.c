#include "language/screen.h"

#include <string.h>

#include "language/shell.h"
#include "sim/base/encoding.h"

enum { INDENT = 2, COMMAND_LINES = 3 };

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
    bool renamed = paper->program != nullptr && strncmp(command, name, strlen(name)) == 0;
    cs_paper_clean(out, renamed ? paper->program : "");
    cs_paper_clean(out, command + (renamed ? strlen(name) : 0));
    const char *encoding = cs_encoding_chosen()->name;
    if (strcmp(encoding, "UTF-8") != 0 && strstr(command, " --encoding") == nullptr &&
        strstr(command, "clustersim explain ") != command) {
        cs_text_printf(out, " --encoding %s", encoding);
    }
}

void cs_screen_command(struct cs_paper *paper, const char *command, const char *instead)
{
    struct cs_text text = {0}, typed = {0};
    cs_text_puts(&typed, "");
    cs_screen_as_typed(&typed, paper, command);
    unsigned lines = CS_SHELL_HERE == CS_SHELL_WINDOWS
                         ? write_one_line(&text, typed.bytes, paper->width)
                         : write_command(&text, typed.bytes, paper->width);
    if (lines <= COMMAND_LINES) {
        cs_text_add(paper->out, text.bytes, text.length);
    } else {
        cs_paper_text(paper, INDENT, CS_INK_PLAIN, instead);
    }
    cs_text_free(&text);
    cs_text_free(&typed);
}
