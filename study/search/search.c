/* Chooses a set by screening, confirms it in full, and calibrates the screening with the result. */
#include "study/search/search.h"

#include <inttypes.h>
#include <math.h>

#include "scenarios/src/check/check.h"
#include "study/advice/finders.h"
#include "study/evaluation/chances.h"
#include "study/evaluation/remembered.h"
#include "study/search/choice.h"
#include "study/search/progress.h"
#include "study/search/recipes.h"

enum {
    EVALUATIONS = 60,  /* the most per choice, after the first screening of each upgrade */
    YEARS_MOST = 2000, /* the most simulated years of a screening */
    WINNERS = 6        /* the most choices that are confirmed */
};

static void set_limits(struct cs_search *search)
{
    for (size_t v = 0; v < search->problem.n_target_limits; v++) {
        const struct cs_criterion *it = &search->criteria[v];
        search->limits[v] = it->target_limit == nullptr ? -1.0
                            : it->is_downtime           ? (double)it->target_limit->allowed /
                                                              search->factors[v] / search->skews[v]
                                                        : 0.0;
    }
}

/* Forgets all that was screened. */
static void restart(struct cs_search *search)
{
    search->space = nullptr;
    search->screened = nullptr;
    search->end = &search->screened;
    for (size_t v = 0; v < search->problem.n_target_limits; v++) {
        search->factors[v] = search->skews[v] = 1.0;
    }
    set_limits(search);
}

/* Extends the cache key by the limits that remedies depend on: each data loss limit, and the outage
 * limits of recording as far as they select a type of standby. */
static struct cs_memo memo_of_remedies(struct cs_memo memo, const struct cs_judged_limits *limits)
{
    for (const struct cs_judged_limit *it = limits->list; it < limits->list + limits->count; it++) {
        if (it->kind == CS_LIMIT_DATA_LOSS) {
            memo = cs_memo_for(memo, "loss %" PRId64, it->allowed);
        } else if (it->kind == CS_LIMIT_OUTAGE &&
                   cs_client_of(limits->subjects[it->subject].services[0]) == CS_CLIENT_RECORDING) {
            memo = cs_memo_for(memo, "takeovers %d", cs_takeovers_beyond(it->allowed));
        }
    }
    return memo;
}

struct cs_search *cs_search_new(struct cs_arena *arena, const struct cs_evaluator *evaluator,
                                const struct cs_upgrades *upgrades, cs_upgrade_set left_out)
{
    struct cs_search *search = CS_NEW(arena, struct cs_search);
    *search = (struct cs_search){
        .arena = arena, .evaluator = evaluator, .upgrades = upgrades, .review = upgrades->review};
    CS_ASSERT(search->review != nullptr && search->review->design != nullptr);
    search->design = search->review->design;
    search->workers = evaluator->plan.workers;
    search->serial = cs_serial_workers;
    search->serial.memo = search->workers.memo = cs_memo_of_design(evaluator->plan.workers.memo,
                                                                   upgrades->source, evaluator);
    upgrades->recipes->made->memo = memo_of_remedies(search->workers.memo,
                                                     &evaluator->target_limits);
    cs_screening_begin(search, left_out);
    search->factors = CS_NEW_ARRAY(arena, double, search->problem.n_target_limits + 1);
    search->skews = CS_NEW_ARRAY(arena, double, search->problem.n_target_limits + 1);
    restart(search);
    return search;
}

void cs_search_leave_out(struct cs_search *search, cs_upgrade_set upgrades)
{
    search->problem.upgrades &= ~upgrades;
    search->problem.corrections &= ~upgrades;
    search->makeshifts &= ~upgrades;
    restart(search);
}

/* ---- Confirmation ---- */

const struct cs_confirmed *cs_confirmed_of(const struct cs_search *search, cs_upgrade_set set)
{
    const struct cs_confirmed *it = search->confirmed;
    while (it != nullptr && it->set != set) {
        it = it->next;
    }
    return it;
}

