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

/* The same, with the help of the current folder where the two do not tell. Never NULL. */
const char *cs_path_between(struct cs_arena *arena, const char *folder, const char *path);

/* What the file `to` must write for the relative `path` that the file `from` has. An absolute path
 * or a URL stays as it is. */
const char *cs_path_moved(struct cs_arena *arena, const char *path, const char *from,
                          const char *to);

/* The folder of a file, with a slash at its end only if it is a root; "." when it has none. */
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

/* The same for a command that must give the same digest. A trace has the text of each change, so
 * inner quotes are only left out if cs_add_change puts them back as they were. */
void cs_add_replay_option(struct cs_text *out, const char *name, const char *value);

/* Adds a line of what cs_run_options.changes says. */
void cs_add_change(struct cs_text *lines, const char *option, const char *value);

#endif
