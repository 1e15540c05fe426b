/* The verdict on a campaign: the target that matters most, and how the others stand. */
#include <math.h>
#include <string.h>

#include "language/english/campaigns.h"
#include "language/english/common.h"
#include "language/english/first.h"
#include "language/english/front.h"
#include "language/english/report.h"
#include "reports/campaigns/architectures/words.h"
#include "reports/campaigns/periods.h"
#include "reports/campaigns/subjects.h"
#include "reports/campaigns/summary/ranges.h"

struct target {
    const struct cs_campaign_service *service;
    enum cs_campaign_target_kind kind;
    enum cs_campaign_standing limit_verdict;
};

static double excess_of(const struct target *target)
{
    const struct cs_campaign_service *service = target->service;
    return target->kind == CS_CAMPAIGN_AVAILABILITY
               ? cs_judged_downtime(service).value - cs_allowed_downtime(service)
           : target->kind == CS_CAMPAIGN_OUTAGES ? cs_longer_share(service)
                                                 : cs_exceeded(service, target->kind);
}

/* How often in a year a limit is exceeded on any machine. */
static double misses_of(const struct target *target)
{
    return cs_exceeded(target->service, target->kind) * cs_count_machines(target->service);
}

/* The worse verdict; then the availability; of missed limits, the one that is missed more often;
 * the more important service if it is missed, else the one that the campaign is about. */
static bool stands_before(const struct cs_campaign_result *result, const struct target *one,
                          const struct target *other)
{
    const struct cs_campaign_service *own = cs_campaign_result_headline(result);
    enum cs_service_class importance = cs_campaign_importance_of(one->service);
    if (one->limit_verdict != other->limit_verdict) {
        return one->limit_verdict > other->limit_verdict;
    }
    if (one->limit_verdict == CS_AVAILABILITY_MISSED && one->kind != CS_CAMPAIGN_AVAILABILITY &&
        other->kind != CS_CAMPAIGN_AVAILABILITY && misses_of(one) != misses_of(other)) {
        return misses_of(one) > misses_of(other);
    }
    if (one->kind != other->kind) {
        return one->kind < other->kind;
    }
    if (one->limit_verdict != CS_AVAILABILITY_MISSED &&
        (one->service == own || other->service == own)) {
        return one->service == own;
    }
    return importance != cs_campaign_importance_of(other->service)
               ? importance < cs_campaign_importance_of(other->service)
               : excess_of(one) > excess_of(other);
}

static struct target target_at(const struct cs_campaign_result *result, size_t place)
{
    const struct cs_campaign_service *service = &result->services[place / CS_CAMPAIGN_TARGET_KINDS];
    enum cs_campaign_target_kind kind = (enum cs_campaign_target_kind)(place %
                                                                       CS_CAMPAIGN_TARGET_KINDS);
    return (struct target){service, kind, cs_availability_verdict_of(service, kind)};
}

/* The headline's. Without targets only its service is set. */
static struct target find_first(const struct cs_campaign_result *result)
{
    struct target first = {.service = cs_campaign_result_headline(result)};
    for (size_t i = 0; i < result->n_services * CS_CAMPAIGN_TARGET_KINDS; i++) {
        const struct target target = target_at(result, i);
        const bool may_lead = !result->is_asked || target.limit_verdict == CS_AVAILABILITY_MISSED ||
                              target.service == cs_campaign_result_headline(result);
        if (target.limit_verdict != CS_AVAILABILITY_NONE && may_lead &&
            stands_before(result, &target, &first)) {
            first = target;
        }
    }
    return first;
}

