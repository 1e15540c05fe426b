/* A full search in each architecture would take five times as long. So each way is simulated once
 * with all that may help it. Only one that then has a chance drops its purchases one by one, and
 * is confirmed if it is the best so far. All keep the present answer's changes for recording. */
#include "study/assess/architecture.h"

#include "scenarios/reader/design/costs.h"
#include "study/advice/prices.h"
#include "study/architectures/choice.h"
#include "study/architectures/purchases.h"
#include "study/assess/confirmation.h"

struct searching {
    const struct cs_evaluator *present;
    const struct cs_combination *answer; /* within the present architecture */
    struct cs_upgrade_wishes wishes;
    size_t open; /* goals that depend on the architecture, and that the answer doesn't meet */
    bool interrupted;
};

struct option {
    struct cs_built_way built;
    struct cs_evaluator *evaluator;
    cs_upgrade_set set;
    cs_upgrade_set safer; /* with the purchase that was dropped last */
    int gain;             /* see gain_of */
    struct cs_price price;
};

static bool is_for_recording(const char *id)
{
    static const enum cs_remedy_id all[] = {
        CS_R_STANDBY,       CS_R_HOT_STANDBY,       CS_R_EDGE_STORAGE,    CS_R_VIDEO_STORAGE,
        CS_R_STANDBY_APART, CS_R_STANDBY_ELSEWHERE, CS_R_STORAGE_SHUTDOWN};
    bool is = false;
    for (size_t i = 0; i < CS_LEN(all); i++) {
        is = is || cs_remedy_find(id) == all[i];
    }
    return is;
}

static bool is_unmet(enum cs_target_result result)
{
    return result == CS_TARGET_MISSED || result == CS_TARGET_UNDECIDED;
}

static size_t count_open(const struct cs_goals *goals, const struct cs_combination *design)
{
    size_t count = 0;
    for (size_t g = 0; g < goals->count; g++) {
        count += cs_goal_decides(goals, g) && is_unmet(design->standings[g].result);
    }
    return count;
}

/* How many more goals the design meets than the answer; -1 if it loses one. Until it is confirmed,
 * an availability counts by its estimate, or for recording unless it is clearly missed. */
static int gain_of(const struct searching *all, const struct cs_combination *design,
                   bool is_confirmed)
{
    const struct cs_goals *goals = &all->present->goals;
    int gain = 0;
    for (size_t g = 0; g < goals->count; g++) {
        const struct cs_goal_standing *it = &design->standings[g];
        bool decides = cs_goal_decides(goals, g);
        bool meets = !is_unmet(it->result) ||
                     (!is_confirmed && it->result == CS_TARGET_UNDECIDED &&
                      goals->tests[g] == CS_TEST_YEARS &&
                      (!decides || it->value.value <= (double)goals->list[g].allowed));
        bool was_met = !is_unmet(all->answer->standings[g].result);
        if (was_met && !meets) {
            return -1;
        }
        gain += decides && meets && !was_met;
    }
    return gain;
}

/* ---- Prices ---- */

/* Without its text. */
static struct cs_price sum_of(struct cs_price a, struct cs_price b)
{
    return (struct cs_price){a.purchases + b.purchases, a.unpriced + b.unpriced, a.cents + b.cents,
                             NULL};
}

static struct cs_price price_with(const struct option *it, cs_upgrade_set set)
{
    return sum_of(it->built.way.price,
                  cs_upgrades_price(it->evaluator->arena, &it->evaluator->request->upgrades, set));
}

static struct cs_price least_price(const struct searching *all, const struct cs_way *way)
{
    struct cs_price price = way->price;
    for (size_t i = 0; i < all->answer->n_upgrades; i++) {
        const struct cs_upgrade *it = all->answer->upgrades[i];
        price = is_for_recording(it->id) ? sum_of(price, it->price) : price;
    }
    return price;
}

/* Whether a design with this gain and price beats the answer, and the `best` so far if there is
 * one. While a target stays missed, a lower price is no reason: it may miss it by more. Nor is a
 * higher sum, beside a purchase without a price. */
static bool wins(const struct searching *all, const struct option *best, int gain,
                 struct cs_price price)
{
    const struct cs_upgrades *upgrades = &all->present->request->upgrades;
    if (upgrades->has_budget && (price.unpriced > 0 || price.cents > upgrades->budget.cents)) {
        return false;
    }
    if (best != NULL) {
        return gain != best->gain ? gain > best->gain : cs_prices_compare(&price, &best->price) < 0;
    }
    return gain > 0 || (gain == 0 && all->open == 0 && price.cents <= all->answer->price.cents &&
                        cs_prices_compare(&price, &all->answer->price) < 0);
}

/* ---- One way ---- */

static bool is_in_answer(const struct searching *all, const char *id)
{
    bool is = false;
    for (size_t i = 0; i < all->answer->n_upgrades; i++) {
        is = is || cs_same_name(all->answer->upgrades[i]->id, id);
    }
    return is;
}

