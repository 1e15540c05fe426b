/* tests/cli/docs/manual.h: the Markdown pages of the manual, line by line. */
#ifndef CS_TEST_CLI_MANUAL_H
#define CS_TEST_CLI_MANUAL_H

struct manual_line {
    const char *page;  /* the full path */
    int number;        /* from 1 */
    const char *text;  /* without its line end */
    const char *fence; /* in a block of code: its language, or ""; else NULL */
    const char *note;  /* in a block of code: the line before the block */
};

typedef void manual_visitor(const struct manual_line *line, void *context);

/* Visits each line of a page, except those that open and close blocks of code. */
void manual_read_page(const char *page, manual_visitor *visit, void *context);

/* The same for the READMEs and all pages in docs/. */
void manual_read(manual_visitor *visit, void *context);

/* Whether the extended regular expression matches a part of the text. */
bool manual_matches(const char *text, const char *expression);

#endif
