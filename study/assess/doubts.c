/* Scales the confirmed downtime by cause, and adds what coincident failures cost beyond that. */
#include "study/assess/doubts.h"

#include <string.h>

#include "models/actions/hazards.h"
#include "study/assess/choice.h"
#include "study/assess/progress.h"

enum {
    FACTOR = 3, /* as in campaign/doubt.h */
    KINDS = 3,
    EVALUATIONS = 8 /* for another choice */
};

struct doubt {
    struct cs_search *search;
    const struct cs_confirmed *designs[2]; /* without and with the steps */
    const char *title;                     /* NULL: all */
    double factor;
    double
        *squares[2]; /* by design and subject: the downtime that grows with the factor's square */
    double *calibration; /* by criterion: makes the chosen set have its confirmed figures */
};

static bool is_doubted(const char *title, const char *kind)
{
    return title == NULL || strcmp(title, kind) == 0;
}

static double by_cause(const struct doubt *doubt, const struct cs_causes *causes)
{
    double value = causes->downtime_us.value;
    for (const struct cs_cause_kind *it = causes->kinds; it < causes->kinds + causes->count; it++) {
        value += is_doubted(doubt->title, it->title) ? (doubt->factor - 1.0) * it->assumed_us : 0.0;
    }
    return value > 0.0 ? value : 0.0;
}

/* ---- The figures of one design ---- */

static bool is_doubted_hazard(const struct doubt *doubt, const struct cs_hazard *hazard)
{
    return cs_is_rate_assumed(hazard) && is_doubted(doubt->title, cs_hazard_kind_title(hazard));
}

/* Assumed times between failures have no list of values or parts. */
static const struct cs_scenario *with_other_rates(struct cs_arena *arena, const struct doubt *doubt,
                                                  const struct cs_scenario *scenario)
{
    struct cs_scenario *copy = CS_COPY_ARRAY(arena, scenario, 1);
    struct cs_design *design = CS_COPY_ARRAY(arena, scenario->design, 1);
    struct cs_hazard *hazards = CS_COPY_ARRAY(arena, design->hazards, (size_t)design->n_hazards);
    for (int h = 0; h < design->n_hazards; h++) {
        struct cs_dist *every = &hazards[h].every.dist;
        cs_time *const times[] = {&every->a, &every->b, &every->c};
        for (size_t i = 0; is_doubted_hazard(doubt, &hazards[h]) && i < CS_LEN(times); i++) {
            double time = (double)*times[i] / doubt->factor;
            *times[i] = time < (double)CS_TIME_MAX ? (cs_time)time : CS_TIME_MAX;
        }
    }
    design->hazards = hazards;
    copy->design = design;
    return copy;
}

/* Not if single failures explain the confirmed downtime, but for a share that is assumed to be too
 * small to matter when it grows with the square. */
static bool may_have_coincidences(const struct cs_search *search, const struct cs_confirmed *design)
{
    const double share = 0.03;
    const struct cs_screened *screened = cs_screened_of(search, design->set);
    bool may = search->effort.downtime != CS_BY_TABLE;
    for (size_t s = 0; s < search->evaluator->goals.n_subjects; s++) {
        may = may || design->evaluation->downtimes[s].low >
                         screened->causes[s].downtime_us.value * (1.0 + share);
    }
    return may;
}

/* Simulates a design with the higher rates. Where that has significantly more downtime than its
 * causes explain, coincidences are the rest. NULL when the user interrupted it. */
