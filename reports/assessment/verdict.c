/* The headline of an assessment, and the sentences below it. */
#include <math.h>

#include "language/english/architectures.h"
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "language/english/review.h"
#include "reports/assessment/summary.h"
#include "reports/run/review.h"
#include "study/architectures/result.h"

static bool has_better_architecture(const struct cs_assessment *assessment)
{
    return assessment->architecture != nullptr &&
           assessment->architecture->reason == CS_OTHER_MEETS_MORE;
}

/* What keeps a target out of reach, if the budget doesn't. */
static enum cs_fixed_text limit_of(const struct cs_assessment *assessment)
{
    return assessment->unlimited.combination != nullptr ? CS_T_ASSESS_OUT_OF_PRICED
           : assessment->n_not_tried > 0 && !has_better_architecture(assessment)
               ? CS_T_ASSESS_OUT_OF_TRIED
               : CS_T_ASSESS_OUT_OF_REACH;
}

/* A fixed text with all that a verdict may say. */
static const char *say(const struct cs_assessment_summary *summary, enum cs_fixed_text text,
                       const struct cs_limit_row *row, size_t count)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const char *exception = cs_say_exception(words, row, CS_AFTER);
    const char *beyond = cs_is_short_of_money(assessment)
                             ? CS_SAID(words, CS_T_ASSESS_OUT_OF_BUDGET,
                                       {"budget", cs_say_amount(words, assessment->budget)})
                             : cs_doc_fixed(words, limit_of(assessment));
    if (has_better_architecture(assessment)) {
        beyond = CS_SAID(words, CS_T_ARCHITECTURES_OUT_OF_REACH, {"text", beyond});
    }
    const size_t limit = (size_t)(row->target_limit - assessment->target_limits);
    return cs_doc_sentence(
        words,
        CS_SAID(
            words, text, {"why", row->limit_verdicts[CS_BEFORE]->all.open_size},
            {"name", row->in_text}, {"from", row->values[CS_BEFORE]}, {"to", row->values[CS_AFTER]},
            {"before", cs_say_cases(words, fmax(assessment->before.chances.each[limit], 0.0))},
            {"cases", cs_say_cases(words, fmax(assessment->after.chances.each[limit], 0.0))},
            {"target", cs_say_target_limit(words, row->target_limit)},
            {"count", cs_doc_number(words, count)},
            {"total", cs_doc_number(words, cs_count_targets(assessment))},
            {"exception", exception == nullptr ? "" : exception}, {"beyond", beyond},
            {"condition",
             cs_is_met_uncertainly(assessment) ? cs_doc_fixed(words, CS_T_ASSESS_AS_ASSUMED) : ""},
            {"changes", cs_say_changes(summary, assessment->after.combination)}));
}

/* The most important target that the design as it is misses; else one that is undecided; else the
 * first. */
static const struct cs_limit_row *lead_of(const struct cs_limit_rows *rows)
{
    static const enum cs_target_result order[] = {CS_TARGET_MISSED, CS_TARGET_UNDECIDED,
                                                  CS_TARGET_MET};
    for (size_t i = 0; i < CS_LEN(order); i++) {
        for (size_t k = 0; k < rows->count; k++) {
            if (rows->list[k].limit_verdicts[CS_BEFORE]->result == order[i]) {
                return &rows->list[k];
            }
        }
    }
    return rows->list;
}

static size_t count_unlikely(const struct cs_limit_rows *rows, int side)
{
    size_t count = 0;
    for (size_t i = 0; i < rows->count; i++) {
        count += cs_is_probably_missed(rows->list[i].limit_verdicts[side]);
    }
    return count;
}

const struct cs_limit_row *cs_unlikely_row(const struct cs_limit_rows *rows)
{
    for (int side = CS_AFTER; side >= CS_BEFORE; side--) {
        for (size_t i = 0; i < rows->count; i++) {
            if (cs_is_probably_missed(rows->list[i].limit_verdicts[side])) {
                return &rows->list[i];
            }
        }
    }
    return nullptr;
}

