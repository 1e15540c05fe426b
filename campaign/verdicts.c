/* Judges the targets of a campaign. */
#include "campaign/verdicts.h"

#include <math.h>
#include <string.h>

#include "campaign/campaign.h"
#include "campaign/cases.h"

const char *const cs_target_words[CS_TARGET_RESULTS] = {
    [CS_TARGET_MET] = "met", [CS_TARGET_MISSED] = "missed", [CS_TARGET_UNDECIDED] = "undecided"};

enum cs_target_result cs_result_of_downtime(struct cs_estimate downtime, double allowed)
{
    return !downtime.known            ? CS_TARGET_UNDECIDED
           : downtime.high <= allowed ? CS_TARGET_MET
           : downtime.low > allowed   ? CS_TARGET_MISSED
                                      : CS_TARGET_UNDECIDED;
}

/* So many more years narrow the interval, which shrinks with their root, until it excludes the
 * target; 0: too many, or nobody can tell. */
static double years_missing(const struct cs_campaign_result *result,
                            const struct cs_estimate *downtime, double allowed)
{
    const double most = 1e9;
    double apart = allowed - downtime->value;
    double width = apart > 0.0 ? downtime->high - downtime->value : downtime->value - downtime->low;
    double times = width * width / (apart * apart + 1e-300);
    double years = result->years * (times - 1.0);
    return downtime->known && years > 0.0 && years < most ? years : 0.0;
}

void cs_targets_judge(struct cs_campaign_result *result)
{
    for (size_t i = 0; i < result->n_services + result->n_pools; i++) {
        const struct cs_campaign_service *it = &result->services[i];
        struct cs_campaign_target *target = &result->services[i].target;
        if (target->availability <= 0.0) {
            continue;
        }
        if (target->is_quiet && it->seen == 0) {
            target->result = CS_TARGET_UNDECIDED;
            continue;
        }
        const double allowed = cs_allowed_downtime(it);
        const struct cs_estimate found = cs_judged_downtime(it);
        target->result = cs_result_of_downtime(found, allowed);
        if (target->result == CS_TARGET_MET && target->open_size != nullptr) {
            target->result = CS_TARGET_UNDECIDED;
            continue;
        }
        size_t met = 0;
        for (size_t k = 0; k < CS_CASES; k++) {
            met += cs_judged_as(it, it->target.rule.period, cs_downtime_in(it, k)) <= allowed;
        }
        target->chance = (double)met / CS_CASES;
        target->is_uncertain = target->result != CS_TARGET_UNDECIDED &&
                               cs_judged_as(it, it->target.rule.period,
                                            it->sensitivity.doubt_high_us) > allowed &&
                               cs_judged_as(it, it->target.rule.period,
                                            it->sensitivity.doubt_low_us) <= allowed;
        target->is_unlikely = target->result == CS_TARGET_MET && target->chance < CS_LIKELY;
        target->years = target->result == CS_TARGET_UNDECIDED
                            ? years_missing(result, &found, allowed)
                            : 0.0;
        target->result = cs_likely_result(target->result, target->is_unlikely);
    }
}

enum cs_failure_type cs_type_of_kind(enum cs_campaign_target_kind kind)
{
    return kind > CS_CAMPAIGN_OUTAGES && kind < CS_CAMPAIGN_DATA_LOSS
               ? (enum cs_failure_type)(kind - CS_CAMPAIGN_OUTAGES)
               : CS_AFTER_OTHER;
}

cs_time cs_limit_of(const struct cs_campaign_service *service, enum cs_campaign_target_kind kind)
{
    const struct cs_campaign_target *target = &service->target;
    return kind == CS_CAMPAIGN_DATA_LOSS ? target->data_us
           : kind > CS_CAMPAIGN_OUTAGES  ? target->after_us[cs_type_of_kind(kind)]
                                         : target->longest_us;
}

static_assert(CS_CAMPAIGN_DATA_LOSS - CS_CAMPAIGN_OUTAGES == CS_LIMIT_OF_DATA);

const struct cs_campaign_limit *cs_limit_in(const struct cs_campaign_service *service,
                                            enum cs_campaign_target_kind kind)
{
    CS_ASSERT(kind >= CS_CAMPAIGN_OUTAGES);
    return &service->target.limits[kind - CS_CAMPAIGN_OUTAGES];
}

