/* Builds and prices the architectures, searches in them from the cheapest on, and has one chosen.
 */
#include "study/architectures/candidates.h"

#include "language/english/architectures.h"
#include "language/folders.h"
#include "study/architectures/build/outages.h"
#include "study/architectures/choice.h"
#include "study/search/main_tests.h"
#include <string.h>

struct finding {
    struct cs_arena *arena;
    struct cs_architecture_search *architectures;
    const struct cs_judged_limits *target_limits;
    const char *service;
    const struct cs_source *source;  /* of other architectures */
    struct cs_upgrade_wishes wishes; /* for those */
    bool wants_all;                  /* else only those that can be chosen */
    size_t n_searched;
};

/* ---- Prices ---- */

/* A purchase without a price ranks as a typical one. */
static struct cs_price estimate_of(const struct finding *f, struct cs_price price)
{
    price.cents += price.unpriced * f->architectures->own->upgrades->typical_cents;
    price.unpriced = 0;
    return price;
}

static bool is_bought(const struct cs_architecture *architecture, const char *id)
{
    bool is = false;
    for (size_t i = 0; i < architecture->n_purchases; i++) {
        is = is || cs_names_remedy(id, architecture->purchases[i].id);
    }
    return is;
}

/* The budget limits the cost that is shown: that of a whole way in a comparison, and what it adds
 * to the present one in an assessment. A missing price rules out no architecture while money is
 * left. Returns what it leaves for changes. */
static int64_t apply_budget(const struct finding *f, struct cs_found_architecture *it)
{
    static const struct cs_found_architecture nothing;
    const struct cs_upgrades *own = f->architectures->own->upgrades;
    const struct cs_found_architecture *paid = f->wants_all ? &nothing : f->architectures->present;
    if (!own->has_budget) {
        return INT64_MAX;
    }
    const int64_t left = own->budget.cents + paid->base.cents - it->base.cents;
    struct cs_architecture *architecture = &it->built.architecture;
    architecture->is_over_budget = left < 0;
    for (size_t i = 0; left == 0 && it->base.unpriced > 0 && i < architecture->n_purchases; i++) {
        architecture->is_over_budget |= architecture->purchases[i].price.unpriced > 0 &&
                                        !is_bought(&paid->built.architecture,
                                                   architecture->purchases[i].id);
    }
    return left < 0 ? 0 : left;
}

/* ---- One way ---- */

static void contend_with(const struct finding *f, struct cs_found_architecture *it,
                         const struct cs_evaluation *evaluation)
{
    const struct cs_campaign_result *campaign_result = cs_full_campaign(evaluation);
    const struct cs_campaign_service *login = cs_campaign_most_down(campaign_result,
                                                                    "client/Log in");
    it->service = f->service != nullptr || login == nullptr ? cs_campaign_compared(campaign_result)
                                                            : login;
    it->cases = cs_design_cases_of(f->arena, f->target_limits, evaluation->judged.limit_verdicts,
                                   campaign_result);
}

/* A witness or server that the architecture has yet to buy is bought once, wherever a change puts
 * it. */
static struct cs_upgrade priced_for(const struct cs_architecture *architecture,
                                    struct cs_upgrade change)
{
    if (change.bought_with != nullptr && is_bought(architecture, change.bought_with)) {
        change.price = (struct cs_price){0};
    }
    return change;
}

static void set_figures(const struct finding *f, struct cs_found_architecture *it,
                        const struct cs_combination *changes,
                        const struct cs_evaluation *evaluation)
{
    struct cs_architecture *architecture = &it->built.architecture;
    struct cs_upgrade *list = CS_NEW_ARRAY(f->arena, struct cs_upgrade, changes->n_upgrades + 1);
    architecture->price = it->base;
    for (size_t i = 0; i < changes->n_upgrades; i++) {
        list[i] = priced_for(architecture, *changes->upgrades[i]);
        architecture->price = cs_prices_add(f->arena, architecture->price, list[i].price);
    }
    architecture->improvements = list;
    architecture->n_improvements = changes->n_upgrades;
    architecture->estimate = estimate_of(f, architecture->price);
    architecture->limit_verdicts = evaluation->judged.limit_verdicts;
    contend_with(f, it, evaluation);
    architecture->service = it->service;
    architecture->chances = cs_chances_of(f->arena, &it->cases);
    it->evaluation = evaluation;
}

