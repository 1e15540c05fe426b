/* Adds limits to the "Targets" of a design. A limit replaces only the very same one: that for the
 * same type of failure, or the availability for the same period. */
#ifndef CS_SCENARIOS_TARGET_MERGE_H
#define CS_SCENARIOS_TARGET_MERGE_H

#include "scenarios/src/reader/json.h"

struct cs_replaced_limit {
    const char *service;
    const char *kind;     /* "the longest outage after a server failure" */
    const char *was, *is; /* as they were written */
};

struct cs_target_merge {
    struct cs_arena *arena;
    struct cs_json *json;
    cJSON *targets;                     /* the object that is changed */
    struct cs_replaced_limit *replaced; /* so far; the arena's */
    size_t n_replaced;
};

/* The member of the targets that is spelled like `name`, or else that name. */
const char *cs_target_key(const struct cs_target_merge *merge, const char *name);

/* If the target of this name is a text, makes it an object, so that it can take further limits. */
void cs_target_open(struct cs_json *json, struct cs_place place, cJSON *targets, const char *name);

/* Merges a copy of the target `given` into the member `name`, which must live as long as the tree.
 * What is invalid is copied as it is, for the reader to refuse. */
void cs_target_merge(struct cs_target_merge *merge, const char *name, const cJSON *given);

#endif
