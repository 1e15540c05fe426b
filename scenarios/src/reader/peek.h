/* scenarios/src/reader/peek.h: recognizes the type of a file before it is loaded. */
#ifndef CS_PEEK_H
#define CS_PEEK_H

#include "scenarios/src/reader/json.h"

enum cs_file_kind {
    CS_FILE_SCENARIO, /* has "design", "actions", "until" or "expect" at its top, or nearly so */
    CS_FILE_SUITE,    /* has "scenarios", or nearly so */
    CS_FILE_DESIGN,   /* has "Cluster" or "Nodes" */
    CS_FILE_OTHER,    /* other JSON */
    CS_FILE_BAD       /* cannot be read, or is no JSON: loading it says what is wrong */
};

/* The kind of the file with this tree; CS_FILE_BAD for NULL. */
enum cs_file_kind cs_file_kind_of(const cJSON *root);

/* What a file is that was given in place of `expected` ("a scenario"), and what to do with it:
 * "This is a trace, not a scenario. Use …". `root` is its tree, or NULL before it is read as JSON.
 * NULL: it may be what was expected. */
const char *cs_file_misplaced(struct cs_arena *arena, const char *bytes, size_t length,
                              const cJSON *root, const char *expected);

/* The same of bytes that may be JSON. */
const char *cs_file_told(struct cs_arena *arena, const char *bytes, size_t length,
                         const char *expected);

struct cs_peek {
    enum cs_file_kind kind;
    const char *title;  /* NULL: it has none */
    const char *design; /* the file that a scenario names, as seen from its folder; NULL */
    const char *const *tags;
    size_t n_tags; /* of a scenario */
};

/* Looks at the regular file at `path`. Says nothing about mistakes: the one who loads the file
 * does. */
struct cs_peek cs_file_peek(struct cs_arena *arena, const char *path);

/* What a file with these bytes is if people maintain it: "a design", "a scenario", "a test
 * suite" or "a cover for reports", also one with a syntax error. NULL for results of clustersim and
 * all other files. */
const char *cs_file_authored(const char *bytes, size_t length, bool is_named_json);

#endif
