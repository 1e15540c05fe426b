/* Finds a design's downtime with the effort that was asked for, and has its goals judged. */
#include "study/evaluation/evaluation.h"

#include "study/evaluation/failures/screen.h"

enum {
    LONG_YEARS = 10, /* of a replication, if there are enough for LEAST_REPLICATIONS */
    LEAST_REPLICATIONS = 100,
    LEVEL_PPM = 950000,
    MORE = 2, /* so many times as many years, while a verdict is open */
    YEARS_MOST = 64000,
    /* Of one campaign: limits that are the same on every machine. */
    EVENTS_FEW = 2000000, /* so many are also spent on a figure that decides nothing */
    EVENTS_MOST = 10000000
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
static const struct cs_sizing *run_years(struct cs_arena *arena, const struct cs_scenario *scenario,
                                         struct cs_plan_of_years plan, struct cs_years *years)
{
    const struct cs_years shorter = *years;
    cs_plan_of_years_fit(&plan, scenario);
    cs_years_begin(years, arena, scenario, CS_COPY_ARRAY(arena, &plan, 1));
    if (shorter.tally != NULL) {
        cs_years_extend(years, &shorter);
    }
    cs_years_run(years);
    return years->interrupted ? NULL
                              : cs_campaign_size(arena, years->campaign, years->tally, false);
}

/* With CS_FEW_YEARS it has other random numbers than the user's. NULL: it was interrupted. */
static const struct cs_sizing *few_years(struct cs_arena *arena,
                                         const struct cs_evaluator *evaluator,
                                         const struct cs_scenario *scenario, uint64_t years,
                                         const struct cs_workers *workers)
{
    struct cs_plan_of_years plan = cs_plan_for_years(
        years, evaluator->plan.options.seed + (years == CS_FEW_YEARS ? SEARCH_SEED : 0), *workers);
    plan.options.method = CS_METHOD_CONTROLLED;
    plan.is_method_given = true;
    return run_years(arena, scenario, plan, &(struct cs_years){0});
}

const struct cs_sizing *cs_plain_years(struct cs_arena *arena, const struct cs_scenario *scenario,
                                       uint32_t years)
{
    struct cs_plan_of_years plan = cs_plan_for_years(years, scenario->seed, cs_serial_workers);
    plan.options.method = CS_METHOD_PLAIN;
    plan.is_method_given = true;
    return run_years(arena, scenario, plan, &(struct cs_years){0});
}

/* Half of the interval is more than a tenth of the downtime, and than 5 minutes: both assumed. */
static bool is_inexact(const struct cs_estimate *downtime)
{
    const double half = downtime->high - downtime->value;
    return downtime->known && half > 0.1 * downtime->value && half > 5.0 * (double)CS_MINUTE;
}

static bool needs_more_years(const struct cs_evaluator *evaluator, const struct cs_evaluation *it)
{
    const struct cs_goals *goals = &evaluator->goals;
    bool is_open = false;
    for (size_t s = 0; it->sizing->events * MORE <= EVENTS_FEW && s < goals->n_subjects; s++) {
        is_open = is_open || is_inexact(&it->downtimes[s]);
    }
    for (size_t g = 0; g < goals->count; g++) {
        is_open = is_open || (goals->tests[g] == CS_TEST_YEARS &&
                              it->judged.standings[g].result == CS_TARGET_UNDECIDED);
    }
    return is_open && evaluator->may_add_years && it->sizing->years * MORE <= YEARS_MOST &&
           it->sizing->events * MORE <= EVENTS_MOST;
}

static void set_downtime(struct cs_arena *arena, const struct cs_goals *goals,
                         const struct cs_causes *causes, struct cs_evaluation *it)
{
    it->causes = causes;
    it->downtimes = cs_downtimes_of(arena, goals, causes);
    cs_stand_in_years(goals, it->downtimes, it->judged.standings);
}

/* Splitting makes the figures of all but one subject much less exact, and gives each design other
 * failures. False when the user interrupted it. */
static bool confirm_years(struct cs_arena *arena, const struct cs_evaluator *evaluator,
                          const struct cs_scenario *scenario, bool may_split,
                          struct cs_evaluation *it)
{
    struct cs_plan_of_years plan = evaluator->plan;
    if (!may_split) {
        plan.options.method = cs_first_method(&plan);
        plan.is_method_given = true;
    }
    do {
        it->sizing = run_years(arena, scenario, plan, &it->years);
        if (it->sizing == NULL) {
            return false;
        }
        set_downtime(arena, &evaluator->goals,
                     cs_causes_of(arena, &evaluator->goals, scenario->design, it->sizing), it);
        plan.replications *= MORE;
    } while (needs_more_years(evaluator, it));
    return true;
}

struct cs_sizing *cs_full_sizing(const struct cs_evaluation *evaluation)
{
    bool agree = true; /* the result marks the services for which it doesn't */
    if (*evaluation->full == NULL) {
        *evaluation->full = cs_years_result(&evaluation->years, &agree);
    }
    return *evaluation->full;
}

const char *cs_method_option(const struct cs_evaluation *evaluation)
{
    const struct cs_plan_of_years *plan = evaluation->years.plan;
    return plan->is_method_given ? cs_method_names[plan->options.method] : NULL;
}

/* ---- The evaluation ---- */

/* False when the user interrupted it. */
static bool judge_failures(struct cs_arena *arena, const struct cs_goals *goals,
                           struct cs_effort effort, const struct cs_workers *workers,
                           struct cs_evaluation *it)
{
    const unsigned types = cs_types_with_limits(goals);
    if (effort.downtime == CS_BY_TABLE || (types != 0 && !effort.has_all_runs)) {
        it->table = cs_table_screen(
            arena, it->scenario,
            (struct cs_screening){effort.downtime == CS_BY_TABLE, effort.has_all_runs ? 0 : types});
    }
    if (effort.downtime == CS_BY_TABLE) {
        set_downtime(arena, goals, cs_causes_in_table(arena, goals, it->table), it);
    }
    if (effort.has_all_runs) {
        it->table = types == 0 ? NULL : cs_weak_search_some(arena, it->scenario, workers, types);
    }
    const struct cs_single_trial trial = {it->scenario, it->table, !effort.has_all_runs, workers};
    return (types == 0 || it->table != NULL) &&
           cs_stand_in_failures(arena, goals, trial, it->judged);
}

const struct cs_evaluation *cs_evaluate(struct cs_arena *arena,
                                        const struct cs_evaluator *evaluator,
                                        const struct cs_source *source, struct cs_changes changes,
                                        struct cs_effort effort, const struct cs_workers *workers)
{
    const struct cs_goals *goals = &evaluator->goals;
    const struct cs_scenario *loaded = cs_source_scenario(arena, source, changes, NULL);
    CS_ASSERT(loaded != NULL);
    struct cs_scenario *scenario = CS_COPY_ARRAY(arena, loaded, 1);
    scenario->seed = evaluator->plan.options.seed;
    struct cs_evaluation *it = CS_NEW(arena, struct cs_evaluation);
    it->scenario = scenario;
    it->full = CS_NEW(arena, struct cs_sizing *);
    it->judged = cs_judged_new(arena, goals);
    if (!judge_failures(arena, goals, effort, workers, it)) {
        return NULL;
    }
    if (effort.downtime == CS_BY_FEW_YEARS) {
        const struct cs_sizing *sizing = few_years(arena, evaluator,
                                                   cs_source_campaign(arena, source, changes, NULL),
                                                   effort.years, workers);
        if (sizing == NULL) {
            return NULL;
        }
        set_downtime(arena, goals, cs_causes_of(arena, goals, scenario->design, sizing), it);
    } else if (effort.downtime == CS_BY_YEARS &&
               !confirm_years(arena, evaluator, cs_source_campaign(arena, source, changes, NULL),
                              effort.may_split, it)) {
        return NULL;
    }
    it->result = cs_worst_result(it->judged.standings, goals->count);
    return it;
}
