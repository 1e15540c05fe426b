/* Puts the assessment together from the search's answer. */
#include "study/assess/assess.h"

#include <float.h>
#include <string.h>

#include "campaign/uncertainty.h"
#include "language/english/infrastructure.h"
#include "study/architectures/build/outages.h"
#include "study/architectures/candidates.h"
#include "study/evaluation/chances.h"
#include "study/evaluation/failures/table.h"
#include "study/evaluation/failures/takeovers.h"
#include "study/search/choice.h"
#include "study/search/premises.h"
#include "study/search/progress.h"
#include "study/search/recipes.h"
#include "study/search/stages.h"

enum { EVALUATIONS_BESIDE = 8 }; /* the most per choice for another budget or a single target */

/* ---- Alternatives to the answer ---- */

/* Sets `next` and `unlimited`: what a larger budget would buy. False if interrupted. */
static bool add_offers(const struct cs_ends *ends, struct cs_assessment *assessment)
{
    const struct cs_search *search = ends->search;
    struct cs_space *space = search->space;
    if (search->unlimited == nullptr) {
        return true;
    }
    const int64_t cents = search->upgrades->budget.cents;
    const int64_t more = ends->after->evaluation->result == CS_TARGET_MET
                             ? 0
                             : cs_next_budget(space, cs_space_find(space, ends->after->set), cents);
    if (space->interrupted ||
        !cs_offer_make(ends, search->unlimited->set, &assessment->unlimited)) {
        return false;
    }
    if (more >= cs_space_cents(space, search->unlimited->set)) {
        assessment->next = assessment->unlimited;
    } else if (more > 0) {
        struct cs_point *point = cs_choose_within(space, more, EVALUATIONS_BESIDE).point;
        point = point == nullptr ? nullptr : cs_with_corrections(space, point);
        return point != nullptr && (cs_space_cents(space, point->set) <= cents ||
                                    cs_offer_make(ends, point->set, &assessment->next));
    }
    return true;
}

/* The cheapest screened set for at most `cents` whose values are within `limits`; NULL: none. */
static const struct cs_point *cheapest_for(const struct cs_space *space, const double *limits,
                                           int64_t cents)
{
    const struct cs_point *best = nullptr;
    for (size_t i = 0; i < space->count; i++) {
        const struct cs_point *point = space->points[i];
        bool meets = cs_space_cents(space, point->set) <= cents;
        for (size_t v = 0; v < space->problem.n_target_limits; v++) {
            meets = meets && point->values[v] <= limits[v];
        }
        if (meets &&
            (best == nullptr || cs_space_compare_costs(space, point->set, best->set) < 0)) {
            best = point;
        }
    }
    return best;
}

/* Sets `instead`: for each limit that the answer misses, a design within the budget that doesn't
 * miss it. False if interrupted. */
static bool add_alternatives(const struct cs_ends *ends, struct cs_assessment *assessment)
{
    const struct cs_search *search = ends->search;
    const int64_t cents = search->upgrades->has_budget ? search->upgrades->budget.cents : INT64_MAX;
    const struct cs_combination **instead = CS_NEW_ARRAY(
        search->arena, const struct cs_combination *, assessment->n_target_limits + 1);
    double *limits = CS_NEW_ARRAY(search->arena, double, search->problem.n_target_limits + 1);
    assessment->instead = instead;
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        for (size_t v = 0; v < search->problem.n_target_limits; v++) {
            limits[v] = search->problem.terms[v].target == g ? search->limits[v] : DBL_MAX;
        }
        if (ends->after->combination->limit_verdicts[g].result != CS_TARGET_MISSED ||
            cheapest_for(search->space, limits, INT64_MAX) == nullptr) {
            continue;
        }
        (void)cs_choose_cheapest(search->space, limits, EVALUATIONS_BESIDE);
        const struct cs_point *point = cheapest_for(search->space, limits, cents);
        struct cs_offer offer = {0};
        if (search->space->interrupted ||
            (point != nullptr && !cs_offer_make(ends, point->set, &offer))) {
            return false;
        }
        if (point != nullptr && offer.combination->limit_verdicts[g].result != CS_TARGET_MISSED) {
            instead[g] = offer.combination;
        }
    }
    return true;
}