static const char *say_state(const struct cs_assessment_summary *summary,
                             const struct cs_limit_row *lead)
{
    const struct cs_assessment *assessment = summary->assessment;
    enum cs_target_result result = lead->limit_verdicts[CS_BEFORE]->result;
    size_t met = cs_count_target_limits(assessment, assessment->before.combination, CS_TARGET_MET);
    size_t missed = cs_count_target_limits(assessment, assessment->before.combination,
                                           CS_TARGET_MISSED);
    if (missed > 0 && assessment->n_target_limits > 1) {
        const size_t unlikely = count_unlikely(&summary->target_limits, CS_BEFORE);
        const char *text = say(summary,
                               missed == cs_count_targets(assessment) ? CS_T_ASSESS_MISSES_ALL
                                                                      : CS_T_ASSESS_MISSES_SOME,
                               lead, missed);
        return unlikely == 0 ? text
                             : CS_SAID(summary->words, CS_T_ASSESS_AND_UNLIKELY, {"text", text},
                                       {"count", cs_doc_number(summary->words, unlikely)});
    }
    const struct cs_limit_row *unlikely = cs_unlikely_row(&summary->target_limits);
    if (result == CS_TARGET_MET && count_unlikely(&summary->target_limits, CS_BEFORE) > 0) {
        return say(summary, CS_T_ASSESS_UNLIKELY, unlikely, 0);
    }
    enum cs_fixed_text text = result == CS_TARGET_MISSED           ? CS_T_ASSESS_MISSES
                              : result == CS_TARGET_UNDECIDED      ? CS_T_ASSESS_CLOSE
                              : met == 0                           ? CS_T_ASSESS_MEETS_UNTESTED
                              : met < cs_count_targets(assessment) ? CS_T_ASSESS_MEETS_SOME
                              : met == 1                           ? CS_T_ASSESS_MEETS_ONE
                                                                   : CS_T_ASSESS_MEETS_ALL;
    if (lead->limit_verdicts[CS_BEFORE]->all.open_size != nullptr) {
        return say(summary, CS_T_ASSESS_OPEN_SIZE, lead, met);
    }
    return say(summary, cs_is_loss_unknown(lead, CS_BEFORE) ? CS_T_ASSESS_UNKNOWN : text, lead,
               met);
}

/* Of the only target, which stays missed. */
static const char *say_one_beyond(const struct cs_assessment_summary *summary)
{
    const struct cs_limit_row *row = summary->target_limits.list;
    bool has_steps = summary->assessment->n_steps > 0;
    const char *exception = cs_say_exception(summary->words, row, CS_AFTER);
    const bool is_news = !cs_same_text(exception, cs_say_exception(summary->words, row, CS_BEFORE));
    if (exception != nullptr && (is_news || !has_steps)) {
        return say(summary, has_steps ? CS_T_ASSESS_REACHES_PARTLY : CS_T_ASSESS_IS_MET_PARTLY, row,
                   0);
    }
    bool helps = summary->assessment->after.combination->price.purchases > 0 ||
                 !cs_stays_the_same(summary->assessment, row->target_limit->subject);
    return say(summary, helps ? CS_T_ASSESS_BEYOND_CLOSER : CS_T_ASSESS_BEYOND, row, 0);
}

/* Of several targets, some of which stay missed. */
static const char *say_some_beyond(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_limit_row *first = summary->target_limits.list; /* it stays missed */
    const struct cs_combination *after = assessment->after.combination;
    const size_t met = cs_count_target_limits(assessment, after, CS_TARGET_MET);
    if (assessment->n_steps == 0) {
        return say(summary, CS_T_ASSESS_BEYOND_MANY, first,
                   cs_count_target_limits(assessment, after, CS_TARGET_MISSED));
    }
    const bool meets_more = met > cs_count_target_limits(assessment, assessment->before.combination,
                                                         CS_TARGET_MET);
    return say(summary, meets_more ? CS_T_ASSESS_REACHES_SOME : CS_T_ASSESS_COMES_CLOSER, first,
               cs_count_target_limits(assessment, after, CS_TARGET_MISSED));
}

