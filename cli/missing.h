/* cli/missing.h: says which path was meant by a file of the command line that is missing. */
#ifndef CS_MISSING_H
#define CS_MISSING_H

#include "cli/cli.h"

/* Call after cs_expand_patterns. If a missing input has a namesake in a subfolder or in the
 * scenario library, says one message for each missing input, and returns CS_EXIT_ENVIRONMENT.
 * Otherwise the command reports a missing file when it reads it. */
int cs_missing_check(const struct cs_args *args);

#endif
