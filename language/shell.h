/* language/shell.h: writes command lines that people paste into sh, cmd or PowerShell. */
#ifndef CS_SHELL_H
#define CS_SHELL_H

#include "sim/base/text.h"

/* Whose quoting is used for a word that no quoting protects in all three shells. */
enum cs_shell { CS_SHELL_POSIX, CS_SHELL_WINDOWS };

#ifdef _WIN32
#define CS_SHELL_HERE CS_SHELL_WINDOWS
#else
#define CS_SHELL_HERE CS_SHELL_POSIX
#endif

/* Whether sh, cmd and PowerShell all read the word unchanged between double quotes. */
bool cs_shell_is_portable(const char *word);

/* Adds one word: bare if it can be, else in double quotes if it is portable. Only other words
 * depend on `shell`: they get the single quotes of sh ($'…' for what a terminal would not show), or
 * the double quotes and backslashes of cmd. */
void cs_shell_word(struct cs_text *out, const char *word, enum cs_shell shell);

/* Adds " --name value" for this system. `value` NULL: the option has none. An empty value is
 * written as "--name=", because PowerShell 5.1 drops an empty word. */
void cs_shell_option(struct cs_text *out, const char *name, const char *value);

/* The length of the first word of a command line that was written here, quotes included. */
size_t cs_command_word(const char *line);

#endif
