/* Decides which combinations are eligible, and gives each a short campaign and single failures. */
#include "study/assess/evaluation.h"

#include <string.h>

#include "scenarios/check/check.h"
#include "study/advice/finders.h"
#include "study/assess/standings.h"

enum { SEARCH_YEARS = 100, LONG_YEARS = 10, LEAST_REPLICATIONS = 100, LEVEL_PPM = 950000 };

/* Added to the user's seed, so that the confirmation meets other failures than the search. */
#define SEARCH_SEED UINT64_C(0x5EA4C4)

struct cs_changes cs_changes_of_set(struct cs_arena *arena, const struct cs_evaluator *evaluator,
                                    cs_upgrade_set set)
{
    struct cs_changes changes = CS_NO_CHANGES;
    bool is_possible = cs_upgrades_changes(arena, &evaluator->request->upgrades, set, &changes);
    CS_ASSERT(is_possible);
    return changes;
}

const struct cs_scenario *cs_scenario_for_failures(struct cs_arena *arena,
                                                   const struct cs_evaluator *evaluator,
                                                   struct cs_changes changes)
{
    const struct cs_scenario *loaded = cs_source_scenario(arena, evaluator->request->source,
                                                          changes, NULL);
    CS_ASSERT(loaded != NULL);
    struct cs_scenario *scenario = CS_COPY_ARRAY(arena, loaded, 1);
    scenario->seed = evaluator->request->seed;
    return scenario;
}

struct cs_plan_of_years cs_plan_for_assessing(const struct cs_evaluator *evaluator, uint64_t years,
                                              uint64_t seed)
{
    uint64_t each = years >= (uint64_t)LONG_YEARS * LEAST_REPLICATIONS ? LONG_YEARS : 1;
    return (struct cs_plan_of_years){.options = {.seed = seed,
                                                 .replication = (cs_time)each * CS_YEAR,
                                                 .warm_up = 30 * CS_DAY,
                                                 .level_ppm = LEVEL_PPM},
                                     .replications = years / each,
                                     .workers = evaluator->request->workers};
}

const struct cs_sizing *cs_short_campaign(struct cs_arena *arena,
                                          const struct cs_evaluator *evaluator,
                                          const struct cs_scenario *scenario,
                                          const struct cs_workers *workers)
{
    struct cs_plan_of_years plan = evaluator->plan;
    struct cs_years years;
    plan.workers = *workers;
    cs_years_begin(&years, arena, scenario, &plan);
    cs_years_run(&years);
    return years.interrupted ? NULL : cs_campaign_size(arena, years.campaign, years.tally, false);
}

struct cs_combination *cs_combination_new(struct cs_arena *arena,
                                          const struct cs_upgrades *upgrades, cs_upgrade_set set)
{
    struct cs_combination *combination = CS_NEW(arena, struct cs_combination);
    const struct cs_upgrade **list = CS_NEW_ARRAY(arena, const struct cs_upgrade *,
                                                  cs_count_upgrades(set) + 1);
    for (size_t i = 0; i < upgrades->count; i++) {
        if (cs_has_upgrade(set, i)) {
            list[combination->n_upgrades++] = &upgrades->list[i];
        }
    }
    combination->upgrades = list;
    combination->price = cs_upgrades_price(arena, upgrades, set);
    return combination;
}

/* ---- Eligibility ---- */

static bool has_error(const struct cs_review *review, enum cs_check_id check)
{
    bool has = false;
    for (size_t i = 0; i < review->of[CS_SEVERITY_ERROR]; i++) { /* the first of all findings */
        has = has || review->sorted[i]->check == check;
    }
    return has;
}

const struct cs_finding *cs_new_error(const struct cs_review *own, const struct cs_review *changed)
{
    for (size_t i = 0; i < changed->of[CS_SEVERITY_ERROR]; i++) {
        if (!has_error(own, changed->sorted[i]->check)) {
            return changed->sorted[i];
        }
    }
    return NULL;
}

static bool adds_errors(const struct cs_review *own, const struct cs_review *changed)
{
    return changed == NULL || cs_new_error(own, changed) != NULL;
}

/* A design that has lost a service has no downtime of it, and is no better for that. */
static bool has_services(struct cs_arena *arena, const struct cs_evaluator *evaluator,
                         const struct cs_scenario *scenario)
{
    const struct cs_campaign *campaign = cs_campaign_new(arena, scenario,
                                                         &(const struct cs_campaign_options){0});
    bool has = true;
    for (size_t s = 0; s < evaluator->goals.n_subjects; s++) {
        const struct cs_subject *subject = &evaluator->goals.subjects[s];
        for (size_t m = 0; m < subject->n_services; m++) {
            has = has && cs_campaign_find(campaign, subject->services[m]) != CS_NONE;
        }
    }
    return has;
}