static const char *say_score(const struct cs_document *words, const struct cs_target_score *score)
{
    const size_t untested = score->of[CS_AVAILABILITY_UNTESTED];
    const size_t total = score->total - untested;
    const size_t missed = score->of[CS_AVAILABILITY_MISSED];
    const size_t open = score->of[CS_AVAILABILITY_UNDECIDED];
    const size_t unlikely = score->of[CS_AVAILABILITY_UNLIKELY];
    if (total == 0) {
        return untested == 0 ? "" : cs_doc_fixed(words, CS_T_TARGETS_UNTESTED);
    }
    enum cs_fixed_text text = missed == total     ? CS_T_FRONT_ALL_MISSED
                              : missed > 0        ? CS_T_FRONT_SOME_MISSED
                              : open == total     ? CS_T_FRONT_ALL_OPEN
                              : open > 0          ? CS_T_FRONT_SOME_OPEN
                              : unlikely == total ? CS_T_FRONT_ALL_UNLIKELY
                              : unlikely > 0      ? CS_T_FRONT_SOME_UNLIKELY
                                                  : CS_T_TARGETS_MET;
    const char *said = CS_SAID(words, text, {"total", cs_say_whole(words->arena, total)},
                               {"count", cs_say_whole(words->arena, missed > 0 ? missed
                                                                    : open > 0 ? open
                                                                               : unlikely)});
    return untested == 0 ? said
                         : CS_SAID(words, CS_T_TARGETS_BUT_UNTESTED, {"verdict", said},
                                   {"count", cs_say_whole(words->arena, untested)});
}

const char *cs_say_score(const struct cs_document *words, const struct cs_campaign_result *result)
{
    const struct cs_target_score score = cs_target_score_of(result);
    const size_t uncertain = score.of[CS_AVAILABILITY_MET_UNCERTAIN];
    return uncertain > 0 && uncertain + score.of[CS_AVAILABILITY_MET] == score.total
               ? cs_doc_fixed(words, CS_T_FRONT_IS_MET_IF)
               : say_score(words, &score);
}

const char *cs_say_misses(const struct cs_document *words, const struct cs_campaign_result *result)
{
    const struct cs_target_score score = cs_target_score_of(result);
    const size_t missed = score.of[CS_AVAILABILITY_MISSED];
    return missed == 0 ? nullptr
                       : CS_SAID(words, CS_T_FRONT_STILL_MISSES,
                                 {"targets", cs_say_so_many_targets(words, missed, score.total)});
}

/* ---- The headline ---- */

static enum cs_fixed_text headline_of_limit(const struct target *target)
{
    const bool is_data = target->kind == CS_CAMPAIGN_DATA_LOSS;
    const bool is_typed = target->kind != CS_CAMPAIGN_OUTAGES;
    if (target->limit_verdict == CS_AVAILABILITY_UNTESTED) {
        return CS_T_SIZE_UNTESTED_HEAD;
    }
    if (target->limit_verdict == CS_AVAILABILITY_UNDECIDED) {
        return cs_limit_in(target->service, target->kind)->is_judged ? CS_T_SIZE_UNDECIDED_BACKUPS
                                                                     : CS_T_SIZE_UNJUDGED;
    }
    if (target->limit_verdict != CS_AVAILABILITY_MISSED) {
        return is_data    ? CS_T_FRONT_LOSES_NOT
               : is_typed ? CS_T_SIZE_LASTS_NOT_AFTER
                          : CS_T_FRONT_LASTS_NOT;
    }
    return cs_is_missed_without_rate(target->service, target->kind) ? CS_T_FRONT_MISSES_AFTER
           : is_data                                                ? CS_T_FRONT_LOSES
           : is_typed                                               ? CS_T_SIZE_LASTS_AFTER
           : target->service->seen > 0                              ? CS_T_FRONT_LASTS
                                                                    : CS_T_FRONT_MISSES_OFTEN;
}

static enum cs_fixed_text headline_of(const struct target *target)
{
    if (target->limit_verdict == CS_AVAILABILITY_UNDECIDED &&
        target->service->target.open_size != nullptr) {
        return CS_T_SIZE_OPEN_SIZE;
    }
    if (target->kind != CS_CAMPAIGN_AVAILABILITY) {
        return headline_of_limit(target);
    }
    if (target->service->seen == 0) {
        return target->service->target.is_quiet ? CS_T_SIZE_UNTESTED_QUIET : CS_T_FRONT_NEVER;
    }
    static const enum cs_fixed_text texts[] = {
        [CS_AVAILABILITY_NONE] = CS_T_FRONT_DOWN,
        [CS_AVAILABILITY_MET] = CS_T_FRONT_MEETS,
        [CS_AVAILABILITY_MET_UNCERTAIN] = CS_T_FRONT_MEETS_IF,
        [CS_AVAILABILITY_UNLIKELY] = CS_T_FRONT_UNLIKELY,
        [CS_AVAILABILITY_UNDECIDED] = CS_T_FRONT_CLOSE,
        [CS_AVAILABILITY_MISSED] = CS_T_FRONT_MISSED};
    return texts[target->limit_verdict];
}

