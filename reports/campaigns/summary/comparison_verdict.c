/* The verdict on a comparison, and which design to choose. */
#include <string.h>

#include "reports/campaigns/summary/ranges.h"
#include "reports/campaigns/verdicts.h"
#include "study/architectures/result.h"

enum { TITLE = 40 }; /* columns of a design's title in a headline */

/* "Design B (two nodes)"; only the letter if the title is long: a table has it. */
static const char *name_of(const struct cs_document *words,
                           const struct cs_sizing_comparison *comparison, size_t design)
{
    const char *title = cs_design_title(comparison, design);
    return CS_SAID(words,
                   cs_paper_columns(title) <= TITLE ? CS_T_FRONT_DESIGN_IS : CS_T_FRONT_DESIGN,
                   {"letter", cs_design_letter(words->arena, design)}, {"name", title});
}

bool cs_design_wins(const struct cs_sizing_comparison *comparison, size_t one, size_t other,
                    enum cs_sizing_target_kind from)
{
    bool wins = false;
    for (size_t i = 0; !wins && i < comparison->n_differences; i++) {
        const char *subject = comparison->differences[i].subject;
        const struct cs_sizing_service *own = cs_sizing_find(comparison->designs[one], subject);
        const struct cs_sizing_service *rival = cs_sizing_find(comparison->designs[other], subject);
        wins = cs_wins_any_target(own, rival, from);
    }
    return wins;
}

/* The designs that miss no target which another one meets. */
struct leaders {
    size_t count;
    size_t only;   /* SIZE_MAX: there are several, or none */
    bool has_best; /* the design with the least downtime is one */
};

static struct leaders rank_by_targets(const struct cs_sizing_comparison *comparison, size_t best)
{
    struct leaders it = {0, SIZE_MAX, false};
    for (size_t i = 0; i < comparison->n_designs; i++) {
        bool leads = true;
        for (size_t other = 0; leads && other < comparison->n_designs; other++) {
            leads = !cs_design_wins(comparison, other, i, CS_SIZING_AVAILABILITY);
        }
        if (leads) {
            it.only = it.count++ == 0 ? i : SIZE_MAX;
            it.has_best |= i == best;
        }
    }
    return it;
}

/* The first target that the design `side` of the pair (0: A) meets and the other misses; NULL. */
static const char *say_target_won(const struct cs_document *words,
                                  const struct cs_comparison_summary *summary, int side)
{
    for (size_t i = 0; i < summary->targets.count; i++) {
        const struct cs_target_row *row = &summary->targets.list[i];
        if (cs_wins_target(row->services[side], row->services[!side], row->kind)) {
            return CS_SAID(words,
                           cs_is_met(row->standings[side]) ? CS_T_FRONT_TARGET_WON
                                                           : CS_T_FRONT_TARGET_WON_ALONE,
                           {"letter", summary->pair.letters[side]},
                           {"other", summary->pair.letters[!side]}, {"name", row->name},
                           {"target", row->target},
                           {"condition", row->standings[side] == CS_STANDING_MET_UNCERTAIN
                                             ? cs_doc_fixed(words, CS_T_ASSESS_AS_ASSUMED)
                                             : ""});
        }
    }
    return NULL;
}

/* ---- The verdict ---- */

/* Always of the other design against A, as the tables are. `is_named`: the headline has its title.
 */
static const char *say_difference(const struct cs_document *words, const struct cs_pair *pair,
                                  bool is_named)
{
    const struct cs_sizing_comparison *comparison = pair->comparison;
    enum cs_fixed_text text = pair->means == CS_MEANS_LESS      ? CS_T_FRONT_SAVES
                              : pair->means == CS_MEANS_UNKNOWN ? CS_T_FRONT_NOT_COMPARED
                              : comparison->n_designs > 2       ? CS_T_FRONT_NONE_BETTER
                              : pair->means == CS_MEANS_MORE    ? CS_T_FRONT_ADDS
                              : pair->means == CS_MEANS_HARDLY  ? CS_T_FRONT_NEGLIGIBLE_FOR
                                                                : CS_T_FRONT_NO_DIFFERENCE;
    return CS_SAID(
        words, text,
        {"design", is_named ? pair->letters[1] : name_of(words, comparison, pair->rival)},
        {"name", cs_service_label(words, pair->difference->subject)},
        {"span", cs_say_apart(words->arena, pair->services[0]->downtime_us.value,
                              pair->services[1]->downtime_us.value)});
}

