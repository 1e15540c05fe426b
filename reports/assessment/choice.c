/* Why an assessment chose its changes, what became of the others, and what more money would buy. */
#include <string.h>

#include "reports/assessment/summary.h"
#include "reports/weak_points/summary.h"

enum { MOST_NAMED = 8, MOST_NOT_TRIED = 2 };

static const char *say_names(const struct cs_document *words, enum cs_fixed_text text,
                             const char *const *names, size_t count)
{
    const struct cs_weak_words weak = {words->arena, words->cover->language};
    return count == 0 ? NULL
                      : CS_SAID(words, text,
                                {"names", cs_weak_join(&weak, names, count, MOST_NAMED, "; ")});
}

/* The purchases without a price that took part and help, each with its id for --price. */
static const char *say_unpriced(const struct cs_assessment_summary *summary,
                                enum cs_fixed_text text)
{
    const struct cs_assessment *assessment = summary->assessment;
    const char **ids = CS_NEW_ARRAY(summary->words->arena, const char *,
                                    assessment->n_upgrades + 1);
    size_t count = 0;
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        const struct cs_upgrade *upgrade = &assessment->upgrades[i];
        ids[count] = cs_say_with(summary->words, upgrade->title, upgrade->id);
        count += upgrade->excluded == NULL && upgrade->price.unpriced > 0 && assessment->helps[i];
    }
    return say_names(summary->words, text, ids, count);
}

/* The search avoids purchases without a price, so it can't tell whether they are cheaper. */
static const char *say_by_price(const struct cs_assessment_summary *summary)
{
    const struct cs_price *price = &summary->assessment->after.combination->price;
    if (price->unpriced > 0) {
        return cs_doc_fixed(summary->words, CS_T_ASSESS_FEWEST_UNPRICED);
    }
    return price->cents == 0 ? NULL : say_unpriced(summary, CS_T_ASSESS_AMONG_PRICED);
}

static const char *say_choice(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_document *words = summary->words;
    const char *why = NULL;
    if (assessment->verdict == CS_ASSESS_REACHABLE &&
        assessment->after.combination->price.purchases > 0) {
        why = assessment->by_price ? say_by_price(summary)
                                   : cs_doc_fixed(words, CS_T_ASSESS_BY_COUNT);
    }
    if (assessment->verdict == CS_ASSESS_OUT_OF_REACH &&
        assessment->unlimited.combination == NULL) {
        why = cs_doc_fixed(words, assessment->n_steps > 0 ? CS_T_ASSESS_ALL_THAT_HELP
                                                          : CS_T_ASSESS_NO_HELP);
    }
    if (assessment->skips_architectures && (assessment->after.combination->price.purchases > 0 ||
                                            assessment->unlimited.combination != NULL)) {
        why = cs_join(words, why, " ", cs_doc_fixed(words, CS_T_WAYS_OTHER_UNTRIED));
    }
    if (assessment->architecture == NULL && assessment->n_architectures > 0) {
        why = cs_join(words, why, " ",
                      cs_say_counted(words, assessment->n_architectures, CS_T_WAYS_OTHER_NONE));
    }
    return cs_join(words, why, " ",
                   assessment->is_cut_short ? cs_doc_fixed(words, CS_T_ASSESS_CUT_SHORT) : NULL);
}

const char *cs_say_why_not(const struct cs_document *words, const char *reason, bool with_hint)
{
    const char *hint = strstr(reason, " (");
    return with_hint || hint == NULL || strstr(hint, "--") == NULL
               ? reason
               : cs_arena_text(words->arena, reason, (size_t)(hint - reason));
}

const char *cs_say_not_tried(const struct cs_assessment_summary *summary, bool with_hints)
{
    const struct cs_document *words = summary->words;
    const struct cs_not_tried *list = summary->untried;
    const size_t count = summary->assessment->verdict == CS_ASSESS_MET ? 0 : summary->n_untried;
    const struct cs_weak_words weak = {words->arena, words->cover->language};
    const char **titles = CS_NEW_ARRAY(words->arena, const char *, count + 1);
    const char *text = NULL;
    for (size_t i = 0; i < count; i++) {
        size_t alike = 0;
        bool is_first = true;
        for (size_t k = 0; k < count; k++) {
            if (strcmp(list[k].reason, list[i].reason) == 0) {
                titles[alike++] = list[k].title;
                is_first = is_first && k >= i;
            }
        }
        if (is_first) {
            text = cs_join(
                words, text, " ",
                CS_SAID(words, CS_T_ASSESS_NOT_TRIED,
                        {"reason", cs_say_why_not(words, list[i].reason, with_hints)},
                        {"names", cs_weak_join(&weak, titles, alike, MOST_NOT_TRIED, "; ")}));
        }
    }
    return text;
}

