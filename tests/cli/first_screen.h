/* tests/cli/first_screen.h: the limits of what a command prints by default. */
#ifndef CS_TEST_CLI_FIRST_SCREEN_H
#define CS_TEST_CLI_FIRST_SCREEN_H

enum { FIRST_SCREEN_LINES = 22, FIRST_SCREEN_COLUMNS = 80 };

/* Fails the test unless `out` is 1 to 22 lines of at most 80 columns. All of it must be ASCII, but
 * for the names in the input, when `names_are_ascii` is 0. `what` names the command in messages. */
void expect_first_screen(const char *out, int names_are_ascii, const char *what);

/* The same with at most `most` lines: 22 are an aim, for which no sentence is cut. */
void expect_screen_within(unsigned most, const char *out, int names_are_ascii, const char *what);

#endif
