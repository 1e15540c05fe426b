/* Assessments of real designs: against all combinations, campaigns and weak points. */
#include "study/assess/assess.h"

#include <criterion/criterion.h>
#include <string.h>

#include "scenarios/src/reader/design/target_words.h"
#include "study/evaluation/failures/table.h"
#include "study/search/choice.h"
#include "study/years/replications.h"

#define LIST(...) ((const char *const[]){__VA_ARGS__, nullptr})

enum { SETS_MOST = 32 };

static struct cs_arena *arena;

static void begin(void)
{
    arena = cs_arena_new(CS_MEMORY_MOST);
}

static void end(void)
{
    cs_arena_free(arena);
}

TestSuite(assessing, .init = begin, .fini = end);

struct task {
    const char *design, *targets, *set, *tried;
    const char *const *only; /* ids; all other upgrades are forbidden */
    uint64_t years;
};

static struct cs_assess_request *request_of(struct task task)
{
    struct cs_assess_request *request = CS_NEW(arena, struct cs_assess_request);
    struct cs_load_options *options = CS_NEW(arena, struct cs_load_options);
    const char **sets = CS_NEW_ARRAY(arena, const char *, SETS_MOST);
    const struct cs_upgrade_wishes wishes = {.tried = &task.tried,
                                             .n_tried = task.tried != nullptr};
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    options->sets = sets;
    options->n_sets = task.targets != nullptr;
    sets[0] = task.targets == nullptr ? nullptr : cs_target_change(arena, task.targets);
    sets[options->n_sets] = task.set;
    options->n_sets += task.set != nullptr;
    const char *path = cs_arena_printf(arena, "%s/scenarios/designs/%s.json", CS_SOURCE_DIR,
                                       task.design);
    request->source = cs_source_open(arena, path, CS_SOURCE_DESIGN, options);
    request->plan = cs_plan_for_years(task.years, 1, cs_serial_workers);
    request->wants_weak_points = true;
    cr_assert(cs_upgrades_find(arena, request->source, &wishes, &request->upgrades, &diags));
    struct cs_upgrade *list = CS_COPY_ARRAY(arena, request->upgrades.list, request->upgrades.count);
    for (size_t i = 0; i < request->upgrades.count; i++) {
        list[i].excluded = "forbidden";
        for (const char *const *id = task.only; id != nullptr && *id != nullptr; id++) {
            list[i].excluded = strcmp(*id, list[i].id) == 0 ? nullptr : list[i].excluded;
        }
    }
    request->upgrades.list = list;
    return request;
}

static struct cs_search *search_of(struct task task)
{
    const struct cs_assess_request *request = request_of(task);
    const struct cs_evaluator evaluator = {
        cs_judged_limits_of(arena,
                            cs_source_campaign(arena, request->source, CS_NO_CHANGES, nullptr)),
        request->plan, false};
    return cs_search_new(arena, CS_COPY_ARRAY(arena, &evaluator, 1), &request->upgrades, 0);
}

static const struct cs_limit_verdict *verdicts_of(struct task task, bool with_all)
{
    struct cs_search *search = search_of(task);
    return cs_search_confirm(search, with_all ? search->problem.upgrades : 0)
        ->combination->limit_verdicts;
}

Test(assessing, a_screened_table_has_the_downtime_of_a_campaign)
{
    static const char *const designs[] = {"xprotect", "xprotect-standalone", "hospital"};
    for (size_t i = 0; i < CS_LEN(designs); i++) {
        struct cs_search *search = search_of((struct task){designs[i], "Log in=99%", .years = 500});
        const double screened = cs_space_point(cs_space_new(arena, &search->problem), 0)->values[0];
        const struct cs_estimate own = cs_search_confirm(search, 0)->evaluation->downtimes[0];
        cr_expect(screened > 0.95 * own.low && screened < 1.05 * own.high, "%s", designs[i]);
    }
}