/* The difference with its confidence interval. */
static const char *say_effect(const struct cs_document *words, const struct cs_pair *pair)
{
    const struct cs_estimate *change = &pair->difference->less_us[pair->rival];
    const struct cs_said said = cs_say_saving(words->arena, pair->services, change);
    bool spans_zero = change->low <= 0 && change->high >= 0;
    enum cs_fixed_text text = spans_zero          ? CS_T_FRONT_EFFECT_NONE
                              : change->value < 0 ? CS_T_FRONT_EFFECT_LESS
                                                  : CS_T_FRONT_EFFECT_MORE;
    return CS_SAID(words, text, {"name", cs_service_label(words, pair->difference->subject)},
                   {"letter", pair->letters[1]}, {"span", said.value}, {"low", said.low},
                   {"high", said.high}, {"level", cs_say_level(words, pair->designs[0])});
}

static const char *say_chance(const struct cs_document *words,
                              const struct cs_comparison_summary *summary)
{
    const struct cs_close_call *close = &summary->close;
    if (close->lower != NULL) {
        return CS_SAID(words, CS_T_SIZE_TOO_CLOSE_LOWER, {"letter", close->lower});
    }
    const struct cs_sizing_service *own = summary->pair.services[summary->best != 0];
    if (!cs_is_significant(summary->pair.means) || own->sensitivity.cases == NULL) {
        return NULL;
    }
    return CS_SAID(words, CS_T_FRONT_LEAST_IN,
                   {"letter", cs_design_letter(words->arena, summary->best)},
                   {"cases", cs_say_cases(words, summary->chances[summary->best])});
}

static bool is_uncertain(const struct cs_sizing *design, const char *subject)
{
    const struct cs_sizing_service *service = cs_sizing_subject(design, subject);
    return service != NULL && service->target.result == CS_TARGET_UNCERTAIN;
}

static struct cs_sizing_verdict find_verdict(const struct cs_document *words,
                                             const struct cs_comparison_summary *summary,
                                             size_t only)
{
    const struct cs_pair *pair = &summary->pair;
    const struct cs_sizing_comparison *comparison = pair->comparison;
    const struct cs_sizing_difference *asked = cs_verdicts_difference(comparison);
    const bool is_tie = pair->means == CS_MEANS_UNCLEAR || pair->means == CS_MEANS_HARDLY;
    const struct cs_close_call *close = &summary->close;
    const char *difference = say_difference(words, pair, !close->has_third && only == pair->rival);
    const bool is_significant = cs_is_significant(pair->means);
    const bool has_other_headline = close->has_third || only != SIZE_MAX;
    const bool is_negligible = pair->means == CS_MEANS_HARDLY && !has_other_headline &&
                               pair->services[0]->downtime_us.value !=
                                   pair->services[1]->downtime_us.value;
    const char *sentences[] = {
        say_target_won(words, summary, 0),
        say_target_won(words, summary, 1),
        has_other_headline && is_significant ? difference : NULL,
        is_significant  ? cs_say_main_difference(words, &summary->causes)
        : is_negligible ? say_effect(words, pair)
                        : summary->conclusion,
        is_significant ? cs_say_compared_instead(words->arena, words->cover->language, comparison)
                       : NULL,
        asked != pair->difference && only == SIZE_MAX &&
                !cs_is_significant(cs_sizing_means_of(comparison, asked, pair->rival))
            ? CS_SAID(words, CS_T_FRONT_NO_DIFFERENCE,
                      {"name", cs_service_label(words, asked->subject)})
            : NULL,
        say_chance(words, summary),
        is_tie && only == SIZE_MAX && !cs_has_planned(comparison->designs, comparison->n_designs)
            ? cs_doc_fixed(words, CS_T_SIZE_FIRST_UNPLANNED)
            : NULL};
    struct cs_sizing_verdict verdict = {.headline = difference, .ink = CS_INK_BOLD};
    if (close->has_third) {
        verdict.headline = CS_SAID(words, CS_T_SIZE_TOO_CLOSE_FOR, {"one", close->letters[0]},
                                   {"other", close->letters[1]},
                                   {"name", cs_service_label(words, pair->difference->subject)});
    } else if (only != SIZE_MAX) {
        verdict.headline = CS_SAID(
            words,
            is_uncertain(comparison->designs[only], pair->difference->subject)
                ? CS_T_FRONT_ONLY_MEETS_IF
                : CS_T_FRONT_ONLY_MEETS,
            {"design", name_of(words, comparison, only)});
    }
    for (size_t i = 0; i < CS_LEN(sentences); i++) {
        verdict.sentence = cs_join(words, verdict.sentence, " ", sentences[i]);
    }
    return verdict;
}

