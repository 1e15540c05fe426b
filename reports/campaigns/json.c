#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "language/tasks.h"
#include "reports/campaigns/architectures/layout.h"
#include "reports/campaigns/campaign_report.h"
#include "reports/campaigns/numbers.h"
#include "reports/campaigns/periods.h"
#include "reports/campaigns/summary/layout.h"
#include "reports/run/advice.h"
#include "sim/base/json_writer.h"

/* ---- Members ---- */

/* Whatever is in a name, JSON is UTF-8. */
static void string(struct cs_text *out, const char *name, const char *value)
{
    cs_json_begin(out, name, "");
    cs_paper_json(out, value);
}

/* The bound of a length of time; null where there is none. */
static void bound(struct cs_text *out, const char *name, int64_t us)
{
    if (us > 0 && us < INT64_MAX) {
        cs_json_integer(out, name, us);
    } else {
        cs_json_begin(out, name, "null");
    }
}

/* What is no number is null. */
static void number(struct cs_text *out, const char *name, double value)
{
    char text[40];
    cs_json_begin(out, name, isfinite(value) ? cs_say_exactly(value, text, sizeof text) : "null");
}

static void strings(struct cs_text *out, const char *name, const char *const *values, size_t count)
{
    cs_json_begin(out, name, "[");
    for (size_t i = 0; i < count; i++) {
        string(out, nullptr, values[i]);
    }
    cs_text_puts(out, "]");
}

/* Without a spread there are no bounds; what was never seen has no value. */
static void estimate(struct cs_text *out, const char *name, const struct cs_estimate *estimate,
                     bool seen)
{
    cs_json_begin(out, name, "{");
    number(out, "value", seen ? estimate->value : NAN);
    number(out, "low", estimate->known ? estimate->low : NAN);
    number(out, "high", estimate->known ? estimate->high : NAN);
    cs_text_puts(out, "}");
}

/* A precision that was asked for and not reached; else null. */
static void put_missed(struct cs_text *out, const struct cs_campaign_result_missed *missed)
{
    cs_json_begin(out, "missedPrecision", missed->ppm > 0 ? "{" : "null");
    if (missed->ppm > 0) {
        cs_json_count(out, "ppm", missed->ppm);
        number(out, "years", missed->years > 0 ? missed->years : NAN);
        cs_text_puts(out, "}");
    }
}

/* ---- Parts of a campaign ---- */