/* The upgrades that would make the design another architecture. */
static cs_upgrade_set conversions(const struct cs_upgrades *upgrades)
{
    cs_upgrade_set set = 0;
    for (size_t i = 0; i < upgrades->count; i++) {
        const enum cs_remedy_id remedy = cs_remedy_find(upgrades->list[i].id);
        set |= remedy == CS_R_VIRTUAL_MACHINE || remedy == CS_R_HYPERVISOR_HA ? cs_only(i) : 0;
    }
    return set;
}

/* With the prices of the architecture, and what it leaves of the budget. The present architecture
 * also has what the user wants to try, and what is known of the user's design. */
static struct cs_search *begin_search(const struct finding *f, struct cs_found_architecture *it)
{
    const struct cs_search *own = f->architectures->own;
    const struct cs_architecture *architecture = &it->built.architecture;
    struct cs_upgrade_wishes wishes = f->wishes;
    wishes.is_other_edition = architecture->is_present;
    struct cs_upgrades *upgrades = CS_NEW(f->arena, struct cs_upgrades);
    struct cs_diags diags;
    cs_diags_init(&diags, f->arena);
    const bool is_valid = cs_upgrades_find(f->arena, it->built.source, &wishes, upgrades, &diags);
    CS_ASSERT(is_valid);
    struct cs_upgrade *list = CS_NEW_ARRAY(f->arena, struct cs_upgrade, upgrades->count + 1);
    for (size_t i = 0; i < upgrades->count; i++) {
        list[i] = priced_for(architecture, upgrades->list[i]);
    }
    upgrades->list = list;
    upgrades->budget.cents = apply_budget(f, it);
    struct cs_search *search = cs_search_new(
        f->arena, own->evaluator, upgrades,
        architecture->type->architecture == CS_ARCHITECTURE_SINGLE ? conversions(upgrades) : 0);
    if (architecture->is_present) {
        search->twin = cs_confirmed_of(own, 0);
        search->confirmed = search->design->sql.edition == own->design->sql.edition ? search->twin
                                                                                    : nullptr;
    }
    return search;
}

/* ---- Ways without a chance ---- */

/* Whether the architecture may be the choice, but for a price that is missing. */
static bool hangs_on_price(const struct cs_architecture *architecture, struct cs_price price,
                           const struct cs_architecture *choice)
{
    return price.unpriced > 0 && !architecture->is_over_budget && price.cents < choice->price.cents;
}

/* The fewest faults of a screened design: its downtime is assumed to be at most a tenth too high.
 * Years that are too few to decide a limit for `other` may be too few for it as well. */
static int hoped_faults(const struct cs_judged_limits *limits, const struct cs_combination *hope,
                        const struct cs_architecture *other)
{
    int faults = 0;
    for (size_t g = 0; hope != nullptr && g < limits->count; g++) {
        const struct cs_limit_verdict *it = &hope->limit_verdicts[g];
        if (limits->tests[g] != CS_TEST_YEARS) {
            faults += it->result == CS_TARGET_MISSED ? CS_FAULT_MISSED : 0;
        } else if (it->judged_us > 1.1 * (double)limits->list[g].allowed) {
            faults += other->limit_verdicts[g].result == CS_TARGET_UNDECIDED ? CS_FAULT_UNDECIDED
                                                                             : CS_FAULT_MISSED;
        }
    }
    return faults;
}

/* `hope` is NULL before the search. One way that hangs on a price is enough. In a comparison, an
 * architecture competes only for its row: with `rival`, which may be NULL. */
