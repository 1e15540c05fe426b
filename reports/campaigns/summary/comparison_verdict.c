/* The verdict on a comparison and the choice of campaign/choice.h, in words. */
#include "language/english/assessment.h"
#include "language/english/campaigns.h"
#include "language/english/front.h"
#include "reports/campaigns/summary/ranges.h"
#include "reports/campaigns/verdicts.h"
#include "study/architectures/result.h"

enum { TITLE = 40 }; /* columns of a design's title in a headline */

/* "Design B (two nodes)"; only the letter if the title is long: a table has it. */
static const char *name_of(const struct cs_document *words,
                           const struct cs_campaign_comparison *comparison, size_t design)
{
    const char *title = cs_design_title(comparison, design);
    return CS_SAID(words,
                   cs_paper_columns(title) <= TITLE ? CS_T_FRONT_DESIGN_IS : CS_T_FRONT_DESIGN,
                   {"letter", cs_design_letter(words->arena, design)}, {"name", title});
}

/* The first target that the design `side` of the pair (0: A) meets and the other misses; NULL. */
static const char *say_target_won(const struct cs_document *words,
                                  const struct cs_comparison_summary *summary, int side)
{
    for (size_t i = 0; i < summary->targets.count; i++) {
        const struct cs_target_row *row = &summary->targets.list[i];
        if (cs_wins_target(row->services[side], row->services[!side], row->kind)) {
            return CS_SAID(words,
                           cs_is_met(row->limit_verdicts[side]) ? CS_T_FRONT_TARGET_WON
                                                                : CS_T_FRONT_TARGET_WON_ALONE,
                           {"letter", summary->pair.letters[side]},
                           {"other", summary->pair.letters[!side]}, {"name", row->name},
                           {"target", row->target},
                           {"condition", row->limit_verdicts[side] == CS_AVAILABILITY_MET_UNCERTAIN
                                             ? cs_doc_fixed(words, CS_T_ASSESS_AS_ASSUMED)
                                             : ""});
        }
    }
    return nullptr;
}

/* ---- The verdict ---- */

/* Always of the other design against A, as the tables are. `is_named`: the headline has its title.
 */
static const char *say_difference(const struct cs_document *words, const struct cs_pair *pair,
                                  bool is_named)
{
    const struct cs_campaign_comparison *comparison = pair->comparison;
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
    const struct cs_design_choice *choice = &summary->choice;
    if (choice->close.is_close && choice->close.guess == nullptr) {
        return CS_SAID(words, CS_T_SIZE_TOO_CLOSE_LOWER,
                       {"letter", cs_design_letter(words->arena, choice->close.lower)});
    }
    const struct cs_campaign_service *own = summary->pair.services[choice->best != 0];
    if (!cs_is_significant(choice->means) || own->sensitivity.cases == nullptr) {
        return nullptr;
    }
    return CS_SAID(words, CS_T_FRONT_LEAST_IN,
                   {"letter", cs_design_letter(words->arena, choice->best)},
                   {"cases", cs_say_cases(words, choice->chances[choice->best])});
}

static const char *say_close(const struct cs_document *words, enum cs_fixed_text text,
                             const struct cs_comparison_summary *summary)
{
    const size_t *designs = summary->choice.close.designs;
    return CS_SAID(words, text, {"one", cs_design_letter(words->arena, designs[0])},
                   {"other", cs_design_letter(words->arena, designs[1])}, {"name", summary->name});
}

static bool is_uncertain(const struct cs_campaign_result *design, const char *subject)
{
    const struct cs_campaign_service *service = cs_campaign_result_subject(design, subject);
    return service != nullptr && service->target.is_uncertain;
}