static bool allows(void *context, cs_upgrade_set set)
{
    const struct cs_evaluator *evaluator = context;
    const struct cs_source *source = evaluator->request->source;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    struct cs_changes changes = CS_NO_CHANGES;
    const struct cs_scenario *scenario = cs_upgrades_changes(arena, &evaluator->request->upgrades,
                                                             set, &changes)
                                             ? cs_source_campaign(arena, source, changes, NULL)
                                             : NULL;
    bool is_eligible = scenario != NULL &&
                       !cs_spares_witness(evaluator->scenario->design, scenario->design) &&
                       !adds_errors(evaluator->review,
                                    cs_source_review(arena, source, changes, NULL)) &&
                       has_services(arena, evaluator, scenario);
    cs_arena_free(arena);
    return is_eligible;
}

/* ---- One combination ---- */

struct simulated {
    const struct cs_design *design;
    const struct cs_sizing *sizing;
    struct cs_judged judged;
};

/* NULL: the user interrupted it. */
static const struct simulated *simulate(struct cs_arena *arena,
                                        const struct cs_evaluator *evaluator,
                                        struct cs_changes changes, const struct cs_workers *workers)
{
    const struct cs_scenario *scenario = cs_source_campaign(arena, evaluator->request->source,
                                                            changes, NULL);
    const struct cs_single_trial trial = {cs_scenario_for_failures(arena, evaluator, changes), NULL,
                                          evaluator->is_glance, workers};
    struct simulated *it = CS_NEW(arena, struct simulated);
    it->design = scenario->design;
    it->judged = cs_judged_new(arena, &evaluator->goals);
    it->sizing = cs_short_campaign(arena, evaluator, scenario, workers);
    return it->sizing != NULL && cs_stand_in_failures(arena, &evaluator->goals, trial, it->judged)
               ? it
               : NULL;
}

static struct cs_evaluation *evaluation_of(const struct cs_evaluator *evaluator, cs_upgrade_set set,
                                           const struct simulated *it)
{
    struct cs_arena *arena = evaluator->arena;
    const struct cs_goals *goals = &evaluator->goals;
    size_t count = evaluator->problem.n_goals;
    struct cs_combination *combination = cs_combination_new(arena, &evaluator->request->upgrades,
                                                            set);
    struct cs_evaluation *evaluation = CS_NEW(arena, struct cs_evaluation);
    *evaluation = (struct cs_evaluation){set, combination, CS_NEW_ARRAY(arena, double, count + 1),
                                         cs_causes_of(arena, goals, it->design, it->sizing), NULL};
    combination->downtimes = cs_downtimes_of(arena, goals, evaluation->causes);
    cs_stand_in_years(goals, combination->downtimes, it->judged.standings);
    combination->standings = cs_standings_copy(arena, it->judged.standings, goals->count);
    combination->meets_all = goals->count > 0;
    for (size_t v = 0; v < count; v++) {
        const struct cs_criterion *criterion = &evaluator->criteria[v];
        evaluation->values[v] =
            criterion->is_downtime
                ? combination->downtimes[criterion->subject].value
                : it->judged.excess[criterion->goal - goals->list][criterion->type];
        combination->meets_all = combination->meets_all &&
                                 evaluation->values[v] <= evaluator->problem.limits[v];
    }
    for (size_t s = 0; s < goals->n_subjects; s++) {
        evaluation->values[count] += combination->downtimes[s].value;
    }
    return evaluation;
}

const struct cs_evaluation *cs_evaluate_with(const struct cs_evaluator *evaluator,
                                             cs_upgrade_set set, struct cs_change change,
                                             bool *interrupted)
{
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_changes own = cs_changes_of_set(arena, evaluator, set);
    struct cs_change *list = CS_NEW_ARRAY(arena, struct cs_change, own.count + 1);
    for (size_t i = 0; i <= own.count; i++) {
        list[i] = i < own.count ? own.list[i] : change;
    }
    const struct cs_changes changes = {list, own.count + 1};
    const struct cs_evaluation *evaluation = NULL;
    if (cs_source_campaign(arena, evaluator->request->source, changes, NULL) != NULL) {
        const struct simulated *it = simulate(arena, evaluator, changes,
                                              &evaluator->request->workers);
        *interrupted = it == NULL;
        evaluation = it == NULL ? NULL : evaluation_of(evaluator, set, it);
    }
    cs_arena_free(arena);
    return evaluation;
}

