/* Simulates the single failures of changed designs, and of the baseline only those that interrupt a
 * service there. */
#include "study/advice/side_effects.h"

#include <stdlib.h>
#include <string.h>

#include "campaign/measure.h"
#include "language/english/advice.h"
#include "language/english/common.h"
#include "language/language.h"
#include "language/numbers.h"
#include "study/advice/candidates.h"
#include "study/evaluation/causes.h"
#include "study/evaluation/failures/classes.h"
#include "study/evaluation/failures/difference.h"
#include "study/evaluation/failures/screen.h"
#include "study/faults/counterparts.h"
#include "study/margin.h"

/* A design with the runs of its failures, and after them of no failure. */
struct failing {
    struct cs_bench bench;
    const struct cs_catalogue *catalogue; /* NULL until it is needed */
    struct cs_runs *runs;
    size_t tested; /* failures, with those that others stand for */
};

struct test {
    const struct cs_design *design; /* NULL: that of the source with the changes */
    const struct cs_source *source;
    struct cs_changes changes;
    struct cs_side_effects result;
    struct test *next;
};

struct cs_side_effect_tests {
    struct cs_arena *arena;
    struct failing baseline;
    struct cs_judged_limits target_limits;
    const struct cs_causes *downtimes; /* of the baseline, by subject; NULL until needed */
    struct test *first;
    size_t count;
    const char *endangered; /* a sentence about the test that is being compared; NULL */
};

/* ---- Simulations ---- */

static void list_failures(struct failing *it)
{
    struct cs_arena *arena = it->bench.arena;
    it->catalogue = cs_possible_failures_of(arena, it->bench.scenario.design);
    it->bench.room = it->catalogue->most_steps;
    it->bench.has_one_start = true;
    const size_t count = it->catalogue->count;
    struct cs_injection *faults = CS_NEW_ARRAY(arena, struct cs_injection, count + 1);
    it->runs = CS_NEW_ARRAY(arena, struct cs_runs, count + 1);
    for (size_t i = 0; i <= count; i++) {
        faults[i] = (struct cs_injection){i < count ? &it->catalogue->list[i].fault : nullptr,
                                          CS_FIRST_FAULT};
        it->runs[i] = (struct cs_runs){.arena = arena,
                                       .bench = &it->bench,
                                       .variant = {.faults = &faults[i],
                                                   .n_faults = i < count,
                                                   .until = CS_FIRST_FAULT + CS_SIDE_EFFECT_WATCH}};
    }
}

static struct test *test_at(const struct cs_side_effect_tests *tests, size_t place)
{
    struct test *test = tests->first;
    while (place-- > 0) {
        test = test->next;
    }
    return test;
}

static const void *run_failures(void *context, size_t job, struct cs_arena *arena)
{
    const struct cs_side_effect_tests *tests = context;
    const struct test *test = test_at(tests, job);
    const struct cs_design *design = test->design != nullptr
                                         ? test->design
                                         : cs_source_design(arena, test->source, test->changes,
                                                            nullptr);
    struct failing *changed = CS_NEW(arena, struct failing);
    changed->bench = (struct cs_bench){.arena = arena, .scenario = tests->baseline.bench.scenario};
    changed->bench.scenario.design = design;
    list_failures(changed);
    const struct cs_class_member *classes = cs_classes_of(arena, design);
    for (size_t i = 0; i < changed->catalogue->count; i++) {
        const struct cs_failure *failure = &changed->catalogue->list[i];
        const struct cs_class_member *member = cs_class_of(design, classes, failure);
        changed->tested += !failure->planned;
        if (!failure->planned && (member == nullptr || member->stands_for > 0)) {
            (void)cs_outcomes_in(&changed->runs[i], 0);
        }
    }
    cs_bench_close(&changed->bench);
    return changed;
}

/* ---- Comparisons ---- */

/* Those of no failure if the part is new. */
static struct cs_runs *runs_before(const struct failing *baseline, const struct failing *changed,
                                   size_t failure)
{
    const struct cs_operation *same = cs_same_fault(baseline->catalogue,
                                                    changed->bench.scenario.design,
                                                    &changed->catalogue->list[failure].fault);
    size_t place = 0;
    while (place < baseline->catalogue->count && &baseline->catalogue->list[place].fault != same) {
        place++;
    }
    return &baseline->runs[place];
}

/* Negative if `left` is graver: by the class of the service, then by the added downtime. */
static int by_gravity(const void *a, const void *b)
{
    const struct cs_side_effect *left = a;
    const struct cs_side_effect *right = b;
    int rank = (int)cs_service_class_of(left->service) - (int)cs_service_class_of(right->service);
    cs_time more = (right->after - right->before) - (left->after - left->before);
    if (rank != 0 || more != 0) {
        return rank != 0 ? rank : (more > 0) - (more < 0);
    }
    return strcmp(left->fault, right->fault);
}

