/* The summary of a campaign, as a first screen or a first page. */
#include <math.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/front.h"
#include "reports/campaigns/summary/ranges.h"
#include "reports/run/advice.h"

/* ---- The services ---- */

static bool has_target(const struct cs_service_row *row)
{
    return row->limit_verdict != CS_AVAILABILITY_NONE && !row->is_rest;
}

/* With targets for the availability, they take the place of that figure. A screen has the range
 * in its verdict. */
static void tell_downtimes(struct cs_document *document, const struct cs_service_rows *rows,
                           bool has_targets)
{
    struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 4},
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, has_targets ? CS_T_TARGET : CS_T_AVAILABILITY), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_FRONT_90), CS_ALIGN_START, 4}};
    if (has_targets) {
        columns[3] = (struct cs_column){cs_doc_fixed(document, CS_T_RESULT), CS_ALIGN_START, 3};
    }
    double most = 0;
    for (const struct cs_service_row *row = rows->list; row < rows->list + rows->count; row++) {
        const struct cs_campaign_service *service = row->services[0];
        most = fmax(most, fmax(service->downtime_us.value, service->sensitivity.doubt_high_us));
        most = fmax(most, has_target(row) ? cs_allowed_downtime(service) : 0);
    }
    const struct cs_downtime_scale scale = cs_downtime_scale_to(document->arena, most);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - document->is_screen);
    cs_doc_set_ticks(document, scale.ticks, scale.count);
    for (const struct cs_service_row *row = rows->list; row < rows->list + rows->count; row++) {
        const struct cs_campaign_service *service = row->services[0];
        const enum cs_ink ink = row->limit_verdict == CS_AVAILABILITY_MISSED ? CS_INK_BOLD
                                                                             : CS_INK_PLAIN;
        const char *target = has_target(row) ? cs_say_target(document->arena, &service->target)
                                             : "";
        cs_doc_add(document, row->name, ink, 0);
        cs_doc_add(document, row->downtimes[0], CS_INK_BOLD, 0);
        cs_doc_add(document, has_targets ? target : row->availability, ink, 0);
        cs_doc_add(document, has_targets ? row->result : row->outages,
                   cs_availability_ink(row->limit_verdict), 0);
        if (!document->is_screen) {
            struct cs_gauge gauge = cs_range_gauge(&scale, service);
            gauge.target = has_target(row) ? gauge.target : -1;
            cs_tell_cell(document, cs_say_plausible(document, service));
            cs_doc_set_gauge(document, &gauge);
        }
    }
    cs_tell_range_legend(document, has_targets);
}

static void tell_services(struct cs_document *document, const struct cs_campaign_summary *summary)
{
    cs_summary_section(document, "answer",
                       summary->n_targets > 0 ? summary->score
                                              : cs_doc_fixed(document, CS_T_FRONT_SERVICES),
                       summary->unit);
    tell_downtimes(document, &summary->services, summary->has_availability_target);
    cs_tell_optional(document, CS_INK_PLAIN, summary->harms);
    cs_tell_optional(document, CS_INK_FAINT, summary->planned);
    cs_tell_target_rows(document, &summary->limits, nullptr);
}

/* ---- Causes, uncertainty and recommendations ---- */

static void tell_causes(struct cs_document *document, const struct cs_campaign_summary *summary)
{
    const struct cs_campaign_service *service = summary->service;
    const struct cs_column columns[] = {
        {CS_SAID(document, CS_T_SIZE_FIRST_CAUSES,
                 {"name", cs_service_label(document, service->subject)}),
         CS_ALIGN_START, 3},
        {cs_doc_fixed(document, CS_T_FRONT_ONCE_IN), CS_ALIGN_START, 0},
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_START, 2}};
    cs_doc_section(document, "causes", CS_T_FRONT_CAUSES);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < summary->causes.count; i++) {
        const struct cs_cause_row *row = &summary->causes.list[i];
        cs_tell_cell(document, cs_doc_sentence(document, row->title));
        cs_tell_cell(document, row->period);
        cs_tell_bar(document, row->spans[0], row->parts[0], CS_INK_BOLD);
    }
}

/* The first ones; the appendix has all. */
static void tell_advice(struct cs_document *document, const struct cs_campaign_summary *summary,
                        const struct cs_advice_list *advice)
{
    bool fixes_any = false;
    for (size_t i = 0; i < advice->count && i < CS_MOST_RECOMMENDATIONS; i++) {
        fixes_any = fixes_any || advice->list[i].fixes > 0;
    }
    const bool is_in_vain = summary->n_missed > 0 && !fixes_any;
    cs_summary_section(
        document, "advice", cs_doc_fixed(document, CS_T_RECOMMENDATIONS),
        cs_doc_fixed(document, is_in_vain ? CS_T_FRONT_ADVICE_IN_VAIN : CS_T_FRONT_ADVICE_NOTE));
    cs_doc_recommendations(document);
    for (size_t i = 0; i < advice->count && i < CS_MOST_RECOMMENDATIONS; i++) {
        const struct cs_advice *it = &advice->list[i];
        cs_doc_add(document,
                   it->states_price ? it->title
                                    : cs_advice_with_cost(document->arena,
                                                          document->cover->language, it->title, it),
                   CS_INK_BOLD, 0);
        const char *chance = it->doubt > 0 && summary->n_missed > 0 &&
                                     it->fixes >= summary->n_missed
                                 ? CS_SAID(document, CS_T_FRONT_HOLDS_IN,
                                           {"cases", cs_say_cases(document, 1.0 - it->doubt)})
                                 : nullptr;
        cs_tell_cell(document,
                     cs_join(document,
                             cs_doc_advice_effect(document, it, is_in_vain ? 0 : summary->n_missed),
                             " ", chance));
        cs_doc_add(document, advice->list[i].drawback, CS_INK_FAINT, 0);
    }
}

void cs_tell_campaign_summary(struct cs_document *document,
                              const struct cs_campaign_summary *summary,
                              const struct cs_advice_list *advice)
{
    const bool has_advice = advice != nullptr && advice->count > 0;
    tell_services(document, summary);
    if (has_advice) {
        tell_advice(document, summary, advice);
    }
    if (summary->causes.count > 0) {
        tell_causes(document, summary);
    }
    cs_doc_section(document, "uncertainty", CS_T_FRONT_UNCERTAINTY);
    cs_tell_optional(document, CS_INK_PLAIN, summary->doubt.paragraph);
    cs_tell_optional(document, CS_INK_PLAIN, summary->statistics);
    if (!has_advice && document->is_screen && (summary->n_missed > 0 || summary->n_targets == 0)) {
        cs_doc_text(document, CS_INK_PLAIN, cs_doc_fixed(document, CS_T_FRONT_ASK_ASSESS));
    }
    cs_doc_text(document, CS_INK_FAINT, summary->basis);
}
