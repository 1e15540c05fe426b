/* How much of a result is chance: ranks, kinds of ends, and what is said of them. */
#include <criterion/criterion.h>
#include <string.h>

#include "language/english/report.h"
#include "reports/run/spread.h"
#include "tests/reports/made.h"

/* A report with two clients, whose outages a test sets for each run. */
struct bench {
    struct cs_arena *arena;
    struct cs_cover cover;
    struct cs_judgement judgement;
    struct cs_report report;
    struct cs_served *served;
};

static struct bench *new_bench(void)
{
    const struct made made = {.clients = 2, .outages = 1, .horizon = 400 * CS_SECOND, .name = "X"};
    struct cs_arena *arena = cs_arena_new((size_t)64 << 20);
    struct bench *bench = CS_NEW(arena, struct bench);
    bench->arena = arena;
    bench->report = made_report(arena, &made, &bench->cover);
    bench->report.judgement = &bench->judgement;
    bench->served = bench->report.outages->served;
    return bench;
}

static void set(struct bench *bench, cs_time first, cs_time second)
{
    bench->served[0].total = first;
    bench->served[1].total = second;
}

/* As long as the number of the run, in an order that is not theirs. */
static struct cs_spread *in_disorder(struct bench *bench, size_t count)
{
    struct cs_spread *spread = cs_spread_new(bench->arena, &bench->report, count, "again");
    for (size_t i = 0; i < count; i++) {
        cs_time length = (cs_time)(i * 7 % count + 1) * CS_SECOND;
        set(bench, length, 2 * length);
        cs_spread_take(spread, i, &bench->report);
    }
    cs_spread_close(spread, count);
    return spread;
}

static const char *printed(const struct bench *bench, const struct cs_spread *spread)
{
    struct cs_text out = {0};
    struct cs_paper paper = {.out = &out, .width = 400};
    struct cs_report report = bench->report;
    report.spread = spread;
    struct cs_document document = {.arena = bench->arena, .cover = report.cover, .report = &report};
    cs_doc_section(&document, "spread", CS_T_SPREAD);
    cs_doc_spread(&document);
    cs_document_print(&paper, &document);
    const char *text = cs_arena_text(bench->arena, out.bytes, out.length);
    cs_text_free(&out);
    return text;
}

static void expect_said(const char *text, const char *words)
{
    cr_expect(strstr(text, words) != nullptr, "\"%s\" is not in: %s", words, text);
}

Test(spread, ranks_are_those_of_the_runs)
{
    struct bench *bench = new_bench();
    set(bench, 100 * CS_SECOND, 0);
    const struct cs_spread *spread = in_disorder(bench, 100);
    const struct cs_spread_service *service = &spread->services[0];
    cr_expect_eq(spread->n_services, 2);
    cr_expect_eq(cs_spread_tail(spread), 5);
    cr_expect_eq(service->times[0].out, CS_SECOND);
    cr_expect_eq(service->times[5].out, 6 * CS_SECOND);
    cr_expect_eq(cs_spread_median(spread, service).out, 50 * CS_SECOND);
    cr_expect_eq(service->times[99].out, 100 * CS_SECOND);
    expect_said(printed(bench, spread), "Median     90 of 100 runs     Maximum");
    expect_said(printed(bench, spread),
                "X 0        1 min 40 s        50 s   6 s – 1 min 35 s  1 min 40 s");
    cs_arena_free(bench->arena);
}

/* At least 90 of 100 are within, and no run more than that needs. */
Test(spread, what_is_left_out_at_each_end_is_as_much_as_may_be)
{
    for (size_t count = 2; count < 1000; count++) {
        const struct cs_spread spread = {.count = count};
        size_t tail = cs_spread_tail(&spread);
        cr_expect(10 * (count - 2 * tail) >= 9 * count, "%zu", count);
        cr_expect(10 * (count - 2 * tail) < 9 * count + 20, "%zu", count);
    }
}

