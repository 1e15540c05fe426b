/* language/names.h: the forms that the names of services and parts take in English
 * sentences. Texts ask for them with their holes (language.h). */
#ifndef CS_LANGUAGE_NAMES_H
#define CS_LANGUAGE_NAMES_H

#include "sim/base/arena.h"
#include "sim/base/text.h"

/* Adds a label, or a list of labels, as a sentence has it: "log-in" of "Log in", "the Event Server"
 * of "Event Server". Any other name stays as it is, also as the first word. */
void cs_put_in_sentence(struct cs_text *out, const char *labels, bool is_first_word);

/* "faulty update" for "Faulty update". A title with the name of a product keeps its capital. */
const char *cs_title_in_sentence(struct cs_arena *arena, const char *title);

/* Whether a verb after them is in the plural. A name that is no label counts as one thing. */
bool cs_is_plural(const char *labels);

/* How many of the `length` bytes of `text` are said before `name`: all, unless they end with a kind
 * of part that the name says itself, as "disk " does before "Witness Disk". */
size_t cs_without_kind(const char *text, size_t length, const char *name);

/* "service crashes" of "service crash". A name that users gave, with capitals or digits, stays. */
const char *cs_plural_of(struct cs_arena *arena, const char *kind);

#endif