static size_t count_missed(const struct cs_search *search, const struct cs_limit_verdict *verdicts)
{
    return cs_count_verdicts(verdicts, search->evaluator->target_limits.count, CS_TARGET_MISSED);
}

/* The first upgrade that would meet a further target, but is left out for adding a review
 * warning. */
static const struct cs_upgrade *find_held_back(const struct cs_ends *ends)
{
    const struct cs_search *search = ends->search;
    const cs_upgrade_set answer = ends->after->set;
    const size_t missed = count_missed(search,
                                       cs_screened_of(search, answer)->combination->limit_verdicts);
    const struct cs_upgrade *found = nullptr;
    for (cs_upgrade_set left = missed == 0 ? 0 : search->problem.upgrades & ~answer;
         left != 0 && found == nullptr; left &= left - 1) {
        const struct cs_upgrade *it = &search->upgrades->list[cs_first_upgrade(left)];
        const cs_upgrade_set set = answer | cs_only(cs_first_upgrade(left));
        struct cs_changes changes;
        if (it->n_announces > 0 && !it->is_users && !cs_space_allows(search->space, set) &&
            cs_upgrades_changes(search->upgrades, set, &changes)) {
            struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
            const struct cs_evaluation *with = cs_evaluate(arena, search->evaluator,
                                                           search->upgrades->source, changes,
                                                           search->effort, &search->serial);
            found = count_missed(search, with->judged.limit_verdicts) < missed ? it : nullptr;
            cs_arena_free(arena);
        }
    }
    return found;
}

static void add_search(const struct cs_ends *ends, struct cs_assessment *assessment)
{
    const struct cs_search *search = ends->search;
    const struct cs_upgrades *upgrades = search->upgrades;
    const struct cs_combination **tried = CS_NEW_ARRAY(search->arena, const struct cs_combination *,
                                                       search->space->count + 1);
    for (const struct cs_screened *one = search->screened; one != nullptr; one = one->next) {
        const struct cs_combination *combination = cs_sketch_of(ends, one);
        for (size_t i = 0; i < assessment->n_steps; i++) {
            const struct cs_combination *reached = assessment->steps[i].reached;
            combination = cs_upgrades_of(upgrades, reached) == one->set ? reached : combination;
        }
        tried[assessment->n_tried++] = combination;
    }
    assessment->tried = tried;
    assessment->is_cut_short = search->is_cut_short;
    assessment->search_years = (double)search->effort.years;
    assessment->combinations = 1.0;
    bool *helps = CS_NEW_ARRAY(search->arena, bool, upgrades->count + 1);
    assessment->helps = helps;
    assessment->may_cost_less = cs_may_cost_less(search->space, ends->after->set);
    for (size_t i = 0; i < upgrades->count; i++) {
        helps[i] = cs_may_help(search->space, search->space->points[0], i);
        if (cs_has_upgrade(search->problem.upgrades, i)) {
            /* n mutually exclusive upgrades give n + 1 choices. */
            double rivals = (double)cs_count_upgrades(search->space->conflicts[i] &
                                                      (cs_only(i) - 1));
            assessment->combinations = assessment->combinations * (rivals + 2.0) / (rivals + 1.0);
            assessment->by_price = assessment->by_price || upgrades->list[i].price.cents > 0;
        }
    }
}

/* ---- The original and the recommended design in full ---- */

static struct cs_causes own_figures(const struct cs_campaign_result *result, const char *service)
{
    size_t at = 0;
    while (at < result->n_services && strcmp(result->services[at].subject, service) != 0) {
        at++;
    }
    CS_ASSERT(at < result->n_services);
    return cs_figures_of_service(&result->services[at]);
}

