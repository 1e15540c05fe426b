#include "reports/campaigns/target_verdict.h"

#include <math.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/front.h"
#include "reports/campaigns/periods.h"
#include "reports/campaigns/summary/parts.h"

enum cs_ink cs_availability_ink(enum cs_campaign_standing limit_verdict)
{
    static const enum cs_ink inks[] = {
        [CS_AVAILABILITY_NONE] = CS_INK_PLAIN,         [CS_AVAILABILITY_MET] = CS_INK_GOOD,
        [CS_AVAILABILITY_MET_UNCERTAIN] = CS_INK_GOOD, [CS_AVAILABILITY_UNLIKELY] = CS_INK_DOUBT,
        [CS_AVAILABILITY_UNDECIDED] = CS_INK_DOUBT,    [CS_AVAILABILITY_MISSED] = CS_INK_BAD,
        [CS_AVAILABILITY_UNTESTED] = CS_INK_FAINT};
    return inks[limit_verdict];
}

const char *cs_say_demand(const struct cs_document *document,
                          const struct cs_campaign_service *service,
                          enum cs_campaign_target_kind kind)
{
    struct cs_arena *arena = document->arena;
    service = cs_judged(service, kind);
    const struct cs_campaign_target *target = &service->target;
    if (kind == CS_CAMPAIGN_AVAILABILITY) {
        return CS_SAID(document, CS_T_FRONT_ALLOWS, {"share", cs_say_target(arena, target)},
                       {"span", cs_say_allowance(arena, service)});
    }
    if (kind != CS_CAMPAIGN_DATA_LOSS) {
        const char *span = cs_say_span(arena, (double)cs_limit_of(service, kind));
        return CS_SAID(
            document, CS_T_SIZE_TARGET_LONGEST,
            {"span", kind == CS_CAMPAIGN_OUTAGES
                         ? span
                         : CS_SAID(document, CS_T_SIZE_TARGET_LIMIT_AFTER, {"span", span},
                                   {"failure", cs_failure_type_title(cs_type_of_kind(kind))})});
    }
    const char *all = nullptr;
    for (int i = 0; i < target->losses.count; i++) {
        const struct cs_loss_limit *it = &target->losses.list[i];
        const char *loss = cs_say_span(arena, (double)it->most);
        all = cs_join(document, all, ", and ",
                      it->after == 0
                          ? loss
                          : CS_SAID(document, CS_T_SIZE_TARGET_LIMIT_AFTER, {"span", loss},
                                    {"failure", cs_failure_types_title(arena, it->after)}));
    }
    return CS_SAID(document, CS_T_SIZE_TARGET_LOSS, {"span", all});
}

uint64_t cs_times_exceeded(const struct cs_campaign_service *service,
                           enum cs_campaign_target_kind kind)
{
    if (kind < CS_CAMPAIGN_OUTAGES || kind >= CS_CAMPAIGN_DATA_LOSS ||
        !(cs_exceeded(service, kind) > 0) || cs_limit_in(service, kind)->is_computed) {
        return 0;
    }
    double share = cs_exceeded(service, kind) / service->outages.value;
    return (uint64_t)fmax(1, round(share * (double)service->seen * cs_count_machines(service)));
}

double cs_count_machines(const struct cs_campaign_service *service)
{
    return service->n_members > 1 ? (double)service->n_members : 1;
}

/* A value of at least 1, with as many leading digits as `kept` (10, 100) has zeros. */
static double keep_digits(double value, double kept)
{
    double scale = 1;
    while (value >= kept * scale && scale < (double)UINT64_MAX) {
        scale *= 10;
    }
    return value < kept && kept > 10 ? value : round(value / scale) * scale;
}

const char *cs_say_exceeded(const struct cs_document *document,
                            const struct cs_campaign_service *service,
                            enum cs_campaign_target_kind kind)
{
    const double yearly = cs_exceeded(service, kind);
    const uint64_t times = cs_times_exceeded(service, kind);
    const bool rare = yearly > 0 && yearly < 1;
    const bool rough = rare && yearly < 0.1 && times > 0 && times < CS_FEW_EXCEEDED;
    const double count = keep_digits(rare ? 1 / yearly : yearly, rough ? 10 : 100);
    const char *often = CS_SAID(document, rare ? CS_T_FRONT_ONCE_IN_YEARS : CS_T_FRONT_TIMES_A_YEAR,
                                {"count", cs_say_count(document->arena, count)});
    often = rough ? CS_SAID(document, CS_T_SIZE_ABOUT, {"often", often}) : often;
    return service->n_members > 1 ? CS_SAID(document, CS_T_SIZE_OFTEN_PER_MACHINE, {"often", often},
                                            {"machine", service->machine})
                                  : often;
}

