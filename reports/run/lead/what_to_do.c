/* "What to do": the action, its gain, its cost, and what remains. */
#include "language/english/lead.h"
#include "reports/run/advice.h"
#include "reports/run/lead/lead.h"
#include "reports/run/lead/page.h"
#include "reports/run/pages.h"

#define FILLED(report, text, ...)                                                                  \
    CS_FILLED((report)->story->arena, (report)->story->language, (text), __VA_ARGS__)

static const char *fixed(const struct cs_report *report, enum cs_fixed_text text)
{
    return report->story->language->texts[text];
}

const struct cs_advice *cs_page_advice(const struct cs_summary *summary)
{
    const struct cs_advice_list *advice = summary->report->advice;
    return summary->procedure != nullptr             ? summary->procedure
           : advice == nullptr || advice->count == 0 ? nullptr
                                                     : advice->list;
}

const struct cs_advice *cs_free_advice(const struct cs_advice_list *list)
{
    for (size_t i = 1; list->list->purchases > 0 && i < list->count; i++) {
        const struct cs_advice *it = &list->list[i];
        if (it->kind == CS_ADVICE_CHANGE && it->purchases == 0 && it->before > it->after) {
            return it;
        }
    }
    return nullptr;
}

enum cs_fixed_text cs_doc_no_advice(const struct cs_summary *summary)
{
    if (!cs_summary_has_harm(summary)) {
        return summary->risks.count > 0 ? CS_T_TO_DO_REMOVE_RISKS : CS_T_TO_DO_NOTHING;
    }
    const struct cs_targets *targets = summary->services.targets;
    return cs_doc_chosen(summary) > 0 ? CS_T_TO_DO_AGREE
           : targets->missed > 0      ? CS_T_TO_DO_COMBINE
           : cs_targets_asked(targets, CS_VERDICT_PASS) > 0 &&
                   summary->ending.state != CS_FINAL_STILL_OUT
               ? (summary->risks.count > 0 ? CS_T_TO_DO_ONLY_RISKS : CS_T_TO_DO_NOTHING)
               : CS_T_TO_DO_NO_GAIN;
}

const char *cs_advice_gain(const struct cs_summary *summary, const struct cs_advice *advice)
{
    const struct cs_report *report = summary->report;
    if (advice->kind != CS_ADVICE_CHANGE) {
        struct cs_text text = {0};
        cs_say_sentence(&text, advice->kind == CS_ADVICE_MEASURE ? nullptr : advice->effect);
        return cs_text_keep(report->story->arena, &text);
    }
    const enum cs_fixed_text text = advice->after == 0                       ? CS_T_GAIN_NO_OUTAGE
                                    : advice->lasted && !advice->still_lasts ? CS_T_GAIN_RETURNS
                                                                             : CS_T_GAIN_FALLS;
    return FILLED(
        report, text,
        {"name", cs_without_vendor(report->story->arena,
                                   cs_service_name(report->story->arena, report->story->language,
                                                   advice->service))},
        {"before", cs_doc_span(report, advice->before)},
        {"after", cs_doc_span(report, advice->after)});
}

/* A sentence on whether the advice meets the missed targets; NULL if there is nothing to say. */
static const char *targets_after(const struct cs_summary *summary, const struct cs_advice *advice)
{
    const struct cs_targets *targets = summary->services.targets;
    const size_t missed = advice->missed;
    if (missed == 0 || advice->kind != CS_ADVICE_CHANGE) {
        return nullptr;
    }
    const struct cs_served *served = summary->services.lead;
    if (!advice->trades_data && advice->fixes >= missed && served != nullptr &&
        served->n_outages > 1) {
        return fixed(summary->report, CS_T_GAIN_MEETS_EACH); /* each outage, not their total */
    }
    const enum cs_fixed_text text = advice->trades_data       ? CS_T_GAIN_TRADES_DATA
                                    : advice->fixes >= missed ? CS_T_GAIN_MEETS
                                    : advice->fixes > 0       ? CS_T_GAIN_MEETS_SOME
                                                              : CS_T_GAIN_MEETS_NONE;
    const size_t count = cs_targets_asked(targets,
                                          text == CS_T_GAIN_MEETS ? CS_VERDICTS : CS_VERDICT_FAIL);
    return FILLED(summary->report, text, {"count", cs_count_text(summary->report->story, count)});
}

