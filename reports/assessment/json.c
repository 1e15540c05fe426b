/* An assessment as JSON: the summary, and the figures behind it. docs/json.md has the members.
 */
#include <inttypes.h>
#include <math.h>

#include "language/english/assessment.h"
#include "language/tasks.h"
#include "reports/acceptance/report.h"
#include "reports/assessment/layout.h"
#include "reports/assessment/summary.h"
#include "reports/campaigns/periods.h"
#include "reports/run/review.h"
#include "reports/run/summary.h"
#include "reports/weak_points/summary.h"
#include "sim/base/json_writer.h"

/* Whole microseconds; null if it is no number. */
static void put_time(struct cs_text *out, const char *name, double us)
{
    if (fabs(us) <= CS_LONGEST_US) {
        cs_json_integer(out, name, llround(us));
    } else {
        cs_json_text(out, name, nullptr);
    }
}

static void put_number(struct cs_text *out, const char *name, double value)
{
    char text[40];
    cs_json_begin(out, name, isfinite(value) ? cs_say_exactly(value, text, sizeof text) : "null");
}

static void put_estimate(struct cs_text *out, const char *name, const struct cs_estimate *estimate)
{
    cs_json_begin(out, name, "{");
    put_time(out, "value", estimate->value);
    put_time(out, "low", estimate->known ? estimate->low : NAN);
    put_time(out, "high", estimate->known ? estimate->high : NAN);
    cs_text_puts(out, "}");
}

static void put_price(struct cs_text *out, const struct cs_price *price)
{
    cs_json_begin(out, "price", "{");
    cs_json_integer(out, "purchases", price->purchases);
    cs_json_integer(out, "unpriced", price->unpriced);
    cs_json_integer(out, "work", price->work);
    cs_json_integer(out, "cents", price->cents);
    cs_json_text(out, "text", price->text);
    cs_text_puts(out, "}");
}

static void put_ids(struct cs_text *out, const char *name, const struct cs_upgrade *const *upgrades,
                    size_t count)
{
    cs_json_begin(out, name, "[");
    for (size_t i = 0; i < count; i++) {
        cs_json_text(out, nullptr, upgrades[i]->id);
    }
    cs_text_puts(out, "]");
}

static void put_list(struct cs_text *out, const char *name, const char *const *texts, size_t count)
{
    cs_json_begin(out, name, "[");
    for (size_t i = 0; i < count; i++) {
        cs_json_text(out, nullptr, texts[i]);
    }
    cs_text_puts(out, "]");
}

/* ---- The summary ---- */

static void put_change_row(struct cs_text *out, const char *name, const struct cs_change_row *row,
                           size_t subjects)
{
    cs_json_begin(out, name, "{");
    cs_json_text(out, "number", row->number);
    cs_json_text(out, "title", row->title);
    cs_json_text(out, "gain", row->gain);
    cs_json_text(out, "downtime", row->downtime);
    cs_json_text(out, "cost", row->cost);
    cs_json_text(out, "targetsMet", row->met);
    cs_json_text(out, "effect", row->effect);
    cs_json_flag(out, "meetsAll", row->meets_all);
    put_list(out, "figures", row->figures, subjects);
    cs_json_text(out, "reason", row->reason);
    cs_text_puts(out, "}");
}