/* Of the targets beside the row's; NULL: there is nothing to add. */
static const char *say_others(const struct cs_assessment_summary *summary,
                              const struct cs_limit_row *row, bool names_changes)
{
    const struct cs_limit_rows *rows = &summary->target_limits;
    size_t beyond = 0, reached = 0, met = 0;
    for (const struct cs_limit_row *it = rows->list; it < rows->list + rows->count; it++) {
        const struct cs_limit_verdict *after = it->limit_verdicts[CS_AFTER];
        beyond += it != row && (after->result == CS_TARGET_MISSED || cs_is_probably_missed(after));
        met += it != row && cs_is_likely_met(after);
        reached += it != row && cs_is_likely_met(after) &&
                   !cs_is_likely_met(it->limit_verdicts[CS_BEFORE]);
    }
    return beyond > 0 ? say(summary, CS_T_ASSESS_OTHERS_BEYOND, row, beyond)
           : reached > 0 && met + 1 == cs_count_targets(summary->assessment)
               ? say(summary, names_changes ? CS_T_ASSESS_OTHERS_WITH : CS_T_ASSESS_OTHERS_THEN,
                     row, met)
               : nullptr;
}

/* For a target that is probably missed, with or without the changes: its gain and its chances. */
static const char *say_chance(const struct cs_assessment_summary *summary,
                              const struct cs_limit_row *row)
{
    const bool stays = summary->assessment->n_steps == 0 ||
                       cs_stays_the_same(summary->assessment, row->target_limit->subject);
    const bool is_likely = cs_is_likely_met(row->limit_verdicts[CS_AFTER]);
    const char *text = say(
        summary, stays && !is_likely ? CS_T_ASSESS_CHANCE_STAYS : CS_T_ASSESS_CHANCE_GROWS, row, 0);
    text = cs_join(summary->words, text, " ",
                   stays || is_likely ? nullptr : say(summary, CS_T_ASSESS_STILL_UNLIKELY, row, 0));
    return cs_join(summary->words, text, " ", say_others(summary, row, stays && !is_likely));
}

/* What the changes achieve; NULL: there is nothing to add. */
static const char *say_answer(const struct cs_assessment_summary *summary,
                              const struct cs_limit_row *lead)
{
    const struct cs_assessment *assessment = summary->assessment;
    bool is_one = assessment->n_target_limits == 1;
    if (cs_unlikely_row(&summary->target_limits) != nullptr) {
        return say_chance(summary, cs_unlikely_row(&summary->target_limits));
    }
    if (assessment->verdict == CS_ASSESS_OUT_OF_REACH) {
        return is_one ? say_one_beyond(summary) : say_some_beyond(summary);
    }
    if (assessment->n_steps == 0) {
        return nullptr;
    }
    if (assessment->verdict == CS_ASSESS_MET && assessment->steps[0].test != nullptr) {
        return say(summary, CS_T_ASSESS_FOR_TESTS, lead, 0);
    }
    if (assessment->verdict != CS_ASSESS_REACHABLE) {
        return say(summary,
                   assessment->verdict == CS_ASSESS_MET ? CS_T_ASSESS_CORRECT_ANYWAY
                                                        : CS_T_ASSESS_REACHES_MAYBE,
                   lead, 0);
    }
    enum cs_fixed_text text = cs_count_target_limits(assessment, assessment->after.combination,
                                                     CS_TARGET_NONE) +
                                          assessment->n_untested >
                                      0
                                  ? CS_T_ASSESS_REACHES_TESTED
                              : cs_count_target_limits(assessment, assessment->before.combination,
                                                       CS_TARGET_MISSED) ==
                                      assessment->n_target_limits
                                  ? CS_T_ASSESS_REACHES_THEM
                                  : CS_T_ASSESS_REACHES_ALL;
    return say(summary, is_one ? CS_T_ASSESS_REACHES_ONE : text, lead, 0);
}

bool cs_is_met_uncertainly(const struct cs_assessment *assessment)
{
    return (assessment->verdict == CS_ASSESS_MET || assessment->verdict == CS_ASSESS_REACHABLE) &&
           assessment->after.chances.all < CS_NEARLY_ALL;
}

