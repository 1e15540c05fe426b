/* import/recorders/reading.h: what rows.c and standbys.c share. */
#ifndef CS_IMPORT_RECORDERS_READING_H
#define CS_IMPORT_RECORDERS_READING_H

#include "import/recorders/titles.h"
#include "sim/base/text.h"

/* What a row says besides its server. */
struct cs_row_extras {
    bool has_role; /* it says whether the server is a standby */
    bool is_hot;
    const char *group, *standby, *users; /* the cells of these columns; may be NULL */
};

struct cs_list_reading {
    struct cs_arena *arena;
    struct cs_titles titles;
    struct cs_recorder_list *list;
    struct cs_row_extras *extras; /* by server */
    struct cs_text notes;         /* for the list */
    const char *wrong;            /* the first error; NULL */
    const char **others;          /* servers of other roles, at most CS_LISTED_MOST */
    size_t rows, uncounted, skipped, n_others;
    bool is_below_total;
    int64_t cameras, since_total;
};

/* Notes an error in a cell, unless there is one already. Returns false. */
bool cs_list_refuse(struct cs_list_reading *reading, uint32_t row, enum cs_list_column column,
                    const char *format, ...) CS_PRINTF(4, 5);

/* The server of this name, in any case of letters; NULL. */
struct cs_listed_server *cs_listed_named(const struct cs_recorder_list *list, const char *name);

/* Whether a name or a role says that the server is a standby. */
bool cs_sounds_like_standby(const char *text);

/* Whether it is like "FO1", "HQ-FO" or "Spare 2", and not like "planned" or "No failover". */
bool cs_is_like_server(const char *text);

/* Whether another server has it as its hot standby, or as a group of its own. */
bool cs_is_named_as_standby(const struct cs_recorder_list *list, const char *name);

/* Finds the standbys among the rows, and checks who protects whom. */
void cs_list_find_standbys(struct cs_list_reading *reading);

#endif
