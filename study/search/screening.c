/* Defines the search problem for choice.h: which sets of upgrades are possible, and their
 * values. */
#include <string.h>

#include "scenarios/src/check/check.h"
#include "study/advice/finders.h"
#include "study/advice/trials.h"
#include "study/evaluation/remembered.h"
#include "study/search/recipes.h"
#include "study/search/search.h"

struct cs_changes cs_changes_of_set(const struct cs_search *search, cs_upgrade_set set)
{
    struct cs_changes changes = CS_NO_CHANGES;
    bool is_possible = cs_upgrades_changes(search->upgrades, set, &changes);
    CS_ASSERT(is_possible);
    return changes;
}

struct cs_combination *cs_combination_new(struct cs_arena *arena,
                                          const struct cs_upgrades *upgrades, cs_upgrade_set set,
                                          cs_upgrade_set whole)
{
    struct cs_combination *combination = CS_NEW(arena, struct cs_combination);
    const struct cs_upgrade **list = CS_NEW_ARRAY(arena, const struct cs_upgrade *,
                                                  cs_count_upgrades(set) + 1);
    for (size_t i = 0; i < upgrades->count; i++) {
        if (cs_has_upgrade(set, i)) {
            list[combination->n_upgrades++] = cs_upgrade_within(arena, upgrades, whole, i);
        }
    }
    combination->upgrades = list;
    combination->price = cs_upgrades_price(arena, upgrades, set);
    return combination;
}

/* ---- Eligibility ---- */

/* Whether the changed design loads, adds no review error or warning, keeps all subjects, and has no
 * witness that random failures spare (cs_spares_witness). Only a user's own change (`has_users`)
 * can remove a subject's service. */
static bool is_eligible(const struct cs_search *search, struct cs_changes changes, bool has_users)
{
    const struct cs_source *source = search->upgrades->source;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_review *review = cs_source_review(arena, source, changes, nullptr);
    const bool is = review != nullptr && review->design != nullptr &&
                    !cs_spares_witness(search->design, review->design) &&
                    cs_new_error(search->review, review) == nullptr &&
                    cs_reviews_compare(arena, search->review, review).n_warnings == 0 &&
                    (!has_users ||
                     cs_has_subjects(&search->evaluator->target_limits,
                                     cs_source_campaign(arena, source, changes, nullptr)));
    cs_arena_free(arena);
    return is;
}

static void walk_flag(struct cs_memo_walk *walk, void *flag)
{
    cs_memo_bytes(walk, flag, sizeof(bool));
}

static bool allows(void *context, cs_upgrade_set set)
{
    const struct cs_search *search = context;
    struct cs_changes changes = CS_NO_CHANGES;
    bool has_users = false, is_allowed = false;
    for (size_t i = 0; i < search->upgrades->count; i++) {
        has_users = has_users || (cs_has_upgrade(set, i) && search->upgrades->list[i].is_users);
    }
    if (!cs_upgrades_changes(search->upgrades, set, &changes)) {
        return false;
    }
    const struct cs_memo memo = cs_memo_for(cs_memo_with_changes(search->workers.memo, changes),
                                            "eligible %d", has_users);
    if (!cs_memo_recall(memo, search->arena, walk_flag, &is_allowed)) {
        is_allowed = is_eligible(search, changes, has_users);
        cs_memo_keep(memo, walk_flag, &is_allowed);
    }
    return is_allowed;
}

/* ---- Values ---- */

