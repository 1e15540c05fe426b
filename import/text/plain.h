/* import/text/plain.h: text that can be shown anywhere. */
#ifndef CS_IMPORT_TEXT_PLAIN_H
#define CS_IMPORT_TEXT_PLAIN_H

#include "sim/base/base.h"

/* Removes control characters other than tabs, escape sequences and the invisible characters that
 * change the direction of text. Unusual blanks become blanks, and bytes that aren't UTF-8 question
 * marks. Returns the new length, which is never greater. */
size_t cs_plain_line(char *text, size_t length);

/* Copies `text` as cs_plain_line leaves it, with blanks for tabs and line ends, and none at its
 * end. If it needs more than `size` bytes with its NUL, it is cut, and ends in "…". `size` is
 * at least 8. Returns its length. */
size_t cs_plain_copy(char *out, size_t size, const char *text);

/* Replaces "<c/>" and "<nl/>", which Management Studio's Log File Viewer exports for a comma and a
 * line end, by a comma and a blank. Returns the new length. */
size_t cs_undo_viewer_marks(char *text);

/* How many of the first bytes are printable ASCII. */
size_t cs_printable_length(const void *bytes, size_t length);

#endif
