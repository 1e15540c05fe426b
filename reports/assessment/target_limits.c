/* The targets of an assessment as rows: how the design stands with each, before and after. */
#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/assessment/summary.h"
#include "reports/campaigns/periods.h"
#include "reports/weak_points/summary.h"

enum { MOST_ROWS = 5 };

/* Higher is worse. */
static int gravity(enum cs_target_result result)
{
    static const int ranks[CS_TARGET_RESULTS] = {
        [CS_TARGET_NONE] = 1, [CS_TARGET_UNDECIDED] = 2, [CS_TARGET_MISSED] = 3};
    return ranks[result];
}

enum cs_ink cs_limit_ink(enum cs_target_result result)
{
    static const enum cs_ink inks[] = {CS_INK_GOOD, CS_INK_FAINT, CS_INK_DOUBT, CS_INK_BAD};
    return inks[gravity(result)];
}

size_t cs_count_target_limits(const struct cs_assessment *assessment,
                              const struct cs_combination *combination,
                              enum cs_target_result result)
{
    size_t count = 0;
    for (size_t i = 0; i < assessment->n_target_limits; i++) {
        count += combination->limit_verdicts[i].result == result &&
                 !cs_is_probably_missed(&combination->limit_verdicts[i]);
    }
    return count;
}

const char *cs_say_target_limit(const struct cs_document *words,
                                const struct cs_judged_limit *limit)
{
    return limit->kind == CS_LIMIT_AVAILABILITY
               ? limit->text
               : CS_SAID(words,
                         limit->kind == CS_LIMIT_OUTAGE ? CS_T_ASSESS_OUTAGE_TARGET
                                                        : CS_T_ASSESS_LOSS_TARGET,
                         {"target", limit->text});
}

bool cs_is_loss_unknown(const struct cs_limit_row *row, int side)
{
    return row->target_limit->kind == CS_LIMIT_DATA_LOSS &&
           row->limit_verdicts[side]->result == CS_TARGET_UNDECIDED;
}

/* ---- Order ---- */

static int gravity_of(const struct cs_limit_verdict *verdict)
{
    return gravity(cs_verdict_on(verdict));
}

/* Lower comes first. */
static int place_of(const struct cs_assessment *assessment, const struct cs_limit_row *row)
{
    enum { BASE = 8 };
    const int keys[] = {
        -gravity_of(row->limit_verdicts[CS_AFTER]), -gravity_of(row->limit_verdicts[CS_BEFORE]),
        (int)cs_service_class_of(assessment->subjects[row->target_limit->subject].services[0]),
        (int)row->target_limit->kind};
    int place = 0;
    for (size_t i = 0; i < CS_LEN(keys); i++) {
        place = place * BASE + keys[i];
    }
    return place;
}

static void sort(const struct cs_assessment *assessment, struct cs_limit_rows *rows)
{
    for (size_t i = 1; i < rows->count; i++) {
        const struct cs_limit_row row = rows->list[i];
        size_t at = i;
        for (; at > 0 && place_of(assessment, &rows->list[at - 1]) > place_of(assessment, &row);
             at--) {
            rows->list[at] = rows->list[at - 1];
        }
        rows->list[at] = row;
    }
}

/* ---- Words ---- */

const char *cs_say_result(const struct cs_document *words, enum cs_target_result result,
                          const char *value)
{
    static const enum cs_fixed_text texts[] = {CS_T_MET, CS_T_NOT_TESTED, CS_T_TARGET_OPEN,
                                               CS_T_MISSED};
    const char *text = cs_doc_fixed(words, texts[gravity(result)]);
    return result == CS_TARGET_NONE || value == nullptr
               ? text
               : CS_SAID(words, CS_T_ASSESS_RESULT, {"result", text}, {"value", value});
}

const char *cs_say_single_result(const struct cs_document *words,
                                 const struct cs_failure_verdict *verdict, const char *value)
{
    const struct cs_weak_words weak = {words->arena, words->cover->language};
    return verdict->n_failures > 0 && verdict->result != CS_TARGET_UNDECIDED
               ? cs_weak_verdict(&weak, verdict, value)
               : cs_say_result(words, verdict->result, value);
}

