/* Finds a design's downtime with the effort that was asked for, and has its limits judged. */
#include "study/evaluation/evaluation.h"

#include "study/evaluation/chances.h"
#include "study/evaluation/failures/screen.h"
#include "study/evaluation/limits.h"
#include "study/evaluation/remembered.h"
#include "study/faults/unrated.h"

constexpr int LONG_YEARS = 10; /* of a replication, if there are enough for LEAST_REPLICATIONS */
constexpr int LEAST_REPLICATIONS = 100;
constexpr int LEVEL_PPM = 950000;
constexpr int MORE = 2; /* factor by which the years grow while a verdict is undecided */
constexpr int YEARS_MOST = 64000;
/* Caps on one campaign. They count events, not run time, to be the same on every machine. */
constexpr int EVENTS_FEW = 2000000; /* cap for refining a figure that decides no verdict */
constexpr int EVENTS_MOST = 10000000;

/* What a confirmation keeps of its campaign. The counts are freed: they grow with services times
 * causes. */
struct cs_kept_years {
    struct cs_arena *arena;
    const struct cs_campaign *campaign;
    struct cs_campaign_result *campaign_result;
    bool is_full;
};

/* Added to the user's seed, so that a confirmation meets other failures than the search. */
#define SEARCH_SEED UINT64_C(0x5EA4C4)

struct cs_plan_of_years cs_plan_for_years(uint64_t years, uint64_t seed, struct cs_workers workers)
{
    uint64_t each = years >= (uint64_t)LONG_YEARS * LEAST_REPLICATIONS ? LONG_YEARS : 1;
    return (struct cs_plan_of_years){.options = {.seed = seed,
                                                 .replication = (cs_time)each * CS_YEAR,
                                                 .warm_up = 30 * CS_DAY,
                                                 .level_ppm = LEVEL_PPM},
                                     .replications = years / each,
                                     .workers = workers};
}

/* ---- Years ---- */

/* `years` is zeroed, or a shorter campaign to extend. NULL: the user interrupted it. */
static struct cs_campaign_result *run_years(struct cs_arena *arena,
                                            const struct cs_scenario *scenario,
                                            struct cs_plan_of_years plan, struct cs_memo memo,
                                            struct cs_years *years)
{
    const struct cs_years shorter = *years;
    cs_plan_of_years_fit(&plan, scenario);
    cs_years_begin(years, arena, scenario, CS_COPY_ARRAY(arena, &plan, 1));
    if (!cs_years_recall(memo, years)) {
        if (shorter.tally != nullptr) {
            cs_years_extend(years, &shorter);
        }
        cs_years_run(years);
        if (years->interrupted) {
            return nullptr;
        }
        cs_years_keep(memo, years);
    }
    years->tally->has_other_limits = memo.key != 0; /* the table judges the current limits */
    return cs_years_figures(years);
}

/* A short campaign for screening; with CS_FEW_YEARS, its seed differs from the user's. NULL if the
 * user interrupted it. */
static const struct cs_campaign_result *few_years(struct cs_arena *arena,
                                                  const struct cs_evaluator *evaluator,
                                                  const struct cs_scenario *scenario,
                                                  uint64_t years, const struct cs_workers *workers)
{
    struct cs_plan_of_years plan = cs_plan_for_years(
        years, evaluator->plan.options.seed + (years == CS_FEW_YEARS ? SEARCH_SEED : 0), *workers);
    plan.options.method = CS_METHOD_CONTROLLED;
    plan.is_method_given = true;
    const struct cs_memo none = {0}; /* only the campaign's causes are worth caching */
    return run_years(arena, scenario, plan, none, &(struct cs_years){0});
}

const struct cs_campaign_result *cs_plain_years(struct cs_arena *arena,
                                                const struct cs_scenario *scenario, uint32_t years,
                                                struct cs_memo memo)
{
    struct cs_plan_of_years plan = cs_plan_for_years(years, scenario->seed, cs_serial_workers);
    plan.options.method = CS_METHOD_PLAIN;
    plan.is_method_given = true;
    return run_years(arena, scenario, plan, memo, &(struct cs_years){0});
}

/* Whether the half-width of the confidence interval exceeds both 10 % of the downtime and 5
 * minutes. Both thresholds are assumed. */
static bool is_inexact(const struct cs_estimate *downtime)
{
    const double half = downtime->high - downtime->value;
    return downtime->known && half > 0.1 * downtime->value && half > 5.0 * (double)CS_MINUTE;
}

