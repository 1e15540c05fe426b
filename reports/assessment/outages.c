/* Limits for outages and data loss in words: the verdict for each type of failure, what still
 * misses, and what a change gains. */
#include <math.h>
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/common.h"
#include "language/english/weak_points.h"
#include "reports/assessment/summary.h"
#include "reports/weak_points/summary.h"

constexpr int MOST_GAINS = 3;

static struct cs_weak_words weak_words(const struct cs_document *words)
{
    return (struct cs_weak_words){words->arena, words->cover->language};
}

const char *cs_say_worst(const struct cs_document *words, const struct cs_judged_limit *limit,
                         const struct cs_failure_verdict *verdict)
{
    static const enum cs_fixed_text ends[CS_RECOVERIES] = {
        CS_T_AT_LEAST, CS_T_WEAK_UNTIL_MANUAL, CS_T_UNTIL_ITS_REPAIR, CS_T_WEAK_UNTIL_NONE};
    const struct cs_weak_words weak = weak_words(words);
    if (verdict->loses_recordings) {
        return cs_doc_fixed(words, CS_T_ASSESS_ALL_RECORDINGS);
    }
    if (limit->types == 0 && verdict->lasts) {
        return cs_doc_fixed(words, CS_T_ALL_DATA);
    }
    if (verdict->value == 0) {
        const bool is_of_data = limit->kind == CS_LIMIT_DATA_LOSS || limit->unstored != nullptr;
        return cs_doc_fixed(words, is_of_data ? CS_T_ASSESS_NO_LOSS : CS_T_NO_OUTAGE);
    }
    const char *span = cs_weak_span(&weak, verdict->value);
    if (verdict->lasts) {
        span = CS_SAID(words, ends[verdict->recovery], {"span", span});
    }
    return cs_weak_bounded(&weak, verdict, span);
}

/* A subject of several services has one on each recording server, or on each workstation. */
static const char *say_frequency(const struct cs_assessment_summary *summary,
                                 const struct cs_judged_limit *limit, double per_year)
{
    const struct cs_weak_words weak = weak_words(summary->words);
    const struct cs_subject *subject = &summary->assessment->subjects[limit->subject];
    const char *frequency = cs_weak_frequency(&weak, per_year);
    return subject->n_services == 1 || limit->types == 0
               ? frequency
               : CS_SAID(summary->words,
                         cs_service_class_of(subject->services[0]) == CS_SERVICE_RECORDING
                             ? CS_T_ASSESS_PER_SERVER
                             : CS_T_ASSESS_PER_WORKSTATION,
                         {"frequency", frequency});
}

/* Adds how often the limit is missed, if that is known. */
static const char *with_frequency(const struct cs_assessment_summary *summary,
                                  const struct cs_judged_limit *limit, const char *worst,
                                  const struct cs_failure_verdict *verdict)
{
    return verdict->misses > 0 && !verdict->loses_recordings /* which have no rate */
               ? CS_SAID(summary->words, CS_T_WEAK_HOW_OFTEN, {"text", worst},
                         {"frequency", say_frequency(summary, limit, verdict->misses)})
               : worst;
}

static const char *say_outcome(const struct cs_assessment_summary *summary,
                               const struct cs_judged_limit *limit,
                               const struct cs_failure_verdict *verdict)
{
    const struct cs_document *words = summary->words;
    return verdict->value == 0 && limit->types != 0
               ? cs_say_worst(words, limit, verdict)
               : with_frequency(summary, limit, cs_say_worst(words, limit, verdict), verdict);
}

/* The types in the order of tables: what is miscellaneous comes last. */
static enum cs_failure_type type_at(int place)
{
    return (enum cs_failure_type)((place + 1) % CS_AFTER_TYPES);
}

