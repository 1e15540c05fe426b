/* Selects the summary of an assessment, and the causes that remain. */
#include "reports/assessment/summary.h"

#include <string.h>

#include "language/english/assessment.h"
#include "language/english/front.h"
#include "language/folders.h"

enum { CAUSES_NAMED = 2, MISSES_TOLD = 3 };

/* Where its servers differ, the figures are those of the worst. */
static const char *name_of(const struct cs_document *words, const struct cs_subject *subject,
                           const struct cs_subject_row *row)
{
    if (subject->n_services == 1) {
        return cs_service_label(words, subject->services[0]);
    }
    const bool names_both = subject->n_services == 2 && row->services[CS_BEFORE]->n_members == 2 &&
                            !cs_subject_is_whole(subject);
    for (int side = 0; !names_both && side < CS_BOTH; side++) {
        if (row->services[side]->n_members < subject->n_services) {
            return CS_SAID(words, CS_T_FRONT_WORST_OF, {"name", subject->short_name},
                           {"count", cs_doc_number(words, subject->n_services)});
        }
    }
    return subject->name;
}

/* The share of an availability's allowance that the recommended design uses. */
static double tightness_of(const struct cs_assessment *assessment,
                           const struct cs_judged_limit *limit)
{
    return assessment->after.combination->limit_verdicts[limit - assessment->target_limits]
               .judged_us /
           (double)limit->allowed;
}

const char *cs_say_allowed(const struct cs_document *words, const struct cs_subject_row *row,
                           const struct cs_judged_limit *limit)
{
    const enum cs_period_kind period = limit->rule.period;
    const double allowed = (double)limit->allowed / cs_periods_a_year(period);
    for (int side = 0; period == CS_LONG_RUN && side < CS_BOTH; side++) {
        const double downtime = row->services[side]->downtime_us.value;
        if (downtime > allowed && cs_rough(downtime) > allowed &&
            cs_rough(downtime) == cs_rough(allowed)) {
            return cs_say_span(words->arena, allowed);
        }
    }
    return cs_say_roughly(words->arena, allowed);
}

static struct cs_subject_row subject_row(const struct cs_assessment_summary *summary, size_t place)
{
    const struct cs_document *words = summary->words;
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_subject *subject = &assessment->subjects[place];
    struct cs_subject_row row = {.allowed = ""};
    for (int side = 0; side < CS_BOTH; side++) {
        const struct cs_campaign_result *result = summary->designs[side]->campaign_result;
        const struct cs_campaign_service *service = cs_campaign_most_down(result, subject->id);
        row.services[side] = service;
        if (service->downtime_us.value > 0) {
            const struct cs_campaign_result *const designs[] = {result, result};
            const struct cs_campaign_service *const services[] = {service, service};
            row.causes[side] = cs_select_causes(words, designs, services, false);
        }
    }
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        const struct cs_judged_limit *target_limit = &assessment->target_limits[g];
        if (target_limit->subject == place && target_limit->kind == CS_LIMIT_AVAILABILITY &&
            (row.limit == nullptr ||
             tightness_of(assessment, target_limit) > tightness_of(assessment, row.limit))) {
            row.limit = target_limit;
            row.allowed = cs_say_allowed(words, &row, target_limit);
        }
    }
    row.name = name_of(words, subject, &row);
    row.in_text = cs_subject_is_whole(subject) ? subject->short_name : row.name;
    row.name = cs_doc_sentence(words, row.name);
    return row;
}

static void select_subjects(struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    double most = -1;
    summary->subjects = CS_NEW_ARRAY(summary->words->arena, struct cs_subject_row,
                                     assessment->n_subjects + 1);
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        summary->subjects[s] = subject_row(summary, s);
        const struct cs_judged_limit *limit = summary->subjects[s].limit;
        if (limit != nullptr && tightness_of(assessment, limit) > most) {
            most = tightness_of(assessment, limit);
            summary->focus = s;
        }
    }
}

