/* sim/base/map.c: open addressing; the room doubles when half is used. */
#include "sim/base/map.h"

#include <string.h>

struct slot {
    const char *text;
    uint32_t length; /* no text has 4 GiB: CS_MEMORY_MOST */
    uint32_t hash;
    int64_t number;
};

struct cs_map {
    struct cs_arena *arena;
    struct slot *slots;
    size_t room, used;
};

struct cs_map *cs_map_new(struct cs_arena *arena, size_t expected)
{
    struct cs_map *map = CS_NEW(arena, struct cs_map);
    map->arena = arena;
    map->room = 16;
    while (map->room / 2 < expected) {
        map->room *= 2;
    }
    map->slots = CS_NEW_ARRAY(arena, struct slot, map->room);
    return map;
}

/* Eight bytes at a time. It differs with the byte order, which changes no answer. */
static inline uint32_t hash_of(const char *text, size_t length)
{
    const uint64_t odd = UINT64_C(0x9E3779B97F4A7C15);
    uint64_t hash = length, word = 0;
    if (length < sizeof word) {
        for (size_t i = 0; i < length; i++) {
            word = word << 8 | (unsigned char)text[i];
        }
    } else {
        for (size_t i = 0; i + sizeof word < length; i += sizeof word) {
            memcpy(&word, text + i, sizeof word);
            hash = (hash ^ word) * odd;
            hash ^= hash >> 32;
        }
        memcpy(&word, text + length - sizeof word, sizeof word);
    }
    hash = (hash ^ word) * odd;
    return (uint32_t)(((hash ^ hash >> 32) * odd) >> 32);
}

static inline struct slot *slot_of(struct slot *slots, size_t room, const char *text, size_t length,
                                   uint32_t hash)
{
    size_t at = (size_t)hash & (room - 1);
    while (slots[at].text != NULL &&
           (slots[at].hash != hash || slots[at].length != length ||
            (slots[at].text != text && memcmp(slots[at].text, text, length) != 0))) {
        at = (at + 1) & (room - 1);
    }
    return &slots[at];
}

int64_t cs_map_get(const struct cs_map *map, const char *text, size_t length, int64_t missing)
{
    const struct slot *slot = slot_of(map->slots, map->room, text, length, hash_of(text, length));
    return slot->text == NULL ? missing : slot->number;
}

const char *cs_map_text(const struct cs_map *map, const char *text, size_t length)
{
    return slot_of(map->slots, map->room, text, length, hash_of(text, length))->text;
}

static void grow(struct cs_map *map)
{
    size_t room = map->room * 2;
    struct slot *slots = CS_NEW_ARRAY(map->arena, struct slot, room);
    for (size_t i = 0; i < map->room; i++) {
        const struct slot *old = &map->slots[i];
        if (old->text != NULL) {
            *slot_of(slots, room, old->text, old->length, old->hash) = *old;
        }
    }
    map->slots = slots;
    map->room = room;
}

void cs_map_put(struct cs_map *map, const char *text, int64_t number)
{
    if (map->used * 2 >= map->room) {
        grow(map);
    }
    size_t length = strlen(text);
    uint32_t hash = hash_of(text, length);
    struct slot *slot = slot_of(map->slots, map->room, text, length, hash);
    if (slot->text == NULL) {
        map->used++;
    }
    *slot = (struct slot){text, (uint32_t)length, hash, number};
}
