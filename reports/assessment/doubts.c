/* Whether the answer of an assessment survives failure rates that are wrong. */
#include <math.h>

#include "reports/assessment/summary.h"

static const char *say_case(const struct cs_document *words, const struct cs_doubt_case *doubt)
{
    bool is_more = doubt->factor > 1;
    return CS_SAID(
        words, is_more ? CS_T_ASSESS_MORE_OFTEN : CS_T_ASSESS_LESS_OFTEN,
        {"title", doubt->title != NULL ? doubt->title : cs_doc_fixed(words, CS_T_ASSESS_ALL_RATES)},
        {"factor",
         cs_arena_printf(words->arena, "%.0f", is_more ? doubt->factor : 1 / doubt->factor)});
}

static bool is_met_as_designed(const struct cs_assessment *assessment,
                               const struct cs_doubt_case *doubt)
{
    bool all = true;
    for (size_t g = 0; g < assessment->n_goals; g++) {
        const struct cs_goal *goal = &assessment->goals[g];
        all = all && (goal->kind != CS_GOAL_AVAILABILITY ||
                      doubt->before_us[goal->subject] <= (double)goal->allowed);
    }
    return all;
}

static bool is_affordable(const struct cs_assessment *assessment,
                          const struct cs_combination *other)
{
    return other != NULL &&
           (assessment->budget == NULL ||
            (other->price.unpriced == 0 && other->price.cents <= assessment->budget->cents));
}

/* Availability needs no change; names the steps that stay for limits on single failures. */
static const char *say_none(const struct cs_assessment_summary *summary,
                            const struct cs_combination *other)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    bool kinds[CS_GOAL_KINDS] = {false};
    const char *numbers = NULL;
    size_t count = 0;
    for (size_t i = 0; i < assessment->n_steps; i++) {
        bool is_kept = other == NULL || cs_combination_has(other, assessment->steps[i].upgrades[0]);
        bool stays = false;
        for (size_t g = 0; is_kept && g < assessment->n_goals; g++) {
            enum cs_goal_kind kind = assessment->goals[g].kind;
            if (kind != CS_GOAL_AVAILABILITY && cs_step_serves(assessment, i, g)) {
                stays = kinds[kind] = true;
            }
        }
        numbers = cs_join(words, numbers, ", ", stays ? summary->steps[i].number : NULL);
        count += stays;
    }
    if (count == 0) {
        return cs_doc_fixed(words, CS_T_ASSESS_NO_CHOICE);
    }
    const char *const limits[] = {cs_doc_fixed(words, CS_T_ASSESS_OUTAGE_LIMITS),
                                  cs_doc_fixed(words, CS_T_ASSESS_LOSS_LIMITS)};
    size_t first = kinds[CS_GOAL_OUTAGE] ? 0 : 1;
    size_t end = kinds[CS_GOAL_DATA_LOSS] ? 2 : 1;
    return CS_SAID(words, CS_T_ASSESS_STAY, {"count", cs_doc_number(words, count)},
                   {"numbers", numbers},
                   {"limits", cs_say_series(words, limits + first, end - first, CS_T_ASSESS_AND)});
}

/* `result` is the worst of the targets for availability, with the steps and the assumed rates. */
static const char *say_choice(const struct cs_assessment_summary *summary,
                              const struct cs_doubt_case *doubt, enum cs_target_result result)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_combination *other = doubt->other_choice;
    if (is_met_as_designed(assessment, doubt)) {
        return say_none(summary, other);
    }
    if (result == CS_TARGET_MISSED && !doubt->meets_availability &&
        !is_affordable(assessment, other)) {
        return cs_doc_fixed(words, CS_T_ASSESS_MISSED_ANYWAY);
    }
    /* The search's rough figures may need no change where those of the row do. */
    if (other == NULL || other->n_upgrades == 0) {
        return cs_doc_fixed(words, doubt->meets_availability ? CS_T_ASSESS_SAME_CHOICE
                                                             : CS_T_ASSESS_NOTHING_MEETS);
    }
    const char *changes = cs_say_difference(summary, other);
    return assessment->budget != NULL && other->price.cents > assessment->budget->cents
               ? CS_SAID(words, CS_T_ASSESS_OVER_BUDGET, {"changes", changes})
               : changes;
}

/* Without a target for availability there is nothing to choose by: how far the downtime moves. */
static const char *say_range(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    struct cs_short_list ranges = {0};
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        double low = assessment->doubts[0].after_us[s], high = low;
        for (size_t i = 0; i < assessment->n_doubts; i++) {
            low = fmin(low, assessment->doubts[i].after_us[s]);
            high = fmax(high, assessment->doubts[i].after_us[s]);
        }
        cs_short_list_add(words, &ranges,
                          CS_SAID(words, CS_T_ASSESS_RANGE_OF,
                                  {"name", summary->subjects[s].in_text},
                                  {"low", cs_say_roughly(words->arena, low)},
                                  {"high", cs_say_roughly(words->arena, high)}));
    }
    return CS_SAID(words, assessment->n_steps > 0 ? CS_T_ASSESS_RANGE_AFTER : CS_T_ASSESS_RANGE,
                   {"ranges", cs_short_list_text(words, &ranges)});
}