/* What would decide, or that nothing is needed; NULL: the tables say it all. */
static const char *say_outlook(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_document *words = summary->words;
    if (assessment->verdict == CS_ASSESS_UNDECIDED &&
        summary->target_limits.list->limit_verdicts[CS_AFTER]->all.open_size == nullptr &&
        cs_count_target_limits(assessment, assessment->after.combination, CS_TARGET_UNDECIDED) >
            0) {
        return cs_doc_fixed(words, cs_is_loss_unknown(summary->target_limits.list, CS_AFTER)
                                       ? CS_T_ASSESS_NO_BACKUPS
                                       : CS_T_ASSESS_MORE_YEARS);
    }
    const bool needs_nothing = assessment->verdict == CS_ASSESS_MET && assessment->n_steps == 0 &&
                               !cs_is_met_uncertainly(assessment);
    return needs_nothing ? cs_doc_fixed(words, CS_T_ASSESS_NO_NEED) : nullptr;
}

static void select_without_targets(struct cs_assessment_summary *summary)
{
    enum { MOST_NAMED = 2 };
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    bool has_steps = assessment->n_steps > 0;
    const char *after[MOST_NAMED];
    size_t count = 0;
    for (; count < assessment->n_subjects && count < MOST_NAMED; count++) {
        const struct cs_estimate *downtime = &assessment->before.combination->downtimes[count];
        bool is_known = downtime->value > 0 || downtime->known;
        const char *state = CS_SAID(words, is_known ? CS_T_FRONT_DOWN : CS_T_FRONT_UNKNOWN,
                                    {"name", summary->subjects[count].in_text},
                                    {"span", summary->start.figures[count]});
        summary->state = cs_join(words, summary->state, " ", cs_doc_sentence(words, state));
        after[count] = summary->total.figures[count];
    }
    if (has_steps) {
        summary->answer = CS_SAID(
            words, CS_T_ASSESS_REDUCES,
            {"changes", cs_say_changes(summary, assessment->after.combination)},
            {"span", cs_say_series(words, after, count, CS_T_AND_LAST)});
    }
    summary->sentence = cs_doc_fixed(words, assessment->n_untested > 0 ? CS_T_ASSESS_MEETS_UNTESTED
                                            : has_steps ? CS_T_ASSESS_NO_TARGETS
                                                        : CS_T_ASSESS_NO_TARGETS_NO_GAIN);
}

void cs_select_verdict(struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_design_review *review = summary->report->review;
    if (summary->target_limits.count == 0) {
        select_without_targets(summary);
    } else {
        const struct cs_limit_row *lead = lead_of(&summary->target_limits);
        summary->state = say_state(summary, lead);
        summary->answer = say_answer(summary, lead);
        const struct cs_other_architecture *other = summary->assessment->architecture;
        summary->sentence = cs_join(
            words, cs_is_met_uncertainly(summary->assessment) ? summary->robustness : nullptr, " ",
            cs_join(words, say_outlook(summary), " ",
                    cs_leads_with_other(summary->assessment)
                        ? cs_say_other_architecture(words, other)
                        : nullptr));
    }
    for (size_t i = 0; i < summary->assessment->n_untested; i++) {
        summary->sentence = cs_join(
            words, summary->sentence, " ",
            CS_SAID(words, CS_T_FRONT_NO_RESOURCES, {"name", summary->assessment->untested[i]}));
    }
    if (review != nullptr && review->of[CS_PRIORITY_ERROR] > 0) {
        const char *errors = cs_say_counted(words, review->of[CS_PRIORITY_ERROR],
                                            CS_T_REVIEW_ERRORS);
        summary->state = cs_join(words, CS_SAID(words, CS_T_ASSESS_HAS_ERRORS, {"errors", errors}),
                                 " ", summary->state);
    }
    summary->headline = cs_join(words, summary->state, " ", summary->answer);
    summary->sentence = summary->sentence == nullptr ? ""
                                                     : cs_doc_sentence(words, summary->sentence);
}
