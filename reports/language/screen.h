/* reports/language/screen.h: pieces of a first screen: what a command prints by default, whatever
 * the size of its input. */
#ifndef CS_SCREEN_H
#define CS_SCREEN_H

#include "reports/language/paper.h"

enum { CS_SCREEN_LINES = 22 };

/* The lines in `text`. */
size_t cs_screen_lines(const struct cs_text *text);

/* A paragraph of at most `lines` (1 or more) lines, like cs_paper_text; what does not fit is
 * replaced by "...". */
void cs_screen_text(struct cs_paper *paper, struct cs_arena *arena, unsigned indent,
                    enum cs_ink ink, const char *text, unsigned lines);

/* A row like cs_paper_row; its last cell is cut in the same way. */
void cs_screen_row(struct cs_paper *paper, struct cs_arena *arena, unsigned indent,
                   const struct cs_cell *cells, size_t count, unsigned lines);

/* Adds a command that begins with "clustersim" as the user begins it, such as "./clustersim". */
void cs_screen_as_typed(struct cs_text *out, const struct cs_paper *paper, const char *command);

/* A shell command, ready to be copied. One that is wider than the paper continues on the next line
 * after a backslash, as POSIX shells read it; on Windows it is one line. Where it would take more
 * than three lines, or can't be broken to fit, `instead` is printed: a sentence. */
void cs_screen_command(struct cs_paper *paper, const char *command, const char *instead);

/* Prints `argument` in as much detail as fits the screen: with the highest `room` of 1 to `most`
 * with which `print` prints at most CS_SCREEN_LINES lines, else with 1. A higher `room` must not
 * print fewer lines. How much fits does not depend on the length of a command (its files may be
 * anywhere): a command that needs more lines than are left is replaced by its sentence. */
typedef void cs_screen_print(struct cs_paper *paper, const void *argument, unsigned room);
void cs_screen_fit(struct cs_paper *paper, cs_screen_print *print, const void *argument,
                   unsigned most);

#endif
