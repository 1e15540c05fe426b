/* Why an assessment chose its changes, what became of the others, and what more money would buy. */
#include <string.h>

#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "reports/assessment/summary.h"
#include "reports/weak_points/summary.h"

enum { MOST_NAMED = 8, MOST_NOT_TRIED = 2 };

static const char *say_names(const struct cs_document *words, enum cs_fixed_text text,
                             const char *const *names, size_t count)
{
    const struct cs_weak_words weak = {words->arena, words->cover->language};
    return count == 0 ? nullptr
                      : CS_SAID(words, text,
                                {"names", cs_weak_join(&weak, names, count, MOST_NAMED, "; ")});
}

/* The purchases without a price that took part and help. Their hint is the id for --price. */
static const char *say_unpriced(const struct cs_assessment_summary *summary,
                                enum cs_fixed_text text, bool with_hints)
{
    const struct cs_assessment *assessment = summary->assessment;
    const char **names = CS_NEW_ARRAY(summary->words->arena, const char *,
                                      assessment->n_upgrades + 1);
    size_t count = 0;
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        const struct cs_upgrade *upgrade = &assessment->upgrades[i];
        names[count] = with_hints ? cs_say_with(summary->words, upgrade->title, upgrade->id)
                                  : upgrade->title;
        count += upgrade->excluded == nullptr && upgrade->price.unpriced > 0 &&
                 assessment->helps[i];
    }
    return say_names(summary->words, text, names, count);
}

/* The search avoids purchases without a price, so it can't tell whether they are cheaper. */
static const char *say_by_price(const struct cs_assessment_summary *summary, bool with_hints)
{
    const struct cs_price *price = &summary->assessment->after.combination->price;
    if (price->unpriced > 0) {
        return cs_doc_fixed(summary->words, CS_T_ASSESS_FEWEST_UNPRICED);
    }
    return summary->assessment->may_cost_less
               ? say_unpriced(summary, CS_T_ASSESS_AMONG_PRICED, with_hints)
               : nullptr;
}

const char *cs_say_choice(const struct cs_assessment_summary *summary, bool with_hints)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_document *words = summary->words;
    const char *why = nullptr;
    if (assessment->verdict == CS_ASSESS_REACHABLE &&
        assessment->after.combination->price.purchases > 0) {
        why = assessment->by_price ? say_by_price(summary, with_hints)
                                   : cs_doc_fixed(words, CS_T_ASSESS_BY_COUNT);
    }
    if (assessment->verdict == CS_ASSESS_OUT_OF_REACH &&
        assessment->unlimited.combination == nullptr) {
        why = cs_doc_fixed(words, assessment->n_steps > 0 ? CS_T_ASSESS_ALL_THAT_HELP
                                                          : CS_T_ASSESS_NO_HELP);
    }
    if (assessment->skips_architectures && (assessment->after.combination->price.purchases > 0 ||
                                            assessment->unlimited.combination != nullptr)) {
        why = cs_join(words, why, " ",
                      cs_say_hinted(words, cs_doc_fixed(words, CS_T_ARCHITECTURES_OTHER_UNTRIED),
                                    with_hints));
    }
    if (assessment->architecture == nullptr && assessment->n_architectures > 0) {
        why = cs_join(
            words, why, " ",
            cs_say_counted(words, assessment->n_architectures, CS_T_ARCHITECTURES_OTHER_NONE));
    }
    return cs_join(words, why, " ",
                   assessment->is_cut_short ? cs_doc_fixed(words, CS_T_ASSESS_CUT_SHORT) : nullptr);
}

const char *cs_say_hinted(const struct cs_document *words, const char *text, bool with_hint)
{
    const char *hint = strstr(text, " (");
    const char *end = strrchr(text, ')');
    if (with_hint || hint == nullptr || end == nullptr || end < hint ||
        strstr(hint, "--") == nullptr) {
        return text;
    }
    return cs_join(words, cs_arena_text(words->arena, text, (size_t)(hint - text)), "", end + 1);
}