Test(assessing, the_search_finds_the_best_of_256_real_combinations)
{
    struct cs_search_problem problem =
        search_of((struct task){"xprotect", "Log in=99.98%", .years = 2,
                                .only = LIST("witness", "controller", "storage-path", "mirror",
                                             "switch:Public", "monitoring", "monitor", "node")})
            ->problem;
    struct cs_space *all = cs_space_new(arena, &problem);
    for (cs_upgrade_set set = 0; set <= problem.upgrades; set++) {
        (void)cs_space_point(all, set & problem.upgrades);
    }
    cr_assert_eq(all->count, 256);
    for (int minutes = 90; minutes < 280; minutes += 10) {
        const double limit = minutes * (double)CS_MINUTE;
        const struct cs_point *best = nullptr;
        for (size_t i = 0; i < all->count; i++) {
            const struct cs_point *it = all->points[i];
            if (it->values[0] <= limit &&
                (best == nullptr || cs_space_compare_costs(all, it->set, best->set) < 0)) {
                best = it;
            }
        }
        problem.limits = &limit;
        struct cs_space *space = cs_space_new(arena, &problem);
        cs_choice_screen(space);
        const struct cs_chosen choice = cs_choose(space, all->count);
        cr_assert(best != nullptr && choice.meets_all, "%d min", minutes);
        cr_expect_eq(cs_space_compare_costs(all, choice.point->set, best->set), 0,
                     "%d min: %#llx, not %#llx", minutes, (unsigned long long)choice.point->set,
                     (unsigned long long)best->set);
        cr_expect_lt(space->count, all->count / 3);
    }
}

/* Of a campaign of the design with the steps. */
static struct cs_estimate campaign_of(const struct cs_assess_request *request,
                                      const struct cs_assessment *assessment, uint64_t seed)
{
    struct cs_changes changes;
    struct cs_years years;
    const struct cs_plan_of_years plan = {
        .options = {seed, CS_YEAR, 30 * CS_DAY, CS_METHOD_PLAIN, 950000, nullptr},
        .replications = request->plan.replications,
        .workers = cs_serial_workers};
    cr_assert(cs_upgrades_changes(&request->upgrades,
                                  cs_upgrades_of(&request->upgrades, assessment->after.combination),
                                  &changes));
    cs_years_begin(&years, arena, cs_source_campaign(arena, request->source, changes, nullptr),
                   &plan);
    cs_years_run(&years);
    return cs_campaign_downtime(years.campaign, years.tally, years.headline);
}

Test(assessing, an_extended_campaign_has_the_counts_of_a_whole_one)
{
    const struct cs_scenario *scenario = cs_source_campaign(
        arena, request_of((struct task){"xprotect", .years = 1})->source, CS_NO_CHANGES, nullptr);
    const struct cs_plan_of_years plan = {
        .options = {1, CS_YEAR, 30 * CS_DAY, CS_METHOD_PLAIN, 950000, nullptr},
        .replications = 150,
        .workers = cs_serial_workers};
    struct cs_years whole;
    cs_years_begin(&whole, arena, scenario, &plan);
    cs_years_run(&whole);
    static const struct {
        uint64_t years, kept;
    } rows[] = {{125, 125}, {100, 100}, {20, 100}}; /* 20 years have another method */
    for (size_t i = 0; i < CS_LEN(rows); i++) {
        struct cs_plan_of_years brief = plan;
        struct cs_years shorter, extended;
        brief.replications = rows[i].years;
        cs_years_begin(&shorter, arena, scenario, &brief);
        cs_years_run(&shorter);
        cs_years_begin(&extended, arena, scenario, &plan);
        cs_years_extend(&extended, &shorter);
        cr_expect_eq(extended.tally->replications, rows[i].kept);
        cs_years_run(&extended);
        struct cs_text own = {0}, expected = {0};
        cs_tally_write(extended.tally, &own);
        cs_tally_write(whole.tally, &expected);
        cr_expect(own.length == expected.length &&
                      memcmp(own.bytes, expected.bytes, own.length) == 0,
                  "row %zu", i);
        cs_text_free(&own);
        cs_text_free(&expected);
    }
}

static size_t n_batches;

static bool count_batches(const struct cs_workers *workers, const struct cs_jobs *jobs)
{
    n_batches += jobs->count;
    return cs_serial_workers.run(workers, jobs);
}

