/* Runs the main tests on the search's answer, and on that answer with one upgrade more or less. */
#include "study/search/main_tests.h"

#include <stdlib.h>

#include "study/advice/trials.h"
#include "study/repeat.h"
#include "study/replications.h"
#include "study/suite/tests.h"

enum { FEW_RUNS = 5 };

struct outcome {
    bool misses;         /* some run misses a target */
    bool misses_usually; /* most of the first FEW_RUNS runs miss a target */
    cs_time median;      /* over those runs, of the longest outage that has a target */
};

struct testing {
    struct cs_search *search;
    struct cs_suite_design *own;
    struct cs_test_sources tests;
    struct outcome *before; /* by test: the outcome without upgrades */
};

/* ---- One test on one design ---- */

/* Runs the test FEW_RUNS times. More runs follow only while none has missed a target but an outage
 * a third longer would. That margin is assumed, as in the screening. */
static struct outcome outcome_of(struct cs_arena *arena, const struct cs_scenario *scenario)
{
    const struct cs_run_options options = {
        .seed = scenario->seed, .until = scenario->until, .event_limit = CS_TEST_EVENTS};
    const struct cs_replications runs = cs_replications_of(arena, scenario, options);
    struct cs_replicator *replicator = cs_replicator_new(&runs, CS_JUDGE_TARGETS);
    cs_time longest[FEW_RUNS] = {};
    size_t early_misses = 0;
    bool misses = false, is_near = false;
    for (uint32_t run = 0; run < FEW_RUNS || (is_near && !misses && run < CS_RUNS_DEFAULT); run++) {
        const struct cs_judgement *judgement =
            cs_replicate(replicator, options.seed, run).judgement;
        bool is_missed = false;
        for (size_t i = 0; i < judgement->expectation_count; i++) {
            const struct cs_expect_verdict *it = &judgement->expectations[i];
            if (cs_is_outage_target(it) && it->tested && !it->fail_expected) {
                is_missed |= it->verdict == CS_VERDICT_FAIL;
                is_near |= it->measured > it->expect->value / 4 * 3;
                if (run < FEW_RUNS && it->measured > longest[run]) {
                    longest[run] = it->measured;
                }
            }
        }
        misses |= is_missed;
        early_misses += is_missed && run < FEW_RUNS;
    }
    cs_replicator_free(replicator);
    qsort(longest, FEW_RUNS, sizeof *longest, cs_compare_times);
    return (struct outcome){misses, 2 * early_misses > FEW_RUNS, longest[FEW_RUNS / 2]};
}

/* Random variation can flip a verdict near the limit, so the median outage must differ, too. */
static bool is_better(struct outcome one, struct outcome other)
{
    return !one.misses && other.misses && cs_is_notable(other.median - one.median, one.median);
}

/* ---- Batches ---- */

struct trial {
    cs_upgrade_set set;
    size_t test;
    struct cs_changes changes;
    struct outcome outcome;
};

struct trials {
    const struct testing *testing;
    struct trial *list;
    size_t count;
};

/* A job writes only to its own trial. A test without a counterpart in the upgraded design keeps its
 * outcome from before the upgrades. */
static const void *run_trial(void *context, size_t job, struct cs_arena *arena)
{
    const struct trials *trials = context;
    const struct testing *testing = trials->testing;
    struct trial *it = &trials->list[job];
    const struct cs_source *test = testing->tests.list[it->test];
    if (it->set != 0) {
        test = cs_counterpart_of(
            arena, test, testing->own,
            cs_suite_design_new(arena, testing->search->upgrades->source, it->changes));
    }
    it->outcome = test == nullptr
                      ? testing->before[it->test]
                      : outcome_of(arena, cs_source_scenario(arena, test, CS_NO_CHANGES, nullptr));
    return nullptr;
}

/* Leaves out a set that is not possible. */
static void add_trial(struct trials *trials, cs_upgrade_set set, size_t test)
{
    struct cs_search *search = trials->testing->search;
    if (cs_space_allows(search->space, set)) {
        CS_APPEND(search->arena, trials->list, trials->count) = (struct trial){
            .set = set, .test = test, .changes = cs_changes_of_set(search, set)};
    }
}

/* False if the user interrupted the trials. */
static bool run_trials(struct trials *trials)
{
    struct cs_search *search = trials->testing->search;
    const struct cs_batch batch = {
        .count = trials->count, .unit = "tests", .run = run_trial, .context = trials};
    search->space->interrupted |=
        cs_batch_run(&search->evaluator->plan.workers, &batch).interrupted;
    return !search->space->interrupted;
}

/* The outcome of each test with the set of upgrades. NULL if the user interrupted the tests. */
static struct outcome *outcomes_with(const struct testing *testing, cs_upgrade_set set)
{
    if (set == 0 && testing->before != nullptr) {
        return testing->before;
    }
    struct trials trials = {.testing = testing};
    struct outcome *all = CS_NEW_ARRAY(testing->search->arena, struct outcome,
                                       testing->tests.count + 1);
    for (size_t i = 0; i < testing->tests.count; i++) {
        add_trial(&trials, set, i);
    }
    if (!run_trials(&trials)) {
        return nullptr;
    }
    for (size_t i = 0; i < trials.count; i++) {
        all[i] = trials.list[i].outcome;
    }
    return all;
}

/* The first test that misses a target only in `after`; the number of tests if there is none. */
static size_t first_harmed(const struct testing *testing, const struct outcome *before,
                           const struct outcome *after)
{
    size_t test = 0;
    while (test < testing->tests.count && !is_better(before[test], after[test])) {
        test++;
    }
    return test;
}