const char *cs_say_held_back(const struct cs_assessment_summary *summary)
{
    const struct cs_upgrade *it = summary->assessment->held_back;
    if (it == nullptr) {
        return nullptr;
    }
    const char *warning = it->drawback +
                          (it->lasting_drawback == nullptr ? 0 : strlen(it->lasting_drawback));
    return CS_SAID(summary->words, CS_T_ASSESS_HELD_BACK, {"title", it->title},
                   {"text", warning + strspn(warning, " ")});
}

const char *cs_say_not_tried(const struct cs_assessment_summary *summary, bool with_hints)
{
    const struct cs_document *words = summary->words;
    const size_t count = summary->assessment->verdict == CS_ASSESS_MET ? 0 : summary->n_untried;
    const struct cs_weak_words weak = {words->arena, words->cover->language};
    const char *text = nullptr;
    for (size_t i = 0; i < count; i++) {
        const struct cs_untried *it = &summary->untried[i];
        text = cs_join(
            words, text, " ",
            CS_SAID(words, CS_T_ASSESS_NOT_TRIED,
                    {"reason", cs_say_hinted(words, it->reason, with_hints)},
                    {"names", cs_weak_join(&weak, it->titles, it->count, MOST_NOT_TRIED, "; ")}));
    }
    return text;
}

/* `room` is the number of all remedies. */
static void add_untried(struct cs_assessment_summary *summary, size_t room, const char *title,
                        const char *reason)
{
    struct cs_untried *it = summary->untried;
    while (it->reason != nullptr && strcmp(it->reason, reason) != 0) {
        it++;
    }
    if (it->reason == nullptr) {
        it->reason = reason;
        it->titles = CS_NEW_ARRAY(summary->words->arena, const char *, room);
        summary->n_untried++;
    }
    it->titles[it->count++] = title;
}

static void select_others(struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    size_t room = assessment->n_upgrades + assessment->n_not_tried + 1;
    const char **forbidden = CS_NEW_ARRAY(words->arena, const char *, room);
    size_t n_forbidden = 0;
    summary->untried = CS_NEW_ARRAY(words->arena, struct cs_untried, room);
    for (size_t i = assessment->n_upgrades; i > 0; i--) { /* the user's are the last */
        const struct cs_upgrade *it = &assessment->upgrades[i - 1];
        if (cs_same_text(it->excluded, "forbidden")) {
            forbidden[n_forbidden++] = it->title;
        } else if (it->excluded != nullptr) {
            add_untried(summary, room, it->title, it->excluded);
        }
    }
    for (size_t i = 0; i < assessment->n_not_tried; i++) {
        add_untried(summary, room, assessment->not_tried[i].title, assessment->not_tried[i].reason);
    }
    summary->excluded = say_names(words, CS_T_ASSESS_EXCLUDED, forbidden, n_forbidden);
}

/* ---- Alternatives and the budget ---- */

static const char *say_added(const struct cs_assessment_summary *summary,
                             const struct cs_combination *other)
{
    const struct cs_weak_words weak = {summary->words->arena, summary->words->cover->language};
    const char **titles = CS_NEW_ARRAY(weak.arena, const char *, other->n_upgrades + 1);
    size_t count = 0;
    for (size_t i = 0; i < other->n_upgrades; i++) {
        titles[count] = other->upgrades[i]->title;
        count += !cs_combination_has(summary->assessment->after.combination, other->upgrades[i]);
    }
    return count == 0 ? nullptr : cs_weak_join(&weak, titles, count, count, "; ");
}