bool cs_has_target_of(const struct cs_campaign_service *service, enum cs_campaign_target_kind kind)
{
    return kind == CS_CAMPAIGN_AVAILABILITY ? service->target.result != CS_TARGET_NONE
                                            : cs_limit_in(service, kind)->is_given;
}

double cs_exceeded(const struct cs_campaign_service *service, enum cs_campaign_target_kind kind)
{
    return cs_limit_in(service, kind == CS_CAMPAIGN_AVAILABILITY ? CS_CAMPAIGN_OUTAGES : kind)
        ->exceeded;
}

double cs_longer_share(const struct cs_campaign_service *service)
{
    const double outages = service->outages.value;
    return outages > 0.0 ? fmin(cs_exceeded(service, CS_CAMPAIGN_OUTAGES) / outages, 1.0) : 0.0;
}

void cs_limit_set(const struct cs_campaign_result *result, struct cs_campaign_service *service,
                  enum cs_campaign_target_kind kind, struct cs_campaign_limit single)
{
    constexpr double few_times = 50.0; /* fewer don't tell their frequency within a quarter */
    constexpr double rare_per_year = 0.02;
    struct cs_campaign_limit *own = &service->target.limits[kind - CS_CAMPAIGN_OUTAGES];
    if (!own->is_given) {
        return;
    }
    own->result = single.result;
    own->worst = single.worst;
    own->is_judged = true;
    /* Beyond three standard deviations, something other than single failures has exceeded it. */
    const double more = single.exceeded - own->exceeded;
    if (kind != CS_CAMPAIGN_DATA_LOSS &&
        (own->exceeded == 0.0 || (own->exceeded < fmax(rare_per_year, few_times / result->years) &&
                                  more * more <= 9.0 * single.exceeded / result->years))) {
        own->exceeded = single.exceeded;
        own->is_computed = true;
        service->target.longer += more;
    }
}

static double excess_of(const struct cs_campaign_service *service,
                        enum cs_campaign_target_kind kind)
{
    return kind == CS_CAMPAIGN_AVAILABILITY ? cs_judged_downtime(service).value
                                            : cs_exceeded(service, kind);
}

const struct cs_campaign_service *cs_judged(const struct cs_campaign_service *service,
                                            enum cs_campaign_target_kind kind)
{
    const struct cs_campaign_service *worst = service;
    enum cs_campaign_standing lowest = CS_AVAILABILITY_NONE;
    for (size_t i = 1; service != nullptr && i <= service->n_classes; i++) {
        const struct cs_campaign_service *class = &service->whole[i];
        enum cs_campaign_standing verdict = class->is_singled_out
                                                ? CS_AVAILABILITY_NONE
                                                : cs_availability_verdict_of(class, kind);
        if (verdict > lowest || (verdict == lowest && verdict != CS_AVAILABILITY_NONE &&
                                 excess_of(class, kind) > excess_of(worst, kind))) {
            worst = class;
            lowest = verdict;
        }
    }
    return worst;
}

enum cs_target_result cs_result_of_target(const struct cs_campaign_service *service,
                                          enum cs_campaign_target_kind kind)
{
    return kind == CS_CAMPAIGN_AVAILABILITY ? service->target.result
                                            : cs_limit_in(service, kind)->result;
}

double cs_allowed_downtime(const struct cs_campaign_service *service)
{
    return (1 - service->target.availability) * (double)CS_YEAR;
}

enum cs_campaign_standing cs_availability_verdict_of(const struct cs_campaign_service *service,
                                                     enum cs_campaign_target_kind kind)
{
    service = cs_judged(service, kind);
    if (service == nullptr || !cs_has_target_of(service, kind)) {
        return CS_AVAILABILITY_NONE;
    }
    const bool is_yearly = kind == CS_CAMPAIGN_AVAILABILITY;
    switch (cs_result_of_target(service, kind)) {
    case CS_TARGET_MET:
        return is_yearly && service->target.is_uncertain ? CS_AVAILABILITY_MET_UNCERTAIN
                                                         : CS_AVAILABILITY_MET;
    case CS_TARGET_MISSED:
        return CS_AVAILABILITY_MISSED;
    case CS_TARGET_UNDECIDED:
        return is_yearly && service->target.is_unlikely ? CS_AVAILABILITY_UNLIKELY
                                                        : CS_AVAILABILITY_UNDECIDED;
    case CS_TARGET_NONE:
    case CS_TARGET_RESULTS:
        break;
    }
    return CS_AVAILABILITY_UNTESTED;
}