/* Returns NULL if the user interrupted the simulation. */
static const struct cs_limit_verdict *judge_services(const struct cs_search *search,
                                                     const struct cs_evaluation *it)
{
    struct cs_arena *arena = search->arena;
    const struct cs_judged_limits *target_limits = &search->evaluator->target_limits;
    const struct cs_judged_limits each = cs_target_limits_by_service(arena, it->scenario->design,
                                                                     target_limits, nullptr);
    if (each.count == target_limits->count) {
        return it->judged.limit_verdicts;
    }
    const struct cs_judged judged = cs_judged_new(arena, &each);
    struct cs_causes *figures = CS_NEW_ARRAY(arena, struct cs_causes, each.n_subjects);
    for (size_t s = 0; s < each.n_subjects; s++) {
        figures[s] = own_figures(it->campaign_result, each.subjects[s].id);
    }
    cs_judge_by_years(&each, figures, judged.limit_verdicts);
    for (size_t g = 0; g < each.count; g++) {
        if (each.list[g].kind == CS_LIMIT_AVAILABILITY) {
            const char *service = each.subjects[each.list[g].subject].id;
            const struct cs_campaign_service *own = cs_campaign_result_find(cs_full_campaign(it),
                                                                            service);
            own = own->alike != nullptr ? own->alike : own;
            cs_set_likely(&judged.limit_verdicts[g], &each.list[g],
                          cs_judged_as(own, each.list[g].rule.period, cs_likely_downtime(own)));
        }
    }
    struct cs_workers workers = search->workers;
    workers.memo = it->memo;
    const struct cs_single_trial trial = {it->scenario, it->table, false, &workers};
    return cs_judge_by_failures(arena, &each, trial, judged) ? judged.limit_verdicts : nullptr;
}

/* Returns NULL if the user interrupted the simulation. */
static const struct cs_weak_points *weak_points_of(const struct cs_search *search,
                                                   const struct cs_confirmed *design)
{
    const struct cs_workers *workers = &search->evaluator->plan.workers;
    struct cs_weak_search *table = cs_weak_search_new(search->arena, design->evaluation->scenario,
                                                      workers);
    if (table == nullptr || (design->set == 0 && !cs_weak_search_pairs(table, 0, 1, workers))) {
        return nullptr;
    }
    struct cs_weak_points *points = cs_weak_search_result(table, workers);
    points->is_single_only = design->set != 0;
    points->is_partial = false;
    return points;
}

/* Fills *examined with the details that only reports need. False if interrupted. */
static bool examine(const struct cs_search *search, const struct cs_confirmed *design,
                    bool wants_weak_points, struct cs_examined *examined)
{
    const struct cs_evaluation *it = design->evaluation;
    const struct cs_design_cases cases = cs_design_cases_of(
        search->arena, &search->evaluator->target_limits, design->combination->limit_verdicts,
        cs_full_campaign(it));
    *examined = (struct cs_examined){
        .combination = design->combination,
        .campaign_result = cases.campaign_result,
        .chances = cs_chances_of(search->arena, &cases),
        .points = wants_weak_points ? weak_points_of(search, design) : nullptr,
        .by_service = judge_services(search, it),
        .review = cs_source_review(search->arena, search->upgrades->source, design->changes,
                                   nullptr),
        .method = it->method,
        .n_missed = it->table == nullptr ? 0 : cs_count_missed(it->table)};
    return examined->by_service != nullptr && (examined->points != nullptr || !wants_weak_points);
}

/* Whether an availability limit is met with `downtimes_us`, which are yearly and by subject. */
static bool meets_with(const struct cs_assessment *it, const struct cs_campaign_result *result,
                       const struct cs_judged_limit *limit, const double *downtimes_us)
{
    return cs_judged_as(cs_campaign_most_down(result, it->subjects[limit->subject].id),
                        limit->rule.period, downtimes_us[limit->subject]) <= (double)limit->allowed;
}

