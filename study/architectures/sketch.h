/* study/architectures/sketch.h: the tree of a design while it is converted. For the files behind
 * build.h alone. */
#ifndef CS_STUDY_ARCHITECTURES_SKETCH_H
#define CS_STUDY_ARCHITECTURES_SKETCH_H

#include "scenarios/reader/reader.h"
#include "study/architectures/build.h"

#define CS_PAIR_MEMBER "ManagementServerFailover"

/* Where one of the two servers of an architecture stands. */
struct cs_server_slot {
    const char *name, *address; /* the address may be NULL */
    int machine;                /* of the original, whose place it takes; CS_NONE: it is new */
    int network;
    int place; /* a fault domain that is no host; CS_NONE */
    int host;  /* CS_NONE: it is physical */
};

struct cs_sketch {
    struct cs_arena *arena;
    struct cs_json *json;
    const struct cs_design *from; /* the original; indices are its own */
    const cJSON *given;           /* its tree */
    cJSON *root;
    enum cs_way_id present, way;
    bool keeps_parts;   /* all that the original has is where it was */
    bool keeps_cluster; /* both are clusters, and only SQL Server changes */
    struct cs_server_slot slots[2];
    const char *domain;   /* of Active Directory; NULL: none is given */
    struct cs_text taken; /* has every name and address in use, in quotes */
    struct cs_text notes;
};

static inline bool cs_is_clustered(enum cs_way_id way)
{
    return way == CS_WAY_CLUSTER || way == CS_WAY_GROUP;
}

/* ---- sketch.c: editing ---- */

/* A new value from JSON in which ' stands for " and each $ for the next argument, a text. Members
 * whose text is NULL are left out. */
cJSON *cs_sketch_value(struct cs_sketch *sketch, const char *form, ...);

/* Sets a member to a new value, a text, or a copy. NULL removes the member. */
void cs_sketch_put(struct cs_sketch *sketch, cJSON *object, const char *key, cJSON *value);
void cs_sketch_text(struct cs_sketch *sketch, cJSON *object, const char *key, const char *text);
void cs_sketch_copy(struct cs_sketch *sketch, cJSON *object, const char *key, const cJSON *value);

/* Appends a new value to the list `key`, which is made if it is missing. Returns the value. */
cJSON *cs_sketch_append(struct cs_sketch *sketch, cJSON *object, const char *key, cJSON *value);

/* Removes the members, whose names are separated by blanks. `object` may be NULL. */
void cs_sketch_remove(cJSON *object, const char *keys);

/* The first element of the list `key`, and the one with this "Name"; NULL. */
cJSON *cs_sketch_first(const cJSON *object, const char *key);
cJSON *cs_sketch_named(const cJSON *object, const char *key, const char *name);
void cs_sketch_remove_named(cJSON *object, const char *key, const char *name);

/* Whether any text in the value, which may be NULL, is this name. */
bool cs_sketch_mentions(const cJSON *value, const char *name);

/* Only the names and addresses that the sketch and its slots have now are in use. */
void cs_sketch_free_names(struct cs_sketch *sketch);

/* An unused name: `stem`, with a number from `first` on unless that is 0 and the stem is free. */
const char *cs_sketch_name(struct cs_sketch *sketch, const char *stem, int first);

/* An unused address in the subnet of the slot; NULL if none is known. */
const char *cs_sketch_address(struct cs_sketch *sketch, const struct cs_server_slot *slot);

/* The name of a fault domain; NULL for CS_NONE. */
const char *cs_sketch_place(const struct cs_sketch *sketch, int domain);

/* A duration as designs write it, with its provenance. */
cJSON *cs_sketch_duration(struct cs_sketch *sketch, const struct cs_duration *duration);

/* Adds a sentence, whose hole is `name`, to the notes. */
void cs_sketch_note(struct cs_sketch *sketch, enum cs_fixed_text text, const char *name);

/* The sketch as it is. Its design is NULL, and it is a misfit, if it doesn't load. */
struct cs_built_way cs_sketch_load(const struct cs_sketch *sketch);

/* The same for the text of a design, which is freed. */
void cs_way_load(struct cs_arena *arena, struct cs_built_way *built, struct cs_text *text);

/* ---- The steps, in their order ---- */

/* slots.c: chooses the places of the servers. */
void cs_sketch_find_slots(struct cs_sketch *sketch);
/* A place that fails with neither slot; NULL, with a note if they need one. */
const char *cs_sketch_third_place(struct cs_sketch *sketch);
const char *cs_sketch_machine_name(const struct cs_design *design, int machine);

/* servers.c: removes SQL Server from where it runs; replaces the servers. */
void cs_sketch_release_sql(struct cs_sketch *sketch);
void cs_sketch_replace_servers(struct cs_sketch *sketch);
bool cs_is_role_of_sql(const struct cs_design *design, int role);
bool cs_moves_with_manager(const struct cs_design *design, const struct cs_component *component);
/* Makes all addresses lead to the Management Server under this name. */
void cs_sketch_address_manager(struct cs_sketch *sketch, const char *name);
/* A new element of "Nodes" or "Computers". */
cJSON *cs_sketch_add_server(struct cs_sketch *sketch, const char *list,
                            const struct cs_server_slot *slot);

/* cluster.c: makes the slots a cluster with the Management Server; adds SQL Server to a cluster. */
void cs_sketch_add_cluster(struct cs_sketch *sketch);
void cs_sketch_cluster_sql(struct cs_sketch *sketch);

/* equipment.c: the shared storage, which is added if there is none; hosts for one virtual server;
 * removes the storage, hosts and networks that only the former architecture used. */
cJSON *cs_sketch_storage(struct cs_sketch *sketch);
void cs_sketch_add_hosts(struct cs_sketch *sketch, cJSON *server);
void cs_sketch_remove_unused(struct cs_sketch *sketch);

/* durations.c: gives servers and processes the durations that the original has for theirs. */
void cs_sketch_carry_durations(struct cs_sketch *sketch);

/* entries.c: leaves those entries in "Failures" whose parts the sketch has. */
void cs_sketch_keep_failures(struct cs_sketch *sketch);

#endif
