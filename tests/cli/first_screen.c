#include "first_screen.h"

#include <criterion/criterion.h>
#include <string.h>

#include "language/paper.h"

void expect_first_screen(const char *out, int names_are_ascii, const char *what)
{
    expect_screen_within(FIRST_SCREEN_LINES, out, names_are_ascii, what);
}

void expect_screen_within(unsigned most, const char *out, int names_are_ascii, const char *what)
{
    size_t lines = 0;
    for (const char *at = out; *at != '\0'; lines++) {
        size_t length = strcspn(at, "\n");
        char line[4096];
        cr_assert_lt(length, sizeof line, "%s: line %zu has %zu bytes", what, lines + 1, length);
        memcpy(line, at, length);
        line[length] = '\0';
        cr_expect_leq(cs_paper_columns(line), FIRST_SCREEN_COLUMNS, "%s: line %zu is too wide: %s",
                      what, lines + 1, line);
        for (size_t i = 0; names_are_ascii != 0 && i < length; i++) {
            cr_assert((unsigned char)line[i] < 0x80, "%s: line %zu is not ASCII: %s", what,
                      lines + 1, line);
        }
        at += length + (at[length] == '\n');
    }
    cr_expect_geq(lines, 1, "%s prints nothing", what);
    cr_expect_leq(lines, most, "%s prints %zu lines", what, lines);
}
