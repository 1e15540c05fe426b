/* sim/base/map.c: open addressing; the room doubles when half is used. */
#include "sim/base/map.h"

#include <string.h>

enum { HINTS_PER_SLOT = 4 };

struct slot {
    const char *text;
    uint32_t length; /* no text has 4 GiB: CS_MEMORY_MOST */
    uint32_t hash;
    int64_t number;
};

struct cs_map {
    struct cs_arena *arena;
    struct slot *slots;
    /* By the address of a text: the slot where it may be. A wrong hint only costs time, and so does
     * one that was cut off in a huge map. */
    uint16_t *hints;
    size_t room, used;
};

static void make_room(struct cs_map *map, size_t room)
{
    map->slots = CS_NEW_ARRAY(map->arena, struct slot, room);
    map->hints = CS_NEW_ARRAY(map->arena, uint16_t, HINTS_PER_SLOT *room);
    map->room = room;
}

static inline uint16_t *hint_of(const struct cs_map *map, const char *text)
{
    return &map->hints[cs_hash_address(text) & (HINTS_PER_SLOT * map->room - 1)];
}

static void fill(struct cs_map *map, struct slot *slot, struct slot content)
{
    *slot = content;
    *hint_of(map, content.text) = (uint16_t)(slot - map->slots);
}

struct cs_map *cs_map_new(struct cs_arena *arena, size_t expected)
{
    struct cs_map *map = CS_NEW(arena, struct cs_map);
    map->arena = arena;
    size_t room = 16;
    while (room / 2 < expected) {
        room *= 2;
    }
    make_room(map, room);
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
    while (slots[at].text != nullptr &&
           (slots[at].hash != hash || slots[at].length != length ||
            (slots[at].text != text && memcmp(slots[at].text, text, length) != 0))) {
        at = (at + 1) & (room - 1);
    }
    return &slots[at];
}

int64_t cs_map_get(const struct cs_map *map, const char *text, size_t length, int64_t missing)
{
    const struct slot *slot = slot_of(map->slots, map->room, text, length, hash_of(text, length));
    return slot->text == nullptr ? missing : slot->number;
}

int64_t cs_map_find(const struct cs_map *map, const char *text, int64_t missing)
{
    const struct slot *hinted = &map->slots[*hint_of(map, text)];
    return hinted->text == text ? hinted->number : cs_map_get(map, text, strlen(text), missing);
}

int64_t cs_map_adopt(struct cs_map *map, const char *text, int64_t missing)
{
    struct slot *slot = &map->slots[*hint_of(map, text)];
    if (slot->text == text) {
        return slot->number;
    }
    size_t length = strlen(text);
    slot = slot_of(map->slots, map->room, text, length, hash_of(text, length));
    if (slot->text == nullptr) {
        return missing;
    }
    fill(map, slot, (struct slot){text, slot->length, slot->hash, slot->number});
    return slot->number;
}

const char *cs_map_text(const struct cs_map *map, const char *text, size_t length)
{
    return slot_of(map->slots, map->room, text, length, hash_of(text, length))->text;
}

static void grow(struct cs_map *map)
{
    const struct slot *old = map->slots, *end = old + map->room;
    make_room(map, map->room * 2);
    for (; old < end; old++) {
        if (old->text != nullptr) {
            fill(map, slot_of(map->slots, map->room, old->text, old->length, old->hash), *old);
        }
    }
}

void cs_map_put(struct cs_map *map, const char *text, int64_t number)
{
    if (map->used * 2 >= map->room) {
        grow(map);
    }
    size_t length = strlen(text);
    uint32_t hash = hash_of(text, length);
    struct slot *slot = slot_of(map->slots, map->room, text, length, hash);
    if (slot->text == nullptr) {
        map->used++;
    }
    fill(map, slot, (struct slot){text, (uint32_t)length, hash, number});
}