static bool has_chance(const struct finding *f, const struct cs_found_architecture *it,
                       const struct cs_combination *hope, const struct cs_found_architecture *rival)
{
    const struct cs_architecture *architecture = &it->built.architecture;
    const struct cs_price price = hope == nullptr ? it->base
                                                  : cs_prices_add(f->arena, it->base, hope->price);
    const struct cs_price estimate = estimate_of(f, price);
    const struct cs_found_architecture *others = f->wants_all ? rival : f->architectures->found;
    const size_t count = f->wants_all ? rival != nullptr : f->architectures->count;
    bool can_win = f->wants_all || !architecture->is_over_budget;
    bool can_be_named = !f->wants_all;
    for (size_t i = 0; i < count; i++) {
        if (others[i].evaluation == nullptr) {
            continue;
        }
        const struct cs_architecture *other = &others[i].built.architecture;
        const struct cs_architecture_score score = cs_score_of(f->target_limits,
                                                               other->limit_verdicts);
        const int faults = hoped_faults(f->target_limits, hope, other);
        const bool is_no_better = faults > score.faults ||
                                  (faults == score.faults && score.is_settled);
        const bool loses_by_types = !f->wants_all && hope != nullptr && faults == score.faults &&
                                    cs_misses_more_types(f->target_limits, hope->limit_verdicts,
                                                         other->limit_verdicts);
        if (!other->is_over_budget) {
            can_win &= faults <= score.faults && !loses_by_types &&
                       (!is_no_better || cs_prices_compare(&estimate, &other->estimate) <= 0);
        }
        can_be_named &= &others[i] == f->architectures->present
                            ? faults <= score.faults && hangs_on_price(architecture, price, other)
                            : !is_no_better;
    }
    return can_win || can_be_named;
}

/* Leaves an architecture that has no chance without an evaluation. False when the user interrupted
 * it. */
static bool search_in(struct finding *f, struct cs_found_architecture *it,
                      const struct cs_found_architecture *rival)
{
    (void)apply_budget(f, it);
    if (!has_chance(f, it, nullptr, rival)) {
        return true;
    }
    struct cs_search *search = begin_search(f, it);
    f->n_searched += it->built.architecture.type !=
                     f->architectures->present->built.architecture.type;
    const struct cs_screened *hope = cs_search_hope(search);
    if (hope == nullptr || !has_chance(f, it, hope->combination, rival)) {
        return hope != nullptr;
    }
    const struct cs_confirmed *best = cs_search_with_tests(search, nullptr);
    if (best != nullptr) {
        cs_architecture_change(f->arena, &it->built, best->changes);
        cs_architecture_review(f->arena, &it->built, f->architectures->own->review);
        cs_architecture_quote(f->arena, &it->built, search->design, f->architectures->own->design,
                              &f->wishes);
        it->base = it->built.architecture.price;
        it->search = search;
        it->set = best->set;
        set_figures(f, it, best->combination, best->evaluation);
    }
    return best != nullptr;
}

/* The present architecture is the user's design with the least edition that it needs. In an
 * assessment it has the `answer`; in a comparison that is NULL. */
static void set_present(const struct finding *f, const struct cs_confirmed *answer)
{
    struct cs_search *own = f->architectures->own;
    struct cs_found_architecture *it = f->architectures->present;
    const struct cs_changes changes = answer == nullptr ? CS_NO_CHANGES : answer->changes;
    const struct cs_changes edition = cs_least_edition(f->arena, own->upgrades->source, changes,
                                                       own->design);
    cs_architecture_change(f->arena, &it->built, cs_changes_joined(f->arena, changes, edition));
    cs_architecture_quote(f->arena, &it->built, own->design, own->design, &f->wishes);
    it->base = it->built.architecture.price;
    (void)apply_budget(f, it);
    if (answer != nullptr) {
        it->search = own;
        it->set = answer->set;
        set_figures(f, it, answer->combination, answer->evaluation);
    }
}

/* ---- All architectures ---- */

/* The user's design without its optional parts, if targets can tell whether they are needed. */
static const struct cs_source *lean_source(const struct finding *f)
{
    const struct cs_search *own = f->architectures->own;
    const struct cs_changes changes = cs_optional_parts(f->arena, own->design);
    struct cs_built_architecture lean = {
        .architecture.type = &cs_architecture_types[cs_architecture_of(own->design)],
        .source = own->upgrades->source};
    if (changes.count > 0 && cs_has_deciding_limit(f->target_limits) &&
        cs_source_design(f->arena, lean.source, changes, nullptr) != nullptr) {
        cs_architecture_change(f->arena, &lean, changes);
    }
    return lean.source;
}