static void put_lengths(struct cs_text *out, const struct cs_campaign_service *service)
{
    cs_json_begin(out, "quantiles", "[");
    for (size_t i = 0; service->seen > 0 && i < CS_CAMPAIGN_QUANTILES; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_count(out, "ppm", cs_campaign_ppm[i]);
        cs_json_integer(out, "us", service->quantiles[i].us);
        bound(out, "low_us", service->quantiles[i].low_us);
        bound(out, "high_us", service->quantiles[i].high_us);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_integer(out, "longest_us", service->longest_us);
    cs_json_count(out, "longestReplication", service->longest_in);
    cs_json_begin(out, "lengths", "[");
    for (size_t i = 0; i < service->n_lengths; i++) {
        cs_json_begin(out, nullptr, "{");
        cs_json_integer(out, "us", service->lengths[i].us);
        number(out, "share", service->lengths[i].share);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_figures(struct cs_text *out, const struct cs_campaign_service *service)
{
    static const char *const kinds[CS_CAMPAIGN_KINDS] = {[CS_CAMPAIGN_CLIENT] = "client",
                                                         [CS_CAMPAIGN_DATABASE] = "database",
                                                         [CS_CAMPAIGN_ROLE] = "role",
                                                         [CS_CAMPAIGN_NODE] = "node"};
    bool seen = service->seen > 0;
    string(out, "type", kinds[service->kind]);
    estimate(out, "availability", &service->availability, seen);
    estimate(out, "downtimeYear_us", &service->downtime_us, seen);
    estimate(out, "outagesYear", &service->outages, seen);
    cs_json_count(out, "seen", service->seen);
    put_lengths(out, service);
    cs_json_integer(out, "budgetYear_us", service->budget_us);
    cs_json_begin(out, "causes", "[");
    for (size_t i = 0; i < service->n_causes; i++) {
        cs_json_begin(out, nullptr, "{");
        string(out, "name", service->causes[i].name);
        string(out, "title", service->causes[i].title);
        number(out, "outagesYear", service->causes[i].outages);
        cs_json_integer(out, "downtimeYear_us", service->causes[i].downtime_us);
        cs_json_flag(out, "planned", service->causes[i].planned);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    number(out, "exactDowntimeYear_us", service->has_exact ? service->exact_downtime_us : NAN);
}

static void put_service(struct cs_text *out, const struct cs_campaign_service *service)
{
    cs_json_begin(out, nullptr, "{");
    string(out, "id", service->subject);
    put_figures(out, service);
    const struct cs_campaign_sensitivity *range = &service->sensitivity;
    number(out, "doubtLowYear_us", range->cases != nullptr ? range->doubt_low_us : NAN);
    number(out, "doubtHighYear_us", range->cases != nullptr ? range->doubt_high_us : NAN);
    cs_json_flag(out, "disagrees", service->disagrees);
    cs_text_puts(out, "}");
}

/* Services of several components, such as recording, on average. */
static void put_averages(struct cs_text *out, const struct cs_campaign_result *result)
{
    cs_json_begin(out, "averages", "[");
    for (size_t i = 0; i < result->n_pools; i++) {
        const struct cs_campaign_service *pool = &result->services[result->n_services + i];
        if (pool->whole != pool) {
            continue;
        }
        cs_json_begin(out, nullptr, "{");
        string(out, "id", pool->subject);
        cs_json_count(out, "services", pool->n_members);
        estimate(out, "availability", &pool->availability, pool->seen > 0);
        estimate(out, "downtimeYear_us", &pool->downtime_us, pool->seen > 0);
        estimate(out, "outagesYear", &pool->outages, pool->seen > 0);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_rates(struct cs_text *out, const struct cs_campaign_result *result)
{
    static const char *const forms[] = {
        [CS_RATE_COUNT] = "count", [CS_RATE_SHARE] = "share", [CS_RATE_TIME] = "us"};
    cs_json_begin(out, "rates", "[");
    for (size_t i = 0; i < result->n_rates; i++) {
        const struct cs_campaign_rate *rate = &result->rates[i];
        cs_json_begin(out, nullptr, "{");
        string(out, "name", rate->name);
        string(out, "unit", rate->unit);
        string(out, "form", forms[rate->form]);
        estimate(out, "estimate", &rate->value, true);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_influences(struct cs_text *out, const struct cs_campaign_result *result)
{
    bool doubt = result->doubt_high_us > 0;
    number(out, "doubtLowYear_us", doubt ? result->doubt_low_us : NAN);
    number(out, "doubtHighYear_us", doubt ? result->doubt_high_us : NAN);
    cs_json_begin(out, "guesses", "[");
    for (size_t i = 0; i < result->n_guesses; i++) {
        const struct cs_campaign_guess *guess = &result->guesses[i];
        cs_json_begin(out, nullptr, "{");
        string(out, "name", guess->name);
        string(out, "about", cs_guess_words[guess->about]);
        string(out, "value", guess->value);
        string(out, "provenance", guess->provenance);
        string(out, "evidence", guess->evidence);
        number(out, "best_us", guess->best_us);
        number(out, "worst_us", guess->worst_us);
        number(out, "lowYear_us", guess->low_us);
        number(out, "highYear_us", guess->high_us);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "influences", "[");
    for (size_t i = 0; i < result->n_influences; i++) {
        const struct cs_campaign_influence *influence = &result->influences[i];
        cs_json_begin(out, nullptr, "{");
        string(out, "name", influence->name);
        string(out, "provenance", influence->provenance);
        number(out, "without_us", influence->without_us);
        number(out, "twiceOften_us", influence->twice_often_us);
        number(out, "twiceSlow_us", influence->twice_slow_us);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

static void put_processes(struct cs_text *out, const struct cs_campaign_result *result)
{
    cs_json_begin(out, "failures", "[");
    for (size_t i = 0; i < result->n_processes; i++) {
        const struct cs_campaign_process *process = &result->processes[i];
        cs_json_begin(out, nullptr, "{");
        string(out, "name", process->name);
        string(out, "what", process->what);
        string(out, "every", process->every);
        string(out, "repair", process->repair);
        string(out, "provenance", process->provenance);
        string(out, "source", process->source);
        string(out, "repairProvenance", process->repair_provenance);
        string(out, "repairSource", process->repair_source);
        number(out, "strikesYear", process->strikes);
        string(out, "evidence", process->evidence);
        number(out, "everyLow_us", process->longest_us > 0 ? process->shortest_us : NAN);
        number(out, "everyHigh_us", process->longest_us > 0 ? process->longest_us : NAN);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
    number(out, "failedTakeovers", result->takeover_failure);
    cs_json_begin(out, "operatorReaction", "{");
    string(out, "after", result->reaction);
    string(out, "provenance", result->reaction_provenance);
    string(out, "source", result->reaction_source);
    cs_text_puts(out, "}");
}

static void put_worst(struct cs_text *out, const struct cs_campaign_result *result)
{
    cs_json_begin(out, "worst", "[");
    for (size_t i = 0; i < result->n_worst; i++) {
        const struct cs_campaign_worst *worst = &result->worst[i];
        cs_json_begin(out, nullptr, "{");
        string(out, "id", worst->subject);
        cs_json_count(out, "replication", worst->replication);
        cs_json_integer(out, "at_us", worst->at);
        cs_json_integer(out, "length_us", worst->length_us);
        string(out, "command", worst->command);
        string(out, "file", worst->file);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]");
}

/* "longestOutageAfter_us": {"storage": 3600000000}, if there are any. */
static void put_limits_after(struct cs_text *out, const struct cs_campaign_target *target)
{
    bool any = false;
    for (int type = 0; type < CS_AFTER_TYPES; type++) {
        if (target->after_us[type] > 0) {
            if (!any) {
                cs_json_begin(out, "longestOutageAfter_us", "{");
            }
            cs_json_integer(out, cs_failure_types[type].wire, target->after_us[type]);
            any = true;
        }
    }
    cs_text_puts(out, any ? "}" : "");
}

static const char *say_result(const struct cs_campaign_service *service,
                              enum cs_campaign_target_kind kind)
{
    return cs_target_word(cs_result_of_target(service, kind));
}

/* The verdict on each limit for outages. */
static void put_limits(struct cs_text *out, const struct cs_campaign_service *const *judged)
{
    cs_json_begin(out, "limits", "[");
    for (enum cs_campaign_target_kind kind = CS_CAMPAIGN_OUTAGES; kind < CS_CAMPAIGN_DATA_LOSS;
         kind++) {
        if (cs_has_target_of(judged[kind], kind)) {
            cs_json_begin(out, nullptr, "{");
            string(out, "type", cs_failure_types[cs_type_of_kind(kind)].wire);
            string(out, "result", say_result(judged[kind], kind));
            cs_json_flag(out, "tested", cs_result_of_target(judged[kind], kind) != CS_TARGET_NONE);
            string(out, "worst", cs_limit_in(judged[kind], kind)->worst);
            number(out, "longerYear", cs_exceeded(judged[kind], kind));
            cs_text_puts(out, "}");
        }
    }
    cs_text_puts(out, "]");
}

/* The limits for the availability beside the one that decides, if there are any. */
static void put_further_uptimes(struct cs_text *out, const struct cs_campaign_service *service)
{
    const struct cs_campaign_target *target = &service->target;
    bool has_any = false;
    for (enum cs_period_kind period = 0; period < CS_PERIODS; period++) {
        const struct cs_uptime *it = &target->uptimes[period];
        if (it->ppm == 0 || period == target->rule.period) {
            continue;
        }
        if (!has_any) {
            cs_json_begin(out, "also", "[");
        }
        has_any = true;
        cs_json_begin(out, nullptr, "{");
        number(out, "availability", (double)it->ppm / 1e6);
        cs_periods_json(out, it->rule, &target->periods_of[period].missed);
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, has_any ? "]" : "");
}

/* The members of a target. `judged` has the service that decides, by kind of target. */
static void put_target(struct cs_text *out, const struct cs_campaign_service *const *judged)
{
    const struct cs_campaign_target *target = &judged[CS_CAMPAIGN_AVAILABILITY]->target;
    if (target->result != CS_TARGET_NONE) {
        number(out, "availability", target->availability);
        string(out, "result", cs_target_words[target->result]);
        cs_json_flag(out, "uncertain", target->is_uncertain);
        cs_json_flag(out, "probablyMissed", target->is_unlikely);
        number(out, "chance", target->chance);
        number(out, "moreYears", target->years > 0 ? target->years : NAN);
        cs_periods_json(out, target->rule, &target->periods.missed);
        put_further_uptimes(out, judged[CS_CAMPAIGN_AVAILABILITY]);
    }
    if (target->longest_us > 0) {
        cs_json_integer(out, "longestOutage_us", target->longest_us);
    }
    put_limits_after(out, target);
    const struct cs_campaign_service *service = judged[CS_CAMPAIGN_OUTAGES];
    enum cs_target_result worst = CS_TARGET_NONE;
    for (enum cs_campaign_target_kind kind = CS_CAMPAIGN_OUTAGES; kind < CS_CAMPAIGN_DATA_LOSS;
         kind++) {
        service = judged[kind]->target.longer > service->target.longer ? judged[kind] : service;
        worst = cs_worse_result(worst, cs_result_of_target(judged[kind], kind));
    }
    if (cs_limits_outages(&service->target)) {
        const double outages = service->outages.value;
        string(out, "outageResult", cs_target_word(worst));
        number(out, "longerShare", outages > 0 ? fmin(service->target.longer / outages, 1) : 0);
        number(out, "longerYear", service->target.longer);
        put_limits(out, judged);
    }
    service = judged[CS_CAMPAIGN_DATA_LOSS];
    if (service->target.data_us > 0) {
        cs_json_integer(out, "dataLoss_us", service->target.data_us);
        string(out, "dataLossResult", say_result(service, CS_CAMPAIGN_DATA_LOSS));
        cs_json_flag(out, "dataLossTested",
                     cs_result_of_target(service, CS_CAMPAIGN_DATA_LOSS) != CS_TARGET_NONE);
        number(out, "largerLossesYear", cs_exceeded(service, CS_CAMPAIGN_DATA_LOSS));
    }
}

static bool has_target(const struct cs_campaign_target *target)
{
    return target->result != CS_TARGET_NONE || cs_has_limits(target);
}

/* What the owner asks for; nothing where there are no targets. */
static void put_targets(struct cs_text *out, const struct cs_campaign_result *result)
{
    cs_json_begin(out, "targets", "[");
    for (size_t i = 0; i < result->n_services; i++) {
        const struct cs_campaign_service *service = &result->services[i];
        if (has_target(&service->target)) {
            cs_json_begin(out, nullptr, "{");
            string(out, "service", service->subject);
            const struct cs_campaign_service *judged[CS_CAMPAIGN_TARGET_KINDS];
            for (size_t kind = 0; kind < CS_LEN(judged); kind++) {
                judged[kind] = service;
            }
            put_target(out, judged);
            cs_text_puts(out, "}");
        }
    }
    cs_text_puts(out, "]");
}

/* With the figures of the worst class, if its servers differ. */
static void put_subject(struct cs_text *out, const struct cs_campaign_result *result,
                        const char *id)
{
    const struct cs_campaign_service *service = cs_campaign_result_subject(result, id);
    bool is_whole = service->whole != nullptr && strcmp(service->whole->subject, id) == 0;
    const struct cs_campaign_service *judged[CS_CAMPAIGN_TARGET_KINDS] = {service};
    for (int kind = CS_CAMPAIGN_OUTAGES; kind < CS_CAMPAIGN_TARGET_KINDS; kind++) {
        const struct cs_campaign_service *worst =
            is_whole ? cs_judged(service->whole, (enum cs_campaign_target_kind)kind) : service;
        judged[kind] = worst->n_classes > 0 ? service : worst; /* no class has such a target */
    }
    struct cs_campaign_result own = {0};
    cs_campaign_use_sensitivity(&own, &service->sensitivity);
    cs_json_begin(out, nullptr, "{");
    string(out, "id", id);
    string(out, "name", service->name != nullptr ? service->name : cs_story_name(id));
    cs_json_begin(out, "services", "[");
    for (size_t i = 0; i == 0 || i < service->n_members; i++) {
        string(out, nullptr,
               service->n_members == 0 ? id : result->services[service->members[i]].subject);
    }
    cs_text_puts(out, "]");
    put_figures(out, service);
    cs_json_begin(out, "target", has_target(&service->target) ? "{" : "null");
    if (has_target(&service->target)) {
        put_target(out, judged);
        cs_text_puts(out, "}");
    }
    put_influences(out, &own);
    cs_text_puts(out, "}");
}

/* ---- The whole ---- */

static void put_method(struct cs_text *out, const struct cs_campaign_result *result)
{
    char seed[24];
    (void)snprintf(seed, sizeof seed, "%" PRIu64, result->seed);
    string(out, "scenario", result->title);
    string(out, "file", result->file);
    string(out, "design", result->design);
    string(out, "seed", seed); /* as a text: a double would not hold all of them */
    cs_json_count(out, "replications", result->replications);
    cs_json_integer(out, "replication_us", result->replication_us);
    cs_json_integer(out, "warmUp_us", result->warm_up_us);
    number(out, "years", result->years);
    cs_json_count(out, "events", result->events);
    cs_json_count(out, "level_ppm", result->level_ppm);
    string(out, "method", result->method);
    string(out, "reason", result->reason);
    cs_json_flag(out, "partial", result->partial);
    if (result->version != nullptr) {
        string(out, "simulatedWith", result->version);
    }
    put_missed(out, &result->missed);
}

static void put_campaign(struct cs_text *out, const char *name,
                         const struct cs_campaign_result *result)
{
    bool any = result->headline < result->n_services;
    cs_json_begin(out, name, "{");
    put_method(out, result);
    string(out, "headline", any ? result->services[result->headline].subject : nullptr);
    cs_json_begin(out, "services", "[");
    for (size_t i = 0; i < result->n_services; i++) {
        put_service(out, &result->services[i]);
    }
    cs_text_puts(out, "]");
    put_averages(out, result);
    cs_json_begin(out, "subjects", "[");
    for (size_t i = 0; i < result->n_subjects; i++) {
        put_subject(out, result, result->subjects[i]);
    }
    cs_text_puts(out, "]");
    put_targets(out, result);
    put_rates(out, result);
    put_influences(out, result);
    put_processes(out, result);
    cs_json_begin(out, "failuresWithoutRate", "[");
    for (size_t i = 0; i < result->n_unrated; i++) {
        string(out, nullptr, result->unrated[i].name);
    }
    cs_text_puts(out, "]");
    strings(out, "notSimulated", result->left_out, result->n_left_out);
    put_worst(out, result);
    strings(out, "designErrors", result->errors, result->n_errors);
    string(out, "reviewCommand", result->review_command);
    string(out, "operators", result->operators);
    cs_json_tasks(out, result->forced);
    strings(out, "notes", result->notes, result->n_notes);
    string(out, "replay", result->command);
    cs_text_puts(out, "}");
}

void cs_campaign_json_with(struct cs_text *out, const struct cs_campaign_result *result,
                           const struct cs_advice_list *advice)
{
    struct cs_text object = {0}; /* whatever `out` ends with, nothing comes before the first */
    put_campaign(&object, nullptr, result);
    object.length--; /* the object goes on */
    cs_campaign_screen_json(&object, result);
    cs_advice_json(&object, advice);
    cs_text_puts(&object, "}\n");
    cs_text_add(out, object.bytes, object.length);
    cs_text_free(&object);
}

void cs_campaign_json(struct cs_text *out, const struct cs_campaign_result *result)
{
    cs_campaign_json_with(out, result, nullptr);
}

/* ---- Comparisons ---- */

static const char *const words_of_means[CS_CAMPAIGN_MEANS] = {[CS_MEANS_UNKNOWN] = "unknown",
                                                              [CS_MEANS_UNCLEAR] = "unclear",
                                                              [CS_MEANS_HARDLY] = "hardly",
                                                              [CS_MEANS_LESS] = "less",
                                                              [CS_MEANS_MORE] = "more"};

static void put_difference(struct cs_text *out, const struct cs_campaign_comparison *comparison,
                           const struct cs_campaign_difference *difference)
{
    cs_json_begin(out, nullptr, "{");
    string(out, "id", difference->subject);
    cs_json_begin(out, "designs", "[");
    for (size_t i = 0; i < comparison->n_designs; i++) {
        cs_json_begin(out, nullptr, "{");
        estimate(out, "downtimeYearChange_us", &difference->less_us[i], true);
        string(out, "means",
               i == 0 ? nullptr : words_of_means[cs_campaign_means_of(comparison, difference, i)]);
        if (difference->better == nullptr) {
            cs_json_text(out, "better", nullptr);
            cs_json_text(out, "worse", nullptr);
        } else {
            cs_json_count(out, "better", difference->better[i]);
            cs_json_count(out, "worse", difference->worse[i]);
        }
        cs_text_puts(out, "}");
    }
    cs_text_puts(out, "]}");
}

void cs_campaign_comparison_json(struct cs_text *out,
                                 const struct cs_campaign_comparison *comparison)
{
    struct cs_text object = {0};
    size_t count = comparison->n_designs;
    cs_json_begin(&object, nullptr, "{");
    strings(&object, "labels", comparison->labels, count);
    strings(&object, "verdicts", comparison->verdicts, count == 0 ? 0 : count - 1);
    put_missed(&object, &comparison->missed);
    cs_json_begin(&object, "differences", "[");
    for (size_t i = 0; i < comparison->n_differences; i++) {
        put_difference(&object, comparison, &comparison->differences[i]);
    }
    cs_text_puts(&object, "]");
    cs_json_begin(&object, "designs", "[");
    for (size_t i = 0; i < count; i++) {
        put_campaign(&object, nullptr, comparison->designs[i]);
    }
    cs_text_puts(&object, "]");
    if (comparison->architectures == nullptr) {
        cs_comparison_screen_json(&object, comparison);
    } else {
        cs_architectures_json(&object, comparison);
    }
    cs_text_puts(&object, "}\n");
    cs_text_add(out, object.bytes, object.length);
    cs_text_free(&object);
}

/* ---- Sweeps ---- */

void cs_campaign_sweep_json(struct cs_text *out, const struct cs_campaign_sweep *sweep)
{
    struct cs_text object = {0};
    size_t paths = sweep->paths[1] == nullptr ? 1 : 2;
    cs_json_begin(&object, nullptr, "{");
    strings(&object, "paths", (const char *const *)sweep->paths, paths);
    cs_json_begin(&object, "steps", "[");
    for (size_t i = 0; i < sweep->n_steps; i++) {
        cs_json_begin(&object, nullptr, "{");
        strings(&object, "values", (const char *const *)sweep->steps[i].values, paths);
        estimate(&object, "moreThanBestYear_us", &sweep->steps[i].more_us, true);
        string(&object, "means",
               i == sweep->best ? "best" : words_of_means[cs_campaign_means_of_step(sweep, i)]);
        put_campaign(&object, "sizing", sweep->steps[i].campaign_result);
        cs_text_puts(&object, "}");
    }
    cs_text_puts(&object, "]");
    cs_json_flag(&object, "bestIsSignificant", cs_sweep_has_best(sweep));
    cs_sweep_screen_json(&object, sweep);
    cs_text_puts(&object, "}\n");
    cs_text_add(out, object.bytes, object.length);
    cs_text_free(&object);
}
