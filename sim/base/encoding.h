/* sim/base/encoding.h: the one place where the bytes of a file become text, which is UTF-8.
 *
 * A byte order mark says how a file is encoded. Without one it is UTF-8 or, where it is not valid
 * as that, in the encoding that the user has named. Nothing is guessed. */
#ifndef CS_ENCODING_H
#define CS_ENCODING_H

#include "sim/base/arena.h"
#include "sim/base/text.h"

struct cs_encoding {
    const char *name; /* "Windows-1250" */
    unsigned code_page;
    unsigned char unit; /* bytes of a code unit: 1 or 2 */
    bool is_big_endian;
};

/* Sets the encoding that the user has named, for the whole process and before other threads read
 * files. NULL: none. False if the name is unknown. */
[[nodiscard]] bool cs_encoding_choose(const char *name);

/* Adds the known names, separated by commas. */
void cs_encoding_list(struct cs_text *out);

/* The encoding that the user has named, or else UTF-8. */
const struct cs_encoding *cs_encoding_chosen(void);

/* The length of the byte order mark that `bytes` begin with; 0: there is none. Otherwise this sets
 * `encoding`. */
size_t cs_encoding_mark(const char *bytes, size_t length, const struct cs_encoding **encoding);

/* Adds the bytes as UTF-8. What isn't valid becomes the byte 0xFF, which no UTF-8 has. */
void cs_encoding_convert(const struct cs_encoding *encoding, const char *bytes, size_t length,
                         struct cs_text *out);

/* The number of bytes before the first that is NUL or no UTF-8. */
size_t cs_text_length_valid(const char *bytes, size_t length);

/* Sentences for a file with such a byte: the cause, and what to do. */
const char *cs_encoding_problem(void);

/* Whether bytes without a mark are valid both as UTF-8 and in the encoding that the user has named,
 * and mean different texts. */
bool cs_encoding_is_ambiguous(const char *bytes, size_t length);

/* The text of a whole file, without its mark. It may not be valid: see cs_text_length_valid.
 * Changes `length`; a copy is in the arena. */
const char *cs_saved_text(struct cs_arena *arena, const char *bytes, size_t *length);

#endif