static struct cs_built_architecture build(const struct finding *f, enum cs_architecture_id id,
                                          bool is_present)
{
    const struct cs_search *own = f->architectures->own;
    struct cs_built_architecture it = is_present ? cs_architecture_build(f->arena,
                                                                         own->upgrades->source, id)
                                                 : cs_architecture_rebuild(f->arena, f->source, id);
    it.architecture.is_present = is_present;
    if (!it.architecture.is_present && it.architecture.misfit == nullptr) {
        cs_architecture_change(f->arena, &it,
                               cs_least_edition(f->arena, it.source, CS_NO_CHANGES, own->design));
    }
    if (it.architecture.misfit == nullptr) {
        cs_architecture_quote(f->arena, &it, it.design, own->design, &f->wishes);
    }
    if (it.architecture.misfit == nullptr) {
        cs_architecture_review(f->arena, &it, own->review);
    }
    CS_ASSERT(it.architecture.misfit == nullptr || !it.architecture.is_present);
    return it;
}

static void list_architectures(const struct finding *f)
{
    struct cs_architecture_search *architectures = f->architectures;
    struct cs_architecture *misfits = CS_NEW_ARRAY(f->arena, struct cs_architecture,
                                                   CS_ARCHITECTURES);
    architectures->result->misfits = misfits;
    for (enum cs_architecture_id id = 0; id < CS_ARCHITECTURES; id++) {
        const struct cs_built_architecture it = build(
            f, id, id == cs_architecture_of(architectures->own->design));
        if (it.architecture.misfit != nullptr) {
            misfits[architectures->result->n_misfits++] = it.architecture;
            continue;
        }
        architectures->found[architectures->count] = (struct cs_found_architecture){
            .built = it, .base = it.architecture.price};
        architectures->present = it.architecture.is_present
                                     ? &architectures->found[architectures->count]
                                     : architectures->present;
        architectures->count++;
    }
    const struct cs_confirmed *original = cs_confirmed_of(architectures->own, 0);
    architectures->designed = *architectures->present;
    (void)apply_budget(f, &architectures->designed);
    set_figures(f, &architectures->designed, original->combination, original->evaluation);
}

/* Before any change. */
static bool is_cheaper(const struct finding *f, const struct cs_found_architecture *one,
                       const struct cs_found_architecture *other)
{
    const struct cs_price prices[] = {estimate_of(f, one->base), estimate_of(f, other->base)};
    return cs_prices_compare(&prices[0], &prices[1]) < 0;
}

static struct cs_found_architecture *cheapest_left(const struct finding *f, const bool *is_done)
{
    struct cs_found_architecture *best = nullptr;
    for (size_t i = 0; i < f->architectures->count; i++) {
        struct cs_found_architecture *it = &f->architectures->found[i];
        if (!is_done[i] && it != f->architectures->present &&
            (best == nullptr || is_cheaper(f, it, best))) {
            best = it;
        }
    }
    return best;
}

/* How many faults `lean` has fewer than `way`. A narrower interval around a longer downtime is
 * luck, for which nobody should pay. */
static int gain_over(const struct cs_judged_limits *limits, const struct cs_architecture *lean,
                     const struct cs_architecture *architecture)
{
    int gain = cs_score_of(limits, architecture->limit_verdicts).faults -
               cs_score_of(limits, lean->limit_verdicts).faults;
    for (size_t g = 0; g < limits->count; g++) {
        const struct cs_limit_verdict *own = &lean->limit_verdicts[g],
                                      *other = &architecture->limit_verdicts[g];
        if (limits->tests[g] == CS_TEST_YEARS && own->result == CS_TARGET_UNDECIDED &&
            other->result == CS_TARGET_MET && own->value.value <= other->value.value) {
            gain += CS_FAULT_UNDECIDED;
        }
    }
    return gain;
}

/* How the present architecture would differ from the plan if it were built like the others; NULL.
 */
static const char *difference_of_rebuilt(const struct finding *f)
{
    const char *const *texts = cs_advice_language()->texts;
    const struct cs_search *own = f->architectures->own;
    if (cs_lacks_hosts(own->design)) {
        return texts[CS_T_ARCHITECTURES_ON_HOSTS];
    }
    if (cs_has_optional_nodes(own->design) && cs_has_deciding_limit(f->target_limits)) {
        return texts[CS_T_ARCHITECTURES_REBUILT];
    }
    return f->source != own->upgrades->source ? texts[CS_T_ARCHITECTURES_LEAN] : nullptr;
}

/* Whether the rebuilt architecture meets more than the present architecture, or as much for less,
 * or the plan's parts are forbidden or exceed the budget. */
