/* scenarios/src/edit/references.h: which members of a design name its parts. With them, a part is
 * renamed or removed together with every reference to it. All results are the arena's. */
#ifndef CS_SCENARIOS_EDIT_REFERENCES_H
#define CS_SCENARIOS_EDIT_REFERENCES_H

#include "scenarios/src/edit/tree.h"

/* Kinds of names, as bits. Parts of different kinds can have the same name. */
enum : unsigned {
    CS_NAMES_NODE = 1U << 0,
    CS_NAMES_COMPUTER = 1U << 1,
    CS_NAMES_DOMAIN = 1U << 2, /* a site, room, rack or host */
    CS_NAMES_NETWORK = 1U << 3,
    CS_NAMES_ROLE = 1U << 4,
    CS_NAMES_RESOURCE = 1U << 5,
    CS_NAMES_DISK = 1U << 6,
    CS_NAMES_COMPONENT = 1U << 7,
    CS_NAMES_DEVICE = 1U << 8, /* a switch, an array or a controller */
    CS_NAMES_FAILOVER_GROUP = 1U << 9,
    CS_NAMES_CREW = 1U << 10,
    CS_NAMES_MANAGER = 1U << 11, /* the host in an address of the Management Server */
    CS_NAMES_MACHINE = CS_NAMES_NODE | CS_NAMES_COMPUTER
};

struct cs_definition {
    unsigned kind;
    const char *name;
    cJSON *list, *item; /* valid until the part is removed */
};

struct cs_definitions {
    struct cs_definition *list;
    size_t count;
};

/* What tells an element of a list from the others: its name, or the part that it is about; "". */
const char *cs_edit_identity(const cJSON *element);

/* All parts of the design. */
struct cs_definitions cs_edit_definitions(struct cs_arena *arena, const cJSON *root);

/* The part of one of the kinds with this name; NULL. */
const struct cs_definition *cs_defined(struct cs_definitions all, unsigned kinds, const char *name);

struct cs_renamings {
    struct cs_renaming {
        unsigned kinds;
        const char *from, *to;
    } *list;
    size_t count;
};

/* Adds a renaming, unless `to` is NULL. */
void cs_renamings_add(struct cs_arena *arena, struct cs_renamings *all, unsigned kinds,
                      const char *from, const char *to);

/* The new name; NULL if it has none. "Recording Server REC1" follows its computer REC1. */
const char *cs_renamed(struct cs_arena *arena, struct cs_renamings all, unsigned kinds,
                       const char *name);

/* Makes all renamings at once in `root`, which is a tree of the edit. */
void cs_edit_rename(struct cs_edit *edit, cJSON *root, struct cs_renamings renamings);

struct cs_mending {
    const cJSON *original; /* the design before parts were removed */
    const cJSON *model;    /* has the parts that new references can name */
    bool keeps_places;     /* a site, room or rack comes back if something is still in it */
};

/* Mends the references to missing parts. A computer that is still needed comes back. What was in a
 * missing fault domain or network moves. Other references go. Those without which the design would
 * mean something else stay, so that it doesn't load. */
void cs_edit_mend(struct cs_edit *edit, struct cs_mending mending);

#endif