/* ---- Recommendations ---- */

/* The services for which the design `side` (0: A) is significantly better; NULL: none. */
static const char *say_advantages(const struct cs_document *words, const struct cs_pair *pair,
                                  int side)
{
    const struct cs_service_rows all = cs_pair_all_services(words, pair);
    struct cs_short_list names = {0};
    for (size_t i = 0; i < all.count; i++) {
        if (all.list[i].means == (side == 0 ? CS_MEANS_MORE : CS_MEANS_LESS)) {
            const struct cs_sizing_service *const *services = all.list[i].services;
            const char *span = cs_say_apart(words->arena, services[0]->downtime_us.value,
                                            services[1]->downtime_us.value);
            cs_short_list_add(words, &names,
                              CS_SAID(words, CS_T_FRONT_BY_SPAN, {"span", span},
                                      {"name", cs_service_label(words, services[0]->subject)}));
        }
    }
    return names.count == 0 ? NULL
                            : CS_SAID(words, CS_T_FRONT_BETTER_FOR, {"letter", pair->letters[side]},
                                      {"names", cs_short_list_text(words, &names)});
}

/* An amount without a currency has that of the other. */
static bool have_one_currency(const char *one, const char *other)
{
    return one == NULL || other == NULL || one[0] == '\0' || other[0] == '\0' ||
           cs_same_name(one, other);
}

/* Whatever the missing prices are. */
static bool costs_less(const struct cs_sizing_comparison *comparison, size_t one, size_t other)
{
    if (comparison->extras == NULL) {
        const struct cs_price *added = comparison->prices;
        return added != NULL && added[one].unpriced == 0 && added[one].cents < added[other].cents;
    }
    const struct cs_price *own = &comparison->extras[one].price;
    const struct cs_price *rival = &comparison->extras[other].price;
    return own->unpriced == 0 && own->cents < rival->cents + rival->unpriced &&
           have_one_currency(own->currency, rival->currency);
}

/* The cheapest design that has the targets of `choice` and none below `standing`; else `choice`. If
 * they may be uncertain, it is enough to gain the same targets over A. */
static size_t find_cheapest(const struct cs_document *words,
                            const struct cs_sizing_comparison *comparison, size_t choice,
                            enum cs_sizing_standing standing)
{
    for (size_t i = 0; choice != SIZE_MAX && i < comparison->n_designs; i++) {
        const bool gains_as_much = standing == CS_STANDING_MET_UNCERTAIN &&
                                   cs_design_wins(comparison, i, 0, CS_SIZING_AVAILABILITY) &&
                                   !cs_design_wins(comparison, choice, i, CS_SIZING_AVAILABILITY);
        if (costs_less(comparison, i, choice) &&
            (gains_as_much || cs_meets_all_targets(comparison->designs[i], standing)) &&
            cs_have_same_targets(words, comparison->designs[i], comparison->designs[choice])) {
            choice = i;
        }
    }
    return choice;
}