/* A copy of what the search needs of the evaluation. */
static struct cs_screened *keep(const struct cs_search *search, cs_upgrade_set set,
                                const struct cs_evaluation *it)
{
    struct cs_arena *arena = search->arena;
    const struct cs_judged_limits *limits = &search->evaluator->target_limits;
    const size_t count = search->problem.n_target_limits;
    struct cs_combination *combination = cs_combination_new(arena, search->upgrades, set, set);
    struct cs_screened *screened = CS_NEW(arena, struct cs_screened);
    *screened = (struct cs_screened){set, combination, CS_NEW_ARRAY(arena, double, count + 1),
                                     cs_causes_copy(arena, limits, it->causes), nullptr};
    combination->downtimes = cs_downtimes_of(arena, limits, it->causes);
    combination->limit_verdicts = cs_verdicts_copy(arena, it->judged.limit_verdicts, limits->count);
    for (size_t v = 0; v < count; v++) {
        const struct cs_criterion *criterion = &search->criteria[v];
        screened->values[v] =
            criterion->is_downtime
                ? it->causes[criterion->subject].judged_us[cs_period_of(criterion)].value
                : it->judged.excess[criterion->target_limit - limits->list][criterion->type];
    }
    for (size_t s = 0; s < limits->n_subjects; s++) {
        screened->values[count] += it->downtimes[s].value;
    }
    return screened;
}

const struct cs_screened *cs_screened_of(const struct cs_search *search, cs_upgrade_set set)
{
    const struct cs_screened *it = search->screened;
    while (it != nullptr && it->set != set) {
        it = it->next;
    }
    return it;
}

const struct cs_screened *cs_search_try(const struct cs_search *search, cs_upgrade_set set,
                                        struct cs_change change)
{
    const struct cs_source *source = search->upgrades->source;
    struct cs_arena *arena = cs_arena_new(CS_MEMORY_MOST);
    const struct cs_changes changes = cs_changes_joined(arena, cs_changes_of_set(search, set),
                                                        (struct cs_changes){&change, 1});
    const struct cs_screened *screened = cs_source_design(arena, source, changes, nullptr) ==
                                                 nullptr
                                             ? nullptr
                                             : keep(search, set,
                                                    cs_evaluate(arena, search->evaluator, source,
                                                                changes, search->effort,
                                                                &search->serial));
    cs_arena_free(arena);
    return screened;
}

struct round {
    struct cs_search *search;
    const cs_upgrade_set *sets;
    struct cs_changes *changes;
    double *const *values;
};

static const void *run_job(void *context, size_t job, struct cs_arena *arena)
{
    const struct round *round = context;
    const struct cs_search *search = round->search;
    return cs_evaluate(arena, search->evaluator, search->upgrades->source, round->changes[job],
                       search->effort, &search->serial);
}

static bool take_job(void *context, size_t job, const void *result)
{
    const struct round *round = context;
    struct cs_search *search = round->search;
    struct cs_screened *screened = keep(search, round->sets[job], result);
    *search->end = screened;
    search->end = &screened->next;
    memcpy(round->values[job], screened->values,
           (search->problem.n_target_limits + 1) * sizeof(double));
    return true;
}

static bool evaluate(void *context, const cs_upgrade_set *sets, size_t count, double *const *values)
{
    struct cs_search *search = context;
    struct round round = {search, sets, CS_NEW_ARRAY(search->arena, struct cs_changes, count),
                          values};
    for (size_t i = 0; i < count; i++) {
        round.changes[i] = cs_changes_of_set(search, sets[i]);
    }
    const struct cs_batch batch = {count, "combinations", run_job, take_job, &round};
    return !cs_batch_run(&search->evaluator->plan.workers, &batch).interrupted;
}

/* ---- The problem ---- */

/* Fills `criteria`, and returns their number. */
static size_t list_criteria(const struct cs_judged_limits *limits, struct cs_criterion *criteria)
{
    size_t count = 0;
    for (size_t s = 0; limits->count == 0 && s < limits->n_subjects; s++) {
        criteria[count++] = (struct cs_criterion){nullptr, s, true, CS_AFTER_OTHER};
    }
    for (const struct cs_judged_limit *limit = limits->list; limit < limits->list + limits->count;
         limit++) {
        for (int type = 0; type < CS_AFTER_TYPES; type++) {
            if (limit->types == 0 ? type == CS_AFTER_OTHER : (limit->types >> type & 1) != 0) {
                criteria[count++] = (struct cs_criterion){limit, limit->subject,
                                                          limit->kind == CS_LIMIT_AVAILABILITY,
                                                          (enum cs_failure_type)type};
            }
        }
    }
    return count;
}