static bool needs_more_years(const struct cs_evaluator *evaluator, const struct cs_evaluation *it)
{
    const struct cs_judged_limits *limits = &evaluator->target_limits;
    bool is_open = false;
    for (size_t s = 0; it->campaign_result->events * MORE <= EVENTS_FEW && s < limits->n_subjects;
         s++) {
        is_open = is_open || is_inexact(&it->downtimes[s]);
    }
    for (size_t g = 0; g < limits->count; g++) {
        is_open = is_open || (limits->tests[g] == CS_TEST_YEARS &&
                              it->judged.limit_verdicts[g].result == CS_TARGET_UNDECIDED);
    }
    return is_open && evaluator->may_add_years && it->campaign_result->years * MORE <= YEARS_MOST &&
           it->campaign_result->events * MORE <= EVENTS_MOST;
}

static void set_downtime(struct cs_arena *arena, const struct cs_judged_limits *limits,
                         const struct cs_causes *causes, struct cs_evaluation *it)
{
    it->causes = causes;
    it->downtimes = cs_downtimes_of(arena, limits, causes);
    cs_judge_by_years(limits, causes, it->judged.limit_verdicts);
}

/* Runs the confirming campaign. Splitting makes the figures of all but one subject much less
 * precise, and gives each design different failures. False if the user interrupted the campaign. */
static bool confirm_years(struct cs_arena *arena, const struct cs_evaluator *evaluator,
                          const struct cs_scenario *scenario, bool may_split,
                          struct cs_evaluation *it)
{
    struct cs_plan_of_years plan = evaluator->plan;
    plan.workers.memo = it->memo;
    if (!may_split) {
        plan.options.method = cs_first_method(&plan);
        plan.is_method_given = true;
    }
    it->method = plan.is_method_given ? cs_method_names[plan.options.method] : nullptr;
    it->years = CS_NEW(arena, struct cs_kept_years);
    plan.tallies = cs_arena_new(CS_MEMORY_MOST);
    struct cs_years years = {0};
    do {
        struct cs_campaign_result *result = run_years(arena, scenario, plan, it->memo, &years);
        *it->years = (struct cs_kept_years){arena, years.campaign, result, false};
        it->campaign_result = result;
        if (result == nullptr) {
            break;
        }
        set_downtime(arena, &evaluator->target_limits,
                     cs_causes_of(arena, &evaluator->target_limits, scenario->design, result), it);
        plan.replications *= MORE;
    } while (needs_more_years(evaluator, it));
    cs_arena_free(plan.tallies);
    return it->campaign_result != nullptr;
}

struct cs_campaign_result *cs_full_campaign(const struct cs_evaluation *evaluation)
{
    struct cs_kept_years *it = evaluation->years;
    if (!it->is_full) {
        cs_campaign_add_left_out(it->arena, it->campaign->scenario->design, it->campaign_result);
        const bool agrees = cs_years_judge(it->arena, it->campaign, evaluation->memo,
                                           it->campaign_result);
        (void)agrees; /* the result itself marks the services that fail the cross-check */
        it->is_full = true;
    }
    return it->campaign_result;
}

/* ---- The evaluation ---- */

bool cs_has_subjects(const struct cs_judged_limits *limits, const struct cs_scenario *scenario)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_campaign *campaign = cs_campaign_new(arena, scenario,
                                                         &(const struct cs_campaign_options){0});
    bool has = true;
    for (size_t s = 0; s < limits->n_subjects; s++) {
        for (size_t m = 0; m < limits->subjects[s].n_services; m++) {
            has = has && cs_campaign_find(campaign, limits->subjects[s].services[m]) != CS_NONE;
        }
    }
    cs_arena_free(arena);
    return has;
}

struct order {
    struct cs_arena *arena;
    const struct cs_evaluator *evaluator;
    const struct cs_source *source;
    struct cs_changes changes;
    struct cs_effort effort;
    struct cs_workers workers; /* their memo is for the changed design */
    bool is_judged;            /* the verdicts on single failures are already known */
};