static struct cs_campaign_verdict find_verdict(const struct cs_document *words,
                                               const struct cs_comparison_summary *summary)
{
    const size_t only = summary->choice.only;
    const struct cs_pair *pair = &summary->pair;
    const struct cs_campaign_comparison *comparison = pair->comparison;
    const struct cs_campaign_difference *asked = cs_asked_difference(comparison);
    const bool is_tie = pair->means == CS_MEANS_UNCLEAR || pair->means == CS_MEANS_HARDLY;
    const struct cs_close_call *close = &summary->choice.close;
    const char *difference = say_difference(words, pair, !close->has_third && only == pair->rival);
    const bool is_significant = cs_is_significant(pair->means);
    const bool has_other_headline = close->has_third || only != CS_NO_DESIGN;
    const bool is_negligible = pair->means == CS_MEANS_HARDLY && !has_other_headline &&
                               pair->services[0]->downtime_us.value !=
                                   pair->services[1]->downtime_us.value;
    const char *sentences[] = {
        say_target_won(words, summary, 0),
        say_target_won(words, summary, 1),
        has_other_headline && is_significant ? difference : nullptr,
        is_significant  ? cs_say_main_difference(words, &summary->causes)
        : is_negligible ? say_effect(words, pair)
                        : summary->conclusion,
        is_significant ? cs_say_compared_instead(words->arena, words->cover->language, comparison)
                       : nullptr,
        asked != pair->difference && only == CS_NO_DESIGN &&
                !cs_is_significant(cs_campaign_means_of(comparison, asked, pair->rival))
            ? CS_SAID(words, CS_T_FRONT_NO_DIFFERENCE,
                      {"name", cs_service_label(words, asked->subject)})
            : nullptr,
        say_chance(words, summary),
        is_tie && only == CS_NO_DESIGN &&
                !cs_has_planned(comparison->designs, comparison->n_designs)
            ? cs_doc_fixed(words, CS_T_SIZE_FIRST_UNPLANNED)
            : nullptr};
    struct cs_campaign_verdict verdict = {.headline = difference, .ink = CS_INK_BOLD};
    if (close->has_third) {
        verdict.headline = say_close(words, CS_T_SIZE_TOO_CLOSE_FOR, summary);
    } else if (only != CS_NO_DESIGN) {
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
            const struct cs_campaign_service *const *services = all.list[i].services;
            const char *span = cs_say_apart(words->arena, services[0]->downtime_us.value,
                                            services[1]->downtime_us.value);
            cs_short_list_add(words, &names,
                              CS_SAID(words, CS_T_FRONT_BY_SPAN, {"span", span},
                                      {"name", cs_service_label(words, services[0]->subject)}));
        }
    }
    return names.count == 0 ? nullptr
                            : CS_SAID(words, CS_T_FRONT_BETTER_FOR, {"letter", pair->letters[side]},
                                      {"names", cs_short_list_text(words, &names)});
}

/* Which of the pair costs less; NULL: neither is known to. */
static const char *say_cheaper_side(const struct cs_document *words, const struct cs_pair *pair)
{
    const bool is_rival = cs_costs_less(pair->comparison, pair->rival, 0);
    return is_rival || cs_costs_less(pair->comparison, 0, pair->rival)
               ? CS_SAID(words, CS_T_FRONT_COSTS_LESS, {"letter", pair->letters[is_rival]},
                         {"other", pair->letters[!is_rival]})
               : nullptr;
}

static const char *say_cheaper(const struct cs_document *words,
                               const struct cs_comparison_summary *summary)
{
    const size_t leader = summary->choice.leader, cheaper = summary->choice.cheapest_as_assumed;
    return CS_SAID(words,
                   cheaper != leader                             ? CS_T_FRONT_CHEAPER_IF
                   : cs_costs_least(summary->comparison, leader) ? CS_T_FRONT_COSTS_LEAST
                                                                 : CS_T_SIZE_NOT_BY_PRICE,
                   {"letter", cs_design_letter(words->arena, cheaper)});
}

