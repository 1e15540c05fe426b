/* import/recorders/reading.h: what rows.c and standbys.c share. */
#ifndef CS_IMPORT_RECORDERS_READING_H
#define CS_IMPORT_RECORDERS_READING_H

#include "import/recorders/titles.h"
#include "sim/base/text.h"

struct cs_list_reading {
    struct cs_arena *arena;
    struct cs_titles titles;
    struct cs_recorder_list *list;
    bool *has_role;       /* by server: its row says whether it is a standby */
    const char **groups;  /* by server: its cell of CS_LIST_GROUP */
    struct cs_text notes; /* for the list */
    const char *wrong;    /* the first error; NULL */
    size_t rows, uncounted, skipped;
    int64_t cameras, since_total;
};

/* Notes an error in a cell, unless there is one already. Returns false. */
bool cs_list_refuse(struct cs_list_reading *reading, uint32_t row, enum cs_list_column column,
                    const char *format, ...) CS_PRINTF(4, 5);

/* The server of this name, in any case of letters; NULL. */
struct cs_listed_server *cs_listed_named(const struct cs_recorder_list *list, const char *name);

/* Whether a name or a role says that the server is a standby. */
bool cs_sounds_like_standby(const char *text);

/* Finds the standbys among the rows, and checks who protects whom. */
void cs_list_find_standbys(struct cs_list_reading *reading);

#endif