Test(assessing, extending_a_campaign_simulates_no_year_twice)
{
    const struct cs_scenario *scenario = cs_source_campaign(
        arena, request_of((struct task){"xprotect", .years = 1})->source, CS_NO_CHANGES, nullptr);
    struct cs_plan_of_years plans[3];
    struct cs_years years[CS_LEN(plans)];
    for (size_t i = 0; i < CS_LEN(plans); i++) {
        plans[i] = (struct cs_plan_of_years){
            .options = {1, CS_YEAR, 30 * CS_DAY, CS_METHOD_PLAIN, 950000, nullptr},
            .replications = 100 * (i + 1),
            .workers = cs_serial_workers};
        plans[i].workers.run = count_batches;
        cs_years_begin(&years[i], arena, scenario, &plans[i]);
        if (i > 0) {
            cs_years_extend(&years[i], &years[i - 1]);
        }
        cs_years_run(&years[i]);
        cr_expect_eq(n_batches * CS_REPLICATIONS_PER_BATCH, plans[i].replications, "step %zu", i);
        cr_expect_eq(years[i].part.seen, years[0].part.seen);
    }
}

Test(assessing, campaigns_confirm_the_figures_of_the_steps)
{
    const struct cs_assess_request *request = request_of(
        (struct task){"xprotect", "Log in=99.97%",
                      .only = LIST("controller", "monitoring", "witness"), .years = 100});
    const struct cs_assessment *it = cs_assess(arena, request);
    cr_assert_eq(it->verdict, CS_ASSESS_REACHABLE);
    cr_assert_eq(it->n_steps, 2);
    cr_expect_str_eq(it->steps[0].upgrades[0]->id, "controller");
    cr_expect_str_eq(it->steps[1].upgrades[0]->id, "monitoring");
    cr_expect(!it->steps[0].is_same[0] && !it->steps[1].is_same[0]);
    cr_expect_gt(it->before.combination->downtimes[0].value +
                     it->after.combination->downtimes[0].value,
                 2 * it->steps[0].reached->downtimes[0].value, "the greater gain comes first");
    cr_expect_str_eq(it->steps[0].removes[0], "storage failure");
    cr_expect_str_eq(it->steps[1].removes[0], "service hang");
    cr_expect(it->before.points->n_pairs > 0 && it->after.points->is_single_only);
    const struct cs_estimate printed = it->after.combination->downtimes[0];
    const struct cs_estimate other = campaign_of(request, it, 7);
    cr_expect_eq(campaign_of(request, it, 1).value, printed.value);
    cr_expect(other.low <= printed.value && printed.value <= other.high);

    cr_assert_geq(it->n_doubts, 4);
    cr_expect(it->doubts[0].title == nullptr && !it->doubts[0].meets_all);
    cr_expect_float_eq(it->doubts[0].after_us[0] / printed.value, 3.0, 0.3);
    cr_expect(it->doubts[1].meets_all && !it->doubts[0].needs_no_change);
}

Test(assessing, outages_are_judged_by_the_failures_of_their_type)
{
    const struct cs_limit_verdict *verdicts = verdicts_of(
        (struct task){"xprotect", "Log in=20m, node 1s, storage 30d", .years = 1}, false);
    const struct cs_assess_request *request = request_of(
        (struct task){.design = "xprotect", .targets = "Log in=20m, node 1s, storage 30d"});
    const struct cs_weak_points *points = cs_weak_search_result(
        cs_weak_search_new(arena,
                           cs_source_scenario(arena, request->source, CS_NO_CHANGES, nullptr),
                           &cs_serial_workers),
        &cs_serial_workers);
    cr_expect(verdicts[0].result == CS_TARGET_MISSED && verdicts[0].all.lasts);
    cr_expect_eq(verdicts[1].result, CS_TARGET_MISSED);
    cr_expect_eq(verdicts[0].n_missed_by + verdicts[1].n_missed_by + verdicts[2].n_missed_by,
                 points->n_missed);
    cr_expect_eq(verdicts[0].after[CS_AFTER_NODE].result, CS_TARGET_NONE, "it has its own limit");
    cr_expect_eq(verdicts[0].after[CS_AFTER_SITE].result, CS_TARGET_MISSED);
    cr_expect_float_eq(verdicts[0].after[CS_AFTER_SITE].misses, 1.0 / 20, 0.001);
}