static bool prefers_lean(const struct finding *f, const struct cs_found_architecture *lean)
{
    const struct cs_architecture *own = &lean->built.architecture,
                                 *other = &f->architectures->present->built.architecture;
    if (lean->evaluation == nullptr || f->architectures->present->evaluation == nullptr) {
        return lean->evaluation != nullptr;
    }
    const int gain = other->is_over_budget != own->is_over_budget
                         ? other->is_over_budget - own->is_over_budget
                         : gain_over(f->target_limits, own, other);
    return other->is_forbidden || gain > 0 ||
           (gain == 0 && cs_prices_compare(&own->estimate, &other->estimate) < 0);
}

/* Finds the best design of the present architecture: the plan's, or one that is rebuilt. The
 * cheaper is searched first, so that the other needs no years if it can't win. False when the user
 * interrupted it. */
static bool search_in_present(struct finding *f)
{
    struct cs_found_architecture *present = f->architectures->present;
    const char *note = difference_of_rebuilt(f);
    struct cs_found_architecture lean = {0};
    if (note != nullptr) {
        lean.built = build(f, present->built.architecture.type->architecture, false);
        lean.base = lean.built.architecture.price;
    }
    if (note == nullptr || lean.built.architecture.misfit != nullptr) {
        return !f->wants_all || search_in(f, present, nullptr);
    }
    struct cs_found_architecture *first = is_cheaper(f, &lean, present) ? &lean : present;
    struct cs_found_architecture *second = first == present ? &lean : present;
    const bool is_whole = f->wants_all && !present->built.architecture.is_forbidden
                              ? search_in(f, first, nullptr) && search_in(f, second, first)
                              : search_in(f, &lean, nullptr);
    if (is_whole && prefers_lean(f, &lean)) {
        lean.built.architecture.notes = lean.built.architecture.notes == nullptr
                                            ? note
                                            : cs_arena_printf(f->arena, "%s %s", note,
                                                              lean.built.architecture.notes);
        lean.built.architecture.is_present = f->wants_all;
        *(f->wants_all ? present : &f->architectures->found[f->architectures->count++]) = lean;
    }
    return is_whole;
}

static bool has_improvement(const struct cs_architecture *architecture,
                            const struct cs_upgrade *upgrade)
{
    bool has = false;
    for (size_t i = 0; i < architecture->n_improvements; i++) {
        has = has || strcmp(architecture->improvements[i].id, upgrade->id) == 0;
    }
    return has;
}

static void find_reserve(const struct finding *f, struct cs_found_architecture *it)
{
    struct cs_architecture *architecture = &it->built.architecture;
    for (size_t s = 0; s < f->target_limits->n_subjects; s++) {
        if (cs_is_same_service_family(f->target_limits->subjects[s].id,
                                      architecture->service->subject)) {
            architecture->reserve = cs_search_reserve(it->search, it->set, s,
                                                      architecture->service->downtime_us.value);
            return;
        }
    }
}

/* An architecture has a setting only if it needs it, and must not win plausible cases by that. So
 * its equals contend with that setting, too, as do ways that are ranked by downtime. False when the
 * user interrupted it. */
static bool share_settings(const struct finding *f, struct cs_found_architecture *it)
{
    struct cs_architecture *architecture = &it->built.architecture;
    const struct cs_architecture_score score = cs_score_of(f->target_limits,
                                                           architecture->limit_verdicts);
    bool is_shared = architecture->reserve.setting != nullptr && !score.is_settled;
    for (size_t i = 0; architecture->reserve.setting != nullptr && i < f->architectures->count;
         i++) {
        const struct cs_architecture *other = &f->architectures->found[i].built.architecture;
        is_shared |= has_improvement(other, architecture->reserve.setting) &&
                     cs_score_of(f->target_limits, other->limit_verdicts).faults <= score.faults;
    }
    if (!is_shared) {
        return true;
    }
    const struct cs_confirmed *equal = cs_search_confirm(
        it->search,
        it->set | cs_only((size_t)(architecture->reserve.setting - it->search->upgrades->list)));
    if (equal != nullptr) {
        contend_with(f, it, equal->evaluation);
        architecture->reserve.saved_us = architecture->service->downtime_us.value -
                                         it->service->downtime_us.value;
        architecture->reserve_chance = f->target_limits->count == 0 ||
                                               cs_count_verdicts(architecture->limit_verdicts,
                                                                 f->target_limits->count,
                                                                 CS_TARGET_NONE) > 0
                                           ? 0
                                           : cs_chances_of(f->arena, &it->cases).all;
    }
    return equal != nullptr;
}