/* What the answer has, the corrections, and all redundancy that stays within the architecture.
 * Hypervisor HA would bring a shared datastore. */
static bool may_help(const struct searching *all, const struct cs_upgrade *upgrade)
{
    enum cs_remedy_id remedy = cs_remedy_find(upgrade->id);
    if (upgrade->excluded != NULL || remedy == CS_REMEDIES || remedy == CS_R_VIRTUAL_MACHINE ||
        remedy == CS_R_HYPERVISOR_HA ||
        (all->present->request->upgrades.has_budget && upgrade->price.unpriced > 0)) {
        return false;
    }
    return is_in_answer(all, upgrade->id) ||
           (!is_for_recording(upgrade->id) && remedy != CS_R_NODE &&
            (upgrade->is_correction || cs_remedies[remedy].type != CS_REMEDY_CORRECTION));
}

/* -1 also if the set isn't possible. */
static int gain_with(struct searching *all, const struct option *it, cs_upgrade_set set)
{
    const struct cs_search_problem *problem = &it->evaluator->problem;
    double *values = CS_NEW_ARRAY(it->evaluator->arena, double, problem->n_goals + 1);
    if (all->interrupted || !problem->allows(problem->context, set)) {
        return -1;
    }
    all->interrupted = !problem->evaluate(problem->context, &set, 1, &values);
    return all->interrupted
               ? -1
               : gain_of(all, cs_evaluation_of(it->evaluator, set)->combination, false);
}

/* Gives it all that may help. False if its prices don't fit together. */
static bool equip(const struct searching *all, struct option *it)
{
    struct cs_arena *arena = all->present->arena;
    struct cs_assess_request *request = CS_COPY_ARRAY(arena, all->present->request, 1);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    request->source = it->built.source;
    if (!cs_upgrades_find(arena, request->source, &all->wishes, &request->upgrades, &diags)) {
        return false;
    }
    it->evaluator = cs_evaluator_new(arena, request);
    const struct cs_search_problem *problem = &it->evaluator->problem;
    for (size_t i = 0; i < request->upgrades.count; i++) {
        if (may_help(all, &request->upgrades.list[i]) &&
            problem->allows(problem->context, it->set | cs_only(i))) {
            it->set |= cs_only(i);
        }
    }
    it->safer = it->set;
    return true;
}

/* Drops what it can do without, the dearest first. Stops when what it needs is too dear to win. */
static void trim(struct searching *all, const struct option *best, struct option *it)
{
    const struct cs_upgrades *upgrades = &it->evaluator->request->upgrades;
    cs_upgrade_set kept = it->set & it->evaluator->problem.corrections;
    for (size_t i = 0; i < upgrades->count; i++) {
        kept |= is_for_recording(upgrades->list[i].id) ? it->set & cs_only(i) : 0;
    }
    while (kept != it->set && wins(all, best, it->gain, price_with(it, kept))) {
        size_t dearest = cs_first_upgrade(it->set & ~kept);
        for (size_t i = dearest; i < upgrades->count; i++) {
            if (cs_has_upgrade(it->set & ~kept, i) &&
                cs_prices_compare(&upgrades->list[i].price, &upgrades->list[dearest].price) >= 0) {
                dearest = i;
            }
        }
        const struct cs_upgrade *upgrade = &upgrades->list[dearest];
        bool is_free = upgrade->price.purchases == 0 && upgrade->price.cents == 0;
        if ((is_free && is_in_answer(all, upgrade->id)) ||
            gain_with(all, it, it->set & ~cs_only(dearest)) < it->gain) {
            kept |= cs_only(dearest);
        } else {
            it->safer = is_free ? it->safer : it->set;
            it->set &= ~cs_only(dearest);
        }
    }
}

/* The figures that are printed; NULL if they don't beat `best` and the answer. */
static const struct cs_confirmation *confirm(struct searching *all, const struct option *best,
                                             struct option *it)
{
    const cs_upgrade_set sets[] = {it->set, it->safer};
    const int hoped = it->gain;
    for (size_t i = 0; i < (sets[0] == sets[1] ? 1 : CS_LEN(sets)); i++) {
        it->set = sets[i];
        it->price = price_with(it, it->set);
        if (all->interrupted || !wins(all, best, hoped, it->price)) {
            return NULL;
        }
        const struct cs_confirmation *confirmed = cs_confirm(it->evaluator, it->set);
        all->interrupted = confirmed == NULL;
        it->gain = confirmed == NULL ? -1 : gain_of(all, confirmed->combination, true);
        if (wins(all, best, it->gain, it->price)) {
            return confirmed;
        }
    }
    return NULL;
}

/* ---- All ways ---- */

