/* cli/patterns.h: replaces patterns on the command line by the files that match them. */
#ifndef CS_PATTERNS_H
#define CS_PATTERNS_H

#include "cli/cli.h"

/* Whether the command reads a file at this place among its operands. */
bool cs_operand_is_input(const struct cs_command *command, size_t place);

/* A shell does this where it can, but those of Windows never do. Also finds the files of the
 * scenario library from other folders (cli/library.h). */
void cs_expand_patterns(struct cs_args *args);

/* Whether the name of a file matches the pattern, as this system compares such names. */
bool cs_name_matches(struct cs_arena *arena, const char *pattern, const char *name);

/* Whether `path` exists, or is a pattern that matches something. */
bool cs_path_matches_any(struct cs_arena *arena, const char *path);

/* Whether the name ends with ".json", in upper or lower case. */
bool cs_is_json_name(const char *name);

#endif
