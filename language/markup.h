/* language/markup.h: texts of the trace and the user inside HTML, SVG and XML. */
#ifndef CS_MARKUP_H
#define CS_MARKUP_H

#include "sim/base/text.h"

/* Adds `string` so that nothing in it is markup, in a text as well as between quotes; control
 * characters and marks that turn the direction of writing are shown as their numbers. NULL: none.
 */
void cs_markup(struct cs_text *out, const char *string);

/* The same in a page's text, where a long name that does not fit is broken between its parts:
 * "RedundantStorage|Target". */
void cs_markup_text(struct cs_text *out, const char *string);

/* The same in a file of results that a build server prints: no line of it is a command to GitHub.
 * An apostrophe stays, so it does not end what stands between quotes. */
void cs_markup_printed(struct cs_text *out, const char *string);

/* Adds ` name="value"`. */
void cs_markup_attribute(struct cs_text *out, const char *name, const char *value);

/* Adds ` data-seq="12"` for what tells of the record 12; nothing for 0. */
void cs_markup_seq(struct cs_text *out, uint64_t seq);

/* Adds the bytes in base64. */
void cs_markup_base64(struct cs_text *out, const unsigned char *bytes, size_t length);

#endif
