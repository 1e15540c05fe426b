#include "language/shell.h"

#include <string.h>

#include "language/paper.h"

#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

/* Whether a terminal shows the word as it is, so that a copy of it is the same word. */
static bool is_clean(const char *word)
{
    struct cs_text clean = {0};
    cs_text_puts(&clean, "");
    cs_paper_clean(&clean, word);
    bool same = strcmp(clean.length == 0 ? "" : clean.bytes, word) == 0;
    cs_text_free(&clean);
    return same;
}

/* Whether the text begins with %NAME%, which cmd replaces even between quotes. */
static bool is_variable(const char *at)
{
    size_t name = *at == '%' ? strspn(at + 1, ALPHANUMERIC "_") : 0;
    return name > 0 && at[1 + name] == '%';
}

/* PowerShell ends a string at typographic double quotes too: U+201C to U+201E. */
static bool is_typographic_quote(const char *at)
{
    return strncmp(at, "\xE2\x80", 2) == 0 && at[2] != '\0' &&
           strchr("\x9C\x9D\x9E", at[2]) != nullptr;
}

bool cs_shell_is_portable(const char *word)
{
    for (const char *at = word; *at != '\0'; at++) {
        bool is_last = at[1] == '\0';
        bool expands = *at == '$' && !is_last && at[1] != '/' && at[1] != ' ';
        bool escapes = *at == '\\' && (is_last || at[1] == '\\' || at[1] == '$');
        if (expands || escapes || strchr("\"`!", *at) != nullptr || is_variable(at) ||
            is_typographic_quote(at)) {
            return false;
        }
    }
    return is_clean(word);
}

/* PowerShell reads "a,b" as a list and "@a" as a variable, and splits "-a.b" at the point. */
static bool is_bare(const char *word)
{
    return word[0] != '\0' && word[0] != '@' && (word[0] != '-' || word[1] == '\0') &&
           strspn(word, ALPHANUMERIC "_-./:=+@%") == strlen(word);
}

/* $'…', as bash, zsh, ksh and the POSIX of 2024 have it: every byte that may not be shown as a
 * number. */
static void add_in_dollars(struct cs_text *out, const char *word)
{
    cs_text_puts(out, "$'");
    for (; *word != '\0'; word++) {
        unsigned char byte = (unsigned char)*word;
        if (*word == '\'' || *word == '\\') {
            cs_text_printf(out, "\\%c", *word);
        } else if (byte < 0x20 || byte >= 0x7F || byte == '#') {
            cs_text_printf(out, "\\%03o", byte);
        } else {
            cs_text_add(out, word, 1);
        }
    }
    cs_text_puts(out, "'");
}

static void add_in_single_quotes(struct cs_text *out, const char *word)
{
    cs_text_puts(out, "'");
    for (; *word != '\0'; word++) {
        cs_text_add(out, *word == '\'' ? "'\\''" : word, *word == '\'' ? 4 : 1);
    }
    cs_text_puts(out, "'");
}

/* A program on Windows reads \" as a quote, and halves the backslashes before a quote. cmd itself
 * takes each quote as the start or end of a string, and needs ^ before its operators outside. */
static void add_for_cmd(struct cs_text *out, const char *word)
{
    bool is_outside = false;
    cs_text_puts(out, "\"");
    for (; *word != '\0'; word++) {
        char next = word[strspn(word, "\\")];
        if (next == '"' || next == '\0') {
            cs_text_puts(out, "\\");
        } else if (is_outside && strchr("&|<>^", *word) != nullptr) {
            cs_text_puts(out, "^");
        }
        is_outside = is_outside != (*word == '"');
        cs_text_add(out, word, 1);
    }
    cs_text_puts(out, is_outside ? "^\"" : "\"");
}

void cs_shell_word(struct cs_text *out, const char *word, enum cs_shell shell)
{
    if (is_bare(word)) {
        cs_text_puts(out, word);
    } else if (cs_shell_is_portable(word)) {
        cs_text_printf(out, "\"%s\"", word);
    } else if (shell == CS_SHELL_WINDOWS) {
        add_for_cmd(out, word);
    } else if (is_clean(word)) {
        add_in_single_quotes(out, word);
    } else {
        add_in_dollars(out, word);
    }
}

void cs_shell_option(struct cs_text *out, const char *name, const char *value)
{
    cs_text_printf(out, " --%s", name);
    if (value != nullptr && value[0] == '\0') {
        cs_text_puts(out, "=");
    } else if (value != nullptr) {
        cs_text_puts(out, " ");
        cs_shell_word(out, value, CS_SHELL_HERE);
    }
}

size_t cs_command_word(const char *line)
{
    size_t at = 0;
    while (line[at] != '\0' && line[at] != ' ') {
        bool in_dollars = strncmp(line + at, "$'", 2) == 0;
        at += in_dollars;
        char quote = line[at];
        if (quote == '\'' || quote == '"') {
            bool escapes = in_dollars || quote == '"';
            for (at++; line[at] != '\0' && line[at] != quote; at++) {
                at += escapes && line[at] == '\\' && line[at + 1] != '\0';
            }
        }
        at += line[at] == '\\' && line[at + 1] != '\0'; /* 'O'\''Neil' */
        at += line[at] != '\0';
    }
    return at;
}