/* "storage failure"; "" for a target that is for no type of failure. */
static const char *say_type(enum cs_campaign_target_kind kind)
{
    const char *title = cs_failure_type_title(cs_type_of_kind(kind));
    return title == nullptr ? "" : title;
}

static const char *say_figure(const struct cs_document *words,
                              const struct cs_campaign_service *service)
{
    const struct cs_campaign_target *target = &cs_judged(service, CS_CAMPAIGN_AVAILABILITY)->target;
    return target->rule.period == CS_LONG_RUN
               ? CS_SAID(words, CS_T_FRONT_YEARLY_FIGURE,
                         {"span", cs_service_downtime(words, service)})
               : cs_say_misses_against(words, target->rule, &target->periods.missed);
}

static const char *say_headline(const struct cs_document *words,
                                const struct cs_campaign_result *result, const struct target *first)
{
    struct cs_arena *arena = words->arena;
    const struct cs_campaign_service *service = first->service;
    const struct cs_campaign_target *target = &service->target;
    const char *worst = first->kind == CS_CAMPAIGN_AVAILABILITY
                            ? nullptr
                            : cs_limit_in(service, first->kind)->worst;
    return CS_SAID(
        words, headline_of(first), {"name", cs_service_label(words, service->subject)},
        {"span", cs_service_downtime(words, service)},
        {"target", cs_say_availability(arena, target->availability, target->rule)},
        {"figure", say_figure(words, service)}, {"why", target->open_size},
        {"limit", cs_say_span(arena, (double)cs_limit_of(service, first->kind))},
        {"failure", say_type(first->kind)}, {"worst", worst == nullptr ? "" : worst},
        {"cases", cs_say_cases(words, cs_judged(service, CS_CAMPAIGN_AVAILABILITY)->target.chance)},
        {"share", cs_say_share(arena, cs_longer_share(service))},
        {"often", cs_say_exceeded(words, service, first->kind)},
        {"years", cs_say_simulated_years(arena, result->years)});
}

/* ---- The sentences below it ---- */

static const char *say_exceeded(const struct cs_document *words, const struct target *first)
{
    return cs_is_met_but_exceeded(first->service, first->kind)
               ? CS_SAID(words, CS_T_FRONT_EXCEEDED,
                         {"often", cs_say_exceeded(words, first->service, first->kind)})
               : nullptr;
}

/* That a limit's frequency rests on few outages. */
static const char *say_few(const struct cs_document *words, const struct cs_campaign_result *result,
                           const struct target *first)
{
    uint64_t times = cs_times_exceeded(first->service, first->kind);
    if (times == 0 || times >= CS_FEW_EXCEEDED || result->is_weighted) {
        return nullptr;
    }
    return CS_SAID(words, CS_T_SIZE_RESTS_ON_FEW, {"count", cs_say_whole(words->arena, times)},
                   {"years", cs_say_simulated_years(words->arena, result->years)});
}

/* Of a service without any outage. */
static const char *say_bound(const struct cs_document *words,
                             const struct cs_campaign_service *service)
{
    return !service->downtime_us.known
               ? cs_doc_fixed(words, CS_T_FRONT_NO_BOUND)
               : CS_SAID(words, CS_T_FRONT_BOUND,
                         {"span", cs_say_span_above(words->arena, service->downtime_us.high)});
}

/* So many more years, to two digits: the rest is random. */
static const char *say_more_years(const struct cs_document *words, const struct target *first)
{
    double years = first->service->target.years;
    if (first->kind != CS_CAMPAIGN_AVAILABILITY ||
        first->limit_verdict != CS_AVAILABILITY_UNDECIDED || !(years > 0)) {
        return nullptr;
    }
    double scale = pow(10, fmax(floor(log10(years)) - 1, 0));
    return CS_SAID(words, CS_T_FRONT_YEARS,
                   {"years", cs_say_whole(words->arena, (uint64_t)(ceil(years / scale) * scale))});
}

