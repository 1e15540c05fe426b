/* oracle/observed/map.c: open addressing; the room doubles when half is used. */
#include "oracle/observed/map.h"

#include <string.h>

struct slot {
    const char *text;
    size_t length;
    uint64_t hash;
    int64_t number;
};

struct cs_ow_map {
    struct cs_arena *arena;
    struct slot *slots;
    size_t room, used;
};

struct cs_ow_map *cs_ow_map_new(struct cs_arena *arena)
{
    struct cs_ow_map *map = CS_NEW(arena, struct cs_ow_map);
    map->arena = arena;
    map->room = 256;
    map->slots = CS_NEW_ARRAY(arena, struct slot, map->room);
    return map;
}

/* Eight bytes at a time. It differs with the byte order, which changes no answer. */
static uint64_t hash_of(const char *text, size_t length)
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
    return ((hash ^ hash >> 32) * odd) >> 32;
}

static struct slot *slot_of(struct slot *slots, size_t room, const char *text, size_t length,
                            uint64_t hash)
{
    size_t at = (size_t)hash & (room - 1);
    while (slots[at].text != NULL &&
           (slots[at].hash != hash || slots[at].length != length ||
            (slots[at].text != text && memcmp(slots[at].text, text, length) != 0))) {
        at = (at + 1) & (room - 1);
    }
    return &slots[at];
}

int64_t cs_ow_map_get(const struct cs_ow_map *map, const char *text, size_t length, int64_t missing)
{
    const struct slot *slot = slot_of(map->slots, map->room, text, length, hash_of(text, length));
    return slot->text == NULL ? missing : slot->number;
}

static void grow(struct cs_ow_map *map)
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

void cs_ow_map_put(struct cs_ow_map *map, const char *text, int64_t number)
{
    if (map->used * 2 >= map->room) {
        grow(map);
    }
    size_t length = strlen(text);
    uint64_t hash = hash_of(text, length);
    struct slot *slot = slot_of(map->slots, map->room, text, length, hash);
    if (slot->text == NULL) {
        map->used++;
    }
    *slot = (struct slot){text, length, hash, number};
}