static void put_type_rows(struct cs_text *out, const struct cs_limit_row *row)
{
    cs_json_begin(out, "types", "[");
    for (const struct cs_type_row *it = row->types; it < row->types + row->n_types; it++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "label", cs_failure_types[it->type].label);
        cs_json_text(out, "before", it->texts[CS_BEFORE]);
        cs_json_text(out, "after", it->texts[CS_AFTER]);
        cs_json_text(out, "beforeResult",
                     cs_target_words[row->limit_verdicts[CS_BEFORE]->after[it->type].result]);
        cs_json_text(out, "afterResult",
                     cs_target_words[row->limit_verdicts[CS_AFTER]->after[it->type].result]);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

/* The place in `targets` of the service that does worst with the limit. */
static size_t worst_service(const struct cs_assessment_summary *summary, size_t limit, int side)
{
    const struct cs_assessment *assessment = summary->assessment;
    const struct cs_limit_verdict *limit_verdicts = summary->designs[side]->by_service;
    const struct cs_limit_verdict *worst = nullptr;
    for (size_t i = 0; i < assessment->n_service_limits; i++) {
        const struct cs_limit_verdict *it = &limit_verdicts[i];
        if (assessment->service_limits[i].target_limit == limit &&
            (worst == nullptr ||
             (it->all.lasts != worst->all.lasts ? it->all.lasts
                                                : it->value.value > worst->value.value))) {
            worst = it;
        }
    }
    CS_ASSERT(worst != nullptr);
    return (size_t)(worst - limit_verdicts);
}

static void put_limit_rows(struct cs_text *out, const struct cs_assessment_summary *summary)
{
    cs_json_begin(out, "targets", "[");
    for (size_t i = 0; i < summary->target_limits.n_shown; i++) {
        const struct cs_limit_row *row = &summary->target_limits.list[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "name", row->name);
        cs_json_text(out, "target", row->target);
        cs_json_text(out, "before", row->results[CS_BEFORE]);
        cs_json_text(out, "after", row->results[CS_AFTER]);
        cs_json_text(out, "beforeResult",
                     cs_target_words[cs_verdict_on(row->limit_verdicts[CS_BEFORE])]);
        cs_json_text(out, "afterResult",
                     cs_target_words[cs_verdict_on(row->limit_verdicts[CS_AFTER])]);
        size_t limit = (size_t)(row->target_limit - summary->assessment->target_limits);
        cs_json_count(out, "worstBefore", worst_service(summary, limit, CS_BEFORE));
        cs_json_count(out, "worstAfter", worst_service(summary, limit, CS_AFTER));
        cs_json_count(out, "given", limit);
        put_type_rows(out, row);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_text(out, "targetsLeftOut", summary->target_limits.left_out);
}

static void put_causes(struct cs_text *out, const struct cs_subject_row *subject)
{
    const struct cs_cause_rows *causes = &subject->causes[CS_AFTER];
    cs_json_begin(out, "causes", "[");
    for (size_t i = 0; i < causes->count; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "title", causes->list[i].title);
        cs_json_text(out, "onceIn", causes->list[i].period);
        cs_json_text(out, "downtime", causes->list[i].spans[0]);
        put_number(out, "part", causes->list[i].parts[0]);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_subject_rows(struct cs_text *out, const struct cs_assessment_summary *summary)
{
    cs_json_begin(out, "subjects", "[");
    for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "name", summary->subjects[s].name);
        cs_json_text(out, "allowed", summary->subjects[s].allowed);
        put_causes(out, &summary->subjects[s]);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

/* What the page shows below the verdict. */
static void put_blocks(struct cs_text *out, const struct cs_assessment_summary *summary)
{
    struct cs_document page = cs_draft(summary->words);
    const struct cs_assessment_layout layout = {&page, summary, false};
    cs_assessment_add_overview(&layout);
    cs_tell_optional(&page, CS_INK_FAINT, summary->assessment->unused_prices);
    if (summary->assessment->n_steps > 0) {
        cs_doc_section(&page, "proposal", CS_T_ASSESS_PROPOSED);
        cs_assessment_add_steps(&layout);
    }
    cs_assessment_add_needs(&layout);
    cs_assessment_add_types(&layout);
    if (summary->robustness != nullptr) {
        cs_assessment_add_doubts(&layout);
    }
    cs_document_json(out, &page);
}

static void put_summary(struct cs_text *out, const struct cs_assessment_summary *summary)
{
    cs_json_begin(out, "summary", "{");
    cs_json_text(out, "headline", summary->headline);
    cs_json_text(out, "sentence", summary->sentence);
    cs_json_begin(out, "warnings", "[");
    for (size_t i = 0; i < summary->warnings.count; i++) {
        cs_json_text(out, nullptr, summary->warnings.list[i].text);
    }
    cs_text_puts(out, "]");
    cs_json_text(out, "name", summary->subjects[summary->assessment->lead].in_text);
    put_change_row(out, "start", &summary->start, summary->assessment->n_subjects);
    cs_json_begin(out, "steps", "[");
    for (size_t i = 0; i < summary->assessment->n_steps; i++) {
        put_change_row(out, nullptr, &summary->steps[i], summary->assessment->n_subjects);
    }
    cs_text_puts(out, "]");
    put_change_row(out, "total", &summary->total, summary->assessment->n_subjects);
    put_limit_rows(out, summary);
    cs_json_text(out, "causesOf", summary->subjects[summary->focus].name);
    put_causes(out, &summary->subjects[summary->focus]);
    cs_json_text(out, "remaining", summary->remaining);
    cs_json_text(out, "robustness", summary->robustness);
    put_blocks(out, summary);
    cs_json_text(out, "choice",
                 cs_join(summary->words, cs_say_choice(summary, true), " ",
                         summary->assessment->unused_prices));
    cs_json_text(out, "excluded", summary->excluded);
    cs_json_text(out, "basis", summary->basis);
    put_subject_rows(out, summary);
    cs_json_text(out, "notTried", cs_say_not_tried(summary, true));
    cs_json_text(out, "budget", cs_say_budget(summary, true));
    cs_json_text(out, "operators", summary->operators);
    cs_text_puts(out, "}");
}

/* ---- The figures ---- */

static void put_subjects(struct cs_text *out, const struct cs_assessment_summary *summary)
{
    cs_json_begin(out, "subjects", "[");
    for (size_t s = 0; s < summary->assessment->n_subjects; s++) {
        const struct cs_subject *subject = &summary->assessment->subjects[s];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "id", subject->id);
        cs_json_text(out, "name", summary->subjects[s].name);
        put_list(out, "services", subject->services, subject->n_services);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

/* Its members, without the braces. */
static void put_limit(struct cs_text *out, const struct cs_judged_limit *limit, const char *service)
{
    static const char *const kinds[CS_LIMIT_KINDS] = {"availability", "outage", "data loss"};
    cs_json_text(out, "kind", kinds[limit->kind]);
    cs_json_text(out, "service", service);
    cs_json_text(out, "text", limit->text);
    cs_json_integer(out, "allowed_us", limit->allowed);
}

static void put_limits(struct cs_text *out, const struct cs_assessment *assessment)
{
    cs_json_begin(out, "targets", "[");
    for (size_t i = 0; i < assessment->n_service_limits; i++) {
        const struct cs_service_limit *it = &assessment->service_limits[i];
        cs_json_begin(out, nullptr, "{");
        put_limit(out, &assessment->target_limits[it->target_limit], it->service);
        cs_json_count(out, "given", it->target_limit);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "givenTargets", "[");
    for (size_t i = 0; i < assessment->n_target_limits; i++) {
        const struct cs_judged_limit *limit = &assessment->target_limits[i];
        cs_json_begin(out, nullptr, "{");
        put_limit(out, limit, assessment->subjects[limit->subject].id);
        cs_json_count(out, "subject", limit->subject);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    if (assessment->n_untested > 0) {
        put_list(out, "notTested", assessment->untested, assessment->n_untested);
    }
}

static void put_upgrades(struct cs_text *out, const struct cs_assessment *assessment)
{
    cs_json_begin(out, "changes", "[");
    for (size_t i = 0; i < assessment->n_upgrades; i++) {
        const struct cs_upgrade *upgrade = &assessment->upgrades[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "id", upgrade->id);
        cs_json_text(out, "title", upgrade->title);
        cs_json_text(out, "drawback", upgrade->drawback);
        put_list(out, "set", upgrade->changes, upgrade->n_changes);
        put_price(out, &upgrade->price);
        cs_json_flag(out, "byUser", upgrade->is_users);
        cs_json_text(out, "excluded", upgrade->excluded);
        cs_json_text(out, "removes", upgrade->removes);
        put_list(out, "announces", upgrade->announces, upgrade->n_announces);
        cs_json_flag(out, "correction", upgrade->is_correction);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "notTried", "[");
    for (size_t i = 0; i < assessment->n_not_tried; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "id", assessment->not_tried[i].id);
        cs_json_text(out, "title", assessment->not_tried[i].title);
        cs_json_text(out, "reason", assessment->not_tried[i].reason);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_downtimes(struct cs_text *out, const struct cs_assessment *assessment,
                          const struct cs_combination *combination)
{
    put_estimate(out, "downtime_us", &combination->downtimes[assessment->lead]);
    cs_json_begin(out, "downtimes_us", "[");
    for (size_t s = 0; s < assessment->n_subjects; s++) {
        put_estimate(out, nullptr, &combination->downtimes[s]);
    }
    cs_text_puts(out, "]");
}

/* Its members, without the braces. */
static void put_combination(struct cs_text *out, const struct cs_assessment *assessment,
                            const struct cs_combination *combination)
{
    put_ids(out, "changes", combination->upgrades, combination->n_upgrades);
    put_price(out, &combination->price);
    put_downtimes(out, assessment, combination);
    cs_json_flag(out, "meetsAll", combination->meets_all);
}

static void put_types(struct cs_text *out, const struct cs_judged_limit *limit,
                      const struct cs_limit_verdict *verdict)
{
    cs_json_begin(out, "types", "[");
    for (int type = 0; limit->types != 0 && type < CS_AFTER_TYPES; type++) {
        const struct cs_failure_verdict *it = &verdict->after[type];
        if (it->result != CS_TARGET_NONE) {
            cs_json_begin(out, nullptr, "{");
            cs_json_text(out, "type",
                         type == CS_AFTER_OTHER ? "other" : cs_failure_types[type].wire);
            cs_json_text(out, "result", cs_target_words[it->result]);
            cs_json_text(out, "worst", it->worst);
            cs_json_integer(out, "value_us", it->value);
            cs_json_flag(out, "ongoing", it->lasts);
            cs_json_flag(out, "narrow", it->is_narrow);
            cs_json_tasks(out, it->tasks);
            cs_json_count(out, "failuresMissed", it->n_missed_by);
            put_number(out, "missesPerYear", it->misses);
            cs_text_puts(out, "}");
        }
    }
    cs_text_puts(out, "]");
}

/* Its members, without the braces. */
static void put_verdict(struct cs_text *out, const struct cs_judged_limit *limit,
                        const struct cs_limit_verdict *verdict)
{
    cs_json_text(out, "result", cs_target_words[cs_verdict_on(verdict)]);
    if (cs_is_probably_missed(verdict)) {
        cs_json_flag(out, "probablyMissed", true);
    }
    put_estimate(out, "value_us", &verdict->value);
    if (limit->kind == CS_LIMIT_AVAILABILITY) {
        cs_periods_json(out, limit->rule, &verdict->missed_periods);
    }
    cs_json_flag(out, "ongoing", verdict->all.lasts);
    put_list(out, "missedBy", verdict->missed_by, verdict->n_missed_by);
}

static void put_verdicts(struct cs_text *out, const struct cs_assessment *assessment,
                         const struct cs_combination *combination, const double *chances)
{
    cs_json_begin(out, "givenTargets", "[");
    for (size_t i = 0; i < assessment->n_target_limits; i++) {
        const struct cs_limit_verdict *verdict = &combination->limit_verdicts[i];
        cs_json_begin(out, nullptr, "{");
        put_verdict(out, &assessment->target_limits[i], verdict);
        put_number(out, "missesPerYear", verdict->all.misses);
        cs_weak_json_common(out, &verdict->all.common);
        if (chances != nullptr) {
            cs_json_chance(out, "chance", chances[i]);
        }
        put_types(out, &assessment->target_limits[i], verdict);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_service_verdicts(struct cs_text *out, const struct cs_assessment *assessment,
                                 const struct cs_examined *design)
{
    cs_json_begin(out, "targets", "[");
    for (size_t i = 0; i < assessment->n_service_limits; i++) {
        cs_json_begin(out, nullptr, "{");
        put_verdict(out, &assessment->target_limits[assessment->service_limits[i].target_limit],
                    &design->by_service[i]);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_design(struct cs_text *out, const struct cs_assessment_summary *summary, int side)
{
    const struct cs_examined *design = summary->designs[side];
    const struct cs_design_review *review = side == CS_BEFORE ? summary->report->review
                                                              : summary->report->review_after;
    cs_json_begin(out, side == CS_BEFORE ? "before" : "after", "{");
    put_combination(out, summary->assessment, design->combination);
    put_service_verdicts(out, summary->assessment, design);
    put_verdicts(out, summary->assessment, design->combination, design->chances.each);
    cs_json_chance(out, "chance",
                   summary->assessment->n_target_limits > 0 ? design->chances.all : -1);
    cs_json_text(out, "measure",
                 design->chances.measure == nullptr
                     ? nullptr
                     : cs_say_guess(summary->words, design->chances.measure));
    put_number(out, "years", design->campaign_result->years);
    cs_json_text(out, "seed",
                 cs_arena_printf(summary->words->arena, "%" PRIu64, design->campaign_result->seed));
    cs_json_text(out, "campaign", design->campaign_result->command);
    cs_json_count(out, "singleFailuresMissed", design->n_missed);
    cs_json_count(out, "errors", review == nullptr ? 0 : review->of[CS_PRIORITY_ERROR]);
    cs_text_puts(out, "}");
}

static void put_steps(struct cs_text *out, const struct cs_assessment *assessment)
{
    size_t lead = assessment->lead;
    cs_json_begin(out, "steps", "[");
    for (size_t i = 0; i < assessment->n_steps; i++) {
        const struct cs_upgrade_step *step = &assessment->steps[i];
        double gain = cs_step_reached(assessment, i)->downtimes[lead].value -
                      step->reached->downtimes[lead].value;
        cs_json_begin(out, nullptr, "{");
        put_ids(out, "changes", step->upgrades, step->n_upgrades);
        put_price(out, &step->price);
        put_downtimes(out, assessment, step->reached);
        put_time(out, "gain_us", step->is_same[lead] ? 0 : gain);
        cs_json_begin(out, "same", "[");
        for (size_t s = 0; s < assessment->n_subjects; s++) {
            cs_json_flag(out, nullptr, step->is_same[s]);
        }
        cs_text_puts(out, "]");
        put_list(out, "removes", step->removes, step->n_removes);
        cs_json_text(out, "curesTest", step->test);
        put_verdicts(out, assessment, step->reached, nullptr);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_offer(struct cs_text *out, const char *name, const struct cs_assessment *assessment,
                      const struct cs_combination *combination)
{
    cs_json_begin(out, name, combination == nullptr ? "null" : "{");
    if (combination != nullptr) {
        put_combination(out, assessment, combination);
        put_verdicts(out, assessment, combination, nullptr);
        cs_text_puts(out, "}");
    }
}

static void put_budget(struct cs_text *out, const struct cs_assessment *assessment)
{
    cs_json_begin(out, "budget", assessment->budget == nullptr ? "null" : "{");
    if (assessment->budget != nullptr) {
        cs_json_integer(out, "cents", assessment->budget->cents);
        cs_json_text(out, "text", assessment->budget->text);
        put_offer(out, "next", assessment, assessment->next.combination);
        put_offer(out, "unlimited", assessment, assessment->unlimited.combination);
        cs_text_puts(out, "}");
    }
}

static void put_alternatives(struct cs_text *out, const struct cs_assessment *assessment)
{
    cs_json_begin(out, "instead", "[");
    for (size_t g = 0; g < assessment->n_target_limits; g++) {
        put_offer(out, nullptr, assessment,
                  assessment->instead == nullptr ? nullptr : assessment->instead[g]);
    }
    cs_text_puts(out, "]");
}

static void put_search(struct cs_text *out, const struct cs_assessment *assessment)
{
    cs_json_flag(out, "byPrice", assessment->by_price);
    cs_json_flag(out, "cutShort", assessment->is_cut_short);
    put_number(out, "combinations", assessment->combinations);
    put_number(out, "searchYears", assessment->search_years);
    cs_json_begin(out, "tried", "[");
    for (size_t i = 0; i < assessment->n_tried; i++) {
        cs_json_begin(out, nullptr, "{");
        put_combination(out, assessment, assessment->tried[i]);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_doubts(struct cs_text *out, const struct cs_assessment *assessment)
{
    cs_json_begin(out, "sensitivity", "[");
    for (size_t i = 0; i < assessment->n_doubts; i++) {
        const struct cs_doubt_case *doubt = &assessment->doubts[i];
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "failure", doubt->title);
        put_number(out, "factor", doubt->factor);
        put_time(out, "before_us", doubt->before_us[assessment->lead]);
        put_time(out, "after_us", doubt->after_us[assessment->lead]);
        cs_json_flag(out, "meetsAll", doubt->meets_all);
        cs_json_begin(out, "otherChoice", doubt->needs_no_change ? "[]" : "null");
        cs_json_flag(out, "meetsAvailability", doubt->meets_availability);
        cs_json_begin(out, "subjects", "[");
        for (size_t s = 0; s < assessment->n_subjects; s++) {
            cs_json_begin(out, nullptr, "{");
            put_time(out, "before_us", doubt->before_us[s]);
            put_time(out, "after_us", doubt->after_us[s]);
            cs_text_puts(out, "}");
        }
        cs_text_puts(out, "]");
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_extras(struct cs_text *out, const struct cs_assessment_summary *summary)
{
    const struct cs_assessment_report *report = summary->report;
    cs_json_text(out, "saved", report->saved);
    cs_json_text(out, "reportNumber", summary->words->cover->number);
    cs_json_text(out, "conclusion", summary->words->cover->conclusion);
    cs_json_begin(out, "scenarios", "[");
    for (size_t i = 0; i < report->n_scenarios; i++) {
        const struct cs_summary *run = cs_summary_make(report->scenarios[i]);
        cs_json_begin(out, nullptr, "{");
        cs_json_text(out, "title", cs_scenario_title(report->scenarios[i]));
        cs_json_text(out, "headline", run->headline);
        cs_json_text(out, "sentence", run->sentence);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "testPlan", report->plan == nullptr ? "null" : "");
    if (report->plan != nullptr) {
        struct cs_text plan = {0};
        cs_acceptance_json(
            &plan, &(struct cs_acceptance_report){.plan = report->plan, .cover = report->cover});
        cs_text_add(out, plan.bytes, plan.length);
        cs_text_free(&plan);
    }
}

void cs_assessment_json(struct cs_text *out, const struct cs_assessment_report *report)
{
    static const char *const verdicts[CS_ASSESS_VERDICTS] = {"no targets", "met", "reachable",
                                                             "out of reach", "undecided"};
    struct cs_arena *arena = cs_arena_new(CS_CAMPAIGN_MEMORY);
    const struct cs_assessment_summary *summary = cs_assessment_summary_make(arena, report);
    const struct cs_assessment *assessment = report->assessment;
    cs_text_puts(out, "{");
    cs_json_text(out, "file", assessment->file);
    cs_json_text(out, "replay", report->command);
    cs_json_text(out, "title", assessment->title);
    const bool is_unlikely = assessment->verdict == CS_ASSESS_MET &&
                             cs_count_likely_met(assessment->before.combination->limit_verdicts,
                                                 assessment->n_target_limits) <
                                 cs_count_verdicts(assessment->before.combination->limit_verdicts,
                                                   assessment->n_target_limits, CS_TARGET_MET);
    cs_json_text(out, "verdict", verdicts[is_unlikely ? CS_ASSESS_UNDECIDED : assessment->verdict]);
    cs_json_text(out, "service", assessment->subjects[assessment->lead].id);
    put_summary(out, summary);
    cs_needs_json(out, &summary->assessment->needs);
    put_subjects(out, summary);
    put_limits(out, assessment);
    put_upgrades(out, assessment);
    put_design(out, summary, CS_BEFORE);
    put_design(out, summary, CS_AFTER);
    put_steps(out, assessment);
    put_budget(out, assessment);
    put_alternatives(out, assessment);
    put_search(out, assessment);
    put_doubts(out, assessment);
    put_extras(out, summary);
    cs_assessment_architecture_json(out, summary);
    cs_text_puts(out, "}\n");
    cs_arena_free(arena);
}
