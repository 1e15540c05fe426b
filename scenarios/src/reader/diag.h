/* scenarios/src/reader/diag.h: the errors in an input file, all reported at once. */
#ifndef CS_DIAG_H
#define CS_DIAG_H

#include "sim/base/arena.h"
#include "sim/base/text.h"

enum {
    CS_DIAGS_KEPT = 20,  /* more are only counted */
    CS_FOUND_SHOWN = 60, /* characters of a text that a message shows */
    CS_NAMES_SHOWN = 8   /* names in a list of what would have been right */
};

/* One error. The texts are safe to print: control characters are escaped. */
struct cs_diag {
    const char *file;      /* as named on the command line; "--set 1" for the first override */
    uint32_t line, column; /* from 1, the column in characters; 0: the file as a whole */
    const char *path;      /* "$.Nodes[1].Name"; NULL when there is none */
    const char *message;   /* whole sentences: what is wrong, then what to do */
    const char *mistake;   /* errors with the same text here are one mistake; NULL: an own one */
    bool is_slip;          /* says what was meant: shown instead of others of the mistake */
    const char *unused;    /* of a warning that a value has no effect: the name of that; NULL */
    unsigned repeated;     /* how often it occurred again */
};

/* All errors of a load. Start with cs_diags_init. */
struct cs_diags {
    struct cs_arena *arena;             /* owns the texts */
    struct cs_diag kept[CS_DIAGS_KEPT]; /* the first ones */
    size_t count;                       /* found */
    size_t follow_ups; /* of these: consequences of others, which are neither kept nor shown */
    const char
        *environment; /* one sentence when a file cannot be read (exit status 3), else NULL */
    bool file_failed; /* an error is a file that cannot be read: also exit status 3 */
    struct cs_diag warnings[CS_DIAGS_KEPT]; /* valid input that may not mean what was intended */
    size_t n_warnings;                      /* found; only the first CS_DIAGS_KEPT are kept */
};

void cs_diags_init(struct cs_diags *diags, struct cs_arena *arena);

/* True when a load has failed, for whichever reason. */
bool cs_diags_any(const struct cs_diags *diags);

/* 0 nothing wrong, 2 the input is wrong, 3 the environment failed. */
int cs_diags_exit_status(const struct cs_diags *diags);

/* Keeps a copy of the error (its texts must outlive `diags`), or counts it when there are too
 * many. */
void cs_diags_add(struct cs_diags *diags, const struct cs_diag *diag);

/* The same for a warning, which doesn't fail the load. A repeated one is kept once. */
void cs_diags_warn(struct cs_diags *diags, const struct cs_diag *warning);

/* Counts an error that only follows from another one. */
void cs_diags_follow(struct cs_diags *diags);

/* How many errors are to be shown: those that are kept, and the others. */
size_t cs_diags_shown(const struct cs_diags *diags, size_t *others);

/* True when further errors are only counted, so that their texts are not needed. */
bool cs_diags_full(const struct cs_diags *diags);

/* `text` in quotes, as a message shows it: control and direction-changing characters escaped, cut
 * after CS_FOUND_SHOWN characters. Bytes that are no UTF-8 are shown as \xNN. */
const char *cs_diag_quote(struct cs_arena *arena, const char *text, size_t length);

/* Adds `length` bytes of `text` so that a terminal is safe, after at most `most` characters "…". */
void cs_text_shown(struct cs_text *out, const char *text, size_t length, size_t most);

/* The message for a wrong value: "found FOUND, expected EXPECTED. Did you mean "NEAREST"?";
 * `nearest` may be NULL. */
const char *cs_diag_found(struct cs_arena *arena, const char *found, const char *expected,
                          const char *nearest);

/* "Cluster1, Cluster2": the first CS_NAMES_SHOWN names and how many more there are. */
const char *cs_diag_list(struct cs_arena *arena, const char *const *names, size_t count);

/* The message of one error, without a newline:
 * FILE:LINE:COLUMN: PATH: MESSAGE */
void cs_diag_text(const struct cs_diag *diag, struct cs_text *out);

/* Every message on a line of its own, in the order of the files, then "and N more errors". */
void cs_diags_text(const struct cs_diags *diags, struct cs_text *out);

#endif
