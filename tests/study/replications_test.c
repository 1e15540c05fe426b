/* A replication that shares its head and world, and an oracle that has judged that head before,
 * give what a whole run and a new oracle give, which looks at everything after each instant. So do
 * those that leave out rules and the reconnections of recording servers, as far as they judge. */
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

static bool is_judged(const struct cs_expect_verdict *it, enum cs_judging scope)
{
    const bool is_of_component = strncmp(it->expect->subject, "component/", strlen("component/")) ==
                                 0;
    return scope == CS_JUDGE_TARGETS ? it->is_target
                                     : scope == CS_JUDGE_ALL || !is_of_component ||
                                           strcmp(it->expect->what, "at-end") != 0;
}

/* Returns how many of them have measured an outage. */
static size_t expect_same_expectations(const struct cs_judgement *full,
                                       const struct cs_judgement *quick, enum cs_judging scope)
{
    size_t outages = 0;
    cr_assert_eq(full->expectation_count, quick->expectation_count);
    for (size_t i = 0; i < full->expectation_count; i++) {
        const struct cs_expect_verdict *a = &full->expectations[i], *b = &quick->expectations[i];
        const bool has_same_figures = a->verdict == b->verdict && a->took == b->took &&
                                      a->measured == b->measured &&
                                      a->is_ongoing == b->is_ongoing &&
                                      a->fail_expected == b->fail_expected;
        const bool has_same_words = a->seq == b->seq && a->t_us == b->t_us &&
                                    cs_same_text(a->sentence, b->sentence);
        if (is_judged(a, scope) &&
            (!has_same_figures || (scope == CS_JUDGE_ALL && !has_same_words))) {
            cr_assert_fail("scope %d, %s: %s", (int)scope, a->id, a->expected);
        }
        outages += is_judged(a, scope) && a->took > 0;
    }
    return outages;
}

/* Returns how many outages were compared. */
static size_t compare(struct cs_arena *arena, const struct cs_scenario *scenario)
{
    static const enum cs_judging scopes[] = {CS_JUDGE_ALL, CS_JUDGE_SERVICES, CS_JUDGE_TARGETS};
    struct cs_run_options options = {
        .seed = scenario->seed, .sink = cs_trace_add, .is_unexplained = true};
    const struct cs_replications replications = cs_replications_of(arena, scenario, options);
    struct cs_replicator *replicators[CS_LEN(scopes)];
    for (size_t i = 0; i < CS_LEN(scopes); i++) {
        replicators[i] = cs_replicator_new(&replications, scopes[i]);
    }
    size_t outages = 0;
    for (options.replication = 0; options.replication < REPLICATIONS; options.replication++) {
        struct cs_trace *whole = cs_trace_new(arena);
        options.sink_argument = whole;
        (void)cs_run(arena, scenario, &options, nullptr);
        const struct cs_judgement *full = cs_oracle_judge_awake(arena, whole);
        for (size_t i = 0; i < CS_LEN(scopes); i++) {
            const struct cs_replication run = cs_replicate(replicators[i], options.seed,
                                                           options.replication);
            if (scopes[i] == CS_JUDGE_ALL) {
                expect_same_trace(whole, run.trace);
                expect_same_rules(full, run.judgement);
            }
            outages += expect_same_expectations(full, run.judgement, scopes[i]);
        }
    }
    for (size_t i = 0; i < CS_LEN(scopes); i++) {
        cs_replicator_free(replicators[i]);
    }
    return outages;
}

/* Gives each service, role, database and resource expectations that need no deadline. */
static const struct cs_scenario *expecting_all(struct cs_arena *arena,
                                               const struct cs_scenario *scenario)
{
    static const char *const kinds[] = {"client/", "group/", "database/", "resource/"};
    static const struct cs_expectation forms[] = {
        {.form = "target-outage", .value = 2 * CS_MINUTE, .has_value = true},
        {.form = "target-outage", .to = "node", .value = CS_MINUTE, .has_value = true},
        {.form = "outage-at-most", .value = 3 * CS_MINUTE, .has_value = true},
        {.form = "always", .to = "working"},
        {.form = "never", .to = "Failed"},
        {.form = "at-end", .to = "working"}};
    const struct cs_trace *head =
        cs_replications_of(arena, scenario, (struct cs_run_options){}).head;
    struct cs_expectation *all = nullptr;
    size_t count = 0;
    for (const struct cs_record *it = head->records; it < head->records + head->count; it++) {
        for (size_t k = 0; it->kind == CS_KIND_DECLARE && k < CS_LEN(kinds) * CS_LEN(forms); k++) {
            const char *kind = kinds[k % CS_LEN(kinds)];
            if (strncmp(it->subject, kind, strlen(kind)) == 0) {
                struct cs_expectation expectation = forms[k / CS_LEN(kinds)];
                expectation.subject = it->subject;
                expectation.id = cs_arena_printf(arena, "e%zu", count);
                CS_APPEND(arena, all, count) = expectation;
            }
        }
    }
    struct cs_scenario *copy = CS_COPY_ARRAY(arena, scenario, 1);
    copy->expectations = all;
    copy->n_expectations = (int)count;
    return copy;
}

Test(replications, equal_whole_runs_in_records_and_verdicts)
{
    size_t outages = 0;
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
        outages += compare(arena, scenario) + compare(arena, expecting_all(arena, scenario));
        cs_text_free(&text);
        cs_arena_free(arena);
    }
    cr_assert_gt(outages, SCENARIOS);
}