static const char *keep(struct cs_arena *arena, const char *text)
{
    return cs_arena_text(arena, text, strlen(text));
}

static const char *span_text(struct cs_arena *arena, cs_time span)
{
    const struct cs_story words = {.arena = arena, .language = cs_language_find("en")};
    struct cs_text text = {0};
    cs_story_short_span(&words, span, &text);
    return cs_text_keep(arena, &text);
}

/* A sentence if the change takes the service's outage close to its limit, or beyond; else NULL. */
static const char *say_endangered(struct cs_arena *arena, const struct cs_design *design,
                                  const struct cs_failure *failure,
                                  const struct cs_side_effect *effect)
{
    const struct cs_service_target *target = cs_target_of(design, effect->service);
    const cs_time limit = target == nullptr ? 0 : cs_outage_limit(target, failure->after);
    if (limit == 0 || failure->is_common_cause || effect->before > limit ||
        !cs_is_close_to_limit(effect->after, limit)) {
        return nullptr;
    }
    return CS_FILLED(arena, cs_languages[0], CS_T_ADVICE_WORSE_MISSES, {"failure", effect->title},
                     {"name", cs_service_name(arena, cs_languages[0], effect->service)},
                     {"limit", span_text(arena, limit)});
}

/* Whether the change makes the failure worse; `effect` then says how. */
static bool find_effect(struct cs_side_effect_tests *tests, const struct failing *changed,
                        size_t failure, struct cs_side_effect *effect)
{
    struct cs_runs *after = &changed->runs[failure];
    if (after->outcomes[0] == nullptr || !cs_may_harm(after)) {
        return false;
    }
    struct cs_runs *before = runs_before(&tests->baseline, changed, failure);
    const char *service = cs_harmed_service(before, after);
    if (service != nullptr) {
        const struct cs_failure *own = &changed->catalogue->list[failure];
        const struct cs_downtime left = cs_outcome_in(after, 0, service);
        *effect = (struct cs_side_effect){keep(tests->arena, own->fault.name),
                                          keep(tests->arena, own->title),
                                          keep(tests->arena, service),
                                          cs_outcome_in(before, 0, service).total,
                                          left.total,
                                          left.lasts};
        if (tests->endangered == nullptr) {
            tests->endangered = say_endangered(tests->arena, changed->bench.scenario.design, own,
                                               effect);
        }
    }
    return service != nullptr;
}

static const char *summary_of(struct cs_arena *arena, const struct cs_side_effects *effects)
{
    const struct cs_language *language = cs_language_find("en");
    if (effects->count == 0) {
        return language->texts[CS_T_ADVICE_NOTHING_WORSE];
    }
    const struct cs_side_effect *worst = effects->list;
    const char *after = worst->lasts ? language->texts[CS_T_ADVICE_UNTIL_SOMEBODY]
                                     : CS_FILLED(arena, language, CS_T_FOR_SPAN,
                                                 {"span", span_text(arena, worst->after)});
    const char *effect = CS_FILLED(
        arena, language, worst->before == 0 ? CS_T_ADVICE_NEW_OUTAGE : CS_T_ADVICE_LONGER_OUTAGE,
        {"name", cs_service_name(arena, language, worst->service)},
        {"before", span_text(arena, worst->before)}, {"after", after});
    return CS_FILLED(arena, language, CS_T_ADVICE_WORSE,
                     {"count", cs_arena_printf(arena, "%zu", effects->count)},
                     {"failure", worst->title}, {"effect", effect});
}

/* A recording server that stops has no live video for a while, which no service's outage shows. */
static bool stops_recorders(const struct cs_design *design)
{
    return design->xprotect.present &&
           design->xprotect.props[CS_P_SHUTDOWN_ON_STORAGE_FAILURE].value != 0;
}

/* Its subjects are then the usual ones: log-in and recording, or the roles. */
static const struct cs_scenario *without_targets(struct cs_arena *arena,
                                                 const struct cs_scenario *scenario)
{
    struct cs_scenario *copy = CS_COPY_ARRAY(arena, scenario, 1);
    struct cs_design *design = CS_COPY_ARRAY(arena, scenario->design, 1);
    design->n_targets = 0;
    copy->design = design;
    return copy;
}

/* NULL for a design that fails in a loop: its runs take long, and are cut off. */
static const struct cs_causes *downtimes_of(struct cs_arena *arena,
                                            const struct cs_judged_limits *limits,
                                            const struct cs_scenario *scenario)
{
    const struct cs_weak_search *table = cs_table_screen(
        arena, without_targets(arena, scenario),
        (struct cs_screening){.has_downtime = true, .may_give_up = true});
    return table == nullptr ? nullptr : cs_causes_in_table(arena, limits, table);
}

/* A sentence about the first subject that has more downtime a year with the change, by a tenth and
 * a minute at least; NULL. */