bool cs_is_missed_without_rate(const struct cs_campaign_service *service,
                               enum cs_campaign_target_kind kind)
{
    return kind != CS_CAMPAIGN_AVAILABILITY &&
           cs_result_of_target(service, kind) == CS_TARGET_MISSED &&
           cs_limit_in(service, kind)->worst != nullptr && !(cs_exceeded(service, kind) > 0);
}

static const char *say_missed(const struct cs_document *document,
                              const struct cs_campaign_service *service,
                              enum cs_campaign_target_kind kind)
{
    struct cs_arena *arena = document->arena;
    const struct cs_campaign_target *target = &service->target;
    if (cs_is_missed_without_rate(service, kind)) {
        return CS_SAID(document, CS_T_FRONT_MISSED_AFTER,
                       {"worst", cs_limit_in(service, kind)->worst});
    }
    if (kind == CS_CAMPAIGN_OUTAGES && service->seen > 0) {
        return CS_SAID(document, CS_T_FRONT_MISSED_IN,
                       {"share", cs_say_share(arena, cs_longer_share(service))});
    }
    if (kind != CS_CAMPAIGN_AVAILABILITY) {
        return CS_SAID(document, CS_T_FRONT_MISSED_OFTEN,
                       {"often", cs_say_exceeded(document, service, kind)});
    }
    if (target->rule.period != CS_LONG_RUN) {
        return cs_doc_fixed(document, CS_T_MISSED);
    }
    const char *span = cs_say_apart(arena, service->downtime_us.value,
                                    cs_allowed_downtime(service));
    return CS_SAID(document, target->is_uncertain ? CS_T_FRONT_MISSED_BY_IF : CS_T_MISSED_BY,
                   {"span", span});
}

const char *cs_say_availability_verdict_alone(const struct cs_document *document,
                                              const struct cs_campaign_service *service,
                                              enum cs_campaign_target_kind kind)
{
    const struct cs_campaign_service *judged = cs_judged(service, kind);
    switch (cs_availability_verdict_of(service, kind)) {
    case CS_AVAILABILITY_UNTESTED:
        return cs_doc_fixed(document, CS_T_NOT_TESTED);
    case CS_AVAILABILITY_MET:
        return cs_is_met_but_exceeded(service, kind)
                   ? CS_SAID(document, CS_T_FRONT_MET_BUT_EXCEEDED,
                             {"often", cs_say_exceeded(document, judged, kind)})
                   : cs_doc_fixed(document, CS_T_MET);
    case CS_AVAILABILITY_MET_UNCERTAIN:
        return cs_doc_fixed(document, CS_T_FRONT_IS_MET_IF);
    case CS_AVAILABILITY_UNLIKELY:
        return cs_doc_fixed(document, CS_T_FRONT_IS_UNLIKELY);
    case CS_AVAILABILITY_UNDECIDED:
        return cs_doc_fixed(document, kind == CS_CAMPAIGN_DATA_LOSS &&
                                              cs_limit_in(judged, kind)->is_judged &&
                                              judged->target.open_size == nullptr
                                          ? CS_T_SIZE_UNDECIDED_WHY_BACKUPS
                                          : CS_T_TARGET_OPEN);
    case CS_AVAILABILITY_MISSED:
        return judged == service
                   ? say_missed(document, service, kind)
                   : CS_SAID(document,
                             kind == CS_CAMPAIGN_AVAILABILITY ? CS_T_SIZE_MISSED_FOR_WITH
                                                              : CS_T_SIZE_MISSED_FOR,
                             {"name", judged->name},
                             {"span", cs_say_roughly(document->arena, judged->downtime_us.value)},
                             {"result", say_missed(document, judged, kind)});
    case CS_AVAILABILITY_NONE:
        break;
    }
    return "";
}

const char *cs_say_availability_verdict(const struct cs_document *document,
                                        const struct cs_campaign_service *service,
                                        enum cs_campaign_target_kind kind)
{
    const char *verdict = cs_say_availability_verdict_alone(document, service, kind);
    if (kind != CS_CAMPAIGN_AVAILABILITY ||
        cs_availability_verdict_of(service, kind) == CS_AVAILABILITY_NONE) {
        return verdict;
    }
    const struct cs_campaign_target *target = &cs_judged(service, kind)->target;
    return target->is_quiet
               ? verdict
               : cs_with_misses(document, verdict, target->rule, &target->periods.missed);
}