/* `result` is the worst of the targets for availability, with the steps. */
static const char *say_robustness(const struct cs_assessment_summary *summary,
                                  enum cs_target_result result)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    size_t met = 0, reachable = 0, differ = 0, higher = 0, missed_higher = 0;
    for (size_t i = 0; i < assessment->n_doubts; i++) {
        const struct cs_doubt_case *doubt = &assessment->doubts[i];
        met += doubt->meets_availability;
        higher += doubt->factor > 1;
        missed_higher += doubt->factor > 1 && !doubt->meets_availability;
        differ += doubt->other_choice != NULL;
        reachable += doubt->meets_availability || is_affordable(assessment, doubt->other_choice);
    }
    size_t count = assessment->n_doubts - met, total = assessment->n_doubts;
    enum cs_fixed_text text = CS_T_ASSESS_FRAGILE;
    if (result == CS_TARGET_MISSED) {
        count = reachable;
        text = count == 0 ? CS_T_ASSESS_STAYS_BEYOND : CS_T_ASSESS_COMES_WITHIN;
    } else if (result == CS_TARGET_UNDECIDED) {
        text = CS_T_ASSESS_OPEN_CASES;
    } else if (count == 0 && differ > 0) {
        count = differ;
        text = CS_T_ASSESS_LESS_WOULD_DO;
    } else if (count == 0) {
        text = assessment->n_steps == 0 ? CS_T_ASSESS_ROBUST_MET : CS_T_ASSESS_ROBUST;
    } else if (count == missed_higher) {
        total = higher;
        text = CS_T_ASSESS_FRAGILE_HIGHER;
    }
    return CS_SAID(words, text, {"count", cs_doc_number(words, count)},
                   {"total", cs_doc_number(words, total)});
}

/* The first case in which one kind of failure makes a step needless, and the kinds that decide. */
static const char *say_reversal(const struct cs_assessment_summary *summary, bool is_met)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const char **kinds = CS_NEW_ARRAY(words->arena, const char *, assessment->n_doubts + 1);
    const char *text = NULL;
    size_t count = 0;
    for (size_t i = 0; i < assessment->n_doubts; i++) {
        const struct cs_doubt_case *doubt = &assessment->doubts[i];
        const char *dropped = doubt->other_choice == NULL || !is_met
                                  ? NULL
                                  : cs_say_dropped(summary, doubt->other_choice);
        if (doubt->title == NULL || (dropped == NULL && doubt->meets_availability == is_met)) {
            continue;
        }
        if (count == 0 || kinds[count - 1] != doubt->title) {
            kinds[count++] = doubt->title;
        }
        if (text == NULL && dropped != NULL) {
            const char *added = cs_say_added(summary, doubt->other_choice);
            text = CS_SAID(
                words, added == NULL ? CS_T_ASSESS_TOO_CLOSE : CS_T_ASSESS_TOO_CLOSE_OTHER,
                {"numbers", dropped}, {"names", added}, {"case", summary->doubts[i].title});
        }
    }
    return count == 0
               ? NULL
               : cs_join(words, text, " ",
                         CS_SAID(words, CS_T_ASSESS_MEASURE,
                                 {"kinds", cs_say_series(words, kinds, count, CS_T_ASSESS_AND)},
                                 {"count", cs_doc_number(words, count)}));
}

static struct cs_doubt_row row_of(const struct cs_assessment_summary *summary,
                                  const struct cs_doubt_case *doubt, enum cs_target_result worst)
{
    const struct cs_document *words = summary->words;
    size_t count = summary->assessment->n_subjects;
    const char **figures = CS_NEW_ARRAY(words->arena, const char *, count + 1);
    bool *misses = CS_NEW_ARRAY(words->arena, bool, count + 1);
    for (size_t s = 0; s < count; s++) {
        const struct cs_goal *limit = summary->subjects[s].limit;
        misses[s] = limit != NULL && doubt->after_us[s] > (double)limit->allowed;
        figures[s] = cs_say_roughly(words->arena, doubt->after_us[s]);
        if (summary->assessment->n_steps > 0) {
            figures[s] = CS_SAID(words, CS_T_ASSESS_BOTH,
                                 {"before", cs_say_roughly(words->arena, doubt->before_us[s])},
                                 {"after", figures[s]});
        }
        if (misses[s]) {
            figures[s] = CS_SAID(words, CS_T_ASSESS_THEN_MISSED, {"figures", figures[s]});
        }
    }
    return (struct cs_doubt_row){doubt, say_case(words, doubt), figures, misses,
                                 worst != CS_TARGET_NONE ? say_choice(summary, doubt, worst) : ""};
}

void cs_select_doubts(struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    enum cs_target_result worst = CS_TARGET_NONE;
    for (size_t g = 0; g < assessment->n_goals && worst != CS_TARGET_MISSED; g++) {
        enum cs_target_result result = assessment->after.combination->standings[g].result;
        if (assessment->goals[g].kind == CS_GOAL_AVAILABILITY &&
            (result == CS_TARGET_MISSED || result > worst)) {
            worst = result;
        }
    }
    summary->doubts = CS_NEW_ARRAY(summary->words->arena, struct cs_doubt_row,
                                   assessment->n_doubts + 1);
    for (size_t i = 0; i < assessment->n_doubts; i++) {
        summary->doubts[i] = row_of(summary, &assessment->doubts[i], worst);
    }
    if (assessment->n_doubts > 0) {
        summary->robustness = worst == CS_TARGET_NONE
                                  ? say_range(summary)
                                  : cs_join(summary->words, say_robustness(summary, worst), " ",
                                            say_reversal(summary, worst == CS_TARGET_MET));
    }
}