bool cs_is_met_but_exceeded(const struct cs_campaign_service *service,
                            enum cs_campaign_target_kind kind)
{
    return kind >= CS_CAMPAIGN_OUTAGES &&
           cs_availability_verdict_of(service, kind) == CS_AVAILABILITY_MET &&
           cs_exceeded(cs_judged(service, kind), kind) > 0.0;
}

bool cs_wins_any_target(const struct cs_campaign_service *own,
                        const struct cs_campaign_service *rival, enum cs_campaign_target_kind from)
{
    bool wins = false;
    for (enum cs_campaign_target_kind kind = from; kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
        wins |= cs_wins_target(own, rival, kind);
    }
    return wins;
}

bool cs_wins_target(const struct cs_campaign_service *own, const struct cs_campaign_service *rival,
                    enum cs_campaign_target_kind kind)
{
    const enum cs_campaign_standing lost = cs_availability_verdict_of(rival, kind);
    return (lost == CS_AVAILABILITY_MISSED || lost == CS_AVAILABILITY_UNLIKELY) &&
           cs_is_met(cs_availability_verdict_of(own, kind));
}

enum cs_campaign_standing cs_worst_availability_verdict(const struct cs_campaign_service *service)
{
    enum cs_campaign_standing worst = CS_AVAILABILITY_NONE;
    for (int kind = 0; kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
        enum cs_campaign_standing verdict = cs_availability_verdict_of(
            service, (enum cs_campaign_target_kind)kind);
        worst = verdict > worst ? verdict : worst;
    }
    return worst;
}

struct cs_target_score cs_target_score_of(const struct cs_campaign_result *result)
{
    struct cs_target_score score = {0};
    for (size_t i = 0; i < result->n_services; i++) {
        for (enum cs_campaign_target_kind kind = 0; kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
            const enum cs_campaign_standing verdict = cs_availability_verdict_of(
                &result->services[i], kind);
            score.total += verdict != CS_AVAILABILITY_NONE;
            score.of[verdict]++;
        }
    }
    if (score.total > 0) {
        score.total += result->n_untested;
        score.of[CS_AVAILABILITY_UNTESTED] += result->n_untested;
    }
    return score;
}

/* Both have a target of this kind. */
static bool is_same_target(const struct cs_campaign_service *one,
                           const struct cs_campaign_service *other,
                           enum cs_campaign_target_kind kind)
{
    const struct cs_campaign_target *a = &one->target, *b = &other->target;
    if (kind == CS_CAMPAIGN_AVAILABILITY) {
        return cs_are_same_uptimes(a->uptimes, b->uptimes);
    }
    return cs_limit_of(one, kind) == cs_limit_of(other, kind) &&
           (kind != CS_CAMPAIGN_DATA_LOSS || cs_are_same_losses(&a->losses, &b->losses));
}

static bool has_targets_of(const struct cs_campaign_result *one,
                           const struct cs_campaign_result *other)
{
    bool has = true;
    for (size_t i = 0; has && i < other->n_services; i++) {
        const struct cs_campaign_service *wanted = &other->services[i];
        const struct cs_campaign_service *own = cs_campaign_result_find(one, wanted->subject);
        for (enum cs_campaign_target_kind kind = 0; has && kind < CS_CAMPAIGN_TARGET_KINDS;
             kind++) {
            has = cs_availability_verdict_of(wanted, kind) == CS_AVAILABILITY_NONE ||
                  (cs_availability_verdict_of(own, kind) != CS_AVAILABILITY_NONE &&
                   is_same_target(cs_judged(own, kind), cs_judged(wanted, kind), kind));
        }
    }
    return has;
}

bool cs_have_same_targets(const struct cs_campaign_result *one,
                          const struct cs_campaign_result *other)
{
    return has_targets_of(one, other) && has_targets_of(other, one);
}
