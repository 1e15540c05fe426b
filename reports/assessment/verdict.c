/* The headline of an assessment, and the sentences below it. */
#include "reports/assessment/summary.h"
#include "reports/document/review.h"
#include "study/architectures/result.h"

/* A fixed text with all that a verdict may say. */
static const char *say(const struct cs_assessment_summary *summary, enum cs_fixed_text text,
                       const struct cs_goal_row *row, size_t count)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const char *exception = cs_say_exception(words, row, CS_AFTER);
    const char *beyond = assessment->unlimited.combination == NULL
                             ? cs_doc_fixed(words, assessment->architecture != NULL &&
                                                           assessment->architecture->reason ==
                                                               CS_OTHER_MEETS_MORE
                                                       ? CS_T_WAYS_OUT_OF_REACH
                                                       : CS_T_ASSESS_OUT_OF_REACH)
                             : CS_SAID(words, CS_T_ASSESS_OUT_OF_BUDGET,
                                       {"budget", cs_say_amount(words, assessment->budget)});
    const char *within = assessment->unlimited.combination == NULL
                             ? ""
                             : CS_SAID(words, CS_T_ASSESS_WITHIN,
                                       {"budget", cs_say_amount(words, assessment->budget)});
    return cs_doc_sentence(
        words,
        CS_SAID(words, text, {"name", row->in_text}, {"target", cs_say_goal(words, row->goal)},
                {"value", row->values[CS_BEFORE]}, {"span", row->values[CS_AFTER]},
                {"allowed", cs_say_roughly(words->arena, (double)row->goal->allowed)},
                {"count", cs_doc_number(words, count)},
                {"total", cs_doc_number(words, cs_count_targets(assessment))},
                {"exception", exception == NULL ? "" : exception}, {"beyond", beyond},
                {"within", within},
                {"changes", cs_say_changes(summary, assessment->after.combination)}));
}

/* The most important target that the design as it is misses; else one that is undecided; else the
 * first. */
static const struct cs_goal_row *lead_of(const struct cs_goal_rows *rows)
{
    static const enum cs_target_result order[] = {CS_TARGET_MISSED, CS_TARGET_UNDECIDED,
                                                  CS_TARGET_MET};
    for (size_t i = 0; i < CS_LEN(order); i++) {
        for (size_t k = 0; k < rows->count; k++) {
            if (rows->list[k].standings[CS_BEFORE]->result == order[i]) {
                return &rows->list[k];
            }
        }
    }
    return rows->list;
}

static const char *say_state(const struct cs_assessment_summary *summary,
                             const struct cs_goal_row *lead)
{
    const struct cs_assessment *assessment = summary->assessment;
    enum cs_target_result result = lead->standings[CS_BEFORE]->result;
    size_t met = cs_count_goals(assessment, assessment->before.combination, CS_TARGET_MET);
    size_t missed = cs_count_goals(assessment, assessment->before.combination, CS_TARGET_MISSED);
    if (missed > 0 && assessment->n_goals > 1) {
        return say(summary,
                   missed == cs_count_targets(assessment) ? CS_T_ASSESS_MISSES_ALL
                                                          : CS_T_ASSESS_MISSES_SOME,
                   lead, missed);
    }
    enum cs_fixed_text text = result == CS_TARGET_MISSED           ? CS_T_ASSESS_MISSES
                              : result == CS_TARGET_UNDECIDED      ? CS_T_ASSESS_CLOSE
                              : met == 0                           ? CS_T_ASSESS_MEETS_UNTESTED
                              : met < cs_count_targets(assessment) ? CS_T_ASSESS_MEETS_SOME
                              : met == 1                           ? CS_T_ASSESS_MEETS_ONE
                                                                   : CS_T_ASSESS_MEETS_ALL;
    return say(summary, cs_is_loss_unknown(lead, CS_BEFORE) ? CS_T_ASSESS_UNKNOWN : text, lead,
               met);
}

/* Of the only target, which stays missed. */
static const char *say_one_beyond(const struct cs_assessment_summary *summary)
{
    const struct cs_goal_row *row = summary->goals.list;
    bool has_steps = summary->assessment->n_steps > 0;
    if (cs_say_exception(summary->words, row, CS_AFTER) != NULL) {
        return say(summary, has_steps ? CS_T_ASSESS_REACHES_PARTLY : CS_T_ASSESS_IS_MET_PARTLY, row,
                   0);
    }
    bool helps = summary->assessment->after.combination->price.purchases > 0 ||
                 !cs_stays_the_same(summary->assessment, row->goal->subject);
    return say(summary, helps ? CS_T_ASSESS_BEYOND_CLOSER : CS_T_ASSESS_BEYOND, row, 0);
}

/* A design that doesn't miss the target, although the recommended one does; NULL: none. */
static const struct cs_combination *instead_of(const struct cs_assessment *assessment,
                                               const struct cs_goal_row *row)
{
    return assessment->instead == NULL ? NULL : assessment->instead[row->goal - assessment->goals];
}

