/* cli/library.h: the scenario library that came with the program. For the main thread only. */
#ifndef CS_LIBRARY_H
#define CS_LIBRARY_H

#include "cli/cli.h"

/* Where a file, folder or pattern of the command line would be in the library, whether or not it is
 * there. NULL: it belongs to the current folder, or there is no library. */
const char *cs_library_path(const struct cs_args *args, const char *path);

/* The given option, such as "strict", with which the library needs its full path; NULL: none. */
const char *cs_library_barred_by(const struct cs_args *args);

/* Whether the command reads the library's file in place of the missing `path`. */
bool cs_library_allows(const struct cs_args *args, const char *path);

/* The shortest path by which the command finds `file`, which is a full path in the library. */
const char *cs_library_short_path(const struct cs_args *args, const char *file);

/* The file that a stored suite or part means by `path`. That is `path` itself, unless it names a
 * file of the library, or of a copy of it, without the folder of its subject. */
const char *cs_library_stored_path(struct cs_arena *arena, const char *path);

/* Notes that the library's file or folder at `path` is read in place of a path that is missing. */
void cs_library_note(const char *path);

/* Prints the line that names what was noted, unless a result has it already. */
void cs_library_print(struct cs_paper *paper);

/* Adds what was noted to the last object in `out`, as its member "fromLibrary". */
void cs_library_json(struct cs_text *out);

/* Forgets what was noted, because the command reads none of it. */
void cs_library_forget(void);

/* Forgets what was noted. If no result has named it, a message does. */
void cs_library_end(void);

#endif