/* The downtime of the headline as availability, and how sure it is; NULL if that has none. */
static const char *say_range(const struct cs_document *words, const struct target *first)
{
    const struct cs_campaign_service *service = first->service;
    if (first->kind != CS_CAMPAIGN_AVAILABILITY) {
        return nullptr;
    }
    const char *range = cs_say_plausible(words, service);
    const bool is_open = service->target.is_uncertain &&
                         first->limit_verdict !=
                             CS_AVAILABILITY_UNLIKELY; /* the headline has that chance */
    return CS_SAID(words,
                   range == nullptr ? CS_T_FRONT_AVAILABILITY
                   : is_open        ? CS_T_FRONT_MET_IN
                                    : CS_T_FRONT_RANGE,
                   {"share", cs_service_availability(words, service)}, {"range", range},
                   {"cases", is_open ? cs_say_cases(words, service->target.chance) : ""});
}

static const char *say_sentences(const struct cs_document *words,
                                 const struct cs_campaign_result *result,
                                 const struct cs_target_score *score, const struct target *first)
{
    const struct cs_campaign_service *service = first->service;
    const bool has_score = score->total > 1 && words->is_screen; /* else it is a heading */
    const char *sentences[] = {
        say_exceeded(words, first),
        say_few(words, result, first),
        service->seen == 0 ? say_bound(words, service) : say_range(words, first),
        first->kind == CS_CAMPAIGN_AVAILABILITY
            ? cs_say_periods(words, result, cs_judged(service, first->kind))
            : nullptr,
        say_more_years(words, first),
        has_score ? CS_SAID(words, CS_T_SENTENCE, {"text", say_score(words, score)}) : nullptr,
        service->seen > 0 && !service->downtime_us.known ? cs_doc_fixed(words, CS_T_SIZE_ONE)
                                                         : nullptr};
    const char *text = nullptr;
    for (size_t i = 0; i < CS_LEN(sentences); i++) {
        text = cs_join(words, text, " ", sentences[i]);
    }
    for (size_t i = 0; i < result->n_untested; i++) {
        text = cs_join(words, text, " ",
                       CS_SAID(words, CS_T_FRONT_NO_RESOURCES, {"name", result->untested[i]}));
    }
    return text;
}

void cs_judge_campaign(const struct cs_document *words, struct cs_campaign_summary *summary)
{
    const struct cs_campaign_result *result = summary->campaign_result;
    const struct cs_campaign_service *own = cs_campaign_result_headline(result);
    if (own == nullptr) {
        summary->verdict = (struct cs_campaign_verdict){cs_doc_fixed(words, CS_T_SIZE_NOBODY),
                                                        nullptr, CS_INK_DOUBT};
        return;
    }
    if (!cs_campaign_can_fail(result)) {
        summary->verdict = (struct cs_campaign_verdict){
            CS_SAID(words, CS_T_FRONT_UNKNOWN, {"name", cs_service_label(words, own->subject)}),
            cs_doc_fixed(words, CS_T_FRONT_NOTHING_FAILS), CS_INK_DOUBT};
        return;
    }
    const struct cs_target_score score = cs_target_score_of(result);
    const struct target first = find_first(result);
    enum cs_campaign_standing verdict = first.limit_verdict;
    if (first.service->sensitivity.n_guesses > 0) {
        result = summary->campaign_result = cs_campaign_led_by(words->arena, result,
                                                               first.service->subject);
    }
    summary->service = first.service;
    summary->n_targets = score.total;
    summary->n_missed = score.of[CS_AVAILABILITY_MISSED];
    summary->score = say_score(words, &score);
    summary->verdict = (struct cs_campaign_verdict){
        say_headline(words, result, &first), say_sentences(words, result, &score, &first),
        verdict >= CS_AVAILABILITY_UNDECIDED ? cs_availability_ink(verdict) : CS_INK_BOLD};
}