const struct cs_confirmed *cs_search_confirm(struct cs_search *search, cs_upgrade_set set)
{
    if (cs_confirmed_of(search, set) != nullptr) {
        return cs_confirmed_of(search, set);
    }
    const struct cs_changes changes = cs_changes_of_set(search, set);
    const struct cs_evaluation *it = cs_evaluate_fully(
        search->arena, search->evaluator, search->upgrades->source, changes,
        set == 0 && search->is_users, true, &search->workers);
    if (it == nullptr) {
        return nullptr;
    }
    struct cs_combination *combination = cs_combination_new(search->arena, search->upgrades, set,
                                                            set);
    combination->downtimes = it->downtimes;
    combination->limit_verdicts = it->judged.limit_verdicts;
    combination->meets_all = it->result == CS_TARGET_MET;
    const struct cs_confirmed confirmed = {set, changes, combination, it, search->confirmed};
    search->confirmed = CS_COPY_ARRAY(search->arena, &confirmed, 1);
    return search->confirmed;
}

/* Raises the screening effort if screening and confirmation disagree on a verdict or a downtime.
 * Rare overlapping failures need as many years as the confirmation. Returns whether the effort
 * rose. */
static bool look_closer(struct cs_search *search, const struct cs_screened *screened,
                        const struct cs_confirmed *confirmed)
{
    const double years = confirmed->evaluation->campaign_result->years;
    const struct cs_effort before = search->effort;
    const struct cs_judged_limits *limits = &search->evaluator->target_limits;
    for (size_t g = 0; g < limits->count; g++) {
        for (int type = 0; type < CS_AFTER_TYPES; type++) {
            search->effort.has_all_runs |=
                (confirmed->combination->limit_verdicts[g].after[type].n_missed_by > 0) !=
                (screened->combination->limit_verdicts[g].after[type].n_missed_by > 0);
        }
    }
    for (size_t v = 0; v < search->problem.n_target_limits; v++) {
        const size_t subject = search->criteria[v].subject;
        const struct cs_estimate it = confirmed->evaluation->downtimes[subject];
        if (search->criteria[v].is_downtime &&
            !cs_screening_fits(screened->causes[subject].downtime_us.value, it, CS_MINUTE)) {
            search->effort.downtime = CS_BY_FEW_YEARS;
            search->effort.years = before.years == 0 ? CS_FEW_YEARS
                                   : before.years == CS_FEW_YEARS
                                       ? (uint64_t)fmin(fmax(years, CS_FEW_YEARS), YEARS_MOST)
                                       : before.years;
        }
    }
    return search->effort.has_all_runs != before.has_all_runs ||
           search->effort.years != before.years;
}

/* The lower bound for a calibrated downtime. A design that stays undecided in a narrow confidence
 * interval after all extra years has no margin, and must not count as meeting its limit. An
 * interval below a tenth of the value is assumed to be narrow. */
static double least_downtime(const struct cs_search *search, const struct cs_estimate *it,
                             double allowed)
{
    return search->evaluator->may_add_years && it->low <= allowed && allowed < it->high &&
                   it->high - it->low < 0.1 * it->value
               ? (allowed + it->high) / 2.0
               : it->low;
}

/* Scales each screened downtime into the confirmed confidence interval, and no further: random
 * variation in a campaign must not add a step. Returns whether a limit has moved. */
static bool calibrate(struct cs_search *search, const struct cs_screened *screened,
                      const struct cs_confirmed *confirmed)
{
    const double rounding = 1e-9;
    bool has_moved = false;
    for (size_t v = 0; v < search->problem.n_target_limits; v++) {
        const struct cs_criterion *criterion = &search->criteria[v];
        const struct cs_estimate *it =
            &confirmed->evaluation->causes[criterion->subject].judged_us[cs_period_of(criterion)];
        const double guess = screened->values[v] * search->factors[v];
        if (criterion->target_limit == nullptr || !criterion->is_downtime || !it->known) {
            continue;
        }
        const double low = least_downtime(search, it, (double)criterion->target_limit->allowed);
        if (guess > 0.0 && it->high > 0.0 && (guess < low || guess > it->high)) {
            search->factors[v] *= guess < low ? low / guess * (1.0 + rounding)
                                              : it->high / guess * (1.0 - rounding);
            has_moved = true;
        }
    }
    set_limits(search);
    return has_moved;
}

/* Tightens each availability limit that the design meets in the screening but probably misses, by
 * the ratio of the likely to the screened downtime. Returns whether a limit has moved. */
