/* sim/trace/names.c: texts stored once, in a map of their own or in one that is shared. */
#include "sim/trace/names.h"

#include <string.h>

#include "sim/base/map.h"

enum { EXPECTED = 128, RECENT = 4096 };

struct cs_names {
    struct cs_arena *arena;
    struct cs_map *own;
    const struct cs_names *shared; /* NULL: none */
    const char *recent[RECENT];    /* by the address of a text: what it was when last kept */
};

struct cs_names *cs_names_new(struct cs_arena *arena)
{
    return cs_names_extend(arena, nullptr);
}

struct cs_names *cs_names_extend(struct cs_arena *arena, const struct cs_names *shared)
{
    struct cs_names *names = CS_NEW(arena, struct cs_names);
    names->arena = arena;
    names->own = cs_map_new(arena, EXPECTED);
    names->shared = shared;
    return names;
}

const char *cs_names_keep(struct cs_names *names, const char *text, size_t length)
{
    const char *kept = nullptr;
    for (const struct cs_names *set = names->shared; set != nullptr && kept == nullptr;
         set = set->shared) {
        kept = cs_map_text(set->own, text, length);
    }
    kept = kept != nullptr ? kept : cs_map_text(names->own, text, length);
    if (kept == nullptr) {
        kept = cs_arena_text(names->arena, text, length);
        cs_map_put(names->own, kept, 0);
    }
    return kept;
}

const char *cs_names_keep_text(struct cs_names *names, const char *text)
{
    const char **recent = &names->recent[cs_hash_address(text) % RECENT];
    if (*recent == nullptr || strcmp(*recent, text) != 0) {
        *recent = cs_names_keep(names, text, strlen(text));
    }
    return *recent;
}
