/* Texts that are known by their address give the same answers as any others. */
#include "sim/base/map.h"

#include <criterion/criterion.h>

#include "sim/trace/names.h"

enum { TEXTS = 70000 }; /* more slots than a hint can name */

Test(map, finds_a_text_at_any_address_after_growing)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_map *map = cs_map_new(arena, 0);
    const char **texts = CS_NEW_ARRAY(arena, const char *, TEXTS);
    for (int i = 0; i < TEXTS; i++) {
        texts[i] = cs_arena_printf(arena, "%d", i);
        cs_map_put(map, texts[i], i);
    }
    int wrong = 0;
    for (int i = 0; i < TEXTS; i++) {
        const char *copy = cs_arena_printf(arena, "%d", i);
        wrong += cs_map_find(map, texts[i], -1) != i || cs_map_find(map, copy, -1) != i;
        wrong += cs_map_adopt(map, copy, -1) != i || cs_map_find(map, texts[i], -1) != i;
    }
    cr_expect_eq(wrong, 0);
    cr_expect_eq(cs_map_adopt(map, "other", -1), -1);
    cr_expect_eq(cs_map_find(map, "other", -2), -2);
    cs_arena_free(arena);
}

Test(map, an_adopted_text_gets_a_new_number)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_map *map = cs_map_new(arena, 0);
    const char copy[] = "a";
    cs_map_put(map, "a", 1);
    cr_expect_eq(cs_map_adopt(map, copy, -1), 1);
    cr_expect_eq(cs_map_text(map, "a", 1), copy);
    cs_map_put(map, "a", 2);
    cr_expect_eq(cs_map_adopt(map, copy, -1), 2);
    cs_arena_free(arena);
}

Test(names, a_buffer_may_hold_another_text_each_time)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_names *names = cs_names_new(arena);
    char buffer[] = "a";
    const char *first = cs_names_keep_text(names, buffer);
    buffer[0] = 'b';
    cr_expect_str_eq(cs_names_keep_text(names, buffer), "b");
    buffer[0] = 'a';
    cr_expect_eq(cs_names_keep_text(names, buffer), first);
    cs_arena_free(arena);
}
