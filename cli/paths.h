/* cli/paths.h: file paths: normalise, join and split them, and quote them for a shell. */
#ifndef CS_PATHS_H
#define CS_PATHS_H

#include "sim/base/arena.h"
#include "sim/base/text.h"

bool cs_ends_with(const char *text, const char *end);

/* The path without ".", doubled slashes, a slash at its end, and "a/..": nothing but the text is
 * looked at. */
const char *cs_path_plain(struct cs_arena *arena, const char *path);

/* The same path in its plain form; where a link makes that another file, as it was written. */
const char *cs_path_settle(struct cs_arena *arena, const char *path);

/* "folder/name"; the name alone when it counts from no folder, or the folder is ".". */
const char *cs_path_join(struct cs_arena *arena, const char *folder, const char *name);

/* The path as a file in `folder` names it. NULL when the two do not tell: one of them is absolute,
 * or the folder is above the current one. */
const char *cs_path_from(struct cs_arena *arena, const char *folder, const char *path);

/* The folder of a file, without the slash; "." when it has none. */
const char *cs_path_folder(struct cs_arena *arena, const char *file);

/* The name of a file without its folder; a part of `file`. */
const char *cs_path_base(const char *file);

/* "scenarios/a.json" is the case "scenarios/a". */
const char *cs_path_name(struct cs_arena *arena, const char *file);

/* Adds a blank and the name of a file as a word of a command line that is no option. */
void cs_add_path(struct cs_text *out, const char *path);

/* Adds " --name value", quoted for a shell; `value` is NULL for an option without one. A change
 * (--set, --with, --and) loses its inner quotes where it means the same without them, because
 * PowerShell 5.1 removes them. */
void cs_add_option(struct cs_text *out, const char *name, const char *value);

#endif
