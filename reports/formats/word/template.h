/* reports/formats/word/template.h: what a Word file takes from the sender's own. */
#ifndef CS_WORD_TEMPLATE_H
#define CS_WORD_TEMPLATE_H

#include "reports/formats/word/package.h"

/* In twentieths of a point, as all lengths in this folder. */
struct cs_word_page {
    int width, height;
    int top, right, bottom, left; /* margins; above and below, less than 0 if a header can't push */
    int header, footer, gutter;
};

enum cs_word_pages { CS_PAGES_ALL, CS_PAGES_FIRST, CS_PAGES_EVEN, CS_PAGE_KINDS };
enum cs_word_edge { CS_EDGE_HEADER, CS_EDGE_FOOTER, CS_EDGES };

/* "default", "first", "even" and "header", "footer", as the standard has them. */
extern const char *const cs_word_pages_names[CS_PAGE_KINDS];
extern const char *const cs_word_edge_names[CS_EDGES];

/* Parts that it lacks are NULL. Styles, numbering, headers and footers have trees. */
struct cs_word_template {
    struct cs_part *styles, *numbering, *theme, *fonts;
    struct cs_part *properties; /* the custom ones, if a header or footer shows one */
    struct cs_part *edges[CS_EDGES][CS_PAGE_KINDS]; /* NULL also for an empty one */
    struct cs_word_page page;                       /* a width of 0: it has none that is usable */
    const char *title, *subject;                    /* its properties, escaped; NULL: it has none */
    bool has_first, has_even; /* these pages have headers and footers of their own */
    bool is_first_a_cover;    /* those of the first page were made for other margins */
    bool mirrors_margins;
};

/* Reads a template into the arena. NULL with words in `why`, as cs_word_template_check has them. */
struct cs_word_template *cs_word_template_read(struct cs_arena *arena, const char *bytes,
                                               size_t length, struct cs_text *why);

#endif
