/* The difference of two stories, where only the times of their events changed. */
#include "language/language.h"
#include "reports/suite/golden.h"

#include <criterion/criterion.h>
#include <string.h>

#define HEAD  "# A golden story\n"
#define FAULT "00:10:00.000000 fault host/A: (PowerLoss)\n"

static const struct {
    const char *old, *new, *says;
} cases[] = {
    {HEAD FAULT "00:10:19.700000 detect node/B [node/A]: r -> - (heartbeat) = 599700000\n"
                "00:10:20.000000 state node/A: Up -> Down (membership)\n",
     HEAD FAULT "00:10:09.700000 detect node/B [node/A]: r -> - (heartbeat) = 599800000\n"
                "00:10:10.000000 state node/A: Up -> Down (membership)\n",
     "Same events, 10 s earlier from 00:10:19"},
    {HEAD FAULT "1d 00:10:19.700000 state x: a -> b (c)\n00:10:20.000000 state y: a -> b (c)\n",
     HEAD FAULT "1d 00:10:39.700000 state x: a -> b (c)\n00:10:12.000000 state y: a -> b (c)\n",
     "Same events, 8 s earlier or 20 s later from 1d 00:10:19"},
    {HEAD "00:10:19.700000 state x: a -> b (c)\n00:10:20.000000 state y: a -> b (c)\n",
     HEAD "00:10:19.700001 state x: a -> b (c)\n00:10:32.000000 state y: a -> b (c)\n",
     "Same events, less than 1 ms to 12 s later from 00:10:19"},
    /* Something else is different, too, or nothing is. */
    {HEAD FAULT, HEAD FAULT, nullptr},
    {HEAD FAULT, HEAD "00:11:00.000000 fault host/B: (PowerLoss)\n", nullptr},
    {HEAD FAULT, HEAD FAULT FAULT, nullptr},
    {HEAD "00:10:00.000000 step a: (b) = 5\n", HEAD "00:11:00.000000 step a: (b) = 6\n", nullptr},
    {"", HEAD, nullptr},
    {"x", "y", nullptr},
};

static struct cs_lines lines_of(struct cs_arena *arena, const char *text)
{
    return cs_lines_of(arena, text, strlen(text));
}

Test(shift, is_told_where_only_times_changed)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    const struct cs_story story = {.arena = arena, .language = cs_language_find("en")};
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_lines old = lines_of(arena, cases[i].old);
        struct cs_lines new = lines_of(arena, cases[i].new);
        const char *says = cs_golden_shift(&story, &old, &new);
        cr_expect(cs_same_text(says, cases[i].says), "%zu: %s", i, says == nullptr ? "-" : says);
    }
    cs_arena_free(arena);
}

/* A line about the same event; else the next one. */
Test(shift, each_removed_line_is_followed_by_its_replacement)
{
    static const char old[] = "00:00:01.000000 a\n00:00:02.000000 b\n00:00:03.000000 c\n";
    static const char new[] = "00:00:02.000000 x\n00:00:03.000000 b\n00:00:04.000000 y\n"
                              "00:00:05.000000 z\n";
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    struct cs_lines before = lines_of(arena, old);
    struct cs_lines after = lines_of(arena, new);
    cr_expect_str_eq(cs_diff_lines(arena, &before, &after).text,
                     "@@ -1,3 +1,4 @@\n-00:00:01.000000 a\n+00:00:02.000000 x\n"
                     "-00:00:02.000000 b\n+00:00:03.000000 b\n"
                     "-00:00:03.000000 c\n+00:00:04.000000 y\n+00:00:05.000000 z\n");
    cs_arena_free(arena);
}
