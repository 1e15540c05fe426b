/* How sure the answer of an assessment is: the chances of its targets, and the ranges. */
#include "language/english/assessment.h"
#include "reports/assessment/summary.h"

/* Without targets, or with an availability that is not surely met. */
static bool is_downtime_asked(const struct cs_assessment *assessment)
{
    bool is = assessment->n_target_limits == 0;
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        is |= assessment->target_limits[g].kind == CS_LIMIT_AVAILABILITY &&
              assessment->after.chances.each[g] < CS_NEARLY_ALL;
    }
    return is;
}

/* Without a target that the cases decide: how far the downtime moves. */
static const char *say_ranges(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    struct cs_short_list ranges = {0};
    if (!is_downtime_asked(summary->assessment)) {
        return nullptr;
    }
    for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
        const char *range = cs_say_plausible(words, summary->subjects[s].services[CS_AFTER]);
        if (range != nullptr) {
            cs_short_list_add(words, &ranges,
                              CS_SAID(words, CS_T_ASSESS_RANGE_OF,
                                      {"name", summary->subjects[s].in_text}, {"range", range}));
        }
    }
    return ranges.count == 0 ? nullptr
                             : CS_SAID(words,
                                       summary->assessment->n_steps > 0 ? CS_T_ASSESS_RANGE_AFTER
                                                                        : CS_T_ASSESS_RANGE,
                                       {"ranges", cs_short_list_text(words, &ranges)});
}

/* Lower is more in doubt. A met target that may be missed comes before the reverse. */
static double doubt_order(const struct cs_assessment *assessment, size_t limit)
{
    const double chance = assessment->after.chances.each[limit];
    return assessment->after.combination->limit_verdicts[limit].result == CS_TARGET_MISSED
               ? 2 - chance
               : chance;
}

/* Of the target that is most in doubt; NULL: none depends on the case. */
static const char *say_chances(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_chances *chances = &assessment->after.chances;
    size_t most = SIZE_MAX;
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        const bool is_due = cs_is_open(chances->each[g]) ||
                            (assessment->target_limits[g].kind == CS_LIMIT_AVAILABILITY &&
                             chances->all >= CS_NEARLY_ALL);
        if (is_due &&
            (most == SIZE_MAX || doubt_order(assessment, g) < doubt_order(assessment, most))) {
            most = g;
        }
    }
    if (most == SIZE_MAX) {
        return nullptr;
    }
    const struct cs_judged_limit *limit = &assessment->target_limits[most];
    return CS_SAID(
        summary->words,
        assessment->n_target_limits > 1 ? CS_T_ASSESS_CHANCE_OF
        : assessment->n_steps > 0       ? CS_T_ASSESS_CHANCES_AFTER
                                        : CS_T_ASSESS_CHANCES,
        {"name", summary->subjects[limit->subject].in_text}, {"target", limit->text},
        {"then", assessment->n_steps > 0 ? cs_doc_fixed(summary->words, CS_T_ASSESS_THEN) : ""},
        {"cases", cs_say_cases(summary->words, chances->each[most])});
}

void cs_select_doubts(struct cs_assessment_summary *summary)
{
    const char *chances = say_chances(summary);
    const struct cs_campaign_guess *measure = summary->assessment->after.chances.measure;
    summary->robustness = cs_unlikely_row(&summary->target_limits) != nullptr
                              ? cs_say_measure(summary->words, measure)
                          : chances == nullptr ? say_ranges(summary)
                                               : cs_join(summary->words, chances, " ",
                                                         cs_say_measure(summary->words, measure));
}

const struct cs_range_row *cs_assessment_range_rows(const struct cs_assessment_summary *summary,
                                                    size_t *count)
{
    const struct cs_document *words = summary->words;
    const size_t subjects = summary->assessment->n_subjects;
    struct cs_range_row *rows = CS_NEW_ARRAY(words->arena, struct cs_range_row,
                                             CS_BOTH * subjects + 1);
    *count = 0;
    for (size_t s = 0; s < subjects; s++) {
        const struct cs_subject_row *it = &summary->subjects[s];
        rows[(*count)++] = (struct cs_range_row){it->name, it->services[CS_BEFORE], false};
        if (!cs_stays_the_same(summary->assessment, s)) {
            rows[(*count)++] = (struct cs_range_row){
                CS_SAID(words, CS_T_ASSESS_RATE_AFTER, {"title", it->name}), it->services[CS_AFTER],
                true};
        }
    }
    return rows;
}