const char *cs_say_causes_left(const struct cs_assessment_summary *summary, size_t subject)
{
    const struct cs_document *words = summary->words;
    const struct cs_cause_rows *causes = &summary->subjects[subject].causes[CS_AFTER];
    const char *list = nullptr;
    for (size_t i = 0; i < causes->count && i < CAUSES_NAMED; i++) {
        list = cs_join(words, list, "; ",
                       cs_join(words, causes->list[i].title, ", ", causes->list[i].spans[0]));
    }
    return list == nullptr
               ? nullptr
               : CS_SAID(words, CS_T_ASSESS_REMAINS, {"name", summary->subjects[subject].in_text},
                         {"causes", list});
}

/* What keeps each target missed; if none is, the causes of downtime, beginning with the
 * subject that has the least to spare. */
static const char *say_remaining(const struct cs_assessment_summary *summary)
{
    const struct cs_document *words = summary->words;
    const char *text = nullptr;
    for (size_t i = 0; i < summary->target_limits.count && i < MISSES_TOLD; i++) {
        const struct cs_limit_row *row = &summary->target_limits.list[i];
        if (row->limit_verdicts[CS_AFTER]->result == CS_TARGET_MISSED) {
            text = cs_join(words, text, " ",
                           row->target_limit->kind == CS_LIMIT_AVAILABILITY
                               ? cs_say_causes_left(summary, row->target_limit->subject)
                               : cs_say_missed_by(summary, row, CS_AFTER));
        }
    }
    if (text != nullptr) {
        return text;
    }
    const size_t first = summary->target_limits.count == 0 ? 0 : summary->focus;
    const size_t count = summary->assessment->n_subjects;
    for (size_t i = 0; i < count && i < MISSES_TOLD; i++) {
        text = cs_join(words, text, " ", cs_say_causes_left(summary, (first + i) % count));
    }
    return text;
}

static const char *title_of(const struct cs_assessment_summary *summary)
{
    const struct cs_assessment *assessment = summary->assessment;
    const char *design = assessment->title != nullptr ? assessment->title
                                                      : cs_file_name(assessment->file);
    return summary->words->cover->title != nullptr
               ? summary->words->cover->title
               : CS_SAID(summary->words, CS_T_ASSESS_TITLE, {"design", design});
}

struct cs_judged_designs cs_judged_designs_of(const struct cs_assessment *assessment)
{
    return (struct cs_judged_designs){assessment->subjects,
                                      assessment->target_limits,
                                      assessment->n_target_limits,
                                      {assessment->before.combination->limit_verdicts,
                                       assessment->after.combination->limit_verdicts}};
}

struct cs_document *cs_assessment_document_new(struct cs_arena *arena, const struct cs_cover *cover)
{
    struct cs_cover *plain = CS_NEW(arena, struct cs_cover);
    struct cs_document *document = CS_NEW(arena, struct cs_document);
    plain->language = cs_language_find("en");
    document->arena = arena;
    document->cover = cover != nullptr ? cover : plain;
    return document;
}

const struct cs_assessment_summary *
cs_assessment_summary_make(struct cs_arena *arena, const struct cs_assessment_report *report)
{
    const struct cs_assessment *assessment = report->assessment;
    const struct cs_document *words = cs_assessment_document_new(arena, report->cover);
    struct cs_assessment_summary *summary = CS_NEW(arena, struct cs_assessment_summary);
    *summary = (struct cs_assessment_summary){.words = words,
                                              .report = report,
                                              .assessment = assessment,
                                              .designs = {&assessment->before, &assessment->after}};
    summary->title = title_of(summary);
    select_subjects(summary);
    summary->target_limits = cs_select_target_limits(summary);
    cs_select_steps(summary);
    cs_select_doubts(summary);
    cs_select_verdict(summary);
    cs_select_choice(summary);
    cs_select_cautions(summary);
    summary->remaining = say_remaining(summary);
    summary->basis = cs_say_basis(words, &assessment->before.campaign_result, 1);
    return summary;
}