static bool costs_least(const struct cs_sizing_comparison *comparison, size_t design)
{
    bool does = true;
    for (size_t other = 0; does && other < comparison->n_designs; other++) {
        does = other == design || costs_less(comparison, design, other);
    }
    return does;
}

/* Which of the pair costs less; NULL: neither is known to. */
static const char *say_cheaper_side(const struct cs_document *words, const struct cs_pair *pair)
{
    const bool is_rival = costs_less(pair->comparison, pair->rival, 0);
    return is_rival || costs_less(pair->comparison, 0, pair->rival)
               ? CS_SAID(words, CS_T_FRONT_COSTS_LESS, {"letter", pair->letters[is_rival]},
                         {"other", pair->letters[!is_rival]})
               : NULL;
}

static const char *say_cheaper(const struct cs_document *words,
                               const struct cs_sizing_comparison *comparison, size_t choice)
{
    const size_t cheaper = find_cheapest(words, comparison, choice, CS_STANDING_MET_UNCERTAIN);
    return CS_SAID(words,
                   cheaper != choice                 ? CS_T_FRONT_CHEAPER_IF
                   : costs_least(comparison, choice) ? CS_T_FRONT_COSTS_LEAST
                                                     : CS_T_SIZE_NOT_BY_PRICE,
                   {"letter", cs_design_letter(words->arena, cheaper)});
}

static struct cs_sizing_recommendation choose(const struct cs_document *words,
                                              const struct cs_comparison_summary *summary,
                                              bool by_targets)
{
    const struct cs_pair *pair = &summary->pair;
    const char *name = cs_service_label(words, pair->difference->subject);
    const char *advantages[2] = {say_advantages(words, pair, 0), say_advantages(words, pair, 1)};
    const struct cs_close_call *close = &summary->close;
    if (close->is_close) {
        return (struct cs_sizing_recommendation){
            CS_SAID(words, CS_T_SIZE_TOO_CLOSE, {"one", close->letters[0]},
                    {"other", close->letters[1]}),
            say_effect(words, pair),
            cs_join(
                words,
                CS_SAID(words,
                        close->lower != NULL ? CS_T_SIZE_TOO_CLOSE_YEARS : CS_T_SIZE_TOO_CLOSE_NOTE,
                        {"name", name}),
                " ", close->has_third ? NULL : say_cheaper_side(words, pair))};
    }
    if (summary->choice == SIZE_MAX) {
        const char *note = cs_join(words, say_cheaper_side(words, pair), " ",
                                   cs_join(words, advantages[0], " ", advantages[1]));
        return (struct cs_sizing_recommendation){
            CS_SAID(words, by_targets ? CS_T_FRONT_CHOOSE_BY_TARGETS : CS_T_FRONT_CHOOSE_BY_COST,
                    {"name", name}),
            say_effect(words, pair), note == NULL ? "" : note};
    }
    const char *costs = say_cheaper(words, pair->comparison, summary->choice);
    const char *misses = cs_say_misses(words, pair->comparison->designs[summary->choice]);
    bool is_in_pair = summary->choice == 0 || summary->choice == pair->rival;
    const char *against = advantages[summary->choice == 0];
    const char *letter = cs_design_letter(words->arena, summary->choice);
    if (!is_in_pair || (against == NULL && !cs_is_significant(pair->means))) {
        return (struct cs_sizing_recommendation){
            CS_SAID(words, CS_T_FRONT_CHOOSE, {"letter", letter}), summary->verdict.headline,
            cs_join(words, misses, " ", costs)};
    }
    return (struct cs_sizing_recommendation){
        CS_SAID(words, against == NULL || by_targets ? CS_T_FRONT_CHOOSE : CS_T_FRONT_CHOOSE_IF,
                {"letter", letter}, {"name", name}),
        say_effect(words, pair), cs_join(words, misses, " ", cs_join(words, against, " ", costs))};
}