static struct cs_doubt_case with_rates(struct cs_arena *arena, const struct cs_assessment *it,
                                       const struct cs_campaign_guess *guess, double factor)
{
    double *us = CS_NEW_ARRAY(arena, double, 2 * it->n_subjects);
    for (size_t i = 0; i < 2 * it->n_subjects; i++) {
        const struct cs_campaign_result *result =
            (i < it->n_subjects ? it->before : it->after).campaign_result;
        us[i] = cs_downtime_with_rates(
            cs_campaign_most_down(result, it->subjects[i % it->n_subjects].id),
            guess == nullptr ? nullptr : guess->key, factor);
    }
    struct cs_doubt_case found = {guess == nullptr ? nullptr : guess->title,
                                  factor,
                                  us,
                                  us + it->n_subjects,
                                  false,
                                  it->n_target_limits > 0,
                                  it->n_steps > 0};
    bool misses = false;
    for (size_t g = 0; g < it->n_target_limits; g++) {
        const struct cs_judged_limit *limit = &it->target_limits[g];
        const bool is_yearly = limit->kind == CS_LIMIT_AVAILABILITY;
        const enum cs_target_result after = it->after.combination->limit_verdicts[g].result;
        const bool is_met = is_yearly
                                ? meets_with(it, it->after.campaign_result, limit, found.after_us)
                                : after == CS_TARGET_MET || after == CS_TARGET_NONE;
        misses = misses || (is_yearly && !is_met);
        found.meets_availability = (found.meets_availability || is_yearly) && !misses;
        found.meets_all = found.meets_all && is_met;
        found.needs_no_change &= is_yearly
                                     ? meets_with(it, it->before.campaign_result, limit,
                                                  found.before_us)
                                     : it->before.combination->limit_verdicts[g].result == after;
    }
    found.needs_no_change &= found.meets_availability;
    return found;
}

/* Sensitivity cases for machine-readable output: all assumed failure rates together, then the three
 * that matter most, each multiplied and divided by 3. */
static void add_doubts(struct cs_arena *arena, struct cs_assessment *it)
{
    enum { MOST = 2 * (1 + 3) };
    const double factor = 3.0;
    const struct cs_campaign_sensitivity *lead =
        &cs_campaign_most_down(it->after.campaign_result, it->subjects[it->lead].id)->sensitivity;
    struct cs_doubt_case *cases = CS_NEW_ARRAY(arena, struct cs_doubt_case, MOST);
    it->doubts = cases;
    for (const struct cs_campaign_guess *guess = lead->guesses;
         guess < lead->guesses + lead->n_guesses && it->n_doubts < MOST; guess++) {
        if (guess->about != CS_GUESS_RATE || strcmp(guess->provenance, "assumed") != 0 ||
            guess->high_us == guess->low_us) {
            continue;
        }
        for (int pass = it->n_doubts > 0; pass < 2; pass++) {
            cases[it->n_doubts++] = with_rates(arena, it, pass == 0 ? nullptr : guess, factor);
            cases[it->n_doubts++] = with_rates(arena, it, pass == 0 ? nullptr : guess,
                                               1.0 / factor);
        }
    }
}

/* ---- The assessment ---- */

static enum cs_assess_verdict verdict_of(const struct cs_ends *ends)
{
    const enum cs_target_result after = ends->after->evaluation->result;
    return ends->search->evaluator->target_limits.count == 0   ? CS_ASSESS_NO_TARGETS
           : after == CS_TARGET_MISSED                         ? CS_ASSESS_OUT_OF_REACH
           : after != CS_TARGET_MET                            ? CS_ASSESS_UNDECIDED
           : ends->before->evaluation->result == CS_TARGET_MET ? CS_ASSESS_MET
                                                               : CS_ASSESS_REACHABLE;
}

static struct cs_assessment *describe(struct cs_arena *arena, const struct cs_ends *ends)
{
    const struct cs_judged_limits *target_limits = &ends->search->evaluator->target_limits;
    const struct cs_upgrades *upgrades = ends->search->upgrades;
    const struct cs_design *design = ends->search->design;
    struct cs_assessment *assessment = CS_NEW(arena, struct cs_assessment);
    *assessment = (struct cs_assessment){
        .title = design->title != nullptr ? design->title : design->name,
        .file = design->file,
        .verdict = verdict_of(ends),
        .subjects = target_limits->subjects,
        .n_subjects = target_limits->n_subjects,
        .lead = cs_tightest_subject(target_limits, ends->before->combination->limit_verdicts),
        .target_limits = target_limits->list,
        .n_target_limits = target_limits->count,
        .untested = ends->before->evaluation->campaign_result->untested,
        .n_untested = ends->before->evaluation->campaign_result->n_untested,
        .upgrades = upgrades->list,
        .n_upgrades = upgrades->count,
        .not_tried = upgrades->not_tried,
        .n_not_tried = upgrades->n_not_tried,
        .unused_prices = upgrades->unused_prices,
        .budget = upgrades->has_budget ? &upgrades->budget : nullptr};
    assessment->n_service_limits = cs_target_limits_by_service(arena, design, target_limits,
                                                               &assessment->service_limits)
                                       .count;
    return assessment;
}

