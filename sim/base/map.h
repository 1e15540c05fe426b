/* sim/base/map.h: numbers that are found by a text, in constant time. */
#ifndef CS_MAP_H
#define CS_MAP_H

#include "sim/base/arena.h"

struct cs_map;

/* For caches by address, whose answers must not depend on it. */
static inline uint32_t cs_hash_address(const void *address)
{
    return (uint32_t)((uint64_t)(uintptr_t)address * UINT64_C(0x9E3779B97F4A7C15) >> 40);
}

/* An empty map in `arena`. It holds `expected` texts without growing. */
struct cs_map *cs_map_new(struct cs_arena *arena, size_t expected);

/* Sets the number of a text. The text is not copied: it must live as long as the map. */
void cs_map_put(struct cs_map *map, const char *text, int64_t number);

/* The number of the `length` bytes at `text`; `missing` when they have none. */
int64_t cs_map_get(const struct cs_map *map, const char *text, size_t length, int64_t missing);

/* The number of a text that ends with a NUL. It is quickest with the very pointer that was put. */
int64_t cs_map_find(const struct cs_map *map, const char *text, int64_t missing);

/* The same. If the text is found, this pointer takes the place of the one that was put, and must
 * live as long as the map. */
int64_t cs_map_adopt(struct cs_map *map, const char *text, int64_t missing);

/* The text that was put and equals the `length` bytes at `text`; NULL when there is none. */
const char *cs_map_text(const struct cs_map *map, const char *text, size_t length);

#endif
