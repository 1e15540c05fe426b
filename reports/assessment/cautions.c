/* What a reader must know beside the verdict: findings of the review, and assumptions that decide.
 */
#include <string.h>

#include "language/english/assessment.h"
#include "language/english/campaigns.h"
#include "reports/assessment/summary.h"
#include "reports/campaigns/summary/page.h"
#include "reports/run/review.h"

enum {
    GRAVE = 5, /* the impact of a finding that can stop every service for long */
    MOST_GRAVE = 3
};

static bool has_check(const struct cs_design_review *review, const char *id)
{
    for (size_t i = 0; i < review->n_findings; i++) {
        if (strcmp(review->findings[i].check->id, id) == 0) {
            return true;
        }
    }
    return false;
}

/* The first warning of each check that is grave. */
static void tell_warnings(struct cs_document *draft, const struct cs_design_review *after,
                          enum cs_fixed_text text)
{
    size_t grave = 0;
    for (size_t i = 0; i < after->n_findings; i++) {
        const struct cs_design_finding *it = &after->findings[i];
        if (it->check->priority != CS_PRIORITY_WARNING || (i > 0 && it[-1].check == it->check)) {
            continue;
        }
        if (it->check->impact >= GRAVE && grave++ < MOST_GRAVE) {
            cs_doc_text(draft, CS_INK_DOUBT, CS_SAID(draft, text, {"finding", it->plain}));
        }
    }
    if (grave > MOST_GRAVE) {
        cs_doc_text(draft, CS_INK_DOUBT,
                    CS_SAID(draft, CS_T_ASSESS_MORE_WARNINGS,
                            {"count", cs_doc_number(draft, grave - MOST_GRAVE)}));
    }
}

/* The review's remedy for a witness does harm by itself where a cut link can part the cluster from
 * its storage. */
static void tell_witness_link(struct cs_document *draft, const struct cs_design_review *review)
{
    if (has_check(review, "CHK-DOMAIN-SAME-SIDE") &&
        (has_check(review, "CHK-DOMAIN-WITNESS") ||
         has_check(review, "CHK-DOMAIN-MIRROR-WITNESS"))) {
        cs_doc_text(draft, CS_INK_DOUBT, cs_doc_fixed(draft, CS_T_ASSESS_WITNESS_NEEDS_LINK));
    }
}

/* The first limit that only purchases meet, although the design exceeds it by at most a half. The
 * ranges of assumed durations are wider than that. */
static void tell_near_miss(struct cs_document *draft, const struct cs_assessment_summary *summary)
{
    const struct cs_limit_rows *limits = &summary->target_limits;
    for (const struct cs_limit_row *row = limits->list; row < limits->list + limits->count; row++) {
        const struct cs_failure_verdict *before = &row->limit_verdicts[CS_BEFORE]->all;
        const cs_time allowed = row->target_limit->allowed;
        if (row->target_limit->types != 0 && before->result == CS_TARGET_MISSED && !before->lasts &&
            before->value - allowed <= allowed / 2 &&
            row->limit_verdicts[CS_AFTER]->result == CS_TARGET_MET &&
            summary->assessment->after.combination->price.purchases > 0) {
            cs_doc_text(draft, CS_INK_DOUBT,
                        CS_SAID(draft, CS_T_ASSESS_NEAR_MISS, {"name", row->in_text},
                                {"value", row->values[CS_BEFORE]},
                                {"allowed", cs_say_span(draft->arena, (double)allowed)}));
            return;
        }
    }
}

/* The first subject whose simulated downtime is below the calculated range, because its rare
 * failures did not occur. */
static void tell_few_years(struct cs_document *draft, const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        const struct cs_campaign_service *it = cs_campaign_most_down(
            assessment->before.campaign_result, assessment->subjects[s].id);
        if (it != nullptr && it->sensitivity.doubt_low_us > it->downtime_us.value + CS_MINUTE &&
            it->downtime_us.high > it->sensitivity.doubt_low_us) {
            cs_doc_text(
                draft, CS_INK_DOUBT,
                CS_SAID(draft, CS_T_ASSESS_FEW_YEARS, {"name", summary->subjects[s].in_text},
                        {"low", cs_say_roughly(draft->arena, it->sensitivity.doubt_low_us)},
                        {"high", cs_say_roughly(draft->arena, it->sensitivity.doubt_high_us)}));
            return;
        }
    }
}

