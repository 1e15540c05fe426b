/* reports/suite/golden.h: golden files: a run as lines of text that can be stored and compared. */
#ifndef CS_GOLDEN_H
#define CS_GOLDEN_H

#include "reports/story/story.h"

/* A text cut into lines, without their ends; "\r\n" ends a line as "\n" does. */
struct cs_lines {
    const char **list;
    size_t count;
};

struct cs_lines cs_lines_of(struct cs_arena *arena, const char *text, size_t length);

/* The text of a golden file: a comment, then from the first event on a line for each record that
 * the story digest covers, with the same fields except the source: it is no behaviour. */
struct cs_golden {
    struct cs_lines lines;
    uint64_t *seqs;   /* the record of each line; 0: none */
    const char *text; /* all lines, each with its end */
};

/* Everything is the story's arena's. */
struct cs_golden cs_golden_of(const struct cs_story *story);

/* The same with the initial state before the first event: how golden files were written before. */
struct cs_golden cs_golden_with_setup(const struct cs_story *story);

/* The time that the line begins with, and the rest of the line; -1: it has none. */
cs_time cs_golden_clock(const char *line, const char **rest);

/* What a change of the story means for users, as one or two sentences without the last period:
 * "Downtime of Log in: 55 s before, 1 h 1 min now". */
const char *cs_golden_effect(const struct cs_story *story, const struct cs_lines *old,
                             const struct cs_lines *new);

/* Whether two lines are about the same event, at whatever times; -1: a line has none. */
bool cs_golden_same_event(const char *old, const char *new, cs_time *before, cs_time *after);

/* "Same events, 10 s earlier from 00:10:19", of two stories that differ in times alone; else NULL.
 */
const char *cs_golden_shift(const struct cs_story *story, const struct cs_lines *old,
                            const struct cs_lines *new);

/* The difference between two texts. */
struct cs_diff {
    size_t removed, added;       /* lines; both 0: the texts are equal */
    size_t first_old, first_new; /* the first line that differs, from 0: may be the end */
    /* In the format of `diff -u` without its head, each removed line before the one that takes its
     * place; cut after 60 lines. */
    const char *text;
};

/* Adds the line, with blanks at its end as visible numbers. */
void cs_put_line(struct cs_text *out, const char *line);

/* Compares the lines; in `arena`. */
struct cs_diff cs_diff_lines(struct cs_arena *arena, const struct cs_lines *old,
                             const struct cs_lines *new);

#endif
