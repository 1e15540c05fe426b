/* The summary of a campaign. */
#include <math.h>

#include "language/english/campaigns.h"
#include "language/english/front.h"
#include "language/english/infrastructure.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/parts.h"

/* That the downtime has no planned maintenance; NULL if it has (see say_planned). */
static const char *say_maintenance(const struct cs_document *words,
                                   const struct cs_campaign_result *result,
                                   const struct cs_campaign_service *service)
{
    if (service->planned_outages > 0) {
        return nullptr;
    }
    bool is_updated = cs_has_planned(&result, 1);
    if (is_updated && cs_campaign_importance_of(service) == CS_SERVICE_RECORDING) {
        return cs_doc_fixed(words, CS_T_SIZE_FIRST_UNPATCHED); /* each restart would show */
    }
    return cs_doc_fixed(words,
                        is_updated ? CS_T_SIZE_FIRST_PLANNED_NONE : CS_T_SIZE_FIRST_UNPLANNED);
}

/* What the downtime includes, and how exact it is. */
static const char *say_statistics(const struct cs_document *words,
                                  const struct cs_campaign_result *result,
                                  const struct cs_campaign_service *service)
{
    const struct cs_campaign_sensitivity *range = &service->sensitivity;
    const char *text = nullptr;
    /* Beside a range ten times as wide, the interval would only feign precision. */
    if (service->seen > 0 && service->downtime_us.known &&
        10 * (service->downtime_us.high - service->downtime_us.low) >
            range->doubt_high_us - range->doubt_low_us) {
        const struct cs_said span = cs_say_spans(words->arena, &service->downtime_us);
        text = CS_SAID(words, CS_T_SIZE_FIRST_INTERVAL, {"level", cs_say_level(words, result)},
                       {"low", span.low}, {"high", span.high});
    }
    if (result->n_unrated > 0 && service->planned_outages == 0 && !cs_has_planned(&result, 1)) {
        return cs_join(words, text, " ", cs_doc_fixed(words, CS_T_SIZE_FIRST_UNPLANNED_UNRATED));
    }
    text = cs_join(words, text, " ", say_maintenance(words, result, service));
    return cs_join(words, text, " ",
                   result->n_unrated > 0 ? cs_doc_fixed(words, CS_T_SIZE_FIRST_UNRATED) : nullptr);
}

/* The downtime of the server's class, which is more exact than its own. */
static double downtime_of(const struct cs_campaign_service *server)
{
    return (server->alike != nullptr ? server->alike : server)->downtime_us.value;
}

/* The downtime of the average camera, and which cameras have the most. NULL: none are counted, or
 * the row of recording holds for the average one, too. */
static const char *say_cameras(const struct cs_document *words,
                               const struct cs_campaign_result *result)
{
    const struct cs_campaign_result *full = result->full != nullptr ? result->full : result;
    uint64_t total = 0, of_worst = 0;
    double sum = 0, most = 0;
    const char *area = nullptr;
    for (size_t i = 0; i < full->n_services; i++) {
        const struct cs_campaign_service *it = &full->services[i];
        total += (uint64_t)it->cameras;
        sum += it->cameras * downtime_of(it);
        if (it->cameras > 0 && downtime_of(it) >= most) {
            of_worst = downtime_of(it) > most ? 0 : of_worst;
            area = of_worst == 0 || cs_same_text(area, it->area) ? it->area : nullptr;
            of_worst += (uint64_t)it->cameras;
            most = downtime_of(it);
        }
    }
    /* Assumed: a tenth, or 5 minutes, is no news. */
    if (most * (double)total <= sum + fmax(0.1 * sum, 5.0 * (double)CS_MINUTE * (double)total)) {
        return nullptr;
    }
    const char *count = cs_say_whole(words->arena, total);
    const char *worst = CS_SAID(words, CS_T_CAMERAS_OF, {"total", count},
                                {"count", cs_say_whole(words->arena, of_worst)});
    return CS_SAID(words, CS_T_FRONT_CAMERAS,
                   {"mean", cs_say_roughly(words->arena, sum / (double)total)},
                   {"most", cs_say_roughly(words->arena, most)},
                   {"cameras", area == nullptr ? worst
                                               : CS_SAID(words, CS_T_CAMERAS_IN, {"cameras", worst},
                                                         {"areas", area})});
}

/* Agreements often do not count planned maintenance. */
static const char *say_planned(const struct cs_document *words, const struct cs_service_rows *rows)
{
    const int64_t least = 100; /* less than a hundredth of the downtime does not matter */
    const char *list = nullptr;
    for (size_t i = 0; i < rows->count; i++) {
        const struct cs_service_row *row = &rows->list[i];
        const struct cs_campaign_service *service = row->services[0];
        if (!row->is_rest && service->planned_us > service->budget_us / least) {
            const char *span = cs_say_roughly(words->arena, (double)service->planned_us);
            list = cs_join(words, list, "; ", cs_join(words, row->name, ": ", span));
        }
    }
    return list == nullptr ? nullptr : CS_SAID(words, CS_T_FRONT_PLANNED_PART, {"names", list});
}

static const char *say_loss(const struct cs_document *words,
                            const struct cs_campaign_result *result)
{
    for (size_t i = 0; i < result->n_rates; i++) {
        const struct cs_campaign_rate *it = &result->rates[i];
        if (it->form == CS_RATE_TIME && it->value.value > 0) {
            return CS_SAID(words, CS_T_FRONT_MEAN_LOSS, {"title", it->title},
                           {"span", cs_say_roughly(words->arena, it->value.value)});
        }
    }
    return nullptr;
}

const struct cs_campaign_summary *cs_summarize_campaign(const struct cs_document *words,
                                                        const struct cs_campaign_result *result)
{
    struct cs_campaign_summary *summary = CS_NEW(words->arena, struct cs_campaign_summary);
    summary->campaign_result = result;
    cs_judge_campaign(words, summary);
    if (summary->service == nullptr) {
        return summary;
    }
    result = summary->campaign_result;
    const struct cs_campaign_result *const designs[2] = {result, result};
    const struct cs_campaign_service *const services[2] = {summary->service, summary->service};
    struct cs_document draft = cs_draft(words);
    summary->harms = cs_join(words, say_loss(words, result), " ", say_cameras(words, result));
    summary->statistics = say_statistics(words, result, summary->service);
    summary->unit = cs_say_unit(words, &result, 1);
    summary->services = cs_campaign_services(words, result, summary->service);
    for (size_t i = 0; i < summary->services.count; i++) {
        summary->has_availability_target |= summary->services.list[i].limit_verdict !=
                                            CS_AVAILABILITY_NONE;
    }
    summary->planned = say_planned(words, &summary->services);
    summary->limits = cs_select_targets(words, designs, CS_CAMPAIGN_OUTAGES);
    if (summary->service->downtime_us.value > 0) {
        summary->causes = cs_select_causes(words, designs, services, false);
    }
    /* what is uncertain about one server says nothing about another */
    const struct cs_campaign_service *own = cs_campaign_result_headline(result);
    if (summary->service == own || !cs_is_of_kind(summary->service, own)) {
        summary->doubt = cs_campaign_doubt_of(words, result);
    }
    cs_tell_missed(&draft, &result->missed, result->years, CS_T_SIZE_MISSED_DOWNTIME);
    cs_tell_warnings(&draft, &result, nullptr, 1);
    cs_tell_forced(&draft, &result, 1, false);
    summary->warnings = cs_paragraphs_of(&draft);
    summary->basis = cs_say_premises(words, &result, 1);
    return summary;
}