Test(assessing, a_limit_just_above_the_worst_outage_is_met_narrowly)
{
    const struct cs_failure_verdict wide = verdicts_of((struct task){"xprotect", "Log in=node 1h",
                                                                     .years = 1},
                                                       false)
                                               ->after[CS_AFTER_NODE];
    const char *target = cs_arena_printf(arena, "Log in=node %ds",
                                         (int)(wide.value / CS_SECOND) + 1);
    cr_expect(wide.result == CS_TARGET_MET && !wide.is_narrow);
    cr_expect(verdicts_of((struct task){"xprotect", target, .years = 1}, false)->all.is_narrow);
}

Test(assessing, takes_a_step_that_only_another_makes_possible)
{
    const struct cs_assessment *it = cs_assess(
        arena, request_of((struct task){"xprotect-standalone", "Log in=99.9999%",
                                        .only = LIST("virtual-machine", "mirror", "standby:1",
                                                     "monitoring", "switch:Public"),
                                        .years = 100}));
    cr_assert_gt(it->n_steps, 1);
    for (size_t i = 0; i < it->n_upgrades; i++) {
        const char *id = it->upgrades[i].id;
        if (strcmp(id, "mirror") == 0 || strcmp(id, "standby:1") == 0) {
            cr_expect_eq(it->helps[i], id[0] == 'm', "%s", id);
        }
    }
    const struct cs_combination *after = it->after.combination;
    cr_expect_str_eq(after->upgrades[after->n_upgrades - 1]->id, "mirror");
}

Test(assessing, names_the_place_that_fails_with_the_operators)
{
    struct cs_assess_request *request = request_of(
        (struct task){"hospital", "Log in=10m", "Computers[OPS1].FaultDomain=HOST2", .years = 1});
    request->wants_weak_points = false;
    const char *place =
        cs_assess(arena, request)->after.combination->limit_verdicts->operators_lost;
    cr_assert_not_null(place);
    cr_expect_str_eq(place, "HOST2");
}

Test(assessing, backups_meet_a_target_for_data_loss)
{
    const struct task task = {"xprotect", nullptr, "Targets={\"Log in\":{\"DataLoss\":\"2h\"}}",
                              .only = LIST("backups"), .years = 1};
    const struct cs_limit_verdict *after = verdicts_of(task, true);
    cr_expect_neq(verdicts_of(task, false)->result, CS_TARGET_MET);
    cr_expect_eq(after->result, CS_TARGET_MET);
    cr_expect_eq(after->value.value, (double)(2 * CS_HOUR));
}

Test(assessing, all_recorders_are_one_goal_whose_misses_are_those_of_each)
{
    struct cs_search *search = search_of(
        (struct task){"airport", nullptr, "Targets={Recording:{Node:1s}}", .years = 1});
    const struct cs_evaluator *evaluator = search->evaluator;
    const struct cs_limit_verdict *verdict =
        cs_search_confirm(search, 0)->combination->limit_verdicts;
    cr_assert_eq(evaluator->target_limits.count, 1);
    cr_expect_eq(evaluator->target_limits.subjects[0].n_services, 40);
    cr_expect_geq(verdict->all.n_missed_by, 40);
    cr_expect_geq(verdict->all.misses, 0.099, "the hardware of each fails once in 10 years");
    cr_expect_lt(verdict->all.misses, 1.0, "the failures of the other 39 don't count");
}

static bool is_eligible(const char *set, const char *tried, const char *id)
{
    const struct cs_search_problem problem =
        search_of((struct task){"xprotect", nullptr, set, tried, LIST(id), 1})->problem;
    cr_assert_neq(problem.upgrades, 0);
    return problem.allows(problem.context, problem.upgrades);
}

Test(assessing, neither_a_new_error_nor_a_failure_without_a_rate_is_eligible)
{
    cr_expect(is_eligible(nullptr, nullptr, "witness"));
    cr_expect_not(is_eligible("Failures={WitnessFailure:{Every:never}}", nullptr, "witness"));
    cr_expect_not(is_eligible(nullptr, "Nodes[Cluster2].Domain=other.example", "try:1"));
}

static size_t batches_left;