Test(spread, few_runs_have_a_shortest_and_a_longest_and_no_more)
{
    struct bench *bench = new_bench();
    set(bench, 3 * CS_SECOND, 0);
    const char *text = printed(bench, in_disorder(bench, 2));
    expect_said(text, "Total outage in 2 runs with different random draws");
    expect_said(text, "Minimum  Maximum");
    expect_said(text, "X 0         3 s      1 s      2 s");
    expect_said(text, "X 1        none      2 s      4 s");
    cr_expect(strstr(text, "Median") == nullptr && strstr(text, "of 2 runs  ") == nullptr, "%s",
              text);
    cs_arena_free(bench->arena);
}

Test(spread, what_was_out_alike_in_every_run_is_one_row)
{
    struct bench *bench = new_bench();
    set(bench, CS_SECOND, CS_SECOND);
    struct cs_spread *spread = cs_spread_new(bench->arena, &bench->report, 2, "again");
    struct cs_spread *other = cs_spread_new(bench->arena, &bench->report, 2, "again");
    cs_spread_take(spread, 0, &bench->report);
    cs_spread_take(other, 0, &bench->report);
    set(bench, 3 * CS_SECOND, 3 * CS_SECOND);
    cs_spread_take(spread, 1, &bench->report);
    set(bench, 3 * CS_SECOND, 4 * CS_SECOND);
    cs_spread_take(other, 1, &bench->report);
    struct cs_spread *own = cs_spread_new(bench->arena, &bench->report, 2, "again");
    set(bench, CS_SECOND, CS_SECOND);
    cs_spread_take(own, 0, &bench->report);
    cs_spread_take(own, 1, &bench->report);
    cs_spread_close(own, 2);
    cs_spread_close(spread, 2);
    cs_spread_close(other, 2);
    const char *row = strstr(printed(bench, spread), "X 0, X 1");
    cr_assert_not_null(row);
    cr_expect_eq(strstr(row, "\n  Both runs") - strchr(row, '\n'), 0, "one row: %s", row);
    cr_expect(strstr(printed(bench, other), "X 0, X 1") == nullptr);
    cr_expect(strstr(printed(bench, own), "X 0, X 1") == nullptr, "this run was different");
    cs_arena_free(bench->arena);
}

Test(spread, nothing_was_out_in_any_run)
{
    struct bench *bench = new_bench();
    set(bench, 0, 0);
    struct cs_spread *spread = cs_spread_new(bench->arena, &bench->report, 2, "again");
    cs_spread_take(spread, 0, &bench->report);
    cs_spread_take(spread, 1, &bench->report);
    cs_spread_close(spread, 2);
    expect_said(printed(bench, spread), "No service was interrupted in any of 2 runs");
    expect_said(printed(bench, spread),
                "Both runs took the same course; only the durations differ.");
    cs_arena_free(bench->arena);
}

/* One kind of end after the other, with how often and which was the first. */
Test(spread, what_else_came_of_it_is_told_with_the_run_that_shows_it)
{
    struct bench *bench = new_bench();
    struct cs_outage *outage = &bench->served[1].outages[0];
    struct cs_spread *spread = cs_spread_new(bench->arena, &bench->report, 10, "again");
    for (size_t i = 0; i < 10; i++) {
        bench->judgement.exit_status = i == 4 ? 4 : 0;
        outage->lasts = i == 7 || i == 9;
        cs_spread_take(spread, i, &bench->report);
    }
    cs_spread_close(spread, 10);
    cr_assert_eq(spread->n_ends, 3);
    cr_expect_eq(spread->ends[0].count, 7);
    cr_expect_not(cs_spread_differs(spread, &spread->ends[0]));
    cr_expect_eq(spread->ends[1].first, 7);
    const char *text = printed(bench, spread);
    expect_said(text,
                "Different outcome in 2 of 10 runs: the cluster behaved as documented, but not "
                "everything");
    expect_said(text, "Still unavailable: X 1.\n  again --replication 7\n");
    expect_said(text, "Different outcome in 1 of 10 runs: nothing failed, but");
    expect_said(text, "\n  again --replication 4\n");
    expect_said(text, "2 min 30 s  2 min 30 s, ongoing");
    cs_arena_free(bench->arena);
}