void cs_select_types(const struct cs_assessment_summary *summary, struct cs_limit_row *row)
{
    const struct cs_document *words = summary->words;
    row->types = CS_NEW_ARRAY(words->arena, struct cs_type_row, CS_AFTER_TYPES);
    for (int i = 0; row->target_limit->types != 0 && i < CS_AFTER_TYPES; i++) {
        struct cs_type_row type = {.type = type_at(i)};
        bool exists = false;
        for (int side = 0; side < CS_BOTH; side++) {
            const struct cs_failure_verdict *it = &row->limit_verdicts[side]->after[type.type];
            exists = exists || it->n_failures > 0;
            type.has_outage = type.has_outage || it->value > 0 || it->result == CS_TARGET_NONE;
            type.texts[side] = cs_say_single_result(words, it,
                                                    say_outcome(summary, row->target_limit, it));
        }
        row->types[row->n_types] = type;
        row->n_types += exists;
    }
}

static const char *say_type(const struct cs_document *words, enum cs_failure_type type)
{
    return type == CS_AFTER_OTHER  ? cs_doc_fixed(words, CS_T_ASSESS_OTHER_TYPE)
           : type == CS_AFTER_NODE ? cs_doc_fixed(words, CS_T_ASSESS_SERVER_TYPE)
                                   : cs_failure_types[type].wire;
}

/* "a storage or site failure" */
static const char *say_types(const struct cs_document *words, unsigned types)
{
    const char *names[CS_AFTER_TYPES];
    size_t count = 0;
    if (types == 1U << CS_AFTER_MAINTENANCE) {
        return cs_failure_types[CS_AFTER_MAINTENANCE].title;
    }
    for (int i = 0; i < CS_AFTER_TYPES; i++) {
        enum cs_failure_type type = type_at(i);
        if ((types >> type & 1) != 0) {
            names[count++] = say_type(words, type);
        }
    }
    return CS_SAID(words, CS_T_ASSESS_A_FAILURE,
                   {"types", cs_say_series(words, names, count, CS_T_ASSESS_OR)});
}

/* It names the types that are met only if several are not. Types that never interrupt the subject
 * are no news by themselves. */
const char *cs_say_exception(const struct cs_document *words, const struct cs_limit_row *row,
                             int side)
{
    unsigned met = 0, missed = 0;
    size_t n_missed = 0;
    for (const struct cs_type_row *it = row->types; it < row->types + row->n_types; it++) {
        enum cs_target_result result = row->limit_verdicts[side]->after[it->type].result;
        met |= result == CS_TARGET_MET && it->has_outage ? 1U << it->type : 0;
        missed |= result == CS_TARGET_MISSED ? 1U << it->type : 0;
        n_missed += result == CS_TARGET_MISSED;
    }
    bool misses_own = row->target_limit->given != CS_AFTER_OTHER &&
                      (missed >> row->target_limit->given & 1) != 0;
    return missed == 0 || met == 0 || misses_own
               ? nullptr
               : CS_SAID(words, n_missed <= 2 ? CS_T_ASSESS_EXCEPT_AFTER : CS_T_ASSESS_ONLY_AFTER,
                         {"failure", say_types(words, missed)}, {"met", say_types(words, met)});
}

/* "a storage or site failure": the types that miss the limit; NULL: none does, or just the one that
 * the target names. */
static const char *say_missed_types(const struct cs_document *words, const struct cs_limit_row *row,
                                    int side)
{
    unsigned missed = 0;
    for (const struct cs_type_row *it = row->types; it < row->types + row->n_types; it++) {
        const bool is_missed = row->limit_verdicts[side]->after[it->type].result ==
                               CS_TARGET_MISSED;
        missed |= is_missed ? 1U << it->type : 0;
    }
    const bool is_as_given = row->target_limit->given != CS_AFTER_OTHER &&
                             missed == 1U << row->target_limit->given;
    return missed == 0 || is_as_given ? nullptr : say_types(words, missed);
}

