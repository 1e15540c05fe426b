/* language/distributions.h: the distribution of a duration in words. */
#ifndef CS_LANGUAGE_DISTRIBUTIONS_H
#define CS_LANGUAGE_DISTRIBUTIONS_H

#include "language/language.h"

/* "30 s to 2 min, typically 1 min" for "triangular(30s, 1m, 2m)", and so for all that designs may
 * give (docs/scenarios.md). Any other text is returned as it is. */
const char *cs_say_distribution(struct cs_arena *arena, const struct cs_language *language,
                                const char *text);

#endif