static bool run_until_interrupted(const struct cs_workers *workers, const struct cs_jobs *jobs)
{
    return batches_left > 0 && batches_left-- > 0 && cs_serial_workers.run(workers, jobs);
}

Test(assessing, without_targets_it_takes_notable_steps_unless_it_is_interrupted)
{
    struct cs_assess_request *request = request_of(
        (struct task){"two-node", .only = LIST("controller", "witness"), .years = 5});
    const struct cs_assessment *it = nullptr;
    request->plan.workers.run = run_until_interrupted;
    for (size_t batches = 0; it == nullptr; batches = 3 * batches + 1) {
        batches_left = batches;
        it = cs_assess(arena, request);
        cr_assert(batches > 0 || it == nullptr);
    }
    cr_expect_eq(it->verdict, CS_ASSESS_NO_TARGETS);
    cr_assert_eq(it->n_steps, 1);
    cr_expect_str_eq(it->steps[0].upgrades[0]->id, "controller");
}

static struct cs_causes causes_of(double storage_s, double seen, double rest_s)
{
    struct cs_cause_kind *kinds = CS_NEW_ARRAY(arena, struct cs_cause_kind, 2);
    kinds[0] = (struct cs_cause_kind){"storage", storage_s * CS_SECOND, seen, true};
    kinds[1] = (struct cs_cause_kind){"rest", rest_s * CS_SECOND, 1000.0, true};
    return (struct cs_causes){
        .downtime_us = {.value = kinds[0].us + kinds[1].us}, .kinds = kinds, .count = 2};
}

static bool is_same(struct cs_causes from, struct cs_causes to)
{
    return cs_is_same_downtime(&from, &to);
}

/* In seconds. Both intervals are so wide that they show no gain. */
static double gain_of(struct cs_causes from, struct cs_causes to, bool has_same_failures)
{
    from.downtime_us = (struct cs_estimate){from.downtime_us.value, 0, 1e11, true};
    to.downtime_us = (struct cs_estimate){to.downtime_us.value, 0, 1e11, true};
    return cs_gain_of(&from, &to, has_same_failures) / CS_SECOND;
}

Test(assessing, a_gain_needs_enough_outages_and_the_same_failures)
{
    cr_expect_eq(gain_of(causes_of(300, 50, 6000), causes_of(0, 0, 6000), true), 300.0);
    cr_expect_eq(gain_of(causes_of(300, 50, 6000), causes_of(0, 0, 6000), false), 0.0);
    cr_expect_eq(gain_of(causes_of(3000, 2, 6000), causes_of(0, 0, 6000), true), 0.0);
    cr_expect_eq(gain_of(causes_of(0, 0, 6000), causes_of(300, 50, 6000), true), 0.0);
}

Test(assessing, a_gain_is_neither_negligible_nor_a_chance_change_of_the_same_outages)
{
    struct cs_causes from = causes_of(0, 0, 6000), to = causes_of(0, 0, 5950);
    from.downtime_us = (struct cs_estimate){6000e6, 5985e6, 6015e6, true};
    to.downtime_us = (struct cs_estimate){5950e6, 5935e6, 5965e6, true};
    cr_expect_eq(cs_gain_of(&from, &to, false), 0.0);
    cr_expect_eq(gain_of(causes_of(3750, 100, 0), causes_of(3690, 100, 0), true), 0.0);
    cr_expect_eq(gain_of(causes_of(3750, 2000, 0), causes_of(3690, 2000, 0), true), 60.0);
}

Test(assessing, a_difference_is_the_same_if_it_is_negligible_or_rests_on_few_outages)
{
    cr_expect(is_same(causes_of(100, 500, 500), causes_of(104, 500, 500)));
    cr_expect(is_same(causes_of(100, 500, 500), causes_of(92, 500, 500)));
    cr_expect(is_same(causes_of(300, 2, 6000), causes_of(0, 0, 6000)));
    cr_expect_not(is_same(causes_of(300, 50, 6000), causes_of(0, 0, 6000)));
    cr_expect_not(is_same(causes_of(0, 0, 6000), causes_of(300, 50, 6000)));
    cr_expect_not(is_same(causes_of(3000, 2, 6000), causes_of(0, 0, 6000)));
}
