/* tests/oracle/exceptions.h: the edges of the exceptions that rules make. */
#ifndef CS_EXCEPTIONS_H
#define CS_EXCEPTIONS_H

#include "tests/oracle/tale.h"

/* Each tale is just inside an exception and doesn't break its rule. The doctored tale is just
 * outside, and breaks it. */
extern const struct claim exception_edges[];
extern const size_t exception_edges_count;

#endif