/* Of several targets: those that are met, those that are for some failures, those that another
 * choice would meet, and the others. */
static const char *say_some_beyond(const struct cs_assessment_summary *summary)
{
    enum { PARTLY, RIVAL, BEYOND, KINDS };
    static const enum cs_fixed_text texts[KINDS][2] = {
        [PARTLY] = {CS_T_ASSESS_ONE_PARTLY, CS_T_ASSESS_SOME_PARTLY},
        [RIVAL] = {CS_T_ASSESS_RIVAL_ONE, CS_T_ASSESS_RIVAL_MANY},
        [BEYOND] = {CS_T_ASSESS_BEYOND_ONE_OF, CS_T_ASSESS_BEYOND_MANY}};
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_goal_row *first = summary->goals.list; /* it stays missed */
    const struct cs_goal_row *examples[KINDS] = {first, first, first};
    size_t counts[KINDS] = {0};
    size_t met = cs_count_goals(assessment, assessment->after.combination, CS_TARGET_MET);
    size_t missed = cs_count_goals(assessment, assessment->after.combination, CS_TARGET_MISSED);
    for (const struct cs_goal_row *row = first; row < first + missed; row++) {
        int kind = cs_say_exception(words, row, CS_AFTER) != NULL ? PARTLY
                   : instead_of(assessment, row) != NULL          ? RIVAL
                                                                  : BEYOND;
        examples[kind] = row;
        counts[kind]++;
    }
    const char *text = NULL;
    if (assessment->n_steps > 0) {
        const struct cs_combination *before = assessment->before.combination;
        bool meets_more = met > cs_count_goals(assessment, before, CS_TARGET_MET);
        bool misses_fewer = missed < cs_count_goals(assessment, before, CS_TARGET_MISSED);
        text = meets_more && misses_fewer && met + missed == cs_count_targets(assessment)
                   ? say(summary, CS_T_ASSESS_LEAVES_SOME, first, missed)
                   : say(summary, meets_more ? CS_T_ASSESS_REACHES_SOME : CS_T_ASSESS_COMES_CLOSER,
                         first, met);
    }
    for (int kind = 0; kind < KINDS; kind++) {
        if (counts[kind] > 0) {
            text = cs_join(
                words, text, " ",
                say(summary, texts[kind][counts[kind] > 1], examples[kind], counts[kind]));
        }
    }
    return text;
}

/* A sentence for each target that another choice would meet; NULL: there is none. */
static const char *say_alternatives(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_goal_rows *rows = &summary->goals;
    const char *text = NULL;
    for (const struct cs_goal_row *row = rows->list; row < rows->list + rows->count; row++) {
        const struct cs_combination *other = instead_of(summary->assessment, row);
        if (other == NULL) {
            continue;
        }
        const char *names = NULL;
        for (size_t i = 0; i < other->n_upgrades; i++) {
            names = cs_join(words, names, "; ", other->upgrades[i]->title);
        }
        bool is_met = other->standings[row->goal - summary->assessment->goals].result ==
                      CS_TARGET_MET;
        text = cs_join(words, text, " ",
                       CS_SAID(words,
                               names == NULL ? CS_T_ASSESS_INSTEAD_AS_IS
                               : is_met      ? CS_T_ASSESS_INSTEAD
                                             : CS_T_ASSESS_INSTEAD_MAYBE,
                               {"changes", cs_say_changes(summary, other)}, {"name", row->in_text},
                               {"target", cs_say_goal(words, row->goal)},
                               {"names", names == NULL ? "" : names}));
    }
    return text;
}

/* What the changes achieve; NULL: there is nothing to add. */
static const char *say_answer(const struct cs_assessment_summary *summary,
                              const struct cs_goal_row *lead)
{
    const struct cs_assessment *assessment = summary->assessment;
    bool is_one = assessment->n_goals == 1;
    if (assessment->verdict == CS_ASSESS_OUT_OF_REACH) {
        return is_one ? say_one_beyond(summary) : say_some_beyond(summary);
    }
    if (assessment->n_steps == 0) {
        return NULL;
    }
    if (assessment->verdict != CS_ASSESS_REACHABLE) {
        return say(summary,
                   assessment->verdict == CS_ASSESS_MET ? CS_T_ASSESS_CORRECT_ANYWAY
                                                        : CS_T_ASSESS_REACHES_MAYBE,
                   lead, 0);
    }
    enum cs_fixed_text text = cs_count_goals(assessment, assessment->after.combination,
                                             CS_TARGET_NONE) +
                                          assessment->n_untested >
                                      0
                                  ? CS_T_ASSESS_REACHES_TESTED
                              : cs_count_goals(assessment, assessment->before.combination,
                                               CS_TARGET_MISSED) == assessment->n_goals
                                  ? CS_T_ASSESS_REACHES_THEM
                                  : CS_T_ASSESS_REACHES_ALL;
    return say(summary, is_one ? CS_T_ASSESS_REACHES_ONE : text, lead, 0);
}