/* The cheapest architecture is chosen if none fits the budget, and a plan with a forbidden part
 * only if nothing else is left. */
static void choose(const struct finding *f)
{
    struct cs_contender contenders[CS_CONTENDERS];
    size_t count = 0;
    struct cs_found_architecture *cheapest = nullptr;
    for (struct cs_found_architecture *it = f->architectures->found;
         it < f->architectures->found + f->architectures->count; it++) {
        if (it->evaluation == nullptr || (f->wants_all && it->built.architecture.is_forbidden)) {
            continue;
        }
        if (cheapest == nullptr || cs_prices_compare(&it->built.architecture.estimate,
                                                     &cheapest->built.architecture.estimate) < 0) {
            cheapest = it;
        }
        if (!it->built.architecture.is_over_budget) {
            contenders[count++] = (struct cs_contender){&it->built.architecture, it->cases,
                                                        it->service};
        }
    }
    if (count == 0) {
        struct cs_found_architecture *it = cheapest != nullptr ? cheapest
                                                               : f->architectures->present;
        contenders[count++] = (struct cs_contender){&it->built.architecture, it->cases,
                                                    it->service};
    }
    struct cs_architectures *result = f->architectures->result;
    cs_architectures_choose(f->arena, contenders, count, result);
    if (result->budget != nullptr) {
        struct cs_price spent = result->choice->price;
        spent.cents = -spent.cents;
        result->left = cs_prices_add(f->arena, *result->budget, spent);
    }
    int fewest = cs_score_of(f->target_limits, result->choice->limit_verdicts).faults + 1;
    for (struct cs_found_architecture *it = f->architectures->found;
         it < f->architectures->found + f->architectures->count; it++) {
        const struct cs_architecture *architecture = &it->built.architecture;
        if (it->evaluation == nullptr || architecture == result->choice ||
            result->reason != CS_CHOICE_PRICE ||
            cs_count_verdicts(architecture->limit_verdicts, f->target_limits->count,
                              CS_TARGET_MET) == 0) {
            continue;
        }
        const int faults = cs_score_of(f->target_limits, architecture->limit_verdicts).faults;
        if (faults < fewest && hangs_on_price(architecture, architecture->price, result->choice)) {
            result->unpriced = architecture;
            fewest = faults;
        }
    }
}

/* `answer` is as for set_present. False when the user interrupted it. */
static bool find(struct finding *f, struct cs_search *own, const struct cs_confirmed *answer)
{
    const struct cs_design *design = own->design;
    f->arena = own->arena;
    f->target_limits = &own->evaluator->target_limits;
    f->wishes = own->upgrades->wishes;
    f->wishes.checked = own->upgrades;
    f->architectures = CS_NEW(f->arena, struct cs_architecture_search);
    f->architectures->own = own;
    f->architectures->result = CS_NEW(f->arena, struct cs_architectures);
    *f->architectures->result = (struct cs_architectures){
        .title = design->title != nullptr ? design->title : cs_file_name(design->file),
        .subjects = f->target_limits->subjects,
        .target_limits = f->target_limits->list,
        .n_target_limits = f->target_limits->count,
        .has_deciding_limit = cs_has_deciding_limit(f->target_limits),
        .is_installed = design->wishes.is_owned,
        .budget = own->upgrades->has_budget ? CS_COPY_ARRAY(f->arena, &own->upgrades->budget, 1)
                                            : nullptr};
    f->source = lean_source(f);
    list_architectures(f);
    set_present(f, answer);
    bool is_whole = true;
    bool is_done[CS_ARCHITECTURES] = {false};
    for (struct cs_found_architecture *it;
         is_whole && (it = cheapest_left(f, is_done)) != nullptr;) {
        is_done[it - f->architectures->found] = true;
        is_whole = search_in(f, it, nullptr);
    }
    is_whole = is_whole && search_in_present(f);
    for (size_t i = 0; is_whole && i < f->architectures->count; i++) {
        struct cs_found_architecture *it = &f->architectures->found[i];
        if (f->wants_all ||
            (it->evaluation != nullptr &&
             !cs_score_of(f->target_limits, it->built.architecture.limit_verdicts).is_settled)) {
            find_reserve(f, it);
        }
        is_whole = !f->wants_all || share_settings(f, it);
    }
    if (is_whole) {
        choose(f);
    }
    return is_whole;
}