/* The other ways that fit and are allowed, the cheapest first. Returns how many. */
static size_t list_options(const struct searching *all, struct option *options)
{
    const struct cs_evaluator *present = all->present;
    const struct cs_design *design = present->scenario->design;
    struct cs_diags diags;
    cs_diags_init(&diags, present->arena);
    size_t count = 0;
    for (enum cs_way_id id = 0; id < CS_WAYS; id++) {
        /* One server survives nothing that another architecture doesn't. */
        if (id == cs_way_of(design) || (id == CS_WAY_SINGLE && all->open > 0)) {
            continue;
        }
        struct cs_built_way built = cs_way_build(present->arena, present->request->source, id);
        if (built.way.misfit != NULL || !cs_way_quote(&built, design, true, &all->wishes, &diags)) {
            continue;
        }
        cs_way_review(present->arena, &built, present->review);
        if (built.way.misfit != NULL) {
            continue;
        }
        size_t at = count++;
        for (; at > 0 && cs_prices_compare(&built.way.price, &options[at - 1].built.way.price) < 0;
             at--) {
            options[at] = options[at - 1];
        }
        options[at] = (struct option){.built = built};
    }
    return count;
}

static const struct cs_other_architecture *describe(const struct searching *all, struct option *it,
                                                    const struct cs_confirmation *confirmed)
{
    struct cs_arena *arena = it->evaluator->arena;
    const struct cs_combination *design = confirmed->combination;
    struct cs_upgrade *changes = CS_NEW_ARRAY(arena, struct cs_upgrade, design->n_upgrades + 1);
    for (size_t i = 0; i < design->n_upgrades; i++) {
        changes[i] = *design->upgrades[i];
    }
    const char *like = design->price.text != NULL ? design->price.text : it->built.way.price.text;
    like = like != NULL && all->answer->price.text != NULL ? all->answer->price.text : like;
    struct cs_change_cost currency = {0};
    if (like != NULL && cs_amount_read(arena, like, &currency)) {
        it->price.text = cs_price_text(arena, &currency, it->price.cents);
    }
    cs_way_change(arena, &it->built, confirmed->changes);
    struct cs_other_architecture *other = CS_NEW(arena, struct cs_other_architecture);
    other->way = it->built.way;
    other->way.improvements = changes;
    other->way.n_improvements = design->n_upgrades;
    other->way.price = it->price;
    other->way.standings = design->standings;
    other->way.calm = cs_variant_story(
        arena, &(struct cs_variant){
                   .scenario = cs_scenario_for_failures(arena, it->evaluator, confirmed->changes),
                   .until = CS_FIRST_FAULT});
    other->meets_more = it->gain > 0;
    other->measure = cs_way_weakest_assumption(
        arena, &it->evaluator->goals,
        &(struct cs_contender){&other->way, it->built.design, confirmed->sizing});
    return other;
}

/* The remedy "cluster" has been considered after all. */
static void drop_not_tried(struct cs_arena *arena, struct cs_assessment *assessment)
{
    struct cs_not_tried *list = CS_NEW_ARRAY(arena, struct cs_not_tried,
                                             assessment->n_not_tried + 1);
    size_t count = 0;
    for (size_t i = 0; i < assessment->n_not_tried; i++) {
        list[count] = assessment->not_tried[i];
        count += cs_remedy_find(list[count].id) != CS_R_SECOND_NODE;
    }
    assessment->not_tried = list;
    assessment->n_not_tried = count;
}

bool cs_architecture_find(const struct cs_evaluator *evaluator, struct cs_assessment *assessment)
{
    struct searching all = {.present = evaluator,
                            .answer = assessment->after.combination,
                            .wishes = evaluator->request->upgrades.wishes};
    all.wishes.n_tried = 0; /* their paths are those of the present architecture */
    all.wishes.has_checked_ids = true;
    all.open = count_open(&evaluator->goals, all.answer);
    if (cs_way_of(evaluator->scenario->design) == CS_WAYS ||
        count_open(&evaluator->goals, assessment->before.combination) == 0 ||
        !wins(&all, NULL, (int)all.open, least_price(&all, &(struct cs_way){0}))) {
        return true;
    }
    struct option options[CS_WAYS];
    const struct option *best = NULL;
    size_t count = list_options(&all, options);
    for (struct option *it = options; it < options + count && !all.interrupted; it++) {
        if (it->built.way.type->way == CS_WAY_CLUSTER) {
            drop_not_tried(evaluator->arena, assessment);
        }
        if (!wins(&all, best, (int)all.open, least_price(&all, &it->built.way)) ||
            !equip(&all, it)) {
            continue;
        }
        assessment->n_architectures += all.open > 0;
        it->gain = gain_with(&all, it, it->set);
        trim(&all, best, it);
        const struct cs_confirmation *confirmed = confirm(&all, best, it);
        if (confirmed != NULL) {
            best = it;
            assessment->architecture = describe(&all, it, confirmed);
        }
    }
    return !all.interrupted;
}
