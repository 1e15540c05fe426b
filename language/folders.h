/* language/folders.h: file names without their folders, for reports that are sent to
 * customers: a folder may name people, computers and other customers. Results are owned by the
 * arena; texts without a folder are returned as they are. */
#ifndef CS_FOLDERS_H
#define CS_FOLDERS_H

#include "sim/trace/trace.h"

/* "/srv/a/b.json" is "b.json". NULL stays NULL. */
const char *cs_file_name(const char *path);

/* A command line of this program, quoted for a shell: its operands, and the JSON files that its
 * options name, without folders. NULL stays NULL. */
const char *cs_command_without_folders(struct cs_arena *arena, const char *command);

/* A copy of the trace whose records name files without folders. Its digests are the original's. */
const struct cs_trace *cs_trace_without_folders(struct cs_arena *arena,
                                                const struct cs_trace *trace);

#endif