/* ---- Several ---- */

const struct cs_evaluation *cs_evaluation_of(const struct cs_evaluator *evaluator,
                                             cs_upgrade_set set)
{
    const struct cs_evaluation *it = evaluator->first;
    while (it != NULL && it->set != set) {
        it = it->next;
    }
    return it;
}

struct round {
    struct cs_evaluator *evaluator;
    cs_upgrade_set *sets;
};

static const void *run_job(void *context, size_t job, struct cs_arena *arena)
{
    const struct round *round = context;
    return simulate(arena, round->evaluator,
                    cs_changes_of_set(arena, round->evaluator, round->sets[job]),
                    &cs_serial_workers);
}

static bool take_job(void *context, size_t job, const void *result)
{
    const struct round *round = context;
    struct cs_evaluator *evaluator = round->evaluator;
    struct cs_evaluation *evaluation = evaluation_of(evaluator, round->sets[job], result);
    *evaluator->end = evaluation;
    evaluator->end = &evaluation->next;
    evaluator->count++;
    return true;
}

/* One combination has all threads to itself. */
static bool run_round(struct round *round, size_t count)
{
    const struct cs_workers *workers = &round->evaluator->request->workers;
    if (count != 1) {
        const struct cs_batch batch = {count, "combinations", run_job, take_job, round};
        return !cs_batch_run(workers, &batch).interrupted;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct simulated *it = simulate(
        arena, round->evaluator, cs_changes_of_set(arena, round->evaluator, round->sets[0]),
        workers);
    bool is_whole = it != NULL && take_job(round, 0, it);
    cs_arena_free(arena);
    return is_whole;
}

static bool evaluate(void *context, const cs_upgrade_set *sets, size_t count, double *const *values)
{
    struct cs_evaluator *evaluator = context;
    struct round round = {evaluator, CS_NEW_ARRAY(evaluator->arena, cs_upgrade_set, count + 1)};
    size_t fresh = 0;
    for (size_t i = 0; i < count; i++) {
        if (cs_evaluation_of(evaluator, sets[i]) == NULL) {
            round.sets[fresh++] = sets[i];
        }
    }
    if (!run_round(&round, fresh)) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        memcpy(values[i], cs_evaluation_of(evaluator, sets[i])->values,
               (evaluator->problem.n_goals + 1) * sizeof(double));
    }
    return true;
}

/* ---- The evaluator ---- */

/* Returns their number. */
static size_t list_criteria(const struct cs_goals *goals, struct cs_criterion *criteria)
{
    size_t count = 0;
    for (size_t s = 0; goals->count == 0 && s < goals->n_subjects; s++) {
        criteria[count++] = (struct cs_criterion){NULL, s, true, CS_AFTER_OTHER};
    }
    for (const struct cs_goal *goal = goals->list; goal < goals->list + goals->count; goal++) {
        for (int type = 0; type < CS_AFTER_TYPES; type++) {
            if (goal->types == 0 ? type == CS_AFTER_OTHER : (goal->types >> type & 1) != 0) {
                criteria[count++] = (struct cs_criterion){goal, goal->subject,
                                                          goal->kind == CS_GOAL_AVAILABILITY,
                                                          (enum cs_failure_type)type};
            }
        }
    }
    return count;
}

/* While a target stays missed, a purchase must save 20 s a year, as a recommendation must. It must
 * also remove a hundredth of the design's downtime, or a tenth of what a type of failure exceeds
 * a limit by. These shares are assumed to be what customers would pay for. */
static void add_criteria(struct cs_evaluator *evaluator)
{
    const double least_gain = 20.0 * CS_SECOND;
    const double of_downtime = 0.01;
    const double of_excess = 0.1;
    const struct cs_goals *goals = &evaluator->goals;
    size_t room = goals->count * CS_AFTER_TYPES + goals->n_subjects + 1;
    struct cs_criterion *criteria = CS_NEW_ARRAY(evaluator->arena, struct cs_criterion, room);
    struct cs_goal_terms *terms = CS_NEW_ARRAY(evaluator->arena, struct cs_goal_terms, room);
    double *limits = CS_NEW_ARRAY(evaluator->arena, double, room);
    evaluator->problem.n_goals = list_criteria(goals, criteria);
    for (size_t v = 0; v < evaluator->problem.n_goals; v++) {
        const struct cs_goal *goal = criteria[v].goal;
        limits[v] = goal == NULL ? -1.0 : criteria[v].is_downtime ? (double)goal->allowed : 0.0;
        terms[v] = (struct cs_goal_terms){goal == NULL ? v : (size_t)(goal - goals->list),
                                          least_gain,
                                          criteria[v].is_downtime ? of_downtime : of_excess};
    }
    evaluator->criteria = criteria;
    evaluator->problem.terms = terms;
    evaluator->problem.limits = limits;
}

