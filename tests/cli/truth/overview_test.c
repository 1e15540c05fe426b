/* The overview of a suite's report against the traces of its tests. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/cli/support.h"
#include "tests/cli/truth/checker.h"

enum { MOST_TESTS = 64, TARGET_MINUTES = 5 };

/* A row of the results; its cells are number, title, what happens, outage and verdict. */
struct row {
    const char *cells[5];
};

struct overview {
    struct cs_arena *arena;
    const char *text;
    struct row rows[MOST_TESTS];
    size_t count;
};

static struct overview read_overview(struct cs_arena *arena, const char *text)
{
    struct overview overview = {arena, text, {{{0}}}, 0};
    const char *end = strstr(text, "## Targets after every single failure");
    for (const char *at = strstr(text, "\n| **"); at != NULL && at < end;
         at = strstr(at + 1, "\n| **")) {
        struct row *row = &overview.rows[overview.count++];
        cr_assert_lt(overview.count, MOST_TESTS);
        const char *cell = at + strlen("\n| ");
        for (size_t i = 0; i < CS_LEN(row->cells); i++) {
            cell += strspn(cell, "*");
            row->cells[i] = cs_arena_text(arena, cell, strcspn(cell, "|*"));
            cell += strcspn(cell, "|") + strlen("| ");
        }
    }
    return overview;
}

/* Whether the list of tests that follows the phrase has the number. */
static bool names_test(const char *text, const char *phrase, long number)
{
    const char *at = strstr(text, phrase);
    at = at == NULL ? NULL : strchr(at + strlen(phrase), ' ');
    for (long last = 0; at != NULL && *at != '.';) {
        char *end = NULL;
        const bool is_range = begins(at, " to ");
        const long next = strtol(at + strcspn(at, "0123456789"), &end, 10);
        if (next == number || (is_range && last < number && number < next)) {
            return true;
        }
        last = next;
        at = end;
    }
    return false;
}

static const struct facts *facts_of(struct cs_arena *arena, const char *folder, const char *title)
{
    struct outcome *trace = shell(formatted(
        "for f in tests/*.json; do sed 's/Milestone XProtect //' $f | grep -qF '\"title\": \"%s\"' "
        "&& echo $f; done >found; @ run $(cat found) --trace %s/t.jsonl --runs 1 --quiet; wc -l "
        "<found",
        title, folder));
    cr_assert(strstr(trace->out, "\n1\n") != NULL, "%s: %s", title, trace->out);
    free(trace);
    return facts_read(arena, file_text(arena, folder, "t.jsonl"));
}

/* Returns whether the test misses the target. */
static bool expect_true_row(const struct overview *overview, const struct row *row,
                            const struct facts *facts)
{
    const long number = strtol(row->cells[0], NULL, 10);
    int64_t longest = 0;
    bool stops_recording = false;
    for (const struct service *it = facts->services; it < facts->services + facts->n_services;
         it++) {
        longest = is(it->family, "Log in") && it->longest > longest ? it->longest : longest;
        stops_recording = stops_recording || (is(it->family, "Recording") && it->n_gaps > 0);
    }
    cr_expect(longest == 0 ? begins(row->cells[3], "none") : states_span(row->cells[3], longest),
              "test %ld: %s, but %lld us", number, row->cells[3], (long long)longest);
    cr_expect_eq(names_test(overview->text, "Recording is interrupted in ", number),
                 stops_recording, "test %ld", number);
    cr_expect(!stops_recording || strstr(overview->text, "Recording continues in all") == NULL);
    const bool is_missed = begins(row->cells[4], "Missed");
    const bool shows_limit = strstr(row->cells[1], " limit") != NULL;
    cr_expect(is_missed || shows_limit || longest <= TARGET_MINUTES * CS_MINUTE, "test %ld",
              number);
    cr_expect_eq(is_missed,
                 names_test(overview->text, "That takes longer in ", number) ||
                     names_test(overview->text, "That can take longer in ", number),
                 "test %ld", number);
    cr_expect(!is(row->cells[4], "Missed") || longest > TARGET_MINUTES * CS_MINUTE, "test %ld",
              number);
    return is_missed;
}

static void expect_true_overview(const char *options)
{
    struct cs_arena *arena = cs_arena_new(1 << 30);
    struct outcome *made = shell(formatted(
        "printf %%s \"$PWD\"; { @ init design d.json %s --target 'Log in=%dm' && "
        "@ init suite tests --design d.json; } >log 2>&1; "
        "@ test tests --full --report all.md >log; @ test tests --short --report short.md >log",
        options, TARGET_MINUTES));
    const char *folder = cs_arena_strdup(arena, made->out);
    free(made);
    const struct overview all = read_overview(arena, file_text(arena, folder, "all.md"));
    cr_assert_gt(all.count, 8);
    size_t missed = 1; /* no design keeps this limit after every failure */
    for (size_t i = 0; i < all.count; i++) {
        missed += expect_true_row(&all, &all.rows[i],
                                  facts_of(arena, folder, all.rows[i].cells[1]));
    }
    const char *screen = strstr(file_text(arena, folder, "log"), " of ");
    cr_assert_not_null(screen);
    const char *headline = formatted("misses its target in %zu of %ld tests.", missed,
                                     strtol(screen + strlen(" of "), NULL, 10));
    cr_expect(strstr(all.text, headline) != NULL, "%s", headline);

    /* Tests that share a page hide no longer outage, and change no count. */
    const struct overview shared = read_overview(arena, file_text(arena, folder, "short.md"));
    cr_expect(strstr(shared.text, headline) != NULL && shared.count < all.count);
    for (const struct row *own = all.rows; own < all.rows + all.count; own++) {
        bool is_covered = begins(own->cells[4], "No target");
        for (const struct row *it = shared.rows; it < shared.rows + shared.count; it++) {
            is_covered = is_covered ||
                         (begins(it->cells[2], own->cells[2]) &&
                          stated_span(it->cells[3]) >= stated_span(own->cells[3])) ||
                         (stated_span(it->cells[3]) >= stated_span(own->cells[3]) &&
                          strncmp(it->cells[2], own->cells[2], strcspn(own->cells[2], ".")) == 0);
        }
        cr_expect(is_covered, "no row stands for %s", own->cells[1]);
    }
    cs_arena_free(arena);
}

Test(overview, is_true_of_the_guide)
{
    expect_true_overview("--template guide");
}

Test(overview, is_true_of_two_rooms)
{
    expect_true_overview("--template xprotect --rooms 2 --recording-servers 4 --standby-pool 2");
}

Test(overview, is_true_of_a_pair)
{
    expect_true_overview("--template failover-pair");
}