static const char *say_overall(const struct cs_assessment_summary *summary,
                               const struct cs_limit_row *row, int side)
{
    const struct cs_document *words = summary->words;
    const char *types = row->n_types > 1 ? say_missed_types(words, row, side) : nullptr;
    const struct cs_failure_verdict *all = &row->limit_verdicts[side]->all;
    if (types == nullptr) {
        return with_frequency(summary, row->target_limit, row->results[side], all);
    }
    const enum cs_fixed_text text = row->target_limit->kind != CS_LIMIT_OUTAGE
                                        ? CS_T_ASSESS_MISSED_TYPES
                                    : !all->lasts ? CS_T_ASSESS_MISSED_TAKES
                                    : all->recovery == CS_RECOVERY_REPAIR
                                        ? CS_T_ASSESS_MISSED_REPAIR
                                    : all->recovery == CS_RECOVERY_MANUAL
                                        ? CS_T_ASSESS_MISSED_MANUAL
                                        : CS_T_ASSESS_MISSED_TYPES;
    const char *missed = CS_SAID(words, text, {"failure", types}, {"value", row->values[side]});
    return text == CS_T_ASSESS_MISSED_TYPES || all->misses <= 0
               ? with_frequency(summary, row->target_limit, missed, all)
               : cs_join(words, missed, " ",
                         CS_SAID(words, CS_T_ASSESS_HAPPENS,
                                 {"frequency",
                                  say_frequency(summary, row->target_limit, all->misses)}));
}

const char *cs_say_overall(const struct cs_assessment_summary *summary,
                           const struct cs_limit_row *row, int side)
{
    const char *text = say_overall(summary, row, side);
    return side == CS_AFTER && row->limit_verdicts[side]->result == CS_TARGET_MISSED &&
                   strcmp(text, say_overall(summary, row, CS_BEFORE)) == 0
               ? cs_say_result(summary->words, CS_TARGET_MISSED,
                               cs_doc_fixed(summary->words, CS_T_ASSESS_SAME))
               : text;
}

const char *cs_say_missed_by(const struct cs_assessment_summary *summary,
                             const struct cs_limit_row *row, int side)
{
    const struct cs_failure_verdict *all = &row->limit_verdicts[side]->all;
    const struct cs_document *words = summary->words;
    return cs_doc_sentence(words, CS_SAID(words, CS_T_ASSESS_MISSED_AFTER, {"name", row->in_text},
                                          {"target", row->target_limit->text},
                                          {"count", cs_doc_number(words, all->n_missed_by)},
                                          {"title", row->limit_verdicts[side]->missed_by[0]}));
}

const char *cs_say_common_causes(const struct cs_assessment_summary *summary)
{
    const struct cs_weak_words weak = weak_words(summary->words);
    const char *text = nullptr;
    for (size_t i = 0; text == nullptr && i < summary->target_limits.count; i++) {
        const struct cs_limit_row *row = &summary->target_limits.list[i];
        text = cs_weak_say_common(&weak, row->in_text, &row->limit_verdicts[CS_AFTER]->all.common);
    }
    return text;
}

/* ---- Gains ---- */

static bool differ(double one, double other)
{
    constexpr int NOTABLE_PART = 10;
    return fabs(one - other) * NOTABLE_PART > fmax(one, other);
}