/* The note, and what the first designs with a price cost and save. */
static const char *add_prices(const struct cs_document *words,
                              const struct cs_comparison_summary *summary, const char *note)
{
    enum { MOST = 3 };
    const struct cs_price *prices = summary->comparison->prices;
    size_t told = 0;
    for (size_t i = 0; prices != NULL && i < summary->n_designs && told < MOST; i++) {
        const struct cs_design_row *row = &summary->designs[i];
        if (prices[row->design].text == NULL) {
            continue;
        }
        const char *price = CS_SAID(
            words, row->means == CS_MEANS_LESS ? CS_T_SIZE_PRICE_SAVES : CS_T_SIZE_PRICE_ONLY,
            {"letter", cs_design_letter(words->arena, row->design)},
            {"price", prices[row->design].text},
            {"name", cs_service_label(words, row->service->subject)},
            {"span", row->means != CS_MEANS_LESS
                         ? ""
                         : cs_say_apart(words->arena, summary->pair.services[0]->downtime_us.value,
                                        row->service->downtime_us.value)});
        note = note[0] == '\0' ? price : cs_join(words, note, " ", price);
        told++;
    }
    return note;
}

static void recommend(const struct cs_document *words, struct cs_comparison_summary *summary,
                      bool by_targets)
{
    const struct cs_pair *pair = &summary->pair;
    bool is_reversed = summary->close.dependency.guess != NULL;
    const struct cs_dependency *dependency = is_reversed ? &summary->close.dependency
                                                         : &summary->dependencies[0];
    const char *const *letters = is_reversed ? summary->close.letters : pair->letters;
    struct cs_sizing_recommendation *list = summary->recommendations;
    list[summary->n_recommendations++] = choose(words, summary, by_targets);
    const size_t cheapest = find_cheapest(words, pair->comparison, summary->choice,
                                          CS_STANDING_MET);
    const bool by_price = cheapest != summary->choice;
    if (by_price) {
        summary->choice = cheapest;
        list[0].title = CS_SAID(words, CS_T_FRONT_CHOOSE,
                                {"letter", cs_design_letter(words->arena, cheapest)});
        list[0].note = cs_doc_fixed(words, CS_T_FRONT_CHEAPER);
    }
    list[0].note = add_prices(words, summary, list[0].note);
    bool is_about_pair = !by_price && !summary->close.is_close &&
                         (summary->choice == SIZE_MAX ||
                          (cs_is_significant(pair->means) &&
                           (summary->choice == 0 || summary->choice == pair->rival)));
    if (is_reversed || (is_about_pair && summary->n_dependencies > 0 && dependency->matters)) {
        list[summary->n_recommendations++] = (struct cs_sizing_recommendation){
            CS_SAID(words, CS_T_FRONT_FIND_OUT, {"number", dependency->number}),
            CS_SAID(words, CS_T_SIZE_AT_ENDS_AGAINST, {"letter", letters[1]}, {"first", letters[0]},
                    {"best", dependency->cases[0].value}, {"low", dependency->cases[0].difference},
                    {"worst", dependency->cases[2].value},
                    {"high", dependency->cases[2].difference}),
            cs_doc_fixed(words, cs_way_to_measure(dependency->guess))};
    }
}

void cs_judge_comparison(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    const struct cs_pair *pair = &summary->pair;

    size_t best = pair->means == CS_MEANS_LESS ? pair->rival : 0;
    const struct leaders leaders = rank_by_targets(pair->comparison, best);
    const size_t only = leaders.only;
    /* A limit for outages is met or missed whatever the failure rates are. */
    bool by_downtime = only == SIZE_MAX ||
                       (only == best &&
                        cs_target_standing(pair->services[best != 0], CS_SIZING_AVAILABILITY) ==
                            CS_STANDING_MET_UNCERTAIN);
    cs_find_chances(words, summary, best, by_downtime && cs_is_significant(pair->means));
    if (!summary->close.is_close && pair->means != CS_MEANS_UNKNOWN) {
        summary->choice = leaders.has_best && cs_is_significant(pair->means) ? best : only;
    }
    summary->verdict = find_verdict(words, summary, only);
    if (summary->pair.means != CS_MEANS_UNKNOWN) {
        recommend(words, summary, leaders.count < pair->comparison->n_designs);
    }
}