static bool demand_likelihood(struct cs_search *search, const struct cs_screened *screened,
                              const struct cs_confirmed *confirmed)
{
    bool has_moved = false;
    for (size_t v = 0; v < search->problem.n_target_limits; v++) {
        const struct cs_criterion *it = &search->criteria[v];
        const double guess = screened->values[v] * search->factors[v];
        if (it->target_limit == nullptr || !it->is_downtime || guess <= 0.0) {
            continue;
        }
        const struct cs_limit_verdict *verdict =
            &confirmed->combination
                 ->limit_verdicts[it->target_limit - search->evaluator->target_limits.list];
        if (verdict->is_unlikely && screened->values[v] <= search->limits[v]) {
            search->skews[v] = verdict->likely_us / guess;
            has_moved = true;
        }
    }
    set_limits(search);
    return has_moved;
}

/* Corrects the screening by a confirmation. Returns whether the choice may change as a result. */
static bool learn_from(struct cs_search *search, const struct cs_confirmed *confirmed)
{
    const struct cs_screened *screened = cs_screened_of(search, confirmed->set);
    if (look_closer(search, screened, confirmed)) {
        restart(search);
        return true;
    }
    const bool has_moved = calibrate(search, screened, confirmed);
    return demand_likelihood(search, screened, confirmed) || has_moved;
}

/* ---- The choice ---- */

/* Creates the search space if needed, and returns the point of the unchanged design. NULL:
 * interrupted. */
static struct cs_point *open_space(struct cs_search *search)
{
    const struct cs_confirmed *original = cs_confirmed_of(search, 0);
    original = original != nullptr ? original : search->twin;
    while (search->space == nullptr) {
        search->space = cs_space_new(search->arena, &search->problem);
        if (cs_space_point(search->space, 0) == nullptr) {
            return nullptr;
        }
        if (original != nullptr) {
            (void)learn_from(search, original);
        }
    }
    return search->space->interrupted ? nullptr : search->space->points[0];
}

/* Screens the set without each of its upgrades, to reveal upgrades that help only together. */
static void screen_each_less(struct cs_space *space, cs_upgrade_set set)
{
    cs_upgrade_set sets[CS_UPGRADES_MAX];
    size_t count = 0;
    for (cs_upgrade_set left = set; left != 0; left &= left - 1) {
        sets[count++] = set & ~cs_only(cs_first_upgrade(left));
    }
    cs_space_evaluate(space, sets, count);
}

static struct cs_chosen choose_at_any_price(struct cs_search *search)
{
    const struct cs_chosen none = {.point = open_space(search)};
    if (none.point == nullptr || cs_progress_of(search->space, none.point->values).missed == 0) {
        return none;
    }
    cs_choice_screen(search->space);
    return cs_choose(search->space, EVALUATIONS);
}

static bool is_over_budget(const struct cs_search *search, const struct cs_point *point)
{
    return point != nullptr && search->upgrades->has_budget &&
           cs_space_cents(search->space, point->set) > search->upgrades->budget.cents;
}

const struct cs_screened *cs_search_hope(struct cs_search *search)
{
    const struct cs_upgrades *upgrades = search->upgrades;
    search->unlimited = nullptr;
    struct cs_chosen choice = choose_at_any_price(search);
    if (is_over_budget(search, choice.point) && search->makeshifts != 0) {
        search->problem.upgrades |= search->makeshifts;
        search->space->problem.upgrades = search->problem.upgrades;
        search->makeshifts = 0;
        choice = choose_at_any_price(search);
    }
    if (is_over_budget(search, choice.point)) {
        search->unlimited = cs_with_corrections(search->space, choice.point);
        screen_each_less(search->space, choice.point->set);
        choice = cs_choose_within(search->space, upgrades->budget.cents, EVALUATIONS);
    }
    search->is_cut_short = choice.is_cut_short;
    const struct cs_point *point = choice.point == nullptr
                                       ? nullptr
                                       : cs_with_corrections(search->space, choice.point);
    return point == nullptr ? nullptr : cs_screened_of(search, point->set);
}

/* A penalty: the sum of likely over allowed downtime, for the limits that are probably missed. */
static double unlikelihood_of(const struct cs_judged_limits *limits,
                              const struct cs_confirmed *design)
{
    double sum = 0.0;
    for (size_t g = 0; g < limits->count; g++) {
        const struct cs_limit_verdict *it = &design->combination->limit_verdicts[g];
        sum += it->is_unlikely ? it->likely_us / (double)limits->list[g].allowed : 0.0;
    }
    return sum;
}

/* The later design, unless the earlier one has better verdicts, is more likely to meet the targets,
 * or meets them all at a lower cost. */
