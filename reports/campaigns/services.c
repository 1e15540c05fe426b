/* The availability of each service, and the duration of its outages. */
#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/report.h"
#include "reports/campaigns/pictures.h"
#include "reports/campaigns/summary/parts.h"

void cs_tell_available(struct cs_document *document, const struct cs_campaign_service *service)
{
    cs_tell_cell(document, cs_service_availability(document, service));
    cs_doc_add(document, cs_service_downtime(document, service), CS_INK_BOLD, 0);
    cs_tell_cell(document, cs_service_outages(document, service));
}

const char *cs_say_level(const struct cs_document *document,
                         const struct cs_campaign_result *result)
{
    return cs_arena_printf(document->arena, "%g %%", result->level_ppm / 1e4);
}

const char *cs_say_interval(const struct cs_document *document,
                            const struct cs_campaign_service *service)
{
    const struct cs_said span = cs_say_spans(document->arena, &service->downtime_us);
    return service->seen == 0 ? "" /* its downtime is a bound */
           : span.low == nullptr
               ? "?"
               : CS_SAID(document, CS_T_LOW_TO_HIGH, {"low", span.low}, {"high", span.high});
}

static void tell_downtimes(struct cs_document *document, const struct cs_campaign_result *result)
{
    const struct cs_column columns[] = {
        {cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_AVAILABILITY), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_DOWNTIME_PER_YEAR), CS_ALIGN_END, 0},
        {cs_doc_fixed(document, CS_T_SIZE_OUTAGES_YEAR), CS_ALIGN_END, 0},
        {CS_SAID(document, CS_T_SIZE_INTERVAL, {"level", cs_say_level(document, result)}),
         CS_ALIGN_START, 1},
        {cs_doc_fixed(document, CS_T_SIZE_PLANNED_OUT), CS_ALIGN_END, 0}};
    bool has_planned = false;
    for (size_t i = 0; i < result->n_services; i++) {
        has_planned |= result->services[i].planned_outages > 0;
    }
    cs_doc_table(document, nullptr, columns, CS_LEN(columns) - !has_planned);
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *it = &result->services[i];
        cs_tell_cell(document, cs_service_label(document, it->subject));
        cs_tell_available(document, it);
        cs_tell_cell(document, cs_say_interval(document, it));
        if (has_planned) {
            cs_tell_cell(document, it->planned_outages > 0
                                       ? cs_say_roughly(document->arena, (double)it->planned_us)
                                       : "0");
        }
    }
}

static void tell_durations(struct cs_document *document, const struct cs_campaign_result *result)
{
    const struct cs_column columns[] = {{cs_doc_fixed(document, CS_T_SERVICE), CS_ALIGN_START, 1},
                                        {cs_doc_fixed(document, CS_T_SIZE_MEDIAN), CS_ALIGN_END, 0},
                                        {cs_doc_fixed(document, CS_T_SIZE_P95), CS_ALIGN_END, 0},
                                        {cs_doc_fixed(document, CS_T_SIZE_P99), CS_ALIGN_END, 0},
                                        {cs_doc_fixed(document, CS_T_LONGEST), CS_ALIGN_END, 0}};
    cs_doc_section(document, "durations", CS_T_SIZE_DURATIONS);
    cs_doc_table(document, nullptr, columns, CS_LEN(columns));
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *it = &result->services[i];
        if (it->seen > 0) {
            cs_tell_cell(document, cs_service_label(document, it->subject));
            for (size_t q = 0; q < CS_CAMPAIGN_QUANTILES; q++) {
                cs_tell_cell(document, cs_say_span(document->arena, (double)it->quantiles[q].us));
            }
            cs_tell_cell(document, cs_say_span(document->arena, (double)it->longest_us));
        }
    }
    cs_doc_drop_titled_if_empty(document);
}

/* Whether the downtime is more than its outages would have if all were as long as the longest. */
static bool exceeds_durations(const struct cs_campaign_service *service)
{
    const double rounding = 1.05;
    return service->seen > 0 && service->downtime_us.value >
                                    rounding * service->outages.value * (double)service->longest_us;
}

void cs_tell_services(struct cs_document *document, const struct cs_campaign_result *result,
                      const struct cs_campaign_wish *wish)
{
    const struct cs_campaign_service *headline = cs_campaign_result_headline(result);
    bool pools = false, has_rare = false;
    for (size_t i = 0; i < result->n_services; i++) {
        pools = pools || result->services[i].n_members > 1;
        has_rare = has_rare || exceeds_durations(&result->services[i]);
    }
    cs_doc_section(document, "services", CS_T_SIZE_SERVICES);
    cs_tell_picture(document, wish, CS_DRAWING_NINES);
    tell_downtimes(document, result);
    if (pools) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_POOL_IS));
    }
    if (headline->has_exact) {
        cs_doc_text(
            document, CS_INK_PLAIN,
            CS_SAID(document, CS_T_SIZE_EXACT,
                    {"name", cs_service_label(document, headline->subject)},
                    {"span", cs_say_roughly(document->arena, headline->exact_downtime_us)}));
    }
    tell_durations(document, result);
    if (has_rare) {
        cs_doc_text(document, CS_INK_FAINT, cs_doc_fixed(document, CS_T_SIZE_RARE_INCLUDED));
    }
    cs_tell_picture(document, wish, CS_DRAWING_LENGTHS);
}