/* Finds what `it` still lacks. False when the user interrupted it. */
static bool simulate(const struct order *order, struct cs_evaluation *it)
{
    struct cs_arena *arena = order->arena;
    const struct cs_judged_limits *limits = &order->evaluator->target_limits;
    const struct cs_effort effort = order->effort;
    const struct cs_scenario *loaded = cs_source_scenario(arena, order->source, order->changes,
                                                          nullptr);
    CS_ASSERT(loaded != nullptr);
    struct cs_scenario *scenario = CS_COPY_ARRAY(arena, loaded, 1);
    scenario->seed = order->evaluator->plan.options.seed;
    it->scenario = scenario;
    const unsigned types = order->is_judged ? 0 : cs_types_with_limits(limits);
    const struct cs_screening wanted = {effort.downtime == CS_BY_TABLE && it->causes == nullptr,
                                        effort.has_all_runs ? 0 : types, false, it->memo};
    if (wanted.has_downtime || wanted.types != 0) {
        it->table = cs_table_screen(arena, scenario, wanted);
    }
    if (wanted.has_downtime) {
        it->causes = cs_causes_in_table(arena, limits, it->table);
    }
    if (effort.has_all_runs) {
        it->table = types == 0 ? nullptr
                               : cs_weak_search_some(arena, scenario, &order->workers, types);
    }
    const struct cs_single_trial trial = {scenario, it->table, !effort.has_all_runs,
                                          &order->workers};
    if (!order->is_judged && ((types != 0 && it->table == nullptr) ||
                              !cs_judge_by_failures(arena, limits, trial, it->judged))) {
        return false;
    }
    if (it->causes != nullptr || effort.downtime == CS_NO_DOWNTIME) {
        return true;
    }
    const struct cs_scenario *campaign = cs_source_campaign(arena, order->source, order->changes,
                                                            nullptr);
    if (effort.downtime == CS_BY_YEARS) {
        return confirm_years(arena, order->evaluator, campaign, effort.may_split, it);
    }
    const struct cs_campaign_result *result = few_years(arena, order->evaluator, campaign,
                                                        effort.years, &order->workers);
    it->causes = result == nullptr ? nullptr
                                   : cs_causes_of(arena, limits, scenario->design, result);
    return result != nullptr;
}

const struct cs_evaluation *cs_evaluate(struct cs_arena *arena,
                                        const struct cs_evaluator *evaluator,
                                        const struct cs_source *source, struct cs_changes changes,
                                        struct cs_effort effort, const struct cs_workers *workers)
{
    const struct cs_judged_limits *limits = &evaluator->target_limits;
    struct order order = {arena, evaluator, source, changes, effort, *workers, false};
    struct cs_evaluation *it = CS_NEW(arena, struct cs_evaluation);
    it->judged = cs_judged_new(arena, limits);
    const struct cs_memo memo = cs_memo_with_changes(workers->memo, changes);
    it->memo = memo;
    order.workers.memo = memo;
    /* A confirmation needs the table and the campaign themselves, which are cached separately. */
    const bool is_screening = effort.downtime < CS_BY_YEARS;
    const struct cs_memo none = {0};
    const struct cs_memo of_causes = cs_memo_for(
        is_screening ? cs_memo_with_periods(memo, limits) : none, "causes %d %u",
        (int)effort.downtime, (unsigned)effort.years);
    const struct cs_memo of_judged = cs_memo_for(
        is_screening ? cs_memo_with_limits(memo, limits) : none, "judged %d", effort.has_all_runs);
    it->causes = cs_causes_recall(of_causes, arena, limits);
    order.is_judged = cs_judged_recall(of_judged, arena, limits, it->judged);
    if (it->causes == nullptr || !order.is_judged) {
        if (!simulate(&order, it)) {
            return nullptr;
        }
        cs_judged_keep(of_judged, limits, it->judged);
        if (it->causes != nullptr) {
            cs_causes_keep(of_causes, limits, it->causes);
        }
    }
    if (it->causes != nullptr) {
        set_downtime(arena, limits, it->causes, it);
    }
    if (effort.downtime == CS_BY_YEARS) {
        cs_limits_enter(arena, limits, it->judged.limit_verdicts, it->years->campaign_result);
    }
    it->result = cs_worst_result(it->judged.limit_verdicts, limits->count);
    return it;
}

const struct cs_evaluation *cs_evaluate_fully(struct cs_arena *arena,
                                              const struct cs_evaluator *evaluator,
                                              const struct cs_source *source,
                                              struct cs_changes changes, bool is_users,
                                              bool wants_downtime, const struct cs_workers *workers)
{
    const struct cs_judged_limits *limits = &evaluator->target_limits;
    const bool has_years = wants_downtime || cs_target_limits_have(limits, CS_TEST_YEARS);
    const struct cs_effort effort = {has_years ? CS_BY_YEARS : CS_NO_DOWNTIME, true, is_users, 0};
    const struct cs_evaluation *it = cs_evaluate(arena, evaluator, source, changes, effort,
                                                 workers);
    for (size_t g = 0; it != nullptr && g < limits->count; g++) {
        const struct cs_judged_limit *limit = &limits->list[g];
        struct cs_limit_verdict *verdict = &it->judged.limit_verdicts[g];
        if (limit->kind == CS_LIMIT_AVAILABILITY && verdict->result != CS_TARGET_MISSED) {
            const char *subject = limits->subjects[limit->subject].id;
            const struct cs_campaign_service *service = cs_campaign_most_down(cs_full_campaign(it),
                                                                              subject);
            cs_set_likely(verdict, limit,
                          cs_judged_as(service, limit->rule.period, cs_likely_downtime(service)));
        }
    }
    return it;
}
