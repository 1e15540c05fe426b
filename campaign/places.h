/* campaign/places.h: the place of a name in a list, found at once however long the list is.
 *
 * Names are compared by address: records carry the world's own. No result depends on an address. */
#ifndef CS_PLACES_H
#define CS_PLACES_H

#include "models/design/design.h"

#include <stdint.h>

/* A hash table with open addressing. */
struct cs_places {
    struct cs_name_slot {
        const char *name; /* NULL: the slot is free */
        int place;
    } *slots;
    uint32_t mask; /* the number of slots, a power of two, less one */
};

/* The table of `count` different names. */
struct cs_places cs_places_new(struct cs_arena *arena, const char *const *names, int count);

/* The place of the name; CS_NONE: it is not in the list. */
int cs_places_find(const struct cs_places *places, const char *name);

#endif
