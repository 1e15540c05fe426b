/* scenarios/src/reader/loading.h: one load, as load.c and source.c share it. */
#ifndef CS_SCENARIOS_LOADING_H
#define CS_SCENARIOS_LOADING_H

#include "scenarios/src/reader/source.h"

/* A file that was read before the load. */
struct cs_input {
    const char *file;  /* as messages name it; NULL: there is no such input */
    const char *fault; /* why it couldn't be read, as cs_file_read says it; NULL: it was */
    const char *bytes;
    size_t length;
    const struct cs_json_saved *tree; /* NULL: not yet parsed, or not JSON */
};

struct cs_load_request {
    const struct cs_input *input;
    const struct cs_input *design; /* used if the scenario names this file; may be NULL */
    enum cs_source_type type;
    const struct cs_load_options *options;  /* may be NULL */
    struct cs_changes changes;              /* after those of the options */
    const struct cs_what_if *what_if;       /* the scenario to make for a design; NULL: none */
    bool design_changes_only;               /* skip changes of a scenario's members */
    uint64_t *fingerprint;                  /* takes that of the design; may be NULL */
    const struct cs_json_saved **tree;      /* takes the design's, with all changes; may be NULL */
    const struct cs_json_saved **own_tree;  /* the same of the file itself */
    const struct cs_json_saved **base_tree; /* as cs_source_base_tree gives it; may be NULL */
};

struct cs_loaded {
    const struct cs_scenario *scenario; /* NULL for a design */
    const struct cs_design *design;     /* NULL on any error */
};

struct cs_loaded cs_load(struct cs_arena *arena, const struct cs_load_request *request,
                         struct cs_diags *diags);

/* Reads a file into the arena, and doesn't parse it. */
struct cs_input cs_input_read(struct cs_arena *arena, const char *path, bool regular);

/* Reads the design file that the scenario in the request names, after all changes. The result has
 * no file if it names none. */
struct cs_input cs_input_of_design(struct cs_arena *arena, const struct cs_load_request *request);

#endif