/* It is about the leader: the price may yet decide for another design. */
static struct cs_campaign_recommendation say_leader(const struct cs_document *words,
                                                    const struct cs_comparison_summary *summary)
{
    const struct cs_pair *pair = &summary->pair;
    const char *name = summary->name;
    const char *advantages[2] = {say_advantages(words, pair, 0), say_advantages(words, pair, 1)};
    const struct cs_close_call *close = &summary->choice.close;
    const size_t leader = summary->choice.leader;
    const bool by_targets = summary->choice.by_targets;
    if (close->is_close) {
        return (struct cs_campaign_recommendation){
            say_close(words, CS_T_SIZE_TOO_CLOSE, summary), say_effect(words, pair),
            cs_join(words,
                    say_close(words,
                              close->guess == nullptr ? CS_T_SIZE_TOO_CLOSE_YEARS
                                                      : CS_T_SIZE_TOO_CLOSE_NOTE,
                              summary),
                    " ", close->has_third ? nullptr : say_cheaper_side(words, pair))};
    }
    if (leader == CS_NO_DESIGN) {
        const char *note = cs_join(words, say_cheaper_side(words, pair), " ",
                                   cs_join(words, advantages[0], " ", advantages[1]));
        return (struct cs_campaign_recommendation){
            CS_SAID(words, by_targets ? CS_T_FRONT_CHOOSE_BY_TARGETS : CS_T_FRONT_CHOOSE_BY_COST,
                    {"name", name}),
            say_effect(words, pair), note == nullptr ? "" : note};
    }
    const char *costs = say_cheaper(words, summary);
    const char *misses = cs_say_misses(words, pair->comparison->designs[leader]);
    bool is_in_pair = leader == 0 || leader == pair->rival;
    const char *against = advantages[leader == 0];
    const char *letter = cs_design_letter(words->arena, leader);
    if (!is_in_pair || (against == nullptr && !cs_is_significant(pair->means))) {
        return (struct cs_campaign_recommendation){
            CS_SAID(words, CS_T_FRONT_CHOOSE, {"letter", letter}), summary->verdict.headline,
            cs_join(words, misses, " ", costs)};
    }
    return (struct cs_campaign_recommendation){
        CS_SAID(words, against == nullptr || by_targets ? CS_T_FRONT_CHOOSE : CS_T_FRONT_CHOOSE_IF,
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
    for (size_t i = 0; prices != nullptr && i < summary->n_designs && told < MOST; i++) {
        const struct cs_design_row *row = &summary->designs[i];
        if (prices[row->design].text == nullptr) {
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

static void recommend(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    const struct cs_pair *pair = &summary->pair;
    const struct cs_design_choice *choice = &summary->choice;
    const bool is_reversed = choice->close.guess != nullptr;
    const struct cs_dependency *dependency = is_reversed ? &summary->reversal
                                                         : &summary->dependencies[0];
    const char *const letters[2] = {
        cs_design_letter(words->arena, is_reversed ? choice->close.designs[0] : 0),
        cs_design_letter(words->arena, is_reversed ? choice->close.designs[1] : pair->rival)};
    struct cs_campaign_recommendation *list = summary->recommendations;
    list[summary->n_recommendations++] = say_leader(words, summary);
    const bool by_price = choice->chosen != choice->leader;
    if (by_price) {
        list[0].title = CS_SAID(words, CS_T_FRONT_CHOOSE,
                                {"letter", cs_design_letter(words->arena, choice->chosen)});
        list[0].note = cs_doc_fixed(words, CS_T_FRONT_CHEAPER);
    }
    list[0].note = add_prices(words, summary, list[0].note);
    bool is_about_pair = !by_price && !choice->close.is_close &&
                         (choice->chosen == CS_NO_DESIGN ||
                          (cs_is_significant(pair->means) &&
                           (choice->chosen == 0 || choice->chosen == pair->rival)));
    if (is_reversed || (is_about_pair && summary->n_dependencies > 0 && dependency->matters)) {
        list[summary->n_recommendations++] = (struct cs_campaign_recommendation){
            CS_SAID(words, CS_T_FRONT_FIND_OUT, {"number", dependency->number}),
            CS_SAID(words, CS_T_SIZE_AT_ENDS_AGAINST, {"letter", letters[1]}, {"first", letters[0]},
                    {"best", dependency->cases[0].value}, {"low", dependency->cases[0].difference},
                    {"worst", dependency->cases[2].value},
                    {"high", dependency->cases[2].difference}),
            cs_doc_fixed(words, cs_architecture_to_measure(dependency->guess))};
    }
}

void cs_word_comparison(const struct cs_document *words, struct cs_comparison_summary *summary)
{
    summary->verdict = find_verdict(words, summary);
    if (summary->pair.means != CS_MEANS_UNKNOWN) {
        recommend(words, summary);
    }
}
