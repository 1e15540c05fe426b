/* import/recorders/titles.h: finds the row of titles, and what each column means. */
#ifndef CS_IMPORT_RECORDERS_TITLES_H
#define CS_IMPORT_RECORDERS_TITLES_H

#include "import/recorders/result.h"
#include "import/spreadsheet/spreadsheet.h"

enum { CS_TITLE_ROWS = 30 }; /* they are among so many rows, not counting empty ones */

struct cs_titles {
    int known;                      /* columns; 0: there are no titles */
    int positions[CS_LIST_COLUMNS]; /* from 0; -1: it is missing, or isn't used */
    bool lists_cameras;
    size_t view;
    struct cs_sheet_row row;  /* the arena's */
    const char *nearest;      /* without titles: a cell that is nearly "Recorder"; may be NULL */
    const char *other_sheets; /* that have titles, too: "B, C"; NULL */
    const char *wrong;        /* why a view could not be read; NULL */
};

/* The row with the most known titles, in any view. */
struct cs_titles cs_titles_find(struct cs_arena *arena, struct cs_spreadsheet *file);

/* As the manual has it: "Hot standby". */
const char *cs_list_title(enum cs_list_column column);

/* The place of `text` among `words`, which are in small letters with a blank after each; -1. Case,
 * blanks, punctuation and a remark in brackets don't count. */
int cs_word_among(const char *text, const char *words);

#endif