static double *find_squares(const struct doubt *doubt, const struct cs_confirmed *design)
{
    const struct cs_evaluator *evaluator = doubt->search->evaluator;
    const struct cs_goals *goals = &evaluator->goals;
    double *squares = CS_NEW_ARRAY(doubt->search->arena, double, goals->n_subjects + 1);
    if (!may_have_coincidences(doubt->search, design)) {
        return squares;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_sizing *sizing = cs_few_years(
        arena, evaluator, with_other_rates(arena, doubt, design->evaluation->years.scenario),
        CS_FEW_YEARS, &evaluator->plan.workers);
    for (size_t s = 0; sizing != NULL && s < goals->n_subjects; s++) {
        const struct cs_estimate then =
            cs_sizing_subject(sizing, goals->subjects[s].id)->downtime_us;
        double explained = by_cause(doubt, &design->evaluation->causes[s]);
        if (then.known && then.low > explained) {
            squares[s] = (then.value - explained) / (FACTOR * FACTOR - FACTOR);
        }
    }
    cs_arena_free(arena);
    return sizing == NULL ? NULL : squares;
}

/* A design in which coincidences don't matter with all rates needs no campaign for one kind. */
static bool add_squares(struct doubt *doubt, const struct doubt *all)
{
    for (size_t side = 0; side < 2; side++) {
        bool matter = doubt == all;
        for (size_t s = 0; !matter && s < doubt->search->evaluator->goals.n_subjects; s++) {
            matter = all->squares[side][s] > 0.0;
        }
        doubt->squares[side] = !matter ? all->squares[side]
                               : side > 0 && doubt->designs[1] == doubt->designs[0]
                                   ? doubt->squares[0]
                                   : find_squares(doubt, doubt->designs[side]);
        if (doubt->squares[side] == NULL) {
            return false;
        }
    }
    return true;
}

/* By subject. */
static const double *downtimes_of(const struct doubt *doubt, size_t side)
{
    size_t count = doubt->search->evaluator->goals.n_subjects;
    double *values = CS_NEW_ARRAY(doubt->search->arena, double, count + 1);
    for (size_t s = 0; s < count; s++) {
        double linear = by_cause(doubt, &doubt->designs[side]->evaluation->causes[s]);
        double least = doubt->factor < 1.0 ? linear * doubt->factor : linear;
        values[s] = linear + doubt->squares[side][s] * doubt->factor * (doubt->factor - 1.0);
        values[s] = values[s] > least ? values[s] : least;
    }
    return values;
}

/* ---- Another choice ---- */

static bool allows(void *context, cs_upgrade_set set)
{
    return cs_space_allows(((const struct doubt *)context)->search->space, set);
}

static double value_of(const struct doubt *doubt, cs_upgrade_set set, size_t v)
{
    const struct cs_search *search = doubt->search;
    const struct cs_screened *it = cs_screened_of(search, set);
    return v < search->problem.n_goals && search->criteria[v].is_downtime
               ? by_cause(doubt, &it->causes[search->criteria[v].subject]) * doubt->calibration[v]
               : it->values[v];
}

static bool evaluate(void *context, const cs_upgrade_set *sets, size_t count, double *const *values)
{
    const struct doubt *doubt = context;
    cs_space_evaluate(doubt->search->space, sets, count);
    for (size_t k = 0; k < count && !doubt->search->space->interrupted; k++) {
        for (size_t v = 0; v <= doubt->search->space->problem.n_goals; v++) {
            values[k][v] = value_of(doubt, sets[k], v);
        }
    }
    return !doubt->search->space->interrupted;
}

/* Availability must be met. Limits for single failures, which no rate changes, must be about as
 * near as with the chosen set, whose downtimes are `after`. */
static struct cs_search_problem problem_of(struct cs_arena *arena, struct doubt *doubt,
                                           cs_upgrade_set chosen, const double *after)
{
    struct cs_search_problem problem = doubt->search->problem;
    double *limits = CS_COPY_ARRAY(arena, problem.limits, problem.n_goals);
    const double *values = cs_screened_of(doubt->search, chosen)->values;
    doubt->calibration = CS_NEW_ARRAY(arena, double, problem.n_goals);
    for (size_t v = 0; v < problem.n_goals; v++) {
        const struct cs_criterion *criterion = &doubt->search->criteria[v];
        doubt->calibration[v] = 1.0;
        double scaled = value_of(doubt, chosen, v);
        if (criterion->is_downtime && scaled > 0.0) {
            limits[v] = (double)criterion->goal->allowed;
            doubt->calibration[v] = after[criterion->subject] / scaled;
        } else if (!criterion->is_downtime &&
                   !cs_meets_target_of(doubt->search->space, values, v)) {
            limits[v] = scaled + cs_negligible_gain(doubt->search->space, v, scaled, true);
        }
    }
    problem.limits = limits;
    problem.allows = allows;
    problem.evaluate = evaluate;
    problem.context = doubt;
    return problem;
}

/* Searches again, from all that is known. Settings of the chosen set stay: they cost nothing. */
static const struct cs_combination *other_choice(struct doubt *doubt, const double *after)
{
    const struct cs_upgrades *upgrades = doubt->search->upgrades;
    const cs_upgrade_set chosen = cs_upgrades_of(upgrades, doubt->designs[1]->combination);
    struct cs_space *known = doubt->search->space;
    cs_choice_screen(known); /* which a design that meets its targets has not had */
    if (known->interrupted) {
        return NULL;
    }
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_search_problem problem = problem_of(arena, doubt, chosen, after);
    cs_upgrade_set *sets = CS_NEW_ARRAY(arena, cs_upgrade_set, known->count);
    for (size_t i = 0; i < known->count; i++) {
        sets[i] = known->points[i]->set;
    }
    struct cs_space *space = cs_space_new(arena, &problem);
    memcpy(space->conflicts, known->conflicts, sizeof space->conflicts);
    cs_space_evaluate(space, sets, known->count);
    const struct cs_point *point = cs_choose_cheapest(space, problem.limits, EVALUATIONS).point;
    cs_upgrade_set set = point == NULL ? chosen : point->set;
    cs_arena_free(arena);
    for (cs_upgrade_set left = chosen & ~set; left != 0; left &= left - 1) {
        const cs_upgrade_set one = cs_only(cs_first_upgrade(left));
        set |= cs_space_cents(known, one) == 0 && cs_space_allows(known, set | one) ? one : 0;
    }
    return set == chosen ? NULL : cs_combination_new(doubt->search->arena, upgrades, set);
}

/* ---- The cases ---- */

static struct cs_doubt_case weigh(struct doubt *doubt)
{
    const struct cs_goals *goals = &doubt->search->evaluator->goals;
    const struct cs_combination *chosen = doubt->designs[1]->combination;
    bool has_availability = cs_goals_have(goals, CS_TEST_YEARS);
    struct cs_doubt_case found = {.title = doubt->title,
                                  .factor = doubt->factor,
                                  .before_us = downtimes_of(doubt, 0),
                                  .after_us = downtimes_of(doubt, 1),
                                  .meets_availability = has_availability,
                                  .meets_all = goals->count > 0};
    for (size_t g = 0; g < goals->count; g++) {
        const struct cs_goal *goal = &goals->list[g];
        enum cs_target_result result = chosen->standings[g].result;
        bool is_met = result == CS_TARGET_MET || result == CS_TARGET_NONE;
        if (goal->kind == CS_GOAL_AVAILABILITY) {
            is_met = found.after_us[goal->subject] <= (double)goal->allowed;
            found.meets_availability = found.meets_availability && is_met;
        }
        found.meets_all = found.meets_all && is_met;
    }
    if (has_availability &&
        (chosen->price.purchases > 0 || chosen->price.cents > 0 || !found.meets_availability)) {
        found.other_choice = other_choice(doubt, found.after_us);
    }
    return found;
}

/* Adds the assumed kind that costs the subject most of those that aren't listed, if there is room.
 */
static size_t add_dearest(const struct cs_causes *causes, const char **titles, size_t count)
{
    const struct cs_cause_kind *dearest = NULL;
    for (const struct cs_cause_kind *it = causes->kinds; it < causes->kinds + causes->count; it++) {
        if (it->assumed_us > (dearest == NULL ? 0.0 : dearest->assumed_us) &&
            !cs_is_one_of(it->title, titles + 1, count - 1)) {
            dearest = it;
        }
    }
    if (dearest != NULL && count <= KINDS) {
        titles[count++] = dearest->title;
    }
    return count;
}

/* The dearest kind with the steps decides a verdict, most of all that of the subject that is
 * nearest to its limit or beyond it. The dearest without them decides whether they are needed. */
static size_t find_kinds(const struct cs_goals *goals, const struct cs_ends *ends,
                         const char **titles)
{
    size_t tightest = cs_tightest_subject(goals, ends->after->combination->downtimes);
    size_t count = add_dearest(&ends->after->evaluation->causes[tightest], titles, 1);
    for (size_t s = 0; s < goals->n_subjects; s++) {
        count = add_dearest(&ends->before->evaluation->causes[s], titles, count);
    }
    return count;
}

bool cs_doubts_find(const struct cs_ends *ends, struct cs_assessment *assessment)
{
    const char *titles[KINDS + 1] = {NULL};
    struct doubt doubts[KINDS + 1];
    struct cs_search *search = ends->search;
    const struct cs_space *space = search->space;
    size_t count = find_kinds(&search->evaluator->goals, ends, titles);
    struct cs_doubt_case *cases = CS_NEW_ARRAY(search->arena, struct cs_doubt_case, 2 * count);
    assessment->doubts = cases;
    for (size_t i = 0; count > 1 && i < count && !space->interrupted; i++) {
        doubts[i] = (struct doubt){search, {ends->before, ends->after}, titles[i], FACTOR, {NULL},
                                   NULL};
        if (!add_squares(&doubts[i], doubts)) {
            return false;
        }
        cases[assessment->n_doubts++] = weigh(&doubts[i]);
        doubts[i].factor = 1.0 / FACTOR;
        cases[assessment->n_doubts++] = weigh(&doubts[i]);
    }
    return !space->interrupted;
}