/* The steps that it does without, "changes 2 and 3"; NULL: none. */
static const char *say_dropped(const struct cs_assessment_summary *summary,
                               const struct cs_combination *other)
{
    const struct cs_document *words = summary->words;
    const char **numbers = CS_NEW_ARRAY(words->arena, const char *,
                                        summary->assessment->n_steps + 1);
    size_t count = 0;
    for (size_t i = 0; i < summary->assessment->n_steps; i++) {
        const struct cs_upgrade_step *step = &summary->assessment->steps[i];
        bool is_kept = true;
        for (size_t k = 0; k < step->n_upgrades; k++) {
            is_kept = is_kept && cs_combination_has(other, step->upgrades[k]);
        }
        numbers[count] = summary->steps[i].number;
        count += !is_kept;
    }
    return count == 0 ? nullptr
                      : CS_SAID(words, CS_T_ASSESS_NUMBERS, {"count", cs_doc_number(words, count)},
                                {"numbers", cs_say_series(words, numbers, count, CS_T_AND_LAST)});
}

static void add_alternative(struct cs_assessment_summary *summary,
                            const struct cs_combination *other)
{
    const struct cs_document *words = summary->words;
    const char *added = other == nullptr ? nullptr : say_added(summary, other);
    const char *dropped = other == nullptr ? nullptr : say_dropped(summary, other);
    if (added == nullptr && dropped == nullptr) {
        return;
    }
    const char *title = summary->assessment->n_steps == 0
                            ? added
                            : CS_SAID(words,
                                      dropped == nullptr ? CS_T_ASSESS_ALSO
                                      : added == nullptr ? CS_T_ASSESS_WITHOUT
                                                         : CS_T_ASSESS_INSTEAD,
                                      {"names", added}, {"numbers", dropped});
    for (size_t i = 0; i < summary->n_alternatives; i++) {
        if (strcmp(summary->alternatives[i].title, title) == 0) {
            return;
        }
    }
    const char *cost = cs_say_price(words, &other->price);
    const struct cs_price *budget = summary->assessment->budget;
    if (budget != nullptr && other->price.cents > budget->cents) {
        cost = cs_say_with(words, cost, cs_doc_fixed(words, CS_T_ASSESS_OVER_BUDGET));
    }
    summary->alternatives[summary->n_alternatives++] = (struct cs_alternative){
        title, cs_say_met(summary, other->limit_verdicts), cost};
}

/* Those that meet another target, and those that meet more for more money. */
static void select_alternatives(struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    summary->alternatives = CS_NEW_ARRAY(summary->words->arena, struct cs_alternative,
                                         assessment->n_target_limits + 2);
    for (size_t g = 0; assessment->instead != nullptr && g < assessment->n_target_limits; g++) {
        add_alternative(summary, assessment->instead[g]);
    }
    const struct cs_combination *next = assessment->next.combination;
    if (summary->target_limits.count == 0 ||
        (next != nullptr &&
         cs_count_target_limits(assessment, next, CS_TARGET_MET) >
             cs_count_target_limits(assessment, assessment->after.combination, CS_TARGET_MET))) {
        add_alternative(summary, next);
    }
    add_alternative(summary, assessment->unlimited.combination);
}

bool cs_is_short_of_money(const struct cs_assessment *assessment)
{
    const struct cs_combination *unlimited = assessment->unlimited.combination;
    return unlimited != nullptr &&
           (unlimited->price.cents > assessment->budget->cents || assessment->budget->cents == 0);
}

const char *cs_say_budget(const struct cs_assessment_summary *summary, bool with_hints)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    if (assessment->budget == nullptr) {
        return nullptr;
    }
    const char *amount = cs_say_amount(words, assessment->budget);
    if (assessment->unlimited.combination == nullptr) {
        return assessment->after.combination->price.purchases == 0
                   ? nullptr
                   : CS_SAID(words, CS_T_ASSESS_BUDGET_ENOUGH, {"budget", amount});
    }
    return cs_join(words,
                   cs_is_short_of_money(assessment)
                       ? CS_SAID(words, CS_T_ASSESS_BUDGET_BEST, {"budget", amount})
                       : nullptr,
                   " ", say_unpriced(summary, CS_T_ASSESS_BUDGET_UNPRICED, with_hints));
}

void cs_select_choice(struct cs_assessment_summary *summary)
{
    select_others(summary);
    select_alternatives(summary);
}