/* NULL: the limit is met in both, or missed about alike. */
static const char *say_gain(const struct cs_assessment_summary *summary,
                            const struct cs_judged_limit *limit, enum cs_failure_type type,
                            const struct cs_failure_verdict *from,
                            const struct cs_failure_verdict *to)
{
    const struct cs_document *words = summary->words;
    const struct cs_failure_verdict *const both[CS_BOTH] = {from, to};
    bool is_notable = from->result != to->result || from->lasts != to->lasts ||
                      (!to->lasts && differ((double)from->value, (double)to->value)) ||
                      differ(from->misses, to->misses);
    bool by_count = !is_notable && limit->types != 0 && from->n_missed_by > to->n_missed_by;
    if ((!is_notable && !by_count) || (from->result == to->result && to->n_missed_by == 0) ||
        (from->result == CS_TARGET_NONE && to->result == CS_TARGET_MET)) {
        return nullptr;
    }
    bool by_frequency = from->result == to->result && from->misses > 0 && to->misses > 0 &&
                        from->lasts == to->lasts &&
                        (to->lasts || !differ((double)from->value, (double)to->value));
    const bool is_same_loss = limit->types == 0 && from->result == to->result &&
                              from->value == to->value && to->n_missed_by < from->n_missed_by;
    by_count |= limit->types != 0 && !by_frequency && from->lasts && to->lasts &&
                from->result == to->result && from->n_missed_by != to->n_missed_by;
    enum cs_fixed_text text = is_same_loss                 ? CS_T_ASSESS_GAIN_FEWER
                              : limit->types == 0          ? CS_T_ASSESS_GAIN_OF
                              : by_count                   ? CS_T_ASSESS_GAIN_COUNT
                              : by_frequency               ? CS_T_ASSESS_GAIN_OFTEN
                              : limit->unstored != nullptr ? CS_T_ASSESS_GAIN_LOSS_AFTER
                                                           : CS_T_ASSESS_GAIN_AFTER;
    const char *texts[CS_BOTH];
    for (int side = 0; side < CS_BOTH; side++) {
        const struct cs_failure_verdict *it = both[side];
        texts[side] = by_count || is_same_loss         ? cs_doc_number(words, it->n_missed_by)
                      : text == CS_T_ASSESS_GAIN_OFTEN ? say_frequency(summary, limit, it->misses)
                      : it->result == CS_TARGET_UNDECIDED ? cs_doc_fixed(words, CS_T_IS_UNKNOWN)
                      : it->value > 0 && to->result == CS_TARGET_MET
                          ? cs_say_worst(words, limit, it)
                          : say_outcome(summary, limit, it);
    }
    return cs_doc_sentence(
        words, CS_SAID(words, text, {"name", summary->subjects[limit->subject].in_text},
                       {"failure", say_types(words, 1U << type)}, {"type", say_type(words, type)},
                       {"before", texts[CS_BEFORE]}, {"after", texts[CS_AFTER]}));
}

static bool is_harm(const struct cs_failure_verdict *from, const struct cs_failure_verdict *to)
{
    if (to->result != CS_TARGET_MISSED || from->result != CS_TARGET_MISSED) {
        return to->result == CS_TARGET_MISSED;
    }
    return from->lasts != to->lasts ? to->lasts
           : !to->lasts && differ((double)from->value, (double)to->value)
               ? to->value > from->value
               : to->misses > from->misses && differ(from->misses, to->misses);
}

/* Verdicts that improve come first. Each harm is told, at the end. */
const char *cs_say_single_gains(const struct cs_assessment_summary *summary,
                                const struct cs_combination *from, const struct cs_combination *to,
                                bool only_verdicts)
{
    const struct cs_assessment *assessment = summary->assessment;
    const char *text = nullptr;
    size_t count = 0;
    enum { VERDICTS, GAINS, HARMS, PASSES };
    for (int pass = 0; pass < PASSES; pass++) {
        for (size_t i = 0; i < assessment->n_target_limits * CS_AFTER_TYPES &&
                           (count < MOST_GAINS || pass == HARMS);
             i++) {
            size_t g = i / CS_AFTER_TYPES;
            const struct cs_judged_limit *limit = &assessment->target_limits[g];
            enum cs_failure_type type = type_at((int)(i % CS_AFTER_TYPES));
            const struct cs_failure_verdict *before = &from->limit_verdicts[g].after[type];
            const struct cs_failure_verdict *after = &to->limit_verdicts[g].after[type];
            int due = is_harm(before, after)            ? HARMS
                      : before->result == after->result ? GAINS
                                                        : VERDICTS;
            const bool is_told = due == pass && !(only_verdicts && before->result == after->result);
            const char *gain = is_told ? say_gain(summary, limit, type, before, after) : nullptr;
            if (gain != nullptr && (text == nullptr || strstr(text, gain) == nullptr)) {
                text = cs_join(summary->words, text, " ",
                               pass == HARMS ? CS_SAID(summary->words, CS_T_ASSESS_HARM_AFTER,
                                                       {"change", gain})
                                             : gain);
                count++;
            }
        }
    }
    return text;
}