struct cs_architecture_search *cs_architectures_find(struct cs_search *own, const char *service)
{
    struct finding f = {.service = service, .wants_all = true};
    return find(&f, own, nullptr) ? f.architectures : nullptr;
}

/* ---- In an assessment ---- */

/* The choice if that is another architecture; else the one that hangs on a price; NULL. */
static const struct cs_found_architecture *worth_naming(const struct finding *f)
{
    const struct cs_architectures *result = f->architectures->result;
    const struct cs_architecture *architecture = result->choice->is_present ? result->unpriced
                                                                            : result->choice;
    for (const struct cs_found_architecture *it = f->architectures->found;
         it < f->architectures->found + f->architectures->count; it++) {
        if (&it->built.architecture == architecture) {
            return it;
        }
    }
    return nullptr;
}

static enum cs_other_reason reason_for(const struct finding *f,
                                       const struct cs_architecture *architecture,
                                       const struct cs_architecture *present)
{
    const struct cs_architecture_score score = cs_score_of(f->target_limits,
                                                           architecture->limit_verdicts);
    if (architecture != f->architectures->result->choice) {
        return CS_OTHER_UNPRICED;
    }
    if (score.faults < cs_score_of(f->target_limits, present->limit_verdicts).faults &&
        cs_count_verdicts(architecture->limit_verdicts, f->target_limits->count, CS_TARGET_MET) >
            0) {
        return CS_OTHER_MEETS_MORE;
    }
    if (!score.is_settled || cs_prices_compare(&architecture->estimate, &present->estimate) >= 0) {
        return score.is_settled && !present->type->is_documented ? CS_OTHER_DOCUMENTED
                                                                 : CS_OTHER_CLOSER;
    }
    const bool costs_less = architecture->price.unpriced == 0 &&
                            architecture->price.cents <= present->price.cents;
    return costs_less || architecture->price.purchases < present->price.purchases
               ? CS_OTHER_CHEAPER
               : CS_OTHER_UNPRICED;
}

static const struct cs_other_architecture *describe(const struct finding *f,
                                                    const struct cs_found_architecture *it)
{
    const struct cs_architecture *present = &f->architectures->present->built.architecture;
    struct cs_other_architecture *other = CS_NEW(f->arena, struct cs_other_architecture);
    other->architecture = it->built.architecture;
    other->architecture.calm = cs_variant_story(
        f->arena,
        &(struct cs_variant){.scenario = it->evaluation->scenario, .until = CS_FIRST_FAULT});
    other->architecture.loss = cs_architecture_loss_of(f->arena, it->evaluation->scenario);
    other->present = *present;
    other->is_installed = f->architectures->result->is_installed;
    other->reason = reason_for(f, &it->built.architecture, present);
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

bool cs_architecture_find(struct cs_search *own, const struct cs_confirmed *answer,
                          struct cs_assessment *assessment)
{
    struct finding f = {0};
    if (cs_architecture_of(own->design) == CS_ARCHITECTURES ||
        !cs_campaign_can_fail(answer->evaluation->campaign_result)) {
        return true;
    }
    assessment->skips_architectures = !cs_has_deciding_limit(&own->evaluator->target_limits);
    if (assessment->skips_architectures) {
        return true;
    }
    if (!find(&f, own, answer)) {
        return false;
    }
    for (size_t i = 0; i < f.architectures->count; i++) {
        if (f.architectures->found[i].built.architecture.type->architecture ==
            CS_ARCHITECTURE_CLUSTER) {
            drop_not_tried(f.arena, assessment);
        }
        /* More money buys changes that are shown, so it must not hide another architecture. */
        assessment->skips_architectures |=
            f.architectures->found[i].built.architecture.is_over_budget &&
            own->unlimited != nullptr;
    }
    const struct cs_found_architecture *other = worth_naming(&f);
    assessment->architecture = other == nullptr ? nullptr : describe(&f, other);
    assessment->n_architectures =
        cs_score_of(f.target_limits, answer->combination->limit_verdicts).is_settled ? 0
                                                                                     : f.n_searched;
    return true;
}
