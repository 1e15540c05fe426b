/* A replication that shares its head, and an oracle that has judged that head before, give what a
 * whole run and a new oracle give, whose rules see all states. */
#include <criterion/criterion.h>
#include <string.h>

#include "oracle/oracle.h"
#include "scenarios/src/random/generate.h"
#include "scenarios/src/reader/load.h"
#include "study/replications.h"

enum { SCENARIOS = 60, REPLICATIONS = 3, LINE = 4096 };

static void expect_same_trace(const struct cs_trace *whole, const struct cs_trace *continued)
{
    cr_assert_eq(continued->count, whole->count);
    for (size_t i = 0; i < whole->count; i++) {
        char lines[2][LINE];
        (void)cs_record_line(&whole->records[i], lines[0], LINE);
        (void)cs_record_line(cs_trace_find(continued, i + 1), lines[1], LINE);
        if (strcmp(lines[0], lines[1]) != 0) {
            cr_assert_fail("%s%s", lines[0], lines[1]);
        }
    }
}

static void expect_same_rules(const struct cs_judgement *a, const struct cs_judgement *b)
{
    bool same = a->exit_status == b->exit_status;
    for (size_t i = 0; same && i < a->rule_count; i++) {
        same = a->rules[i].verdict == b->rules[i].verdict &&
               a->rules[i].exercised == b->rules[i].exercised &&
               a->rules[i].first_seq == b->rules[i].first_seq &&
               cs_same_text(a->rules[i].sentence, b->rules[i].sentence);
    }
    cr_assert(same);
}

static void expect_same_expectations(const struct cs_judgement *full,
                                     const struct cs_judgement *quick)
{
    cr_assert_eq(full->expectation_count, quick->expectation_count);
    for (size_t i = 0; i < full->expectation_count; i++) {
        const struct cs_expect_verdict *a = &full->expectations[i], *b = &quick->expectations[i];
        if (a->verdict != b->verdict || a->took != b->took || a->measured != b->measured ||
            a->seq != b->seq || a->t_us != b->t_us || a->is_ongoing != b->is_ongoing ||
            !cs_same_text(a->sentence, b->sentence)) {
            cr_assert_fail("%s of %s: %s", a->id, a->expect->subject, a->expected);
        }
    }
}

static void compare(struct cs_arena *arena, const struct cs_scenario *scenario)
{
    struct cs_run_options options = {
        .seed = scenario->seed, .sink = cs_trace_add, .is_unexplained = true};
    const struct cs_replications replications = cs_replications_of(arena, scenario, options);
    struct cs_replicator *replicator = cs_replicator_new(&replications, CS_JUDGE_ALL);
    struct cs_replicator *without_rules = cs_replicator_new(&replications, CS_JUDGE_SERVICES);
    for (options.replication = 0; options.replication < REPLICATIONS; options.replication++) {
        struct cs_trace *whole = cs_trace_new(arena);
        options.sink_argument = whole;
        (void)cs_run(arena, scenario, &options, nullptr);
        const struct cs_judgement *full = cs_oracle_judge_awake(arena, whole);
        const struct cs_replication run = cs_replicate(replicator, options.seed,
                                                       options.replication);
        expect_same_trace(whole, run.trace);
        expect_same_rules(full, run.judgement);
        expect_same_expectations(full, run.judgement);
        expect_same_expectations(
            full, cs_replicate(without_rules, options.seed, options.replication).judgement);
    }
    cs_replicator_free(replicator);
    cs_replicator_free(without_rules);
}

Test(replications, equal_whole_runs_in_records_and_verdicts)
{
    for (uint64_t seed = 1; seed <= SCENARIOS; seed++) {
        struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
        struct cs_text text = {0};
        cs_random_scenario(&text, seed);
        struct cs_diags diags;
        cs_diags_init(&diags, arena);
        const struct cs_scenario *scenario = cs_scenario_read(
            arena, "random.json", text.bytes, text.length,
            &(const struct cs_load_options){.closed = true}, &diags);
        cr_assert_not_null(scenario);
        compare(arena, scenario);
        cs_text_free(&text);
        cs_arena_free(arena);
    }
}