static void select_others(struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    size_t room = assessment->n_upgrades + assessment->n_not_tried + 1;
    const char **forbidden = CS_NEW_ARRAY(words->arena, const char *, room);
    struct cs_not_tried *untried = CS_NEW_ARRAY(words->arena, struct cs_not_tried, room);
    size_t n_forbidden = 0, n_untried = 0;
    for (size_t i = assessment->n_upgrades; i > 0; i--) { /* the user's are the last */
        const struct cs_upgrade *it = &assessment->upgrades[i - 1];
        if (cs_same_text(it->excluded, "forbidden")) {
            forbidden[n_forbidden++] = it->title;
        } else if (it->excluded != NULL) {
            untried[n_untried++] = (struct cs_not_tried){it->id, it->title, it->excluded};
        }
    }
    for (size_t i = 0; i < assessment->n_not_tried; i++) {
        untried[n_untried++] = assessment->not_tried[i];
    }
    summary->excluded = say_names(words, CS_T_ASSESS_EXCLUDED, forbidden, n_forbidden);
    summary->untried = untried;
    summary->n_untried = n_untried;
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
    return count == 0 ? NULL : cs_weak_join(&weak, titles, count, count, "; ");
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
    return count == 0 ? NULL
                      : CS_SAID(words, CS_T_ASSESS_NUMBERS, {"count", cs_doc_number(words, count)},
                                {"numbers", cs_say_series(words, numbers, count, CS_T_AND_LAST)});
}

static void add_alternative(struct cs_assessment_summary *summary,
                            const struct cs_combination *other)
{
    const struct cs_document *words = summary->words;
    const char *added = other == NULL ? NULL : say_added(summary, other);
    const char *dropped = other == NULL ? NULL : say_dropped(summary, other);
    if (added == NULL && dropped == NULL) {
        return;
    }
    const char *title = summary->assessment->n_steps == 0
                            ? added
                            : CS_SAID(words,
                                      dropped == NULL ? CS_T_ASSESS_ALSO
                                      : added == NULL ? CS_T_ASSESS_WITHOUT
                                                      : CS_T_ASSESS_INSTEAD,
                                      {"names", added}, {"numbers", dropped});
    for (size_t i = 0; i < summary->n_alternatives; i++) {
        if (strcmp(summary->alternatives[i].title, title) == 0) {
            return;
        }
    }
    summary->alternatives[summary->n_alternatives++] = (struct cs_alternative){
        title, cs_say_met(summary, other->standings), cs_say_price(words, &other->price)};
}

/* Those that meet another target, and those for more money. */
static void select_alternatives(struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    summary->alternatives = CS_NEW_ARRAY(summary->words->arena, struct cs_alternative,
                                         assessment->n_goals + 2);
    for (size_t g = 0; assessment->instead != NULL && g < assessment->n_goals; g++) {
        add_alternative(summary, assessment->instead[g]);
    }
    add_alternative(summary, assessment->next.combination);
    add_alternative(summary, assessment->unlimited.combination);
}

bool cs_is_short_of_money(const struct cs_assessment *assessment)
{
    const struct cs_combination *unlimited = assessment->unlimited.combination;
    return unlimited != NULL &&
           (unlimited->price.cents > assessment->budget->cents || assessment->budget->cents == 0);
}

static const char *say_budget(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const char *amount = cs_say_amount(words, assessment->budget);
    if (assessment->unlimited.combination == NULL) {
        return assessment->after.combination->price.purchases == 0
                   ? NULL
                   : CS_SAID(words, CS_T_ASSESS_BUDGET_ENOUGH, {"budget", amount});
    }
    return cs_join(words,
                   cs_is_short_of_money(assessment)
                       ? CS_SAID(words, CS_T_ASSESS_BUDGET_BEST, {"budget", amount})
                       : NULL,
                   " ", say_unpriced(summary, CS_T_ASSESS_BUDGET_UNPRICED));
}

void cs_select_choice(struct cs_assessment_summary *summary)
{
    summary->choice = say_choice(summary);
    summary->budget = summary->assessment->budget == NULL ? NULL : say_budget(summary);
    select_others(summary);
    select_alternatives(summary);
}