/* A sentence on the cost; NULL if the drawback states the price, or the advice is to measure. */
static const char *cost_of(const struct cs_report *report, const struct cs_advice *advice)
{
    if (advice->states_price || advice->kind == CS_ADVICE_MEASURE) {
        return nullptr;
    }
    const enum cs_fixed_text text = advice->price != nullptr           ? CS_T_COST_PRICE
                                    : advice->purchases == 0           ? CS_T_COST_NONE
                                    : advice->kind == CS_ADVICE_CHANGE ? CS_T_COST_PURCHASES
                                                                       : CS_T_COST_UNPRICED;
    return FILLED(report, text, {"price", advice->price == nullptr ? "" : advice->price},
                  {"count", cs_count_text(report->story, (size_t)advice->purchases)});
}

/* A sentence on the side effects of the advice; NULL if there are none. */
static const char *side_effect_of(const struct cs_report *report, const struct cs_advice *advice)
{
    if (!cs_has_side_effects(advice)) {
        return nullptr;
    }
    const struct cs_side_effects *effects = advice->side_effects;
    const struct cs_side_effect *worst = effects->list;
    if (effects->count == 0) {
        return effects->text;
    }
    return FILLED(
        report,
        worst->lasts         ? CS_T_GAIN_STOPS
        : worst->before == 0 ? CS_T_GAIN_INTERRUPTS
                             : CS_T_GAIN_WORSENS,
        {"count", cs_count_text(report->story, effects->count)}, {"failure", worst->title},
        {"name", cs_service_name(report->story->arena, report->story->language, worst->service)},
        {"before", cs_doc_span(report, worst->before)},
        {"after", cs_doc_span(report, worst->after)});
}

static void add_advice(struct cs_document *document, const struct cs_summary *summary,
                       const struct cs_advice *advice)
{
    const struct cs_report *report = summary->report;
    struct cs_text text = {0};
    cs_say_sentence(&text, advice->title);
    cs_doc_text(document, CS_INK_BOLD, cs_text_keep(document->arena, &text));
    if (advice->is_of_slower_run && advice->kind == CS_ADVICE_CHANGE) {
        cs_say_sentence(&text, fixed(report, CS_T_GAIN_IN_SLOWER_RUN));
    }
    cs_say_sentence(&text, cs_advice_gain(summary, advice));
    cs_say_sentence(&text, advice->saves_data ? fixed(report, CS_T_GAIN_SAVES_DATA) : nullptr);
    cs_say_sentence(&text, targets_after(summary, advice));
    cs_say_sentence(&text, advice->drawback);
    cs_say_sentence(&text, side_effect_of(report, advice));
    cs_say_sentence(&text, cost_of(report, advice));
    cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
}

void cs_doc_what_to_do(struct cs_document *document, const struct cs_summary *summary)
{
    const struct cs_advice *advice = cs_page_advice(summary);
    if (advice == nullptr) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, cs_doc_no_advice(summary)));
        return;
    }
    add_advice(document, summary, advice);
    const struct cs_advice *cheaper = cs_free_advice(summary->report->advice);
    if (cheaper != nullptr) {
        struct cs_text text = {0};
        cs_say_sentence(&text, cs_doc_fixed(document, CS_T_TO_DO_FREE));
        cs_say_sentence(&text, cheaper->title);
        cs_say_sentence(&text, cs_advice_gain(summary, cheaper));
        cs_doc_text(document, CS_INK_PLAIN, cs_text_keep(document->arena, &text));
    }
}
