/* language/split_words.h: the warning of a split brain, with the remedy for its cause. */
#ifndef CS_LANGUAGE_SPLIT_WORDS_H
#define CS_LANGUAGE_SPLIT_WORDS_H

#include "language/language.h"
#include "vocabulary/split_causes.h"

/* `splits` has bits of enum cs_split_cause. NULL if it has none. */
const char *cs_say_split(const struct cs_language *language, unsigned splits);

#endif