static const char *say_cost(struct cs_side_effect_tests *tests, const struct failing *changed)
{
    constexpr int SHARE = 10;
    const struct cs_language *language = cs_language_find("en");
    if (tests->downtimes == nullptr) {
        tests->target_limits = cs_judged_limits_of(
            tests->arena, without_targets(tests->arena, &tests->baseline.bench.scenario));
        const struct cs_causes *own = downtimes_of(changed->bench.arena, &tests->target_limits,
                                                   &tests->baseline.bench.scenario);
        if (own == nullptr) {
            return nullptr;
        }
        tests->downtimes = cs_causes_copy(tests->arena, &tests->target_limits, own);
    }
    const struct cs_causes *after = downtimes_of(changed->bench.arena, &tests->target_limits,
                                                 &changed->bench.scenario);
    for (size_t s = 0; after != nullptr && s < tests->target_limits.n_subjects; s++) {
        const double before = tests->downtimes[s].downtime_us.value;
        const double more = after[s].downtime_us.value - before;
        if (more >= (double)CS_MINUTE && more >= before / SHARE) {
            return CS_FILLED(tests->arena, language, CS_T_ADVICE_WORSE_COSTS,
                             {"span", cs_say_roughly(tests->arena, more)},
                             {"name", tests->target_limits.subjects[s].short_name});
        }
    }
    return nullptr;
}

static bool compare(void *context, size_t job, const void *result)
{
    struct cs_side_effect_tests *tests = context;
    const struct failing *changed = result;
    const struct cs_catalogue *catalogue = changed->catalogue;
    struct cs_side_effects *effects = &test_at(tests, job)->result;
    struct cs_side_effect *list = CS_NEW_ARRAY(changed->bench.arena, struct cs_side_effect,
                                               catalogue->count + 1);
    if (tests->baseline.catalogue == nullptr) {
        list_failures(&tests->baseline);
    }
    tests->endangered = nullptr;
    for (size_t i = 0; i < catalogue->count; i++) {
        effects->count += find_effect(tests, changed, i, &list[effects->count]);
    }
    cs_bench_close(changed->runs->bench);
    qsort(list, effects->count, sizeof *list, by_gravity);
    effects->list = CS_COPY_ARRAY(tests->arena, list, effects->count);
    effects->tested = changed->tested;
    effects->watch = CS_SIDE_EFFECT_WATCH;
    bool stops = stops_recorders(changed->bench.scenario.design) &&
                 !stops_recorders(tests->baseline.bench.scenario.design);
    effects->text = effects->count == 0 && stops
                        ? cs_language_find("en")->texts[CS_T_ADVICE_NOTHING_ELSE_WORSE]
                        : summary_of(tests->arena, effects);
    if (tests->endangered != nullptr) {
        effects->text = cs_arena_printf(tests->arena, "%s %s", effects->text, tests->endangered);
    }
    /* The failures above were only tried with the first array of a mirror serving. */
    const char *cost = effects->count > 0 ||
                               changed->bench.scenario.design->infrastructure.mirror.present
                           ? say_cost(tests, changed)
                           : nullptr;
    effects->is_harmless = effects->count == 0 && !stops && cost == nullptr;
    if (cost != nullptr) {
        effects->text = effects->count == 0
                            ? cost
                            : cs_arena_printf(tests->arena, "%s %s", effects->text, cost);
    }
    return true;
}

/* ---- The tests ---- */

struct cs_side_effect_tests *cs_side_effect_tests_new(struct cs_arena *arena,
                                                      const struct cs_scenario *scenario)
{
    struct cs_side_effect_tests *tests = CS_NEW(arena, struct cs_side_effect_tests);
    tests->arena = arena;
    tests->baseline.bench = (struct cs_bench){.arena = arena, .scenario = *scenario};
    return tests;
}

static const struct cs_side_effects *ask(struct cs_side_effect_tests *tests, struct test test)
{
    struct test **place = &tests->first;
    while (*place != nullptr &&
           ((*place)->design != test.design || !cs_same_changes((*place)->changes, test.changes))) {
        place = &(*place)->next;
    }
    if (*place == nullptr) {
        *place = CS_COPY_ARRAY(tests->arena, &test, 1);
        tests->count++;
    }
    return &(*place)->result;
}

const struct cs_side_effects *cs_side_effects_ask(struct cs_side_effect_tests *tests,
                                                  const struct cs_design *changed)
{
    return ask(tests, (struct test){.design = changed});
}

const struct cs_side_effects *cs_side_effects_ask_about(struct cs_side_effect_tests *tests,
                                                        const struct cs_source *source,
                                                        struct cs_changes changes)
{
    return ask(tests, (struct test){.source = source, .changes = changes});
}

bool cs_side_effects_find(struct cs_side_effect_tests *tests, const struct cs_workers *workers)
{
    const struct cs_batch batch = {
        .count = tests->count, .run = run_failures, .take = compare, .context = tests};
    bool whole = !cs_batch_run(workers, &batch).interrupted;
    cs_bench_close(&tests->baseline.bench);
    return whole;
}