/* While a target stays missed, a purchase must save 20 s a year, as a recommendation must. It must
 * also remove a hundredth of the design's downtime, or a tenth of a failure type's excess over its
 * limit. These shares are assumed to be what customers would pay for. */
static void add_criteria(struct cs_search *search)
{
    const double least_gain = 20.0 * CS_SECOND;
    const double of_downtime = 0.01;
    const double of_excess = 0.1;
    const struct cs_judged_limits *limits = &search->evaluator->target_limits;
    size_t room = limits->count * CS_AFTER_TYPES + limits->n_subjects + 1;
    struct cs_criterion *criteria = CS_NEW_ARRAY(search->arena, struct cs_criterion, room);
    struct cs_limit_terms *terms = CS_NEW_ARRAY(search->arena, struct cs_limit_terms, room);
    search->problem.n_target_limits = list_criteria(limits, criteria);
    for (size_t v = 0; v < search->problem.n_target_limits; v++) {
        const struct cs_judged_limit *limit = criteria[v].target_limit;
        terms[v] = (struct cs_limit_terms){limit == nullptr ? v : (size_t)(limit - limits->list),
                                           least_gain,
                                           criteria[v].is_downtime ? of_downtime : of_excess};
    }
    search->criteria = criteria;
    search->problem.terms = terms;
    search->problem.limits = search->limits = CS_NEW_ARRAY(search->arena, double, room);
}

/* The protection of recording servers can help only recording and video. */
static bool is_irrelevant(const struct cs_judged_limits *limits, const struct cs_upgrade *upgrade)
{
    static const enum cs_remedy_id of_recorders[] = {
        CS_R_FAILOVER_GROUP, CS_R_STANDBY,          CS_R_HOT_STANDBY,  CS_R_EDGE_STORAGE,
        CS_R_VIDEO_COPY,     CS_R_STORAGE_SHUTDOWN, CS_R_STANDBY_SIZE, CS_R_XP_EDITION};
    bool is = false;
    for (size_t i = 0; !upgrade->is_users && i < CS_LEN(of_recorders); i++) {
        is = is || cs_remedy_find(upgrade->id) == of_recorders[i];
    }
    for (size_t s = 0; s < limits->n_subjects; s++) {
        is = is && cs_service_class_of(limits->subjects[s].services[0]) == CS_SERVICE_LOG_IN;
    }
    return is;
}

void cs_screening_begin(struct cs_search *search, cs_upgrade_set left_out)
{
    const struct cs_upgrades *upgrades = search->upgrades;
    struct cs_price *prices = CS_NEW_ARRAY(search->arena, struct cs_price, upgrades->count + 1);
    struct cs_search_problem *problem = &search->problem;
    *problem = (struct cs_search_problem){
        .prices = prices, .allows = allows, .evaluate = evaluate, .context = search};
    for (size_t i = 0; i < upgrades->count; i++) {
        const struct cs_upgrade *upgrade = &upgrades->list[i];
        bool is_free = upgrade->price.purchases == 0 && upgrade->price.cents == 0;
        prices[i] = upgrade->price;
        if (upgrade->excluded == nullptr && !cs_has_upgrade(left_out, i) &&
            !is_irrelevant(&search->evaluator->target_limits, upgrade)) {
            const bool is_makeshift = upgrades->recipes->of[i].is_makeshift;
            search->makeshifts |= is_makeshift ? cs_only(i) : 0;
            problem->upgrades |= is_makeshift ? 0 : cs_only(i);
            problem->corrections |= upgrade->is_correction && is_free ? cs_only(i) : 0;
        }
    }
    add_criteria(search);
}
