/* language/screen.h: commands on a first screen, ready to be copied. */
#ifndef CS_SCREEN_H
#define CS_SCREEN_H

#include "language/paper.h"

/* Adds a command that begins with "clustersim" as the user begins it, such as "./clustersim".
 * It keeps the user's --encoding, since it reads the same files. */
void cs_screen_as_typed(struct cs_text *out, const struct cs_paper *paper, const char *command);

/* A shell command, ready to be copied. One that is wider than the paper continues on the next line
 * after a backslash, as POSIX shells read it; on Windows it is one line. Where it would take more
 * than three lines, or can't be broken to fit, `instead` is printed: a sentence. */
void cs_screen_command(struct cs_paper *paper, const char *command, const char *instead);

#endif
