/* cli/recorders.h: a table of recording servers, for `init --recorders` and `import`. */
#ifndef CS_CLI_RECORDERS_H
#define CS_CLI_RECORDERS_H

#include "cli/cli.h"
#include "scenarios/src/edit/recorders/recorders.h"

#define CS_SHEET_OPTION                                                                            \
    {"sheet", "NAME",                                                                              \
     "the workbook's sheet with the table (default: the one that says most about servers)"}

struct cs_recorders_job {
    const char *path, *sheet; /* NULL: the sheet that says most about servers */
    struct cs_recorders_order order;
    const char *json;                 /* the design with these servers */
    const char *notes;                /* sentences, a line each */
    int recorders, standbys, cameras; /* of that design; 0 cameras: not counted */
    int protected_recorders;
    const char *sites, *rooms; /* its places, as the end of a sentence */
};

/* Reads the table at `job->path`. Returns an exit status, after a message. With `is_table` it is
 * silent about a file that is no such table, and says there whether it is one. */
[[nodiscard]] int cs_recorders_open(struct cs_arena *arena, struct cs_recorders_job *job,
                                    bool *is_table);

/* Applies it to the source's design with the changes, which must load. Returns an exit status,
 * after a message. */
[[nodiscard]] int cs_recorders_apply(struct cs_arena *arena, struct cs_recorders_job *job,
                                     const struct cs_source *source, struct cs_changes changes);

/* Says what was read, ignored and assumed: on standard error if `paper` is NULL. */
void cs_recorders_tell(struct cs_arena *arena, const struct cs_recorders_job *job,
                       struct cs_paper *paper);

/* The same as JSON. `file`: where the design was written. */
void cs_recorders_json(struct cs_arena *arena, const struct cs_recorders_job *job, const char *file,
                       struct cs_text *out);

#endif