static const struct cs_confirmed *better(const struct cs_search *search,
                                         const struct cs_confirmed *earlier,
                                         const struct cs_confirmed *later)
{
    static const enum cs_target_result results[] = {CS_TARGET_MISSED, CS_TARGET_UNDECIDED};
    const size_t limits = search->evaluator->target_limits.count;
    for (size_t i = 0; i < CS_LEN(results); i++) {
        size_t one = cs_count_verdicts(earlier->combination->limit_verdicts, limits, results[i]);
        size_t other = cs_count_verdicts(later->combination->limit_verdicts, limits, results[i]);
        if (one != other) {
            return one < other ? earlier : later;
        }
    }
    const double least_gain = 0.05; /* of the allowed downtime; assumed */
    const double gain = unlikelihood_of(&search->evaluator->target_limits, earlier) -
                        unlikelihood_of(&search->evaluator->target_limits, later);
    if (fabs(gain) > least_gain) {
        return gain < 0.0 ? earlier : later;
    }
    const cs_upgrade_set others = ~search->problem.corrections;
    return earlier->evaluation->result == CS_TARGET_MET &&
                   cs_space_compare_costs(search->space, earlier->set & others,
                                          later->set & others) < 0
               ? earlier
               : later;
}

static bool does_harm(const struct cs_search *search, const struct cs_confirmed *design)
{
    const struct cs_confirmed *original = cs_confirmed_of(search, 0);
    return original != nullptr && cs_has_worse_verdict(original->combination->limit_verdicts,
                                                       design->combination->limit_verdicts,
                                                       search->evaluator->target_limits.count);
}

const struct cs_confirmed *cs_search_best(struct cs_search *search)
{
    const struct cs_confirmed *best = cs_confirmed_of(search, 0);
    for (size_t tried = 1;; tried++) {
        const struct cs_screened *hope = cs_search_hope(search);
        const struct cs_confirmed *confirmed = hope == nullptr
                                                   ? nullptr
                                                   : cs_search_confirm(search, hope->set);
        if (confirmed == nullptr) {
            return nullptr;
        }
        best = best == nullptr                ? confirmed
               : does_harm(search, confirmed) ? best
                                              : better(search, best, confirmed);
        if (tried == WINNERS || !learn_from(search, confirmed)) {
            search->is_cut_short = search->is_cut_short || tried == WINNERS;
            return cs_space_point(search->space, best->set) == nullptr ? nullptr : best;
        }
    }
}

/* Whether `after` misses a criterion that `before` meets. */
static bool loses_any(const struct cs_search *search, const struct cs_screened *before,
                      const struct cs_screened *after)
{
    bool loses = false;
    for (size_t v = 0; v < search->problem.n_target_limits; v++) {
        loses |= before->values[v] <= search->limits[v] && after->values[v] > search->limits[v];
    }
    return loses;
}

struct cs_reserve cs_search_reserve(struct cs_search *search, cs_upgrade_set set, size_t subject,
                                    double downtime_us)
{
    const double least_share = 0.1;
    struct cs_reserve best = {0};
    if (search->space == nullptr) {
        return best;
    }
    cs_upgrade_set sets[CS_UPGRADES_MAX + 1] = {set};
    size_t count = 1;
    for (cs_upgrade_set left = search->problem.upgrades & ~set; left != 0; left &= left - 1) {
        const size_t upgrade = cs_first_upgrade(left);
        sets[count] = set | cs_only(upgrade);
        count += search->upgrades->list[upgrade].price.purchases == 0 &&
                 search->upgrades->list[upgrade].price.cents == 0;
    }
    cs_space_evaluate(search->space, sets, count);
    const struct cs_screened *base = cs_screened_of(search, set);
    const double before = base == nullptr ? 0 : base->combination->downtimes[subject].value;
    for (size_t i = 1; before > 0 && i < count; i++) {
        const struct cs_screened *it = cs_screened_of(search, sets[i]);
        const double saved = it == nullptr || loses_any(search, base, it)
                                 ? 0
                                 : 1 - it->combination->downtimes[subject].value / before;
        if (saved >= least_share && saved > best.share) {
            best = (struct cs_reserve){&search->upgrades->list[cs_first_upgrade(sets[i] & ~set)],
                                       saved, saved * downtime_us};
        }
    }
    return best;
}