static const char *say_figure(const struct cs_assessment_summary *summary,
                              const struct cs_goal_row *lead)
{
    const struct cs_goal_standing *standing = lead->standings[CS_BEFORE];
    if (standing->result == CS_TARGET_NONE || cs_is_loss_unknown(lead, CS_BEFORE)) {
        return NULL;
    }
    if (standing->all.lasts && lead->goal->unstored != NULL) {
        return CS_SAID(summary->words, CS_T_ASSESS_UNSTORED, {"data", lead->goal->unstored});
    }
    if (lead->goal->kind == CS_GOAL_DATA_LOSS && standing->value.value <= 0) {
        return say(summary, CS_T_ASSESS_LOSS_NONE, lead, 0);
    }
    if (lead->goal->kind != CS_GOAL_OUTAGE) {
        bool is_loss = lead->goal->kind == CS_GOAL_DATA_LOSS;
        enum cs_fixed_text loss = standing->all.lasts ? CS_T_ASSESS_LOSS_ALL : CS_T_ASSESS_LOSS_IS;
        return say(summary, is_loss ? loss : CS_T_ASSESS_DOWNTIME_IS, lead, 0);
    }
    bool is_one = summary->assessment->n_goals == 1;
    enum cs_fixed_text some = is_one ? CS_T_ASSESS_OUTAGE_IS : CS_T_ASSESS_OUTAGE_IS_UNDER;
    enum cs_fixed_text none = is_one ? CS_T_ASSESS_OUTAGE_NONE : CS_T_ASSESS_OUTAGE_NONE_UNDER;
    enum cs_fixed_text text = standing->value.value > 0 ? some : none;
    return say(summary, standing->all.lasts ? CS_T_ASSESS_OUTAGE_LASTS : text, lead, 0);
}

static const char *say_outlook(const struct cs_assessment_summary *summary,
                               const struct cs_goal_row *lead)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_document *words = summary->words;
    const char *leaves = cs_stays_the_same(assessment, lead->goal->subject) ||
                                 lead->goal->kind != CS_GOAL_AVAILABILITY
                             ? NULL
                             : say(summary, CS_T_ASSESS_LEAVES, lead, 0);
    if (assessment->verdict == CS_ASSESS_UNDECIDED) {
        return cs_join(words, leaves, " ",
                       cs_doc_fixed(words, cs_is_loss_unknown(summary->goals.list, CS_AFTER)
                                               ? CS_T_ASSESS_NO_BACKUPS
                                               : CS_T_ASSESS_MORE_YEARS));
    }
    if (assessment->verdict != CS_ASSESS_MET || assessment->n_steps > 0) {
        return leaves;
    }
    return cs_doc_fixed(words, assessment->after.chances.all < CS_NEARLY_ALL
                                   ? CS_T_ASSESS_NO_NEED_IF
                                   : CS_T_ASSESS_NO_NEED);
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
            {"span", cs_say_series(words, after, count, CS_T_ASSESS_AND)});
    }
    summary->sentence = cs_doc_fixed(words, assessment->n_untested > 0 ? CS_T_ASSESS_MEETS_UNTESTED
                                            : has_steps                ? CS_T_ASSESS_NO_TARGETS
                                                        : CS_T_ASSESS_NO_TARGETS_NO_GAIN);
}

void cs_select_verdict(struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_design_review *review = summary->report->review;
    if (summary->goals.count == 0) {
        select_without_targets(summary);
    } else {
        const struct cs_goal_row *lead = lead_of(&summary->goals);
        summary->state = say_state(summary, lead);
        summary->answer = cs_join(words, say_answer(summary, lead), " ",
                                  cs_say_other_architecture(summary));
        summary->sentence = cs_join(words, say_figure(summary, lead), " ",
                                    say_outlook(summary, lead));
        summary->sentence = cs_join(words, summary->sentence, " ", say_alternatives(summary));
    }
    for (size_t i = 0; i < summary->assessment->n_untested; i++) {
        summary->sentence = cs_join(
            words, summary->sentence, " ",
            CS_SAID(words, CS_T_FRONT_NO_RESOURCES, {"name", summary->assessment->untested[i]}));
    }
    if (review != NULL && review->of[CS_PRIORITY_ERROR] > 0) {
        const char *errors = cs_say_counted(words, review->of[CS_PRIORITY_ERROR],
                                            CS_T_REVIEW_ERRORS);
        summary->state = cs_join(words, CS_SAID(words, CS_T_ASSESS_HAS_ERRORS, {"errors", errors}),
                                 " ", summary->state);
    }
    summary->headline = cs_join(words, summary->state, " ", summary->answer);
    summary->sentence = summary->sentence == NULL ? "" : cs_doc_sentence(words, summary->sentence);
}