/* The same verdict may stand over different ends. */
Test(spread, work_undone_and_who_is_still_out_tell_ends_apart)
{
    struct bench *bench = new_bench();
    struct cs_notice undone = {.kind = CS_NOTICE_UNDONE, .text = "not done"};
    const struct cs_notices none = {0};
    const struct cs_notices one = {&undone, 1};
    bench->judgement.exit_status = 4;
    bench->report.notices = &none;
    struct cs_spread *spread = cs_spread_new(bench->arena, &bench->report, 4, "again");
    for (size_t i = 0; i < 4; i++) {
        bench->report.notices = i == 1 ? &one : &none;
        bench->served[0].outages[0].lasts = i == 2;
        bench->served[1].outages[0].lasts = i == 3;
        cs_spread_take(spread, i, &bench->report);
    }
    cs_spread_close(spread, 4);
    cr_expect_eq(spread->n_ends, 4);
    const char *text = printed(bench, spread);
    expect_said(text, "a planned action had no effect.\n"
                      "  again --replication 1\n");
    expect_said(text, "Still unavailable: X 0.\n  again --replication 2\n");
    expect_said(text, "Still unavailable: X 1.\n  again --replication 3\n");
    cs_arena_free(bench->arena);
}

Test(spread, a_better_run_is_not_described_as_worse)
{
    struct bench *bench = new_bench();
    bench->served[0].outages[0].lasts = true;
    bench->served[1].outages[0].lasts = true;
    struct cs_spread *spread = cs_spread_new(bench->arena, &bench->report, 2, "again");
    cs_spread_take(spread, 0, &bench->report);
    bench->served[1].outages[0].lasts = false;
    cs_spread_take(spread, 1, &bench->report);
    cs_spread_close(spread, 2);
    expect_said(printed(bench, spread),
                "in 1 of 2 runs: more services were available at the end (X 1).");
    cs_arena_free(bench->arena);
}

/* Only so many runs were made as were made. */
Test(spread, an_interrupted_one_counts_the_runs_that_there_are)
{
    struct bench *bench = new_bench();
    struct cs_spread *spread = cs_spread_new(bench->arena, &bench->report, 10, "again");
    for (size_t i = 0; i < 3; i++) {
        set(bench, 5 * CS_SECOND, CS_SECOND);
        cs_spread_take(spread, i, &bench->report);
    }
    cs_spread_close(spread, 3);
    cr_expect_eq(spread->services[0].times[0].out, 5 * CS_SECOND);
    expect_said(printed(bench, spread), "in 3 runs");
    expect_said(printed(bench, spread), "All 3 runs");
    cs_arena_free(bench->arena);
}

Test(spread, a_report_says_that_it_is_one_run_or_of_how_many)
{
    struct bench *bench = new_bench();
    struct cs_text why = {0};
    struct cs_text out = {0};
    const struct cs_report_tools tools = {0};
    bench->report.replay = "again --runs 40";
    cr_assert(cs_format_markdown(&bench->report, &tools, &out, &why));
    expect_said(out.bytes, "This is one run.");
    cr_expect(strstr(out.bytes, "random draws") == nullptr);
    out.length = 0;
    bench->report.spread = in_disorder(bench, 40);
    cr_assert(cs_format_markdown(&bench->report, &tools, &out, &why));
    expect_said(out.bytes, "The range covers 40 runs");
    bench->cover.is_full = true;
    cr_assert(cs_format_markdown(&bench->report, &tools, &out, &why));
    expect_said(out.bytes, "**Total outage in 40 runs with different random draws**");
    expect_said(out.bytes, "| Component | This run | Median | 36 of 40 runs | Maximum |");
    cr_expect(strstr(out.bytes, "based on one run") == nullptr);
    cs_text_free(&out);
    cs_text_free(&why);
    cs_arena_free(bench->arena);
}
