/* cli/patterns.h: replaces patterns on the command line by the files that match them. */
#ifndef CS_PATTERNS_H
#define CS_PATTERNS_H

#include "cli/cli.h"

/* A shell does this where it can. But the one of Windows never does, and no other finds what has
 * been sorted into folders: a pattern of .json files that matches nothing in its own folder stands
 * for the scenarios in the folders directly below (see cs_file_below). */
void cs_expand_patterns(struct cs_args *args);

/* Whether the name ends with ".json", in upper or lower case. */
bool cs_is_json_name(const char *name);

#endif