static void select_warnings(struct cs_assessment_summary *summary)
{
    const struct cs_design_review *review = summary->report->review;
    const struct cs_campaign_result *result = summary->assessment->before.campaign_result;
    struct cs_document draft = cs_draft(summary->words);
    size_t errors = review == nullptr ? 0 : review->of[CS_PRIORITY_ERROR];
    const struct cs_design_review *after = summary->report->review_after;
    const bool is_corrected = after != nullptr && after->of[CS_PRIORITY_ERROR] == 0;
    if (errors > 0) {
        cs_doc_text(&draft, CS_INK_BAD,
                    CS_SAID(&draft,
                            is_corrected ? CS_T_ASSESS_ERRORS_CORRECTED : CS_T_ASSESS_ERRORS_FIRST,
                            {"count", cs_doc_number(&draft, errors)},
                            {"error", review->findings[0].plain}));
    }
    if (review != nullptr && after != nullptr) {
        tell_warnings(&draft, after,
                      summary->assessment->n_steps > 0 ? CS_T_ASSESS_WARNING_STAYS
                                                       : CS_T_ASSESS_WARNING);
        tell_witness_link(&draft, after);
    }
    if (!cs_tell_nothing_fails(&draft, &result, 1) &&
        !cs_tell_check(&draft, result, errors > 0, nullptr) && summary->assessment->n_steps > 0) {
        (void)cs_tell_check(&draft, summary->assessment->after.campaign_result,
                            errors > 0 && !is_corrected,
                            cs_doc_fixed(&draft, CS_T_SIZE_DISAGREES_CHANGED));
    }
    tell_few_years(&draft, summary);
    tell_near_miss(&draft, summary);

    cs_tell_optional(&draft, CS_INK_DOUBT, summary->assessment->premises);
    const struct cs_campaign_result *final = summary->assessment->n_steps > 0
                                                 ? summary->assessment->after.campaign_result
                                                 : result;
    cs_tell_optional(&draft, CS_INK_PLAIN, cs_say_forced(&draft, final));
    summary->warnings = cs_paragraphs_of(&draft);
}

static const char *say_operators(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const struct cs_premise_case *it = summary->assessment->operators;
    enum cs_fixed_text text = it->target_limit == nullptr ? CS_T_ASSESS_OPERATORS_DOWNTIME
                              : it->is_lost               ? CS_T_ASSESS_OPERATORS_MISS
                                                          : CS_T_ASSESS_OPERATORS_WORSE;
    return CS_SAID(words, text, {"domain", it->place},
                   {"name", summary->subjects[it->subject].in_text},
                   {"target", it->target_limit == nullptr ? "" : it->target_limit->text});
}

static const char *say_lost_operators(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        const struct cs_judged_limit *limit = &assessment->target_limits[g];
        const char *place = assessment->after.combination->limit_verdicts[g].operators_lost;
        if (place != nullptr) {
            return CS_SAID(summary->words,
                           cs_service_class_of(assessment->subjects[limit->subject].id) ==
                                   CS_SERVICE_RECORDING
                               ? CS_T_ASSESS_CAMERAS_LOST
                               : CS_T_ASSESS_OPERATORS_LOST,
                           {"domain", place}, {"name", summary->subjects[limit->subject].in_text},
                           {"target", cs_say_target_limit(summary->words, limit)});
        }
    }
    return nullptr;
}

void cs_select_cautions(struct cs_assessment_summary *summary)
{
    select_warnings(summary);
    summary->operators = summary->assessment->operators == nullptr ? say_lost_operators(summary)
                                                                   : say_operators(summary);
}