static void add_problem(struct cs_evaluator *evaluator)
{
    const struct cs_upgrades *upgrades = &evaluator->request->upgrades;
    struct cs_price *prices = CS_NEW_ARRAY(evaluator->arena, struct cs_price, upgrades->count + 1);
    struct cs_search_problem *problem = &evaluator->problem;
    *problem = (struct cs_search_problem){
        .prices = prices, .allows = allows, .evaluate = evaluate, .context = evaluator};
    for (size_t i = 0; i < upgrades->count; i++) {
        const struct cs_upgrade *upgrade = &upgrades->list[i];
        bool is_free = upgrade->price.purchases == 0 && upgrade->price.cents == 0;
        prices[i] = upgrade->price;
        if (upgrade->excluded == NULL) {
            problem->upgrades |= cs_only(i);
            problem->corrections |= upgrade->is_correction && is_free ? cs_only(i) : 0;
        }
    }
    add_criteria(evaluator);
}

static void plan_search(struct cs_evaluator *evaluator, uint64_t years)
{
    evaluator->plan = cs_plan_for_assessing(evaluator, years,
                                            evaluator->request->seed + SEARCH_SEED);
    evaluator->plan.options.method = CS_METHOD_CONTROLLED;
    evaluator->plan.is_method_given = true;
    cs_plan_of_years_fit(&evaluator->plan, evaluator->scenario);
}

double cs_inexactness(const struct cs_estimate *downtime)
{
    const double share = 0.1; /* of the downtime; both are assumed */
    const double least = 5.0 * (double)CS_MINUTE;
    double tolerance = share * downtime->value > least ? share * downtime->value : least;
    return downtime->known ? (downtime->high - downtime->value) / tolerance : 0.0;
}

void cs_evaluator_fit_years(struct cs_evaluator *evaluator, const struct cs_estimate *downtimes,
                            double years, double events)
{
    enum { MOST_YEARS = 8 * SEARCH_YEARS, MOST_EVENTS = 300000 };
    CS_ASSERT(evaluator->count == 0);
    double needed = 0.0; /* years: an interval narrows with their root */
    for (size_t s = 0; s < evaluator->goals.n_subjects; s++) {
        double width = cs_inexactness(&downtimes[s]);
        needed = width * width * years > needed ? width * width * years : needed;
    }
    uint64_t count = SEARCH_YEARS;
    while ((double)count < needed && count < MOST_YEARS && 2.0 * (double)count <= years &&
           2.0 * (double)count * events <= MOST_EVENTS * years) {
        count *= 2;
    }
    if (count > SEARCH_YEARS) {
        plan_search(evaluator, count);
    }
}

struct cs_evaluator *cs_evaluator_new(struct cs_arena *arena,
                                      const struct cs_assess_request *request)
{
    struct cs_evaluator *evaluator = CS_NEW(arena, struct cs_evaluator);
    uint64_t years = request->years > 0 && request->years < SEARCH_YEARS ? request->years
                                                                         : SEARCH_YEARS;
    evaluator->arena = arena;
    evaluator->request = request;
    evaluator->scenario = cs_source_campaign(arena, request->source, CS_NO_CHANGES, NULL);
    evaluator->review = cs_source_review(arena, request->source, CS_NO_CHANGES, NULL);
    CS_ASSERT(evaluator->scenario != NULL && evaluator->review != NULL);
    evaluator->goals = cs_goals_of(arena, evaluator->scenario);
    plan_search(evaluator, years);
    evaluator->is_glance = true;
    evaluator->known = CS_NEW(arena, const struct cs_known_years *);
    evaluator->end = &evaluator->first;
    add_problem(evaluator);
    return evaluator;
}

void cs_evaluator_look_closer(struct cs_evaluator *evaluator)
{
    evaluator->is_glance = false;
    evaluator->first = NULL;
    evaluator->end = &evaluator->first;
    evaluator->count = 0;
}
