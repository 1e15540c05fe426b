/* cli/library.h: the scenario library that came with the program, and its former paths. For the
 * main thread only. */
#ifndef CS_LIBRARY_H
#define CS_LIBRARY_H

#include "cli/cli.h"

/* Where a file, folder or pattern of the command line would be in the library, whether or not it is
 * there. NULL: it belongs to the current folder, or there is no library. */
const char *cs_library_path(const struct cs_args *args, const char *path);

/* Whether the command may use `found`, the library's, for the missing `path`. Else a message says
 * how to get it. */
bool cs_library_allows(const struct cs_args *args, const char *path, const char *found);

/* Calls `visit` with each former path in `folder` whose file name matches `pattern`, if `folder` is
 * the library, a copy of it, or the folder "regressions" in one of them. */
typedef void cs_library_visit(void *argument, const char *former, const char *current);
void cs_library_each_former(struct cs_arena *arena, const char *folder, const char *pattern,
                            cs_library_visit *visit, void *argument);

/* Where the file is now if `path` is missing and a former path of the library; else `path`. */
const char *cs_library_current(struct cs_arena *arena, const char *path);

/* The same, and notes the file if it has moved. */
const char *cs_library_resolve(struct cs_arena *arena, const char *path);

/* Notes that the library's file or folder at `path` is read in place of a path that is missing. */
void cs_library_note(const char *path);

/* Prints the line that names what was noted, unless a result has it already. */
void cs_library_print(struct cs_paper *paper);

/* Adds what was noted to the last object in `out`, as its member "fromLibrary". */
void cs_library_json(struct cs_text *out);

/* Forgets what was noted. If no result has named it, a message does. */
void cs_library_end(void);

#endif