static const char *say_availability(const struct cs_document *words,
                                    const struct cs_judged_limit *limit,
                                    const struct cs_limit_verdict *verdict)
{
    return limit->rule.period == CS_LONG_RUN
               ? cs_with_misses(words, cs_say_downtime(words, &verdict->value), limit->rule,
                                &verdict->missed_periods)
               : cs_say_missed_periods(words, limit->rule, &verdict->missed_periods);
}

static struct cs_limit_row row_of(const struct cs_assessment_summary *summary, size_t place)
{
    const struct cs_document *words = summary->words;
    const struct cs_judged_limit *limit = &summary->assessment->target_limits[place];
    const struct cs_subject_row *subject = &summary->subjects[limit->subject];
    bool is_yearly = limit->kind == CS_LIMIT_AVAILABILITY;
    struct cs_limit_row row = {
        .target_limit = limit,
        .name = subject->name,
        .in_text = subject->in_text,
        .target = is_yearly ? CS_SAID(words,
                                      limit->rule.period == CS_LONG_RUN ? CS_T_ASSESS_ALLOWS
                                                                        : CS_T_FRONT_ALLOWS,
                                      {"share", limit->text},
                                      {"span", cs_say_allowed(words, subject, limit)})
                            : cs_say_target_limit(words, limit)};
    for (int side = 0; side < CS_BOTH; side++) {
        const struct cs_limit_verdict *verdict =
            &summary->designs[side]->combination->limit_verdicts[place];
        row.limit_verdicts[side] = verdict;
        row.values[side] = is_yearly ? cs_say_downtime(words, &verdict->value)
                                     : cs_say_worst(words, limit, &verdict->all);
        const char *value = is_yearly ? say_availability(words, limit, verdict) : row.values[side];
        bool is_uncertain = is_yearly && verdict->result == CS_TARGET_MET &&
                            subject->services[side]->target.is_uncertain;
        row.results[side] =
            cs_is_probably_missed(verdict)
                ? CS_SAID(
                      words, CS_T_ASSESS_RESULT_UNLIKELY, {"value", value},
                      {"cases", cs_say_cases(words, summary->designs[side]->chances.each[place])})
            : is_uncertain
                ? CS_SAID(words, CS_T_ASSESS_RESULT,
                          {"result", cs_doc_fixed(words, CS_T_FRONT_IS_MET_IF)}, {"value", value})
            : is_yearly
                ? cs_say_result(words, verdict->result, value)
                : cs_say_single_result(words, &verdict->all,
                                       cs_is_loss_unknown(&row, side) ? nullptr : row.values[side]);
    }
    cs_select_types(summary, &row);
    return row;
}

static const char *say_left_out(const struct cs_document *words, const struct cs_limit_rows *rows)
{
    size_t missed = 0;
    for (size_t i = rows->n_shown; i < rows->count; i++) {
        missed += rows->list[i].limit_verdicts[CS_BEFORE]->result == CS_TARGET_MISSED;
    }
    return rows->n_shown == rows->count
               ? nullptr
               : CS_SAID(words, CS_T_ASSESS_MORE_TARGETS,
                         {"count", cs_doc_number(words, rows->count - rows->n_shown)},
                         {"missed", cs_doc_number(words, missed)});
}

struct cs_limit_rows cs_select_target_limits(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    struct cs_limit_rows rows = {.list = CS_NEW_ARRAY(summary->words->arena, struct cs_limit_row,
                                                      assessment->n_target_limits + 1),
                                 .count = assessment->n_target_limits};
    for (size_t i = 0; i < rows.count; i++) {
        rows.list[i] = row_of(summary, i);
    }
    sort(assessment, &rows);
    rows.n_shown = rows.count <= MOST_ROWS + 1 ? rows.count : MOST_ROWS;
    rows.left_out = say_left_out(summary->words, &rows);
    return rows;
}