static const char *say_premises(const struct cs_ends *ends)
{
    const struct cs_judged_limits *target_limits = &ends->search->evaluator->target_limits;
    const char *all = nullptr;
    for (size_t i = 0; i < 2 * target_limits->count; i++) {
        const size_t g = i / 2;
        const bool is_after = i % 2 == 1;
        const struct cs_confirmed *end = is_after ? ends->after : ends->before;
        const struct cs_limit_verdict *verdict = &end->combination->limit_verdicts[g];
        const char *it = is_after || verdict->result == CS_TARGET_MISSED
                             ? cs_target_premise(target_limits, g,
                                                 end->evaluation->scenario->design, verdict)
                             : nullptr;
        if (it != nullptr && (all == nullptr || strstr(all, it) == nullptr)) {
            it = is_after || ends->after == ends->before
                     ? it
                     : CS_FILLED(ends->search->arena, cs_languages[0], CS_T_CAPACITY_AS_DESIGNED,
                                 {"text", it});
            all = all == nullptr ? it : cs_arena_printf(ends->search->arena, "%s %s", all, it);
        }
    }
    return all;
}

/* Progress stages. The browser page has a label for each. */
enum stage { STAGE_AS_IT_IS = 1, STAGE_SEARCH, STAGE_WEAK_POINTS, STAGE_DOUBTS };

static void begin_stage(const struct cs_assess_request *request, enum stage stage)
{
    if (request->plan.workers.begin_stage != nullptr) {
        request->plan.workers.begin_stage(stage, STAGE_DOUBTS);
    }
}

struct cs_search *cs_search_as_designed(struct cs_arena *arena,
                                        const struct cs_assess_request *request)
{
    const struct cs_evaluator evaluator = {
        cs_judged_limits_of(arena,
                            cs_source_campaign(arena, request->source, CS_NO_CHANGES, nullptr)),
        request->plan, request->may_add_years};
    struct cs_search *search = cs_search_new(arena, CS_COPY_ARRAY(arena, &evaluator, 1),
                                             &request->upgrades, 0);
    search->is_users = true;
    return cs_search_confirm(search, 0) == nullptr ? nullptr : search;
}

const struct cs_assessment *cs_assess(struct cs_arena *arena,
                                      const struct cs_assess_request *request)
{
    begin_stage(request, STAGE_AS_IT_IS);
    struct cs_search *search = cs_search_as_designed(arena, request);
    if (search == nullptr) {
        return nullptr;
    }
    begin_stage(request, STAGE_SEARCH);
    const struct cs_ends ends = {search, cs_confirmed_of(search, 0),
                                 cs_search_with_tests(search, request->tests)};
    if (ends.after == nullptr) {
        return nullptr;
    }
    struct cs_assessment *it = describe(arena, &ends);
    if (!cs_steps_add(&ends, it) || !add_offers(&ends, it) ||
        (!request->wants_plan_only &&
         (!add_alternatives(&ends, it) || !cs_architecture_find(search, ends.after, it)))) {
        return nullptr;
    }
    begin_stage(request, STAGE_WEAK_POINTS);
    if (!examine(search, ends.before, request->wants_weak_points, &it->before)) {
        return nullptr;
    }
    it->after = it->before;
    if (ends.after != ends.before &&
        !examine(search, ends.after, request->wants_weak_points, &it->after)) {
        return nullptr;
    }
    if (!cs_target_limits_have(&search->evaluator->target_limits, CS_TEST_BACKUPS)) {
        it->after.loss = cs_architecture_loss_of(arena, ends.after->evaluation->scenario);
    }
    it->premises = say_premises(&ends);
    it->needs = cs_failover_needs_of(arena, ends.after->evaluation->scenario);
    cs_add_rarer_failures(arena, it);
    begin_stage(request, STAGE_DOUBTS);
    cs_premises_try(search, ends.after->set, it);
    add_doubts(arena, it);
    it->held_back = find_held_back(&ends);
    add_search(&ends, it);
    return search->space->interrupted ? nullptr : it;
}