/* ---- Harm ---- */

/* The upgrade whose removal gives the test the shortest median outage; the whole set if no single
 * upgrade can be removed. */
static cs_upgrade_set culprit_of(const struct testing *testing, cs_upgrade_set set, size_t test)
{
    struct trials trials = {.testing = testing};
    for (cs_upgrade_set left = set; left != 0; left &= left - 1) {
        add_trial(&trials, set & ~cs_only(cs_first_upgrade(left)), test);
    }
    const struct trial *best = nullptr;
    for (size_t i = run_trials(&trials) ? 0 : trials.count; i < trials.count; i++) {
        best = best == nullptr || trials.list[i].outcome.median < best->outcome.median
                   ? &trials.list[i]
                   : best;
    }
    return best == nullptr ? set : set & ~best->set;
}

/* ---- Upgrades that make a test meet its targets ---- */

/* Nothing is bought for a test while the design meets all its targets. */
static bool may_add(const struct cs_search *search, const struct cs_confirmed *best, size_t upgrade)
{
    const struct cs_upgrades *upgrades = search->upgrades;
    return cs_has_upgrade(search->problem.upgrades & ~best->set, upgrade) &&
           (upgrades->list[upgrade].price.purchases == 0 ||
            best->evaluation->result != CS_TARGET_MET) &&
           (!upgrades->has_budget ||
            cs_space_cents(search->space, best->set | cs_only(upgrade)) <= upgrades->budget.cents);
}

static bool keeps_verdicts(const struct cs_search *search, const struct cs_confirmed *best,
                           const struct cs_confirmed *more)
{
    const size_t count = search->evaluator->target_limits.count;
    const struct cs_limit_verdict *before = best->combination->limit_verdicts;
    const struct cs_limit_verdict *after = more->combination->limit_verdicts;
    bool keeps = !cs_has_worse_verdict(before, after, count);
    for (size_t g = 0; g < count; g++) {
        keeps &= cs_is_likely_met(&after[g]) || !cs_is_likely_met(&before[g]);
    }
    return keeps;
}

/* Takes the cheapest trial that makes its test meet the targets off the list, and returns its set.
 * 0: there is no such trial. */
static cs_upgrade_set take_cheapest_cure(struct trials *trials, struct outcome now)
{
    const struct cs_space *space = trials->testing->search->space;
    struct trial *best = nullptr;
    for (struct trial *it = trials->list; it < trials->list + trials->count; it++) {
        if (it->set != 0 && is_better(it->outcome, now) &&
            (best == nullptr || cs_space_compare_costs(space, it->set, best->set) < 0)) {
            best = it;
        }
    }
    const cs_upgrade_set set = best == nullptr ? 0 : best->set;
    if (best != nullptr) {
        best->set = 0;
    }
    return set;
}

/* Adds to `best` the cheapest upgrade that makes the test meet its targets and harms no other test
 * or verdict, if any. Updates *now, the outcomes by test, to match. NULL: interrupted. */
static const struct cs_confirmed *cure(const struct testing *testing, size_t test,
                                       const struct cs_confirmed *best, const struct outcome **now)
{
    struct cs_search *search = testing->search;
    struct trials trials = {.testing = testing};
    for (size_t i = 0; i < search->upgrades->count; i++) {
        if (may_add(search, best, i)) {
            add_trial(&trials, best->set | cs_only(i), test);
        }
    }
    if (!run_trials(&trials)) {
        return nullptr;
    }
    for (cs_upgrade_set set; (set = take_cheapest_cure(&trials, (*now)[test])) != 0;) {
        const struct outcome *then = outcomes_with(testing, set);
        const struct cs_confirmed *more = then == nullptr ||
                                                  cs_space_point(search->space, set) == nullptr
                                              ? nullptr
                                              : cs_search_confirm(search, set);
        if (more == nullptr) {
            return nullptr;
        }
        if (first_harmed(testing, *now, then) == testing->tests.count &&
            keeps_verdicts(search, best, more)) {
            CS_APPEND(search->arena, search->cures, search->n_cures) = (struct cs_cure){
                set & ~best->set,
                cs_source_scenario(search->arena, testing->tests.list[test], CS_NO_CHANGES, nullptr)
                    ->title};
            *now = then;
            return more;
        }
    }
    return best;
}

const struct cs_confirmed *cs_search_with_tests(struct cs_search *search,
                                                const struct cs_test_sources *tests)
{
    const struct cs_confirmed *best = cs_search_best(search);
    if (best == nullptr ||
        (tests == nullptr && cs_types_with_limits(&search->evaluator->target_limits) == 0)) {
        return best;
    }
    struct testing testing = {
        .search = search,
        .own = cs_suite_design_new(search->arena, search->upgrades->source, CS_NO_CHANGES)};
    cs_suite_design_study(testing.own);
    testing.tests = tests != nullptr ? *tests : cs_main_tests_of(testing.own);
    testing.before = outcomes_with(&testing, 0);
    const struct outcome *now = testing.before == nullptr ? nullptr
                                                          : outcomes_with(&testing, best->set);
    for (size_t test; now != nullptr &&
                      (test = first_harmed(&testing, testing.before, now)) < testing.tests.count;) {
        cs_search_leave_out(search, culprit_of(&testing, best->set, test));
        best = cs_search_best(search);
        now = best == nullptr ? nullptr : outcomes_with(&testing, best->set);
    }
    for (size_t test = 0; now != nullptr && best != nullptr && test < testing.tests.count; test++) {
        best = now[test].misses_usually ? cure(&testing, test, best, &now) : best;
    }
    return now == nullptr ? nullptr : best;
}
